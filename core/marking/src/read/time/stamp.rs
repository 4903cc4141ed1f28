//! Reads one date: its zone, its time of day, and its day under each order of the parts.

use std::ops::Range;

use lockstep_course::exercise::plain_letter;
use time::{Date, Month};

use super::super::{Precision, Timestamp};
use super::tokens::{self, Number, Word};
use super::{Form, ORDERS, Readings, is_time_of_day};

const HOUR_S: u32 = 3600;
/// The greatest offset of a zone from UTC, in hours.
const MAX_OFFSET_HOURS: u32 = 14;

/// The year, month and day under each order of the parts.
type Days = [Option<[u32; 3]>; ORDERS];

/// The parts of a date's text.
struct Parts<'a> {
    /// The numbers of the day: two beside a month's name, or else three.
    day: Vec<Number<'a>>,
    /// The hour, minute and second, as far as they are given.
    clock: Vec<u32>,
    month: Option<u32>,
    /// The first hour of the period of the day.
    period_start: Option<u32>,
    /// Whether a word or a number is left over, or may mean something else.
    is_guessed: bool,
}

/// Returns the readings of `text`, or `None` if its numbers are not those of a date.
pub(super) fn read(text: &str) -> Option<Readings> {
    let text: String = text.chars().map(plain_letter).flat_map(char::to_lowercase).collect();
    let (text, offset_minutes) = without_offset(&text);
    let words = tokens::words(text);
    let mut parts = Parts::new(text, &words)?;
    let (start_s, span_s) = parts.time_of_day()?;
    let (days, form) = parts.days()?;
    let offset_minutes = offset_minutes.or(words.iter().find_map(|word| word.offset_minutes));
    Some(Readings {
        times: days.map(|day| timestamp(day?, start_s)),
        precision: Precision { span_s, offset_minutes, is_guessed: parts.is_guessed },
        form,
    })
}

/// Splits off a final offset such as `+07:00` or the `-5` of `GMT-5`, and returns it in minutes.
fn without_offset(text: &str) -> (&str, Option<i16>) {
    let split = || {
        // JavaScript adds the zone's name in brackets.
        let stamp = text.rsplit_once(" (").map_or(text, |(stamp, _)| stamp).trim_end();
        let (before, signed) = stamp.split_at(stamp.rfind(['+', '-', '−'])?);
        let digits = signed.trim_start_matches(['+', '-', '−']);
        let is_named = before.ends_with("gmt") || before.ends_with("utc");
        let (hours, minutes) = match digits.split_once(':') {
            Some(parts) => parts,
            None if digits.len() == 4 => digits.split_at_checked(2)?,
            None if is_named || signed.starts_with('+') => (digits, "0"),
            None => return None,
        };
        let (hours, minutes): (u32, u32) = (hours.parse().ok()?, minutes.parse().ok()?);
        let is_offset =
            (is_named || before.contains(':')) && hours <= MAX_OFFSET_HOURS && minutes < 60;
        let offset = i16::try_from(is_offset.then(|| hours * 60 + minutes)?).ok()?;
        Some((before, Some(if signed.starts_with('+') { offset } else { -offset })))
    };
    split().unwrap_or((text, None))
}

impl<'a> Parts<'a> {
    /// Sorts the numbers and words of `text` into the day and the time of day.
    fn new(text: &'a str, words: &[Word]) -> Option<Self> {
        let (mut day, tail) = tokens::numbers(text);
        let mut is_guessed = words.contains(&Word::default());
        // `mar` is March, or a Tuesday if another month or a date in numbers follows.
        let is_numeric = day.get(..3).is_some_and(is_date_in_numbers);
        let mut months = Vec::from_iter(words.iter().filter(|word| word.month.is_some()));
        let month = if is_numeric { None } else { months.pop().and_then(|word| word.month) };
        is_guessed |= months.iter().any(|word| !word.may_be_filler);
        let day_len = if month.is_some() { 2 } else { 3 };

        let range = clock_range(text, &day, day_len)?;
        let around = [range.start, range.end].map(|at| day.get(at).map_or(tail, |it| it.gap));
        // Before the day, `am` is a German preposition.
        let leading = if range.start > 0 { tokens::words(day[0].gap) } else { Vec::new() };
        is_guessed |= leading.iter().any(|it| it.period_start.is_some() && !it.may_be_filler);
        let numbers = Vec::from_iter(day.drain(range));
        let mut clock = match numbers[..] {
            // A file's name has no colon: `926 PM`.
            [Number { value, digits: 3 | 4, .. }] => vec![value / 100, value % 100],
            _ => numbers.iter().map(|number| number.value).collect(),
        };
        let has_fraction = numbers.len() == 4 && matches!(numbers[3].gap, "." | ",");
        is_guessed |= clock.len() > 3 && !has_fraction;
        clock.truncate(3);

        let mut periods =
            words.iter().filter(|it| !it.may_be_filler).filter_map(|it| it.period_start);
        let period_start = periods.next();
        is_guessed |= periods.any(|other| Some(other) != period_start);
        // `SA` is a Saturday in German and the morning in Vietnamese. That matters only at 12.
        let [before, after] = around.map(tokens::words);
        let mut neighbours = before.last().into_iter().chain(after.first());
        is_guessed |= period_start.is_none()
            && clock.first() == Some(&12)
            && neighbours.any(|word| word.period_start.is_some());
        // A lone number may be a part of the day, as in a date without a year.
        is_guessed |= clock.len() == 1 && period_start.is_none();
        (day.len() == day_len).then_some(Self { day, clock, month, period_start, is_guessed })
    }

    /// Returns the earliest second of the day that the text can mean, and the seconds from it to
    /// the latest.
    fn time_of_day(&mut self) -> Option<(u32, u32)> {
        let [hour, minute, second] = [0, 1, 2].map(|at| self.clock.get(at).copied().unwrap_or(0));
        if hour > 23 || minute > 59 || second > 59 {
            return None;
        }
        let span_s = [24 * HOUR_S, HOUR_S, 60, 1][self.clock.len()] - 1;
        let in_period = |start: u32| (start + (hour + 24 - start) % 12) % 24;
        let (hour, span_s) = match self.period_start {
            Some(start) if hour <= 12 && !self.clock.is_empty() => (in_period(start), span_s),
            Some(start) => {
                self.is_guessed |= in_period(start) != hour;
                (hour, span_s)
            }
            // The part that was not understood may be the period of the day.
            None if self.is_guessed && hour <= 12 => (hour % 12, span_s + 12 * HOUR_S),
            None => (hour, span_s),
        };
        Some((hour * HOUR_S + minute * 60 + second, span_s))
    }

    /// Returns the readings of the day, and the date's form.
    fn days(&mut self) -> Option<(Days, Form)> {
        let values = Vec::from_iter(self.day.iter().map(|number| number.value));
        let is_whole_year = |at: usize| self.day[at].digits == 4;
        let (days, form) = match (self.month, &values[..]) {
            (Some(month), &[year, day]) if is_whole_year(0) => {
                ([Some([year, month, day]); ORDERS], Form::Worded)
            }
            (Some(month), &[day, year]) if is_whole_year(1) => {
                ([Some([year, month, day]); ORDERS], Form::Worded)
            }
            (Some(month), &[first, last]) => {
                let day_first = Some([last, month, first]);
                ([day_first, day_first, Some([first, month, last])], Form::Worded)
            }
            (None, &[year, month, day]) if is_whole_year(0) => {
                ([Some([year, month, day]); ORDERS], Form::Iso)
            }
            (None, &[first, middle, last]) => {
                let year_first = (!is_whole_year(2)).then_some([first, middle, last]);
                (
                    [Some([last, middle, first]), Some([last, first, middle]), year_first],
                    Form::Numeric,
                )
            }
            _ => return None,
        };
        // The year of `14/10 11.20.05` is an hour.
        let has_whole_year = self.day.iter().any(|number| number.digits == 4);
        let has_units = self.day[1..].iter().all(|it| it.gap.contains(char::is_alphabetic));
        self.is_guessed |= form == Form::Numeric
            && !has_whole_year
            && !has_units
            && !is_date_in_numbers(&self.day);
        Some((days, form))
    }
}

/// Tells whether three numbers are joined as those of `14/10/26` are.
fn is_date_in_numbers(numbers: &[Number<'_>]) -> bool {
    let [_, one, other] = numbers else { return false };
    // Arabic has a right-to-left mark beside each slash.
    let [one, other] = [one, other].map(|it| it.gap.trim_matches([' ', '\u{200f}']));
    one == other && matches!(one, "/" | "-" | ".")
}

/// Returns the indices of the numbers of the time of day. The day has `day_len` numbers.
fn clock_range(text: &str, numbers: &[Number<'_>], day_len: usize) -> Option<Range<usize>> {
    let is_hour =
        |pair: &[Number<'_>]| pair[0].digits <= 2 && pair[0].gap != ":" && pair[1].gap == ":";
    let len = numbers.len().checked_sub(day_len)?;
    let start = match numbers.windows(2).position(is_hour) {
        Some(start) => start,
        // WhatsApp's web page writes `08.02, 12/10/2026`.
        None if len == 2 && text.split_once(", ").is_some_and(|(it, _)| is_time_of_day(it)) => 0,
        None => return Some(day_len..numbers.len()),
    };
    let rest = numbers[start + 2..].iter();
    let end = start + 2 + rest.take_while(|it| matches!(it.gap, ":" | "." | ",")).count();
    // A comma may also stand between the time and the day.
    Some(start..end.min(start + len.max(2)))
}

/// Returns a second of a day, if the day exists. A year of two digits is in this century.
fn timestamp([year, month, day]: [u32; 3], second: u32) -> Option<Timestamp> {
    let year = u16::try_from(if year < 100 { year + 2000 } else { year }).ok()?;
    let [month, day, hour, minute, second] =
        [month, day, second / HOUR_S, second / 60 % 60, second % 60]
            .map(|it| u8::try_from(it).ok());
    let (month, day) = (month?, day?);
    Date::from_calendar_date(year.into(), Month::try_from(month).ok()?, day).ok()?;
    let time = Timestamp { year, month, day, hour: hour?, minute: minute?, second: second? };
    (2000..2100).contains(&year).then_some(time)
}
