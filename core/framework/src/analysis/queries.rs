//! Evaluates facts about a run, and suggests the queries that are worth asking.

use std::collections::BTreeMap;

use super::condition::scope::Scope;
use super::condition::{Fact, Relation};
use crate::format::text::parse_duration;
use crate::lab::Session;
use crate::lab::liars::is_about_liars;
use crate::lab::query::{CHECK, NOTHING, Subjects, Topic, Values, Witness, topics};
use crate::lab::view::build::view;
use crate::raft::store;

/// The most queries that are offered to be asked.
const MAX_OFFERED: usize = 60;
/// The most queries of one topic that are tried for that.
const MAX_TRIED: usize = 600;
/// The last engine whose queries were answered from the view alone.
const LAST_ENGINE_OF_VIEW_ANSWERS: u32 = 2;

impl Topic {
    /// Every query about it, in order.
    fn queries(&self, subjects: &Subjects, scope: &Scope<'_>) -> Vec<String> {
        let begun = vec![self.word.to_owned()];
        self.about.iter().enumerate().fold(begun, |begun, (place, subject)| {
            let names = scope.fitting(self, place, subjects.of(*subject));
            let with_each = |query: &String| {
                names.iter().map(|name| format!("{query} {name}")).collect::<Vec<_>>()
            };
            begun.iter().flat_map(with_each).take(MAX_TRIED).collect()
        })
    }
}

impl Witness<'_> {
    /// Tells whether a fact is so. A comparison uses the exact number where the answer rounds it.
    #[must_use]
    pub fn satisfies(&self, Fact { query, relation, answer }: &Fact) -> bool {
        let mut words = query.split(' ');
        let (word, lab) = (words.next().unwrap_or_default(), self.config.lab());
        if matches!(relation, Relation::AtLeast | Relation::AtMost) {
            let exact = lab.runtime().exact_answer(self, word, &words.collect::<Vec<_>>());
            return relation.holds(&exact.unwrap_or_else(|| self.answer(query)), answer);
        }
        let found = self.answer(query);
        // A time is the same in any unit; a text of the store is not.
        let is_time = |topic: &&Topic| topic.word == word && topic.values == Values::Time;
        let is_same_time = found.ends_with(" s")
            && parse_duration(&found) == parse_duration(answer)
            && topics(lab).iter().any(is_time);
        relation.holds(if is_same_time { answer } else { &found }, answer)
    }

    /// Tells whether a query gives the result of a client's read, which has found no value.
    fn has_read_unset_key(&self, query: &str) -> bool {
        matches!(query.split(' ').next(), Some("told" | "outcome"))
            && self.answer(query) == store::Answer::Value(None).to_string()
    }

    /// Returns what the view alone says to a query.
    fn view_answer(&self, query: &str) -> Option<String> {
        let mut words = query.split(' ');
        let (word, part) = (words.next()?, self.config.lab().runtime());
        // These two never came from the view.
        if word == CHECK.word || word == "outcome" {
            return None;
        }
        let entries = if part.reads_logs(word) { u64::MAX } else { 0 };
        let view = view(self.world(), self.names(), entries, self.monitor());
        let answer = part.answer(&view, word, &words.collect::<Vec<_>>());
        Some(answer.unwrap_or_else(|| NOTHING.to_owned()))
    }

    fn queries(&self) -> Vec<String> {
        let (subjects, scope) = (self.subjects(), Scope::new(self.config, []));
        let mut offered = Vec::new();
        for (place, topic) in topics(self.config.lab()).into_iter().enumerate() {
            let mut by_answer: BTreeMap<String, Vec<String>> = BTreeMap::new();
            if is_about_liars(topic.word) && self.world().liars().is_empty() {
                continue;
            }
            for query in topic.queries(&subjects, &scope) {
                if let Some(answer) = self.find(&query) {
                    by_answer.entry(answer).or_default().push(query);
                }
            }
            let mut alike: Vec<Vec<String>> = by_answer.into_values().collect();
            alike.sort_by_key(Vec::len);
            let turns = alike.into_iter().flatten().enumerate();
            offered.extend(turns.map(|(turn, query)| (turn, place, query)));
        }
        offered.sort();
        offered.truncate(MAX_OFFERED);
        offered.into_iter().map(|(.., query)| query).collect()
    }
}

impl Session {
    /// Tells whether the run gives the answer that a caption expects, at the cursor. The caption of
    /// an older run may also expect the answer that its engine gave.
    #[must_use]
    pub fn confirms(&self, query: &str, expected: &str) -> bool {
        let (witness, engine) = (self.witness(), self.config().rules.engine());
        let (relation, answer) = (Relation::Is, expected.to_owned());
        witness.satisfies(&Fact { query: query.to_owned(), relation, answer })
            || expected == NOTHING && witness.has_read_unset_key(query)
            || engine <= LAST_ENGINE_OF_VIEW_ANSWERS
                && witness.view_answer(query).is_some_and(|shown| shown == expected)
    }

    /// Returns the queries that have an answer at the cursor, taking each topic in turn. Within a
    /// topic, a query with a rare answer comes first: the leader's role before a follower's.
    #[must_use]
    pub fn queries(&self) -> Vec<String> {
        self.witness().queries()
    }
}
