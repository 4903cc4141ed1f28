//! The chapters that the reader has finished. A chapter's page stores that without the program
//! (`web/runtime/chapters.js`).

use crate::screens::chapters::Chapter;
use crate::store::{Kind, Store};

/// The finished chapters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Read(Vec<Chapter>);

impl Read {
    pub(crate) fn of(store: &Store) -> Self {
        let is_read = |chapter: &Chapter| store.read(&Kind::Chapter.slot(chapter.slug())).is_some();
        Self(Chapter::all().filter(is_read).collect())
    }

    pub(crate) fn has(&self, chapter: Chapter) -> bool {
        self.0.contains(&chapter)
    }

    pub(crate) const fn count(&self) -> usize {
        self.0.len()
    }

    /// Returns the first unread chapter, once the reader has finished any.
    pub(crate) fn next(&self) -> Option<Chapter> {
        Chapter::all().find(|chapter| !self.has(*chapter)).filter(|_| self.count() > 0)
    }
}
