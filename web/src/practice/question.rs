//! The texts of one question: what led up to it, the question itself, and its explanation.

use lockstep_core::scenario::gallery::{ShortLink, Story};
use lockstep_core::scenario::{Answer, Caption, Words};

use crate::run::stories;
use crate::words::{Language, say};

/// A step of a story that asks a question.
#[derive(Debug)]
pub(super) struct Question {
    pub(super) link: ShortLink,
    /// All steps of the story.
    steps: Vec<Caption>,
}

/// Returns the steps on a story's first branch.
pub(super) fn steps(story: Story) -> Vec<Caption> {
    let mut steps = stories::scenario(story).notes();
    steps.retain(|step| step.branch == 0);
    steps
}

impl Question {
    pub(super) fn new(link: ShortLink) -> Self {
        Self { link, steps: steps(link.story) }
    }

    /// Returns what the story says and asks before the question, step by step.
    pub(super) fn context(&self, language: Language) -> Vec<String> {
        let said = |step: usize| split(&self.steps[step], language).0;
        let earlier = |step| format!("{} {}", said(step), self.asked_at(step, language));
        let earlier = (0..self.link.step).map(earlier).filter(|text| !text.trim().is_empty());
        // The picture shows only the last step.
        let dated = |text| say!(language, "Earlier: {text}", "Sebelumnya: {text}");
        let mut context: Vec<String> = earlier.map(dated).collect();
        context.extend(Some(said(self.link.step).to_owned()).filter(|text| !text.is_empty()));
        context
    }

    /// Returns the question itself.
    pub(super) fn words(&self, language: Language) -> String {
        self.asked_at(self.link.step, language)
    }

    /// Returns the question at a step; an empty text if the step asks none.
    fn asked_at(&self, step: usize, language: Language) -> String {
        let caption = &self.steps[step];
        match caption.ask.as_ref().map(|question| (&question.words, &question.answer)) {
            Some((Words::Written(words), _)) => language.text(words).to_owned(),
            Some((Words::Usual, Answer::Run(query))) => {
                let words = language.question(self.link.story.section().lab(), query);
                language.asked_at(&words, self.steps[step + 1].at.time_us)
            }
            _ => split(caption, language).1.to_owned(),
        }
    }

    /// Returns the next step's sentence, without any question that it goes on to ask.
    pub(super) fn explanation(&self, language: Language) -> &str {
        self.steps.get(self.link.step + 1).map_or("", |step| split(step, language).0)
    }

    /// Returns the step at which the story answers the question.
    pub(super) fn answered_at(&self) -> ShortLink {
        ShortLink { step: (self.link.step + 1).min(self.steps.len() - 1), ..self.link }
    }
}

/// Splits a step's text into what it states and what it asks.
fn split(step: &Caption, language: Language) -> (&str, &str) {
    let text = language.pick(&step.english, &step.indonesian);
    if step.ask.as_ref().is_none_or(|question| question.words != Words::Sentence) {
        return (text, "");
    }
    let before_question = text.split('?').next().unwrap_or(text);
    before_question.rfind(". ").map_or(("", text), |end| (&text[..=end], &text[end + 2..]))
}
