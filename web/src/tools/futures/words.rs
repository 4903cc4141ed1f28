//! The fixed texts of futures.

use lockstep_core::analysis::futures::Kind;
use lockstep_core::lab::faults::Family;

use crate::shared::words::{Language, say, tr};
use crate::tools::futures::Mode;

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
    pub(crate) fn futures(self, word: FutureWord) -> &'static str {
        match word {
            FutureWord::Futures => tr!(self, "Futures"),
            FutureWord::FromWhenOn => tr!(self, "When did it go wrong?"),
            FutureWord::WhenDecided => {
                tr!(self, "When was it decided?")
            }
            FutureWord::FromWhenIntro => tr!(
                self,
                "Choose an outcome of this run. Lockstep simulates 100 futures from each earlier \
                 moment to find when it was decided."
            ),
            FutureWord::PlayFirst => tr!(
                self,
                "Nothing has happened yet. Play the run up to what you want to ask about."
            ),
            FutureWord::CanHappenIntro => tr!(
                self,
                "Lockstep continues the run from here many times, each with a different seed."
            ),
            FutureWord::GoWrongIntro => {
                tr!(self, "Choose a failure to search for, and the faults to inject.")
            }
            FutureWord::AnyTime => {
                tr!(self, "at any time, not only at the end")
            }
            FutureWord::Question => {
                tr!(self, "Question to ask each future")
            }
            FutureWord::AnsweredWhen => {
                tr!(self, "When to check the answer")
            }
            FutureWord::Feared => tr!(self, "Failure to search for"),
            FutureWord::OtherFear => tr!(self, "Something else"),
            FutureWord::Allowed => {
                tr!(self, "Allowed faults")
            }
            FutureWord::Play => tr!(self, "Play the futures"),
            FutureWord::Search => tr!(self, "Look for it"),
            FutureWord::SearchOn => tr!(self, "Keep looking"),
            FutureWord::FindAnother => tr!(self, "Find another"),
            FutureWord::Counting => tr!(self, "Playing futures…"),
            FutureWord::Stop => tr!(self, "Stop"),
            FutureWord::Stopped => tr!(self, "Stopped before there was an answer."),
            FutureWord::Failed => tr!(self, "The futures of this run could not be played."),
            FutureWord::Outdated => tr!(self, "The run has changed since you asked."),
            FutureWord::AskAgain => tr!(self, "Ask again"),
            FutureWord::AskOther => tr!(self, "Change the question"),
            FutureWord::GoThere => {
                tr!(self, "Go there", context = "to a moment")
            }
            FutureWord::ShowOther => {
                tr!(self, "Show the other outcome")
            }
            FutureWord::ShowFound => tr!(self, "Show me"),
            FutureWord::Link => tr!(self, "Copy link"),
            FutureWord::SeeOne => tr!(self, "Choose an answer to see a future that ends that way:"),
            FutureWord::Return => tr!(self, "Back to your run"),
            FutureWord::YourTap => tr!(self, "your guess"),
            FutureWord::Honest => tr!(self, "Counts from this model, not real odds or a proof."),
        }
    }

    /// Names one of the three questions. Only a failure is said to go wrong.
    pub(crate) fn future_mode(self, mode: Mode, is_failure: bool) -> &'static str {
        match mode {
            Mode::FromWhen if is_failure => self.futures(FutureWord::FromWhenOn),
            Mode::FromWhen => self.futures(FutureWord::WhenDecided),
            Mode::CanHappen => tr!(self, "What can happen?"),
            Mode::GoWrong => tr!(self, "What could go wrong?"),
        }
    }

    /// What a curve asks.
    pub(crate) fn future_kind(self, kind: Kind) -> &'static str {
        match kind {
            Kind::Luck => tr!(self, "Was it bad luck?"),
            Kind::Faults => tr!(self, "When did it become fragile?"),
        }
    }

    /// A family of faults.
    pub(crate) fn family(self, family: Family) -> &'static str {
        match family {
            Family::Crashes => tr!(self, "crashes", context = "kind of fault"),
            Family::Pauses => tr!(self, "pauses", context = "kind of fault"),
            Family::Cuts => tr!(self, "cut links"),
            Family::Messages => tr!(self, "loss and delay"),
            Family::Clocks => tr!(self, "clock skew"),
            Family::Members => tr!(self, "member changes"),
            Family::Requests => tr!(self, "extra requests"),
            Family::Disks => tr!(self, "lost disks"),
            Family::SlowDisks => tr!(self, "slow disks"),
        }
    }

    /// When futures answer.
    pub(crate) fn later(self, later_us: u64) -> String {
        let time = self.brief(later_us);
        say!(self, "{time} s from now")
    }

    /// A question about what the run says, put to its futures.
    pub(crate) fn possible(self, question: &str) -> String {
        say!(self, "What can happen? {question}")
    }
}
