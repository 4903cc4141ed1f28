//! The registry's entries for practice: how Raft is divided, and which questions are left out.

use lockstep_core::labs::raft::planted::Area;
use lockstep_core::scenario::gallery::Story;

use crate::find::catalogue::Topic;
use crate::find::register::topics::{ELECTION, MEMBERSHIP, REPLICATION, SPLIT_BRAIN};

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
];

/// Returns the topic under which a story is practised apart from the rest of its lab, if any.
pub(in crate::find) fn practised_under(story: Story) -> Option<&'static Topic> {
    if let Story::Broken(bug) = story {
        return Some(match Area::of(bug) {
            Area::Elections | Area::Reads => &ELECTION,
            Area::Replication | Area::Commitment | Area::Snapshots => &REPLICATION,
            Area::Membership => &MEMBERSHIP,
        });
    }
    if SPLIT_BRAIN.has(story) {
        return Some(&ELECTION);
    }
    [&ELECTION, &REPLICATION, &MEMBERSHIP].into_iter().find(|topic| topic.has(story))
}
