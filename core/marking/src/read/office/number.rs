//! Writes a workbook's numbers as text, digit for digit: no floating point rounds a student number.

use time::Date;

use super::super::student::is_digits;

/// The Julian days from which the two date systems of workbooks count: 1899-12-30 and 1904-01-01.
const EPOCHS: [i32; 2] = [2_415_019, 2_416_481];
/// The largest exponent that is written out.
const MAX_EXPONENT: usize = 40;
const DAY_SECONDS: u64 = 86_400;
/// The number of decimal places of a day that are read, and their unit.
const DAY_PLACES: (usize, u64) = (9, 1_000_000_000);

/// Writes a number such as `2.301140701E9` or `7.0` without its exponent and trailing zeros.
pub(super) fn plain(number: &str) -> String {
    let (mantissa, exponent) = number.split_once(['E', 'e']).unwrap_or((number, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, "0"));
    let is_unsigned = is_digits(whole) && is_digits(fraction);
    let Some(shift) = exponent.parse().ok().filter(|it| is_unsigned && *it <= MAX_EXPONENT) else {
        return number.to_owned();
    };
    let padded = format!("{fraction:0<shift$}");
    let (moved, fraction) = padded.split_at(shift);
    match fraction.trim_end_matches('0') {
        "" => format!("{whole}{moved}"),
        fraction => format!("{whole}{moved}.{fraction}"),
    }
}

/// Writes a count of days as a date, with its time unless the count is whole.
pub(super) fn date(days: &str, is_from_1904: bool) -> Option<String> {
    let (days, (places, unit)) = (plain(days), DAY_PLACES);
    let (whole, fraction) = days.split_once('.').unwrap_or((&days, ""));
    let fraction: u64 = format!("{fraction:0<places$}").get(..places)?.parse().ok()?;
    let seconds = ((fraction * DAY_SECONDS + unit / 2) / unit).min(DAY_SECONDS - 1);
    let day = whole.parse::<i32>().ok()?.checked_add(EPOCHS[usize::from(is_from_1904)])?;
    let (year, month, day) = Date::from_julian_day(day).ok()?.to_calendar_date();
    let (hour, minute, second) = (seconds / 3600, seconds / 60 % 60, seconds % 60);
    let date = format!("{year}-{:02}-{day:02}", u8::from(month));
    Some(if fraction == 0 { date } else { format!("{date} {hour:02}:{minute:02}:{second:02}") })
}
