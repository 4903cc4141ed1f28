//! Recordings: what a real system did, as far as its logs and its clients' history tell.
//!
//! The [readers](mod@read) turn files into a [`Trace`]: events with the times that their lines
//! carry. A [`Recording`] orders those events by cause, pairs the ends of messages, and finds
//! lanes, leaders and verdicts. An [`Excerpt`] is the hour of it that the page draws.
//!
//! A recording claims only what its lines tell. A message without an arrival is not lost, silence
//! is not a crash, and a check without evidence does not hold. An inference is marked as one, and
//! never fails a check. `docs/logs.md` has the rules, and `docs/trace-format.md` the format in
//! which a trace is [written](Trace::write).

mod analysis;
pub mod causes;
mod change;
pub mod english;
mod excerpt;
mod history;
mod problem;
pub mod read;
mod summary;
pub mod time;
mod trace;
mod write;

pub use analysis::Recording;
pub use change::{Change, Reason, Settings, Trouble};
pub use excerpt::{Excerpt, Hour, MAX_SHOWN};
pub use history::{Call, Contradiction, Model, Operation, Outcome, Why};
pub use problem::{Cause, Problem};
pub use summary::{
    Begin, Check, End, Ending, Failure, Fate, Finding, Gap, Lane, Leadership, Message, Period,
    Quote, Remark, Report, Span, Summary, Verdict,
};
pub use trace::{Entry, Event, Fault, Place, Source, Trace, What};

/// The most bytes of all files together, after unpacking.
pub const MAX_BYTES: u64 = 512 << 20;
/// The most bytes of a history, and of a file in UTF-16. Both are read as a whole.
pub const MAX_WHOLE_BYTES: usize = 64 << 20;
/// The most events of all files together.
pub const MAX_EVENTS: usize = 2_000_000;
/// The most nodes and clients together.
pub const MAX_LANES: usize = 1_000;
