//! What is said on a handout, and of a QR code.

use crate::screens::paper::code::LONGEST;
use crate::shared::words::{Language, say, tr};

/// A fixed text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PaperWord {
    /// A button: the story is printed.
    PrintHandout,
    /// A button: the run is printed.
    Print,
    /// Beside the code of a handout.
    PlayIt,
    /// In place of a code whose link would open only on this computer.
    NoCodeForLocal,
    /// Below a question.
    Cover,
    /// In place of an answer that takes many runs, where the browser has not waited for it.
    FuturesAnswer,
    /// While such an answer is counted.
    Counting,
}

impl Language {
    /// A fixed text of a handout or a code.
    pub(crate) fn paper(self, word: PaperWord) -> &'static str {
        match word {
            PaperWord::PrintHandout => tr!(self, "Print a handout"),
            PaperWord::Print => tr!(self, "Print"),
            PaperWord::PlayIt => {
                tr!(self, "Scan the code to play this story and try your own faults.")
            }
            PaperWord::NoCodeForLocal => tr!(
                self,
                "No QR code: this page's address works only on the computer that serves it. For a \
                 code that phones can open, use a published copy of Lockstep.",
            ),
            PaperWord::Cover => tr!(self, "Answer before you turn the page."),
            PaperWord::Counting => tr!(self, "Playing futures for the handout's answers…"),
            PaperWord::FuturesAnswer => tr!(
                self,
                "This answer needs many simulated runs. Use the page's print button to include it.",
            ),
        }
    }

    /// Why a link has no code.
    pub(super) fn too_long_for_code(self, length: usize) -> String {
        say!(
            self,
            "This link has {length} characters, but a scannable QR code holds only {LONGEST}. \
             Share the link itself, or the run as a file.",
        )
    }
}
