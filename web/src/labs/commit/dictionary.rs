//! The words of the commit lab.

use crate::labs::commit::checks::CHECKS;
use crate::labs::commit::rules::RULES;
use crate::labs::commit::sentences::SENTENCES;
use crate::labs::declared::dictionary::{Dictionary, Entry, entry, joined};

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: ["Commit", "Commit"],
    subject: ["Atomic commit", "Commit atomik"],
    entries: &joined::<{ TERMS.len() + CHECKS.len() + RULES.len() + SENTENCES.len() }>(&[
        TERMS, CHECKS, RULES, SENTENCES,
    ]),
};

/// The labels, the settings and the stories.
const TERMS: &[Entry] = &[
    // States and outcomes
    entry("idle", "idle", "siaga"),
    entry("waiting", "waiting", "menunggu"),
    entry("prepared", "prepared", "prepared"),
    entry("precommitted", "pre-committed", "pre-committed"),
    entry("committed", "committed", "di-commit"),
    entry("aborted", "aborted", "di-abort"),
    entry("undecided", "undecided", "belum diputuskan"),
    entry("split", "split outcome", "hasil terbelah"),
    // Messages and requests
    entry("transfer", "transfer", "transfer"),
    entry("spread", "pay all others", "bayar ke semua"),
    entry("pay", "pay one", "bayar ke satu"),
    entry("read", "read", "baca"),
    entry("answer", "answer", "jawaban"),
    entry("prepare", "prepare", "prepare"),
    entry("refused", "refused", "menolak"),
    entry("precommit", "pre-commit", "pre-commit"),
    entry("commit", "commit", "commit"),
    entry("abort", "abort", "abort"),
    entry("ack", "ack", "ack"),
    entry("inquire", "decision?", "keputusan?"),
    entry("unsure", "don't know", "tidak tahu"),
    entry("new_ballot", "new ballot", "ballot baru"),
    entry("promise", "promise", "janji"),
    entry("accept", "accept", "accept"),
    entry("accepted", "accepted", "accepted"),
    entry("nack", "nack", "nack"),
    entry("from", "from", "dari"),
    entry("to", "to", "ke"),
    entry("amount", "amount", "jumlah"),
    entry("account", "account", "rekening"),
    // Fields and facts
    entry("balance", "balance", "saldo"),
    entry("locked", "locked", "terkunci"),
    entry("transaction", "transaction", "transaksi"),
    entry("unanswered", "unanswered", "belum dijawab"),
    entry("replies", "replies", "balasan"),
    entry("records", "commit records", "catatan commit"),
    entry("promised", "promised ballot", "ballot yang dijanjikan"),
    entry("vote", "vote", "suara"),
    entry("voted_in", "ballot of the vote", "ballot suaranya"),
    entry("ballot", "ballot", "ballot"),
    entry("outcome", "outcome", "hasil"),
    entry("restarted", "restarted", "pernah hidup lagi"),
    entry("deciding", "still deciding", "masih memutuskan"),
    entry("in_doubt", "in doubt", "ragu"),
    entry("doubters", "participants in doubt", "partisipan yang ragu"),
    entry("refusals", "refusals at locks", "penolakan karena lock"),
    entry("total", "total money", "total uang"),
    entry("adds_up", "money adds up", "jumlah uang cocok"),
    // Timers
    entry("request_timeout timer", "vote timeout", "timeout suara"),
    entry("silence timer", "decision timeout", "timeout keputusan"),
    // Parameters and settings
    entry("two_phase", "Two-phase commit", "Two-phase commit"),
    entry("three_phase", "Three-phase commit", "Three-phase commit"),
    entry("replicated", "Decision by Paxos", "Keputusan lewat Paxos"),
    entry("protocol", "Protocol", "Protokol").about(
        "Two-phase commit blocks when its coordinator is down. Three-phase commit does \
         not, but a partition can split it. Paxos needs only two of three acceptors.",
        "Two-phase commit terhenti saat koordinator mati. Three-phase commit tidak, \
         tetapi partisi bisa membelahnya. Paxos hanya butuh dua dari tiga acceptor.",
    ),
    entry("vote_timeout", "Vote timeout", "Timeout suara").about(
        "The coordinator waits this long for a round of replies.",
        "Koordinator menunggu satu putaran balasan selama waktu ini.",
    ),
    entry("decision_timeout", "Decision timeout", "Timeout keputusan").about(
        "A participant in doubt waits this long before it acts, and between its attempts.",
        "Partisipan yang ragu menunggu selama ini sebelum bertindak, dan di antara \
         percobaannya.",
    ),
    entry("cooperative_termination", "Ask the other participants", "Tanya partisipan lain").about(
        "A participant in doubt also asks its peers for the decision. Three-phase commit \
         always does.",
        "Partisipan yang ragu juga menanyakan keputusan ke rekannya. Three-phase commit \
         selalu begitu.",
    ),
    // Stories
    entry("commit-transfer", "A transfer commits", "Sebuah transfer di-commit")
        .about("How do three machines commit as one?", "Bagaimana tiga mesin commit serempak?")
        .guide(
            "Transfer more than n1 has, or crash a node in the middle of a transfer.",
            "Transfer melebihi saldo n1, atau matikan sebuah node di tengah transfer.",
        ),
    entry("commit-no-majority", "One participant is down", "Satu partisipan mati")
        .about(
            "Is a majority of yes votes enough to commit?",
            "Cukupkah mayoritas suara ya untuk commit?",
        )
        .guide(
            "Crash n3 just after its vote instead, and restart it later.",
            "Coba matikan n3 tepat setelah ia bersuara, lalu hidupkan lagi.",
        ),
    entry("commit-blocks", "The coordinator crashes", "Koordinator crash")
        .about("Why does two-phase commit block?", "Mengapa two-phase commit bisa terhenti?")
        .guide(
            "Compare the two branches. Can a participant tell them apart?",
            "Bandingkan kedua cabang. Bisakah partisipan membedakannya?",
        ),
    entry("commit-ask-peer", "One participant knows", "Satu partisipan tahu")
        .about(
            "Must participants always wait for a crashed coordinator?",
            "Haruskah partisipan selalu menunggu koordinator yang crash?",
        )
        .guide(
            "Crash n1 before the others ask it.",
            "Matikan n1 sebelum yang lain bertanya kepadanya.",
        ),
    entry("commit-lost-disk", "The coordinator loses its disk", "Koordinator kehilangan disk")
        .about(
            "What if the only copy of the decision is lost?",
            "Bagaimana jika satu-satunya salinan keputusan hilang?",
        )
        .guide(
            "Heal the partition before the coordinator returns.",
            "Pulihkan partisi sebelum koordinator hidup lagi.",
        ),
    entry("commit-three-phase", "Three-phase commit", "Three-phase commit")
        .about(
            "Does a third phase end the blocking?",
            "Apakah fase ketiga mencegah protokol terhenti?",
        )
        .guide(
            "Crash the coordinator just after it sends pre-commit instead.",
            "Coba matikan koordinator tepat setelah ia mengirim pre-commit.",
        ),
    entry(
        "commit-three-phase-split",
        "Three phases and a partition",
        "Tiga fase dan sebuah partisi",
    )
    .about(
        "Does three-phase commit survive a partition?",
        "Apakah three-phase commit tahan terhadap partisi?",
    )
    .guide(
        "Heal the partition before the timeouts expire.",
        "Pulihkan partisi sebelum timeout habis.",
    ),
    entry("commit-replicated", "Paxos keeps the decision", "Paxos menyimpan keputusan")
        .about("Why does Paxos not block?", "Mengapa Paxos tidak terhenti?")
        .guide(
            "Crash the coordinator before it proposes. Then crash two acceptors.",
            "Matikan koordinator sebelum ia mengusulkan. Lalu matikan dua acceptor.",
        ),
];
