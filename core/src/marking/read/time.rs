//! Parses the dates and times of exports and chat logs.
//!
//! Time zones are ignored: the times of one file are only compared with each other.

use super::{Submission, Timestamp};

/// The longest text that is tried as a date.
const MAX_DATE_BYTES: usize = 64;
/// The starts of each month's name, in English, Indonesian and the larger languages of western
/// Europe.
const MONTHS: [&[&str]; 12] = [
    &["jan", "ene", "gen"],
    &["feb", "fév", "fev"],
    &["mar", "mär", "maa", "mrt"],
    &["apr", "abr", "avr"],
    &["may", "mei", "mai", "mag"],
    &["jun", "juin", "giu"],
    &["jul", "juil", "lug"],
    &["aug", "agu", "agt", "ago", "aoû"],
    &["sep", "set"],
    &["oct", "okt", "out", "ott"],
    &["nov"],
    &["dec", "des", "dez", "déc", "dic"],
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

    /// Returns the time if the text has only one reading.
    pub(super) fn certain(self) -> Option<Timestamp> {
        self.latest().filter(|it| {
            [self.day_first, self.month_first].iter().flatten().all(|other| other == it)
        })
    }

    /// Returns the later of the readings.
    pub(super) fn latest(self) -> Option<Timestamp> {
        self.day_first.max(self.month_first)
    }
}

/// Adds a column of dates to the possible times of its submissions. The first column also gives
/// them their time, if only one order of day and month fits all its dates.
pub(super) fn assign(submissions: &mut [Submission], dates: &[Readings]) {
    let needs_day_first = dates.iter().any(|it| it.is_date() && it.month_first.is_none());
    let needs_month_first = dates.iter().any(|it| it.is_date() && it.day_first.is_none());
    let is_ambiguous = |date: &Readings| date.day_first != date.month_first;
    // Some times without the others would put the rows in a wrong order.
    let is_undecided = needs_day_first == needs_month_first && dates.iter().any(is_ambiguous);
    for (submission, &Readings { day_first, month_first }) in submissions.iter_mut().zip(dates) {
        let times = &mut submission.possible_times;
        if is_undecided {
            times.extend([day_first.or(month_first), month_first.or(day_first)]);
            continue;
        }
        let time = if needs_day_first { day_first } else { month_first };
        if times.is_empty() {
            submission.time = time;
        }
        times.push(time);
    }
}

/// Tells whether `text` is a date by its form too, unlike `1 hour 2 mins 3 secs` or `10.1.2.3`.
pub(super) fn is_stamp(text: &str) -> bool {
    let mut numbers = text.split(|letter: char| !letter.is_ascii_digit());
    let has_three_parts = |word: &str| {
        let parts = || word.trim_end_matches(',').split(['/', '-', '.']);
        parts().count() == 3 && parts().all(|part| part.parse::<u8>().is_ok() || part.len() == 3)
    };
    text.len() <= MAX_DATE_BYTES
        && (numbers.any(|it| it.len() == 4) || text.split(' ').any(has_three_parts))
        && parse(text).is_date()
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
    let month_of = |word: &str| {
        let is_named = |starts: &&[&str]| starts.iter().any(|start| word.starts_with(start));
        (1..).zip(&MONTHS).find(|(_, starts)| is_named(starts)).map(|(month, _)| month)
    };
    // A weekday such as `martes` stands before the month.
    let named_month = words().filter_map(month_of).next_back();
    let (year, day_first, month_first, clock) = match (named_month, &numbers[..]) {
        (Some(month), &[day, year, ref clock @ ..])
        | (None, &[year @ 1000..=9999, month, day, ref clock @ ..]) => {
            (year, (month, day), (month, day), clock)
        }
        (None, &[one, other, year, ref clock @ ..]) => (year, (other, one), (one, other), clock),
        _ => return None,
    };
    let [hour, minute, second] = match *clock {
        // A file's name has no colon: `926 PM`.
        [joined] if joined >= 100 => [joined / 100, joined % 100, 0],
        _ => [0, 1, 2].map(|index| clock.get(index).copied().unwrap_or(0)),
    };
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
