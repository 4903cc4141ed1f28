//! Weighs a last line that has no line ending.
//!
//! In the text forms, such a line still parses if the file is cut inside its last word: `term 41`
//! becomes `term 4`. But a pasted log often lacks only the line ending. So the line is used as far
//! as it can invent no member and contradict no other line.

use super::line::Line;
use super::statement::{self, Ballot, Statement};
use super::terms::own_term;
use super::{Id, Record, Writer};
use crate::trace::Place;

/// The part of an unfinished line that can be used.
pub(super) enum Trust<'a> {
    /// This text, whose meaning no cut can have changed.
    Part(&'a str),
    /// All of it, unless other lines contradict the term in which it ends.
    IfConsistent,
    Nothing,
}

/// Finds out whether a line's meaning depends on its last word.
pub(super) fn trust(text: &str) -> Trust<'_> {
    let meaning = |text| Line::parse(text).map(|line| statement::of(&line));
    let Some((whole, (start, last_word))) = meaning(text).zip(text.rsplit_once([' ', '\t'])) else {
        return Trust::Part(text);
    };
    if meaning(start) == Some(whole) {
        // The last word may be a name or a cluster's ID. In other lines, it is only quoted.
        let is_quoted = whole.1.is_some_and(|statement| !statement.is_start());
        Trust::Part(if is_quoted { text } else { start })
    } else if start.ends_with(" term") && last_word.parse::<u64>().is_ok() {
        Trust::IfConsistent
    } else if whole == (None, None) {
        Trust::Part(start)
    } else if is_value(last_word) {
        Trust::Nothing
    } else {
        // A word of etcd's own sentence is recognised only if it is whole.
        Trust::Part(text)
    }
}

/// Tells whether a word can be the start of an ID, a number or a duration.
fn is_value(word: &str) -> bool {
    word.bytes().all(|byte| byte.is_ascii_hexdigit())
        || word.starts_with(|it: char| it.is_ascii_digit())
}

/// Removes the records of those `unfinished` lines whose term another line puts in doubt, and
/// returns their places. That line has a higher term, or another leader or vote in the same term.
pub(super) fn remove_contradicted(records: &mut Vec<Record>, unfinished: &[Place]) -> Vec<Place> {
    if unfinished.is_empty() {
        return Vec::new();
    }
    let highest = records.iter().filter_map(|record| term(record.statement)).max();
    // A file has at most one such line, and the files are in order.
    let is_unfinished = |record: &&Record| unfinished.binary_search(&record.place).is_ok();
    let is_contradicted = |record: &&Record| {
        let Some(own) = term(record.statement) else { return false };
        let mut others = records.iter().filter(|other| term(other.statement) == Some(own));
        let has_rival = |(voter, chosen)| {
            others.any(|other| choice(other).is_some_and(|it| it.0 == voter && it.1 != chosen))
        };
        Some(own) < highest || choice(record).is_some_and(has_rival)
    };
    let contradicted = records.iter().filter(is_unfinished).filter(is_contradicted);
    let places: Vec<Place> = contradicted.map(|record| record.place).collect();
    records.retain(|record| !places.contains(&record.place));
    places
}

/// Returns the term in which a line's writer is.
const fn term(statement: Statement) -> Option<u64> {
    match statement {
        Statement::Asks { ballot: Ballot { term, .. }, .. } | Statement::Counts { term, .. } => {
            Some(term)
        }
        _ => own_term(statement),
    }
}

/// Returns the voter and the candidate of a vote, or no voter and the leader that a line names.
fn choice(record: &Record) -> Option<(Option<Id>, Id)> {
    let Writer::Member(writer) = record.writer else { return None };
    match record.statement {
        Statement::Role { name: "leader", .. } => Some((None, writer)),
        Statement::Leader { new: Some(leader), .. } => Some((None, leader)),
        Statement::Answers {
            peer,
            ballot: Ballot { is_pre: false, .. },
            is_granted: Some(true),
        } => Some((Some(writer), peer)),
        Statement::Counts { peer, is_pre: false, is_granted: true, .. } => {
            Some((Some(peer), writer))
        }
        _ => None,
    }
}
