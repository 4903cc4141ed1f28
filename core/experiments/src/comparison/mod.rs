//! One script of faults, run under several protocols that replicate the key-value store.
//!
//! A [`Script`] names faults and their times. [`Script::run`] applies it to each of the
//! [`CONTENDERS`] under the same [`CONDITIONS`], and returns a [`Comparison`] with one [`Run`] per
//! protocol. Each run is an ordinary scenario of its lab. Its verdicts and costs are measured from
//! outside: from the clients' records, the servers' applied commands, and the causes of events.
//!
//! The same seed gives each protocol other delays, because a link draws them by message count. One
//! run is therefore an example, and [`Figures`] summarises many seeds.

mod agreement;
mod conditions;
mod cost;
mod driver;
mod elections;
mod faults;
mod figures;
mod json;
mod link;
mod outcome;
mod script;
mod slowdowns;
mod story;
mod verdict;

pub use agreement::{Applied, Disagreement};
pub use conditions::{CONDITIONS, Conditions};
pub use cost::Cost;
pub use faults::{Machine, Power};
pub use figures::{DEFAULT_SEEDS, Figures, Sample, Spread, Summary};
pub use link::{Address, Digests, LINK_PREFIX, Replay};
pub use outcome::{Comparison, Phase, Run, Write};
pub use script::{
    Caption, DURATION_US, Expectation, Fault, MACHINES, MAX_CAPTIONS, MAX_FAULTS, SLOWDOWN_US,
    Script, Target,
};
pub use story::Story;
pub use verdict::{Verdict, VerdictKind};

pub use crate::contenders::{CONTENDERS, Contender};
