//! The rules of the commit protocols, in our own words.

use crate::labs::declared::dictionary::{Entry, heading, rule};
use crate::shared::words::text;

pub(super) const RULES: &[Entry] = &[
    heading("participant", text!("Participant")),
    heading("termination/mod", text!("Participant in doubt")),
    heading("coordinator", text!("Coordinator")),
    heading("termination/three_phase", text!("Without the coordinator")),
    heading("termination/replicated", text!("Without the coordinator")),
    heading("acceptor", text!("Acceptor")),
    rule(
        "vote_yes",
        text!(
            "A participant puts its lock on disk, votes yes, and must then obey. The payer votes \
             first, unasked."
        ),
    ),
    rule(
        "vote_no",
        text!("A participant refuses if its account is locked or its balance is too low."),
    ),
    rule("precommit", text!("On pre-commit, a participant records that all have voted yes.")),
    rule(
        "finish",
        text!("A participant carries out the decision, and only then releases its lock."),
    ),
    rule("ask", text!("A participant in doubt may not decide on a timeout alone: it must ask.")),
    rule("share_decision", text!("A participant that knows the decision passes it on when asked.")),
    rule("abort_unasked", text!("A participant that has not voted is still free to abort.")),
    rule("stay_unsure", text!("A participant in doubt can report only its own state.")),
    rule(
        "ask_for_votes",
        text!("On the first yes vote, the coordinator asks the other participants to prepare."),
    ),
    rule(
        "await_all",
        text!("The coordinator waits for every participant, or for a majority of any acceptors."),
    ),
    rule("announce_votes", text!("Before anybody commits, all must know that all have voted yes.")),
    rule("commit", text!("The coordinator commits only if every participant has voted yes.")),
    rule("commit_point", text!("The commit record is on disk before any commit message leaves.")),
    rule("abort", text!("One no vote, or one missing vote, aborts the transaction.")),
    rule(
        "presume_abort",
        text!("A transaction that the coordinator has no record of has aborted."),
    ),
    rule(
        "propose_commit",
        text!("With every yes vote, the coordinator proposes commit to the acceptors."),
    ),
    rule(
        "give_up",
        text!("If a commit may be under way, a coordinator that times out must not abort."),
    ),
    rule(
        "forget",
        text!("The coordinator keeps a commit record until every participant has acknowledged it."),
    ),
    rule(
        "terminate",
        text!(
            "The participants that answer commit if one of them is pre-committed, and abort \
             otherwise."
        ),
    ),
    rule("take_over", text!("A participant in doubt begins a higher ballot at the acceptors.")),
    rule("adopt", text!("It proposes the highest reported vote, and abort only if there is none.")),
    rule(
        "choose",
        text!(
            "A decision is final once a majority of the acceptors has voted for it in one ballot."
        ),
    ),
    rule("promise", text!("An acceptor promises a higher ballot, and reports its last vote.")),
    rule("accept", text!("An acceptor votes unless it has promised a higher ballot.")),
    rule("reject", text!("An acceptor never goes back on its promise.")),
];
