//! The names of a recording's checks and verdicts. The core has their sentences.

use lockstep_core::recording::{Check, Model, Verdict};

use crate::shared::words::{Language, tr};

impl Language {
    pub(in crate::screens::recording) fn recorded_check(
        self,
        check: Check,
        model: Option<Model>,
    ) -> &'static str {
        match (check, model) {
            (Check::ElectionSafety, _) => {
                tr!(self, "One leader in a term")
            }
            (Check::OneVotePerTerm, _) => {
                tr!(self, "One vote in a term")
            }
            (Check::LogMatching, _) => tr!(self, "Logs match"),
            (Check::History, Some(Model::Coherence)) => {
                tr!(self, "Coherent history")
            }
            (Check::History, Some(Model::TotalQueue)) => {
                tr!(self, "No element lost")
            }
            (Check::History, _) => tr!(self, "Linearizable history"),
        }
    }

    /// Returns the heading for a failure whose sentence does not name the violated property.
    pub(in crate::screens::recording) fn failure_heading(
        self,
        check: Check,
        model: Option<Model>,
    ) -> &'static str {
        match (check, model) {
            (Check::History, Some(Model::Coherence)) => {
                tr!(self, "Not coherent.")
            }
            (Check::History, Some(Model::TotalQueue)) => {
                tr!(self, "Not complete.")
            }
            (Check::History, _) => tr!(self, "Not linearizable."),
            (Check::ElectionSafety | Check::OneVotePerTerm | Check::LogMatching, _) => "",
        }
    }

    pub(in crate::screens::recording) fn recorded_verdict_name(
        self,
        verdict: &Verdict,
    ) -> &'static str {
        match verdict {
            Verdict::Holds => tr!(self, "holds", context = "verdict of a check"),
            Verdict::Fails(_) => tr!(self, "fails", context = "verdict of a check"),
            Verdict::NoEvidence
            | Verdict::Unfit(_)
            | Verdict::BeginsLate
            | Verdict::NothingSucceeded => {
                tr!(self, "no evidence")
            }
            Verdict::Undecided => tr!(self, "undecided"),
            Verdict::DataLost(_) | Verdict::Rewound(_) => {
                tr!(self, "not applicable")
            }
        }
    }
}
