//! Biases a fault profile towards exposing one of Raft's planted bugs.
//!
//! Uniformly random faults could take days to expose a bug that needs a crash in the right
//! millisecond, in a cluster with the right feature enabled. A bug's bias enables the features that
//! its rule belongs to and makes the relevant faults frequent; the rest of the profile stays as
//! drawn. A bias is not a script: the time and target of each fault remain random.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::time::MILLISECOND_US;

use super::fault::Fault;
use super::profile::{FaultProfile, USUAL_STEPS};
use super::rng::Rng;
use crate::raft::bug::Bug;
use crate::raft::setting::{Reads, Setting};

/// The number of consecutive seeds within which any planted bug is detected, from any first seed.
/// Most bugs take fewer than 20. The three that need a leader's whole tenure take about 500 on
/// average, so one search of this length in a hundred million finds nothing.
pub const MAX_SEEDS: u64 = 10_000;

/// Biases `profile` towards exposing `bug`.
pub(crate) fn lean(bug: Bug, profile: &mut FaultProfile, rng: &mut Rng) {
    match bug {
        Bug::VoteTwice | Bug::VoteNotPersisted | Bug::VoteForStaleLog | Bug::VoteDespiteLeader => {
            lean_to_elections(bug, profile, rng);
        }
        Bug::LeaderDropsEntries
        | Bug::NoConsistencyCheck
        | Bug::CommitUnmatched
        | Bug::CommitOldTerm
        | Bug::AnswerBeforeSync
        | Bug::TruncateAlways
        | Bug::CommitGoesBack => lean_to_logs(bug, profile, rng),
        Bug::CountWhenSent => profile.favour(&[Fault::CrashLeader, Fault::Isolate]),
        Bug::HeartbeatsIgnored | Bug::CommitNeedsEntries => {
            // Turn the background load off, so that only heartbeats are sent for a while.
            let features = &mut profile.config.features;
            (features.check_quorum, features.pre_vote) = (false, false);
            profile.config.load_us = None;
            profile.keep(Setting::CheckQuorum);
            profile.keep(Setting::PreVote);
            profile.only(&[Fault::Operate, Fault::CrashLeader]);
            profile.settle();
        }
        Bug::PreVoteRaisesTerm | Bug::OneFollowerEnough => {
            let features = &mut profile.config.features;
            (features.pre_vote, features.check_quorum) = (true, true);
            profile.favour(&[Fault::Isolate, Fault::Partition]);
        }
        Bug::TransferNeverEnds => profile.favour(&[Fault::SlowTransfer, Fault::Crash]),
        Bug::NewcomerVotesAtOnce => {
            profile.config.features.catch_up = true;
            profile.favour(&[Fault::Reconfigure, Fault::Crash]);
        }
        Bug::WaitsForAll => {
            profile.aim.loses_one = true;
            profile.settle();
        }
        Bug::NoStepDown | Bug::SilentToOldLeader => {
            profile.favour(&[Fault::Isolate, Fault::Campaign, Fault::Partition]);
        }
        Bug::ReadWithoutQuorum
        | Bug::ReadBeforeCommit
        | Bug::LeaseAfterTransfer
        | Bug::OneReadWaits => {
            lean_to_reads(bug, profile, rng);
        }
        Bug::ChangeBeforeCommit
        | Bug::TwoChangesAtOnce
        | Bug::CountNewMajorityOnly
        | Bug::CountLearners
        | Bug::JointNotLeft => lean_to_changes(bug, profile, rng),
        Bug::SnapshotForgetsSessions | Bug::SnapshotForgetsMembers | Bug::SnapshotDropsLog => {
            lean_to_snapshots(bug, profile, rng);
        }
        Bug::OneHeartbeatPerTimeout | Bug::SamplesKept | Bug::LateReplyMistimed => {
            lean_to_tuning(bug, profile);
        }
    }
}

/// Biases `profile` towards leaders that stay long enough to tune timeouts.
fn lean_to_tuning(bug: Bug, profile: &mut FaultProfile) {
    let features = &mut profile.config.features;
    features.tuned_timeouts = true;
    if features.reads == Reads::Lease {
        features.reads = Reads::ReadIndex;
    }
    profile.gap = profile.gap.max(100);
    if bug == Bug::SamplesKept {
        // A server must lead twice without a crash in between.
        profile.only(&[Fault::Transfer, Fault::Campaign, Fault::Isolate]);
    }
}

fn lean_to_elections(bug: Bug, profile: &mut FaultProfile, rng: &mut Rng) {
    match bug {
        Bug::VoteNotPersisted => {
            profile.favour(&[Fault::Campaign, Fault::PowerFailure, Fault::Crash]);
            profile.be_quick(rng);
        }
        Bug::VoteDespiteLeader => {
            profile.config.features.check_quorum = true;
            profile.config.features.pre_vote = rng.once_in(4);
            profile.keep(Setting::CheckQuorum);
            profile.favour(&[Fault::Campaign, Fault::Cut]);
        }
        _ => profile.favour(&[Fault::Campaign, Fault::Cut]),
    }
}

fn lean_to_logs(bug: Bug, profile: &mut FaultProfile, rng: &mut Rng) {
    match bug {
        Bug::CommitUnmatched => profile.favour(&[Fault::Isolate, Fault::Campaign]),
        Bug::CommitOldTerm => {
            // Figure 8: short-lived leaders that each append an entry and barely replicate it.
            profile.resize_cluster(rng.pick(&[3, 5, 5]));
            let config = &mut profile.config;
            config.features.blank_entry = false;
            config.features.pipeline = 1;
            config.voters = 0;
            config.clients = 3;
            config.max_entries = 1;
            config.load_us = Some(rng.scale(1, 4) * MILLISECOND_US);
            config.request_timeout_us = rng.scale(16, 64) * MILLISECOND_US;
            profile.keep(Setting::BlankEntry);
            profile.only(&[Fault::CrashLeader, Fault::Campaign, Fault::Isolate, Fault::Ring]);
            profile.gap = rng.scale(4, 64);
            profile.be_quick(rng);
        }
        Bug::AnswerBeforeSync => {
            profile.config.sync_max_us = rng.between(10, 60) * MILLISECOND_US;
            profile.favour(&[Fault::CrashUnsynced, Fault::PowerFailure, Fault::CrashLeader]);
            profile.be_quick(rng);
        }
        Bug::TruncateAlways | Bug::CommitGoesBack => {
            profile.favour(&[Fault::Delay, Fault::Deliver, Fault::CrashLeader]);
            profile.config.network.reorder = rng.probability(500);
        }
        _ => profile.favour(&[Fault::CrashLeader, Fault::Isolate]),
    }
}

fn lean_to_reads(bug: Bug, profile: &mut FaultProfile, rng: &mut Rng) {
    let config = &mut profile.config;
    config.clients = rng.small(2, 3);
    config.load_us = Some(rng.scale(1, 8) * MILLISECOND_US);
    let reads = match bug {
        Bug::LeaseAfterTransfer => Reads::Lease,
        _ => Reads::ReadIndex,
    };
    config.features.reads = reads;
    match bug {
        Bug::LeaseAfterTransfer => {
            // `TimeoutNow` must arrive late, and the old leader must not hear of the election.
            config.features.check_quorum = true;
            config.features.blank_entry = true;
            config.heartbeat_us = config.election_min_us / 3;
            config.load_us = Some(rng.scale(8, 64) * MILLISECOND_US);
            config.voters = 0;
            profile.keep(Setting::CheckQuorum);
            profile.only(&[Fault::SlowTransfer, Fault::Isolate]);
            profile.gap = rng.scale(64, 512);
            let election_us = profile.config.election_max_us;
            profile.lasts_us = Bounds::new(election_us / 4, election_us);
        }
        Bug::ReadWithoutQuorum => {
            config.features.check_quorum = rng.once_in(4);
            profile.favour(&[Fault::Isolate, Fault::Partition]);
        }
        Bug::OneReadWaits => {
            profile.favour(&[Fault::CrashLeader]);
            profile.settle();
        }
        _ => profile.favour(&[Fault::CrashLeader, Fault::Campaign, Fault::Transfer]),
    }
    profile.keep(Setting::Reads);
}

/// Biases `profile` towards repeated membership changes under short-lived leaders.
fn lean_to_changes(bug: Bug, profile: &mut FaultProfile, rng: &mut Rng) {
    let features = &mut profile.config.features;
    features.catch_up = rng.once_in(4);
    let joint = matches!(bug, Bug::CountNewMajorityOnly | Bug::JointNotLeft);
    features.joint_consensus = joint || rng.once_in(3);
    profile.resize_cluster(rng.small(3, 6));
    profile.config.voters = rng.small(2, profile.config.servers);
    profile.keep(Setting::JointConsensus);
    let faults = [Fault::Reconfigure, Fault::Isolate, Fault::Partition, Fault::Campaign];
    if bug == Bug::ChangeBeforeCommit {
        // Leaders start a change that stalls, with few client requests to help them commit.
        let features = &mut profile.config.features;
        (features.blank_entry, features.joint_consensus) = (false, false);
        profile.config.voters = rng.small(4, 5).min(profile.config.servers);
        profile.config.load_us = Some(rng.scale(64, 512) * MILLISECOND_US);
        profile.keep(Setting::BlankEntry);
        profile.only(&[Fault::SplitChange, Fault::Campaign]);
        profile.gap = rng.scale(4, 64);
    } else {
        if bug == Bug::JointNotLeft {
            profile.settle();
        }
        profile.favour(&faults);
    }
}

fn lean_to_snapshots(bug: Bug, profile: &mut FaultProfile, rng: &mut Rng) {
    profile.config.features.snapshot_every = rng.scale(1, 8);
    profile.keep(Setting::SnapshotEvery);
    match bug {
        Bug::SnapshotForgetsSessions => {
            profile.config.features.sessions = true;
            profile.config.features.retries = true;
            profile.config.network.duplicate = rng.probability(500);
            profile.config.network.reorder = rng.probability(500);
            profile.favour(&[Fault::Operate, Fault::CrashLeader, Fault::Duplicate, Fault::Delay]);
        }
        Bug::SnapshotForgetsMembers => {
            profile.config.features.catch_up = rng.once_in(4);
            profile.keep(Setting::JointConsensus);
            profile.favour(&[Fault::Reconfigure, Fault::Crash, Fault::Isolate, Fault::Campaign]);
        }
        _ => {
            profile.config.network.reorder = rng.probability(500);
            profile.favour(&[Fault::Pause, Fault::Delay, Fault::Clog, Fault::CrashLeader]);
        }
    }
}

impl FaultProfile {
    /// Gives the run a single cluster of `servers`.
    fn resize_cluster(&mut self, servers: u8) {
        self.config.servers = servers;
        self.config.lab().fault_model().join_clusters(&mut self.config);
    }

    /// Shortens faults, so that a crashed node restarts while its earlier promises still matter.
    fn be_quick(&mut self, rng: &mut Rng) {
        let election_us = self.config.election_min_us;
        self.lasts_us = Bounds::new(election_us / 64, rng.scale(election_us / 4, election_us * 2));
    }

    /// Ends the faults early and adds a fault-free period, for bugs that show only then.
    pub fn settle(&mut self) {
        self.fault_free = true;
        self.steps = self.steps.min(USUAL_STEPS / 4);
    }

    /// Disables every kind of fault except `faults`.
    pub fn only(&mut self, faults: &[Fault]) {
        self.weights = [0; Fault::MAX];
        self.favour(faults);
    }

    /// Keeps a setting from changing during the run.
    fn keep(&mut self, kept: Setting) {
        self.settable.retain(|(setting, _)| *setting != kept);
    }
}
