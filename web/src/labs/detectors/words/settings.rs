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
                    "Each node regularly tells every other one that it is there; the timeout and φ \
                     go by that. No node depends on the word of others, but messages grow with the \
                     square of the number of nodes.",
                    "Setiap node secara teratur memberi tahu semua node lain bahwa ia ada; timeout \
                     dan φ bertumpu padanya. Tak ada node yang bergantung pada kata node lain, \
                     tetapi jumlah pesan bertambah menurut kuadrat jumlah node.",
                ),
            ],
            Setting::Swim => [
                "SWIM",
                choose!(
                    self,
                    "Each period a node pings one other, and passes news on with it. So a node \
                     sends hardly more in a large cluster than in a small one, but news takes \
                     longer to get round.",
                    "Setiap periode sebuah node mem-ping satu node lain, sambil meneruskan kabar. \
                     Jadi di klaster besar sebuah node hampir tak mengirim lebih banyak, tetapi \
                     kabar lebih lama menyebar.",
                ),
            ],
            Setting::Lifeguard => [
                "Lifeguard",
                choose!(
                    self,
                    "SWIM in which a node that hears little from others doubts itself first. So a \
                     sick node accuses fewer healthy ones, but some crashes are noticed later.",
                    "SWIM yang node-nya lebih dulu meragukan diri sendiri bila jarang mendengar \
                     dari yang lain. Jadi node yang bermasalah lebih jarang menuduh node sehat, \
                     tetapi sebagian crash lebih lambat diketahui.",
                ),
            ],
            Setting::OwnConnection => [
                choose!(self, "Own connection for heartbeats", "Sambungan sendiri untuk heartbeat"),
                choose!(
                    self,
                    "On streams, heartbeats then do not wait behind other messages. But they say \
                     nothing of the connection on which the work travels.",
                    "Pada stream, heartbeat lalu tak menunggu di belakang pesan lain. Tetapi \
                     heartbeat tak memberi tahu apa pun tentang sambungan yang dilalui pekerjaan.",
                ),
            ],
            Setting::SentBy => [
                choose!(self, "Sender of heartbeats", "Pengirim heartbeat"),
                choose!(
                    self,
                    "With a timer of their own, heartbeats go on even when the work stands still. \
                     If the worker sends them, as in Kafka before KIP-62, one notices that it is \
                     stuck, but long work looks like a crash.",
                    "Dengan timer sendiri, heartbeat jalan terus walau pekerjaan macet. Bila \
                     worker yang mengirim, seperti di Kafka sebelum KIP-62, macetnya ketahuan, \
                     tetapi pekerjaan yang lama tampak seperti crash.",
                ),
            ],
            Setting::AnyTraffic => [
                choose!(self, "Any message counts", "Semua pesan dihitung"),
                choose!(
                    self,
                    "Any message is a sign of life, as with RabbitMQ, so a lost heartbeat matters \
                     less while others come. But silence then begins with the last message, and a \
                     crash is noticed a little later.",
                    "Setiap pesan adalah tanda hidup, seperti di RabbitMQ, jadi heartbeat yang \
                     hilang tak terlalu berpengaruh selama ada pesan lain. Tetapi diam lalu \
                     dihitung dari pesan terakhir, dan crash sedikit lebih lambat diketahui.",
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
                    "So often a node sends a heartbeat. Shorter notices a crash sooner, and costs \
                     more messages. Akka and Cassandra: 1 s.",
                    "Sesering ini sebuah node mengirim heartbeat. Makin pendek makin cepat crash \
                     diketahui, tetapi makin banyak pesan. Akka dan Cassandra: 1 detik.",
                ),
            ],
            Setting::Timeout => [
                "Timeout",
                choose!(
                    self,
                    "After so long without a heartbeat a node counts as failed. Shorter notices a \
                     crash sooner, and gives up more nodes that are only slow. RabbitMQ: 60 s.",
                    "Setelah selama ini tanpa heartbeat, sebuah node dianggap gagal. Makin pendek \
                     makin cepat crash diketahui, tetapi makin banyak node yang hanya lambat \
                     dianggap gagal. RabbitMQ: 60 detik.",
                ),
            ],
            Setting::Threshold => [
                choose!(self, "φ threshold", "Ambang φ"),
                choose!(
                    self,
                    "From this φ on a node counts as failed. Higher makes fewer mistakes, and \
                     notices a crash later. Akka and Cassandra: 8, but each computes φ in its own \
                     way.",
                    "Mulai φ ini sebuah node dianggap gagal. Makin tinggi makin jarang salah, \
                     tetapi makin lambat crash diketahui. Akka dan Cassandra: 8, tetapi \
                     masing-masing menghitung φ dengan caranya sendiri.",
                ),
            ],
            Setting::Window => [
                choose!(self, "φ window", "Jendela φ"),
                choose!(
                    self,
                    "φ goes by so many of the last intervals. More make it steadier, but it takes \
                     longer to follow when the network changes. Akka and Cassandra: 1000.",
                    "φ bertumpu pada sebanyak ini interval terakhir. Makin banyak makin stabil, \
                     tetapi makin lama menyesuaikan diri saat jaringan berubah. Akka dan \
                     Cassandra: 1000.",
                ),
            ],
            Setting::Floor => [
                choose!(self, "Least deviation", "Simpangan baku terkecil"),
                choose!(
                    self,
                    "Akka's φ never takes the standard deviation of intervals for less than this. \
                     More forgives a late heartbeat after very regular ones, and notices a crash \
                     later. Akka: 100 ms.",
                    "φ Akka tak pernah menganggap simpangan baku interval lebih kecil dari ini. \
                     Makin besar makin memaafkan heartbeat yang terlambat setelah yang sangat \
                     teratur, tetapi makin lambat crash diketahui. Akka: 100 ms.",
                ),
            ],
            Setting::Pause => [
                choose!(self, "Allowed pause", "Jeda yang diizinkan"),
                choose!(
                    self,
                    "Akka's φ lets a sender pause for so long, for example to collect garbage. \
                     Every crash is noticed that much later. Akka: 3 s.",
                    "φ Akka membiarkan pengirim berhenti selama ini, misalnya untuk garbage \
                     collection. Setiap crash lebih lambat diketahui selama itu juga. Akka: 3 \
                     detik.",
                ),
            ],
            _ => self.detector_group_setting(setting),
        }
    }

    /// The same, of SWIM and Lifeguard.
    const fn detector_group_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::Period => [
                choose!(self, "Period", "Periode"),
                choose!(
                    self,
                    "So often a node pings another one. Shorter notices a crash sooner, but costs \
                     more messages and leaves suspects less time. memberlist: 1 s.",
                    "Sesering ini sebuah node mem-ping node lain. Makin pendek makin cepat crash \
                     diketahui, tetapi makin banyak pesan dan makin sedikit waktu untuk membantah. \
                     memberlist: 1 detik.",
                ),
            ],
            Setting::PingTimeout => [
                choose!(self, "Ping timeout", "Timeout ping"),
                choose!(
                    self,
                    "After so long without an answer, helpers are asked. Shorter leaves them more \
                     time in the period, but asks them in vain when an answer is only slow. \
                     memberlist: 500 ms.",
                    "Setelah selama ini tanpa jawaban, helper diminta bantuan. Makin pendek makin \
                     banyak sisa waktu mereka dalam periode itu, tetapi sia-sia bila jawabannya \
                     hanya lambat. memberlist: 500 ms.",
                ),
            ],
            Setting::Helpers => [
                choose!(self, "Helpers", "Helper"),
                choose!(
                    self,
                    "So many others are asked to ping a node that does not answer, so one cut link \
                     does not look like a crash. Each helper costs up to four messages. \
                     memberlist: 3.",
                    "Sebanyak ini node lain diminta mem-ping node yang tak menjawab, jadi satu \
                     tautan yang putus tak tampak seperti crash. Setiap helper menambah sampai \
                     empat pesan. memberlist: 3.",
                ),
            ],
            Setting::Suspicion => [
                choose!(self, "Time to object", "Waktu untuk membantah"),
                choose!(
                    self,
                    "A suspect may object for so many periods, and for longer among more than ten \
                     nodes. More saves nodes that are only slow, and notices a crash later. 0: not \
                     at all. memberlist: 4.",
                    "Node yang dicurigai boleh membantah selama sebanyak ini periode, dan lebih \
                     lama bila node-nya lebih dari sepuluh. Makin lama makin melindungi node yang \
                     hanya lambat, tetapi makin lambat crash diketahui. 0: tidak sama sekali. \
                     memberlist: 4.",
                ),
            ],
            Setting::FullSync => [
                choose!(self, "Full sync", "Sinkronisasi penuh"),
                choose!(
                    self,
                    "So often a node exchanges all that it knows with another one. That is how \
                     latecomers, and the two sides of a cut that has healed, learn what they \
                     missed; it costs long messages. 0: never. memberlist: 30 s.",
                    "Sesering ini sebuah node bertukar semua yang diketahuinya dengan node lain. \
                     Begitulah yang datang terlambat, dan kedua sisi partisi yang sudah pulih, \
                     mengetahui yang terlewat; biayanya pesan yang panjang. 0: tak pernah. \
                     memberlist: 30 detik.",
                ),
            ],
            Setting::Forget => [
                choose!(self, "Forget after", "Lupakan setelah"),
                choose!(
                    self,
                    "After so long a failed node is taken off the list, and may come back with any \
                     incarnation number. If that is too soon, a late message of a dead node brings \
                     it back. 0: never. memberlist: 30 s.",
                    "Setelah selama ini node yang gagal dihapus dari daftar, dan boleh kembali \
                     dengan nomor inkarnasi apa pun. Bila terlalu cepat, pesan yang terlambat dari \
                     node mati membuatnya muncul lagi. 0: tak pernah. memberlist: 30 detik.",
                ),
            ],
            _ => [
                choose!(self, "Incarnation number on disk", "Nomor inkarnasi di disk"),
                choose!(
                    self,
                    "After a restart, a node that has ever objected goes on with a higher number, \
                     and is believed at once; otherwise others must first tell it the old one. \
                     That costs a write each time the number changes.",
                    "Setelah restart, node yang pernah membantah lanjut dengan nomor yang lebih \
                     tinggi, dan langsung dipercaya; jika tidak, node lain harus lebih dulu \
                     memberitahukan nomor lamanya. Biayanya satu tulisan ke disk setiap kali \
                     nomornya berubah.",
                ),
            ],
        }
    }

    /// Who sends a node's heartbeats.
    pub(in crate::labs::detectors) const fn detector_sender(self, sender: Sender) -> &'static str {
        match sender {
            Sender::Timer => choose!(self, "a timer of their own", "timer sendiri"),
            Sender::Worker => choose!(self, "the worker", "worker"),
        }
    }
}
