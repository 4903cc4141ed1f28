//! The trait through which a lab lays out its stage.

use std::fmt::Debug;

use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Event, Lab, LabView, Session};
use lockstep_core::scenario::show::Element;

use crate::shared::geometry::{Lane, Layout, Room};
use crate::shared::hop::{Followed, Hop};
use crate::shared::table::{Own, Table};

/// A lab's layout, and the recent events that its picture shows.
pub trait LabStage: Debug + Sync {
    fn lab(&self) -> Lab;

    /// Returns the layout for the laboratory.
    fn layout(&self, session: &Session, room: Room) -> Layout;

    /// Returns the layout for a story: legible from the back of a lecture hall, and without the
    /// parts that a story does not need.
    fn told_layout(&self, session: &Session, room: Room) -> Layout;

    /// Returns the same kind of layout as `shown`, for another room.
    fn resized(&self, session: &Session, shown: &Layout, room: Room) -> Layout {
        if shown.told { self.told_layout(session, room) } else { self.layout(session, room) }
    }

    /// Returns the number of steps before the last one whose events go to `lately_seen`.
    fn lately(&self) -> u64 {
        0
    }

    /// Extracts the data that the picture needs from recent events.
    fn lately_seen(&self, _lately: &[Event]) -> Option<Own> {
        None
    }

    /// Returns the line that an event is about, such as a cache line, if the lab has several.
    fn line_of(&self, _: &Event) -> Option<u8> {
        None
    }

    /// Returns the aspect that the timeline's lanes show while this line is chosen.
    fn aspect(&self, _: &Layout, line: u8) -> u8 {
        line
    }

    /// Removes the parts of a view that this layout does not show.
    fn stage(&self, _: &Layout, _: &mut LabView) {}

    /// Returns the part that a message has in the beats of this lab's picture.
    fn follows(&self, _: &Hop) -> Followed {
        Followed::InWave
    }

    /// Tells whether so much goes on that a move has no beats.
    fn is_busy(&self, _: &Session, _: &LabView) -> bool {
        false
    }

    /// Lists the parts that free play leaves out, until the user asks for them.
    fn fine_parts(&self) -> &'static [Element] {
        &[]
    }

    /// Tells whether free play on a phone, which has room for one view, opens with the diagram.
    fn prefers_diagram(&self) -> bool {
        false
    }

    /// Tells whether the picture omits the link between two nodes, and the messages on it.
    fn omits(&self, _: &Layout, _: [usize; 2]) -> bool {
        false
    }

    /// Tells whether the lab's picture shows its liars itself, in place of the shared marks.
    fn draws_liars(&self) -> bool {
        false
    }

    /// Tells whether a partition may be a line across the picture, and need not be a fence.
    fn allows_partition_line(&self) -> bool {
        true
    }

    /// Tells whether the picture's nodes say that they are cut off, so a partition needs no label.
    fn names_partition(&self) -> bool {
        false
    }

    /// Returns a message's lane, if it depends on more than its two nodes.
    fn way(&self, _: &Layout, _: &MessageView) -> Option<Lane> {
        None
    }

    /// Returns the line between two nodes, if it is not straight. `beside` is 0 for their link, and
    /// 1 for the lane of this direction, to the right of the link.
    fn lane(&self, _: &Layout, _from: usize, _to: usize, _beside: f64) -> Option<Lane> {
        None
    }
}

/// The stage of each loaded lab.
pub static STAGES: Table<dyn LabStage> = Table::new();
