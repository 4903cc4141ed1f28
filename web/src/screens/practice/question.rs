//! The texts of one question: its setting, the question itself, and its explanation.

use lockstep_core::scenario::gallery::{ShortLink, Story};
use lockstep_core::scenario::{Answer, Caption, Words};

use crate::screens::catalogue::practised::Practised;
use crate::shared::run::stories;
use crate::shared::words::Language;

/// A step of a story that asks a question.
#[derive(Debug)]
pub(super) struct Question {
    pub(super) link: ShortLink,
    pub(super) practised: Practised,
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
    pub(super) fn new(link: ShortLink, practised: Practised) -> Self {
        Self { link, practised, steps: steps(link.story) }
    }

    /// Returns the sentences before the question.
    pub(super) fn setting(&self, language: Language) -> &str {
        match self.practised.setting {
            Some(setting) => language.translate(setting),
            None => split(&self.steps[self.link.step], language).0,
        }
    }

    /// Returns the question's text, without the setting.
    pub(super) fn words(&self, language: Language) -> String {
        let step = self.link.step;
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

    /// Returns the next step's text, without the sentences with which the story goes on.
    pub(super) fn explanation(&self, language: Language) -> &str {
        let text = self.steps.get(self.link.step + 1).map_or("", |step| split(step, language).0);
        let is_stop =
            |(at, _): &(usize, &str)| !text[at + 1..].starts_with(|it: char| it.is_ascii_digit());
        let stops = text.match_indices('.').filter(is_stop).chain(text.match_indices('。'));
        let mut ends = stops.map(|(at, stop)| at + stop.len());
        let end = self.practised.sentences.and_then(|count| ends.nth(count - 1));
        &text[..end.unwrap_or(text.len())]
    }

    /// Returns the step at which the story answers the question.
    pub(super) fn answered_at(&self) -> ShortLink {
        ShortLink { step: (self.link.step + 1).min(self.steps.len() - 1), ..self.link }
    }
}

/// Splits a step's text into what it states and what it asks.
fn split(step: &Caption, language: Language) -> (&str, &str) {
    let text = language.caption(&step.english, &step.indonesian);
    if step.ask.as_ref().is_none_or(|question| question.words != Words::Sentence) {
        return (text, "");
    }
    split_before_question(text)
}

/// Splits a text before the sentence that has its first question mark.
fn split_before_question(text: &str) -> (&str, &str) {
    let before_mark = text.split(['?', '？']).next().unwrap_or(text);
    let starts = [". ", "。"].map(|stop| Some(before_mark.rfind(stop)? + stop.len()));
    let (stated, asked) = text.split_at(starts.into_iter().flatten().max().unwrap_or(0));
    (stated.trim_end(), asked)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_question_begins_after_the_last_full_stop_of_either_script() {
        for (text, parts) in [
            ("It is 0.5 s. Who leads? Guess.", ("It is 0.5 s.", "Who leads? Guess.")),
            ("n1 崩溃了。谁会当选？猜一猜。", ("n1 崩溃了。", "谁会当选？猜一猜。")),
            ("谁会当选？", ("", "谁会当选？")),
        ] {
            assert_eq!(split_before_question(text), parts);
        }
    }
}
