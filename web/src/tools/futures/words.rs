//! The fixed texts of futures.

use lockstep_core::analysis::futures::Kind;
use lockstep_core::lab::faults::Family;

use crate::shared::words::{Language, Text, say, text, tr};
use crate::tools::futures::Mode;

pub(crate) const NOT_A_PROOF: Text = text!("Counts from this model, not real odds or a proof.");

pub(crate) const CHOOSE_AN_ANSWER: Text =
    text!("Choose an answer to see a future that ends that way:");

impl Language {
    /// Names one of the three questions. Only a failure is said to go wrong.
    pub(crate) fn future_mode(self, mode: Mode, is_failure: bool) -> &'static str {
        match mode {
            Mode::FromWhen if is_failure => tr!(self, "When did it go wrong?"),
            Mode::FromWhen => tr!(self, "When was it decided?"),
            Mode::CanHappen => tr!(self, "What can happen?"),
            Mode::GoWrong => tr!(self, "What could go wrong?"),
        }
    }

    /// Names a kind of curve by the question that it answers.
    pub(crate) fn future_kind(self, kind: Kind) -> &'static str {
        match kind {
            Kind::Luck => tr!(self, "Was it bad luck?"),
            Kind::Faults => tr!(self, "When did it become fragile?"),
        }
    }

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

    /// Labels a delay after which futures answer the query.
    pub(crate) fn later(self, later_us: u64) -> String {
        let time = self.brief(later_us);
        say!(self, "{time} s from now")
    }

    pub(crate) fn possible(self, question: &str) -> String {
        say!(self, "What can happen? {question}")
    }
}
