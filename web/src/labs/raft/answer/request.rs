//! The outcome of a write or a read.

use lockstep_core::lab::machine::Ask;
use lockstep_core::lab::view::{EntryView, OperationView, OutcomeView, ServerView};
use lockstep_core::lab::{Choice, NodeName};
use lockstep_core::raft::setting::Reads;
use lockstep_core::raft::store::{Answer as Reply, Operation};
use lockstep_core::sim::process::NodeId;

use super::{have_timers_run, logs, result_if, standstill, too_few};
use crate::labs::play::{Answer, Moved};
use crate::labs::raft::reach::{Reach, has_majority, minority_leader, reached};
use crate::player::interventions::leads;
use crate::player::stage::server::short_operation;
use crate::shared::words::{Language, say, sentences};

/// The request that a move has made.
struct Request<'a> {
    language: Language,
    moved: &'a Moved<'a>,
    record: OperationView,
    /// The server that the client has asked first.
    first: NodeName,
    /// The server that it has asked last, unless it has gone on to another request.
    last: Option<&'a ServerView>,
}

/// Says what has come of a client's request. Returns `None` if the client has only queued it.
pub(super) fn answer(language: Language, moved: &Moved<'_>, client: NodeId) -> Option<Answer> {
    let Moved { before, now, session, choices, .. } = *moved;
    let [was, is] = [before, now].map(|view| view.clients.iter().find(|it| it.node == client));
    let (was, is) = (was?, is?);
    let number = was.last.as_ref().map_or(0, |last| last.request) + 1;
    let record =
        session.operations_begun(client, before.time_us).find(|it| it.request == number)?;
    let first = match choices.first()? {
        Choice::Operate { operation: Ask::Connect(server), .. } => session.names().name(*server),
        _ => was.target,
    };
    let is_latest = is.last.as_ref().is_some_and(|last| last.request == number);
    let last = now.servers.iter().find(|server| is_latest && server.name == is.target);
    let request = Request { language, moved, record, first, last };
    Some(match &request.record.answer {
        Some(Reply::Value(value)) if request.is_read() => {
            Answer::Result(request.read(value.as_deref()))
        }
        Some(Reply::Swapped(false)) => Answer::Result(language.answer_received(&request.record)),
        Some(_) => Answer::Result(request.committed()),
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
        let reason = match self.moved.session.features().reads {
            Reads::Log | Reads::ReadIndex => {
                say!(language, "{server} answers once a majority confirms that it still leads.")
            }
            Reads::Lease => say!(language, "{server} answers alone while it has a lease."),
            Reads::Local => {
                say!(language, "{server} answers from its own state, which may be old.")
            }
        };
        sentences([found, reason])
    }

    /// Tells a write's commit, with the most notable thing that has come with it.
    fn committed(&self) -> String {
        let Self { language, moved, first, .. } = *self;
        let (client, write) = (self.record.client, short_operation(&self.record.operation));
        let Some(server) = self.last.filter(|it| it.sound) else {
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
        if let Some((reason, is_final)) = self.obstacle(holder).filter(|_| !is_committed) {
            let lack = match self.is_read() {
                true => say!(language, "{client} gets no answer."),
                false => say!(language, "{write} is not committed."),
            };
            return result_if(is_final || has_given_up, sentences([lack, reason]));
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
        result_if(has_given_up, text)
    }

    /// Names the lack of a majority that stops the request, and tells whether it has got as far as
    /// it can. `holder` is the leader that has accepted it.
    fn obstacle(&self, holder: Option<&ServerView>) -> Option<(String, bool)> {
        let Self { language, moved, .. } = *self;
        let (view, is_late) = (moved.now, have_timers_run(moved));
        let Some(leader) = holder else {
            let is_local = self.is_read() && moved.session.features().reads == Reads::Local;
            let reason = standstill(language, view).filter(|_| minority_leader(view).is_none());
            return reason.filter(|_| !is_local).map(|reason| (reason, is_late));
        };
        let is_spread = is_late || reached(view, leader).all(|server| self.is_at(server));
        let is_final = is_spread && !moved.session.features().retries;
        (!has_majority(view, leader)).then(|| (too_few(language, view, leader), is_final))
    }
}
