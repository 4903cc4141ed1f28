//! The settings of failure detectors in words: what each is called, what it buys and what it costs.

use lockstep_core::labs::detectors::protocol::setting::{Sender, Setting};

use crate::words::{Language, choose};

impl Language {
    /// The name of a setting of the detectors, and what it buys and costs.
    pub(in crate::labs::detectors) const fn detector_setting(
        self,
        setting: Setting,
    ) -> [&'static str; 2] {
        match setting {
            Setting::Heartbeats => [
                choose!(self, "Heartbeats", "Heartbeat"),
                choose!(
                    self,
                    "Each node sends regular heartbeats to every other node; the timeout and φ \
                     detectors rely on them. No node depends on gossip, but traffic grows with the \
                     square of the cluster size.",
                    "Setiap node rutin mengirim heartbeat ke semua node lain; detektor timeout dan \
                     φ bergantung padanya. Tidak perlu gossip, tetapi jumlah pesan tumbuh secara \
                     kuadratik terhadap jumlah node.",
                ),
            ],
            Setting::Swim => [
                "SWIM",
                choose!(
                    self,
                    "In each period, a node probes one peer and piggybacks membership updates on \
                     the ping. The load per node hardly grows with the cluster, but updates take \
                     longer to spread.",
                    "Setiap periode, node mem-probe satu node lain dan menitipkan kabar \
                     keanggotaan pada ping itu. Beban per node hampir tidak bertambah di klaster \
                     besar, tetapi kabar lebih lama menyebar.",
                ),
            ],
            Setting::Lifeguard => [
                "Lifeguard",
                choose!(
                    self,
                    "SWIM with local health awareness: a node that gets few replies assumes that \
                     it may be the slow one. It suspects fewer healthy nodes, but detects some \
                     crashes later.",
                    "SWIM dengan local health: node yang jarang mendapat balasan menduga \
                     dirinyalah yang lambat. Ia lebih jarang mencurigai node sehat, tetapi \
                     sebagian crash lebih lambat terdeteksi.",
                ),
            ],
            Setting::OwnConnection => [
                choose!(self, "Separate heartbeat connection", "Sambungan khusus heartbeat"),
                choose!(
                    self,
                    "On streams, heartbeats no longer queue behind other messages. But they reveal \
                     nothing about the connection that carries the work.",
                    "Pada stream, heartbeat tidak lagi antre di belakang pesan lain. Namun \
                     heartbeat tidak menunjukkan kondisi sambungan yang membawa pekerjaan.",
                ),
            ],
            Setting::SentBy => [
                choose!(self, "Heartbeat sender", "Pengirim heartbeat"),
                choose!(
                    self,
                    "A separate timer keeps sending heartbeats even when the worker is stuck. If \
                     the worker sends them, as in Kafka before KIP-62, a stall is detected, but a \
                     long job looks like a crash.",
                    "Timer terpisah tetap mengirim heartbeat walau worker macet. Jika worker yang \
                     mengirim, seperti di Kafka sebelum KIP-62, kemacetan terdeteksi, tetapi tugas \
                     yang lama tampak seperti crash.",
                ),
            ],
            Setting::AnyTraffic => [
                choose!(self, "Any message counts", "Semua pesan dihitung"),
                choose!(
                    self,
                    "Every message counts as a sign of life, as in RabbitMQ, so a lost heartbeat \
                     matters less on a busy link. But silence is measured from the last message, \
                     so a crash is detected slightly later.",
                    "Setiap pesan dihitung sebagai tanda hidup, seperti di RabbitMQ, jadi \
                     heartbeat yang hilang kurang berpengaruh di jalur yang ramai. Namun diam \
                     dihitung dari pesan terakhir, jadi crash sedikit lebih lambat terdeteksi.",
                ),
            ],
            _ => self.detector_silence_setting(setting),
        }
    }

    /// The same, of how long a silence may last.
    const fn detector_silence_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::Beat => [
                choose!(self, "Heartbeat interval", "Interval heartbeat"),
                choose!(
                    self,
                    "The time between heartbeats. A shorter interval detects crashes sooner but \
                     costs more messages. Akka and Cassandra: 1 s.",
                    "Selang waktu antar-heartbeat. Makin pendek, makin cepat crash terdeteksi, \
                     tetapi makin banyak pesan. Akka dan Cassandra: 1 detik.",
                ),
            ],
            Setting::Timeout => [
                choose!(self, "Timeout", "Timeout"),
                choose!(
                    self,
                    "A node is declared failed after this long without a heartbeat. A shorter \
                     timeout detects crashes sooner but causes more false positives for slow \
                     nodes. RabbitMQ: 60 s.",
                    "Batas waktu tanpa heartbeat sebelum node dinyatakan gagal. Makin pendek, \
                     makin cepat crash terdeteksi, tetapi makin sering node yang lambat dikira \
                     gagal. RabbitMQ: 60 detik.",
                ),
            ],
            Setting::Threshold => [
                choose!(self, "φ threshold", "Ambang φ"),
                choose!(
                    self,
                    "A node is declared failed when φ reaches this value. A higher threshold \
                     causes fewer false positives but detects crashes later. Akka and Cassandra \
                     both use 8, but compute φ differently.",
                    "Node dinyatakan gagal saat φ mencapai nilai ini. Makin tinggi, makin sedikit \
                     alarm palsu, tetapi makin lambat crash terdeteksi. Akka dan Cassandra \
                     sama-sama memakai 8, tetapi cara menghitung φ-nya berbeda.",
                ),
            ],
            Setting::Window => [
                choose!(self, "φ window", "Jendela φ"),
                choose!(
                    self,
                    "The number of recent heartbeat intervals that φ learns from. A larger window \
                     is steadier but adapts more slowly when the network changes. Akka and \
                     Cassandra: 1000.",
                    "Jumlah interval heartbeat terakhir yang dipelajari φ. Makin besar, makin \
                     stabil, tetapi makin lambat menyesuaikan diri saat jaringan berubah. Akka dan \
                     Cassandra: 1000.",
                ),
            ],
            Setting::Floor => [
                choose!(self, "Minimum deviation", "Simpangan baku minimum"),
                choose!(
                    self,
                    "The smallest standard deviation that Akka's φ assumes for intervals. A higher \
                     value tolerates a late heartbeat after very regular ones but detects crashes \
                     later. Akka: 100 ms.",
                    "Batas bawah simpangan baku interval untuk φ Akka. Makin besar, makin toleran \
                     terhadap heartbeat yang terlambat setelah deretan yang sangat teratur, tetapi \
                     makin lambat crash terdeteksi. Akka: 100 ms.",
                ),
            ],
            Setting::Pause => [
                choose!(self, "Allowed pause", "Jeda yang diizinkan"),
                choose!(
                    self,
                    "Akka's φ tolerates a sender pausing this long, for example for garbage \
                     collection. Every crash is detected that much later. Akka: 3 s.",
                    "Lama jeda pengirim yang ditoleransi φ Akka, misalnya karena garbage \
                     collection. Deteksi setiap crash ikut mundur selama itu. Akka: 3 detik.",
                ),
            ],
            _ => self.detector_group_setting(setting),
        }
    }

    /// The same, of SWIM and Lifeguard.
    const fn detector_group_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::Period => [
                choose!(self, "Probe period", "Periode probe"),
                choose!(
                    self,
                    "The time between a node's probes (SWIM's protocol period). A shorter period \
                     detects crashes sooner, but costs more messages and gives suspects less time \
                     to refute. memberlist: 1 s.",
                    "Selang waktu antar-probe (periode protokol SWIM). Makin pendek, makin cepat \
                     crash terdeteksi, tetapi makin banyak pesan dan makin sedikit waktu untuk \
                     membantah. memberlist: 1 detik.",
                ),
            ],
            Setting::PingTimeout => [
                choose!(self, "Ping timeout", "Timeout ping"),
                choose!(
                    self,
                    "How long a node waits for an ack before it asks helpers for indirect pings. A \
                     shorter timeout leaves them more of the period, but wastes messages when the \
                     ack is only late. memberlist: 500 ms.",
                    "Lama node menunggu ack sebelum meminta ping tak langsung lewat helper. Makin \
                     pendek, makin banyak sisa waktu helper, tetapi pesan terbuang jika ack hanya \
                     terlambat. memberlist: 500 ms.",
                ),
            ],
            Setting::Helpers => [
                choose!(self, "Helpers", "Helper"),
                choose!(
                    self,
                    "The number of nodes asked to send an indirect ping when a direct ping gets no \
                     ack. This keeps one cut link from looking like a crash. Each helper costs up \
                     to four messages. memberlist: 3.",
                    "Jumlah node yang diminta mengirim ping tak langsung saat ping langsung tidak \
                     mendapat ack. Dengan begitu, satu jalur putus tidak dikira crash. Setiap \
                     helper menambah hingga empat pesan. memberlist: 3.",
                ),
            ],
            Setting::Suspicion => [
                choose!(self, "Suspicion timeout", "Timeout kecurigaan"),
                choose!(
                    self,
                    "The number of periods a suspect has to refute, scaled up above ten nodes. A \
                     longer timeout protects slow nodes but detects crashes later. 0: no time to \
                     refute. memberlist: 4.",
                    "Jumlah periode bagi node yang dicurigai untuk membantah; diperpanjang jika \
                     ada lebih dari sepuluh node. Makin lama, makin aman node yang lambat, tetapi \
                     makin lambat crash terdeteksi. 0: tanpa waktu membantah. memberlist: 4.",
                ),
            ],
            Setting::FullSync => [
                choose!(self, "Full sync", "Sinkronisasi penuh"),
                choose!(
                    self,
                    "How often a node exchanges its whole member list with a peer. This lets \
                     latecomers and both sides of a healed partition catch up, at the cost of \
                     large messages. 0: never. memberlist: 30 s.",
                    "Seberapa sering node bertukar seluruh daftar anggotanya dengan node lain. \
                     Dengan ini, node yang baru bergabung dan kedua sisi partisi yang sudah pulih \
                     bisa menyusul; ongkosnya pesan yang besar. 0: tidak pernah. memberlist: 30 \
                     detik.",
                ),
            ],
            Setting::Forget => [
                choose!(self, "Forget after", "Lupakan setelah"),
                choose!(
                    self,
                    "How long a failed node stays on the member list. After that it may rejoin \
                     with any incarnation number. If this is too short, a late message from a dead \
                     node brings it back. 0: never forget. memberlist: 30 s.",
                    "Lama node yang gagal tetap ada di daftar anggota. Setelah itu ia boleh \
                     bergabung dengan nomor inkarnasi apa pun. Jika terlalu singkat, pesan \
                     terlambat dari node mati membuatnya muncul lagi. 0: tidak pernah dilupakan. \
                     memberlist: 30 detik.",
                ),
            ],
            _ => [
                choose!(self, "Incarnation number on disk", "Nomor inkarnasi di disk"),
                choose!(
                    self,
                    "A node that has ever refuted a suspicion restarts with a higher number and is \
                     trusted at once. Without this, its peers must first tell it the old number. \
                     Each new number costs a disk write.",
                    "Node yang pernah membantah akan hidup lagi dengan nomor lebih tinggi dan \
                     langsung dipercaya. Tanpa ini, node lain harus memberitahukan nomor lamanya \
                     dulu. Setiap nomor baru butuh satu penulisan ke disk.",
                ),
            ],
        }
    }

    /// Who sends a node's heartbeats.
    pub(in crate::labs::detectors) const fn detector_sender(self, sender: Sender) -> &'static str {
        match sender {
            Sender::Timer => choose!(self, "a separate timer", "timer terpisah"),
            Sender::Worker => choose!(self, "the worker", "worker"),
        }
    }
}
