//! Checks of progress in a fault-free period, and of losses that no node observed.

use super::BrokerMonitor;
use super::reviewing::Nodes;
use crate::check::outage::MAX_WAIT_US;
use crate::check::{Assumption, Now, Overdue, Work};
use crate::labs::brokers::checks::BrokerCheck;
use crate::labs::brokers::checks::fault_free::{Look, Putting, default_span_us, is_connected};
use crate::labs::brokers::checks::message::Message;
use crate::labs::brokers::protocol::member::Broker;
use crate::labs::brokers::protocol::node::Node;
use crate::labs::brokers::protocol::record::{Id, State};
use crate::labs::brokers::protocol::ring::MAX_BROKERS;
use crate::labs::brokers::protocol::setup::HEARTBEAT_US;
use crate::sim::process::{NodeId, Process};
use crate::sim::shared_map::SharedSet;
use crate::sim::time::SECOND_US;
use crate::sim::world::World;

/// The number of the oldest messages that can be found overdue.
const MAX_WATCHED: usize = 64;

/// Returns the start of a client's oldest put or acknowledgement that has no answer.
fn unanswered_us(client: &Node) -> Option<u64> {
    if let Some(producer) = client.producer() {
        return producer.put(producer.pending()?).map(|put| put.began_us);
    }
    let consumer = client.consumer()?;
    let (oldest, runs) = (consumer.pending_acks().next()?, consumer.runs());
    let mut latest = (0..runs.len()).rev().filter_map(|index| runs.get(index));
    latest.find(|run| (run.id, run.delivery) == oldest)?.ended_us
}

impl BrokerMonitor {
    /// Looks for a promised message that no broker stores. If writes reach the disk late, a crash
    /// may lose one: that is reported, but not as a violation.
    pub(super) fn look_for_lost<P: Process>(
        &mut self,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
    ) {
        let nodes = world.nodes().iter();
        let brokers: Vec<&Broker> = nodes.filter_map(|node| of(&node.process)?.broker()).collect();
        let is_lost = |(id, message): &(Id, &Message)| {
            message.is_promised && brokers.iter().all(|broker| broker.store().get(*id).is_none())
        };
        let lost = self.undone().filter(is_lost).map(|(id, _)| id).min();
        if let Some(id) = lost {
            let missing = self.loss_excuse();
            self.fail(missing, BrokerCheck::Kept, Vec::new(), id, Now::from(world));
        }
    }

    /// Tells whether the keeper may drop a living broker whose heartbeats wait `write_us` for its
    /// disk.
    pub(super) const fn outlasts_grace(&self, write_us: u64) -> bool {
        write_us > self.features.grace_us + HEARTBEAT_US
    }

    /// Returns the work of a progress check, or else the outage, if it is overdue.
    pub(crate) fn overdue<P: Process>(
        &self,
        check: BrokerCheck,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
    ) -> Option<Overdue> {
        // With manual consumers, messages wait for the user and not for the queue.
        if check == BrokerCheck::DeliveredAgain && self.features.manual_consumers {
            return None;
        }
        let span_us = default_span_us(&self.features) + SECOND_US + self.fault_free.service_us;
        let bound_us = MAX_WAIT_US.min(2 * span_us);
        let work = if check == BrokerCheck::ClientsAnswered {
            let running = (0..).map(NodeId).zip(world.nodes()).filter(|(_, node)| node.runs());
            let waits = running.filter_map(|(id, node)| {
                Some((Work::Request(id), unanswered_us(of(&node.process)?)?))
            });
            Overdue::longest(waits, bound_us, world.now_us())
        } else {
            let oldest_us = self.oldest_work_us(check, world, of);
            oldest_us.and_then(|us| Overdue::after(us, bound_us, world.now_us()))
        };
        work.or_else(|| self.outage.overdue(bound_us, world.now_us())).or_else(|| {
            (check == BrokerCheck::DeliveredAgain).then(|| self.unfinished(world.now_us()))?
        })
    }

    /// Finds a message that has long been without a delivery, or else long unfinished.
    fn unfinished(&self, now_us: u64) -> Option<Overdue> {
        let oldest =
            || self.undone().map(|(_, it)| it).filter(|it| it.is_promised).take(MAX_WATCHED);
        let undelivered = oldest()
            .map(|it| (Work::Backlog, it.lent.map_or(it.since_us, |lent| lent.delivered_us)));
        let repeated =
            oldest().filter(|it| it.deliveries > 1).map(|it| (Work::Repeated, it.since_us));
        Overdue::longest(undelivered, MAX_WAIT_US, now_us)
            .or_else(|| Overdue::longest(repeated, MAX_WAIT_US, now_us))
    }

    /// Returns the start of a progress check's oldest work: a message that is not delivered, or one
    /// that a fault keeps from its brokers.
    fn oldest_work_us<P: Process>(
        &self,
        check: BrokerCheck,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
    ) -> Option<u64> {
        let running = world.nodes().iter().filter(|node| node.runs());
        let nodes = running.filter_map(|node| of(&node.process));
        let since_us = match check {
            BrokerCheck::DeliveredAgain => {
                let consumers: Vec<_> = nodes.filter_map(Node::consumer).collect();
                // Without faults, the check itself tells a backlog from a message passed over.
                let has_work = consumers.iter().any(|it| it.prefetched().len() > 0);
                if has_work && self.fault_free.is_fault_free()
                    || !consumers.iter().any(|it| it.is_subscribed())
                {
                    return None;
                }
                let is_due = |it: &&Message| it.is_promised && it.state == State::Waiting;
                let due =
                    self.undone().map(|(_, message)| message).filter(is_due).take(MAX_WATCHED);
                due.map(|it| it.lent.map_or(it.since_us, |lent| lent.delivered_us)).min()?
            }
            BrokerCheck::InPlace if !self.fault_free.is_fault_free() => {
                let up = world.nodes().iter().zip((0..).map(NodeId)).filter(|(node, _)| node.up);
                let brokers = up.filter_map(|(node, id)| Some((id, of(&node.process)?.broker()?)));
                let brokers: Vec<_> = brokers.collect();
                self.oldest_misplaced_us(&brokers)?.max(self.fault_free.changed_us)
            }
            _ => return None,
        };
        Some(since_us)
    }

    /// Runs the checks that are due after a span of a fault-free period.
    pub(super) fn check_fault_free<P: Process>(
        &mut self,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
    ) {
        let Some(table) = self.rings.last().cloned() else { return };
        let now = Now::from(world);
        let mut look = Look::default();
        let mut held: SharedSet<Id> = SharedSet::default();
        for (id, node) in (0..).map(NodeId).zip(world.nodes()) {
            let Some(one) = of(&node.process).filter(|_| node.up) else { continue };
            // The producer asks only the members of the ring that it knows, which may all be down.
            if let Some(producer) = one.producer()
                && producer.members().iter().any(|member| world.node(member).up)
            {
                let (members, before) = (producer.members().len(), self.fault_free.before.as_ref());
                let putting = |(put, attempts)| Putting::new((id, put, attempts), members, before);
                look.putting.extend(producer.in_flight().map(putting));
            }
            let Some(consumer) = one.consumer() else { continue };
            look.asking.extend(consumer.pending_acks().map(|(one, delivery)| (id, one, delivery)));
            consumer.prefetched().for_each(|one| held.insert(one.id));
            consumer.pending_acks().for_each(|(one, _)| held.insert(one));
            // A manual consumer waits for any message only if it has asked the ring's only broker.
            let asks_all = !consumer.is_manual()
                || table.ring().members.iter().all(|broker| consumer.asked() == Some(broker));
            if asks_all && consumer.is_subscribed() && consumer.prefetched().len() == 0 {
                look.idle.push((id, consumer.runs().len()));
            }
        }
        // In a fault-free period, disks catch up with memory, so read memory, which is ahead.
        let nodes = (0..).map(NodeId).zip(world.nodes()).filter(|(_, node)| node.up);
        let brokers = nodes.filter_map(|(id, node)| Some((id, of(&node.process)?.broker()?)));
        let brokers: Vec<(NodeId, &Broker)> = brokers.collect();
        // A broker that is down may be the only one with messages that belong to the others.
        let members = table.ring().members;
        let waits =
            |(id, broker): &(NodeId, &Broker)| members.contains(*id) && !broker.is_settled();
        let is_whole = world
            .nodes()
            .iter()
            .all(|node| node.up || of(&node.process).is_none_or(|one| one.broker().is_none()));
        if !is_whole && brokers.iter().any(waits) {
            (self.fault_free.before, self.tracked) = (None, None);
            return;
        }
        // No broker can confirm an acknowledgement of a message that none has.
        let is_known = |id: Id| brokers.iter().any(|(_, broker)| broker.store().get(id).is_some());
        look.asking.retain(|(_, id, _)| is_known(*id));
        look.backlog = self.review_backlog(Nodes { table: &table, brokers: &brokers, held: &held });
        // With a broker down, the others may be overloaded.
        if !is_whole {
            look.backlog.clear_free();
        }
        let missing = self.loss_excuse();
        if self.fault_free.is_copying(brokers.iter().map(|(_, broker)| broker.uncopied()).sum()) {
            self.fault_free.before = None;
            return;
        }
        // A saturated broker keeps no deadline, and retries can keep it saturated for good.
        let (now_us, since_us) = (now.moment.time_us, now.moment.time_us.saturating_sub(SECOND_US));
        let busy_us = |it: &Broker| it.busy_until_us(now_us) - it.busy_until_us(since_us);
        if brokers.iter().any(|(_, broker)| busy_us(broker) >= SECOND_US) {
            self.fault_free.before = None;
            return;
        }
        // Losses before the fault-free period may delay a stream or a new connection for long.
        let is_late = |due_us: u64| due_us > now.moment.time_us + SECOND_US / 2;
        if world.flights().any(|flight| is_late(flight.due_us)) || !is_connected(world) {
            self.fault_free.before = None;
            return;
        }
        if let Some(before) = self.fault_free.before.take() {
            self.fault_free.was_checked = true;
            let idles = look.idle.iter().any(|one| before.idle.contains(one));
            let passed_over = look.backlog.passed_over(&before.backlog, idles, &self.delivered);
            if let Some((id, owner)) = passed_over {
                self.fail(missing, BrokerCheck::DeliveredAgain, vec![owner], id, now);
            }
            let reports = look.asking.iter().find(|one| before.asking.contains(one));
            let asks_on = || look.putting.iter().find(|one| one.is_overdue);
            let unanswered = reports.map(|(node, id, _)| (*node, *id));
            let unanswered = unanswered.or_else(|| asks_on().map(|one| (one.node, one.id)));
            if let Some((node, id)) = unanswered {
                // Each new ring is a new write, so on slow disks the ring may never settle.
                let write_us = 2 * world.max_sync_us();
                let flaps = before.has_new_ring && self.outlasts_grace(write_us);
                let missing = missing.or(flaps.then_some(Assumption::DisksSlow));
                self.fail(missing, BrokerCheck::ClientsAnswered, vec![node], id, now);
            }
            // Retries can add copies faster than slow disks store them. That is no standstill.
            let is_behind =
                self.fault_free.has_many_uncopied() && look.backlog.has_placed_any(&before.backlog);
            if let Some(id) = look.backlog.still_misplaced(&before.backlog).filter(|_| !is_behind) {
                self.fail(missing, BrokerCheck::InPlace, Vec::new(), id, now);
            }
        }
        self.fault_free.before = Some(look);
        self.delivered = [None; MAX_BROKERS];
    }
}
