//! The part of the output of `lockstep trace` that is for people.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

use lockstep_core::recording::english::{self, moment};
use lockstep_core::recording::time::{DAY_US, Scale, date};
use lockstep_core::recording::{Begin, Ending, Finding, Period, Quote, Recording, Summary};

/// The most rows of a list. The JSON has them all.
const MAX_ROWS: usize = 100;

/// Replaces the control characters of a log's text. A line ending in it would forge a row.
pub(super) fn printable(text: &str) -> String {
    text.replace(|letter: char| letter.is_control() && letter != '\t', "\u{fffd}")
}

/// Writes the sections that have anything to say.
pub(super) fn write(
    recording: &Recording,
    period: Period,
    output: &mut impl Write,
) -> io::Result<()> {
    let summary = &recording.summary;
    let remarks = summary.remarks.iter().map(|remark| english::remark(summary, *remark)).collect();
    let leaders_title = match summary.scale {
        Scale::Dates => format!("Leaders (UTC, from {})", date(summary.extent.from_us)),
        _ => "Leaders".to_owned(),
    };
    for (title, rows) in [
        ("Files", files(summary)),
        ("Remarks", remarks),
        (&*leaders_title, leaders(summary, period)),
        ("Why the leader changed", changes(summary, period)),
        (
            "Votes and requests for votes whose arrival is not logged",
            missing_votes(recording, period),
        ),
        ("Checks", checks(summary)),
    ] {
        if !rows.is_empty() {
            writeln!(output, "{title}")?;
            rows.iter()
                .take(MAX_ROWS)
                .try_for_each(|row| writeln!(output, "  {}", printable(row)))?;
        }
        if rows.len() > MAX_ROWS {
            writeln!(output, "  and {} more", rows.len() - MAX_ROWS)?;
        }
    }
    Ok(())
}

fn files(summary: &Summary) -> Vec<String> {
    let read = summary.sources.iter().filter(|source| source.skipped.is_none());
    read.map(|it| {
        let format = it.format.as_deref().unwrap_or_default();
        format!("{}: {format}, {} lines, {} left out", it.name, it.lines, it.left_out)
    })
    .collect()
}

/// Writes a moment, with its date if the recording has several.
fn dated(summary: &Summary, time_us: u64) -> String {
    let is_one_day = summary.extent.from_us / DAY_US == summary.extent.to_us / DAY_US;
    match moment(summary.scale, time_us) {
        time if summary.scale == Scale::Dates && !is_one_day => format!("{} {time}", date(time_us)),
        time => time,
    }
}

fn cited(summary: &Summary, line: &Quote) -> String {
    format!("{}: {}", summary.place(line.place), line.text)
}

fn leaders(summary: &Summary, period: Period) -> Vec<String> {
    let at = |time_us| dated(summary, time_us);
    let led = summary.leaders.iter().map(|leader| {
        let from = if leader.begin == Begin::Earlier {
            "earlier".to_owned()
        } else {
            at(leader.period.from_us)
        };
        let to = if leader.ending == Ending::NotLogged {
            "?".to_owned()
        } else {
            at(leader.period.to_us)
        };
        let term = leader.term.map_or_else(String::new, |term| format!(", term {term}"));
        let begin = english::begin(leader).map(|it| format!(" [{it}]")).unwrap_or_default();
        let ending = english::ending(summary.scale, leader);
        (
            leader.period,
            format!("{from:12} – {to:12}  {}{term}{begin} ({ending})", summary.name(leader.node)),
        )
    });
    let gaps = summary.gaps.iter().map(|gap| {
        let (from, to, length) = (at(gap.period.from_us), at(gap.period.to_us), english::gap(*gap));
        (gap.period, format!("{from:12} – {to:12}  no known leader for {length}"))
    });
    let mut rows: Vec<_> = led.chain(gaps).filter(|(time, _)| time.touches(period)).collect();
    rows.sort_by_key(|(time, _)| time.from_us);
    rows.into_iter().map(|(_, row)| row).collect()
}

/// Lists the causes. The settings and the cure are given only where they are new.
fn changes(summary: &Summary, period: Period) -> Vec<String> {
    let (mut rows, mut settings, mut cures) = (Vec::new(), None, BTreeSet::new());
    for change in summary.changes.iter().filter(|it| period.contains(it.leadership.period.to_us)) {
        let at = dated(summary, change.leadership.period.to_us);
        rows.push(format!("{at:12}  {}", english::reason(summary, change)));
        let mut details = Vec::from_iter(change.line.iter().map(|line| cited(summary, line)));
        if let Some((cure, story)) = english::cure(change.reason).zip(change.reason.story()) {
            let logged = Some(change.settings.map(|(_, settings)| settings));
            if std::mem::replace(&mut settings, logged) != logged {
                details.push(english::settings(summary, change));
            }
            details.extend(cures.insert(cure).then(|| format!("{cure} See {story} in the page.")));
        }
        rows.extend(details.iter().map(|detail| format!("{:12}  {detail}", "")));
    }
    rows
}

fn missing_votes(recording: &Recording, period: Period) -> Vec<String> {
    let mut counts = BTreeMap::<_, usize>::new();
    for message in
        recording.messages.iter().filter(|it| it.is_missing_vote() && it.period().touches(period))
    {
        *counts.entry((message.from, message.to, &message.kind)).or_default() += 1;
    }
    let name = |node: Option<usize>| node.map_or("?", |node| recording.summary.name(node));
    let row =
        |((from, to, kind), count)| format!("{} → {}: {count} × {kind}", name(from), name(to));
    counts.into_iter().map(row).collect()
}

fn checks(summary: &Summary) -> Vec<String> {
    let mut rows = Vec::new();
    for report in &summary.checks {
        let (name, verdict) =
            (english::check_name(report.check, summary.model), report.verdict.name());
        rows.push(format!(
            "{name:20}  {verdict:11}  {}",
            english::verdict(summary, report.check, &report.verdict)
        ));
        let lines = summary.evidence_of(report.check);
        rows.extend(lines.map(|line| format!("  * {}", cited(summary, line))));
    }
    if let Some(model) = summary.model {
        let initial = summary.initial.as_deref().unwrap_or("none");
        let initial = model.has_initial().then(|| format!(", the initial value {initial}"));
        let (name, initial) = (model.name(), initial.unwrap_or_default());
        rows.push(format!("  The model is {name}{initial}. See --model and --initial."));
    }
    for failure in summary.failures() {
        let Finding::History { operations, .. } = &failure.finding else { continue };
        for it in operations {
            let [from, to] =
                [it.period.from_us, it.period.to_us].map(|it| moment(summary.scale, it));
            let to = if it.has_ended { &to } else { "…" };
            let row = format!(
                "  * {from} – {to}  {}  {}  {}",
                it.client,
                english::operation(it),
                it.text
            );
            rows.push(row.trim_end().to_owned());
        }
    }
    rows
}
