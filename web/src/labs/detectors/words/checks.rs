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
                choose!(self, "Crashes are noticed", "Crash diketahui"),
                choose!(
                    self,
                    "In a fault-free period, when for long enough nothing was cut, lost or paused, \
                     every detector says of a node that is down that it has failed. φ may wait for \
                     as long as it has learned to.",
                    "Dalam periode tanpa gangguan, yaitu bila cukup lama tak ada yang putus, \
                     hilang atau beku, setiap detektor menyatakan node yang mati sebagai gagal. φ \
                     boleh menunggu selama yang telah dipelajarinya.",
                ),
            ],
            DetectorCheck::LivingTrusted => [
                choose!(self, "The living are trusted", "Yang hidup dipercaya"),
                choose!(
                    self,
                    "In a fault-free period, neither the fixed timeout nor SWIM nor Lifeguard \
                     suspects a node that runs, or gives it up. It rests on at least three \
                     heartbeats in a timeout, and on full syncs. φ does not promise it.",
                    "Dalam periode tanpa gangguan, timeout tetap, SWIM dan Lifeguard tak \
                     mencurigai node yang berjalan, dan tak menganggapnya gagal. Ini bertumpu pada \
                     setidaknya tiga heartbeat dalam satu timeout, dan pada sinkronisasi penuh. φ \
                     tak menjanjikannya.",
                ),
            ],
            DetectorCheck::OneView => [
                choose!(self, "One view", "Satu pandangan"),
                choose!(
                    self,
                    "In a fault-free period, the nodes that run know each other's current \
                     incarnation numbers, in SWIM and in Lifeguard. It rests on full syncs.",
                    "Dalam periode tanpa gangguan, node yang berjalan saling mengetahui nomor \
                     inkarnasi yang berlaku, di SWIM dan di Lifeguard. Ini bertumpu pada \
                     sinkronisasi penuh.",
                ),
            ],
            DetectorCheck::OwnNumber => [
                choose!(
                    self,
                    "Only a node raises its number",
                    "Hanya node sendiri menaikkan nomornya",
                ),
                choose!(
                    self,
                    "Nobody knows a node by an incarnation number that the node itself has never \
                     used.",
                    "Tak ada yang mengenal sebuah node dengan nomor inkarnasi yang tak pernah \
                     dipakai node itu sendiri.",
                ),
            ],
            DetectorCheck::GreatestCounts => [
                choose!(self, "The highest number counts", "Nomor tertinggi berlaku"),
                choose!(
                    self,
                    "Of all that a node has heard of another one, it believes the word with the \
                     highest incarnation number, and with equal numbers the worst word. This is \
                     memberlist's rule; in SWIM's paper a confirmed failure overrides any number.",
                    "Dari semua kabar tentang node lain, sebuah node mempercayai yang nomor \
                     inkarnasinya tertinggi, dan bila nomornya sama, yang terburuk. Ini aturan \
                     memberlist; di makalah SWIM, kegagalan yang dipastikan mengalahkan nomor apa \
                     pun.",
                ),
            ],
            DetectorCheck::AccusedObject => [
                choose!(self, "Whoever is accused objects", "Yang dituduh membantah"),
                choose!(
                    self,
                    "A node that hears that it is suspected, or counts as failed, objects in the \
                     same step with a higher incarnation number than the accusation has.",
                    "Node yang mendengar bahwa ia dicurigai, atau dianggap gagal, membantah dalam \
                     langkah yang sama dengan nomor inkarnasi yang lebih tinggi dari nomor \
                     tuduhannya.",
                ),
            ],
            DetectorCheck::TimeToObject => [
                choose!(self, "Suspects have their time", "Yang dicurigai diberi waktu"),
                choose!(
                    self,
                    "A suspect has at least as long to object as the rule says for the number of \
                     nodes that accuse it.",
                    "Node yang dicurigai boleh membantah setidaknya selama yang ditetapkan aturan \
                     untuk sebanyak itu penuduhnya.",
                ),
            ],
            DetectorCheck::DetourFound => [
                choose!(self, "A detour is enough", "Jalan memutar sudah cukup"),
                choose!(
                    self,
                    "Nobody accuses a node that runs and can be reached through a helper. It is \
                     judged while there are helpers and time for the detour, and nothing is wrong \
                     but cut links, at most one at each node.",
                    "Tak ada yang menuduh node yang berjalan dan bisa dijangkau lewat helper. \
                     Dinilai selama ada helper, waktunya cukup untuk jalan memutar, dan \
                     gangguannya hanya tautan yang putus, paling banyak satu di tiap node.",
                ),
            ],
            DetectorCheck::WindowRight => [
                choose!(self, "φ learns the right intervals", "φ mempelajari interval yang benar"),
                choose!(
                    self,
                    "φ learns exactly those intervals between heartbeats that its rule says, each \
                     as long as it was.",
                    "φ mempelajari tepat interval antar-heartbeat yang ditetapkan aturannya, \
                     masing-masing sepanjang yang sebenarnya.",
                ),
            ],
            DetectorCheck::ReadBeforeBlamed => [
                choose!(self, "Read first, then judge", "Baca dulu, baru menilai"),
                choose!(
                    self,
                    "No node gives another one up for its silence while a message from it waits \
                     to be read.",
                    "Tak ada node yang menganggap node lain gagal karena diam selagi pesan \
                     darinya menunggu dibaca.",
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
                    "A heartbeat counts as a new sign of life if it was sent after all those that \
                     have come already, and only then.",
                    "Heartbeat dianggap tanda hidup baru jika dikirim setelah semua heartbeat \
                     yang sudah datang, dan hanya jika begitu.",
                ),
            ],
            DetectorCheck::StaysForgotten => [
                choose!(self, "The forgotten stay forgotten", "Yang dilupakan tetap dilupakan"),
                choose!(
                    self,
                    "A failed node is forgotten when its time is over. It comes back only by its \
                     own word, not by what others say of it.",
                    "Node yang gagal dilupakan setelah waktunya habis. Ia kembali hanya atas \
                     kabarnya sendiri, bukan atas kata node lain.",
                ),
            ],
            DetectorCheck::AllProbed => [
                choose!(self, "Everybody has a turn", "Semua mendapat giliran"),
                choose!(
                    self,
                    "In SWIM and in Lifeguard, a node pings each of the others again within two \
                     rounds, unless it counts as failed.",
                    "Di SWIM dan di Lifeguard, sebuah node mem-ping setiap node lain lagi dalam \
                     dua putaran, kecuali yang dianggap gagal.",
                ),
            ],
            DetectorCheck::SilenceReal => [
                choose!(self, "Nobody is given up early", "Tak ada yang divonis terlalu dini"),
                choose!(
                    self,
                    "Nobody is given up before they were silent for as long as the rule allows, \
                     nor stays so after a sign of life.",
                    "Tak ada yang dianggap gagal sebelum diam selama yang diizinkan aturan, atau \
                     tetap begitu setelah ada tanda hidup.",
                ),
            ],
            DetectorCheck::SilenceNoticed => [
                choose!(self, "Silence is noticed in time", "Diam diketahui tepat waktu"),
                choose!(
                    self,
                    "Whoever is silent for longer than the rule allows is given up at that \
                     moment.",
                    "Yang diam lebih lama daripada yang diizinkan aturan dianggap gagal saat itu \
                     juga.",
                ),
            ],
            DetectorCheck::BeatsRegular => [
                choose!(self, "Heartbeats are regular", "Heartbeat teratur"),
                choose!(
                    self,
                    "A node sends a heartbeat in every interval. If the worker sends them, there \
                     are none while its work stands still.",
                    "Node mengirim heartbeat di setiap interval. Bila pekerja yang mengirimnya, \
                     tak ada heartbeat selama kerjanya macet.",
                ),
            ],
            DetectorCheck::AccusedForCause => [
                choose!(self, "Accusations have a cause", "Tuduhan beralasan"),
                choose!(
                    self,
                    "A node accuses another only after a probe of a whole period to which no \
                     answer has come.",
                    "Node menuduh yang lain hanya setelah probe satu periode penuh yang tak \
                     terjawab.",
                ),
            ],
            DetectorCheck::ProbeCounts => [
                choose!(self, "Each probe counts", "Setiap probe dihitung"),
                choose!(
                    self,
                    "A probe is over after its period, and whoever has not answered by then is \
                     accused.",
                    "Probe berakhir setelah periodenya, dan yang belum menjawab saat itu dituduh.",
                ),
            ],
            DetectorCheck::DoubtFollows => [
                choose!(self, "Doubt comes and goes", "Keraguan naik dan turun"),
                choose!(
                    self,
                    "In Lifeguard a node doubts itself more when it is accused or hears nothing, \
                     and less with each answer.",
                    "Di Lifeguard node makin meragukan dirinya bila dituduh atau tak mendengar \
                     apa pun, dan makin yakin dengan setiap jawaban.",
                ),
            ],
            DetectorCheck::NewsSpread => [
                choose!(self, "News is passed on", "Kabar diteruskan"),
                choose!(
                    self,
                    "What a node has newly come to believe of another, it passes on with its next \
                     message.",
                    "Yang baru dipercayai sebuah node tentang node lain diteruskannya bersama \
                     pesan berikutnya.",
                ),
            ],
            DetectorCheck::NumberKept => [
                choose!(self, "The number is kept", "Nomor tersimpan"),
                choose!(
                    self,
                    "Where the incarnation number is kept on disk, a node comes back with a \
                     higher one than it had.",
                    "Bila nomor inkarnasi disimpan di disk, node kembali dengan nomor yang lebih \
                     tinggi daripada sebelumnya.",
                ),
            ],
        }
    }
}
