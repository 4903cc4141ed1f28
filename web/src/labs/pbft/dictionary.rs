//! The words of the PBFT lab.

use crate::labs::declared::dictionary::{Dictionary, entry, event, question, statement};

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: ["PBFT", "PBFT"],
    subject: ["Byzantine fault tolerance", "Toleransi kesalahan Bizantium"],
    entries: &[
        // States and timers.
        entry("backup", "backup", "backup"),
        entry("primary", "primary", "primary"),
        entry("changing_view", "changing view", "berganti view"),
        entry("election timer", "view timer", "timer view"),
        entry("retransmission timer", "resend timer", "timer kirim ulang"),
        // Messages.
        entry("request", "request", "permintaan"),
        entry("pre_prepare", "pre-prepare", "pre-prepare"),
        entry("prepare", "prepare", "prepare"),
        entry("commit", "commit", "commit"),
        entry("reply", "reply", "balasan"),
        entry("fast_read", "fast read", "baca cepat"),
        entry("checkpoint", "checkpoint", "checkpoint"),
        entry("view_change", "view change", "pergantian view"),
        entry("new_view", "new view", "view baru"),
        entry("status", "status", "status"),
        entry("state_transfer", "state transfer", "transfer state"),
        entry("decision", "decision", "keputusan"),
        // Fields, facts and their values.
        entry("view", "view", "view"),
        entry("executed", "last executed number", "nomor terakhir yang dijalankan"),
        entry("stable", "stable checkpoint", "checkpoint stabil"),
        entry("awaited", "clients with open requests", "klien yang masih menunggu"),
        entry("log_length", "numbers decided without a gap", "nomor yang diputuskan tanpa celah"),
        entry("agreed", "honest replicas agree", "replika jujur sepakat"),
        entry("tolerated", "liars tolerated (f)", "pembohong yang ditoleransi (f)"),
        entry("none", "none", "tidak ada"),
        entry("several", "several", "lebih dari satu"),
        entry("null", "the null request", "permintaan null"),
        entry("forged", "a forged request", "permintaan palsu"),
        // Parameters and settings.
        entry("quorum", "Quorum", "Kuorum").about(
            "The matching votes that a replica needs. 0 means the smallest safe number: 3 of \
                 4, 4 of 5 or 6, and 5 of 7. Three replicas tolerate no liar.",
            "Jumlah suara cocok yang dibutuhkan replika. 0 berarti jumlah aman terkecil: 3 \
                 dari 4, 4 dari 5 atau 6, dan 5 dari 7. Tiga replika tidak tahan terhadap \
                 pembohong.",
        ),
        entry("view_timeout", "View timeout", "Timeout view").about(
            "A backup that waits this long for a request asks for a new primary. The time \
                 doubles with each view that executes nothing.",
            "Backup yang menunggu permintaan selama ini meminta primary baru. Waktunya \
                 berlipat dua pada tiap view yang tidak menjalankan apa pun.",
        ),
        entry("resend_interval", "Resend interval", "Interval kirim ulang").about(
            "After this time without progress, a client sends its request to all replicas, \
                 and a replica asks for what it lacks.",
            "Jika selama ini tidak ada kemajuan, klien mengirim permintaannya ke semua \
                 replika, dan replika meminta apa yang belum dimilikinya.",
        ),
        entry("checkpoint_interval", "Checkpoint interval", "Interval checkpoint").about(
            "The number of requests between two checkpoints. A stable checkpoint replaces \
                 the log before it.",
            "Jumlah permintaan di antara dua checkpoint. Checkpoint yang stabil menggantikan \
                 log sebelumnya.",
        ),
        entry("fast_reads", "Fast reads", "Baca cepat").about(
            "Replicas answer reads without ordering them. Clients then need a quorum of \
                 matching replies, for writes too.",
            "Replika menjawab pembacaan tanpa mengurutkannya. Klien lalu butuh balasan yang \
                 sama dari kuorum, juga untuk penulisan.",
        ),
        // Checks.
        entry("agreement", "Honest replicas agree", "Replika jujur sepakat").about(
            "Honest replicas execute the same requests in the same order, each once, and \
                 only those that clients have sent.",
            "Replika jujur menjalankan permintaan yang sama dalam urutan yang sama, \
                 masing-masing sekali, dan hanya yang dikirim klien.",
        ),
        entry("certificate_real", "Certificates are real", "Sertifikat sah").about(
            "Each commit, execution and stable checkpoint rests on matching votes from a \
                 quorum of different replicas.",
            "Tiap commit, eksekusi, dan checkpoint stabil didasari suara yang cocok dari \
                 kuorum replika yang berbeda.",
        ),
        entry("new_view_right", "New views keep decisions", "View baru menjaga keputusan").about(
            "A view change reports all that is prepared, and a new view keeps every decided \
                 request at its number.",
            "Pergantian view melaporkan semua yang prepared, dan view baru mempertahankan \
                 nomor tiap permintaan yang sudah diputuskan.",
        ),
        entry("view_timer", "Views get enough time", "View diberi cukup waktu").about(
            "A view timer runs only for a reason, and doubles with each view that fails.",
            "Timer view hanya berjalan jika ada alasannya, dan berlipat dua pada tiap view \
                 yang gagal.",
        ),
        entry("result_right", "Clients accept true results", "Klien menerima hasil yang benar")
            .about(
                "A client accepts only the true result, and only from enough replicas.",
                "Klien hanya menerima hasil yang benar, dan hanya dari cukup banyak replika.",
            ),
        entry("clients_answered", "Clients are answered", "Klien dijawab").about(
            "Once faults stop, clients are answered, even while up to f replicas lie.",
            "Setelah gangguan berhenti, klien dijawab, sekalipun hingga f replika berbohong.",
        ),
        // Bugs.
        entry(
            "repeated_votes_count",
            "A repeated vote counts again",
            "Suara yang berulang dihitung lagi",
        )
        .about(
            "One replica can then fill several seats of a quorum. From Hyperledger Fabric, \
                 issue 370.",
            "Satu replika lalu bisa mengisi beberapa kursi kuorum. Dari Hyperledger Fabric, \
                 issue 370.",
        ),
        entry("quorum_ignores_size", "The quorum is always 2f + 1", "Kuorum selalu 2f + 1").about(
            "With five or six replicas, two such quorums need not share an honest replica. \
                 From Klaytn, issue 1403.",
            "Pada lima atau enam replika, dua kuorum seperti itu belum tentu beririsan di \
                 replika jujur. Dari Klaytn, issue 1403.",
        ),
        entry(
            "votes_match_any_request",
            "Votes match any request",
            "Suara cocok dengan permintaan apa pun",
        )
        .about(
            "A vote for A then also counts for B. From the implementation that ByzzFuzz \
                 tested.",
            "Suara untuk A lalu juga dihitung untuk B. Dari implementasi yang diuji ByzzFuzz.",
        ),
        entry(
            "future_view_accepted",
            "A later view's pre-prepare is accepted",
            "Pre-prepare dari view mendatang diterima",
        )
        .about(
            "A replica that is not the primary can then assign numbers. From FISCO BCOS, \
                 pull request 5167.",
            "Replika yang bukan primary lalu bisa menetapkan nomor. Dari FISCO BCOS, pull \
                 request 5167.",
        ),
        entry(
            "view_change_drops_prepared",
            "A view change drops prepared requests",
            "Pergantian view membuang permintaan prepared",
        )
        .about(
            "Another replica may already have executed them. From raijin, issue 8.",
            "Replika lain mungkin sudah menjalankannya. Dari raijin, issue 8.",
        ),
        entry("new_view_unchecked", "A new view is not checked", "View baru tidak diperiksa")
            .about(
                "A lying primary can then replace a decided request. From FISCO BCOS, pull \
                 request 5168.",
                "Primary yang berbohong lalu bisa mengganti permintaan yang sudah diputuskan. \
                 Dari FISCO BCOS, pull request 5168.",
            ),
        entry(
            "bad_certificate_hides_good",
            "An invalid certificate hides valid ones",
            "Sertifikat tak sah menutupi yang sah",
        )
        .about(
            "A liar can then remove a prepared request from the new view. From Concord-BFT, \
                 pull request 50.",
            "Pembohong lalu bisa menghapus permintaan prepared dari view baru. Dari \
                 Concord-BFT, pull request 50.",
        ),
        entry(
            "view_change_sent_once",
            "A view change is sent only once",
            "Pergantian view hanya dikirim sekali",
        )
        .about(
            "If it is lost, the next view may never begin. From Hyperledger Fabric, issue \
                 1917.",
            "Jika pesannya hilang, view berikutnya bisa tak pernah dimulai. Dari Hyperledger \
                 Fabric, issue 1917.",
        ),
        entry(
            "view_timer_starts_early",
            "The view timer starts before a quorum",
            "Timer view mulai sebelum ada kuorum",
        )
        .about(
            "A lone replica then runs ahead from view to view. From Sawtooth PBFT, pull \
                 request 133.",
            "Replika yang sendirian lalu terus mendahului dari view ke view. Dari Sawtooth \
                 PBFT, pull request 133.",
        ),
        entry(
            "view_timeout_never_grows",
            "The view timeout never grows",
            "Timeout view tak pernah bertambah",
        )
        .about(
            "On a slow network, every view then ends too early. From Nimiq, issue 53.",
            "Di jaringan yang lambat, tiap view lalu berakhir terlalu cepat. Dari Nimiq, \
                 issue 53.",
        ),
        entry(
            "decisions_not_forwarded",
            "Decisions are not forwarded",
            "Keputusan tidak diteruskan",
        )
        .about(
            "With fast reads, a lying primary can then keep a client waiting forever. From \
                 Berger, Reiser and Bessani.",
            "Dengan baca cepat, primary yang berbohong lalu bisa membuat klien menunggu \
                 selamanya. Dari Berger, Reiser, dan Bessani.",
        ),
        entry(
            "first_reply_believed",
            "A client believes the first reply",
            "Klien memercayai balasan pertama",
        )
        .about(
            "That reply may be a liar's. The PBFT paper asks for f + 1 that match.",
            "Balasan itu bisa saja dari pembohong. Makalah PBFT meminta f + 1 balasan yang \
                 sama.",
        ),
        // Trace events.
        event(
            "request_proposed",
            "{node} gives number {number} to “{request}” in view {view}.",
            "{node} memberi nomor {number} kepada “{request}” di view {view}.",
        ),
        event(
            "pre_prepare_accepted",
            "{node} accepts “{request}” as number {number} in view {view}.",
            "{node} menerima “{request}” sebagai nomor {number} di view {view}.",
        ),
        event(
            "pre_prepare_refused",
            "{node} refuses “{request}” as number {number}: the number is taken, or no client \
             signed it.",
            "{node} menolak “{request}” sebagai nomor {number}: nomornya sudah terpakai, atau \
             tanda tangan kliennya tidak sah.",
        ),
        event(
            "request_prepared",
            "{node} is prepared for “{request}” as number {number}, with votes from {quorum}.",
            "{node} prepared untuk “{request}” sebagai nomor {number}, dengan suara dari {quorum}.",
        ),
        event(
            "request_decided",
            "{node} has a quorum of commits for “{request}” as number {number}: {quorum}.",
            "{node} mendapat commit dari kuorum untuk “{request}” sebagai nomor {number}: \
             {quorum}.",
        ),
        event(
            "decision_adopted",
            "{node} gets proof that number {number} is “{request}”: commits from {quorum}.",
            "{node} mendapat bukti bahwa nomor {number} adalah “{request}”: commit dari {quorum}.",
        ),
        event(
            "request_executed",
            "{node} executes number {number}: “{request}”.",
            "{node} menjalankan nomor {number}: “{request}”.",
        ),
        event(
            "checkpoint_stable",
            "{node}'s checkpoint at number {number} is stable, signed by {quorum}.",
            "Checkpoint {node} di nomor {number} stabil, ditandatangani oleh {quorum}.",
        ),
        event(
            "state_installed",
            "{node} installs the state after number {number}.",
            "{node} memasang state setelah nomor {number}.",
        ),
        event(
            "primary_suspected",
            "{node} has waited too long, and asks for view {view}.",
            "{node} terlalu lama menunggu, dan meminta view {view}.",
        ),
        event(
            "view_change_joined",
            "{node} joins {others} in asking for view {view}.",
            "{node} ikut meminta view {view} bersama {others}.",
        ),
        event(
            "view_entered",
            "{node} enters view {view}. Numbers carried over: {carried_over}.",
            "{node} memasuki view {view}. Ada {carried_over} nomor yang dibawa.",
        ),
        event(
            "new_view_refused",
            "{node} refuses view {view}: it does not follow from a quorum of view changes.",
            "{node} menolak view {view}: isinya tidak sesuai dengan pergantian view dari kuorum.",
        ),
        // Queries.
        question("view", "Which view is {1} in?", "Di view berapa {1}?"),
        statement("view", "{1} is in view {answer}", "{1} berada di view {answer}"),
        question(
            "executed",
            "How many numbers has {1} executed?",
            "Berapa nomor yang sudah dijalankan {1}?",
        ),
        statement(
            "executed",
            "numbers executed by {1}: {answer}",
            "{1} sudah menjalankan {answer} nomor",
        ),
        question(
            "stable",
            "Where is {1}'s stable checkpoint?",
            "Di nomor berapa checkpoint stabil {1}?",
        ),
        statement("stable", "{1}'s stable checkpoint: {answer}", "checkpoint stabil {1}: {answer}"),
        question(
            "last_accepted",
            "Which request did {1} accept last?",
            "Permintaan mana yang terakhir diterima {1}?",
        ),
        statement("last_accepted", "{1} has accepted {answer}", "{1} menerima {answer}"),
        statement(
            "last_accepted none",
            "{1} has accepted no request",
            "{1} belum menerima permintaan",
        ),
        question(
            "last_executed",
            "Which request did {1} execute last?",
            "Permintaan mana yang terakhir dijalankan {1}?",
        ),
        statement("last_executed", "{1} has executed {answer}", "{1} menjalankan {answer}"),
        statement(
            "last_executed none",
            "{1} has executed nothing",
            "{1} belum menjalankan apa pun",
        ),
        question(
            "prepares",
            "How many matching prepares does {1} have?",
            "Berapa prepare cocok yang dimiliki {1}?",
        ),
        statement(
            "prepares",
            "matching prepares at {1}: {answer}",
            "{1} punya {answer} prepare yang cocok",
        ),
        question(
            "commits",
            "How many matching commits does {1} have?",
            "Berapa commit cocok yang dimiliki {1}?",
        ),
        statement(
            "commits",
            "matching commits at {1}: {answer}",
            "{1} punya {answer} commit yang cocok",
        ),
        question("primary", "Who is the primary?", "Siapa primary-nya?"),
        statement("primary", "{answer} is the primary", "{answer} menjadi primary"),
        question("agreed", "Do the honest replicas agree?", "Apakah replika jujur sepakat?"),
        statement("agreed yes", "the honest replicas agree", "replika jujur sepakat"),
        statement("agreed no", "the honest replicas disagree", "replika jujur tidak sepakat"),
        question("quorum", "How large is a quorum?", "Berapa besar kuorumnya?"),
        statement("quorum", "the quorum is {answer}", "kuorumnya {answer}"),
        question(
            "tolerated",
            "How many liars are tolerated?",
            "Berapa pembohong yang ditoleransi?",
        ),
        statement("tolerated", "liars tolerated: {answer}", "{answer} pembohong ditoleransi"),
        question(
            "log_length",
            "How many numbers are decided?",
            "Berapa nomor yang sudah diputuskan?",
        ),
        statement("log_length", "numbers decided: {answer}", "{answer} nomor sudah diputuskan"),
        question("number", "Which request has number {1}?", "Permintaan mana yang bernomor {1}?"),
        statement("number", "number {1} is {answer}", "nomor {1} adalah {answer}"),
        statement("number none", "number {1} is open", "nomor {1} masih terbuka"),
        statement(
            "number several",
            "replicas disagree about number {1}",
            "replika tak sepakat soal nomor {1}",
        ),
        question(
            "executed_by",
            "Who has executed {1}'s request?",
            "Siapa yang menjalankan permintaan {1}?",
        ),
        statement(
            "executed_by",
            "{1}'s request is executed by: {answer}",
            "permintaan {1} dijalankan oleh: {answer}",
        ),
        question(
            "number_of",
            "Which number does {1}'s request get?",
            "Berapa nomor permintaan {1}?",
        ),
        statement(
            "number_of",
            "number of {1}'s request: {answer}",
            "nomor permintaan {1}: {answer}",
        ),
        question(
            "replies",
            "How many matching replies does {1} have?",
            "Berapa balasan sama yang dimiliki {1}?",
        ),
        statement(
            "replies",
            "matching replies at {1}: {answer}",
            "{1} punya {answer} balasan yang sama",
        ),
        question("value", "What is the value of {1}?", "Berapa nilai {1}?"),
        statement("value", "{1} is {answer}", "{1} bernilai {answer}"),
        statement("value nothing", "{1} has no value", "{1} tidak punya nilai"),
        // Stories.
        entry("pbft-normal-case", "Three phases", "Tiga fase")
            .about(
                "How do replicas agree if any one of them might lie?",
                "Bagaimana replika sepakat jika salah satunya bisa berbohong?",
            )
            .guide(
                "Crash one backup before the request, and then two. When does c1 get no answer?",
                "Matikan satu backup sebelum permintaan, lalu dua. Kapan c1 tidak dijawab?",
            ),
        entry("pbft-lying-primary", "A lying primary", "Primary yang berbohong")
            .about(
                "Can a lying primary make the backups disagree?",
                "Bisakah primary yang berbohong memecah para backup?",
            )
            .guide(
                "Give n1's copies other peers. Can you get both A and B executed as number 1?",
                "Ubah lawan bicara kembaran n1. Bisakah A dan B sama-sama dijalankan sebagai \
                 nomor 1?",
            ),
        entry("pbft-wrong-reply", "A wrong reply", "Balasan yang salah")
            .about(
                "A wrong reply arrives first. Does the client believe it?",
                "Balasan yang salah tiba lebih dulu. Apakah klien percaya?",
            )
            .guide(
                "Let n3 send wrong results too. What does c1 accept?",
                "Buat n3 juga mengirim hasil yang salah. Apa yang diterima c1?",
            ),
        entry("pbft-three-replicas", "Three replicas, one liar", "Tiga replika, satu pembohong")
            .about(
                "Three replicas survive a crash. Do they survive a liar?",
                "Tiga replika tahan terhadap crash. Tahankah terhadap pembohong?",
            )
            .guide(
                "Start a new run with a quorum of 3, and keep the interventions.",
                "Mulai simulasi baru dengan kuorum 3, dan pertahankan intervensinya.",
            ),
        entry("pbft-three-unanimous", "Three replicas, three votes", "Tiga replika, tiga suara")
            .about(
                "Does it help if all three replicas must agree?",
                "Apakah menolong jika ketiga replika harus setuju?",
            )
            .guide(
                "Start a new run with four replicas, and let one of them talk to nobody.",
                "Mulai simulasi baru dengan empat replika, dan buat salah satunya diam.",
            ),
        entry("pbft-two-liars", "Two liars among four", "Dua pembohong di antara empat")
            .about(
                "What if two of four replicas lie?",
                "Bagaimana jika dua dari empat replika berbohong?",
            )
            .guide(
                "Try the same with seven replicas. How many liars does it take?",
                "Coba hal yang sama dengan tujuh replika. Berapa pembohong yang diperlukan?",
            ),
        entry("pbft-view-change", "A view change", "Pergantian view")
            .about(
                "The primary fails mid-request. Does the request keep its number?",
                "Primary gagal di tengah permintaan. Apakah nomornya tetap?",
            )
            .guide(
                "Select a view change in flight to see the certificate that it carries.",
                "Pilih pesan pergantian view yang sedang dikirim untuk melihat sertifikatnya.",
            ),
        entry("pbft-checkpoint", "Checkpoints", "Checkpoint")
            .about(
                "How does a replica catch up once the log is discarded?",
                "Bagaimana replika menyusul setelah log dibuang?",
            )
            .guide(
                "Let n1 send wrong results to n4 before it restarts. Whose state does n4 install?",
                "Buat n1 mengirim hasil salah ke n4 sebelum n4 hidup lagi. State siapa yang \
                 dipasang n4?",
            ),
        entry("pbft-fast-read", "Fast reads", "Baca cepat")
            .about(
                "What does it cost to let reads skip the three phases?",
                "Apa akibatnya jika pembacaan melewati tiga fase?",
            )
            .guide(
                "Plant the bug “Decisions are not forwarded” before the last write. Is c1 \
                 answered?",
                "Tanam bug “Keputusan tidak diteruskan” sebelum penulisan terakhir. Apakah c1 \
                 dijawab?",
            ),
    ],
};
