//! The shapes and colours that a declared lab gives its messages and states.
//!
//! Each maps to a look of the shared palette. Shared code treats only [`Shape::Dot`] specially.

use crate::check::LaneState;
use crate::lab::view::MessageKind;

/// A lab's name for a kind of message or a state, and how it is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Label<Look> {
    /// The name in results.
    pub name: &'static str,
    /// The shape or tone.
    pub look: Look,
}

impl<Look> Label<Look> {
    /// Creates a label.
    pub const fn new(name: &'static str, look: Look) -> Self {
        Self { name, look }
    }
}

/// The shape of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Shape {
    /// An arrow: suits a request.
    Arrow,
    /// An amber chevron.
    Chevron,
    /// An amber diamond.
    Diamond,
    /// An amber ring.
    Ring,
    /// A circle with a tick: suits an acknowledgement.
    Tick,
    /// An amber octagon with a bar: suits a refusal.
    Cross,
    /// A green page: suits data or a decision.
    Page,
    /// A hexagon.
    Hexagon,
    /// A violet envelope.
    Envelope,
    /// Two blue boxes: suits a copy.
    Boxes,
    /// A plus sign.
    Plus,
    /// A small dot: suits a heartbeat. The page treats such messages as routine.
    Dot,
    /// A diamond with a tick: suits the answer to a diamond.
    TickedDiamond,
    /// A hexagon with a bar: suits a refusal.
    BarredHexagon,
    /// A small rectangle.
    Slab,
    /// A trapezoid.
    Funnel,
    /// A trapezoid with a tick.
    TickedFunnel,
    /// A bowl: suits a question.
    Bowl,
    /// A slip of paper with a tick: suits a receipt.
    Slip,
    /// Two boxes with a tick.
    TickedBoxes,
    /// Two darts.
    Darts,
    /// A list.
    List,
}

impl Shape {
    /// Returns the kind of the shared palette that has this shape.
    #[must_use]
    pub const fn kind(self) -> MessageKind {
        match self {
            Self::Arrow => MessageKind::Access,
            Self::Chevron => MessageKind::Forward,
            Self::Diamond => MessageKind::Snoop,
            Self::Ring => MessageKind::Ring,
            Self::Tick => MessageKind::InvalidateAck,
            Self::Cross => MessageKind::Invalidate,
            Self::Page => MessageKind::Data,
            Self::Hexagon => MessageKind::Allowed,
            Self::Envelope => MessageKind::Delivery,
            Self::Boxes => MessageKind::Copy,
            Self::Plus => MessageKind::Recovery,
            Self::Dot => MessageKind::Heartbeat,
            Self::TickedDiamond => MessageKind::Snooped,
            Self::BarredHexagon => MessageKind::Barred,
            Self::Slab => MessageKind::Issued,
            Self::Funnel => MessageKind::LinePut,
            Self::TickedFunnel => MessageKind::PutAck,
            Self::Bowl => MessageKind::Want,
            Self::Slip => MessageKind::Receipt,
            Self::TickedBoxes => MessageKind::Copied,
            Self::Darts => MessageKind::PingRequest,
            Self::List => MessageKind::FullSync,
        }
    }
}

/// The colour and icon of a state, on a node's card and on its lane of the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// A thin grey line: suits an idle node.
    Grey,
    /// Blue, with a hollow circle: suits a node that follows or serves.
    Blue,
    /// Amber, with a diamond: suits a node that starts something.
    Amber,
    /// Amber, with a hollow square: suits a node that waits.
    AmberHollow,
    /// Green, with a full circle: suits a node that leads or has succeeded.
    Green,
    /// Red, with a full square: suits a node that has aborted or is blocked.
    Red,
}

impl Tone {
    /// Returns the state of the shared palette that has this tone.
    #[must_use]
    pub const fn lane_state(self) -> LaneState {
        match self {
            Self::Grey => LaneState::Idle,
            Self::Blue => LaneState::Follower,
            Self::Amber => LaneState::Candidate,
            Self::AmberHollow => LaneState::Doubting,
            Self::Green => LaneState::Leader,
            Self::Red => LaneState::Missing,
        }
    }
}
