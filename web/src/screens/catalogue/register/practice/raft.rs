//! The practice questions of the Raft lab.

use crate::screens::catalogue::practised::{Practised, as_told, asks};
use crate::shared::words::text;

pub(super) const QUESTIONS: &[Practised] = &[
    asks(
        "hung-disk",
        1,
        text!(
            "Leader n1's disk hangs, and c1 is about to write. A server here sends no message, not \
             even a heartbeat, until its earlier writes are on disk."
        ),
    ),
    asks(
        "smallest-cluster",
        2,
        text!(
            "n1 leads three servers, and n3 is down. c1's latest request is stored only on n1, and \
             n2 is about to crash."
        ),
    ),
    asks(
        "tuned-crash",
        2,
        text!(
            "Election timeouts are tuned to the round trips here: n2's is 29 ms. Heartbeats come \
             twice per timeout. Leader n1 is about to crash."
        ),
    ),
    as_told("tuned-slowdown", 1),
    asks(
        "minority-leader",
        4,
        text!(
            "The old leader n4 stored c1's write x = 2 only on itself and n5. Behind a partition, \
             the other three elected n3 and committed x = 3. The partition is about to heal."
        ),
    ),
    asks(
        "local-read",
        2,
        text!(
            "Followers answer reads from their own copy here. A partition cut off follower n2 and \
             client c2 while x was 1. The majority has since committed x = 2. Now c2 reads x."
        ),
    ),
    asks(
        "snapshot-race",
        5,
        text!(
            "x = 4 is committed on n1 and n3, but n2 has missed it. Leader n1 has crashed. n2 asks \
             n3 for its vote. If n2 loses, n3 will try next."
        ),
    ),
    asks(
        "lying-leader",
        3,
        text!(
            "Raft's leader n1 lies: it sends x = A to n2 and x = B to n3, both as entry 1. A \
             commit needs two of the three servers."
        ),
    ),
    asks(
        "disruptive-server",
        3,
        text!(
            "n1 leads five servers in term 1, without pre-vote. n5 was cut off, missed some \
             writes, and raised its term to 6 in failed elections. Its vote requests are about to \
             get through."
        ),
    ),
    as_told("maintenance", 1),
    asks(
        "removed-server",
        3,
        text!(
            "n1 leads, and has removed n4 from the cluster. n4 missed that entry, so it times out \
             and asks for votes in a higher term. The servers use neither PreVote nor CheckQuorum."
        ),
    ),
    asks(
        "joint-change",
        4,
        text!(
            "n1 leads while n4, n5 and n6 replace n1, n2 and n3. The joint configuration is \
             committed. n1 is about to commit the configuration that lists only the new members."
        ),
    ),
    asks(
        "far-leader",
        2,
        text!(
            "The client and the leader are in Jakarta, with followers in Singapore and Virginia. A \
             write takes 20 ms. Virginia is over 200 ms from both, there and back. Next, Virginia \
             becomes the leader."
        ),
    ),
    as_told("far-follower-fails", 1),
    as_told("near-follower-fails", 1),
    as_told("q2-which-entries-are-safe", 1),
    as_told("q2-which-entries-are-safe", 3),
    as_told("q3-could-this-log-occur", 1),
    as_told("q3-could-this-log-occur", 3),
    as_told("q3-could-this-log-occur", 6),
    as_told("q4-wrong-next-index", 1),
    as_told("q4-wrong-next-index", 4),
    as_told("q5-across-the-world", 1),
    as_told("q5-across-the-world", 3),
    as_told("q6a-vote-lost", 2),
    as_told("q6a-vote-lost", 4),
    as_told("q6b-tail-of-log-lost", 2),
    as_told("q6b-tail-of-log-lost", 4),
    as_told("q7-deposed-leader-commits", 2),
    as_told("q7-deposed-leader-commits", 4),
    as_told("q8-leader-leaves-too-early", 6),
    as_told("q8-leader-leaves-too-early", 8),
];
