//! The words of the Paxos lab.

use crate::labs::declared::dictionary::{Dictionary, entry, event, question, statement};

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: ["Paxos", "Paxos"],
    subject: ["Paxos and Multi-Paxos", "Paxos dan Multi-Paxos"],
    entries: &[
        // States.
        entry("idle", "acceptor", "acceptor"),
        entry("preparing", "phase 1", "fase 1"),
        entry("leading", "phase 2", "fase 2"),
        entry("waiting", "waiting", "menunggu"),
        entry("learning_only", "learner", "learner"),
        // Messages and requests.
        entry("prepare", "prepare", "prepare"),
        entry("promise", "promise", "janji"),
        entry("accept", "accept", "accept"),
        entry("accepted", "accepted", "accepted"),
        entry("nack", "nack", "nack"),
        entry("chosen", "chosen", "terpilih"),
        entry("fetch", "fetch", "fetch"),
        entry("propose", "propose", "usulkan"),
        // Fields, facts and their values.
        entry("promised", "promised ballot", "ballot yang dijanjikan"),
        entry("voted", "last vote", "suara terakhir"),
        entry("voted_in", "ballot of that vote", "ballot suara itu"),
        entry("learned", "learned value", "nilai yang diketahui"),
        entry("wants", "wants to propose", "ingin mengusulkan"),
        entry("ballot", "own ballot", "ballot sendiri"),
        entry("round", "promised round", "ronde yang dijanjikan"),
        entry("entries", "last slot", "slot terakhir"),
        entry("applied", "applied slots", "slot yang diterapkan"),
        entry("value", "value", "nilai"),
        entry("leader", "leader", "leader"),
        entry("ballots", "ballots begun", "ballot yang dimulai"),
        entry("informed", "servers that have learned", "server yang sudah tahu"),
        entry("chosen_values", "most values in one slot", "nilai terbanyak di satu slot"),
        entry("log_length", "slots chosen without a gap", "slot terpilih tanpa celah"),
        entry("X", "X", "X"),
        entry("Y", "Y", "Y"),
        entry("Z", "Z", "Z"),
        entry("none", "none", "tidak ada"),
        entry("several", "several", "lebih dari satu"),
        entry("command", "a command", "sebuah perintah"),
        entry("no-op", "a no-op", "no-op"),
        // Parameters and settings.
        entry("log", "Multi-Paxos", "Multi-Paxos").about(
            "On: the servers choose a log of clients' commands. Off: they choose a single \
             value.",
            "Hidup: server memilih log berisi perintah klien. Mati: server memilih satu nilai.",
        ),
        entry("phase1_quorum", "Phase 1 quorum", "Kuorum fase 1").about(
            "The promises that a proposer needs. 0 means a majority.",
            "Jumlah janji yang dibutuhkan proposer. 0 berarti mayoritas.",
        ),
        entry("phase2_quorum", "Phase 2 quorum", "Kuorum fase 2").about(
            "The votes that choose a value. 0 means a majority. Paxos is safe only if the two \
             quorums add up to more than the servers.",
            "Jumlah suara agar nilai terpilih. 0 berarti mayoritas. Paxos hanya aman jika jumlah \
             kedua kuorum melebihi jumlah server.",
        ),
        entry("ballot_timeout", "Ballot timeout", "Timeout ballot").about(
            "A server begins a new ballot after this time without progress.",
            "Server memulai ballot baru jika selama ini tidak ada kemajuan.",
        ),
        entry("heartbeat", "heartbeat", "heartbeat").about(
            "The interval between the heartbeats of a Multi-Paxos leader.",
            "Interval antara heartbeat leader Multi-Paxos.",
        ),
        entry("backoff", "Backoff", "Backoff").about(
            "An overtaken proposer waits for a random time. Without it, two can duel forever.",
            "Proposer yang disalip menunggu selama waktu acak. Tanpanya, dua proposer bisa berduel \
             selamanya.",
        ),
        entry("slot_window", "Slot window (α)", "Jendela slot (α)").about(
            "The slots that a leader may have open at once. More are faster, but can leave \
             gaps.",
            "Jumlah slot yang boleh terbuka sekaligus. Makin banyak makin cepat, tetapi bisa \
             menyisakan celah.",
        ),
        // Checks.
        entry("one_value_chosen", "One value is chosen", "Hanya satu nilai terpilih").about(
            "Each slot has at most one chosen value, and a user or client asked for it.",
            "Tiap slot punya paling banyak satu nilai terpilih, yang diminta pengguna atau \
             klien.",
        ),
        entry("promise_kept", "Promises are kept", "Janji ditepati").about(
            "No server votes below a ballot that it has promised or voted in, or forgets a \
             vote.",
            "Server tidak memberi suara di bawah ballot yang pernah dijanjikan atau dipilihnya, \
             dan tidak melupakan suaranya.",
        ),
        entry("ballot_fresh", "Ballots are never reused", "Ballot tidak dipakai ulang").about(
            "Each ballot of a server is higher than all that it has used.",
            "Tiap ballot sebuah server lebih tinggi daripada semua yang pernah dipakainya.",
        ),
        entry("proposal_safe", "Proposals are safe", "Usulan aman").about(
            "A proposal follows a quorum of promises, and has the value of their highest vote.",
            "Usulan didahului janji dari kuorum, dan memakai nilai dari suara tertinggi \
             mereka.",
        ),
        entry("proposed_in_order", "Slots are filled in order", "Slot diisi berurutan").about(
            "A leader skips no open slot, and stays within its window.",
            "Leader tidak melewatkan slot yang terbuka, dan tetap di dalam jendelanya.",
        ),
        entry("learned_was_chosen", "Learned values are chosen", "Yang diketahui memang terpilih")
            .about(
                "A value that a server takes for chosen has a quorum of votes in one ballot.",
                "Nilai yang dianggap terpilih oleh server punya suara kuorum di satu ballot.",
            ),
        entry("applied_in_order", "Commands apply in order", "Perintah diterapkan berurutan")
            .about(
                "Each answer results from applying the chosen commands in order, without a gap.",
                "Tiap jawaban berasal dari penerapan perintah terpilih secara berurutan, tanpa \
             celah.",
            ),
        entry("progress", "Progress", "Kemajuan").about(
            "Once faults stop, proposers finish, and one leader serves the clients.",
            "Setelah gangguan berhenti, proposer selesai, dan satu leader melayani klien.",
        ),
        // Bugs.
        entry(
            "vote_keeps_promise",
            "A vote does not raise the promise",
            "Suara tidak menaikkan janji",
        )
        .about(
            "A lower ballot can then overwrite the vote. The text of Paxos Made Simple omits this \
             rule; question 7 of Ongaro's Paxos quiz is about it.",
            "Ballot yang lebih rendah lalu bisa menimpa suara itu. Teks Paxos Made Simple tidak \
             menyebut aturan ini; soal 7 kuis Paxos Ongaro membahasnya.",
        ),
        entry("old_promise_counts", "An old promise counts", "Janji lama ikut dihitung").about(
            "A promise for an earlier ballot misses the votes cast since. From MyPaxos, \
             issue 18.",
            "Janji untuk ballot lama tidak memuat suara sesudahnya. Dari MyPaxos, issue 18.",
        ),
        entry(
            "empty_disk_votes",
            "A server with an empty disk votes",
            "Server berdisk kosong memberi suara",
        )
        .about(
            "It has forgotten its promises and votes. From Paxos Made Live, section 5.1.",
            "Ia sudah lupa janji dan suaranya. Dari Paxos Made Live, bagian 5.1.",
        ),
        entry("gaps_left", "A new leader leaves gaps", "Leader baru membiarkan celah").about(
            "Without a no-op in the gap, no later command is applied. From paros, commit \
             bf28d0f.",
            "Tanpa no-op di celah itu, perintah sesudahnya tak pernah diterapkan. Dari paros, \
             commit bf28d0f.",
        ),
        entry("answered_beyond_gap", "Answering beyond a gap", "Menjawab melewati celah").about(
            "An earlier slot can still change the answer. From paros, commit 113ab96.",
            "Slot sebelumnya masih bisa mengubah jawabannya. Dari paros, commit 113ab96.",
        ),
        entry(
            "stale_vote_learned",
            "A stale vote is learned after a restart",
            "Suara usang dianggap terpilih setelah restart",
        )
        .about(
            "A server's own vote may be for a value that lost. From paros, commit 608bb58.",
            "Suara server sendiri bisa saja untuk nilai yang kalah. Dari paros, commit \
             608bb58.",
        ),
        entry(
            "ballot_reused",
            "A ballot is reused after a restart",
            "Ballot dipakai ulang setelah restart",
        )
        .about(
            "One ballot can then carry two values. From question 6 of Ongaro's Paxos quiz.",
            "Satu ballot lalu bisa membawa dua nilai. Dari soal 6 kuis Paxos Ongaro.",
        ),
        entry(
            "prefix_ignores_ballot",
            "A vote of any ballot is learned",
            "Suara dari ballot mana pun dianggap terpilih",
        )
        .about(
            "When the leader says that a slot is chosen, only a vote in its ballot is sure to be \
             right. From question 4 of Ongaro's Paxos quiz.",
            "Saat leader menyatakan sebuah slot terpilih, hanya suara di ballot-nya yang pasti \
             benar. Dari soal 4 kuis Paxos Ongaro.",
        ),
        entry(
            "promise_forgotten",
            "A restart forgets the promise",
            "Janji terlupa setelah restart",
        )
        .about(
            "The server can then vote in a ballot that it promised to ignore. From MIT 6.5840.",
            "Server lalu bisa memberi suara di ballot yang seharusnya ditolak. Dari MIT \
             6.5840.",
        ),
        entry(
            "first_vote_adopted",
            "The first reported vote is adopted",
            "Suara yang pertama dilaporkan dipakai",
        )
        .about(
            "Only the vote of the highest ballot is safe to adopt. From MIT 6.5840.",
            "Hanya suara dari ballot tertinggi yang aman dipakai. Dari MIT 6.5840.",
        ),
        entry(
            "votes_counted_by_value",
            "Votes are added up across ballots",
            "Suara dijumlahkan lintas ballot",
        )
        .about(
            "Votes from different ballots choose nothing. From MIT 6.5840.",
            "Suara dari ballot yang berbeda tidak membuat nilai terpilih. Dari MIT 6.5840.",
        ),
        // Trace events.
        event(
            "ballot_begun",
            "{node} begins ballot {ballot} and asks for promises.",
            "{node} memulai ballot {ballot} dan meminta janji.",
        ),
        event(
            "ballot_promised",
            "{node} promises not to vote below ballot {ballot}.",
            "{node} berjanji tidak memberi suara di bawah ballot {ballot}.",
        ),
        event(
            "ballot_refused",
            "{node} refuses ballot {ballot}, because it has promised {promised}.",
            "{node} menolak ballot {ballot}, karena sudah berjanji untuk {promised}.",
        ),
        event(
            "promises_counted",
            "{node} has a quorum of promises for ballot {ballot}: {quorum}.",
            "{node} mendapat janji dari kuorum untuk ballot {ballot}: {quorum}.",
        ),
        event(
            "value_proposed",
            "{node} finds slot {slot} free and proposes {value} in ballot {ballot}.",
            "{node} mendapati slot {slot} kosong dan mengusulkan {value} di ballot {ballot}.",
        ),
        event(
            "value_adopted",
            "{node} must propose {value} for slot {slot}: {reported_by} reported that vote.",
            "{node} wajib mengusulkan {value} untuk slot {slot}: {reported_by} melaporkannya.",
        ),
        event(
            "vote_cast",
            "{node} votes for {value} in ballot {ballot}, slot {slot}.",
            "{node} memberi suara untuk {value} di ballot {ballot}, slot {slot}.",
        ),
        event(
            "votes_counted",
            "{node} has a quorum of votes for {value} in ballot {ballot}: {quorum}.",
            "{node} mendapat suara kuorum untuk {value} di ballot {ballot}: {quorum}.",
        ),
        event(
            "value_learned",
            "{node} learns that {value} is chosen in slot {slot}.",
            "{node} mengetahui bahwa {value} terpilih di slot {slot}.",
        ),
        event(
            "ballot_preempted",
            "{node} gives up ballot {ballot}, because it has heard of {higher}.",
            "{node} melepas ballot {ballot}, karena mendengar ada ballot {higher}.",
        ),
        // Queries.
        question("chosen", "Which value is chosen?", "Nilai mana yang terpilih?"),
        statement("chosen", "{answer} is chosen", "{answer} terpilih"),
        statement("chosen none", "no value is chosen", "tidak ada nilai yang terpilih"),
        statement("chosen several", "several values are chosen", "beberapa nilai terpilih"),
        question("chosen_values", "How many values are chosen?", "Berapa nilai yang terpilih?"),
        statement("chosen_values", "{answer} values are chosen", "{answer} nilai terpilih"),
        statement("chosen_values 1", "one value is chosen", "satu nilai terpilih"),
        question("learned", "Which value has {1} learned?", "Nilai mana yang diketahui {1}?"),
        statement("learned", "{1} has learned {answer}", "{1} tahu {answer} terpilih"),
        statement("learned none", "{1} has learned no value", "{1} belum tahu hasilnya"),
        question("voted", "Which value did {1} last vote for?", "Apa suara terakhir {1}?"),
        statement("voted", "{1} has voted for {answer}", "{1} memberi suara untuk {answer}"),
        statement("voted none", "{1} has not voted", "{1} belum memberi suara"),
        question("proposed", "Which value does {1} propose?", "Nilai mana yang diusulkan {1}?"),
        statement("proposed", "{1} proposes {answer}", "{1} mengusulkan {answer}"),
        statement("proposed none", "{1} has proposed no value", "{1} belum mengusulkan nilai"),
        question("informed", "How many servers have learned a value?", "Berapa server yang tahu?"),
        statement("informed", "servers that have learned: {answer}", "{answer} server sudah tahu"),
        question("promised", "Which ballot has {1} promised?", "Ballot mana yang dijanjikan {1}?"),
        statement("promised", "{1}'s promise: {answer}", "janji {1}: {answer}"),
        question("voted_in", "In which ballot did {1} last vote?", "Di ballot mana suara {1}?"),
        statement("voted_in", "ballot of {1}'s vote: {answer}", "ballot suara {1}: {answer}"),
        question("leader", "Who is the leader?", "Siapa leader-nya?"),
        statement("leader", "{answer} leads", "{answer} memimpin"),
        statement("leader nobody", "nobody leads", "tidak ada leader"),
        question("ballots", "How many ballots have begun?", "Berapa ballot yang sudah dimulai?"),
        statement("ballots", "ballots begun: {answer}", "{answer} ballot sudah dimulai"),
        question("slot", "What is chosen in slot {1}?", "Apa yang terpilih di slot {1}?"),
        statement("slot", "slot {1} holds {answer}", "slot {1} berisi {answer}"),
        statement("slot none", "slot {1} is open", "slot {1} masih terbuka"),
        question("slot_kind", "What kind of value is in slot {1}?", "Apa jenis isi slot {1}?"),
        statement("slot_kind", "slot {1} holds {answer}", "slot {1} berisi {answer}"),
        statement("slot_kind none", "slot {1} is open", "slot {1} masih terbuka"),
        question("log_length", "How long is the chosen log?", "Berapa panjang log yang terpilih?"),
        statement("log_length", "length of the chosen log: {answer}", "panjang log: {answer}"),
        question("entries", "How long is {1}'s log?", "Berapa panjang log {1}?"),
        statement("entries", "length of {1}'s log: {answer}", "panjang log {1}: {answer}"),
        question("applied", "How many slots has {1} applied?", "Berapa slot yang diterapkan {1}?"),
        statement("applied", "slots applied by {1}: {answer}", "{1} menerapkan {answer} slot"),
        question("value", "What is the value of {1}?", "Berapa nilai {1}?"),
        statement("value", "{1} is {answer}", "{1} bernilai {answer}"),
        statement("value nothing", "{1} has no value", "{1} tidak punya nilai"),
        // Stories.
        entry("paxos-chosen", "Chosen before anybody knows", "Terpilih sebelum ada yang tahu")
            .about("When is a value chosen?", "Kapan sebuah nilai terpilih?")
            .guide(
                "Crash the proposer at different moments, then let another server propose Z.",
                "Matikan proposer pada saat yang berbeda-beda, lalu minta server lain \
                 mengusulkan Z.",
            ),
        entry("paxos-late-vote", "A late vote", "Suara yang terlambat")
            .about(
                "X is chosen. Can a server still vote for Y?",
                "X sudah terpilih. Masih bisakah server memberi suara untuk Y?",
            )
            .guide(
                "Heal the partition before n1 begins its ballot. Does n4 still vote for Y?",
                "Pulihkan partisi sebelum n1 memulai ballot. Apakah n4 tetap memilih Y?",
            ),
        entry("paxos-different-ballots", "A majority is not enough", "Mayoritas saja tidak cukup")
            .about(
                "Two of three servers have voted for X. Is it chosen?",
                "Dua dari tiga server memberi suara untuk X. Apakah X terpilih?",
            )
            .guide(
                "Crash n2 instead of n3, and see which value wins.",
                "Matikan n2, bukan n3, lalu lihat nilai mana yang menang.",
            ),
        entry("paxos-duel", "Duelling proposers", "Duel proposer")
            .about(
                "Two proposers keep overtaking each other. Who wins?",
                "Dua proposer terus saling menyalip. Siapa yang menang?",
            )
            .guide(
                "End the duel without backoff: pause a proposer, or delay one prepare.",
                "Akhiri duel tanpa backoff: jeda satu proposer, atau tunda satu prepare.",
            ),
        entry("paxos-gap", "A gap in the log", "Celah di log")
            .about(
                "A new leader hears of slots 1, 2 and 4. What goes into slot 3?",
                "Leader baru mendengar slot 1, 2, dan 4. Apa isi slot 3?",
            )
            .guide(
                "Restart n1 before the new ballot, and let it time out first. What is in slot 3?",
                "Hidupkan n1 sebelum ballot baru, dan buat ia timeout lebih dulu. Apa isi slot 3?",
            ),
        entry("paxos-shortest-log", "The shortest log leads", "Log terpendek memimpin")
            .about(
                "Can the server with the shortest log become leader?",
                "Bisakah server dengan log terpendek menjadi leader?",
            )
            .guide(
                "Select n2's promise in flight to see the votes that it carries.",
                "Pilih janji n2 yang sedang dikirim untuk melihat suara yang dibawanya.",
            ),
        entry("paxos-flexible-quorums", "Flexible quorums", "Kuorum fleksibel")
            .about(
                "Can writes go on with half of the servers down?",
                "Bisakah penulisan berlanjut saat separuh server mati?",
            )
            .guide(
                "Start a new run with quorums of 2 and 3. Which crashes does it survive?",
                "Mulai simulasi baru dengan kuorum 2 dan 3. Crash mana yang bisa diatasinya?",
            ),
        entry("paxos-disjoint-quorums", "Quorums that do not overlap", "Kuorum yang tak beririsan")
            .about(
                "What if two quorums need not overlap?",
                "Bagaimana jika dua kuorum tak beririsan?",
            )
            .guide(
                "Start a new run with a phase 1 quorum of 3, and keep the interventions.",
                "Mulai simulasi baru dengan kuorum fase 1 sebesar 3, dan pertahankan \
                 intervensinya.",
            ),
    ],
};
