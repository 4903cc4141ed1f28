//! The texts of the space-time diagram in the stories about logical clocks.

use crate::shared::words::{Language, say, tr};

impl Language {
    /// Explains the marks of the space-time diagram.
    pub(crate) fn diagram_key(self) -> &'static str {
        tr!(self, "Dot: an event, with the clock after it. Arrow: a message.")
    }

    /// Describes an event of the diagram for a screen reader. `send` names the event that sent the
    /// message, if this one receives it.
    pub(crate) fn diagram_event(
        self,
        [event, node, clock]: [&str; 3],
        send: Option<&str>,
    ) -> String {
        match send {
            Some(send) => say!(
                self,
                "Event {event}: {node} receives the message from event {send}. Clock: {clock}",
            ),
            None => say!(self, "Event {event}: {node} sends a message. Clock: {clock}"),
        }
    }
}
