//! Refuses conditions and queries that cannot be meant, and says what is possible instead.
//!
//! [`Condition::read`] knows only the grammar and the nodes, and must go on accepting whatever
//! stored files and links hold. A [`Scope`] knows the run: its lab's events and checks, its names,
//! and the answers that each query can give. Everything that a person types is
//! read through it.

use super::{Condition, Fact, Occasion};
use crate::analysis::condition::texts::Texts;
use crate::analysis::futures::Outcome;
use crate::analysis::landmark::Landmark;
use crate::check::Check;
use crate::format::word::{instead, shortened};
use crate::format::{Constraint, ErrorKind, InputError};
use crate::lab::query::{LONGEST_QUERY, Question, Subject, Topic, one_of, topics};
use crate::lab::session::watched;
use crate::lab::{Lab, LabConfig, NodeName, Session, TimedChoice};

/// The words with which people go on after a whole condition.
const CONNECTIVES: [&str; 13] = [
    "and", "or", "but", "then", "for", "at", "after", "before", "until", "within", "while", "&&",
    "||",
];

/// The run in which conditions and queries are read. Its problems have no place: see
/// [`InputError::within`].
#[derive(Clone, Debug)]
pub struct Scope<'a> {
    pub(super) config: &'a LabConfig,
    pub(super) texts: Texts,
    /// Whether no choice will be added, so that no new key or value can appear.
    pub(super) is_closed: bool,
}

/// Makes a problem that offers the nearest of the `possible` texts, or all of them.
pub(super) fn refusal(wrong: ErrorKind, typed: &str, possible: &[String]) -> InputError {
    let near = match possible {
        [_] => possible.to_vec(),
        _ => instead(typed, &possible.iter().map(String::as_str).collect::<Vec<_>>()),
    };
    InputError::new("", wrong).instead(near)
}

impl<'a> Scope<'a> {
    /// Creates the scope of a run in which a person may still act.
    pub fn new<'b>(
        config: &'a LabConfig,
        choices: impl IntoIterator<Item = &'b TimedChoice>,
    ) -> Self {
        Self { config, texts: Texts::of(config, choices.into_iter()), is_closed: false }
    }

    /// Declares that nobody will act in the run, so that only the keys and values of its choices
    /// and of random requests can appear.
    #[must_use]
    pub fn closed(self) -> Self {
        Self { is_closed: true, ..self }
    }

    /// Reads a condition. An answer in quotes may be any text where the answer is one.
    ///
    /// # Errors
    /// If it is no condition, or cannot be meant in this run.
    pub fn condition(&self, text: &str) -> Result<Condition, InputError> {
        self.read(text).map_err(|problem| self.trailing_text(text).unwrap_or(problem))
    }

    /// Reads the goal of futures.
    ///
    /// # Errors
    /// If it is no goal, or cannot be meant in this run.
    pub fn outcome(&self, text: &str) -> Result<Outcome, InputError> {
        // As a goal, `check NAME is fails` may name the history check, too.
        if let Ok(Outcome::Fails(check)) =
            Outcome::read(text, self.config.lab(), self.config.names())
        {
            return self.check_event(Landmark::Failure(check)).map(|()| Outcome::Fails(check));
        }
        let (text, any_time) = Outcome::without_any_time(text);
        Ok(Outcome::of(self.condition(text)?, any_time))
    }

    /// Checks a condition that was put together from parts.
    ///
    /// # Errors
    /// If it cannot be meant in this run.
    pub fn check(&self, condition: &Condition) -> Result<(), InputError> {
        let text = condition.text(self.config.names());
        // Its answer stands in quotes only because of its own spelling: nobody has vouched for it.
        let checked = self.check_occasion(&condition.occasion, false);
        checked.map_err(|problem| self.trailing_text(&text).unwrap_or(problem))?;
        match self.condition(&text)? {
            same if same == *condition => Ok(()),
            other => {
                let spelling = vec![other.text(self.config.names())];
                Err(InputError::new("", ErrorKind::NoSuchName(shortened(&text))).instead(spelling))
            }
        }
    }

    /// Checks a query.
    ///
    /// # Errors
    /// If the lab has no such topic, or the run nothing of such a name.
    pub fn check_query(&self, query: &str) -> Result<(), InputError> {
        self.topic(query).map(drop)
    }

    /// Checks that a query can give an answer that stands so to the fact's.
    ///
    /// # Errors
    /// If the query or the answer cannot be meant. `is_literal`: any text is a possible value.
    pub fn check_fact(&self, fact: &Fact, is_literal: bool) -> Result<(), InputError> {
        let (owner, topic) = self.topic(&fact.query)?;
        self.check_answer(owner, topic, fact, is_literal)
    }

    fn read(&self, text: &str) -> Result<Condition, InputError> {
        match Condition::read(text, self.config.lab(), self.config.names()) {
            Ok(condition) => {
                self.check_occasion(&condition.occasion, text.contains('"'))?;
                Ok(condition)
            }
            Err((wrong, forms)) => Err(self.explain(text, wrong, forms)),
        }
    }

    /// Adds to an error of the grammar what is possible in this run.
    fn explain(&self, text: &str, wrong: ErrorKind, mut forms: Vec<String>) -> InputError {
        let names = self.config.names();
        let is_of_topic = |query: &str| self.candidates(query).next().is_some();
        match &wrong {
            // The right number of subjects, one of which is unknown.
            ErrorKind::NoSuchName(query) if forms.len() == 1 && is_of_topic(query) => {
                if let Err(problem) = self.topic(query) {
                    return problem;
                }
            }
            ErrorKind::NoSuchNode(node) => {
                let mut topics = topics(self.config.lab()).into_iter();
                let word = text.split_whitespace().next().unwrap_or_default().to_lowercase();
                let topic = topics.find(|topic| topic.word == word);
                let possible = topic.map(|topic| self.node_answers(topic)).unwrap_or_default();
                return refusal(wrong.clone(), node, &possible);
            }
            _ => {}
        }
        let foreign = Landmark::all(names).into_iter().filter(|event| !self.has_event(*event));
        let foreign: Vec<String> = foreign.filter_map(|event| event.text(names)).collect();
        forms.retain(|form| !foreign.contains(form));
        refusal(wrong, text, &forms)
    }

    /// Finds the longest condition that `text` begins with, if a connective follows it.
    fn trailing_text(&self, text: &str) -> Option<InputError> {
        let words: Vec<&str> = text.split_whitespace().take(LONGEST_QUERY).collect();
        let is_connective = |place: &usize| {
            let is_relation = matches!(words[*place..], ["at", "least" | "most", ..]);
            CONNECTIVES.contains(&&*words[*place].to_lowercase()) && !is_relation
        };
        (1..words.len()).rev().filter(is_connective).find_map(|place| {
            let condition = self.read(&words[..place].join(" ")).ok()?;
            let whole = condition.text(self.config.names());
            let mut possible = vec![whole.clone()];
            if let Condition { occasion, for_us: 0, times: 0 } = condition {
                possible.extend(
                    matches!(occasion, Occasion::Fact(_)).then(|| whole.clone() + " for 2s"),
                );
                possible.push(whole + " 3 times");
            }
            let rest = shortened(&words[place..].join(" "));
            Some(InputError::new("", ErrorKind::AfterCondition(rest)).instead(possible))
        })
    }

    fn check_occasion(&self, occasion: &Occasion, is_literal: bool) -> Result<(), InputError> {
        match occasion {
            Occasion::Happening(event) => self.check_event(*event),
            Occasion::Fact(fact) => self.check_fact(fact, is_literal),
        }
    }

    fn has_event(&self, event: Landmark) -> bool {
        let lab = self.config.lab();
        match event {
            Landmark::Leader | Landmark::Commit | Landmark::RoleChange(None) => lab.has_raft(),
            Landmark::RoleChange(Some(node)) => lab.has_raft() && node.0 < self.config.servers,
            Landmark::Failure(Some(check)) => {
                watched(lab).chain(lab.runtime().history_check()).any(|known| known == check)
            }
            Landmark::Own(mark) => mark.lab == lab || lab.layers().contains(&mark.lab),
            _ => true,
        }
    }

    fn check_event(&self, event: Landmark) -> Result<(), InputError> {
        if self.has_event(event) {
            return Ok(());
        }
        let names = self.config.names();
        let text = event.text(names).unwrap_or_default();
        let events = Landmark::all(names).into_iter().filter(|other| self.has_event(*other));
        let mut possible: Vec<String> = events.filter_map(|other| other.text(names)).collect();
        // Of `failure NAME` and `role_change NODE`, the other names and nodes are of most use.
        let is_alike = |other: &String| other.split(' ').next() == text.split(' ').next();
        if possible.iter().any(is_alike) {
            possible.retain(is_alike);
        }
        Err(refusal(ErrorKind::NeverHappens(text), "", &possible))
    }

    /// Lists the topics that a run with this configuration can answer.
    #[must_use]
    pub fn topics(&self) -> Vec<&'static Topic> {
        let (lab, mut topics) = (self.config.lab(), topics(self.config.lab()));
        let question = |topic: &Topic| Question { word: topic.word, node: None, answer: None };
        topics.retain(|topic| lab.schema().can_answer(self.config, question(topic)));
        topics
    }

    /// Lists the topics that have a query's word and number of subjects, each with the lab that
    /// answers it. In a lab that is made of layers, several may.
    fn candidates(&self, query: &str) -> impl Iterator<Item = (Lab, &'static Topic)> {
        let lab = self.config.lab();
        let (word, subjects) = (query.split(' ').next(), query.split(' ').count() - 1);
        let of_layer =
            |layer: &Lab| layer.schema().topics().into_iter().zip([*layer].into_iter().cycle());
        let layered: Vec<_> = lab.layers().iter().flat_map(of_layer).collect();
        let mut own = self.topics();
        own.retain(|topic| layered.iter().all(|(other, _)| other != topic));
        let all = own.into_iter().map(move |topic| (topic, lab)).chain(layered);
        all.filter(move |(topic, _)| Some(topic.word) == word && topic.about.len() == subjects)
            .map(|(topic, owner)| (owner, topic))
    }

    /// Finds the topic of a query, and the lab that answers it.
    fn topic(&self, query: &str) -> Result<(Lab, &'static Topic), InputError> {
        let about: Vec<&str> = query.split(' ').skip(1).collect();
        // The subject that is unknown, by its place, and what could stand there.
        let mut unknown: Option<(usize, Vec<String>)> = None;
        for (owner, topic) in self.candidates(query) {
            let mut subjects = topic.about.iter().zip(&about).enumerate();
            let refused = subjects.find_map(|(place, (subject, name))| {
                Some((place, self.check_subject(owner, topic, *subject, name).err()?))
            });
            match (refused, &mut unknown) {
                (None, _)
                    if topic.about.starts_with(&[Subject::Server; 2]) && about[0] == about[1] =>
                {
                    return Err(InputError::new(
                        "",
                        ErrorKind::OutOfBounds(Constraint::NameTwoNodes),
                    ));
                }
                (None, _) => return Ok((owner, topic)),
                (Some((place, more)), Some((known, possible))) if place == *known => {
                    possible.extend(more);
                }
                (Some((place, _)), Some((known, _))) if place < *known => {}
                (refused, _) => unknown = refused,
            }
        }
        let lab = self.config.lab();
        let history_check = lab.runtime().history_check().map(Check::name);
        Err(match unknown {
            // The history is judged as a whole, and has no verdict after each step.
            Some((place, _))
                if query.starts_with("check ") && history_check == Some(about[place]) =>
            {
                let possible = vec![format!("failure {}", about[place])];
                InputError::new("", ErrorKind::NoSuchName(shortened(query))).instead(possible)
            }
            Some((place, possible)) => {
                refusal(ErrorKind::NoSuchName(shortened(about[place])), about[place], &possible)
            }
            None => {
                let forms = self.topics().iter().map(|topic| topic.form()).collect();
                InputError::new("", ErrorKind::NoSuchName(shortened(query))).instead(forms)
            }
        })
    }

    /// Checks one subject of a query. The error lists what could stand in its place.
    fn check_subject(
        &self,
        owner: Lab,
        topic: &Topic,
        subject: Subject,
        name: &str,
    ) -> Result<(), Vec<String>> {
        match subject {
            Subject::Server | Subject::Client | Subject::Caller => {
                let (word, answer) = (topic.word, None);
                let has_answer = |node: &NodeName| {
                    let question = Question { word, node: Some(*node), answer };
                    owner.schema().can_answer(self.config, question)
                };
                one_of(name, self.nodes(subject).filter(has_answer))
            }
            Subject::Check => one_of(name, watched(self.config.lab()).map(Check::name)),
            Subject::Request if name.parse::<u64>().is_ok_and(|request| request > 0) => Ok(()),
            Subject::Request => Err(["1", "2", "3", "…"].map(str::to_owned).into()),
            Subject::Name if owner.has_store_clients() && (self.is_closed || name.is_empty()) => {
                one_of(name, self.texts.keys())
            }
            Subject::Name => Ok(()),
        }?;
        owner.schema().check_subject(self.config, topic.word, subject, name)
    }

    /// Keeps those of `names` that can stand as the subject in a place of a topic's queries.
    #[must_use]
    pub fn fitting(&self, topic: &Topic, place: usize, names: &[String]) -> Vec<String> {
        let mut alike: Vec<_> = self.candidates(&topic.form()).collect();
        alike.retain(|(_, other)| other.about == topic.about);
        let fits = |name: &&String| {
            let subject = topic.about[place];
            alike.iter().any(|(owner, it)| self.check_subject(*owner, it, subject, name).is_ok())
        };
        names.iter().filter(fits).cloned().collect()
    }

    /// Lists the nodes that a subject can name.
    pub(super) fn nodes(&self, subject: Subject) -> impl Iterator<Item = NodeName> + use<> {
        let nodes = self.config.names().nodes().map(|(_, name)| name);
        nodes.filter(move |name| subject.includes(*name))
    }
}

impl Session {
    /// Returns the scope in which conditions on the current branch are read.
    #[must_use]
    pub fn scope(&self) -> Scope<'_> {
        Scope::new(self.config(), self.choices())
    }
}
