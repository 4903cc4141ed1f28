//! The lab's words. The names and values of a user's program are never looked up here.

use crate::labs::declared::dictionary::{Dictionary, Entry, brief, entry, event};
use crate::shared::words::text;

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: text!("Your code"),
    subject: text!("Your own protocol in JavaScript or Go"),
    entries: ENTRIES,
};

const ENTRIES: &[Entry] = &[
    entry("challenge", text!("Challenge"))
        .about(text!("Sets the clients' requests and the checks. The code stays the same.")),
    entry("blank", text!("Any protocol")),
    entry("echo", text!("Echo")),
    entry("exactly-once", text!("Exactly once", context = "a challenge's name")),
    entry("broadcast", text!("Broadcast")),
    entry("causal-order", text!("Causal order")),
    entry("register", text!("Register", context = "a replicated register")),
    entry("election", text!("Election")),
    entry("one-decision", text!("One decision")),
    entry("raft-store", text!("Raft store")),
    entry("client_pause", text!("Clients' pause"))
        .about(text!("The longest time that a client waits before its next request.")),
    entry("part", text!("Part of the lab"))
        .about(text!("Sets the checks of a course's Raft in Go, which then has no clients.")),
    entry("no_part", text!("None: serve clients")),
    entry("A", text!("A: elections")),
    entry("B", text!("B: the log")),
    entry("C", text!("C: persistence")),
    entry("D", text!("D: snapshots")),
    // Checks.
    entry("code_no_error", text!("No error"))
        .about(text!("The code throws no error, and its assertions hold.")),
    entry("code_bounded_work", text!("Bounded work"))
        .about(text!("The code stays within its limits on work, memory and messages.")),
    entry("code_right_answers", text!("Right answers"))
        .about(text!("Each answer that a client gets is one that the challenge allows.")),
    entry("code_right_deliveries", text!("Right deliveries")).about(text!(
        "Posted values are delivered once, in the order that the challenge asks for."
    )),
    entry("code_fields_shown", text!("Fields shown"))
        .about(text!("The code shows the fields that the challenge asks for.")),
    entry("code_one_leader", text!("One leader per term")).about(text!(
        "Each term has at most one leader. In JavaScript, it must have heard from a majority."
    )),
    entry("code_log_safe", text!("Committed entries stay"))
        .about(text!("Committed entries agree, cannot be lost, and hold every answered write.")),
    entry("code_same_applied", text!("Same entries applied"))
        .about(text!("All servers apply the same entries, in the order of the log.")),
    entry("code_progress", text!("Progress"))
        .about(text!("Once faults stop, the challenge's work gets done.")),
    // The clients' messages keep the types that the code sees.
    entry("request", text!("request", context = "a message type in JavaScript")),
    entry("reply", text!("reply", context = "a message type in JavaScript")),
    entry("redirect", text!("redirect", context = "a message type in JavaScript")),
    // States.
    entry("running", text!("running")),
    entry("follower", text!("follower")),
    entry("candidate", text!("candidate", context = "role in the user's code")),
    entry("leader", text!("leader")),
    entry("waiting", text!("waiting")),
    entry("stopped", text!("stopped")),
    // Fields and timers of the built-in nodes, and metrics.
    entry("answer", text!("answer", context = "noun")),
    entry("id", text!("id")),
    entry("echoes", text!("echoes")),
    entry("term", text!("term")),
    entry("commit", text!("commit index")),
    entry("work timer", text!("next request")),
    // The user's requests.
    entry("value", text!("value")),
    entry("next_request", text!("next request")),
    event("request", text!("{node} gets a request with the value {value}.")),
    brief("request", text!("{node}: request {value}")),
    event("next_request", text!("{node} makes its next request now.")),
    brief("next_request", text!("{node} asks")),
    entry("commands", text!("commands")),
    entry("start_commands", text!("call Start")),
    event("start_commands", text!("{node}'s Start is offered new commands: {commands}.")),
    brief("start_commands", text!("{node}: Start ×{commands}")),
];
