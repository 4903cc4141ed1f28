//! The practice questions of the Paxos, commit, PBFT and generals labs.

use crate::screens::catalogue::practised::{Practised, as_told, asks};
use crate::shared::words::text;

pub(super) const QUESTIONS: &[Practised] = &[
    asks(
        "paxos-chosen",
        2,
        text!(
            "Three Paxos servers have promised n1's ballot. n1 votes for X, and asks the other two \
             to vote for it too."
        ),
    )
    .without_picture(),
    asks(
        "paxos-chosen",
        4,
        text!(
            "n1 and n2 voted for X in one ballot, and n1 crashed. n3 has never heard of X, and \
             wants Y. It begins a higher ballot, and needs promises from a majority."
        ),
    ),
    asks(
        "paxos-late-vote",
        2,
        text!(
            "Three of five servers have chosen X in ballot 2.1. n4 has promised only ballot 1.5, \
             whose accept for Y is still on its way to n4."
        ),
    ),
    asks(
        "paxos-late-vote",
        4,
        text!(
            "Three of five servers voted for X in ballot 2.1. n4 and n5 voted for Y in ballot 1.5. \
             n5 still wants Y, and begins a higher ballot."
        ),
    ),
    asks(
        "paxos-different-ballots",
        3,
        text!(
            "Of three Paxos servers, n1 voted for X in ballot 1.1, n2 for Y in 2.2, and n3 for X \
             in a higher ballot. There are no other votes."
        ),
    )
    .without_picture(),
    asks(
        "paxos-different-ballots",
        4,
        text!(
            "n1 voted for X in ballot 1.1, n2 for Y in 2.2, and n3 for X in a higher ballot. n3 \
             has crashed. n1 begins a new ballot, which only n2 can answer."
        ),
    ),
    asks(
        "paxos-duel",
        2,
        text!(
            "n1 wants X and n3 wants Y. n3's prepare has reached n2 just before n1's accept. An \
             overtaken proposer begins a higher ballot at once, and all messages take equally \
             long."
        ),
    ),
    asks(
        "paxos-duel",
        4,
        text!(
            "Two Paxos proposers keep overtaking each other. From now on, an overtaken proposer \
             waits for a random time, longer than a ballot takes."
        ),
    ),
    asks(
        "paxos-flp",
        2,
        text!(
            "n1 wants X and n3 wants Y. No server crashes and no message is lost, but a proposer \
             that has asked for promises is paused until the other overtakes it."
        ),
    ),
    asks(
        "paxos-gap",
        2,
        text!(
            "In Multi-Paxos, the leader's requests for votes in slot 3 were lost. It goes on, and \
             asks for votes for c1's command in slot 4."
        ),
    ),
    asks(
        "paxos-gap",
        4,
        text!(
            "In Multi-Paxos, slots 1, 2 and 4 are chosen. The leader n1, which alone has voted in \
             slot 3, crashes. n2 takes over with n3's promise."
        ),
    ),
    asks(
        "paxos-shortest-log",
        2,
        text!(
            "n1 and n2 have chosen three commands in ballot 1.1. n1 crashes. n3 restarts with an \
             empty log, and asks n2 to promise ballot 1.3."
        ),
    ),
    asks(
        "paxos-shortest-log",
        3,
        text!(
            "In Multi-Paxos, n1 and n2 have chosen commands for slots 1 to 3, and n1 has crashed. \
             n3, whose log is empty, becomes the leader with n2's promise."
        ),
    ),
    asks(
        "paxos-flexible-quorums",
        2,
        text!(
            "Among four Paxos servers, a new leader needs 3 promises and a command needs 2 votes. \
             n1 leads. n3 and n4 crash, and c1 sends a command."
        ),
    ),
    asks(
        "paxos-flexible-quorums",
        4,
        text!(
            "Among four Paxos servers, a new leader needs 3 promises and a command needs 2 votes. \
             n3 and n4 are down, and the leader n1 has restarted. n2 begins a ballot."
        ),
    ),
    as_told("paxos-disjoint-quorums", 1),
    asks(
        "paxos-disjoint-quorums",
        3,
        text!(
            "Both phases of Paxos need only 2 of the 4 servers here. n1 and n2 have chosen X. \
             Behind a partition, n4 wants Y, and can reach n3."
        ),
    ),
    asks(
        "commit-transfer",
        3,
        text!(
            "In two-phase commit, n1, n2 and n3 have locked their accounts and voted yes. The \
             coordinator is about to write its decision to disk."
        ),
    ),
    asks(
        "commit-transfer",
        5,
        text!(
            "In two-phase commit, the coordinator has a commit record for T1. All three \
             participants have committed, and are sending their acknowledgements (acks)."
        ),
    ),
    asks(
        "commit-no-majority",
        2,
        text!(
            "In two-phase commit, transfer T1 involves n1, n2 and n3. n1 and n2 have voted yes. n3 \
             is down, and the coordinator's timeout is about to expire."
        ),
    ),
    asks(
        "commit-no-majority",
        3,
        text!(
            "In two-phase commit, n1, n2 and n3 each hold one account. n3 is down, so the \
             coordinator has aborted T1, which involved all three."
        ),
    ),
    asks(
        "commit-blocks",
        1,
        text!(
            "In two-phase commit, all three participants have voted yes on transfer T1. The \
             coordinator is about to crash, before it decides."
        ),
    ),
    asks(
        "commit-blocks",
        2,
        text!(
            "In two-phase commit, n1, n2 and n3 voted yes on T1, whose coordinator then crashed."
        ),
    ),
    asks(
        "commit-blocks",
        3,
        text!(
            "In two-phase commit, all voted yes on T1, but the coordinator crashed before it wrote \
             a decision. Its disk records only commits."
        ),
    ),
    asks(
        "commit-ask-peer",
        2,
        text!(
            "In two-phase commit, the coordinator decided to commit T1 and crashed. Only n1 got \
             the decision. n2 and n3 are in doubt, and will ask every node for it."
        ),
    ),
    asks(
        "commit-lost-disk",
        3,
        text!(
            "n1 has committed transfer T1 and paid 30, and is cut off. n2 and n3 are in doubt. The \
             coordinator has lost its disk, and presumes abort where it has no record."
        ),
    ),
    asks(
        "commit-lost-disk",
        4,
        text!(
            "n1 has committed transfer T1 and paid 30. Behind a partition, n2 and n3, which should \
             receive the money, have aborted T1."
        ),
    )
    .without_picture(),
    asks(
        "commit-three-phase",
        2,
        text!(
            "In three-phase commit, all have voted yes on T1. The coordinator has crashed before \
             sending any pre-commit. The participants will time out and compare their states."
        ),
    ),
    asks(
        "commit-three-phase-split",
        2,
        text!(
            "In three-phase commit, only n1 got pre-commit before the coordinator crashed. A \
             partition cuts n1 off, and it takes the silence of n2 and n3 for crashes."
        ),
    ),
    asks(
        "commit-three-phase-split",
        3,
        text!(
            "In three-phase commit, all voted yes, but only n1 got pre-commit before the \
             coordinator crashed. A partition cuts n1 off, and n2 and n3 take its silence for a \
             crash."
        ),
    ),
    asks(
        "commit-replicated",
        1,
        text!(
            "All participants voted yes on T1. The coordinator proposes commit to three Paxos \
             acceptors, a1 to a3."
        ),
    ),
    asks(
        "commit-replicated",
        3,
        text!(
            "Two of three Paxos acceptors, a1 and a2, accepted commit for T1. The coordinator \
             crashed. n1 takes over with a higher ballot, which a1 and a2 promise."
        ),
    )
    .without_picture(),
    asks(
        "commit-replicated",
        4,
        text!(
            "Three Paxos acceptors hold the decision on T1, whose coordinator has crashed. \
             Participant n3 is in doubt, and a partition leaves it only acceptor a3."
        ),
    ),
    asks(
        "commit-replicated",
        5,
        text!(
            "Paxos has chosen commit for T1. Participant n3 is in doubt, because a partition \
             leaves it only one of the three acceptors. It keeps trying."
        ),
    ),
    asks(
        "pbft-normal-case",
        2,
        text!(
            "In PBFT, any one of four replicas may lie. The primary n1 gives request A the \
             sequence number 1, and tells the backups in a pre-prepare."
        ),
    )
    .without_picture(),
    asks(
        "pbft-normal-case",
        5,
        text!(
            "Four replicas run PBFT. A client sends its request to the primary. Pre-prepare, \
             prepare and commit follow, and every replica replies."
        ),
    ),
    asks(
        "pbft-lying-primary",
        2,
        text!(
            "Of four replicas, the primary n1 lies. It votes for A as number 1 towards n2 and n3, \
             and for B towards n4. Each backup votes for what it heard."
        ),
    )
    .without_picture(),
    asks(
        "pbft-lying-primary",
        3,
        text!(
            "Of four replicas, only the primary lies. It has voted for both A and B as number 1, \
             which gave A three votes and B two."
        ),
    ),
    asks(
        "pbft-lying-primary",
        4,
        text!(
            "The lying primary told n4 that number 1 is B. But A got three of four votes, and n2 \
             and n3 have executed it."
        ),
    ),
    asks(
        "pbft-wrong-reply",
        2,
        text!(
            "In PBFT, one of four replicas may lie. c1 has asked for x. The first reply to arrive \
             will be n4's, which claims that x is “lie”."
        ),
    )
    .without_picture(),
    asks(
        "pbft-wrong-reply",
        3,
        text!(
            "In PBFT, one of four replicas may lie. c1 has asked for x, and has two replies: “lie” \
             from n4, and 1 from n3."
        ),
    )
    .without_picture(),
    asks(
        "pbft-three-replicas",
        1,
        text!(
            "Three replicas use a quorum of two. The primary n1 lies: it tells n2 that number 1 is \
             A, and n3 that it is B."
        ),
    ),
    asks(
        "pbft-three-replicas",
        2,
        text!(
            "Three replicas use a quorum of two. The primary n1 lies: it votes with n2 for A as \
             number 1, and with n3 for B."
        ),
    )
    .without_picture(),
    asks(
        "pbft-three-unanimous",
        1,
        text!(
            "Three replicas require all three votes for every step. The liar n3 talks to nobody. \
             c1 sends a request."
        ),
    ),
    asks(
        "pbft-three-unanimous",
        2,
        text!(
            "Three replicas require all three votes for every step. The liar n3 talks to nobody, \
             so request A is stuck."
        ),
    ),
    asks(
        "pbft-three-unanimous",
        3,
        text!(
            "Among three replicas, a quorum of two lets one liar split them, and a quorum of three \
             lets it stop them."
        ),
    ),
    as_told("pbft-two-liars", 1),
    asks(
        "pbft-two-liars",
        2,
        text!(
            "Four replicas use a quorum of three. n1 and n2 both lie: they vote with n3 for A as \
             number 1, and with n4 for B."
        ),
    )
    .without_picture(),
    asks(
        "pbft-view-change",
        2,
        text!(
            "Of four PBFT replicas, the primary n1 has crashed. n2 and n3 have timed out, and both \
             ask for view 1."
        ),
    ),
    asks(
        "pbft-view-change",
        3,
        text!(
            "All three backups prepared A as number 1, but only n4 executed it. The primary \
             crashed. n2 begins view 1 with the backups' view changes. Both A and B are waiting."
        ),
    ),
    as_told("pbft-checkpoint", 1),
    asks(
        "pbft-checkpoint",
        3,
        text!(
            "Three of four PBFT replicas have executed A and B, and have a stable checkpoint after \
             them. n4 restarts, and has executed nothing."
        ),
    ),
    asks(
        "pbft-fast-read",
        1,
        text!(
            "Of four PBFT replicas, one may lie and an honest one may lag. With fast reads, c1 \
             asks all of them for x, and they reply without the three phases."
        ),
    )
    .without_picture(),
    asks(
        "pbft-fast-read",
        3,
        text!(
            "c1 needs matching replies from three of four replicas. The lying primary leaves n4 \
             out of the write C, and withholds its own reply. n2 and n3 have replied."
        ),
    ),
    asks(
        "generals-last-lost",
        3,
        text!(
            "A general attacks if he has every message that he expects. n1 has them all. The last \
             message, his own confirmation to n2, is lost."
        ),
    ),
];
