//! The texts of the stories about logical clocks, and of their diagram.

use lockstep_core::scenario::gallery::ClockStory;

use crate::shared::words::{Language, say, tr};

impl Language {
    /// Returns a story's title, its question, and what to look at and try in the laboratory.
    pub(super) fn clock_story(self, story: ClockStory) -> [&'static str; 3] {
        let [title, question] = match story {
            ClockStory::Lamport => [
                tr!(self, "Lamport clocks"),
                tr!(self, "What does a Lamport clock say about the order of events?"),
            ],
            ClockStory::Vector => [
                tr!(self, "Vector clocks"),
                tr!(self, "How do vector clocks show that two events are concurrent?"),
            ],
        };
        let guide = tr!(
            self,
            "The story's messages are those of two caches and their directory. Select an event and \
             ask “Why?” to see its clocks. They are higher than in the story, because they count \
             every event, not only sends and receipts.",
        );
        [title, question, guide]
    }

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
