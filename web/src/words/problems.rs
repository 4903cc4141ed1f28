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
        let (place, wrong) = (self.place(&problem.place), self.wrong(&problem.wrong));
        if place.is_empty() { wrong } else { format!("{place}: {wrong}") }
    }

    /// Says what would have been right, as the end of a clause; nothing if that is not known.
    pub(crate) fn instead(self, possible: &[String]) -> String {
        match possible {
            [] => String::new(),
            [one] => say!(self, "; did you mean “{one}”?", "; mungkin maksudnya “{one}”?"),
            several => {
                let several = several.join(", ");
                say!(self, "; possible: {several}", "; yang ada: {several}")
            }
        }
    }

    /// A place in a file is a path and needs no translation; a place in a link is said in words.
    fn place(self, place: &str) -> String {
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
            Wrong::Missing => choose!(self, "must be given", "harus diisi").to_owned(),
            Wrong::UnknownVersion(version) => say!(
                self,
                "version {version} of the format is not known here",
                "versi format {version} tidak dikenal di sini",
            ),
            Wrong::NoSuchNode(name) => {
                say!(self, "no node here is called “{name}”", "tidak ada node bernama “{name}”")
            }
            Wrong::NoSuchName(name) => {
                say!(self, "nothing here is called “{name}”", "tidak ada yang bernama “{name}”")
            }
            Wrong::BadScript(error) => self.script_error(*error),
            Wrong::OutOfBounds(must) => self.must(*must),
            Wrong::OutOfOrder => choose!(
                self,
                "must come after what stands before it",
                "harus sesudah yang ditulis sebelumnya",
            )
            .to_owned(),
            Wrong::Repeated => {
                choose!(self, "was named before: once is enough", "sudah disebut: cukup sekali")
                    .to_owned()
            }
            Wrong::TooLong(most, unit) => {
                let unit = self.unit(*unit);
                say!(self, "more than the {most} {unit} allowed", "melebihi batas {most} {unit}")
            }
            Wrong::TooManySteps(most) => say!(
                self,
                "takes more than the {most} steps allowed",
                "memerlukan lebih dari {most} langkah yang diizinkan",
            ),
            Wrong::TooManyMessages(most) => say!(
                self,
                "has more than the {most} messages allowed on their way at once",
                "memiliki lebih dari {most} pesan yang diizinkan dalam perjalanan sekaligus",
            ),
            Wrong::NotALink | Wrong::Cut | Wrong::Altered | Wrong::Newer => {
                self.broken_link(wrong).to_owned()
            }
            // No link says any of these: the page does without the words.
            Wrong::NotText(_)
            | Wrong::NotJson(_)
            | Wrong::NotA(_)
            | Wrong::UnknownField
            | Wrong::NeverAnswered(_)
            | Wrong::NeverHappens(_)
            | Wrong::NotComparable(_)
            | Wrong::AfterCondition(_) => {
                choose!(self, "must be otherwise", "harus lain").to_owned()
            }
        }
    }

    const fn unit(self, unit: Unit) -> &'static str {
        match unit {
            Unit::Bytes => choose!(self, "bytes", "bita"),
            Unit::Characters => choose!(self, "characters", "karakter"),
            Unit::Choices => choose!(self, "choices", "tindakan"),
            Unit::Branches => choose!(self, "branches", "cabang"),
            Unit::Captions => choose!(self, "captions", "keterangan"),
            Unit::Bookmarks => choose!(self, "bookmarks", "penanda"),
            Unit::Answers => choose!(self, "answers", "jawaban"),
            Unit::Conditions => choose!(self, "conditions", "kondisi"),
        }
    }

    const fn broken_link(self, wrong: &Wrong) -> &'static str {
        match wrong {
            Wrong::Cut => choose!(
                self,
                "the link ends too early: a part of it is missing",
                "tautan terpotong: ada bagian yang hilang",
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
                say!(self, "must lie between {low} and {high}", "harus antara {low} dan {high}")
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
                "must have texts of at most {most} bytes",
                "teksnya harus paling banyak {most} bita",
            ),
            Must::BeFactorBetween(low, high) => {
                let (low, high) = (unscaled(low, 6), unscaled(high, 6));
                say!(self, "must lie between {low} and {high}", "harus antara {low} dan {high}")
            }
            Must::HaveEntries(most) => say!(
                self,
                "must have a log of at most {most} entries",
                "lognya harus berisi paling banyak {most} entri",
            ),
            Must::HaveTerms(most) => say!(
                self,
                "must have terms of at most {most}",
                "term-nya harus paling banyak {most}",
            ),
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
                "must have terms from 1 that never fall, and none above its own",
                "term harus mulai dari 1, tidak pernah turun, dan tidak melebihi term servernya",
            ),
            Must::NameEachOnce => choose!(
                self,
                "must name each thing once, in order",
                "harus menyebut masing-masing sekali, berurutan",
            ),
            Must::NameTwoNodes => {
                choose!(self, "must name two different nodes", "harus menyebut dua node berbeda")
            }
            Must::HaveNoEmptyGroup => choose!(
                self,
                "must have somebody in every group",
                "setiap kelompok harus berisi setidaknya satu node",
            ),
            Must::BePlainNames => choose!(
                self,
                "must be names of at most 32 letters a–z, digits, - and _, none a word of scripts",
                "harus nama dari paling banyak 32 huruf a–z, angka, - dan _, bukan kata skrip",
            ),
            Must::NameClients => choose!(
                self,
                "must name clients that exist, each once",
                "harus menyebut klien yang ada, masing-masing sekali",
            ),
            Must::DivideByGroups => choose!(
                self,
                "must be a number of which each group gets the same share",
                "harus bilangan yang dapat dibagi rata ke setiap grup",
            ),
            Must::BelongToLab => choose!(
                self,
                "must be something that this lab has",
                "harus sesuatu yang dimiliki lab ini",
            ),
            Must::BeAnswered => choose!(
                self,
                "must stand before another caption, which answers it",
                "harus diikuti keterangan lain yang menjawabnya",
            ),
            Must::LeaveChoice => {
                choose!(
                    self,
                    "must have two answers or more",
                    "harus memuat dua jawaban atau lebih"
                )
            }
            Must::NameOtherBranch => choose!(
                self,
                "must name another branch than the one that the cursor is on",
                "harus menyebut cabang lain daripada cabang kursor",
            ),
            Must::LieBetween(..)
            | Must::LastBetween(..)
            | Must::BeShort(_)
            | Must::BeFactorBetween(..)
            | Must::HaveEntries(_)
            | Must::HaveTerms(_) => choose!(self, "must be otherwise", "harus lain"),
        }
    }
}
