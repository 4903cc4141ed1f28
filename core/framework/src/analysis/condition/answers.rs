//! Checks the answer in a fact against the [`Values`] that its query can give.

use super::scope::{Scope, refusal};
use super::{Fact, MILLION, Relation, number};
use crate::format::text::parse_duration;
use crate::format::word::{instead, shortened};
use crate::format::{Constraint, ErrorKind, InputError, Kind};
use crate::lab::Lab;
use crate::lab::query::{MORE, Max, NOBODY, NOTHING, Question, Subject, Topic, Values, one_of};

/// The precision of answers that are times, in microseconds.
const TENTH_US: u64 = 100_000;

impl Scope<'_> {
    /// Checks that a query of `topic`, which `owner` answers, can satisfy a fact.
    pub(super) fn check_answer(
        &self,
        owner: Lab,
        topic: &Topic,
        Fact { query, relation, answer }: &Fact,
        is_literal: bool,
    ) -> Result<(), InputError> {
        if matches!(relation, Relation::AtLeast | Relation::AtMost) {
            return self.check_bound(topic, query, *relation, answer);
        }
        let must_be = |is_so: bool, kind| match is_so {
            true => Ok(()),
            false => Err(InputError::new("", ErrorKind::NotA(kind))),
        };
        let checked = match topic.values {
            _ if answer == NOTHING && topic.is_optional => Ok(()),
            Values::Count | Values::Integer => {
                let whole = answer.parse::<i128>().ok().filter(|it| it.to_string() == *answer);
                must_be(whole.is_some(), Kind::Number)?;
                if let Some(max) = self.max(topic).filter(|max| whole > Some((*max).into())) {
                    return Err(InputError::new(
                        "",
                        ErrorKind::OutOfBounds(Constraint::LieBetween(0, max)),
                    ));
                }
                let is_possible = whole >= Some(0) || topic.values == Values::Integer;
                if is_possible { Ok(()) } else { one_of("", ["0", "1", "2", "…"]) }
            }
            Values::Time => {
                let time_us = parse_duration(answer);
                must_be(time_us.is_some(), Kind::Time)?;
                let tenths = time_us.unwrap_or(0) / TENTH_US;
                let around = [tenths, tenths + 1].map(|it| format!("{}.{} s", it / 10, it % 10));
                if time_us == Some(tenths * TENTH_US) { Ok(()) } else { Err(around.into()) }
            }
            Values::Words(words) => {
                let node = query.split(' ').nth(1).and_then(|name| name.parse().ok());
                let can_come = |word: &&&str| {
                    let question = Question { word: topic.word, node, answer: Some(word) };
                    owner.schema().can_answer(self.config, question)
                };
                one_of(answer, words.iter().filter(can_come))
            }
            Values::SmallCount => one_of(answer, ["0", "1", "2", MORE]),
            Values::Server | Values::Client => one_of(answer, self.node_answers(topic)),
            Values::Servers | Values::Clients => self.check_nodes(topic, answer),
            Values::Text(_) if is_literal => Ok(()),
            Values::Text(words) => self.check_text(words, answer),
            Values::Name | Values::Numbers => {
                owner.schema().check_answer(self.config, topic.word, answer)
            }
        };
        checked.map_err(|mut possible| {
            possible.extend(topic.is_optional.then(|| NOTHING.to_owned()));
            let wrong = ErrorKind::NeverAnswered(shortened(answer));
            match topic.values {
                // The nearest spelling of a number is no help.
                Values::Count | Values::Time | Values::Numbers => {
                    InputError::new("", wrong).instead(possible)
                }
                _ => refusal(wrong, answer, &possible),
            }
        })
    }

    /// Checks the number after `at least` or `at most`.
    fn check_bound(
        &self,
        topic: &Topic,
        query: &str,
        relation: Relation,
        bound: &str,
    ) -> Result<(), InputError> {
        let problem = |wrong| Err(InputError::new("", wrong));
        let (signed, max) = match topic.values {
            Values::Words(_) | Values::Name => {
                let words = if let Values::Words(words) = topic.values { words } else { &["…"] };
                let facts: Vec<_> = words.iter().map(|word| format!("{query} is {word}")).collect();
                return Err(refusal(ErrorKind::NotComparable(shortened(query)), "", &facts));
            }
            Values::Time if parse_duration(bound).is_some() => return Ok(()),
            Values::Time if number(bound).is_none() => return problem(ErrorKind::NotA(Kind::Time)),
            Values::SmallCount if bound == MORE && relation == Relation::AtLeast => return Ok(()),
            Values::Integer | Values::Text(_) => (true, None),
            Values::Server | Values::Client => (false, Some(1)),
            Values::Servers | Values::Clients => {
                (false, Some(self.node_answers(topic).len() as u64 - 1))
            }
            Values::Count => (false, self.max(topic)),
            Values::SmallCount | Values::Time | Values::Numbers => (false, None),
        };
        let Some(number) = number(bound) else { return problem(ErrorKind::NotA(Kind::Number)) };
        let is_too_high =
            |max: u64| relation == Relation::AtLeast && number > i128::from(max) * MILLION;
        match max {
            Some(max) if number < 0 || is_too_high(max) => {
                problem(ErrorKind::OutOfBounds(Constraint::LieBetween(0, max)))
            }
            None if number < 0 && !signed => {
                let possible = ["0", "1", "2", "…"].map(str::to_owned).into();
                Err(InputError::new("", ErrorKind::NeverAnswered(shortened(bound)))
                    .instead(possible))
            }
            _ => Ok(()),
        }
    }

    /// Returns the highest answer that a topic's queries can have in this run.
    fn max(&self, topic: &Topic) -> Option<u64> {
        Some(match topic.max? {
            Max::Servers => self.config.servers.into(),
            Max::Clients => self.nodes(Subject::Client).count() as u64,
            Max::Percent => 100,
        })
    }

    /// Lists the nodes that a topic's answers can name, and `nobody`.
    pub(super) fn node_answers(&self, topic: &Topic) -> Vec<String> {
        let is_of_servers = matches!(topic.values, Values::Server | Values::Servers);
        let nodes = self.nodes(if is_of_servers { Subject::Server } else { Subject::Client });
        nodes.map(|name| name.to_string()).chain([NOBODY.to_owned()]).collect()
    }

    /// Checks a list of nodes: each is named once, and servers in ascending order.
    fn check_nodes(&self, topic: &Topic, answer: &str) -> Result<(), Vec<String>> {
        let (known, named) = (self.node_answers(topic), answer.split(' ').collect::<Vec<_>>());
        if answer == NOBODY {
            return Ok(());
        }
        let nodes = known.iter().map(String::as_str).filter(|name| *name != NOBODY);
        let sorted: Vec<&str> = nodes.filter(|name| named.contains(name)).collect();
        match sorted.len() == named.len() {
            true if sorted == named || topic.values == Values::Clients => Ok(()),
            true => Err(vec![sorted.join(" ")]),
            false => Err(known),
        }
    }

    /// Checks an answer that is one of `words` or a value of the store.
    fn check_text(&self, words: &[&str], answer: &str) -> Result<(), Vec<String>> {
        // A person may still write a new value. But several words are more likely the rest of a
        // sentence, and one that is close to a fixed answer is more likely a misspelling.
        let fixed = [words, &[NOTHING, NOBODY]].concat();
        let is_misspelt = || instead(answer, &fixed).len() < fixed.len();
        let may_come = !self.is_closed && !answer.contains(' ') && !is_misspelt();
        if may_come || self.texts.can_hold(answer) {
            return Ok(());
        }
        one_of(answer, words.iter().copied().chain(self.texts.values()))
    }
}
