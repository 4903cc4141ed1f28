//! What the page has to say: notices, reasons, and the meanings of keys.

use lockstep_core::lab::{Lab, Names};
use lockstep_core::scenario::gallery::Unknown;

use crate::app::keys::{Group, Shortcut};
use crate::app::model::{Notice, SAFE_LINK};
use crate::branches::words::BranchWord;
use crate::futures::words::FutureWord;
use crate::metrics::words::MetricWord;
use crate::paper::words::PaperWord;
use crate::quiz::QuizWord;
use crate::timeline::words::TimelineWord;
use crate::words::{Language, Word, append_sentence, choose, say, sentences};

/// Ends a headline with a full stop, and appends the sentences of `remark`, which may be empty.
pub(super) fn stated(language: Language, headline: &str, remark: &str) -> String {
    // Translators: This makes a sentence of a headline. Only the full stop needs translating.
    let mut text = say!(language, "{headline}.", "{headline}.");
    append_sentence(&mut text, remark);
    text
}

impl Language {
    /// A notice.
    #[must_use]
    pub fn notice(self, lab: Lab, names: Names, notice: &Notice) -> String {
        match notice {
            Notice::Tuning(opened) => crate::tuning::words::opened(self, names, *opened),
            Notice::LinkCopied { characters } if *characters > SAFE_LINK => say!(
                self,
                "Link copied. Some apps truncate links of {characters} characters; a file is \
                 safer.",
                "Tautan disalin. Tautan {characters} karakter bisa terpotong; berkas lebih aman.",
            ),
            Notice::LinkCopied { characters } => say!(
                self,
                "Link copied: {characters} characters that replay this moment anywhere.",
                "Tautan disalin: {characters} karakter yang memutar ulang momen ini di mana saja.",
            ),
            Notice::Search(finding) => self.search_result(lab, names, finding),
            Notice::Received(changes) => self.received(names, changes),
            Notice::Ignored(ignored) => {
                let time = self.seconds(ignored.time_us);
                format!("{time} s · {}", self.ignored(names, &ignored.choice, ignored.refusal))
            }
            Notice::CannotDo(reason) => self.reason(*reason).to_owned(),
            Notice::BadLink(problem) => {
                let problem = self.problem(problem);
                // Translators: {problem} is a clause, here and in the texts about files and runs.
                say!(
                    self,
                    "This link cannot be opened — {problem}. Your run is still here.",
                    "Tautan ini tidak dapat dibuka — {problem}. Simulasi Anda tetap ada.",
                )
            }
            Notice::Unknown(Unknown::Story(name)) => say!(
                self,
                "This link names a story that does not exist: “{name}”.",
                "Tautan ini menyebut cerita yang tidak ada: “{name}”.",
            ),
            Notice::Unknown(Unknown::Part(number)) => say!(
                self,
                "The tour has no part “{number}”. Its parts are 1 to 5, 6a to 6c, and 7 to 10.",
                "Tur ini tidak punya bagian “{number}”. Bagiannya 1–5, 6a–6c, dan 7–10.",
            ),
            Notice::Unknown(Unknown::Step { step, steps, .. }) => say!(
                self,
                "This story has no step “{step}”: it ends at step {steps}. Showing step 1.",
                "Cerita ini tidak punya langkah “{step}”: hanya sampai {steps}. Ini langkah 1.",
            ),
            Notice::BadFile(problem) | Notice::NotWritten(problem) if problem.is_empty() => {
                choose!(
                    self,
                    "The code for reading and writing files could not be loaded. Try again later.",
                    "Kode untuk membaca dan menulis berkas gagal dimuat. Coba lagi nanti.",
                )
                .to_owned()
            }
            Notice::NotWritten(problem) => say!(
                self,
                "This run cannot be saved as a file — {problem}.",
                "Simulasi ini tidak dapat disimpan sebagai berkas — {problem}.",
            ),
            Notice::BadFile(problem) => {
                say!(
                    self,
                    "This file cannot be opened — {problem}. Your run is still here.",
                    "Berkas ini tidak dapat dibuka — {problem}. Simulasi Anda tetap ada.",
                )
            }
            Notice::AtLimit(problem) => {
                let problem = self.problem(problem);
                say!(
                    self,
                    "This run cannot continue — {problem}.",
                    "Simulasi ini tidak dapat berlanjut — {problem}.",
                )
            }
            Notice::CannotShare(problem) => {
                let problem = self.problem(problem);
                say!(
                    self,
                    "This run does not fit in a link — {problem}. Start a new run to share.",
                    "Simulasi ini tidak muat dalam tautan — {problem}. Mulai simulasi baru.",
                )
            }
            Notice::Branched => choose!(
                self,
                "A new branch starts here. The old one is kept: press B to switch.",
                "Cabang baru dimulai di sini. Cabang lama tetap ada: tekan B untuk pindah.",
            )
            .to_owned(),
            Notice::LeftOut(count) => say!(
                self,
                "Later moves that no longer find their message or timer are left out: {count}.",
                "Langkah berikutnya yang kehilangan pesan atau timernya dilewati: {count}.",
            ),
            Notice::Broken => self.quiz(QuizWord::Broken).to_owned(),
            Notice::OlderRules => choose!(
                self,
                "Made with an earlier version: this run uses that version's rules.",
                "Dibuat dengan versi lama: simulasi ini memakai aturan versi itu.",
            )
            .to_owned(),
            Notice::Warning { problem, is_older } => {
                let older = is_older.then(|| self.notice(lab, names, &Notice::OlderRules));
                let (place, why) = (&problem.place, self.why_refused(problem));
                // Translators: {place} is a path in a file. {why} is a clause.
                let warning = say!(
                    self,
                    "This run opened, but has an error in {place}: {why}",
                    "Simulasi ini terbuka, tetapi ada kesalahan di {place}: {why}"
                );
                sentences([older.unwrap_or_default(), warning])
            }
            Notice::Counting => self.paper(PaperWord::Counting).to_owned(),
            Notice::Saved(said) => self.said(*said).to_owned(),
        }
    }

    /// The title of a part of the list of keys.
    #[must_use]
    pub const fn key_group(self, group: Group) -> &'static str {
        self.word(match group {
            Group::Watch => Word::KeysWatch,
            Group::Act => Word::KeysAct,
            Group::Page => Word::KeysPage,
        })
    }

    /// What a key does.
    #[must_use]
    pub const fn shortcut(self, shortcut: Shortcut) -> &'static str {
        match shortcut {
            Shortcut::PlayPause => choose!(self, "Play or pause", "Putar atau jeda"),
            Shortcut::StepForward => self.word(Word::StepForward),
            Shortcut::StepBack => self.word(Word::StepBack),
            Shortcut::JumpForward => choose!(self, "0.1 s forward", "Maju 0,1 s"),
            Shortcut::JumpBack => choose!(self, "0.1 s back", "Mundur 0,1 s"),
            Shortcut::NextTarget => {
                choose!(
                    self,
                    "Next commit, or other chosen event",
                    "Ke commit atau peristiwa pilihan berikutnya"
                )
            }
            Shortcut::PreviousTarget => {
                choose!(
                    self,
                    "Previous commit, or other chosen event",
                    "Ke commit atau peristiwa pilihan sebelumnya"
                )
            }
            Shortcut::ToStart => choose!(self, "Go to the start", "Ke awal"),
            Shortcut::ToEdge => {
                choose!(self, "Go to the end of the run so far", "Ke akhir simulasi sejauh ini")
            }
            Shortcut::Faster => choose!(self, "Faster", "Lebih cepat"),
            Shortcut::Slower => choose!(self, "Slower", "Lebih lambat"),
            Shortcut::NextBranch => choose!(self, "Next branch", "Cabang berikutnya"),
            Shortcut::ZoomIn => self.timeline(TimelineWord::ZoomIn),
            Shortcut::ZoomOut => self.timeline(TimelineWord::ZoomOut),
            Shortcut::Whole => self.timeline(TimelineWord::Whole),
            Shortcut::PanBack => self.timeline(TimelineWord::PanBack),
            Shortcut::PanForward => self.timeline(TimelineWord::PanForward),
            Shortcut::EventBefore => self.timeline(TimelineWord::EventBefore),
            Shortcut::EventAfter => self.timeline(TimelineWord::EventAfter),
            Shortcut::Metrics => self.metrics(MetricWord::Metrics),
            Shortcut::Futures => self.futures(FutureWord::Futures),
            Shortcut::Write => self.branches(BranchWord::Write),
            Shortcut::NextNote => self.branches(BranchWord::Next),
            Shortcut::PreviousNote => self.branches(BranchWord::Previous),
            Shortcut::PageOn => choose!(self, "Story: next", "Cerita: lanjut"),
            Shortcut::PageBack => choose!(self, "Story: back", "Cerita: kembali"),
            Shortcut::Again => {
                choose!(self, "Story: replay this step", "Cerita: ulangi langkah ini")
            }
            Shortcut::Projector => self.word(Word::Projector),
            Shortcut::SelectServer => choose!(self, "Select a server", "Pilih server"),
            Shortcut::SelectClient => {
                choose!(self, "Select the next client", "Pilih klien berikutnya")
            }
            Shortcut::SelectMessage => {
                choose!(self, "Select the next message", "Pilih pesan berikutnya")
            }
            Shortcut::Do(command) => self.command_meaning(command),
            Shortcut::ByHand => choose!(
                self,
                "By hand, on or off. Space then delivers all",
                "Manual atau otomatis. Spasi lalu mengantar semua",
            ),
            Shortcut::Undo => choose!(self, "Undo", "Urungkan"),
            Shortcut::Redo => choose!(self, "Redo", "Ulangi"),
            Shortcut::Confirm => choose!(self, "Confirm the partition", "Terapkan partisi"),
            Shortcut::Search => choose!(self, "Search the events", "Cari di peristiwa"),
            Shortcut::Share => self.word(Word::ShareMoment),
            Shortcut::Keep => self.word(Word::KeepTitle),
            Shortcut::NewRun => self.word(Word::NewRun),
            Shortcut::Quiz => self.quiz(QuizWord::Title),
            Shortcut::NextTab => {
                choose!(self, "Details, or their next tab", "Rincian, atau tab berikutnya")
            }
            Shortcut::Language => choose!(self, "Bahasa Indonesia", "English"),
            Shortcut::Theme => choose!(self, "Light or dark", "Terang atau gelap"),
            Shortcut::Help => choose!(self, "This list", "Daftar ini"),
            Shortcut::Escape => {
                choose!(self, "Close, cancel, deselect", "Tutup, batal, lepas pilihan")
            }
        }
    }
}
