//! Finds the item under the pointer.

use super::picture::{across, ends, mark, period, y};
use super::{Item, Shown};
use crate::player::timeline::frame::RULER;
use crate::player::timeline::hit::distance_to_line;
use crate::player::timeline::{Frame, Touch};

/// Returns the nearest message, mark or fault within reach, or else the bar or the state there.
pub(super) fn item(shown: &Shown, frame: &Frame, touch: Touch) -> Option<Item> {
    let (excerpt, at) = (&shown.excerpt, (touch.x, touch.y));
    let distance = |[from, to]: [(f64, f64); 2]| distance_to_line(at, from, to);
    let messages = excerpt.messages.iter().enumerate().filter(|(_, message)| {
        message.period().touches(period(frame)) && !shown.looks.kind(&message.kind).is_hidden
    });
    let messages = messages.map(|(index, it)| (distance(ends(it, frame)), Item::Message(index)));
    let events = excerpt.events.iter().enumerate().filter(|(_, event)| mark(&event.what).is_some());
    let events = events.map(|(index, event)| {
        (distance([(frame.x(event.time_us), y(frame, event.node)); 2]), Item::Event(index))
    });
    let faults = excerpt.faults.iter().enumerate().map(|(index, fault)| {
        let x = frame.x(fault.time_us);
        (distance([(x, 0.0), (x, f64::from(RULER))]), Item::Fault(index))
    });
    let near = messages.chain(events).chain(faults).filter(|(apart, _)| *apart <= touch.reach);
    nearest(near).or_else(|| on_lane(shown, frame, touch))
}

fn on_lane(shown: &Shown, frame: &Frame, touch: Touch) -> Option<Item> {
    let lanes = &shown.excerpt.summary.lanes;
    let lane = (0..lanes.len())
        .find(|it| (y(frame, *it) - touch.y).abs() <= f64::from(frame.pitch) / 2.0)?;
    let apart = |time| {
        let [left, right] = across(frame, time, 0.0);
        (left - touch.x).max(touch.x - right).max(0.0)
    };
    let bars = shown.excerpt.operations.iter().enumerate().filter(|(_, it)| it.lane == lane);
    let bars = bars.filter(|(_, it)| it.period.touches(period(frame)));
    let bars = bars.map(|(index, it)| (apart(it.period), Item::Operation(index)));
    let spans =
        lanes[lane].spans.iter().enumerate().filter(|(_, it)| it.period.touches(period(frame)));
    let spans = spans.map(|(index, it)| (apart(it.period), Item::Span(lane, index)));
    nearest(bars.chain(spans).filter(|(apart, _)| *apart <= touch.reach))
}

fn nearest(items: impl Iterator<Item = (f64, Item)>) -> Option<Item> {
    items.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, item)| item)
}
