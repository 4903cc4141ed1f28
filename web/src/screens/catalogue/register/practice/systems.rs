//! The practice questions of the labs that build services, and of the whole system.

use crate::screens::catalogue::practised::{Practised, as_told, asks};
use crate::shared::words::text;

pub(super) const QUESTIONS: &[Practised] = &[
    asks(
        "lock-opposite-order",
        3,
        text!(
            "c1 started first, and holds the orders lock. c2 holds the stock lock. Each now asks \
             for the other's. In a deadlock, the servers abort the youngest transaction."
        ),
    ),
    asks(
        "lock-ring",
        3,
        text!(
            "c1, c2 and c3 started in that order. c1 waits for c2, c2 for c3, and now c3 for c1. \
             In a deadlock, the servers abort the youngest transaction."
        ),
    ),
    asks(
        "lock-both-upgrade",
        3,
        text!(
            "c1, and later c2, took a shared lock on stock. Now both ask to upgrade it to an \
             exclusive lock. In a deadlock, the servers abort the youngest transaction."
        ),
    ),
    asks(
        "lock-soft-cycle",
        3,
        text!(
            "c1 is reading orders, and c2 waits to write it. c3, which holds stock, queues behind \
             c2 to read orders. Now c1 asks for stock. The servers may reorder a queue."
        ),
    ),
    as_told("exam-wait-for-graph", 1),
    asks(
        "exam-wait-for-graph",
        3,
        text!(
            "c1, c2, c3 and c4 started in that order, and all wait. An arrow points to the holder \
             of the lock that a client needs. The servers abort the youngest transaction whose \
             abort ends the deadlock."
        ),
    ),
    as_told("exam-not-two-phase", 1),
    as_told("exam-not-two-phase", 3),
    asks(
        "lock-prevention",
        2,
        text!(
            "c1 started before c2. c1 holds the orders lock, and c2 the stock lock. Now c2 asks \
             for orders. The servers follow the wait-die rule."
        ),
    ),
    as_told("lock-no-deadlock", 1),
    asks(
        "lock-paused-client",
        3,
        text!(
            "c1 got a lock with fencing token 1, and was paused until its lease expired. c2 then \
             wrote with token 2. Now c1 resumes, and sends its write."
        ),
    ),
    asks(
        "lock-leader-crash",
        3,
        text!(
            "c1 held the lock on orders, and c2, c3 and c4 queued for it in that order. Then the \
             lock service's Raft leader crashed. c1's release is on its way to the new leader."
        ),
    ),
    asks(
        "incident-aws-2025",
        3,
        text!(
            "c1 was paused while its lease expired and c2 wrote newer plans. c1 resumes, and sends \
             its old plan to the store. The store does not use fencing tokens."
        ),
    ),
    asks(
        "cache-silent-upgrade",
        5,
        text!(
            "Under MESI, n1 and n2 share line y. n1 asks directory h1 for permission to write it."
        ),
    )
    .without_picture(),
    asks(
        "cache-read-modified",
        2,
        text!(
            "Under MESI, n1 has written x = 7 to its own cache. n2 asks to read x, and directory \
             h1 forwards the request to n1."
        ),
    )
    .without_picture(),
    as_told("cache-private-data", 1).without_picture(),
    asks(
        "cache-bus",
        2,
        text!(
            "Under MESI on a bus, n1 has the only copy of x, in state E. The bus now broadcasts \
             n2's request to read x."
        ),
    )
    .without_picture(),
    as_told("exam-mesi-table", 1),
    as_told("exam-mesi-table", 3),
    as_told("exam-mesi-table", 5),
    as_told("exam-mesi-table", 7),
    as_told("exam-mesi-table", 9),
    asks(
        "cache-padding",
        2,
        text!(
            "Padding puts x and y in separate cache lines. n2 has written y. Next, n1 will write \
             x."
        ),
    ),
    asks(
        "cache-upgrade-race",
        4,
        text!(
            "Under MESI, n1 and n2 shared x, and both asked to write it. Directory h1 lets n1 \
             write first, and then n2."
        ),
    ),
    asks(
        "cache-invalidation-race",
        4,
        text!(
            "n2 waits for the data of x, to read it. n3 wants to write x, and the invalidation \
             reaches n2 first. n2 postpones it until the data arrives."
        ),
    ),
    asks(
        "cache-datagrams",
        3,
        text!(
            "n1 is evicting x, which it has written. Directory h1 tells it to send x to n2 \
             (Fwd-GetM), then to drop x (Put-Ack). The network swaps the two messages."
        ),
    )
    .without_picture(),
    asks(
        "cache-partitioned-sharer",
        3,
        text!(
            "n2 shares x under a lease of 100 ms, which it must renew at directory h1. Now n2 is \
             cut off, so h1's invalidation cannot reach it."
        ),
    ),
    asks(
        "queue-fifty-runs",
        2,
        text!(
            "c1 has prefetched ten messages, which take 400 ms each. After a visibility timeout of \
             500 ms, the broker redelivers a message and rejects its late ack."
        ),
    ),
    asks(
        "queue-exactly-once",
        3,
        text!(
            "c1 has processed message 1, but its link is cut and its ack is lost. The broker's \
             visibility timeout is running, and c2 is idle."
        ),
    ),
    asks(
        "queue-too-late",
        2,
        text!(
            "The visibility timeout of message 1 has expired, and the broker has redelivered it to \
             c2. It rejects late acks. Now c1 finishes the message and sends its ack."
        ),
    ),
    asks(
        "queue-acknowledged-gone",
        3,
        text!(
            "Two brokers acknowledge from memory, and flush to disk once a second. Message 1 came \
             before the last flush, and message 2 after it. No consumer is connected. Both brokers \
             lose power."
        ),
    )
    .without_picture(),
    asks(
        "queue-owner-down",
        2,
        text!(
            "Each message has only one copy here. Broker n1 has crashed with message 1 on its \
             disk, and stays down. Consumer c1 is idle."
        ),
    ),
    asks(
        "queue-poison",
        3,
        text!(
            "c1 prefetches ten messages, and message 1 crashes it each time. The broker gives up \
             on a message after three deliveries. This is the third delivery of all ten."
        ),
    ),
    asks(
        "queue-one-leaves",
        2,
        text!(
            "Five brokers share 40 messages by consistent hashing. Message 4 belongs to n1. n4 is \
             about to leave the ring."
        ),
    ),
    asks(
        "queue-blip",
        2,
        text!(
            "n1 owns message 3, and the next broker on the hash ring holds a copy (dashed). n1 is \
             down, and is about to be dropped from the ring."
        ),
    ),
    as_told("queue-hot-node", 1),
    asks(
        "incident-nats-2025",
        3,
        text!(
            "Three brokers acknowledge from memory, and flush to disk once a second. All three \
             hold message 10, which came after the last flush. All three lose power."
        ),
    )
    .without_picture(),
    asks(
        "detector-behind-parcel",
        2,
        text!(
            "n2 is healthy, and sends jobs and heartbeats to n1 over one ordered connection, like \
             TCP. The network delays one job by 2 s. n1's timeout is 0.5 s."
        ),
    ),
    asks(
        "detector-heart-beats",
        2,
        text!(
            "n2's worker is stuck, and a job from n1 is waiting for it. n2's heartbeats come from \
             a separate timer. n1's timeout is 0.5 s."
        ),
    ),
    as_told("exam-detection-time", 1),
    asks(
        "exam-detection-time",
        3,
        text!(
            "n2 sends a heartbeat every 100 ms. n1's timeout declares it failed after 500 ms \
             without one. n2 will crash just before its next heartbeat is due."
        ),
    ),
    as_told("exam-detection-time", 5),
    asks(
        "detector-one-way",
        2,
        text!(
            "In SWIM, a node suspects a peer whose ack does not come back. Messages from n1 to n2 \
             are lost, but those from n2 to n1 arrive. There are no indirect pings."
        ),
    ),
    asks(
        "incident-github-2012",
        2,
        text!(
            "Two file servers, n1 and n2, watch each other's heartbeats with a timeout of 0.5 s. \
             Both are healthy, but the network between them goes down."
        ),
    ),
    asks(
        "lamport-clocks",
        2,
        text!("n1's Lamport clock is 1. It is about to receive h1's reply, which is stamped 3."),
    ),
    asks(
        "lamport-clocks",
        4,
        text!(
            "h1's Lamport clock is 3. It is about to receive a message from n2, which is stamped \
             1."
        ),
    ),
    asks(
        "lamport-clocks",
        6,
        text!(
            "Each line is a node, and each arrow a message. Event d has Lamport time 4, and event \
             h has 6."
        ),
    ),
    asks(
        "vector-clocks",
        2,
        text!(
            "A vector clock counts the events of [n1,n2,h1]. n1's clock is [1,0,0]. It is about to \
             receive h1's reply, which is stamped [1,0,2]."
        ),
    ),
    asks(
        "vector-clocks",
        4,
        text!("Each event is stamped with a vector clock, which counts the events of [n1,n2,h1]."),
    ),
    asks(
        "vector-clocks",
        6,
        text!("Each event is stamped with a vector clock, which counts the events of [n1,n2,h1]."),
    ),
    asks(
        "system-tour-1",
        4,
        text!(
            "A shop has three replicated machines, but only one stock database, the store. The \
             store is about to crash, and then c1 orders a pen."
        ),
    ),
    as_told("system-tour-2", 1),
    as_told("system-tour-4", 1),
    asks(
        "system-tour-5",
        2,
        text!(
            "The store recorded c1's order of one book, but its answer was lost. c1 retries with \
             the same order number. The store remembers order numbers."
        ),
    ),
    asks(
        "system-tour-6a",
        4,
        text!(
            "c1 was paused until its lease expired. c2 then sold the book, with fencing token 7. \
             Now c1 resumes, and writes with token 6."
        ),
    ),
    asks(
        "system-tour-6b",
        3,
        text!(
            "The queue has acknowledged order c1-2, but has it only in memory. All three machines \
             are about to lose power."
        ),
    ),
    as_told("system-tour-6c", 1).without_picture(),
    asks(
        "system-tour-6c",
        3,
        text!(
            "Under MESI, n1 has changed the book's price in its own cache. Next, c1 reads that \
             price through another cache."
        ),
    )
    .without_picture(),
    asks(
        "system-tour-6c",
        4,
        text!("Under MESI, n1 and c1 share the book's price. Next, n3 changes that price."),
    )
    .without_picture(),
    asks(
        "system-tour-7",
        4,
        text!(
            "When n3 crashed, only its write-back cache had the pen's new price. Now n3 restarts, \
             and c1 orders a pen."
        ),
    )
    .without_picture(),
    asks(
        "system-tour-8",
        3,
        text!(
            "A partition has cut machine n1 and shop c2 off from the other two machines and the \
             store. c2 is in the middle of an order."
        ),
    ),
];
