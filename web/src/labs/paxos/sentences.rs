//! The sentences for the queries, requests and trace events of the Paxos lab.

use crate::labs::declared::dictionary::{Entry, brief, event, question, statement};
use crate::words::text;

pub(super) const SENTENCES: &[Entry] = &[
    // Requests and trace events.
    brief("propose", text!("{node} wants {value}", "{node} ingin {value}")),
    event(
        "ballot_begun",
        text!(
            "{node} begins ballot {ballot} and asks for promises.",
            "{node} memulai ballot {ballot} dan meminta janji."
        ),
    ),
    event(
        "ballot_promised",
        text!(
            "{node} promises not to vote below ballot {ballot}.",
            "{node} berjanji tidak memberi suara di bawah ballot {ballot}."
        ),
    ),
    event(
        "ballot_refused",
        text!(
            "{node} refuses ballot {ballot}, because it has promised {promised}.",
            "{node} menolak ballot {ballot}, karena sudah berjanji untuk {promised}."
        ),
    ),
    event(
        "promises_counted",
        text!(
            "{node} has a quorum of promises for ballot {ballot}: {quorum}.",
            "{node} mendapat janji dari kuorum untuk ballot {ballot}: {quorum}."
        ),
    ),
    event(
        "value_proposed",
        text!(
            "{node} finds slot {slot} free and proposes {value} in ballot {ballot}.",
            "{node} mendapati slot {slot} kosong dan mengusulkan {value} di ballot {ballot}."
        ),
    ),
    event(
        "value_adopted",
        text!(
            "{node} must propose {value} for slot {slot}: {reported_by} reported that vote.",
            "{node} wajib mengusulkan {value} untuk slot {slot}: {reported_by} melaporkannya."
        ),
    ),
    event(
        "vote_cast",
        text!(
            "{node} votes for {value} in ballot {ballot}, slot {slot}.",
            "{node} memberi suara untuk {value} di ballot {ballot}, slot {slot}."
        ),
    ),
    event(
        "votes_counted",
        text!(
            "{node} has a quorum of votes for {value} in ballot {ballot}: {quorum}.",
            "{node} mendapat suara kuorum untuk {value} di ballot {ballot}: {quorum}."
        ),
    ),
    event(
        "value_learned",
        text!(
            "{node} learns that {value} is chosen in slot {slot}.",
            "{node} mengetahui bahwa {value} terpilih di slot {slot}."
        ),
    ),
    event(
        "ballot_preempted",
        text!(
            "{node} gives up ballot {ballot}, because it has heard of {higher}.",
            "{node} melepas ballot {ballot}, karena mendengar ada ballot {higher}."
        ),
    ),
    event(
        "promise_counted",
        text!(
            "{node} has {count} of the {needed} promises that ballot {ballot} needs.",
            "{node} punya {count} dari {needed} janji yang dibutuhkan ballot {ballot}."
        ),
    ),
    event(
        "vote_counted",
        text!(
            "{node} has {count} of the {needed} votes that {value} needs in ballot {ballot}.",
            "{node} punya {count} dari {needed} suara yang dibutuhkan {value} di ballot {ballot}."
        ),
    ),
    event(
        "client_redirected",
        text!(
            "{node} turns {client} away, because it does not lead.",
            "{node} menolak {client}, karena ia bukan leader."
        ),
    ),
    // Queries.
    question("chosen", text!("Which value is chosen?", "Nilai mana yang terpilih?")),
    statement("chosen", text!("{answer} is chosen", "{answer} terpilih")),
    statement("chosen none", text!("no value is chosen", "tidak ada nilai yang terpilih")),
    statement("chosen several", text!("several values are chosen", "beberapa nilai terpilih")),
    question(
        "chosen_values",
        text!("How many values are chosen?", "Ada berapa nilai yang terpilih?"),
    ),
    statement("chosen_values", text!("chosen values: {answer}", "{answer} nilai terpilih")),
    statement("chosen_values 1", text!("one value is chosen", "satu nilai terpilih")),
    question("learned", text!("Which value has {1} learned?", "Nilai mana yang diketahui {1}?")),
    statement("learned", text!("{1} has learned {answer}", "{1} tahu {answer} terpilih")),
    statement("learned none", text!("{1} has learned no value", "{1} belum tahu hasilnya")),
    question("voted", text!("Which value did {1} last vote for?", "Apa suara terakhir {1}?")),
    statement("voted", text!("{1} has voted for {answer}", "{1} memberi suara untuk {answer}")),
    statement("voted none", text!("{1} has not voted", "{1} belum memberi suara")),
    question("proposed", text!("Which value does {1} propose?", "Nilai mana yang diusulkan {1}?")),
    statement("proposed", text!("{1} proposes {answer}", "{1} mengusulkan {answer}")),
    statement("proposed none", text!("{1} has proposed no value", "{1} belum mengusulkan nilai")),
    question(
        "informed",
        text!("How many servers have learned a value?", "Berapa server yang tahu?"),
    ),
    statement(
        "informed",
        text!("servers that have learned: {answer}", "{answer} server sudah tahu"),
    ),
    question(
        "promised",
        text!("Which ballot has {1} promised?", "Ballot mana yang dijanjikan {1}?"),
    ),
    statement("promised", text!("{1}'s promise: {answer}", "janji {1}: {answer}")),
    question("voted_in", text!("In which ballot did {1} last vote?", "Di ballot mana suara {1}?")),
    statement("voted_in", text!("ballot of {1}'s vote: {answer}", "ballot suara {1}: {answer}")),
    question("leader", text!("Who is the leader?", "Siapa leader-nya?")),
    statement("leader", text!("{answer} leads", "{answer} memimpin")),
    statement("leader nobody", text!("nobody leads", "tidak ada leader")),
    question("ballots", text!("How many ballots have begun?", "Berapa ballot yang sudah dimulai?")),
    statement("ballots", text!("ballots begun: {answer}", "{answer} ballot sudah dimulai")),
    question(
        "proposals",
        text!("How often has {1} reached phase 2?", "Berapa kali {1} mencapai fase 2?"),
    ),
    statement(
        "proposals",
        text!("{1}'s ballots in phase 2: {answer}", "{1} {answer} kali di fase 2"),
    ),
    question("slot", text!("What is chosen in slot {1}?", "Apa yang terpilih di slot {1}?")),
    statement("slot", text!("slot {1} holds {answer}", "slot {1} berisi {answer}")),
    statement("slot none", text!("slot {1} is open", "slot {1} masih terbuka")),
    question("slot_kind", text!("What kind of value is in slot {1}?", "Apa jenis isi slot {1}?")),
    statement("slot_kind", text!("slot {1} holds {answer}", "slot {1} berisi {answer}")),
    statement("slot_kind none", text!("slot {1} is open", "slot {1} masih terbuka")),
    question(
        "log_length",
        text!("How long is the chosen log?", "Berapa panjang log yang terpilih?"),
    ),
    statement("log_length", text!("length of the chosen log: {answer}", "panjang log: {answer}")),
    question("entries", text!("How long is {1}'s log?", "Berapa panjang log {1}?")),
    statement("entries", text!("length of {1}'s log: {answer}", "panjang log {1}: {answer}")),
    question(
        "applied",
        text!("How many slots has {1} applied?", "Berapa slot yang diterapkan {1}?"),
    ),
    statement("applied", text!("slots applied by {1}: {answer}", "{1} menerapkan {answer} slot")),
    question("value", text!("What is the value of {1}?", "Berapa nilai {1}?")),
    statement("value", text!("{1} is {answer}", "{1} bernilai {answer}")),
    statement("value nothing", text!("{1} has no value", "{1} tidak punya nilai")),
];
