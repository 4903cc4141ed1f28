//! The words for the checks and the planted bugs of the quorums lab.

use crate::labs::declared::dictionary::{Entry, entry};
use crate::words::{Text, text};

// The areas of the bugs.
const QUORUMS: Text = text!("Waiting for a quorum", "Menunggu kuorum");
const VERSIONS: Text = text!("Versions and merging", "Versi dan penggabungan");

pub(super) const CHECKS: &[Entry] = &[
    // Checks.
    entry("quorum_counted", text!("Answers have a quorum", "Jawaban punya kuorum")).about(text!(
        "Each answer follows from enough replies of servers that may count.",
        "Tiap jawaban didasari cukup balasan dari server yang boleh dihitung."
    )),
    entry("write_survives", text!("Writes survive", "Penulisan bertahan")).about(text!(
        "An acknowledged write is on disk, and gives way only to a later one.",
        "Penulisan yang dikonfirmasi ada di disk, dan hanya diganti oleh penulisan yang lebih baru."
    )),
    entry("siblings_concurrent", text!("Siblings are concurrent", "Sibling memang konkuren"))
        .about(text!(
            "No sibling's client had read another sibling.",
            "Tak ada sibling yang kliennya sudah membaca sibling lain."
        )),
    entry("replicas_converge", text!("Replicas converge", "Replika konvergen")).about(text!(
        "Once faults stop, each copy reaches all replicas, and each hint is handed off.",
        "Setelah gangguan berhenti, tiap salinan sampai ke semua replika, dan tiap hint diserahkan."
    )),
    entry("quorum_answers", text!("A quorum suffices", "Kuorum sudah cukup")).about(text!(
        "A coordinator that reaches enough servers answers, even while the others are down.",
        "Koordinator yang menjangkau cukup server akan menjawab, meski server lain mati."
    )),
    entry("version_unique", text!("Versions are unique", "Versi itu unik")).about(text!(
        "Each put has one version, and no two puts have the same.",
        "Tiap put punya satu versi, dan tak ada dua put dengan versi yang sama."
    )),
    // Bugs.
    entry(
        "write_back_unawaited",
        text!("A read does not wait for its write-back", "Pembacaan tidak menunggu write-back"),
    )
    .about(text!(
        "A later read can then return an older value. Cassandra's blocking read repair is there to \
         prevent this.",
        "Pembacaan berikutnya lalu bisa memberi nilai yang lebih lama. Blocking read repair di \
         Cassandra ada untuk mencegahnya."
    ))
    .area(QUORUMS),
    entry(
        "fallback_counted",
        text!("A fallback counts towards a strict quorum", "Cadangan dihitung dalam kuorum ketat"),
    )
    .about(text!(
        "A read can then miss an acknowledged write. Riak fixed this in riak_kv pull request 485.",
        "Pembacaan lalu bisa melewatkan penulisan yang sudah dikonfirmasi. Riak memperbaikinya di \
         pull request 485 riak_kv."
    ))
    .area(QUORUMS),
    entry(
        "counter_restarts",
        text!("An empty disk restarts the versions", "Disk kosong mengulang versi dari awal"),
    )
    .about(text!(
        "Replicas then take a new write for one that was replaced. Reported in riak_kv issue 679.",
        "Replika lalu menganggap penulisan baru sudah diganti. Dilaporkan di issue 679 riak_kv."
    ))
    .area(VERSIONS),
    entry(
        "siblings_share_vector",
        text!("One vector stands for all siblings", "Satu vektor mewakili semua sibling"),
    )
    .about(text!(
        "Siblings then pile up, although their clients have read them. Riak fixed this in riak_kv \
         pull request 746.",
        "Sibling lalu menumpuk, padahal kliennya sudah membacanya. Riak memperbaikinya di pull \
         request 746 riak_kv."
    ))
    .area(VERSIONS),
    entry(
        "equal_value_skipped",
        text!("An equal value keeps its old version", "Nilai yang sama mempertahankan versi lama"),
    )
    .about(text!(
        "The replicas' versions then never agree. Described in Weaviate's pull request 11865.",
        "Versi para replika lalu tak pernah sama. Dijelaskan di pull request 11865 Weaviate."
    ))
    .area(VERSIONS),
    entry(
        "write_back_insists",
        text!(
            "A write-back insists on the first replicas",
            "Write-back bersikeras pada replika pertama"
        ),
    )
    .about(text!(
        "One crash then blocks a read, although a quorum is up. Described in ScyllaDB's pull \
         request 29900.",
        "Satu crash lalu memblokir pembacaan, padahal kuorum masih hidup. Dijelaskan di pull \
         request 29900 ScyllaDB."
    ))
    .area(QUORUMS),
];
