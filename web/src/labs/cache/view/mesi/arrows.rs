//! The arrows between the four states. One that caches take is lit, and says who does what.

use lockstep_core::labs::cache::protocol::state::CacheState::{self, E, I, M, S};
use yew::{Classes, classes};

use crate::labs::cache::transitions::{Cause, Transition};
use crate::labs::cache::view::mesi::plan::{ARROWS, Plan};
use crate::labs::cache::view::mesi::tokens::Token;
use crate::player::stage::drawn::arrow;
use crate::shared::geometry::{Lane, Point};
use crate::shared::picture::{Font, Item, Role, group, list, path, text};
use crate::shared::words::number::{real, tenths};
use crate::shared::words::{Language, say, sentences, tr};

/// The height of a line of a label.
const LINE: f64 = 13.0;
/// The most caches that a label names.
const MAX_NAMED: usize = 2;

/// The states that an arrow leads from and to.
type Ends = (CacheState, CacheState);

const DIAGONALS: [Ends; 3] = [(I, M), (M, I), (E, S)];

/// The caches that take one arrow.
struct Takers {
    transition: Transition,
    names: Vec<String>,
    /// Whether a token waits on the arrow.
    is_occupied: bool,
}

impl Takers {
    fn of(tokens: &[Token], ends: Ends) -> Option<Self> {
        let mut takers: Option<Self> = None;
        for token in tokens {
            let mut own = [token.awaited, token.taken.map(|(it, _)| it)].into_iter().flatten();
            let Some(transition) = own.find(|it| (it.from, it.to) == ends) else { continue };
            let all =
                takers.get_or_insert(Self { transition, names: Vec::new(), is_occupied: false });
            all.names.push(token.name.to_string());
            all.is_occupied |= token.awaited == Some(transition);
        }
        takers
    }

    /// Says who does what, in two lines.
    fn label(&self, language: Language, is_short: bool) -> String {
        let names = match self.names.len() {
            ..=MAX_NAMED => self.names.join(", "),
            count => format!("{} +{}", self.names[0], count - 1),
        };
        language.transition_label(self.transition, &names, self.names.len(), is_short)
    }
}

/// Draws all arrows. The lit ones come last, so that nothing covers their labels.
pub(super) fn all(language: Language, plan: Plan, tokens: &[Token], has_exclusive: bool) -> Item {
    if plan.is_row {
        return in_row(plan, tokens);
    }
    let (mut plain, mut lit) = (Vec::new(), Vec::new());
    // A small diagram has no room for the labels of the dashed diagonals, nor for any label that is
    // near a lit diagonal or a hit.
    let has_hit = [M, E, S].iter().any(|it| Takers::of(tokens, (*it, *it)).is_some());
    let is_diagonal_lit = DIAGONALS.iter().any(|ends| Takers::of(tokens, *ends).is_some());
    let has_label = |ends| match ends {
        // It would cross a lit diagonal, or the token that waits on one.
        (E, S) if is_diagonal_lit => false,
        _ if plan.is_roomy() => true,
        (E, S) | (M, I) => false,
        (I, _) | (S, M) => !is_diagonal_lit && !has_hit,
        _ => true,
    };
    for ends in ARROWS {
        match Takers::of(tokens, ends) {
            Some(takers) => lit.push(lit_arrow(language, plan, ends, &takers)),
            None if !has_exclusive && (ends.0 == E || ends.1 == E) => {}
            None => {
                let text = has_label(ends).then(|| language.arrow_label(ends, has_exclusive));
                plain.push(plain_arrow(plan, ends, text));
            }
        }
    }
    let hit = |state| Some(hit(language, plan, state, &Takers::of(tokens, (state, state))?));
    lit.extend([M, E, S].into_iter().filter_map(hit));
    list([list(plain), list(lit)])
}

/// Draws only the lit arrows, without labels. The sentence and the cards say who takes them.
fn in_row(plan: Plan, tokens: &[Token]) -> Item {
    list(ARROWS.into_iter().chain([M, E, S].map(|it| (it, it))).filter_map(|ends| {
        let is_of_other = Takers::of(tokens, ends)?.transition.cause == Cause::Other;
        let class = classes!("mesi-arrow", "lit", is_of_other.then_some("other"));
        Some(drawn(class, ends, shaft(plan.arrow(ends.0, ends.1)), (10.0, 5.0), Item::default()))
    }))
}

fn plain_arrow(plan: Plan, ends: Ends, text: Option<&str>) -> Item {
    let is_of_other = ends.0 != I && ends.1 != M;
    let label = text.map(|it| label(plan, ends, it, Font::PLAIN, 0.0)).unwrap_or_default();
    let class = classes!("mesi-arrow", is_of_other.then_some("other"));
    drawn(class, ends, shaft(plan.arrow(ends.0, ends.1)), (8.0, 3.5), label)
}

fn lit_arrow(language: Language, plan: Plan, ends: Ends, takers: &Takers) -> Item {
    let text = takers.label(language, !plan.is_roomy() || ends == (E, I));
    let clearance = if takers.is_occupied { plan.seat(I, 0).1 + 2.0 } else { 2.0 };
    let is_of_other = takers.transition.cause == Cause::Other;
    let class = classes!("mesi-arrow", "lit", is_of_other.then_some("other"));
    let font = Font::BOLD.sized(if plan.is_roomy() { 13.0 } else { 12.0 });
    let label = label(plan, ends, &text, font, clearance);
    drawn(class, ends, shaft(plan.arrow(ends.0, ends.1)), (12.0, 6.0), label)
}

/// Draws a hit that changes no state, as a loop at the inner side of that state's box.
fn hit(language: Language, plan: Plan, state: CacheState, takers: &Takers) -> Item {
    let area = plan.state(state);
    let (x, ahead) = if state == E { (area.left, -1.0) } else { (area.left + area.width, 1.0) };
    let middle = area.top + if state == S { 14.0 } else { area.height - 18.0 };
    let points = [(3.0, -11.0), (44.0, 0.0), (3.0, 11.0)];
    let points = points.map(|(across, down)| Point::new(x + ahead * across, middle + down));
    let action = sentences(takers.label(language, true).lines());
    // Translators: {action} is a clause such as "n1 reads". The next line says "hit".
    let action = say!(language, "{action}:");
    let hit = tr!(language, "hit", context = "cache access");
    let font = if state == E { Font::BOLD.end() } else { Font::BOLD.start() };
    let at = |down: f64| Point::new(x + ahead * 29.0, middle + down);
    let label = list([text("label", at(-6.0), font, &action), text("label", at(7.0), font, hit)]);
    drawn(
        classes!("mesi-arrow", "lit"),
        (state, state),
        points,
        (10.0, 5.0),
        label.role(Role::Loose),
    )
}

fn shaft(lane: Lane) -> [Point; 3] {
    [lane.from, lane.via.unwrap_or(lane.at(0.5)), lane.to]
}

fn drawn(class: Classes, ends: Ends, points: [Point; 3], head: (f64, f64), label: Item) -> Item {
    let (name, (shaft, head)) = ([ends.0.name(), ends.1.name()].concat(), arrow(points, head));
    group(class, [path("shaft", shaft), path("head", head), label])
        .key(name.clone())
        .with("data-arrow", name)
}

/// Draws a label beside its arrow, `clearance` further away than usual.
fn label(plan: Plan, ends: Ends, said: &str, font: Font, clearance: f64) -> Item {
    let lane = plan.arrow(ends.0, ends.1);
    let is_upright = matches!(ends, (M, S) | (S, M) | (E, I) | (I, E));
    let is_diagonal = DIAGONALS.contains(&ends);
    let joined = sentences(said.lines());
    let is_one_line = is_diagonal || !is_upright && font.fits(&joined, lane.from.distance(lane.to));
    let lines: Vec<&str> = if is_one_line { vec![&joined] } else { said.lines().collect() };
    let below_first = LINE * real(lines.len() as u64 - 1);
    let (away, level, off) = (5.0 + clearance, -below_first / 2.0, 9.5 + clearance);
    // A diagonal's label keeps away from the middle, where the diagonals cross, if it has room.
    let is_central = font.is_bold && !plan.is_roomy();
    let diagonal = |share: f64, side: f64| match is_central {
        true => (font, 0.5, Point::new(0.0, side * (off - 2.0))),
        false => (font, share, Point::new(0.0, side * 10.0)),
    };
    let (font, share, offset) = match ends {
        (M, S) | (I, E) => (font.end(), 0.5, Point::new(-away, level)),
        (S, M) | (E, I) => (font.start(), 0.5, Point::new(away, level)),
        (S, I) => (font, 0.5, Point::new(0.0, off)),
        (I, M) => diagonal(0.8, -1.0),
        (M, I) => diagonal(0.73, 1.0),
        (E, S) => diagonal(0.26, -1.0),
        _ => (font, 0.5, Point::new(0.0, -off - below_first)),
    };
    let (cos, sin) = if is_diagonal { slope(lane) } else { (1.0, 0.0) };
    let at = lane.at(share).shifted(offset.x - sin * offset.y, cos * offset.y);
    let turn = is_diagonal.then(|| {
        let [cos, sin, minus_sin] = [cos, sin, -sin].map(|it| tenths(it * 100.0) + "e-2");
        format!("matrix({cos} {sin} {minus_sin} {cos} 0 0)")
    });
    let line = |(nth, said): (u8, &str)| {
        text("label", Point::new(0.0, LINE * f64::from(nth)), font, said)
            .with_some("transform", turn.clone())
    };
    list((0..).zip(lines).map(line)).at(at)
}

/// Returns the cosine and the sine of a line's angle, read from left to right.
fn slope(lane: Lane) -> (f64, f64) {
    let (across, down) = (lane.to.x - lane.from.x, lane.to.y - lane.from.y);
    let length = lane.from.distance(lane.to).max(1.0).copysign(across);
    (across / length, down / length)
}
