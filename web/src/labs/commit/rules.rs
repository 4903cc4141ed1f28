//! The rules of the commit protocols, in our own words.

use crate::labs::declared::dictionary::{Entry, heading, rule};
use crate::words::text;

pub(super) const RULES: &[Entry] = &[
    heading("participant", text!("Participant", "Partisipan")),
    heading("termination/mod", text!("Participant in doubt", "Partisipan yang ragu")),
    heading("coordinator", text!("Coordinator", "Koordinator")),
    heading("termination/three_phase", text!("Without the coordinator", "Tanpa koordinator")),
    heading("termination/replicated", text!("Without the coordinator", "Tanpa koordinator")),
    heading("acceptor", text!("Acceptor", "Acceptor")),
    rule(
        "vote_yes",
        text!(
            "A participant puts its lock on disk, votes yes, and must then obey. The payer votes \
             first, unasked.",
            "Partisipan mencatat lock di disk, bersuara ya, lalu wajib patuh. Pembayar bersuara \
             lebih dulu."
        ),
    ),
    rule(
        "vote_no",
        text!(
            "A participant refuses if its account is locked or its balance is too low.",
            "Partisipan menolak jika rekeningnya terkunci atau saldonya kurang."
        ),
    ),
    rule(
        "precommit",
        text!(
            "On pre-commit, a participant records that all have voted yes.",
            "Saat menerima pre-commit, partisipan mencatat bahwa semua bersuara ya."
        ),
    ),
    rule(
        "finish",
        text!(
            "A participant carries out the decision, and only then releases its lock.",
            "Partisipan menjalankan keputusan, baru kemudian melepas lock-nya."
        ),
    ),
    rule(
        "ask",
        text!(
            "A participant in doubt may not decide on a timeout alone: it must ask.",
            "Partisipan yang ragu tak boleh memutuskan hanya karena timeout: ia harus bertanya."
        ),
    ),
    rule(
        "share_decision",
        text!(
            "A participant that knows the decision passes it on when asked.",
            "Partisipan yang tahu keputusannya meneruskannya saat ditanya."
        ),
    ),
    rule(
        "abort_unasked",
        text!(
            "A participant that has not voted is still free to abort.",
            "Partisipan yang belum bersuara masih bebas untuk abort."
        ),
    ),
    rule(
        "stay_unsure",
        text!(
            "A participant in doubt can report only its own state.",
            "Partisipan yang ragu hanya bisa melaporkan statusnya sendiri."
        ),
    ),
    rule(
        "ask_for_votes",
        text!(
            "On the first yes vote, the coordinator asks the other participants to prepare.",
            "Pada suara ya pertama, koordinator meminta partisipan lain untuk prepare."
        ),
    ),
    rule(
        "await_all",
        text!(
            "The coordinator waits for every participant, or for a majority of any acceptors.",
            "Koordinator menunggu semua partisipan, atau mayoritas acceptor jika ada."
        ),
    ),
    rule(
        "announce_votes",
        text!(
            "Before anybody commits, all must know that all have voted yes.",
            "Sebelum ada yang commit, semua harus tahu bahwa semua bersuara ya."
        ),
    ),
    rule(
        "commit",
        text!(
            "The coordinator commits only if every participant has voted yes.",
            "Koordinator hanya commit jika semua partisipan bersuara ya."
        ),
    ),
    rule(
        "commit_point",
        text!(
            "The commit record is on disk before any commit message leaves.",
            "Catatan commit ada di disk sebelum pesan commit mana pun dikirim."
        ),
    ),
    rule(
        "abort",
        text!(
            "One no vote, or one missing vote, aborts the transaction.",
            "Satu suara tidak, atau satu suara yang tak datang, membatalkan transaksi."
        ),
    ),
    rule(
        "presume_abort",
        text!(
            "A transaction that the coordinator has no record of has aborted.",
            "Transaksi yang tak ada catatannya di koordinator dianggap abort."
        ),
    ),
    rule(
        "propose_commit",
        text!(
            "With every yes vote, the coordinator proposes commit to the acceptors.",
            "Setelah semua bersuara ya, koordinator mengusulkan commit kepada acceptor."
        ),
    ),
    rule(
        "give_up",
        text!(
            "If a commit may be under way, a coordinator that times out must not abort.",
            "Jika commit mungkin sedang berjalan, koordinator yang timeout tak boleh abort."
        ),
    ),
    rule(
        "forget",
        text!(
            "The coordinator keeps a commit record until every participant has acknowledged it.",
            "Koordinator menyimpan catatan commit sampai semua partisipan mengonfirmasinya."
        ),
    ),
    rule(
        "terminate",
        text!(
            "The participants that answer commit if one of them is pre-committed, and abort \
             otherwise.",
            "Partisipan yang menjawab melakukan commit jika salah satunya pre-committed; jika \
             tidak, abort."
        ),
    ),
    rule(
        "take_over",
        text!(
            "A participant in doubt begins a higher ballot at the acceptors.",
            "Partisipan yang ragu memulai ballot lebih tinggi di acceptor."
        ),
    ),
    rule(
        "adopt",
        text!(
            "It proposes the highest reported vote, and abort only if there is none.",
            "Ia mengusulkan suara tertinggi yang dilaporkan, dan abort hanya jika tak ada."
        ),
    ),
    rule(
        "choose",
        text!(
            "A decision is final once a majority of the acceptors has voted for it in one ballot.",
            "Keputusan menjadi final begitu mayoritas acceptor memberinya suara dalam satu ballot."
        ),
    ),
    rule(
        "promise",
        text!(
            "An acceptor promises a higher ballot, and reports its last vote.",
            "Acceptor berjanji untuk ballot lebih tinggi, dan melaporkan suara terakhirnya."
        ),
    ),
    rule(
        "accept",
        text!(
            "An acceptor votes unless it has promised a higher ballot.",
            "Acceptor memberi suara, kecuali sudah berjanji untuk ballot yang lebih tinggi."
        ),
    ),
    rule(
        "reject",
        text!(
            "An acceptor never goes back on its promise.",
            "Acceptor tak pernah mengingkari janjinya."
        ),
    ),
];
