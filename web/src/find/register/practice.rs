//! The registry's entries for practice: how Raft is divided, and which questions are left out.

use lockstep_core::labs::raft::planted::Area;
use lockstep_core::scenario::gallery::{ExamStory, Story};

use crate::find::catalogue::Topic;
use crate::find::register::topics::{ELECTION, EXAMS, MEMBERSHIP, REPLICATION, SPLIT_BRAIN};

/// Questions that practice leaves out although their stories do not call them guesses. Each is
/// given by its story's name and its step, counted from 1 as in a short link.
pub(crate) const NOT_PRACTISED: &[(&str, usize)] = &[
    // The answer is whichever election timer happens to expire first.
    ("first-election", 1),
    ("incident-github-2018", 2),
    ("system-tour-3", 1),
    // Another seed gives another answer, or gives this one only later.
    ("old-term-entry", 3),
    ("incident-cloudflare-2020", 2),
    ("lock-bug-lost-wake-up", 2),
    ("lock-bug-expire-unchecked", 2),
    ("cache-false-sharing", 2),
    ("cache-read-mostly", 3),
    ("detector-sick-accuser", 2),
    // The answer rests on a setting or an event that neither the sentences nor the picture show.
    ("incident-io-2022", 2),
    ("system-tour-7", 3),
    // The planted bug's name, which stands above the question, states the answer.
    ("bug-no-step-down", 2),
    ("bug-one-follower-enough", 2),
    // The question is about the tour's other parts.
    ("system-tour-10", 1),
];

/// Returns the topic under which a story is practised, besides the one that lists it. These
/// entries give each of Raft's three parts enough questions for a round.
pub(in crate::find) fn also_practised_under(story: Story) -> Option<&'static Topic> {
    match story {
        Story::Broken(bug) => Some(match Area::of(bug) {
            Area::Elections | Area::Reads => &ELECTION,
            Area::Replication | Area::Commitment | Area::Snapshots => &REPLICATION,
            Area::Membership => &MEMBERSHIP,
        }),
        Story::Exam(ExamStory::AcrossTheWorld | ExamStory::VoteLost) => Some(&ELECTION),
        Story::Exam(ExamStory::EarlyStepDown) => Some(&MEMBERSHIP),
        _ if EXAMS.has(story) => Some(&REPLICATION),
        _ => SPLIT_BRAIN.has(story).then_some(&ELECTION),
    }
}
