//! Fixed texts of the queue lab.

use crate::shared::words::{Language, tr};

/// A fixed text of the queue lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueueWord {
    /// What the numbers in the picture of a story mean.
    Signs,
    /// A page of the side panel.
    Messages,
    /// A page of the side panel.
    Promises,
    /// A page of the side panel.
    Figures,
    /// In the legend: a message that its owner can deliver.
    Waits,
    /// In the legend: a message that a consumer has.
    IsOut,
    /// In the legend: a message that another broker delivers.
    Copy,
    /// A message that was delivered too often.
    Dead,
    /// The ring.
    Ring,
    /// The label of a broker's messages that are only in memory.
    Memory,
    /// The label of a broker's messages that are on disk.
    Disk,
    /// What a producer does.
    Puts,
    /// The head of a column.
    Message,
    /// What a message says.
    Body,
    /// Its group.
    Group,
    /// Where it is in its life.
    State,
    /// Who has it.
    Where,
    /// There is none.
    NoMessages,
    /// Who delivers it.
    Owner,
    /// Who has it on disk.
    OnDisk,
    /// How often it was delivered.
    Deliveries,
    /// How often of these it was not the first.
    Redeliveries,
    /// How often its work was done.
    WorkedOn,
    /// How often of these it had been done before.
    Duplicates,
    /// For how long it is there.
    Age,
    /// How many can be delivered.
    Ready,
    /// For how long the oldest has waited.
    Oldest,
    /// How many are done.
    Done,
    /// How many have another owner since the ring has changed.
    Moved,
    /// The head of the times.
    TimeToStore,
    /// A broker's part of the ring.
    Share,
    /// How many messages a broker stores.
    Stored,
    /// A button.
    Remove,
    /// A button.
    Add,
    /// A button.
    Leave,
    /// A button.
    Join,
    /// A button.
    DestroyDisk,
    /// How many messages a producer has put.
    Put,
    /// How many wait to be put.
    Queued,
    /// Whom the keeper misses.
    Misses,
    /// How many effects there were.
    Effects,
    /// Of how many messages.
    OfMessages,
    /// Who puts it.
    Producer,
    /// What the consumer does with it.
    Consumer,
    /// How many times it is put.
    Times,
    /// How long the work takes.
    WorkTime,
    /// Something is wrong with what is typed.
    NotAPut,
    /// What to try first.
    Hint,
    /// What is to be done where a planted bug is to be found.
    Quiz,
}

impl Language {
    /// A fixed text of the queue lab.
    #[must_use]
    pub fn queue(self, word: QueueWord) -> &'static str {
        match word {
            QueueWord::Signs => {
                tr!(self, "Numbers: messages. Dashed: copy. ✓: done. Bar: time left to ack.")
            }
            QueueWord::Messages => tr!(self, "List", context = "noun"),
            QueueWord::Promises => tr!(self, "Terms", context = "glossary"),
            QueueWord::Figures => tr!(self, "Figures", context = "metrics"),
            QueueWord::Waits => tr!(self, "waiting here"),
            QueueWord::IsOut => tr!(self, "with a consumer"),
            QueueWord::Copy => tr!(self, "copy", context = "noun"),
            QueueWord::Dead => tr!(self, "dead letter"),
            QueueWord::Ring => tr!(self, "ring"),
            QueueWord::Memory => tr!(self, "memory"),
            QueueWord::Disk => tr!(self, "disk"),
            QueueWord::Puts => tr!(self, "sends"),
            QueueWord::Message => tr!(self, "Message"),
            QueueWord::Body => tr!(self, "Text"),
            QueueWord::Group => tr!(self, "Group"),
            QueueWord::State => tr!(self, "State"),
            QueueWord::Where => tr!(self, "Where"),
            QueueWord::NoMessages => {
                tr!(self, "No messages yet. Select a producer and choose Send.")
            }
            QueueWord::Owner => tr!(self, "owner"),
            QueueWord::OnDisk => tr!(self, "on disk at"),
            QueueWord::Deliveries => tr!(self, "deliveries"),
            QueueWord::Redeliveries => tr!(self, "redeliveries"),
            QueueWord::WorkedOn => tr!(self, "processed"),
            QueueWord::Duplicates => tr!(self, "duplicates"),
            QueueWord::Age => tr!(self, "stored for"),
            QueueWord::Ready => {
                tr!(self, "ready", context = "messages that can be delivered")
            }
            QueueWord::Oldest => tr!(self, "longest wait"),
            QueueWord::Done => tr!(self, "done"),
            QueueWord::Moved => tr!(self, "moved by last change"),
            QueueWord::TimeToStore => tr!(self, "Time to store"),
            QueueWord::Share => tr!(self, "share of the ring"),
            QueueWord::Stored => tr!(self, "stored"),
            QueueWord::Remove => tr!(self, "Remove from ring"),
            QueueWord::Add => tr!(self, "Add to ring"),
            QueueWord::Leave => tr!(self, "Leave", context = "verb: leave the queue"),
            QueueWord::Join => tr!(self, "Rejoin"),
            QueueWord::DestroyDisk => tr!(self, "Destroy disk"),
            QueueWord::Put => tr!(self, "sent", context = "state of a queue's message"),
            QueueWord::Queued => tr!(self, "not yet sent"),
            QueueWord::Misses => {
                tr!(self, "missing", context = "brokers that do not respond")
            }
            QueueWord::Effects => tr!(self, "effects"),
            QueueWord::OfMessages => tr!(self, "unique messages"),
            QueueWord::Producer => tr!(self, "Producer"),
            QueueWord::Consumer => tr!(self, "Consumer"),
            QueueWord::Times => tr!(self, "Times", context = "number of repetitions"),
            QueueWord::WorkTime => tr!(self, "Work, ms"),
            QueueWord::NotAPut => {
                tr!(self, "Times: 1 to 1000. Work: 1 to 600000 ms, or empty for the default")
            }
            QueueWord::Hint => tr!(
                self,
                "Crash a consumer while it is working: its message is redelivered when the timeout \
                 expires.",
            ),
            QueueWord::Quiz => tr!(
                self,
                "Every node here has the same planted bug. Send messages, crash nodes and change \
                 the ring until a check fails. Then name the bug.",
            ),
        }
    }
}
