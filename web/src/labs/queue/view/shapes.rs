//! The shapes of the queue's pictures: envelopes and their timers.

use lockstep_core::lab::view::MessageKind;
use lockstep_core::labs::queue::view::MessageState;
use yew::classes;

use crate::shared::geometry::{Area, Point};
use crate::shared::picture::emblems::emblem;
use crate::shared::picture::{Font, Item, Role, disc, fitted, group, list, path, rect, text};
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, tr};

/// The look of an envelope.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Look {
    /// A message that waits in a broker's line.
    Waiting,
    /// The place that a delivered message keeps in the line until it is acknowledged.
    Ghost,
    /// A message that a consumer holds.
    Held,
    /// A message that another broker is to deliver.
    Copy,
    Dead,
    Done,
    Lost,
}

impl Look {
    /// Says what an envelope of this look stands for.
    pub(super) fn name(self, language: Language) -> &'static str {
        match self {
            Self::Waiting => tr!(language, "waiting here"),
            Self::Ghost => tr!(language, "delivered, not acknowledged"),
            Self::Held => tr!(language, "with a consumer"),
            Self::Copy => tr!(language, "copy", context = "noun"),
            Self::Dead => tr!(language, "dead letter"),
            Self::Done => tr!(language, "done"),
            Self::Lost => language.queue_state(MessageState::Lost),
        }
    }

    pub(crate) const fn class(self) -> &'static str {
        match self {
            Self::Waiting => "is-waiting",
            Self::Ghost => "is-ghost",
            Self::Held => "is-held",
            Self::Copy => "is-copy",
            Self::Dead => "is-dead",
            Self::Done => "is-done",
            Self::Lost => "is-lost",
        }
    }
}

/// The width of the sheets that stick out behind a stack.
const SHEETS: f64 = 6.0;

/// Returns the least width of an envelope, or of a stack, with this label.
pub(super) fn least_width(label: &str, is_stack: bool) -> f64 {
    Font::BOLD.width(label) + 7.0 + if is_stack { SHEETS } else { 0.0 }
}

fn flap(area: Area) -> Item {
    let depth = if area.height < 26.0 { 3.5 } else { 0.3 * area.height };
    let [x, y, half, depth] =
        [area.left + 2.0, area.top + 2.0, area.width / 2.0 - 2.0, depth].map(tenths);
    path("flap", format!("M{x} {y}l{half} {depth} {half}-{depth}"))
}

/// Draws an envelope around the origin, or a stack of them. Its parent has the class `envelope`
/// and that of a [`Look`].
pub(crate) fn envelope(label: &str, size: (f64, f64), is_stack: bool) -> Item {
    let whole = Area::around(Point::ORIGIN, size);
    let sheets = if is_stack { SHEETS } else { 0.0 };
    let front = Area { left: whole.left + sheets, width: whole.width - sheets, ..whole };
    let sheet = |left: f64| rect("paper", Area { left, ..front }, 4.0).role(Role::Sign);
    let font = Font::BOLD.sized((0.5 * size.1).clamp(12.0, 17.0)).shrunk(label, front.width - 9.0);
    let at = Point::new(front.middle(), size.1 * if size.1 < 26.0 { 0.08 } else { 0.17 });
    // The short form leaves out the number of the delivery.
    let forms = [label, label.split(' ').next().unwrap_or(label)];
    list([
        is_stack.then(|| list([whole.left, whole.left + SHEETS / 2.0].map(sheet))).into(),
        sheet(front.left),
        flap(front),
        (!label.is_empty()).then(|| fitted("number", at, font, &forms, front.width)).into(),
    ])
}

/// Draws a put or a delivery in flight as an envelope. The plain shape below it shows if the
/// envelope finds no free place.
pub(crate) fn flying(kind: MessageKind, says: &str, width: f64) -> Item {
    let look = if kind == MessageKind::Delivery { Look::Held } else { Look::Waiting };
    let area = Area::around(Point::ORIGIN, (width, 28.0));
    let number = text("says number", Point::new(0.0, 5.0), Font::BOLD.sized(13.0), says);
    let paper = list([rect("pill-body paper", area, 4.0), flap(area), number]);
    group(classes!("envelope", look.class()), [emblem(kind, 0), paper.role(Role::Label)])
}

/// Draws a stopwatch, of which the share `left` is filled.
pub(crate) fn stopwatch(at: Point, left: f64) -> Item {
    let filled = disc("time-left", Point::ORIGIN, 3.5)
        .with("transform", "rotate(-90)")
        .with("pathLength", "100")
        .with("stroke-dasharray", format!("{} 100", tenths(100.0 * left)));
    let face = disc("", Point::ORIGIN, 7.0).role(Role::Sign);
    group("stopwatch", [path("", "M-2.5-9.5h5"), face, filled]).at(at)
}

/// Draws a bar around `(0, y)`, of which the share `left` is filled.
pub(crate) fn drain(y: f64, width: f64, left: f64) -> Item {
    let line =
        |share: f64| format!("M{} {}h{}", tenths(-width / 2.0), tenths(y), tenths(width * share));
    list([path("drain is-empty", line(1.0)), path("drain", line(left))])
}
