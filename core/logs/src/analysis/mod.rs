//! The analysis of a trace: from logged times to an order, lanes, leaders and verdicts.

mod changes;
mod checks;
mod clients;
mod clocks;
mod epochs;
mod lanes;
mod leaders;
mod messages;
mod order;
mod signs;

use lockstep_kernel::time::SECOND_US;

use self::epochs::Epochs;
use super::MAX_LANES;
use super::history::{self, Operation};
use super::problem::{Cause, Problem};
use super::summary::{Check, Lane, Message, Period, Quote, Remark, Report, Summary};
use super::time::{DATES_US, MAX_TIME_US};
use super::trace::{Event, EventKind, Trace, shortened};

/// An event whose time is less precise than this is reported as being in whole seconds.
const COARSE_US: u32 = 100_000;

/// A trace with all that follows from it.
#[derive(Clone, Debug)]
pub struct Recording {
    /// The trace, with the times as they were logged.
    pub trace: Trace,
    /// The lanes, leaders and verdicts.
    pub summary: Summary,
    /// The messages.
    pub messages: Vec<Message>,
    /// The operations, one for each call of the trace.
    pub operations: Vec<Operation>,
    /// The events in an order in which each follows its causes.
    pub(super) order: Vec<Timed>,
}

/// An event of the trace, by its index, with its time on the common axis.
#[derive(Clone, Copy, Debug)]
pub(super) struct Timed {
    pub index: usize,
    pub time_us: u64,
}

/// The events in the recording's order. An event's *rank* is its place in that order.
#[derive(Clone, Copy)]
struct Ordered<'a> {
    events: &'a [Event],
    order: &'a [Timed],
}

impl<'a> Ordered<'a> {
    /// Iterates over the events, each with its rank and its time on the common axis.
    fn iter(self) -> impl Iterator<Item = (usize, u64, &'a Event)> {
        (0..self.order.len()).map(move |rank| (rank, self.time_us(rank), self.event(rank)))
    }

    fn event(self, rank: usize) -> &'a Event {
        &self.events[self.order[rank].index]
    }

    fn time_us(self, rank: usize) -> u64 {
        self.order[rank].time_us
    }

    /// Cites the line of an event. A trace's line may have no words of its own.
    fn quote(self, rank: usize, lanes: &[Lane]) -> Quote {
        let (event, name) = (self.event(rank), |node: usize| &lanes[node].name);
        if !event.text.is_empty() {
            return Quote { place: event.place, text: event.text.clone() };
        }
        let term = |term: Option<u64>| term.map(|it| format!(", term {it}")).unwrap_or_default();
        let details = match &event.what {
            EventKind::State { name, term: own, .. } => format!(" {name}{}", term(*own)),
            EventKind::Follows { leader, term, .. } => format!(" {}, term {term}", name(*leader)),
            EventKind::Sent { to: Some(to), kind, term: own, .. } => {
                format!(" {kind} to {}{}", name(*to), term(*own))
            }
            _ => String::new(),
        };
        let text = format!("{} {}{details}", name(event.node), event.what.name());
        Quote { place: event.place, text: shortened(&text) }
    }
}

impl Recording {
    /// Analyses a trace.
    ///
    /// # Errors
    /// The trace has too many nodes and clients.
    pub fn new(trace: Trace) -> Result<Self, Problem> {
        let mut lanes: Vec<Lane> =
            trace.nodes.iter().map(|name| Lane { name: name.clone(), ..Lane::default() }).collect();
        trace.events.iter().for_each(|event| lanes[event.node].has_log = true);
        let pairs = messages::pairs(&trace.events);
        let order = order::of(&trace.events, &pairs, &mut lanes);
        let ordered = Ordered { events: &trace.events, order: &order };
        let clients = clients::assign_lanes(&trace.calls, &mut lanes);
        if lanes.len() > MAX_LANES {
            return Err(Cause::TooManyLanes.into());
        }
        let extent = extent(&trace, &order);
        let mut operations = clients::operations(&trace.calls, &clients, &lanes, extent.to_us);
        let epochs = Epochs::new(ordered, lanes.len());
        let leaders = lanes::fill(ordered, &epochs, &mut lanes, extent.to_us);
        let messages = messages::all(ordered, &pairs);
        let (mut checks, evidence) = checks::of_events(ordered, &epochs, &messages, &lanes);
        let verdict = history::check::check(&trace, &mut operations);
        checks.push(Report { check: Check::History, verdict });
        let (gaps, has_holes) = leaders::gaps(ordered, &leaders, extent.to_us);
        let mut remarks = remarks(&trace, &lanes, &order, &epochs);
        remarks.extend(has_holes.then_some(Remark::MissingTerms));
        let summary = Summary {
            scale: trace.scale,
            extent,
            gaps,
            changes: changes::all(ordered, &leaders, &lanes),
            leaders,
            checks,
            evidence,
            model: trace.model,
            initial: trace.initial.clone(),
            remarks,
            lanes,
            sources: trace.sources.clone(),
        };
        Ok(Self { trace, summary, messages, operations, order })
    }
}

/// Returns the times of all calls and returns. Programs write a huge number for "never".
fn call_times_us(trace: &Trace) -> impl Iterator<Item = u64> {
    let times_us = trace.calls.iter().flat_map(|call| [Some(call.invoked_us), call.completed_us]);
    times_us.flatten().filter(|time_us| *time_us <= MAX_TIME_US)
}

fn period_of(times_us: impl Iterator<Item = u64>) -> Option<Period> {
    let periods = times_us.map(|time_us| Period::new(time_us, time_us));
    periods.reduce(|all, one| Period::new(all.from_us.min(one.from_us), all.to_us.max(one.to_us)))
}

fn extent(trace: &Trace, order: &[Timed]) -> Period {
    let events = order.iter().map(|timed| timed.time_us);
    let faults = trace.faults.iter().map(|fault| fault.time_us);
    period_of(events.chain(faults).chain(call_times_us(trace))).unwrap_or_default()
}

fn remarks(trace: &Trace, lanes: &[Lane], order: &[Timed], epochs: &Epochs) -> Vec<Remark> {
    let mut remarks = Vec::new();
    if let Some(names) = &trace.apart {
        let [one, other] = names.each_ref().map(|it| trace.nodes.iter().position(|own| own == it));
        remarks.extend(one.zip(other).map(|nodes| Remark::Apart(nodes.into())));
    }
    remarks
        .extend(epochs.rewinds.first().map(|it| Remark::Rewound(it.node, order[it.rank].time_us)));
    remarks.extend(trace.summer_end_us.map(Remark::SummerEnd));
    for (index, source) in trace.sources.iter().enumerate() {
        remarks.extend(source.skipped.is_some().then_some(Remark::Skipped(index)));
        let cut = if source.may_be_whole { Remark::Unfinished } else { Remark::CutOff };
        remarks.extend(source.cut_off.map(|_| cut(index)));
        remarks.extend(source.has_trailer.then_some(Remark::Trailer(index)));
    }
    for (index, lane) in lanes.iter().enumerate() {
        remarks.extend((!lane.has_log).then_some(Remark::NoLog(index)));
        remarks.extend((lane.shift_us != 0).then_some(Remark::Shifted(index)));
        remarks.extend((lane.delay_us != 0).then_some(Remark::Delayed(index)));
    }
    let (events, calls) =
        (period_of(order.iter().map(|it| it.time_us)), period_of(call_times_us(trace)));
    let is_apart = events.zip(calls).is_some_and(|(events, calls)| !events.touches(calls));
    remarks.extend(is_apart.then_some(Remark::NoOverlap));
    let first_us = events.map_or(0, |events| events.from_us);
    let as_dates_us =
        [first_us / 1_000, first_us.saturating_mul(1_000), first_us.saturating_mul(SECOND_US)];
    let has_other_unit = as_dates_us.iter().any(|time_us| DATES_US.contains(time_us));
    remarks.extend(has_other_unit.then_some(Remark::OtherUnit));
    remarks.extend(trace.lacks.map(Remark::Lacks));
    let is_coarse = trace.events.iter().any(|event| event.resolution_us > COARSE_US);
    remarks.extend(is_coarse.then_some(Remark::WholeSeconds));
    remarks
}
