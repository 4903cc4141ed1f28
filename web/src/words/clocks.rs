//! The texts of the stories about logical clocks, and of their diagram.

use lockstep_core::scenario::gallery::ClockStory;

use crate::words::{Language, choose, say};

impl Language {
    /// Returns a story's title, its question, and what to look at and try in the laboratory.
    pub(super) const fn clock_story(self, story: ClockStory) -> [&'static str; 3] {
        let [title, question] = match story {
            ClockStory::Lamport => [
                choose!(self, "Lamport clocks", "Jam Lamport"),
                choose!(
                    self,
                    "What does a Lamport clock say about the order of events?",
                    "Apa yang ditunjukkan jam Lamport tentang urutan peristiwa?"
                ),
            ],
            ClockStory::Vector => [
                choose!(self, "Vector clocks", "Jam vektor"),
                choose!(
                    self,
                    "How do vector clocks show that two events are concurrent?",
                    "Bagaimana jam vektor mengenali peristiwa yang konkuren?"
                ),
            ],
        };
        let guide = choose!(
            self,
            "The story's messages are those of two caches and their directory. Select an event and \
             ask “Why?” to see its clocks. They are higher than in the story, because they count \
             every event, not only sends and receipts.",
            "Pesan dalam cerita ini berasal dari dua cache dan direktorinya. Pilih sebuah \
             peristiwa dan tanyakan “Mengapa?” untuk melihat jamnya. Angkanya lebih besar daripada \
             di cerita, karena semua peristiwa dihitung, bukan hanya kirim dan terima.",
        );
        [title, question, guide]
    }

    /// Explains the marks of the space-time diagram.
    pub(crate) const fn diagram_key(self) -> &'static str {
        choose!(
            self,
            "Dot: an event, with the clock after it. Arrow: a message.",
            "Titik: peristiwa dan nilai jamnya. Panah: pesan.",
        )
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
                "Peristiwa {event}: {node} menerima pesan dari peristiwa {send}. Jam: {clock}",
            ),
            None => say!(
                self,
                "Event {event}: {node} sends a message. Clock: {clock}",
                "Peristiwa {event}: {node} mengirim pesan. Jam: {clock}",
            ),
        }
    }
}
