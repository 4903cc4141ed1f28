//! The texts of practice.

use crate::words::{Language, choose, say};

/// A fixed text of practice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PracticeWord {
    Title,
    Introduction,
    Privacy,
    Start,
    Topics,
    /// The name of the region with a question's texts.
    Context,
    PlantedBug,
    /// The text in place of a picture that is shown only after the answer.
    HeldBack,
    YourAnswer,
    Watch,
    Next,
    ShowScore,
    RepeatMistakes,
    AnotherRound,
    /// The button in a story that was opened from a round.
    Return,
}

impl Language {
    pub(super) const fn practice(self, word: PracticeWord) -> &'static str {
        match word {
            PracticeWord::Title => {
                choose!(self, "Practice", "Latihan soal", context = "noun: practice questions")
            }
            PracticeWord::Introduction => choose!(
                self,
                "Choose a topic and answer ten questions. Each can be reasoned out, and a run \
                 shows the answer.",
                "Pilih topik, lalu jawab sepuluh soal. Semuanya bisa dinalar, dan jawabannya \
                 ditunjukkan oleh simulasi.",
            ),
            PracticeWord::Privacy => choose!(
                self,
                "Your latest answer to each question counts, here or in its story. Results are \
                 stored only in this browser.",
                "Yang dihitung adalah jawaban terakhir Anda untuk tiap soal, di sini atau di \
                 ceritanya. Hasil hanya disimpan di browser ini.",
            ),
            PracticeWord::Start => choose!(self, "Start", "Mulai", context = "verb"),
            PracticeWord::Topics => choose!(self, "Topics", "Topik"),
            PracticeWord::Context => choose!(self, "Situation and question", "Situasi dan soal"),
            PracticeWord::PlantedBug => choose!(
                self,
                "This run has a planted bug.",
                "Simulasi ini mengandung bug yang ditanam."
            ),
            PracticeWord::HeldBack => choose!(
                self,
                "The picture would give the answer away. It appears once you have answered.",
                "Gambarnya akan membocorkan jawaban, jadi baru muncul setelah Anda menjawab.",
            ),
            PracticeWord::YourAnswer => choose!(self, "Your answer", "Jawaban Anda"),
            PracticeWord::Watch => choose!(self, "Watch the run", "Lihat simulasi"),
            PracticeWord::Next => choose!(self, "Next question", "Soal berikutnya"),
            PracticeWord::ShowScore => choose!(self, "Show my score", "Lihat skor"),
            PracticeWord::RepeatMistakes => {
                choose!(self, "Repeat my mistakes", "Ulangi yang salah")
            }
            PracticeWord::AnotherRound => choose!(self, "Another round", "Sepuluh soal lagi"),
            PracticeWord::Return => choose!(self, "Back to practice", "Kembali ke latihan soal"),
        }
    }

    /// Says how many of a topic's questions were last answered right, and how many wrongly.
    pub(super) fn topic_standing(self, right: usize, wrong: usize, all: usize) -> String {
        match (right, wrong) {
            (0, 0) => say!(self, "{all} questions", "{all} soal"),
            _ => say!(
                self,
                "{all} questions: {right} right, {wrong} wrong",
                "{all} soal: {right} benar, {wrong} salah"
            ),
        }
    }

    pub(super) fn question_number(self, number: usize, all: usize) -> String {
        say!(self, "Question {number} of {all}", "Soal {number} dari {all}")
    }

    pub(super) fn round_score(self, right: usize, all: usize) -> String {
        say!(self, "{right} of {all} right", "{right} dari {all} benar")
    }
}
