//! Checks of progress in a fault-free period, and of losses that no node observed.

use lockstep_framework::check::outage::{MAX_WAIT_US, Outage};
use lockstep_framework::check::{Assumption, Now, Overdue, Work};
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::shared_map::SharedSet;
use lockstep_kernel::time::SECOND_US;
use lockstep_kernel::world::World;

use super::QueueMonitor;
use super::reviewing::Nodes;
use crate::checks::QueueCheck;
use crate::checks::backlog::Free;
use crate::checks::fault_free::{Observation, Putting, default_span_us, is_connected};
use crate::checks::message::Message;
use crate::checks::overload::{Brokers, Load, Stage, brokers_up, is_being_copied};
use crate::protocol::member::Broker;
use crate::protocol::node::Node;
use crate::protocol::record::{Id, State, Turn};
use crate::protocol::ring::{MAX_BROKERS, Table};
use crate::protocol::setup::HEARTBEAT_US;

/// The number of the oldest messages that can be found overdue.
const MAX_WATCHED: usize = 64;

/// Returns the message and the start of a client's oldest put or acknowledgement without an answer.
fn unanswered(client: &Node) -> Option<(Id, u64)> {
    if let Some(producer) = client.producer() {
        let id = producer.pending()?;
        return Some((id, producer.put(id)?.began_us));
    }
    let consumer = client.consumer()?;
    let (oldest, runs) = (consumer.pending_acks().next()?, consumer.runs());
    let mut latest = (0..runs.len()).rev().filter_map(|index| runs.get(index));
    Some((oldest.0, latest.find(|run| (run.id, run.delivery) == oldest)?.ended_us?))
}

/// The record by which progress is judged.
#[derive(Clone, Debug, Default)]
pub(super) struct Progress {
    /// The time under faults that the progress checks do not judge, without a put being answered.
    pub(super) outage: Outage,
    /// The last turn that each broker has delivered since the last inspection in a fault-free
    /// period.
    pub(super) delivered: [Option<Turn>; MAX_BROKERS],
    /// The last observed time at which the run was not fault-free, in microseconds.
    pub(super) unrest_us: u64,
    /// Whether the brokers were overloaded at one of the last two inspections that were compared.
    pub(super) was_overloaded: bool,
}

impl QueueMonitor {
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
            self.fail(missing, QueueCheck::Kept, Vec::new(), id, Now::from(world));
        }
    }

    /// Tells whether the keeper may drop a living broker whose heartbeats wait `write_us` for its
    /// disk.
    pub(super) const fn outlasts_grace(&self, write_us: u64) -> bool {
        write_us > self.conditions.features.grace_us + HEARTBEAT_US
    }

    /// Returns the time since which `check` could not judge the run, if that is long ago. The other
    /// progress checks need no inspection to find their overdue work.
    pub(crate) fn uninspected(&self, check: QueueCheck, now_us: u64) -> Option<Overdue> {
        self.fault_free.unplaced(now_us).filter(|_| check == QueueCheck::InPlace)
    }

    /// Returns the work of a progress check, or else the outage, if it is overdue.
    pub(crate) fn overdue<P: Process>(
        &self,
        check: QueueCheck,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
    ) -> Option<Overdue> {
        // With manual consumers, messages wait for the user and not for the queue.
        if check == QueueCheck::DeliveredAgain && self.conditions.features.manual_consumers {
            return None;
        }
        let span_us =
            default_span_us(&self.conditions.features) + SECOND_US + self.fault_free.service_us;
        let bound_us = MAX_WAIT_US.min(2 * span_us);
        let after = |since_us| Overdue::after(since_us, bound_us, world.now_us());
        let work = match check {
            QueueCheck::ClientsAnswered => overdue_request(bound_us, world, of),
            QueueCheck::DeliveredAgain => self.oldest_undelivered_us(world, of).and_then(after),
            QueueCheck::InPlace if !self.fault_free.is_fault_free() => {
                let oldest_us = self.oldest_misplaced_us(&brokers_up(world, of));
                oldest_us.and_then(|since_us| after(since_us.max(self.fault_free.changed_us)))
            }
            _ => None,
        };
        work.or_else(|| self.progress.outage.overdue(bound_us, world.now_us())).or_else(|| {
            (check == QueueCheck::DeliveredAgain).then(|| self.unfinished(world.now_us()))?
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

    /// Returns the start of the longest wait of a message that should have been delivered.
    fn oldest_undelivered_us<P: Process>(
        &self,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
    ) -> Option<u64> {
        let running = world.nodes().iter().filter(|node| node.runs());
        let consumers: Vec<_> = running.filter_map(|node| of(&node.process)?.consumer()).collect();
        // Without faults, the check itself tells a backlog from a message passed over.
        let has_work = consumers.iter().any(|it| it.prefetched().len() > 0);
        if has_work && self.fault_free.is_fault_free()
            || !consumers.iter().any(|it| it.is_subscribed())
        {
            return None;
        }
        let is_due = |it: &&Message| it.is_promised && it.state == State::Waiting;
        let due = self.undone().map(|(_, message)| message).filter(is_due).take(MAX_WATCHED);
        due.map(|it| it.lent.map_or(it.since_us, |lent| lent.delivered_us)).min()
    }

    /// Runs the checks that are due after a span of a fault-free period.
    pub(super) fn check_fault_free<P: Process>(
        &mut self,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node> + Copy,
    ) {
        let Some(table) = self.rings.tables.last().cloned() else { return };
        // In a fault-free period, disks catch up with memory, so read memory, which is ahead.
        let brokers = brokers_up(world, of);
        let (mut look, held) = self.look_at_clients(&table, &brokers, world, of);
        look.load = Load::of(&brokers, world.now_us());
        look.unsettled = brokers.iter().filter(|it| !it.1.is_settled()).map(|it| it.0).collect();
        look.backlog = self.review_backlog(Nodes { table: &table, brokers: &brokers, held: &held });
        // A broker that is down may be the only one with messages that belong to the others.
        let is_broker = |process: &P| of(process).is_some_and(|one| one.broker().is_some());
        let is_missed = world.nodes().iter().any(|node| !node.up && is_broker(&node.process))
            && !look.unsettled.intersection(table.ring().members).is_empty();
        // Losses before the fault-free period may delay a stream or a new connection for long.
        let is_late = |due_us: u64| due_us > world.now_us() + SECOND_US / 2;
        // In these cases no check can fail. If that goes on for long, they stop holding.
        if is_missed || world.flights().any(|it| is_late(it.due_us)) || !is_connected(world) {
            (self.fault_free.before, self.fault_free.is_behind) = (None, false);
            return;
        }
        if let Some(before) = self.fault_free.before.take() {
            (self.fault_free.was_checked, self.progress.was_overloaded) =
                (true, look.is_heavy_since(&before));
            self.check_deliveries(&before, &look, Now::from(world));
            self.check_answers(&before, &look, world);
            self.check_places(&before, &look, &brokers, Now::from(world));
        }
        self.fault_free.before = Some(look);
        self.progress.delivered = [None; MAX_BROKERS];
    }

    /// Begins an inspection with the clients. Also returns the messages that consumers have.
    fn look_at_clients<P: Process>(
        &self,
        table: &Table,
        brokers: &Brokers<'_>,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
    ) -> (Observation, SharedSet<Id>) {
        let (mut look, mut held) = (Observation::default(), SharedSet::default());
        for (node, seat) in (0..).map(NodeId).zip(world.nodes()) {
            let Some(one) = of(&seat.process).filter(|_| seat.up) else { continue };
            // The producer asks only the members of the ring that it knows, which may all be down.
            if let Some(producer) = one.producer()
                && producer.members().iter().any(|member| world.node(member).up)
            {
                let (members, before) = (producer.members().len(), self.fault_free.before.as_ref());
                look.putting.extend(producer.in_flight().map(|(id, attempts)| {
                    Putting::new(
                        (node, id, attempts),
                        members,
                        || Stage::of_put(id, brokers),
                        before,
                    )
                }));
            }
            let Some(consumer) = one.consumer() else { continue };
            for (id, delivery) in consumer.pending_acks() {
                held.insert(id);
                let stage = Stage::of_ack(id, brokers);
                // No broker can confirm an acknowledgement of a message that none has.
                look.asking.extend(
                    (stage != Stage::Served(None)).then_some(((node, id, delivery), stage)),
                );
            }
            consumer.prefetched().for_each(|one| held.insert(one.id));
            // A manual consumer waits for any message only if it has asked the ring's only broker.
            let asks_all = !consumer.is_manual()
                || table.ring().members.iter().all(|broker| consumer.asked() == Some(broker));
            if asks_all && consumer.is_subscribed() && consumer.prefetched().len() == 0 {
                look.idle.push((node, consumer.runs().len()));
            }
        }
        (look, held)
    }

    /// Checks that no message was passed over between two inspections.
    fn check_deliveries(&mut self, before: &Observation, look: &Observation, now: Now) {
        // Overload can delay a message's copy to its owner, or the end of that owner's handover.
        let is_heavy = look.is_heavy_since(before);
        let was_due =
            |free: &Free| !is_heavy || free.is_at_owner && !before.unsettled.contains(free.owner);
        let idles = look.idle.iter().any(|one| before.idle.contains(one));
        let found =
            look.backlog.passed_over(&before.backlog, was_due, idles, &self.progress.delivered);
        if let Some((id, owner)) = found {
            self.fail(self.loss_excuse(), QueueCheck::DeliveredAgain, vec![owner], id, now);
        }
    }

    /// Checks that no put or acknowledgement stayed unanswered between two inspections.
    fn check_answers<P: Process>(
        &mut self,
        before: &Observation,
        look: &Observation,
        world: &World<P>,
    ) {
        // After a ring change, any message may have been among the copies of a handover.
        let is_heavy = look.is_heavy_since(before);
        let is_excused = |was_queued: bool| is_heavy && (was_queued || before.has_new_ring);
        let ack = look.asking.iter().find_map(|(ack @ (node, id, _), stage)| {
            let (_, earlier) = before.asking.iter().find(|(other, _)| other == ack)?;
            (!is_excused(stage.was_queued_since(*earlier))).then_some((*node, *id))
        });
        let is_late = |it: &&Putting| it.is_overdue && !is_excused(it.is_queued || it.was_queued);
        let put = || look.putting.iter().find(is_late).map(|it| (it.node, it.id));
        if let Some((node, id)) = ack.or_else(put) {
            // Each new ring is a new write, so on slow disks the ring may never settle.
            let flaps = before.has_new_ring && self.outlasts_grace(2 * world.max_sync_us());
            let missing = self.loss_excuse().or(flaps.then_some(Assumption::DisksSlow));
            self.fail(missing, QueueCheck::ClientsAnswered, vec![node], id, Now::from(world));
        }
    }

    /// Checks that no message stayed misplaced between two inspections, except in a backlog of
    /// copies that moves. If that goes on for long, the check stops holding.
    fn check_places(
        &mut self,
        before: &Observation,
        look: &Observation,
        brokers: &Brokers<'_>,
        now: Now,
    ) {
        let moves = look.is_heavy_since(before)
            && (before.load.is_saturated
                || look.load.is_saturated
                || look.load.uncopied < before.load.uncopied
                || look.backlog.has_placed_any(&before.backlog));
        let mut misplaced = look.backlog.still_misplaced(&before.backlog);
        if let Some(id) = misplaced.find(|id| !(moves && is_being_copied(*id, brokers))) {
            self.fail(self.loss_excuse(), QueueCheck::InPlace, Vec::new(), id, now);
        }
        self.fault_free.is_behind = look.backlog.still_misplaced(&before.backlog).next().is_some();
        // A new ring has cleared the earlier findings.
        if !self.fault_free.is_behind && !before.has_new_ring {
            self.fault_free.placed_us = now.moment.time_us;
        }
    }
}

/// Finds the running client that has waited longest for an answer, if that is over `bound_us`.
fn overdue_request<P: Process>(
    bound_us: u64,
    world: &World<P>,
    of: impl Fn(&P) -> Option<&Node>,
) -> Option<Overdue> {
    let running = (0..).map(NodeId).zip(world.nodes()).filter(|(_, node)| node.runs());
    let waits = running.filter_map(|(node, seat)| Some((node, unanswered(of(&seat.process)?)?)));
    let (node, (id, since_us)) = waits.min_by_key(|(_, (_, since_us))| *since_us)?;
    let overdue = Overdue::after(since_us, bound_us, world.now_us())?;
    let brokers = brokers_up(world, of);
    let stage = if node == id.producer() { Stage::of_put } else { Stage::of_ack };
    let is_overloaded =
        stage(id, &brokers) == Stage::Queued && Load::of(&brokers, world.now_us()).is_heavy();
    let cause = is_overloaded.then_some(Assumption::Overloaded);
    Some(Overdue { cause, work: Work::Request(node), ..overdue })
}
