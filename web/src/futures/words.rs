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
            FutureWord::FromWhenOn => choose!(self, "From when on?", "Sejak kapan?"),
            FutureWord::WhenDecided => {
                choose!(self, "When was it decided?", "Kapan ini ditentukan?")
            }
            FutureWord::FromWhenIntro => choose!(
                self,
                "Say what is so by now. A hundred futures of each earlier moment show when that \
                 was decided.",
                "Sebutkan apa yang terjadi sampai kini. Seratus masa depan dari tiap saat \
                 sebelumnya menunjukkan kapan itu ditentukan."
            ),
            FutureWord::PlayFirst => choose!(
                self,
                "Nothing has happened yet. Play the run up to what you want to ask about.",
                "Belum ada yang terjadi. Putar simulasi sampai hal yang ingin Anda tanyakan."
            ),
            FutureWord::CanHappenIntro => choose!(
                self,
                "The run goes on from this moment many times, each time with other luck.",
                "Simulasi dilanjutkan dari saat ini berkali-kali, tiap kali dengan nasib lain."
            ),
            FutureWord::GoWrongIntro => choose!(
                self,
                "What do you fear, and which faults may happen?",
                "Apa yang Anda khawatirkan, dengan gangguan apa?"
            ),
            FutureWord::AnyTime => {
                choose!(self, "at any time, not only at the end", "kapan pun, bukan hanya di akhir")
            }
            FutureWord::Question => {
                choose!(self, "What the futures are asked", "Pertanyaan untuk masa depan")
            }
            FutureWord::AnsweredWhen => choose!(self, "When they answer", "Kapan dijawab"),
            FutureWord::Feared => choose!(self, "What you fear", "Yang Anda khawatirkan"),
            FutureWord::OtherFear => choose!(self, "Something else", "Hal lain"),
            FutureWord::Allowed => {
                choose!(self, "Faults that are allowed", "Gangguan yang diizinkan")
            }
            FutureWord::Play => choose!(self, "Play the futures", "Mainkan masa depan"),
            FutureWord::Search => choose!(self, "Look for it", "Cari"),
            FutureWord::SearchOn => choose!(self, "Look further", "Cari terus"),
            FutureWord::FindAnother => choose!(self, "Find another", "Cari yang lain"),
            FutureWord::Counting => choose!(self, "Playing futures…", "Memainkan masa depan…"),
            FutureWord::Stop => choose!(self, "Stop", "Hentikan"),
            FutureWord::Stopped => choose!(
                self,
                "Stopped before there was an answer.",
                "Dihentikan sebelum ada jawaban."
            ),
            FutureWord::Failed => choose!(
                self,
                "The futures of this run could not be played.",
                "Masa depan simulasi ini tidak bisa dimainkan."
            ),
            FutureWord::Outdated => choose!(
                self,
                "The run has changed since you asked.",
                "Simulasi sudah berubah sejak Anda bertanya."
            ),
            FutureWord::AskAgain => choose!(self, "Ask again", "Tanya lagi"),
            FutureWord::AskOther => choose!(self, "Change the question", "Ubah pertanyaan"),
            FutureWord::GoThere => choose!(self, "Go there", "Ke saat itu"),
            FutureWord::ShowOther => choose!(self, "Show me the other end", "Tunjukkan akhir lain"),
            FutureWord::ShowFound => choose!(self, "Show me", "Tunjukkan"),
            FutureWord::Link => choose!(self, "Copy link", "Salin tautan"),
            FutureWord::SeeOne => choose!(
                self,
                "Choose an answer to see such a future:",
                "Pilih jawaban untuk melihat masa depannya:"
            ),
            FutureWord::Return => choose!(self, "Back to your run", "Kembali ke simulasi Anda"),
            FutureWord::YourTap => choose!(self, "your guess", "tebakan Anda"),
            FutureWord::Honest => choose!(
                self,
                "Futures of this model: no probability, no proof.",
                "Masa depan model ini: bukan peluang, bukan bukti."
            ),
        }
    }

    /// One of the three questions.
    pub(crate) const fn future_mode(self, mode: Mode) -> &'static str {
        match mode {
            Mode::FromWhen => self.futures(FutureWord::FromWhenOn),
            Mode::CanHappen => choose!(self, "What can happen?", "Apa yang bisa terjadi?"),
            Mode::GoWrong => choose!(self, "What could go wrong?", "Apa yang bisa gagal?"),
        }
    }

    /// What a curve asks.
    pub(crate) const fn future_kind(self, kind: Kind) -> &'static str {
        match kind {
            Kind::Luck => choose!(self, "Was it bad luck?", "Apakah karena nasib?"),
            Kind::Faults => choose!(self, "When did it become fragile?", "Sejak kapan rapuh?"),
        }
    }

    /// A family of faults.
    pub(crate) const fn family(self, family: Family) -> &'static str {
        match family {
            Family::Crashes => choose!(self, "crashes", "node mati"),
            Family::Pauses => choose!(self, "pauses", "node beku"),
            Family::Cuts => choose!(self, "cut links", "jaringan putus"),
            Family::Messages => choose!(self, "loss and delay", "hilang dan telat"),
            Family::Clocks => choose!(self, "wrong clocks", "jam salah"),
            Family::Members => choose!(self, "members change", "anggota berganti"),
            Family::Requests => choose!(self, "more requests", "permintaan baru"),
            Family::Disks => choose!(self, "lost disks", "disk hilang"),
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
