//! The words for the checks and the planted bugs of the commit lab.

use crate::labs::declared::dictionary::{Entry, entry};
use crate::words::{Text, text};

// The areas of the bugs.
const TIMEOUTS: Text = text!("Timeouts", "Timeout");
const RESTARTS: Text = text!("Restarts and disks", "Restart dan disk");
const MESSAGES: Text = text!("Lost or repeated messages", "Pesan yang hilang atau berulang");
const VOTES: Text = text!("Votes and locks", "Suara dan lock");

pub(super) const CHECKS: &[Entry] = &[
    // Bugs
    entry(
        "prepared_aborts_alone",
        text!("A prepared participant aborts alone", "Partisipan prepared abort sendiri"),
    )
    .about(text!(
        "It gives up after a timeout, though the others may have committed (MySQL bug 12161).",
        "Ia menyerah setelah timeout, padahal yang lain mungkin sudah commit (bug MySQL 12161)."
    ))
    .area(TIMEOUTS),
    entry(
        "prepared_lost_in_restart",
        text!("A restart loses the yes vote", "Suara ya hilang saat hidup lagi"),
    )
    .about(text!(
        "The participant forgets its lock and its change, and can no longer commit (MySQL \
         WL#6860).",
        "Partisipan melupakan lock dan perubahannya, sehingga tak bisa lagi commit (MySQL WL#6860)."
    ))
    .area(RESTARTS),
    entry("decision_not_logged", text!("The decision is not logged", "Keputusan tidak dicatat"))
        .about(text!(
            "After a crash, the coordinator presumes abort for a commit that it has announced \
             (horizontal-scaling-convex #101).",
            "Setelah crash, koordinator menganggap abort untuk commit yang sudah diumumkannya \
             (horizontal-scaling-convex #101)."
        ))
        .area(RESTARTS),
    entry(
        "abort_presumed_early",
        text!("Abort is presumed during the vote", "Abort dianggap saat voting"),
    )
    .about(text!(
        "The coordinator answers abort because it has no record yet, and then commits (Citus \
         #1030).",
        "Koordinator menjawab abort karena belum punya catatan, lalu malah commit (Citus #1030)."
    ))
    .area(TIMEOUTS),
    entry(
        "decision_dropped_early",
        text!("The commit record is dropped early", "Catatan commit dibuang terlalu dini"),
    )
    .about(text!(
        "A participant that has not acknowledged the commit is later told to abort (Narayana \
         #821).",
        "Partisipan yang belum mengonfirmasi commit kemudian disuruh abort (Narayana #821)."
    ))
    .area(MESSAGES),
    entry(
        "prepared_never_resolved",
        text!("No recovery after a restart", "Tanpa pemulihan setelah hidup lagi"),
    )
    .about(text!(
        "A participant that restarts in doubt never asks, and keeps its lock forever (Citus \
         #1023).",
        "Partisipan yang hidup lagi dalam keadaan ragu tak pernah bertanya, dan lock-nya tak \
         pernah lepas (Citus #1023)."
    ))
    .area(RESTARTS),
    entry("read_passes_prepared", text!("A read ignores the lock", "Pembacaan mengabaikan lock"))
        .about(text!(
            "A client is told that its transfer has committed, and then reads the old balance \
             (Citus #3780).",
            "Klien diberi tahu bahwa transfernya di-commit, lalu membaca saldo lama (Citus #3780)."
        ))
        .area(VOTES),
    entry("commit_without_votes", text!("Commit without votes", "Commit tanpa suara"))
        .about(text!(
            "The coordinator commits before it knows that all can (Citus's default in 2017).",
            "Koordinator commit sebelum tahu bahwa semua sanggup (bawaan Citus pada 2017)."
        ))
        .area(VOTES),
    entry("commit_applied_twice", text!("A commit is applied twice", "Commit diterapkan dua kali"))
        .about(text!(
            "A repeated commit message changes the balance again (Seata #3545).",
            "Pesan commit yang diulang mengubah saldo sekali lagi (Seata #3545)."
        ))
        .area(MESSAGES),
    entry(
        "vote_deadline_truncated",
        text!("The vote times out early", "Voting timeout terlalu dini"),
    )
    .about(text!(
        "The coordinator rounds its deadline down, and aborts a healthy transfer (.NET corefx \
         #12841).",
        "Koordinator membulatkan tenggatnya ke bawah, dan meng-abort transfer yang sehat (.NET \
         corefx #12841)."
    ))
    .area(TIMEOUTS),
    entry(
        "takeover_ignores_votes",
        text!("A takeover ignores earlier votes", "Pengambilalihan mengabaikan suara"),
    )
    .about(text!(
        "A participant proposes abort though commit may be chosen (against rule P2c of Paxos Made \
         Simple).",
        "Partisipan mengusulkan abort padahal commit mungkin sudah terpilih (melanggar aturan P2c \
         di Paxos Made Simple)."
    ))
    .area(TIMEOUTS),
    // Checks
    entry("same_outcome", text!("One outcome for all", "Satu hasil untuk semua")).about(text!(
        "No transaction both commits and aborts, and no participant changes its outcome.",
        "Tak ada transaksi yang di-commit sekaligus di-abort, dan tak ada partisipan yang mengubah \
         hasilnya."
    )),
    entry("all_prepared", text!("A commit has every vote", "Commit didukung semua suara")).about(
        text!(
            "A commit follows a yes vote on the disk of every participant.",
            "Commit hanya terjadi setelah suara ya ada di disk setiap partisipan."
        ),
    ),
    entry("vote_kept", text!("A yes vote is kept", "Suara ya ditepati")).about(text!(
        "A participant that has voted yes stays prepared until it learns the decision.",
        "Partisipan yang bersuara ya tetap prepared sampai mengetahui keputusannya."
    )),
    entry("decision_durable", text!("The decision is durable", "Keputusan tahan lama")).about(
        text!(
            "An announced decision is on disk, or chosen, for as long as a participant may need \
             it.",
            "Keputusan yang diumumkan ada di disk, atau terpilih, selama masih mungkin dibutuhkan \
             partisipan."
        ),
    ),
    entry("client_told_truth", text!("The client is told the truth", "Jawaban ke klien benar"))
        .about(text!(
            "A client's answer matches the outcome, and later reads show it.",
            "Jawaban ke klien sesuai dengan hasilnya, dan pembacaan berikutnya menunjukkannya."
        )),
    entry("money_conserved", text!("Money is conserved", "Jumlah uang tetap")).about(text!(
        "Each balance is the initial one plus the committed transfers, and no money is lost.",
        "Tiap saldo sama dengan saldo awal ditambah transfer yang di-commit, dan tak ada uang yang \
         hilang."
    )),
    entry("takeover_safe", text!("Takeovers follow Paxos", "Pengambilalihan menaati Paxos")).about(
        text!(
            "The proposers and acceptors of a replicated decision keep the rules of Paxos.",
            "Proposer dan acceptor dari keputusan yang direplikasi menaati aturan Paxos."
        ),
    ),
    entry("doubt_resolved", text!("Doubt ends", "Keraguan berakhir")).about(text!(
        "Once faults stop, no participant stays in doubt.",
        "Setelah gangguan berhenti, tak ada partisipan yang tetap ragu."
    )),
    entry(
        "commits_unhindered",
        text!("Unhindered transfers commit", "Transfer tanpa halangan di-commit"),
    )
    .about(text!(
        "A transaction that meets no fault, lock or lack of funds succeeds.",
        "Transaksi yang tidak menemui gangguan, lock, atau saldo kurang akan berhasil."
    )),
];
