//! Drafts on the page: stores the open one after each change, and opens a stored one.

use crate::app::action::{Action, Open};
use crate::app::effect::Effect;
use crate::app::features::trail;
use crate::app::model::Model;
use crate::app::update::{open, update};
use crate::screens::story_editor;
use crate::tools::saved::Memory;
use crate::tools::saved::draft::{Draft, Kind};
use crate::tools::saved::drafts::Occasion;

/// The progress of storing the open run as a draft.
#[derive(Debug, Default)]
pub struct Drafting {
    /// The kind of draft that it was last stored as.
    pub(crate) kind: Option<Kind>,
    /// Whether no editor has touched it since.
    pub(crate) is_kept: bool,
}

/// Stores the open run if it is a draft: at once after an edit, and else when `effects` write it
/// into the browser's history.
pub(crate) fn keep(model: &mut Model, effects: &[Effect]) -> Option<Effect> {
    let is_told = effects.iter().any(|it| matches!(it, Effect::Tell(step) if step.place.is_draft));
    let was_kept = std::mem::replace(&mut model.per_run.drafting.is_kept, true);
    if was_kept && !is_told || model.run.window.embed.is_some() {
        return None;
    }
    let draft = Draft::of_run(&trail::work(model).ok()?, model.run.origin)?;
    let is_same = model.per_run.drafting.kind.replace(draft.kind) == Some(draft.kind);
    let occasion = if is_same { Occasion::Continued } else { Occasion::Opened };
    Some(Effect::Memory(Memory::PutDraft(Box::new(draft), occasion)))
}

/// Opens a story or an exercise in its editor, and a list on its page.
pub(crate) fn edit(model: &mut Model, draft: Draft) -> Vec<Effect> {
    if draft.kind == Kind::List {
        return update(model, Action::Open(Open::Link(draft.link)));
    }
    let mut effects = open::decoded(model, &draft.link, draft.origin);
    if draft.kind == Kind::Story {
        effects.extend(update(model, Action::Author(story_editor::Action::Write(true))));
    }
    effects
}
