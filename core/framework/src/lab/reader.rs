//! Reading a session: the events of any range of steps on any branch, and indexes of whole
//! branches.

use lockstep_kernel::density::Density;
use lockstep_kernel::event::EventId;
use lockstep_kernel::network::MessageId;
use lockstep_kernel::reader::Reader;
use lockstep_kernel::run::{Goal, Run};
use lockstep_kernel::time::Moment;

use super::session::{Excess, MAX_STEPS, excess};
use super::view::{MessageKind, message_kind};
use super::{Event, LabMonitor, Session};
use crate::lab::machine::AnyStateMachine;
use crate::raft::ClusterNode;

/// A replay of a branch that yields its events: see [`lockstep_kernel::reader`].
#[derive(Clone, Debug)]
pub struct EventReader(Reader<ClusterNode<AnyStateMachine>, LabMonitor>);

impl EventReader {
    /// Returns the run at the reader's position.
    pub const fn run(&self) -> &Run<ClusterNode<AnyStateMachine>, LabMonitor> {
        self.0.run()
    }

    /// Returns the branch being read.
    #[must_use]
    pub const fn branch(&self) -> usize {
        self.0.branch()
    }

    /// Returns the number of steps up to the reader's position.
    #[must_use]
    pub const fn steps(&self) -> u64 {
        self.0.steps()
    }

    /// Returns the work up to the reader's position, in ordinary steps. A step of users' code
    /// counts as several.
    pub(crate) fn effort(&self) -> u64 {
        self.steps() + self.run().load().work
    }

    /// Returns the moment of the reader's position.
    #[must_use]
    pub const fn moment(&self) -> Moment {
        self.0.run().world.moment()
    }

    /// Lists the messages in flight at the reader's position: identifier, kind, send time and due
    /// time. Times are in microseconds.
    pub fn under_way(&self) -> impl Iterator<Item = (MessageId, MessageKind, u64, u64)> {
        self.0
            .run()
            .world
            .flights()
            .map(|flight| (flight.id, message_kind(&flight.message), flight.sent_us, flight.due_us))
    }

    /// Lists the send events of the messages that may still be delivered.
    pub(crate) fn sendings(&self) -> impl Iterator<Item = EventId> {
        self.0.run().world.sendings()
    }

    /// Returns the limit that stops the run at the reader's position, if any.
    #[must_use]
    pub fn excess(&self) -> Option<Excess> {
        excess(self.0.run())
    }

    /// Tells whether the branch has no more events.
    #[must_use]
    pub const fn has_ended(&self) -> bool {
        self.0.has_ended()
    }
}

impl Session {
    /// Returns the index of step counts over time for the explored part of a branch.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn density(&self, branch: usize) -> &Density {
        self.history.branches()[branch].density()
    }

    /// Returns the furthest explored moment of a branch.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn branch_edge(&self, branch: usize) -> Moment {
        if branch == self.current_branch() {
            return self.history.edge();
        }
        self.history.branches()[branch].edge()
    }

    /// Returns the number of steps up to the furthest explored moment of a branch.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn edge_steps(&self, branch: usize) -> u64 {
        self.history.branches()[branch].edge_steps()
    }

    /// Regenerates the events of steps `first` to `last` of the current branch. Step 0 is the start
    /// of all nodes.
    #[must_use]
    pub fn events(&self, first: u64, last: u64) -> Vec<Event> {
        self.history.events(first, last)
    }

    /// Creates a reader of a branch that starts with the events of step `first`.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn reader(&self, branch: usize, first: u64) -> EventReader {
        EventReader(self.history.reader(branch, first))
    }

    /// Advances a reader up to step `last`, by at most `most` steps, and returns the events.
    ///
    /// A step of users' code counts as several, so fewer steps than `most` do not show that the
    /// goal is reached. A call that takes no step does.
    #[must_use]
    pub fn read(&self, reader: &mut EventReader, last: u64, most: u64) -> Vec<Event> {
        self.read_to(reader, Goal::Steps(last.min(MAX_STEPS)), most)
    }

    /// Advances a reader up to `goal`. A step of users' code counts as several of `most`.
    fn read_to(&self, reader: &mut EventReader, goal: Goal, most: u64) -> Vec<Event> {
        let (mut events, mut left) = (Vec::new(), most);
        loop {
            let slice = left.min(self.longest_slice());
            let (steps, work) = (reader.steps(), reader.run().load().work);
            let read = self.history.read_to(&mut reader.0, goal, slice);
            if events.is_empty() {
                events = read
            } else {
                events.extend(read)
            }
            left = left.saturating_sub(slice + reader.run().load().work - work);
            if left == 0 || reader.steps() - steps < slice {
                return events;
            }
        }
    }

    /// Returns the time of a reader's next step in microseconds, or `None` if there is none.
    pub(super) fn next_time_us_of(&self, reader: &mut EventReader) -> Option<u64> {
        self.history.next_time_us_of(&mut reader.0)
    }

    /// Advances a reader up to `moment`, like [`Self::read`].
    #[must_use]
    pub fn read_until(&self, reader: &mut EventReader, moment: Moment, most: u64) -> Vec<Event> {
        self.read_to(reader, Goal::Moment(moment), most)
    }

    /// Counts the explored steps of a branch that precede `moment`.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn steps_before(&self, branch: usize, moment: Moment) -> u64 {
        self.history.steps_before(branch, moment)
    }
}
