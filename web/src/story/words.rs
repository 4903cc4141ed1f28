//! What the page says around a story.

use crate::words::words;
use lockstep_core::lab::Lab;
use lockstep_core::lab::query::{NOBODY, NOTHING};

use crate::run::speed::Tempo;
use crate::story::Verdict;
use crate::words::{Language, choose, say};

/// A fixed text around a story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TellWord {
    /// A button: the run as a story.
    Story,
    /// A button: the run in the laboratory.
    Laboratory,
    /// What the page begins with.
    First,
    /// A button: the first story begins.
    Start,
    /// A button: on.
    Next,
    /// The same, while the run is on its way: to its end at once.
    Skip,
    /// A button: back.
    Back,
    /// Where one is in the story.
    Steps,
    /// A button: the list of all questions.
    All,
    /// Before the answers that one can choose.
    Guess,
    /// The same, where servers are answers; the others follow.
    TapServer,
    /// The same, where clients are.
    TapClient,
    /// The same, where a moment is.
    TapTimeline,
    /// The same, where several answers may be right.
    MarkAll,
    /// A button: these are all.
    Check,
    /// A button: on without a guess.
    ShowMe,
    /// A button: a run that ends otherwise.
    ShowOther,
    /// A button: the story after this one.
    NextStory,
    /// A button: whatever follows the story in a list.
    NextInList,
    /// A button at the end of the last item of a list.
    BackToList,
    /// Where somebody has acted.
    OwnWay,
    /// A button: back to the story.
    Return,
    /// A button: time goes on.
    GoOn,
    /// A button: time stands still.
    Halt,
    /// A button: the way to this step is played once more.
    Again,
    /// A button: a node hears from nobody any more.
    CutOff,
    /// A button: what is selected, in the laboratory.
    LookInside,
    /// How to act.
    Hint,
    /// A button: the timeline with its messages.
    Taller,
    /// What became of a write.
    Committed,
    /// A link: the public report of what has happened.
    Report,
}

impl Language {
    /// A fixed text around a story.
    #[must_use]
    pub const fn telling(self, word: TellWord) -> &'static str {
        match word {
            TellWord::Story => choose!(self, "Show as a story", "Tampilkan sebagai cerita"),
            TellWord::Laboratory => choose!(self, "Laboratory", "Laboratorium"),
            TellWord::First => choose!(
                self,
                "How does a cluster get its first leader?",
                "Bagaimana sebuah klaster mendapat leader pertamanya?",
            ),
            TellWord::Start => choose!(self, "Start the election", "Mulai pemilihan"),
            TellWord::Next => choose!(self, "Next", "Lanjut", context = "button in a story"),
            TellWord::Skip => choose!(self, "Skip ahead", "Lewati"),
            TellWord::Back => choose!(self, "Back", "Kembali", context = "button in a story"),
            TellWord::Steps => choose!(self, "Steps", "Langkah"),
            TellWord::All => choose!(self, "Stories", "Cerita"),
            TellWord::Guess => choose!(self, "Your guess:", "Tebakan Anda:"),
            // Translators: Buttons with the other answers follow.
            TellWord::TapServer => choose!(self, "Tap a server, or", "Ketuk sebuah server, atau"),
            // Translators: Buttons with the other answers follow.
            TellWord::TapClient => choose!(self, "Tap a client, or", "Ketuk sebuah klien, atau"),
            TellWord::TapTimeline => {
                choose!(self, "Tap the timeline.", "Ketuk lini masa.")
            }
            TellWord::ShowOther => choose!(self, "Show the other outcome", "Tampilkan hasil lain"),
            TellWord::MarkAll => {
                choose!(self, "Mark all that are possible.", "Tandai semua yang mungkin.")
            }
            TellWord::Check => choose!(self, "Check my guess", "Periksa tebakan"),
            TellWord::ShowMe => choose!(self, "Just show me", "Tunjukkan saja"),
            TellWord::NextStory => choose!(self, "Next story", "Cerita berikutnya"),
            TellWord::BackToList => choose!(self, "Back to the list", "Kembali ke daftar"),
            TellWord::NextInList => choose!(self, "Next in the list", "Lanjut di daftar"),
            TellWord::OwnWay => choose!(
                self,
                "You changed the run. The original story is unchanged.",
                "Anda mengubah simulasi. Cerita aslinya tidak berubah.",
            ),
            TellWord::Return => choose!(self, "Back to the story", "Kembali ke cerita"),
            TellWord::GoOn => choose!(self, "Go on", "Teruskan"),
            TellWord::Halt => choose!(self, "Stop", "Berhenti", context = "button in a story"),
            TellWord::Again => choose!(self, "Once more", "Sekali lagi"),
            TellWord::CutOff => choose!(self, "Cut off", "Putuskan", context = "button in a story"),
            TellWord::LookInside => choose!(self, "Look inside", "Lihat isinya"),
            TellWord::Hint => choose!(
                self,
                "Tap anything in the picture: you can crash it, cut it off, or look inside.",
                "Ketuk apa saja di gambar: bisa dimatikan, diputuskan, atau dilihat isinya.",
            ),
            TellWord::Taller => {
                choose!(self, "Timeline with messages", "Lini masa dengan pesan")
            }
            TellWord::Report => choose!(self, "Report", "Laporan", context = "noun"),
            TellWord::Committed => choose!(self, "committed", "di-commit"),
        }
    }

    /// How fast the story is told.
    #[must_use]
    pub fn tempo(self, tempo: Tempo) -> String {
        let tempo = tempo.text();
        say!(self, "Speed: {tempo}", "Kecepatan: {tempo}")
    }

    /// A question that is answered later, and when: "Who leads at 2 s?"
    #[must_use]
    pub fn asked_at(self, question: &str, at_us: u64) -> String {
        let (question, time) = (question.trim_end_matches(['?', '？']), self.brief(at_us));
        // Translators: {question} is a question without its question mark.
        say!(self, "{question} at {time} s?", "{question} di {time} s?")
    }

    /// Translates one of a query's possible answers, with a declared lab's own word if it has one.
    #[must_use]
    pub fn told_option(self, lab: Lab, answer: &str) -> String {
        let is_own = lab.manifest().is_some() && answer != NOBODY;
        let own = is_own.then(|| words(lab).translated(self, answer));
        own.filter(|own| *own != answer).map_or_else(|| self.told_answer(answer), str::to_owned)
    }

    /// An answer that a query can have. Names are the same in every language.
    #[must_use]
    pub fn told_answer(self, answer: &str) -> String {
        match answer {
            NOBODY => choose!(self, "nobody", "tidak ada", context = "answer"),
            NOTHING => choose!(self, "nothing", "tidak ada", context = "answer"),
            "yes" => choose!(self, "yes", "ya", context = "answer"),
            "no" => choose!(self, "no", "tidak", context = "answer"),
            "more" => choose!(self, "more", "lebih", context = "answer"),
            "down" => choose!(self, "down", "mati", context = "answer"),
            "up" => choose!(self, "up", "menyala", context = "answer"),
            "paused" => choose!(self, "paused", "dijeda", context = "answer"),
            "cut off" => choose!(self, "cut off", "terputus", context = "answer"),
            "waiting" => choose!(self, "waiting", "menunggu", context = "answer"),
            "alive" => choose!(self, "alive", "hidup", context = "answer"),
            "suspect" => choose!(self, "suspect", "dicurigai", context = "answer"),
            "failed" => choose!(self, "failed", "gagal", context = "answer"),
            "forgotten" => choose!(self, "forgotten", "dilupakan", context = "answer"),
            "out" => choose!(self, "with a consumer", "di consumer", context = "answer"),
            "done" => choose!(self, "done", "selesai", context = "answer"),
            "dead" => choose!(self, "dead letter", "dead letter", context = "answer"),
            "lost" => choose!(self, "lost", "hilang", context = "answer"),
            other => other,
        }
        .to_owned()
    }

    /// Returns the guess and the answer of a verdict in words.
    fn told_answers(self, lab: Lab, verdict: &Verdict) -> [String; 2] {
        [&verdict.said, &verdict.found].map(|answer| match verdict.is_of_run {
            true => self.told_option(lab, &answer.english),
            false => self.told_answer(self.text(answer)),
        })
    }

    /// Says what became of a guess in a story of `lab`.
    #[must_use]
    pub fn verdict(self, lab: Lab, verdict: &Verdict) -> String {
        let [said, found] = self.told_answers(lab, verdict);
        if verdict.said.is_empty() {
            return say!(self, "The answer: {found}.", "Jawabannya: {found}.");
        }
        if verdict.said == verdict.found {
            return say!(self, "✓ Right: {found}.", "✓ Benar: {found}.");
        }
        if !verdict.is_of_run {
            return say!(
                self,
                "✕ You said {said}. The answer: {found}.",
                "✕ Anda menjawab {said}. Yang benar: {found}.",
            );
        }
        say!(
            self,
            "✕ You said {said}. The run says {found}.",
            "✕ Anda menjawab {said}. Jawabannya {found}.",
        )
    }

    /// Returns the verdict that leads into a sentence. It leaves the answer to a sentence that
    /// opens with it.
    pub(crate) fn verdict_before(self, lab: Lab, verdict: &Verdict, sentence: &str) -> String {
        let [said, found] = self.told_answers(lab, verdict);
        let opens_with = |answer: &str| {
            sentence.split_at_checked(answer.len()).is_some_and(|(opening, rest)| {
                // A full stop or a comma can also stand within a number.
                let after = rest.strip_prefix(['.', ',', ':']);
                let ends = after.is_some_and(|it| it.is_empty() || it.starts_with(' '))
                    || rest.starts_with(['。', '，', '：']);
                ends && opening.eq_ignore_ascii_case(answer)
            })
        };
        if !opens_with(&found) && !self.spelled_out(&found).is_some_and(opens_with) {
            self.verdict(lab, verdict)
        } else if verdict.said.is_empty() {
            say!(self, "The answer:", "Jawabannya:")
        } else if verdict.said == verdict.found {
            say!(self, "✓ Right:", "✓ Benar:")
        } else {
            say!(self, "✕ You said {said}. The answer:", "✕ Anda menjawab {said}. Jawabannya:")
        }
    }

    /// Returns a small number as the word that a caption may open with.
    fn spelled_out(self, number: &str) -> Option<&'static str> {
        Some(match number {
            "0" => choose!(self, "none", "nol", context = "number"),
            "1" => choose!(self, "one", "satu", context = "number"),
            "2" => choose!(self, "two", "dua", context = "number"),
            "3" => choose!(self, "three", "tiga", context = "number"),
            "4" => choose!(self, "four", "empat", context = "number"),
            "5" => choose!(self, "five", "lima", context = "number"),
            _ => return None,
        })
    }
}
