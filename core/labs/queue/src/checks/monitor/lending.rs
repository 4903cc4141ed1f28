//! Checks of credit and of consumers' replies. The monitor infers each broker's outstanding
//! deliveries from the packets that reach it.

use lockstep_framework::check::{Assumption, Now};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;

use super::QueueMonitor;
use crate::checks::QueueCheck;
use crate::checks::message::Lent;
use crate::protocol::member::{Broker, Promise};
use crate::protocol::message::Packet;
use crate::protocol::record::{Id, Record, State};
use crate::protocol::ring::MAX_BROKERS;

/// The tolerance for clock drift: a duration may be short by one part in this many.
const TOLERANCE: u64 = 16;

/// A delivery whose outcome the broker has not learned.
#[derive(Clone, Copy, Debug)]
struct Loan {
    id: Id,
    delivery: u32,
    /// The epoch of the broker's ring at the delivery.
    epoch: u32,
    /// The last start of its visibility timeout, in microseconds on the broker's steady clock.
    since_us: u64,
}

/// A consumer that has subscribed.
#[derive(Clone, Debug)]
struct Borrower {
    consumer: NodeId,
    life: u32,
    credit: u32,
    loans: Vec<Loan>,
}

/// One broker's outstanding deliveries since it came up.
#[derive(Clone, Debug, Default)]
pub(super) struct Lender {
    /// The last time at which the broker was down, in microseconds of true time. It may have
    /// forgotten earlier deliveries.
    down_us: u64,
    borrowers: Vec<Borrower>,
    /// The epoch and time of each rejection, in microseconds on the broker's steady clock.
    rejected: SharedMap<Id, (u32, u64)>,
}

/// An acknowledgement that a broker is about to handle, and whether it must or must not count.
#[derive(Clone, Copy, Debug)]
pub(super) struct Acknowledged {
    id: Id,
    by: NodeId,
    counts: bool,
}

impl Lender {
    /// Returns the empty record of a broker that is down at `down_us`.
    pub(super) fn down(down_us: u64) -> Self {
        Self { down_us, ..Self::default() }
    }

    fn borrower(&mut self, consumer: NodeId) -> Option<&mut Borrower> {
        self.borrowers.iter_mut().find(|one| one.consumer == consumer)
    }

    /// Removes and returns a delivery on which its consumer has reported.
    fn take_back(&mut self, consumer: NodeId, delivery: (Id, u32)) -> Option<Loan> {
        let loans = &mut self.borrower(consumer)?.loans;
        let place = loans.iter().position(|loan| (loan.id, loan.delivery) == delivery)?;
        Some(loans.swap_remove(place))
    }

    /// Records a consumer's credit and the deliveries that it reports holding.
    fn subscribe(&mut self, consumer: NodeId, (life, credit): (u32, u32), has: &[(Id, u32)]) {
        match self.borrower(consumer) {
            None => self.borrowers.push(Borrower { consumer, life, credit, loans: Vec::new() }),
            Some(known) if life < known.life => {}
            Some(known) => {
                known
                    .loans
                    .retain(|loan| life == known.life && has.contains(&(loan.id, loan.delivery)));
                (known.life, known.credit) = (life, credit);
            }
        }
    }
}

/// The brokers' outstanding deliveries.
#[derive(Clone, Debug, Default)]
pub(super) struct Lending {
    pub(super) lenders: [Lender; MAX_BROKERS],
    /// The acknowledgement that is handled in this step.
    pub(super) acknowledged: Option<Acknowledged>,
}

impl QueueMonitor {
    /// Records the expected effect of a packet that a broker is about to handle. `now_us` is the
    /// time on its steady clock.
    pub(super) fn before_answer(
        &mut self,
        (broker, now_us): (&Broker, u64),
        from: NodeId,
        packet: &Packet,
    ) {
        let node = broker.setup().node;
        let (lender, epoch) =
            (&mut self.lending.lenders[node.index()], broker.table().ring().epoch);
        let is_in_time = |loan: Loan| {
            loan.epoch == epoch && now_us < loan.since_us + self.conditions.visibility_us
        };
        match *packet {
            Packet::Subscribe { credit, life, ref has } => {
                lender.subscribe(from, (life, credit), has)
            }
            Packet::Unsubscribe { life } => {
                lender.borrowers.retain(|one| (one.consumer, one.life) != (from, life))
            }
            Packet::Nack { id, delivery } => {
                let loan = lender.take_back(from, (id, delivery));
                if loan.is_some_and(is_in_time) {
                    lender.rejected.insert(id, (epoch, now_us));
                }
            }
            Packet::Ack { id, delivery, by, .. } => {
                let is_in_time = lender.take_back(by, (id, delivery)).is_some_and(is_in_time);
                let counts = if is_in_time {
                    Some(true)
                } else {
                    let last = self.messages.get(&id).and_then(|message| message.lent);
                    let is_overtaken = last.is_some_and(|last| {
                        last.broker == node
                            && last.delivered_us > lender.down_us
                            && last.delivery > delivery
                    });
                    is_overtaken.then_some(self.conditions.features.late_acks)
                };
                let record = broker.store().get(id).filter(|record| record.state == State::Waiting);
                let is_own = |record: &Record| {
                    broker.table().places(record.content.key, record.shift).owner == node
                };
                let counts = counts.filter(|counts| {
                    record.is_some_and(|record| !counts || is_in_time || is_own(record))
                });
                self.lending.acknowledged = counts.map(|counts| Acknowledged { id, by, counts });
            }
            _ => {}
        }
    }

    /// Checks that the broker counted or refused this step's acknowledgement as expected.
    pub(super) fn check_answer(&mut self, broker: &Broker, now: Now) {
        let Some(Acknowledged { id, by, counts }) = self.lending.acknowledged.take() else {
            return;
        };
        let node = broker.setup().node;
        let is_done = broker.store().get(id).is_some_and(|record| record.state == State::Done);
        // A broker that must ask the keeper first answers no one.
        if is_done != counts && broker.is_settled() {
            self.fail(self.own_loss_excuse(node), QueueCheck::AcksHeeded, vec![node, by], id, now);
        }
    }

    /// Records a delivery or an extension, and checks a delivery against the credit and the requeue
    /// delay. `now_us` is the time on the broker's steady clock.
    pub(super) fn lend(&mut self, (broker, now_us): (&Broker, u64), promise: Promise, now: Now) {
        let Promise { id, consumer, delivery, is_new, .. } = promise;
        let (node, epoch) = (broker.setup().node, broker.table().ring().epoch);
        let lender = &mut self.lending.lenders[node.index()];
        let rejected = if is_new { lender.rejected.remove(&id) } else { None };
        let is_requeued_early = rejected.is_some_and(|(of, since_us)| {
            of == epoch && now_us < since_us + self.conditions.rest_us
        });
        let has_room = lender.borrower(consumer).is_some_and(|borrower| {
            let room = borrower.credit.max(self.conditions.features.credit) as usize;
            let has_room =
                borrower.loans.len() < room && borrower.loans.iter().all(|loan| loan.id != id);
            match borrower.loans.iter_mut().find(|loan| (loan.id, loan.delivery) == (id, delivery))
            {
                Some(loan) => loan.since_us = now_us,
                None if is_new => {
                    borrower.loans.push(Loan { id, delivery, epoch, since_us: now_us })
                }
                None => {}
            }
            has_room
        });
        if is_new && !has_room && !self.conditions.lends_to_silent {
            self.fail(None, QueueCheck::CreditKept, vec![node, consumer], id, now);
        }
        if is_requeued_early {
            self.fail(None, QueueCheck::AcksHeeded, vec![node, consumer], id, now);
        }
        let now_us = now.moment.time_us;
        let Some(message) = self.messages.get_mut(&id) else { return };
        if is_new {
            let lent = Lent { consumer, delivery, broker: node, epoch, delivered_us: now_us };
            if let Some(before) = message.lent.replace(lent) {
                self.check_holder(id, (before, lent), now);
            }
        }
    }

    /// Checks a redelivery. If the run has been fault-free since the previous delivery, that
    /// consumer must have had its full visibility timeout, even if the message has changed owner.
    fn check_holder(&mut self, id: Id, (before, lent): (Lent, Lent), now: Now) {
        let Some(all_up) =
            self.fault_free.all_up.filter(|all_up| all_up.since_us <= before.delivered_us)
        else {
            return;
        };
        if !self.holds(before.consumer, (id, before.delivery, before.broker)) {
            return;
        }
        let visibility_us = self.conditions.features.visibility_us;
        let nodes = vec![lent.broker, before.consumer, lent.consumer];
        if (lent.broker, lent.epoch) != (before.broker, before.epoch) {
            // An extension reaches only one broker, so only the first timeout is required.
            if lent.delivered_us - before.delivered_us < visibility_us - visibility_us / TOLERANCE {
                // A broker that was dropped for its slow disk could not hand its messages over.
                let is_slow = lent.epoch != before.epoch && self.outlasts_grace(all_up.write_us);
                let missing = self.loss_excuse().or(is_slow.then_some(Assumption::DisksSlow));
                self.fail(missing, QueueCheck::OneHolder, nodes, id, now);
            }
        // A consumer asks after a third of the timeout: fail only if that arrives in time.
        } else if self.conditions.features.extending && all_up.round_us < visibility_us / 2 {
            self.fail(None, QueueCheck::TimeExtended, nodes, id, now);
        }
    }
}
