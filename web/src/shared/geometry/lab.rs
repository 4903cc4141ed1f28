//! What a lab says of its stage.

use std::fmt::Debug;

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Event, Lab, Session};

use crate::shared::geometry::{Lane, Layout, Room};
use crate::shared::table::{Own, Table};

/// Where things stand in a lab, and what is drawn of what has happened lately.
pub trait LabStage: Debug + Sync {
    /// Which lab it is.
    fn lab(&self) -> Lab;

    /// Where everything stands.
    fn layout(&self, session: &Session, room: Room) -> Layout;

    /// Where everything stands in a story: large enough for the last row of a lecture hall, and
    /// without what a story does not need.
    fn told_layout(&self, session: &Session, room: Room) -> Layout;

    /// The same as a layout that is shown, in another room.
    fn resized(&self, session: &Session, shown: &Layout, room: Room) -> Layout {
        if shown.told { self.told_layout(session, room) } else { self.layout(session, room) }
    }

    /// How many steps before the last one are looked at for what has happened lately.
    fn lately(&self) -> u64 {
        0
    }

    /// What is drawn of what has happened lately.
    fn lately_seen(&self, _lately: &[Event]) -> Option<Own> {
        None
    }

    /// Which of the things that lanes can be painted for an event is about.
    fn line_of(&self, _: &Event) -> Option<u8> {
        None
    }

    /// What the lanes are painted for while this line is chosen.
    fn aspect(&self, _: &Layout, line: u8) -> u8 {
        line
    }

    /// Takes out of a view what has no place on this stage.
    fn stage(&self, _: &Layout, _: &mut LabView) {}

    /// Tells whether the lab's picture shows its liars itself, in place of the shared marks.
    fn draws_liars(&self) -> bool {
        false
    }

    /// Where a message flies, if that depends on more than its two nodes.
    fn way(&self, _: &Layout, _: &MessageView) -> Option<Lane> {
        None
    }

    /// The line between two nodes, where it is not straight; `beside`: how far to the right of its
    /// middle, as one looks ahead.
    fn lane(&self, _: &Layout, _from: usize, _to: usize, _beside: f64) -> Option<Lane> {
        None
    }
}

/// The stages of the labs.
pub static STAGES: Table<dyn LabStage> = Table::new();
