//! The lock table: a padlock for each resource, with its holders inside and its waiters in a line.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::client::Doing;
use lockstep_core::labs::locks::view::{LockerView, ResourceView};
use yew::prelude::*;

use crate::labs::figure::{gliding, rounded};
use crate::labs::locks::geometry::{GUTTER, Slot};
use crate::labs::locks::view::shapes::padlock;
use crate::labs::locks::view::text::{LINE, bold, bold_width, plain, width, wrapped};
use crate::labs::locks::view::{Drawing, held_lock, mode_name};
use crate::player::stage::drawn::{arrow, word};
use crate::shared::geometry::{Area, Form, Point};
use crate::shared::run;
use crate::shared::words::number::{real, tenths};
use crate::shared::words::{Language, say, tr};

/// The least distance between two clients in a padlock or a line.
const MIN_PITCH: f64 = 25.0;
/// The number of places that an empty line shows.
const EMPTY_PLACES: usize = 3;

/// Draws the table.
pub(super) fn table(drawing: &Drawing<'_>) -> Html {
    let Drawing { locks, places, .. } = *drawing;
    let is_wide = drawing.shown.run.scene.layout.form == Form::Wide;
    let lock =
        |(lock, slot): (&ResourceView, &Slot)| Lock::new(drawing, lock, *slot, is_wide).draw();
    html! {
        <g class="lock-table">
            <g>{ for places.slots.first().map(|first| heads(drawing, *first, is_wide)) }</g>
            <g>{ for locks.resources.iter().zip(&places.slots).map(lock) }</g>
        </g>
    }
}

/// Names the columns of a wide table, or the rows of a narrow one.
fn heads(drawing: &Drawing<'_>, Slot { body, line, .. }: Slot, is_wide: bool) -> Html {
    let language = drawing.page.language;
    if is_wide {
        let y = (body.top - drawing.places.shackle - 16.0).max(14.0);
        let head = |area: Area, text| {
            bold("column-head", Point::new(area.middle(), y), text, area.width + 10.0)
        };
        let waiting = head(line, tr!(language, "Waiting, in order"));
        return html! { <>{ head(body, tr!(language, "Held by")) }{ waiting }</> };
    }
    let head = |area: Area, text| {
        plain("quiet start", Point::new(3.0, area.centre().y), text, GUTTER - 2.0)
    };
    let holds = head(body, tr!(language, "holds", context = "legend of locks"));
    html! { <>{ holds }{ head(line, tr!(language, "waits", context = "legend of locks")) }</> }
}

/// Explains why a client does not believe that it holds `resource`, although the table says so.
pub(crate) fn doubt(
    language: Language,
    locks: &LocksView,
    holder: NodeName,
    resource: &str,
) -> &'static str {
    let Some(client) = locks.clients.iter().find(|client| client.name == holder) else { return "" };
    match (&client.waits, client.doing) {
        _ if !client.up => tr!(language, "down"),
        (Some(wait), _) if wait.resource == resource => tr!(language, "not told"),
        (None, Doing::LettingGo | Doing::Asking) => tr!(language, "releasing"),
        _ => tr!(language, "unaware"),
    }
}

/// A row of places for discs. If there are more clients than places, the last place counts them.
#[derive(Clone, Copy)]
struct Bench {
    first: Point,
    pitch: f64,
    radius: f64,
    places: usize,
    /// The number of clients that have a disc.
    seated: usize,
    folded: usize,
}

impl Bench {
    /// Centres at least `least` places in an area.
    fn new(area: Area, clients: usize, least: usize) -> Self {
        let fits = |places: &usize| real(*places as u64) * MIN_PITCH <= area.width;
        let places = (1..=clients.max(least)).rfind(fits).unwrap_or(1);
        let seated = if clients > places { places - 1 } else { clients };
        let count = real(places as u64);
        let pitch = (area.width / count).min((area.height * 0.84).max(MIN_PITCH));
        let first = Point::new(area.middle() - pitch * (count - 1.0) / 2.0, area.centre().y);
        Self { first, pitch, radius: pitch * 0.45, places, seated, folded: clients - seated }
    }

    fn place(self, nth: usize) -> Point {
        Point::new(self.first.x + self.pitch * real(nth as u64), self.first.y)
    }

    /// Draws the number of clients without a disc, if there are any.
    fn rest(self, class: &'static str) -> Option<Html> {
        let at = self.place(self.seated);
        (self.folded > 0).then(|| bold(class, at, &format!("+{}", self.folded), f64::INFINITY))
    }
}

/// One resource in the table.
struct Lock<'a> {
    drawing: &'a Drawing<'a>,
    lock: &'a ResourceView,
    slot: Slot,
    is_wide: bool,
    holders: Bench,
    waiters: Bench,
}

impl<'a> Lock<'a> {
    fn new(drawing: &'a Drawing<'a>, lock: &'a ResourceView, slot: Slot, is_wide: bool) -> Self {
        let Slot { body, line, .. } = slot;
        let inside = Area::around(body.centre(), (body.width - 4.0, body.height));
        let holders = Bench::new(inside, lock.holders.len(), 1);
        let line = if is_wide { line } else { Area::around(line.centre(), (line.width, 36.0)) };
        let waiters = Bench::new(line, lock.queue.len(), if is_wide { EMPTY_PLACES } else { 1 });
        Self { drawing, lock, slot, is_wide, holders, waiters }
    }

    fn draw(&self) -> Html {
        let Self { drawing, lock, slot, holders, waiters, .. } = *self;
        let filled = holders.pitch * real(holders.places as u64) + slot.body.height * 0.2;
        let across = filled.max(slot.body.height * 1.22).min(slot.body.width);
        let body = Area::around(slot.body.centre(), (across, slot.body.height));
        let class = match self.modes()[..] {
            [] => "free",
            ["x"] if lock.holders.len() == 1 => "exclusive",
            ["s"] => "shared",
            _ => "conflicting",
        };
        // The order of the clients is fixed, so that a disc glides from the line to the padlock.
        let discs = drawing.locks.clients.iter().flat_map(|client| self.discs(client)).flatten();
        html! {
            <g key={lock.name.clone()} class="lock-row" data-resource={lock.name.clone()}>
                { padlock(classes!(class), body, drawing.places.shackle) }
                <g>{ self.line(body) }</g>
                <g>{ self.name() }</g>
                <g>{ for self.notes().into_iter().flatten() }</g>
                <g>{ for discs }</g>
                <g>{ for holders.rest("rest on-case").into_iter().chain(waiters.rest("rest")) }</g>
            </g>
        }
    }

    /// Lists the holders' modes. Only a bug makes them more than one.
    fn modes(&self) -> Vec<&'static str> {
        let is_held = |mode: &&str| self.lock.holders.iter().any(|holder| holder.mode == *mode);
        ["s", "x"].into_iter().filter(is_held).collect()
    }

    /// Draws the line's walls and free places, and the arrow from a waiter to the padlock.
    fn line(&self, body: Area) -> Html {
        let (line, waiters) = (self.slot.line, self.waiters);
        let mut dots = String::new();
        for at in (self.lock.queue.len()..waiters.places).map(|nth| waiters.place(nth)) {
            dots += &format!("M{} {}h.1", tenths(at.x), tenths(at.y));
        }
        let dots = html! { <path class="places" d={dots} /> };
        if !self.is_wide {
            return dots;
        }
        let [x, y, across, down] = [line.left, line.top, line.width, line.height].map(tenths);
        let ends = [line.left - 3.0, body.left + body.width + 4.0];
        let [from, to] = ends.map(|x| Point::new(x, line.centre().y));
        let (way, head) = arrow([from, from, to], (9.0, 5.0));
        html! {
            <>
                { rounded("floor", line, 0.0) }
                <path class="walls" d={format!("M{x} {y}h{across}m0 {down}h-{across}")} />
                { dots }
                if !self.lock.queue.is_empty() {
                    <path class="onward" d={way + &head} />
                }
            </>
        }
    }

    /// Lists the mode and the tokens of the holders, or says that there are none.
    fn facts(&self) -> Vec<String> {
        let language = self.drawing.page.language;
        let mut facts: Vec<_> =
            self.modes().into_iter().map(|mode| mode_name(language, mode).to_owned()).collect();
        let tokens: Vec<_> = self.lock.holders.iter().map(|it| it.token.to_string()).collect();
        facts.push(match &tokens[..] {
            [] => tr!(language, "free", context = "a lock that nobody holds").to_owned(),
            [seen] => say!(language, "token {seen}"),
            _ => {
                let tokens = tokens.join(", ");
                // Translators: {tokens} is a list of numbers.
                say!(language, "tokens {tokens}")
            }
        });
        facts
    }

    /// Draws the resource's name, and in a wide table as many facts below it as have room.
    fn name(&self) -> Html {
        let (area, name) = (self.slot.name, &self.lock.name);
        if !self.is_wide {
            return match bold_width(name) * 1.25 <= area.width {
                true => word("resource medium", Point::new(area.middle(), area.top + 13.0), name),
                false => bold("resource", area.centre(), name, area.width),
            };
        }
        let room = if self.drawing.places.has_notes { area.height / LINE + 0.9 } else { 1.0 };
        let mut lines: Vec<String> = Vec::new();
        for fact in self.facts().iter().map(|fact| wrapped(fact, area.width)) {
            if real((lines.len() + fact.len()) as u64) <= room.max(1.0) {
                lines.extend(fact);
            }
        }
        let top = area.centre().y - real(lines.len() as u64) * LINE / 2.0;
        let at = |nth: u8| Point::new(area.left, top + LINE * f64::from(nth));
        let name = match bold_width(name) * 1.5 <= area.width && room > 1.0 {
            true => word("resource large start", Point::new(area.left, top + 2.0), name),
            false => bold("resource start", at(0), name, area.width),
        };
        let line = |(nth, text): (u8, &String)| plain("quiet start", at(nth), text, area.width);
        html! { <>{ name }<g>{ for (1..).zip(&lines).map(line) }</g></> }
    }

    /// Draws the notes below the padlock and the line: a holder's doubt, and an unusual request.
    fn notes(&self) -> [Option<Html>; 2] {
        let Self { drawing, lock, slot: Slot { body, line, .. }, .. } = *self;
        let language = drawing.page.language;
        let doubt = lock.holders.iter().find(|it| !it.believed).map(|holder| {
            format!(
                "{} {}",
                holder.client,
                doubt(language, drawing.locks, holder.client, &lock.name)
            )
        });
        // A narrow table has no other place for the facts.
        let mut facts = if self.is_wide { Vec::new() } else { self.facts() };
        facts.extend(doubt);
        while facts.len() > 1 && width(&facts.join(" · ")) > body.width {
            facts.pop();
        }
        let seated = || lock.queue.iter().take(self.waiters.seated);
        let readers = seated().filter(|it| it.mode == "s").map(|it| it.client.to_string());
        let readers = readers.collect::<Vec<_>>().join(", ");
        let wish = match seated().find(|it| it.upgrade) {
            Some(_) => tr!(language, "upgrade").to_owned(),
            None if readers.is_empty() => String::new(),
            None => format!("{readers}: {}", mode_name(language, "s")),
        };
        let note = |class, area: Area, text: &str| {
            let (at, room) = (Point::new(area.middle(), area.bottom() + 8.5), area.width + 4.0);
            let room = if self.is_wide { room + 16.0 } else { room };
            let fits = drawing.places.has_notes && !text.is_empty() && width(text) < room * 1.1;
            fits.then(|| plain(class, at, text, room))
        };
        [note("quiet", body, &facts.join(" · ")), note("wish", line, &wish)]
    }

    /// Draws a client in the padlock and in the line. It is in both while it waits for an upgrade.
    fn discs(&self, client: &LockerView) -> [Option<Html>; 2] {
        let Self { drawing, lock, holders, waiters, .. } = *self;
        let (Drawing { locks, page, .. }, name) = (*drawing, client.name);
        let disc = |key: String, class: Classes, (bench, nth): (Bench, usize), title: String| {
            let size = if bench.radius >= 17.0 { "medium" } else { "" };
            let content = html! {
                <g onclick={page.act::<MouseEvent>(run::Action::Touch(client.node))}>
                    <title>{ title }</title>
                    <circle r={tenths(bench.radius)} />
                    { word(size, Point::new(0.0, 4.6), &name.to_string()) }
                </g>
            };
            gliding(key, classes!("lock-seat", class), bench.place(nth), content)
        };
        let held = lock.holders.iter().take(holders.seated).position(|it| it.client == name);
        let holder = held.map(|nth| {
            let holder = &lock.holders[nth];
            let is_awaited = locks.edges.iter().any(|edge| {
                let waits_here = lock.queue.iter().any(|waiter| waiter.client == edge.from);
                edge.on_cycle && edge.to == name && !edge.soft && waits_here
            });
            let flags = [is_awaited.then_some("lit"), (!holder.believed).then_some("unaware")];
            let title = held_lock(page.language, name, holder.mode, holder.token);
            disc(name.to_string(), classes!("holds", flags[0], flags[1]), (holders, nth), title)
        });
        let queued = lock.queue.iter().take(waiters.seated).position(|it| it.client == name);
        let waiter = queued.map(|nth| {
            let mode = lock.queue[nth].mode;
            let flags =
                [locks.cycle.contains(&name).then_some("lit"), (mode == "s").then_some("shared")];
            let key = if held.is_some() { format!("{name} again") } else { name.to_string() };
            let title = format!("{name} {}", mode_name(page.language, mode));
            disc(key, classes!("waits", flags[0], flags[1]), (waiters, nth), title)
        });
        [holder, waiter]
    }
}
