//! The rules that decided a story's steps, for [Show the code](crate::tools::code).
//!
//! A step names a [`Rule`](crate::shared::run::rule::Rule) and a node in the story's file of facts.

#[cfg(test)]
mod tests;

use crate::screens::story::Telling;
use crate::shared::run::Run;

/// The rule that decided a step, and the node at which it fired.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Decision {
    story: &'static str,
    /// The step on the story's first branch, counted from 1.
    step: usize,
    pub(crate) rule: &'static str,
    pub(crate) node: &'static str,
}

const DECISIONS: &[Decision] = &include!(concat!(env!("OUT_DIR"), "/story_code.rs"));

/// Returns the decision of the step at this index, as long as the step is true of the run.
pub(crate) fn decision(telling: &Telling, run: &Run, step: usize) -> Option<&'static Decision> {
    let story = telling.of_gallery(run).filter(|_| !telling.is_left(run))?;
    let caption = *telling.steps(run).get(step)?;
    // The demo shows a step while it plays towards it.
    let is_true = caption.at > run.scene.moment || run.is_so(caption);
    let is_its = |it: &&Decision| it.story == story.name() && it.step == step + 1;
    DECISIONS.iter().find(is_its).filter(|_| caption.branch == 0 && is_true)
}
