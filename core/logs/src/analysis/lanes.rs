//! The states of each node over time, and the leaderships among them.
//!
//! A logged state is certain until the node's last line. If the node then falls silent, the state
//! is *presumed* until another node shows a sign against it, and is unknown after that. A state
//! from before the log begins is *inferred*.

use std::collections::BTreeMap;
use std::ops::Range;

use lockstep_histories::store::Text;

use super::Ordered;
use super::epochs::{Epochs, Term};
use super::leaders::is_leader;
use super::signs::Signs;
use crate::summary::{Begin, Ending, Lane, Leadership, Period, Span};
use crate::trace::EventKind;

/// The state of a node that has stopped.
const DOWN: &str = "down";

/// Fills in the spans of the lanes, and returns the leaderships in the order of their starts.
pub(super) fn fill(
    ordered: Ordered<'_>,
    epochs: &Epochs,
    lanes: &mut [Lane],
    end_us: u64,
) -> Vec<Leadership> {
    let signs = Signs::new(ordered, epochs, lanes.len(), end_us);
    let mut walk = Walk { signs, lanes, leaders: Vec::new(), known: BTreeMap::new() };
    let mut open: Vec<Option<Open>> = vec![None; walk.lanes.len()];
    let mut last_ranks = vec![0; walk.lanes.len()];
    for (rank, time_us, event) in ordered.iter() {
        let (node, open) = (event.node, &mut open[event.node]);
        let next = |state: &Text, look: &Option<Text>, term: Option<u64>, is_earlier| Open {
            span: Span {
                period: Period::new(time_us, time_us),
                state: state.clone(),
                look: look.clone(),
                term,
                is_presumed: is_earlier,
                is_inferred: is_earlier,
            },
            term: term.map(|term| epochs.term(rank, term)),
            begin: if is_earlier { Begin::Earlier } else { Begin::Elected },
        };
        match &event.what {
            EventKind::State { name, term, look, is_earlier } => {
                walk.enter(node, open, next(name, look, *term, *is_earlier))
            }
            EventKind::Stopped => walk.enter(node, open, next(&DOWN.into(), &None, None, false)),
            EventKind::Started { .. } => {
                walk.fall_silent(node, open.take(), last_ranks[node]..rank)
            }
            _ => {}
        }
        last_ranks[node] = rank;
    }
    for (node, open) in open.into_iter().enumerate() {
        walk.fall_silent(node, open, last_ranks[node]..ordered.order.len());
    }
    walk.add_reported_leaders();
    walk.lanes.iter_mut().for_each(|lane| lane.spans.sort_by_key(|span| span.period.from_us));
    walk.leaders.sort_by_key(|leader| (leader.period.from_us, leader.term));
    walk.leaders
}

/// A span whose end is not known yet.
#[derive(Clone)]
struct Open {
    span: Span,
    term: Option<Term>,
    begin: Begin,
}

struct Walk<'a> {
    signs: Signs<'a>,
    lanes: &'a mut [Lane],
    leaders: Vec<Leadership>,
    /// The index of the first leadership of each node and term.
    known: BTreeMap<(usize, Option<Term>), usize>,
}

impl Walk<'_> {
    fn add(&mut self, term: Option<Term>, leader: Leadership) {
        self.known.entry((leader.node, term)).or_insert(self.leaders.len());
        self.leaders.push(leader);
    }

    /// Ends the open span where the next one starts, unless the node has only repeated its state.
    fn enter(&mut self, node: usize, open: &mut Option<Open>, next: Open) {
        let (state, term, time_us) = (&next.span.state, next.term, next.span.period.from_us);
        if open.as_ref().is_some_and(|it| (&it.span.state, it.term) == (state, term)) {
            return;
        }
        let ending = if [DOWN, "paused"].contains(&&**state) {
            Ending::Stopped
        } else {
            Ending::SteppedDown
        };
        let Some(Open { mut span, term: led, begin }) = open.replace(next) else { return };
        span.period.to_us = time_us;
        if is_leader(&span.state) {
            let Span { term, period, .. } = span;
            self.add(led, Leadership { node, term, period, begin, ending, last_line_us: None });
        }
        self.lanes[node].spans.push(span);
    }

    /// Ends the open span of a node that logs nothing in `silence`. The silence starts at its last
    /// line, and ends at its next start or with the recording.
    fn fall_silent(&mut self, node: usize, open: Option<Open>, silence: Range<usize>) {
        let Some(Open { mut span, term: led, begin }) = open else { return };
        if &*span.state == DOWN {
            span.period.to_us = self.signs.time_us(silence.end);
            return self.lanes[node].spans.push(span);
        }
        let (last_us, leads) = (self.signs.time_us(silence.start), is_leader(&span.state));
        let (to_us, ending) = self.signs.end_of(node, silence, led.filter(|_| leads));
        if leads {
            let period = Period::new(span.period.from_us, to_us);
            let (term, last_line_us) = (span.term, Some(last_us));
            self.add(led, Leadership { node, term, period, begin, ending, last_line_us });
        }
        let presumed =
            Span { period: Period::new(last_us, to_us), is_presumed: true, ..span.clone() };
        span.period.to_us = last_us;
        self.lanes[node]
            .spans
            .extend([span].into_iter().chain((last_us < to_us).then_some(presumed)));
    }

    /// Adds the leaders that only other nodes tell of, and the time before a leader's own log.
    fn add_reported_leaders(&mut self) {
        for (rank, from_us, event) in self.signs.ordered.iter() {
            let (node, term, is_inferred) = match event.what {
                EventKind::Follows { leader, term, is_earlier } => (leader, Some(term), is_earlier),
                EventKind::Followed { leader } => (leader, None, true),
                _ => continue,
            };
            let led = term.map(|term| self.signs.epochs.term(rank, term));
            let begin = if is_inferred { Begin::Earlier } else { Begin::Reported };
            let period = match self.known.get(&(node, led)).map(|it| &mut self.leaders[*it]) {
                Some(own) if own.begin == Begin::Earlier && from_us < own.period.from_us => {
                    own.begin = begin;
                    Period::new(from_us, std::mem::replace(&mut own.period.from_us, from_us))
                }
                Some(_) => continue,
                None => {
                    let changes = &self.signs.changes[node];
                    let next = changes.get(changes.partition_point(|change| *change <= rank));
                    let silence = rank..next.copied().unwrap_or(self.signs.ordered.order.len());
                    let (to_us, ending) = self.signs.end_of(node, silence, led);
                    let (period, last_line_us) = (Period::new(from_us, to_us), None);
                    self.add(led, Leadership { node, term, period, begin, ending, last_line_us });
                    period
                }
            };
            let (state, look) = ("leader".into(), None);
            let span = Span { period, state, look, term, is_presumed: true, is_inferred };
            self.lanes[node].spans.push(span);
        }
    }
}
