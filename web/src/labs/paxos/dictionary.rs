//! The words of the Paxos lab.

use crate::labs::declared::dictionary::{Dictionary, Entry, entry, joined};
use crate::labs::paxos::checks::CHECKS;
use crate::labs::paxos::rules::RULES;
use crate::labs::paxos::sentences::SENTENCES;
use crate::words::text;

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: text!("Paxos", "Paxos"),
    subject: text!("Paxos and Multi-Paxos", "Paxos dan Multi-Paxos"),
    entries: &joined::<{ TERMS.len() + CHECKS.len() + RULES.len() + SENTENCES.len() }>(&[
        TERMS, CHECKS, RULES, SENTENCES,
    ]),
};

/// The labels, the settings and the stories.
const TERMS: &[Entry] = &[
    // States.
    entry("idle", text!("acceptor", "acceptor")),
    entry("preparing", text!("phase 1", "fase 1")),
    entry("leading", text!("phase 2", "fase 2")),
    entry("waiting", text!("waiting", "tunggu", context = "a proposer backs off")),
    entry("learning_only", text!("learner", "learner")),
    // Messages and requests.
    entry("prepare", text!("prepare", "prepare")),
    entry("promise", text!("promise", "janji")),
    entry("accept", text!("accept", "accept")),
    entry("accepted", text!("accepted", "accepted")),
    entry("nack", text!("nack", "nack")),
    entry("chosen", text!("chosen", "terpilih")),
    entry("fetch", text!("fetch", "fetch")),
    entry("propose", text!("propose", "usulkan")),
    // A write on the map. The quorum of phase 2 need not be a majority.
    entry("write among servers", text!("to a quorum and back", "ke kuorum dan kembali"))
        .about(text!("to quorum", "ke kuorum")),
    // Fields, facts and their values.
    entry("promised", text!("promised ballot", "ballot yang dijanjikan")),
    entry("voted", text!("last vote", "suara terakhir")),
    entry("voted_in", text!("ballot of that vote", "ballot suara itu")),
    entry("learned", text!("learned value", "nilai yang diketahui")),
    entry("wants", text!("wants to propose", "ingin mengusulkan")),
    entry("ballot", text!("own ballot", "ballot sendiri")),
    entry("round", text!("promised round", "ronde yang dijanjikan")),
    entry("entries", text!("last slot", "slot terakhir")),
    entry("applied", text!("applied slots", "slot yang diterapkan")),
    entry("value", text!("value", "nilai")),
    entry("leader", text!("leader", "leader")),
    entry("ballots", text!("ballots begun", "ballot yang dimulai")),
    entry("proposals", text!("ballots in phase 2", "ballot di fase 2")),
    entry("informed", text!("servers that have learned", "server yang sudah tahu")),
    entry("chosen_values", text!("most values in one slot", "nilai terbanyak di satu slot")),
    entry("log_length", text!("slots chosen without a gap", "slot terpilih tanpa celah")),
    entry("X", text!("X", "X")),
    entry("Y", text!("Y", "Y")),
    entry("Z", text!("Z", "Z")),
    entry("none", text!("none", "tidak ada")),
    entry("several", text!("several", "lebih dari satu")),
    entry("command", text!("a command", "sebuah perintah")),
    entry("no-op", text!("a no-op", "no-op")),
    // Parameters and settings.
    entry("log", text!("Multi-Paxos", "Multi-Paxos")).about(text!(
        "On: the servers choose a log of clients' commands. Off: they choose a single value.",
        "Hidup: server memilih log berisi perintah klien. Mati: server memilih satu nilai."
    )),
    entry("phase1_quorum", text!("Phase 1 quorum", "Kuorum fase 1")).about(text!(
        "The promises that a proposer needs. 0 means a majority.",
        "Jumlah janji yang dibutuhkan proposer. 0 berarti mayoritas."
    )),
    entry("phase2_quorum", text!("Phase 2 quorum", "Kuorum fase 2")).about(text!(
        "The votes that choose a value. 0 means a majority. Paxos is safe only if the two quorums \
         add up to more than the servers.",
        "Jumlah suara agar nilai terpilih. 0 berarti mayoritas. Paxos hanya aman jika jumlah kedua \
         kuorum melebihi jumlah server."
    )),
    entry("ballot_timeout", text!("Ballot timeout", "Timeout ballot")).about(text!(
        "A server begins a new ballot after this time without progress.",
        "Server memulai ballot baru jika selama ini tidak ada kemajuan."
    )),
    entry("heartbeat", text!("heartbeat", "heartbeat")).about(text!(
        "The interval between the heartbeats of a Multi-Paxos leader.",
        "Interval antara heartbeat leader Multi-Paxos."
    )),
    entry("backoff", text!("Backoff", "Backoff")).about(text!(
        "An overtaken proposer waits for a random time. Without it, two can duel forever.",
        "Proposer yang disalip menunggu selama waktu acak. Tanpanya, dua proposer bisa berduel \
         selamanya."
    )),
    entry("slot_window", text!("Slot window (α)", "Jendela slot (α)")).about(text!(
        "The slots that a leader may have open at once. More are faster, but can leave gaps.",
        "Jumlah slot yang boleh terbuka sekaligus. Makin banyak makin cepat, tetapi bisa \
         menyisakan celah."
    )),
    // Stories.
    entry("paxos-chosen", text!("Chosen before anybody knows", "Terpilih sebelum ada yang tahu"))
        .about(text!("When is a value chosen?", "Kapan sebuah nilai terpilih?"))
        .guide(text!(
            "Crash the proposer at different moments, then let another server propose Z.",
            "Matikan proposer pada saat yang berbeda-beda, lalu minta server lain mengusulkan Z."
        )),
    entry("paxos-late-vote", text!("A late vote", "Suara yang terlambat"))
        .about(text!(
            "X is chosen. Can a server still vote for Y?",
            "X sudah terpilih. Masih bisakah server memberi suara untuk Y?"
        ))
        .guide(text!(
            "Heal the partition before n1 begins its ballot. Does n4 still vote for Y?",
            "Pulihkan partisi sebelum n1 memulai ballot. Apakah n4 tetap memilih Y?"
        )),
    entry(
        "paxos-different-ballots",
        text!("A majority is not enough", "Mayoritas saja tidak cukup"),
    )
    .about(text!(
        "Two of three servers have voted for X. Is it chosen?",
        "Dua dari tiga server memberi suara untuk X. Apakah X terpilih?"
    ))
    .guide(text!(
        "Crash n2 instead of n3, and see which value wins.",
        "Matikan n2, bukan n3, lalu lihat nilai mana yang menang."
    )),
    entry("paxos-duel", text!("Duelling proposers", "Duel proposer"))
        .about(text!(
            "Two proposers keep overtaking each other. Who wins?",
            "Dua proposer terus saling menyalip. Siapa yang menang?"
        ))
        .guide(text!(
            "End the duel without backoff: pause a proposer, or delay one prepare.",
            "Akhiri duel tanpa backoff: jeda satu proposer, atau tunda satu prepare."
        )),
    entry("paxos-flp", text!("The FLP theorem", "Teorema FLP"))
        .about(text!(
            "FLP: can a consensus protocol promise to finish?",
            "FLP: bisakah protokol konsensus menjamin akan selesai?"
        ))
        .guide(text!(
            "Prolong the schedule: pause each proposer once n2 has promised it.",
            "Perpanjang jadwalnya: jeda tiap proposer begitu n2 berjanji kepadanya."
        )),
    entry("paxos-gap", text!("A gap in the log", "Celah di log"))
        .about(text!(
            "A new leader hears of slots 1, 2 and 4. What goes into slot 3?",
            "Leader baru mendengar slot 1, 2, dan 4. Apa isi slot 3?"
        ))
        .guide(text!(
            "Restart n1 before the new ballot, and let it time out first. What is in slot 3?",
            "Hidupkan n1 sebelum ballot baru, dan buat ia timeout lebih dulu. Apa isi slot 3?"
        )),
    entry("paxos-shortest-log", text!("The shortest log leads", "Log terpendek memimpin"))
        .about(text!(
            "Can the server with the shortest log become leader?",
            "Bisakah server dengan log terpendek menjadi leader?"
        ))
        .guide(text!(
            "Select n2's promise in flight to see the votes that it carries.",
            "Pilih janji n2 yang sedang dikirim untuk melihat suara yang dibawanya."
        )),
    entry("paxos-flexible-quorums", text!("Flexible quorums", "Kuorum fleksibel"))
        .about(text!(
            "Can writes go on with half of the servers down?",
            "Bisakah penulisan berlanjut saat separuh server mati?"
        ))
        .guide(text!(
            "Start a new run with quorums of 2 and 3. Which crashes does it survive?",
            "Mulai simulasi baru dengan kuorum 2 dan 3. Crash mana yang bisa diatasinya?"
        )),
    entry(
        "paxos-disjoint-quorums",
        text!("Quorums that do not overlap", "Kuorum yang tak beririsan"),
    )
    .about(text!(
        "What if two quorums need not overlap?",
        "Bagaimana jika dua kuorum tak beririsan?"
    ))
    .guide(text!(
        "Start a new run with a phase 1 quorum of 3, and keep the interventions.",
        "Mulai simulasi baru dengan kuorum fase 1 sebesar 3, dan pertahankan intervensinya."
    )),
];
