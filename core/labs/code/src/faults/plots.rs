//! Plots: sequences of faults that chance would seldom produce.
//!
//! Row `register`, `election`, `one-decision`, `raft-store` of `challenge-faults`: A bridge splits
//! the servers into two sides, which both reach one more server. All majorities then meet in that
//! server. Except in `register`, it may reboot after it has answered.
//! Row `broadcast`, `register`, `election`, `one-decision`, `raft-store` of `challenge-faults`: A
//! siege cuts the most important server off until the others have done the work without it, for up
//! to 6 s more. No timeout tells that from its death.
//! Row `election`, `raft-store` of `challenge-faults`: A comeback deposes a leader that has entries
//! on only a minority, and lets it lead again once it has lost them. It is then cut off from a
//! majority.
//!
//! While a plot lasts, no other fault crashes a server or cuts a link.

use lockstep_framework::lab::Choice;
use lockstep_framework::lab::faults::LabRun;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US as MS;

use super::{Faults, server};
use crate::node::Shown;
use crate::{Challenge, State, Trigger};

/// The most reboots of a bridge's server.
const MAX_REBOOTS: u8 = 6;

/// The longest that a stage of a comeback waits for the next.
const STAGE_US: u64 = 900 * MS;

/// The plot of a period, or its present stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Plot {
    /// Faults come at random.
    None,
    /// Both sides reach only the `pivot`. It reboots after an answer with this `chance` in percent.
    Bridge {
        pivot: NodeId,
        chance: u64,
        reboots_left: u8,
    },
    Siege,
    /// A comeback waits for a leader.
    Comeback,
    /// The `leader` is cut off with its `company`, until another has a new entry.
    Deposing {
        leader: NodeId,
        company: NodeSet,
        until_us: u64,
    },
    /// The `leader` of before stands whenever it has caught up, but not before `next_us`.
    Returning {
        leader: NodeId,
        company: NodeSet,
        next_us: u64,
        until_us: u64,
    },
    /// The `leader` leads again, and has no entry of its new term yet.
    Returned {
        leader: NodeId,
        company: NodeSet,
        until_us: u64,
    },
    /// A comeback's last partition lasts.
    Alone {
        until_us: u64,
    },
}

impl Challenge {
    /// Returns the weights of no plot, a bridge, a siege and a comeback.
    const fn plot_weights(self) -> [u64; 4] {
        match self {
            Self::Blank | Self::Echo | Self::ExactlyOnce | Self::CausalOrder => [1, 0, 0, 0],
            Self::Broadcast => [19, 0, 1, 0],
            Self::Register => [6, 1, 1, 0],
            Self::Election => [8, 2, 1, 1],
            Self::Decision => [4, 6, 1, 0],
            Self::RaftStore => [8, 1, 1, 3],
        }
    }
}

/// Tells whether a leader has an entry of its own term, or shows no log.
fn has_own_entry(leader: &Shown) -> bool {
    !leader.has_log || leader.log.last().map(|entry| entry.term) == leader.term
}

impl Faults<'_> {
    /// Draws the plot of a period, and makes its first faults.
    pub(super) fn begin_plot(&mut self, run: &LabRun) {
        self.plot = match self.nemesis.rng.weighted(&self.challenge.plot_weights()) {
            Some(1) => {
                let pivot = self.any_server();
                let others = NodeSet::first(self.servers).without(pivot);
                let side = self.some_of(others, others.len() / 2);
                self.split(run, side, others.minus(side));
                // A proposal of its own would cancel those of the sides.
                if self.challenge == Challenge::Decision && self.happens(75) {
                    let clients =
                        NodeSet::first(self.nemesis.nodes()).minus(NodeSet::first(self.servers));
                    self.split(run, NodeSet::EMPTY.with(pivot), clients);
                }
                let chance = self.nemesis.rng.pick(&[30, 90]);
                let reboots_left = if self.has_restarts() { MAX_REBOOTS } else { 0 };
                Plot::Bridge { pivot, chance, reboots_left }
            }
            Some(2) => {
                let victim = self.victim(run);
                self.cut_off(run, NodeSet::EMPTY.with(victim));
                Plot::Siege
            }
            Some(3) => Plot::Comeback,
            _ => Plot::None,
        };
    }

    /// Continues the plot, if the code of `node` has run in `step`.
    pub(super) fn follow_plot(&mut self, run: &mut LabRun, node: NodeId, step: u64) {
        let Some(server) = server(run, node).filter(|it| it.activity.step == step) else { return };
        let (shown, activity) = (server.shown.clone(), server.activity.clone());
        let (now_us, leads) = (run.world.now_us(), shown.role == Some(State::Leader));
        let until_us = now_us + STAGE_US * self.slowness;
        match self.plot {
            Plot::Bridge { pivot, chance, reboots_left: left @ 1.. } if node == pivot => {
                let Trigger::Message(Some(from), _) = activity.trigger else { return };
                let has_answered = activity.sent.iter().any(|(to, _)| *to == from);
                if has_answered && from.0 < self.servers && self.happens(chance) {
                    // The answer leaves once the disk has synced.
                    self.crash(run, pivot, self.nemesis.profile.config.sync_max_us + 1, MS / 10);
                    self.plot = Plot::Bridge { pivot, chance, reboots_left: left - 1 };
                }
            }
            Plot::Comeback if leads && has_own_entry(&shown) => {
                let others = NodeSet::first(self.servers).without(node);
                let company = self.some_of(others, u32::from(self.servers / 2 - 1));
                self.cut_off(run, company.with(node));
                self.hurry_clients(run, 1);
                self.plot = Plot::Deposing { leader: node, company, until_us };
            }
            Plot::Deposing { leader, company, .. }
                if leads && node != leader && has_own_entry(&shown) =>
            {
                self.act(run, Choice::HealAll);
                self.plot = Plot::Returning { leader, company, next_us: now_us, until_us };
            }
            Plot::Returning { leader, company, next_us, until_us }
                if node == leader && now_us >= next_us && self.has_caught_up(run, &shown) =>
            {
                self.fire(run, leader, self.election_timer, 1);
                self.plot =
                    Plot::Returning { leader, company, next_us: now_us + 50 * MS, until_us };
            }
            Plot::Returning { leader, company, .. }
                if node == leader && leads && self.has_highest_term(run, &shown) =>
            {
                // Its company cannot correct what it remembers of them.
                self.split(run, NodeSet::EMPTY.with(leader), company);
                self.hurry_clients(run, 2 * self.nemesis.profile.config.network.delay_max_us);
                self.plot = Plot::Returned { leader, company, until_us };
                self.follow_return(run, &shown);
            }
            Plot::Returned { leader, .. } if node == leader && leads => {
                self.follow_return(run, &shown);
            }
            Plot::Deposing { until_us, .. }
            | Plot::Returning { until_us, .. }
            | Plot::Returned { until_us, .. }
            | Plot::Alone { until_us }
                if now_us >= until_us =>
            {
                self.act(run, Choice::HealAll);
                self.plot = Plot::None;
            }
            _ => {}
        }
    }

    /// Leaves a leader that has returned with too few servers, once it has a new entry.
    fn follow_return(&mut self, run: &LabRun, shown: &Shown) {
        let Plot::Returned { leader, company, .. } = self.plot else { return };
        if has_own_entry(shown) {
            let others = NodeSet::first(self.servers).minus(company).without(leader);
            let few = self.some_of(others, company.len());
            self.cut_off(run, few.with(leader));
            self.plot = Plot::Alone { until_us: run.world.now_us() + 200 * MS * self.slowness };
        }
    }

    fn all_shown<'r>(&self, run: &'r LabRun) -> impl Iterator<Item = &'r Shown> + use<'r> {
        self.all_servers().filter_map(|node| Some(&server(run, node)?.shown))
    }

    fn has_highest_term(&self, run: &LabRun, shown: &Shown) -> bool {
        self.all_shown(run).all(|other| other.term <= shown.term)
    }

    /// Tells whether a server follows in the highest term, and has an entry of that term.
    fn has_caught_up(&self, run: &LabRun, shown: &Shown) -> bool {
        let follows = shown.role == Some(State::Follower);
        follows && self.has_highest_term(run, shown) && has_own_entry(shown)
    }

    /// Draws `count` of these servers.
    pub(super) fn some_of(&mut self, servers: NodeSet, count: u32) -> NodeSet {
        (0..count).fold(NodeSet::EMPTY, |drawn, _| {
            drawn.with(self.nemesis.rng.pick(&Vec::from_iter(servers.minus(drawn).iter())))
        })
    }

    /// Cuts the links between two groups, unless one is empty. A reply that has just been released
    /// arrives first.
    fn split(&mut self, run: &LabRun, one: NodeSet, other: NodeSet) {
        if !one.is_empty() && !other.is_empty() {
            let groups = [one, other].map(|group| group.iter().collect());
            self.nemesis.later(run, 2, Choice::Partition(groups.into()));
        }
    }

    /// Cuts a group off from the other servers. The clients still reach it.
    fn cut_off(&mut self, run: &LabRun, group: NodeSet) {
        self.split(run, group, NodeSet::first(self.servers).minus(group));
    }
}
