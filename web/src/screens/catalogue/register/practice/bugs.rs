//! The practice questions about planted bugs. Each setting states the bug, and the question
//! asks for a consequence.

use crate::screens::catalogue::practised::{Practised, asks};
use crate::shared::words::text;

pub(super) const QUESTIONS: &[Practised] = &[
    asks(
        "bug-vote-not-persisted",
        3,
        text!(
            "These Raft servers do not save their votes. n3 voted for n1 in term 1, then crashed \
             and restarted. Now n2 asks for its vote, also in term 1."
        ),
    ),
    asks(
        "bug-commit-old-term",
        4,
        text!(
            "Leader n1 committed an entry from term 2 by counting its copies, on three of five \
             servers, and crashed. No other server has a newer entry than n5, whose last is from \
             term 3. n5 asks for votes."
        ),
    ),
    asks(
        "bug-truncate-always",
        4,
        text!(
            "x = 2 was committed on n1 and n2. A late AppendEntries then made n2 truncate it, \
             though nothing conflicted. n1 has crashed, and n2 asks n3 for its vote."
        ),
    ),
    asks(
        "bug-two-changes-at-once",
        4,
        text!(
            "Leader n1 added n4 and n5 to a cluster of three, without committing one change before \
             the next. n2 and n3 are cut off, and missed both. n2 asks n3 for its vote."
        ),
    ),
    asks(
        "bug-newcomer-votes-at-once",
        3,
        text!(
            "A new Raft server gets its vote at once here. n1 has added n4, which is down, to a \
             cluster of three. Now n3 crashes."
        ),
    ),
    asks(
        "bug-one-heartbeat-per-timeout",
        2,
        text!(
            "This Raft leader sends only one heartbeat per election timeout. No message is lost, \
             but delays vary between 5 and 15 ms."
        ),
    ),
    asks(
        "paxos-bug-empty-disk-votes",
        2,
        text!(
            "n1 and n2 have chosen X. n2 has lost its disk, yet acts as an acceptor again. n3, \
             which can reach only n2, wants Y."
        ),
    ),
    asks(
        "pbft-bug-view-timeout-never-grows",
        2,
        text!(
            "PBFT's primary is down. A new view needs 450 ms to execute a request. The view \
             timeout here is 300 ms, and never grows."
        ),
    ),
    asks(
        "lock-bug-stale-read-kept",
        2,
        text!(
            "c1 read stock = 0 and released its lock. c2 has since added one. c1 takes the lock \
             again, with a new fencing token, and writes its old value plus one."
        ),
    ),
    asks(
        "cache-bug-ack-count-short",
        2,
        text!(
            "n1, n2 and n3 share x. n1 wants to write it, but is told to wait for one Inv-Ack \
             instead of two. The link to n3 is slow."
        ),
    ),
    asks(
        "queue-bug-ack-on-delivery",
        2,
        text!(
            "This broker marks a message as done when it delivers it. c1 is processing message 1, \
             and is about to crash. c2 is idle."
        ),
    ),
    asks(
        "detector-bug-blames-others",
        1,
        text!(
            "n1 has been paused for longer than its timeout. When it resumes, it checks its \
             timeouts before it reads n2's waiting heartbeats."
        ),
    ),
    asks(
        "detector-bug-refutes-equal",
        2,
        text!(
            "In SWIM, n1 suspects n2 at incarnation 0. n2 announces that it is alive, also at \
             incarnation 0."
        ),
    ),
    asks(
        "system-bug-number-per-attempt",
        2,
        text!(
            "The store recorded c1's sale, but c1's lock expired before it finished the order. c1 \
             retries with a new order number."
        ),
    ),
    asks(
        "quorums-bug-counter-restarts",
        1,
        text!(
            "The replicas use version vectors, and stored B with the version n1:2. Then n1 lost \
             its disk. Here it keeps its identity, and counts its writes from 1 again."
        ),
    ),
    asks(
        "quorums-bug-fallback-counted",
        1,
        text!(
            "n1, n2 and n3 are the replicas, and W = 2. Coordinators here do not tell fallbacks \
             from replicas. c2 writes B at n3, which a partition has left with only the fallback \
             n4."
        ),
    ),
    asks(
        "quorums-bug-siblings-share-vector",
        1,
        text!(
            "Here all siblings of x share one version vector. c1 wrote A and read it back. Then c2 \
             wrote B without reading, so A and B are siblings."
        ),
    ),
    asks(
        "quorums-bug-write-back-insists",
        1,
        text!(
            "Here a read's write-back counts only the replicas that replied first. c2's read found \
             B on n1, and the older A on n2. n1 writes B back, and n2 crashes."
        ),
    ),
];
