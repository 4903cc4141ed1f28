//! The heartbeats that the observer hears, the silence since the last one, and the timeout.

use lockstep_core::labs::detectors::protocol::opinion::Detector;

use crate::labs::detectors::view::annotations::{Annotations, half_width};
use crate::labs::detectors::view::pair::Pair;
use crate::labs::detectors::view::truth;
use crate::player::stage::drawn::arrow;
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Item, group, list, path, rect};

/// Draws the observer's lane. Messages leave the truth at `sent_y`.
pub(super) fn draw(pair: &Pair<'_>, sent_y: f64, labels: &mut Annotations) -> Item {
    let lane = pair.places.heard();
    let (y, height) = (lane.centre().y, (lane.height - 40.0).clamp(18.0, 52.0));
    let below = y + height / 2.0 + 13.0;
    let timeout = timeout(pair, (y, height), labels).unwrap_or_default();
    let line = truth::faults(pair, pair.log, pair.observer, y, labels);
    let silence = silence(pair, (y, height), labels).unwrap_or_default();
    let alarms = alarms(pair, (y, height), labels);
    let late = late_messages(pair, [sent_y, y - height / 2.0], labels);
    let (shape, mut heard, mut unread) =
        (truth::pulse(pair, (height * 0.6).max(16.0)), String::new(), String::new());
    let (mut gaps, mut last_us) = (Vec::new(), None);
    for hop in pair.log.hops.iter().filter(|hop| hop.beat.is_some() && !hop.is_lost) {
        let (path, time_us) = match (pair.past(hop.read), pair.past(hop.end)) {
            (Some(read_us), _) => {
                let before_us = last_us.unwrap_or(read_us);
                if read_us > (before_us + pair.unit_us * 3 / 2).max(pair.from_us) {
                    gaps.push(rect("old-silence", pair.bar([before_us, read_us], y, height), 0.0));
                }
                last_us = Some(read_us.max(before_us));
                (&mut heard, read_us)
            }
            (None, Some(came_us)) => (&mut unread, came_us),
            (None, None) => continue,
        };
        if time_us >= pair.from_us {
            strokes::mark(path, (pair.x(time_us), y), &shape);
        }
    }
    if pair.view.features.heartbeats {
        let text = pair.language.heartbeat_every(pair.unit_us);
        // This note only repeats what the axis shows.
        labels.offer("quiet", &[Point::new(lane.left, below)], &text);
    }
    let (unread, heard) = (path("pulses unread", unread), path("pulses beats", heard));
    group("heard", [line, list(gaps), silence, alarms, timeout, late, unread, heard])
}

/// Draws the bar that grows while no heartbeat comes.
fn silence(pair: &Pair<'_>, (y, height): (f64, f64), labels: &mut Annotations) -> Option<Item> {
    let silent_us = pair.thought.filter(|_| pair.view.features.heartbeats)?.silent_us;
    let bar = pair.bar([pair.now_us.saturating_sub(silent_us), pair.now_us], y, height);
    if silent_us > pair.unit_us * 3 / 2 {
        let text = pair.language.silent_for(silent_us);
        let half = half_width("silent", &text);
        let below = Point::new(bar.middle().min(bar.left + bar.width - half), bar.bottom() + 13.0);
        let places = [bar.centre(), Point::new(bar.left + half + 6.0, y), below];
        // The bar of a paused observer holds its unread heartbeats.
        let is_full = pair.observer.paused || 2.0 * half + 6.0 > bar.width;
        labels.put("silent", &places[if is_full { 2 } else { 0 }..], &text);
    }
    Some(rect("silent-bar", bar, 0.0))
}

/// Draws the time that is left of the timeout, and its deadline.
fn timeout(pair: &Pair<'_>, (y, height): (f64, f64), labels: &mut Annotations) -> Option<Item> {
    let thought = pair.thought.filter(|_| pair.places.subject.by.contains(&Detector::Timeout))?;
    let allowed_us = thought.by(Detector::Timeout)?.allowed_us?;
    let due_us = (pair.now_us + allowed_us).saturating_sub(thought.silent_us);
    let left = pair.bar([pair.now_us, due_us], y, height);
    let deadline = pair.deadline(due_us, left, &pair.language.timeout_of(allowed_us), labels);
    Some(list([rect("time-left", left, 0.0), deadline]))
}

/// Colours the periods in which the first detector holds the node failed, and names false ones.
fn alarms(pair: &Pair<'_>, (y, height): (f64, f64), labels: &mut Annotations) -> Item {
    // An observer that is down has no opinions.
    let first = pair.places.subject.by.first().filter(|_| pair.thought.is_some());
    let spans = first.map(|by| pair.spans(*by)).unwrap_or_default();
    let mut bars = Vec::new();
    for span in spans.iter().rev().filter(|span| span.opinion.is_bad()) {
        let bar = pair.bar([span.from_us, span.to_us], y, height);
        if !pair.was_down(span.from_us) {
            let places = [bar.bottom() + 13.0, bar.top - 14.0].map(|y| Point::new(bar.middle(), y));
            labels.put("limit-label alarm", &places, pair.language.false_positive());
        }
        let word = pair.language.detector_opinion(span.opinion);
        if 2.0 * half_width("band-word", word) + 6.0 <= bar.width {
            // The verdict has this word too.
            labels.offer("band-word", &[bar.centre()], word);
        }
        bars.push(rect("failed-bar", Area { width: bar.width.max(2.0), ..bar }, 0.0));
    }
    list(bars)
}

/// Draws the jobs, and the heartbeats that are late, as arrows between the two lines.
fn late_messages(pair: &Pair<'_>, ends: [f64; 2], labels: &mut Annotations) -> Item {
    let (mut lines, mut heads) = (String::new(), String::new());
    let mut has_named_beat = false;
    for hop in pair.log.hops.iter().filter(|hop| !hop.is_lost || pair.past(hop.end).is_none()) {
        let ends = if hop.id.from == pair.watched.node { ends } else { [ends[1], ends[0]] };
        let Some((lane, end_us)) = pair.course(hop, ends) else { continue };
        if hop.beat.is_some() && end_us - hop.sent.time_us <= pair.unit_us / 2 {
            continue;
        }
        let (line, head) = arrow([lane.from, lane.at(0.5), lane.to], (7.0, 3.5));
        lines.push_str(&line);
        heads.push_str(&head);
        // Of a queue of heartbeats, only the first gets a label.
        if hop.beat.is_none() || !std::mem::replace(&mut has_named_beat, true) {
            let text = hop.beat.map_or(hop.name.to_owned(), |it| format!("{} #{it}", hop.name));
            let side = half_width("tag", &text) + 5.0;
            let beside =
                |(share, side): (f64, f64)| Point::new(lane.at(share).x + side, lane.at(share).y);
            let places = [(1.0, side), (0.4, side), (0.4, -side), (0.0, -side)].map(beside);
            let is_flying = pair.past(hop.end).is_none();
            labels.put("tag", &places[usize::from(!is_flying)..], &text);
        }
    }
    group("hops late", [path("shafts", lines), path("heads", heads)])
}
