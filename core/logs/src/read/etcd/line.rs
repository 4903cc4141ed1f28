//! Takes a line of etcd's log apart: its prefix, its time, its message and its fields.
//!
//! Row `{"level":"info","ts":"2026-03-04T09:15:00.060Z","msg":"…"}` of `etcd-lines`: JSON, from
//! etcd 3.4 on.
//! Row `2026-03-04T09:15:00.060Z info raft.go:771 … {…}` of `etcd-lines`: The console form, from
//! etcd 3.5 on: time, level, caller, message and JSON fields, between tabs.
//! Row `2026-03-04 09:15:00.060123 I …` of `etcd-lines`: The text form. A vertical bar follows the
//! level, and then the package and its message, as in `raft: …`.
//! Row `raft2026/03/04 09:15:00 INFO: …` of `etcd-lines`: Raft's text in etcd 3.4. It has whole
//! seconds, so each line is placed at the earliest time that the lines before it allow.
//! Row `[2026/03/04 09:15:00.060 +08:00] [INFO] [raft.go:771] ["…"]` of `etcd-lines`: TiDB's PD,
//! from 3.0 on.
//! Row `2026/03/04 09:15:00.060 raft.go:857: [info] …` of `etcd-lines`: Raft's text in older
//! versions of PD.
//! Row `Mar 04 09:15:00 host etcd[7]: …` of `etcd-lines`: Text written to journald. Its month may
//! be in Chinese, Japanese, Korean, Vietnamese, Indonesian, Malay, Turkish or most European
//! languages.

use std::borrow::Cow;

use serde::Deserialize;

use crate::time::{Lack, Stamp, parse_zone, syslog_date};

/// The most words and timestamps of a prefix.
const MAX_PREFIX_PARTS: usize = 10;
/// The most bytes of a word of a prefix.
const MAX_WORD_BYTES: usize = 512;
/// The starts of the names of etcd's packages and source files that can end its process.
const SOURCES: [&str; 14] = [
    "etcdserver",
    "etcdmain",
    "embed",
    "osutil",
    "pkg/osutil",
    "raft",
    "v3@",
    "wal",
    "snap",
    "mvcc",
    "backend/ba",
    "membership",
    "schema",
    "storage/",
];

/// A line of etcd's log.
pub(super) struct Line<'a> {
    /// The pod, container or host that the prefix names; empty if there is none.
    pub origin: &'a str,
    /// The program that the prefix names, without its process ID; empty if there is none.
    pub program: &'a str,
    /// The same with its process ID.
    pub process: &'a str,
    pub stamp: Stamp,
    /// The timestamp of the prefix, if it has one without a zone.
    pub local_prefix: Option<Stamp>,
    pub message: Cow<'a, str>,
    /// The JSON object with the fields, or PD's `[NAME=VALUE]`s; empty in the text forms.
    fields: &'a str,
    form: Form<'a>,
}

/// The form of a line, with the level and the source if they are not among its fields.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form<'a> {
    Json,
    Console {
        level: &'a str,
        caller: &'a str,
    },
    Text {
        level: u8,
        package: &'a str,
    },
    Raft,
    /// TiDB's unified log format, in which PD writes the lines of its embedded etcd.
    Pd,
    /// The message alone, behind the prefix of journald.
    Bare,
}

/// The part of a line that etcd has written.
struct Body<'a> {
    stamp: Option<Stamp>,
    message: Cow<'a, str>,
    fields: &'a str,
    form: Form<'a>,
}

impl<'a> Line<'a> {
    /// Parses a line, behind any prefix of journald, Kubernetes, Docker Compose or `grep`.
    pub(super) fn parse(text: &'a str) -> Option<Self> {
        let (mut rest, mut origin, mut outer, mut process) = (text, "", None, "");
        for _ in 0..MAX_PREFIX_PARTS {
            rest = rest.trim_ascii_start();
            let body = match rest.as_bytes().first()? {
                b'{' => Some(json(rest)?),
                b'[' => pd_form(rest),
                _ => text_form(rest),
            };
            let program = process.split(['[', ':']).next().unwrap_or(process);
            let is_bare = program == "systemd" || program.starts_with("etcd");
            let bare = || Body { stamp: None, message: rest.into(), fields: "", form: Form::Bare };
            if let Some(Body { stamp, message, fields, form }) = body.or_else(|| is_bare.then(bare))
            {
                let stamp = better(stamp, outer)?;
                let local_prefix = outer.filter(|outer| outer.lacks.is_some());
                return Some(Self {
                    origin,
                    program,
                    process,
                    stamp,
                    local_prefix,
                    message,
                    fields,
                    form,
                });
            }
            if let Some((stamp, after)) = any_stamp(rest) {
                (outer, rest) = (Some(stamp), after);
                continue;
            }
            if let Some((file, after)) = grep_prefix(rest).filter(|_| outer.is_none()) {
                (origin, rest) = (if origin.is_empty() { file } else { origin }, after);
                continue;
            }
            let (word, after) = first_word(rest)?;
            if let Some(stamp) = Stamp::parse_seconds(word) {
                outer = Some(stamp);
            } else if outer.is_some() && word.ends_with(if origin.is_empty() { "]:" } else { ":" })
            {
                if program.is_empty() {
                    process = word;
                }
            } else if origin.is_empty() && is_origin(word) && !is_month(word, rest) {
                origin = if after.starts_with([' ', '\t']) { word } else { file_of(word) };
            }
            rest = after;
        }
        None
    }

    /// Tells whether systemd has written the line, about some unit.
    pub(super) fn is_of_systemd(&self) -> bool {
        self.program == "systemd"
    }

    /// Tells whether the line has no timestamp but that of its prefix.
    pub(super) fn is_bare(&self) -> bool {
        self.form == Form::Bare
    }

    /// Tells whether the line has the form of PD 3.0 and later.
    pub(super) fn is_of_pd(&self) -> bool {
        self.form == Form::Pd
    }

    /// Tells whether the line has a form that etcd 3.1 writes.
    pub(super) const fn may_be_old(&self) -> bool {
        matches!(self.form, Form::Text { .. } | Form::Bare)
    }

    /// Tells whether the source that the line names is one of etcd's; `None` if it names none.
    /// Many programs log in the same forms.
    pub(super) fn has_own_source(&self) -> Option<bool> {
        let source = match self.form {
            Form::Json => self.field("\"caller\"")?,
            Form::Console { caller: source, .. } | Form::Text { package: source, .. } => {
                source.into()
            }
            Form::Raft | Form::Pd | Form::Bare => return None,
        };
        Some(SOURCES.iter().any(|own| source.starts_with(own)))
    }

    /// Tells whether the line has a level after which its program ends.
    pub(super) fn is_fatal(&self) -> bool {
        let is_fatal = |level: &str| matches!(level, "fatal" | "panic");
        match self.form {
            // The level comes first, unless a tool has sorted the fields.
            Form::Json => match self.fields.strip_prefix("{\"level\":\"") {
                Some(rest) => rest.split('"').next().is_some_and(is_fatal),
                None => self.field("\"level\"").is_some_and(|level| is_fatal(&level)),
            },
            Form::Console { level, .. } => is_fatal(level),
            Form::Text { level, .. } => level == b'C',
            Form::Raft | Form::Pd | Form::Bare => false,
        }
    }

    /// Returns the value of a field that holds `true` or `false`.
    pub(super) fn flag(&self, quoted_name: &str) -> Option<bool> {
        if self.is_of_pd() {
            return Some(self.field(quoted_name)? == "true");
        }
        Some(value(self.fields, quoted_name)?.starts_with("true"))
    }

    /// Returns the value of a field that holds a string.
    pub(super) fn field(&self, quoted_name: &str) -> Option<Cow<'a, str>> {
        if self.is_of_pd() {
            return pd_field(self.fields, quoted_name.trim_matches('"'));
        }
        string(value(Some(self.fields).filter(|it| it.contains(quoted_name))?, quoted_name)?)
    }

    /// Returns the first value of a field that holds a list of strings.
    pub(super) fn first_of(&self, quoted_name: &str) -> Option<Cow<'a, str>> {
        if self.is_of_pd() {
            let list = self.field(quoted_name)?;
            return Some(list.strip_prefix('[')?.split([',', ']']).next()?.to_owned().into());
        }
        string(value(self.fields, quoted_name)?.strip_prefix('[')?.trim_ascii_start())
    }
}

fn any_stamp(text: &str) -> Option<(Stamp, &str)> {
    Stamp::parse(text).or_else(|| Stamp::parse_syslog(text))
}

/// Splits off the `NAME.log:` or `NUMBER:` that `grep` puts before a line. Returns the name, which
/// is empty for a number.
fn grep_prefix(text: &str) -> Option<(&str, &str)> {
    let end = text.bytes().position(|byte| matches!(byte, b':' | b' ' | b'\t' | b'{'))?;
    let (first, rest) = (&text[..end], text[end..].strip_prefix(':')?);
    if is_number(first) {
        let is_time_of_day = end == 2 && rest.as_bytes().get(2) == Some(&b':');
        return (!is_time_of_day).then_some(("", rest));
    }
    // In a line of context, the first colon is that of the line's own time.
    let (file, ending) = first.split_once(".log")?;
    (!ending.contains('T')).then_some((file, rest))
}

/// Splits off the first word. It ends at a blank, or where etcd's own text or a timestamp begins.
fn first_word(text: &str) -> Option<(&str, &str)> {
    let bytes = text.as_bytes();
    let is_end = |at: &usize| match (bytes[at - 1], bytes[*at]) {
        (_, b' ' | b'\t') => true,
        (_, b'{') => bytes.get(at + 1) == Some(&b'"'),
        (b':' | b'-' | b'|' | b'C', b'0'..=b'9' | b'A'..=b'S' | b'r') => {
            let rest = &text[*at..];
            any_stamp(rest.strip_prefix("raft").unwrap_or(rest)).is_some()
        }
        _ => false,
    };
    (1..bytes.len().min(MAX_WORD_BYTES)).find(is_end).map(|end| text.split_at(end))
}

/// Returns the name in a word that touches the line after it, such as `NAME.txt-221-`. It is empty
/// if the word has none.
fn file_of(word: &str) -> &str {
    let word = word.trim_start_matches("^C").trim_end_matches([':', '-', '|']);
    if let Some((file, _)) = [".log", ".txt"].iter().find_map(|ending| word.split_once(ending)) {
        return file;
    }
    let file = word.rsplit_once([':', '-']).filter(|it| is_number(it.1)).map_or(word, |it| it.0);
    if is_number(file) { "" } else { file }
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

/// Tells whether a word of a prefix can name a pod or host.
fn is_origin(word: &str) -> bool {
    let is_of_runtime = ["stderr", "stdout", "F", "P", "|"].contains(&word);
    let is_weekday = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"].contains(&word);
    let is_time_of_day = word.as_bytes().get(2) == Some(&b':');
    let is_zone =
        matches!(word.as_bytes(), [b'A'..=b'Z', b'A'..=b'Z', b'T'] | [_, _, b'S' | b'D', b'T']);
    !(is_of_runtime || is_weekday || is_time_of_day || is_zone || is_number(word))
}

/// Tells whether the first word of a text stands where syslog has the month, in any language.
fn is_month(word: &str, text: &str) -> bool {
    syslog_date(text).is_some_and(|(month, ..)| month == word)
}

/// Combines a line's own timestamp with that of its prefix.
fn better(own: Option<Stamp>, outer: Option<Stamp>) -> Option<Stamp> {
    let (Some(own), Some(outer)) = (own, outer) else { return own.or(outer) };
    let is_outer_finer = own.resolution_us > 1_000 && outer.resolution_us < own.resolution_us;
    Some(match (own.lacks, outer.lacks) {
        (Some(_), None) if is_outer_finer => outer,
        // The two differ by the zone of the line's own time.
        (Some(_), None) => own.in_zone(own.zone_ahead_of(outer)),
        (Some(_), Some(Lack::Year)) if is_outer_finer => {
            let outer = outer.in_year_of(own);
            Stamp { lacks: own.lacks, ..outer.in_zone(outer.zone_ahead_of(own)) }
        }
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
    let message = string(value(text, "\"msg\"")?)?;
    Some(Body { stamp: Some(stamp), message, fields: text, form: Form::Json })
}

/// Returns a JSON text from the value of a field on.
fn value<'a>(text: &'a str, quoted_name: &str) -> Option<&'a str> {
    // Lines are short, so setting up a string search costs more than it saves.
    let (name, mut rest) = (quoted_name.as_bytes(), text.as_bytes());
    while let [first, second, ..] = *rest {
        if second == name[1] && first == b'"' && rest.starts_with(name) {
            let after = text[text.len() - rest.len() + name.len()..].trim_ascii_start();
            if let Some(value) = after.strip_prefix(':') {
                return Some(value.trim_ascii_start());
            }
        }
        rest = &rest[1..];
    }
    None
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
    let (message, fields, form) = match rest.as_bytes() {
        _ if raft.is_some() => (rest.split_once(": ")?.1, "", Form::Raft),
        [b' ', level @ b'A'..=b'Z', b' ', b'|', b' ', ..] => {
            let (package, message) = rest[5..].split_once(": ")?;
            (message, "", Form::Text { level: *level, package })
        }
        _ if rest.starts_with(" raft.go:") || rest.starts_with(" node.go:") => {
            (rest.split_once(": [")?.1.split_once("] ")?.1, "", Form::Raft)
        }
        [b'\t', ..] => {
            let (before, rest) = rest[1..].split_once(".go:")?;
            let mut columns = before.split('\t');
            let (level, caller) = (columns.next()?, columns.next_back().unwrap_or_default());
            let (_, rest) = rest.split_once('\t')?;
            let (message, fields) = rest.split_once('\t').unwrap_or((rest, ""));
            (message, fields, Form::Console { level, caller })
        }
        _ => return None,
    };
    Some(Body { stamp: Some(stamp), message: message.into(), fields, form })
}

/// Parses `[TIME ZONE] [LEVEL] [FILE.go:LINE] ["MESSAGE"] [NAME=VALUE]…`. TiKV has the same form,
/// but its files end in `.rs`.
fn pd_form(text: &str) -> Option<Body<'_>> {
    let (stamp, rest) = Stamp::parse(text.strip_prefix('[')?)?;
    let mut columns = rest.splitn(4, "] [");
    let zone_us = parse_zone(columns.next()?.trim_start())?;
    columns.nth(1).filter(|caller| caller.contains(".go:"))?;
    let rest = columns.next()?;
    let (stamp, message) = (Some(stamp.in_zone(zone_us)), pd_value(rest)?);
    Some(Body { stamp, message, fields: rest, form: Form::Pd })
}

/// Parses the message or value that a text starts with. PD quotes only those that need it.
fn pd_value(text: &str) -> Option<Cow<'_, str>> {
    if text.starts_with('"') { string(text) } else { Some(text.split_once(']')?.0.into()) }
}

fn pd_field<'a>(fields: &'a str, name: &str) -> Option<Cow<'a, str>> {
    let mut starts = fields.match_indices("] [").map(|(at, separator)| at + separator.len());
    pd_value(starts.find_map(|at| fields[at..].strip_prefix(name)?.strip_prefix('='))?)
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

/// Splits a line in which a paste has run several JSON objects together.
pub(super) fn pieces(text: &str) -> impl Iterator<Item = &str> {
    // Inside a JSON string, the quotes would be escaped.
    let ends = text.match_indices("}{\"level\":").map(|(at, _)| at + 1).chain([text.len()]);
    ends.scan(0, |start, end| Some(&text[std::mem::replace(start, end)..end]))
}

/// Removes colours, and turns a wrapped line into a line with a prefix.
pub(super) fn unwrapped(text: &str) -> Cow<'_, str> {
    let is_wrapped = text.starts_with("{\"log\"")
        || text.starts_with('{') && !text.starts_with("{\"level\"") && text.contains("\"MESSAGE\"");
    if is_wrapped
        && let Ok(Wrapper { log, time, time_us, host, program }) = serde_json::from_str(text)
    {
        let time = time.or_else(|| Some(crate::time::rfc_3339(time_us?.parse().ok()?)));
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
