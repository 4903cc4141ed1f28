//! The topic of each built-in exercise, which gives it its search terms and its week.

use crate::screens::catalogue::register::topics::*;
use crate::screens::catalogue::shelves::Topic;

static EXERCISES: [(&Topic, &[&str]); 21] = [
    (&GENERALS, &["lone-general"]),
    (&HEARTBEATS, &["false-suspicion"]),
    (&DEADLOCK, &["cycle-of-three"]),
    (&LEASES, &["sleeping-holder"]),
    (&ELECTION, &["split-vote", "disruptive-follower", "hasty-followers", "last-to-stand"]),
    (&SPLIT_BRAIN, &["two-leaders", "no-majority", "stale-lease"]),
    (&REPLICATION, &["vanishing-entry", "overwritten-majority", "lost-write", "figure-8-by-hand"]),
    (&PLACES, &["place-five-servers"]),
    (&DUPLICATES, &["unknown-outcome", "applied-twice"]),
    (&SINGLE_DECREE, &["chosen-unknown", "overruled-majority", "duelling-proposers"]),
    (&BYZANTINE, &["outvoted-backup"]),
    (&LIAR_BOUND, &["six-replicas"]),
    (&TWO_PHASE, &["still-in-doubt", "blocked-by-hand"]),
    (&THREE_PHASE, &["money-from-nothing"]),
    (&READ_AND_WRITE_QUORUMS, &["new-then-old"]),
    (&EVENTUAL_CONSISTENCY, &["acknowledged-and-gone"]),
    (&LOST_MESSAGES, &["worked-twice"]),
    (&MESI, &["silent-write", "reach-a-state"]),
    (&MISSES, &["hit-rate"]),
    (&NODE_FAILS, &["lost-word"]),
    (&FAILURES, &["sold-not-shipped", "shipped-twice"]),
];

/// Returns the topic of the exercise with this name.
pub(in crate::screens::catalogue) fn topic_of_exercise(name: &str) -> Option<&'static Topic> {
    EXERCISES.iter().find(|(_, names)| names.contains(&name)).map(|(topic, _)| *topic)
}
