//! Retransmission and catching up, which the paper leaves out (section 4).
//!
//! A replica that waits without progress multicasts its status, and the others answer with what it
//! lacks (Castro's thesis, section 5.2). A cluster that has nothing to do sends nothing.

use std::rc::Rc;

use lockstep_kernel::process::NodeId;

use super::{
    Bug, Context, Event, Message, Number, Phase, Record, Replica, Signed, Slot, Status, Vote,
};

impl Replica {
    /// Tells whether the replica waits for messages.
    pub(super) fn is_waiting(&self) -> bool {
        self.is_changing()
            || !self.pending.is_empty()
            || !self.checkpoints.is_empty()
            || self.assigned.max(self.rumoured) > self.state.executed
    }

    /// Asks for what it lacks, and repeats what the others cannot know to ask for.
    pub(super) fn resend(&mut self, context: &mut Context<'_>) {
        // A rumour may be a lie, so it is followed up once.
        self.rumoured = 0;
        let status = Status {
            view: self.view,
            is_changing: self.is_changing(),
            executed: self.state.executed,
            stable: self.stable.number(),
        };
        self.multicast(&Message::Status(status), context);
        if let Some(view_change) = &self.view_change {
            if !self.bugs.has(Bug::ViewChangeSentOnce) {
                self.multicast(&Message::ViewChange(view_change.clone()), context);
            }
        } else if self.is_backup() {
            for request in &self.pending {
                context.send(self.primary(), Message::Request(request.clone()));
            }
        } else {
            for (number, slot) in self.slots_after(self.state.executed) {
                for silent in self.peers().iter().filter(|it| slot.prepares.of(*it).is_none()) {
                    self.repeat_votes(silent, (number, slot), context);
                }
            }
        }
    }

    /// Sends a replica what its status shows that it lacks.
    pub(super) fn on_status(&self, from: NodeId, status: Status, context: &mut Context<'_>) {
        if self.stable.number() > status.stable {
            context.send(from, Message::State(Rc::clone(&self.stable)));
        }
        for (checkpoint, _) in self.checkpoints.iter().filter(|it| it.0.number > status.stable) {
            context.send(from, Message::Checkpoint(*checkpoint));
        }
        if let Some(new_view) = &self.new_view
            && new_view.view >= status.view + u64::from(!status.is_changing)
        {
            context.send(from, Message::NewView(new_view.clone()));
        }
        let shares_view = status.view == self.view && !status.is_changing && !self.is_changing();
        for (number, slot) in self.slots_after(status.executed) {
            match &slot.decided {
                // A lying primary can keep f replicas from ever executing. Fast reads need their
                // replies, so decisions are forwarded (Berger, Reiser and Bessani).
                Some(commits) if !self.bugs.has(Bug::DecisionsNotForwarded) => {
                    context.send(from, Message::Decision(commits.clone()));
                }
                _ if shares_view => self.repeat_votes(from, (number, slot), context),
                _ => {}
            }
        }
    }

    /// Sends its own votes for a number again.
    fn repeat_votes(&self, to: NodeId, (number, slot): (Number, &Slot), context: &mut Context<'_>) {
        let first = if self.is_primary() { Phase::PrePrepare } else { Phase::Prepare };
        for (phase, seats) in [(first, &slot.prepares), (Phase::Commit, &slot.commits)] {
            if let Some(command) = seats.of(self.id) {
                let vote = Vote { view: self.view, number, command: command.clone() };
                context.send(to, Message::Vote(phase, vote));
            }
        }
    }

    /// Adopts a forwarded decision. The commits of a quorum prove it, whatever their view.
    pub(super) fn on_decision(&mut self, commits: Signed<Vote>, context: &mut Context<'_>) {
        let number = commits.number;
        // Another replica has forwarded the signed commits of a quorum: they prove the decision, so
        // adopt it (Berger, Reiser and Bessani).
        if (self.state.executed + 1..=self.high_watermark()).contains(&number)
            && self.log.get(&number).is_none_or(|slot| slot.decided.is_none())
            && self.is_certified(&commits)
        {
            context.trace(|| Event::Adopted(commits.clone()));
            // Rule: adopt
            self.write(Record::Decided(commits), context);
        }
    }
}
