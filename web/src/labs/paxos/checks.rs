//! The words for the checks and the planted bugs of the Paxos lab.

use crate::labs::declared::dictionary::{Entry, entry};
use crate::words::{Text, text};

// The areas of the bugs.
const BALLOTS: Text = text!("Competing ballots", "Ballot yang bersaing");
const RESTARTS: Text = text!("Restarts and disks", "Restart dan disk");
const LOG: Text = text!("Slots of the log", "Slot di log");

pub(super) const CHECKS: &[Entry] = &[
    // Checks.
    entry("one_value_chosen", text!("One value is chosen", "Hanya satu nilai terpilih")).about(
        text!(
            "Each slot has at most one chosen value, and a user or client asked for it.",
            "Tiap slot punya paling banyak satu nilai terpilih, yang diminta pengguna atau klien."
        ),
    ),
    entry("promise_kept", text!("Promises are kept", "Janji ditepati")).about(text!(
        "No server votes below a ballot that it has promised or voted in, or forgets a vote.",
        "Server tidak memberi suara di bawah ballot yang pernah dijanjikan atau dipilihnya, dan \
         tidak melupakan suaranya."
    )),
    entry("ballot_fresh", text!("Ballots are never reused", "Ballot tidak dipakai ulang")).about(
        text!(
            "Each ballot of a server is higher than all that it has used.",
            "Tiap ballot sebuah server lebih tinggi daripada semua yang pernah dipakainya."
        ),
    ),
    entry("proposal_safe", text!("Proposals are safe", "Usulan aman")).about(text!(
        "A proposal follows a quorum of promises, and has the value of their highest vote.",
        "Usulan didahului janji dari kuorum, dan memakai nilai dari suara tertinggi mereka."
    )),
    entry("proposed_in_order", text!("Slots are filled in order", "Slot diisi berurutan")).about(
        text!(
            "A leader skips no open slot, and stays within its window.",
            "Leader tidak melewatkan slot yang terbuka, dan tetap di dalam jendelanya."
        ),
    ),
    entry(
        "learned_was_chosen",
        text!("Learned values are chosen", "Yang diketahui memang terpilih"),
    )
    .about(text!(
        "A value that a server takes for chosen has a quorum of votes in one ballot.",
        "Nilai yang dianggap terpilih oleh server punya suara kuorum di satu ballot."
    )),
    entry("applied_in_order", text!("Commands apply in order", "Perintah diterapkan berurutan"))
        .about(text!(
            "Each answer results from applying the chosen commands in order, without a gap.",
            "Tiap jawaban berasal dari penerapan perintah terpilih secara berurutan, tanpa celah."
        )),
    entry("progress", text!("Progress", "Kemajuan")).about(text!(
        "Once faults stop, proposers finish, and one leader serves the clients.",
        "Setelah gangguan berhenti, proposer selesai, dan satu leader melayani klien."
    )),
    entry("stores_agree", text!("Stores agree", "Store sama")).about(text!(
        "Each server's store results from the chosen commands that it has applied.",
        "Store tiap server sesuai dengan perintah terpilih yang sudah diterapkannya."
    )),
    // Bugs.
    entry(
        "vote_keeps_promise",
        text!("A vote does not raise the promise", "Suara tidak menaikkan janji"),
    )
    .about(text!(
        "A lower ballot can then overwrite the vote. The text of Paxos Made Simple omits this \
         rule; question 7 of Ongaro's Paxos quiz is about it.",
        "Ballot yang lebih rendah lalu bisa menimpa suara itu. Teks Paxos Made Simple tidak \
         menyebut aturan ini; soal 7 kuis Paxos Ongaro membahasnya."
    ))
    .area(BALLOTS),
    entry("old_promise_counts", text!("An old promise counts", "Janji lama ikut dihitung"))
        .about(text!(
            "A promise for an earlier ballot misses the votes cast since. From MyPaxos, issue 18.",
            "Janji untuk ballot lama tidak memuat suara sesudahnya. Dari MyPaxos, issue 18."
        ))
        .area(BALLOTS),
    entry(
        "empty_disk_votes",
        text!("A server with an empty disk votes", "Server berdisk kosong memberi suara"),
    )
    .about(text!(
        "It has forgotten its promises and votes. From Paxos Made Live, section 5.1.",
        "Ia sudah lupa janji dan suaranya. Dari Paxos Made Live, bagian 5.1."
    ))
    .area(RESTARTS),
    entry("gaps_left", text!("A new leader leaves gaps", "Leader baru membiarkan celah"))
        .about(text!(
            "Without a no-op in the gap, no later command is applied. From paros, commit bf28d0f.",
            "Tanpa no-op di celah itu, perintah sesudahnya tak pernah diterapkan. Dari paros, \
             commit bf28d0f."
        ))
        .area(LOG),
    entry("answered_beyond_gap", text!("Answering beyond a gap", "Menjawab melewati celah"))
        .about(text!(
            "An earlier slot can still change the answer. From paros, commit 113ab96.",
            "Slot sebelumnya masih bisa mengubah jawabannya. Dari paros, commit 113ab96."
        ))
        .area(LOG),
    entry(
        "stale_vote_learned",
        text!(
            "A stale vote is learned after a restart",
            "Suara usang dianggap terpilih setelah restart"
        ),
    )
    .about(text!(
        "A server's own vote may be for a value that lost. From paros, commit 608bb58.",
        "Suara server sendiri bisa saja untuk nilai yang kalah. Dari paros, commit 608bb58."
    ))
    .area(RESTARTS),
    entry(
        "ballot_reused",
        text!("A ballot is reused after a restart", "Ballot dipakai ulang setelah restart"),
    )
    .about(text!(
        "One ballot can then carry two values. From question 6 of Ongaro's Paxos quiz.",
        "Satu ballot lalu bisa membawa dua nilai. Dari soal 6 kuis Paxos Ongaro."
    ))
    .area(RESTARTS),
    entry(
        "prefix_ignores_ballot",
        text!("A vote of any ballot is learned", "Suara dari ballot mana pun dianggap terpilih"),
    )
    .about(text!(
        "When the leader says that a slot is chosen, only a vote in its ballot is sure to be \
         right. From question 4 of Ongaro's Paxos quiz.",
        "Saat leader menyatakan sebuah slot terpilih, hanya suara di ballot-nya yang pasti benar. \
         Dari soal 4 kuis Paxos Ongaro."
    ))
    .area(LOG),
    entry(
        "promise_forgotten",
        text!("A restart forgets the promise", "Janji terlupa setelah restart"),
    )
    .about(text!(
        "The server can then vote in a ballot that it promised to ignore. From MIT 6.5840.",
        "Server lalu bisa memberi suara di ballot yang seharusnya ditolak. Dari MIT 6.5840."
    ))
    .area(RESTARTS),
    entry(
        "first_vote_adopted",
        text!("The first reported vote is adopted", "Suara yang pertama dilaporkan dipakai"),
    )
    .about(text!(
        "Only the vote of the highest ballot is safe to adopt. From MIT 6.5840.",
        "Hanya suara dari ballot tertinggi yang aman dipakai. Dari MIT 6.5840."
    ))
    .area(BALLOTS),
    entry(
        "votes_counted_by_value",
        text!("Votes are added up across ballots", "Suara dijumlahkan lintas ballot"),
    )
    .about(text!(
        "Votes from different ballots choose nothing. From MIT 6.5840.",
        "Suara dari ballot yang berbeda tidak membuat nilai terpilih. Dari MIT 6.5840."
    ))
    .area(BALLOTS),
    entry(
        "store_not_rebuilt",
        text!("A restart empties the store", "Store kosong setelah restart"),
    )
    .about(text!(
        "The server still counts its slots as applied. Clients notice only once it leads.",
        "Server tetap menganggap slotnya sudah diterapkan. Klien baru tahu saat ia memimpin."
    ))
    .area(LOG),
];
