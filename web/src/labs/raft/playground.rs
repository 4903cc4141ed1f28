//! Raft's free play. It loads with the laboratory, so the first chunk calls it through a trait.

use std::sync::OnceLock;

use lockstep_core::lab::LabView;

use crate::labs::play::{Answer, Key, Moved};
use crate::labs::raft::{answer, keys};
use crate::shared::run::Run;
use crate::shared::words::Language;

/// The methods of [`LabPage`](crate::labs::LabPage) that only free play needs.
pub trait Playground: Sync {
    fn keys(&self, run: &Run, language: Language) -> Vec<Key>;
    fn answer(&self, language: Language, moved: &Moved<'_>) -> Option<Answer>;
    fn facts(&self, moved: &Moved<'_>) -> Vec<u64>;
    fn opening(&self, language: Language, view: &LabView) -> Option<String>;
}

/// The implementation in the laboratory chunk.
pub(crate) struct WholePlayground;

impl Playground for WholePlayground {
    fn keys(&self, run: &Run, language: Language) -> Vec<Key> {
        keys::keys(run, language)
    }

    fn answer(&self, language: Language, moved: &Moved<'_>) -> Option<Answer> {
        answer::answer(language, moved)
    }

    fn facts(&self, moved: &Moved<'_>) -> Vec<u64> {
        answer::facts(moved)
    }

    fn opening(&self, language: Language, view: &LabView) -> Option<String> {
        answer::opening(language, view)
    }
}

static LOADED: OnceLock<&'static dyn Playground> = OnceLock::new();

/// Installs the playground once its chunk has loaded.
pub(crate) fn install(playground: &'static dyn Playground) {
    let _ = LOADED.set(playground);
}

/// Returns the playground, if it has loaded.
pub(super) fn loaded() -> Option<&'static dyn Playground> {
    #[cfg(not(target_family = "wasm"))]
    install(&WholePlayground);
    LOADED.get().copied()
}
