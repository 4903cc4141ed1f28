//! The words of the commit lab.

use crate::labs::commit::checks::CHECKS;
use crate::labs::commit::harm::HARMS;
use crate::labs::commit::rules::RULES;
use crate::labs::commit::sentences::SENTENCES;
use crate::labs::declared::dictionary::{Dictionary, Entry, entry, joined};
use crate::shared::words::text;

const COUNT: usize = TERMS.len() + CHECKS.len() + HARMS.len() + RULES.len() + SENTENCES.len();

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: text!("Commit"),
    subject: text!("Atomic commit"),
    entries: &joined::<COUNT>(&[TERMS, CHECKS, HARMS, RULES, SENTENCES]),
};

/// The labels, the settings and the stories.
const TERMS: &[Entry] = &[
    // States and outcomes
    entry("idle", text!("idle", context = "in no transaction")),
    entry("waiting", text!("waiting")),
    entry("prepared", text!("prepared")),
    entry("precommitted", text!("pre-committed")),
    entry("committed", text!("committed")),
    entry("aborted", text!("aborted")),
    entry("undecided", text!("undecided")),
    entry("split", text!("split outcome")),
    // Messages and requests
    entry("transfer", text!("transfer", context = "noun: a transfer of money")),
    entry("spread", text!("pay all others")),
    entry("pay", text!("pay one")),
    entry("read", text!("read")),
    entry("answer", text!("answer")),
    entry("prepare", text!("prepare")),
    entry("refused", text!("refused", context = "a participant has voted no")),
    entry("precommit", text!("pre-commit")),
    entry("commit", text!("commit")),
    entry("abort", text!("abort")),
    entry("ack", text!("ack")),
    entry("inquire", text!("decision?")),
    entry("unsure", text!("don't know")),
    entry("new_ballot", text!("new ballot")),
    entry("promise", text!("promise")),
    entry("accept", text!("accept")),
    entry("accepted", text!("accepted")),
    entry("nack", text!("nack")),
    entry("from", text!("from")),
    entry("to", text!("to")),
    entry("amount", text!("amount")),
    entry("account", text!("account")),
    // Fields and facts
    entry("balance", text!("balance", context = "of an account")),
    entry("locked", text!("locked")),
    entry("transaction", text!("transaction")),
    entry("unanswered", text!("unanswered")),
    entry("replies", text!("replies")),
    entry("records", text!("commit records")),
    entry("promised", text!("promised ballot")),
    entry("vote", text!("vote", context = "noun: a server's vote")),
    entry("voted_in", text!("ballot of the vote")),
    entry("ballot", text!("ballot")),
    entry("outcome", text!("outcome")),
    entry("restarted", text!("restarted")),
    entry("deciding", text!("still deciding")),
    entry("in_doubt", text!("in doubt")),
    entry("doubters", text!("participants in doubt")),
    entry("refusals", text!("refusals at locks")),
    entry("total", text!("total money")),
    entry("adds_up", text!("money adds up")),
    // Timers
    entry("request_timeout timer", text!("vote timeout")),
    entry("silence timer", text!("decision timeout")),
    // Parameters and settings
    entry("two_phase", text!("Two-phase commit")),
    entry("three_phase", text!("Three-phase commit")),
    entry("replicated", text!("Decision by Paxos")),
    entry("protocol", text!("Protocol")).about(text!(
        "Two-phase commit blocks when its coordinator is down. Three-phase commit does not, but a \
         partition can split it. Paxos needs only two of three acceptors."
    )),
    entry("vote_timeout", text!("Vote timeout"))
        .about(text!("The coordinator waits this long for a round of replies.")),
    entry("decision_timeout", text!("Decision timeout")).about(text!(
        "A participant in doubt waits this long before it acts, and between its attempts."
    )),
    entry("cooperative_termination", text!("Ask the other participants")).about(text!(
        "A participant in doubt also asks its peers for the decision. Three-phase commit \
             always does."
    )),
];
