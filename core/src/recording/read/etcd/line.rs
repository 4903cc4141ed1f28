//! Takes a line of etcd's log apart: its prefix, its time, its message and its fields.
//!
//! | Form | Example |
//! | --- | --- |
//! | JSON (3.4 and later) | `{"level":"info","ts":"2026-03-04T09:15:00.060Z","msg":"…"}` |
//! | Console (3.5 and later) | time, level, caller, message and JSON fields, between tabs |
//! | Text | `2026-03-04 09:15:00.060123 I \| raft: …` |
//! | Raft's text (3.4) | `raft2026/03/04 09:15:00 INFO: …` |
//! | Text written to journald | `Mar 04 09:15:00 host etcd[7]: …` |

use std::borrow::Cow;

use serde::Deserialize;

use crate::recording::time::{HOUR_US, Lack, Stamp};

/// The most words and timestamps of a prefix.
const MAX_PREFIX_PARTS: usize = 8;
/// Every time zone is a multiple of this.
const ZONE_STEP_US: u64 = HOUR_US / 4;

/// A line of etcd's log.
pub(super) struct Line<'a> {
    /// The pod, container or host that the prefix names; empty if there is none.
    pub origin: &'a str,
    pub stamp: Stamp,
    pub message: Cow<'a, str>,
    /// Whether systemd has written the line, about etcd's process.
    pub is_of_systemd: bool,
    /// The JSON object with the fields; empty in the text forms.
    fields: &'a str,
}

/// The part of a line that etcd has written.
struct Body<'a> {
    stamp: Option<Stamp>,
    message: Cow<'a, str>,
    fields: &'a str,
}

impl<'a> Line<'a> {
    /// Parses a line, behind any prefix of journald, Kubernetes, Docker Compose or `grep`.
    pub(super) fn parse(text: &'a str) -> Option<Self> {
        let (mut rest, mut origin, mut outer, mut program) = (text, "", None, "");
        for _ in 0..MAX_PREFIX_PARTS {
            rest = rest.trim_ascii_start();
            let body = match rest.as_bytes().first()? {
                b'{' => Some(json(rest)?),
                _ => text_form(rest),
            };
            let is_of_systemd = program.starts_with("systemd");
            let is_bare = is_of_systemd || program.starts_with("etcd");
            let bare = || Body { stamp: None, message: rest.into(), fields: "" };
            if let Some(Body { stamp, message, fields }) = body.or_else(|| is_bare.then(bare)) {
                let stamp = better(stamp, outer)?;
                return Some(Self { origin, stamp, message, is_of_systemd, fields });
            }
            if let Some((stamp, after)) = Stamp::parse(rest).or_else(|| Stamp::parse_syslog(rest)) {
                (outer, rest) = (Some(stamp), after);
                continue;
            }
            if let Some((file, after)) = grep_prefix(rest).filter(|_| origin.is_empty()) {
                (origin, rest) = (file, after);
                continue;
            }
            let (word, after) = rest.split_once(' ')?;
            if let Some(stamp) = Stamp::parse_seconds(word) {
                outer = Some(stamp);
            } else if outer.is_some() && word.ends_with(if origin.is_empty() { "]:" } else { ":" })
            {
                program = word;
            } else if origin.is_empty() && is_origin(word) {
                origin = word;
            }
            rest = after;
        }
        None
    }

    /// Returns the value of a field that holds a string.
    pub(super) fn field(&self, quoted_name: &str) -> Option<Cow<'a, str>> {
        string(value(self.fields, quoted_name)?)
    }

    /// Returns the first value of a field that holds a list of strings.
    pub(super) fn first_of(&self, quoted_name: &str) -> Option<Cow<'a, str>> {
        string(value(self.fields, quoted_name)?.strip_prefix('[')?.trim_ascii_start())
    }
}

/// Splits off the `NAME.log:` that `grep` puts before the lines of several files.
fn grep_prefix(text: &str) -> Option<(&str, &str)> {
    let (file, rest) = text.split_once(':').filter(|(file, _)| !file.contains(' '))?;
    Some((file.split_once(".log")?.0, rest))
}

/// Tells whether a word of a prefix can name a pod or host.
fn is_origin(word: &str) -> bool {
    let is_of_runtime = ["stderr", "stdout", "F", "P", "|"].contains(&word);
    let is_weekday = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"].contains(&word);
    let is_time_of_day = word.as_bytes().get(2) == Some(&b':');
    let is_zone =
        matches!(word.as_bytes(), [b'A'..=b'Z', b'A'..=b'Z', b'T'] | [_, _, b'S' | b'D', b'T']);
    !(is_of_runtime || is_weekday || is_time_of_day || is_zone)
}

/// Combines a line's own timestamp with that of its prefix.
fn better(own: Option<Stamp>, outer: Option<Stamp>) -> Option<Stamp> {
    let (Some(own), Some(outer)) = (own, outer) else { return own.or(outer) };
    let is_outer_finer = own.resolution_us > 1_000 && outer.resolution_us < own.resolution_us;
    Some(match (own.lacks, outer.lacks) {
        (Some(_), None) if is_outer_finer => outer,
        // The two differ by the zone of the line's own time.
        (Some(_), None) => {
            let steps = (own.time_us.abs_diff(outer.time_us) + ZONE_STEP_US / 2) / ZONE_STEP_US;
            let sign = if own.time_us < outer.time_us { -1 } else { 1 };
            own.in_zone(sign * (steps * ZONE_STEP_US).cast_signed())
        }
        (Some(_), Some(Lack::Year)) if is_outer_finer => outer.near(own.time_us),
        _ => own,
    })
}

/// Parses a JSON line. It looks for the fields that it needs, which is several times faster than
/// parsing the object.
fn json(text: &str) -> Option<Body<'_>> {
    let time = value(text, "\"ts\"").filter(|_| text.ends_with('}'))?;
    let stamp = match time.strip_prefix('"') {
        Some(time) => Stamp::parse(time)?.0,
        None => Stamp::parse_seconds(&time[..time.find([',', '}'])?])?,
    };
    // Some versions drop trailing zeros, so a short fraction is no coarse clock.
    let stamp = Stamp { resolution_us: stamp.resolution_us.min(1_000), ..stamp };
    Some(Body { stamp: Some(stamp), message: string(value(text, "\"msg\"")?)?, fields: text })
}

/// Returns a JSON text from the value of a field on.
fn value<'a>(text: &'a str, quoted_name: &str) -> Option<&'a str> {
    let after = |(at, _)| text[at + quoted_name.len()..].trim_ascii_start().strip_prefix(':');
    text.match_indices(quoted_name).find_map(after).map(str::trim_ascii_start)
}

/// Parses the JSON string at the start of `text`.
fn string(text: &str) -> Option<Cow<'_, str>> {
    let (plain, _) = text.strip_prefix('"')?.split_once('"')?;
    if !plain.contains('\\') {
        return Some(plain.into());
    }
    serde_json::Deserializer::from_str(text).into_iter::<String>().next()?.ok().map(Cow::from)
}

fn text_form(text: &str) -> Option<Body<'_>> {
    let raft = text.strip_prefix("raft");
    let (stamp, rest) = Stamp::parse(raft.unwrap_or(text))?;
    let (message, fields) = match rest.as_bytes() {
        _ if raft.is_some() => (rest.split_once(": ")?.1, ""),
        [b' ', b'A'..=b'Z', b' ', b'|', b' ', ..] => (rest[5..].split_once(": ")?.1, ""),
        [b'\t', ..] => {
            let (_, rest) = rest.split_once(".go:")?.1.split_once('\t')?;
            rest.split_once('\t').unwrap_or((rest, ""))
        }
        _ => return None,
    };
    Some(Body { stamp: Some(stamp), message: message.into(), fields })
}

/// A line inside the JSON of Docker's log files or of `journalctl -o json`.
#[derive(Deserialize)]
struct Wrapper {
    #[serde(alias = "MESSAGE")]
    log: String,
    time: Option<String>,
    #[serde(rename = "__REALTIME_TIMESTAMP")]
    time_us: Option<String>,
    #[serde(rename = "_HOSTNAME")]
    host: Option<String>,
    #[serde(rename = "SYSLOG_IDENTIFIER")]
    program: Option<String>,
}

/// Removes colours, and turns a wrapped line into a line with a prefix.
pub(super) fn unwrapped(text: &str) -> Cow<'_, str> {
    let is_wrapped = text.starts_with("{\"log\"")
        || text.starts_with('{') && !text.starts_with("{\"level\"") && text.contains("\"MESSAGE\"");
    if is_wrapped
        && let Ok(Wrapper { log, time, time_us, host, program }) = serde_json::from_str(text)
    {
        let time = time.or_else(|| Some(crate::recording::time::rfc_3339(time_us?.parse().ok()?)));
        let parts = [time, host, program.map(|program| program + ":"), Some(log)];
        return parts.map(Option::unwrap_or_default).join(" ").trim().to_owned().into();
    }
    if text.starts_with('{') || !text.contains('\u{1b}') {
        return text.into();
    }
    let mut parts = text.split('\u{1b}');
    let first = parts.next();
    first.into_iter().chain(parts.filter_map(|it| Some(it.split_once('m')?.1))).collect()
}
