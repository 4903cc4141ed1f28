//! A round as a text, which the tab keeps through a reload.
//!
//! The first line has the position and the topic's English name. Each further line has a question's
//! short link and, once it is answered, its verdict. Tabs separate the fields.

use lockstep_core::scenario::Wording;

use crate::screens::practice::Round;
use crate::screens::practice::pool::{Pool, Topic};
use crate::screens::story::Verdict;

/// The field that says that the run gave the answer, and not the story's author.
const OF_RUN: &str = "run";

impl Round {
    pub(super) fn text(&self, topics: &[Topic]) -> String {
        let mut text = format!("{}\t{}", self.position, topics[self.topic].name.english());
        for (index, question) in self.questions.iter().enumerate() {
            text.extend(["\n", &question.link.to_string()]);
            if let Some(Verdict { is_of_run, said, found }) = self.verdicts.get(index) {
                text.extend(["\t", if *is_of_run { OF_RUN } else { "" }]);
                for Wording { english, indonesian } in [said, found] {
                    text.extend(["\t", english, "\t", indonesian]);
                }
            }
        }
        text
    }

    /// Parses a stored round. Returns `None` if it is damaged, or if a release has removed its
    /// topic or one of its questions.
    pub(super) fn read(text: &str, pool: &Pool) -> Option<Self> {
        let topics = &pool.topics;
        let mut lines = text.split('\n');
        let (position, name) = lines.next()?.split_once('\t')?;
        let position: usize = position.parse().ok()?;
        let topic = topics.iter().position(|topic| topic.name.english() == name)?;
        let (mut questions, mut verdicts) = (Vec::new(), Vec::new());
        for line in lines {
            let fields: Vec<&str> = line.split('\t').collect();
            let link = topics[topic].questions.iter().find(|it| it.to_string() == fields[0])?;
            match fields[1..] {
                [] => {}
                [source, said, said_id, found, found_id] if verdicts.len() == questions.len() => {
                    let (said, found) = (wording(said, said_id), wording(found, found_id));
                    verdicts.push(Verdict { is_of_run: source == OF_RUN, said, found });
                }
                _ => return None,
            }
            questions.push(pool.question(*link)?);
        }
        let is_reached = matches!(verdicts.len().checked_sub(position), Some(0 | 1));
        (is_reached && !questions.is_empty()).then_some(Self {
            topic,
            questions,
            verdicts,
            position,
        })
    }
}

fn wording(english: &str, indonesian: &str) -> Wording {
    Wording { english: english.to_owned(), indonesian: indonesian.to_owned() }
}
