//! The questions that can be reasoned out, by topic, and the drawing of a round from them.
//!
//! A story's question is in the pool unless futures answer it, its words call it a guess, or the
//! registry lists it in [`NOT_PRACTISED`]. A test checks that reseeding a run at a question of the
//! pool does not change the answer.

use lockstep_core::scenario::gallery::{ShortLink, Story};
use lockstep_core::scenario::{Answer, Caption, Wording};
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::random::Luck;

use crate::find::progress::Progress;
use crate::find::{NOT_PRACTISED, Subject, subjects};
use crate::practice::ROUND_LENGTH;
use crate::practice::question::steps;
use crate::practice::words::PracticeWord;
use crate::words::Language;

/// A subject with enough questions for a round.
#[derive(Debug)]
pub(super) struct Topic {
    pub(super) name: Wording,
    pub(super) questions: Vec<ShortLink>,
}

impl Topic {
    /// Lists the questions whose latest answer was right, or those whose latest answer was wrong.
    pub(super) fn answered(&self, progress: &Progress, is_right: bool) -> Vec<ShortLink> {
        let questions = self.questions.iter().copied();
        questions.filter(|question| progress.was_right(*question) == Some(is_right)).collect()
    }
}

/// Lists the topics. The last one has all questions.
pub(super) fn topics() -> Vec<Topic> {
    let pool: Vec<ShortLink> = Story::ALL.into_iter().flat_map(questions).collect();
    let name = |language: Language| language.practice(PracticeWord::Everything).to_owned();
    let topic = |Subject { name, stories }| {
        let questions = pool.iter().copied().filter(|question| stories.contains(&question.story));
        Topic { name, questions: questions.collect() }
    };
    let topics = subjects().into_iter().chain([Subject::new(name, |_| true)]).map(topic);
    topics.filter(|topic| topic.questions.len() >= ROUND_LENGTH).collect()
}

/// Lists the questions of a story that are in the pool.
fn questions(story: Story) -> Vec<ShortLink> {
    let is_in_pool = |(step, caption): &(usize, Caption)| {
        asks_for_reasoning(caption) && !NOT_PRACTISED.contains(&(story.name(), step + 1))
    };
    let steps = steps(story).into_iter().enumerate();
    steps.filter(is_in_pool).map(|(step, _)| ShortLink { story, step }).collect()
}

/// Tells whether a step asks a question with one right answer, and does not call it a guess.
pub(super) fn asks_for_reasoning(caption: &Caption) -> bool {
    let Some(question) = &caption.ask else { return false };
    let says_guess = |text: &str| text.to_ascii_lowercase().contains("guess");
    matches!(question.answer, Answer::Run(_) | Answer::Written { .. })
        && !says_guess(&caption.english)
        && !question.written().is_some_and(|words| says_guess(&words.english))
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
    // A story's questions keep their order: a later one is shown with the earlier one's answer.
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
