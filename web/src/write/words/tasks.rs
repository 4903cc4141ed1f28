//! The task of each challenge. It states what the core's lab sends, injects and checks.
//!
//! Text between backticks is code.

use lockstep_core::labs::code::Challenge;

use crate::words::{Language, choose};

/// The parts of a task.
#[derive(Clone, Copy, Debug)]
pub(in crate::write) struct Task {
    /// The messages that arrive.
    pub(in crate::write) input: &'static str,
    /// The required behaviour of the code.
    pub(in crate::write) output: &'static str,
    /// The faults that a test injects.
    pub(in crate::write) faults: &'static str,
    /// The checks, apart from errors and limits.
    pub(in crate::write) checks: &'static str,
}

/// Returns the name of the story that teaches a challenge.
pub(in crate::write) const fn story(challenge: Challenge) -> &'static str {
    match challenge {
        Challenge::Blank => "detector-dead-slow-cut",
        Challenge::Echo => "generals-last-lost",
        Challenge::ExactlyOnce => "applied-twice",
        Challenge::Broadcast => "commit-ask-peer",
        Challenge::CausalOrder => "vector-clocks",
        Challenge::Register => "paxos-disjoint-quorums",
        Challenge::Election => "split-vote",
        Challenge::Decision => "paxos-chosen",
        Challenge::RaftStore => "leader-crash",
    }
}

/// Returns the task of a challenge.
pub(in crate::write) const fn task(challenge: Challenge, language: Language) -> Task {
    let [input, output, checks] = match challenge {
        Challenge::Blank => blank(language),
        Challenge::Echo => echo(language),
        Challenge::ExactlyOnce => exactly_once(language),
        Challenge::Broadcast => broadcast(language),
        Challenge::CausalOrder => causal_order(language),
        Challenge::Register => register(language),
        Challenge::Election => election(language),
        Challenge::Decision => decision(language),
        Challenge::RaftStore => raft_store(language),
    };
    Task { input, output, faults: faults(challenge, language), checks }
}

const fn faults(challenge: Challenge, language: Language) -> &'static str {
    match challenge {
        Challenge::Echo => choose!(
            language,
            "Messages between n1 and n2 are lost, delayed, duplicated and reordered.",
            "Pesan antara n1 dan n2 bisa hilang, tertunda, terduplikasi, dan bertukar urutan.",
        ),
        Challenge::CausalOrder => choose!(
            language,
            "Messages are lost, delayed, duplicated and reordered. The network splits, and timers \
             fire early.",
            "Pesan bisa hilang, tertunda, terduplikasi, dan bertukar urutan. Jaringan terbelah, \
             dan timer habis lebih awal.",
        ),
        Challenge::Broadcast | Challenge::Register => choose!(
            language,
            "Messages are lost, delayed, duplicated and reordered. The network splits, timers \
             fire early, and one node dies for good.",
            "Pesan bisa hilang, tertunda, terduplikasi, dan bertukar urutan. Jaringan terbelah, \
             timer habis lebih awal, dan satu node mati selamanya.",
        ),
        Challenge::Blank | Challenge::ExactlyOnce => choose!(
            language,
            "Messages are lost, delayed, duplicated and reordered. Links are cut. Nodes restart \
             with only what they saved.",
            "Pesan bisa hilang, tertunda, terduplikasi, dan bertukar urutan. Koneksi terputus. \
             Node restart hanya dengan data yang disimpannya.",
        ),
        Challenge::Election | Challenge::Decision | Challenge::RaftStore => choose!(
            language,
            "Messages are lost, delayed, duplicated and reordered. The network splits, timers \
             fire early, and nodes restart with only what they saved. In the end one stays down.",
            "Pesan bisa hilang, tertunda, terduplikasi, dan bertukar urutan. Jaringan terbelah, \
             timer habis lebih awal, dan node restart hanya dengan data yang disimpannya. Pada \
             akhirnya satu node tetap mati.",
        ),
    }
}

const fn blank(language: Language) -> [&'static str; 3] {
    [
        choose!(
            language,
            "Your code runs on 3 or 5 nodes. Now and then one gets `request {value}` from the \
             user, with a number as its value.",
            "Kode Anda berjalan di 3 atau 5 node. Sesekali satu node menerima `request {value}` \
             dari pengguna, dengan sebuah angka sebagai nilainya.",
        ),
        choose!(
            language,
            "Anything. State your protocol's rules with `assert`.",
            "Apa saja. Nyatakan aturan protokol Anda dengan `assert`."
        ),
        choose!(language, "Every `assert` holds.", "Setiap `assert` terpenuhi."),
    ]
}

const fn echo(language: Language) -> [&'static str; 3] {
    [
        choose!(
            language,
            "You are n1. The client c1 sends each `request {id, text}` once. Several can be open \
             at a time.",
            "Anda adalah n1. Klien c1 mengirim tiap `request {id, text}` satu kali. Beberapa bisa \
             terbuka sekaligus.",
        ),
        choose!(
            language,
            "Send `echo {id, text}` to n2, which answers `echoed {id, token}`. Then send `reply \
             {id, token}` to c1.",
            "Kirim `echo {id, text}` ke n2, yang menjawab `echoed {id, token}`. Lalu kirim `reply \
             {id, token}` ke c1.",
        ),
        choose!(
            language,
            "Every request gets a reply with n2's token, within 5 s once the faults stop. A \
             request may cost 3 messages to n2, plus one for every 20 ms that it is open.",
            "Setiap permintaan dibalas dengan token dari n2, dalam 5 s setelah gangguan berhenti. \
             Satu permintaan boleh memakai 3 pesan ke n2, ditambah satu tiap 20 ms selama terbuka.",
        ),
    ]
}

const fn exactly_once(language: Language) -> [&'static str; 3] {
    [
        choose!(
            language,
            "You are the only server. Three clients send `request {id, amount}`, and repeat it \
             every 150 ms until they have the reply. Each client's ids count up from 1.",
            "Anda satu-satunya server. Tiga klien mengirim `request {id, amount}`, dan \
             mengulanginya tiap 150 ms sampai dibalas. Id tiap klien dihitung naik dari 1.",
        ),
        choose!(
            language,
            "Add the amount to a total that begins at 0. Send the client `reply {id, total}`, with \
             the total just after that addition.",
            "Tambahkan amount ke total yang dimulai dari 0. Kirim `reply {id, total}` ke klien, \
             dengan total tepat setelah penambahan itu.",
        ),
        choose!(
            language,
            "The replies fit one order of the additions, with each counted once (linearizability). \
             Once the faults stop, every client gets a reply within 5 s.",
            "Semua balasan cocok dengan satu urutan penambahan, masing-masing dihitung sekali \
             (linearizability). Setelah gangguan berhenti, tiap klien dibalas dalam 5 s.",
        ),
    ]
}

const fn broadcast(language: Language) -> [&'static str; 3] {
    [
        choose!(
            language,
            "Your code runs on 3 or 5 nodes. A client gives each `request {id, value}` once, to \
             any node. All values differ.",
            "Kode Anda berjalan di 3 atau 5 node. Klien memberikan tiap `request {id, value}` satu \
             kali, ke node mana saja. Semua nilai berbeda.",
        ),
        choose!(
            language,
            "Call `deliver(value)` on every node. The client needs no reply.",
            "Panggil `deliver(value)` di setiap node. Klien tidak perlu dibalas."
        ),
        choose!(
            language,
            "No node delivers a value twice, or one that nobody posted. If a living node got or \
             delivered a value, all living nodes deliver it within 5 s once the faults stop.",
            "Tak ada node yang menyampaikan satu nilai dua kali, atau nilai yang tak pernah \
             dikirim. Jika node yang hidup menerima atau menyampaikan suatu nilai, semua node yang \
             hidup menyampaikannya dalam 5 s setelah gangguan berhenti.",
        ),
    ]
}

const fn causal_order(language: Language) -> [&'static str; 3] {
    [
        choose!(
            language,
            "Your code runs on 3 or 5 nodes. Clients post each `request {id, value}` once, at any \
             node. All values differ.",
            "Kode Anda berjalan di 3 atau 5 node. Klien mengirim tiap `request {id, value}` satu \
             kali, ke node mana saja. Semua nilai berbeda.",
        ),
        choose!(
            language,
            "Call `deliver(value)` once on every node. The clients need no reply.",
            "Panggil `deliver(value)` satu kali di setiap node. Klien tidak perlu dibalas."
        ),
        choose!(
            language,
            "Everywhere, a post is delivered after all that its own node had posted or delivered \
             when it got the request. A node delivers its own posts within 100 ms, even when it is \
             cut off. Once the faults stop, all nodes deliver all posts within 5 s.",
            "Di mana pun, sebuah kiriman disampaikan setelah semua yang sudah dikirim atau \
             disampaikan node asalnya saat permintaan itu tiba. Node menyampaikan kirimannya \
             sendiri dalam 100 ms, meski terisolasi. Setelah gangguan berhenti, semua node \
             menyampaikan semua kiriman dalam 5 s.",
        ),
    ]
}

const fn register(language: Language) -> [&'static str; 3] {
    [
        choose!(
            language,
            "Your code runs on 3 or 5 nodes. Three clients send `request {id, op: \"get\"}` or \
             `request {id, op: \"put\", value}` once, to any node, and give up after 400 ms. Each \
             client's ids count up from 1.",
            "Kode Anda berjalan di 3 atau 5 node. Tiga klien mengirim `request {id, op: \"get\"}` \
             atau `request {id, op: \"put\", value}` satu kali, ke node mana saja, dan menyerah \
             setelah 400 ms. Id tiap klien dihitung naik dari 1.",
        ),
        choose!(
            language,
            "Send the client `reply {id, value}` for a get, with `null` before the first put, and \
             `reply {id}` for a put.",
            "Kirim `reply {id, value}` ke klien untuk get, dengan `null` sebelum put pertama, dan \
             `reply {id}` untuk put.",
        ),
        choose!(
            language,
            "The replies fit one order of the operations that respects real time \
             (linearizability). Once the faults stop, every client gets a reply within 5 s.",
            "Semua balasan cocok dengan satu urutan operasi yang sesuai waktu nyata \
             (linearizability). Setelah gangguan berhenti, tiap klien dibalas dalam 5 s.",
        ),
    ]
}

const fn election(language: Language) -> [&'static str; 3] {
    [
        choose!(
            language,
            "Your code runs on 3 or 5 nodes. There are no clients, and the messages are your own.",
            "Kode Anda berjalan di 3 atau 5 node. Tidak ada klien, dan pesannya Anda tentukan."
        ),
        choose!(
            language,
            "Call `show(() => ({ role, term }))` at the top of the file. `role` is `\"follower\"`, \
             `\"candidate\"` or `\"leader\"`, and `term` is a whole number.",
            "Panggil `show(() => ({ role, term }))` di bagian atas berkas. `role` adalah \
             `\"follower\"`, `\"candidate\"`, atau `\"leader\"`, dan `term` bilangan bulat.",
        ),
        choose!(
            language,
            "No term has two leaders. A new leader has heard from a majority in its term, counting \
             itself. Within 5 s once the faults stop, one node has led for a whole second with all \
             running nodes in its term.",
            "Tak ada term dengan dua leader. Leader baru sudah mendengar dari mayoritas dalam \
             term-nya, termasuk dirinya. Dalam 5 s setelah gangguan berhenti, satu node sudah \
             memimpin satu detik penuh dengan semua node yang hidup berada di term-nya.",
        ),
    ]
}

const fn decision(language: Language) -> [&'static str; 3] {
    [
        choose!(
            language,
            "Your code runs on 3 or 5 nodes. Three clients each propose a value with `request {id, \
             value}`. Without a reply in 400 ms they repeat it at the next node. Later they ask \
             again, with a new id.",
            "Kode Anda berjalan di 3 atau 5 node. Tiga klien masing-masing mengusulkan nilai \
             dengan `request {id, value}`. Tanpa balasan dalam 400 ms, mereka mengulanginya di \
             node berikutnya. Kemudian mereka bertanya lagi, dengan id baru.",
        ),
        choose!(
            language,
            "Send the client `reply {id, value}` with the decided value. `redirect {id, leader}` \
             sends it to the node with that name instead.",
            "Kirim `reply {id, value}` ke klien dengan nilai yang diputuskan. `redirect {id, \
             leader}` mengarahkannya ke node dengan nama itu.",
        ),
        choose!(
            language,
            "All replies have the same value, and a client has proposed it. Once the faults stop, \
             every client gets a reply within 5 s.",
            "Semua balasan berisi nilai yang sama, dan nilai itu pernah diusulkan klien. Setelah \
             gangguan berhenti, tiap klien dibalas dalam 5 s.",
        ),
    ]
}

const fn raft_store(language: Language) -> [&'static str; 3] {
    [
        choose!(
            language,
            "Your code runs on 3 or 5 nodes. Three clients send `request {id, op, key, value}`, \
             where `op` is `\"get\"`, `\"put\"` or `\"append\"`. Without a reply in 150 ms they \
             repeat it at the next node. Each client's ids count up from 1.",
            "Kode Anda berjalan di 3 atau 5 node. Tiga klien mengirim `request {id, op, key, \
             value}`, dengan `op` berupa `\"get\"`, `\"put\"`, atau `\"append\"`. Tanpa balasan \
             dalam 150 ms, mereka mengulanginya di node berikutnya. Id tiap klien dihitung naik \
             dari 1.",
        ),
        choose!(
            language,
            "Send the client `reply {id}`, and for a get `reply {id, value}`; an unwritten key is \
             `null` or `\"\"`. `redirect {id, leader}` sends it to that node instead. Call \
             `show(() => ({ role, term, commit, log }))` at the top of the file. `role` is \
             `\"follower\"`, `\"candidate\"` or `\"leader\"`. `commit` is the number of committed \
             entries. `log` is the whole log, without snapshots: an array of entries that have \
             their `term` and hold the written `value`. A placeholder of term 0 at index 0 is \
             allowed, and does not count.",
            "Kirim `reply {id}` ke klien, dan untuk get `reply {id, value}`; key yang belum \
             ditulis bernilai `null` atau `\"\"`. `redirect {id, leader}` mengarahkannya ke node \
             itu. Panggil `show(() => ({ role, term, commit, log }))` di bagian atas berkas. \
             `role` adalah `\"follower\"`, `\"candidate\"`, atau `\"leader\"`. `commit` adalah \
             jumlah entri yang sudah di-commit. `log` adalah seluruh log, tanpa snapshot: array \
             entri yang punya `term` dan memuat `value` yang ditulis. Entri pengisi dengan term 0 \
             di indeks 0 boleh ada, dan tidak dihitung.",
        ),
        choose!(
            language,
            "The replies are linearizable, with each write applied once. No term has two leaders, \
             and each has heard from a majority. No follower commits an entry before a leader has. \
             Committed entries agree, hold every answered write, and no node could be elected \
             without them. Once the faults stop, every client gets a reply within 5 s.",
            "Semua balasan linearizable, dan tiap penulisan diterapkan sekali. Tak ada term dengan \
             dua leader, dan tiap leader sudah mendengar dari mayoritas. Leader yang pertama \
             melakukan commit. Entri yang di-commit sama di semua node, memuat setiap penulisan \
             yang dibalas, dan tak ada node yang bisa terpilih tanpanya. Setelah gangguan \
             berhenti, tiap klien dibalas dalam 5 s.",
        ),
    ]
}
