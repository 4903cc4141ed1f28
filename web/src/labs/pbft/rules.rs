//! The rules of PBFT, in our own words.

use crate::labs::declared::dictionary::{Entry, heading, rule};
use crate::shared::words::text;

pub(super) const RULES: &[Entry] = &[
    heading("ordering", text!("The three phases")),
    heading("state", text!("Execution and checkpoints")),
    heading("client", text!("Client")),
    heading("view_change", text!("View change")),
    heading("catch_up", text!("Catching up")),
    rule(
        "assign",
        text!("The primary gives each request the next number, and sends a pre-prepare."),
    ),
    rule(
        "accept",
        text!("A backup accepts one signed request for each view and number, and sends a prepare."),
    ),
    rule(
        "refuse",
        text!(
            "A backup refuses a second request for a number, and any request that no client \
             signed."
        ),
    ),
    rule(
        "prepare",
        text!("With a quorum of matching prepares, a replica is prepared and sends a commit."),
    ),
    rule("decide", text!("With a quorum of matching commits, a number is decided in every view.")),
    rule(
        "execute",
        text!(
            "A replica executes a number once a quorum has committed it and all lower ones are \
             executed."
        ),
    ),
    rule("stabilize", text!("A checkpoint is stable once a quorum has signed the same digest.")),
    rule("install", text!("A replica that is behind installs a state that a quorum has signed.")),
    rule(
        "match_replies",
        text!("A client needs f + 1 matching replies, or a quorum if fast reads are on."),
    ),
    rule(
        "suspect",
        text!("A backup that waits too long stops voting, and asks for the next view."),
    ),
    rule("join", text!("A replica joins a view change that f + 1 others ask for.")),
    rule(
        "enter_view",
        text!("A new view needs a quorum of view changes, and keeps every prepared request."),
    ),
    rule(
        "refuse_view",
        text!("A backup repeats the new primary's computation, and refuses a view that differs."),
    ),
    rule("adopt", text!("The commits of a quorum prove a decision, whoever forwards them.")),
];
