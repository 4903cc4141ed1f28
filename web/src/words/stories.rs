//! The gallery: what each scenario asks, and what there is to see in it.

use lockstep_core::scenario::gallery::{Section, Story};

use crate::words::{Language, Text, choose, say, text, words};

/// The branches of stories that are not called by a term of the field, which all languages share.
const BRANCHES: [Text; 51] = [
    text!("1 copy", "1 salinan", context = "branch"),
    text!("2 confirmations", "2 konfirmasi", context = "branch"),
    text!("2 copies", "2 salinan", context = "branch"),
    text!("3 confirmations", "3 konfirmasi", context = "branch"),
    text!("5 deliveries", "5 pengiriman", context = "branch"),
    text!("Accepted", "Diterima", context = "branch"),
    text!("Answer at once", "Jawab langsung", context = "branch"),
    text!("Answer lost", "Jawaban hilang", context = "branch"),
    text!("Bounded", "Dibatasi", context = "branch"),
    text!("Crash caught", "Crash ditangkap", context = "branch"),
    text!("Cut off", "Terputus", context = "branch"),
    text!("Detection", "Deteksi", context = "branch"),
    text!("Effects once", "Efek sekali", context = "branch"),
    text!("Every effect", "Semua efek", context = "branch"),
    text!("Extension", "Perpanjangan", context = "branch"),
    text!("Fixed timeouts", "Timeout tetap", context = "branch"),
    text!("Hearsay", "Kata node lain", context = "branch"),
    text!("Helpers", "Dengan helper", context = "branch"),
    text!("Later crash", "Crash belakangan", context = "branch"),
    text!("Local", "Lokal", context = "branch"),
    text!("Lock kept", "Lock dipegang", context = "branch"),
    text!("Longer timeouts", "Timeout lebih lama", context = "branch"),
    text!("No PreVote", "Tanpa PreVote", context = "branch"),
    text!("No bound", "Tanpa batas", context = "branch"),
    text!("No extension", "Tanpa perpanjangan", context = "branch"),
    text!("No fencing", "Tanpa fencing", context = "branch"),
    text!("No helpers", "Tanpa helper", context = "branch"),
    text!("No limit", "Tanpa batas", context = "branch"),
    text!("One connection", "Satu koneksi", context = "branch"),
    text!("Own word", "Kata sendiri", context = "branch"),
    text!("Pause", "Jeda", context = "branch"),
    text!("Refused", "Ditolak", context = "branch"),
    text!("Released early", "Dilepas lebih awal", context = "branch"),
    text!("Request lost", "Permintaan hilang", context = "branch"),
    text!("Same timeouts", "Timeout sama", context = "branch"),
    text!("Sessions", "Sesi", context = "branch"),
    text!("Stall", "Tunda", context = "branch"),
    text!("Sync always", "Sync selalu", context = "branch"),
    text!("Sync every second", "Sync tiap detik", context = "branch"),
    text!("Time-out", "Timeout", context = "branch"),
    text!("Timeout 0.5 s", "Timeout 0,5 s", context = "branch"),
    text!("Tuned timeouts", "Timeout adaptif", context = "branch"),
    text!("Two connections", "Dua koneksi", context = "branch"),
    text!("Wait for a copy", "Tunggu salinan", context = "branch"),
    text!("Write back within 20 ms", "Write-back dalam 20 ms", context = "branch"),
    text!("n1 crashes", "n1 crash", context = "branch"),
    text!("n1 leads again", "n1 memimpin lagi", context = "branch"),
    text!("n2 elected", "n2 terpilih", context = "branch"),
    text!("n2 runs again", "n2 maju lagi", context = "branch"),
    text!("n2 stays out", "n2 tidak maju", context = "branch"),
    text!("n4 elected", "n4 terpilih", context = "branch"),
];

/// The same of the branches that futures grow as.
const FUTURES: [Text; 3] = [
    text!("Other end", "Akhir lain", context = "branch"),
    text!("One future", "Satu masa depan", context = "branch"),
    text!("Gone wrong", "Gagal", context = "branch"),
];

/// Tells whether a story is the one that shows a planted bug.
pub(crate) const fn shows_bug(story: Story) -> bool {
    matches!(story.section(), Section::BrokenRules | Section::BrokenOf(_))
}

impl Language {
    /// What a branch of a story is called; any other keeps the name that it was given.
    #[must_use]
    pub fn branch(self, name: &str) -> &str {
        let told = BRANCHES.iter().chain(&FUTURES).find(|it| Self::English.translate(**it) == name);
        told.map_or(name, |text| self.translate(*text))
    }

    /// The title of the scenario that the page begins with.
    #[must_use]
    pub const fn first_story(self) -> &'static str {
        choose!(self, "First election", "Pemilihan pertama")
    }

    /// Returns a story's short title. That of a planted bug's story says that it is one.
    #[must_use]
    pub fn story(self, story: Story) -> String {
        let [title, ..] = self.story_texts(story);
        if shows_bug(story) {
            return say!(self, "Planted bug: {title}", "Bug yang ditanam: {title}");
        }
        title.to_owned()
    }

    /// Returns the question that a story answers, or the title of a planted bug's story.
    #[must_use]
    pub fn story_question(self, story: Story) -> String {
        if shows_bug(story) { self.story(story) } else { self.story_texts(story)[1].to_owned() }
    }

    /// What to look at in a scenario, and what to try.
    #[must_use]
    pub fn story_guide(self, story: Story) -> &'static str {
        self.story_texts(story)[2]
    }

    fn story_texts(self, story: Story) -> [&'static str; 3] {
        match story {
            Story::Happened(incident) => self.incident(incident),
            Story::Exam(story) => self.exam(story),
            Story::Clocks(story) => self.clock_story(story),
            Story::Places(story) => self.place_story(story),
            _ => words(story.section().lab()).story(self, story),
        }
    }

    /// The title of a scenario of Raft.
    pub(crate) const fn raft_story(self, story: Story) -> &'static str {
        match story {
            Story::FirstElection => self.first_story(),
            Story::SplitVote => choose!(self, "Two candidates", "Dua candidate"),
            Story::LeaderCrash => {
                choose!(self, "Leader crashes under load", "Leader mati saat sibuk")
            }
            Story::MinorityLeader => {
                choose!(self, "Leader in the minority", "Leader di pihak minoritas")
            }
            Story::ConflictingLog => {
                choose!(self, "Conflicting log (figure 7)", "Log bertentangan (gambar 7)")
            }
            Story::OldTermEntry => {
                choose!(self, "Old-term entry (figure 8)", "Entri term lama (gambar 8)")
            }
            Story::OldTermCounted => {
                choose!(self, "Figure 8 with a bug", "Gambar 8 dengan bug")
            }
            Story::SmallestCluster => choose!(self, "Smallest cluster", "Klaster terkecil"),
            Story::LostWrite => {
                choose!(self, "A bug loses a write", "Bug menghilangkan data")
            }
            Story::DisruptiveServer => choose!(self, "A server comes back", "Server yang kembali"),
            Story::RemovedServer => choose!(self, "A removed server", "Server yang dikeluarkan"),
            Story::Membership2015 => {
                choose!(self, "The membership bug of 2015", "Bug keanggotaan 2015")
            }
            Story::JointChange => choose!(self, "Three members at once", "Tiga anggota sekaligus"),
            Story::SnapshotRace => choose!(self, "A late snapshot", "Snapshot yang terlambat"),
            Story::AppliedTwice => choose!(self, "Applied twice", "Diterapkan dua kali"),
            Story::StaleLease => {
                choose!(self, "A lease and fast clocks", "Lease dan jam yang cepat")
            }
            Story::Maintenance => choose!(self, "Leader maintenance", "Pemeliharaan leader"),
            Story::LocalRead => choose!(self, "A local read", "Pembacaan lokal"),
            Story::HungDisk => choose!(self, "The leader's disk hangs", "Disk leader macet"),
            Story::TunedCrash => choose!(self, "Tuned timeouts", "Timeout adaptif"),
            Story::TunedSlowdown => choose!(self, "The network slows down", "Jaringan melambat"),
            Story::LyingLeader => choose!(self, "The leader lies", "Leader berbohong"),
            Story::WriteJustTooLate
            | Story::WriteInTheMinority
            | Story::FatalRestart
            | Story::WhoCanBeElected => self.raft_futures_story(story)[0],
            Story::Broken(bug) => self.bug_rule(bug),
            _ => "",
        }
    }

    /// What it asks.
    pub(crate) const fn raft_question(self, story: Story) -> &'static str {
        match story {
            Story::FirstElection => choose!(
                self,
                "How does a cluster get its first leader?",
                "Bagaimana sebuah klaster mendapat leader pertamanya?",
            ),
            Story::SplitVote => choose!(
                self,
                "What if two servers start an election at once?",
                "Bagaimana jika dua server memulai pemilihan bersamaan?",
            ),
            Story::LeaderCrash => choose!(
                self,
                "What happens to clients when the leader crashes?",
                "Apa yang dialami klien saat leader crash?",
            ),
            Story::MinorityLeader => choose!(
                self,
                "What happens to a write during a network partition?",
                "Apa yang terjadi pada penulisan saat jaringan terpartisi?",
            ),
            Story::ConflictingLog => choose!(
                self,
                "How is a follower's conflicting log repaired?",
                "Bagaimana log follower yang bertentangan diperbaiki?",
            ),
            Story::OldTermEntry => choose!(
                self,
                "Why isn't a majority enough to commit an old entry?",
                "Mengapa mayoritas belum cukup untuk meng-commit entri lama?",
            ),
            Story::OldTermCounted => choose!(
                self,
                "What if a leader commits an old entry by counting copies?",
                "Bagaimana jika entri lama di-commit dengan menghitung salinan?",
            ),
            Story::SmallestCluster => choose!(
                self,
                "How many crashes can a three-server cluster survive?",
                "Berapa server yang boleh mati dalam klaster tiga server?",
            ),
            Story::LostWrite => choose!(
                self,
                "Why must a voter compare logs?",
                "Mengapa pemilih harus membandingkan log?",
            ),
            Story::DisruptiveServer
            | Story::RemovedServer
            | Story::Membership2015
            | Story::JointChange
            | Story::SnapshotRace
            | Story::AppliedTwice
            | Story::StaleLease
            | Story::TunedCrash
            | Story::TunedSlowdown
            | Story::Maintenance => self.settings_question(story),
            Story::LocalRead => choose!(
                self,
                "What can go wrong if any server answers reads?",
                "Apa risikonya jika semua server menjawab pembacaan?",
            ),
            Story::HungDisk => choose!(
                self,
                "What does a leader with a hung disk do to the cluster?",
                "Apa akibatnya bagi klaster jika disk leader macet?",
            ),
            Story::LyingLeader => choose!(
                self,
                "What if Raft's leader lies to its followers?",
                "Bagaimana jika leader Raft membohongi follower-nya?",
            ),
            Story::WriteJustTooLate
            | Story::WriteInTheMinority
            | Story::FatalRestart
            | Story::WhoCanBeElected => self.raft_futures_story(story)[1],
            _ => "",
        }
    }

    const fn settings_question(self, story: Story) -> &'static str {
        match story {
            Story::DisruptiveServer => choose!(
                self,
                "What happens when an isolated server rejoins, with and without PreVote?",
                "Apa akibatnya jika server yang terputus kembali, dengan dan tanpa PreVote?",
            ),
            Story::RemovedServer => choose!(
                self,
                "What if a server doesn't know it was removed?",
                "Bagaimana jika server tidak tahu bahwa ia sudah dikeluarkan?",
            ),
            Story::Membership2015 => choose!(
                self,
                "Why must a new leader commit an entry before changing membership?",
                "Mengapa leader baru harus meng-commit dulu sebelum mengubah anggota?",
            ),
            Story::JointChange => choose!(
                self,
                "How do you replace every server while serving clients?",
                "Bagaimana mengganti semua server sambil tetap melayani klien?",
            ),
            Story::SnapshotRace => choose!(
                self,
                "What if a snapshot arrives after newer entries?",
                "Bagaimana jika snapshot tiba setelah entri yang lebih baru?",
            ),
            Story::AppliedTwice => choose!(
                self,
                "What happens when a client retries a command?",
                "Apa yang terjadi jika klien mengirim ulang perintah?",
            ),
            Story::StaleLease => choose!(
                self,
                "Is a lease still safe when clocks drift?",
                "Masih amankah lease jika jam melenceng?",
            ),
            Story::TunedCrash => choose!(
                self,
                "Is a crash noticed sooner if timeouts follow the network?",
                "Apakah crash lebih cepat diketahui jika timeout mengikuti jaringan?",
            ),
            Story::TunedSlowdown => choose!(
                self,
                "What do tuned timeouts cost when the network slows down?",
                "Apa harga timeout adaptif saat jaringan melambat?",
            ),
            _ => choose!(
                self,
                "How do you shut down a leader without clients noticing?",
                "Bagaimana mematikan leader tanpa mengganggu klien?",
            ),
        }
    }

    /// What to look at in it, and what to try.
    pub(crate) const fn raft_guide(self, story: Story) -> &'static str {
        match story {
            Story::FirstElection | Story::SplitVote | Story::SmallestCluster => {
                self.election_guide(story)
            }
            Story::LeaderCrash | Story::MinorityLeader => self.fault_guide(story),
            Story::ConflictingLog
            | Story::OldTermEntry
            | Story::OldTermCounted
            | Story::LostWrite => self.log_guide(story),
            Story::LocalRead => choose!(
                self,
                "Open Clients to see which read was stale. Send a request to read at any server.",
                "Buka Klien untuk melihat pembacaan mana yang usang. Kirim permintaan untuk \
                 membaca di server mana pun.",
            ),
            Story::HungDisk => choose!(
                self,
                "Select a server and choose Disk. What if a follower's disk hangs, or the leader's \
                 is only slow?",
                "Pilih server, lalu Disk. Bagaimana jika disk follower yang macet, atau disk \
                 leader hanya lambat?",
            ),
            Story::LyingLeader => choose!(
                self,
                "Select n1 while it lies to compare its two copies, and change who hears which. \
                 Checks says when the honest servers first disagreed.",
                "Pilih n1 saat ia berbohong untuk membandingkan kedua kembarannya, dan ubah siapa \
                 mendengar yang mana. Uji menunjukkan kapan server yang jujur mulai tak sepakat.",
            ),
            Story::TunedCrash | Story::TunedSlowdown => choose!(
                self,
                "Inspect the leader to see each follower's timeout over its round trips. Then \
                 compare this branch with the one that has fixed timeouts.",
                "Buka panel leader untuk melihat timeout tiap follower di atas round trip-nya. \
                 Lalu bandingkan cabang ini dengan cabang yang timeout-nya tetap.",
            ),
            Story::JointChange => choose!(
                self,
                "Inspect a server and watch its configuration change: old, old with learners, \
                 joint, new. Try cutting links along the way: the joint phase needs two \
                 majorities, and losing either one stops it.",
                "Buka panel sebuah server dan amati konfigurasinya: lama, lama dengan learner, \
                 joint, baru. Coba putus beberapa jalur: tahap joint butuh dua mayoritas, dan \
                 macet jika salah satunya hilang.",
            ),
            Story::DisruptiveServer
            | Story::RemovedServer
            | Story::Membership2015
            | Story::SnapshotRace
            | Story::AppliedTwice
            | Story::StaleLease
            | Story::Maintenance => choose!(
                self,
                "Follow the captions, then compare this branch with the other one. The first event \
                 that differs is marked.",
                "Ikuti keterangannya, lalu bandingkan cabang ini dengan cabang lainnya. Peristiwa \
                 pertama yang berbeda diberi tanda.",
            ),
            Story::WriteJustTooLate
            | Story::WriteInTheMinority
            | Story::FatalRestart
            | Story::WhoCanBeElected => self.raft_futures_story(story)[2],
            Story::Broken(_) => choose!(
                self,
                "Follow the captions, and open Checks to see which guarantee is violated and when. \
                 Then start a new run with the same interventions but without the bug: no check \
                 fails.",
                "Ikuti keterangannya, dan buka Uji untuk melihat jaminan mana yang dilanggar dan \
                 kapan. Lalu mulai simulasi baru dengan intervensi yang sama tanpa bug: tidak ada \
                 uji yang dilanggar.",
            ),
            _ => "",
        }
    }

    /// The title of a section of the gallery.
    #[must_use]
    pub fn story_section(self, section: Section) -> String {
        let title = match section {
            Section::Questions => choose!(self, "Stories", "Cerita"),
            Section::Settings => choose!(self, "What settings are for", "Untuk apa setelan ini"),
            Section::BrokenRules => choose!(self, "Planted bugs", "Bug yang ditanam"),
            Section::Of(lab) => self.lab(lab),
            Section::Happened(_) => choose!(self, "Real outages", "Insiden nyata"),
            Section::Exams(_) => choose!(self, "Exam questions", "Soal ujian"),
            Section::Clocks => choose!(self, "Logical clocks", "Jam logis"),
            Section::BrokenOf(lab) => {
                let lab = self.lab(lab);
                return say!(self, "{lab}: planted bugs", "{lab}: bug yang ditanam");
            }
        };
        title.to_owned()
    }

    const fn election_guide(self, story: Story) -> &'static str {
        match story {
            Story::SplitVote => choose!(
                self,
                "Two election timers expire so close together that neither candidate gets a \
                 majority, so this term has no leader. Watch the rings: the next timeouts are \
                 random, so one server soon gets a head start.",
                "Dua timer pemilihan habis hampir bersamaan, sehingga tidak ada candidate yang \
                 meraih mayoritas dan term ini tanpa leader. Amati lingkarannya: timeout \
                 berikutnya acak, jadi satu server akan segera mendahului.",
            ),
            Story::SmallestCluster => choose!(
                self,
                "With one server down, two of three are still a majority. Crash another and \
                 nothing can be committed. Restart one: everything it saved to disk is still \
                 there.",
                "Saat satu server mati, dua dari tiga masih mayoritas. Matikan satu lagi, maka \
                 tidak ada yang bisa di-commit. Hidupkan salah satunya: semua yang tersimpan di \
                 disk masih ada.",
            ),
            _ => choose!(
                self,
                "All servers start as followers. The ring around each is its election timer. The \
                 server whose timer expires first asks the others for votes. Then crash the leader \
                 (select it and press K) and watch another take over.",
                "Semua server mulai sebagai follower. Lingkaran di sekelilingnya adalah timer \
                 pemilihan. Server yang timernya habis lebih dulu meminta suara. Lalu matikan \
                 leader (pilih dan tekan K) dan amati penggantinya.",
            ),
        }
    }

    const fn fault_guide(self, story: Story) -> &'static str {
        match story {
            Story::MinorityLeader => choose!(
                self,
                "The old leader doesn't know it has been replaced. It accepts commands but cannot \
                 commit them, and these entries are removed once the partition heals. To find that \
                 moment, run to the end and search Events for “removes”.",
                "Leader lama tidak tahu bahwa ia sudah digantikan. Ia menerima perintah tetapi \
                 tidak bisa meng-commit, dan entri itu dihapus setelah partisi pulih. Untuk \
                 menemukan saat itu, jalankan sampai akhir lalu cari “menghapus” di Peristiwa.",
            ),
            _ => choose!(
                self,
                "The leader crashes while clients are sending requests. Its pending requests are \
                 never answered, so their outcome is unknown, as the Clients page shows. Committed \
                 entries survive.",
                "Leader crash saat klien sedang mengirim permintaan. Permintaan yang tertunda \
                 tidak pernah dijawab, jadi hasilnya tidak diketahui; lihat halaman Klien. Entri \
                 yang sudah di-commit tetap ada.",
            ),
        }
    }

    const fn log_guide(self, story: Story) -> &'static str {
        match story {
            Story::ConflictingLog => choose!(
                self,
                "The servers start with the logs from figure 7 of the Raft paper. Open Logs: the \
                 leader finds the last entry where each follower's log matches its own, and \
                 overwrites the rest.",
                "Server mulai dengan log dari gambar 7 makalah Raft. Buka Log: leader mencari \
                 entri terakhir yang cocok di log tiap follower, lalu menimpa sisanya.",
            ),
            Story::LostWrite => choose!(
                self,
                "The bug: servers vote for a candidate whose log is behind their own (§5.4.1). A \
                 client reads x = 2, and later x = 1. Open Clients: no order of the operations \
                 explains that.",
                "Bug-nya: server memilih candidate yang log-nya tertinggal (§5.4.1). Klien membaca \
                 x = 2, lalu x = 1. Buka Klien: tak ada urutan operasi yang menjelaskannya.",
            ),
            Story::OldTermCounted => choose!(
                self,
                "The bug: a leader commits an entry from an earlier term as soon as a majority \
                 stores it. Another leader then overwrites it. Open Checks to see which guarantee \
                 is violated and when.",
                "Bug-nya: leader meng-commit entri term lama begitu mayoritas menyimpannya. Leader \
                 lain lalu menimpanya. Buka Uji untuk melihat jaminan mana yang dilanggar dan \
                 kapan.",
            ),
            _ => choose!(
                self,
                "Even if a majority stores an entry from an earlier term, a later leader can \
                 overwrite it. So a leader commits it only together with an entry from its own \
                 term (§5.4.2).",
                "Walau mayoritas menyimpan entri term lama, leader berikutnya masih bisa \
                 menimpanya. Karena itu leader baru meng-commit entri itu bersama entri dari \
                 term-nya sendiri (§5.4.2).",
            ),
        }
    }

    /// Title, question and guide of the stories that ask other futures.
    const fn raft_futures_story(self, story: Story) -> [&'static str; 3] {
        match story {
            Story::WriteJustTooLate => [
                choose!(self, "A write and a crash", "Menulis saat leader mati"),
                choose!(
                    self,
                    "At what point was the write lost?",
                    "Sejak kapan data yang ditulis pasti hilang?",
                ),
                choose!(
                    self,
                    "Follow c1's request on the timeline. In a future where it arrives sooner, x = \
                     2 is committed along with y = 1, although c1 still gets no answer.",
                    "Ikuti permintaan c1 di lini masa. Di masa depan yang permintaannya tiba lebih \
                     cepat, x = 2 di-commit bersama y = 1, walau c1 tetap tidak mendapat jawaban.",
                ),
            ],
            Story::WriteInTheMinority => [
                choose!(self, "A write in the minority", "Menulis di pihak minoritas"),
                choose!(
                    self,
                    "What decides whether a write survives a partition?",
                    "Apa yang menentukan berhasilnya penulisan saat ada partisi?",
                ),
                choose!(
                    self,
                    "The partition always cuts off n1 and n2. Go back to the start and make n3 \
                     time out first: the leader is then on the majority side.",
                    "Partisi selalu memutus n1 dan n2. Kembali ke awal dan buat n3 timeout lebih \
                     dulu: leader akan berada di pihak mayoritas.",
                ),
            ],
            Story::FatalRestart => [
                choose!(self, "A bug, two leaders", "Dua leader karena bug"),
                choose!(
                    self,
                    "Which fault led to two leaders in one term?",
                    "Gangguan mana yang membuat satu term punya dua leader?",
                ),
                choose!(
                    self,
                    "The bug: votes are not written to disk. Most crashes and restarts are \
                     harmless. Watch how n2 votes in term 4, and open Checks to see which \
                     guarantee is violated.",
                    "Bug-nya: suara tidak disimpan ke disk. Biasanya crash dan restart tidak \
                     berakibat apa-apa. Amati suara n2 di term 4, lalu buka Uji untuk melihat \
                     jaminan mana yang dilanggar.",
                ),
            ],
            _ => [
                choose!(self, "Five different logs", "Lima log yang berbeda"),
                choose!(self, "Who can be elected?", "Siapa saja yang bisa terpilih?",),
                choose!(
                    self,
                    "Open Logs and compare the last entries (§5.4.1). Then go back to the start, \
                     make another server time out first, and count its votes.",
                    "Buka Log dan bandingkan entri terakhirnya (§5.4.1). Lalu kembalilah ke awal, \
                     buat server lain timeout lebih dulu, dan hitung suaranya.",
                ),
            ],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::analysis::futures::Future;
    use std::collections::BTreeSet;

    #[test]
    fn the_branches_of_stories_have_names_in_every_language_or_are_called_by_a_term() {
        let terms = [
            "A",
            "B",
            "Bug",
            "CheckQuorum",
            "Crash",
            "Credit 1",
            "Credit 10",
            "Fencing",
            "Grace 0",
            "Grace 2 s",
            "IS_D_I",
            "MESI",
            "MSI",
            "Modulo",
            "No-wait",
            "PreVote",
            "R = W = 1",
            "ReadIndex",
            "Ring",
            "Timeout 2 s",
            "Timer",
            "Transfer",
            "Wait-die",
            "Worker",
            "Wound-wait",
        ];
        let named = Story::ALL.into_iter().flat_map(|story| {
            let scenario = story.scenario();
            let names = scenario.branches.into_iter().map(|branch| branch.name);
            names.chain([scenario.first]).collect::<Vec<_>>()
        });
        let named: BTreeSet<String> = named.collect();
        let told = BRANCHES.map(|text| Language::English.translate(text));
        let known: BTreeSet<String> = told.into_iter().chain(terms).map(str::to_owned).collect();
        assert_eq!(named, known);
        assert_eq!(Language::Indonesian.branch("No bound"), "Tanpa batas");
        assert_eq!(Language::English.branch("No bound"), "No bound");
        assert_eq!(Language::Indonesian.branch("my own"), "my own");
    }

    #[test]
    fn the_branches_of_futures_have_the_names_that_the_core_gives_them() {
        let names = FUTURES.map(|text| Language::English.translate(text));
        assert_eq!(names, [Future::OTHER_END, Future::POSSIBLE, Future::FEARED]);
    }
}
