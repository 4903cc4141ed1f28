//! The questions of practice by topic, and the drawing of a round from them.

use lockstep_core::scenario::gallery::{ShortLink, Story};
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::random::Luck;

use crate::screens::catalogue::practised::Practised;
use crate::screens::catalogue::progress::Progress;
use crate::screens::catalogue::{Subject, SubjectName, subjects};
use crate::screens::practice::ROUND_LENGTH;
use crate::screens::practice::question::Question;
use crate::shared::words::text;

/// All questions, and their topics.
#[derive(Debug)]
pub(super) struct Pool {
    questions: Vec<(ShortLink, Practised)>,
    /// The last topic has all questions.
    pub(super) topics: Vec<Topic>,
}

/// A subject with enough questions for a round.
#[derive(Debug)]
pub(super) struct Topic {
    pub(super) name: SubjectName,
    pub(super) questions: Vec<ShortLink>,
}

impl Topic {
    /// Lists the questions whose latest answer was right, or those whose latest answer was wrong.
    pub(super) fn answered(&self, progress: &Progress, is_right: bool) -> Vec<ShortLink> {
        let questions = self.questions.iter().copied();
        questions.filter(|question| progress.was_right(*question) == Some(is_right)).collect()
    }
}

impl Pool {
    /// Collects the questions that the registry lists.
    pub(super) fn new(practised: &[Practised]) -> Self {
        let linked = |question: &Practised| {
            let story = Story::ALL.into_iter().find(|story| story.name() == question.story)?;
            Some((ShortLink { story, step: question.number - 1 }, *question))
        };
        let questions: Vec<_> = practised.iter().filter_map(linked).collect();
        let topic = |Subject { name, stories }| {
            let links = questions.iter().map(|(link, _)| *link);
            Topic { name, questions: links.filter(|link| stories.contains(&link.story)).collect() }
        };
        let name = SubjectName::Other(text!("Everything", context = "all topics"));
        let topics = subjects().into_iter().chain([Subject::new(name, |_| true)]).map(topic);
        let topics = topics.filter(|topic| topic.questions.len() >= ROUND_LENGTH).collect();
        Self { questions, topics }
    }

    /// Returns the question at a story's step, if the pool has it.
    pub(super) fn question(&self, link: ShortLink) -> Option<Question> {
        let (_, practised) = self.questions.iter().find(|(other, _)| *other == link)?;
        Some(Question::new(link, *practised))
    }
}

/// Draws a round in random order. Prefers questions that have not been answered right, and among
/// those, questions from different stories.
pub(super) fn draw(candidates: &[ShortLink], progress: &Progress, seed: u64) -> Vec<ShortLink> {
    let is_known = |question: ShortLink| progress.was_right(question) == Some(true);
    let candidates = shuffled(candidates, Luck::new(seed).stream(0));
    let mut ranked: Vec<(ShortLink, (u64, u64))> = Vec::new();
    for (index, question) in candidates.iter().copied().enumerate() {
        let precedes = |other: &&ShortLink| {
            other.story == question.story && is_known(**other) == is_known(question)
        };
        let siblings = candidates[..index].iter().filter(precedes).count();
        ranked.push((question, (is_known(question).into(), siblings as u64)));
    }
    arrange(&mut ranked, |(_, rank)| *rank);
    let chosen: Vec<_> = ranked.iter().take(ROUND_LENGTH).map(|(question, _)| *question).collect();
    let mut round = shuffled(&chosen, Luck::new(seed).stream(1));
    // A story's questions keep their order: a later one's setting may answer an earlier one.
    for first in 0..round.len() {
        for second in first + 1..round.len() {
            if round[first].story == round[second].story && round[first].step > round[second].step {
                round.swap(first, second);
            }
        }
    }
    round
}

fn shuffled(questions: &[ShortLink], rng: Luck) -> Vec<ShortLink> {
    let mut numbered: Vec<_> = (0..).zip(questions).collect();
    arrange(&mut numbered, |(number, _)| (rng.draw(*number, 0), 0));
    numbered.into_iter().map(|(_, question)| *question).collect()
}
