//! The one reader of what earlier releases have stored, in the browser or in a backup of version 1.
//!
//! A tab of an earlier release may still read and write its keys, so they are copied and not moved.
//! A *receipt* records which text of a key has been copied, and as which versions. So a version
//! that the user removes does not come back. The key goes after thirty days without a change.
//!
//! Links are copied as text, so nothing here needs a lab to be loaded.

use lockstep_core::scenario::Scenario;

use crate::shared::run::Origin;
use crate::shared::run::draft::DraftKind;
use crate::store::kind::{SITE, VERSIONS};
use crate::store::storage::Storage;
use crate::store::{Entries, Kind, Lifetime, Slot, Store, Version, version};

/// The beginning of a receipt's key. The old key and a digest of its text follow. Its body lists
/// the keys of the copies. `web/runtime/chapters.js` looks for that of the chapters.
pub(super) const RECEIPTS: &str = "lockstep/imported/";
/// The hours after which an unchanged key is removed.
const QUIET_HOURS: u32 = 30 * 24;
const STUDENT: &str = "student";

/// A version that an old entry holds.
pub(super) struct Copied {
    pub(super) slot: Slot,
    /// Its date, if the entry has one.
    date: Option<String>,
    pub(super) body: String,
    /// Whether it was the current one in its slot.
    is_current: bool,
}

impl Copied {
    fn current(slot: Slot, body: &str) -> Self {
        Self { slot, date: None, body: body.to_owned(), is_current: true }
    }

    fn earlier(slot: Slot, body: &str) -> Self {
        Self { is_current: false, ..Self::current(slot, body) }
    }

    fn dated(slot: Slot, date: &str, body: &str) -> Self {
        Self { date: Some(date.replace(' ', "T")), ..Self::earlier(slot, body) }
    }

    /// Returns its key, which is the same in every tab that copies it.
    pub(super) fn key(&self) -> String {
        let role = if self.is_current { "current" } else { "earlier" };
        version::key(&self.slot, self.date.as_deref().unwrap_or(role), &self.body)
    }

    /// Returns its text. Without a date of its own, a current one gets `now`, and an earlier one
    /// lies before any date, in the order of its `index`.
    pub(super) fn text(&self, index: usize, now: &str) -> String {
        let undated = if self.is_current { now.to_owned() } else { format!("+{index:07}") };
        version::text(self.date.as_deref().unwrap_or(&undated), &self.body)
    }
}

/// Reads the entry that an earlier release has stored under `name`, the oldest version first.
/// Code and ticks had no owner, and go to `student`. Returns `None` if the name is unknown.
pub(super) fn read(name: &str, text: &str, student: &str) -> Option<Vec<Copied>> {
    let (kind, subject) = name.split_once(':').unwrap_or((name, ""));
    let only = |slot| Vec::from_iter((!text.is_empty()).then(|| Copied::current(slot, text)));
    Some(match (kind, subject) {
        ("run", _) => {
            let (date, link) = text.rsplit_once(' ').unwrap_or(("", text));
            vec![Copied::dated(Kind::Run.slot(subject), date, link)]
        }
        ("last", _) => {
            let kind = if is_draft(subject) { Kind::Draft } else { Kind::Autosave };
            vec![Copied::dated(kind.slot(""), text, subject)]
        }
        ("draft", _) => {
            let (date, _) = text.rsplit_once(' ')?.0.rsplit_once(' ')?;
            vec![Copied::dated(Kind::Draft.slot(""), date, &text[date.len() + 1..])]
        }
        ("attempt", _) => attempts(subject, text),
        ("code", _) => code(subject, text, student)?,
        ("progress", "") => text.split_whitespace().map(|it| record(it, student)).collect(),
        ("chapters", "") => {
            // A slug needs no escapes in JSON.
            let slugs = text.split('"').skip(1).step_by(2);
            slugs.map(|slug| Copied::current(Kind::Chapter.slot(slug), "")).collect()
        }
        ("cells", "") => only(Kind::Cells.slot("")),
        ("list", "") => only(Kind::List.slot("")),
        (STUDENT, "") => only(Kind::Student.slot("")),
        // The place in the tour, which nothing reads.
        ("tour", "") => Vec::new(),
        _ => return None,
    })
}

/// Returns the number that the old entries of a backup were stored with.
pub(super) fn student_in(entries: &Entries) -> &str {
    entries.get(STUDENT).map_or("", String::as_str)
}

/// Tells whether an autosaved run is a draft. Those had no keys of their own before engine 6.
fn is_draft(place: &str) -> bool {
    let kind =
        |(origin, link)| DraftKind::of(&Scenario::decode(link).ok()?, Origin::of_name(origin)?);
    place.split_once(' ').and_then(kind).is_some()
}

/// Reads a record of attempts: their links, the last first, and perhaps a word for the checked.
fn attempts(record: &str, text: &str) -> Vec<Copied> {
    let slot = Kind::Attempt.slot_of(record.split_once(':').map_or("", |it| it.1), record);
    let (checked, links): (Vec<_>, Vec<_>) =
        text.split_whitespace().partition(|word| word.starts_with("checked="));
    let Some((last, others)) = links.split_first() else { return Vec::new() };
    let others = others.iter().rev().map(|link| Copied::earlier(slot.clone(), link));
    let last = [&[*last][..], &checked].concat().join(" ");
    others.chain([Copied::current(slot.clone(), &last)]).collect()
}

/// Reads a challenge's draft, its earlier versions, or its failed runs.
fn code(subject: &str, text: &str, student: &str) -> Option<Vec<Copied>> {
    let (challenge, part) = subject.split_once(':').unwrap_or((subject, ""));
    let slot = |kind: Kind| kind.slot_of(student, challenge);
    Some(match part {
        "" => vec![Copied::current(slot(Kind::Code), text)],
        "earlier" => {
            split(text).iter().rev().map(|it| Copied::earlier(slot(Kind::Code), it)).collect()
        }
        "failures" => vec![Copied::current(slot(Kind::Failures), &split(text).join(" "))],
        _ => return None,
    })
}

/// Splits texts that each follow a line with their length in bytes. Stops at a damaged one.
fn split(mut rest: &str) -> Vec<&str> {
    let next = || {
        let (length, after) = rest.split_once('\n')?;
        let (text, after) = after.split_at_checked(length.parse().ok()?)?;
        rest = after;
        Some(text)
    };
    std::iter::from_fn(next).collect()
}

/// Reads one record of the line of progress.
fn record(record: &str, student: &str) -> Copied {
    let (subject, body) = record.split_once('=').unwrap_or((record, ""));
    let slot = match subject.split_once(':') {
        // The digest hides the set and the number. Only its owner's page looks for it.
        Some(("answers", digest)) => Kind::Answers.slot(digest),
        Some(("exercise", item)) if item.starts_with("item-") => Kind::Progress.slot(item),
        Some(("exercise", hunt)) if hunt.starts_with("planted-bug-") => Kind::Tick.slot(hunt),
        Some(("exercise", task)) => Kind::Tick.slot_of(student, task),
        _ => Kind::Progress.slot(subject),
    };
    Copied::current(slot, body)
}

impl Store {
    /// Copies the old entries of the shared storage that have changed since their last copy.
    pub(super) fn import_browser(&mut self, storage: &mut dyn Storage) {
        let student = storage.get(Lifetime::Browser, &[SITE, STUDENT].concat());
        let student = student.unwrap_or_else(|| self.student().to_owned());
        let quiet_since = storage.date(QUIET_HOURS);
        let mut old_keys = storage.keys(Lifetime::Browser);
        old_keys.retain(|key| match key.starts_with(SITE) {
            true => !key.starts_with(VERSIONS) && !key.starts_with(RECEIPTS),
            // The first release had no prefix. Other sites of the host may use its names too.
            false => key == "cells" || key.starts_with("run:") || key.starts_with("last:"),
        });
        for key in &old_keys {
            let Some(text) = storage.get(Lifetime::Browser, key) else { continue };
            let own_name = key.strip_prefix(SITE);
            let prefix = [RECEIPTS, key, "/"].concat();
            let receipt = prefix.clone() + &version::digest(&[&text]);
            match self.entries.get(&receipt).and_then(|it| Version::read(&receipt, it)) {
                Some(copied) if *copied.date < *quiet_since && own_name.is_some() => {
                    storage.remove(Lifetime::Browser, key);
                    self.discard(&receipt);
                }
                Some(_) => {}
                None => {
                    let Some(mut copies) = read(own_name.unwrap_or(key), &text, &student) else {
                        continue;
                    };
                    copies.retain(|it| own_name.is_some() || is_of_this_site(it));
                    self.copy(&copies, &prefix, receipt);
                }
            }
        }
        self.follow_removals(&old_keys, &quiet_since);
    }

    /// Moves the old entries of the tab's own storage, which no other release can be using.
    pub(super) fn import_tab(&mut self, storage: &mut dyn Storage) {
        for (name, kind) in [("round", Kind::Round), ("list", Kind::Place)] {
            let key = [SITE, name].concat();
            let text = storage.get(Lifetime::Tab, &key).filter(|text| !text.is_empty());
            text.inspect(|text| self.put(&kind.slot(""), text));
            storage.remove(Lifetime::Tab, &key);
        }
    }

    /// Writes the copies that no earlier receipt under `prefix` lists, and then their `receipt`.
    /// They replace the earlier copies that the old entry no longer holds.
    fn copy(&mut self, copies: &[Copied], prefix: &str, receipt: String) {
        let mut receipts = self.under(prefix);
        // The name of a saved run may continue that of another after a slash.
        receipts.retain(|receipt| !receipt.key[prefix.len()..].contains('/'));
        let words = receipts.iter().flat_map(|receipt| receipt.body.split_whitespace());
        let known = Vec::from_iter(words.map(str::to_owned));
        let mut outdated = super::keys(receipts);
        let keys = Vec::from_iter(copies.iter().map(Copied::key));
        for (index, (copy, key)) in copies.iter().zip(&keys).enumerate() {
            if !known.contains(key) && !self.entries.contains_key(key) {
                let text = copy.text(index, &self.next_date(&copy.slot));
                self.write(key.clone(), text, Vec::new()).is_import = true;
            }
        }
        // Earlier releases overwrite and clear answers and ticks by mistake, so those stay.
        let is_edited = |key: &String| {
            let kind = Kind::of_key(key);
            !keys.contains(key) && !matches!(kind, Some(Kind::Answers | Kind::Tick))
        };
        outdated.extend(known.into_iter().filter(is_edited));
        self.write(receipt, version::text(&self.now, &keys.join(" ")), outdated).is_import = true;
    }

    /// Drops the receipts of the old keys that are gone. An earlier release writes each change of a
    /// draft or an autosaved run under a new key, so the copies of those go too.
    fn follow_removals(&mut self, old_keys: &[String], quiet_since: &str) {
        let is_live = |receipt: &Version<'_>| {
            let old_key = receipt.key[RECEIPTS.len()..].rsplit_once('/').map_or("", |it| it.0);
            old_keys.iter().any(|key| key == old_key)
        };
        let (live, gone): (Vec<_>, Vec<_>) = self.under(RECEIPTS).into_iter().partition(is_live);
        let is_outdated = |key: &&str| {
            matches!(Kind::of_key(key), Some(Kind::Draft | Kind::Autosave))
                && live.iter().all(|receipt| !receipt.body.contains(key))
        };
        // This release removes a quiet key itself, and its copies stay.
        let recent = gone.iter().filter(|receipt| receipt.date >= quiet_since);
        let copies = recent.flat_map(|receipt| receipt.body.split(' ')).filter(is_outdated);
        let outdated = Vec::from_iter(copies.chain(gone.iter().map(|it| it.key)).map(String::from));
        outdated.iter().for_each(|key| self.discard(key));
    }
}

/// Tells whether an entry without the site's prefix holds what the first release stored there.
fn is_of_this_site(copy: &Copied) -> bool {
    match copy.slot.kind {
        Kind::Cells => copy.body.bytes().all(|it| it.is_ascii_hexdigit() || b":, ".contains(&it)),
        _ => copy.body.rsplit(' ').next().is_some_and(|link| Scenario::decode(link).is_ok()),
    }
}
