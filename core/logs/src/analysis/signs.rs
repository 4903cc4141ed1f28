//! The signs in other nodes' logs that a silent node is no longer in its last state.
//!
//! Another node loses its connection to it, gives up on it or, for a leader, enters a later term.
//! From then on the state is unknown.

use std::collections::BTreeMap;
use std::ops::Range;

use lockstep_kernel::time::SECOND_US;

use super::Ordered;
use super::epochs::{Epochs, Term};
use super::leaders::is_leader;
use crate::summary::Ending;
use crate::trace::EventKind;

/// A follower gives up on a dead leader within this time: ten of etcd's default election timeouts.
const PATIENCE_US: u64 = 10 * SECOND_US;

/// The events that tell about a node that is silent itself.
pub(super) struct Signs<'a> {
    pub ordered: Ordered<'a>,
    pub epochs: &'a Epochs,
    end_us: u64,
    /// For each node, the ranks of the other nodes' events about it.
    mentions: Vec<Vec<usize>>,
    /// For each node, the ranks of its starts and changes of state.
    pub changes: Vec<Vec<usize>>,
    /// Each term that was higher than all before it, with the rank at which a node entered it.
    terms: Vec<(Term, usize)>,
    followed: BTreeMap<(usize, Term), Followed>,
}

impl<'a> Signs<'a> {
    pub(super) fn new(ordered: Ordered<'a>, epochs: &'a Epochs, nodes: usize, end_us: u64) -> Self {
        let lists = vec![Vec::new(); nodes];
        let mut signs = Self {
            ordered,
            epochs,
            end_us,
            mentions: lists.clone(),
            changes: lists,
            terms: Vec::new(),
            followed: followed(ordered, epochs, nodes),
        };
        for (rank, _, event) in ordered.iter() {
            match event.what {
                EventKind::Follows { leader: node, is_earlier: false, .. }
                | EventKind::LostLeader { leader: node }
                | EventKind::Connection { peer: node, .. } => {
                    signs.mentions[node].push(rank);
                }
                EventKind::State { .. } | EventKind::Started { .. } => {
                    signs.changes[event.node].push(rank)
                }
                _ => {}
            }
            if let EventKind::Follows { term, .. } | EventKind::State { term: Some(term), .. } =
                event.what
                && let term = epochs.term(rank, term)
                && signs.terms.last().is_none_or(|(highest, _)| term > *highest)
            {
                signs.terms.push((term, rank));
            }
        }
        signs
    }

    /// Returns the time of a rank. The rank after the last stands for the recording's end.
    pub(super) fn time_us(&self, rank: usize) -> u64 {
        self.ordered.order.get(rank).map_or(self.end_us, |timed| timed.time_us)
    }

    /// Finds until when a silent node's state may be presumed. `led` is its term, if it leads.
    pub(super) fn end_of(
        &self,
        node: usize,
        silence: Range<usize>,
        led: Option<Term>,
    ) -> (u64, Ending) {
        let next =
            self.ordered.order.get(silence.end).map(|_| &self.ordered.event(silence.end).what);
        let restarts = matches!(next, Some(EventKind::Started { .. }));
        let later_term =
            led.and_then(|led| self.terms.get(self.terms.partition_point(|it| it.0 <= led)));
        let outdated =
            later_term.map(|(_, rank)| silence.start.max(*rank)).filter(|it| *it < silence.end);
        let until = outdated.unwrap_or(silence.end);
        let mentions = &self.mentions[node];
        let mentions = mentions[mentions.partition_point(|rank| *rank <= silence.start)..].iter();
        let mut first_sign = None;
        for &rank in mentions.take_while(|rank| **rank < until) {
            match self.ordered.event(rank).what {
                EventKind::Connection { is_open: false, .. } | EventKind::LostLeader { .. } => {
                    first_sign = first_sign.or(Some(rank))
                }
                // The node lives after all. If its log goes on, it would have said so itself.
                _ if !restarts => first_sign = None,
                _ => {}
            }
        }
        // A follower that goes on long after the sign shows that the sign's writer was cut off.
        let is_long_after = |last: &&Followed| {
            let sign_us = self.time_us(first_sign.or(outdated).unwrap_or(silence.end));
            last.rank < silence.end && self.time_us(last.rank) > sign_us + PATIENCE_US
        };
        let witness = led.and_then(|term| self.followed.get(&(node, term))).filter(is_long_after);
        let (first_sign, outdated) = match witness {
            Some(last) => (last.is_end.then_some(last.rank), None),
            None => (first_sign, outdated),
        };
        // The recording may end with the leader's own line, in a term that others have left.
        let has_sign = first_sign.is_some() || outdated.is_some_and(|rank| rank > silence.start);
        // The leader's own log begins only later, so no line shows how it has left its role.
        let begins_later = matches!(next, Some(EventKind::State { is_earlier: true, .. }));
        match first_sign.or(outdated).map(|rank| self.time_us(rank)) {
            Some(time_us) if time_us < self.end_us || has_sign => (time_us, Ending::Silent),
            _ if restarts => (self.time_us(silence.end), Ending::Restarted),
            _ if begins_later => (self.time_us(silence.end), Ending::NotLogged),
            _ if next.is_some() => (self.time_us(silence.end), Ending::SteppedDown),
            _ => (self.end_us, Ending::NotLogged),
        }
    }
}

/// The last line that any node has written as a follower of one leader.
#[derive(Clone, Copy)]
struct Followed {
    rank: usize,
    /// Whether the leadership ends there: the follower gives up in that line, or a later term has
    /// a leader.
    is_end: bool,
}

/// Finds how long each leader was followed, by leader and term. Lines after the election of a later
/// leader do not count: their writer was paused or cut off.
fn followed(
    ordered: Ordered<'_>,
    epochs: &Epochs,
    nodes: usize,
) -> BTreeMap<(usize, Term), Followed> {
    let (mut followed, mut led_term) = (BTreeMap::new(), (0, 0));
    let mut following: Vec<Option<(usize, Term)>> = vec![None; nodes];
    for (rank, _, event) in ordered.iter() {
        let own = &mut following[event.node];
        let is_start = matches!(event.what, EventKind::Started { .. });
        if let Some((leader, term)) = own.take().filter(|(_, term)| *term >= led_term && !is_start)
        {
            let is_end = match event.what {
                EventKind::Connection { peer, is_open } => peer == leader && !is_open,
                EventKind::LostLeader { .. } | EventKind::State { .. } => true,
                _ => false,
            };
            followed.insert((leader, term), Followed { rank, is_end });
            *own = (!is_end).then_some((leader, term));
        }
        match &event.what {
            EventKind::Follows { leader, term, .. } => {
                let term = epochs.term(rank, *term);
                (*own, led_term) = (Some((*leader, term)), led_term.max(term));
            }
            EventKind::State { name, term: Some(term), .. } if is_leader(name) => {
                led_term = led_term.max(epochs.term(rank, *term));
            }
            _ => {}
        }
    }
    followed.iter_mut().for_each(|((_, term), last)| last.is_end |= *term < led_term);
    followed
}
