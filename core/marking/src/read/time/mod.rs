//! Reads the dates and times of exports and chat logs.
//!
//! A date keeps all readings that its text allows, and its column decides among them. Each word and
//! number must be accounted for: otherwise the date is a guess, and decides no mark.
//!
//! Row `01/02/2026`, `26-10-30` of `hand-in-dates`: The day, the month or the year may come first,
//! and the column's other dates decide. If several readings remain, the date is not shown.
//! Row `2026-02-11` of `hand-in-dates`: In a column with `30/10/2026`, this is a guess and is not
//! shown, because a spreadsheet may have swapped its day and month.
//! Row `Senin, 12 Oktober 2026, 08:02` of `hand-in-dates`: Months, weekdays and periods of the day
//! are understood. A date with an unknown word is a guess, and is not shown.
//!
//! `tokens` splits a text into numbers and the words of `words.txt`, and `stamp` reads those.

mod stamp;
mod tokens;

use super::{Precision, Submission, Timestamp};

/// The most characters of a text that is tried as a date.
const MAX_DATE_CHARS: usize = 64;
/// A year before any hand-in was made. It tells that `26-11-02` is not in 2002.
const MIN_YEAR: u16 = 2020;
/// The number of orders of a date's parts: day first, month first and year first.
const ORDERS: usize = 3;

/// The form of a date.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Form {
    /// Three numbers, of which the first is a whole year, as a workbook gives its dates.
    Iso,
    /// Three other numbers.
    Numeric,
    /// Any other text.
    #[default]
    Worded,
}

/// The valid readings of a date. They differ for a date such as 01/02/2026 or 26-10-30.
#[derive(Clone, Copy, Default)]
pub(super) struct Readings {
    /// The earliest time that the text can mean, in each of the [`ORDERS`].
    times: [Option<Timestamp>; ORDERS],
    precision: Precision,
    form: Form,
}

impl Readings {
    /// Tells whether the text was a date in any reading.
    pub(super) fn is_date(self) -> bool {
        self.times.iter().any(Option::is_some)
    }

    /// Tells whether the text was a date, and all its parts were understood.
    pub(super) fn is_understood(self) -> bool {
        self.is_date() && !self.precision.is_guessed
    }

    /// Returns the time if the text was understood, and has only one reading.
    pub(super) fn certain(self) -> Option<Timestamp> {
        let orders = fitting_orders(&[self]);
        self.time_in(&orders).filter(|_| self.is_understood())
    }

    /// Returns the latest of the readings.
    pub(super) fn latest(self) -> Option<Timestamp> {
        self.times.into_iter().max().flatten()
    }

    /// Returns the time, if it is the same in all of these orders.
    fn time_in(self, orders: &[usize]) -> Option<Timestamp> {
        let time = self.times[*orders.first()?];
        time.filter(|_| orders.iter().all(|order| self.times[*order] == time))
    }

    /// Tells whether a spreadsheet may have made this date by swapping a day and a month.
    fn may_be_swapped(self) -> bool {
        self.form == Form::Iso && self.latest().is_some_and(|it| it.day <= 12 && it.day != it.month)
    }
}

/// Returns the orders in which all `dates` are valid. If all are recent in some, only those count.
fn fitting_orders(dates: &[Readings]) -> Vec<usize> {
    let fitting = |min_year: u16| {
        let fits = |order: &usize| {
            dates.iter().all(|date| date.times[*order].is_some_and(|it| it.year >= min_year))
        };
        Vec::from_iter((0..ORDERS).filter(fits))
    };
    Some(fitting(MIN_YEAR)).filter(|recent| !recent.is_empty()).unwrap_or_else(|| fitting(0))
}

/// Adds a column of dates to the possible times of its submissions. The first column also gives
/// them their time, if only one order of the parts fits all its dates.
pub(super) fn assign(submissions: &mut [Submission], dates: &[Readings]) {
    // A guess has no say in how the other dates are read.
    let has_understood = dates.iter().any(|date| date.is_understood());
    let mut deciding = dates.to_vec();
    deciding.retain(|date| if has_understood { date.is_understood() } else { date.is_date() });
    let mut orders = fitting_orders(&deciding);
    let is_mixed = orders.is_empty();
    // Some times without the others would put the rows in a wrong order.
    let is_decided = deciding.iter().all(|date| date.time_in(&orders).is_some());
    if is_mixed {
        orders.extend(0..ORDERS);
    } else if is_decided {
        orders.truncate(1);
    }
    // A spreadsheet converts the dates that are valid in its own order, and leaves the others.
    let has_unconverted = deciding.iter().any(|date| date.form == Form::Numeric);
    for (submission, date) in submissions.iter_mut().zip(dates) {
        let mut precision = date.precision;
        precision.is_guessed |= is_mixed && date.is_date() && date.certain().is_none()
            || has_unconverted && date.may_be_swapped();
        if is_decided && !precision.is_guessed && submission.possible_times.is_empty() {
            submission.time = date.time_in(&orders);
        }
        for order in &orders {
            let own = if is_mixed { date.certain() } else { None };
            submission.possible_times.push(own.or(date.times[*order]));
            submission.precisions.push(precision);
        }
    }
}

/// Tells whether `text` is a date by its form too, unlike `1 hour 2 mins 3 secs` or `10.1.2.3`.
pub(super) fn is_stamp(text: &str) -> bool {
    let mut numbers = text.split(|letter: char| !letter.is_ascii_digit());
    let has_three_parts = |word: &str| {
        let parts = || word.trim_end_matches(',').split(['/', '-', '.']);
        parts().count() == 3 && parts().all(|part| part.parse::<u8>().is_ok() || part.len() == 3)
    };
    let date = parse(text);
    date.is_date()
        && (numbers.any(|it| it.len() == 4)
            || text.split(' ').any(has_three_parts)
            || date.is_understood() && text.contains([':', '：']))
}

/// Parses a date with an optional time, such as `2026/10/12 8:02:11 AM GMT+7`, `12/10/26 08.02` or
/// `Senin, 12 Oktober 2026, 08:02`.
pub(super) fn parse(text: &str) -> Readings {
    if !text.contains(char::is_numeric) {
        return Readings::default();
    }
    let is_short = text.chars().nth(MAX_DATE_CHARS).is_none();
    let precision = Precision { is_guessed: true, ..Precision::default() };
    let readings = is_short.then(|| stamp::read(text)).flatten().filter(|it| it.is_date());
    readings.unwrap_or(Readings { precision, ..Readings::default() })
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
