//! Pairs the two ends of each message. etcd's lines do not name messages.
//!
//! A real vote and its request are unique by their members and their term. Pre-votes repeat all of
//! those, and a line that ignores a request lacks its term. Such an arrival belongs to the latest
//! like message that was sent before it.

use std::collections::BTreeMap;

use lockstep_histories::store::Text;

use super::statement::Kind;
use crate::trace::{Event, EventKind};

/// The most by which an arrival may seem to precede its sending, beyond the known difference of the
/// clocks. It is well below etcd's election timeout, after which a request is repeated.
const TOLERANCE_US: i64 = 400_000;

/// The sender and the receiver.
type Link = (usize, usize);

/// All that a line tells about a message.
#[derive(Clone, Copy, Debug)]
pub(super) struct Clue {
    pub kind: Kind,
    /// The term of the candidate.
    pub term: Option<u64>,
    /// The term and the index of the candidate's last entry.
    pub log: Option<(u64, u64)>,
    pub is_granted: Option<bool>,
    /// The arrival of the request that a pre-vote answers, by the index of its event.
    pub request: Option<usize>,
}

impl Clue {
    /// Creates the clue of a line that tells only the kind.
    pub(super) const fn of(kind: Kind) -> Self {
        Self { kind, term: None, log: None, is_granted: None, request: None }
    }
}

/// One end of a message.
struct End {
    event: usize,
    link: Link,
    clue: Clue,
    is_paired: bool,
}

/// The ends of all messages. Those of one link are in the order of their times.
#[derive(Default)]
pub(super) struct Votes {
    sendings: Vec<End>,
    arrivals: Vec<End>,
    /// The term of each request that has arrived, by the event of its arrival.
    terms: BTreeMap<usize, u64>,
    /// The least time that a message has seemed to take on each link.
    delays_us: BTreeMap<Link, i64>,
    kinds: BTreeMap<&'static str, Text>,
}

impl Votes {
    /// Returns the name of a message's kind in a trace.
    pub(super) fn kind(&mut self, clue: Clue) -> Text {
        let name = match (clue.kind, clue.is_granted) {
            (Kind::Request { is_pre: false }, _) => "vote_request",
            (Kind::Request { is_pre: true }, _) => "pre_vote_request",
            (Kind::Vote { is_pre: false }, Some(true)) => "vote_granted",
            (Kind::Vote { is_pre: true }, Some(true)) => "pre_vote_granted",
            (Kind::Vote { is_pre: false }, Some(false)) => "vote_refused",
            (Kind::Vote { is_pre: true }, Some(false)) => "pre_vote_refused",
            (Kind::Vote { .. }, None) => "vote_reply",
            (Kind::HandOver, _) => "timeout_now",
            (Kind::Other(name), _) => name,
        };
        self.kinds.entry(name).or_insert_with(|| name.into()).clone()
    }

    /// Notes the event with this index as a sending.
    pub(super) fn sent(&mut self, event: usize, link: Link, clue: Clue) {
        self.sendings.push(End { event, link, clue, is_paired: false });
    }

    /// Notes the event with this index as an arrival.
    pub(super) fn arrived(&mut self, event: usize, link: Link, clue: Clue) {
        self.arrivals.push(End { event, link, clue, is_paired: false });
    }

    /// Gives each arrival the name of its sending, where one is logged.
    pub(super) fn pair(mut self, events: &mut [Event]) {
        self.pair_by(events, true, |clue| match clue.kind {
            Kind::Request { is_pre: false } | Kind::Vote { is_pre: false } => Some((clue.term?, 0)),
            _ => None,
        });
        self.pair_by(events, false, |clue| match clue.kind {
            Kind::Request { .. } => clue.log,
            Kind::HandOver => Some((0, 0)),
            _ => None,
        });
        for End { event, clue, .. } in &mut self.sendings {
            if let (Some(request), EventKind::Sent { term, .. }) =
                (clue.request, &mut events[*event].what)
            {
                clue.term = self.terms.get(&request).copied();
                *term = clue.term;
            }
        }
        self.pair_by(events, false, |clue| match clue.kind {
            Kind::Vote { is_pre: true } => Some((clue.term?, 0)),
            _ => None,
        });
    }

    /// Pairs the free ends that have the same link, kind and key. If the key `is_unique`, their
    /// times do not matter, and tell about the clocks.
    fn pair_by(
        &mut self,
        events: &mut [Event],
        is_unique: bool,
        key: fn(&Clue) -> Option<(u64, u64)>,
    ) {
        let sorted = |ends: &[End]| {
            let free = ends.iter().enumerate().filter(|(_, end)| !end.is_paired);
            let keyed = free.filter_map(|(index, end)| {
                Some(((end.link, end.clue.kind, key(&end.clue)?), index))
            });
            let mut keyed: Vec<_> = keyed.collect();
            keyed.sort_unstable();
            keyed
        };
        let (sendings, arrivals) = (sorted(&self.sendings), sorted(&self.arrivals));
        for group in arrivals.chunk_by(|one, next| one.0 == next.0) {
            let key = group[0].0;
            let like = sendings[sendings.partition_point(|it| it.0 < key)..]
                .iter()
                .take_while(|it| it.0 == key);
            let sent: Vec<usize> = like.map(|(_, index)| *index).collect();
            let arrived: Vec<usize> = group.iter().map(|(_, index)| *index).collect();
            let pairs = match (is_unique, &sent[..], &arrived[..]) {
                (true, [sending], [arrival]) => vec![(*sending, *arrival)],
                _ => self.by_time(events, key.0, &sent, &arrived),
            };
            for (sending, arrival) in pairs {
                if is_unique {
                    let delay_us = self.delay_us(events, sending, arrival);
                    let least_us = self.delays_us.entry(key.0).or_insert(delay_us);
                    *least_us = delay_us.min(*least_us);
                }
                self.join(events, sending, arrival);
            }
        }
    }

    /// Pairs like messages of one link: in order if all have arrived, else each arrival with the
    /// latest free sending before it.
    fn by_time(
        &self,
        events: &[Event],
        (from, to): Link,
        sent: &[usize],
        arrived: &[usize],
    ) -> Vec<(usize, usize)> {
        let early_us = |link| self.delays_us.get(&link).map_or(0, |delay_us| *delay_us.min(&0));
        let least_us = early_us((from, to)) - early_us((to, from)) - TOLERANCE_US;
        let can_be = |sending, arrival| self.delay_us(events, sending, arrival) >= least_us;
        let in_order = sent.iter().copied().zip(arrived.iter().copied());
        if sent.len() == arrived.len() && in_order.clone().all(|(one, other)| can_be(one, other)) {
            return in_order.collect();
        }
        let (mut later, mut free) = (sent.iter().copied().peekable(), Vec::new());
        let pair = |&arrival: &usize| {
            free.extend(std::iter::from_fn(|| later.next_if(|sending| can_be(*sending, arrival))));
            Some((free.pop()?, arrival))
        };
        arrived.iter().filter_map(pair).collect()
    }

    /// Returns the longest time that a message can have taken by the clocks of its ends.
    fn delay_us(&self, events: &[Event], sending: usize, arrival: usize) -> i64 {
        let (sent, arrived) =
            (&events[self.sendings[sending].event], &events[self.arrivals[arrival].event]);
        arrived.time_us.cast_signed() + i64::from(arrived.resolution_us)
            - sent.time_us.cast_signed()
    }

    fn join(&mut self, events: &mut [Event], sending: usize, arrival: usize) {
        let (sending, arrival) = (&mut self.sendings[sending], &mut self.arrivals[arrival]);
        (sending.is_paired, arrival.is_paired) = (true, true);
        if let (Kind::Request { is_pre: true }, Some(term)) = (sending.clue.kind, sending.clue.term)
        {
            self.terms.insert(arrival.event, term);
        }
        if let EventKind::Sent { message: name, .. } = events[sending.event].what.clone()
            && let EventKind::Ended { message, .. } = &mut events[arrival.event].what
        {
            *message = name;
        }
    }
}
