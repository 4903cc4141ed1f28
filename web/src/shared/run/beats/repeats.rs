//! Skips beats until the rest can be played in the time of a move. No beat is squeezed.

use lockstep_core::sim::time::Moment;

use super::timing::{MAX_MS, pace};
use super::{Beat, Kind};

/// The most beats that are listed, which is as many as a phone has room for.
const MAX_BEATS: usize = 8;

/// Replaces as few beats as it must by one that says how many they are. It prefers a run of
/// repeats, and keeps the last beats, which bring the result.
pub(super) fn skip(beats: Vec<Beat>, from: Moment, to: Moment) -> Vec<Beat> {
    let fits = |it: &[Beat]| it.len() <= MAX_BEATS && pace(it, from, to).lasts_ms() <= MAX_MS;
    if fits(&beats) {
        return beats;
    }
    let cuts = (2..MAX_BEATS.min(beats.len())).rev().flat_map(|kept| {
        // The most even cut comes first.
        let mut heads = Vec::from_iter(1..kept);
        heads.sort_by_key(|head| (2 * head).abs_diff(kept));
        heads.into_iter().map(move |head| (head, kept - head))
    });
    let mut fitting = cuts.map(|cut| without_middle(&beats, cut)).filter(|it| fits(it)).peekable();
    let fallback = fitting.peek().cloned();
    let is_of_repeats = |it: &Beat| matches!(it.kind, Kind::Skipped { are_repeats: true, .. });
    fitting.find(|it| it.iter().any(is_of_repeats)).or(fallback).unwrap_or_default()
}

/// Keeps a number of beats at each end, and puts one in the place of the others.
fn without_middle(beats: &[Beat], (first, last): (usize, usize)) -> Vec<Beat> {
    let (head, rest) = beats.split_at(first);
    let (middle, tail) = rest.split_at(rest.len() - last);
    let are_repeats = middle.iter().all(|it| head.iter().chain(tail).any(|kept| repeats(it, kept)));
    let end = middle[middle.len() - 1].end;
    let skipped = Beat {
        kind: Kind::Skipped { count: middle.len(), are_repeats },
        start: middle[0].start.max(head[first - 1].end).min(tail[0].start),
        end,
        hops: Vec::new(),
        changes: Vec::new(),
        note: None,
    };
    head.iter().chain([&skipped]).chain(tail).cloned().collect()
}

/// Tells whether a beat begins with a kind of message that the `other` has too.
fn repeats(beat: &Beat, other: &Beat) -> bool {
    match (beat.kind, other.kind) {
        (Kind::Timeout(_), Kind::Timeout(_)) => true,
        (Kind::Wave, Kind::Wave) => {
            other.hops.iter().any(|hop| hop.message.kind_name == beat.hops[0].message.kind_name)
        }
        (kind, other) => kind == other,
    }
}
