//! What the words of failure detectors promise, and what they do not.

use crate::words::{Language, choose};

impl Language {
    /// What is said of a node, what that promises, and what it does not.
    pub(in crate::labs::detectors) const fn detector_promises(self) -> [[&'static str; 3]; 6] {
        [
            [
                choose!(self, "Failed", "Gagal"),
                choose!(
                    self,
                    "The node was silent for longer than the detector allows, or its connection \
                     broke.",
                    "Node diam melewati batas detektor, atau sambungannya putus.",
                ),
                choose!(
                    self,
                    "The node may still be running. No detector can tell a crash from a cut link \
                     or a pause, and other nodes may disagree.",
                    "Node itu belum tentu crash. Detektor tidak bisa membedakan crash dari jalur \
                     putus atau jeda, dan node lain bisa menilai lain.",
                ),
            ],
            [
                "φ = 8",
                choose!(
                    self,
                    "One false positive in 10⁸ heartbeats, but only if the intervals are \
                     independent and normally distributed.",
                    "Satu alarm palsu per 10⁸ heartbeat, tetapi hanya jika intervalnya saling \
                     bebas dan berdistribusi normal.",
                ),
                choose!(
                    self,
                    "Otherwise there is no guarantee. Cassandra's φ is a different measure: the \
                     silence divided by 2.3 times the mean interval.",
                    "Di luar itu tidak ada jaminan. φ Cassandra adalah ukuran lain: lama diam \
                     dibagi 2,3 kali interval rata-rata.",
                ),
            ],
            [
                choose!(self, "Suspect", "Dicurigai", context = "a node's status"),
                choose!(
                    self,
                    "A probe got no ack, either directly or through indirect pings. The suspect \
                     can still refute the suspicion.",
                    "Sebuah probe tidak mendapat ack, baik langsung maupun lewat ping tak \
                     langsung. Node yang dicurigai masih bisa membantah.",
                ),
                choose!(
                    self,
                    "The suspect may be healthy: the fault may lie with the node that probed it.",
                    "Node itu bisa saja sehat: mungkin yang bermasalah justru node yang \
                     mem-probe-nya.",
                ),
            ],
            [
                choose!(self, "Heartbeat", "Heartbeat"),
                choose!(
                    self,
                    "The sender's heartbeat timer was running when this heartbeat was sent.",
                    "Timer heartbeat pengirimnya masih berjalan saat heartbeat ini dikirim.",
                ),
                choose!(
                    self,
                    "The node may not be doing any work: its worker can be stuck while heartbeats \
                     continue.",
                    "Node itu belum tentu bekerja: worker-nya bisa macet sementara heartbeat jalan \
                     terus.",
                ),
            ],
            [
                choose!(self, "Connected", "Terhubung"),
                choose!(
                    self,
                    "The connection has not been reported broken. If only the process dies, its \
                     operating system reports that at once.",
                    "Belum ada laporan bahwa sambungannya putus. Jika hanya prosesnya yang mati, \
                     sistem operasinya langsung melapor.",
                ),
                choose!(
                    self,
                    "A power failure or a cut link is not reported. Linux takes at least 15 \
                     minutes to drop an unresponsive connection, and without keepalive it never \
                     drops an idle one.",
                    "Listrik padam atau jalur putus tidak dilaporkan. Linux butuh minimal 15 menit \
                     untuk menutup sambungan yang tidak merespons, dan tanpa keepalive tidak \
                     pernah menutup sambungan yang menganggur.",
                ),
            ],
            [
                choose!(self, "Alive", "Hidup"),
                choose!(
                    self,
                    "There is no sign of failure so far: the node has not been silent for too long \
                     and is not a suspect.",
                    "Sejauh ini tidak ada tanda kegagalan: node tidak diam terlalu lama dan tidak \
                     sedang dicurigai.",
                ),
                choose!(
                    self,
                    "The node may have crashed a moment ago: detection always takes time.",
                    "Node itu mungkin baru saja crash: deteksi selalu butuh waktu.",
                ),
            ],
        ]
    }
}
