//! The words for the checks and the planted bugs of the commit lab.

use crate::labs::declared::dictionary::{Entry, entry};
use crate::shared::words::{Text, text};

// The areas of the bugs.
const TIMEOUTS: Text = text!("Timeouts");
const DOUBT: Text = text!("Participants in doubt");
const RESTARTS: Text = text!("Restarts and disks");
const MESSAGES: Text = text!("Lost or repeated messages");
const VOTES: Text = text!("Votes and locks");

pub(super) const CHECKS: &[Entry] = &[
    // Bugs.
    entry(
        "prepared_aborts_alone",
        text!("A prepared participant aborts alone"),
    )
    .about(text!(
        "It gives up after a timeout, though the others may have committed (MySQL bug 12161)."
    ))
    .area(DOUBT),
    entry(
        "prepared_lost_in_restart",
        text!("A restart loses the yes vote"),
    )
    .about(text!(
        "The participant forgets its lock and its change, and can no longer commit (MySQL \
         WL#6860)."
    ))
    .area(RESTARTS),
    entry("decision_not_logged", text!("The decision is not logged"))
        .about(text!(
            "After a crash, the coordinator presumes abort for a commit that it has announced \
             (horizontal-scaling-convex #101)."
        ))
        .area(RESTARTS),
    entry(
        "abort_presumed_early",
        text!("Abort is presumed during the vote"),
    )
    .about(text!(
        "The coordinator answers abort because it has no record yet, and then commits (Citus \
         #1030)."
    ))
    .area(TIMEOUTS),
    entry(
        "decision_dropped_early",
        text!("The commit record is dropped early"),
    )
    .about(text!(
        "A participant that has not acknowledged the commit is later told to abort (Narayana \
         #821)."
    ))
    .area(MESSAGES),
    entry(
        "prepared_never_resolved",
        text!("No recovery after a restart"),
    )
    .about(text!(
        "A participant that restarts in doubt never asks, and keeps its lock forever (Citus \
         #1023)."
    ))
    .area(RESTARTS),
    entry("read_passes_prepared", text!("A read ignores the lock"))
        .about(text!(
            "A client is told that its transfer has committed, and then reads the old balance \
             (Citus #3780)."
        ))
        .area(VOTES),
    entry("commit_without_votes", text!("Commit without votes"))
        .about(text!(
            "The coordinator commits before it knows that all can (Citus's default in 2017)."
        ))
        .area(VOTES),
    entry("commit_applied_twice", text!("A commit is applied twice"))
        .about(text!(
            "A repeated commit message changes the balance again (Seata #3545)."
        ))
        .area(MESSAGES),
    entry(
        "vote_deadline_truncated",
        text!("The vote times out early"),
    )
    .about(text!(
        "The coordinator rounds its deadline down, and aborts a healthy transfer (.NET corefx \
         #12841)."
    ))
    .area(TIMEOUTS),
    entry(
        "takeover_ignores_votes",
        text!("A takeover ignores earlier votes"),
    )
    .about(text!(
        "A participant proposes abort though commit may be chosen (against rule P2c of Paxos Made \
         Simple)."
    ))
    .area(DOUBT),
    entry("prepared_commits_alone", text!("A prepared participant commits alone"))
        .about(text!("It gives up after a timeout, though the others may have aborted."))
        .area(DOUBT),
    // Checks.
    entry("same_outcome", text!("One outcome for all")).about(text!(
        "No transaction both commits and aborts, and no participant changes its outcome."
    )),
    entry("all_prepared", text!("A commit has every vote")).about(
        text!(
            "A commit follows a yes vote on the disk of every participant."
        ),
    ),
    entry("vote_kept", text!("A yes vote is kept")).about(text!(
        "A participant that has voted yes stays prepared until it learns the decision."
    )),
    entry("decision_durable", text!("The decision is durable")).about(
        text!(
            "An announced decision is on disk, or chosen, for as long as a participant may need \
             it."
        ),
    ),
    entry("client_told_truth", text!("The client is told the truth"))
        .about(text!(
            "A client's answer matches the outcome, and later reads show it."
        )),
    entry("money_conserved", text!("Money is conserved")).about(text!(
        "Each balance is the initial one plus the committed transfers, and no money is lost."
    )),
    entry("takeover_safe", text!("Takeovers follow Paxos")).about(
        text!(
            "The proposers and acceptors of a replicated decision keep the rules of Paxos."
        ),
    ),
    entry("doubt_resolved", text!("Doubt ends")).about(text!(
        "Once faults stop, no participant stays in doubt."
    )),
    entry(
        "commits_unhindered",
        text!("Unhindered transfers commit"),
    )
    .about(text!(
        "A transaction that meets no fault, lock or lack of funds succeeds."
    )),
];
