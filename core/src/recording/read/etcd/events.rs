//! Turns each member's lines into events.

use std::collections::{BTreeMap, BTreeSet};

use super::members::Members;
use super::statement::{Ballot, Kind, Statement};
use super::votes::{Clue, Votes};
use super::{Id, Record, START_US, Writer};
use crate::raft::store::Text;
use crate::recording::time::Stamp;
use crate::recording::trace::{Event, Trace, What};

/// The most neighbours of a record that are searched for a copy of it, or for the rest of a start.
const MAX_NEARBY: usize = 64;

/// Adds the events of `records`, which are sorted by member and time.
pub(super) fn add(records: Vec<Record>, members: &Members, trace: &mut Trace) {
    let ids: BTreeSet<Id> = records.iter().flat_map(named).flatten().collect();
    let names = members.names(&ids, &trace.sources);
    let nodes: BTreeMap<Id, usize> =
        names.iter().map(|(id, name)| (*id, trace.node(name))).collect();
    let mut votes = Votes::default();
    trace.events.reserve(records.len());
    for log in records.chunk_by(|one, next| one.writer == next.writer) {
        let Writer::Member(id) = log[0].writer else { continue };
        let mut member = Member::new(nodes[&id], log[0].stamp, &nodes, trace, &mut votes);
        for (index, record) in log.iter().enumerate() {
            if !is_repeated(record, &log[..index]) {
                member.read(record, &log[index + 1..]);
            }
        }
        member.end_life();
    }
    drop(records);
    votes.pair(&mut trace.events);
}

/// Lists the members that a record names.
fn named(record: &Record) -> [Option<Id>; 3] {
    let writer = if let Writer::Member(id) = record.writer { Some(id) } else { None };
    match record.statement {
        Statement::Leader { lost, new, .. } => [writer, lost, new],
        Statement::Asks { peer, .. }
        | Statement::Answers { peer, .. }
        | Statement::Counts { peer, .. }
        | Statement::Hears { peer, .. }
        | Statement::HandsOver { peer }
        | Statement::TakesOver { peer, .. }
        | Statement::Connection { peer, .. } => [writer, Some(peer), None],
        _ => [writer, None, None],
    }
}

/// Tells whether a line was read before, as in overlapping copies of a log.
fn is_repeated(record: &Record, before: &[Record]) -> bool {
    let same_time = before.iter().rev().take_while(|it| it.stamp.time_us == record.stamp.time_us);
    // Within a whole second, a member can say the same twice.
    let is_precise = record.stamp.resolution_us <= 1_000 && record.stream.is_some();
    let is_copy =
        |it: &Record| it.text == record.text && (is_precise || it.stream != record.stream);
    same_time.take(MAX_NEARBY).any(is_copy)
}

/// The reading of one member's log.
struct Member<'a> {
    node: usize,
    nodes: &'a BTreeMap<Id, usize>,
    trace: &'a mut Trace,
    votes: &'a mut Votes,
    /// The log's first timestamp, while the member's role at that time is unknown.
    unknown_since: Option<Stamp>,
    /// The first term that the log names as the member's own.
    first_term: Option<u64>,
    /// Whether the process has started, and has not taken a role yet.
    is_booting: bool,
    /// The latest line, if the process has been told to stop.
    stopping: Option<Event>,
    /// The request whose arrival an earlier line has told of, with its term.
    heard_request: Option<(Id, u64)>,
    /// The peers' connections, as last logged. Each peer has four, which change together.
    connections: BTreeMap<Id, bool>,
    /// The index of the log's first event.
    first_event: usize,
}

impl<'a> Member<'a> {
    fn new(
        node: usize,
        first: Stamp,
        nodes: &'a BTreeMap<Id, usize>,
        trace: &'a mut Trace,
        votes: &'a mut Votes,
    ) -> Self {
        Self {
            node,
            nodes,
            first_event: trace.events.len(),
            trace,
            votes,
            unknown_since: Some(first),
            first_term: None,
            is_booting: false,
            stopping: None,
            heard_request: None,
            connections: BTreeMap::new(),
        }
    }

    /// Reads one record. `later` has the member's records after it.
    fn read(&mut self, record: &Record, later: &[Record]) {
        self.first_term = self.first_term.or(own_term(record.statement));
        match record.statement {
            Statement::Booting => self.start(record, later),
            Statement::Started { .. } if self.is_booting => {}
            Statement::Started { .. } => self.start(record, later),
            Statement::ShuttingDown | Statement::Removed => {
                self.push(record, What::Noted);
                self.stopping = Some(self.event(record, What::Stopped));
            }
            Statement::Exited => {
                self.stopping = None;
                self.push(record, What::Stopped);
            }
            Statement::Role { name, term } => {
                self.is_booting = false;
                self.push(record, role(name, term, false));
            }
            Statement::Leader { lost, new, term } => self.change_leader(record, lost, new, term),
            Statement::Asks { peer, ballot: Ballot { is_pre, log, term } } => {
                let clue =
                    Clue { term: Some(term), log: Some(log), ..Clue::of(Kind::Request { is_pre }) };
                self.send(record, peer, clue);
            }
            Statement::Answers { peer, ballot, is_granted } => {
                self.answer(record, peer, ballot, is_granted)
            }
            Statement::Counts { peer, is_pre, is_granted, term } => {
                let is_granted = Some(is_granted);
                self.receive(
                    record,
                    peer,
                    Clue { term: Some(term), is_granted, ..Clue::of(Kind::Vote { is_pre }) },
                );
            }
            Statement::Hears { peer, kind, own_term, term } => {
                self.heard_request =
                    (kind == Kind::Request { is_pre: false }).then_some((peer, term));
                // A pre-vote belongs to the term that its candidate is in.
                let term =
                    if kind == (Kind::Vote { is_pre: true }) { own_term.min(term) } else { term };
                self.receive(record, peer, Clue { term: Some(term), ..Clue::of(kind) });
            }
            Statement::HandsOver { peer } => self.send(record, peer, Clue::of(Kind::HandOver)),
            Statement::TakesOver { peer, .. } => {
                self.receive(record, peer, Clue::of(Kind::HandOver));
            }
            Statement::Connection { peer, is_open } => {
                // A member that stops loses all its peers, which says nothing about them.
                if self.stopping.is_none()
                    && self.connections.insert(peer, is_open) != Some(is_open)
                {
                    self.push(record, What::Connection { peer: self.nodes[&peer], is_open });
                }
            }
            Statement::Campaigns { .. } | Statement::Note => self.push(record, What::Noted),
            Statement::Alive => self.alive(record, later),
        }
        if let Some(stopping) = &mut self.stopping {
            (stopping.time_us, stopping.place) = (record.stamp.time_us, record.place);
        }
    }

    /// Keeps a line that only shows that the process runs, if it is the last one of its life.
    fn alive(&mut self, record: &Record, later: &[Record]) {
        let is_start =
            |it: &Record| matches!(it.statement, Statement::Booting | Statement::Started { .. });
        let is_last = later.first().is_none_or(|next| {
            // The first lines of a process come before the one that shows its start.
            is_start(next) && next.stamp.time_us > record.stamp.time_us + START_US
        });
        let has_later_time = self.trace.events[self.first_event..]
            .last()
            .is_none_or(|it| it.time_us < record.stamp.time_us);
        if is_last && has_later_time && self.stopping.is_none() {
            self.push(record, What::Alive);
        }
    }

    fn start(&mut self, record: &Record, later: &[Record]) {
        self.end_life();
        // The line that tells whether there are data comes after the first line of the start.
        let mut statements =
            std::iter::once(record).chain(later.iter().take(MAX_NEARBY)).map(|it| it.statement);
        let started = statements.find(|it| matches!(it, Statement::Started { .. }));
        self.push(
            record,
            What::Started { is_empty: started == Some(Statement::Started { is_empty: true }) },
        );
        (self.is_booting, self.unknown_since) = (record.statement == Statement::Booting, None);
        self.connections.clear();
    }

    /// Ends a process that was told to stop at its last line.
    fn end_life(&mut self) {
        let Some(stopped) = self.stopping.take() else { return };
        self.trace.use_line(stopped.place);
        self.trace.events.push(Event { text: "".into(), ..stopped });
    }

    fn change_leader(&mut self, record: &Record, lost: Option<Id>, new: Option<Id>, term: u64) {
        let (node, since) = (self.node, self.unknown_since.take());
        let [lost, new] = [lost, new].map(|id| id.map(|id| self.nodes[&id]));
        // A log that starts long after the election names the old leader only when it loses it.
        if let (Some(leader), Some(Stamp { time_us, .. }), Some(term)) =
            (lost, since, self.first_term)
        {
            let state = role(if leader == node { "leader" } else { "follower" }, term, true);
            let follows =
                (leader != node).then_some(What::Follows { leader, term, is_earlier: true });
            for what in std::iter::once(state).chain(follows) {
                self.trace.events.push(Event { time_us: time_us - 1, ..self.event(record, what) });
            }
        }
        let lost = lost.filter(|it| *it != node).map(|leader| What::LostLeader { leader });
        let new = new.filter(|it| *it != node).map(|leader| What::Follows {
            leader,
            term,
            is_earlier: false,
        });
        if lost.is_none() && new.is_none() {
            self.push(record, What::Noted);
        }
        lost.into_iter().chain(new).for_each(|what| self.push(record, what));
    }

    fn answer(&mut self, record: &Record, peer: Id, ballot: Ballot, is_granted: Option<bool>) {
        let Ballot { is_pre, log, term } = ballot;
        // Only a real vote that is answered is logged with the term of its request.
        let known_term = Some(term).filter(|_| !is_pre && is_granted.is_some());
        let is_heard = self
            .heard_request
            .take()
            .is_some_and(|heard| Some(heard) == known_term.map(|it| (peer, it)));
        let clue = Clue { term: known_term, log: Some(log), ..Clue::of(Kind::Request { is_pre }) };
        let request = (!is_heard).then(|| self.receive(record, peer, clue));
        if is_granted.is_some() {
            let request = request.filter(|_| is_pre);
            self.send(
                record,
                peer,
                Clue { term: known_term, is_granted, request, ..Clue::of(Kind::Vote { is_pre }) },
            );
        }
    }

    fn send(&mut self, record: &Record, peer: Id, clue: Clue) {
        let (to, index) = (self.nodes[&peer], self.trace.events.len());
        let (message, kind) = (Text::from(format!("m{index}")), self.votes.kind(clue));
        self.push(record, What::Sent { message, to: Some(to), kind, term: clue.term });
        self.votes.sent(index, (self.node, to), clue);
    }

    /// Adds an arrival, and returns the index of its event.
    fn receive(&mut self, record: &Record, peer: Id, clue: Clue) -> usize {
        let (from, index, kind) =
            (self.nodes[&peer], self.trace.events.len(), self.votes.kind(clue));
        self.push(
            record,
            What::Ended { message: Text::default(), from: Some(from), kind, is_lost: false },
        );
        self.votes.arrived(index, (from, self.node), clue);
        index
    }

    fn event(&self, record: &Record, what: What) -> Event {
        let Stamp { time_us, resolution_us, .. } = record.stamp;
        Event {
            time_us,
            resolution_us,
            node: self.node,
            what,
            text: record.text.clone(),
            place: record.place,
        }
    }

    fn push(&mut self, record: &Record, what: What) {
        self.trace.use_line(record.place);
        self.trace.events.push(self.event(record, what));
    }
}

fn role(name: &str, term: u64, is_earlier: bool) -> What {
    What::State { name: name.into(), term: Some(term), look: None, is_earlier }
}

/// Returns the term that the writer of a line was in before it.
const fn own_term(statement: Statement) -> Option<u64> {
    match statement {
        Statement::Campaigns { term }
        | Statement::Role { term, .. }
        | Statement::TakesOver { term, .. }
        | Statement::Hears { own_term: term, .. }
        | Statement::Answers { ballot: Ballot { term, .. }, .. } => Some(term),
        _ => None,
    }
}
