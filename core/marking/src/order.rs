//! The order of two hand-ins in time. It is known only if every reading of their dates gives it.
//!
//! Row `2026-10-30` of `hand-in-dates`: A date without a time is any moment of its day.
//! Row `2026-10-30 8:02 AM GMT+7` of `hand-in-dates`: Times with zones, such as `+07:00`, `Z` or
//! `WIB`, are compared in UTC. Beside them, a time without a zone may be in any.

use std::cmp::Ordering;

use time::{Date, Month};

use super::Entry;
use super::member::Member;
use super::read::{Precision, Timestamp};

/// The most that a clock is ahead of UTC and behind it, in seconds.
const MAX_OFFSETS_S: (i64, i64) = (14 * 3600, 12 * 3600);

/// One reading of a date.
type Reading = Option<(Timestamp, Precision)>;

/// Returns the order of two hand-ins, unless it would rest on a guess.
pub(super) fn known(one: &Member<'_>, other: &Member<'_>) -> Option<Ordering> {
    likely(one, other).filter(|_| !is_guessed(one.entry) && !is_guessed(other.entry))
}

/// Returns the order of two hand-ins, if all readings of their dates agree on it.
pub(super) fn likely(one: &Member<'_>, other: &Member<'_>) -> Option<Ordering> {
    let (own, others) = (readings(one.entry), readings(other.entry));
    // The rows of one table list their readings alike.
    let is_one_table = one.file == other.file
        && one.entry.table() == other.entry.table()
        && own.len() == others.len();
    let mut orders = Vec::new();
    for (index, reading) in own.iter().enumerate() {
        let paired = if is_one_table { &others[index..=index] } else { &others[..] };
        for (reading, other) in paired.iter().filter_map(|other| reading.zip(*other)) {
            orders.push(compare(reading, other)?);
        }
    }
    // A deadline or a date of birth is the same in both.
    orders.retain(|order| order.is_ne());
    orders.first().copied().filter(|first| orders.iter().all(|order| order == first))
}

/// Tells whether an entry's date has a part that was not understood.
pub(super) fn is_guessed(entry: &Entry) -> bool {
    entry.precisions.iter().any(|precision| precision.is_guessed)
}

fn readings(entry: &Entry) -> Vec<Reading> {
    let times = match &entry.possible_times[..] {
        [] => std::slice::from_ref(&entry.time),
        times => times,
    };
    let precisions =
        entry.precisions.iter().copied().chain(std::iter::repeat(Precision::default()));
    times.iter().zip(precisions).map(|(time, precision)| Some(((*time)?, precision))).collect()
}

/// Compares two times. Returns `None` if they differ, and either may be the later one.
fn compare(one: (Timestamp, Precision), other: (Timestamp, Precision)) -> Option<Ordering> {
    // Two times without a zone are taken to be of one clock.
    let has_zone = one.1.offset_minutes.or(other.1.offset_minutes).is_some();
    let bounds = |(time, precision): (Timestamp, Precision)| {
        let (ahead_s, behind_s) = match precision.offset_minutes.map(|it| i64::from(it) * 60) {
            Some(offset_s) => (offset_s, -offset_s),
            None if has_zone => MAX_OFFSETS_S,
            None => (0, 0),
        };
        let start_s = seconds(time)?;
        Some((start_s - ahead_s, start_s + i64::from(precision.span_s) + behind_s))
    };
    match (bounds(one)?, bounds(other)?) {
        (one, other) if one == other => Some(Ordering::Equal),
        ((_, end_s), (start_s, _)) if end_s < start_s => Some(Ordering::Less),
        ((start_s, _), (_, end_s)) if end_s < start_s => Some(Ordering::Greater),
        _ => None,
    }
}

/// Counts the seconds since the start of the Julian days.
fn seconds(Timestamp { year, month, day, hour, minute, second }: Timestamp) -> Option<i64> {
    let date = Date::from_calendar_date(year.into(), Month::try_from(month).ok()?, day).ok()?;
    let hours = i64::from(date.to_julian_day()) * 24 + i64::from(hour);
    Some((hours * 60 + i64::from(minute)) * 60 + i64::from(second))
}
