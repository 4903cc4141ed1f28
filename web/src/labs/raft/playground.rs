//! Raft's free play, which the first chunk calls indirectly. The keys load with the viewer, because
//! stories have them too, and the answers with the laboratory.

use std::sync::OnceLock;

use lockstep_core::lab::LabView;

use crate::labs::play::{Answer, Key, Moved};
use crate::labs::raft::{answer, keys};
use crate::shared::run::Run;
use crate::shared::words::Language;

/// The methods of [`LabPage`](crate::labs::LabPage) that only free play needs.
pub trait Playground: Sync {
    fn answer(&self, language: Language, moved: &Moved<'_>) -> Option<Answer>;
    fn facts(&self, moved: &Moved<'_>) -> Vec<u64>;
    fn opening(&self, language: Language, view: &LabView) -> Option<String>;
}

/// The implementation in the laboratory chunk.
pub(crate) struct WholePlayground;

impl Playground for WholePlayground {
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

/// The function that lists Raft's keys.
pub(crate) type Keys = fn(&Run, Language) -> Vec<Key>;

/// The implementation in the viewer chunk.
pub(crate) const KEYS: Keys = keys::keys;

static LOADED_KEYS: OnceLock<Keys> = OnceLock::new();

/// Installs the keys once their chunk has loaded.
pub(crate) fn install_keys(keys: Keys) {
    let _ = LOADED_KEYS.set(keys);
}

/// Lists the keys, if they have loaded.
pub(super) fn loaded_keys(run: &Run, language: Language) -> Vec<Key> {
    #[cfg(not(target_family = "wasm"))]
    install_keys(KEYS);
    LOADED_KEYS.get().map(|keys| keys(run, language)).unwrap_or_default()
}
