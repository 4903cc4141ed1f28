//! A check that is violated because Paxos's quorums need not overlap. It is no bug, but it is the
//! lesson of such a run.

use lockstep_core::check::{Assumption, Failure, Verdict};

use crate::shared::run::Run;
use crate::shared::words::{Language, say};

/// Returns the failure of a check that is void because the quorums are too small.
pub(crate) fn failure_by_quorums(verdict: &Verdict) -> Option<&Failure> {
    verdict.failure().filter(|_| verdict.assumption() == Some(Assumption::QuorumsDisjoint))
}

impl Run {
    /// Names the first check that has been violated in this way, with its evidence.
    pub(crate) fn harm_by_quorums(&self, language: Language) -> Option<String> {
        let reports = self.scene.checks.iter();
        let failures = reports.filter_map(|it| Some((it.check, failure_by_quorums(&it.verdict)?)));
        let (check, failure) = failures.min_by_key(|(_, failure)| failure.step)?;
        let (shown, check) =
            (language.shown(check, failure, self.session.names()), language.check(check));
        let violated = say!(language, "“{check}” is violated");
        Some(shown.map_or_else(|| violated.clone(), |shown| language.with_label(&violated, &shown)))
    }
}
