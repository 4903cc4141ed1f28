//! The history of the key-value store's clients, prepared for the linearizability checker.

use std::collections::BTreeSet;

use lockstep_framework::check::linearizability::{Judge, Kv, Operation, Verdict, Violation};
use lockstep_framework::check::raft::RaftCheck;
use lockstep_framework::check::{Assumption, Check, Kind};
use lockstep_framework::lab::cluster::clients::{merged_records, operations};
use lockstep_framework::lab::declared::Manifest;
use lockstep_framework::lab::linearizability::{
    Charge, Histories, HistoryJudge, Judging, Seen, first_in_vain_us,
};
use lockstep_framework::lab::view::{OperationView, OutcomeView};
use lockstep_framework::lab::{Lab, LabConfig};
use lockstep_raft::client::Outcome;
use lockstep_raft::store;

/// The linearizability checker for a store's history.
#[derive(Clone, Debug)]
struct StoreChecker {
    checker: Judge<Kv>,
    /// The number of preset log entries. They come first in the checked history.
    preset: usize,
}

impl Judging for StoreChecker {
    fn copied(&self) -> Box<dyn Judging> {
        Box::new(self.clone())
    }

    fn work(&mut self, steps: u64) -> bool {
        self.checker.work(steps)
    }

    fn verdict(&self) -> Option<Verdict> {
        let verdict = self.checker.verdict()?;
        let Verdict::NotLinearizable(violation) = verdict else { return Some(verdict.clone()) };
        let named = |places: &[usize]| {
            places.iter().filter_map(|place| place.checked_sub(self.preset)).collect()
        };
        Some(Verdict::NotLinearizable(Violation {
            operations: named(&violation.operations),
            unorderable: named(&violation.unorderable),
            ..violation.clone()
        }))
    }
}

/// Creates a checker for these operations. It may take `budget` steps for the verdict, and as
/// many again for the evidence.
///
/// A preset log entry may be committed during the run, so each counts as a pending operation
/// invoked at time 0.
#[must_use]
pub fn judge_operations(
    config: &LabConfig,
    operations: &[OperationView],
    budget: u64,
) -> HistoryJudge {
    HistoryJudge::new(Box::new(StoreChecker::new(config, operations.iter().map(observed), budget)))
}

impl StoreChecker {
    fn new(
        config: &LabConfig,
        operations: impl Iterator<Item = Operation<Kv>>,
        budget: u64,
    ) -> Self {
        let preset = config.preset_operations();
        let begun = preset.iter().map(|action| Operation {
            client: "log".into(),
            action: action.clone().into(),
            called: 0,
            returned: None,
            answer: None,
        });
        let history: Vec<Operation<Kv>> = begun.chain(operations).collect();
        let checker = Judge::new(&history, budget);
        Self { checker, preset: preset.len() }
    }
}

/// Converts a recorded operation for the checker.
fn observed(view: &OperationView) -> Operation<Kv> {
    let (returned, answer) = match view.outcome {
        OutcomeView::Ok => (view.completed_us, view.answer.clone()),
        OutcomeView::Pending | OutcomeView::Unknown => (None, None),
    };
    let client = view.client.to_string().into();
    let action = view.operation.clone().into();
    Operation { client, action, called: view.invoked_us, returned, answer }
}

/// The lab's methods for a `LabConfig`.
#[easy_ext::ext(ConfigExt)]
pub impl LabConfig {
    /// Returns the operations preset in the servers' logs. An entry in several logs counts once.
    fn preset_operations(&self) -> Vec<store::Operation> {
        let mut entries = BTreeSet::new();
        for (_, preset) in &self.presets {
            entries.extend((1_u64..).zip(preset.operations()));
        }
        entries.into_iter().map(|(_, (_, operation))| operation).collect()
    }
}

/// The histories of the Raft lab.
#[derive(Debug)]
pub struct StoreHistories;

/// The instance that checks this lab's histories.
pub static HISTORIES: StoreHistories = StoreHistories;

impl Histories for StoreHistories {
    fn lab(&self) -> Lab {
        Lab::Raft
    }

    fn judge(&self, seen: Seen<'_>, budget: u64) -> Box<dyn Judging> {
        let operations = merged_records(seen.world, seen.config.names(), usize::MAX);
        Box::new(StoreChecker::new(seen.config, operations.map(|view| observed(&view)), budget))
    }

    /// Returns the assumption of a voided check that explains a violation: a command was applied
    /// twice without sessions, a read relied on a lease or was local, or a declared lab's protocol
    /// was unsafe or promised less.
    fn excuse(&self, seen: Seen<'_>) -> Option<Assumption> {
        let explains = [RaftCheck::SessionExactness, RaftCheck::ReadFreshness];
        let declared = seen.config.lab().manifest().into_iter().flat_map(Manifest::all_checks);
        let declared = declared.filter(|check| check.kind() == Kind::Always);
        let checks = explains.into_iter().map(Check::from).chain(declared);
        let verdicts = checks.map(|check| seen.monitor.verdict(check));
        let unpromised = seen.monitor.own().and_then(|own| own.history_excuse(seen.world));
        unpromised.or_else(|| {
            verdicts.filter(|verdict| verdict.failure().is_some()).find_map(|it| it.assumption())
        })
    }

    fn fruitless_since_us(&self, seen: Seen<'_>) -> Option<u64> {
        let clients = seen.world.nodes().iter().filter_map(|node| node.process.client());
        let operations = clients.flat_map(|client| client.record().iter());
        first_in_vain_us(operations.map(|it| (it.invoked_us, matches!(it.outcome, Outcome::Ok(_)))))
    }

    fn charge(&self, seen: Seen<'_>, violation: &Violation) -> Charge {
        let names = seen.config.names();
        let operations = operations(seen.world, names, usize::MAX);
        let of = |place: &usize| names.id(operations.get(*place)?.client);
        let nodes = violation.unorderable.iter().filter_map(of).collect();
        Charge { conviction: violation.clone(), nodes, explained: None }
    }
}
