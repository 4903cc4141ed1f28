//! The fixed texts of futures.

use lockstep_core::analysis::futures::Kind;
use lockstep_core::lab::faults::Family;

use crate::futures::Mode;
use crate::words::{Language, choose, say};

/// A fixed text about futures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FutureWord {
    /// The button that opens the side panel's page.
    Futures,
    /// The first question, and the button that asks it.
    FromWhenOn,
    /// The same question, put to a class.
    WhenDecided,
    /// Above its form.
    FromWhenIntro,
    /// The same, at the start of a run.
    PlayFirst,
    /// Above the form of the second question.
    CanHappenIntro,
    /// Above that of the third.
    GoWrongIntro,
    /// A fact need not be so at the end.
    AnyTime,
    /// The list of queries.
    Question,
    /// The list of times.
    AnsweredWhen,
    /// The list of fears.
    Feared,
    /// Opens the form of any condition.
    OtherFear,
    /// The families of faults.
    Allowed,
    /// Asks one of the first two questions.
    Play,
    /// Asks the third.
    Search,
    /// Goes on where nothing was found.
    SearchOn,
    /// Goes on where something was.
    FindAnother,
    /// While futures are played.
    Counting,
    /// Ends that.
    Stop,
    /// It was ended too soon.
    Stopped,
    /// The message for a failure of the web worker.
    Failed,
    /// The answer is of a run that is gone.
    Outdated,
    /// Asks the same of the run as it is.
    AskAgain,
    /// Back to the form.
    AskOther,
    /// To the step that decided it.
    GoThere,
    /// Opens a run that ends otherwise.
    ShowOther,
    /// Opens what was feared.
    ShowFound,
    /// Shares that.
    Link,
    /// Before the answers of futures.
    SeeOne,
    /// Leaves a future.
    Return,
    /// Where somebody thinks that it was decided.
    YourTap,
    /// What the numbers are not.
    Honest,
}

impl Language {
    /// A fixed text about futures.
    pub(crate) const fn futures(self, word: FutureWord) -> &'static str {
        match word {
            FutureWord::Futures => choose!(self, "Futures", "Masa depan"),
            FutureWord::FromWhenOn => choose!(self, "When did it go wrong?", "Kapan mulai salah?"),
            FutureWord::WhenDecided => {
                choose!(self, "When was it decided?", "Kapan ini ditentukan?")
            }
            FutureWord::FromWhenIntro => choose!(
                self,
                "Choose an outcome of this run. Lockstep simulates 100 futures from each earlier \
                 moment to find when it was decided.",
                "Pilih satu hasil simulasi ini. Lockstep menjalankan 100 masa depan dari tiap \
                 momen sebelumnya untuk mencari kapan hasil itu ditentukan."
            ),
            FutureWord::PlayFirst => choose!(
                self,
                "Nothing has happened yet. Play the run up to what you want to ask about.",
                "Belum ada yang terjadi. Putar simulasi sampai hal yang ingin Anda tanyakan."
            ),
            FutureWord::CanHappenIntro => choose!(
                self,
                "Lockstep continues the run from here many times, each with a different seed.",
                "Simulasi dilanjutkan dari sini berkali-kali, masing-masing dengan seed lain."
            ),
            FutureWord::GoWrongIntro => choose!(
                self,
                "Choose a failure to search for, and the faults to inject.",
                "Pilih kegagalan yang dicari dan gangguan yang boleh terjadi."
            ),
            FutureWord::AnyTime => {
                choose!(self, "at any time, not only at the end", "kapan pun, bukan hanya di akhir")
            }
            FutureWord::Question => {
                choose!(self, "Question to ask each future", "Pertanyaan untuk tiap masa depan")
            }
            FutureWord::AnsweredWhen => {
                choose!(self, "When to check the answer", "Kapan jawaban diperiksa")
            }
            FutureWord::Feared => choose!(self, "Failure to search for", "Kegagalan yang dicari"),
            FutureWord::OtherFear => choose!(self, "Something else", "Hal lain"),
            FutureWord::Allowed => {
                choose!(self, "Allowed faults", "Gangguan yang diizinkan")
            }
            FutureWord::Play => choose!(self, "Play the futures", "Jalankan masa depan"),
            FutureWord::Search => choose!(self, "Look for it", "Cari"),
            FutureWord::SearchOn => choose!(self, "Keep looking", "Cari terus"),
            FutureWord::FindAnother => choose!(self, "Find another", "Cari yang lain"),
            FutureWord::Counting => choose!(self, "Playing futures…", "Menjalankan masa depan…"),
            FutureWord::Stop => choose!(self, "Stop", "Hentikan"),
            FutureWord::Stopped => choose!(
                self,
                "Stopped before there was an answer.",
                "Dihentikan sebelum ada jawaban."
            ),
            FutureWord::Failed => choose!(
                self,
                "The futures of this run could not be played.",
                "Masa depan simulasi ini gagal dijalankan."
            ),
            FutureWord::Outdated => choose!(
                self,
                "The run has changed since you asked.",
                "Simulasi sudah berubah sejak Anda bertanya."
            ),
            FutureWord::AskAgain => choose!(self, "Ask again", "Tanya lagi"),
            FutureWord::AskOther => choose!(self, "Change the question", "Ubah pertanyaan"),
            FutureWord::GoThere => {
                choose!(self, "Go there", "Ke saat itu", context = "to a moment")
            }
            FutureWord::ShowOther => {
                choose!(self, "Show the other outcome", "Tampilkan hasil lain")
            }
            FutureWord::ShowFound => choose!(self, "Show me", "Tunjukkan"),
            FutureWord::Link => choose!(self, "Copy link", "Salin tautan"),
            FutureWord::SeeOne => choose!(
                self,
                "Choose an answer to see a future that ends that way:",
                "Pilih jawaban untuk melihat masa depannya:"
            ),
            FutureWord::Return => choose!(self, "Back to your run", "Kembali ke simulasi Anda"),
            FutureWord::YourTap => choose!(self, "your guess", "tebakan Anda"),
            FutureWord::Honest => choose!(
                self,
                "Counts from this model, not real odds or a proof.",
                "Hitungan model ini, bukan peluang nyata atau bukti."
            ),
        }
    }

    /// Names one of the three questions. Only a failure is said to go wrong.
    pub(crate) const fn future_mode(self, mode: Mode, is_failure: bool) -> &'static str {
        match mode {
            Mode::FromWhen if is_failure => self.futures(FutureWord::FromWhenOn),
            Mode::FromWhen => self.futures(FutureWord::WhenDecided),
            Mode::CanHappen => choose!(self, "What can happen?", "Apa yang bisa terjadi?"),
            Mode::GoWrong => choose!(self, "What could go wrong?", "Apa yang bisa gagal?"),
        }
    }

    /// What a curve asks.
    pub(crate) const fn future_kind(self, kind: Kind) -> &'static str {
        match kind {
            Kind::Luck => choose!(self, "Was it bad luck?", "Apakah hanya kebetulan?"),
            Kind::Faults => choose!(self, "When did it become fragile?", "Sejak kapan rapuh?"),
        }
    }

    /// A family of faults.
    pub(crate) const fn family(self, family: Family) -> &'static str {
        match family {
            Family::Crashes => choose!(self, "crashes", "node mati", context = "kind of fault"),
            Family::Pauses => choose!(self, "pauses", "node dijeda", context = "kind of fault"),
            Family::Cuts => choose!(self, "cut links", "jalur putus"),
            Family::Messages => choose!(self, "loss and delay", "hilang dan telat"),
            Family::Clocks => choose!(self, "clock skew", "jam melenceng"),
            Family::Members => choose!(self, "member changes", "anggota berganti"),
            Family::Requests => choose!(self, "extra requests", "permintaan baru"),
            Family::Disks => choose!(self, "lost disks", "disk hilang"),
            Family::SlowDisks => choose!(self, "slow disks", "disk lambat"),
        }
    }

    /// When futures answer.
    pub(crate) fn later(self, later_us: u64) -> String {
        let time = self.brief(later_us);
        say!(self, "{time} s from now", "{time} s dari sekarang")
    }

    /// A question about what the run says, put to its futures.
    pub(crate) fn possible(self, question: &str) -> String {
        say!(self, "What can happen? {question}", "Apa yang bisa terjadi? {question}")
    }
}
