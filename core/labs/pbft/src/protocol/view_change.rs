//! View changes, which replace a primary that makes no progress (sections 4.4 and 4.5.2).
//!
//! A replica does not adopt the checkpoint that a new view starts from. It moves its window there,
//! and gets the checkpoint later: from its peers' `checkpoint` messages, or in answer to its
//! `status`.

use lockstep_kernel::node_set::NodeSet;

use super::old::OldRule;
use super::{
    Bug, Checkpoint, Command, Context, Event, Message, NewView, Number, Record, Replica, Signed,
    Timer, View, ViewChange, Vote,
};

impl Replica {
    /// Returns the replicas that it knows to have asked for `view` or a later one.
    #[must_use]
    pub fn wanting(&self, view: View) -> NodeSet {
        let all = self.view_changes.iter().chain(&self.view_change);
        all.filter(|it| it.view >= view).map(|it| it.author).collect()
    }

    /// Returns the message with which its latest view began.
    pub(crate) fn new_view(&self) -> Option<&NewView> {
        self.new_view.as_deref()
    }

    /// Returns its own view change, while it waits for that view.
    pub(crate) fn view_change(&self) -> Option<&ViewChange> {
        self.view_change.as_deref()
    }

    /// Returns the view timeout. It doubles with each view that executes nothing, so that it
    /// outgrows the network's delays (section 4.5.2).
    #[must_use]
    pub fn view_timeout_us(&self) -> u64 {
        let failed_views = self.view.saturating_sub(self.served_view + 1);
        let grows = !self.bugs.has(Bug::TimeoutNeverGrows);
        self.cluster.timeout_after_us(if grows { failed_views } else { 0 })
    }

    /// Tells whether the view timer has to run.
    pub(super) fn needs_view_timer(&self) -> bool {
        if self.is_changing() {
            // Without a quorum no primary could begin the view, and a replica that went on alone
            // would get ever further ahead of the others (section 4.5.2).
            self.wanting(self.view).len() >= self.quorum() || self.bugs.has(Bug::ViewTimerEarly)
        } else {
            // A backup suspects the primary only while it waits for a request (section 4.4).
            // Unlike in section 4.5.2, this holds for the start of a view too.
            self.is_backup() && !self.pending.is_empty()
        }
    }

    /// Stops voting, and asks for `view` with proof of all that it has prepared (section 4.4).
    pub(super) fn leave_view(&mut self, view: View, context: &mut Context<'_>) {
        let mut prepared: Vec<_> =
            self.slots_after(0).filter_map(|(_, slot)| slot.prepared.clone()).collect();
        if self.bugs.has(Bug::PreparedDropped) {
            let decided = self.slots_after(0).filter(|(_, slot)| slot.decided.is_some());
            prepared = decided.filter_map(|(_, slot)| slot.prepared.clone()).collect();
        }
        let stable = self.stable.proof.clone();
        let view_change = ViewChange { author: self.id, view, stable, prepared };
        let view_change = Signed::new(view_change, NodeSet::of(self.id));
        // The primary is suspected of making no progress: stop voting in this view, and ask all
        // replicas for a new one, with proof of each prepared request (Castro and Liskov §4.4).
        self.write(Record::Left(view_change.clone()), context);
        // Rule: suspect
        self.multicast(&Message::ViewChange(view_change), context);
        self.stop(Timer::View, context);
        self.stop(Timer::Resend, context);
        self.try_new_view(context);
    }

    /// Handles another replica's view change.
    pub(super) fn on_view_change(
        &mut self,
        view_change: Signed<ViewChange>,
        context: &mut Context<'_>,
    ) {
        let ViewChange { author, view, .. } = *view_change;
        if self.wanting(view).contains(author) || !self.is_valid(&view_change) {
            return;
        }
        self.view_changes.retain(|older| older.author != author);
        self.view_changes.push(view_change);
        // At least f + 1 replicas ask for a later view, so one of them is honest: join them,
        // without waiting for a timeout (Castro and Liskov §4.5.2).
        let views = self.view_changes.iter().map(|it| it.view).filter(|view| *view > self.view);
        match views.filter(|view| self.wanting(*view).len() > self.cluster.tolerated()).max() {
            Some(view) => {
                context.trace(|| Event::Joined(view, self.wanting(view)));
                // Rule: join
                self.leave_view(view, context);
            }
            None => self.try_new_view(context),
        }
    }

    /// Checks a view change's signature and checkpoint. [`Self::carry_over`] checks the rest.
    fn is_valid(&self, view_change: &Signed<ViewChange>) -> bool {
        let Checkpoint { number, .. } = *view_change.stable;
        view_change.is_by(view_change.author)
            && (number == 0 || self.is_certified(&view_change.stable))
    }

    /// Begins the view, if the replica is its primary and a quorum has asked for it (section 4.4).
    fn try_new_view(&mut self, context: &mut Context<'_>) {
        if !self.is_changing() || self.primary() != self.id {
            return;
        }
        let all = self.view_change.iter().chain(&self.view_changes);
        let view_changes: Vec<_> = all.filter(|it| it.view == self.view).cloned().collect();
        if view_changes.len() < self.quorum() as usize {
            return;
        }
        let (stable, commands) = self.carry_over(&view_changes);
        let new_view = NewView { view: self.view, view_changes, stable, commands };
        let new_view = Signed::new(new_view, NodeSet::of(self.id));
        self.enter_view(&new_view, context);
        self.multicast(&Message::NewView(new_view), context);
    }

    /// Returns the highest stable checkpoint of the view changes, and the command of each number
    /// above it: the one prepared in the highest view, or else the null request (section 4.4).
    fn carry_over(&self, view_changes: &[Signed<ViewChange>]) -> (Number, Vec<Command>) {
        let stable = view_changes.iter().map(|it| it.stable.number).max().unwrap_or(0);
        // Invalid certificates go first: a liar could otherwise outbid a valid one.
        let certificates = || {
            let all = view_changes.iter().flat_map(|view_change| &view_change.prepared);
            all.filter(|it| self.is_certified(it) || self.bugs.has(Bug::BadCertificateHides))
        };
        let command = |number| {
            let mut latest =
                certificates().filter(|it| it.number == number).max_by_key(|it| it.view);
            if self.bugs.has(Bug::BadCertificateHides) {
                latest = latest.filter(|it| self.is_certified(it));
            }
            latest.map_or(Command::Null, |it| it.command.clone())
        };
        let last = certificates().map(|certificate| certificate.number).max().unwrap_or(0);
        (stable, (stable + 1..=last).map(command).collect())
    }

    /// Handles a new-view message, from its primary or passed on.
    pub(super) fn on_new_view(&mut self, new_view: &Signed<NewView>, context: &mut Context<'_>) {
        let NewView { view, ref view_changes, stable, ref commands } = **new_view;
        if view < self.view + u64::from(!self.is_changing()) {
            return;
        }
        // The primary may lie, so a backup repeats its computation (section 4.4).
        let authors: NodeSet = view_changes.iter().map(|it| it.author).collect();
        // A view change for an earlier view says nothing of what its author has prepared since.
        let is_fresh = |it: &ViewChange| it.view == view || self.bugs.has(Bug::OldViewChangesCount);
        let follows = || {
            let (own_stable, own_commands) = self.carry_over(view_changes);
            authors.len() >= self.quorum()
                && view_changes.iter().all(|it| is_fresh(it) && self.is_valid(it))
                && (own_stable, &own_commands) == (stable, commands)
        };
        let primary = self.cluster.primary(view);
        if self.bugs.has(Bug::NewViewUnchecked) && new_view.is_by(primary) {
            return self.enter_view(new_view, context);
        }
        if new_view.is_by(primary) && follows() {
            self.enter_view(new_view, context);
        } else {
            // The message lacks the new primary's signature, or does not follow from the view
            // changes of a quorum: do not enter the view (Castro and Liskov §4.4).
            // Rule: refuse_view, with carry_over
            context.trace(|| Event::NewViewRefused(view));
        }
    }

    /// Enters a view, and orders the carried-over numbers again, even those that it has executed:
    /// other replicas may need its votes (section 4.4).
    fn enter_view(&mut self, new_view: &Signed<NewView>, context: &mut Context<'_>) {
        let NewView { view, ref commands, .. } = **new_view;
        // A timer that has run since a quorum asked for this view goes on (section 4.5.2), if the
        // replica waits for a request.
        if view != self.view {
            self.stop(Timer::View, context);
        }
        self.stop(Timer::Resend, context);
        context.trace(|| Event::Entered(view, commands.len() as u64));
        // Unlike in section 4.4, the view's checkpoint is not adopted here: `catch_up` brings it.
        self.write(Record::Entered(new_view.clone()), context);
        // A quorum has asked for this view, and it begins: each request that one of them has
        // prepared keeps its number, and is voted on again (Castro and Liskov §4.4).
        // Rule: enter_view, with carry_over
        self.accept_carried(new_view, context);
    }

    /// Goes on entering its view after a restart. The crash may have come between two of the
    /// writes, and no pre-prepare repeats a carried-over command (section 4.4).
    pub(super) fn resume_view(&mut self, context: &mut Context<'_>) {
        if let Some(new_view) = self.new_view.clone()
            && !self.is_changing()
            && !context.rules().has(OldRule::ViewHalfEntered)
        {
            self.accept_carried(&new_view, context);
        }
    }

    /// Accepts the carried-over commands above its stable checkpoint that it has not accepted yet.
    fn accept_carried(&mut self, new_view: &NewView, context: &mut Context<'_>) {
        let NewView { view, stable, ref commands, .. } = *new_view;
        for (number, command) in (stable + 1..).zip(commands) {
            let is_open = self.log.get(&number).is_none_or(|slot| slot.accepted.is_none());
            if is_open && number > self.stable.number() {
                self.accept(Vote { view, number, command: command.clone() }, context);
            }
        }
    }
}
