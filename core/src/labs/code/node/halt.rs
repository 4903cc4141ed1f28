//! The reasons for which a server's code stops. A stopped server ignores events until it restarts.

use lockstep_sandbox::{Cause, Stop};

/// The stop of a server's code.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Halt {
    /// The reason.
    pub reason: Reason,
    /// The line of the error. For a limit, it may be the first line of the handler that ran.
    pub line: Option<u32>,
}

/// The reason for a [`Halt`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// An error, or a limit on one event.
    Sandbox(Cause),
    /// A limit on the server as a whole.
    Limit(Limit),
}

/// A limit on a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Limit {
    /// The fuel of recent events.
    Work,
    /// The fuel of the whole run.
    TotalWork,
    /// The number and size of recent messages.
    Messages,
    /// The size of the disk.
    Disk,
    /// The number of running timers.
    Timers,
    /// The number of fields, or of the log's entries.
    Fields,
}

impl From<Stop> for Halt {
    fn from(Stop { cause, line }: Stop) -> Self {
        Self { reason: Reason::Sandbox(cause), line }
    }
}

impl From<Limit> for Reason {
    fn from(limit: Limit) -> Self {
        Self::Limit(limit)
    }
}

impl Reason {
    /// Says in English what a server did, as the rest of a sentence that begins with its name.
    #[must_use]
    pub fn predicate(&self) -> String {
        match self {
            Self::Sandbox(Cause::Thrown(text)) => return format!("stopped with {text}"),
            Self::Sandbox(Cause::Fuel) => "did not finish one event within its limit on work",
            Self::Sandbox(Cause::Depth) => "nested its calls or values too deeply",
            Self::Sandbox(Cause::Memory) => "used up its 16 MB of memory",
            Self::Sandbox(Cause::Output) => "sent, saved and printed over 256 KB in one event",
            Self::Sandbox(Cause::Trap) => "broke the JavaScript engine or the node API",
            Self::Sandbox(Cause::NoEngine) => "could not start: the JavaScript engine is missing",
            Self::Limit(Limit::Work) => "kept computing for too many events in a row",
            Self::Limit(Limit::TotalWork) => "used up the work that a node has for one run",
            Self::Limit(Limit::Messages) => "kept sending over 1,000 messages or 1 MB a second",
            Self::Limit(Limit::Disk) => "saved more than the 1 MB that its disk holds",
            Self::Limit(Limit::Timers) => "had more than 1,000 timers running",
            Self::Limit(Limit::Fields) => "showed more than 32 fields or 100,000 log entries",
        }
        .to_owned()
    }
}
