//! The words of the commit lab.

use crate::labs::declared::dictionary::{Dictionary, entry, event, question, statement};

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: ["Commit", "Commit"],
    subject: ["Atomic commit", "Commit atomik"],
    entries: &[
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
        entry("cooperative_termination", "Ask the other participants", "Tanya partisipan lain")
            .about(
                "A participant in doubt also asks its peers for the decision. Three-phase commit \
             always does.",
                "Partisipan yang ragu juga menanyakan keputusan ke rekannya. Three-phase commit \
             selalu begitu.",
            ),
        // Bugs
        entry(
            "prepared_aborts_alone",
            "A prepared participant aborts alone",
            "Partisipan prepared abort sendiri",
        )
        .about(
            "It gives up after a timeout, though the others may have committed (MySQL bug \
             12161).",
            "Ia menyerah setelah timeout, padahal yang lain mungkin sudah commit (bug MySQL \
             12161).",
        ),
        entry(
            "prepared_lost_in_restart",
            "A restart loses the yes vote",
            "Suara ya hilang saat hidup lagi",
        )
        .about(
            "The participant forgets its lock and its change, and can no longer commit (MySQL \
             WL#6860).",
            "Partisipan melupakan lock dan perubahannya, sehingga tak bisa lagi commit (MySQL \
             WL#6860).",
        ),
        entry("decision_not_logged", "The decision is not logged", "Keputusan tidak dicatat")
            .about(
                "After a crash, the coordinator presumes abort for a commit that it has announced \
             (horizontal-scaling-convex #101).",
                "Setelah crash, koordinator menganggap abort untuk commit yang sudah diumumkannya \
             (horizontal-scaling-convex #101).",
            ),
        entry(
            "abort_presumed_early",
            "Abort is presumed during the vote",
            "Abort dianggap saat voting",
        )
        .about(
            "The coordinator answers abort because it has no record yet, and then commits \
             (Citus #1030).",
            "Koordinator menjawab abort karena belum punya catatan, lalu malah commit (Citus \
             #1030).",
        ),
        entry(
            "decision_dropped_early",
            "The commit record is dropped early",
            "Catatan commit dibuang terlalu dini",
        )
        .about(
            "A participant that has not acknowledged the commit is later told to abort \
             (Narayana #821).",
            "Partisipan yang belum mengonfirmasi commit kemudian disuruh abort (Narayana \
             #821).",
        ),
        entry(
            "prepared_never_resolved",
            "No recovery after a restart",
            "Tanpa pemulihan setelah hidup lagi",
        )
        .about(
            "A participant that restarts in doubt never asks, and keeps its lock forever \
             (Citus #1023).",
            "Partisipan yang hidup lagi dalam keadaan ragu tak pernah bertanya, dan lock-nya \
             tak pernah lepas (Citus #1023).",
        ),
        entry("read_passes_prepared", "A read ignores the lock", "Pembacaan mengabaikan lock")
            .about(
                "A client is told that its transfer has committed, and then reads the old balance \
             (Citus #3780).",
                "Klien diberi tahu bahwa transfernya di-commit, lalu membaca saldo lama (Citus \
             #3780).",
            ),
        entry("commit_without_votes", "Commit without votes", "Commit tanpa suara").about(
            "The coordinator commits before it knows that all can (Citus's default in 2017).",
            "Koordinator commit sebelum tahu bahwa semua sanggup (bawaan Citus pada 2017).",
        ),
        entry("commit_applied_twice", "A commit is applied twice", "Commit diterapkan dua kali")
            .about(
                "A repeated commit message changes the balance again (Seata #3545).",
                "Pesan commit yang diulang mengubah saldo sekali lagi (Seata #3545).",
            ),
        entry("vote_deadline_truncated", "The vote times out early", "Voting timeout terlalu dini")
            .about(
                "The coordinator rounds its deadline down, and aborts a healthy transfer (.NET \
             corefx #12841).",
                "Koordinator membulatkan tenggatnya ke bawah, dan meng-abort transfer yang sehat \
             (.NET corefx #12841).",
            ),
        entry(
            "takeover_ignores_votes",
            "A takeover ignores earlier votes",
            "Pengambilalihan mengabaikan suara",
        )
        .about(
            "A participant proposes abort though commit may be chosen (against rule P2c of \
             Paxos Made Simple).",
            "Partisipan mengusulkan abort padahal commit mungkin sudah terpilih (melanggar \
             aturan P2c di Paxos Made Simple).",
        ),
        // Checks
        entry("same_outcome", "One outcome for all", "Satu hasil untuk semua").about(
            "No transaction both commits and aborts, and no participant changes its outcome.",
            "Tak ada transaksi yang di-commit sekaligus di-abort, dan tak ada partisipan yang \
             mengubah hasilnya.",
        ),
        entry("all_prepared", "A commit has every vote", "Commit didukung semua suara").about(
            "A commit follows a yes vote on the disk of every participant.",
            "Commit hanya terjadi setelah suara ya ada di disk setiap partisipan.",
        ),
        entry("vote_kept", "A yes vote is kept", "Suara ya ditepati").about(
            "A participant that has voted yes stays prepared until it learns the decision.",
            "Partisipan yang bersuara ya tetap prepared sampai mengetahui keputusannya.",
        ),
        entry("decision_durable", "The decision is durable", "Keputusan tahan lama").about(
            "An announced decision is on disk, or chosen, for as long as a participant may \
             need it.",
            "Keputusan yang diumumkan ada di disk, atau terpilih, selama masih mungkin \
             dibutuhkan partisipan.",
        ),
        entry("client_told_truth", "The client is told the truth", "Jawaban ke klien benar").about(
            "A client's answer matches the outcome, and later reads show it.",
            "Jawaban ke klien sesuai dengan hasilnya, dan pembacaan berikutnya \
             menunjukkannya.",
        ),
        entry("money_conserved", "Money is conserved", "Jumlah uang tetap").about(
            "Each balance is the initial one plus the committed transfers, and no money is \
             lost.",
            "Tiap saldo sama dengan saldo awal ditambah transfer yang di-commit, dan tak ada \
             uang yang hilang.",
        ),
        entry("takeover_safe", "Takeovers follow Paxos", "Pengambilalihan menaati Paxos").about(
            "The proposers and acceptors of a replicated decision keep the rules of Paxos.",
            "Proposer dan acceptor dari keputusan yang direplikasi menaati aturan Paxos.",
        ),
        entry("doubt_resolved", "Doubt ends", "Keraguan berakhir").about(
            "Once faults stop, no participant stays in doubt.",
            "Setelah gangguan berhenti, tak ada partisipan yang tetap ragu.",
        ),
        entry(
            "commits_unhindered",
            "Unhindered transfers commit",
            "Transfer tanpa halangan di-commit",
        )
        .about(
            "A transaction that meets no fault, lock or lack of funds succeeds.",
            "Transaksi yang tidak menemui gangguan, lock, atau saldo kurang akan berhasil.",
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
        // Queries
        question("disk", "What state is on {1}'s disk?", "Status apa yang ada di disk {1}?"),
        statement("disk", "{1}'s disk says {answer}", "disk {1} mencatat {answer}"),
        question("balance", "What is {1}'s balance?", "Berapa saldo {1}?"),
        statement("balance", "{1}'s balance is {answer}", "saldo {1} adalah {answer}"),
        question("locked", "Is {1}'s account locked?", "Apakah rekening {1} terkunci?"),
        statement("locked yes", "{1}'s account is locked", "rekening {1} terkunci"),
        statement("locked no", "{1}'s account is not locked", "rekening {1} tidak terkunci"),
        question(
            "refused",
            "How many transactions has {1}'s lock refused?",
            "Berapa transaksi yang ditolak lock {1}?",
        ),
        statement(
            "refused",
            "refusals at {1}'s lock: {answer}",
            "penolakan oleh lock {1}: {answer}",
        ),
        question("vote", "What has {1} voted for?", "Apa suara {1}?"),
        statement("vote", "{1}'s vote: {answer}", "suara {1}: {answer}"),
        question("outcome", "What is the outcome of T{1}?", "Apa hasil T{1}?"),
        statement("outcome", "T{1} has {answer}", "T{1} {answer}"),
        statement(
            "outcome undecided",
            "no participant has ended T{1}",
            "belum ada partisipan yang mengakhiri T{1}",
        ),
        statement(
            "outcome split",
            "T{1} has both committed and aborted",
            "T{1} di-commit sekaligus di-abort",
        ),
        question("decision", "What is the decision on T{1}?", "Apa keputusan untuk T{1}?"),
        statement("decision", "the decision on T{1}: {answer}", "keputusan untuk T{1}: {answer}"),
        question(
            "logged",
            "Is T{1}'s commit on the coordinator's disk?",
            "Apakah commit T{1} ada di disk koordinator?",
        ),
        statement(
            "logged yes",
            "the coordinator has a record of T{1}",
            "koordinator punya catatan T{1}",
        ),
        statement(
            "logged no",
            "the coordinator has no record of T{1}",
            "koordinator tak punya catatan T{1}",
        ),
        question(
            "told",
            "What is the client told about T{1}?",
            "Apa jawaban yang diterima klien untuk T{1}?",
        ),
        statement("told", "the answer to T{1}: {answer}", "jawaban untuk T{1}: {answer}"),
        question("read", "Which balance does T{1} read?", "Saldo berapa yang dibaca T{1}?"),
        statement("read", "T{1} reads {answer}", "T{1} membaca {answer}"),
        statement("read nothing", "T{1} has read no balance", "T{1} belum membaca saldo"),
        question("in_doubt", "Who is in doubt?", "Siapa yang ragu?"),
        question("doubters", "How many participants are in doubt?", "Berapa partisipan yang ragu?"),
        question(
            "refusals",
            "How many refusals have locks caused?",
            "Berapa penolakan yang disebabkan lock?",
        ),
        question("total", "How much money is there in all?", "Berapa total uangnya?"),
        question("adds_up", "Does the money add up?", "Apakah jumlah uangnya cocok?"),
        statement("adds_up yes", "the money adds up", "jumlah uangnya cocok"),
        statement("adds_up no", "the money does not add up", "jumlah uangnya tidak cocok"),
        // Requests and trace events
        event(
            "spread",
            "{node} is asked to move {amount} from {from} to all other accounts.",
            "{node} diminta memindahkan {amount} dari {from} ke semua rekening lain.",
        ),
        event(
            "pay",
            "{node} is asked to move {amount} from {from} to {to}.",
            "{node} diminta memindahkan {amount} dari {from} ke {to}.",
        ),
        event(
            "read",
            "{node} is asked to read the balance of {account}.",
            "{node} diminta membaca saldo {account}.",
        ),
        event(
            "voted_yes",
            "{node} locks its account and votes yes on {transaction}.",
            "{node} mengunci rekeningnya dan bersuara ya untuk {transaction}.",
        ),
        event(
            "refused_at_lock",
            "{node} refuses {transaction}, because {holder} holds its lock.",
            "{node} menolak {transaction}, karena lock-nya dipegang {holder}.",
        ),
        event(
            "refused_for_funds",
            "{node} refuses {transaction}, because its balance is too low.",
            "{node} menolak {transaction}, karena saldonya kurang.",
        ),
        event(
            "all_voted_yes",
            "The coordinator has every yes vote on {transaction}, and sends pre-commit.",
            "Koordinator punya semua suara ya untuk {transaction}, dan mengirim pre-commit.",
        ),
        event(
            "decided",
            "The coordinator decides that {transaction} is {outcome}.",
            "Koordinator memutuskan bahwa {transaction} {outcome}.",
        ),
        event(
            "commit_point",
            "The commit of {transaction} reaches the coordinator's disk: no crash can undo \
             it.",
            "Commit {transaction} sampai di disk koordinator: crash tak bisa lagi \
             membatalkannya.",
        ),
        event(
            "presumed_abort",
            "The coordinator has no record of {transaction}, so it answers abort.",
            "Koordinator tak punya catatan {transaction}, jadi ia menjawab abort.",
        ),
        event(
            "gave_up",
            "The coordinator times out, and leaves {transaction} to the participants.",
            "Koordinator mengalami timeout, dan menyerahkan {transaction} kepada partisipan.",
        ),
        event(
            "record_dropped",
            "The coordinator drops its record of {transaction}.",
            "Koordinator membuang catatan {transaction}.",
        ),
        event(
            "decision_overdue",
            "{node} has waited too long for the decision on {transaction}.",
            "{node} sudah terlalu lama menunggu keputusan untuk {transaction}.",
        ),
        event(
            "terminated",
            "{node} decides from the states that it knows that {transaction} is {outcome}.",
            "Dari status yang diketahuinya, {node} memutuskan bahwa {transaction} {outcome}.",
        ),
        event(
            "took_over",
            "{node} takes over {transaction}, and starts ballot {ballot}.",
            "{node} mengambil alih {transaction}, dan memulai ballot {ballot}.",
        ),
        event(
            "decision_proposed",
            "In ballot {ballot}, {node} proposes that {transaction} is {outcome}.",
            "Pada ballot {ballot}, {node} mengusulkan agar {transaction} {outcome}.",
        ),
        event(
            "decision_chosen",
            "A majority has accepted ballot {ballot}, so {node} learns that {transaction} is \
             {outcome}.",
            "Mayoritas menerima ballot {ballot}, jadi {node} tahu bahwa {transaction} \
             {outcome}.",
        ),
        event(
            "finished",
            "{transaction} has {outcome} at {node}.",
            "{transaction} {outcome} di {node}.",
        ),
        event(
            "client_told",
            "{node} gets its answer to {transaction}: {answer}.",
            "{node} menerima jawaban untuk {transaction}: {answer}.",
        ),
    ],
};
