//! The table: what is locked, who holds it, and who waits, in order.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::client::Doing;
use lockstep_core::labs::locks::view::{HolderView, ResourceView, TableView, WaiterView};
use yew::prelude::*;

use crate::labs::locks::geometry::{LockPlaces, TABLE_HEAD};
use crate::labs::locks::view::{held_lock, mode_name};
use crate::labs::{Action, Shown};
use crate::player::stage::drawn::{fitted, letters, shortened, word};
use crate::player::stage::message::translate;
use crate::shared::geometry::Point;
use crate::shared::run;
use crate::shared::ui::Page;
use crate::shared::words::number::{real, tenths};
use crate::shared::words::{Language, Text, columns, say, text, tr};

/// The height of a pill, and of a line of pills.
const PILL: f64 = 21.0;
const LINE: f64 = 25.0;
/// The width of a letter in a pill, and what is left and right of all of them.
const LETTER: f64 = 7.1;
const SIDES: f64 = 17.0;
/// From one pill to the next.
const GAP: f64 = 5.0;
/// From the top of a row to the base of its name.
const BASE: f64 = 15.0;

/// The table, of one cluster or of two.
pub(crate) fn table(
    shown: &Shown<'_>,
    page: &Page<Action>,
    locks: &LocksView,
    places: &LockPlaces,
) -> Html {
    let area = places.table;
    let alone = locks.tables.len() == 1;
    let captions = locks.tables.iter().map(|table| caption(page, table, alone));
    let captions: Vec<String> = captions.collect();
    // Translators: "#token" explains the number in "c1 #4".
    let held_by = text!("Held by, #token");
    let heads = [text!("Resource"), held_by, text!("Waiting, in order")];
    let head = |(word, x): (Text, f64)| {
        let text = page.language.translate(word);
        let y = tenths(area.top + 29.0);
        html! {
            <text key={text} class="column-head" x={tenths(x)} {y}>{ format!("{text} ") }</text>
        }
    };
    let names = shown.run.session.names();
    let row = |(nth, resource): (u8, &ResourceView)| {
        let top = area.top + TABLE_HEAD + places.row * f64::from(nth);
        Row { page, locks, names, resource, places, top }.draw()
    };
    let servers = Point::new(area.left, places.servers.top - 4.0);
    let has_diverged = locks.tables.iter().any(|table| table.diverged.is_some());
    let whose = if has_diverged { "whose diverged" } else { "whose" };
    html! {
        <g class="lock-table">
            { fitted(whose, Point::new(area.left, 11.0), &captions.join(" · "), area.width) }
            { word("column-head", servers, tr!(page.language, "Servers")) }
            <g>{ for heads.into_iter().zip(places.columns).map(head) }</g>
            <g>{ for (0..).zip(&locks.resources).map(row) }</g>
        </g>
    }
}

/// Whose table is shown; shortly where there are two.
fn caption(page: &Page<Action>, table: &TableView, alone: bool) -> String {
    let TableView { server, applied, agree, servers, .. } = table;
    if let Some((other, resource)) = &table.diverged {
        say!(page.language, "{server}'s table · but {resource} is free in {other}'s table")
    } else if alone {
        page.language.table_of(*server, *applied, *agree, servers.len())
    } else {
        page.language.table_shortly(*server, *applied, *agree, servers.len())
    }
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

/// Somebody in the table.
#[derive(Clone, Debug, PartialEq)]
struct Pill {
    client: NodeName,
    /// What is written in it: from all that there is to say down to the client's name.
    texts: [String; 4],
    class: Classes,
}

/// A pill where it is drawn.
struct Placed {
    pill: Pill,
    at: Point,
    text: String,
    /// Whether it only says how many more there are.
    rest: bool,
}

/// One row of the table.
struct Row<'a> {
    page: &'a Page<Action>,
    locks: &'a LocksView,
    names: Names,
    resource: &'a ResourceView,
    places: &'a LockPlaces,
    top: f64,
}

impl Row<'_> {
    fn draw(&self) -> Html {
        let Self { resource, places, top, .. } = self;
        let [left, held, waiting] = places.columns;
        let right = places.table.left + places.table.width;
        let room = letters(held - left - 4.0);
        let name = match self.locks.tables.len() {
            ..=1 => shortened(&resource.name, room),
            _ => format!("{}·{}", shortened(&resource.name, room - 2), resource.group + 1),
        };
        let lines = ((places.row - 4.0) / LINE).max(1.0);
        // Only a bug lets holders differ in their mode, and then each mode is named.
        let holders = resource.holders.iter().enumerate().map(|(nth, one)| {
            self.holder(one, resource.holders[..nth].iter().all(|other| other.mode != one.mode))
        });
        let holders = holders.collect();
        let waiters = resource.queue.iter().map(|one| self.waiter(one)).collect();
        let holders = laid_out(holders, Point::new(held, *top), waiting - held - 6.0, lines);
        let waiters = laid_out(waiters, Point::new(waiting, *top), right - waiting, lines);
        let base = tenths(top + BASE);
        let free = resource.holders.is_empty().then(|| {
            let text = tr!(self.page.language, "free", context = "a lock that nobody holds");
            let y = base.clone();
            html! { <text key="free" class="free" x={tenths(held)} {y}>{ text }</text> }
        });
        let above = tenths(top - 5.0);
        html! {
            <g key={resource.name.clone()} class="lock-row">
                <line
                    class="rule"
                    x1={tenths(left)}
                    x2={tenths(right)}
                    y1={above.clone()}
                    y2={above}
                />
                <text class="resource" x={tenths(left)} y={base.clone()}>
                    <title>{ resource.name.clone() }</title>
                    { format!("{name} ") }
                </text>
                <g>{ for free }</g>
                <g>{ for holders.into_iter().map(|one| self.pill(one)) }</g>
                <g>{ for waiters.into_iter().map(|one| self.pill(one)) }</g>
            </g>
        }
    }

    /// All holders have the same mode: where room is short, only the first one says it.
    fn holder(&self, one: &HolderView, names_mode: bool) -> Pill {
        let HolderView { client, mode, token, believed } = one;
        let name = mode_name(self.page.language, mode);
        let on_cycle = self.locks.edges.iter().any(|edge| {
            edge.on_cycle && edge.to == *client && !edge.soft && self.is_awaited_by(edge.from)
        });
        let unaware = (!believed).then_some("unaware");
        let doubt = |_| doubt(self.page.language, self.locks, *client, &self.resource.name);
        let title = unaware.map_or("", doubt);
        let brief = match unaware {
            Some(_) => format!("{client} #{token} {title}"),
            None if names_mode => format!("{client} {name} #{token}"),
            None => format!("{client} #{token}"),
        };
        Pill {
            client: *client,
            texts: [
                held_lock(self.page.language, client, mode, *token)
                    + &remark(self.page.language, title),
                brief,
                match unaware {
                    Some(_) => format!("{client} {title}"),
                    None if names_mode => format!("{client} {name}"),
                    None => client.to_string(),
                },
                client.to_string(),
            ],
            class: classes!("pill", "holds", mode_class(mode), on_cycle.then_some("lit"), unaware),
        }
    }

    fn is_awaited_by(&self, client: NodeName) -> bool {
        self.resource.queue.iter().any(|waiter| waiter.client == client)
    }

    fn waiter(&self, one: &WaiterView) -> Pill {
        let WaiterView { client, mode, upgrade } = one;
        let name = mode_name(self.page.language, mode);
        let title = if *upgrade { tr!(self.page.language, "upgrade") } else { "" };
        let on_cycle = self.locks.cycle.contains(client).then_some("lit");
        Pill {
            client: *client,
            texts: [
                format!("{client} {name}{}", remark(self.page.language, title)),
                format!("{client} {}", if *upgrade { title } else { name }),
                // Only who would keep others out says so.
                if *mode == "x" {
                    say!(self.page.language, "{client} excl.", context = "short for exclusive")
                } else {
                    client.to_string()
                },
                client.to_string(),
            ],
            class: classes!("pill", "waits", mode_class(mode), on_cycle),
        }
    }

    fn pill(&self, placed: Placed) -> Html {
        let Placed { pill: Pill { client, class, texts: [whole, ..] }, at, text, rest } = placed;
        let node = self.names.id(client).filter(|_| !rest);
        let touch = node.map(|node| self.page.act::<MouseEvent>(run::Action::Touch(node)));
        let width = width(&text);
        html! {
            <g
                key={client.to_string()}
                class={classes!(class, rest.then_some("rest"))}
                transform={translate(at)}
                onclick={touch}
            >
                <title>{ whole }</title>
                <rect width={tenths(width)} height={tenths(PILL)} rx={tenths(PILL / 2.0)} />
                <text x={tenths(width / 2.0)} y="14.8">{ format!("{text} ") }</text>
            </g>
        }
    }
}

/// Returns the class of a mode in the style sheet.
fn mode_class(mode: &str) -> &'static str {
    if mode == "x" { "exclusive" } else { "shared" }
}

/// What follows the other words in a pill, if there is anything.
fn remark(language: Language, text: &str) -> String {
    if text.is_empty() { String::new() } else { language.with_clause("", text) }
}

fn width(text: &str) -> f64 {
    real(columns(text) as u64) * LETTER + SIDES
}

/// Lays pills out in lines: in full where there is room for all, else shortly, and where there is
/// none even so, the last says how many more there are.
fn laid_out(pills: Vec<Pill>, corner: Point, room: f64, lines: f64) -> Vec<Placed> {
    let (mut texts, mut places) = (Vec::new(), Vec::new());
    for detail in 0..4 {
        texts = pills.iter().map(|pill| pill.texts[detail].clone()).collect();
        places = flow(&texts, room, lines);
        if places.len() == pills.len() && texts.iter().all(|text| width(text) <= room) {
            break;
        }
    }
    let left_out = pills.len() - places.len();
    let place = |((pill, place), text): ((Pill, Point), String)| {
        let at = Point::new(corner.x + place.x, corner.y + place.y);
        Placed { pill, at, text, rest: false }
    };
    let mut placed: Vec<Placed> = pills.into_iter().zip(places).zip(texts).map(place).collect();
    if let Some(last) = placed.last_mut().filter(|_| left_out > 0) {
        last.text = format!("+{}", left_out + 1);
        last.rest = true;
    }
    placed
}

/// Where pills with these texts begin, line by line: as many as there is room for.
fn flow(texts: &[String], room: f64, lines: f64) -> Vec<Point> {
    let (mut x, mut line) = (0.0, 1.0);
    let mut places = Vec::new();
    for text in texts {
        let width = width(text);
        if x > 0.0 && x + width > room {
            (x, line) = (0.0, line + 1.0);
        }
        if line > lines {
            break;
        }
        places.push(Point::new(x, (line - 1.0) * LINE));
        x += width + GAP;
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pills_go_on_in_the_next_line_and_end_with_the_last() {
        let texts = ["c1 #4", "c2 #5", "c3 #6"].map(str::to_owned);
        let room = 2.0 * width(&texts[0]) + GAP;
        let places = flow(&texts, room, 2.0);
        assert_eq!(places.len(), 3);
        assert_eq!((places[1].y, places[2]), (0.0, Point::new(0.0, LINE)));
        assert_eq!(flow(&texts, room, 1.0).len(), 2, "there is one line");
    }

    #[test]
    fn where_there_is_no_room_it_is_said_how_many_more_there_are() {
        let pill = |number| Pill {
            client: NodeName::Client(number),
            texts: [" shared, token 100", " shared #100", " shared", ""]
                .map(|rest| format!("c{number}{rest}")),
            class: Classes::new(),
        };
        let pills: Vec<Pill> = (1..=8).map(pill).collect();
        let placed = laid_out(pills.clone(), Point::new(0.0, 0.0), 150.0, 1.0);
        let texts: Vec<&str> = placed.iter().map(|one| one.text.as_str()).collect();
        assert_eq!(texts, ["c1", "c2", "c3", "+5"]);
        let placed = laid_out(pills[..1].to_vec(), Point::new(0.0, 0.0), 150.0, 1.0);
        assert_eq!(placed[0].text, "c1 shared #100");
        let placed = laid_out(pills[..1].to_vec(), Point::new(0.0, 0.0), 200.0, 1.0);
        assert_eq!(placed[0].text, "c1 shared, token 100");
    }
}
