//! Draws large numbers of messages as a few shared paths.
//!
//! Hundreds of elements would cost the browser more than the simulation does. Without elements, the
//! message under the pointer is found by geometry.

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::{MessageKind, MessageView};

use crate::player::timeline::strokes;
use crate::shared::geometry::flight::share;
use crate::shared::geometry::{Lane, Layout};
use crate::shared::ui::kinds::{KINDS, look};
use crate::shared::words::number::fraction;

/// The length of a message's trail, in units of the drawing.
pub const TRAIL: f64 = 22.0;
/// The cross at the point where a message is lost.
pub const CROSS: &str = "m-4.5-4.5l9 9m0-9l-9 9";

/// The SVG paths of all messages of one kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flock {
    pub kind: MessageKind,
    pub trails: String,
    pub bodies: String,
    pub signs: String,
}

/// Groups the messages by kind, except those that are drawn `apart`.
#[must_use]
pub fn flocks(view: &LabView, layout: &Layout, apart: impl Fn(&MessageView) -> bool) -> Vec<Flock> {
    let empty =
        |kind| Flock { kind, trails: String::new(), bodies: String::new(), signs: String::new() };
    let mut flocks: Vec<_> = KINDS.into_iter().map(empty).collect();
    for message in view.messages.iter().filter(|message| !apart(message)) {
        let of_kind = flocks.iter_mut().find(|flock| flock.kind == message.kind);
        let Some(flock) = of_kind else { continue };
        let lane = layout.way(message);
        let share = share(message, view.time_us);
        let [at, behind] = [lane.at(share), lane.behind(share, TRAIL)].map(|at| (at.x, at.y));
        strokes::line(&mut flock.trails, behind, at);
        strokes::mark(&mut flock.bodies, at, look(message.kind).body);
        if let Some(sign) = look(message.kind).sign {
            strokes::mark(&mut flock.signs, at, sign);
        }
    }
    flocks.retain(|flock| !flock.bodies.is_empty());
    flocks
}

/// Returns a path with a cross at each point where a message that has a way will be lost.
#[must_use]
pub fn crosses(view: &LabView, way: impl Fn(&MessageView) -> Option<Lane>) -> String {
    let mut path = String::new();
    for message in &view.messages {
        let Some(breaks_us) = message.breaks_us else { continue };
        let Some(way) = way(message) else { continue };
        let at = way.at(fraction(message.sent_us, message.due_us, breaks_us));
        strokes::mark(&mut path, (at.x, at.y), CROSS);
    }
    path
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::geometry::flight::place;
    use crate::shared::geometry::flight::tests::seen;

    #[test]
    fn all_messages_of_a_kind_are_one_path_each_where_it_is() {
        let (mut view, layout) = seen();
        let count = view.messages.len();
        assert!(count > 2, "requests for votes fly: {count}");
        let first = view.messages[0].clone();
        let all = flocks(&view, &layout, |_| false);
        let pieces = |path: &str| path.matches('M').count();
        let [flock] = &all[..] else { panic!("one kind: {all:?}") };
        assert_eq!(flock.kind, MessageKind::VoteRequest);
        assert_eq!([&flock.trails, &flock.bodies].map(|path| pieces(path)), [count; 2]);
        assert_eq!(flock.signs, "");
        let at = place(&first, &layout, view.time_us);
        let mut begins = String::new();
        strokes::mark(&mut begins, (at.x, at.y), look(first.kind).body);
        assert!(flock.bodies.starts_with(&begins), "{} {begins}", flock.bodies);

        let rest = flocks(&view, &layout, |message| message.id == first.id);
        assert_eq!(pieces(&rest[0].bodies), count - 1);
        view.messages[1].kind = MessageKind::VoteGranted;
        let two = flocks(&view, &layout, |_| false);
        assert_eq!(two.len(), 2);
        assert_eq!((pieces(&two[1].bodies), pieces(&two[1].signs)), (1, 1), "with its tick");
    }

    #[test]
    fn a_cross_stands_where_a_message_will_break() {
        let (mut view, layout) = seen();
        view.messages.iter_mut().for_each(|message| message.breaks_us = None);
        assert_eq!(crosses(&view, |message| Some(layout.way(message))), "");
        let message = &mut view.messages[0];
        message.breaks_us = Some(message.due_us);
        let end = layout.way(message).to;
        let mut cross = String::new();
        strokes::mark(&mut cross, (end.x, end.y), CROSS);
        assert_eq!(crosses(&view, |message| Some(layout.way(message))), cross);
    }
}
