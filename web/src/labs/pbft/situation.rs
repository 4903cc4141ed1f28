//! The sentences that are derived from a run.

use lockstep_core::lab::{LabView, NodeName, Session};
use lockstep_core::labs::pbft::picture::{Board, ReplicaCard, ReplicaState, Round, Stage, Tag};
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::NodeId;

use crate::labs::pbft::request::name;
use crate::shared::words::{Language, plural, say, tr};

/// A run at one moment, and the sequence number that the picture shows.
#[derive(Clone, Copy)]
pub(super) struct Situation<'a> {
    pub(super) language: Language,
    pub(super) view: &'a LabView,
    pub(super) board: &'a Board,
    /// The index of that number in [`Board::numbers`].
    pub(super) focus: usize,
}

/// Returns the request that a replica has executed in a round.
pub(super) const fn executed(round: &Round) -> Option<&Tag> {
    if let Stage::Executed(tag) = &round.stage { Some(tag) } else { None }
}

impl<'a> Situation<'a> {
    /// Focuses on a fork, else on the first number that most honest replicas have yet to execute,
    /// else on the last number.
    pub(super) fn new(language: Language, view: &'a LabView) -> Option<Self> {
        let board: &Board = view.picture()?;
        let whole = Self { language, view, board, focus: 0 };
        let forked = |number: &u64| board.fork.as_ref().is_some_and(|it| it.number == *number);
        let is_open = |number: &u64| {
            let done = whole.honest().filter(|card| card.own.executed >= *number).count();
            2 * done < whole.honest().count()
        };
        let numbers = || board.numbers.iter();
        let focus = numbers().position(forked).or_else(|| numbers().position(is_open));
        Some(Self { focus: focus.unwrap_or_else(|| numbers().len().saturating_sub(1)), ..whole })
    }

    /// Returns the name of a replica.
    pub(super) fn replica(self, node: NodeId) -> NodeName {
        self.view.declared_nodes()[node.index()].name
    }

    /// Returns a replica's round for the number in focus.
    pub(super) fn round(self, state: &ReplicaState) -> Option<&Round> {
        state.rounds.get(self.focus)
    }

    /// Formats the time left on the view timer of a running replica, during a view change or while
    /// the replica waits for the primary to propose a request.
    pub(super) fn view_timer(self, session: &Session, card: &ReplicaCard) -> Option<String> {
        let node = &self.view.declared_nodes()[card.node.index()];
        let is_proposed = |tag| card.own.rounds.iter().any(|it| it.told.as_ref() == Some(tag));
        let waits =
            card.own.is_changing || card.own.awaited.as_ref().is_some_and(|it| !is_proposed(it));
        if !waits || !node.up || node.paused {
            return None;
        }
        let mut timers = session.timers(card.node).into_iter();
        let (_, countdown) = timers.find(|(timer, _)| *timer == Timer::Election)?;
        Some(self.language.duration(countdown.due_us.saturating_sub(self.view.time_us)))
    }

    /// Lists the replicas that are up and have never been faulty.
    pub(super) fn honest(self) -> impl Iterator<Item = &'a ReplicaCard> {
        let nodes = self.view.declared_nodes();
        self.board.replicas.iter().filter(|card| !card.is_faulty && nodes[card.node.index()].up)
    }

    /// Returns the highest view that an honest replica is in.
    pub(super) fn view_number(self) -> u64 {
        let entered = |card: &ReplicaCard| (!card.own.is_changing).then_some(card.own.view);
        let left = || self.honest().map(|card| card.own.view.saturating_sub(1)).min();
        self.honest().filter_map(entered).max().or_else(left).unwrap_or(0)
    }

    /// Says that honest replicas disagree, if they do.
    pub(super) fn fork(self) -> Option<String> {
        let (language, fork) = (self.language, self.board.fork.as_ref()?);
        let mut sides = fork.sides.each_ref();
        sides.sort_by_key(|(node, _)| *node);
        let [one, other] = sides.map(|(node, _)| self.replica(*node));
        let [first, second] = sides.map(|(_, tag)| name(language, tag));
        let number = fork.number;
        // Translators: {first} and {second} are requests, such as "A" or "a forgery".
        Some(say!(language, "Number {number} is {first} at {one}, but {second} at {other}"))
    }

    /// Says who leads, or who wants another view.
    pub(super) fn headline(self) -> String {
        let language = self.language;
        let changing = || self.honest().filter(|card| card.own.is_changing);
        let (primary, view) = (self.replica(self.board.primary), self.view_number());
        if self.board.fork.is_some() {
            tr!(language, "Honest replicas disagree").to_owned()
        } else if changing().count() == self.honest().count() && changing().count() > 0 {
            tr!(language, "The view is changing").to_owned()
        } else {
            say!(language, "{primary} is the primary of view {view}")
        }
    }

    /// Says how far the number in focus has come.
    pub(super) fn remark(self) -> String {
        let language = self.language;
        if let Some(clause) = self.fork() {
            return say!(language, "{clause}.");
        }
        let Some(number) = self.board.numbers.get(self.focus) else {
            let text = tr!(language, "No request has a number yet.");
            return text.to_owned();
        };
        let done = self.honest().filter(|card| card.own.executed >= *number);
        let done: Vec<_> = done.map(|card| self.replica(card.node)).collect();
        match language.list(&done) {
            _ if done.is_empty() => {
                say!(language, "No honest replica has executed number {number} yet.")
            }
            done => say!(language, "{done} executed number {number}."),
        }
    }

    /// Says which number and view the seats belong to.
    pub(super) fn subject(self) -> String {
        let (language, view) = (self.language, self.view_number());
        match self.board.numbers.get(self.focus) {
            Some(number) => {
                say!(language, "Number {number} in view {view}")
            }
            None => say!(language, "View {view}"),
        }
    }

    /// States the quorum.
    pub(super) fn quorum(self) -> String {
        let (quorum, size) = (self.board.quorum, self.board.replicas.len());
        say!(self.language, "quorum {quorum} of {size}")
    }

    /// Says how many liars the replicas tolerate.
    pub(super) fn tolerance(self) -> String {
        let language = self.language;
        match self.board.tolerated {
            0 => say!(language, "tolerates no liar"),
            count => plural!(language, count, "tolerates {count} liar", "tolerates {count} liars"),
        }
    }

    /// Returns the class and the text of what a replica has achieved for the number in focus.
    pub(super) fn outcome(self, card: &ReplicaCard) -> (&'static str, String) {
        let (language, state, quorum) = (self.language, &card.own, self.board.quorum);
        if state.is_changing {
            let (view, count) = (state.view, state.view_changes.len());
            let text = say!(language, "wants view {view}: {count}/{quorum}");
            return ("waits", text);
        }
        let without_proposal = || match state.awaited.as_ref().map(|tag| name(language, tag)) {
            Some(message) => ("waits", say!(language, "waits for {message}")),
            None => ("undecided", tr!(language, "no proposal").to_owned()),
        };
        let Some(round) = self.round(state) else {
            return without_proposal();
        };
        let is_forked = self.board.fork.as_ref().is_some_and(|fork| fork.number == round.number);
        let told = round.told.as_ref().map(|tag| name(language, tag));
        match (&round.stage, told) {
            // Forwarded commits prove a request for which the card shows no matching votes.
            (Stage::Executed(tag), None) if !is_forked && round.number > state.stable => {
                let tag = name(language, tag);
                ("done", say!(language, "{tag}, by proof"))
            }
            (Stage::Executed(tag), _) if is_forked || round.number > state.stable => {
                let (class, tag) = (if is_forked { "untrue" } else { "done" }, name(language, tag));
                (class, say!(language, "executed {tag}"))
            }
            (Stage::Executed(_) | Stage::Checkpointed, _) => ("done", say!(language, "checkpoint")),
            (Stage::Decided(tag), _) => {
                let tag = name(language, tag);
                ("waits", say!(language, "{tag} is queued"))
            }
            (_, None) => without_proposal(),
            (Stage::Prepared, Some(tag)) => ("undecided", say!(language, "{tag} prepared")),
            (Stage::Open, Some(tag)) if self.is_outvoted(round) => {
                ("waits", say!(language, "stuck with {tag}"))
            }
            (Stage::Open, Some(_)) => ("undecided", tr!(language, "needs votes").to_owned()),
        }
    }

    /// Tells whether too few seats are left for a quorum of matching prepares.
    fn is_outvoted(self, round: &Round) -> bool {
        let open = round.prepares.iter().filter(|seat| seat.is_none() || **seat == round.told);
        open.count() < self.board.quorum as usize
    }
}
