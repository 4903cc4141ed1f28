//! The sentences for the queries and trace events of the quorums lab.

use crate::labs::declared::dictionary::{Entry, event, question, statement};
use crate::shared::words::text;

pub(super) const SENTENCES: &[Entry] = &[
    // Trace events.
    event("read_begun", text!("{node} coordinates a read of {key}, and asks all replicas.")),
    event(
        "versions_queried",
        text!("{node} coordinates a write of {key}, and first asks for its versions."),
    ),
    event(
        "version_issued",
        text!(
            "{node} stamps the value {value} with version {version}, and sends it to all replicas."
        ),
    ),
    event(
        "put_resumed",
        text!("{node} knows {client}'s write already, and sends it again with the same version."),
    ),
    event("reply_counted", text!("{node} has {count} of the {needed} replies that it needs.")),
    event(
        "ack_counted",
        text!("{node} has {count} of the {needed} acknowledgements that it needs."),
    ),
    event(
        "write_back_begun",
        text!("{node} has read {value}, and writes it back before it answers."),
    ),
    event(
        "read_answered",
        text!("{node} answers the read with {value}, after replies from {quorum}."),
    ),
    event("repair_sent", text!("{node} sends the result to {replicas}, and does not wait.")),
    event(
        "write_answered",
        text!("{node} reports the write as done, after acknowledgements from {quorum}."),
    ),
    event("asked_again", text!("{node} has no reply from {replicas}, and asks again.")),
    event("fallback_asked", text!("{node} asks the fallback {fallback} in place of {replica}.")),
    event("copy_reported", text!("{node} reports its copy: {value}.")),
    event("copy_changed", text!("{node} now holds {key} = {value}, version {version}.")),
    event("copy_kept", text!("{node} keeps {value}, version {version}.")),
    event("hint_kept", text!("{node} keeps {value} as a hint for {replica}.")),
    event("hint_dropped", text!("{node} drops its hint, which {replica} now has.")),
    event(
        "identity_taken",
        text!("{node} finds its disk empty, and takes a new identity for its versions."),
    ),
    event(
        "late_repair_sent",
        text!("After a late reply from {late}, {node} sends {value} to {replicas} as a repair."),
    ),
    event(
        "request_abandoned",
        text!("{node} gives up the request of {client}, which has stopped asking."),
    ),
    // Queries.
    question("holds", text!("Which value does {1} hold?")),
    statement("holds", text!("{1} holds {answer}")),
    statement("holds nothing", text!("{1} holds no value")),
    question("hints", text!("How many hints does {1} keep?")),
    statement("hints", text!("hints on {1}: {answer}")),
    question("value", text!("What is the newest value of {1} among the replicas?")),
    statement("value", text!("the newest value of {1} is {answer}")),
    statement("value nothing", text!("no replica has {1}")),
    question("siblings", text!("How many values does {1} have?")),
    statement("siblings", text!("values of {1}: {answer}")),
    question("holders", text!("How many replicas have the newest version of {1}?")),
    statement("holders", text!("replicas with the newest version of {1}: {answer}")),
    question("converged", text!("Do the replicas agree?")),
    statement("converged yes", text!("the replicas agree")),
    statement("converged no", text!("the replicas do not agree")),
    question("fresh", text!("Is {1}'s read up to date?")),
    statement("fresh yes", text!("{1}'s read is up to date")),
    statement("fresh no", text!("{1} has read an old value")),
    question("stale_reads", text!("How many reads have missed a finished write?")),
    statement("stale_reads", text!("stale reads: {answer}")),
    question("reversed_reads", text!("How many reads have gone back in time?")),
    statement("reversed_reads", text!("reads that went back in time: {answer}")),
    question("lost_writes", text!("How many writes have lost to an earlier one?")),
    statement("lost_writes", text!("lost writes: {answer}")),
];
