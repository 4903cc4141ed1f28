//! The rules that each record of an honest replica's journal must keep.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;

use super::inbox::forget;
use super::{Inbox, Oracle};
use crate::Check;
use crate::protocol::{
    Cluster, Command, NewView, Number, Phase, Record, Signed, View, ViewChange, Vote,
};

/// The obligations that follow from a replica's records so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Past {
    /// The number of records, including those that a snapshot has replaced.
    pub(super) records: usize,
    pub(super) view: View,
    pub(super) is_changing: bool,
    new_view: Option<Signed<NewView>>,
    pub(super) stable: Number,
    /// The last assignment that it has accepted for each number above its stable checkpoint.
    accepted: SharedMap<Number, Vote>,
    /// Its last prepared certificate for each of those numbers.
    prepared: SharedMap<Number, Signed<Vote>>,
}

/// The kind of message that a step delivers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Arrival {
    /// A decision or a stable checkpoint, which holds other replicas' signatures.
    Certificate,
    /// Any other message.
    Other,
}

/// The evidence by which a new record of one replica is judged.
pub(super) struct Conduct<'a> {
    pub(super) id: NodeId,
    pub(super) cluster: &'a Cluster,
    pub(super) past: &'a Past,
    pub(super) inbox: &'a Inbox,
    pub(super) oracle: &'a Oracle,
    pub(super) arrival: Option<Arrival>,
    /// Whether its view timer was running before this step.
    pub(super) had_timer: bool,
}

impl Past {
    /// Adds the next record.
    pub(super) fn add(&mut self, record: &Record) {
        self.records += 1;
        match record {
            Record::Accepted(vote) => drop(self.accepted.insert(vote.number, vote.clone())),
            Record::Prepared(it) => drop(self.prepared.insert(it.number, it.clone())),
            Record::Decided(_) | Record::Snapshot(_) => {}
            Record::Stable(stable) => {
                self.stable = stable.number();
                forget(&mut self.accepted, |number| number <= self.stable);
                forget(&mut self.prepared, |number| number <= self.stable);
            }
            Record::Left(view_change) => (self.view, self.is_changing) = (view_change.view, true),
            Record::Entered(new_view) => {
                (self.view, self.is_changing) = (new_view.view, false);
                self.new_view = Some(new_view.clone());
            }
        }
    }

    const fn is_in(&self, view: View) -> bool {
        self.view == view && !self.is_changing
    }
}

impl Conduct<'_> {
    /// Returns the check that a record violates, if any.
    pub(super) fn violation(&self, record: &Record) -> Option<Check> {
        let (holds, check) = match record {
            Record::Accepted(vote) => (self.may_accept(vote), Check::CertificateReal),
            Record::Prepared(prepares) => (self.is_prepared(prepares), Check::CertificateReal),
            Record::Decided(commits) => (self.is_decided(commits), Check::CertificateReal),
            Record::Stable(stable) => {
                let heard = self.inbox.vouchers(self.id, &stable.proof).with(self.id);
                let is_real =
                    self.is_forwarded(&stable.proof) || self.is_real(&stable.proof, heard);
                (is_real && stable.number() > self.past.stable, Check::CertificateReal)
            }
            Record::Left(it) if !self.may_leave(it.view) => (false, Check::ViewTimer),
            Record::Left(view_change) => (self.is_complete(view_change), Check::NewViewRight),
            Record::Entered(new_view) => (self.may_enter(new_view), Check::NewViewRight),
            // A snapshot may replace only records that were on disk, and those have been read.
            Record::Snapshot(_) => (false, Check::CertificateReal),
        };
        (!holds).then_some(check)
    }

    fn has_quorum<T>(&self, certificate: &Signed<T>) -> bool {
        certificate.signers().len() >= self.cluster.quorum
    }

    /// Tells whether a certificate has a quorum of signers, all of which were `heard`.
    fn is_real<T>(&self, certificate: &Signed<T>, heard: NodeSet) -> bool {
        self.has_quorum(certificate) && certificate.signers().minus(heard).is_empty()
    }

    fn is_forwarded<T>(&self, certificate: &Signed<T>) -> bool {
        self.arrival == Some(Arrival::Certificate) && self.has_quorum(certificate)
    }

    /// Tells whether the view's primary has made an assignment, and the replica may accept it.
    fn may_accept(&self, vote: &Vote) -> bool {
        let Past { new_view, stable, accepted, .. } = self.past;
        let is_first = accepted.get(&vote.number).is_none_or(|last| last.view < vote.view);
        let is_offered = match new_view {
            Some(new_view) if vote.number <= new_view.last() => {
                let mut carried = (new_view.stable + 1..).zip(&new_view.commands);
                carried.any(|it| it == (vote.number, &vote.command))
            }
            _ => {
                let low = new_view.as_ref().map_or(0, |it| it.stable).max(*stable);
                let senders = self.inbox.voters(self.id, Phase::PrePrepare, vote).with(self.id);
                senders.contains(self.cluster.primary(vote.view))
                    && vote.number <= low + 2 * self.cluster.checkpoint_interval
                    && matches!(&vote.command, Command::Request(it) if it.is_genuine())
            }
        };
        self.past.is_in(vote.view) && vote.number > *stable && is_first && is_offered
    }

    fn is_prepared(&self, prepares: &Signed<Vote>) -> bool {
        let backups = self.inbox.voters(self.id, Phase::Prepare, prepares);
        let heard = backups.with(self.id).with(self.cluster.primary(prepares.view));
        self.past.is_in(prepares.view)
            && self.past.accepted.get(&prepares.number) == Some(&**prepares)
            && self.is_real(prepares, heard)
    }

    fn is_decided(&self, commits: &Signed<Vote>) -> bool {
        let is_prepared =
            self.past.prepared.get(&commits.number).is_some_and(|it| **it == **commits);
        let heard = self.inbox.voters(self.id, Phase::Commit, commits).with(self.id);
        self.is_forwarded(commits) || is_prepared && self.is_real(commits, heard)
    }

    /// Tells whether the view timer has expired, or f + 1 others have asked for `view`.
    fn may_leave(&self, view: View) -> bool {
        if self.arrival.is_none() {
            return self.had_timer && view == self.past.view + 1;
        }
        view > self.past.view && self.inbox.wanting(self.id, view).len() > self.cluster.tolerated()
    }

    /// Tells whether a view change reports the stable checkpoint and all that is prepared above it.
    fn is_complete(&self, view_change: &ViewChange) -> bool {
        let prepared = self.past.prepared.range(self.past.stable + 1..).map(|(_, it)| it);
        view_change.stable.number == self.past.stable && prepared.eq(&view_change.prepared)
    }

    /// Tells whether a view is a later one, and follows from the view changes of a quorum.
    fn may_enter(&self, new_view: &Signed<NewView>) -> bool {
        let NewView { view, ref view_changes, stable, ref commands } = **new_view;
        let valid = view_changes.iter().filter(|it| {
            let is_proven = it.stable.number == 0 || self.has_quorum(&it.stable);
            it.view == view && it.is_by(it.author) && is_proven
        });
        let authors: NodeSet = valid.clone().map(|it| it.author).collect();
        let reported = valid.clone().flat_map(|it| &it.prepared).filter(|it| self.has_quorum(it));
        let is_latest = |(number, command): (Number, &Command)| {
            let rivals = reported.clone().filter(|it| it.number == number);
            let Some(latest) = rivals.clone().map(|it| it.view).max() else {
                return *command == Command::Null;
            };
            rivals.clone().any(|it| it.view == latest && it.command == *command)
        };
        (view > self.past.view || view == self.past.view && self.past.is_changing)
            && new_view.is_by(self.cluster.primary(view))
            && authors.len() >= self.cluster.quorum
            && valid.clone().map(|it| it.stable.number).max() == Some(stable)
            && reported.clone().map(|it| it.number).fold(stable, Number::max) == new_view.last()
            && (stable + 1..).zip(commands).all(is_latest)
    }

    /// Tells whether a new view keeps each number that honest replicas have decided before it.
    pub(super) fn keeps_decisions(&self, new_view: &NewView) -> bool {
        let carried = || (new_view.stable + 1..).zip(&new_view.commands);
        let mut decided = self.oracle.decided_after(new_view.stable);
        decided.all(|it| {
            it.view >= new_view.view || carried().any(|own| own == (it.number, &it.command))
        })
    }
}
