//! The valley with the enemy's castle, the messengers who cross it, and the clock.

use lockstep_core::lab::view::MessageView;
use lockstep_core::labs::generals::ext::*;

use crate::labs::generals::chain::{Chain, Delivery, number};
use crate::labs::generals::layout::{CLOCK, Valley};
use crate::labs::generals::view::{SIDES, arrowhead, large, pair};
use crate::labs::generals::{attackers, own};
use crate::labs::{Action, Shown};
use crate::player::stage::message::way;
use crate::shared::geometry::{Area, Lane, Point, flight};
use crate::shared::picture::{
    Font, Handlers, Item, Role, disc, group, line, list, path, rect, text,
};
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
pub(super) fn land(valley: Valley) -> Item {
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
    list([path("earth", format!("{ridge}V{}H0z", tenths(height))), path("ridge", ridge)])
}

/// Draws the castle: in ruins after a joint attack, or with a captured messenger behind bars.
pub(super) fn enemy(shown: &Shown<'_>, valley: Valley, chain: &Chain<'_>) -> Item {
    let has_fallen = attackers(own(&shown.run.scene.view)) == Some(2);
    let has_captive = chain.newest == Delivery::Captured && !has_fallen;
    let (class, font) =
        if has_captive { ("enemy-name setback", Font::BOLD) } else { ("enemy-name", Font::PLAIN) };
    let captive = [
        rect("", Area::new(-17.0, -29.0, 34.0, 29.0), 2.0).role(Role::Sign),
        disc("", Point::new(0.0, -19.0), 5.0),
        path("coat", "M-9 0v-6a9 7 0 0 1 18 0v6z"),
        path("grate", "M-10-29V0M-3.3-29V0M3.3-29V0M10-29V0"),
    ];
    list([
        path("castle", if has_fallen { RUIN } else { CASTLE }),
        text(class, Point::new(0.0, 18.0), font, shown.language.generals_enemy(has_captive)),
        has_captive.then(|| group("captive", captive)).into(),
    ])
    .at(Point::new(valley.middle(), valley.floor))
}

/// Draws the time until the attack, and then the outcome.
pub(super) fn clock(shown: &Shown<'_>, valley: Valley) -> Item {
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
        let (y, size, room) = match valley.is_wide {
            true => (valley.floor - 58.0, 17.0, end - start - 16.0),
            false => (if valley.has_clock { 28.0 } else { 30.0 - CLOCK }, 14.0, end - start),
        };
        let at = Point::new(valley.middle(), y);
        large(class, at, Font::BOLD.sized(size), &language.generals_outcome(own(view)), room)
    });
    if !valley.has_clock {
        return outcome.into();
    }
    let has_bar = valley.is_wide || outcome.is_none();
    list([
        text("clock-now", Point::new(start, 11.0), Font::PLAIN.start(), &now),
        text("clock-hour", Point::new(end, 11.0), Font::BOLD.sized(13.0).end(), &hour),
        has_bar.then(|| list([line("time-left", bar), line("time-gone", gone)])).into(),
        outcome.into(),
    ])
}

/// Draws a runner below each message in flight, and his path with its direction.
pub(super) fn messengers(shown: &Shown<'_>, page: &Page<Action>, valley: Valley) -> Item {
    let (view, layout) = (&shown.run.scene.view, &shown.run.scene.layout);
    let messenger = |message: &MessageView| {
        let from = message.id.from.index();
        let x = way(layout, None, message).at(flight::share(message, view.time_us)).x;
        let route = valley.path(from);
        let covered = route.until((x - route.from.x) / (route.to.x - route.from.x));
        let is_last = number(message) > own(view)[from].confirmations;
        let select = run::Action::Select(Some(Selection::Message(message.id)));
        let runner = list([
            disc("hit", Point::new(0.0, -14.0), 18.0).role(Role::Hollow),
            disc("face", Point::new(3.5, -26.5), 4.0),
            path("", RUNNER),
        ])
        .with_some("transform", (from == 1).then_some("scale(-1 1)"));
        let parts = [
            line("route-left", route.until(0.98)),
            line("route-gone", covered),
            arrowhead(route),
            group("messenger", [runner]).on(Handlers::acting(page, select)).at(valley.ground(x)),
        ];
        group(if is_last { "unsure" } else { SIDES[from] }, parts).key(message.name.to_string())
    };
    // In the manual mode, a message waits in its receiver's inbox instead.
    let running = view.messages.iter().filter(|message| !(view.manual && message.held));
    list(running.take(MAX_MESSENGERS).map(messenger)).unspoken()
}
