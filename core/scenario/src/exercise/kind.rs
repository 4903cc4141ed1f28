//! The kinds of moves that an exercise can allow.
//!
//! Some choices are never moves, because they reach a goal without any insight: planting a bug,
//! reseeding, changing the whole network, and firing any timer but a server's election timer.

use lockstep_framework::lab::declared::TimerRole;
use lockstep_framework::lab::numbered::AnySetting;
use lockstep_framework::lab::{Choice, Lab, LabConfig};
use lockstep_framework::raft::participant::Timer;
use lockstep_kernel::place::PlaceAction;
use lockstep_kernel::process::TimerKind;

/// A kind of move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MoveKind {
    /// A crash of a node.
    Crash,
    /// A restart of a crashed node.
    Restart,
    /// A pause of a node.
    Pause,
    /// The end of a node's pause.
    Resume,
    /// The immediate expiry of a server's election timer.
    Timeout,
    /// A cut of one link, in one direction or both.
    Cut,
    /// The repair of one link, or of all.
    Heal,
    /// A partition of the network.
    Partition,
    /// The loss of a message in flight.
    Lose,
    /// The duplication of a message in flight.
    Duplicate,
    /// An extra delay for a message in flight.
    Delay,
    /// A new rate for a node's clock.
    Clock,
    /// The destruction of a node's disk.
    DestroyDisk,
    /// A request with this verb, such as `put`.
    Request(String),
    /// A change of this setting.
    Set(AnySetting),
    /// The split of a server into twins.
    Twin,
    /// The end of a server's lies.
    StopLying,
    /// This action on a whole place.
    AtPlace(PlaceAction),
    /// The move of a node to a place.
    Locate,
    /// A new speed for a node's disk.
    Disk,
}

const FAULTS: [(MoveKind, &str); 21] = [
    (MoveKind::Crash, "crash"),
    (MoveKind::Restart, "restart"),
    (MoveKind::Pause, "pause"),
    (MoveKind::Resume, "resume"),
    (MoveKind::Timeout, "timeout"),
    (MoveKind::Cut, "cut"),
    (MoveKind::Heal, "heal"),
    (MoveKind::Partition, "partition"),
    (MoveKind::Lose, "lose"),
    (MoveKind::Duplicate, "duplicate"),
    (MoveKind::Delay, "delay"),
    (MoveKind::Clock, "clock"),
    (MoveKind::DestroyDisk, "destroy_disk"),
    (MoveKind::Twin, "twin"),
    (MoveKind::StopLying, "stop_lying"),
    (MoveKind::AtPlace(PlaceAction::CutOff), PlaceAction::CutOff.name()),
    (MoveKind::AtPlace(PlaceAction::Reconnect), PlaceAction::Reconnect.name()),
    (MoveKind::AtPlace(PlaceAction::PowerOff), PlaceAction::PowerOff.name()),
    (MoveKind::AtPlace(PlaceAction::PowerOn), PlaceAction::PowerOn.name()),
    (MoveKind::Locate, "place"),
    (MoveKind::Disk, "disk"),
];

/// Tells whether the lab's servers have an election timer.
fn has_elections(lab: Lab) -> bool {
    lab.has_raft() || lab.manifest().is_some_and(|it| it.timers.contains(&TimerRole::Election))
}

impl MoveKind {
    /// Lists the kinds that an exercise with this configuration can allow.
    #[must_use]
    pub fn all(config: &LabConfig) -> Vec<Self> {
        let faults = FAULTS.into_iter().map(|(kind, _)| kind);
        let faults = faults.filter(|kind| match kind {
            Self::Timeout => has_elections(config.lab()),
            Self::Twin | Self::StopLying => config.lab().can_lie(),
            Self::AtPlace(_) | Self::Locate => !config.places.is_empty(),
            Self::Disk => config.lab().has_disks(),
            _ => true,
        });
        let requests = config.request_forms().into_iter().map(|it| Self::Request(it.verb.into()));
        faults.chain(requests).chain(AnySetting::of_lab(config.lab()).map(Self::Set)).collect()
    }

    /// Returns the kind of a choice, or `None` if no exercise can allow it.
    #[must_use]
    pub fn of(choice: &Choice, config: &LabConfig) -> Option<Self> {
        Some(match choice {
            Choice::Crash(_) => Self::Crash,
            Choice::Restart(_) => Self::Restart,
            Choice::Pause(_) => Self::Pause,
            Choice::Resume(_) => Self::Resume,
            Choice::Fire { node, timer }
                if *timer == Timer::Election.number()
                    && has_elections(config.lab())
                    && node.0 < config.servers =>
            {
                Self::Timeout
            }
            Choice::Cut { .. } => Self::Cut,
            Choice::Heal { .. } | Choice::HealAll => Self::Heal,
            Choice::Partition(_) => Self::Partition,
            Choice::Lose(_) => Self::Lose,
            Choice::Duplicate(_) => Self::Duplicate,
            Choice::Delay { .. } => Self::Delay,
            Choice::ClockRate { .. } => Self::Clock,
            Choice::DestroyDisk(_) => Self::DestroyDisk,
            Choice::Disk { .. } => Self::Disk,
            Choice::Twin { .. } => Self::Twin,
            Choice::StopLying(_) => Self::StopLying,
            Choice::AtPlace { action, .. } => Self::AtPlace(*action),
            Choice::Locate { .. } => Self::Locate,
            Choice::Operate { operation, .. } => {
                // A request with more than its text says, such as a repeat count, cannot be typed.
                let (verb, arguments) = operation.typed();
                let typed = lockstep_framework::lab::machine::AnyRequest::parse(
                    config.lab(),
                    &verb,
                    &arguments,
                )?;
                (typed == *operation).then_some(Self::Request(verb))?
            }
            Choice::Set { setting, .. } => Self::Set(AnySetting::numbered(*setting)?),
            _ => return None,
        })
    }

    /// Returns the name in files and links, such as `crash`, `put` or `set pre_vote`.
    #[must_use]
    pub fn name(&self) -> String {
        match self {
            Self::Request(verb) => verb.clone(),
            Self::Set(setting) => ["set ", setting.name()].concat(),
            fault => {
                let named = FAULTS.iter().find(|(kind, _)| kind == fault).map(|(_, name)| *name);
                named.unwrap_or_default().to_owned()
            }
        }
    }

    /// Returns the kind with this name. Any unknown name is taken for a request's verb.
    #[must_use]
    pub fn named(name: &str) -> Self {
        let fault = FAULTS.into_iter().find(|(_, other)| *other == name).map(|(kind, _)| kind);
        let set = || AnySetting::named(name.strip_prefix("set ")?).map(Self::Set);
        fault.or_else(set).unwrap_or_else(|| Self::Request(name.to_owned()))
    }
}
