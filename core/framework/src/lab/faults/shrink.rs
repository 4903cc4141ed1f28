//! Shrinking: removes from a failing run everything that its violation does not need.
//!
//! Delta debugging (Zeller and Hildebrandt, TSE 2002) shrinks the choices: it removes halves, then
//! quarters, down to single choices, until none can be removed. The configuration is then
//! simplified one change at a time: no loss, fewer servers, a feature off. Each attempt is a cheap
//! replay, and is kept only if *the same check* still fails: a run that fails another check would
//! show a different problem.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::Probability;
use lockstep_kernel::time::{MILLISECOND_US, Moment};

use super::nemesis::Run;
use super::trial::{Trial, Violation};
use crate::check::Check;
use crate::lab::renaming::renamed;
use crate::lab::{Choice, LabConfig, Names};
use crate::raft::setting::{Setting, SettingValues};

/// The step budget for all replays that shrink one run. It amounts to a few seconds.
const MAX_STEPS: u64 = 5_000_000;

/// Shrinks a failing run. The result fails the same check, and ends at the violation.
#[must_use]
pub fn shrink(trial: Trial, violation: Violation) -> Trial {
    shrink_for(trial, Sought::Failure(violation.check), violation.moment)
}

/// Shrinks a failing run like [`shrink`], and keeps only runs for which `is_alike` holds at the
/// violation.
pub fn shrink_alike(
    trial: Trial,
    violation: Violation,
    is_alike: impl Fn(&Run) -> bool + 'static,
) -> Trial {
    shrink_for(trial, Sought::Alike(violation.check, Box::new(is_alike)), violation.moment)
}

/// Shrinks a run with a [disagreement](super::RandomRun::disagreement), and ends it there.
#[must_use]
pub fn shrink_disagreement(trial: Trial, disagreement: Violation) -> Trial {
    shrink_for(trial, Sought::Disagreement, disagreement.moment)
}

/// The outcome that a shrunk run must keep.
enum Sought {
    /// The failure of this check.
    Failure(Check),
    /// The failure of this check, in a run of which this holds.
    Alike(Check, Box<dyn Fn(&Run) -> bool>),
    /// A disagreement of honest servers, even if its check is void.
    Disagreement,
}

fn shrink_for(trial: Trial, sought: Sought, moment: Moment) -> Trial {
    let mut shrinker = Shrinker { best: trial, sought, left: MAX_STEPS };
    shrinker.end_at(moment);
    loop {
        let before = shrinker.best.clone();
        shrinker.shrink_choices();
        shrinker.shrink_lies();
        shrinker.shrink_cluster();
        shrinker.round_moments();
        if shrinker.best == before || shrinker.left == 0 {
            return shrinker.best;
        }
    }
}

/// A run that is being shrunk.
pub struct Shrinker {
    best: Trial,
    sought: Sought,
    /// The remaining step budget for replays.
    left: u64,
}

impl Shrinker {
    /// Keeps an attempt if it still fails the same check.
    fn keep_if_failing(&mut self, attempt: Trial) -> bool {
        if self.left == 0 || attempt == self.best || attempt.config.check().is_err() {
            return false;
        }
        let (moment, steps) = match &self.sought {
            Sought::Failure(check) => attempt.replay(*check, self.left),
            Sought::Alike(check, is_alike) => attempt.replay_alike(*check, self.left, is_alike),
            Sought::Disagreement => attempt.replay_disagreement(self.left),
        };
        self.left = self.left.saturating_sub(steps + 1);
        match moment {
            Some(moment) => {
                self.best = attempt;
                self.end_at(moment);
                true
            }
            None => false,
        }
    }

    /// Ends the run at the violation, because later choices cannot have caused it.
    fn end_at(&mut self, moment: Moment) {
        self.best.end = moment;
        self.best.choices.retain(|(at, _)| *at < moment);
    }

    fn shrink_choices(&mut self) {
        let mut length = self.best.choices.len().div_ceil(2);
        while length > 0 {
            let mut shrunk = false;
            // Start from the end: late choices are the most likely to be unnecessary.
            let mut end = self.best.choices.len();
            while end > 0 && self.left > 0 {
                let start = end.saturating_sub(length);
                let mut attempt = self.best.clone();
                attempt.choices.drain(start..end);
                shrunk |= self.keep_if_failing(attempt);
                end = start.min(self.best.choices.len());
            }
            // Repeat the pass over single choices until it removes none.
            length = if length == 1 && shrunk { 1 } else { length / 2 };
        }
    }

    /// Takes single peers out of the lies. A lie that names a node also keeps it in the cluster.
    fn shrink_lies(&mut self) {
        for index in (0..self.best.choices.len()).rev() {
            for (peer, _) in self.best.config.names().nodes() {
                for side in 0..2 {
                    let Some((_, choice)) = self.best.choices.get(index) else { break };
                    let Some(choice) = without_peer(choice, side, peer) else { continue };
                    let mut attempt = self.best.clone();
                    attempt.choices[index].1 = choice;
                    self.keep_if_failing(attempt);
                }
            }
        }
    }

    fn shrink_cluster(&mut self) {
        let lab = self.best.config.lab();
        if lab.has_raft() {
            while self.best.config.clients > 1 && self.try_size(0, 1) {}
            while self.best.config.servers > 1 && self.try_size(1, 0) {}
        }
        for change in PLAINER {
            self.try_with(change);
        }
        lab.fault_model().shrink(self);
        if lab.has_raft() {
            for setting in Setting::ALL {
                let default = SettingValues::default().get(setting);
                self.try_with(|config| config.features.set(setting, default));
            }
        }
    }

    /// Returns the configuration of the best run so far.
    pub const fn config(&self) -> &LabConfig {
        &self.best.config
    }

    /// Tries a changed configuration, dropping the choices that refer to anything it removes.
    /// Returns `true` if the same check still fails.
    pub fn try_with(&mut self, change: impl FnOnce(&mut LabConfig)) -> bool {
        let mut attempt = self.best.clone();
        let from = attempt.config.names();
        change(&mut attempt.config);
        let to = attempt.config.names();
        let kept = attempt.choices.into_iter();
        let kept = kept.filter_map(|(at, choice)| Some((at, renamed(&choice, from, to)?)));
        attempt.choices = kept.filter(|(_, choice)| attempt.config.allows(choice)).collect();
        self.keep_if_failing(attempt)
    }

    /// Tries removing this many servers and clients, along with the choices that refer to them.
    fn try_size(&mut self, servers: u8, clients: u8) -> bool {
        let mut attempt = self.best.clone();
        // Remove the same number of servers from each cluster.
        let servers = servers * attempt.config.groups();
        let from = attempt.config.names();
        if from.servers <= servers && servers > 0 {
            return false;
        }
        let to = Names { servers: from.servers - servers, clients: from.clients - clients, ..from };
        attempt.config.servers = to.servers;
        attempt.config.clients = to.clients;
        attempt.config.voters = attempt.config.voters.min(to.servers);
        attempt.config.lab().fault_model().fit(&mut attempt.config);
        let kept = attempt.choices.into_iter();
        attempt.choices =
            kept.filter_map(|(at, choice)| Some((at, renamed(&choice, from, to)?))).collect();
        attempt.choices.retain(|(_, choice)| attempt.config.allows(choice));
        self.keep_if_failing(attempt)
    }

    /// Rounds the times of choices to whole milliseconds, which read better and make a shorter
    /// link.
    fn round_moments(&mut self) {
        for place in 0..self.best.choices.len() {
            let Some((at, _)) = self.best.choices.get(place) else { return };
            let floor = at.time_us / MILLISECOND_US * MILLISECOND_US;
            if *at == Moment::before(floor) {
                continue;
            }
            for rounded in [floor, floor + MILLISECOND_US, at.time_us].map(Moment::before) {
                let mut attempt = self.best.clone();
                attempt.choices[place].0 = rounded;
                let ascends = attempt.choices.is_sorted_by(|(one, _), (other, _)| one < other);
                if ascends && self.keep_if_failing(attempt) {
                    break;
                }
            }
        }
    }
}

/// Returns a lie without `peer` on one side, or among its targets. Returns `None` for any other
/// choice, and if the list would become empty.
fn without_peer(choice: &Choice, side: usize, peer: NodeId) -> Option<Choice> {
    let mut choice = choice.clone();
    let peers = match &mut choice {
        Choice::Twin { sides, .. } => &mut sides[side],
        Choice::Tamper { towards, .. } if side == 0 => towards,
        _ => return None,
    };
    peers.retain(|other| *other != peer);
    (!peers.is_empty()).then_some(choice)
}

/// The simplifications of a configuration, tried one at a time.
const PLAINER: [fn(&mut LabConfig); 10] = [
    |config| config.network.loss = Probability::NEVER,
    |config| config.network.duplicate = Probability::NEVER,
    |config| config.network.reorder = Probability::NEVER,
    |config| config.network = LabConfig::default_of(config.lab()).network,
    |config| {
        let default = LabConfig::default();
        (config.sync_min_us, config.sync_max_us) = (default.sync_min_us, default.sync_max_us);
    },
    |config| config.load_us = None,
    |config| config.max_entries = LabConfig::default().max_entries,
    |config| config.voters = 0,
    |config| config.retry_us = LabConfig::default().retry_us,
    |config| config.request_timeout_us = LabConfig::default().request_timeout_us,
];
