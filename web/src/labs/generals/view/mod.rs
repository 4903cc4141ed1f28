//! The picture of the two generals, and their inspector.

mod camps;
mod links;
mod scenery;

use lockstep_core::check::LaneState;
use lockstep_core::labs::generals::GeneralView;
use yew::prelude::*;

use crate::labs::generals::chain::Chain;
use crate::labs::generals::layout::Valley;
use crate::labs::generals::own;
use crate::labs::{Action, Shown, timers};
use crate::player::stage::drawn::{BOLD, facts, letter_width, pressed};
use crate::shared::geometry::{Lane, Point};
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_icon;
use crate::shared::words::number::tenths;
use crate::tools::inspect::view as inspect;

/// The class that gives each general's things his colour.
const SIDES: [&str; 2] = ["west", "east"];

/// Draws the valley, the clock and the chain.
pub(super) fn backdrop(shown: &Shown<'_>) -> Html {
    let (valley, chain) = (Valley::of(&shown.run.scene.layout), Chain::of(shown.run));
    html! {
        <g class="generals">
            { scenery::land(valley) }
            { scenery::clock(shown, valley) }
            { links::chain(shown, valley, &chain) }
        </g>
    }
}

/// Draws the enemy, the camps, the armies and the messengers.
pub(super) fn cast(shown: &Shown<'_>, page: &Page<Action>) -> Html {
    let valley = Valley::of(&shown.run.scene.layout);
    let generals = || own(&shown.run.scene.view).iter();
    html! {
        <g class="generals">
            { scenery::enemy(shown, valley, &Chain::of(shown.run)) }
            <g>{ for generals().map(|general| camps::camp(shown, page, valley, general)) }</g>
            <g>{ for generals().map(|general| camps::army(shown, valley, general)) }</g>
            { scenery::messengers(shown, page, valley) }
        </g>
    }
}

/// Draws a general's inspector.
pub(super) fn inspected(shown: &Shown<'_>, page: &Page<Action>, general: &GeneralView) -> Html {
    let state = state(general);
    let word = page.language.lane_state(state);
    html! {
        <div class="inspect">
            { inspect::title(page, state_icon(state), general.name.to_string(), word) }
            { facts(page.language.generals_known(general)) }
            { timers(shown.run, page, general.node) }
        </div>
    }
}

/// Returns the state that a general is drawn in. Being down or paused hides his decision.
const fn state(general: &GeneralView) -> LaneState {
    match general.attacked {
        _ if !general.up => LaneState::Down,
        _ if general.paused => LaneState::Paused,
        None => LaneState::Waiting,
        Some(true) => LaneState::Attacking,
        Some(false) => LaneState::StayingBack,
    }
}

/// Draws a text of 15 units in bold, squeezed if it is wider than `room`.
fn large(class: &'static str, at: Point, text: &str, room: f64) -> Html {
    pressed(class, at, text, room, |text| 1.3 * text.chars().map(letter_width).sum::<f64>())
}

/// Draws a text of 12 units in bold, squeezed if it is wider than `room`.
fn bold(class: &'static str, at: Point, text: &str, room: f64) -> Html {
    pressed(class, at, text, room, |text| BOLD * text.chars().map(letter_width).sum::<f64>())
}

/// Draws an arrowhead at the end of a lane.
fn arrowhead(lane: Lane) -> Html {
    let [left, right] = lane.across(1.0, -11.0, 5.5);
    let d = format!("M{}L{}L{}z", pair(lane.to), pair(left), pair(right));
    html! { <path class="tip" {d} /> }
}

/// Writes a point for a path.
fn pair(point: Point) -> String {
    format!("{} {}", tenths(point.x), tenths(point.y))
}
