//! The entries of one student, and what they say together.

use std::collections::BTreeMap;

use lockstep_course::exercise::student_key;

use super::member::Member;
use super::name::{Name, Relation};
use super::offers::Offer;
use super::read::is_rounding;
use super::{Entry, Missing};

/// The entries of one student, in the order read. Never empty.
pub(super) struct Student<'a>(pub(super) Vec<Member<'a>>);

impl<'a> Student<'a> {
    /// Lists the keys of the numbers beside the links, those of class lists first.
    pub(super) fn given_numbers(&self) -> impl Iterator<Item = &String> {
        let listed = self.0.iter().filter(|member| member.entry.is_listed);
        listed.chain(&self.0).filter_map(|member| member.given.as_ref())
    }

    /// Returns the entry of `counting`, with the name, ID and number that any entry gives.
    pub(super) fn merged(&self, counting: Offer<'_, '_>) -> Entry {
        let own = counting.member;
        let all = || [own].into_iter().chain(&self.0);
        let mut merged = own.entry.clone();
        (merged.claim, merged.earlier) = (counting.claim.cloned(), Vec::new());
        merged.is_late = counting.is_late;
        if merged.claim == Err(Missing::Nothing) {
            (merged.time, merged.is_late) = (None, None);
        }
        // Of two spellings of one name, the first with the most words stays.
        let named = all().find(|member| !member.entry.name.is_empty()).unwrap_or(own);
        let name = Name::new(&named.entry.name);
        let entries = self.0.iter().rev().map(|member| member.entry);
        let same = entries.filter(|other| name.relation(&Name::new(&other.name)) == Relation::Same);
        let fullest = same.max_by_key(|it| it.name.split(' ').count()).unwrap_or(named.entry);
        merged.name.clone_from(&fullest.name);
        merged.guessed_encoding.clone_from(&fullest.guessed_encoding);
        let id = |kind: usize| all().find(|it| it.ids[kind].is_some())?.entry.id.clone();
        merged.id = (0..own.ids.len()).find_map(id);
        // A class list's number fails a student only if it is surely a student number, and exact.
        let linked = merged.link_number().map(student_key);
        let can_vouch = |member: &&Member<'_>| match (&member.given, &linked) {
            (Some(given), Some(linked)) if given != linked && member.linked.is_none() => {
                !member.is_number_guessed && !is_rounding(given, linked)
            }
            (given, _) => given.is_some(),
        };
        // A class list outweighs what the student has typed. Of two lists, one may be outdated.
        let listed = || self.0.iter().filter(|member| member.entry.is_listed);
        let agreeing = listed().filter(|member| member.given == linked);
        let vouching = agreeing.chain(listed()).chain(all()).find(can_vouch);
        merged.given_number = vouching.and_then(|member| member.given_text).map(str::to_owned);
        merged
    }

    /// Counts the hand-ins. A line of a class list is none, and a link that several files have,
    /// such as an archive and its worksheet, is one.
    pub(super) fn hand_in_count(&self) -> usize {
        let handed_in = self.0.iter().filter(|member| member.entry.claim != Err(Missing::Nothing));
        let mut first_files = BTreeMap::new();
        let is_new = |member: &&Member<'a>| match &member.entry.claim {
            Ok(claim) => *first_files.entry(&claim.link).or_insert(member.file) == member.file,
            Err(_) => true,
        };
        handed_in.filter(is_new).count()
    }

    /// Returns the student's ID of each kind.
    pub(super) fn ids(&self) -> [Option<&str>; 3] {
        [0, 1, 2].map(|kind| self.0.iter().find_map(|member| member.ids[kind].as_deref()))
    }
}
