//! A story's question as practice asks it: without the steps before it.

use crate::shared::words::Text;

/// A question that stands alone.
#[derive(Clone, Copy, Debug)]
pub struct Practised {
    pub(crate) story: &'static str,
    /// The step, counted from 1 as in a short link.
    pub(crate) number: usize,
    /// The sentences before the question. `None`: those of its step.
    pub(crate) setting: Option<Text>,
    /// Whether the picture is shown before the answer.
    pub(crate) shows_picture: bool,
    /// The options that change the picture, as in a chapter's figure.
    pub(crate) figure: &'static str,
    /// The number of the next step's sentences that explain the answer. `None`: all.
    pub(crate) sentences: Option<usize>,
}
