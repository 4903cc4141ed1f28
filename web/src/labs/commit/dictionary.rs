//! The words of the commit lab.

use crate::labs::commit::checks::CHECKS;
use crate::labs::commit::rules::RULES;
use crate::labs::commit::sentences::SENTENCES;
use crate::labs::declared::dictionary::{Dictionary, Entry, entry, joined};
use crate::words::text;

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: text!("Commit", "Commit"),
    subject: text!("Atomic commit", "Commit atomik"),
    entries: &joined::<{ TERMS.len() + CHECKS.len() + RULES.len() + SENTENCES.len() }>(&[
        TERMS, CHECKS, RULES, SENTENCES,
    ]),
};

/// The labels, the settings and the stories.
const TERMS: &[Entry] = &[
    // States and outcomes
    entry("idle", text!("idle", "siaga", context = "in no transaction")),
    entry("waiting", text!("waiting", "menunggu")),
    entry("prepared", text!("prepared", "prepared")),
    entry("precommitted", text!("pre-committed", "pre-committed")),
    entry("committed", text!("committed", "di-commit")),
    entry("aborted", text!("aborted", "di-abort")),
    entry("undecided", text!("undecided", "belum diputuskan")),
    entry("split", text!("split outcome", "hasil terbelah")),
    // Messages and requests
    entry("transfer", text!("transfer", "transfer", context = "noun: a transfer of money")),
    entry("spread", text!("pay all others", "bayar ke semua")),
    entry("pay", text!("pay one", "bayar ke satu")),
    entry("read", text!("read", "baca")),
    entry("answer", text!("answer", "jawaban")),
    entry("prepare", text!("prepare", "prepare")),
    entry("refused", text!("refused", "menolak", context = "a participant has voted no")),
    entry("precommit", text!("pre-commit", "pre-commit")),
    entry("commit", text!("commit", "commit")),
    entry("abort", text!("abort", "abort")),
    entry("ack", text!("ack", "ack")),
    entry("inquire", text!("decision?", "keputusan?")),
    entry("unsure", text!("don't know", "tidak tahu")),
    entry("new_ballot", text!("new ballot", "ballot baru")),
    entry("promise", text!("promise", "janji")),
    entry("accept", text!("accept", "accept")),
    entry("accepted", text!("accepted", "accepted")),
    entry("nack", text!("nack", "nack")),
    entry("from", text!("from", "dari")),
    entry("to", text!("to", "ke")),
    entry("amount", text!("amount", "jumlah")),
    entry("account", text!("account", "rekening")),
    // Fields and facts
    entry("balance", text!("balance", "saldo", context = "of an account")),
    entry("locked", text!("locked", "terkunci")),
    entry("transaction", text!("transaction", "transaksi")),
    entry("unanswered", text!("unanswered", "belum dijawab")),
    entry("replies", text!("replies", "balasan")),
    entry("records", text!("commit records", "catatan commit")),
    entry("promised", text!("promised ballot", "ballot yang dijanjikan")),
    entry("vote", text!("vote", "suara", context = "noun: a server's vote")),
    entry("voted_in", text!("ballot of the vote", "ballot suaranya")),
    entry("ballot", text!("ballot", "ballot")),
    entry("outcome", text!("outcome", "hasil")),
    entry("restarted", text!("restarted", "pernah hidup lagi")),
    entry("deciding", text!("still deciding", "masih memutuskan")),
    entry("in_doubt", text!("in doubt", "ragu")),
    entry("doubters", text!("participants in doubt", "partisipan yang ragu")),
    entry("refusals", text!("refusals at locks", "penolakan karena lock")),
    entry("total", text!("total money", "total uang")),
    entry("adds_up", text!("money adds up", "jumlah uang cocok")),
    // Timers
    entry("request_timeout timer", text!("vote timeout", "timeout suara")),
    entry("silence timer", text!("decision timeout", "timeout keputusan")),
    // Parameters and settings
    entry("two_phase", text!("Two-phase commit", "Two-phase commit")),
    entry("three_phase", text!("Three-phase commit", "Three-phase commit")),
    entry("replicated", text!("Decision by Paxos", "Keputusan lewat Paxos")),
    entry("protocol", text!("Protocol", "Protokol")).about(text!(
        "Two-phase commit blocks when its coordinator is down. Three-phase commit does not, but a \
         partition can split it. Paxos needs only two of three acceptors.",
        "Two-phase commit terhenti saat koordinator mati. Three-phase commit tidak, tetapi partisi \
         bisa membelahnya. Paxos hanya butuh dua dari tiga acceptor."
    )),
    entry("vote_timeout", text!("Vote timeout", "Timeout suara")).about(text!(
        "The coordinator waits this long for a round of replies.",
        "Koordinator menunggu satu putaran balasan selama waktu ini."
    )),
    entry("decision_timeout", text!("Decision timeout", "Timeout keputusan")).about(text!(
        "A participant in doubt waits this long before it acts, and between its attempts.",
        "Partisipan yang ragu menunggu selama ini sebelum bertindak, dan di antara percobaannya."
    )),
    entry("cooperative_termination", text!("Ask the other participants", "Tanya partisipan lain"))
        .about(text!(
            "A participant in doubt also asks its peers for the decision. Three-phase commit \
             always does.",
            "Partisipan yang ragu juga menanyakan keputusan ke rekannya. Three-phase commit selalu \
             begitu."
        )),
    // Stories
    entry("commit-transfer", text!("A transfer commits", "Sebuah transfer di-commit"))
        .about(text!(
            "How do three machines commit as one?",
            "Bagaimana tiga mesin commit serempak?"
        ))
        .guide(text!(
            "Transfer more than n1 has, or crash a node in the middle of a transfer.",
            "Transfer melebihi saldo n1, atau matikan sebuah node di tengah transfer."
        )),
    entry("commit-no-majority", text!("One participant is down", "Satu partisipan mati"))
        .about(text!(
            "Is a majority of yes votes enough to commit?",
            "Cukupkah mayoritas suara ya untuk commit?"
        ))
        .guide(text!(
            "Crash n3 just after its vote instead, and restart it later.",
            "Coba matikan n3 tepat setelah ia bersuara, lalu hidupkan lagi."
        )),
    entry("commit-blocks", text!("The coordinator crashes", "Koordinator crash"))
        .about(text!("Why does two-phase commit block?", "Mengapa two-phase commit bisa terhenti?"))
        .guide(text!(
            "Compare the two branches. Can a participant tell them apart?",
            "Bandingkan kedua cabang. Bisakah partisipan membedakannya?"
        )),
    entry("commit-ask-peer", text!("One participant knows", "Satu partisipan tahu"))
        .about(text!(
            "Must participants always wait for a crashed coordinator?",
            "Haruskah partisipan selalu menunggu koordinator yang crash?"
        ))
        .guide(text!(
            "Crash n1 before the others ask it.",
            "Matikan n1 sebelum yang lain bertanya kepadanya."
        )),
    entry(
        "commit-lost-disk",
        text!("The coordinator loses its disk", "Koordinator kehilangan disk"),
    )
    .about(text!(
        "What if the only copy of the decision is lost?",
        "Bagaimana jika satu-satunya salinan keputusan hilang?"
    ))
    .guide(text!(
        "Heal the partition before the coordinator returns.",
        "Pulihkan partisi sebelum koordinator hidup lagi."
    )),
    entry("commit-three-phase", text!("Three-phase commit", "Three-phase commit"))
        .about(text!(
            "Does a third phase end the blocking?",
            "Apakah fase ketiga mencegah protokol terhenti?"
        ))
        .guide(text!(
            "Crash the coordinator just after it sends pre-commit instead.",
            "Coba matikan koordinator tepat setelah ia mengirim pre-commit."
        )),
    entry(
        "commit-three-phase-split",
        text!("Three phases and a partition", "Tiga fase dan sebuah partisi"),
    )
    .about(text!(
        "Does three-phase commit survive a partition?",
        "Apakah three-phase commit tahan terhadap partisi?"
    ))
    .guide(text!(
        "Heal the partition before the timeouts expire.",
        "Pulihkan partisi sebelum timeout habis."
    )),
    entry("commit-replicated", text!("Paxos keeps the decision", "Paxos menyimpan keputusan"))
        .about(text!("Why does Paxos not block?", "Mengapa Paxos tidak terhenti?"))
        .guide(text!(
            "Crash the coordinator before it proposes. Then crash two acceptors.",
            "Matikan koordinator sebelum ia mengusulkan. Lalu matikan dua acceptor."
        )),
];
