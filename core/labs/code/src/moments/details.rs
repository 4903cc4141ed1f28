//! Turns selected events into moments.

use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;

use super::selection::Pick;
use super::trace::{Event, Kind, Trace};
use super::{Deed, KeyMoment, Passage, Remark};
use crate::node::{is_in_name, shortened};
use crate::{Activity, Check, Finding, Message, PROGRESS_US, State, Statement, Trigger, Wait};

/// The most characters of a value.
const MAX_CHARS: usize = 60;

/// The most unchanged fields that stand among a moment's details.
const MAX_UNCHANGED: usize = 5;

/// Writes a message as its type and its fields. A long array stands as its length.
pub(super) fn text_of(message: &Message) -> String {
    text_without(message, |_| false)
}

/// Writes a message without the fields that `is_left_out` selects, and without the ids of a call.
fn text_without(message: &Message, is_left_out: impl Fn(&str) -> bool) -> String {
    let (json, fields) = (message.parsed(), message.fields());
    let is_id = |name: &str| message.file.is_some() && matches!(name, "msg_id" | "in_reply_to");
    let field = |(name, _): (&str, _)| {
        let value = json.get(name).filter(|_| !is_left_out(name) && !is_id(name))?;
        let text = value.to_string();
        Some(match value.as_array().filter(|_| text.len() > MAX_CHARS) {
            Some(items) => format!("{name}: Array({})", items.len()),
            None => format!("{name}: {}", shortened(&text, MAX_CHARS)),
        })
    };
    let fields = Vec::from_iter(fields.iter().filter_map(field)).join(", ");
    format!("{} {fields}", shortened(&message.kind, MAX_CHARS)).trim_end().to_owned()
}

/// Shortens the values of a field. Long ones lose the items that they all begin with.
fn abridged(values: &[Text]) -> Vec<String> {
    let is_long = values.len() > 1 && values[0].len() > MAX_CHARS;
    let is_shared = |at: &usize| values.iter().all(|it| it.starts_with(&values[0][..*at]));
    let commas = values[0].match_indices(',').map(|(at, _)| at + 1);
    let start = commas.take_while(|at| is_long && is_shared(at)).last().unwrap_or(0);
    let dots = if start > 0 { "…" } else { "" };
    values.iter().map(|it| format!("{dots}{}", shortened(&it[start..], MAX_CHARS))).collect()
}

/// Lists the fields after an event, each with its values since `before`. Changed ones come first.
fn fields(event: &Event, before: Option<&Event>) -> Vec<(&'static str, Vec<String>)> {
    let (Some(shown), old) = (event.shown(), before.and_then(Event::shown)) else {
        return Vec::new();
    };
    let mut all = Vec::from_iter(shown.texts().map(|(name, value)| {
        let first = old.and_then(|old| old.texts().find(|it| it.0 == name)).map(|it| it.1);
        let kept = old.filter(|_| name == "log.length").map(|old| shown.kept_of(&old.log));
        let values = first.into_iter().chain(kept.map(|it| it.to_string().into())).chain([value]);
        let mut values = Vec::from_iter(values);
        values.dedup();
        (name, abridged(&values))
    }));
    all.sort_by_key(|(_, values)| values.len() == 1);
    all
}

/// Returns the index of the last snapshot that an event has applied.
fn installed(activity: &Activity) -> Option<i64> {
    activity.statements.iter().rev().find_map(|(_, statement)| match statement {
        Statement::Restored { claimed, .. } => *claimed,
        _ => None,
    })
}

/// Returns the first line of the code that has `name` as a word, outside a comment.
fn first_line_with(name: &str, source: &str) -> Option<u32> {
    let has_name = |line: &str| {
        let code = line.split("//").next().unwrap_or_default();
        code.split(|it| !is_in_name(it)).any(|word| word == name)
    };
    (1..).zip(source.lines()).find(|(_, line)| has_name(line)).map(|(number, _)| number)
}

/// Lists the places at which a hanging node's goroutines wait. The moment leads to the first.
fn describe_waits(waits: &[Wait], moment: &mut KeyMoment) {
    moment.deed = Deed::Hangs;
    let wait =
        |wait: &Wait| ("wait", format!("{} {} ({})", wait.function, wait.place(), wait.operation));
    moment.details.extend(waits.iter().map(wait));
    if let Some(first) = waits.first() {
        (moment.file, moment.line) = (first.file, Some(first.line));
    }
}

struct Builder<'a> {
    trace: &'a Trace,
    picks: &'a [Pick],
    finding: &'a Finding,
    source: &'a str,
}

pub(super) fn moments(
    trace: &Trace,
    picks: &[Pick],
    finding: &Finding,
    source: &str,
) -> Vec<KeyMoment> {
    let builder = Builder { trace, picks, finding, source };
    picks.iter().map(|pick| builder.moment(pick)).collect()
}

impl Builder<'_> {
    fn moment(&self, pick: &Pick) -> KeyMoment {
        let event = &self.trace.events[pick.index];
        let mut moment = KeyMoment {
            step: event.step,
            time_us: event.time_us,
            node: event.node,
            deed: Deed::Overdue,
            received: None,
            sent: None,
            details: Vec::new(),
            unchanged: String::new(),
            remarks: Vec::new(),
            handler: None,
            line: None,
            file: None,
            repeats: 1,
            is_key: pick.is_key,
            states: self.states(pick.index),
        };
        match &event.kind {
            Kind::Ran(..) => self.describe_code(pick.index, &mut moment),
            Kind::Lost(to, message, reason) => {
                moment.deed = Deed::Loses(*to, *reason);
                moment.details.push(("send", text_of(message)));
                moment.file = message.file;
                moment.line = Some(message.line).filter(|line| *line > 0);
            }
            Kind::Received(from, _) => moment.deed = Deed::Handles(Some(*from)),
            Kind::Crashed => moment.deed = Deed::Crashes,
            Kind::End => {
                moment.node = self.finding.nodes().first().copied().unwrap_or(event.node);
                if let Finding::Hangs { waits, .. } = self.finding {
                    describe_waits(waits, &mut moment);
                }
            }
        }
        if let Some(candidate) = pick.vote_for {
            moment.deed = Deed::Votes(candidate);
        }
        moment.remarks.extend(pick.remarks.iter().cloned());
        moment
    }

    /// Returns the index of an event's moment, if it has one.
    fn number(&self, index: usize) -> Option<usize> {
        self.picks.iter().position(|pick| pick.index == index)
    }

    fn states(&self, index: usize) -> Vec<Option<State>> {
        let state = |node| {
            let counts =
                |it: &Event| it.node == node && matches!(it.kind, Kind::Ran(..) | Kind::Crashed);
            let Some(last) = self.trace.last(0..index + 1, counts) else {
                return Some(State::Running);
            };
            self.trace.events[last].shown().map(|shown| shown.role.unwrap_or(State::Running))
        };
        (0..self.trace.servers).map(NodeId).map(state).collect()
    }

    /// Returns the message of an event that matters: the reply for which it is selected, else that
    /// which leads to another moment, else one to a client, else an answer, else one to a node of
    /// the failure.
    fn chosen(&self, index: usize) -> Option<(Passage, &Message)> {
        let event = &self.trace.events[index];
        let reply = self.number(index).and_then(|number| self.picks[number].reply);
        if let Some(Event { node, kind: Kind::Received(_, message), .. }) =
            reply.map(|it| &self.trace.events[it])
        {
            return Some((Passage { peer: *node, moment: None }, message));
        }
        let mut effects = self.picks.iter().filter(|it| self.trace.cause(it.index) == Some(index));
        let led = effects.find_map(|pick| {
            let effect = &self.trace.events[pick.index];
            let (peer, message) = match &effect.kind {
                Kind::Lost(to, message, _) => (*to, message),
                _ => (effect.node, effect.input()?.1),
            };
            Some((Passage { peer, moment: self.number(pick.index) }, message))
        });
        let (about, asker) = (self.finding.nodes(), event.input().map(|(from, _)| from));
        let rank = |(to, _): &&(NodeId, Message)| {
            let is_client = to.0 >= self.trace.servers;
            let is_answer = Some(*to) == asker && self.trace.broadcast(event).is_none();
            let has_moment = self.picks.iter().any(|it| self.trace.events[it.index].node == *to);
            let is_other = *to == event.node || !has_moment && !about.contains(to);
            (!is_client, !is_answer, is_other)
        };
        let is_about_log = matches!(self.finding.check(), Check::LogSafe | Check::SameApplied);
        let sent = event.sent().iter().filter(|(to, _)| !is_about_log || to.0 < self.trace.servers);
        let other = sent.min_by_key(rank);
        led.or(other.map(|(peer, message)| (Passage { peer: *peer, moment: None }, message)))
    }

    fn describe_code(&self, index: usize, moment: &mut KeyMoment) {
        let (event, before) = (&self.trace.events[index], self.trace.previous(index));
        let Some(activity) = event.activity() else { return };
        if let Trigger::Message(from, message) = &activity.trigger {
            let cause = self.trace.cause(index);
            moment.received =
                from.map(|peer| Passage { peer, moment: cause.and_then(|it| self.number(it)) });
            moment.details.push(("on", text_of(message)));
            let age_us = cause.map_or(0, |cause| event.time_us - self.trace.events[cause].time_us);
            moment
                .remarks
                .extend(self.trace.stale_term(index).map(|term| Remark::Stale(term, age_us)));
            moment.remarks.extend(self.trace.original(index).map(|_| Remark::Duplicate));
        }
        moment.remarks.extend(event.is_fired.then_some(Remark::FiredEarly));
        moment.remarks.extend(activity.snapshot_index.map(Remark::SnapshotCalled));
        let (chosen, mut fields) = (self.chosen(index), fields(event, before));
        if let Some((passage, message)) = chosen {
            moment.sent = Some(passage);
            // The adapter repeats the request in its reply, and the line above has that.
            moment.details.push(("send", text_without(message, |name| name.starts_with("args."))));
            let is_same = |pick: &Pick| {
                let other = self.chosen(pick.index).filter(|_| pick.index < index);
                self.trace.events[pick.index].node == event.node
                    && other.is_some_and(|(_, it)| it.json == message.json)
            };
            moment.remarks.extend(self.picks.iter().position(is_same).map(Remark::SameAs));
        }
        let listed = |fields: &[(&str, Vec<String>)]| {
            let field = |(name, values): &(_, Vec<_>)| format!("{name}: {}", values.join(" → "));
            Vec::from_iter(fields.iter().map(field)).join(", ")
        };
        let changed = fields.partition_point(|(_, values)| values.len() > 1);
        if fields.len() > changed + MAX_UNCHANGED {
            moment.unchanged = listed(&fields.split_off(changed));
        }
        if !fields.is_empty() {
            moment.details.push(("show", listed(&fields)));
        }
        if !activity.printed.is_empty() {
            moment.details.push(("print", activity.printed.join(" ⏎ ")));
        }
        moment.deed = self.deed(index, moment.sent);
        moment.handler = Some(activity.line).filter(|line| *line > 0);
        let sending = chosen.map(|(_, message)| message.line).filter(|line| *line > 0);
        // `log.Fatal` gives no line, so a stop in `Snapshot` leads to that method.
        let in_snapshot = moment.handler.filter(|_| activity.snapshot_index.is_some());
        moment.line = match (&moment.deed, self.finding) {
            (Deed::Stops, Finding::Halted { halt, .. }) => halt.line.or(in_snapshot),
            (Deed::Starts | Deed::Restarts, _) => {
                let keys = Vec::from_iter(activity.missing.iter().map(|(key, _)| key.clone()));
                moment.remarks.extend((!keys.is_empty()).then_some(Remark::NotOnDisk(keys)));
                // Raft forgets its role and its commit index by design.
                let changed = fields.iter().filter(|(_, values)| values.len() > 1);
                let mut lost = changed.map(|(name, _)| name.trim_end_matches(".length"));
                let lost = lost.find(|name| !matches!(*name, "role" | "commit"));
                let loading = activity.missing.first().map(|(_, line)| *line);
                let declaring = lost.and_then(|name| first_line_with(name, self.source));
                declaring.or(loading).or_else(|| first_line_with("load", self.source))
            }
            (
                Deed::Answers(_)
                | Deed::Expires(_)
                | Deed::Calls(..)
                | Deed::Becomes(State::Candidate, _),
                _,
            ) => sending.or(moment.handler),
            _ => moment.handler.or(sending),
        };
        moment.file = match (&moment.deed, self.finding) {
            (Deed::Stops, Finding::Halted { halt, .. }) if halt.line.is_some() => halt.file,
            (Deed::Stops, _) => in_snapshot.and(activity.file),
            _ if moment.line == moment.handler => activity.file,
            _ => chosen.and_then(|(_, message)| message.file),
        };
        if self.finding.check() == Check::Progress && !matches!(self.finding, Finding::Hangs { .. })
        {
            moment.repeats = self.repeats(event).max(1);
        }
    }

    fn deed(&self, index: usize, sent: Option<Passage>) -> Deed {
        let (event, before) = (&self.trace.events[index], self.trace.previous(index));
        let Kind::Ran(activity, now) = &event.kind else { return Deed::Overdue };
        let is_last = self.trace.latest(event.node, self.trace.end()) == Some(index);
        let old = before.and_then(Event::shown).unwrap_or(now);
        let asker = event.input().map(|(from, _)| from);
        let peer =
            sent.map(|it| it.peer).filter(|it| it.0 >= self.trace.servers || Some(*it) == asker);
        let is_about_log = matches!(self.finding.check(), Check::LogSafe | Check::SameApplied);
        match (&activity.trigger, now.role.zip(now.term)) {
            _ if is_last
                && matches!(self.finding, Finding::Halted { node, .. } if *node == event.node) =>
            {
                Deed::Stops
            }
            (Trigger::Start, _) if event.is_restart() => Deed::Restarts,
            (Trigger::Start, _) => Deed::Starts,
            (_, Some((role, term)))
                if role != State::Follower && (old.role, old.term) != (now.role, now.term) =>
            {
                Deed::Becomes(role, term)
            }
            _ if let Some(index) = installed(activity).filter(|_| activity.applied.is_empty()) => {
                Deed::Installs(index)
            }
            (Trigger::Message(None, message), _)
                if let Some(commands) = message.parsed()["commands"].as_array() =>
            {
                Deed::IsOffered(commands.len())
            }
            _ if old.commit < now.commit && (is_about_log || peer.is_none()) => {
                Deed::Commits(now.commit.unwrap_or(0))
            }
            _ if let Some((index, _)) = activity.applied.last().filter(|_| is_about_log) => {
                Deed::Applies(*index)
            }
            _ if let Some(value) = activity.delivered.last() => {
                Deed::Delivers(shortened(value, MAX_CHARS))
            }
            (Trigger::Message(..), _)
                if let Some(message) = self.trace.broadcast(event)
                    && peer.is_none_or(|it| it.0 < self.trace.servers) =>
            {
                Deed::Sends(shortened(&message.kind, MAX_CHARS))
            }
            _ if let Some(peer) = peer => Deed::Answers(peer),
            (Trigger::Message(from, _), _) => Deed::Handles(*from),
            // The one timer of a Go program has no name of its own.
            (Trigger::Timer(_), _)
                if let Some((Passage { peer, .. }, message)) = self.chosen(index)
                    && message.file.is_some() =>
            {
                Deed::Calls(shortened(&message.kind, MAX_CHARS), peer)
            }
            (Trigger::Timer(name), _) => Deed::Expires(name),
        }
    }

    /// Counts the events of the last 5 s that run the same handler on the same node, and send the
    /// same types from the same lines. An event before that time has none.
    fn repeats(&self, event: &Event) -> usize {
        let since_us = self.trace.events[self.trace.end()].time_us.saturating_sub(PROGRESS_US);
        let lines =
            |it: &Event| Vec::from_iter(it.sent().iter().map(|(_, it)| (it.line, it.kind.clone())));
        let shape = |it: &Event| {
            (it.node, it.activity().map(|it| it.line), it.input().map(|it| it.0), it.has_changes())
        };
        let request = |it: &Event| {
            it.input().filter(|it| it.0.0 >= self.trace.servers).map(|it| it.1.json.clone())
        };
        let recent =
            self.trace.events.iter().filter(|it| it.time_us.min(event.time_us) >= since_us);
        let alike = recent.filter(|it| shape(it) == shape(event) && lines(it) == lines(event));
        alike.filter(|it| request(it) == request(event)).count()
    }
}
