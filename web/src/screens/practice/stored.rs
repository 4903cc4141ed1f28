//! A round as a text, which the tab keeps through a reload.
//!
//! The first line has the position, and the topic's English name or the address that has asked for
//! the problems. Each further line has an item's address and, once it is answered, its result. Tabs
//! separate the fields.

use lockstep_core::problems::{Answer, Request};
use lockstep_core::scenario::Wording;

use crate::screens::practice::pool::{Pool, Topic};
use crate::screens::practice::round::{Item, Outcome, Round, Source};
use crate::screens::story::Verdict;

/// The field that says that the run gave the answer, and not the story's author.
const OF_RUN: &str = "run";

impl Round {
    /// Returns the text of the round, unless it is homework, which follows from its answers.
    pub(super) fn text(&self, topics: &[Topic], address: &str) -> Option<String> {
        let name = match self.source {
            Source::Topic(topic) => &topics[topic].name.english(),
            Source::Asked(_) => address,
            Source::Homework(..) | Source::HandedIn(..) => return None,
        };
        let mut text = format!("{}\t{name}", self.position);
        for (index, item) in self.items.iter().enumerate() {
            text += &match item {
                Item::Question(question) => format!("\n{}", question.link),
                Item::Problem(address) => format!("\n{address}"),
            };
            match self.results.get(index) {
                Some(Outcome::Question(Verdict { is_of_run, said, found })) => {
                    text.extend(["\t", if *is_of_run { OF_RUN } else { "" }]);
                    for Wording { english, indonesian } in [said, found] {
                        text.extend(["\t", english, "\t", indonesian]);
                    }
                }
                Some(Outcome::Problem(Answer(picks), is_right)) => {
                    text.extend(["\t", &picks.to_string(), "\t", &is_right.to_string()]);
                }
                None => {}
            }
        }
        Some(text)
    }

    /// Parses a stored round. Returns `None` if it is damaged, or if a release has removed its
    /// topic or one of its items.
    pub(super) fn read(text: &str, pool: &Pool) -> Option<Self> {
        let topics = &pool.topics;
        let mut lines = text.split('\n');
        let (position, name) = lines.next()?.split_once('\t')?;
        let topic = topics.iter().position(|topic| topic.name.english() == name);
        let asked = || Some(Source::Asked(Request::read(name)?.ok()?));
        let source = topic.map(Source::Topic).or_else(asked)?;
        let mut round = Self { position: position.parse().ok()?, ..Self::new(source, Vec::new()) };
        for line in lines {
            let fields: Vec<&str> = line.split('\t').collect();
            let item = match Request::read(fields[0]) {
                Some(request) => Item::Problem(request.ok()?.first(0)),
                None => {
                    let link =
                        topics[topic?].questions.iter().find(|it| it.to_string() == fields[0]);
                    Item::Question(pool.question(*link?)?)
                }
            };
            if fields.len() > 1 {
                let is_next = round.results.len() == round.items.len();
                round.results.push(result(&item, &fields[1..]).filter(|_| is_next)?);
            }
            round.items.push(item);
        }
        let is_reached = matches!(round.results.len().checked_sub(round.position), Some(0 | 1));
        (is_reached && !round.items.is_empty()).then_some(round)
    }
}

fn result(item: &Item, fields: &[&str]) -> Option<Outcome> {
    Some(match (item, fields) {
        (Item::Question(_), [source, said, said_id, found, found_id]) => {
            let (said, found) = (wording(said, said_id), wording(found, found_id));
            Outcome::Question(Verdict { is_of_run: *source == OF_RUN, said, found })
        }
        (Item::Problem(_), [picks, is_right]) => {
            Outcome::Problem(Answer(picks.parse().ok()?), is_right.parse().ok()?)
        }
        _ => return None,
    })
}

fn wording(english: &str, indonesian: &str) -> Wording {
    Wording { english: english.to_owned(), indonesian: indonesian.to_owned() }
}
