//! The states of each node over time, and the leaderships among them.
//!
//! A logged state is certain until the node's last line. If the node then falls silent, the state
//! is *presumed* until another node shows a sign against it, and is unknown after that.

use std::collections::BTreeMap;
use std::ops::Range;

use super::Ordered;
use super::leaders::is_leader;
use super::signs::Signs;
use crate::raft::store::Text;
use crate::recording::summary::{Begin, Ending, Lane, Leadership, Period, Span};
use crate::recording::trace::What;

/// The state of a node that has stopped.
const DOWN: &str = "down";

/// Fills in the spans of the lanes, and returns the leaderships in the order of their starts.
pub(super) fn fill(ordered: Ordered<'_>, lanes: &mut [Lane], end_us: u64) -> Vec<Leadership> {
    let signs = Signs::new(ordered, lanes.len(), end_us);
    let mut walk = Walk { signs, lanes, leaders: Vec::new() };
    let mut open: Vec<Option<Open>> = vec![None; walk.lanes.len()];
    let mut last_ranks = vec![0; walk.lanes.len()];
    for (rank, time_us, event) in ordered.iter() {
        let (node, open) = (event.node, &mut open[event.node]);
        let next = |state: &Text, look: &Option<Text>, term, is_earlier| Open {
            span: Span {
                period: Period::new(time_us, time_us),
                state: state.clone(),
                look: look.clone(),
                term,
                is_presumed: false,
            },
            begin: if is_earlier { Begin::Earlier } else { Begin::Elected },
        };
        match &event.what {
            What::State { name, term, look, is_earlier } => {
                walk.enter(node, open, next(name, look, *term, *is_earlier))
            }
            What::Stopped => walk.enter(node, open, next(&DOWN.into(), &None, None, false)),
            What::Started { .. } => walk.fall_silent(node, open.take(), last_ranks[node]..rank),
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
    begin: Begin,
}

struct Walk<'a> {
    signs: Signs<'a>,
    lanes: &'a mut [Lane],
    leaders: Vec<Leadership>,
}

impl Walk<'_> {
    /// Ends the open span where the next one starts, unless the node has only repeated its state.
    fn enter(&mut self, node: usize, open: &mut Option<Open>, next: Open) {
        let (state, term, time_us) = (&next.span.state, next.span.term, next.span.period.from_us);
        if open.as_ref().is_some_and(|it| (&it.span.state, it.span.term) == (state, term)) {
            return;
        }
        let ending = if [DOWN, "paused"].contains(&&**state) {
            Ending::Stopped
        } else {
            Ending::SteppedDown
        };
        let Some(Open { mut span, begin }) = open.replace(next) else { return };
        span.period.to_us = time_us;
        if is_leader(&span.state) {
            let Span { term, period, .. } = span;
            self.leaders.push(Leadership { node, term, period, begin, ending, last_line_us: None });
        }
        self.lanes[node].spans.push(span);
    }

    /// Ends the open span of a node that logs nothing in `silence`. The silence starts at its last
    /// line, and ends at its next start or with the recording.
    fn fall_silent(&mut self, node: usize, open: Option<Open>, silence: Range<usize>) {
        let Some(Open { mut span, begin }) = open else { return };
        if &*span.state == DOWN {
            span.period.to_us = self.signs.time_us(silence.end);
            return self.lanes[node].spans.push(span);
        }
        let (last_us, leads) = (self.signs.time_us(silence.start), is_leader(&span.state));
        let (to_us, ending) = self.signs.end_of(node, silence, span.term.filter(|_| leads));
        if leads {
            let period = Period::new(span.period.from_us, to_us);
            let last_line_us = Some(last_us);
            self.leaders.push(Leadership {
                node,
                term: span.term,
                period,
                begin,
                ending,
                last_line_us,
            });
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
        let mut known = BTreeMap::new();
        for (index, leader) in self.leaders.iter().enumerate() {
            known.entry((leader.node, leader.term)).or_insert(index);
        }
        for (rank, from_us, event) in self.signs.ordered.iter() {
            let What::Follows { leader: node, term, is_earlier } = event.what else { continue };
            let (term, begin) =
                (Some(term), if is_earlier { Begin::Earlier } else { Begin::Reported });
            let period = match known.get(&(node, term)).map(|index| &mut self.leaders[*index]) {
                Some(own) if own.begin == Begin::Earlier && from_us < own.period.from_us => {
                    own.begin = begin;
                    Period::new(from_us, std::mem::replace(&mut own.period.from_us, from_us))
                }
                Some(_) => continue,
                None => {
                    let changes = &self.signs.changes[node];
                    let next = changes.get(changes.partition_point(|change| *change <= rank));
                    let silence = rank..next.copied().unwrap_or(self.signs.ordered.order.len());
                    let (to_us, ending) = self.signs.end_of(node, silence, term);
                    let period = Period::new(from_us, to_us);
                    known.insert((node, term), self.leaders.len());
                    self.leaders.push(Leadership {
                        node,
                        term,
                        period,
                        begin,
                        ending,
                        last_line_us: None,
                    });
                    period
                }
            };
            let state = "leader".into();
            self.lanes[node].spans.push(Span {
                period,
                state,
                look: None,
                term,
                is_presumed: true,
            });
        }
    }
}
