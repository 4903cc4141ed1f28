//! The arrows between the four states. One that caches take is lit, and says who does what.

use lockstep_core::labs::cache::protocol::state::CacheState::{self, E, I, M, S};
use yew::prelude::*;

use crate::labs::cache::transitions::{Cause, Transition};
use crate::labs::cache::view::mesi::plan::{ARROWS, Plan};
use crate::labs::cache::view::mesi::tokens::Token;
use crate::player::stage::drawn::{arrow, word};
use crate::shared::geometry::{Lane, Point};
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
pub(super) fn all(language: Language, plan: Plan, tokens: &[Token], has_exclusive: bool) -> Html {
    let (mut plain, mut lit) = (Vec::new(), Vec::new());
    // A small diagram has no room for the labels of the dashed diagonals, nor for any label that is
    // near a lit diagonal.
    let is_diagonal_lit = DIAGONALS.iter().any(|ends| Takers::of(tokens, *ends).is_some());
    let has_label = |ends| match ends {
        // It would cross a lit diagonal, or the token that waits on one.
        (E, S) if is_diagonal_lit => false,
        _ if plan.is_roomy() => true,
        (E, S) | (M, I) => false,
        (I, _) | (S, M) => !is_diagonal_lit,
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
    html! { <><g>{ for plain }</g><g>{ for lit }</g></> }
}

fn plain_arrow(plan: Plan, ends: Ends, text: Option<&str>) -> Html {
    let is_of_other = ends.0 != I && ends.1 != M;
    let label = text.map(|it| label(plan, ends, it, 0.0)).unwrap_or_default();
    let class = classes!("mesi-arrow", is_of_other.then_some("other"));
    drawn(class, ends, shaft(plan.arrow(ends.0, ends.1)), (8.0, 3.5), label)
}

fn lit_arrow(language: Language, plan: Plan, ends: Ends, takers: &Takers) -> Html {
    let text = takers.label(language, !plan.is_roomy() || ends == (E, I));
    let clearance = if takers.is_occupied { plan.seat(I, 0).1 + 2.0 } else { 2.0 };
    let is_of_other = takers.transition.cause == Cause::Other;
    let class = classes!("mesi-arrow", "lit", is_of_other.then_some("other"));
    let label = label(plan, ends, &text, clearance);
    drawn(class, ends, shaft(plan.arrow(ends.0, ends.1)), (12.0, 6.0), label)
}

/// Draws a hit that changes no state, as a loop at the inner side of that state's box.
fn hit(language: Language, plan: Plan, state: CacheState, takers: &Takers) -> Html {
    let area = plan.state(state);
    let (x, ahead) = if state == E { (area.left, -1.0) } else { (area.left + area.width, 1.0) };
    let middle = area.top + if state == S { 14.0 } else { area.height - 18.0 };
    let points = [(3.0, -11.0), (44.0, 0.0), (3.0, 11.0)];
    let points = points.map(|(across, down)| Point::new(x + ahead * across, middle + down));
    let action = sentences(takers.label(language, true).lines());
    // Translators: {action} is a clause such as "n1 reads". The next line says "hit".
    let action = say!(language, "{action}:");
    let hit = tr!(language, "hit", context = "cache access");
    let class = if state == E { "label end" } else { "label start" };
    let at = |down: f64| Point::new(x + ahead * 29.0, middle + down);
    let label = html! {
        <>
            { word(class, at(-2.0), &action) }
            { word(class, at(LINE - 2.0), hit) }
        </>
    };
    drawn(classes!("mesi-arrow", "lit"), (state, state), points, (10.0, 5.0), label)
}

fn shaft(lane: Lane) -> [Point; 3] {
    [lane.from, lane.at(0.5), lane.to]
}

fn drawn(class: Classes, ends: Ends, points: [Point; 3], head: (f64, f64), label: Html) -> Html {
    let (name, (shaft, head)) = ([ends.0.name(), ends.1.name()].concat(), arrow(points, head));
    html! {
        <g key={name.clone()} {class} data-arrow={name}>
            <path class="shaft" d={shaft} />
            <path class="head" d={head} />
            { label }
        </g>
    }
}

/// Draws a label beside its arrow, `clearance` further away than usual.
fn label(plan: Plan, ends: Ends, text: &str, clearance: f64) -> Html {
    let lane = plan.arrow(ends.0, ends.1);
    let is_upright = matches!(ends, (M, S) | (S, M) | (E, I) | (I, E));
    let is_diagonal = DIAGONALS.contains(&ends);
    let lines = match is_diagonal || plan.is_roomy() && !is_upright {
        true => vec![sentences(text.lines())],
        false => text.lines().map(str::to_owned).collect(),
    };
    let below_first = LINE * real(lines.len() as u64 - 1);
    let (above, below) = (-6.0 - clearance - below_first, LINE + 1.0 + clearance);
    let (away, level) = (5.0 + clearance, 4.0 - below_first / 2.0);
    // A diagonal's label keeps away from the middle, where the diagonals cross.
    let (class, share, offset) = match ends {
        (M, S) | (I, E) => ("label end", 0.5, Point::new(-away, level)),
        (S, M) | (E, I) => ("label start", 0.5, Point::new(away, level)),
        (S, I) => ("label", 0.5, Point::new(0.0, below)),
        (I, M) => ("label", 0.8, Point::new(0.0, -6.0)),
        (M, I) => ("label", 0.73, Point::new(0.0, LINE + 1.0)),
        (E, S) => ("label", 0.26, Point::new(0.0, -6.0)),
        _ => ("label", 0.5, Point::new(0.0, above)),
    };
    let (cos, sin) = if is_diagonal { slope(lane) } else { (1.0, 0.0) };
    let [x, y] = [lane.at(share).x, lane.at(share).y].map(tenths);
    let [cos, sin, minus_sin] = [cos, sin, -sin].map(|it| tenths(it * 100.0) + "e-2");
    let line = |(nth, text): (u8, &String)| {
        word(class, Point::new(offset.x, offset.y + LINE * f64::from(nth)), text)
    };
    html! {
        <g transform={format!("matrix({cos} {sin} {minus_sin} {cos} {x} {y})")}>
            { for (0..).zip(&lines).map(line) }
        </g>
    }
}

/// Returns the cosine and the sine of a line's angle, read from left to right.
fn slope(lane: Lane) -> (f64, f64) {
    let (across, down) = (lane.to.x - lane.from.x, lane.to.y - lane.from.y);
    let length = lane.from.distance(lane.to).max(1.0).copysign(across);
    (across / length, down / length)
}
