//! Read repair with late replies: after a read has its quorum, the coordinator still compares the
//! other replicas' copies, and updates the stale ones (Dynamo 5).

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;

use super::old::OldRule;
use super::{Context, Event, Job, Message, Object, ReadRepair, Round, Server};

/// A read that has its quorum, and to which some replicas have not replied. It outlives its
/// [`Job`], which the client's next request replaces.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct OpenRead {
    round: Round,
    key: Text,
    /// The merged replies.
    object: Object,
    replied: NodeSet,
    /// The servers that hold `object`, or to which it has been sent.
    updated: NodeSet,
    /// The time on the steady clock from which replies are ignored.
    closes_us: u64,
}

impl Server {
    /// Tells whether the settings use the replies that come after a read's quorum.
    fn uses_late_replies(&self) -> bool {
        // Cassandra repairs only the replicas that a read has needed.
        self.settings.read_repair != ReadRepair::Off && !self.settings.repairs_read_quorum()
    }

    /// Keeps a read open for the replicas that have not replied. Its result is on the `updated`
    /// servers, or on the way to them.
    pub(super) fn await_late_replies(
        &mut self,
        job: usize,
        updated: NodeSet,
        context: &Context<'_>,
    ) {
        let Job { round, ref key, ref object, replied, .. } = self.jobs[job];
        if !self.uses_late_replies()
            || self.cluster.replicas.minus(replied).is_empty()
            || context.rules().has(OldRule::LateRepliesDropped)
        {
            return;
        }
        let now_us = context.steady_now_us();
        while self.open_reads.pop_front_if(|read| read.closes_us <= now_us).is_some() {}
        let (key, object) = (key.clone(), object.clone());
        let closes_us = now_us + self.cluster.give_up_us();
        self.open_reads.push_back(OpenRead { round, key, object, replied, updated, closes_us });
    }

    /// Merges a late reply, and sends the result once to each replica that has replied with less.
    pub(super) fn on_late_reply(
        &mut self,
        from: NodeId,
        round: Round,
        copy: &Object,
        context: &mut Context<'_>,
    ) {
        let Some(index) = self.open_reads.iter().rposition(|read| read.round == round) else {
            return;
        };
        let (replicas, is_used) = (self.cluster.replicas, self.uses_late_replies());
        let read = &mut self.open_reads[index];
        if !is_used || read.closes_us <= context.steady_now_us() {
            return;
        }
        if read.object != *copy {
            let merged = read.object.merged(copy);
            // The earlier replies lack something that this one has.
            if merged != read.object {
                (read.object, read.updated) = (merged, NodeSet::EMPTY);
            }
        }
        if read.object == *copy {
            read.updated = read.updated.with(from);
        }
        read.replied = read.replied.with(from);
        let stale = read.replied.intersection(replicas).minus(read.updated);
        let is_complete = replicas.minus(read.replied).is_empty();
        // A reply after the read's quorum shows that some replicas are out of date: send them the
        // merged result (Dynamo 5).
        if !stale.is_empty() {
            read.updated = read.updated.union(stale);
            let (key, object) = (read.key.clone(), read.object.clone());
            context.trace(|| Event::LateRepairSent(from, object.clone(), stale));
            let store = Message::Store { round, key, object, hint_for: None };
            // Rule: use_late_reply
            stale.iter().for_each(|replica| self.send(replica, store.clone(), context));
        }
        if is_complete {
            self.open_reads.remove(index);
        }
    }
}
