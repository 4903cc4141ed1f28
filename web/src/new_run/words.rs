//! What is said in the form of a new run: what each number does, and what is unwise.

use lockstep_core::lab::config::Field;
use lockstep_core::labs::raft::advice::Warning;
use lockstep_core::sim::network::Transport;

use crate::ui::form::Measure;
use crate::words::{Language, choose, plural, say};

impl Language {
    /// Returns the name of the preset, and what it sets.
    pub(crate) const fn like_etcd(self) -> [&'static str; 2] {
        [
            choose!(self, "Like etcd", "Seperti etcd"),
            choose!(
                self,
                "Three servers in one data centre, with etcd's default timeouts and options.",
                "Tiga server di satu pusat data, dengan timeout dan opsi protokol bawaan etcd.",
            ),
        ]
    }

    /// Which lab a new run is of: what is asked.
    #[must_use]
    pub const fn which_lab(self) -> &'static str {
        choose!(self, "laboratory", "laboratorium")
    }

    /// What messages travel over: its name, and what it does.
    #[must_use]
    pub const fn transport(self) -> [&'static str; 2] {
        [
            choose!(self, "messages travel over", "pesan dikirim lewat"),
            choose!(
                self,
                "Streams deliver messages between two nodes in order, like TCP. Datagrams can be \
                 reordered, and lost ones are not resent.",
                "Stream menjaga urutan pesan di antara dua node, seperti TCP. Datagram bisa \
                 tertukar urutannya, dan yang hilang tidak dikirim ulang.",
            ),
        ]
    }

    /// One of the transports.
    #[must_use]
    pub const fn transport_kind(self, transport: Transport) -> &'static str {
        match transport {
            Transport::Streams => choose!(self, "streams, like TCP", "stream, seperti TCP"),
            Transport::Datagrams => choose!(self, "datagrams, like UDP", "datagram, seperti UDP"),
        }
    }

    /// Explains the form when its result runs beside the run that is shown.
    #[must_use]
    pub const fn runs_beside(self) -> &'static str {
        choose!(
            self,
            "Change any value. The result runs beside this run, with the same seed and \
             interventions.",
            "Ubah nilai apa pun. Hasilnya berjalan di samping simulasi ini, dengan seed dan \
             intervensi yang sama.",
        )
    }

    /// Returns the text of the button that starts such a run.
    #[must_use]
    pub const fn compare(self) -> &'static str {
        choose!(self, "Compare", "Bandingkan")
    }

    /// Where the form begins.
    #[must_use]
    pub const fn begins_from(self) -> &'static str {
        choose!(
            self,
            "Start a new run, based on the current run's configuration.",
            "Mulai simulasi baru berdasarkan konfigurasi yang sedang tampil.",
        )
    }

    /// Keeps the interventions.
    #[must_use]
    pub fn keep_interventions(self, all: usize, kept: usize) -> String {
        if kept == all {
            return plural!(
                self,
                all,
                "Keep this run's seed and its {all} intervention",
                "Keep this run's seed and its {all} interventions",
                "Pertahankan seed dan {all} intervensi simulasi ini",
            );
        }
        plural!(
            self,
            kept,
            "Keep this run's seed and the {kept} of its {all} interventions that still applies",
            "Keep this run's seed and the {kept} of its {all} interventions that still apply",
            "Pertahankan seed dan {kept} dari {all} intervensi yang masih berlaku",
        )
    }

    /// The numbers that few people change.
    #[must_use]
    pub const fn more_numbers(self) -> &'static str {
        choose!(
            self,
            "Advanced: network, disk, clients, bugs",
            "Lanjutan: jaringan, disk, klien, bug"
        )
    }

    /// The bugs' title.
    #[must_use]
    pub const fn bugs(self) -> &'static str {
        choose!(self, "Bugs to plant", "Bug yang ditanam")
    }

    /// All numbers as they are at first.
    #[must_use]
    pub const fn defaults(self) -> &'static str {
        choose!(self, "Defaults", "Nilai bawaan")
    }

    /// How much is unwise.
    #[must_use]
    pub fn unwise(self, count: usize) -> String {
        // Translators: {count} is the number of warnings.
        say!(
            self,
            "⚠ {count}: the cluster may run poorly. You can still start it.",
            "⚠ {count}: klaster bisa bermasalah. Anda tetap bisa memulai.",
        )
    }

    /// From where to where a number goes.
    #[must_use]
    pub fn bounds(self, measure: Measure, low: i64, high: i64) -> String {
        let unit = measure.unit();
        let (low, high) = (self.decimal(&measure.write(low)), self.decimal(&measure.write(high)));
        match (measure, &*high) {
            (Measure::Time, "3600000") => say!(self, "{low} ms–1 hour", "{low} ms–1 jam"),
            (Measure::Count | Measure::Factor, _) => format!("{low}–{high}"),
            _ => format!("{low}–{high} {unit}"),
        }
    }

    /// Something is wrong.
    #[must_use]
    pub const fn fix_first(self) -> &'static str {
        choose!(self, "Fix the marked fields first.", "Perbaiki dulu isian yang ditandai.")
    }

    /// What a file gave servers to begin with.
    #[must_use]
    pub fn presets_come_along(self, servers: &str) -> String {
        // Translators: {servers} is a list of names.
        say!(
            self,
            "{servers} start with the logs from this run's file.",
            "{servers} mulai dengan log dari berkas simulasi ini.",
        )
    }

    /// What a number does.
    #[must_use]
    pub const fn effect(self, field: Field) -> &'static str {
        match field {
            Field::Servers => choose!(
                self,
                "A majority must agree; the rest may fail.",
                "Mayoritas harus sepakat; sisanya boleh gagal.",
            ),
            Field::Clients => {
                choose!(
                    self,
                    "Clients send requests to the servers.",
                    "Klien mengirim permintaan ke server."
                )
            }
            Field::ElectionMin => choose!(
                self,
                "A follower starts an election after this long without a leader.",
                "Jika leader tak terdengar selama waktu ini, follower memulai pemilihan.",
            ),
            Field::ElectionMax => choose!(
                self,
                "A wider range makes split votes rarer.",
                "Makin lebar rentangnya, makin jarang suara terpecah.",
            ),
            Field::Heartbeat => choose!(
                self,
                "How often the leader sends heartbeats.",
                "Seberapa sering leader mengirim heartbeat.",
            ),
            Field::MostEntries => choose!(
                self,
                "Larger batches help a lagging follower catch up faster.",
                "Makin banyak, makin cepat follower yang tertinggal menyusul.",
            ),
            Field::DelayMin | Field::DelayMax => self.delay_effect(field),
            Field::Loss => choose!(
                self,
                "The share of messages that are lost.",
                "Persentase pesan yang hilang.",
            ),
            Field::Duplicate => {
                choose!(
                    self,
                    "The share of messages that arrive twice.",
                    "Persentase pesan yang tiba dua kali."
                )
            }
            Field::Reorder => choose!(
                self,
                "The share of messages delayed so that later ones arrive first.",
                "Persentase pesan yang tertunda hingga urutannya tertukar.",
            ),
            Field::SyncMin | Field::SyncMax => choose!(
                self,
                "Time for a disk write. Servers reply only after it finishes.",
                "Lama penulisan ke disk. Server baru menjawab setelah selesai.",
            ),
            Field::RequestTimeout => choose!(
                self,
                "A client gives up after this long; the outcome is then unknown.",
                "Setelah waktu ini klien menyerah; hasilnya tidak diketahui.",
            ),
            Field::Retry => choose!(
                self,
                "How long a client waits to retry if it finds no leader.",
                "Lama klien menunggu jika tidak menemukan leader.",
            ),
            Field::Load => choose!(
                self,
                "Mean time between a client's requests. Empty: manual only.",
                "Selang rata-rata antarpermintaan klien. Kosong: hanya manual.",
            ),
        }
    }

    const fn delay_effect(self, field: Field) -> &'static str {
        match field {
            Field::DelayMin => choose!(
                self,
                "The shortest time a message takes.",
                "Waktu tempuh pesan yang tercepat.",
            ),
            _ => choose!(
                self,
                "The longest time; keep it far below the election timeout.",
                "Waktu tempuh terlama; harus jauh di bawah timeout pemilihan.",
            ),
        }
    }

    /// What is unwise.
    #[must_use]
    pub fn warning(self, warning: Warning) -> String {
        match warning {
            Warning::SlowBroadcast { round_trip_us } => {
                let time = self.duration(round_trip_us);
                say!(
                    self,
                    "Getting a vote takes {time}, too close to the election timeout: elections \
                     take several tries. Raft needs broadcast time ≪ election timeout (§5.6).",
                    "Memperoleh suara butuh {time}, terlalu dekat dengan timeout pemilihan: \
                     pemilihan perlu diulang. Raft perlu waktu siaran ≪ timeout pemilihan (§5.6).",
                )
            }
            Warning::RareHeartbeats { gap_us } => {
                let time = self.duration(gap_us);
                say!(
                    self,
                    "Heartbeats can be {time} apart, longer than an election timeout: followers \
                     will depose a healthy leader.",
                    "Jarak heartbeat bisa {time}, melebihi timeout pemilihan: follower menggeser \
                     leader yang masih hidup.",
                )
            }
            Warning::NarrowTimeouts { enough_us } => {
                let time = self.duration(enough_us);
                say!(
                    self,
                    "The election timeout range is too narrow: votes will split. A range of {time} \
                     is enough.",
                    "Rentang timeout pemilihan terlalu sempit: suara akan terpecah. Rentang {time} \
                     sudah cukup.",
                )
            }
            Warning::LossyLinks { a_minute } => plural!(
                self,
                a_minute,
                "Several heartbeats in a row are lost about once a minute: leaders will not last.",
                "Several heartbeats in a row are lost about {a_minute} times a minute: leaders \
                 will not last.",
                "Heartbeat hilang beruntun sekitar {a_minute} kali semenit: leader tak bertahan.",
            ),
            Warning::EvenServers { tolerated } => say!(
                self,
                "An even number tolerates only {tolerated} down, the same as one server fewer.",
                "Jumlah genap: hanya {tolerated} boleh gagal, sama seperti jika server dikurangi \
                 satu.",
            ),
            Warning::ShortRequests { answer_us } => {
                let time = self.duration(answer_us);
                say!(
                    self,
                    "A reply can take {time}: clients will time out before it arrives.",
                    "Jawaban bisa butuh {time}: klien keburu timeout.",
                )
            }
            Warning::DoubledRequests => choose!(
                self,
                "Without client sessions, a duplicated request is applied twice.",
                "Tanpa sesi klien, permintaan yang terduplikasi dijalankan dua kali.",
            )
            .to_owned(),
            _ => self.settings_warning(warning).to_owned(),
        }
    }

    /// What is unwise about what is switched on.
    const fn settings_warning(self, warning: Warning) -> &'static str {
        match warning {
            Warning::RepeatedRequests => choose!(
                self,
                "Clients retry without sessions, so a command may be applied twice. The session \
                 check is not applicable.",
                "Klien mencoba lagi tanpa sesi, jadi perintah bisa dijalankan dua kali. Uji sesi \
                 tidak berlaku.",
            ),
            Warning::UnguardedLease => choose!(
                self,
                "Reads rely on a lease, but servers may elect another leader before it expires. \
                 The read freshness check is not applicable.",
                "Pembacaan mengandalkan lease, padahal server bisa memilih leader lain sebelum \
                 lease habis. Uji kesegaran bacaan tidak berlaku.",
            ),
            _ => "",
        }
    }
}
