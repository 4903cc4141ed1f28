//! The picture of the two generals, and their inspector.

mod camps;
mod links;
mod scenery;

use lockstep_core::check::LaneState;
use lockstep_core::labs::generals::GeneralView;
use lockstep_core::scenario::show::Element;
use yew::prelude::*;

use crate::labs::generals::chain::Chain;
use crate::labs::generals::layout::Valley;
use crate::labs::generals::own;
use crate::labs::{Action, Shown, timers};
use crate::player::stage::drawn::facts;
use crate::shared::geometry::{Lane, Point};
use crate::shared::picture::{Font, Item, fitted, group, list, path};
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_icon;
use crate::shared::words::number::tenths;
use crate::tools::inspect::view as inspect;

/// The class that gives each general's things his colour.
const SIDES: [&str; 2] = ["west", "east"];

/// Draws the valley, the clock and the chain.
pub(super) fn backdrop(shown: &Shown<'_>) -> Item {
    let has_clock = shown.run.draws(Element::Times);
    let valley = Valley { has_clock, ..Valley::of(&shown.run.scene.layout) };
    let chain = links::chain(shown, valley, &Chain::of(shown.run));
    group("generals", [scenery::land(valley), scenery::clock(shown, valley), chain])
}

/// Draws the enemy, the camps, the armies and the messengers.
pub(super) fn cast(shown: &Shown<'_>, page: &Page<Action>) -> Item {
    let valley = Valley::of(&shown.run.scene.layout);
    let generals = || own(&shown.run.scene.view).iter();
    group(
        "generals",
        [
            scenery::enemy(shown, valley, &Chain::of(shown.run)),
            list(generals().map(|general| camps::camp(shown, page, valley, general))),
            list(generals().map(|general| camps::army(shown, valley, general))),
            scenery::messengers(shown, page, valley),
        ],
    )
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

/// Writes a line, in a smaller type if it is wider than `room`.
fn large(class: &'static str, at: Point, font: Font, line: &str, room: f64) -> Item {
    fitted(class, at, font.shrunk(line, room), &[line], room)
}

/// Draws an arrowhead at the end of a lane.
fn arrowhead(lane: Lane) -> Item {
    let [left, right] = lane.across(1.0, -11.0, 5.5);
    path("tip", format!("M{}L{}L{}z", pair(lane.to), pair(left), pair(right)))
}

/// Writes a point for a path.
fn pair(point: Point) -> String {
    format!("{} {}", tenths(point.x), tenths(point.y))
}
