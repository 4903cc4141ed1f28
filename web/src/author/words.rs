//! What the page says around a story that is written.

use crate::words::{Language, choose, say};

/// A fixed text around a story that is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AuthorWord {
    /// A button: the form opens.
    Write,
    /// A button: the form opens on an empty run.
    New,
    /// A button: the exercise editor opens.
    MakeExercise,
    /// How to inject a fault.
    FaultHint,
    /// In place of the questions of a received story.
    AnswersHidden,
    /// A button: the form shows the answers after all.
    ShowAnswers,
    /// A button: the form opens again, from the preview.
    WriteOn,
    /// A button: the story as the class will see it.
    Preview,
    /// A button: the questions for the class.
    Ask,
    /// A button: they close.
    Done,
    /// A button: the last change is taken back.
    Undo,
    /// The title of the story.
    Title,
    /// Beside the sentences on the timeline.
    Hint,
    /// The sentences on the timeline.
    Hung,
    /// A button: where the answer becomes so.
    Look,
    /// A button: back from there.
    LookBack,
    /// A button: the class is asked this no longer.
    AskNot,
    /// A button: the author writes a question.
    Own,
    /// A button: a question that the run can answer.
    OfRun,
    /// The author's question.
    Question,
    /// A button: one more answer.
    More,
    /// Which answer is right.
    Right,
    /// How to say that.
    MarkRight,
    /// What only the author sees.
    OnlyYou,
    /// When the run answers.
    When,
    /// How the class answers by tapping a server.
    TapsServer,
    /// The same with a client.
    TapsClient,
    /// The same with a button.
    Chooses,
}

impl Language {
    /// A fixed text around a story that is written.
    #[must_use]
    pub const fn author(self, word: AuthorWord) -> &'static str {
        match word {
            AuthorWord::Write => choose!(self, "Write", "Tulis", context = "write a story"),
            AuthorWord::New => choose!(self, "New story", "Cerita baru"),
            AuthorWord::MakeExercise => choose!(self, "Make an exercise", "Buat latihan"),
            AuthorWord::FaultHint => choose!(
                self,
                "Tap a node to crash it, pause it or cut it off.",
                "Ketuk node untuk mematikan, menjeda, atau memutuskannya.",
            ),
            AuthorWord::AnswersHidden => choose!(
                self,
                "The answers are hidden, so that you can guess first. Show the answers to edit \
                 the questions.",
                "Jawaban disembunyikan agar Anda bisa menebak dulu. Tampilkan jawaban untuk \
                 menyunting pertanyaan.",
            ),
            AuthorWord::ShowAnswers => choose!(self, "Show the answers", "Tampilkan jawaban"),
            AuthorWord::WriteOn => choose!(self, "Back to writing", "Kembali menulis"),
            AuthorWord::Preview => choose!(self, "Preview", "Pratinjau"),
            AuthorWord::Ask => choose!(self, "Ask the class", "Tanya kelas"),
            AuthorWord::Done => choose!(self, "Done", "Selesai", context = "close the form"),
            AuthorWord::Undo => choose!(self, "Undo", "Urungkan"),
            AuthorWord::Title => choose!(self, "Title", "Judul"),
            AuthorWord::Hint => {
                choose!(self, "Tap a moment to add a caption.", "Ketuk momen untuk menambah teks.")
            }
            AuthorWord::Hung => {
                choose!(self, "Your captions and their times", "Teks Anda dan waktunya")
            }
            AuthorWord::Look => choose!(self, "Show me", "Tunjukkan"),
            AuthorWord::LookBack => {
                choose!(self, "Back", "Kembali", context = "return from the answer")
            }
            AuthorWord::AskNot => choose!(self, "Do not ask", "Jangan tanyakan"),
            AuthorWord::Own => choose!(self, "Write my own question", "Tulis pertanyaan sendiri"),
            AuthorWord::OfRun => {
                choose!(self, "Let the run give the answer", "Biarkan simulasi menjawab")
            }
            AuthorWord::Question => choose!(self, "Your question", "Pertanyaan Anda"),
            AuthorWord::More => choose!(self, "Another answer", "Jawaban lain"),
            AuthorWord::Right => choose!(self, "This one is right", "Ini yang benar"),
            AuthorWord::MarkRight => {
                choose!(self, "Mark the right answer.", "Tandai jawaban yang benar.")
            }
            AuthorWord::OnlyYou => choose!(self, "hidden in the story", "tak tampil di cerita"),
            AuthorWord::When => choose!(self, "When the run answers", "Kapan simulasi menjawab"),
            AuthorWord::TapsServer => choose!(
                self,
                "The class taps a server, or “nobody”.",
                "Kelas mengetuk sebuah server, atau “tidak ada”.",
            ),
            AuthorWord::TapsClient => choose!(
                self,
                "The class taps a client, or “nobody”.",
                "Kelas mengetuk sebuah klien, atau “tidak ada”.",
            ),
            AuthorWord::Chooses => {
                choose!(self, "The class chooses an answer.", "Kelas memilih jawaban.")
            }
        }
    }

    /// Where the sentence of a moment is written.
    #[must_use]
    pub fn say_at(self, time_us: u64) -> String {
        let time = self.brief(time_us);
        say!(self, "What to say at {time} s", "Yang disampaikan di {time} s")
    }

    /// Above the answers that the run will give.
    #[must_use]
    pub fn answer_at(self, time_us: u64) -> String {
        let time = self.brief(time_us);
        say!(self, "Answer at {time} s", "Jawaban di {time} s")
    }

    /// Since when something has been so.
    #[must_use]
    pub fn since(self, time_us: u64) -> String {
        let time = self.brief(time_us);
        // Translators: This stands below an answer, and says since when it has been true.
        say!(self, "since {time} s.", "sejak {time} s.")
    }

    /// Words a question that says when it is answered. Returns the texts before and after the time.
    #[must_use]
    pub fn asked_until(self, question: &str) -> [String; 2] {
        let (question, time) = (question.trim_end_matches(['?', '？']), '\0');
        // Translators: {question} has no question mark. {time} is a menu of times with their unit.
        let text = say!(self, "{question} at {time}?", "{question} di {time}?");
        let (before, after) = text.split_once(time).unwrap_or((&text, ""));
        [before, after].map(str::to_owned)
    }

    /// What will be so at a time.
    #[must_use]
    pub fn stated_at(self, statement: &str, time_us: u64) -> String {
        let time = self.brief(time_us);
        // Translators: {statement} is a clause such as "n3 leads".
        say!(self, "{statement} at {time} s", "{statement} di {time} s")
    }

    /// A place among answers.
    #[must_use]
    pub fn answer_number(self, nth: usize) -> String {
        let number = nth + 1;
        say!(self, "Answer {number}", "Jawaban {number}")
    }
}
