//! The rules of Paxos, in our own words.

use crate::labs::declared::dictionary::{Entry, event, heading, rule};
use crate::shared::words::text;

pub(super) const RULES: &[Entry] = &[
    heading("proposer", text!("Proposer")),
    heading("synod", text!("Proposer")),
    heading("acceptor", text!("Acceptor")),
    heading("leader", text!("Leader")),
    heading("learner", text!("Learner")),
    rule("begin_ballot", text!("A proposer begins a ballot above all that it has heard of.")),
    rule("count_promises", text!("A proposer needs promises from a quorum before it proposes.")),
    rule("adopt", text!("A proposer must adopt the reported vote with the highest ballot.")),
    rule(
        "propose_own",
        text!("If no promise reports a vote, the proposer may propose its own value."),
    ),
    rule(
        "adopt_in_slot",
        text!(
            "In each open slot, a new leader proposes the reported vote with the highest ballot."
        ),
    ),
    rule("fill_gap", text!("A new leader fills a slot without a reported vote with a no-op.")),
    rule("await_votes", text!("A proposer learns nothing until a quorum has voted in its ballot.")),
    rule("count_votes", text!("A value is chosen once a quorum has voted for it in one ballot.")),
    rule("yield", text!("A proposer that hears of a higher ballot gives up its own.")),
    rule(
        "promise",
        text!("An acceptor promises a ballot above its last promise, and reports its last vote."),
    ),
    rule("refuse_ballot", text!("An acceptor refuses a ballot below its promise.")),
    rule("vote", text!("An acceptor votes unless it has promised a higher ballot.")),
    rule("refuse_vote", text!("An acceptor never votes in a ballot below its promise.")),
    rule(
        "vote_in_slot",
        text!("An acceptor votes in a slot unless it has promised a higher ballot."),
    ),
    rule(
        "refuse_in_slot",
        text!("One promise covers all slots: an acceptor never votes below it."),
    ),
    rule(
        "take_request",
        text!("A leader proposes a request in the next free slot, without another phase 1."),
    ),
    rule("redirect", text!("Only the leader takes requests.")),
    rule(
        "learn",
        text!(
            "A server learns a value from a quorum of votes, or from a server that has learned it."
        ),
    ),
    rule("apply", text!("A server applies chosen commands in slot order, and never beyond a gap.")),
    // The steps that have a sentence of their rule's own.
    event(
        "adopt",
        text!(
            "{node} must propose {value} in ballot {ballot}, because {reported_by} has voted for \
             it."
        ),
    ),
    event(
        "propose_own",
        text!("{node} proposes {value} in ballot {ballot}, because no promise reports a vote."),
    ),
    event("vote", text!("{node} votes for {value} in ballot {ballot}.")),
    event(
        "refuse_vote",
        text!("{node} refuses {value} in ballot {ballot}, because it has promised {promised}."),
    ),
    event(
        "refuse_in_slot",
        text!(
            "{node} refuses {value} for slot {slot} in ballot {ballot}, because it has promised \
             {promised}."
        ),
    ),
    event("learn", text!("{node} learns that {value} is chosen.")),
];
