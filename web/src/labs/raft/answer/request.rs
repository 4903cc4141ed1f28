//! The outcome of a write or a read.

use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::view::{EntryView, OperationView, OutcomeView, ServerView};
use lockstep_core::lab::{Choice, NodeName, TraceEvent};
use lockstep_core::raft::setting::Reads;
use lockstep_core::raft::store::{Answer as Reply, Operation};
use lockstep_core::sim::process::NodeId;

use super::{have_timers_run, logs, standstill, too_few};
use crate::labs::obstacle::Fault;
use crate::labs::play::{Answer, Moved};
use crate::labs::raft::reach::{Reach, has_majority, minority_leader, reached};
use crate::player::interventions::leads;
use crate::player::stage::server::short_operation;
use crate::shared::words::{Language, say, sentences};

/// The number of operations among which one is looked for that has had to wait for its turn.
const RECENT: usize = 64;

/// The request that a move has made.
struct Request<'a> {
    language: Language,
    moved: &'a Moved<'a>,
    node: NodeId,
    record: OperationView,
    /// The server that the client has asked first.
    first: NodeName,
    /// The server that it has asked last, unless it has gone on to another request.
    last: Option<&'a ServerView>,
}

/// Says what has come of a client's request.
pub(super) fn answer(language: Language, moved: &Moved<'_>, client: NodeId) -> Option<Answer> {
    let Moved { before, now, session, choices, .. } = *moved;
    let [was, is] = [before, now].map(|view| view.clients.iter().find(|it| it.node == client));
    let (was, is) = (was?, is?);
    let number = was.last.as_ref().map_or(0, |last| last.request) + was.waiting + 1;
    let begun = session.operations_begun(client, before.time_us).find(|it| it.request == number);
    let is_queued = begun.is_none();
    let is_own = |it: &OperationView| (it.client, it.request) == (is.name, number);
    let Some(record) = begun.or_else(|| session.last_operations(RECENT).into_iter().find(is_own))
    else {
        if is.last.as_ref().is_some_and(|last| last.request > number) {
            return None;
        }
        let client = is.name;
        return Some(
            moved.waiting(say!(
                language,
                "{client} sends one request at a time, so this one waits."
            )),
        );
    };
    let first = match choices.first()? {
        _ if is_queued => is.target,
        Choice::Operate { operation: AnyRequest::Connect(server), .. } => {
            session.names().name(*server)
        }
        _ => was.target,
    };
    let is_latest = is.last.as_ref().is_some_and(|last| last.request == number);
    let last = now.servers.iter().find(|server| is_latest && server.name == is.target);
    let request = Request { language, moved, node: client, record, first, last };
    Some(match &request.record.answer {
        Some(Reply::Value(value)) if request.is_read() => {
            Answer::result(request.read(value.as_deref()))
        }
        Some(Reply::Swapped(false)) => Answer::result(language.answer_received(&request.record)),
        Some(_) => Answer::result(request.committed()),
        None => request.unanswered(),
    })
}

impl Request<'_> {
    const fn is_read(&self) -> bool {
        matches!(self.record.operation, Operation::Get(_))
    }

    /// Returns the request's entry in a server's log.
    fn entry<'s>(&self, server: &'s ServerView) -> Option<&'s EntryView> {
        server.log.iter().rfind(|it| it.asked == Some((self.record.client, self.record.request)))
    }

    /// Tells whether a server has the request in its log, or among its pending reads.
    fn is_at(&self, server: &ServerView) -> bool {
        let asked = (self.record.client, self.record.request);
        self.entry(server).is_some()
            || server.reads.iter().any(|it| (it.client, it.request) == asked)
    }

    /// Gives the value that was read, and the reason why its server could answer.
    fn read(&self, value: Option<&str>) -> String {
        let (language, client, key) =
            (self.language, self.record.client, self.record.operation.key());
        let found = match value {
            Some(value) => say!(language, "{client} reads {key}={value}."),
            None => say!(language, "{client} finds {key} empty."),
        };
        let Some(server) = self.last.filter(|it| it.sound).map(|it| it.name) else { return found };
        let is_own = |client, request| client == self.node && request == self.record.request;
        // A read that was held until a later step has waited for a majority, also under a lease.
        let held = self.moved.find(|event, note| match *note {
            TraceEvent::ReadHeld { client, request, .. } if is_own(client, request) => {
                Some(event.id.step())
            }
            _ => None,
        });
        let alone = self.moved.find(|event, note| match *note {
            TraceEvent::ReadServed { client, request, lease: true, .. }
                if is_own(client, request) && held.is_none_or(|step| step == event.id.step()) =>
            {
                Some(say!(language, "{server} answers alone while it has a lease."))
            }
            TraceEvent::ReadLocally { client, request, .. } if is_own(client, request) => {
                Some(say!(language, "{server} answers from its own state, which may be old."))
            }
            _ => None,
        });
        let reason = alone.unwrap_or_else(|| {
            say!(language, "{server} answers once a majority confirms that it still leads.")
        });
        sentences([found, reason])
    }

    /// Tells a write's commit, with the most notable thing that has come with it.
    fn committed(&self) -> String {
        let Self { language, moved, first, .. } = *self;
        let (client, write) = (self.record.client, short_operation(&self.record.operation));
        // Under a planted bug, the majority is a reason for as long as the checks confirm it.
        let has_failed = || moved.session.checks().iter().any(|it| it.verdict.failure().is_some());
        let Some(server) = self.last.filter(|it| it.sound || !has_failed()) else {
            return say!(language, "{client} is told that {write} is committed.");
        };
        let (leader, Reach { some, all, majority }) = (server.name, Reach::of(moved.now, server));
        let commit = match some == majority {
            true => say!(language, "{leader} commits {write} with {majority} of {all}."),
            false => say!(language, "{leader} commits {write} with a majority."),
        };
        let timeout_us = self.record.invoked_us + moved.session.config().request_timeout_us;
        if self.record.completed_us > Some(timeout_us) {
            return sentences([say!(language, "{client} gets no answer, and retries."), commit]);
        }
        if first != leader {
            let detour = say!(language, "{first} does not lead, so {client} turns to {leader}.");
            return sentences([detour, commit]);
        }
        match logs::stranded(language, moved.now).or_else(|| logs::overwritten(language, moved)) {
            Some(other) => sentences([commit, other]),
            None => say!(
                language,
                "{leader} commits {write}, because a majority has stored it: at least {majority} \
                 of {all} servers.",
            ),
        }
    }

    /// Says where a request is, or why it has no answer.
    fn unanswered(&self) -> Answer {
        let Self { language, moved, first, .. } = *self;
        let (client, write) = (self.record.client, short_operation(&self.record.operation));
        let (view, has_given_up) = (moved.now, self.record.outcome == OutcomeView::Unknown);
        let is_committed =
            view.servers.iter().filter_map(|it| self.entry(it)).any(|it| it.committed);
        let holders = view.servers.iter().filter(|it| leads(it) && self.is_at(it));
        let holder = holders.max_by_key(|leader| leader.current_term);
        // Until a leader has the request, it has only one way.
        let link = match holder {
            _ if !has_given_up => None,
            Some(_) => moved.blame_own_link(language, self.node),
            None => self.cut_from_leader().or_else(|| moved.blame(language, self.node)),
        };
        let obstacle = self.obstacle(holder).or(link.map(|link| (link, true)));
        if let Some((reason, is_final)) = obstacle.filter(|_| !is_committed) {
            let lack = match self.is_read() {
                true => say!(language, "{client} gets no answer."),
                false => say!(language, "{write} is not committed."),
            };
            return reason.after(lack).once(is_final || has_given_up);
        }
        let key = self.record.operation.key();
        let text = match holder.map(|it| it.name) {
            _ if has_given_up && is_committed && !self.is_read() => {
                say!(language, "{write} is committed, but {client} gives up without an answer.")
            }
            _ if has_given_up => {
                say!(language, "{client} gives up: no leader has answered in time.")
            }
            _ if self.is_read() => say!(language, "{client} asks {first} for {key}."),
            Some(leader) => {
                say!(language, "{leader} stores {write}, and sends it to its followers.")
            }
            None => say!(language, "{client} sends {write} to {first}."),
        };
        Answer::result(text).once(has_given_up)
    }

    /// Names a cut between the leader and a client that retries. Such a client tries other servers
    /// too, so the fault of the one that it has asked last is not the reason.
    fn cut_from_leader(&self) -> Option<Answer> {
        let Self { language, moved, node, .. } = *self;
        let leader = moved.now.situation.leader.filter(|_| moved.session.features().retries)?;
        let fault = moved.fault_between(node, moved.session.names().id(leader))?;
        matches!(fault, Fault::Cut(..)).then(|| moved.blaming(language, node, fault))
    }

    /// Names the lack of a majority that stops the request, and tells whether it has got as far as
    /// it can. `holder` is the leader that has accepted it.
    fn obstacle(&self, holder: Option<&ServerView>) -> Option<(Answer, bool)> {
        let Self { language, moved, .. } = *self;
        let (view, is_late) = (moved.now, have_timers_run(moved));
        let Some(leader) = holder else {
            let is_local = self.is_read() && moved.session.features().reads == Reads::Local;
            // A leader without a majority may still take the request, until the client gives up.
            let is_open = self.record.outcome != OutcomeView::Unknown;
            let may_arrive = is_open && minority_leader(view).is_some();
            let reason = standstill(language, view).filter(|_| !may_arrive);
            return reason.filter(|_| !is_local).map(|reason| (reason, is_late));
        };
        let index = self.entry(leader).map_or(0, |it| it.index);
        let is_counted = |server: &ServerView| {
            self.is_at(server)
                && leader.peers.iter().all(|it| it.name != server.name || it.match_index >= index)
        };
        let is_spread = is_late || reached(view, leader).all(is_counted);
        let is_final = is_spread && !moved.session.features().retries;
        (!has_majority(view, leader))
            .then(|| (Answer::result(too_few(language, view, leader)), is_final))
    }
}
