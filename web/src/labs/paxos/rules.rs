//! The rules of Paxos, in our own words.

use crate::labs::declared::dictionary::{Entry, event, heading, rule};
use crate::words::text;

pub(super) const RULES: &[Entry] = &[
    heading("proposer", text!("Proposer", "Proposer")),
    heading("acceptor", text!("Acceptor", "Acceptor")),
    heading("leader", text!("Leader", "Leader")),
    heading("learner", text!("Learner", "Learner")),
    rule(
        "begin_ballot",
        text!(
            "A proposer begins a ballot above all that it has heard of.",
            "Proposer memulai ballot di atas semua ballot yang pernah didengarnya."
        ),
    ),
    rule(
        "count_promises",
        text!(
            "A proposer needs promises from a quorum before it proposes.",
            "Proposer butuh janji dari kuorum sebelum mengusulkan nilai."
        ),
    ),
    rule(
        "adopt",
        text!(
            "A proposer must adopt the reported vote with the highest ballot.",
            "Proposer wajib memakai suara yang dilaporkan dengan ballot tertinggi."
        ),
    ),
    rule(
        "propose_own",
        text!(
            "If no promise reports a vote, the proposer may propose its own value.",
            "Jika tak ada janji yang melaporkan suara, proposer boleh mengusulkan nilainya sendiri."
        ),
    ),
    rule(
        "adopt_in_slot",
        text!(
            "In each open slot, a new leader proposes the reported vote with the highest ballot.",
            "Di tiap slot terbuka, leader baru mengusulkan suara dengan ballot tertinggi."
        ),
    ),
    rule(
        "fill_gap",
        text!(
            "A new leader fills a slot without a reported vote with a no-op.",
            "Leader baru mengisi slot tanpa laporan suara dengan no-op."
        ),
    ),
    rule(
        "await_votes",
        text!(
            "A proposer learns nothing until a quorum has voted in its ballot.",
            "Proposer belum tahu hasilnya sampai kuorum memberi suara di ballot-nya."
        ),
    ),
    rule(
        "count_votes",
        text!(
            "A value is chosen once a quorum has voted for it in one ballot.",
            "Nilai terpilih begitu kuorum memberinya suara dalam satu ballot."
        ),
    ),
    rule(
        "yield",
        text!(
            "A proposer that hears of a higher ballot gives up its own.",
            "Proposer yang mendengar ballot lebih tinggi melepas ballot-nya."
        ),
    ),
    rule(
        "promise",
        text!(
            "An acceptor promises a ballot above its last promise, and reports its last vote.",
            "Acceptor berjanji untuk ballot di atas janji terakhirnya, dan melaporkan suara \
             terakhirnya."
        ),
    ),
    rule(
        "refuse_ballot",
        text!(
            "An acceptor refuses a ballot below its promise.",
            "Acceptor menolak ballot di bawah janjinya."
        ),
    ),
    rule(
        "vote",
        text!(
            "An acceptor votes unless it has promised a higher ballot.",
            "Acceptor memberi suara, kecuali sudah berjanji untuk ballot yang lebih tinggi."
        ),
    ),
    rule(
        "refuse_vote",
        text!(
            "An acceptor never votes in a ballot below its promise.",
            "Acceptor tak pernah memberi suara di ballot di bawah janjinya."
        ),
    ),
    rule(
        "vote_in_slot",
        text!(
            "An acceptor votes in a slot unless it has promised a higher ballot.",
            "Acceptor memberi suara di sebuah slot, kecuali sudah berjanji untuk ballot yang lebih \
             tinggi."
        ),
    ),
    rule(
        "refuse_in_slot",
        text!(
            "One promise covers all slots: an acceptor never votes below it.",
            "Satu janji berlaku untuk semua slot: acceptor tak pernah memberi suara di bawahnya."
        ),
    ),
    rule(
        "take_request",
        text!(
            "A leader proposes a request in the next free slot, without another phase 1.",
            "Leader mengusulkan permintaan di slot kosong berikutnya, tanpa mengulang fase 1."
        ),
    ),
    rule(
        "redirect",
        text!("Only the leader takes requests.", "Hanya leader yang menerima permintaan."),
    ),
    rule(
        "learn",
        text!(
            "A server learns a value from a quorum of votes, or from a server that has learned it.",
            "Server mengetahui nilai dari suara kuorum, atau dari server yang sudah mengetahuinya."
        ),
    ),
    rule(
        "apply",
        text!(
            "A server applies chosen commands in slot order, and never beyond a gap.",
            "Server menerapkan perintah terpilih menurut urutan slot, tanpa melompati celah."
        ),
    ),
    // The steps that have a sentence of their rule's own.
    event(
        "adopt",
        text!(
            "{node} must propose {value} in ballot {ballot}, because {reported_by} has voted for \
             it.",
            "{node} wajib mengusulkan {value} di ballot {ballot}, karena {reported_by} sudah \
             memberinya suara."
        ),
    ),
    event(
        "propose_own",
        text!(
            "{node} proposes {value} in ballot {ballot}, because no promise reports a vote.",
            "{node} mengusulkan {value} di ballot {ballot}, karena tak ada janji yang melaporkan \
             suara."
        ),
    ),
    event(
        "vote",
        text!(
            "{node} votes for {value} in ballot {ballot}.",
            "{node} memberi suara untuk {value} di ballot {ballot}."
        ),
    ),
    event(
        "refuse_vote",
        text!(
            "{node} refuses {value} in ballot {ballot}, because it has promised {promised}.",
            "{node} menolak {value} di ballot {ballot}, karena sudah berjanji untuk {promised}."
        ),
    ),
    event(
        "refuse_in_slot",
        text!(
            "{node} refuses {value} for slot {slot} in ballot {ballot}, because it has promised \
             {promised}.",
            "{node} menolak {value} untuk slot {slot} di ballot {ballot}, karena sudah berjanji \
             untuk {promised}."
        ),
    ),
    event(
        "learn",
        text!("{node} learns that {value} is chosen.", "{node} mengetahui bahwa {value} terpilih."),
    ),
];
