//! The attempts that the browser keeps for one exercise and student number, across visits and tabs.
//!
//! A tab never writes blindly. After each change, its own or another tab's, it reads the stored
//! record and compares it with the one that it saw last:
//!
//! | Changed here | Changed elsewhere | Result |
//! | --- | --- | --- |
//! | no | yes | This tab takes the stored attempt |
//! | yes | no | This tab's attempt is stored |
//! | yes | yes | This tab's attempt is stored, and the other one is set aside |
//!
//! A record is stored as the links of its hand-ins, with spaces between, the last attempt first.
//! A last word may list the attempts that were checked. Older releases skip it as a damaged link.
//!
//! A stored attempt holds no verdict. It is judged when it is shown.

use std::iter::once;

use lockstep_core::exercise::{Assignment, Attempt, variant_key};
use lockstep_core::scenario::exercise::HandIn;
use lockstep_core::scenario::{Scenario, Wording};
use lockstep_core::sim::digest::Digest;

use crate::screens::exercise::{Note, Request, Solving, Stage};

/// The number of attempts besides the last one, from which a new one replaces an unexplained one.
pub(super) const MAX_SET_ASIDE: usize = 5;
/// The most attempts that are remembered as checked.
const MAX_CHECKED: usize = 40;
/// The start of the word that lists the digests of those attempts.
const CHECKED: &str = "checked=";

/// An attempt with its explanation. Its moves are in the order of the run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Work {
    pub(super) attempt: Attempt,
    pub(super) reason: String,
}

/// Everything that is stored for one exercise and student number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Record {
    last: Work,
    set_aside: Vec<Work>,
    tries: u16,
    checked: Vec<u64>,
}

/// One tab's knowledge of the stored record.
#[derive(Debug, Default)]
pub(super) struct Kept {
    /// The other attempts, the newest first.
    pub(super) set_aside: Vec<Work>,
    /// The digests of the attempts that were checked, the newest last.
    pub(super) checked: Vec<u64>,
    state: State,
    /// The record's name in the browser's storage, unless the state is [`State::Detached`].
    name: String,
    /// The record as this tab last read or wrote it; at first, the work that it opened.
    known: Record,
    /// The stored text of that record.
    text: String,
    /// Whether the record is to be read.
    is_due: bool,
    /// Whether the tab has come back to this work, and has not read the record since.
    pub(super) is_back: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum State {
    /// The work of a link or a file is shown as it is. Nothing is stored until it changes, so
    /// reading a hand-in leaves no attempt behind.
    #[default]
    Detached,
    /// The record has not been read yet.
    Joining,
    /// The tab and the record follow each other.
    Joined,
    /// The browser has refused to write. The record is older than this tab's work, and is ignored.
    Refused,
}

impl Work {
    fn of(hand_in: &Scenario) -> Self {
        let reason = hand_in.hand_in.as_ref().map(|own| own.reason.clone());
        Self { attempt: Attempt::claimed(hand_in), reason: reason.unwrap_or_default() }
    }

    /// Tells whether `other` has all that this work has.
    fn is_part_of(&self, other: &Self) -> bool {
        let Attempt { moves, setting } = &self.attempt;
        moves.iter().all(|timed| other.attempt.moves.contains(timed))
            && (setting.is_none() || *setting == other.attempt.setting)
            && other.reason.starts_with(&self.reason)
    }
}

impl Record {
    /// Parses a stored text. Skips links that are damaged or of another configuration.
    fn read(text: &str, assignment: &Assignment) -> Option<Self> {
        let links = text.split(' ').filter_map(|link| Scenario::decode(link).ok());
        let mut links = links.filter(|link| link.config == *assignment.config());
        let last = links.next()?;
        let tries = last.hand_in.as_ref()?.tries;
        let checked = text.rsplit_once(' ').and_then(|(_, word)| word.strip_prefix(CHECKED));
        let checked = checked.unwrap_or_default().split(',').filter_map(|it| it.parse().ok());
        Some(Self {
            last: Work::of(&last),
            set_aside: links.map(|it| Work::of(&it)).collect(),
            tries,
            checked: checked.collect(),
        })
    }

    fn text(&self, assignment: &Assignment, student: &str) -> String {
        let link = |Work { attempt, reason }: &Work| {
            let (student, reason) = (student.to_owned(), reason.clone());
            let own = HandIn {
                student,
                reason,
                setting: attempt.setting,
                tries: self.tries,
                answers: None,
            };
            assignment.hand_in(&attempt.moves, own).encode()
        };
        let digests: Vec<String> = self.checked.iter().map(u64::to_string).collect();
        let checked = (!digests.is_empty()).then(|| [CHECKED, &digests.join(",")].concat());
        let links = once(&self.last).chain(&self.set_aside).map(link);
        links.chain(checked).collect::<Vec<_>>().join(" ")
    }

    /// Combines this tab's record with the stored one. Both began as `known`.
    fn merged(self, known: &Self, stored: &Self) -> Self {
        let is_changed = self.last != known.last;
        let displaced = Some(&stored.last).filter(|last| is_changed && **last != known.last);
        let added = self.set_aside.iter().filter(|work| !known.set_aside.contains(work));
        let is_wanted = |it: &&Work| self.set_aside.contains(it) || !known.set_aside.contains(it);
        let all =
            displaced.into_iter().chain(added).chain(stored.set_aside.iter().filter(is_wanted));
        let last = if is_changed { self.last.clone() } else { stored.last.clone() };
        let mut set_aside: Vec<Work> = Vec::new();
        for work in all {
            if !once(&last).chain(&set_aside).any(|other| work.is_part_of(other)) {
                set_aside.push(work.clone());
            }
        }
        // A restore may have brought more. An explained attempt stays until it is deleted.
        while set_aside.len() > MAX_SET_ASIDE.max(stored.set_aside.len())
            && let Some(index) = set_aside[1..].iter().rposition(|work| work.reason.is_empty())
        {
            set_aside.remove(index + 1);
        }
        let is_new = |it: &&u64| !known.checked.contains(it) && !stored.checked.contains(it);
        let checked = stored.checked.iter().chain(self.checked.iter().filter(is_new));
        let mut checked: Vec<u64> = checked.copied().collect();
        checked.drain(..checked.len().saturating_sub(MAX_CHECKED));
        Self { last, set_aside, tries: self.tries.max(stored.tries), checked }
    }
}

/// Returns the name of a student's record for their variant. It ignores the exercise's wording, so
/// that a corrected text keeps the attempts. **It never changes:** browsers hold such names.
pub(crate) fn record_name(variant: &Assignment, student: &str) -> String {
    let mut scenario = Scenario { title: Wording::default(), ..variant.handout() };
    if let Some(exercise) = &mut scenario.exercise {
        (exercise.task, exercise.fewest_moves) = (Wording::default(), None);
        exercise.goal.iter_mut().for_each(|line| line.words = Wording::default());
    }
    let mut digest = Digest::new();
    digest.text(&scenario.encode());
    format!("{}:{}", digest.value(), variant_key(student))
}

/// Joins two stored texts of a record. The attempts that only `other` has are set aside.
pub(crate) fn joined(own: &str, other: &str) -> String {
    let (mut links, checked): (Vec<_>, Vec<_>) =
        own.split(' ').partition(|word| !word.starts_with(CHECKED));
    for link in other.split(' ').filter(|word| !word.starts_with(CHECKED)) {
        if !links.contains(&link) {
            links.push(link);
        }
    }
    [links, checked].concat().join(" ")
}

/// Reads the last attempt in a record's stored text. Returns `None` if it is empty.
pub(crate) fn last_attempt(text: &str, variant: &Assignment) -> Option<(Attempt, HandIn)> {
    let Record { last, tries, .. } = Record::read(text, variant)?;
    let Work { attempt, reason } = Some(last).filter(|last| *last != Work::default())?;
    let own = HandIn { reason, setting: attempt.setting, tries, ..HandIn::default() };
    Some((attempt, own))
}

impl Solving {
    pub(super) fn work(&self) -> Work {
        Work::of(&self.assignment.hand_in(&self.moves, self.own.clone()))
    }

    /// Replaces the work that is shown.
    pub(super) fn show_work(&mut self, Work { attempt, reason }: Work) {
        (self.moves, self.own.setting, self.own.reason) = (attempt.moves, attempt.setting, reason);
    }

    fn record(&self) -> Record {
        let (set_aside, checked) = (self.kept.set_aside.clone(), self.kept.checked.clone());
        Record { last: self.work(), set_aside, tries: self.own.tries, checked }
    }

    /// Returns the record's name and text, if the browser has refused to store it.
    pub(crate) fn unsaved(&self) -> Option<(String, String)> {
        let text = || self.record().text(&self.assignment, &self.own.student);
        self.kept.is_refused().then(|| (self.kept.name.clone(), text()))
    }

    /// Returns a digest of the moves and the named setting.
    pub(super) fn attempt_digest(&self) -> u64 {
        let own = HandIn { setting: self.own.setting, ..HandIn::default() };
        let hand_in = self.assignment.hand_in(&self.moves, own);
        let mut digest = Digest::new();
        digest.text(&Scenario { title: Wording::default(), exercise: None, ..hand_in }.encode());
        digest.value()
    }

    /// Takes the work that is shown as unchanged, and leaves the stored record alone.
    pub(super) fn detach(&mut self) {
        let known = Record { last: self.work(), tries: self.own.tries, ..Record::default() };
        self.kept = Kept { known, ..Kept::default() };
    }

    /// Goes on with the stored attempt, if there is one. The work that is shown is then set aside.
    pub(super) fn continue_last(&mut self) {
        if self.kept.state == State::Detached {
            self.kept.set_aside.extend(Some(self.work()).filter(|it| *it != Work::default()));
            (self.kept.state, self.kept.is_due) = (State::Joining, true);
        }
    }

    /// Asks for the record to be read if this tab has changed it, or `is_stale` says that another
    /// tab may have.
    pub(super) fn notice_change(&mut self, is_stale: bool) {
        let (record, kept) = (self.record(), &mut self.kept);
        if kept.state == State::Detached && record.last != kept.known.last {
            kept.state = State::Joining;
        }
        kept.is_due |= kept.state != State::Detached && (is_stale || record != kept.known);
    }

    /// Returns the name of the record, once each time that it is to be read.
    pub(crate) fn take_due_record(&mut self) -> Option<String> {
        std::mem::take(&mut self.kept.is_due).then_some(())?;
        if self.kept.name.is_empty() {
            self.kept.name = record_name(&self.assignment, &self.own.student);
        }
        Some(self.kept.name.clone())
    }

    /// Merges the stored text of the record `name` with this tab's work.
    pub(super) fn merge(&mut self, name: &str, text: String) -> Vec<Request> {
        if name != self.kept.name {
            return Vec::new();
        }
        let (own, Kept { state, known, .. }) = (self.record(), &self.kept);
        let is_news = text != self.kept.text && *state != State::Refused;
        let stored = is_news.then(|| Record::read(&text, &self.assignment)).flatten();
        let stored = stored.unwrap_or_else(|| known.clone());
        let merged = own.clone().merged(known, &stored);
        let mut requests = Vec::new();
        if merged.last != own.last {
            let is_first = *state == State::Joining;
            self.note = Some(if is_first { Note::Continued } else { Note::Followed });
            self.link = None;
            self.show_work(merged.last.clone());
            if merged.last.attempt != own.last.attempt {
                (self.form, self.checked) = (None, None);
                requests.push(Request::Replay(self.assignment.cursor_after(&self.moves)));
            }
        } else if stored.last != known.last && merged.set_aside.contains(&stored.last) {
            self.note = Some(Note::SetAside);
        }
        if std::mem::take(&mut self.kept.is_back) && !self.own.reason.is_empty() {
            self.stage = Stage::Reason;
        }
        self.kept.text = text;
        if self.kept.state != State::Refused {
            self.kept.state = State::Joined;
            // Records are compared, not texts: two tabs may spell one student number differently.
            if merged != stored {
                self.kept.text = merged.text(&self.assignment, &self.own.student);
                requests.push(Request::Store(self.kept.name.clone(), self.kept.text.clone()));
            }
        }
        self.own.tries = merged.tries;
        self.kept.set_aside.clone_from(&merged.set_aside);
        self.kept.checked.clone_from(&merged.checked);
        self.kept.known = merged;
        requests
    }
}

impl Kept {
    /// Tells whether the browser keeps the work that is shown.
    pub(super) fn is_stored(&self) -> bool {
        self.state == State::Joined
    }

    pub(super) fn is_refused(&self) -> bool {
        self.state == State::Refused
    }

    /// Records that the browser has refused to write.
    pub(super) const fn refuse(&mut self) {
        self.state = State::Refused;
    }
}
