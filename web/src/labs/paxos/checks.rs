//! The words for the checks and the planted bugs of the Paxos lab.

use crate::labs::declared::dictionary::{Entry, entry};
use crate::shared::words::{Text, text};

// The areas of the bugs.
const BALLOTS: Text = text!("Competing ballots");
const VALUE: Text = text!("The proposed value");
const RESTARTS: Text = text!("Restarts and disks");
const LOG: Text = text!("Slots of the log");

pub(super) const CHECKS: &[Entry] = &[
    // Checks.
    entry("one_value_chosen", text!("One value is chosen"))
        .about(text!("Each slot has at most one chosen value, and a user or client asked for it.")),
    entry("promise_kept", text!("Promises are kept")).about(text!(
        "No server votes below a ballot that it has promised or voted in, or forgets a vote."
    )),
    entry("ballot_fresh", text!("Ballots are never reused"))
        .about(text!("Each ballot of a server is higher than all that it has used.")),
    entry("proposal_safe", text!("Proposals are safe")).about(text!(
        "A proposal follows a quorum of promises, and has the value of their highest vote."
    )),
    entry("proposed_in_order", text!("Slots are filled in order"))
        .about(text!("A leader skips no open slot, and stays within its window.")),
    entry("learned_was_chosen", text!("Learned values are chosen")).about(text!(
        "A value that a server takes for chosen has a quorum of votes in one ballot."
    )),
    entry("applied_in_order", text!("Commands apply in order")).about(text!(
        "Each answer results from applying the chosen commands in order, without a gap."
    )),
    entry("progress", text!("Progress"))
        .about(text!("Once faults stop, proposers finish, and one leader serves the clients.")),
    entry("stores_agree", text!("Stores agree"))
        .about(text!("Each server's store results from the chosen commands that it has applied.")),
    // Bugs.
    entry("vote_keeps_promise", text!("A vote does not raise the promise"))
        .about(text!(
            "A lower ballot can then overwrite the vote. The text of Paxos Made Simple omits this \
         rule; question 7 of Ongaro's Paxos quiz is about it."
        ))
        .area(BALLOTS),
    entry("old_promise_counts", text!("An old promise counts"))
        .about(text!(
            "A promise for an earlier ballot misses the votes cast since. From MyPaxos, issue 18."
        ))
        .area(BALLOTS),
    entry("empty_disk_votes", text!("A server with an empty disk votes"))
        .about(text!("It has forgotten its promises and votes. From Paxos Made Live, section 5.1."))
        .area(RESTARTS),
    entry("gaps_left", text!("A new leader leaves gaps"))
        .about(text!(
            "Without a no-op in the gap, no later command is applied. From paros, commit bf28d0f."
        ))
        .area(LOG),
    entry("answered_beyond_gap", text!("Answering beyond a gap"))
        .about(text!("An earlier slot can still change the answer. From paros, commit 113ab96."))
        .area(LOG),
    entry("stale_vote_learned", text!("A stale vote is learned after a restart"))
        .about(text!(
            "A server's own vote may be for a value that lost. From paros, commit 608bb58."
        ))
        .area(RESTARTS),
    entry("ballot_reused", text!("A ballot is reused after a restart"))
        .about(text!(
            "One ballot can then carry two values. From question 6 of Ongaro's Paxos quiz."
        ))
        .area(RESTARTS),
    entry("prefix_ignores_ballot", text!("A vote of any ballot is learned"))
        .about(text!(
            "When the leader says that a slot is chosen, only a vote in its ballot is sure to be \
         right. From question 4 of Ongaro's Paxos quiz."
        ))
        .area(LOG),
    entry("promise_forgotten", text!("A restart forgets the promise"))
        .about(text!(
            "The server can then vote in a ballot that it promised to ignore. From MIT 6.5840."
        ))
        .area(RESTARTS),
    entry("first_vote_adopted", text!("The first reported vote is adopted"))
        .about(text!("Only the vote of the highest ballot is safe to adopt. From MIT 6.5840."))
        .area(VALUE),
    entry("votes_counted_by_value", text!("Votes are added up across ballots"))
        .about(text!("Votes from different ballots choose nothing. From MIT 6.5840."))
        .area(BALLOTS),
    entry("store_not_rebuilt", text!("A restart empties the store"))
        .about(text!(
            "The server still counts its slots as applied. Clients notice only once it leads."
        ))
        .area(LOG),
    entry("own_value_kept", text!("A proposer keeps its own value"))
        .about(text!("It ignores the reported votes, one of which may be for a chosen value."))
        .area(VALUE),
];
