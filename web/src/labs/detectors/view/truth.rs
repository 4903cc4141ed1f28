//! The truth about the watched node: the heartbeats that it sends in each branch, and its faults.

use lockstep_core::labs::detectors::view::NodeView;
use lockstep_core::sim::time::Moment;

use crate::labs::detectors::history::log::{Log, Stamp};
use crate::labs::detectors::history::spells::Fault;
use crate::labs::detectors::view::annotations::{Annotations, half_width};
use crate::labs::detectors::view::pair::Pair;
use crate::labs::detectors::view::{STRONG, Trust};
use crate::labs::fault_words::clock_offset;
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Handlers, Item, Role, disc, fitted, group, list, path, rect};
use crate::shared::run;
use crate::shared::words::number::tenths;
use crate::shared::words::say;

/// The path of the sign of a cut link, relative to its centre.
const CUT: &str = "m-4 4l3-8m2 8l3-8";

/// Returns the path of a pulse of this height, relative to the middle of its foot.
pub(super) fn pulse(pair: &Pair<'_>, height: f64) -> String {
    let step = ((pair.x(pair.from_us + pair.unit_us) - pair.x(pair.from_us)) / 7.0).min(3.0);
    let [step, up, down, back] = [step, height, height * 1.25, height * 0.25].map(tenths);
    format!("m-{step} 0l{step}-{up}l{step} {down}l1.5-{back}")
}

/// Draws a row for each log. Also returns the height from which messages leave the truth.
pub(super) fn rows(pair: &Pair<'_>, logs: &[Log], labels: &mut Annotations) -> (Item, f64) {
    let (mut rows, mut sent_y) = (Vec::new(), pair.places.truth.bottom());
    let name = |(nth, log): (u8, &Log)| match logs.len() {
        1 => state(pair, pair.places.row(nth)),
        _ => branch_name(pair, log, pair.places.row(nth)),
    };
    let names: Vec<Item> = (0..).zip(logs).map(name).collect();
    names.iter().for_each(|name| labels.reserve_parts(name));
    for ((nth, log), name) in (0..).zip(logs).zip(names) {
        let area = pair.places.row(nth);
        // On a phone, the row's name stands above its pulses.
        let top = area.top + if pair.places.is_narrow { 16.0 } else { 0.0 };
        let height = ((area.bottom() - top) * 0.42).min(36.0);
        let y = (top + area.bottom() + height) / 2.0 - 6.0;
        if logs.len() == 1 {
            sent_y = y + 4.0;
        }
        let life = faults(pair, log, pair.watched, y, labels);
        let drawn = list([life, pulses(pair, log, (y, height), labels), name]);
        let row = if logs.len() == 1 { drawn } else { choice(pair, log, area, drawn) };
        rows.push(row.class("truth-row").key(log.key.branch));
    }
    if let Some(offset) = clock_offset(pair.shown.run, pair.language, pair.observer.node) {
        let (heard, text) = (pair.places.heard(), say!(pair.language, "clock {offset}"));
        labels.put(
            "tag fault-note lasting",
            &[Point::new(heard.left, heard.bottom() - 8.0)],
            &text,
        );
    }
    (list(rows), sent_y)
}

/// Returns the start of a row's name, and its room: right of the row, or on a phone above it.
fn name_place(pair: &Pair<'_>, row: Area) -> (Point, f64) {
    let verdicts = pair.places.verdicts;
    match pair.places.is_narrow {
        true => (Point::new(row.left + 2.0, row.top + 9.0), row.width),
        false => (Point::new(verdicts.left, row.centre().y), verdicts.width),
    }
}

/// Says in words how the watched node is.
pub(super) fn state(pair: &Pair<'_>, row: Area) -> Item {
    let is_cut = pair.shown.run.scene.view.cuts.contains(&(pair.watched.name, pair.observer.name));
    let text = pair.language.watched_state(pair.watched, is_cut.then_some(pair.observer.name));
    let (at, room) = name_place(pair, row);
    fact(at, &text, room)
}

fn fact(at: Point, said: &str, room: f64) -> Item {
    fitted("fact", at, STRONG.start().shrunk(said, room), &[said], room)
}

/// Writes the name of a row's branch after a radio button.
fn branch_name(pair: &Pair<'_>, log: &Log, row: Area) -> Item {
    let name = pair.shown.run.branch_names(pair.language).get(log.key.branch).copied();
    let (at, room) = name_place(pair, row);
    let (radio, name) =
        (at.shifted(7.0, 0.0), fact(at.shifted(20.0, 0.0), name.unwrap_or(""), room - 22.0));
    list([disc("radio", radio, 6.0).role(Role::Sign), disc("radio-dot", radio, 3.0), name])
}

/// Makes a row the button that switches to its branch.
fn choice(pair: &Pair<'_>, log: &Log, row: Area, drawn: Item) -> Item {
    let left = row.left - 5.0;
    let whole = Area::new(left, row.top, pair.places.whole.width - left - 2.0, row.height - 1.0);
    group("branch", [rect("tile", whole, 8.0), drawn])
        .button_with(Handlers::acting(pair.page, run::Action::Branch(log.key.branch)))
        .pressed(log.key == pair.log.key)
}

/// Draws the heartbeats that were sent, and crosses out the lost ones. The first ones after a
/// fault get their numbers, which tell the faults apart.
fn pulses(pair: &Pair<'_>, log: &Log, (y, height): (f64, f64), labels: &mut Annotations) -> Item {
    let has_happened = |stamp: Stamp| match log.key == pair.log.key {
        true => pair.past(Some(stamp)).is_some(),
        false => stamp.time_us <= pair.now_us,
    };
    let (shape, mut sent, mut lost) = (pulse(pair, height), String::new(), String::new());
    let ends = log.spells.iter().filter(|it| it.node == pair.watched.node).filter_map(|it| it.to);
    let mut ends_us = ends.map(|end| end.time_us).filter(|end_us| *end_us <= pair.now_us);
    let recovered_us = ends_us.rfind(|end_us| pair.now_us - end_us < 2 * pair.unit_us);
    let mut numbers = Vec::new();
    let beats =
        log.hops.iter().filter(|hop| hop.beat.is_some() && hop.sent.time_us >= pair.from_us);
    for hop in beats.take_while(|hop| has_happened(hop.sent)) {
        let x = pair.x(hop.sent.time_us);
        strokes::mark(&mut sent, (x, y), &shape);
        if hop.is_lost && hop.end.is_some_and(has_happened) {
            strokes::mark(&mut lost, (x - 1.0, y - height + 3.0), Trust::None.sign());
        }
        if recovered_us.is_some_and(|recovered_us| hop.sent.time_us >= recovered_us) {
            numbers.extend(hop.beat.map(|number| format!("#{number}")));
        }
    }
    if !numbers.is_empty() {
        let text = numbers.join(" ");
        let x = pair.x(pair.now_us) + half_width("number", &text) + 4.0;
        if x + half_width("number", &text) < pair.x(pair.to_us) {
            labels.put("number", &[Point::new(x, y - 2.0)], &text);
        }
    }
    list([path("pulses", sent), path("lost", lost)])
}

/// Draws a node's line at `y` up to the present, with its faults. The line breaks while the node
/// does not run.
pub(super) fn faults(
    pair: &Pair<'_>,
    log: &Log,
    node: &NodeView,
    y: f64,
    labels: &mut Annotations,
) -> Item {
    let is_current = log.key == pair.log.key;
    let moment = if is_current { pair.shown.run.scene.moment } else { Moment::after(pair.now_us) };
    let is_seen = |to: Option<Moment>| to.is_none_or(|to| to.time_us > pair.from_us);
    let spells = log.spells.iter().filter(|it| it.node == node.node && it.from < moment);
    let [mut line, mut gaps, mut signs] = [const { String::new() }; 3];
    let mut runs_from = pair.x(pair.from_us);
    // The chart of probes shows a cut by the messages that it loses.
    let has_cuts = log.key.group.is_none();
    for spell in spells.filter(|it| is_seen(it.to) && (has_cuts || it.fault != Fault::Cut)) {
        let lasts = spell.lasts_at(moment);
        let to_us = spell.to.filter(|_| !lasts).map_or(pair.now_us, |to| to.time_us);
        let (left, right) = (pair.x(spell.from.time_us), pair.x(to_us));
        let stops = spell.fault <= Fault::Paused;
        let y = if stops { y } else { y + 11.0 };
        if stops {
            strokes::level(&mut line, runs_from, left, y);
            runs_from = right;
        }
        strokes::level(&mut gaps, (left + 18.0).min(right), right, y);
        let sign = match spell.fault {
            Fault::Down => Trust::None.sign(),
            Fault::Paused => Outage::Paused.sign(),
            Fault::Cut => CUT,
            Fault::Stuck => Outage::Stuck.sign(),
        };
        strokes::mark(&mut signs, (left + 10.0, y), sign);
        let ago_us = lasts.then(|| pair.now_us - spell.from.time_us);
        let text =
            pair.language.spell_name(spell.fault, ago_us, (lasts && is_current).then_some(node));
        let half = half_width("tag", &text);
        if lasts || left + 18.0 + 2.0 * half <= right {
            let at = Point::new(left + 18.0 + half, y);
            // Near the end of the chart, the label moves off the line so that it covers no sign.
            let fits = at.x + half <= pair.x(pair.to_us) + 6.0;
            let at = if fits { at } else { Point::new(at.x, y + 15.0) };
            labels.put(
                if lasts { "tag fault-note lasting" } else { "tag fault-note" },
                &[at, Point::new(right - half, at.y), Point::new(right + half + 4.0, at.y)],
                &text,
            );
        }
    }
    strokes::level(&mut line, runs_from, pair.x(pair.now_us), y);
    list([path("life", line), path("gap", gaps), path("fault-sign", signs)])
}
