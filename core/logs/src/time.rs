//! The times in logs: parsing timestamps, and writing times for people.

use std::ops::Range;

use lockstep_kernel::time::SECOND_US;
use serde::{Deserialize, Serialize};
use time::{Date, Month};

use crate::months;

/// An hour in microseconds.
pub const HOUR_US: u64 = 3_600 * SECOND_US;
/// A day in microseconds.
pub const DAY_US: u64 = 24 * HOUR_US;
/// The length of a line or an event on an axis that counts those.
pub const POSITION_US: u64 = 1_000;
/// The times that are taken for dates: the years 2000 to 2199, in microseconds since 1970.
pub const DATES_US: Range<u64> = 10_957 * DAY_US..84_006 * DAY_US;
/// The latest time of a recording. Sums and differences of such times fit an `i64`.
pub(super) const MAX_TIME_US: u64 = 1 << 61;

/// The Julian day of 1970-01-01.
const EPOCH_DAY: i32 = 2_440_588;
/// The year of a timestamp without one. It is a leap year, so every date exists in it.
const NO_YEAR: i32 = 2000;
/// The most bytes of a month's name.
const MAX_MONTH_BYTES: usize = 32;
/// Every time zone is a multiple of this.
const ZONE_STEP_US: u64 = HOUR_US / 4;

/// The meaning of a recording's times.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scale {
    /// Microseconds since 1970, in UTC.
    Dates,
    /// Microseconds since an unknown moment.
    #[default]
    Seconds,
    /// The lines of a file without times, [`POSITION_US`] apart.
    Lines,
    /// The events of such a file, if several share a line.
    Events,
}

impl Scale {
    /// Guesses the scale from one time in microseconds.
    #[must_use]
    pub fn of(time_us: u64) -> Self {
        if DATES_US.contains(&time_us) { Self::Dates } else { Self::Seconds }
    }

    /// Tells whether the axis measures time, and not positions in a file.
    #[must_use]
    pub const fn is_time(self) -> bool {
        matches!(self, Self::Dates | Self::Seconds)
    }

    /// Writes a time as a number without a unit, or as a time of day. `decimals` is at most 6.
    #[must_use]
    pub fn number(self, time_us: u64, decimals: usize) -> String {
        let fraction = format!(".{:06}", time_us % SECOND_US);
        let fraction = if decimals == 0 { "" } else { &fraction[..=decimals] };
        let seconds = time_us / SECOND_US;
        match self {
            Self::Dates => {
                let (hour, minute) = (seconds / 3_600 % 24, seconds / 60 % 60);
                format!("{hour:02}:{minute:02}:{:02}{fraction}", seconds % 60)
            }
            Self::Seconds => format!("{seconds}{fraction}"),
            Self::Lines | Self::Events => (time_us / POSITION_US).to_string(),
        }
    }
}

/// The part of a full timestamp that a log's lines do not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Lack {
    /// The time zone.
    Zone,
    /// The time zone and the year, as in syslog.
    Year,
}

/// A timestamp of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Stamp {
    /// The time since 1970. A time without a zone is taken for UTC.
    pub time_us: u64,
    /// The step of its last digit: the true time is less than this much later.
    pub resolution_us: u32,
    pub lacks: Option<Lack>,
}

impl Stamp {
    /// Parses a timestamp such as `2026-03-04T09:15:00.060+07:00` or `2026/03/04 09:15:00,060` at
    /// the start of `text`, and returns the rest too.
    pub(super) fn parse(text: &str) -> Option<(Self, &str)> {
        let [_, _, _, _, b'-' | b'/', _, _, b'-' | b'/', _, _, b'T' | b' ', ..] = text.as_bytes()
        else {
            return None;
        };
        let year = digits(text, 0..4)?.try_into().ok()?;
        let day_us = day_us(year, digits(text, 5..7)?, digits(text, 8..10)?)?;
        let (mut stamp, rest) = Self::on_day(day_us, &text[11..], Lack::Zone)?;
        let Some((offset_us, rest)) = zone(rest) else { return Some((stamp, rest)) };
        stamp = stamp.in_zone(offset_us);
        Some((stamp, rest))
    }

    /// Parses syslog's `Mar  4 09:15:00`, with an optional fraction, in the host's language.
    pub(super) fn parse_syslog(text: &str) -> Option<(Self, &str)> {
        let (month, day, rest) = syslog_date(text)?;
        Self::on_day(day_us(NO_YEAR, months::number(month)?, day)?, rest, Lack::Year)
    }

    /// Parses seconds since 1970, such as `1772615700.06`.
    pub(super) fn parse_seconds(text: &str) -> Option<Self> {
        let (seconds, rest) = text.split_at(text.find('.').unwrap_or(text.len()));
        let (fraction_us, resolution_us, _) = fraction(rest);
        let time_us = seconds.parse::<u64>().ok()?.checked_mul(SECOND_US)?;
        let is_date = DATES_US.contains(&time_us);
        is_date.then(|| Self { time_us: time_us + fraction_us, resolution_us, lacks: None })
    }

    fn on_day(day_us: u64, text: &str, lacks: Lack) -> Option<(Self, &str)> {
        let [_, _, b':', _, _, b':', ..] = text.as_bytes() else { return None };
        let (hour, minute, second) =
            (digits(text, 0..2)?, digits(text, 3..5)?, digits(text, 6..8)?);
        let seconds = (hour < 24 && minute < 60 && second <= 60)
            .then_some(u64::from((hour * 60 + minute) * 60 + second))?;
        let (fraction_us, resolution_us, rest) = fraction(&text[8..]);
        let time_us = day_us + seconds * SECOND_US + fraction_us;
        Some((Self { time_us, resolution_us, lacks: Some(lacks) }, rest))
    }

    /// Converts a local time to UTC, given how far its zone is ahead.
    pub(super) fn in_zone(self, offset_us: i64) -> Self {
        let lacks = self.lacks.filter(|lack| *lack == Lack::Year);
        Self { time_us: self.time_us.saturating_add_signed(-offset_us), lacks, ..self }
    }

    /// Returns how far this timestamp's zone is ahead of that of `other`, which is of about the
    /// same moment.
    pub(super) const fn zone_ahead_of(self, other: Self) -> i64 {
        let steps = (self.time_us.abs_diff(other.time_us) + ZONE_STEP_US / 2) / ZONE_STEP_US;
        let sign = if self.time_us < other.time_us { -1 } else { 1 };
        sign * (steps * ZONE_STEP_US).cast_signed()
    }

    /// Gives a timestamp without a year the year in which it is nearest to `other`.
    pub(super) fn in_year_of(self, other: Self) -> Self {
        if self.lacks == Some(Lack::Year) { self.near(other.time_us) } else { self }
    }

    /// Moves a timestamp without a year into the next year. It still lacks its true one.
    pub(super) fn in_next_year(self) -> Self {
        let (_, month, day) = calendar(self.time_us).to_calendar_date();
        let next_us = day_us(NO_YEAR + 1, u8::from(month).into(), day.into());
        let time_us = next_us.map_or(self.time_us + 366 * DAY_US, |it| it + self.time_us % DAY_US);
        Self { time_us, ..self }
    }

    /// Moves a timestamp without a year into the year in which it is nearest to `near_us`.
    pub(super) fn near(self, near_us: u64) -> Self {
        let (own, year) = (calendar(self.time_us), calendar(near_us).year());
        let (month, day) = (u8::from(own.month()).into(), own.day().into());
        let times = (year - 1..=year + 1).filter_map(|year| day_us(year, month, day));
        let times = times.map(|day_us| day_us + self.time_us % DAY_US);
        let time_us = times.min_by_key(|time_us| time_us.abs_diff(near_us)).unwrap_or(self.time_us);
        Self { time_us, lacks: Some(Lack::Zone), ..self }
    }
}

/// Splits a text that starts like syslog's timestamp into the month's name, the day, and the text
/// from the time of day on.
pub(super) fn syslog_date(text: &str) -> Option<(&str, u32, &str)> {
    let start = &text.as_bytes()[..text.len().min(MAX_MONTH_BYTES + " 04 09:".len())];
    let (date, rest) =
        text.split_at_checked(start.iter().position(|it| *it == b':')?.checked_sub(2)?)?;
    let (month, day) = date.strip_suffix(' ')?.rsplit_once(' ')?;
    let (month, day) = (month.trim(), day.parse().ok()?);
    // Only Vietnamese has a blank in a month's name.
    (!month.trim_start_matches("Thg ").contains(' ')).then_some((month, day, rest))
}

fn digits(text: &str, range: Range<usize>) -> Option<u32> {
    let add =
        |sum: u32, byte: &u8| byte.is_ascii_digit().then(|| sum * 10 + u32::from(byte - b'0'));
    text.as_bytes().get(range)?.iter().try_fold(0, add)
}

/// Parses the fraction of a second, if there is one. Returns it, its resolution, and the rest.
fn fraction(text: &str) -> (u64, u32, &str) {
    let Some(rest) = text.strip_prefix(['.', ',']) else { return (0, 1_000_000, text) };
    let length = rest.bytes().take_while(u8::is_ascii_digit).count();
    let resolution_us = (0..length.min(6)).fold(1_000_000, |step_us, _| step_us / 10);
    let fraction_us = digits(rest, 0..length.min(6)).unwrap_or(0) * resolution_us;
    (fraction_us.into(), resolution_us, &rest[length..])
}

/// Parses a time zone at the start of `text`. Returns how far it is ahead of UTC, and the rest.
fn zone(text: &str) -> Option<(i64, &str)> {
    if let Some(rest) = ["Z", "{GMT}", "{UTC}", " UTC"].iter().find_map(|it| text.strip_prefix(it))
    {
        return Some((0, rest));
    }
    let sign = match text.as_bytes().first()? {
        b'+' => 1,
        b'-' => -1,
        _ => return None,
    };
    let hours = digits(text, 1..3).filter(|hours| *hours < 24)?;
    let rest = text[3..].strip_prefix(':').unwrap_or(&text[3..]);
    let (minutes, rest) = digits(rest, 0..2).map_or((0, rest), |minutes| (minutes, &rest[2..]));
    (minutes < 60).then_some((sign * i64::from(hours * 60 + minutes) * 60_000_000, rest))
}

/// Parses a time zone such as `+07:00`, `-0500` or `Z`, and returns how far it is ahead of UTC.
#[must_use]
pub fn parse_zone(text: &str) -> Option<i64> {
    let parsed = if text == "UTC" { Some((0, "")) } else { zone(text) };
    parsed.filter(|(_, rest)| rest.is_empty()).map(|(offset_us, _)| offset_us)
}

/// Parses a date and time in RFC 3339 to microseconds since 1970. Without a zone, it is in UTC.
#[must_use]
pub fn parse_date(text: &str) -> Option<u64> {
    Stamp::parse(text).filter(|(_, rest)| rest.is_empty()).map(|(stamp, _)| stamp.time_us)
}

/// Returns the start of a day, if the day exists and lies within [`DATES_US`].
fn day_us(year: i32, month: u32, day: u32) -> Option<u64> {
    let month = Month::try_from(u8::try_from(month).ok()?).ok()?;
    let date = Date::from_calendar_date(year, month, day.try_into().ok()?).ok()?;
    let day_us = u64::try_from(date.to_julian_day() - EPOCH_DAY).ok()? * DAY_US;
    DATES_US.contains(&day_us).then_some(day_us)
}

fn calendar(time_us: u64) -> Date {
    let day = i32::try_from(time_us / DAY_US).ok().and_then(|day| day.checked_add(EPOCH_DAY));
    day.and_then(|day| Date::from_julian_day(day).ok()).unwrap_or(Date::MAX)
}

/// Writes the date of a time since 1970, such as `2026-03-04`.
#[must_use]
pub fn date(time_us: u64) -> String {
    let (year, month, day) = calendar(time_us).to_calendar_date();
    format!("{year}-{:02}-{day:02}", u8::from(month))
}

/// Writes a time since 1970 in RFC 3339, in UTC.
#[must_use]
pub fn rfc_3339(time_us: u64) -> String {
    format!("{}T{}Z", date(time_us), Scale::Dates.number(time_us, 6))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_moment_is_read_in_every_zone_and_spelling() {
        for text in [
            "2026-03-04T09:15:00.060Z",
            "2026-03-04T16:15:00.060+0700",
            "2026-03-03T23:45:00.060000123-09:30",
            "2026-03-04 09:15:00,060{GMT}",
            "2026/03/04 09:15:00.06",
        ] {
            assert_eq!(parse_date(text), Some(1_772_615_700_060_000), "{text}");
        }
        assert_eq!(rfc_3339(1_772_615_700_060_000), "2026-03-04T09:15:00.060000Z");
    }

    #[test]
    fn a_date_that_does_not_exist_is_no_timestamp() {
        for text in ["2026-02-29T00:00:00Z", "2026-03-04T24:00:00Z", "2026-03-04T09:15", "２026"] {
            assert_eq!(parse_date(text), None, "{text}");
        }
    }

    #[test]
    fn a_timestamp_without_a_year_takes_the_nearest() {
        let (stamp, _) = Stamp::parse_syslog("Dec 31 23:59:59 host").expect("syslog's form");
        let near_us = parse_date("2027-01-01T00:00:05Z").expect("a date");
        assert_eq!(near_us - stamp.near(near_us).time_us, 6 * SECOND_US);
    }
}
