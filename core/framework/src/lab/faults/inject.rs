//! Turns each kind of fault into choices, based on the current state of the run.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::clock::TRUE_RATE_PPM;
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::network::{LinkSettings, MessageId};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, TimerKind};
use lockstep_kernel::random::Probability;

use super::fault::Fault;
use super::nemesis::{Nemesis, Run};
use crate::lab::machine::AnyStateMachine;
use crate::lab::view::messages::{MessageKind, message_kind};
use crate::lab::{Choice, Lab};
use crate::raft::instruction::Instruction;
use crate::raft::participant::Timer;
use crate::raft::server::Server;
use crate::raft::state_machine::Sampled;
use crate::raft::store::{Operation, Store};

impl Nemesis {
    /// Injects a fault of this kind now. Does nothing if the fault has no possible target.
    pub fn inject(&mut self, run: &mut Run, fault: Fault) {
        match fault {
            Fault::Crash => {
                // The other labs have faults of their own for clients.
                let is_any = self.profile.aim.ambushes && self.profile.config.lab() == Lab::Raft;
                let node = if is_any { self.node() } else { self.server() };
                self.crash(run, node);
            }
            Fault::CrashUnsynced => {
                let behind = |at: &NodeId| run.world.node(*at).disk.is_behind();
                let behind: Vec<NodeId> = self.servers().filter(behind).collect();
                if !behind.is_empty() {
                    let server = self.rng.pick(&behind);
                    self.crash(run, server);
                }
            }
            Fault::CrashLeader => {
                if let Some(leader) = self.leader(run) {
                    self.crash(run, leader);
                }
            }
            Fault::PowerFailure => self.fail_power(run),
            Fault::Pause => {
                let node = self.node();
                self.act(run, Choice::Pause(node));
                self.passes(run, Choice::Resume(node));
            }
            Fault::Cut => {
                if let Some((from, to)) = self.pair() {
                    let both_ways = self.rng.once_in(2);
                    self.act(run, Choice::Cut { from, to, both_ways });
                    self.passes(run, Choice::Heal { from, to, both_ways });
                }
            }
            Fault::Partition => self.partition(run),
            Fault::Ring => self.ring(run),
            Fault::Isolate => self.isolate(run),
            Fault::Clog => self.clog(run),
            Fault::Storm => {
                let settings = self.rough();
                self.act(run, Choice::Network(settings));
                self.passes(run, Choice::Network(self.profile.config.network));
            }
            Fault::Lose | Fault::Duplicate | Fault::Delay | Fault::Deliver => {
                self.meddle(run, fault);
            }
            Fault::Campaign => self.campaign(run),
            Fault::Fire => self.fire(run),
            Fault::Drift => self.drift(run),
            Fault::Jump => self.jump(run),
            Fault::Operate => self.operate(run),
            Fault::Transfer => self.transfer(run),
            Fault::Reconfigure => self.reconfigure(run),
            Fault::Set => self.set(run),
            Fault::SlowTransfer => self.transfer_slowly(run),
            Fault::SplitChange => self.split_and_change(run),
            Fault::ForgetLeader => self.forget_leader(run),
            Fault::DestroyDisk => self.destroy_disk(run),
            Fault::Lie => self.lie(run),
            Fault::SlowDisk => self.slow_disk(run),
            Fault::Manual => self.lead_by_hand(run),
            Fault::Own(fault) => self.profile.config.lab().fault_model().inject(self, run, fault),
        }
    }

    /// Returns the number of servers, or of the nodes that take their place in this lab.
    fn count(&self) -> u8 {
        self.profile.config.names().servers
    }

    fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.count()).map(NodeId)
    }

    fn server(&mut self) -> NodeId {
        let count = self.count();
        self.prey
            .take_if(|prey| prey.0 < count)
            .unwrap_or_else(|| NodeId(self.rng.small(0, count - 1)))
    }

    fn node(&mut self) -> NodeId {
        if let Some(prey) = self.prey.take() {
            return prey;
        }
        // Prefer servers: a failed Raft client does little harm, unlike the nodes of other labs.
        let rarely = if self.profile.config.lab().has_raft() { 8 } else { 2 };
        let last = if self.rng.once_in(rarely) { self.nodes() } else { self.count() };
        NodeId(self.rng.small(0, last - 1))
    }

    /// Draws two nodes, at least one of them a server. Returns `None` if both draws are equal.
    fn pair(&mut self) -> Option<(NodeId, NodeId)> {
        let (one, other) = (self.server(), self.node());
        let (from, to) = if self.rng.once_in(2) { (one, other) } else { (other, one) };
        (from != to).then_some((from, to))
    }

    /// Returns the leader with the highest term among the servers that are up.
    pub fn leader(&self, run: &Run) -> Option<NodeId> {
        let nodes = run.world.nodes().iter().filter(|node| node.up);
        let leads = |server: &&Server<AnyStateMachine>| server.is_leader();
        let leaders = nodes.filter_map(|node| node.process.server()).filter(leads);
        leaders.max_by_key(|server| server.current_term()).map(Server::id)
    }

    /// Crashes a node.
    pub fn crash(&mut self, run: &mut Run, node: NodeId) {
        self.act(run, Choice::Crash(node));
        let down = self.servers().filter(|at| !run.world.node(*at).up).count();
        let many = 2 * down >= usize::from(self.count());
        if many || self.keeps_script || !self.rng.once_in(4) {
            self.passes(run, Choice::Restart(node));
        }
    }

    /// Destroys the disk of a server or of another node that has one, and schedules its restart.
    fn destroy_disk(&mut self, run: &mut Run) {
        let has_disk = |node: &NodeId| self.profile.config.has_disk(*node);
        let others: Vec<NodeId> =
            (self.count()..self.nodes()).map(NodeId).filter(has_disk).collect();
        let is_other = !others.is_empty() && self.rng.once_in(3);
        let node = if is_other { self.rng.pick(&others) } else { self.server() };
        if is_other || self.corruptible(run).contains(node) {
            self.act(run, Choice::DestroyDisk(node));
            self.passes(run, Choice::Restart(node));
        }
    }

    /// Makes one link or all of them lose from half of their messages to every one.
    pub(super) fn lose_heavily(&mut self, run: &mut Run) {
        let parts = Probability::ALWAYS.parts() / 8 * self.rng.between(4, 8);
        let loss = Probability::from_parts(parts).expect("it is at most one");
        let settings = LinkSettings { loss, ..self.profile.config.network };
        match self.pair().filter(|_| self.rng.once_in(2)) {
            Some((from, to)) => self.act(run, Choice::Link { from, to, both_ways: true, settings }),
            None => self.act(run, Choice::Network(settings)),
        }
    }

    /// Crashes a non-server node, and usually schedules its restart.
    pub fn crash_for_a_while(&mut self, run: &mut Run, node: NodeId) {
        self.act(run, Choice::Crash(node));
        if !self.profile.leaves_dead || self.keeps_script || self.rng.once_in(2) {
            self.passes(run, Choice::Restart(node));
        }
    }

    /// Cuts the leader off and restarts all other servers at once. If they forget that they heard
    /// from the leader, they may elect a new one sooner than it expects.
    fn forget_leader(&mut self, run: &mut Run) {
        let Some(leader) = self.leader(run) else { return };
        let (with, without): (Vec<NodeId>, Vec<NodeId>) = (0..self.nodes())
            .map(NodeId)
            .partition(|node| *node == leader || node.0 >= self.count() && self.rng.once_in(2));
        let others: Vec<NodeId> =
            without.iter().copied().filter(|node| node.0 < self.count()).collect();
        self.fall_apart(run, with, without);
        for server in &others {
            self.act(run, Choice::Crash(*server));
            self.act(run, Choice::Restart(*server));
        }
        if !others.is_empty() {
            let node = self.rng.pick(&others);
            let after_us = self.rng.scale(1, self.profile.config.election_min_us);
            self.later(run, after_us, Choice::Fire { node, timer: Timer::Election.number() });
        }
    }

    /// Crashes several servers at the same moment.
    fn fail_power(&mut self, run: &mut Run) {
        let share = self.rng.between(1, 3);
        let together_us = self.lasts_us();
        let apart = self.rng.once_in(2);
        for server in self.servers() {
            if self.rng.between(1, 3) <= share {
                self.act(run, Choice::Crash(server));
                let after_us = if apart { self.lasts_us() } else { together_us };
                self.later(run, after_us, Choice::Restart(server));
            }
        }
    }

    fn partition(&mut self, run: &mut Run) {
        let (one, other): (Vec<NodeId>, Vec<NodeId>) =
            (0..self.nodes()).map(NodeId).partition(|_| self.rng.once_in(2));
        self.fall_apart(run, one, other);
    }

    /// Partitions the network into two sides.
    pub fn fall_apart(&mut self, run: &mut Run, one: Vec<NodeId>, other: Vec<NodeId>) {
        if !one.is_empty() && !other.is_empty() {
            self.act(run, Choice::Partition(vec![one, other]));
            self.passes(run, Choice::HealAll);
        }
    }

    /// Cuts links so that each server reaches only its neighbours in a ring: as few as still form a
    /// majority with it.
    fn ring(&mut self, run: &mut Run) {
        let mut ring: Vec<NodeId> = self.servers().collect();
        for last in (1..ring.len()).rev() {
            let other = self.rng.place(last + 1);
            ring.swap(last, other);
        }
        let near = (ring.len() / 2).div_ceil(2);
        for (place, from) in ring.iter().enumerate() {
            for (step, to) in ring[place + 1..].iter().enumerate() {
                let apart = (step + 1).min(ring.len() - step - 1);
                if apart > near {
                    self.act(run, Choice::Cut { from: *from, to: *to, both_ways: true });
                }
            }
        }
        self.passes(run, Choice::HealAll);
    }

    /// Partitions the leader off with some random nodes, or cuts its links in one direction only.
    fn isolate(&mut self, run: &mut Run) {
        let Some(leader) = self.leader(run) else { return };
        if self.rng.once_in(3) {
            let hears = self.rng.once_in(2);
            for other in self.servers().filter(|other| *other != leader) {
                let (from, to) = if hears { (leader, other) } else { (other, leader) };
                self.act(run, Choice::Cut { from, to, both_ways: false });
            }
            self.passes(run, Choice::HealAll);
            return;
        }
        let company = self.rng.between(0, 2);
        let (with, without) = (0..self.nodes()).map(NodeId).partition(|node| {
            let is_client = node.0 >= self.profile.config.servers;
            *node == leader
                || is_client && self.rng.once_in(2)
                || !is_client && self.rng.between(1, 6) <= company
        });
        self.fall_apart(run, with, without);
    }

    fn clog(&mut self, run: &mut Run) {
        let Some((from, to)) = self.pair() else { return };
        let both_ways = self.rng.once_in(2);
        let settings = self.rough();
        self.act(run, Choice::Link { from, to, both_ways, settings });
        let settings = self.profile.config.network;
        self.passes(run, Choice::Link { from, to, both_ways, settings });
    }

    /// Draws degraded link settings.
    fn rough(&mut self) -> LinkSettings {
        let default = self.profile.config.network;
        let slowest_us = self.profile.slowest_us;
        let mut settings = default;
        if self.rng.once_in(2) {
            settings.delay_max_us = self
                .rng
                .scale(default.delay_max_us.max(1), slowest_us.max(default.delay_max_us + 1));
        }
        if self.profile.loses && self.rng.once_in(2) {
            settings.loss = self.rng.probability(900);
        }
        if self.rng.once_in(2) {
            settings.reorder = self.rng.probability(900);
        }
        if self.profile.doubles() && self.rng.once_in(2) {
            settings.duplicate = self.rng.probability(900);
        }
        settings
    }

    /// Picks a message in flight. Half the time it picks a message kind first, so that heartbeats
    /// do not drown out the rare kinds.
    fn message(&mut self, run: &Run) -> Option<MessageId> {
        // Messages within one machine are not subject to faults.
        let is_aimed =
            |id: MessageId| self.prey.is_none_or(|prey| id.from == prey || id.to == prey);
        let flights = run
            .world
            .flights()
            .filter(|flight| flight.id.from != flight.id.to && is_aimed(flight.id));
        let flights: Vec<_> = flights.collect();
        let on_its_way = || flights.iter();
        let mut kinds: Vec<MessageKind> = Vec::new();
        if self.rng.once_in(2) {
            for kind in on_its_way().map(|flight| message_kind(&flight.message)) {
                if !kinds.contains(&kind) {
                    kinds.push(kind);
                }
            }
        }
        let kind = if kinds.is_empty() { None } else { Some(self.rng.pick(&kinds)) };
        let chosen = on_its_way()
            .filter(|flight| kind.is_none_or(|kind| kind == message_kind(&flight.message)));
        let messages: Vec<MessageId> = chosen.map(|flight| flight.id).collect();
        if messages.is_empty() { None } else { Some(self.rng.pick(&messages)) }
    }

    /// Drops, duplicates, delivers or delays one message.
    fn meddle(&mut self, run: &mut Run, fault: Fault) {
        let Some(message) = self.message(run) else { return };
        let is_request = || {
            run.world
                .flights()
                .any(|it| it.id == message && message_kind(&it.message) == MessageKind::Request)
        };
        match fault {
            Fault::Lose => self.act(run, Choice::Lose(message)),
            Fault::Duplicate if self.profile.aim.spares_requests && is_request() => {}
            Fault::Duplicate => self.act(run, Choice::Duplicate(message)),
            Fault::Deliver => self.act(run, Choice::Deliver(message)),
            _ if self.rng.once_in(3) => {
                self.act(run, Choice::Hold(message));
                self.passes(run, Choice::Deliver(message));
            }
            _ => {
                let by_us = self.lasts_us();
                self.act(run, Choice::Delay { message, by_us });
            }
        }
    }

    /// Fires the election timer of one server, or of two at the same moment.
    fn campaign(&mut self, run: &mut Run) {
        for _ in 0..self.rng.pick(&[1, 1, 2]) {
            let node = self.server();
            if run.world.timer(node, Timer::Election).is_some() {
                self.act(run, Choice::Fire { node, timer: Timer::Election.number() });
            }
        }
    }

    fn fire(&mut self, run: &mut Run) {
        let node = NodeId(self.rng.small(0, self.nodes() - 1));
        let runs = |timer: &Timer| run.world.timer(node, *timer).is_some();
        let running: Vec<Timer> = Timer::ALL.iter().copied().filter(runs).collect();
        if !running.is_empty() {
            let timer = self.rng.pick(&running).number();
            self.act(run, Choice::Fire { node, timer });
        }
    }

    /// Slows down or hangs one healthy disk for a while. It is often the leader's.
    fn slow_disk(&mut self, run: &mut Run) {
        let leader = self.leader(run).filter(|_| self.rng.once_in(3));
        let node = leader.unwrap_or_else(|| self.node());
        if run.world.node(node).disk.speed() == DiskSpeed::Normal {
            let speed = if self.rng.once_in(2) {
                DiskSpeed::Hung
            } else {
                DiskSpeed::Slow(self.lasts_us())
            };
            self.act(run, Choice::Disk { node, speed });
            self.passes(run, Choice::Disk { node, speed: DiskSpeed::Normal });
        }
    }

    fn drift(&mut self, run: &mut Run) {
        let node = self.node();
        let by_ppm = self.rng.scale(1, self.profile.drift_ppm);
        let rate_ppm = match self.rng.between(0, 3) {
            0 => TRUE_RATE_PPM,
            1 => TRUE_RATE_PPM.saturating_sub(by_ppm).max(TRUE_RATE_PPM / 4),
            _ => TRUE_RATE_PPM + by_ppm,
        };
        self.act(run, Choice::ClockRate { node, rate_ppm });
    }

    fn jump(&mut self, run: &mut Run) {
        // Prefer a node that is down, so that it restarts with a large clock offset.
        let down =
            self.servers().find(|node| self.profile.aim.ambushes && !run.world.node(*node).up);
        let node = down.unwrap_or_else(|| self.node());
        let max_us = self.profile.slowest_us.max(down.map_or(0, |_| run.world.now_us()));
        let by_us = self.rng.scale(down.map_or(100, |_| max_us / 8), max_us);
        let by_us = i64::try_from(by_us).unwrap_or(0);
        let by_us = if self.rng.once_in(2) { by_us } else { -by_us };
        self.act(run, Choice::ClockJump { node, by_us });
    }

    fn operate(&mut self, run: &mut Run) {
        if self.profile.config.lab().fault_model().operate(self, run)
            || self.profile.config.clients == 0
        {
            return;
        }
        for _ in 0..self.rng.between(1, 3) {
            let client = self.rng.small(0, self.profile.config.clients - 1);
            let node = NodeId(self.profile.config.servers + client);
            let operation = if self.profile.only_reads {
                Operation::Get("x".into())
            } else if self.rng.once_in(3) {
                Operation::Append("x".into(), "a".into())
            } else {
                let count = self.rng.between(0, 999);
                Store::sample(count, |below| self.rng.between(0, below.saturating_sub(1)))
            };
            let is_plain = self.profile.config.only_puts_and_gets();
            let operation = if is_plain { operation.into_put_or_get() } else { operation };
            self.act(run, Choice::Operate { node, operation: operation.into() });
        }
    }

    /// Picks the server that receives an administrator's instruction: usually the leader.
    fn told(&mut self, run: &Run) -> NodeId {
        match self.leader(run) {
            Some(leader) if !self.rng.once_in(8) => leader,
            _ => self.server(),
        }
    }

    fn instruct(&mut self, run: &mut Run, node: NodeId, instruction: Instruction) {
        let (instruction, operand) = instruction.numbers();
        self.act(run, Choice::Instruct { node, instruction, operand });
    }

    fn transfer(&mut self, run: &mut Run) {
        let (node, to) = (self.told(run), self.server());
        self.instruct(run, node, Instruction::Transfer(to));
    }

    /// Starts a leadership transfer and delays its `TimeoutNow`, so that it can arrive after the
    /// leader has abandoned the transfer and resumed leading.
    fn transfer_slowly(&mut self, run: &mut Run) {
        self.transfer(run);
        let word = MessageKind::TimeoutNow;
        let words = run.world.flights().filter(|flight| message_kind(&flight.message) == word);
        let words: Vec<MessageId> = words.map(|flight| flight.id).collect();
        let election_us = self.profile.config.election_max_us;
        for message in words {
            let by_us = self.rng.scale(election_us / 2, 2 * election_us);
            self.act(run, Choice::Delay { message, by_us });
        }
    }

    /// Partitions the network and starts a membership change that the side without the leader does
    /// not see.
    fn split_and_change(&mut self, run: &mut Run) {
        let Some(leader) = self.leader(run) else { return };
        let (one, other): (Vec<NodeId>, Vec<NodeId>) =
            (0..self.nodes()).map(NodeId).partition(|node| *node == leader || self.rng.once_in(2));
        self.fall_apart(run, one, other);
        self.reconfigure(run);
    }

    /// Picks a server to add or remove. Sometimes prefers one that is down, as administrators do.
    fn newcomer(&mut self, run: &Run) -> NodeId {
        let down: Vec<NodeId> = self.servers().filter(|at| !run.world.node(*at).up).collect();
        if down.is_empty() || !self.rng.once_in(4) { self.server() } else { self.rng.pick(&down) }
    }

    /// Requests a membership change: of a single server, or to a random set of members.
    fn reconfigure(&mut self, run: &mut Run) {
        let node = self.told(run);
        let Some(server) = run.world.node(node).process.server() else { return };
        let now = *server.configuration();
        let servers = NodeSet::first(self.profile.config.servers);
        let (voters, learners) = if self.rng.once_in(3) {
            let mut drawn = |times| {
                let chosen = servers.iter().filter(|_| !self.rng.once_in(times));
                chosen.fold(NodeSet::EMPTY, NodeSet::with)
            };
            (drawn(3), drawn(2))
        } else {
            let one = NodeSet::of(self.newcomer(run));
            let (voters, learners) = (now.voters, now.learners);
            match (!voters.intersection(one).is_empty(), self.rng.once_in(4)) {
                (true, false) => (voters.minus(one), learners),
                (true, true) => (voters.minus(one), learners.union(one)),
                (false, false) => (voters.union(one), learners),
                (false, true) => (voters, learners.union(one)),
            }
        };
        if !voters.is_empty() {
            let learners = learners.minus(voters);
            let instruction = Instruction::Reconfigure { voters, learners };
            self.instruct(run, node, instruction);
        }
    }

    /// Changes a random lab-specific setting.
    pub fn set_own(&mut self, run: &mut Run) {
        if self.profile.own_settable.is_empty() {
            return;
        }
        let place = self.rng.place(self.profile.own_settable.len());
        let (setting, Bounds { low, high }) = self.profile.own_settable[place];
        let value = self.rng.between(low, high);
        self.act(run, Choice::Set { setting: setting.number(), value });
    }

    fn set(&mut self, run: &mut Run) {
        if self.profile.settable.is_empty() {
            return;
        }
        let place = self.rng.place(self.profile.settable.len());
        let (setting, most) = self.profile.settable[place];
        let value = self.rng.between(setting.bounds().low, most);
        self.act(run, Choice::Set { setting: setting.number(), value });
    }
}
