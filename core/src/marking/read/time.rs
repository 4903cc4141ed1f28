//! Parses the dates and times of exports and chat logs, in English and Indonesian.
//!
//! Time zones are ignored: the times of one file are only compared with each other.

use super::Timestamp;

/// The longest text that is tried as a date.
const MAX_DATE_BYTES: usize = 64;
/// The first three letters of each month's name, in English and Indonesian.
const MONTHS: [&[&str]; 12] = [
    &["jan"],
    &["feb"],
    &["mar"],
    &["apr"],
    &["may", "mei"],
    &["jun"],
    &["jul"],
    &["aug", "agu", "agt"],
    &["sep"],
    &["oct", "okt"],
    &["nov"],
    &["dec", "des"],
];

/// The valid readings of a date. They differ for a date such as 01/02/2026.
#[derive(Clone, Copy, Default)]
pub(super) struct Readings {
    day_first: Option<Timestamp>,
    month_first: Option<Timestamp>,
}

impl Readings {
    /// Tells whether the text was a date in any reading.
    pub(super) fn is_date(self) -> bool {
        self.day_first.or(self.month_first).is_some()
    }
}

/// Chooses one order of day and month for all dates of a file: the only one that fits them all.
/// If both fit, or neither, ambiguous dates are left out.
pub(super) fn resolve(dates: &[Readings]) -> impl Iterator<Item = Option<Timestamp>> {
    let needs_day_first = dates.iter().any(|it| it.is_date() && it.month_first.is_none());
    let needs_month_first = dates.iter().any(|it| it.is_date() && it.day_first.is_none());
    let is_ambiguous = |date: &Readings| date.day_first != date.month_first;
    // Some times without the others would put the rows in a wrong order.
    let is_undecided = needs_day_first == needs_month_first && dates.iter().any(is_ambiguous);
    dates.iter().map(move |date| match (is_undecided, needs_day_first) {
        (true, _) => None,
        (false, true) => date.day_first,
        (false, false) => date.month_first,
    })
}

/// Parses a date with an optional time, such as `2026/10/12 8:02:11 AM GMT+7`, `12/10/26 08.02` or
/// `Senin, 12 Oktober 2026, 08:02`.
pub(super) fn parse(text: &str) -> Readings {
    readings(text).unwrap_or_default()
}

fn readings(text: &str) -> Option<Readings> {
    let text = (text.len() <= MAX_DATE_BYTES).then(|| text.to_lowercase())?;
    let text =
        ["gmt", "utc", "+"].iter().fold(&*text, |it, zone| it.split(zone).next().unwrap_or(it));
    let words = || text.split(|letter: char| !letter.is_alphabetic());
    let numbers = text.split(|letter: char| !letter.is_ascii_digit()).filter(|it| !it.is_empty());
    let mut numbers: Vec<u16> = numbers.take(6).map(|it| it.parse().ok()).collect::<Option<_>>()?;
    // WhatsApp's web page writes `08:02, 12/10/2026`.
    if numbers.len() == 5 && text.split_once(", ").is_some_and(|(it, _)| is_time_of_day(it)) {
        numbers.rotate_left(2);
    }
    let is_named = |names: &&[&str]| words().any(|it| names.contains(&it.get(..3).unwrap_or(it)));
    let named_month = (1..).zip(&MONTHS).find(|(_, names)| is_named(names)).map(|(month, _)| month);
    let (year, day_first, month_first, clock) = match (named_month, &numbers[..]) {
        (Some(month), &[day, year, ref clock @ ..])
        | (None, &[year @ 1000..=9999, month, day, ref clock @ ..]) => {
            (year, (month, day), (month, day), clock)
        }
        (None, &[one, other, year, ref clock @ ..]) => (year, (other, one), (one, other), clock),
        _ => return None,
    };
    let [hour, minute, second] = [0, 1, 2].map(|index| clock.get(index).copied().unwrap_or(0));
    let hour = match words().find(|word| matches!(*word, "am" | "pm")) {
        Some("am") => hour % 12,
        Some(_) => hour % 12 + 12,
        None => hour,
    };
    let within =
        |value: u16, min, max| u8::try_from(value).ok().filter(|it| (min..=max).contains(it));
    let timestamp = |(month, day)| {
        Some(Timestamp {
            year: Some(if year < 100 { year + 2000 } else { year })
                .filter(|year| (2000..2100).contains(year))?,
            month: within(month, 1, 12)?,
            day: within(day, 1, 31)?,
            hour: within(hour, 0, 23)?,
            minute: within(minute, 0, 59)?,
            second: within(second, 0, 59)?,
        })
    };
    Some(Readings { day_first: timestamp(day_first), month_first: timestamp(month_first) })
}

/// Tells whether `text` starts like `8:02` or `08.02`, and is not a date.
pub(super) fn is_time_of_day(text: &str) -> bool {
    matches!(
        text.as_bytes(),
        [b'0'..=b'9', b':' | b'.', b'0'..=b'5', b'0'..=b'9', rest @ ..]
        | [b'0'..=b'2', b'0'..=b'9', b':' | b'.', b'0'..=b'5', b'0'..=b'9', rest @ ..]
            if !rest.starts_with(b".")
    )
}
