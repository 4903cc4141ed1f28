//! The topics of the quorums lab. See [`topics`](super::topics) for the rules.

use crate::screens::catalogue::register::agreement::declared;
use crate::screens::catalogue::shelves::Topic;
use crate::shared::words::text;

pub(super) static READ_AND_WRITE_QUORUMS: Topic = Topic {
    name: text!("N, R and W", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("leaderless replication, quorum replication, Riak", context = "search terms"),
    stories: &[
        (
            declared("quorums-meet"),
            text!(
                "read quorum, write quorum, R + W > N, NRW, tunable consistency",
                context = "search terms"
            ),
        ),
        (
            declared("quorums-back-in-time"),
            text!(
                "ABD, atomic register, read repair, linearizable quorums",
                context = "search terms"
            ),
        ),
        (
            declared("quorums-cap"),
            text!(
                "CAP, CAP theorem, Brewer, Gilbert, Lynch, consistency or availability",
                context = "search terms"
            ),
        ),
        (
            declared("quorums-timed-out"),
            text!(
                "write timeout, WriteTimeoutException, failed write, partial write, no rollback",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static EVENTUAL_CONSISTENCY: Topic = Topic {
    name: text!("Eventual consistency", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("optimistic replication, conflict resolution", context = "search terms"),
    stories: &[
        (
            declared("quorums-two-carts"),
            text!(
                "Dynamo, eventual consistency, version vector, siblings, shopping cart",
                context = "search terms"
            ),
        ),
        (
            declared("quorums-last-writer"),
            text!(
                "last writer wins, last write wins, LWW, timestamp, clock skew",
                context = "search terms"
            ),
        ),
        (
            declared("quorums-sloppy"),
            text!(
                "sloppy quorum, hinted handoff, fallback, anti-entropy",
                context = "search terms"
            ),
        ),
    ],
};
