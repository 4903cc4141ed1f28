//! The lab's queries, and the answers that they can give.

use lockstep_framework::lab::declared::{Answers, Max, Subject, Topic, Values};

use super::State;

const SERVER: &[Subject] = &[Subject::Server];
const KEY: &[Subject] = &[Subject::Name];
const YES_OR_NO: Answers = Answers::OneOf(&["yes", "no"]);

/// The queries. `docs/labs/quorums.md` explains each.
pub(super) const TOPICS: &[Topic] = &[
    Topic::new("state", SERVER, Answers::OneOf(State::NAMES)).optional(),
    Topic::open("holds", SERVER, Values::Text(&[])).optional(),
    Topic::new("hints", SERVER, Answers::Open),
    Topic::open("value", KEY, Values::Text(&[])).optional(),
    Topic::new("siblings", KEY, Answers::Open),
    Topic::new("holders", KEY, Answers::Open).up_to(Max::Servers),
    Topic::new("converged", &[], YES_OR_NO),
    Topic::new("fresh", &[Subject::Client], YES_OR_NO).optional(),
    Topic::new("stale_reads", &[], Answers::Open),
    Topic::new("reversed_reads", &[], Answers::Open),
    Topic::new("lost_writes", &[], Answers::Open),
];
