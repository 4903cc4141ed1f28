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
            Command::Delay => return choose!(self, "Delay", "Tunda"),
            Command::Hold => return choose!(self, "Hold", "Tahan"),
            Command::Deliver => return choose!(self, "Deliver", "Antarkan"),
            Command::Network => return choose!(self, "Network", "Jaringan"),
            Command::Luck => return choose!(self, "Other luck", "Nasib lain"),
            Command::Clock => return choose!(self, "Clock", "Jam"),
            Command::Settings => return choose!(self, "Settings", "Setelan"),
            Command::Transfer => return choose!(self, "Hand over", "Alihkan"),
            Command::Members => return choose!(self, "Members", "Anggota"),
        })
    }

    /// What an intervention does, in a few words.
    #[must_use]
    pub const fn command_meaning(self, command: Command) -> &'static str {
        match command {
            Command::Crash => choose!(self, "Crash the selected node", "Matikan node terpilih"),
            Command::Restart => choose!(self, "Restart it", "Hidupkan kembali"),
            Command::Pause => choose!(self, "Pause or resume it", "Bekukan atau cairkan"),
            Command::TimeOut => {
                choose!(self, "Let its timer run out now", "Habiskan timer-nya sekarang")
            }
            Command::CutLink => {
                choose!(self, "Cut a link of the selected node", "Putus tautan node terpilih")
            }
            Command::Partition => choose!(self, "Partition the network", "Partisi jaringan"),
            Command::Heal => choose!(self, "Heal all links", "Pulihkan semua tautan"),
            Command::Lose => choose!(self, "Lose the selected message", "Hilangkan pesan terpilih"),
            Command::Duplicate => choose!(self, "Duplicate it", "Gandakan pesan itu"),
            Command::Operate => {
                choose!(self, "Let a client do an operation", "Minta klien melakukan operasi")
            }
            Command::Delay => choose!(self, "Delay the selected message", "Tunda pesan terpilih"),
            Command::Hold => choose!(self, "Hold it, or let it go", "Tahan, atau lepaskan"),
            Command::Deliver => choose!(self, "Deliver it now", "Antarkan sekarang"),
            Command::Network => {
                choose!(self, "Change how all links behave", "Ubah perilaku semua tautan")
            }
            Command::Luck => choose!(
                self,
                "Go on from here with other delays, losses and timers",
                "Lanjutkan dari sini dengan penundaan, kehilangan, dan timer lain",
            ),
            Command::Clock => {
                choose!(self, "Change the selected node's clock", "Ubah jam node terpilih")
            }
            Command::Settings => choose!(
                self,
                "Switch a feature, or compare with the same run without it",
                "Ubah fitur, atau bandingkan dengan simulasi yang sama tanpanya",
            ),
            Command::Transfer => {
                choose!(self, "Let the leader hand over", "Minta leader mengalihkan jabatan")
            }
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
        choose!(self, "Let go", "Lepaskan")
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
            Aim::Nothing => choose!(
                self,
                "Let go here: nothing happens.",
                "Lepas di sini: tidak terjadi apa-apa."
            )
            .to_owned(),
            Aim::Cut { from, to, both_ways } => {
                let arrow = if *both_ways { "↔" } else { "→" };
                let (from, to) = (names.name(*from), names.name(*to));
                say!(
                    self,
                    "Let go to cut {from} {arrow} {to}. Shift: one way.",
                    "Lepas untuk memutus {from} {arrow} {to}. Shift: satu arah.",
                )
            }
            Aim::Part(one, other) => {
                let (one, other) = (side(one), side(other));
                say!(
                    self,
                    "Let go to part {one} from {other}.",
                    "Lepas untuk memisahkan {one} dari {other}.",
                )
            }
            Aim::Deliver(message) => {
                let message = names.message(*message);
                say!(self, "Let go to deliver {message}.", "Lepas untuk mengantarkan {message}.")
            }
            Aim::Delay(message, by_us) => {
                let (message, by) = (names.message(*message), self.duration(*by_us));
                say!(
                    self,
                    "Let go to delay {message} by {by}.",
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
        choose!(self, "All links, from now on", "Semua tautan, mulai kini")
    }

    /// The name of a timer.
    #[must_use]
    pub fn running_timer(self, timer: Timer) -> &'static str {
        match timer {
            Timer::Election => choose!(self, "election timer", "timer pemilihan"),
            Timer::Heartbeat => choose!(self, "next heartbeat", "heartbeat berikutnya"),
            Timer::RequestTimeout => choose!(self, "gives up", "menyerah"),
            Timer::Retry => choose!(self, "tries again", "mencoba lagi"),
            Timer::Load => choose!(self, "next operation", "operasi berikutnya"),
            Timer::Duty => choose!(self, "looks at leases", "memeriksa lease"),
            Timer::Work => choose!(self, "goes on", "melanjutkan"),
            Timer::Renewal => choose!(self, "renews its lease", "memperbarui lease-nya"),
            Timer::Retransmission => choose!(self, "sends again", "mengirim ulang"),
            Timer::Silence => choose!(self, "a silence is too long", "diam terlalu lama"),
            Timer::Probe => choose!(self, "next in SWIM", "berikutnya di SWIM"),
            Timer::OtherProbe => choose!(self, "next in Lifeguard", "berikutnya di Lifeguard"),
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
            Blank::DelayBy => choose!(self, "longer by", "lebih lama"),
            Blank::ClockRate => choose!(self, "runs at", "berjalan pada"),
            Blank::ClockJump => choose!(self, "jumps by", "melompat"),
        }
    }

    /// The name of a number of the configuration.
    #[must_use]
    pub const fn field(self, field: Field) -> &'static str {
        match field {
            Field::Servers => choose!(self, "servers", "server"),
            Field::Clients => choose!(self, "clients", "klien"),
            Field::ElectionMin => choose!(self, "election timeout from", "timeout pemilihan dari"),
            Field::ElectionMax => choose!(self, "election timeout to", "timeout pemilihan sampai"),
            Field::Heartbeat => choose!(self, "heartbeat every", "heartbeat tiap"),
            Field::MostEntries => choose!(self, "entries a message", "entri per pesan"),
            Field::DelayMin => choose!(self, "delay from", "jeda dari"),
            Field::DelayMax => choose!(self, "delay to", "jeda sampai"),
            Field::Loss => choose!(self, "lost", "hilang"),
            Field::Duplicate => choose!(self, "doubled", "ganda"),
            Field::Reorder => choose!(self, "overtaken", "disalip"),
            Field::SyncMin => choose!(self, "disk sync from", "sinkronisasi disk dari"),
            Field::SyncMax => choose!(self, "disk sync to", "sinkronisasi disk sampai"),
            Field::RequestTimeout => choose!(self, "client waits", "klien menunggu"),
            Field::Retry => choose!(self, "client tries again after", "klien mencoba lagi setelah"),
            Field::Load => choose!(self, "client asks every", "klien meminta tiap"),
        }
    }

    /// What is wrong with a number.
    #[must_use]
    pub fn fault(self, fault: Fault, measure: Measure) -> String {
        match fault {
            Fault::NotANumber => choose!(self, "Not a number.", "Bukan angka.").to_owned(),
            Fault::OutOfBounds(low, high) => {
                let bounds = self.bounds(measure, low, high);
                say!(self, "Must be {bounds}.", "Harus {bounds}.")
            }
            Fault::BelowItsLower => {
                choose!(self, "Below its lower end.", "Di bawah batas bawahnya.").to_owned()
            }
            Fault::NotDealtOut(groups) => say!(
                self,
                "Must be divisible by {groups}, the number of groups.",
                "Harus habis dibagi {groups}, jumlah kelompok.",
            ),
        }
    }
}
