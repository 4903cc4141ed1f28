//! What is wrong with a link or a run, and where. What can be wrong with a file alone is in
//! [`file_problems`](crate::words::file_problems).

use lockstep_core::format::Must;
use lockstep_core::scenario::text::unscaled;
use lockstep_core::scenario::{Problem, Unit, Wrong};

use crate::words::{Language, choose, say};

impl Language {
    /// What is wrong with something that came from outside, and where in it.
    #[must_use]
    pub fn problem(self, problem: &Problem) -> String {
        let (place, wrong) = (self.problem_place(&problem.place), self.wrong(&problem.wrong));
        if place.is_empty() { wrong } else { self.with_label(&place, &wrong) }
    }

    /// Adds to a problem's text what would have been right, if that is known.
    pub(crate) fn suggesting(self, problem: &str, possible: &[String]) -> String {
        match possible {
            [] => problem.to_owned(),
            [one] => say!(
                self,
                "{problem}; did you mean “{one}”?",
                "{problem}; mungkin maksudnya “{one}”?"
            ),
            several => {
                let names = self.enumerated(several);
                say!(self, "{problem}; possible: {names}", "{problem}; yang ada: {names}")
            }
        }
    }

    /// A place in a file is a path and needs no translation; a place in a link is said in words.
    fn problem_place(self, place: &str) -> String {
        if place == "run" {
            return choose!(self, "the run", "simulasi").to_owned();
        }
        match place.strip_prefix("link") {
            Some("") => choose!(self, "the link", "tautan").to_owned(),
            Some(rest) => match rest.strip_prefix(", character ") {
                Some(number) => {
                    say!(self, "the link, character {number}", "tautan, karakter ke-{number}")
                }
                None => place.to_owned(),
            },
            None => place.to_owned(),
        }
    }

    pub(crate) fn wrong(self, wrong: &Wrong) -> String {
        match wrong {
            Wrong::Missing => choose!(self, "is required", "harus diisi").to_owned(),
            Wrong::UnknownVersion(version) => say!(
                self,
                "format version {version} is not supported",
                "versi format {version} tidak didukung",
            ),
            Wrong::NoSuchNode(name) => {
                say!(self, "there is no node named “{name}”", "tidak ada node bernama “{name}”")
            }
            Wrong::NoSuchName(name) => {
                say!(self, "unknown name “{name}”", "nama “{name}” tidak dikenal")
            }
            Wrong::BadScript(error) => self.script_error(*error),
            Wrong::OutOfBounds(must) => self.must(*must),
            Wrong::OutOfOrder => choose!(
                self,
                "must come after the previous item",
                "harus sesudah butir sebelumnya",
            )
            .to_owned(),
            Wrong::Repeated => {
                choose!(self, "appears more than once", "muncul lebih dari sekali").to_owned()
            }
            Wrong::TooLong(most, unit) => {
                let unit = self.unit(*unit);
                // Translators: {unit} is a text with the context "unit of a limit".
                say!(self, "exceeds the limit of {most} {unit}", "melebihi batas {most} {unit}")
            }
            Wrong::TooManySteps(most) => {
                say!(self, "exceeds the limit of {most} steps", "melebihi batas {most} langkah")
            }
            Wrong::TooManyMessages(most) => say!(
                self,
                "exceeds the limit of {most} messages in flight at once",
                "melebihi batas {most} pesan yang sedang dikirim sekaligus",
            ),
            Wrong::NotALink | Wrong::Cut | Wrong::Altered | Wrong::Newer => {
                self.broken_link(wrong).to_owned()
            }
            Wrong::AlreadySo => {
                choose!(self, "has no effect: it is already so", "tidak berpengaruh: sudah begitu")
                    .to_owned()
            }
            // No link says any of these: the page does without the words.
            Wrong::NotText(_)
            | Wrong::NotJson(_)
            | Wrong::NotA(_)
            | Wrong::UnknownField
            | Wrong::NeverAnswered(_)
            | Wrong::NeverHappens(_)
            | Wrong::NotComparable(_)
            | Wrong::AfterCondition(_) => choose!(self, "is not valid", "tidak valid").to_owned(),
        }
    }

    const fn unit(self, unit: Unit) -> &'static str {
        match unit {
            Unit::Bytes => choose!(self, "bytes", "byte", context = "unit of a limit"),
            Unit::Characters => {
                choose!(self, "characters", "karakter", context = "unit of a limit")
            }
            Unit::Choices => choose!(self, "choices", "tindakan", context = "unit of a limit"),
            Unit::Branches => choose!(self, "branches", "cabang", context = "unit of a limit"),
            Unit::Captions => choose!(self, "captions", "keterangan", context = "unit of a limit"),
            Unit::Bookmarks => choose!(self, "bookmarks", "penanda", context = "unit of a limit"),
            Unit::Answers => choose!(self, "answers", "jawaban", context = "unit of a limit"),
            Unit::Conditions => choose!(self, "conditions", "kondisi", context = "unit of a limit"),
            Unit::Configurations => {
                choose!(self, "configurations", "konfigurasi", context = "unit of a limit")
            }
            Unit::Faults => choose!(self, "faults", "gangguan", context = "unit of a limit"),
        }
    }

    const fn broken_link(self, wrong: &Wrong) -> &'static str {
        match wrong {
            Wrong::Cut => choose!(
                self,
                "the link is truncated: its end is missing",
                "tautan terpotong: bagian akhirnya hilang",
            ),
            Wrong::Altered => choose!(
                self,
                "the link is incomplete or was altered",
                "tautan tidak lengkap atau telah berubah",
            ),
            Wrong::Newer => choose!(
                self,
                "made by a newer version of Lockstep",
                "dibuat oleh versi Lockstep yang lebih baru",
            ),
            _ => choose!(self, "this is not a Lockstep link", "ini bukan tautan Lockstep"),
        }
    }

    fn must(self, must: Must) -> String {
        match must {
            Must::LieBetween(low, high) => {
                say!(self, "must be between {low} and {high}", "harus antara {low} dan {high}")
            }
            Must::LastBetween(low_us, high_us) => {
                let (low, high) = (self.duration(low_us), self.duration(high_us));
                say!(
                    self,
                    "must last between {low} and {high}",
                    "lamanya harus antara {low} dan {high}",
                )
            }
            Must::BeShort(most) => say!(
                self,
                "each string must be at most {most} bytes long",
                "tiap teks paling panjang {most} byte",
            ),
            Must::BeFactorBetween(low, high) => {
                let (low, high) = (unscaled(low, 6), unscaled(high, 6));
                say!(self, "must be between {low} and {high}", "harus antara {low} dan {high}")
            }
            Must::HaveEntries(most) => say!(
                self,
                "must have a log of at most {most} entries",
                "log-nya harus berisi paling banyak {most} entri",
            ),
            Must::HaveTerms(most) => {
                say!(self, "must have no term above {most}", "term-nya tidak boleh melebihi {most}")
            }
            other => self.must_be(other).to_owned(),
        }
    }

    /// What something must be, where there is no number in it.
    const fn must_be(self, must: Must) -> &'static str {
        match must {
            Must::Ascend => choose!(
                self,
                "must have its smaller value first",
                "nilai yang lebih kecil harus di depan",
            ),
            Must::NameServers => choose!(
                self,
                "must name servers that exist, each once",
                "harus menyebut server yang ada, masing-masing sekali",
            ),
            Must::HaveRisingTerms => choose!(
                self,
                "log terms must be at least 1, never decrease, and not exceed the server's term",
                "term di log harus minimal 1, tidak pernah turun, dan tidak melebihi term \
                 servernya",
            ),
            Must::NameEachOnce => choose!(
                self,
                "must list each item once, in order",
                "harus menyebut tiap butir sekali, berurutan",
            ),
            Must::NameTwoNodes => {
                choose!(self, "must name two different nodes", "harus menyebut dua node berbeda")
            }
            Must::HaveNoEmptyGroup => choose!(
                self,
                "must have at least one node in every group",
                "setiap kelompok harus berisi setidaknya satu node",
            ),
            Must::BePlainNames => choose!(
                self,
                "names must have at most 32 characters (a–z, digits, - and _) and not be script \
                 keywords",
                "nama paling panjang 32 karakter (a–z, angka, - dan _) dan bukan kata kunci skrip",
            ),
            Must::NameClients => choose!(
                self,
                "must name clients that exist, each once",
                "harus menyebut klien yang ada, masing-masing sekali",
            ),
            Must::DivideByGroups => choose!(
                self,
                "must be divisible by the number of groups",
                "harus habis dibagi jumlah grup",
            ),
            Must::PutOrGet => choose!(
                self,
                "must be a put or a get: reading and writing in one step needs consensus, as in \
                 Raft",
                "harus put atau get: membaca dan menulis sekaligus butuh konsensus, seperti di \
                 Raft",
            ),
            Must::BelongToLab => {
                choose!(self, "is not available in this lab", "tidak tersedia di lab ini")
            }
            Must::BeAnswered => choose!(
                self,
                "must be followed by a caption that answers it",
                "harus diikuti keterangan lain yang menjawabnya",
            ),
            Must::LeaveChoice => {
                choose!(
                    self,
                    "must have at least two answers",
                    "harus memuat setidaknya dua jawaban"
                )
            }
            Must::HaveRoundTrips => choose!(
                self,
                "must be given: every pair of places in use needs a round trip",
                "harus diisi: tiap pasang tempat yang dipakai perlu waktu pulang-pergi",
            ),
            Must::HaveFewPairs => choose!(
                self,
                "must have at most 120 pairs of places",
                "harus memuat paling banyak 120 pasang tempat",
            ),
            Must::NameOtherBranch => choose!(
                self,
                "must name a branch other than the cursor's",
                "harus menyebut cabang selain cabang tempat kursor berada",
            ),
            Must::LieBetween(..)
            | Must::LastBetween(..)
            | Must::BeShort(_)
            | Must::BeFactorBetween(..)
            | Must::HaveEntries(_)
            | Must::HaveTerms(_) => choose!(self, "is not valid", "tidak valid"),
        }
    }
}
