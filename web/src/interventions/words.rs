//! Interventions in words: their names, what they do, the numbers that they ask for, and what
//! letting go on the stage would come to.

use lockstep_core::lab::Names;
use lockstep_core::lab::config::Field;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::NodeId;

use crate::interventions::Command;
use crate::interventions::drag::Aim;
use crate::ui::form::{Blank, Fault, Measure};
use crate::words::{Language, Word, choose, say};

impl Language {
    /// What a button of an intervention says.
    #[must_use]
    pub const fn command(self, command: Command) -> &'static str {
        self.word(match command {
            Command::Crash => Word::Crash,
            Command::Restart => Word::Restart,
            Command::Pause => Word::PauseNode,
            Command::TimeOut => Word::TimeOut,
            Command::CutLink => Word::CutLink,
            Command::Partition => Word::Partition,
            Command::Heal => Word::Heal,
            Command::Lose => Word::Lose,
            Command::Duplicate => Word::Duplicate,
            Command::Operate => Word::Operate,
            Command::Delay => return choose!(self, "Delay", "Tunda", context = "verb: a message"),
            Command::Hold => return choose!(self, "Hold", "Tahan", context = "verb: a message"),
            Command::Deliver => return choose!(self, "Deliver", "Antarkan"),
            Command::Network => return choose!(self, "Delay and loss", "Tunda dan hilang"),
            Command::Luck => return choose!(self, "Reseed", "Ganti seed"),
            Command::Clock => return choose!(self, "Clock", "Jam"),
            Command::Disk => return choose!(self, "Disk", "Disk"),
            Command::Settings => return choose!(self, "Settings", "Setelan"),
            Command::Transfer => return choose!(self, "Transfer leadership", "Alihkan leader"),
            Command::Members => return choose!(self, "Members", "Anggota"),
            Command::Lie => return self.lie_button(false),
        })
    }

    /// Returns the label of the menu of the network's faults.
    pub(crate) const fn network_menu(self) -> &'static str {
        choose!(self, "Network", "Jaringan")
    }

    /// Returns the hint at the faults that are not in that menu.
    pub(crate) const fn other_faults(self) -> &'static str {
        choose!(
            self,
            "Select a node to crash it, pause it or cut its links. Select a message to drop it.",
            "Pilih node untuk mematikan, menjeda, atau memutus jalurnya. Pilih pesan untuk \
             menghilangkannya.",
        )
    }

    /// What an intervention does, in a few words.
    #[must_use]
    pub const fn command_meaning(self, command: Command) -> &'static str {
        match command {
            Command::Crash => choose!(self, "Crash the selected node", "Matikan node terpilih"),
            Command::Restart => choose!(self, "Restart it", "Hidupkan kembali"),
            Command::Pause => choose!(self, "Pause or resume it", "Jeda atau lanjutkan node itu"),
            Command::TimeOut => {
                choose!(self, "Make its timer expire now", "Habiskan timer-nya sekarang")
            }
            Command::CutLink => {
                choose!(self, "Cut a link of the selected node", "Putus jalur node terpilih")
            }
            Command::Partition => choose!(self, "Partition the network", "Partisi jaringan"),
            Command::Heal => choose!(self, "Heal all links", "Pulihkan semua jalur"),
            Command::Lose => choose!(self, "Drop the selected message", "Hilangkan pesan terpilih"),
            Command::Duplicate => choose!(self, "Duplicate it", "Gandakan pesan itu"),
            Command::Operate => {
                choose!(self, "Send a request from a client", "Kirim permintaan dari klien")
            }
            Command::Delay => choose!(self, "Delay the selected message", "Tunda pesan terpilih"),
            Command::Hold => choose!(self, "Hold or release it", "Tahan, atau lepaskan"),
            Command::Deliver => choose!(self, "Deliver it now", "Antarkan sekarang"),
            Command::Network => {
                choose!(self, "Change how all links behave", "Ubah perilaku semua jalur")
            }
            Command::Luck => choose!(
                self,
                "Continue with a new seed: different delays, losses and timeouts",
                "Lanjutkan dengan seed baru: latensi, pesan hilang, dan timeout berbeda",
            ),
            Command::Clock => {
                choose!(self, "Change the selected node's clock", "Ubah jam node terpilih")
            }
            Command::Disk => choose!(
                self,
                "Slow down or hang the selected node's disk",
                "Perlambat atau macetkan disk node terpilih",
            ),
            Command::Settings => choose!(
                self,
                "Toggle a feature, or compare the run with and without it",
                "Ubah fitur, atau bandingkan simulasi dengan dan tanpa fitur itu",
            ),
            Command::Transfer => {
                choose!(
                    self,
                    "Transfer leadership to another server",
                    "Alihkan peran leader ke server lain"
                )
            }
            Command::Lie => choose!(
                self,
                "Split the selected server into two copies that lie, or stop its lie",
                "Belah server terpilih menjadi dua kembaran yang berbohong, atau hentikan",
            ),
            Command::Members => choose!(
                self,
                "Add, remove, promote or demote servers",
                "Tambah, keluarkan, naikkan, atau turunkan server",
            ),
        }
    }

    /// Lets a held message go.
    #[must_use]
    pub const fn release(self) -> &'static str {
        choose!(self, "Release", "Lepaskan", context = "a held message")
    }

    /// Makes a timer run out now.
    #[must_use]
    pub const fn fire(self) -> &'static str {
        choose!(self, "Fire now", "Habiskan")
    }

    /// What letting go of what is dragged would come to.
    #[must_use]
    pub fn aim(self, names: Names, aim: &Aim) -> String {
        let side = |nodes: &[NodeId]| {
            let nodes: Vec<_> = nodes.iter().map(|node| names.name(*node)).collect();
            self.list(&nodes)
        };
        match aim {
            Aim::Nothing => {
                choose!(self, "Release here to cancel.", "Lepas di sini untuk batal.").to_owned()
            }
            Aim::Cut { from, to, both_ways } => {
                let arrow = if *both_ways { "↔" } else { "→" };
                let (from, to) = (names.name(*from), names.name(*to));
                say!(
                    self,
                    "Release to cut {from} {arrow} {to}. Shift: one way.",
                    "Lepas untuk memutus {from} {arrow} {to}. Shift: satu arah.",
                )
            }
            Aim::Part(one, other) => {
                let (one, other) = (side(one), side(other));
                // Translators: {one} and {other} are lists of nodes.
                say!(
                    self,
                    "Release to partition {one} from {other}.",
                    "Lepas untuk memisahkan {one} dari {other}.",
                )
            }
            Aim::Deliver(message) => {
                let message = names.message(*message);
                say!(self, "Release to deliver {message}.", "Lepas untuk mengantarkan {message}.")
            }
            Aim::Delay(message, by_us) => {
                let (message, by) = (names.message(*message), self.duration(*by_us));
                say!(
                    self,
                    "Release to delay {message} by {by}.",
                    "Lepas untuk menunda {message} selama {by}.",
                )
            }
        }
    }

    /// Does what was filled in.
    #[must_use]
    pub const fn apply(self) -> &'static str {
        choose!(self, "Apply", "Terapkan")
    }

    /// How members are chosen.
    #[must_use]
    pub const fn members_hint(self) -> &'static str {
        choose!(self, "click to change", "klik untuk mengubah")
    }

    /// What the network tool is about.
    #[must_use]
    pub const fn all_links(self) -> &'static str {
        choose!(self, "All links, from now on", "Semua jalur, mulai sekarang")
    }

    /// The name of a timer.
    #[must_use]
    pub fn running_timer(self, timer: Timer) -> &'static str {
        match timer {
            Timer::Election => choose!(self, "election timer", "timer pemilihan"),
            Timer::Heartbeat => choose!(self, "next heartbeat", "heartbeat berikutnya"),
            Timer::RequestTimeout => choose!(self, "request timeout", "timeout permintaan"),
            Timer::Retry => choose!(self, "retry", "coba lagi", context = "name of a timer"),
            Timer::Load => choose!(self, "next operation", "operasi berikutnya"),
            Timer::Duty => choose!(self, "lease check", "cek lease"),
            Timer::Work => choose!(self, "next step", "langkah berikutnya"),
            Timer::Renewal => {
                choose!(self, "lease renewal", "perpanjangan lease", context = "name of a timer")
            }
            Timer::Retransmission => {
                choose!(self, "resend", "kirim ulang", context = "name of a timer")
            }
            Timer::Silence => choose!(self, "detector timeout", "timeout detektor"),
            Timer::Probe => choose!(self, "SWIM timer", "timer SWIM"),
            Timer::OtherProbe => choose!(self, "Lifeguard timer", "timer Lifeguard"),
            Timer::Lodged(_) => self.running_timer(timer.split().1),
        }
    }

    /// What a blank asks for.
    #[must_use]
    pub fn blank(self, blank: Blank) -> &'static str {
        match blank {
            Blank::Field(field) => self.field(field),
            Blank::Setting(setting) => self.setting(setting),
            Blank::Voters => self.voters()[0],
            // It stands in a row that says what it is.
            Blank::Own(_) => "",
            Blank::DelayBy => choose!(self, "delay by", "tunda selama"),
            Blank::DiskSync => choose!(self, "or each sync takes", "atau tiap sync butuh"),
            Blank::ClockRate => {
                choose!(self, "runs at", "berjalan pada", context = "rate of a clock")
            }
            Blank::ClockJump => choose!(self, "jumps by", "melompat"),
        }
    }

    /// The name of a number of the configuration.
    #[must_use]
    pub const fn field(self, field: Field) -> &'static str {
        match field {
            Field::Servers => choose!(self, "servers", "server"),
            Field::Clients => choose!(self, "clients", "klien"),
            Field::ElectionMin => choose!(self, "min election timeout", "timeout pemilihan min"),
            Field::ElectionMax => choose!(self, "max election timeout", "timeout pemilihan maks"),
            Field::Heartbeat => choose!(self, "heartbeat interval", "interval heartbeat"),
            Field::MostEntries => choose!(self, "entries per message", "entri per pesan"),
            Field::DelayMin => choose!(self, "min delay", "latensi min"),
            Field::DelayMax => choose!(self, "max delay", "latensi maks"),
            Field::Loss => choose!(self, "lost", "hilang", context = "share of messages"),
            Field::Duplicate => {
                choose!(self, "duplicated", "terduplikasi", context = "share of messages")
            }
            Field::Reorder => choose!(self, "reordered", "tertukar", context = "share of messages"),
            Field::SyncMin => choose!(self, "min disk sync", "sinkronisasi disk min"),
            Field::SyncMax => choose!(self, "max disk sync", "sinkronisasi disk maks"),
            Field::RequestTimeout => choose!(self, "client timeout", "timeout klien"),
            Field::Retry => choose!(self, "client retry delay", "klien mencoba lagi setelah"),
            Field::Load => choose!(self, "request interval", "interval permintaan"),
        }
    }

    /// What is wrong with a number.
    #[must_use]
    pub fn fault(self, fault: Fault, measure: Measure) -> String {
        match fault {
            Fault::NotANumber => choose!(self, "Not a number.", "Bukan angka.").to_owned(),
            Fault::OutOfBounds(low, high) => {
                let bounds = self.bounds(measure, low, high);
                // Translators: {bounds} is a range such as "1–9".
                say!(self, "Must be {bounds}.", "Harus {bounds}.")
            }
            Fault::BelowItsLower => {
                choose!(self, "Must be at least the minimum.", "Tidak boleh di bawah minimum.")
                    .to_owned()
            }
            Fault::NotDealtOut(groups) => say!(
                self,
                "Must be divisible by {groups}, the number of groups.",
                "Harus habis dibagi {groups}, jumlah kelompok.",
            ),
        }
    }
}
