//! What the checks of failure detectors check.

use lockstep_core::labs::detectors::checks::DetectorCheck;

use crate::words::{Language, choose};

impl Language {
    /// The name of a check of failure detectors, and what it says about the run.
    pub(in crate::labs::detectors) const fn detector_check(
        self,
        check: DetectorCheck,
    ) -> [&'static str; 2] {
        match check {
            DetectorCheck::DownFound => [
                choose!(self, "Crashes are detected", "Crash terdeteksi"),
                choose!(
                    self,
                    "In a fault-free period (no cuts, losses or pauses for long enough), every \
                     detector declares a crashed node failed. φ may take as long as the intervals \
                     it has learned allow.",
                    "Dalam periode tanpa gangguan (cukup lama tanpa jalur putus, pesan hilang, \
                     atau jeda), setiap detektor menyatakan node yang mati sebagai gagal. φ boleh \
                     menunggu sesuai interval yang dipelajarinya.",
                ),
            ],
            DetectorCheck::LivingTrusted => [
                choose!(self, "Live nodes are trusted", "Node hidup dipercaya"),
                choose!(
                    self,
                    "In a fault-free period, the fixed timeout, SWIM and Lifeguard never suspect a \
                     running node or declare it failed. This needs full syncs and at least three \
                     heartbeats per timeout. φ gives no such guarantee.",
                    "Dalam periode tanpa gangguan, timeout tetap, SWIM, dan Lifeguard tidak \
                     mencurigai node yang berjalan atau menyatakannya gagal. Syaratnya: \
                     sinkronisasi penuh dan minimal tiga heartbeat per timeout. φ tidak menjamin \
                     hal ini.",
                ),
            ],
            DetectorCheck::OneView => [
                choose!(self, "Views agree", "Pandangan sama"),
                choose!(
                    self,
                    "In a fault-free period, all running nodes in SWIM and Lifeguard know each \
                     other's current incarnation numbers. This needs full syncs.",
                    "Dalam periode tanpa gangguan, semua node yang berjalan di SWIM dan Lifeguard \
                     saling mengetahui nomor inkarnasi terbarunya. Syaratnya: sinkronisasi penuh.",
                ),
            ],
            DetectorCheck::OwnNumber => [
                choose!(self, "No invented incarnations", "Tak ada inkarnasi karangan",),
                choose!(
                    self,
                    "Only a node itself may raise its incarnation number. No other node records a \
                     number that it has never used.",
                    "Nomor inkarnasi hanya boleh dinaikkan oleh pemiliknya. Node lain tidak \
                     mencatat nomor yang belum pernah dipakai pemiliknya.",
                ),
            ],
            DetectorCheck::GreatestCounts => [
                choose!(self, "Highest incarnation wins", "Inkarnasi tertinggi menang"),
                choose!(
                    self,
                    "Of all updates about a node, the one with the highest incarnation number \
                     wins. In a tie, failed beats suspect and suspect beats alive. This is \
                     memberlist's rule; in the SWIM paper, a confirmed failure overrides any \
                     number.",
                    "Dari semua kabar tentang sebuah node, yang nomor inkarnasinya tertinggi \
                     menang. Jika sama, gagal mengalahkan dicurigai, dan dicurigai mengalahkan \
                     hidup. Ini aturan memberlist; di makalah SWIM, kegagalan yang sudah \
                     dipastikan mengalahkan nomor apa pun.",
                ),
            ],
            DetectorCheck::AccusedObject => [
                choose!(self, "Suspects refute at once", "Kecurigaan segera dibantah"),
                choose!(
                    self,
                    "A node that learns it is suspected or declared failed refutes this in the \
                     same step, with a higher incarnation number.",
                    "Node yang tahu dirinya dicurigai atau dinyatakan gagal membantah pada langkah \
                     yang sama, dengan nomor inkarnasi yang lebih tinggi.",
                ),
            ],
            DetectorCheck::TimeToObject => [
                choose!(self, "Suspects get time to refute", "Ada waktu untuk membantah"),
                choose!(
                    self,
                    "A suspect gets the full suspicion timeout to refute. In Lifeguard, that \
                     timeout depends on how many nodes suspect it.",
                    "Node yang dicurigai mendapat seluruh timeout kecurigaan untuk membantah. Di \
                     Lifeguard, lamanya bergantung pada jumlah node yang mencurigainya.",
                ),
            ],
            DetectorCheck::DetourFound => [
                choose!(self, "Indirect pings work", "Ping tak langsung berhasil"),
                choose!(
                    self,
                    "A running node that a helper can reach is never suspected. This applies while \
                     there are helpers and time for an indirect ping, and the only faults are cut \
                     links, at most one per node.",
                    "Node yang berjalan dan terjangkau lewat helper tidak dicurigai. Ini berlaku \
                     selama ada helper dan waktu untuk ping tak langsung, dan gangguannya hanya \
                     jalur putus, paling banyak satu per node.",
                ),
            ],
            DetectorCheck::WindowRight => [
                choose!(self, "φ learns the right intervals", "φ mempelajari interval yang benar"),
                choose!(
                    self,
                    "φ's window holds exactly the heartbeat intervals that its rule selects, each \
                     with its true length.",
                    "Jendela φ hanya berisi interval heartbeat yang dipilih aturannya, lengkap dan \
                     sesuai panjang sebenarnya.",
                ),
            ],
            DetectorCheck::ReadBeforeBlamed => [
                choose!(self, "Read first, then judge", "Baca dulu, baru menilai"),
                choose!(
                    self,
                    "A node never declares a peer failed for its silence while a message from that \
                     peer is waiting to be read.",
                    "Node tidak menyatakan node lain gagal karena diam selama masih ada pesan \
                     darinya yang belum dibaca.",
                ),
            ],
            DetectorCheck::NewerRevives => [
                choose!(
                    self,
                    "Only newer heartbeats count",
                    "Hanya heartbeat yang lebih baru dihitung",
                ),
                choose!(
                    self,
                    "A heartbeat counts as a new sign of life if, and only if, it was sent after \
                     every heartbeat received so far.",
                    "Heartbeat dihitung sebagai tanda hidup baru jika dan hanya jika dikirim \
                     setelah semua heartbeat yang sudah diterima.",
                ),
            ],
            DetectorCheck::StaysForgotten => [
                choose!(self, "Forgotten nodes stay forgotten", "Yang dilupakan tetap dilupakan"),
                choose!(
                    self,
                    "A failed node is forgotten after the set time. Only its own message can bring \
                     it back, not gossip from other nodes.",
                    "Node yang gagal dilupakan setelah waktu yang ditetapkan. Ia hanya bisa \
                     kembali lewat pesannya sendiri, bukan lewat gossip node lain.",
                ),
            ],
            DetectorCheck::AllProbed => [
                choose!(self, "Every node is probed", "Semua node di-probe"),
                choose!(
                    self,
                    "In SWIM and Lifeguard, a node probes each peer again within two rounds, \
                     unless it has declared that peer failed.",
                    "Di SWIM dan Lifeguard, tiap node mem-probe ulang setiap node lain dalam dua \
                     putaran, kecuali yang sudah dinyatakan gagal.",
                ),
            ],
            DetectorCheck::SilenceReal => [
                choose!(self, "No early failure verdicts", "Tak ada yang divonis terlalu dini"),
                choose!(
                    self,
                    "A node is declared failed only after the full allowed silence, and is trusted \
                     again at its next sign of life.",
                    "Node baru dinyatakan gagal setelah diam selama batas yang diizinkan, dan \
                     dipercaya lagi begitu ada tanda hidup.",
                ),
            ],
            DetectorCheck::SilenceNoticed => [
                choose!(self, "Silence is detected on time", "Diam terdeteksi tepat waktu"),
                choose!(
                    self,
                    "A node is declared failed as soon as its silence exceeds the detector's \
                     limit.",
                    "Node dinyatakan gagal begitu diamnya melewati batas detektor.",
                ),
            ],
            DetectorCheck::BeatsRegular => [
                choose!(self, "Heartbeats are regular", "Heartbeat teratur"),
                choose!(
                    self,
                    "A node sends one heartbeat per interval. If the worker sends the heartbeats, \
                     they stop while it is stuck.",
                    "Node mengirim satu heartbeat per interval. Jika pengirimnya worker, heartbeat \
                     berhenti selama worker macet.",
                ),
            ],
            DetectorCheck::AccusedForCause => [
                choose!(self, "Suspicions have a cause", "Kecurigaan beralasan"),
                choose!(
                    self,
                    "A node raises a suspicion only after its probe has gone unanswered for a \
                     whole protocol period.",
                    "Node baru memulai kecurigaan setelah probe-nya tidak dijawab selama satu \
                     periode protokol penuh.",
                ),
            ],
            DetectorCheck::ProbeCounts => [
                choose!(self, "Each probe counts", "Setiap probe dihitung"),
                choose!(
                    self,
                    "A probe ends with its protocol period. If no ack has arrived by then, the \
                     target becomes a suspect.",
                    "Probe berakhir bersama periode protokolnya. Jika belum ada ack, targetnya \
                     dicurigai.",
                ),
            ],
            DetectorCheck::DoubtFollows => [
                choose!(self, "Local health adapts", "Local health menyesuaikan"),
                choose!(
                    self,
                    "In Lifeguard, a node's local health penalty rises when it is suspected or \
                     gets no replies, and falls with each ack. A higher penalty slows its probes.",
                    "Di Lifeguard, penalti local health sebuah node naik saat ia dicurigai atau \
                     tidak mendapat balasan, dan turun dengan setiap ack. Makin tinggi penaltinya, \
                     makin lambat probe-nya.",
                ),
            ],
            DetectorCheck::NewsSpread => [
                choose!(self, "Updates are gossiped", "Kabar diteruskan"),
                choose!(
                    self,
                    "When a node changes its view of a peer, it piggybacks the update on its next \
                     message.",
                    "Saat pandangannya tentang node lain berubah, node menitipkan kabar itu pada \
                     pesan berikutnya.",
                ),
            ],
            DetectorCheck::NumberKept => [
                choose!(self, "Incarnations persist", "Inkarnasi tersimpan"),
                choose!(
                    self,
                    "If the incarnation number is stored on disk, a node restarts with a higher \
                     number than it had before.",
                    "Jika nomor inkarnasi disimpan di disk, node hidup lagi dengan nomor yang \
                     lebih tinggi daripada sebelumnya.",
                ),
            ],
        }
    }
}
