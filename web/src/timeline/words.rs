//! What the timeline says.

use lockstep_core::analysis::timeline_data::{Arrow, End};
use lockstep_core::lab::Session;

use crate::ui::kinds::Group;
use crate::words::{Language, choose, say};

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
    pub const fn timeline(self, word: TimelineWord) -> &'static str {
        match word {
            TimelineWord::Row => {
                choose!(self, "What the timeline shows", "Yang ditampilkan lini masa")
            }
            TimelineWord::View => choose!(self, "Zoom and filter", "Zoom dan filter"),
            TimelineWord::Messages => choose!(self, "Messages", "Pesan"),
            TimelineWord::ZoomIn => choose!(self, "Zoom in", "Perbesar"),
            TimelineWord::ZoomOut => choose!(self, "Zoom out", "Perkecil"),
            TimelineWord::Whole => choose!(self, "Whole run", "Seluruhnya"),
            TimelineWord::Unfold => choose!(self, "Lanes and branches", "Lajur dan cabang"),
            TimelineWord::Taller => choose!(self, "Height of the timeline", "Tinggi lini masa"),
            TimelineWord::PanBack => choose!(self, "Earlier on the timeline", "Geser ke awal"),
            TimelineWord::PanForward => choose!(self, "Later on the timeline", "Geser ke akhir"),
            TimelineWord::EventBefore => {
                choose!(self, "Previous event in this lane", "Peristiwa sebelumnya di lajur ini")
            }
            TimelineWord::EventAfter => {
                choose!(self, "Next event in this lane", "Peristiwa berikutnya di lajur ini")
            }
            TimelineWord::Dense => choose!(
                self,
                "Too many messages to draw: the bars show activity. Zoom in to see them.",
                "Pesan terlalu banyak: batang menunjukkan aktivitas. Perbesar untuk melihatnya.",
            ),
        }
    }

    /// A group of kinds of messages.
    #[must_use]
    pub const fn message_group(self, group: Group) -> &'static str {
        match group {
            Group::Votes => choose!(self, "votes", "suara"),
            Group::Entries => choose!(self, "entries", "entri"),
            Group::Acks => choose!(self, "acks", "konfirmasi"),
            Group::Clients => choose!(self, "clients", "klien"),
            Group::Beats => choose!(self, "heartbeats", "heartbeat"),
        }
    }

    /// A message of the timeline: which, when it was sent, and what became of it.
    #[must_use]
    pub fn arrow(self, session: &Session, arrow: &Arrow) -> String {
        let kind = self.message_in(session.config().lab(), arrow.kind, arrow.kind_name);
        let name = session.names().message(arrow.id);
        let (sent, end) = (self.seconds(arrow.sent_us), self.seconds(arrow.end_us));
        match arrow.end {
            End::Arrived => say!(
                self,
                "{name}, {kind}: sent at {sent} s, arrived at {end} s.",
                "{name}, {kind}: dikirim {sent} s, tiba {end} s.",
            ),
            End::Lost(reason) => {
                let why = self.loss_reason(reason);
                say!(
                    self,
                    "{name}, {kind}: sent at {sent} s, lost at {end} s: {why}.",
                    "{name}, {kind}: dikirim {sent} s, hilang {end} s: {why}.",
                )
            }
            End::UnderWay | End::Held => say!(
                self,
                "{name}, {kind}: sent at {sent} s, in flight.",
                "{name}, {kind}: sedang dikirim sejak {sent} s.",
            ),
        }
    }
}
