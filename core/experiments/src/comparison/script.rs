//! Scripts: timed faults that mean the same in every protocol.

use std::fmt;
use std::ops::Range;

use lockstep_framework::format::{Constraint, ErrorKind, InputError, Unit};
use lockstep_framework::lab::{Names, NodeName};
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::{MILLISECOND_US, SECOND_US, Window};
use lockstep_scenario::{ENGINE_VERSION, LONGEST_CAPTION, LONGEST_TITLE, Wording};
use serde::{Deserialize, Serialize};

use super::{CONDITIONS, CONTENDERS, VerdictKind};

/// The bounds of the number of machines.
pub const MACHINES: Bounds = Bounds::new(3, 7);
/// The bounds of a script's duration.
pub const DURATION_US: Bounds = Bounds::new(SECOND_US, 60 * SECOND_US);
/// The bounds of the delay that a slow link or server adds.
pub const SLOWDOWN_US: Bounds = Bounds::new(MILLISECOND_US, 2 * SECOND_US);
/// The most faults of a script.
pub const MAX_FAULTS: usize = 40;
/// The most captions of a script.
pub const MAX_CAPTIONS: usize = 20;

/// The faults to which every protocol is exposed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Script {
    /// The question that the comparison answers. It may be empty.
    pub question: Wording,
    /// The number of servers.
    pub machines: u8,
    /// The length of each run.
    pub duration_us: u64,
    /// The seed of each run.
    pub seed: u64,
    /// The engine version whose rules the runs follow.
    pub engine: u32,
    /// The faults with their times in microseconds, in order. All lie before the end.
    pub faults: Vec<(u64, Fault)>,
    /// The captions, in order of time.
    pub captions: Vec<Caption>,
}

/// A node, or a role that each run resolves when the fault happens. Links store the variant's
/// index: **variants are never reordered, new ones come at the end.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Target {
    /// The server that leads, or that led last. In a restart, a resume or the end of a lie, it is
    /// the server that led when the fault hit it.
    Leader,
    /// The last running server that does not lead, preferably one that no fault affects. In a
    /// restart, a resume or the end of a lie, it is a server that did not lead when it was hit.
    Follower,
    /// A server, counted from 1.
    Server(u8),
    /// A client, counted from 1. Only links and partitions can name one.
    Client(u8),
    /// Every affected server. Only a restart, a resume and the end of a lie can name it.
    All,
}

/// A fault, or its end. Links store the variant's index: **variants are never reordered, new ones
/// come at the end.**
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Fault {
    /// A server crashes. Its disk survives.
    Crash(Target),
    /// A crashed server restarts.
    Restart(Target),
    /// A server pauses.
    Pause(Target),
    /// A paused server resumes.
    Resume(Target),
    /// The link between two nodes is cut in both directions.
    Cut([Target; 2]),
    /// The network splits into groups, in place of earlier cuts. The servers that are not named
    /// form one more group. A client that is not named stays with the most servers.
    Partition(Vec<Vec<Target>>),
    /// All cuts, partitions and slowdowns end.
    Heal,
    /// Every message to or from a server takes longer, by this many microseconds. This replaces
    /// only the server's own earlier slowdown, and adds to the others.
    SlowServer(Target, u64),
    /// Every message between two nodes takes longer, by this many microseconds.
    SlowLink([Target; 2], u64),
    /// A server splits into twins. Each talks to half of the other servers and to one client.
    Lie(Target),
    /// A liar loses its second copy. Its log still does not count as an honest server's.
    StopLying(Target),
}

/// A sentence about the comparison at some time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    /// The time. A caption at the very end of a phase is about that phase.
    pub at_us: u64,
    /// The sentence.
    pub text: Wording,
    /// The facts about that phase which make the sentence true.
    pub expect: Vec<Expectation>,
}

/// The facts that a caption states about one protocol. Links store it: **its fields never change.**
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Expectation {
    /// The protocol's index in [`CONTENDERS`].
    pub contender: usize,
    /// The phase's verdict.
    pub verdict: Option<VerdictKind>,
    /// The median number of messages per write.
    pub messages: Option<u64>,
    /// The median number of message delays per write.
    pub delays: Option<u64>,
}

impl Default for Script {
    fn default() -> Self {
        Self {
            question: Wording::default(),
            machines: 5,
            duration_us: 8 * SECOND_US,
            seed: 1,
            engine: ENGINE_VERSION,
            faults: Vec::new(),
            captions: Vec::new(),
        }
    }
}

impl Script {
    /// Returns the names of the nodes, which are the same in every run.
    #[must_use]
    pub fn names(&self) -> Names {
        Names { servers: self.machines, clients: CONDITIONS.clients, ..Names::default() }
    }

    /// Divides the duration at the times of the faults. Returns each phase with the indexes of the
    /// faults that begin it.
    #[must_use]
    pub fn phases(&self) -> Vec<(Window, Range<usize>)> {
        let mut times: Vec<u64> = self.faults.iter().map(|(at_us, _)| *at_us).collect();
        times.insert(0, 0);
        times.push(self.duration_us);
        times.dedup();
        let before = |time_us| self.faults.partition_point(|(at_us, _)| *at_us < time_us);
        let phase =
            |ends: &[u64]| (Window::new(ends[0], ends[1]), before(ends[0])..before(ends[1]));
        times.windows(2).map(phase).collect()
    }

    /// Returns the index of the phase that lasts up to `time_us` or beyond it.
    #[must_use]
    pub fn phase_at(&self, time_us: u64) -> usize {
        let phases = self.phases();
        let index = phases.partition_point(|(window, _)| window.to_us < time_us);
        index.min(phases.len().saturating_sub(1))
    }

    /// Checks the script's bounds, names and order.
    ///
    /// # Errors
    /// The first thing that is wrong, with its place in a file.
    pub fn check(&self) -> Result<(), InputError> {
        if !MACHINES.contains(self.machines.into()) {
            let must = Constraint::LieBetween(MACHINES.low, MACHINES.high);
            return Err(InputError::new("machines", ErrorKind::OutOfBounds(must)));
        }
        check_time("duration", self.duration_us, DURATION_US)?;
        if self.engine == 0 {
            let must = Constraint::LieBetween(1, ENGINE_VERSION.into());
            return Err(InputError::new("engine", ErrorKind::OutOfBounds(must)));
        }
        self.question.check("question", LONGEST_TITLE)?;
        let times = self.faults.iter().map(|(at_us, _)| *at_us);
        check_times(
            "faults",
            times,
            (MAX_FAULTS, Unit::Faults),
            self.duration_us - MILLISECOND_US,
        )?;
        for (index, (_, fault)) in self.faults.iter().enumerate() {
            self.check_fault(&format!("faults[{index}]"), fault)?;
        }
        let times = self.captions.iter().map(|caption| caption.at_us);
        check_times("captions", times, (MAX_CAPTIONS, Unit::Captions), self.duration_us)?;
        for (index, Caption { text, expect, .. }) in self.captions.iter().enumerate() {
            let place = format!("captions[{index}]");
            text.check(&place, LONGEST_CAPTION)?;
            if expect.iter().any(|expected| expected.contender >= CONTENDERS.len()) {
                return Err(InputError::new(place, ErrorKind::Newer));
            }
            if !expect.is_sorted_by(|one, other| one.contender < other.contender) {
                return Err(InputError::new(format!("{place}.expect"), ErrorKind::Repeated));
            }
        }
        Ok(())
    }

    fn check_fault(&self, path: &str, fault: &Fault) -> Result<(), InputError> {
        if let Fault::SlowServer(_, by_us) | Fault::SlowLink(_, by_us) = fault {
            check_time(&format!("{path}.by"), *by_us, SLOWDOWN_US)?;
        }
        let problem = |wrong| InputError::new(format!("{path}.{}", fault.verb()), wrong);
        let (targets, allowed) = (fault.targets(), fault.allowed_targets(self.machines));
        for (index, target) in targets.iter().enumerate() {
            if !allowed.contains(target) {
                let names = allowed.iter().map(Target::to_string).collect();
                return Err(problem(ErrorKind::NoSuchName(target.to_string())).instead(names));
            }
            // Each "follower" stands for another server.
            if *target != Target::Follower && targets[..index].contains(target) {
                return Err(problem(ErrorKind::Repeated));
            }
        }
        let Fault::Partition(groups) = fault else { return Ok(()) };
        if groups.is_empty() || groups.iter().any(Vec::is_empty) {
            return Err(problem(ErrorKind::OutOfBounds(Constraint::HaveNoEmptyGroup)));
        }
        let servers = targets.iter().filter(|target| !matches!(target, Target::Client(_)));
        if servers.count() > self.machines.into() {
            return Err(problem(ErrorKind::OutOfBounds(Constraint::NameServers)));
        }
        Ok(())
    }
}

fn check_time(place: &str, time_us: u64, bounds: Bounds) -> Result<(), InputError> {
    let wrong = ErrorKind::OutOfBounds(Constraint::LastBetween(bounds.low, bounds.high));
    if bounds.contains(time_us) { Ok(()) } else { Err(InputError::new(place, wrong)) }
}

/// Checks that a list is not too long, and that its times ascend up to `last_us`.
fn check_times(
    list: &str,
    times: impl ExactSizeIterator<Item = u64>,
    (max, unit): (usize, Unit),
    last_us: u64,
) -> Result<(), InputError> {
    if times.len() > max {
        return Err(InputError::new(list, ErrorKind::TooLong(max as u64, unit)));
    }
    let mut previous_us = 0;
    for (index, time_us) in times.enumerate() {
        let place = format!("{list}[{index}].at");
        check_time(&place, time_us, Bounds::new(0, last_us))?;
        if time_us < std::mem::replace(&mut previous_us, time_us) {
            return Err(InputError::new(place, ErrorKind::OutOfOrder));
        }
    }
    Ok(())
}

impl Fault {
    /// Returns the fault's field name in a file.
    #[must_use]
    pub const fn verb(&self) -> &'static str {
        match self {
            Self::Crash(_) => "crash",
            Self::Restart(_) => "restart",
            Self::Pause(_) => "pause",
            Self::Resume(_) => "resume",
            Self::Cut(_) => "cut",
            Self::Partition(_) => "partition",
            Self::Heal => "heal",
            Self::SlowServer(..) | Self::SlowLink(..) => "slow",
            Self::Lie(_) => "lie",
            Self::StopLying(_) => "stop_lying",
        }
    }

    /// Lists the targets that the fault names.
    #[must_use]
    pub fn targets(&self) -> Vec<Target> {
        match self {
            Self::Crash(target)
            | Self::Restart(target)
            | Self::Pause(target)
            | Self::Resume(target)
            | Self::SlowServer(target, _)
            | Self::Lie(target)
            | Self::StopLying(target) => vec![*target],
            Self::Cut(ends) | Self::SlowLink(ends, _) => ends.to_vec(),
            Self::Partition(groups) => groups.concat(),
            Self::Heal => Vec::new(),
        }
    }

    /// Lists the targets that a fault of this kind may name.
    #[must_use]
    pub fn allowed_targets(&self, machines: u8) -> Vec<Target> {
        let mut targets = vec![Target::Leader, Target::Follower];
        targets.extend((1..=machines).map(Target::Server));
        match self {
            Self::Restart(_) | Self::Resume(_) | Self::StopLying(_) => targets.push(Target::All),
            Self::Cut(_) | Self::Partition(_) | Self::SlowLink(..) => {
                targets.extend((1..=CONDITIONS.clients).map(Target::Client));
            }
            Self::Heal => targets.clear(),
            Self::Crash(_) | Self::Pause(_) | Self::SlowServer(..) | Self::Lie(_) => {}
        }
        targets
    }
}

impl Target {
    /// Returns the node, if the target names one and not a role.
    #[must_use]
    pub fn node(self, names: Names) -> Option<NodeId> {
        match self {
            Self::Server(number) => names.id(NodeName::Server(number)),
            Self::Client(number) => names.id(NodeName::Client(number)),
            Self::Leader | Self::Follower | Self::All => None,
        }
    }
}

/// Writes the target as a file names it.
impl fmt::Display for Target {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Leader => formatter.write_str("leader"),
            Self::Follower => formatter.write_str("follower"),
            Self::Server(number) => NodeName::Server(number).fmt(formatter),
            Self::Client(number) => NodeName::Client(number).fmt(formatter),
            Self::All => formatter.write_str("all"),
        }
    }
}
