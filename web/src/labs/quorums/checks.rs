//! The words for the checks and the planted bugs of the quorums lab.

use crate::labs::declared::dictionary::{Entry, entry};
use crate::shared::words::{Text, text};

// The areas of the bugs.
const QUORUMS: Text = text!("Waiting for a quorum");
const VERSIONS: Text = text!("Versions and merging");

pub(super) const CHECKS: &[Entry] = &[
    // Checks.
    entry("quorum_counted", text!("Answers have a quorum")).about(text!(
        "Each answer follows from enough replies of servers that may count."
    )),
    entry("write_survives", text!("Writes survive")).about(text!(
        "An acknowledged write is on disk, and gives way only to a later one."
    )),
    entry("siblings_concurrent", text!("Siblings are concurrent"))
        .about(text!(
            "No sibling's client had read another sibling."
        )),
    entry("replicas_converge", text!("Replicas converge")).about(text!(
        "Once faults stop, each copy reaches all replicas, and each hint is handed off."
    )),
    entry("quorum_answers", text!("A quorum suffices")).about(text!(
        "A coordinator that reaches enough servers answers, even while the others are down."
    )),
    entry("version_unique", text!("Versions are unique")).about(text!(
        "Each put has one version, and no two puts have the same."
    )),
    // Bugs.
    entry(
        "write_back_unawaited",
        text!("A read does not wait for its write-back"),
    )
    .about(text!(
        "A later read can then return an older value. Cassandra's blocking read repair is there to \
         prevent this."
    ))
    .area(QUORUMS),
    entry(
        "fallback_counted",
        text!("A fallback counts towards a strict quorum"),
    )
    .about(text!(
        "A read can then miss an acknowledged write. Riak fixed this in riak_kv pull request 485."
    ))
    .area(QUORUMS),
    entry(
        "counter_restarts",
        text!("An empty disk restarts the versions"),
    )
    .about(text!(
        "Replicas then take a new write for one that was replaced. Reported in riak_kv issue 679."
    ))
    .area(VERSIONS),
    entry(
        "siblings_share_vector",
        text!("One vector stands for all siblings"),
    )
    .about(text!(
        "Siblings then pile up, although their clients have read them. Riak fixed this in riak_kv \
         pull request 746."
    ))
    .area(VERSIONS),
    entry(
        "equal_value_skipped",
        text!("An equal value keeps its old version"),
    )
    .about(text!(
        "The replicas' versions then never agree. Described in Weaviate's pull request 11865."
    ))
    .area(VERSIONS),
    entry(
        "write_back_insists",
        text!(
            "A write-back insists on the first replicas"
        ),
    )
    .about(text!(
        "One crash then blocks a read, although a quorum is up. Described in ScyllaDB's pull \
         request 29900."
    ))
    .area(QUORUMS),
];
