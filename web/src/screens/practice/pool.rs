//! The questions and the kinds of problems by topic, and the drawing of a round from them.

use lockstep_core::problems::Kind;
use lockstep_core::scenario::gallery::{ShortLink, Story};
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::random::RandomStream;

use crate::screens::catalogue::practised::Practised;
use crate::screens::catalogue::progress::Progress;
use crate::screens::catalogue::{Subject, SubjectName, subjects};
use crate::screens::practice::ROUND_LENGTH;
use crate::screens::practice::question::Question;
use crate::screens::practice::round::{Item, Matter, fresh};
use crate::shared::words::text;

/// The most problems in a topic's round. Some kinds have few situations, so each comes twice, and
/// two more are added.
const MAX_PROBLEMS: usize = 8;

/// All questions, and their topics.
#[derive(Debug)]
pub(super) struct Pool {
    questions: Vec<(ShortLink, Practised)>,
    /// The last topic has all questions.
    pub(super) topics: Vec<Topic>,
}

/// A subject with enough questions and problems for a round.
#[derive(Debug)]
pub(super) struct Topic {
    pub(super) name: SubjectName,
    pub(super) questions: Vec<ShortLink>,
    pub(super) kinds: Vec<Kind>,
}

impl Topic {
    /// Lists the questions and kinds whose latest answer was right, or those where it was wrong.
    pub(super) fn answered(&self, progress: &Progress, is_right: bool) -> Matter {
        let (questions, kinds) = (self.questions.iter().copied(), self.kinds.iter().copied());
        Matter {
            questions: questions.filter(|it| progress.was_right(*it) == Some(is_right)).collect(),
            kinds: kinds.filter(|it| progress.was_problem_right(*it) == Some(is_right)).collect(),
        }
    }

    fn problem_count(&self) -> usize {
        if self.kinds.is_empty() { 0 } else { (2 * self.kinds.len() + 2).min(MAX_PROBLEMS) }
    }
}

impl Pool {
    /// Collects the questions that the registry lists.
    pub(super) fn new(practised: &[Practised]) -> Self {
        let linked = |question: &Practised| {
            let story = Story::named(question.story)?;
            Some((ShortLink { story, step: question.number - 1 }, *question))
        };
        let questions: Vec<_> = practised.iter().filter_map(linked).collect();
        let topic = |Subject { name, stories }| {
            let links = questions.iter().map(|(link, _)| *link);
            let has = |kind: &Kind| stories.iter().any(|story| story.name() == kind.story());
            let questions = links.filter(|link| stories.contains(&link.story)).collect();
            Topic { name, questions, kinds: Kind::ALL.into_iter().filter(has).collect() }
        };
        let name = SubjectName::Other(text!("Everything", context = "all topics"));
        let topics = subjects().into_iter().chain([Subject::new(name, |_| true)]).map(topic);
        let topics = topics
            .filter(|topic| topic.questions.len() + topic.problem_count() >= ROUND_LENGTH)
            .collect();
        Self { questions, topics }
    }

    /// Draws a round on a topic. Kinds that have not been answered right come first.
    pub(super) fn round(&self, topic: usize, progress: &Progress, seed: u64) -> Vec<Item> {
        let topic = &self.topics[topic];
        let mut kinds = shuffled(topic.kinds.clone(), RandomStream::new(seed).stream(2));
        arrange(&mut kinds, |kind| ((progress.was_problem_right(*kind) == Some(true)).into(), 0));
        self.mix(&topic.questions, (&kinds, topic.problem_count()), progress, seed)
    }

    /// Draws a round on some mistakes. Each problem comes back as a new one of its kind.
    pub(super) fn repeat(&self, mistakes: &Matter, progress: &Progress, seed: u64) -> Vec<Item> {
        self.mix(&mistakes.questions, (&mistakes.kinds, mistakes.kinds.len()), progress, seed)
    }

    /// Spreads some questions evenly among `count` fresh problems.
    fn mix(
        &self,
        questions: &[ShortLink],
        (kinds, count): (&[Kind], usize),
        progress: &Progress,
        seed: u64,
    ) -> Vec<Item> {
        let questions = draw(questions, ROUND_LENGTH - count, progress, seed);
        let (mut items, all) =
            (Vec::from_iter(fresh(kinds, count, seed).map(Item::Problem)), questions.len());
        for (nth, question) in questions.into_iter().filter_map(|it| self.question(it)).enumerate()
        {
            items.insert(nth + (count * (nth + 1)).div_ceil(all + 1), Item::Question(question));
        }
        items
    }

    /// Returns the question at a story's step, if the pool has it.
    pub(super) fn question(&self, link: ShortLink) -> Option<Question> {
        let (_, practised) = self.questions.iter().find(|(other, _)| *other == link)?;
        Some(Question::new(link, *practised))
    }
}

/// Draws `count` questions in random order. Prefers those that have not been answered right, and
/// among those, questions from different stories.
pub(super) fn draw(
    candidates: &[ShortLink],
    count: usize,
    progress: &Progress,
    seed: u64,
) -> Vec<ShortLink> {
    let is_known = |question: ShortLink| progress.was_right(question) == Some(true);
    let candidates = shuffled(candidates.to_vec(), RandomStream::new(seed).stream(0));
    let mut ranked: Vec<(ShortLink, (u64, u64))> = Vec::new();
    for (index, question) in candidates.iter().copied().enumerate() {
        let precedes = |other: &&ShortLink| {
            other.story == question.story && is_known(**other) == is_known(question)
        };
        let siblings = candidates[..index].iter().filter(precedes).count();
        ranked.push((question, (is_known(question).into(), siblings as u64)));
    }
    arrange(&mut ranked, |(_, rank)| *rank);
    let chosen: Vec<_> = ranked.iter().take(count).map(|(question, _)| *question).collect();
    let mut round = shuffled(chosen, RandomStream::new(seed).stream(1));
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

fn shuffled<T>(items: Vec<T>, rng: RandomStream) -> Vec<T> {
    let mut numbered: Vec<_> = (0..).zip(items).collect();
    arrange(&mut numbered, |(number, _)| (rng.draw(*number, 0), 0));
    numbered.into_iter().map(|(_, item)| item).collect()
}
