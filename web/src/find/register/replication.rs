//! The topics of the quorums lab. See [`topics`](super::topics) for the rules.

use crate::find::catalogue::Topic;
use crate::find::register::agreement::declared;
use crate::words::text;

pub(super) static READ_AND_WRITE_QUORUMS: Topic = Topic {
    name: text!("N, R and W", "N, R, dan W", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "leaderless replication, quorum replication, Riak",
        "replikasi tanpa leader, replikasi kuorum, Riak",
        context = "search terms"
    ),
    stories: &[
        (
            declared("quorums-meet"),
            text!(
                "read quorum, write quorum, R + W > N, NRW, tunable consistency",
                "kuorum baca, kuorum tulis, R + W > N, NRW, tunable consistency",
                context = "search terms"
            ),
        ),
        (
            declared("quorums-back-in-time"),
            text!(
                "ABD, atomic register, read repair, linearizable quorums",
                "ABD, register atomik, read repair, kuorum linearizable",
                context = "search terms"
            ),
        ),
        (
            declared("quorums-cap"),
            text!(
                "CAP, CAP theorem, Brewer, Gilbert, Lynch, consistency or availability",
                "CAP, teorema CAP, Brewer, Gilbert, Lynch, konsistensi atau ketersediaan",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static EVENTUAL_CONSISTENCY: Topic = Topic {
    name: text!("Eventual consistency", "Eventual consistency", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "optimistic replication, conflict resolution",
        "replikasi optimistis, resolusi konflik",
        context = "search terms"
    ),
    stories: &[
        (
            declared("quorums-two-carts"),
            text!(
                "Dynamo, eventual consistency, version vector, siblings, shopping cart",
                "Dynamo, eventual consistency, konsistensi eventual, vektor versi, sibling, \
                 keranjang belanja",
                context = "search terms"
            ),
        ),
        (
            declared("quorums-last-writer"),
            text!(
                "last writer wins, last write wins, LWW, timestamp, clock skew",
                "last writer wins, last write wins, LWW, timestamp, clock skew",
                context = "search terms"
            ),
        ),
        (
            declared("quorums-sloppy"),
            text!(
                "sloppy quorum, hinted handoff, fallback, anti-entropy",
                "sloppy quorum, hinted handoff, cadangan, anti-entropy",
                context = "search terms"
            ),
        ),
    ],
};
