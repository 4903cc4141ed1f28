//! The filter of the event list: by node, kind and text.

use lockstep_core::lab::view::message_fields;
use lockstep_core::lab::{Event, EventKind, Lab, Names};
use lockstep_core::raft::note::Topic;
use lockstep_core::scenario::LogLine;
use lockstep_core::sim::process::NodeId;

use crate::shared::words::Language;
use crate::tools::search::expression::Expression;

/// A category of events in the filter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Sent, delivered and lost messages, and their connections.
    Messages,
    /// Role changes and votes.
    Elections,
    Members,
    /// Log entries that are proposed, stored, committed or applied.
    Entries,
    /// Client requests and answers, and a lab's own trace events.
    Clients,
    /// Expired timers.
    Timers,
    /// Disk writes and syncs.
    Disk,
    /// Interventions.
    Choices,
}

impl Kind {
    /// All kinds, in display order.
    pub const ALL: [Self; 8] = [
        Self::Messages,
        Self::Elections,
        Self::Members,
        Self::Entries,
        Self::Clients,
        Self::Timers,
        Self::Disk,
        Self::Choices,
    ];

    /// Tells whether `lab` has events of this kind.
    #[must_use]
    pub const fn is_of(self, lab: Lab) -> bool {
        let of_raft = matches!(self, Self::Elections | Self::Members | Self::Entries | Self::Disk);
        lab.has_raft() || !of_raft
    }

    #[must_use]
    pub const fn of(event: &Event) -> Self {
        match &event.what {
            EventKind::Delivered { .. }
            | EventKind::Lost { .. }
            | EventKind::Sent { .. }
            | EventKind::Queued => Self::Messages,
            EventKind::TimedOut(_) => Self::Timers,
            EventKind::Synced | EventKind::Persisted => Self::Disk,
            EventKind::Connected { .. }
            | EventKind::Disconnected { .. }
            | EventKind::Unanswered { .. } => Self::Messages,
            EventKind::Started | EventKind::Chosen(_) | EventKind::Ignored(..) => Self::Choices,
            EventKind::Noted(note) => match note.topic() {
                Topic::Elections => Self::Elections,
                Topic::Entries => Self::Entries,
                Topic::Clients | Topic::Own => Self::Clients,
                Topic::Membership => Self::Members,
            },
        }
    }
}

/// The criteria for listing an event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    /// The node, or `None` for all.
    pub node: Option<NodeId>,
    /// The kind, or `None` for all.
    pub kind: Option<Kind>,
    /// The [expression](Expression) to match. An invalid one matches everything.
    pub text: String,
    /// Whether message sends and the starts of disk writes are listed too, and the fields of
    /// messages are searched.
    pub details: bool,
}

impl Filter {
    /// Compiles the text, unless it is empty.
    ///
    /// # Errors
    ///
    /// Returns the engine's message if the expression is invalid.
    pub fn expression(&self) -> Result<Option<Expression>, String> {
        (!self.text.is_empty()).then(|| Expression::new(&self.text)).transpose()
    }

    /// Compiles the filter, to apply it to many events.
    #[must_use]
    pub fn sieve(&self, language: Language, names: Names) -> Sieve<'_> {
        let expression = self.expression().unwrap_or_default();
        Sieve { filter: self, expression, language, names }
    }
}

/// A compiled filter.
#[derive(Clone, Debug)]
pub struct Sieve<'a> {
    filter: &'a Filter,
    expression: Option<Expression>,
    language: Language,
    names: Names,
}

impl Sieve<'_> {
    /// Tells whether the filter restricts the node, the kind or the text.
    #[must_use]
    pub const fn picks_out(&self) -> bool {
        let Filter { node, kind, text, .. } = self.filter;
        node.is_some() || kind.is_some() || !text.is_empty()
    }

    /// Tells whether an event passes the filter.
    #[must_use]
    pub fn admits(&self, event: &Event) -> bool {
        let filter = self.filter;
        let detail = matches!(event.what, EventKind::Sent { .. } | EventKind::Persisted);
        (filter.details || !detail)
            && filter.node.is_none_or(|node| node == event.node)
            && filter.kind.is_none_or(|kind| kind == Kind::of(event))
            && (self.expression.is_none() || self.found(event).is_some())
    }

    /// Returns an event's sentence, with [markers](Expression::mark) around the matches. If only
    /// its log line or its message matches, also returns that with markers.
    #[must_use]
    pub fn line(&self, event: &Event) -> (String, Option<String>) {
        let sentence = || self.language.sentence(self.names, event);
        self.found(event).unwrap_or_else(|| (sentence(), None))
    }

    fn found(&self, event: &Event) -> Option<(String, Option<String>)> {
        let expression = self.expression.as_ref()?;
        let sentence = self.language.sentence(self.names, event);
        if let Some(marked) = expression.mark(&sentence) {
            return Some((marked, None));
        }
        let (EventKind::Delivered { id, message, .. }
        | EventKind::Sent { id, message, .. }
        | EventKind::Lost { id, message, .. }) = &event.what
        else {
            // The lab decides only whether a line is routine.
            let words = LogLine::of(event, Lab::default())?.text(self.names).words;
            return expression.mark(&words).map(|marked| (sentence, Some(marked)));
        };
        let mut fields = self.names.message(*id).to_string();
        // Only on request, because `leader` would otherwise find every heartbeat.
        if self.filter.details || self.filter.kind == Some(Kind::Messages) {
            for (name, value) in message_fields(message, self.names) {
                fields.push_str(&format!(" {name} {value}"));
            }
        }
        expression.mark(&fields).map(|marked| (sentence, Some(marked)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tools::search::target::breakpoints;
    use lockstep_core::analysis::landmark::Landmark;
    use lockstep_core::scenario::story;
    use lockstep_core::sim::run::Goal;

    fn events() -> (Names, Vec<Event>) {
        let mut session = story!("minority-leader").scenario().open();
        session.go(Goal::Steps(400));
        (session.names(), session.events(0, 400))
    }

    fn count(filter: &Filter) -> usize {
        let (names, events) = events();
        let sieve = filter.sieve(Language::ENGLISH, names);
        events.iter().filter(|event| sieve.admits(event)).count()
    }

    #[test]
    fn every_event_has_one_kind_and_the_kinds_add_up() {
        let all = count(&Filter { details: true, ..Filter::default() });
        let of_kind =
            |kind| count(&Filter { kind: Some(kind), details: true, ..Filter::default() });
        assert_eq!(Kind::ALL.into_iter().map(of_kind).sum::<usize>(), all);
        assert!(count(&Filter::default()) < all, "details are left out unless they are asked for");
    }

    #[test]
    fn text_is_found_in_sentences_in_names_and_in_fields() {
        let text = |text: &str| Filter { text: text.to_owned(), ..Filter::default() };
        assert!(count(&text("becomes the LEADER")) > 0);
        assert!(count(&text("n4>n1#1")) > 0, "by the name of a message");
        assert!(count(&Filter { details: true, ..text("prevlogindex 0") }) > 0, "by a field");
        assert_eq!(count(&text("leaderCommit")), 0, "only on request");
        assert_eq!(count(&text("no such words")), 0);
    }

    #[test]
    fn filters_of_a_node_and_a_text_both_hold() {
        let filter =
            Filter { node: Some(NodeId(1)), text: "receives".to_owned(), ..Filter::default() };
        let (names, events) = events();
        let sieve = filter.sieve(Language::ENGLISH, names);
        assert!(events.iter().filter(|event| sieve.admits(event)).all(|event| event.node.0 == 1));
        assert!(count(&filter) > 0);
    }

    #[test]
    fn an_expression_finds_either_and_one_that_is_wrong_leaves_nothing_out() {
        let text = |text: &str| Filter { text: text.to_owned(), ..Filter::default() };
        let (votes, leaders) = (count(&text("votes for")), count(&text("becomes the leader")));
        assert!(votes > 0 && leaders > 0);
        assert_eq!(count(&text("votes for|becomes the leader")), votes + leaders);
        assert_eq!(count(&text("votes for|(becomes")), count(&Filter::default()));
    }

    #[test]
    fn what_was_found_is_marked_where_it_stands() {
        let (names, events) = events();
        let lines = |text: &str| -> Vec<(String, Option<String>)> {
            let filter = Filter { text: text.to_owned(), details: true, ..Filter::default() };
            let sieve = filter.sieve(Language::ENGLISH, names);
            events.iter().filter(|event| sieve.admits(event)).map(|one| sieve.line(one)).collect()
        };
        let sentences = lines("^n[0-9] becomes the leader");
        assert!(sentences.iter().all(|(line, more)| line.starts_with('\u{2}') && more.is_none()));
        let fields = lines("prevLogIndex [1-9]");
        assert!(!sentences.is_empty() && !fields.is_empty());
        for (sentence, fields) in fields {
            assert!(!sentence.contains('\u{2}'), "{sentence}");
            assert!(fields.is_some_and(|fields| fields.contains("\u{2}prevLogIndex ")));
        }
    }

    #[test]
    fn the_cache_lab_has_no_events_and_no_breakpoints_of_raft() {
        let mut session = story!("cache-owner-crash").scenario().open();
        session.go(Goal::Steps(400));
        let (names, events) = (session.names(), session.events(0, 400));
        assert!(events.len() > 400 && events.iter().all(|event| Kind::of(event).is_of(Lab::Cache)));
        let offered = |lab, landmark| breakpoints(lab, names).contains(&landmark);
        assert!(offered(Lab::Raft, Landmark::Leader) && !offered(Lab::Cache, Landmark::Leader));
        let roles = Landmark::RoleChange(Some(NodeId(0)));
        assert!(offered(Lab::Raft, roles) && !offered(Lab::Cache, roles));
        assert!(offered(Lab::Cache, Landmark::Fault));
    }
}
