//! The wording of queries, as a question ("Who leads?") and as a statement ("n3 leads").
//!
//! Each lab words its own topics in [`LabWords::query`](crate::shared::words::LabWords::query); all
//! labs share the queries about checks. A statement has no full stop, so that it can stand in a
//! longer sentence. `…` stands for an argument that is not chosen yet.

pub(crate) mod servers;

use lockstep_core::check::Check;
use lockstep_core::lab::Lab;
use lockstep_core::lab::query::{NOBODY, NOTHING};

use crate::shared::words::{Language, say, words};

/// A parsed query with its answer.
#[derive(Clone, Copy, Debug)]
pub struct Asked<'a> {
    pub language: Language,
    /// The query's first word.
    pub word: &'a str,
    /// The query's arguments, padded with empty texts.
    pub about: [&'a str; 3],
    pub answer: &'a str,
}

impl Language {
    /// Words a query as a question: "Who leads?"
    #[must_use]
    pub fn question(self, lab: Lab, query: &str) -> String {
        let [question, _] = self.question_and_statement(lab, query, "");
        question
    }

    /// Words a query's answer as a statement: "n3 leads".
    #[must_use]
    pub fn statement(self, lab: Lab, query: &str, answer: &str) -> String {
        let [_, statement] = self.question_and_statement(lab, query, answer);
        statement
    }

    fn question_and_statement(self, lab: Lab, query: &str, answer: &str) -> [String; 2] {
        let mut parts = query.split(' ');
        let word = parts.next().unwrap_or_default();
        let about = std::array::from_fn(|_| parts.next().unwrap_or_default());
        match word {
            "check" => self.asked_check(about[0], answer),
            "liars" => self.asked_liars(answer),
            "misled" => self.asked_misled(answer),
            _ => words(lab).query(&Asked { language: self, word, about, answer }),
        }
    }

    fn asked_liars(self, answer: &str) -> [String; 2] {
        let statement = match self.named(answer) {
            Some(liars) => say!(self, "{liars} lied"),
            None => say!(self, "no server has lied"),
        };
        [say!(self, "Which servers have lied?"), statement]
    }

    fn asked_misled(self, answer: &str) -> [String; 2] {
        let question = say!(self, "Which honest servers disagree after a lie?");
        let statement = match self.named(answer) {
            Some(honest) => {
                say!(self, "the honest servers {honest} disagree")
            }
            None => say!(self, "no lie has made honest servers disagree"),
        };
        [question, statement]
    }

    fn asked_check(self, name: &str, answer: &str) -> [String; 2] {
        let known = Check::all().find(|check| check.name() == name);
        let check = known.map_or(name, |check| self.check(check));
        let statement = match answer {
            "holds" => say!(self, "“{check}” holds"),
            "fails" => say!(self, "“{check}” fails"),
            "not reached" => say!(self, "“{check}” is not reached"),
            _ => say!(self, "“{check}” is not applicable"),
        };
        [say!(self, "Does “{check}” hold?"), statement]
    }

    /// Lists the nodes of an answer: "n1 and n2". Returns `None` if there are none.
    #[must_use]
    pub(crate) fn named(self, answer: &str) -> Option<String> {
        // "At least 2" counts them, and names none.
        if answer.split(' ').any(|word| word.parse::<u64>().is_ok()) {
            return Some(answer.to_owned());
        }
        let names: Vec<String> = answer.split(' ').map(str::to_owned).collect();
        (!matches!(answer, NOBODY | NOTHING)).then(|| self.listed(&names))
    }

    /// Picks one of two statements by the answer.
    #[must_use]
    pub(crate) fn either(self, answer: &str, yes: String, no: String) -> String {
        if answer == "yes" { yes } else { no }
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::query::topics;
    use lockstep_core::scenario::gallery::Story;
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    use super::*;

    /// Lists the queries at the end of a lab's first story, with their answers.
    fn asked(lab: Lab) -> Vec<(String, String)> {
        let mut stories = Story::of_lab(lab);
        let scenario = stories.next().expect("the lab has stories").scenario();
        let mut session = scenario.open();
        session.go(Goal::Moment(Moment::after(scenario.until_us)));
        let queries = session.queries().into_iter();
        queries.map(|query| (query.clone(), session.answer(&query))).collect()
    }

    #[test]
    fn every_query_is_a_question_and_every_answer_a_statement() {
        let language = Language::ENGLISH;
        for lab in Lab::with_protocol() {
            let asked = asked(lab);
            for (query, answer) in &asked {
                let question = language.question(lab, query);
                assert!(question.ends_with('?') && !question.contains("  "), "{question}");
                let statement = language.statement(lab, query, answer);
                assert!(!statement.is_empty() && !statement.contains("  "), "{query}");
                let other = Language::indonesian().statement(lab, query, answer);
                assert!(!other.contains("nobody") && !other.contains("nothing"), "{other}");
                let word = |query: &str| query.split(' ').next().map(str::to_owned);
                let alike = asked.iter().filter(|(other, _)| word(other) == word(query));
                for (_, other) in alike.filter(|(_, other)| other != answer) {
                    assert_ne!(statement, language.statement(lab, query, other), "{query}");
                }
            }
        }
    }

    #[test]
    fn no_two_topics_of_a_lab_ask_the_same() {
        for (lab, language) in
            Lab::ALL.into_iter().flat_map(|lab| Language::complete().map(|it| (lab, it)))
        {
            let open = |word: &str, count| format!("{word}{}", " …".repeat(count));
            let topics = topics(lab).into_iter().map(|topic| open(topic.word, topic.about.len()));
            // The same query can be one topic for servers, and one for clients.
            let queries: std::collections::BTreeSet<_> = topics.collect();
            let mut questions: Vec<_> =
                queries.into_iter().map(|query| language.question(lab, &query)).collect();
            let all = questions.len();
            questions.sort();
            questions.dedup();
            assert_eq!(questions.len(), all, "{questions:?}");
        }
    }

    #[test]
    fn who_does_something_is_one_or_several_or_nobody() {
        let english = |query, answer| Language::ENGLISH.statement(Lab::Locks, query, answer);
        assert_eq!(english("leader", "n3"), "n3 leads");
        assert_eq!(english("leader", "nobody"), "nobody leads");
        assert_eq!(english("queue stock", "c1 c2"), "c1 and c2 wait for stock");
        assert_eq!(english("committed", "1"), "1 entry is committed");
        assert_eq!(english("committed", "at least 5"), "at least 5 entries are committed");
        assert_eq!(english("lost stock", "2"), "2 updates of stock are lost");
        assert_eq!(english("check log_matching", "fails"), "“Log matching” fails");
        let indonesian = Language::indonesian().statement(Lab::Locks, "holder stock", "nobody");
        assert_eq!(indonesian, "tak ada yang memegang stock");
        assert_eq!(Language::ENGLISH.question(Lab::Raft, "leader"), "Who is the leader?");
    }
}
