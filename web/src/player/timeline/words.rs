//! What the timeline says.

use lockstep_core::analysis::timeline_data::{Arrow, End};
use lockstep_core::lab::Session;

use crate::shared::ui::kinds::Group;
use crate::shared::words::{Language, say, tr};

/// A fixed text about how the timeline is looked at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimelineWord {
    /// The row of controls.
    Row,
    /// The menu of zoom and filters.
    View,
    /// A switch: whether messages are drawn.
    Messages,
    /// A button.
    ZoomIn,
    /// A button.
    ZoomOut,
    /// A button.
    Whole,
    /// A handle.
    Taller,
    /// The arrow that unfolds the timeline.
    Unfold,
    /// A key.
    PanBack,
    /// A key.
    PanForward,
    /// A key.
    EventBefore,
    /// A key.
    EventAfter,
    /// There are too many messages to draw each.
    Dense,
}

impl Language {
    /// A fixed text about how the timeline is looked at.
    #[must_use]
    pub fn timeline(self, word: TimelineWord) -> &'static str {
        match word {
            TimelineWord::Row => {
                tr!(self, "What the timeline shows")
            }
            TimelineWord::View => tr!(self, "Zoom and filter"),
            TimelineWord::Messages => tr!(self, "Messages"),
            TimelineWord::ZoomIn => tr!(self, "Zoom in"),
            TimelineWord::ZoomOut => tr!(self, "Zoom out"),
            TimelineWord::Whole => tr!(self, "Whole run"),
            TimelineWord::Unfold => tr!(self, "Lanes and branches"),
            TimelineWord::Taller => tr!(self, "Height of the timeline"),
            TimelineWord::PanBack => tr!(self, "Earlier on the timeline"),
            TimelineWord::PanForward => tr!(self, "Later on the timeline"),
            TimelineWord::EventBefore => {
                tr!(self, "Previous event in this lane")
            }
            TimelineWord::EventAfter => {
                tr!(self, "Next event in this lane")
            }
            TimelineWord::Dense => {
                tr!(self, "Too many messages to draw: the bars show activity. Zoom in to see them.")
            }
        }
    }

    /// A group of kinds of messages.
    #[must_use]
    pub fn message_group(self, group: Group) -> &'static str {
        match group {
            Group::Votes => tr!(self, "votes"),
            Group::Entries => tr!(self, "entries"),
            Group::Acks => tr!(self, "acks"),
            Group::Clients => tr!(self, "clients"),
            Group::Beats => tr!(self, "heartbeats"),
        }
    }

    /// A message of the timeline: which, when it was sent, and what became of it.
    #[must_use]
    pub fn arrow(self, session: &Session, arrow: &Arrow) -> String {
        let kind = self.message_in(session.config().lab(), arrow.kind, arrow.kind_name);
        let name = session.names().message(arrow.id);
        let (sent, end) = (self.seconds(arrow.sent_us), self.seconds(arrow.end_us));
        match arrow.end {
            End::Arrived => say!(self, "{name}, {kind}: sent at {sent} s, arrived at {end} s."),
            End::Lost(reason) => {
                let why = self.loss_reason(reason);
                say!(self, "{name}, {kind}: sent at {sent} s, lost at {end} s: {why}.")
            }
            End::UnderWay | End::Held => {
                say!(self, "{name}, {kind}: sent at {sent} s, in flight.")
            }
        }
    }
}
