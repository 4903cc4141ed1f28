//! The rules of replication by quorums, in our own words.

use crate::labs::declared::dictionary::{Entry, heading, rule};
use crate::shared::words::text;

pub(super) const RULES: &[Entry] = &[
    heading("coordinator", text!("Coordinator")),
    heading("versions", text!("Versions")),
    heading("repair", text!("Read repair")),
    heading("replica", text!("Replica")),
    heading("hints", text!("Fallback")),
    rule("ask_all", text!("Any server can coordinate a read. It asks all replicas.")),
    rule("read_versions", text!("A write first reads the versions of R replicas.")),
    rule("await_replies", text!("A query needs replies from R replicas.")),
    rule("await_acks", text!("A write needs W replicas that hold it, and a write-back W or R.")),
    rule("answer_read", text!("A read returns the newest of its replies, with any siblings.")),
    rule(
        "write_back",
        text!("With blocking repair, a read puts its result on a quorum before it answers."),
    ),
    rule(
        "repair_later",
        text!(
            "A read that has found an old copy sends its result to the replicas, without waiting."
        ),
    ),
    rule("answer_write", text!("A write is done once W servers have acknowledged it.")),
    rule("ask_again", text!("After a timeout, the coordinator asks the silent replicas again.")),
    rule("give_up", text!("The coordinator gives up a request that its client no longer repeats.")),
    rule(
        "use_late_reply",
        text!("A reply that comes after a read's quorum is still used to repair old copies."),
    ),
    rule("keep_version", text!("A repeated put keeps its version, so it takes effect only once.")),
    rule(
        "count_up",
        text!(
            "A write takes the highest version that it has read, plus one. The server's name \
             breaks ties."
        ),
    ),
    rule("read_clock", text!("A write takes the time of its coordinator's clock as its version.")),
    rule("replace_read", text!("A write replaces only the values that its client has read.")),
    rule(
        "new_identity",
        text!(
            "A server with an empty disk takes a new identity, so that no version is used twice."
        ),
    ),
    rule("report_copy", text!("A server answers a query with its copy.")),
    rule(
        "merge",
        text!("A replica keeps the newer of two copies, or both if they are concurrent."),
    ),
    rule("stand_in", text!("A silent replica's request also goes to a fallback.")),
    rule(
        "keep_hint",
        text!("A fallback keeps a write as a hint until its replica has acknowledged it."),
    ),
];
