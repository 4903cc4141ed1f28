//! The steps from which the scripts of a course's parts are written.
//!
//! A step returns `None` once a check has failed, or if what it waits for never comes. A script
//! judges nothing itself: its choices are those of any run, and the checks see only their effects.

use lockstep_framework::lab::Choice;
use lockstep_framework::lab::faults::LabRun;
use lockstep_kernel::network::MessageId;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::{MILLISECOND_US as MS, SECOND_US};

use super::{Faults, checks};
use crate::Message;
use crate::part::{MAX_COMMANDS, start_commands};

/// The longest wait for a leader or an agreement. Without faults, a check fails before.
const PATIENCE_US: u64 = 30 * SECOND_US;

/// The pause between two offers of commands, and that before a refused one is repeated.
const OFFER_US: u64 = 20 * MS;
const RETRY_US: u64 = 500 * MS;

/// The number of elections for which a server may stand alone, and the time for each.
const TRIES: u8 = 6;
const TRY_US: u64 = 350 * MS;

pub(super) struct Stage<'a, 'b> {
    pub(super) faults: &'a mut Faults<'b>,
    pub(super) run: &'a mut LabRun,
}

impl Stage<'_, '_> {
    pub(super) fn all(&self) -> NodeSet {
        NodeSet::first(self.faults.servers)
    }

    /// Draws `N` different servers, apart from `leader`.
    pub(super) fn others<const N: usize>(&mut self, leader: NodeId) -> [NodeId; N] {
        let mut left = self.all().without(leader);
        [(); N].map(|()| {
            let drawn = self.faults.some_of(left, 1);
            left = left.minus(drawn);
            drawn.iter().next().expect("one server is drawn")
        })
    }

    pub(super) fn act(&mut self, choice: Choice) {
        self.faults.act(self.run, choice);
    }

    /// Advances the run for `limit_us`, or until `is_done` holds. Tells whether that has come.
    pub(super) fn until(
        &mut self,
        limit_us: u64,
        mut is_done: impl FnMut(&mut Self) -> bool,
    ) -> Option<bool> {
        let end_us = self.run.world.now_us() + limit_us;
        let mut has_come = is_done(self);
        while !has_come && self.faults.nemesis.step_before(self.run, end_us).is_some() {
            has_come = is_done(self);
        }
        (!self.faults.nemesis.has_ended(self.run)).then_some(has_come)
    }

    pub(super) fn wait(&mut self, time_us: u64) -> Option<()> {
        self.until(time_us, |_| false).map(drop)
    }

    /// Waits for a leader whose term all servers of the majority have.
    pub(super) fn elect(&mut self) -> Option<NodeId> {
        self.until(PATIENCE_US, |it| checks(it.run).reign().is_some())?;
        Some(checks(self.run).reign()?.leader)
    }

    /// Waits until a leader has lasted.
    pub(super) fn last(&mut self) -> Option<()> {
        self.until(PATIENCE_US, |it| checks(it.run).is_at_ease())?.then_some(())
    }

    /// Passes `count` commands to a server's `Start`.
    pub(super) fn offer(&mut self, node: NodeId, mut count: u64) -> Option<()> {
        while count > MAX_COMMANDS {
            self.act(start_commands(node, MAX_COMMANDS));
            count -= MAX_COMMANDS;
            self.wait(OFFER_US)?;
        }
        self.act(start_commands(node, count));
        self.wait(1)
    }

    /// Offers `count` commands to the majority's leader, and waits until all of the majority have
    /// applied them. A later leader is offered one more. Returns the last leader.
    pub(super) fn agree(&mut self, mut count: u64) -> Option<NodeId> {
        let end_us = self.run.world.now_us() + PATIENCE_US;
        while self.run.world.now_us() < end_us {
            let leader = self.elect()?;
            let (reign, before) = (checks(self.run).reign(), checks(self.run).latest_command());
            self.offer(leader, std::mem::replace(&mut count, 1))?;
            let has_changed = |it: &mut Self| checks(it.run).reign() != reign;
            let is_accepted = |it: &mut Self| checks(it.run).latest_command() != before;
            if self.until(RETRY_US, |it| has_changed(it) || is_accepted(it))? {
                self.until(PATIENCE_US, |it| has_changed(it) || checks(it.run).has_agreed())?;
                if !has_changed(self) {
                    return checks(self.run).has_agreed().then_some(leader);
                }
            }
        }
        None
    }

    /// Connects the servers of each group, and cuts all other links.
    pub(super) fn connect(&mut self, groups: &[&[NodeId]]) {
        let alone = self.all().iter().filter(|node| groups.iter().all(|it| !it.contains(node)));
        let groups = groups.iter().map(|group| group.to_vec()).chain(alone.map(|node| vec![node]));
        let partition = Choice::Partition(groups.collect());
        self.heal();
        self.act(partition);
    }

    /// Cuts these servers off from the others, and from each other.
    pub(super) fn cut_off(&mut self, servers: &[NodeId]) {
        self.connect(&[&Vec::from_iter(self.all().iter().filter(|it| !servers.contains(it)))]);
    }

    pub(super) fn heal(&mut self) {
        let (world, all) = (&self.run.world, self.all());
        if all.iter().any(|from| all.iter().any(|to| !world.link(from, to).up)) {
            self.act(Choice::HealAll);
        }
    }

    /// Crashes these servers, and restarts them.
    pub(super) fn reboot(&mut self, servers: impl IntoIterator<Item = NodeId>) -> Option<()> {
        let servers = Vec::from_iter(servers);
        servers.iter().for_each(|node| self.act(Choice::Crash(*node)));
        self.wait(MS)?;
        servers.iter().for_each(|node| self.act(Choice::Restart(*node)));
        Some(())
    }

    /// Lists the calls in flight that nobody holds, or with `false` the replies.
    pub(super) fn in_flight(&self, are_calls: bool) -> Vec<MessageId> {
        let flights = self.run.world.flights().filter(|flight| flight.held_us.is_none());
        let is_call = |message: &Message| message.is_call() == are_calls;
        flights
            .filter(|it| Message::within(&it.message).is_some_and(is_call))
            .map(|it| it.id)
            .collect()
    }

    /// Holds the calls on a link for `time_us`, or with `false` the replies. Returns them.
    pub(super) fn hold(
        &mut self,
        link: (NodeId, NodeId),
        are_calls: bool,
        time_us: u64,
    ) -> Option<Vec<MessageId>> {
        let mut held = Vec::new();
        self.until(time_us, |stage| {
            for id in stage.in_flight(are_calls).into_iter().filter(|id| (id.from, id.to) == link) {
                stage.act(Choice::Hold(id));
                held.push(id);
            }
            false
        })?;
        Some(held)
    }

    pub(super) fn deliver(&mut self, held: impl IntoIterator<Item = MessageId>) {
        held.into_iter().for_each(|id| self.act(Choice::Deliver(id)));
    }

    /// Gives a server the first chance in some elections: its timer fires early, and the calls
    /// of its `rival` are lost, as on a link that is cut for a moment.
    pub(super) fn stand(&mut self, node: NodeId, rival: NodeId) -> Option<()> {
        for _ in 0..TRIES {
            self.faults.fire(self.run, node, None, 1);
            let has_won = self.until(TRY_US, |stage| {
                let calls = stage.in_flight(true).into_iter().filter(|id| id.from == rival);
                calls.for_each(|id| stage.act(Choice::Lose(id)));
                checks(stage.run).reign().is_some_and(|reign| reign.leader == node)
            })?;
            if has_won {
                break;
            }
        }
        Some(())
    }
}
