//! A message in flight on the stage.

use std::rc::Rc;

use lockstep_core::lab::view::{MessageKind, MessageView};
use lockstep_core::lab::{MessageName, NodeName};
use lockstep_core::sim::network::MessageId;
use yew::prelude::*;

use crate::player::interventions::Action;
use crate::player::interventions::drag::in_drawing;
use crate::player::stage::crowd;
use crate::player::stage::crowd::Flock;
use crate::shared::geometry::flight::{is_crowd, nearest};
use crate::shared::geometry::{Area, Lane, Layout, Point};
use crate::shared::picture::emblems::emblem;
use crate::shared::picture::{
    Font, Handlers, Item, Role, disc, group, hit, line, list, path, rect, text,
};
use crate::shared::run;
use crate::shared::run::{Run, Selection};
use crate::shared::ui::Page;
use crate::shared::ui::kinds::{is_routine, look};
use crate::shared::words::number::{fraction, real};

/// A lab's function that draws a message with its label and width, in place of the pill. The
/// outline has the class `pill-body` and the text `says`, and their group is a [`Role::Label`].
#[derive(Clone, Copy, Debug)]
pub struct Shape(pub(crate) fn(MessageKind, &str, f64) -> Item);

/// The type of a message's label.
const LABEL: Font = Font::PLAIN.start();

/// A message as it is drawn.
pub(crate) struct Mark {
    pub(crate) id: MessageId,
    pub(crate) name: MessageName,
    /// Its sender and its receiver.
    pub(crate) ends: [NodeName; 2],
    pub(crate) kind: MessageKind,
    /// The name of its kind.
    pub(crate) what: &'static str,
    pub(crate) entries: u64,
    /// Whether that number is written on it.
    pub(crate) shows_count: bool,
    /// The end of its trail, relative to the message.
    pub(crate) tail: Point,
    /// Whether it will be lost in flight.
    pub(crate) doomed: bool,
    pub(crate) held: bool,
    pub(crate) selected: bool,
    /// Whether the pointer is over it, here or on the timeline.
    pub(crate) lit: bool,
    /// Its label, if it has one.
    pub(crate) says: Option<AttrValue>,
    pub(crate) shape: Option<Shape>,
    /// The label's offset to the right, which keeps it within the drawing.
    pub(crate) shift: f64,
    /// The offset downwards, which keeps it clear of other messages on its link.
    pub(crate) lift: f64,
    /// Whether it is dimmed as background, or because another transaction is highlighted.
    pub(crate) dim: bool,
    /// The part of its lane that it will fly.
    pub(crate) reach: Lane,
}

impl Mark {
    /// Draws the shape of the message's kind and a short trail, round the origin. The parent
    /// positions it, so it is not drawn again during the flight.
    pub(crate) fn draw(&self, page: &Page<Action>) -> Item {
        let text = match &self.says {
            Some(says) if self.shape.is_none() => says.to_string(),
            Some(says) => format!("{} {says}", self.what),
            None if self.kind == MessageKind::Entries => format!("+{} {}", self.entries, self.what),
            None => self.what.to_owned(),
        };
        let button = group("shape", [self.body(), self.held.then(|| self.badge()).into()])
            .button_with(self.handlers(page))
            .named(page.language.message_between(&text, self.ends))
            .pressed(self.selected)
            .with("data-message", self.name.to_string());
        let class = classes!(
            "message",
            look(self.kind).class,
            self.selected.then_some("selected"),
            self.lit.then_some("lit"),
            self.held.then_some("held"),
            self.doomed.then_some("doomed"),
            self.dim.then_some("dim"),
            is_routine(self.kind).then_some("routine"),
        );
        let tail = line("tail", Lane::straight(Point::ORIGIN, self.tail));
        group(class, [tail, button]).role(Role::Message(Box::new(self.reach)))
    }

    /// Returns the listeners. A click selects the message, and a second one opens its menu.
    fn handlers(&self, page: &Page<Action>) -> Handlers {
        let id = self.id;
        let tap = match self.selected {
            true => Handlers::sending(page, Action::Menu(id)),
            false => Handlers::acting(page, run::Action::Select(Some(Selection::Message(id)))),
        };
        let menu = page.dispatch.reform(move |event: MouseEvent| {
            event.prevent_default();
            Action::Menu(id)
        });
        let [over, out] = [Some(id), None].map(|lit| Some(page.act(light(lit))));
        Handlers { menu: Some(menu), over, out, ..tap }
    }

    /// Draws the message's shape, with its label if it has one.
    fn body(&self) -> Item {
        let Some(says) = &self.says else {
            let target = disc("hit", Point::ORIGIN, 13.0).role(Role::Hollow);
            return list([
                target,
                emblem(self.kind, if self.shows_count { self.entries } else { 0 }),
            ]);
        };
        let (width, at) = (label_width(says), Point::new(self.shift, self.lift));
        if let Some(Shape(draw)) = self.shape {
            return draw(self.kind, says, width).at(at);
        }
        let area = Area::around(Point::ORIGIN, (width, 20.0));
        let words = text("says", Point::new(area.left + 23.0, 0.0), LABEL, says);
        list([
            hit(area).class("tall"),
            list([rect("pill-body", area, 10.0), words]).role(Role::Label),
            list([emblem(self.kind, 0).with("transform", "scale(.8)")])
                .at(Point::new(area.left + 12.0, 0.0)),
        ])
        .at(at)
    }

    /// Draws the badge of a held message, on the corner of its label if it has one.
    fn badge(&self) -> Item {
        let corner = |says| Point::new(self.shift + half_width(says), self.lift - 9.0);
        list([disc("badge", Point::ORIGIN, 7.0), path("bars", "M-2-3v6M2-3v6")])
            .at(self.says.as_deref().map_or(Point::new(9.0, -9.0), corner))
    }
}

/// Returns the lane of a message. One that will be lost on its way flies as far as the line of
/// a partition, or else as far as the place where a cut of its link is marked.
pub(crate) fn way(layout: &Layout, divide: Option<Lane>, message: &MessageView) -> Lane {
    let lane = layout.way(message);
    let Some(breaks_us) = message.breaks_us else { return lane };
    let breaks = fraction(message.sent_us, message.due_us, breaks_us).max(0.01);
    if let Some(divide) = divide {
        let (before, beyond) = (divide.side(lane.from), divide.side(lane.to));
        if before * beyond < 0.0 {
            let straight = Lane::straight(lane.from, lane.to);
            return straight.until(before / (before - beyond) / breaks);
        }
    }
    // The kernel drops a message halfway, unless it was already further when its link was cut.
    if (breaks - 0.5).abs() > 0.05 {
        return lane;
    }
    let (from, to) = (message.id.from.index(), message.id.to.index());
    lane.until(layout.cut_fraction(lane, from, to) / breaks)
}

/// Returns the width of a message with this label.
fn label_width(says: &str) -> f64 {
    LABEL.width(says) + 31.0
}

/// Returns how far a message's label is moved to the right to stay within the drawing and, if it
/// `avoids_nodes`, to keep clear of them.
pub(crate) fn shift(says: Option<&str>, at: Point, layout: &Layout, avoids_nodes: bool) -> f64 {
    says.map_or(0.0, |says| match avoids_nodes {
        true => layout.label_shift(at, (label_width(says) + 4.0, 20.0)),
        false => within(label_width(says) / 2.0 + 2.0, at, layout),
    })
}

/// Returns the shift to the right that keeps a shape of this half width within the drawing.
pub(crate) fn within(half: f64, at: Point, layout: &Layout) -> f64 {
    // Round, so that the props do not change in every frame.
    ((half - at.x).max(0.0) - (at.x + half - layout.width).max(0.0)).round()
}

/// The height of a labelled message, with a small gap to the next.
const TALL: f64 = 22.0;
/// The distance across at which two labels begin to part.
const NEAR: f64 = 8.0;

/// A labelled message: its two nodes (the lower first), its position and half its width.
pub(crate) type Chip = ((usize, usize), Point, f64);

pub(crate) fn half_width(says: &str) -> f64 {
    label_width(says) / 2.0
}

/// Returns a vertical offset for each message, so that no label covers another, or a message
/// between the same two nodes. Two that come near each other part gradually, so none jumps.
pub(crate) fn lifts(chips: &[Chip]) -> Vec<f64> {
    // Sort by insertion: the list is short, and the library's sort would add much code.
    let mut order: Vec<usize> = Vec::new();
    for (nth, (_, at, _)) in chips.iter().enumerate() {
        order.insert(order.partition_point(|other| chips[*other].1.y <= at.y), nth);
    }
    let gap = |one: &Chip, other: &Chip| {
        let meet = one.2.min(other.2) > 0.0 || one.0 == other.0 && one.2.max(other.2) > 0.0;
        let apart = (one.1.x - other.1.x).abs() - one.2 - other.2;
        (meet && apart < NEAR).then(|| TALL * (1.0 - apart / NEAR).min(1.0))
    };
    // Pushes each message away from those before it, downwards or upwards.
    let push = |order: &mut dyn Iterator<Item = &usize>, sign: f64| {
        let (mut heights, mut before) = (vec![0.0; chips.len()], Vec::<usize>::new());
        for nth in order.copied() {
            let limits =
                before.iter().filter_map(|it| Some(heights[*it] + gap(&chips[*it], &chips[nth])?));
            heights[nth] = limits.fold(sign * chips[nth].1.y, f64::max);
            before.push(nth);
        }
        heights
    };
    let (down, up) = (push(&mut order.iter(), 1.0), push(&mut order.iter().rev(), -1.0));
    // Both keep the gaps, and so does their mean. Round, or the props would change in every frame.
    (0..chips.len()).map(|nth| ((down[nth] - up[nth]) / 2.0 - chips[nth].1.y).round()).collect()
}

const fn light(message: Option<MessageId>) -> run::Action {
    run::Action::Light(message)
}

/// The flight time on screen up to which a message is visible for at most two frames.
const FLEETING_MS: f64 = 34.0;

/// Returns whether playback or scrubbing is too fast for a message to be read or clicked.
pub(crate) fn is_fleeting(run: &Run, message: &MessageView) -> bool {
    let fleeting_us = FLEETING_MS * run.player.speed().microseconds_a_millisecond();
    let is_played = run.player.is_playing() && !run.is_told() && !run.window.reduced_motion;
    let flight_us = real(message.due_us.saturating_sub(message.sent_us));
    run.player.is_led() || is_played && flight_us < fleeting_us
}

/// Returns whether a message gets its own element. A `fleeting` one, or one in a crowd, gets it
/// only while it is held, hovered or selected.
pub(crate) fn is_apart(run: &Run, message: &MessageView, fleeting: bool) -> bool {
    !fleeting && !is_crowd(&run.scene.view)
        || message.held
        || run.focus.lit == Some(message.id)
        || run.selection == Some(Selection::Message(message.id))
}

/// Draws all other messages as a few paths. Hovering gives a message its own element, and a touch
/// picks the nearest one.
pub(crate) fn crowded(
    run: &Run,
    act: &Callback<run::Action>,
    is_apart: &dyn Fn(&MessageView) -> bool,
) -> Item {
    let (view, layout) = (Rc::clone(&run.scene.view), Rc::clone(&run.scene.layout));
    let flocks = crowd::flocks(&view, &layout, is_apart);
    // The groups have no keys, because kinds come and go and new elements are expensive.
    let flock = |Flock { kind, trails, bodies, signs }| {
        let parts = [path("tail", trails), path("body", bodies), path("sign", signs)];
        group(classes!("message", look(kind).class), parts)
    };
    let act = act.clone();
    let over = Callback::from(move |event: PointerEvent| {
        if event.pointer_type() == "mouse"
            && let Some((_, at)) = under(&layout, &event)
        {
            act.emit(light(nearest(&view, &layout, at)));
        }
    });
    let handlers = Handlers { over: Some(over), ..Handlers::default() };
    group("crowd", flocks.into_iter().map(flock)).on(handlers)
}

/// Returns the stage and an event's point in the drawing. Returns `None` over a menu or an inbox.
pub(crate) fn under(layout: &Layout, event: &PointerEvent) -> Option<(web_sys::Element, Point)> {
    let target = event.target_dyn_into::<web_sys::Element>()?;
    let around = |selector| target.closest(selector).ok().flatten();
    let (Some(stage), None) = (around("svg.stage"), around(".menu,.inboxes")) else { return None };
    let area = picture_box(&stage);
    let [x, y] = [event.client_x(), event.client_y()].map(f64::from);
    Some((stage, in_drawing(layout, area, x, y)))
}

/// Returns the left, top, width and height of a stage in the window, without a margin of inboxes.
pub(crate) fn picture_box(stage: &web_sys::Element) -> [f64; 4] {
    let inner = stage.query_selector(".picture-box").ok().flatten();
    let area = inner.as_ref().unwrap_or(stage).get_bounding_client_rect();
    [area.left(), area.top(), area.width(), area.height()]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lifted(places: &[(usize, f64, f64)]) -> Vec<f64> {
        let chip = |(to, x, y): &(usize, f64, f64)| ((0, *to), Point::new(*x, *y), 40.0);
        lifts(&places.iter().map(chip).collect::<Vec<_>>())
    }

    #[test]
    fn labels_do_not_cover_each_other() {
        assert_eq!(lifted(&[(1, 100.0, 50.0), (1, 104.0, 56.0)]), [-8.0, 8.0]);
        assert_eq!(lifted(&[(1, 104.0, 56.0), (1, 100.0, 50.0)]), [8.0, -8.0], "in any order");
        assert_eq!(lifted(&[(1, 100.0, 50.0); 3]), [-22.0, 0.0, 22.0]);
        let far = [(1, 100.0, 50.0), (1, 100.0, 80.0), (1, 190.0, 82.0)];
        assert_eq!(lifted(&far), [0.0; 3], "they are apart");
        assert_eq!(lifted(&[(1, 100.0, 50.0), (2, 100.0, 50.0)]), [-11.0, 11.0], "on other ways");
    }
}
