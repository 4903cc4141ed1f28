//! The timeline's texts.

use lockstep_core::analysis::timeline_data::{Arrow, End};
use lockstep_core::lab::Session;

use crate::shared::ui::kinds::Group;
use crate::shared::words::{Language, Text, say, text, tr};

pub(crate) const TOO_DENSE: Text =
    text!("Too many messages to draw: the bars show activity. Zoom in to see them.");

impl Language {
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

    /// Describes a message: its name, when it was sent, and how it ended.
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
