//! Checks the calls of a trace against their model, and puts their requests into words.

use std::collections::BTreeSet;

use lockstep_histories::coherence::{self, Memory};
use lockstep_histories::linearizability::format::{Failed, Times, Told, json};
use lockstep_histories::linearizability::model::{BagAction, Line, by_element};
use lockstep_histories::linearizability::origin::{Lookalike, Written, lookalike, unwritten};
use lockstep_histories::linearizability::{
    self as checker, Keyed, Kv, Mutex, Queue, Register, default_budget, judge_beginning_with,
};
use lockstep_histories::store::Text;
use lockstep_histories::total_queue;
use serde::de::DeserializeOwned;

use super::why::{self, Contradiction, Why};
use super::{Call, Model, Operation, Outcome};
use crate::summary::{Failure, Finding, Period, Verdict};
use crate::time::Scale;
use crate::trace::{Trace, shortened};

/// The steps of the search for a first-in, first-out `queue`. Each order of its elements is a state
/// of its own, so the default budget could take a gigabyte. Other models have the default budget
/// of `lockstep check`.
/// Table: `limits/logs`.
const QUEUE_BUDGET: u64 = 200_000;
/// The most operations that a finding lists.
const MAX_LISTED: usize = 50;

/// Checks the calls. `operations` has an entry for each call: this fills in its request and answer,
/// and marks the causes of a contradiction.
pub(crate) fn check(trace: &Trace, operations: &mut [Operation]) -> Verdict {
    if trace.calls.is_empty() {
        return Verdict::NoEvidence;
    }
    let Some(model) = trace.model else { return Verdict::Unfit(None) };
    let has_values = matches!(model, Model::Register | Model::Kv);
    let may_begin_late = has_values && trace.scale == Scale::Dates && trace.initial.is_none();
    let mut history = History { calls: &trace.calls, operations, may_begin_late };
    match history.check(model, trace.initial.as_deref()) {
        Ok(Verdict::Holds) if trace.calls.iter().all(|call| call.outcome != Outcome::Ok) => {
            Verdict::NothingSucceeded
        }
        Ok(verdict) => verdict,
        Err(problem) => Verdict::Unfit(Some(problem)),
    }
}

struct History<'a> {
    calls: &'a [Call],
    operations: &'a mut [Operation],
    /// Whether the calls are from a log with dates, and nobody has stated the values at its start.
    may_begin_late: bool,
}

/// The operations of one model, each with the index of its call.
struct Typed<M: checker::Model> {
    told: Told<M>,
    calls: Vec<usize>,
    failed_calls: Vec<usize>,
}

impl History<'_> {
    fn check(&mut self, model: Model, initial: Option<&str>) -> Result<Verdict, String> {
        let budget = default_budget(self.calls.len());
        let bag = |operation, key| by_element(keyed::<Queue>(operation, key)?);
        Ok(match model {
            Model::Register => {
                let typed = self.typed(keyed::<Register>)?;
                self.linearizable(&typed, &initial.and_then(json::value), budget)
            }
            Model::Kv => {
                let typed = self.typed::<Kv, _>(|operation, _| Some(operation))?;
                self.linearizable(&typed, &initial.map(Text::from), budget)
            }
            Model::Mutex => {
                let typed = self.typed(keyed::<Mutex>)?;
                self.linearizable(&typed, &false, budget)
            }
            Model::Queue => {
                let typed = self.typed(keyed::<Queue>)?;
                let budget = QUEUE_BUDGET.max(10 * self.calls.len() as u64);
                self.linearizable(&typed, &Line::default(), budget)
            }
            Model::Bag => {
                let typed = self.typed(bag)?;
                self.linearizable(&typed, &0, budget)
            }
            Model::TotalQueue => {
                let (queue, bag) = (self.typed(keyed::<Queue>)?, self.typed(bag)?);
                self.complete(queue.told, &bag)?
            }
            Model::Coherence => {
                let typed = self.typed::<Memory, _>(|operation, _| Some(operation))?;
                self.coherent(&typed, budget)
            }
        })
    }

    /// Parses the calls as operations of `M`, words them, and converts them with their key.
    fn typed<M: checker::Model, N: checker::Model>(
        &mut self,
        convert: impl Fn(checker::Operation<M>, Option<Text>) -> Option<checker::Operation<N>>,
    ) -> Result<Typed<N>, String>
    where
        M::Action: DeserializeOwned,
        M::Answer: DeserializeOwned,
    {
        let told = Told::new(Vec::new(), Vec::new(), Times::Microseconds);
        let mut typed = Typed { told, calls: Vec::new(), failed_calls: Vec::new() };
        for (index, (call, drawn)) in self.calls.iter().zip(&mut *self.operations).enumerate() {
            let action: M::Action = parse(&call.operation)?;
            let answer: Option<M::Answer> = call.answer.as_deref().map(parse).transpose()?;
            let key = call.key.as_ref().map_or_else(String::new, |key| format!(" (key {key})"));
            drawn.request = shortened(&format!("{action}{key}"));
            drawn.answer = answer.as_ref().map(|answer| shortened(&answer.to_string()));
            let returned = call.completed_us.filter(|_| call.outcome != Outcome::Unknown);
            let (client, called) = (call.client.clone(), call.invoked_us);
            let operation = checker::Operation { client, action, called, returned, answer };
            let Some(operation) = convert(operation, call.key.clone()) else { continue };
            if call.outcome == Outcome::Failed {
                typed.told.failed.push(Failed { operation, timed_out: false });
                typed.failed_calls.push(index);
            } else {
                typed.told.history.push(operation);
                typed.calls.push(index);
            }
        }
        Ok(typed)
    }

    fn linearizable<M: Written>(
        &mut self,
        Typed { told, calls, failed_calls }: &Typed<M>,
        initial: &M::State,
        budget: u64,
    ) -> Verdict {
        let history = &told.history;
        let found = match judge_beginning_with(initial, history, budget) {
            checker::Verdict::Linearizable => return Verdict::Holds,
            checker::Verdict::Undecided => return Verdict::Undecided,
            checker::Verdict::NotLinearizable(found) => found,
        };
        let core =
            if found.unorderable.is_empty() { &found.operations } else { &found.unorderable };
        let mut causes: Vec<usize> = core.iter().map(|index| calls[*index]).collect();
        if let Some(unwritten) = unwritten(history, &told.failed, initial, &found).first() {
            let saw_it = |index: &&usize| {
                let seen = &history[**index];
                M::found(&seen.action, seen.answer.as_ref()) == Some(&unwritten.value)
            };
            let seen = *core.iter().find(saw_it).expect("one of them has seen the value");
            let last = calls[seen];
            // Until its key is written, an operation sees a value from before the log.
            let has_replaced = |(operation, call): (&checker::Operation<M>, &usize)| {
                self.calls[*call].key == self.calls[last].key
                    && operation.returned.is_some_and(|it| it <= history[seen].called)
                    && M::written(&operation.action, operation.answer.as_ref()).is_some()
            };
            if self.may_begin_late && !history.iter().zip(calls).any(has_replaced) {
                return Verdict::BeginsLate;
            }
            causes.extend(unwritten.failed.iter().map(|index| failed_calls[*index]));
            return match unwritten.failed.first() {
                Some(write) => {
                    self.fail(Contradiction::WrittenByFailure, [last, failed_calls[*write]], causes)
                }
                None => match lookalike(history, &found, &unwritten.value) {
                    Some(Lookalike { write, is_text: true }) => {
                        self.fail(Contradiction::ReadAsNumber, [last, calls[write]], causes)
                    }
                    Some(Lookalike { write, is_text: false }) => {
                        self.fail(Contradiction::ReadAsText, [last, calls[write]], causes)
                    }
                    None => self.fail(Contradiction::NeverWritten, [last; 2], causes),
                },
            };
        }
        let last = core.iter().max_by_key(|index| history[**index].returned);
        let last = *last.expect("a violation has operations");
        // The checker's window can start after the write that makes a read stale.
        let of_key =
            (0..history.len()).filter(|it| M::key(&history[*it].action) == found.key.as_ref());
        let stale = why::overwriter(history, core, last);
        let alone =
            (core.len() == 1).then(|| why::overwriter(history, &Vec::from_iter(of_key), last));
        let stale = stale.or(alone.flatten());
        let simple = stale.map(|earlier| (Contradiction::StaleRead, calls[earlier]));
        let simple = simple.or_else(|| why::of_mutex_or_queue(self.calls, calls[last]));
        let (kind, earlier) = simple.unwrap_or((Contradiction::NoOrder, calls[last]));
        self.fail(kind, [calls[last], earlier], causes)
    }

    fn coherent(&mut self, typed: &Typed<Memory>, budget: u64) -> Verdict {
        let found = match coherence::judge(&typed.told.history, budget) {
            coherence::Verdict::Coherent => return Verdict::Holds,
            coherence::Verdict::Undecided => return Verdict::Undecided,
            coherence::Verdict::NotCoherent(found) => found,
        };
        let cycle: Vec<usize> =
            found.cycle.iter().map(|link| typed.calls[link.operation]).collect();
        let last = *cycle.iter().max().expect("a violation has operations");
        let causes = cycle.into_iter().chain(found.sources.iter().map(|index| typed.calls[*index]));
        let is_unwritten = found.shape == coherence::Shape::ThinAir;
        let kind =
            if is_unwritten { Contradiction::NeverWritten } else { Contradiction::Incoherent };
        self.fail(kind, [last; 2], causes.collect())
    }

    fn complete(
        &mut self,
        mut told: Told<Keyed<Queue>>,
        by_element: &Typed<Keyed<checker::Bag>>,
    ) -> Result<Verdict, String> {
        told.endless_drain = self.calls.iter().position(|call| call.is_endless_drain);
        let report = total_queue::judge(told).map_err(|problem| problem.what)?;
        let is_lost = !report.lost.is_empty();
        let elements: BTreeSet<&Text> =
            if is_lost { &report.lost } else { &report.unexpected }.iter().collect();
        let is_cause = |(operation, _): &(&checker::Operation<Keyed<checker::Bag>>, _)| {
            operation.action.key.as_ref().is_some_and(|element| elements.contains(element))
                && matches!(operation.action.action, BagAction::Enqueue(_)) == is_lost
        };
        let causes = by_element.told.history.iter().zip(&by_element.calls).filter(is_cause);
        let causes: Vec<usize> = causes.map(|(_, call)| *call).collect();
        let Some(&first) = causes.first() else { return Ok(Verdict::Holds) };
        let lost = Contradiction::Lost(report.lost.len());
        Ok(self.fail(if is_lost { lost } else { Contradiction::NeverWritten }, [first; 2], causes))
    }

    /// Marks the causes, and builds the verdict. All operations are named by their calls.
    fn fail(&mut self, kind: Contradiction, named: [usize; 2], mut causes: Vec<usize>) -> Verdict {
        causes.iter().chain(&named).for_each(|index| self.operations[*index].is_cause = true);
        causes.truncate(MAX_LISTED - named.len());
        causes.extend(named);
        causes.sort_unstable_by_key(|index| (self.calls[*index].invoked_us, *index));
        causes.dedup();
        let listed = |call| causes.iter().position(|index| *index == call).expect("it was added");
        let [last, earlier] = named.map(listed);
        let operations: Vec<Operation> =
            causes.iter().map(|it| self.operations[*it].clone()).collect();
        let period = Period::new(operations[0].period.from_us, operations[last].period.to_us);
        let finding = Finding::History { why: Why { kind, last, earlier }, operations };
        Verdict::Fails(Failure { period, finding })
    }
}

fn keyed<M: checker::Model>(
    operation: checker::Operation<M>,
    key: Option<Text>,
) -> Option<checker::Operation<Keyed<M>>> {
    Some(operation.with_key(key))
}

fn parse<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    serde_json::from_str(text).map_err(|_| format!("the model has no {}", shortened(text)))
}
