//! What is said in the form of a new run of the lock lab, and where a script is written.

use lockstep_core::lab::config::Field;
use lockstep_core::labs::locks::config::MAX_RESOURCES;

use crate::labs::locks::form::{NameFault, Snippet};
use crate::words::{Language, choose, say};

impl Language {
    /// The title of what only lock labs have.
    #[must_use]
    pub const fn lock_lab(self) -> &'static str {
        choose!(self, "Resources and scripts", "Resource dan skrip")
    }

    /// The title of how locks are managed.
    #[must_use]
    pub const fn lock_manager(self) -> &'static str {
        choose!(self, "The lock manager", "Manajer lock")
    }

    /// What can be locked: its name, and what to write.
    #[must_use]
    pub fn resources(self) -> [String; 2] {
        let name = choose!(self, "resources", "resource").to_owned();
        let effect = say!(
            self,
            "Up to {MAX_RESOURCES} names of lowercase letters and digits, separated by spaces.",
            "Sampai {MAX_RESOURCES} nama dari huruf kecil dan angka, dipisah spasi.",
        );
        [name, effect]
    }

    /// What is wrong with the names of resources.
    #[must_use]
    pub fn name_fault(self, fault: &NameFault) -> String {
        match fault {
            NameFault::Count => {
                say!(self, "Must be 1–{MAX_RESOURCES} names.", "Harus 1–{MAX_RESOURCES} nama.")
            }
            NameFault::NotAName(name) => say!(
                self,
                "“{name}” is not a valid name. Use up to 32 of a–z, 0–9, - and _, and no script \
                 keyword.",
                "“{name}” bukan nama yang sah. Pakai paling banyak 32 karakter a–z, 0–9, - dan _, \
                 selain kata perintah skrip.",
            ),
            NameFault::Twice(name) => {
                say!(self, "“{name}” appears twice.", "“{name}” muncul dua kali.")
            }
        }
    }

    /// Over how many clusters the table is split: its name, and what it does.
    #[must_use]
    pub const fn groups(self) -> [&'static str; 2] {
        [
            choose!(self, "groups", "kelompok"),
            choose!(
                self,
                "With two, each cluster manages half of the resources. A collector merges their \
                 wait-for graphs and may see a phantom deadlock.",
                "Dengan dua kelompok, tiap klaster mengelola separuh resource. Kolektor \
                 menggabungkan graf tunggunya dan bisa melihat deadlock semu.",
            ),
        ]
    }

    /// How often graphs are gathered: its name, and what it does.
    #[must_use]
    pub const fn collect_every(self) -> [&'static str; 2] {
        [
            choose!(self, "collect graphs every", "graf dikumpulkan tiap"),
            choose!(
                self,
                "A longer interval costs less, but cycles are detected on older data.",
                "Interval yang lebih panjang lebih hemat, tetapi siklus dicari pada data yang \
                 lebih usang.",
            ),
        ]
    }

    /// How long an aborted client rests: its name, and what it does.
    #[must_use]
    pub const fn back_off(self) -> [&'static str; 2] {
        [
            choose!(self, "backoff after abort", "backoff setelah batal"),
            choose!(
                self,
                "An aborted client waits a random time before it retries. The upper bound starts \
                 here and doubles with each attempt.",
                "Klien yang dibatalkan menunggu selama waktu acak sebelum mengulang. Batas atasnya \
                 mulai dari nilai ini dan berlipat dua tiap percobaan.",
            ),
        ]
    }

    /// What a number does in a lock lab, where that is not what it does in Raft's.
    #[must_use]
    pub const fn lock_effect(self, field: Field) -> Option<&'static str> {
        Some(match field {
            Field::Clients => choose!(
                self,
                "Clients lock resources, then read and write them in the store.",
                "Klien mengambil lock pada resource, lalu membaca dan menulisnya di penyimpanan.",
            ),
            Field::RequestTimeout => choose!(
                self,
                "After this time a client retries, with another server if needed.",
                "Setelah waktu ini klien mencoba lagi, bila perlu ke server lain.",
            ),
            Field::Load => choose!(
                self,
                "Mean time before an idle client starts a random transaction. Leave empty to run \
                 only scripts.",
                "Waktu rata-rata sebelum klien yang diam memulai transaksi acak. Kosongkan untuk \
                 menjalankan skrip saja.",
            ),
            _ => return None,
        })
    }

    /// What a client does from the beginning.
    #[must_use]
    pub fn script_of(self, client: &str) -> String {
        // Translators: labels the field that holds the script of this client.
        say!(self, "{client} runs", "skrip {client}")
    }

    /// What to write as a script.
    #[must_use]
    pub const fn script_hint(self) -> &'static str {
        choose!(
            self,
            "lock · try · upgrade · downgrade · release · write · read · work · repeat. Separate \
             steps with ; or a new line.",
            "lock · try · upgrade · downgrade · release · write · read · work · repeat. Pisahkan \
             langkah dengan ; atau baris baru.",
        )
    }

    /// A script that is written names what there is not.
    #[must_use]
    pub fn no_such_resource(self, resource: &str) -> String {
        say!(
            self,
            "There is no resource “{resource}”, so the request will be refused.",
            "Tidak ada resource “{resource}”, jadi permintaannya akan ditolak.",
        )
    }

    /// The script of a client, as the name of where it is written.
    #[must_use]
    pub const fn script(self) -> &'static str {
        choose!(self, "Script", "Skrip")
    }

    /// Begins a script at once.
    #[must_use]
    pub const fn run_script(self) -> &'static str {
        choose!(self, "Run", "Jalankan", context = "button: start a script")
    }

    /// Begins a script when what is under way is done.
    #[must_use]
    pub const fn run_after(self) -> &'static str {
        choose!(self, "Run after", "Jalankan sesudahnya", context = "button: start a script")
    }

    /// Gives up what is under way.
    #[must_use]
    pub const fn stop_script(self) -> &'static str {
        choose!(self, "Stop", "Hentikan", context = "button: stop a script")
    }

    /// Where a script to begin with is chosen.
    #[must_use]
    pub const fn snippets(self) -> &'static str {
        choose!(self, "Examples", "Contoh")
    }

    /// A script to begin with.
    #[must_use]
    pub const fn snippet(self, snippet: Snippet) -> &'static str {
        match snippet {
            Snippet::Write => choose!(self, "lock and write", "lock lalu tulis"),
            Snippet::TwoLocks => choose!(self, "two locks", "dua lock"),
            Snippet::OppositeOrder => choose!(self, "opposite order", "urutan terbalik"),
            Snippet::Read => choose!(self, "shared read", "baca bersama"),
            Snippet::Upgrade => choose!(self, "upgrade", "upgrade"),
            Snippet::Downgrade => choose!(self, "downgrade", "downgrade"),
            Snippet::Try => choose!(self, "try, do not wait", "coba tanpa menunggu"),
            Snippet::Within => choose!(self, "wait with a timeout", "tunggu dengan timeout"),
            Snippet::Repeat => choose!(self, "repeat in a loop", "berulang-ulang"),
        }
    }
}
