//! The positions of messages in flight.

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::MessageView;
use lockstep_core::sim::network::MessageId;

use crate::shared::geometry::{Layout, Point};
use crate::shared::words::number::fraction;

/// The number of messages in flight above which they are drawn as shared paths.
const CROWD: usize = 80;
/// The distance within which a pointer grabs a message.
pub const REACH: f64 = 14.0;

/// Returns a message's progress, from 0 to 1. A held message stays where it was held.
#[must_use]
pub fn share(message: &MessageView, now_us: u64) -> f64 {
    fraction(message.sent_us, message.due_us, message.held_us.unwrap_or(now_us))
}

/// Returns a message's position.
#[must_use]
pub fn place(message: &MessageView, layout: &Layout, now_us: u64) -> Point {
    layout.way(message).at(share(message, now_us))
}

/// Returns whether there are so many messages that they are drawn as shared paths.
#[must_use]
pub const fn is_crowd(view: &LabView) -> bool {
    view.messages.len() > CROWD
}

/// Returns the nearest message within reach of a point.
#[must_use]
pub fn nearest(view: &LabView, layout: &Layout, at: Point) -> Option<MessageId> {
    let far = |message: &MessageView| place(message, layout, view.time_us).distance(at);
    // In the manual mode, messages wait in inboxes instead.
    let near =
        view.messages.iter().filter(|_| !view.manual).map(|message| (far(message), message.id));
    let near = near.filter(|(distance, _)| *distance <= REACH);
    near.min_by(|(one, _), (other, _)| one.total_cmp(other)).map(|(_, id)| id)
}

#[cfg(test)]
pub(crate) mod tests {
    use lockstep_core::scenario::gallery::Story;
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    use super::*;
    use crate::shared::geometry::Form;

    /// Five servers and a client, while the first candidate's requests are on their way.
    pub(crate) fn seen() -> (LabView, Layout) {
        let mut session = Story::ALL[0].scenario().open();
        session.go(Goal::Moment(Moment::after(203_000)));
        let names = session.names();
        (session.view(8), Layout::new(names.servers, names.clients, Form::Wide.into()))
    }

    #[test]
    fn the_nearest_message_is_found_and_none_far_away() {
        let (view, layout) = seen();
        for message in &view.messages {
            let at = place(message, &layout, view.time_us);
            let beside = Point::new(at.x + 1.0, at.y - 1.0);
            assert_eq!(nearest(&view, &layout, beside), Some(message.id));
        }
        let at = place(&view.messages[0], &layout, view.time_us);
        let others = &view.messages[1..];
        let away = |place: Point| {
            others
                .iter()
                .all(|other| super::place(other, &layout, view.time_us).distance(place) > REACH)
        };
        let far = Point::new(at.x, at.y - REACH - 1.0);
        assert!(away(far));
        assert_eq!(nearest(&view, &layout, far), None);
    }
}
