//! A replica's log in memory, and the journal on its disk from which a restart rebuilds it.

use std::rc::Rc;

use lockstep_kernel::event::EventId;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::planted::Planted;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;

use super::{
    Bug, Command, Context, NewView, Number, Replica, Signed, Snapshot, Stable, ViewChange, Vote,
};

/// The number of slots up to a stable checkpoint that stay in the log, only to be shown.
const SLOTS_SHOWN: Number = 4;

/// The votes of one phase for one number: a seat for each replica.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Seats(Vec<(NodeId, Command, Option<EventId>)>);

/// One sequence number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Slot {
    /// The command of the pre-prepare that the replica has accepted in the view it entered last.
    pub accepted: Option<Command>,
    /// The prepares of that view. The pre-prepare counts as the primary's.
    pub prepares: Seats,
    /// The commits of that view.
    pub commits: Seats,
    /// The prepares of a quorum, from the last view in which the replica had them.
    pub prepared: Option<Signed<Vote>>,
    /// The commits of a quorum, from any view.
    pub decided: Option<Signed<Vote>>,
}

/// An entry of the journal.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// The replica has made or accepted a pre-prepare.
    Accepted(Vote),
    /// The replica is prepared.
    Prepared(Signed<Vote>),
    /// The replica knows that a number is decided.
    Decided(Signed<Vote>),
    /// A checkpoint is stable.
    Stable(Rc<Stable>),
    /// The replica has left its view.
    Left(Signed<ViewChange>),
    /// The replica has entered a view.
    Entered(Signed<NewView>),
    /// The result of all earlier records, which it replaces. It is only ever the first record.
    Snapshot(Rc<Snapshot>),
}

/// The content of a disk: the records, oldest first.
pub type Journal = SharedList<Record>;

impl Seats {
    /// Returns the command that `author` has voted for.
    #[must_use]
    pub fn of(&self, author: NodeId) -> Option<&Command> {
        self.0.iter().find(|(seated, ..)| *seated == author).map(|(_, command, _)| command)
    }

    /// Returns the votes of `authors`, as a replay of the journal would seat them.
    pub(super) fn replayed(&self, authors: NodeSet) -> Self {
        let kept = self.0.iter().filter(|(author, ..)| authors.contains(*author));
        Self(kept.map(|(author, command, _)| (*author, command.clone(), None)).collect())
    }

    /// Seats a vote. Only a replica's first counts, so neither a copy nor a twin adds another.
    pub(super) fn add(
        &mut self,
        (author, command): (NodeId, Command),
        arrival: Option<EventId>,
        bugs: Planted<Bug>,
    ) {
        if self.of(author).is_none() || bugs.has(Bug::RepeatedVotesCount) {
            self.0.push((author, command, arrival));
        }
    }

    /// Returns the authors of the votes for `command` and the arrivals of those votes, if there are
    /// at least `quorum`.
    pub(super) fn quorum_for(
        &self,
        command: &Command,
        quorum: u32,
        bugs: Planted<Bug>,
    ) -> Option<(NodeSet, Vec<EventId>)> {
        let matches = |voted: &Command| voted == command || bugs.has(Bug::VotesMatchAnyRequest);
        let votes = || self.0.iter().filter(|(_, voted, _)| matches(voted));
        (votes().count() >= quorum as usize).then(|| {
            (votes().map(|vote| vote.0).collect(), votes().filter_map(|vote| vote.2).collect())
        })
    }
}

impl Replica {
    /// Writes a record, and applies it. Later messages wait until it is on disk, so no crash makes
    /// a replica contradict itself.
    pub(super) fn write(&mut self, record: Record, context: &mut Context<'_>) {
        self.apply(&record, Some(context.event()));
        let is_checkpoint = matches!(record, Record::Stable(_));
        self.journal.push(record);
        if is_checkpoint {
            self.plan_snapshot();
        }
        // Put the record on disk before any message tells of it.
        // Rule: persist
        context.persist(self.journal.clone());
    }

    /// Changes the state as a record says. `event` is `None` in a replay.
    pub(super) fn apply(&mut self, record: &Record, event: Option<EventId>) {
        let (id, primary, bugs) = (self.id, self.primary(), self.bugs);
        match record {
            Record::Accepted(Vote { number, command, .. }) => {
                self.assigned = self.assigned.max(*number);
                let slot = self.log.entry(*number).or_default();
                slot.accepted = Some(command.clone());
                for author in NodeSet::of(primary).with(id).iter() {
                    slot.prepares.add((author, command.clone()), event, bugs);
                }
            }
            Record::Prepared(prepares) => {
                let slot = self.log.entry(prepares.number).or_default();
                slot.commits.add((id, prepares.command.clone()), event, bugs);
                slot.prepared = Some(prepares.clone());
            }
            Record::Decided(commits) => {
                self.log.entry(commits.number).or_default().decided = Some(commits.clone());
            }
            Record::Stable(stable) => {
                // A stable checkpoint replaces everything up to its number (section 4.3).
                let last = stable.number();
                if self.state.executed < last {
                    self.state = stable.state.clone();
                }
                self.log.retain(|number, _| number + SLOTS_SHOWN > last);
                self.checkpoints.retain(|(checkpoint, _)| checkpoint.number > last);
                self.checkpoint_votes.retain(|(_, checkpoint)| checkpoint.number > last);
                self.stable = Rc::clone(stable);
            }
            Record::Left(view_change) => {
                self.view = view_change.view;
                self.view_change = Some(view_change.clone());
            }
            Record::Entered(new_view) => {
                (self.view, self.assigned) = (new_view.view, new_view.last());
                (self.view_change, self.new_view) = (None, Some(new_view.clone()));
                for slot in self.log.values_mut() {
                    (slot.accepted, slot.prepares, slot.commits) = Default::default();
                }
            }
            Record::Snapshot(snapshot) => self.restore(snapshot),
        }
    }

    /// Lists the slots above the stable checkpoint and above `after`.
    pub(super) fn slots_after(&self, after: Number) -> impl Iterator<Item = (Number, &Slot)> {
        let first = after.max(self.stable.number()) + 1;
        self.log.range(first..).map(|(number, slot)| (*number, slot))
    }

    /// Returns the highest number that the replica has accepted a pre-prepare for, or executed.
    #[must_use]
    pub fn last_known(&self) -> Number {
        self.assigned.max(self.state.executed)
    }
}
