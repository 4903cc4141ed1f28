//! Finds the current caption, and checks that it is still true at the cursor.

use std::sync::OnceLock;

use lockstep_core::lab::Session;
use lockstep_core::scenario::{Caption, Origin, contradiction};
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::time::Moment;

use crate::shared::run::{self, Run};
use crate::shared::words::Language;

/// A test of whether a run confirms the answer that a caption gives to a query.
pub type Confirms = fn(&Session, Origin, &str, &str) -> bool;

/// The full test, loaded with the viewer chunk. The first story needs only a text comparison.
static CONFIRMS: OnceLock<Confirms> = OnceLock::new();

/// Tests a caption's answer, allowing for units and for the changes since the run's release.
#[must_use]
pub fn confirms(session: &Session, origin: Origin, query: &str, said: &str) -> bool {
    contradiction(session, origin, query, said).is_none()
}

/// Installs the full test.
pub fn install(confirms: Confirms) {
    let _ = CONFIRMS.set(confirms);
}

impl Run {
    /// Returns a branch's captions in order, including its ancestors' up to each fork.
    #[must_use]
    pub fn told_on(&self, mut branch: usize) -> Vec<&Caption> {
        let (mut told, mut end) = (Vec::new(), None::<Moment>);
        while let Some(info) = self.scene.branches.get(branch) {
            let is_here = |caption: &&Caption| {
                caption.branch == branch && end.is_none_or(|end| caption.at <= end)
            };
            told.splice(0..0, self.captions.iter().filter(is_here));
            let Some((parent, at)) = info.parent else { break };
            end = Some(end.map_or(at, |end| end.min(at)));
            branch = parent;
        }
        // A branch's caption may be dated before its fork.
        arrange(&mut told, |said| (said.at.time_us, said.at.taken.into()));
        told
    }

    /// Returns the latest caption up to the cursor.
    fn last_said(&self) -> Option<&Caption> {
        let told = self.told_on(self.scene.branch).into_iter();
        told.take_while(|caption| caption.at <= self.scene.moment).last()
    }

    /// Checks the latest caption's expectations, and sets `is_outdated`.
    pub fn judge(&mut self) {
        let expect = self.last_said().map(|caption| caption.expect.as_slice()).unwrap_or_default();
        #[cfg(not(target_family = "wasm"))]
        install(confirms);
        let origin = if self.origin == run::Origin::Link { Origin::Link } else { Origin::File };
        let is_so = |(query, said): &(String, String)| match CONFIRMS.get() {
            Some(confirms) => confirms(&self.session, origin, query, said),
            None => self.session.answer(query) == *said,
        };
        self.is_outdated = !expect.iter().all(is_so);
    }

    /// Returns whether a caption is still true.
    #[must_use]
    pub fn is_so(&self, caption: &Caption) -> bool {
        if caption.expect.is_empty() { self.stands(caption.at) } else { !self.is_outdated }
    }

    /// Returns whether a caption without expectations still applies. It describes the choices
    /// before it, so a later intervention or fork ends it.
    #[must_use]
    pub fn stands(&self, said_at: Moment) -> bool {
        let Self { session, scene, .. } = self;
        let parted = scene.branches.get(scene.branch).and_then(|info| info.parent);
        let is_elsewhere = parted.is_some_and(|(_, at)| said_at <= at && at < scene.moment);
        !is_elsewhere && !session.has_acted(said_at, scene.moment)
    }

    /// Returns the current caption's text, or `None` if it is empty and only marks its moment.
    #[must_use]
    pub fn said(&self, language: Language) -> Option<&str> {
        let said = self.caption().map(|said| language.caption(&said.english, &said.indonesian));
        said.filter(|said| !said.is_empty())
    }

    /// Returns the latest caption up to the cursor, if it is still true.
    #[must_use]
    pub fn caption(&self) -> Option<&Caption> {
        self.last_said().filter(|caption| self.is_so(caption))
    }

    /// Returns the sentence of the step at the cursor as the reader sees it, if its picture is
    /// plain.
    pub(crate) fn plain_sentence(&self, language: Language) -> Option<&str> {
        let step = self.is_plain().then(|| self.caption())??;
        let is_here = step.at == self.scene.moment && [0, step.branch].contains(&self.scene.branch);
        is_here.then(|| language.caption(&step.english, &step.indonesian))
    }
}
