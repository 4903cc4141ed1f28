//! The outcome of a step, by which two runs are compared.

use lockstep_core::lab::Choice;
use lockstep_core::lab::view::OutcomeView;
use lockstep_core::raft::store;

use crate::labs::page;
use crate::labs::play::{self, Claim};
use crate::shared::run::Run;
use crate::shared::words::Language;

/// A step's outcome, without the names and numbers in its sentence.
#[derive(Debug, PartialEq)]
pub(super) struct Outcome {
    failed_checks: usize,
    /// Whether a request is blocked, or the servers can serve none.
    is_stuck: bool,
    /// The end of the step's request to the store, if it has made one.
    reply: Option<(OutcomeView, Option<store::Answer>)>,
    /// The lab's own [facts](crate::labs::LabPage::facts).
    facts: Vec<u64>,
}

impl Outcome {
    /// Reads the outcome of the last move at the cursor. Returns `None` if the next move has come
    /// before its result.
    pub(super) fn of(run: &Run, is_cut_short: bool) -> Option<Self> {
        let answer = play::answer_at(run, Language::ENGLISH, &run.session, &run.scene.view);
        let moved = play::moved(run, &run.session, &run.scene.view)?;
        if is_cut_short && answer.as_ref().is_some_and(|it| !it.is_result) {
            return None;
        }
        let mut claims = answer.iter().flat_map(|it| &it.claims);
        let reply = moved.choices.iter().find_map(|choice| {
            let Choice::Operate { node, .. } = choice else { return None };
            let last = moved.now.clients.iter().find(|it| it.node == *node)?.last.as_ref()?;
            Some((last.outcome, last.answer.clone()))
        });
        Some(Self {
            failed_checks: run.scene.checks.iter().filter_map(|it| it.verdict.failure()).count(),
            is_stuck: claims.any(|it| matches!(it, Claim::Blocked(_) | Claim::Serves(false))),
            reply,
            facts: page(run.scene.lab).facts(&moved),
        })
    }
}
