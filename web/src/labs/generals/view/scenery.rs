//! The valley with the enemy's castle, the messengers who cross it, and the clock.

use lockstep_core::lab::view::MessageView;
use yew::prelude::*;

use crate::labs::generals::chain::{Chain, Delivery, number};
use crate::labs::generals::layout::Valley;
use crate::labs::generals::view::{SIDES, arrowhead, large, pair};
use crate::labs::generals::{attackers, own};
use crate::labs::{Action, Shown};
use crate::player::stage::drawn::word;
use crate::player::stage::links::line;
use crate::player::stage::message::{translate, way};
use crate::shared::geometry::{Lane, Point, flight};
use crate::shared::run::{self, Selection};
use crate::shared::ui::Page;
use crate::shared::words::number::{fraction, tenths};

/// The most messengers that are drawn. Only duplicates make more than two.
const MAX_MESSENGERS: usize = 4;
/// The length over which the plateau bends into the valley.
const SHOULDER: f64 = 14.0;

const CASTLE: &str = "M-27 1v-40h9v6h6v-6h9v6h6v-6h9v6h6v-6h9v40h-19v-13a8 8 0 0 0-16 0v13z";
const RUIN: &str = "M-27 1v-25h9l5 9 6-5 4 21zM5 1l3-13 7 3 4-10h8v20z";
/// A messenger's limbs. He runs to the right, and holds his message above his head.
const RUNNER: &str = "M2-21-1-11l7 4-1 7M-1-11l-4 6-7-1M2-20l8-3 1-8M2-20l-7 1-3 5";

/// Draws the ground.
pub(super) fn land(valley: Valley) -> Html {
    let Valley { width, height, side, plateau, .. } = valley;
    let slope = valley.curve(0, SHOULDER, 0.0);
    let level = |x| pair(Point::new(x, plateau));
    let ridge = format!(
        "M{}L{}Q{} {}Q{} {}Q{} {}L{}",
        level(0.0),
        level(side - SHOULDER),
        level(side),
        pair(slope.from),
        pair(slope.via.unwrap_or(slope.to)),
        pair(slope.to),
        level(width - side),
        level(width - side + SHOULDER),
        level(width),
    );
    html! {
        <g>
            <path class="earth" d={format!("{ridge}V{}H0z", tenths(height))} />
            <path class="ridge" d={ridge} />
        </g>
    }
}

/// Draws the castle: in ruins after a joint attack, or with a captured messenger behind bars.
pub(super) fn enemy(shown: &Shown<'_>, valley: Valley, chain: &Chain<'_>) -> Html {
    let has_fallen = attackers(own(&shown.run.scene.view)) == Some(2);
    let has_captive = chain.newest == Delivery::Captured && !has_fallen;
    let class = if has_captive { "enemy-name setback" } else { "enemy-name" };
    html! {
        <g transform={translate(Point::new(valley.middle(), valley.floor))}>
            <path class="castle" d={if has_fallen { RUIN } else { CASTLE }} />
            { word(class, Point::new(0.0, 23.0), shown.language.generals_enemy(has_captive)) }
            if has_captive {
                <g class="captive">
                    <rect x="-17" y="-29" width="34" height="29" rx="2" />
                    <circle cy="-19" r="5" />
                    <path class="coat" d="M-9 0v-6a9 7 0 0 1 18 0v6z" />
                    <path class="grate" d="M-10-29V0M-3.3-29V0M3.3-29V0M10-29V0" />
                </g>
            }
        </g>
    }
}

/// Draws the time until the attack, and then the outcome.
pub(super) fn clock(shown: &Shown<'_>, valley: Valley) -> Html {
    let (view, language) = (&shown.run.scene.view, shown.language);
    let hour_us = shown.run.session.config().generals().map_or(0, |generals| generals.hour_us);
    let inset = if valley.is_wide { valley.side } else { 12.0 };
    let [start, end] = [0, 1].map(|general| valley.inset(general, inset));
    let bar = Lane::straight(Point::new(start, 25.0), Point::new(end, 25.0));
    let gone = bar.until(fraction(0, hour_us, view.time_us));
    let now = language.generals_now(&language.brief(view.time_us / 10_000 * 10_000));
    let hour = language.generals_hour(&language.brief(hour_us));
    let outcome = attackers(own(view)).map(|attackers| {
        let class = ["battle", "battle setback", "battle won"][attackers];
        // On a phone the valley is too narrow for it, so it replaces the bar.
        let (y, room) = match valley.is_wide {
            true => (valley.floor - 52.0, end - start - 16.0),
            false => (33.0, end - start),
        };
        large(class, Point::new(valley.middle(), y), &language.generals_outcome(own(view)), room)
    });
    let has_bar = valley.is_wide || outcome.is_none();
    html! {
        <g>
            { word("clock-now", Point::new(start, 15.0), &now) }
            { word("clock-hour", Point::new(end, 15.0), &hour) }
            <g>
                if has_bar {
                    { line("time-left", bar, "left".to_owned()) }
                    { line("time-gone", gone, "gone".to_owned()) }
                }
            </g>
            <g>{ for outcome }</g>
        </g>
    }
}

/// Draws a runner below each message in flight, and his path with its direction.
pub(super) fn messengers(shown: &Shown<'_>, page: &Page<Action>, valley: Valley) -> Html {
    let (view, layout) = (&shown.run.scene.view, &shown.run.scene.layout);
    let messenger = |message: &MessageView| {
        let from = message.id.from.index();
        let x = way(layout, None, message).at(flight::share(message, view.time_us)).x;
        let path = valley.path(from);
        let covered = path.until((x - path.from.x) / (path.to.x - path.from.x));
        let facing = if from == 0 { "" } else { "scale(-1 1)" };
        let is_last = number(message) > own(view)[from].confirmations;
        let select = run::Action::Select(Some(Selection::Message(message.id)));
        html! {
            <g key={message.name.to_string()} class={if is_last { "unsure" } else { SIDES[from] }}>
                { line("route-left", path.until(0.98), "ahead".to_owned()) }
                { line("route-gone", covered, "covered".to_owned()) }
                { arrowhead(path) }
                <g
                    class="messenger"
                    transform={translate(valley.ground(x)) + facing}
                    onclick={page.act::<MouseEvent>(select)}
                >
                    <circle class="hit" cy="-14" r="18" />
                    <circle class="face" cx="3.5" cy="-26.5" r="4" />
                    <path d={RUNNER} />
                </g>
            </g>
        }
    };
    // In the manual mode, a message waits in its receiver's inbox instead.
    let running = view.messages.iter().filter(|message| !(view.manual && message.held));
    let messengers = running.take(MAX_MESSENGERS).map(messenger);
    html! { <g aria-hidden="true">{ for messengers }</g> }
}
