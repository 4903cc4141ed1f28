//! The reader's focus within a run: the picture, the lanes' line, and the followed transaction.
//!
//! A node can have several states at once, such as one per cache line. The timeline's lanes show
//! the chosen one. Following a transaction keeps its messages lit and dims the rest.

use lockstep_core::lab::view::{MessageKind, MessageView};
use lockstep_core::registry::AnyLandmark;
use lockstep_core::scenario::show::{Element, Elements, Picture, Show};
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;
use lockstep_core::sim::transaction::Transaction;

use crate::shared::geometry::STAGES;
use crate::shared::run::Run;

/// The parts of a run that are chosen or highlighted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    /// The line whose states the timeline's lanes show.
    pub line: u8,
    /// The transaction that is highlighted on the stage and the timeline.
    pub followed: Option<Transaction>,
    /// The transaction that is traced through the stage's layers, but not on the timeline.
    pub traced: Option<Transaction>,
    /// The message under the pointer, on the stage or on the timeline.
    pub lit: Option<MessageId>,
    /// The transaction under the pointer.
    pub pointed: Option<Transaction>,
    /// Whether a lab with two tables shows the second.
    pub second_table: bool,
    /// Whether a tap in the lock lab asks for a shared lock, and not an exclusive one.
    pub wants_shared: bool,
    /// The picture that the reader has chosen in place of the step's or the lab's own.
    pub picture: Option<Picture>,
    /// The parts that are left out in place of a step's own, or of the lab's details in free play.
    pub without: Option<Elements>,
    /// The node that the reader wants that picture to be about.
    pub subject: Option<NodeId>,
    /// The node whose opinion of the subject the reader wants to see.
    pub observer: Option<NodeId>,
    /// The moment of the request that has last chosen `line` on the reader's behalf.
    pub request: Option<Moment>,
    /// The index of the caption that has last chosen the picture.
    pub step: Option<usize>,
    /// Whether the reader has chosen another layer since. It stays until the next step.
    pub keeps_layer: bool,
    /// The item that is highlighted in a lab's table.
    pub mark: Option<AnyLandmark>,
}

impl Focus {
    /// Drops the reader's choice of picture.
    pub(crate) const fn forget_picture(&mut self) {
        (self.picture, self.subject, self.observer) = (None, None, None);
    }
}

impl Run {
    /// Returns what the latest step of the story shows, or else its first. Returns `None` if that
    /// step is about another layer than the one on the stage.
    pub(crate) fn step_show(&self) -> Option<&Show> {
        let show = self.captions.get(self.focus.step.unwrap_or(0))?.show.as_deref()?;
        (show.layer.unwrap_or(self.scene.lab) == self.scene.layout.lab).then_some(show)
    }

    /// Tells whether the picture may be simplified for its beats. Captions could speak of any part
    /// of it, and by hand no message flies.
    pub(crate) fn is_free_play(&self) -> bool {
        !self.is_told() && self.captions.is_empty() && !self.scene.view.manual
    }

    /// Tells whether the picture has a part, which a story's step or free play may leave out.
    pub(crate) const fn draws(&self, part: Element) -> bool {
        !self.window.without.contains(part)
    }

    /// Tells whether the picture leaves any part out.
    pub(crate) const fn is_plain(&self) -> bool {
        !self.window.without.is_empty()
    }

    /// Returns the picture that the reader has chosen, or else that of the step that is told.
    pub(crate) fn picture(&self) -> Option<Picture> {
        self.focus.picture.or_else(|| self.step_show().filter(|_| self.is_told())?.picture)
    }

    /// Tells whether the picture leaves out a message, its link or one of its nodes.
    pub(crate) fn leaves_out(&self, message: &MessageView) -> bool {
        use MessageKind::{Accepted, Heartbeat, VoteGranted, VoteRefused, VoteRequest};
        let (layout, ends) =
            (&self.scene.layout, [message.id.from, message.id.to].map(NodeId::index));
        layout.closeup.is_some()
            || !self.draws(Element::Messages)
            || STAGES.of(layout.lab).omits(layout, ends)
            || self.is_plain() && !ends.into_iter().all(|node| layout.shows(node))
            || matches!(message.kind, Heartbeat | Accepted) && !self.draws(Element::Heartbeats)
            || matches!(message.kind, VoteRequest | VoteGranted | VoteRefused)
                && !self.draws(Element::Followers)
    }
}
