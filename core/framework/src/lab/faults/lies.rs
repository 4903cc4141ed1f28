//! Makes servers lie in random runs: splits them into twins, or tampers with what they send.
//!
//! A server that has lied once stays a liar for the checks, so the limit is on the number of
//! servers, not of lies. A server that has lost its disk counts too: it may contradict itself.

use lockstep_kernel::liar::Edit;
use lockstep_kernel::monitor::Monitor;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::fault::Fault;
use super::nemesis::{Nemesis, Run};
use super::profile::FaultProfile;
use super::rng::Rng;
use crate::check::LaneState;
use crate::lab::{Choice, LabMonitor};

impl FaultProfile {
    /// Lets servers lie. At most `max` servers lie or lose their disk in the whole run. Call this
    /// after the other weights are final.
    pub fn allow_liars(&mut self, max: u8, rng: &mut Rng) {
        self.aim.max_liars = Some(max);
        self.never(Fault::Lie);
        if max > 0 {
            let others: u64 = self.weights.iter().sum();
            self.weights[Fault::Lie.place()] = 1 + others / rng.scale(1, 8);
        }
    }
}

impl Nemesis {
    /// Lists the servers that can lie or lose their disk without exceeding the profile's limit.
    pub(super) fn corruptible(&self, run: &Run) -> NodeSet {
        let servers = NodeSet::first(self.profile.config.names().servers);
        let emptied = servers.iter().filter(|server| run.world.node(*server).disk.destroyed() > 0);
        let faulty = run.world.liars().union(emptied.collect());
        let has_room = self.profile.aim.max_liars.is_none_or(|max| faulty.len() < max.into());
        if has_room { servers } else { faulty }
    }

    /// Makes a server lie, for a while or until it crashes.
    pub(super) fn lie(&mut self, run: &mut Run) {
        let Some(node) = self.liar(run) else { return };
        let edits = self.profile.config.lab().edits();
        if !edits.is_empty() && self.rng.once_in(2) {
            self.tamper(run, node, edits);
        } else {
            self.split(run, node);
        }
        if self.rng.once_in(2) {
            self.passes(run, Choice::StopLying(node));
        }
    }

    /// Stops the lies in half of the runs. In the others, the fault-free period shows whether the
    /// honest servers make progress beside a liar.
    pub(super) fn end_lies(&mut self, run: &mut Run) {
        let liars = run.world.liars();
        if !liars.is_empty() && self.rng.once_in(2) {
            liars.iter().for_each(|liar| self.act(run, Choice::StopLying(liar)));
        }
    }

    /// Picks the next server to lie: usually one that leads, since it can do the most harm.
    fn liar(&mut self, run: &Run) -> Option<NodeId> {
        let is_up = |server: &NodeId| run.world.node(*server).up;
        let servers: Vec<NodeId> = self.corruptible(run).iter().filter(is_up).collect();
        let leads =
            |it: &NodeId| LabMonitor::band(run.world.node(*it), 0) == LaneState::Leader as u8;
        let leaders: Vec<NodeId> = servers.iter().copied().filter(leads).collect();
        // The first liar of a run usually waits until there is a leader.
        let waits = run.world.liars().is_empty() || !leaders.is_empty();
        let candidates = if waits && !self.rng.once_in(3) { leaders } else { servers };
        (!candidates.is_empty()).then(|| self.rng.pick(&candidates))
    }

    /// Splits a server into twins. Sometimes a second liar joins it, and faces the same sides.
    fn split(&mut self, run: &mut Run, node: NodeId) {
        let sides = self.sides(node);
        self.twin(run, node, sides);
        let others = self.corruptible(run).without(node);
        let others: Vec<NodeId> = others.iter().filter(|it| run.world.node(*it).up).collect();
        if !others.is_empty() && self.rng.once_in(2) {
            let accomplice = self.rng.pick(&others);
            let sides = self.sides(node).map(|side| side.with(node).with(accomplice));
            self.twin(run, node, sides);
            self.twin(run, accomplice, sides);
        }
    }

    fn twin(&mut self, run: &mut Run, node: NodeId, sides: [NodeSet; 2]) {
        let sides = sides.map(|side| side.without(node).iter().collect());
        self.act(run, Choice::Twin { node, sides });
    }

    /// Draws the peers of two twins. Half of the draws deal the servers, and then the clients, to
    /// the sides in turn. The others put each peer on one side, on both or on neither.
    fn sides(&mut self, node: NodeId) -> [NodeSet; 2] {
        let servers = NodeSet::first(self.profile.config.names().servers);
        let is_even = self.rng.once_in(2);
        let mut sides = [NodeSet::EMPTY; 2];
        for peers in [servers.without(node), NodeSet::first(self.nodes()).minus(servers)] {
            let mut peers: Vec<NodeId> = peers.iter().collect();
            let mut turn = self.rng.once_in(2);
            while !peers.is_empty() {
                let peer = peers.swap_remove(self.rng.place(peers.len()));
                turn = !turn;
                let is_on = match self.rng.between(0, 7) {
                    _ if is_even => [turn, !turn],
                    0 => [false, false],
                    1 => [true, true],
                    drawn => [drawn < 5, drawn >= 5],
                };
                for (side, _) in sides.iter_mut().zip(is_on).filter(|(_, is_on)| *is_on) {
                    *side = side.with(peer);
                }
            }
        }
        sides
    }

    /// Applies one of the lab's `edits` to what a server sends to all its peers, or to some. A
    /// censor picks one client instead.
    fn tamper(&mut self, run: &mut Run, node: NodeId, edits: &[Edit]) {
        let edit = self.rng.pick(edits);
        if edit == Edit::Censor {
            let client = self.rng.small(self.profile.config.names().servers, self.nodes() - 1);
            return self.act(run, Choice::Tamper { node, edit, towards: vec![NodeId(client)] });
        }
        let is_to_all = self.rng.once_in(3);
        let peers = NodeSet::first(self.nodes()).without(node).iter();
        let towards: Vec<NodeId> = peers.filter(|_| is_to_all || self.rng.once_in(2)).collect();
        if !towards.is_empty() {
            self.act(run, Choice::Tamper { node, edit, towards });
        }
    }
}
