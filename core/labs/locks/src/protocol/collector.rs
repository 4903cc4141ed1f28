//! The collector, which joins the wait-for graphs of several tables.
//!
//! The resources can be split over several *groups* of servers. Each group is a separate Raft
//! cluster with its own lock table. All groups run in one simulation.
//!
//! Two clients can then wait for each other in different tables, and neither leader sees a cycle.
//! So the collector polls every table for its graph and searches their union for cycles. This is
//! *centralized deadlock detection* (Ho and Ramamoorthy, "Protocols for Deadlock Detection in
//! Distributed Database Systems", 1982).
//!
//! The graphs are taken at different times and are out of date when they arrive. A real deadlock
//! persists, so the collector eventually sees all its edges together. But a stale edge can also
//! close a cycle with a new one. A client is then aborted for a deadlock that never existed, a
//! *phantom*.
//!
//! A table sees only its own edges, so it cannot verify the cycle and must trust the collector. It
//! checks only that the *victim*, the client to abort, still waits with the same request.
//!
//! A cycle within one group is left to that group's leader. The collector does not know the age or
//! the work of a transaction, so clients take turns as the victim. One turn lasts for several
//! aborts, which gives the other clients time to finish.

use std::cmp::Reverse;
use std::collections::VecDeque;
use std::rc::Rc;

use litemap::{Entry, LiteMap};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::rules::EngineVersion;
use lockstep_kernel::shared::SharedList;
use lockstep_raft::message::Reply;
use lockstep_raft::timer::Timer;

use super::Owner;
use super::client::link::{Group, Route};
use super::command::{Action, Answer, Call, Command, Edge, TableRequest};
use super::note::TraceEvent;
use super::old::OldRule;
use super::party::{LockContext, Locks, wrap_event};

/// The number of times that a client is aborted before another becomes the victim.
const ABORTS_IN_A_ROW: u64 = 4;

/// The collector's settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CollectorSettings {
    /// The servers of each table.
    pub groups: Rc<[Group]>,
    /// The polling interval, in microseconds.
    pub every_us: u64,
    /// The time after which an unanswered abort request is repeated, in microseconds.
    pub request_timeout_us: u64,
}

/// The collector's view of one table.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Gathered {
    /// The server of the group to ask next, and the counter for request numbers.
    route: Route,
    /// The request number of the last poll, and how often that poll has been sent.
    asked: (u64, u32),
    /// The request number of the last poll that was answered.
    answered: u64,
    edges: Vec<Edge>,
    at_us: Option<u64>,
}

impl Gathered {
    fn new(group: Group) -> Self {
        let (asked, answered) = ((0, 0), 0);
        Self { route: Route::new(group), asked, answered, edges: Vec::new(), at_us: None }
    }

    /// Returns the wait-for edges in the table's last answer.
    #[must_use]
    pub fn edges(&self) -> &[Edge] {
        &self.edges
    }

    /// Returns when the last answer arrived, in microseconds of true time (the simulator's clock).
    #[must_use]
    pub const fn at_us(&self) -> Option<u64> {
        self.at_us
    }

    /// Sends the next attempt of the current poll.
    fn ask<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        self.asked.1 += 1;
        let (request, attempt) = self.asked;
        // Reading the graph needs no session.
        let call =
            Call { session: 0, transaction: 0, attempt: 0, spent_us: 0, ask: TableRequest::Graph };
        self.route.send(request, attempt, Rc::new(call.into()), context);
    }
}

/// A cycle that the collector found, and the victim that it chose.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Found {
    /// The time of detection, in microseconds of true time.
    pub at_us: u64,
    /// The cycle's edges in order, each with the index of its group.
    pub cycle: Vec<(u8, Edge)>,
    /// The client to abort.
    pub victim: Owner,
    /// The index of the group in which the victim waits.
    pub group: u8,
    /// The number of the victim's waiting request.
    pub request: u64,
}

/// A waiting request: the index of its group, its owner and its request number.
type Wait = (u8, Owner, u64);

/// An abort that the collector has requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct AbortRequest {
    /// The number of the collector's request.
    request: u64,
    /// The time of the request on the collector's clock, in microseconds.
    at_us: u64,
    /// Whether the leader has answered.
    settled: bool,
}

/// The node that detects deadlocks across tables.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Collector {
    settings: CollectorSettings,
    /// The view of each group's table.
    gathered: Vec<Gathered>,
    /// The requested aborts, by the victim's waiting request.
    aborts: LiteMap<Wait, AbortRequest>,
    /// The number of times that each client was aborted at the collector's request.
    aborted: LiteMap<Owner, u64>,
    /// Every cycle for which an abort was requested, oldest first.
    record: SharedList<Found>,
}

impl Collector {
    /// Returns the polling interval, in microseconds.
    #[must_use]
    pub const fn every_us(&self) -> u64 {
        self.settings.every_us
    }

    /// Creates a collector that has seen no graph yet.
    #[must_use]
    pub fn new(settings: CollectorSettings) -> Self {
        Self {
            gathered: settings.groups.iter().map(|group| Gathered::new(*group)).collect(),
            settings,
            aborts: LiteMap::new(),
            aborted: LiteMap::new(),
            record: SharedList::default(),
        }
    }

    /// Returns the collector after a crash. It keeps only its routes, request numbers and record.
    pub(super) fn recovered(&self) -> Self {
        let mut collector = Self::new(self.settings.clone());
        for (new, old) in collector.gathered.iter_mut().zip(&self.gathered) {
            new.route = old.route.clone();
            new.answered = old.asked.0;
            new.asked.0 = old.asked.0;
        }
        collector.record = self.record.clone();
        collector
    }

    /// Returns the view of each table, in the order of the groups.
    #[must_use]
    pub fn gathered(&self) -> &[Gathered] {
        &self.gathered
    }

    /// Returns every cycle for which the collector requested an abort, oldest first.
    #[must_use]
    pub const fn record(&self) -> &SharedList<Found> {
        &self.record
    }

    /// Polls every table for its graph. If a table's last poll went unanswered, asks the next
    /// server of its group.
    pub(super) fn collect<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        for gathered in &mut self.gathered {
            if gathered.answered < gathered.asked.0 {
                gathered.route.turn_to(None);
            }
            gathered.asked = (gathered.route.next_request(), 0);
            gathered.ask(context);
        }
        context.set_timer(Timer::Work, self.settings.every_us);
    }

    /// Handles a server's reply to a poll or to an abort request.
    pub(super) fn answered<S: Locks>(
        &mut self,
        from: NodeId,
        (request, attempt): (u64, u32),
        reply: Reply<Answer>,
        context: &mut LockContext<'_, S>,
    ) {
        let mut groups = self.gathered.iter();
        let index = groups.position(|gathered| gathered.route.group().contains(from));
        let Some(index) = index else { return };
        match reply {
            Reply::Applied(Answer::Graph(edges)) => {
                let gathered = &mut self.gathered[index];
                // Replies can be reordered: keep only the newest graph.
                if request > gathered.answered {
                    gathered.answered = request;
                    gathered.edges = edges;
                    gathered.at_us = Some(context.true_now_us());
                    self.detect_deadlocks(context);
                }
            }
            Reply::Applied(answer) => {
                let aborted = answer == Answer::Done { effective: true };
                self.settle(index, request, aborted);
            }
            Reply::NotLeader(leader) => {
                self.gathered[index].route.turn_to(leader);
                // Forget a redirected abort request, so that the next search repeats it.
                self.aborts.retain(|(group, ..), abort| {
                    usize::from(*group) != index || abort.request != request
                });
                let gathered = &mut self.gathered[index];
                if leader.is_some() && gathered.asked == (request, attempt) {
                    gathered.ask(context);
                }
            }
        }
    }

    /// Records the answer to an abort request: the victim was aborted, or no longer waited.
    fn settle(&mut self, index: usize, request: u64, aborted: bool) {
        for ((group, owner, _), abort) in &mut self.aborts {
            let is_it = usize::from(*group) == index && abort.request == request;
            if is_it && !abort.settled {
                abort.settled = true;
                *self.aborted.entry(*owner).or_default() += u64::from(aborted);
            }
        }
    }

    /// Searches for cycles that span several tables, and requests one abort in each.
    fn detect_deadlocks<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        let now_us = context.now_us();
        let timeout_us = self.settings.request_timeout_us;
        let seen = self.edges();
        // Forget an abort request if its wait has ended, or if it timed out and must be repeated.
        self.aborts.retain(|wait, abort| {
            let waits = seen.iter().any(|(group, edge)| (*group, edge.from, edge.request) == *wait);
            waits && (abort.settled || now_us.saturating_sub(abort.at_us) < timeout_us)
        });
        // Ignore the waits of victims whose abort has already been requested.
        let mut left = seen;
        left.retain(|(group, edge)| !self.aborts.contains_key(&(*group, edge.from, edge.request)));
        while let Some(cycle) = cycle_in(&left, spans_groups) {
            let (group, victim) = self.victim(&cycle, context.rules());
            left.retain(|(_, edge)| edge.from != victim.from);
            self.request_abort(group, victim, cycle, context);
        }
    }

    /// Returns all edges, each with the index of its group.
    fn edges(&self) -> Vec<(u8, Edge)> {
        let of = |(index, gathered): (u8, &Gathered)| {
            gathered.edges.iter().map(|edge| (index, *edge)).collect::<Vec<_>>()
        };
        (0..).zip(&self.gathered).flat_map(of).collect()
    }

    /// Chooses the victim of a cycle. Clients take turns as the victim, and one turn is
    /// `ABORTS_IN_A_ROW` aborts. The client with the fewest completed turns is chosen. In a tie,
    /// the highest client number is chosen.
    ///
    /// Returns the group in which the victim waits, and its edge.
    fn victim(&self, cycle: &[(u8, Edge)], rules: EngineVersion) -> (u8, Edge) {
        let in_a_row = if rules.has(OldRule::VictimsInTurn) { 1 } else { ABORTS_IN_A_ROW };
        let cost = |(_, edge): &&(u8, Edge)| {
            (self.aborted.get(&edge.from).copied().unwrap_or(0) / in_a_row, Reverse(edge.from))
        };
        *cycle.iter().min_by_key(cost).expect("a cycle has edges")
    }

    /// Asks the table of `group` to abort the victim, and records the cycle.
    fn request_abort<S: Locks>(
        &mut self,
        group: u8,
        victim: Edge,
        cycle: Vec<(u8, Edge)>,
        context: &mut LockContext<'_, S>,
    ) {
        let Edge { from: owner, request: waiting_request, .. } = victim;
        let route = &mut self.gathered[usize::from(group)].route;
        let request = route.next_request();
        let action = Action::Abort { owner, request: waiting_request, claimed: true };
        route.send(request, 1, Rc::new(Command::from(action)), context);
        let abort = AbortRequest { request, at_us: context.now_us(), settled: false };
        self.aborts.insert((group, owner, waiting_request), abort);
        let length = u8::try_from(cycle.len()).unwrap_or(u8::MAX);
        context.trace(|| wrap_event(TraceEvent::CycleGathered { length, victim: owner }));
        let at_us = context.true_now_us();
        self.record.push(Found { at_us, cycle, victim: owner, group, request: waiting_request });
    }
}

/// Tells whether the edges come from more than one group.
fn spans_groups(edges: &[(u8, Edge)]) -> bool {
    edges.iter().any(|(group, _)| *group != edges[0].0)
}

/// Finds a cycle in the union of several graphs, and returns its edges in order.
///
/// For each waiting client, by ascending number, tries one shortest cycle through that client. The
/// first cycle that satisfies `wanted` is returned. So the search can miss a longer cycle that
/// would satisfy `wanted`.
#[must_use]
pub fn cycle_in(
    edges: &[(u8, Edge)],
    wanted: impl Fn(&[(u8, Edge)]) -> bool,
) -> Option<Vec<(u8, Edge)>> {
    let mut from: LiteMap<Owner, Vec<(u8, Edge)>> = LiteMap::new();
    for (group, edge) in edges {
        from.entry(edge.from).or_default().push((*group, *edge));
    }
    from.keys().find_map(|owner| shortest_cycle(&from, *owner).filter(|cycle| wanted(cycle)))
}

/// Finds a shortest cycle through `owner` by breadth-first search.
fn shortest_cycle(from: &LiteMap<Owner, Vec<(u8, Edge)>>, owner: Owner) -> Option<Vec<(u8, Edge)>> {
    let mut reached_by: LiteMap<Owner, (u8, Edge)> = LiteMap::new();
    let mut queue = VecDeque::from([owner]);
    while let Some(at) = queue.pop_front() {
        for (group, edge) in from.get(&at).into_iter().flatten() {
            if let Entry::Vacant(new) = reached_by.entry(edge.to) {
                new.insert((*group, *edge));
                queue.push_back(edge.to);
            }
        }
    }
    let mut cycle = vec![*reached_by.get(&owner)?];
    while let Some((_, first)) = cycle.last().filter(|(_, edge)| edge.from != owner) {
        cycle.push(*reached_by.get(&first.from)?);
    }
    cycle.reverse();
    Some(cycle)
}

#[cfg(test)]
mod tests;
