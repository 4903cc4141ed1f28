//! A story's question as practice asks it: without the steps before it.

use crate::shared::words::Text;

/// A question that stands alone.
#[derive(Clone, Copy, Debug)]
pub struct Practised {
    /// The name of its story.
    pub(crate) story: &'static str,
    /// Its step, counted from 1 as in a short link.
    pub(crate) number: usize,
    /// The sentences before the question. `None`: those of its step.
    pub(crate) setting: Option<Text>,
    /// Whether the picture is shown before the answer.
    pub(crate) shows_picture: bool,
}

/// Takes a question whose step needs none of the steps before it.
pub(super) const fn as_told(story: &'static str, number: usize) -> Practised {
    Practised { story, number, setting: None, shows_picture: true }
}

/// Takes a question, and gives it a setting in place of its step's sentences.
pub(super) const fn asks(story: &'static str, number: usize, setting: Text) -> Practised {
    Practised { setting: Some(setting), ..as_told(story, number) }
}

impl Practised {
    /// Holds back a picture that would give the answer away.
    pub(super) const fn without_picture(self) -> Self {
        Self { shows_picture: false, ..self }
    }
}
