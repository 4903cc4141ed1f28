//! The last line of the output of `lockstep trace`. `docs/logs.md` lists its fields.

use lockstep_core::recording::time::{POSITION_US, Scale, rfc_3339};
use lockstep_core::recording::{
    Begin, Change, Ending, Fate, Leadership, Model, Period, Quote, Recording, Report, Source,
    Summary, english,
};
use serde_json::{Value, json};

/// Describes the recording, with the leaders, changes, gaps and messages that touch `period`.
pub(super) fn result(recording: &Recording, period: Period) -> Value {
    let summary = &recording.summary;
    let leaders = summary.leaders.iter().filter(|leader| leader.period.touches(period));
    let gaps = summary.gaps.iter().filter(|gap| gap.period.touches(period)).map(|gap| {
        json!({
            "from": time(summary, gap.period.from_us),
            "to": time(summary, gap.period.to_us),
            "duration_us": gap.period.length_us(),
            "at_least": gap.is_minimum,
        })
    });
    let changes = summary.changes.iter().filter(|it| period.contains(it.leadership.period.to_us));
    let nodes = summary.lanes.iter().map(|lane| {
        json!({ "name": lane.name, "has_log": lane.has_log, "clock_shift_us": lane.shift_us })
    });
    let messages = || recording.messages.iter().filter(|message| message.period().touches(period));
    let count = |fates: &[Fate]| messages().filter(|message| fates.contains(&message.fate)).count();
    json!({
        "type": "trace",
        "from": time(summary, summary.extent.from_us),
        "to": time(summary, summary.extent.to_us),
        "nodes": Value::from_iter(nodes),
        "leaders": Value::from_iter(leaders.map(|it| leader(summary, it))),
        "changes": Value::from_iter(changes.map(|it| change(summary, it))),
        "no_leader": Value::from_iter(gaps),
        "messages": {
            "arrived": count(&[Fate::Arrived]),
            "lost": count(&[Fate::Lost]),
            "not_logged": count(&[Fate::NotLogged, Fate::NotNeeded]),
        },
        "operations": recording.operations.len(),
        "model": summary.model.map(Model::name),
        "checks": Value::from_iter(summary.checks.iter().map(|it| check(summary, it))),
        "remarks": Value::from_iter(summary.remarks.iter().map(|it| english::remark(summary, *it))),
        "files": Value::from_iter(summary.sources.iter().map(file)),
    })
}

/// Writes a date in RFC 3339, another time in microseconds, and a position as its number.
fn time(summary: &Summary, time_us: u64) -> Value {
    match summary.scale {
        Scale::Dates => rfc_3339(time_us).into(),
        Scale::Seconds => time_us.into(),
        Scale::Lines | Scale::Events => (time_us / POSITION_US).into(),
    }
}

fn leader(summary: &Summary, leader: &Leadership) -> Value {
    let from_us = (leader.begin != Begin::Earlier).then_some(leader.period.from_us);
    let to_us = (leader.ending != Ending::NotLogged).then_some(leader.period.to_us);
    let time = |time_us: Option<u64>| time_us.map(|time_us| time(summary, time_us));
    json!({
        "node": summary.name(leader.node),
        "term": leader.term,
        "from": time(from_us),
        "to": time(to_us),
        "begin": leader.begin,
        "inferred": leader.begin == Begin::Earlier,
        "end": leader.ending,
        "last_line": time(leader.last_line_us),
    })
}

fn change(summary: &Summary, change: &Change) -> Value {
    let settings = change.settings.map(|(node, settings)| {
        json!({
            "node": summary.name(node),
            "election_us": settings.election_us,
            "heartbeat_us": settings.heartbeat_us,
            "pre_vote": settings.has_pre_vote,
        })
    });
    json!({
        "node": summary.name(change.leadership.node),
        "term": change.leadership.term,
        "at": time(summary, change.leadership.period.to_us),
        "cause": change.reason.name(),
        "inferred": change.reason.is_inferred(),
        "text": english::reason(summary, change),
        "line": change.line.as_ref().map(|it| line(summary, it)),
        "settings": settings,
        "cure": english::cure(change.reason),
        "story": change.reason.story(),
    })
}

fn line(summary: &Summary, Quote { place, text }: &Quote) -> Value {
    json!({ "file": summary.sources[place.file].name, "line": place.line, "text": text })
}

fn check(summary: &Summary, report: &Report) -> Value {
    json!({
        "name": english::check_name(report.check, summary.model),
        "verdict": report.verdict.name(),
        "text": english::verdict(summary, report.check, &report.verdict),
        "lines": Value::from_iter(summary.evidence_of(report.check).map(|it| line(summary, it))),
    })
}

fn file(source: &Source) -> Value {
    json!({
        "name": source.name,
        "format": source.format,
        "lines": source.lines,
        "left_out": source.left_out,
        "cut_off": source.cut_off,
        "skipped": source.skipped.as_ref().map(english::cause),
    })
}
