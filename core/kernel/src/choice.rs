//! Choices: interventions, the only way to act on a world from outside.
//!
//! A button on the page, a line of a scenario file and a byte of a share link all become the same
//! [`Choice`], applied by the same code. A run is determined by its seed, its configuration and its
//! choices.
//!
//! A share link encodes a choice by its variant's index: **variants and their fields are never
//! reordered or removed, new ones come at the end.**
//!
//! A choice is small and refers to things by ID. Unknown names are rejected when a scenario is
//! read. A choice that does not apply at its moment (restarting a server that is up, dropping a
//! message that has arrived) is recorded with a [`Refusal`] and ignored, because it may apply on
//! another branch.

use serde::{Deserialize, Serialize};

use super::decision::Decision;
use super::digest::{Digest, Encode};
use super::disk::DiskSpeed;
use super::enums::variant_name;
use super::liar::Edit;
use super::network::{LinkSettings, MessageId};
use super::numbers::compact;
use super::place::{Place, PlaceAction};
use super::process::NodeId;

/// An intervention. `O` is the type of client operations.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Choice<O> {
    /// A crash: the node loses its memory and its unsynced writes.
    Crash(NodeId),
    /// A restart of a crashed node from the state on its disk.
    Restart(NodeId),
    /// A pause, as for garbage collection. The node's input is queued until it resumes.
    Pause(NodeId),
    /// The end of a node's pause.
    Resume(NodeId),
    /// The immediate expiry of a running timer.
    Fire {
        /// The node that owns the timer.
        node: NodeId,
        /// The timer's number.
        timer: u8,
    },
    /// A link cut. Messages in flight on the link are lost.
    Cut {
        /// The sending end.
        from: NodeId,
        /// The receiving end.
        to: NodeId,
        /// Whether the opposite direction is cut too.
        both_ways: bool,
    },
    /// The repair of a cut link.
    Heal {
        /// The sending end.
        from: NodeId,
        /// The receiving end.
        to: NodeId,
        /// Whether the opposite direction is healed too.
        both_ways: bool,
    },
    /// The repair of all links.
    HealAll,
    /// A partition: links between groups are cut, and links within a group are healed. Links of
    /// nodes that are in no group are unchanged.
    Partition(Vec<Vec<NodeId>>),
    /// The loss of a message in flight. On a stream, this breaks the connection.
    Lose(MessageId),
    /// The duplication of a message in flight. The copy gets its own delay.
    Duplicate(MessageId),
    /// An extra delay for a message in flight. On a stream, later messages wait for it.
    Delay {
        /// The message to delay.
        message: MessageId,
        /// The extra delay, in microseconds.
        by_us: u64,
    },
    /// A hold on a message in flight, until another choice releases it. On a stream, later messages
    /// wait too.
    Hold(MessageId),
    /// The immediate delivery of an in-flight or held message. On a stream, it arrives after the
    /// messages ahead of it.
    Deliver(MessageId),
    /// New settings for all links.
    Network(LinkSettings),
    /// A new rate for a node's clock, in parts per million of true time.
    ClockRate {
        /// The node that owns the clock.
        node: NodeId,
        /// The new rate; 1 to 100 million.
        rate_ppm: u64,
    },
    /// A jump of a node's clock.
    ClockJump {
        /// The node that owns the clock.
        node: NodeId,
        /// The size of the jump, in microseconds. Negative values jump back.
        by_us: i64,
    },
    /// A request for a client to perform an operation.
    Operate {
        /// The client.
        node: NodeId,
        /// The operation to perform.
        operation: O,
    },
    /// The activation or deactivation of a planted bug on every node.
    Plant {
        /// The bug's number, which [`Process::plant`](crate::process::Process::plant) interprets.
        #[serde(with = "compact")]
        bug: u16,
        /// Whether the bug is switched on.
        planted: bool,
    },
    /// A change of a protocol setting on every node.
    Set {
        /// The setting's number, which [`Process::set`](crate::process::Process::set) interprets.
        #[serde(with = "compact")]
        setting: u16,
        /// The new value.
        value: u64,
    },
    /// An administrator's command to a node, as opposed to a client operation.
    Instruct {
        /// The node.
        node: NodeId,
        /// The instruction's number, which
        /// [`Process::instruct`](crate::process::Process::instruct) interprets.
        instruction: u8,
        /// The instruction's argument, which the process interprets too.
        operand: u64,
    },
    /// New settings for one link, independent of the others, for example to simulate congestion.
    Link {
        /// The sending end.
        from: NodeId,
        /// The receiving end.
        to: NodeId,
        /// Whether the settings apply to the opposite direction too.
        both_ways: bool,
        /// The new settings.
        settings: LinkSettings,
    },
    /// The destruction of a node's disk. A node that is up crashes, and restarts with an empty
    /// disk.
    DestroyDisk(NodeId),
    /// A reseed: later random draws use this seed. Values already drawn are kept, namely the
    /// arrival times of messages in flight, the completion times of running syncs and the deadlines
    /// of running timers. Reseeding with the seed already in use has no effect.
    Reseed(u64),
    /// The split of a running node into two honest copies that talk to different peers, or new
    /// sides for a node that is split.
    Twin {
        /// The liar.
        node: NodeId,
        /// The peers of the first and of the second copy. A peer can be in both or neither.
        sides: [Vec<NodeId>; 2],
    },
    /// An edit of the messages that a node sends from now on, in place of any earlier edit.
    Tamper {
        /// The liar.
        node: NodeId,
        /// The edit.
        edit: Edit,
        /// The receivers whose messages are edited.
        towards: Vec<NodeId>,
    },
    /// The end of a node's lies: its first copy goes on alone, and edits nothing.
    StopLying(NodeId),
    /// An intervention in all nodes that are in a place. A change of power is one step, whose
    /// events include a [`Self::Crash`] or [`Self::Restart`] for each node.
    AtPlace {
        /// The place.
        place: Place,
        /// The intervention.
        action: PlaceAction,
    },
    /// The move of a node to a place. Its links get the network's settings and the new distances.
    Locate {
        /// The node.
        node: NodeId,
        /// Its new place.
        place: Place,
    },
    /// A new speed for a node's disk. A sync in progress starts again at that speed.
    Disk {
        /// The node that owns the disk.
        node: NodeId,
        /// The new speed.
        speed: DiskSpeed,
    },
    /// The start or end of the [manual mode](super::manual), in which messages and timers wait for
    /// choices.
    Manual(bool),
    /// The immediate expiry of a running timer of a split node's second copy.
    FireTwin {
        /// The liar.
        node: NodeId,
        /// The timer's number.
        timer: u8,
    },
    /// A decision that the reader makes for a node.
    Overrule {
        /// The node.
        node: NodeId,
        /// The decision, which [`Process::overrule`](crate::process::Process::overrule) executes.
        decision: Decision,
        /// The decision's number, or 0 if it needs none.
        operand: u32,
    },
}

/// The reason why a choice was ignored. The variant's index is part of the digest: **variants are
/// never reordered, new ones come at the end.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, strum::VariantNames)]
#[strum(serialize_all = "snake_case")]
pub enum Refusal {
    /// The node is down.
    Down,
    /// The node is up.
    Up,
    /// The node is paused.
    Paused,
    /// The node is not paused.
    NotPaused,
    /// The timer is not running.
    TimerStopped,
    /// No such message is in flight.
    NoSuchMessage,
    /// The message has run out of copy numbers.
    TooManyCopies,
    /// The node does not accept operations.
    NoClient,
    /// The node rejects the instruction, at least in its current state.
    Unwilling,
    /// The message is on a stream, which never duplicates.
    OnStream,
    /// The node is not lying.
    Honest,
    /// No node is in the place.
    EmptyPlace,
    /// The place has no round trip to the place of another node.
    NoRoundTrip,
    /// The link, clock, disk or mode is already as the choice asks. Such a choice is still applied,
    /// so this reason is in no digest and no event.
    AlreadySo,
}

/// A choice that had no effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ignored<O> {
    /// The time at which it was made, in microseconds.
    pub time_us: u64,
    /// The choice.
    pub choice: Choice<O>,
    /// The reason why it had no effect.
    pub refusal: Refusal,
}

impl Refusal {
    /// Explains the refusal in English.
    #[must_use]
    pub const fn reason(self) -> &'static str {
        match self {
            Self::Down => "the node is down",
            Self::Up => "the node is up",
            Self::Paused => "the node is paused",
            Self::NotPaused => "the node is not paused",
            Self::TimerStopped => "that timer is not running",
            Self::NoSuchMessage => "no such message is in flight",
            Self::TooManyCopies => "the message has too many copies",
            Self::NoClient => "the node does not take the request",
            Self::Unwilling => "the node refuses it in its current state",
            Self::OnStream => "a stream never duplicates a message",
            Self::Honest => "the node is not lying",
            Self::EmptyPlace => "no node is in that place",
            Self::NoRoundTrip => "that place has no round trip to another node's place",
            Self::AlreadySo => "it is already so",
        }
    }

    /// Returns the name used in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}

impl<O> Choice<O> {
    /// Converts the choice's operation, if it has one.
    pub fn map<P>(self, convert: impl FnOnce(O) -> P) -> Choice<P> {
        match self {
            Self::Crash(it) => Choice::Crash(it),
            Self::Restart(it) => Choice::Restart(it),
            Self::Pause(it) => Choice::Pause(it),
            Self::Resume(it) => Choice::Resume(it),
            Self::Fire { node, timer } => Choice::Fire { node, timer },
            Self::Cut { from, to, both_ways } => Choice::Cut { from, to, both_ways },
            Self::Heal { from, to, both_ways } => Choice::Heal { from, to, both_ways },
            Self::HealAll => Choice::HealAll,
            Self::Partition(it) => Choice::Partition(it),
            Self::Lose(it) => Choice::Lose(it),
            Self::Duplicate(it) => Choice::Duplicate(it),
            Self::Delay { message, by_us } => Choice::Delay { message, by_us },
            Self::Hold(it) => Choice::Hold(it),
            Self::Deliver(it) => Choice::Deliver(it),
            Self::Network(it) => Choice::Network(it),
            Self::ClockRate { node, rate_ppm } => Choice::ClockRate { node, rate_ppm },
            Self::ClockJump { node, by_us } => Choice::ClockJump { node, by_us },
            Self::Operate { node, operation } => {
                Choice::Operate { node, operation: convert(operation) }
            }
            Self::Plant { bug, planted } => Choice::Plant { bug, planted },
            Self::Set { setting, value } => Choice::Set { setting, value },
            Self::Instruct { node, instruction, operand } => {
                Choice::Instruct { node, instruction, operand }
            }
            Self::Link { from, to, both_ways, settings } => {
                Choice::Link { from, to, both_ways, settings }
            }
            Self::DestroyDisk(it) => Choice::DestroyDisk(it),
            Self::Reseed(it) => Choice::Reseed(it),
            Self::Twin { node, sides } => Choice::Twin { node, sides },
            Self::Tamper { node, edit, towards } => Choice::Tamper { node, edit, towards },
            Self::StopLying(it) => Choice::StopLying(it),
            Self::AtPlace { place, action } => Choice::AtPlace { place, action },
            Self::Locate { node, place } => Choice::Locate { node, place },
            Self::Disk { node, speed } => Choice::Disk { node, speed },
            Self::Manual(it) => Choice::Manual(it),
            Self::FireTwin { node, timer } => Choice::FireTwin { node, timer },
            Self::Overrule { node, decision, operand } => {
                Choice::Overrule { node, decision, operand }
            }
        }
    }

    /// Returns the nodes that the choice names. A node in an instruction's operand is not included,
    /// because only the protocol can interpret the operand.
    #[must_use]
    pub fn nodes(&self) -> Vec<NodeId> {
        match self {
            Self::Crash(node)
            | Self::Restart(node)
            | Self::Pause(node)
            | Self::Resume(node)
            | Self::DestroyDisk(node)
            | Self::StopLying(node) => vec![*node],
            Self::Twin { node, sides: [first, second] } => [&[*node][..], first, second].concat(),
            Self::Tamper { node, towards, .. } => [&[*node][..], towards].concat(),
            Self::Fire { node, .. }
            | Self::FireTwin { node, .. }
            | Self::Disk { node, .. }
            | Self::ClockRate { node, .. }
            | Self::ClockJump { node, .. }
            | Self::Operate { node, .. }
            | Self::Locate { node, .. }
            | Self::Overrule { node, .. }
            | Self::Instruct { node, .. } => vec![*node],
            Self::Cut { from, to, .. }
            | Self::Heal { from, to, .. }
            | Self::Link { from, to, .. } => vec![*from, *to],
            Self::Lose(message)
            | Self::Duplicate(message)
            | Self::Hold(message)
            | Self::Deliver(message)
            | Self::Delay { message, .. } => vec![message.from, message.to],
            Self::Partition(groups) => groups.iter().flatten().copied().collect(),
            Self::HealAll
            | Self::Network(_)
            | Self::Plant { .. }
            | Self::Set { .. }
            | Self::AtPlace { .. }
            | Self::Manual(_)
            | Self::Reseed(_) => Vec::new(),
        }
    }

    /// Returns the message that the choice names, if any.
    #[must_use]
    pub const fn message(&self) -> Option<MessageId> {
        match *self {
            Self::Lose(id)
            | Self::Duplicate(id)
            | Self::Hold(id)
            | Self::Deliver(id)
            | Self::Delay { message: id, .. } => Some(id),
            _ => None,
        }
    }

    /// Returns the same choice about another message. A choice that names none stays as it is.
    #[must_use]
    pub fn about(self, message: MessageId) -> Self {
        match self {
            Self::Lose(_) => Self::Lose(message),
            Self::Duplicate(_) => Self::Duplicate(message),
            Self::Hold(_) => Self::Hold(message),
            Self::Deliver(_) => Self::Deliver(message),
            Self::Delay { by_us, .. } => Self::Delay { message, by_us },
            other => other,
        }
    }

    /// Tells whether this choice, made by the user, cancels the later scripted choice `ahead`. It
    /// does if both affect the same link, or the same node's lifecycle, disk, clock or honesty.
    /// Actions on a place conflict if both affect its links, or both its power. The start of the
    /// manual mode cancels every choice.
    #[must_use]
    pub fn overrules(&self, ahead: &Self) -> bool {
        if let Some(node) = self.plan() {
            return ahead.plan() == Some(node);
        }
        let groups: Vec<&[NodeId]> = match self {
            Self::Cut { from, to, .. }
            | Self::Heal { from, to, .. }
            | Self::Link { from, to, .. } => {
                vec![std::slice::from_ref(from), std::slice::from_ref(to)]
            }
            Self::Partition(groups) => groups.iter().map(Vec::as_slice).collect(),
            Self::HealAll => return ahead.is_about_links(),
            Self::Manual(is_on) => return *is_on,
            Self::AtPlace { place, action } => {
                return matches!(ahead, Self::AtPlace { place: other, action: later }
                    if place == other && action.is_about_links() == later.is_about_links());
            }
            _ => return false,
        };
        if matches!(ahead, Self::HealAll) {
            return true;
        }
        // `ahead` affects the same link if it names nodes from at least two of the groups.
        let named = ahead.nodes();
        let is_named = |group: &&&[NodeId]| group.iter().any(|node| named.contains(node));
        ahead.is_about_links() && groups.iter().filter(is_named).count() > 1
    }

    /// Tells whether the choice cuts links.
    #[must_use]
    pub const fn cuts(&self) -> bool {
        use PlaceAction::CutOff;
        matches!(self, Self::Cut { .. } | Self::Partition(_) | Self::AtPlace { action: CutOff, .. })
    }

    /// Returns the crash or restart that the choice means for `node` in `place`, if the choice
    /// changes the power of that place.
    #[must_use]
    pub fn power_of(&self, node: NodeId, place: Option<&Place>) -> Option<Self> {
        match self {
            Self::AtPlace { place: target, .. } if Some(target) != place => None,
            Self::AtPlace { action: PlaceAction::PowerOff, .. } => Some(Self::Crash(node)),
            Self::AtPlace { action: PlaceAction::PowerOn, .. } => Some(Self::Restart(node)),
            _ => None,
        }
    }

    /// Returns the node whose lifecycle, disk, clock or honesty the choice affects.
    const fn plan(&self) -> Option<NodeId> {
        match self {
            Self::Crash(node)
            | Self::Restart(node)
            | Self::Pause(node)
            | Self::Resume(node)
            | Self::DestroyDisk(node)
            | Self::ClockRate { node, .. }
            | Self::ClockJump { node, .. }
            | Self::Disk { node, .. }
            | Self::Twin { node, .. }
            | Self::Tamper { node, .. }
            | Self::StopLying(node) => Some(*node),
            _ => None,
        }
    }

    /// Tells whether the choice cuts, heals or changes particular links.
    const fn is_about_links(&self) -> bool {
        if let Self::AtPlace { action, .. } = self {
            return action.is_about_links();
        }
        matches!(
            self,
            Self::Cut { .. }
                | Self::Heal { .. }
                | Self::HealAll
                | Self::Partition(_)
                | Self::Link { .. }
        )
    }

    /// Returns the variant's tag in the digest. Tags are never reused.
    const fn kind(&self) -> u64 {
        match self {
            Self::Crash(_) => 1,
            Self::Restart(_) => 2,
            Self::Pause(_) => 3,
            Self::Resume(_) => 4,
            Self::Fire { .. } => 5,
            Self::Cut { .. } => 6,
            Self::Heal { .. } => 7,
            Self::HealAll => 8,
            Self::Partition(_) => 9,
            Self::Lose(_) => 10,
            Self::Duplicate(_) => 11,
            Self::Delay { .. } => 12,
            Self::Hold(_) => 13,
            Self::Deliver(_) => 14,
            Self::Network(_) => 15,
            Self::ClockRate { .. } => 16,
            Self::ClockJump { .. } => 17,
            Self::Operate { .. } => 18,
            Self::Plant { .. } => 19,
            Self::Set { .. } => 20,
            Self::Instruct { .. } => 21,
            Self::Link { .. } => 22,
            Self::DestroyDisk(_) => 23,
            Self::Reseed(_) => 24,
            Self::Twin { .. } => 25,
            Self::Tamper { .. } => 26,
            Self::StopLying(_) => 27,
            Self::AtPlace { .. } => 40,
            Self::Locate { .. } => 41,
            Self::Disk { .. } => 28,
            Self::Manual(_) => 29,
            Self::FireTwin { .. } => 30,
            Self::Overrule { .. } => 31,
        }
    }
}

impl<O: Encode> Encode for Choice<O> {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.kind());
        let mut node = |node: &NodeId| digest.word(u64::from(node.0));
        match self {
            Self::Crash(at)
            | Self::Restart(at)
            | Self::Pause(at)
            | Self::Resume(at)
            | Self::DestroyDisk(at)
            | Self::StopLying(at) => node(at),
            Self::Fire { node: at, timer } | Self::FireTwin { node: at, timer } => {
                node(at);
                digest.word(u64::from(*timer));
            }
            Self::Cut { from, to, both_ways } | Self::Heal { from, to, both_ways } => {
                node(from);
                node(to);
                digest.word(u64::from(*both_ways));
            }
            Self::HealAll => {}
            Self::Partition(groups) => {
                digest.word(groups.len() as u64);
                for group in groups {
                    digest.word(mask(group));
                }
            }
            Self::Lose(message)
            | Self::Duplicate(message)
            | Self::Hold(message)
            | Self::Deliver(message) => message.encode(digest),
            Self::Delay { message, by_us } => {
                message.encode(digest);
                digest.word(*by_us);
            }
            Self::Network(settings) => settings.encode(digest),
            Self::ClockRate { node: at, rate_ppm } => {
                node(at);
                digest.word(*rate_ppm);
            }
            Self::ClockJump { node: at, by_us } => {
                node(at);
                digest.word(by_us.cast_unsigned());
            }
            Self::Operate { node: at, operation } => {
                node(at);
                operation.encode(digest);
            }
            Self::Plant { bug, planted } => {
                digest.word(u64::from(*bug));
                digest.word(u64::from(*planted));
            }
            Self::Set { setting, value } => {
                digest.word(u64::from(*setting));
                digest.word(*value);
            }
            Self::Instruct { node: at, instruction, operand } => {
                node(at);
                digest.word(u64::from(*instruction));
                digest.word(*operand);
            }
            Self::Overrule { node: at, decision, operand } => {
                node(at);
                digest.word(*decision as u64);
                digest.word(u64::from(*operand));
            }
            Self::Link { from, to, both_ways, settings } => {
                node(from);
                node(to);
                digest.word(u64::from(*both_ways));
                settings.encode(digest);
            }
            Self::Reseed(seed) => digest.word(*seed),
            Self::Manual(is_on) => digest.word(u64::from(*is_on)),
            Self::Twin { node: at, sides: [first, second] } => {
                node(at);
                digest.word(mask(first));
                digest.word(mask(second));
            }
            Self::Tamper { node: at, edit, towards } => {
                node(at);
                digest.word(*edit as u64);
                digest.word(mask(towards));
            }
            Self::AtPlace { place, action } => {
                place.encode(digest);
                digest.word(*action as u64);
            }
            Self::Locate { node: at, place } => {
                node(at);
                place.encode(digest);
            }
            Self::Disk { node: at, speed } => {
                node(at);
                digest.word(match speed {
                    DiskSpeed::Normal => 0,
                    DiskSpeed::Slow(sync_us) => sync_us.saturating_add(1),
                    DiskSpeed::Hung => u64::MAX,
                });
            }
        }
    }
}

/// Returns a mask with one bit for each of the nodes.
fn mask(nodes: &[NodeId]) -> u64 {
    nodes.iter().fold(0, |mask, node| mask | 1 << node.0)
}
