//! The rules of failure detectors that can be broken on purpose, in words.

use lockstep_core::labs::detectors::protocol::bug::Bug;

use crate::words::{Language, choose};

impl Language {
    /// What nodes do that have a bug of the detectors, and why the rule is needed that it breaks.
    pub(in crate::labs::detectors) const fn detector_bug(self, bug: Bug) -> [&'static str; 2] {
        match bug {
            Bug::WaitsForSecondBeat => [
                choose!(
                    self,
                    "Watch for silence only from a node's second heartbeat on",
                    "Awasi diamnya sebuah node baru sejak heartbeat keduanya",
                ),
                choose!(
                    self,
                    "A node that crashes before it never counts as failed.",
                    "Node yang crash sebelum itu tak pernah dianggap gagal.",
                ),
            ],
            Bug::MaxWithoutAccusers => [
                choose!(
                    self,
                    "Wait for further accusers even where there are too few nodes",
                    "Tunggu penuduh lain meskipun node-nya terlalu sedikit",
                ),
                choose!(
                    self,
                    "In Lifeguard, further accusers shorten the wait. Where there can be none, a \
                     crash is noticed late.",
                    "Di Lifeguard, penuduh lain mempersingkat penantian. Bila tak mungkin ada, \
                     crash terlambat diketahui.",
                ),
            ],
            Bug::DeafToRefutation => [
                choose!(
                    self,
                    "Do not believe a suspect that objects",
                    "Jangan percaya bantahan node yang dicurigai",
                ),
                choose!(
                    self,
                    "A node that was only slow to answer then counts as failed, whatever it says.",
                    "Node yang hanya lambat menjawab lalu dianggap gagal, apa pun bantahannya.",
                ),
            ],
            Bug::SilentToFailed => [
                choose!(
                    self,
                    "Do not tell a node that it is suspected or counts as failed",
                    "Jangan beri tahu node bahwa ia dicurigai atau dianggap gagal",
                ),
                choose!(
                    self,
                    "It may be running, and can only object to what it hears.",
                    "Mungkin ia berjalan, dan hanya bisa membantah tuduhan yang didengarnya.",
                ),
            ],
            Bug::RaisedByOthers => [
                choose!(
                    self,
                    "Accuse a node with a higher incarnation number than its own",
                    "Tuduh node dengan nomor inkarnasi yang lebih tinggi dari miliknya",
                ),
                choose!(
                    self,
                    "An accuser that has not heard the node's last objection then outweighs it.",
                    "Penuduh yang belum mendengar bantahan terakhir node itu lalu mengalahkannya.",
                ),
            ],
            Bug::AliveWinsTies => [
                choose!(
                    self,
                    "With equal incarnation numbers, believe the better word",
                    "Bila nomor inkarnasi sama, percayai kabar yang lebih baik",
                ),
                choose!(
                    self,
                    "Old news that a node is alive then clears it, though it has crashed since.",
                    "Kabar lama bahwa sebuah node hidup lalu menghapus tuduhan, padahal node itu \
                     sudah crash.",
                ),
            ],
            Bug::RefutesEqual => [
                choose!(
                    self,
                    "Object without raising one's incarnation number",
                    "Bantah tuduhan tanpa menaikkan nomor inkarnasi sendiri",
                ),
                choose!(
                    self,
                    "With equal numbers the accusation counts, so nobody believes the objection.",
                    "Bila nomornya sama, tuduhan yang berlaku, jadi bantahannya tak dipercaya.",
                ),
            ],
            Bug::AccuserCountsTwice => [
                choose!(
                    self,
                    "Count an accuser again when it repeats itself",
                    "Hitung lagi penuduh yang mengulang tuduhannya",
                ),
                choose!(
                    self,
                    "One node, which may be the sick one, then shortens the suspect's time to \
                     object.",
                    "Satu node, yang mungkin justru bermasalah, lalu memotong waktu untuk \
                     membantah.",
                ),
            ],
            Bug::HelperKeepsAck => [
                choose!(
                    self,
                    "As a helper, do not pass the answer on",
                    "Sebagai helper, jangan teruskan jawabannya",
                ),
                choose!(
                    self,
                    "One cut link is then enough for a node that runs to be suspected.",
                    "Satu tautan yang putus lalu cukup untuk membuat node yang berjalan \
                     dicurigai.",
                ),
            ],
            Bug::PauseLearned => [
                choose!(
                    self,
                    "Learn the silence too in which a node counted as failed",
                    "Pelajari juga diam yang membuat node dianggap gagal",
                ),
                choose!(
                    self,
                    "Akka's φ then takes long silences for usual, and notices the next crash \
                     late.",
                    "φ Akka lalu menganggap diam yang lama itu biasa, dan terlambat mengetahui \
                     crash berikutnya.",
                ),
            ],
            Bug::WallClock => [
                choose!(
                    self,
                    "Measure intervals with the clock that may jump",
                    "Ukur interval dengan jam yang bisa melompat",
                ),
                choose!(
                    self,
                    "After a jump, an interval comes out far too long or too short, and φ learns \
                     it.",
                    "Setelah jam melompat, hasil ukurnya terlalu panjang atau terlalu pendek, dan \
                     φ mempelajarinya.",
                ),
            ],
            Bug::BlamesOthers => [
                choose!(
                    self,
                    "After a pause of one's own, judge others before reading what they have sent",
                    "Setelah sendiri membeku, nilai node lain sebelum membaca kirimannya",
                ),
                choose!(
                    self,
                    "Their heartbeats have come, and only wait to be read.",
                    "Heartbeat mereka sudah datang, dan hanya menunggu dibaca.",
                ),
            ],
            Bug::LateBeatRevives => [
                choose!(
                    self,
                    "Take a heartbeat that was overtaken for a new one",
                    "Anggap baru heartbeat yang sudah disalip",
                ),
                choose!(
                    self,
                    "It was sent before the last one: its sender may have crashed since.",
                    "Heartbeat itu dikirim sebelum yang terakhir: pengirimnya mungkin sudah \
                     crash.",
                ),
            ],
            Bug::HearsayRevives => [
                choose!(
                    self,
                    "Take a forgotten node back on the word of others",
                    "Terima kembali node yang dilupakan atas kata node lain",
                ),
                choose!(
                    self,
                    "They may not have heard yet that it failed: then a dead node comes back.",
                    "Mungkin mereka belum mendengar bahwa node itu gagal: lalu node mati muncul \
                     lagi.",
                ),
            ],
            Bug::RestartUnheard => [
                choose!(
                    self,
                    "Do not tell a restarted node which incarnation number it had",
                    "Jangan beri tahu node yang restart berapa nomor inkarnasinya dulu",
                ),
                choose!(
                    self,
                    "It begins at 0 again, and old news of it counts for more than what it says.",
                    "Ia mulai lagi dari 0, dan kabar lama tentangnya mengalahkan kabarnya \
                     sendiri.",
                ),
            ],
            Bug::RandomTarget => [
                choose!(
                    self,
                    "Draw anew each time which node to ping",
                    "Undi setiap kali node mana yang di-ping",
                ),
                choose!(
                    self,
                    "Chance may pass a node over for long, and its crash is noticed late.",
                    "Sebuah node bisa lama tak terpilih, dan crash-nya terlambat diketahui.",
                ),
            ],
            Bug::FloorIgnored => [
                choose!(
                    self,
                    "Go by the measured deviation, however small",
                    "Pakai simpangan terukur, sekecil apa pun",
                ),
                choose!(
                    self,
                    "After regular heartbeats, one that is a little late counts as a crash.",
                    "Setelah heartbeat yang teratur, satu yang sedikit terlambat dianggap crash.",
                ),
            ],
            Bug::LatestDeadline => [
                choose!(
                    self,
                    "Wait for the most patient detector",
                    "Tunggu detektor yang paling sabar",
                ),
                choose!(
                    self,
                    "A timeout of half a second finds the crash after two.",
                    "Timeout setengah detik baru menemukan crash setelah dua detik.",
                ),
            ],
            Bug::BeatsWhileStuck => [
                choose!(
                    self,
                    "Send heartbeats though the worker is stuck",
                    "Kirim heartbeat meski pekerjanya macet",
                ),
                choose!(
                    self,
                    "Heartbeats of the worker are to show that work gets done. These show \
                     nothing.",
                    "Heartbeat dari pekerja mestinya menunjukkan bahwa kerja berjalan. Yang ini \
                     tidak.",
                ),
            ],
            Bug::SuspicionRunsOn => [
                choose!(
                    self,
                    "Let a suspicion run on after the objection",
                    "Biarkan kecurigaan berjalan terus setelah dibantah",
                ),
                choose!(
                    self,
                    "A healthy node whom nobody accuses any more is declared failed.",
                    "Node sehat yang tak lagi dituduh siapa pun dinyatakan gagal.",
                ),
            ],
            Bug::NackIsAck => [
                choose!(
                    self,
                    "Take the nack of a helper for an answer",
                    "Anggap nack dari helper sebagai jawaban",
                ),
                choose!(
                    self,
                    "It shows only that the helper lives: a dead node passes every probe.",
                    "Itu hanya menunjukkan helpernya hidup: node yang mati lolos dari setiap \
                     probe.",
                ),
            ],
            Bug::DoubtStays => [
                choose!(self, "Never trust oneself again", "Jangan pernah percaya diri lagi"),
                choose!(
                    self,
                    "Long after its trouble the node still probes slowly, and finds crashes late.",
                    "Lama setelah gangguannya, node itu masih lambat mem-probe, dan terlambat \
                     menemukan crash.",
                ),
            ],
            Bug::GoodNewsKept => [
                choose!(self, "Pass on only bad news", "Teruskan hanya kabar buruk"),
                choose!(
                    self,
                    "Who cannot hear the suspect itself never learns of its objection.",
                    "Yang tak bisa mendengar tersangka secara langsung tak pernah tahu \
                     bantahannya.",
                ),
            ],
            Bug::NumberKeptOnce => [
                choose!(
                    self,
                    "Keep only the first incarnation on disk",
                    "Simpan di disk hanya inkarnasi pertama",
                ),
                choose!(
                    self,
                    "After a restart the node uses a number again, and old words about it still \
                     count.",
                    "Setelah restart node itu memakai nomor yang sama lagi, dan kabar lama \
                     tentangnya masih berlaku.",
                ),
            ],
            Bug::NumberSentFirst => [
                choose!(
                    self,
                    "Send a new incarnation before it is on disk",
                    "Kirim inkarnasi baru sebelum tersimpan di disk",
                ),
                choose!(
                    self,
                    "A node that crashes before the write is done uses the same number again.",
                    "Node yang crash sebelum penulisan selesai memakai nomor yang sama lagi.",
                ),
            ],
        }
    }

    /// What the rules are about that are to be found.
    pub(in crate::labs::detectors) const fn detector_areas(self) -> [&'static str; 3] {
        [
            choose!(self, "Heartbeats", "Heartbeat"),
            choose!(self, "Accusing and objecting", "Menuduh dan membantah"),
            choose!(self, "Coming back", "Kembali"),
        ]
    }
}
