//! Linearizability of the counter, the register and the store's keys.
//!
//! The history is judged whenever an answer reveals an object's state, so a failure has its exact
//! step. To keep that cheap, an object's history is cut at each such answer that overlaps no other
//! request: everything before it has taken effect.

use std::collections::BTreeMap;
use std::rc::Rc;

use lockstep_framework::check::linearizability::{Model, Operation, Verdict, judge_beginning_with};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_raft::store::Text;

use super::{Exchange, Finding};
use crate::node::{Call, Outcome, Request, shortened, unquoted, writes_in};

/// The checker's steps for one answer. A history that needs more is not judged.
const BUDGET: u64 = 50_000;

/// The most other requests that a finding names, besides the writes that they have read.
const MAX_WITNESSES: usize = 2;

/// The sequential object. Its state is a text or a sum, and its answers are JSON.
#[derive(Clone, Debug)]
struct Object;

impl Model for Object {
    type Action = Request;
    type Answer = Text;
    type State = Text;

    fn apply(state: &Text, request: &Request) -> (Text, Text) {
        match request {
            Request::Add(amount) => {
                let total: Text = (state.parse().unwrap_or(0) + amount).to_string().into();
                (total.clone(), total)
            }
            Request::Put(_, value) => (value.clone(), Text::default()),
            Request::Append(_, value) => (format!("{state}{value}").into(), Text::default()),
            _ if state.is_empty() => (state.clone(), "null".into()),
            _ => (state.clone(), format!("\"{state}\"").into()),
        }
    }
}

#[derive(Clone, Debug)]
struct Record {
    client: NodeId,
    id: u64,
    is_abandoned: bool,
    operation: Operation<Object>,
}

impl Record {
    const fn is_open(&self) -> bool {
        !self.is_abandoned && self.operation.returned.is_none()
    }

    fn exchange(&self) -> Exchange {
        Exchange {
            client: self.client,
            request: self.operation.action.to_string().into(),
            answer: self.operation.answer.as_deref().map(|answer| shortened(answer, 80)),
            asked_us: self.operation.called,
            answered_us: self.operation.returned,
        }
    }
}

/// The history of one object since its last cut.
#[derive(Clone, Debug, Default)]
struct Window {
    initial: Text,
    records: Vec<Record>,
}

impl Window {
    /// Tells whether a read has returned the value of a write.
    fn is_read(&self, write: &Record) -> bool {
        let answers = self.records.iter().filter_map(|it| it.operation.answer.as_deref());
        let mut values = answers.map(|answer| answer.trim_matches('"'));
        write.operation.action.written().is_some_and(|value| values.any(|it| *it == **value))
    }

    /// Judges the history, whose newest answer is that of the record at `index`. A finding also
    /// names the `writes` whose values were read.
    fn judge(&self, index: usize, writes: &SharedMap<Text, Exchange>) -> Option<Finding> {
        // An abandoned write that nobody has read can be ordered last, so it does not matter.
        let matters = |(_, it): &(usize, &Record)| !it.is_abandoned || self.is_read(it);
        let (indexes, operations): (Vec<_>, Vec<_>) = (self.records.iter().enumerate())
            .filter(matters)
            .map(|(index, record)| (index, record.operation.clone()))
            .unzip();
        let verdict = judge_beginning_with(&self.initial, &operations, BUDGET);
        let Verdict::NotLinearizable(violation) = verdict else { return None };
        let wrong = &self.records[index];
        if let Some(write) = repeated_write(wrong.operation.answer.as_deref().unwrap_or_default()) {
            return Some(Finding::AppliedTwice { read: wrong.exchange(), write: write.into() });
        }
        let unorderable = violation.unorderable.iter().map(|place| indexes[*place]);
        let mut others: Vec<_> = unorderable.filter(|other| *other != index).collect();
        if others.is_empty() {
            let returned = |other: &usize| self.records[*other].operation.returned;
            let earlier =
                (0..self.records.len()).filter(|it| *it != index && returned(it).is_some());
            others.extend(earlier.max_by_key(returned));
        }
        let others = others.iter().rev().take(MAX_WITNESSES).map(|other| &self.records[*other]);
        let answers = others.clone().chain([wrong]).filter_map(|it| it.operation.answer.as_deref());
        let values = answers.map(|it| writes_in(it).last().unwrap_or(it.trim_matches('"')));
        let read = values.filter_map(|value| writes.get(&value.into())).cloned();
        let mut others: Vec<_> = others.map(Record::exchange).chain(read).collect();
        others.sort_by_key(|other| (other.asked_us, other.client));
        others.dedup();
        Some(Finding::NotLinearizable { wrong: wrong.exchange(), others })
    }

    /// Cuts the history before the record at `index`, if that overlaps no other request.
    fn cut(&mut self, index: usize) {
        let anchor = self.records[index].clone();
        let Operation { action, called, answer: Some(answer), .. } = &anchor.operation else {
            return;
        };
        let overlaps = |(other, record): (usize, &Record)| {
            let ends_late = record.operation.returned.is_some_and(|returned| returned >= *called);
            other != index && (record.is_open() || ends_late)
        };
        if self.records.iter().enumerate().any(overlaps) {
            return;
        }
        self.initial = match action {
            Request::Add(amount) => {
                answer.parse().unwrap_or(0_u64).saturating_sub(*amount).to_string().into()
            }
            _ if **answer == *"null" => Text::default(),
            _ => unquoted(answer).into(),
        };
        // An abandoned write that nobody has read may still take effect.
        let pending = self.records.iter().filter(|it| it.is_abandoned && !self.is_read(it));
        self.records = pending.cloned().chain([anchor]).collect();
    }
}

/// Finds a write that stands twice in a value.
fn repeated_write(value: &str) -> Option<&str> {
    let mut seen = std::collections::BTreeSet::new();
    writes_in(value).find(|write| !seen.insert(*write))
}

#[derive(Clone, Debug, Default)]
pub(super) struct History {
    windows: BTreeMap<Option<Text>, Rc<Window>>,
    /// Every write, by its value.
    writes: SharedMap<Text, Exchange>,
    /// The sum of all amounts that the clients have asked to add.
    sum: u64,
    has_failed: bool,
}

impl History {
    /// Records that a request has begun or ended.
    pub(super) fn observe(&mut self, client: NodeId, call: &Call, now_us: u64) -> Option<Finding> {
        if self.has_failed {
            return None;
        }
        let key = match &call.request {
            Request::Get(key) | Request::Put(key, _) | Request::Append(key, _) => key.clone(),
            _ => None,
        };
        let window = Rc::make_mut(self.windows.entry(key).or_default());
        let index = window.records.iter().rposition(|it| (it.client, it.id) == (client, call.id));
        match (&call.outcome, index) {
            (Outcome::Answered(_, answer), Some(index)) => {
                let operation = &mut window.records[index].operation;
                (operation.returned, operation.answer) = (Some(now_us), answer.clone());
                let wrong = window.records[index].exchange();
                let Some(answer) = answer else {
                    self.writes.insert(call.request.written()?.clone(), wrong);
                    return None;
                };
                let is_add = matches!(call.request, Request::Add(_));
                let finding = if answer.parse().is_ok_and(|total: u64| is_add && total > self.sum) {
                    Some(Finding::TotalTooHigh { wrong, sum: self.sum })
                } else {
                    window.judge(index, &self.writes)
                };
                self.has_failed = finding.is_some();
                window.cut(index);
                return finding;
            }
            (Outcome::Abandoned, Some(index)) if call.request.written().is_some() => {
                window.records[index].is_abandoned = true;
            }
            (Outcome::Abandoned, Some(index)) => _ = window.records.remove(index),
            _ => {
                // Each request is its own client, because an abandoned one stays open.
                let (name, action) = (format!("{}.{}", client.0, call.id), call.request.clone());
                let (called, returned, answer) = (now_us, None, None);
                let operation = Operation { client: name.into(), action, called, returned, answer };
                let record = Record { client, id: call.id, is_abandoned: false, operation };
                if let Request::Add(amount) = call.request {
                    self.sum += amount;
                } else if let Some(value) = call.request.written() {
                    self.writes.insert(value.clone(), record.exchange());
                }
                window.records.push(record);
            }
        }
        None
    }
}
