//! The record of a client's operation: the replies that have reached its coordinator, and its
//! outcome.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;

use super::{Anomaly, Ledger, Results};
use crate::Check;
use crate::protocol::{
    Cluster, Fallbacks, Object, Phase, ReadRepair, RequestId, Settings, Sibling, Versions,
};

/// The weakest demands that the settings have made during some time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Demands {
    /// The smallest R.
    pub read_replies: u32,
    /// The smallest W.
    pub write_acks: u32,
    /// Whether read repair was always blocking.
    pub writes_back: bool,
    /// Whether quorums were ever sloppy.
    pub is_sloppy: bool,
    /// The smallest number of holders that a write-back has needed.
    pub write_back_acks: u32,
}

impl Demands {
    pub(super) fn of(settings: &Settings) -> Self {
        Self {
            read_replies: settings.read_replies,
            write_acks: settings.write_acks,
            writes_back: settings.read_repair == ReadRepair::Blocking,
            is_sloppy: settings.fallbacks == Fallbacks::Sloppy,
            write_back_acks: settings.write_back_acks(),
        }
    }

    /// Includes a time with other demands.
    pub(super) fn weaken(&mut self, other: Self) {
        self.read_replies = self.read_replies.min(other.read_replies);
        self.write_acks = self.write_acks.min(other.write_acks);
        self.writes_back &= other.writes_back;
        self.is_sloppy |= other.is_sloppy;
        self.write_back_acks = self.write_back_acks.min(other.write_back_acks);
    }

    /// Returns the servers whose replies may count.
    pub(super) const fn eligible(self, cluster: &Cluster) -> NodeSet {
        if self.is_sloppy { cluster.servers } else { cluster.replicas }
    }
}

/// The end of an operation, as its client sees it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The client waits.
    Pending,
    /// The client has given up, or has crashed.
    Unknown,
    /// The client has an answer, with the object that was read or written.
    Answered(Object),
}

/// A `put` or a `get`.
#[derive(Clone, Debug)]
pub struct Operation {
    /// The request.
    pub request: RequestId,
    /// The key.
    pub key: Text,
    /// The value, if it is a `put`.
    pub value: Option<Text>,
    /// The server that the client asks.
    pub coordinator: NodeId,
    /// The time at which it began.
    pub begun_us: u64,
    /// The demands since then.
    pub demands: Demands,
    /// The copies that have reached the coordinator, including its own, in order.
    pub replies: Vec<(NodeId, Object)>,
    /// The servers whose acknowledgements have reached the coordinator.
    pub acks: NodeSet,
    /// The coordinator's own account, which no safety check reads.
    pub account: Option<Account>,
    /// The outcome.
    pub outcome: Outcome,
    /// The anomaly of the outcome, if any.
    pub anomaly: Option<Anomaly>,
    /// The key's results when the operation began.
    pub(super) before: Results,
}

/// A coordinator's state of an operation.
#[derive(Clone, Debug)]
pub struct Account {
    /// The phase.
    pub phase: Phase,
    /// Whether it has been in the phase of storing.
    pub has_stored: bool,
    /// The replies to its query that it has counted.
    pub replied: NodeSet,
    /// The holders of `object` that it has counted.
    pub holders: NodeSet,
    /// The object that it has read or is writing.
    pub object: Object,
}

impl Operation {
    /// Records a server's copy, unless the server has sent the same before.
    pub(super) fn add_reply(&mut self, server: NodeId, copy: Object) {
        let reply = (server, copy);
        if !self.replies.contains(&reply) {
            self.replies.push(reply);
        }
    }

    /// Returns the operation's own write in an object.
    #[must_use]
    pub fn write_in<'a>(&self, object: &'a Object) -> Option<&'a Sibling> {
        object.siblings().iter().find(|sibling| sibling.request == self.request)
    }

    /// Tells whether it is a read whose coordinator waits for its write-back.
    #[must_use]
    pub fn is_writing_back(&self) -> bool {
        self.value.is_none() && self.account.as_ref().is_some_and(|it| it.phase == Phase::Store)
    }

    /// Returns the writes that an answer vouches for: a put's own, or all that a read returns.
    fn vouched<'a>(&self, answer: &'a Object) -> &'a [Sibling] {
        match self.value {
            Some(_) => self.write_in(answer).map_or(&[], std::slice::from_ref),
            None => answer.siblings(),
        }
    }

    /// Returns the check that an answer violates, if any. `is_on_disk` tells whether a server's
    /// disk includes some writes.
    pub(super) fn violation(
        &self,
        answer: &Object,
        (cluster, ledger): (&Cluster, &Ledger),
        is_on_disk: impl Fn(NodeId, &[Sibling]) -> bool,
    ) -> Option<Check> {
        let Demands { read_replies, write_acks, write_back_acks, writes_back, .. } = self.demands;
        let (eligible, writes) = (self.demands.eligible(cluster), self.vouched(answer));
        let repliers = |counts: &dyn Fn(&Object) -> bool| -> NodeSet {
            let servers = self.replies.iter().filter(|(_, copy)| counts(copy));
            servers.map(|(server, _)| *server).filter(|it| eligible.contains(*it)).collect()
        };
        let is_put = self.value.is_some();
        if is_put && self.write_in(answer).map(|write| &write.value) != self.value.as_ref() {
            return Some(Check::WriteSurvives);
        }
        // The result of a read, and the version of a counted write, are above R replies.
        if (!is_put || cluster.versions == Versions::Counter)
            && repliers(&|copy| ledger.includes(answer, copy.siblings())).len() < read_replies
        {
            return Some(Check::QuorumCounted);
        }
        if !is_put && (!writes_back || writes.is_empty()) {
            return None;
        }
        let holders = repliers(&|copy| !is_put && ledger.includes(copy, writes));
        let holders = holders.union(self.acks).with(self.coordinator).intersection(eligible);
        let durable: NodeSet = holders.iter().filter(|it| is_on_disk(*it, writes)).collect();
        if durable.len() >= if is_put { write_acks } else { write_back_acks } {
            return None;
        }
        let is_acknowledged = is_put && holders.len() >= write_acks;
        Some(if is_acknowledged { Check::WriteSurvives } else { Check::QuorumCounted })
    }

    /// Compares an answer with the results that were known when the operation began.
    pub(super) fn anomaly_of(&self, answer: &Object, ledger: &Ledger) -> Option<Anomaly> {
        match self.value {
            Some(_) => self.before.anomaly_of_write(answer, ledger),
            None => self.before.anomaly_of_read(answer, ledger),
        }
    }
}
