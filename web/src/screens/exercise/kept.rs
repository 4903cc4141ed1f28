//! Keeps the attempt on the screen and the [stored](super::stored) ones in step.
//!
//! A change continues the version that the tab has shown. The tab then shows the newest version,
//! which may be another tab's, and lists the others.

use lockstep_core::scenario::exercise::HandIn;
use lockstep_core::scenario::{Scenario, Wording};
use lockstep_core::sim::digest::Digest;

use crate::screens::exercise::stored::{self, Entry, Work};
use crate::screens::exercise::{Note, Request, Solving, Stage};
use crate::store::{Slot, Store};

/// The number of attempts besides the last one, from which a new one replaces an unexplained one.
pub(super) const MAX_SET_ASIDE: usize = 5;
/// The most attempts that are remembered as checked.
const MAX_CHECKED: usize = 40;

/// One tab's knowledge of the stored attempts.
#[derive(Debug, Default)]
pub(super) struct Kept {
    /// The other attempts, the newest first.
    pub(super) set_aside: Vec<Entry>,
    /// The digests of the attempts that were checked, the newest last.
    pub(super) checked: Vec<u64>,
    state: State,
    /// The attempts' slot, unless the state is [`State::Detached`].
    slot: Option<Slot>,
    /// The key of the version that the next change continues.
    key: Option<String>,
    /// The contents of the version at `key`, or the opened work until one is stored.
    known: Entry,
    /// The store's revision when it was last read.
    revision: u64,
    /// Whether the work on the screen may have changed since.
    pub(super) is_due: bool,
    /// Whether the tab has come back to this work, and has not read the store since.
    pub(super) is_back: bool,
    /// Whether the browser has refused to store an attempt.
    pub(super) is_refused: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum State {
    /// The work of a link or a file is shown as it is. Nothing is stored until it changes, so
    /// reading a hand-in leaves no attempt behind.
    #[default]
    Detached,
    /// The stored attempt is about to replace the one on the screen.
    Joining,
    /// The tab and the store follow each other.
    Joined,
}

impl Kept {
    /// Tells whether the work that is shown is that of a link or a file, and is unchanged.
    pub(super) fn is_detached(&self) -> bool {
        self.state == State::Detached
    }

    /// Tells whether the browser keeps the work that is shown.
    pub(super) fn is_stored(&self) -> bool {
        self.state == State::Joined && !self.is_refused
    }
}

impl Solving {
    pub(super) fn work(&self) -> Work {
        Work::of(&self.assignment.hand_in(&self.moves, self.own.clone()))
    }

    fn show_work(&mut self, Work { attempt, reason }: Work) {
        (self.moves, self.own.setting, self.own.reason) = (attempt.moves, attempt.setting, reason);
    }

    fn entry(&self) -> Entry {
        let (work, known) = (self.work(), &self.kept.known);
        let is_reached =
            self.is_reached() || known.is_reached && known.work.attempt == work.attempt;
        Entry { work, tries: self.own.tries, checked: self.kept.checked.clone(), is_reached }
    }

    /// Returns a digest of the moves and the named setting.
    pub(super) fn attempt_digest(&self) -> u64 {
        let own = HandIn { setting: self.own.setting, ..HandIn::default() };
        let hand_in = self.assignment.hand_in(&self.moves, own);
        let mut digest = Digest::new();
        digest.text(&Scenario { title: Wording::default(), exercise: None, ..hand_in }.encode());
        digest.value()
    }

    /// Takes the work that is shown as unchanged, and leaves the stored attempts alone.
    pub(super) fn detach(&mut self) {
        let known = Entry { work: self.work(), tries: self.own.tries, ..Entry::default() };
        self.kept = Kept { known, ..Kept::default() };
    }

    /// Goes on with the stored attempt, if there is one. The work that is shown is then set aside.
    pub(super) fn continue_last(&mut self) {
        if self.kept.state == State::Detached {
            (self.kept.state, self.kept.is_due) = (State::Joining, true);
        }
    }

    /// Sets the attempt aside, and goes on with `other`.
    pub(super) fn switch_to(&mut self, other: Work) {
        self.kept.key = None;
        self.show_work(other);
    }

    /// Deletes the other attempt with this index, and the versions that it has covered.
    pub(super) fn discard(&self, store: &mut Store, index: usize) {
        let (Some(slot), Some(unwanted)) = (&self.kept.slot, self.kept.set_aside.get(index)) else {
            return;
        };
        let others = Entry::all(store, slot, &self.assignment).into_iter().skip(1);
        store.remove(others.filter(|(_, it)| it.is_covered_by(unwanted)).map(|it| it.0).collect());
    }

    /// Stores a change of the attempt, and follows the store. Called after every action.
    pub(crate) fn keep(&mut self, store: &mut Store) -> Option<Request> {
        let is_news = self.kept.state != State::Detached && self.kept.revision != store.revision();
        if !std::mem::take(&mut self.kept.is_due) && !is_news {
            return None;
        }
        let (own, state) = (self.entry(), self.kept.state);
        if state == State::Detached && own.work == self.kept.known.work {
            return None;
        }
        let new_slot = || stored::slot(&self.assignment, &self.own.student);
        let slot = self.kept.slot.get_or_insert_with(new_slot).clone();
        let stored = Entry::all(store, &slot, &self.assignment);
        // The attempts that the student has seen, and need not be told of.
        let mut seen = Vec::from_iter(self.kept.set_aside.drain(..).map(|entry| entry.work));
        seen.push(self.kept.known.work.clone());
        if state == State::Joining {
            let is_covered = stored.iter().any(|(_, other)| own.is_covered_by(other));
            if own.work != Work::default() && !is_covered {
                store.merge(&slot, &own.body(&self.assignment, &self.own.student));
            }
        } else if own != self.kept.known {
            self.write(store, &slot, own, &stored);
        }
        let request = self.show_newest(&Entry::all(store, &slot, &self.assignment), &seen);
        let kept = &mut self.kept;
        (kept.state, kept.revision) = (State::Joined, store.revision());
        kept.is_refused = store.has_unsaved(&slot);
        if std::mem::take(&mut kept.is_back) && !self.own.reason.is_empty() {
            self.stage = Stage::Reason;
        }
        request
    }

    /// Writes a changed attempt in place of the versions that are no longer needed.
    fn write(&mut self, store: &mut Store, slot: &Slot, own: Entry, stored: &[(String, Entry)]) {
        let mut own = with_counts_of(own, stored);
        // An attempt that has reached the goal is not edited away.
        let is_continued = |key: &String, entry: &Entry| {
            Some(key) == self.kept.key.as_ref()
                && (!entry.is_reached || entry.work.attempt == own.work.attempt)
        };
        let (mut replaced, others): (Vec<_>, Vec<_>) =
            stored.iter().partition(|(key, it)| is_continued(key, it) || it.is_covered_by(&own));
        own.is_reached |= replaced.iter().any(|(_, entry)| entry.is_reached);
        // Only one goes for each that is set aside, because a restore may have brought more.
        if others.len() > MAX_SET_ASIDE && replaced.is_empty() {
            let is_plain = |entry: &Entry| entry.work.reason.is_empty() && !entry.is_reached;
            replaced.extend(others[1..].iter().rfind(|(_, entry)| is_plain(entry)));
        }
        let replaced = replaced.into_iter().map(|(key, _)| key.clone()).collect();
        let body = own.body(&self.assignment, &self.own.student);
        self.kept.key = Some(store.put_over(slot, &body, replaced));
    }

    /// Shows the newest of the `stored` attempts, and lists the others.
    fn show_newest(&mut self, stored: &[(String, Entry)], seen: &[Work]) -> Option<Request> {
        let Some(((key, newest), others)) = stored.split_first() else {
            self.kept.known = self.entry();
            return None;
        };
        for (_, other) in others {
            let covers = |shown: &Entry| other.is_covered_by(shown);
            if !covers(newest) && !self.kept.set_aside.iter().any(covers) {
                self.kept.set_aside.push(other.clone());
            }
        }
        let (own, newest) = (self.work(), with_counts_of(newest.clone(), stored));
        let is_first = self.kept.state == State::Joining;
        (self.kept.key, self.own.tries) = (Some(key.clone()), newest.tries);
        self.kept.checked.clone_from(&newest.checked);
        self.kept.known = newest.clone();
        if newest.work == own {
            let is_new = |entry: &Entry| !seen.contains(&entry.work);
            if !is_first && self.kept.set_aside.iter().any(is_new) {
                self.note = Some(Note::SetAside);
            }
            return None;
        }
        (self.note, self.link) =
            (Some(if is_first { Note::Continued } else { Note::Followed }), None);
        let has_other_moves = newest.work.attempt != own.attempt;
        self.show_work(newest.work);
        has_other_moves.then(|| {
            (self.form, self.checked) = (None, None);
            self.history.forget_undone();
            self.count_taps();
            Request::Replay(self.assignment.cursor_after(&self.moves))
        })
    }
}

/// Returns an entry with the most tries and all checks of the `stored` ones.
fn with_counts_of(mut entry: Entry, stored: &[(String, Entry)]) -> Entry {
    for (_, other) in stored {
        entry.tries = entry.tries.max(other.tries);
        let missing = Vec::from_iter(other.checked.iter().filter(|it| !entry.checked.contains(it)));
        entry.checked.splice(..0, missing.into_iter().copied());
    }
    entry.checked.drain(..entry.checked.len().saturating_sub(MAX_CHECKED));
    entry
}
