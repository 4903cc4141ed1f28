//! How times, moments and fractions are written: by people, and back again.
//!
//! All arithmetic is on whole numbers: `"1.2s"` is exactly 1,200,000 microseconds on every
//! platform. Each value has one canonical spelling, which the writers use; the readers take any.

use std::borrow::Cow;

use lockstep_kernel::random::Probability;
use lockstep_kernel::time::Moment;

/// Units, longest name first where one ends with another. There are two signs for micro: the one
/// on keyboards, and the Greek letter.
const UNITS: [(&str, u32); 5] = [("ms", 3), ("us", 0), ("\u{b5}s", 0), ("\u{3bc}s", 0), ("s", 6)];

/// How many decimals tell any two probabilities apart: 10¹⁰ is more than 2³².
const DECIMALS: u32 = 10;

/// Reads a decimal fraction as a whole number of units, `decimals` of which make a one: exact, or
/// nothing. `"1.25"` with 3 decimals is 1250.
#[must_use]
pub fn scaled(text: &str, decimals: u32) -> Option<u64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || !digits(whole) || !digits(fraction) || text.ends_with('.') {
        return None;
    }
    let fraction = fraction.trim_end_matches('0');
    let missing = decimals.checked_sub(u32::try_from(fraction.len()).ok()?)?;
    let fraction: u64 = if fraction.is_empty() { 0 } else { fraction.parse().ok()? };
    let whole: u64 = whole.parse().ok()?;
    whole.checked_mul(10_u64.checked_pow(decimals)?)?.checked_add(fraction * 10_u64.pow(missing))
}

/// Writes a whole number of units, `decimals` of which make a one.
#[must_use]
pub fn unscaled(value: u64, decimals: u32) -> String {
    let one = 10_u64.pow(decimals);
    let (whole, fraction) = (value / one, value % one);
    if fraction == 0 {
        return whole.to_string();
    }
    let fraction = format!("{fraction:0width$}", width = decimals as usize);
    format!("{whole}.{}", fraction.trim_end_matches('0'))
}

/// Reads a whole number in any of the spellings that JSON5 has for one: `5`, `+5`, `5.0`, `5e3`,
/// `0x1f`. Exact, or nothing.
#[must_use]
pub fn parse_whole(text: &str) -> Option<u64> {
    let text = text.trim();
    let text = text.strip_prefix('+').unwrap_or(text);
    if let Some(digits) = text.strip_prefix("0x").or_else(|| text.strip_prefix("0X")) {
        let is_plain = digits.bytes().all(|digit| digit.is_ascii_hexdigit());
        return if is_plain { u64::from_str_radix(digits, 16).ok() } else { None };
    }
    let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    scaled(digits.strip_suffix('.').unwrap_or(digits), exponent.parse().ok()?)
}

/// Reads a time such as `"1.2s"`, `"150 ms"` or `"20us"`, in microseconds.
#[must_use]
pub fn parse_duration(text: &str) -> Option<u64> {
    let text = text.trim().to_lowercase();
    UNITS.iter().find_map(|(unit, decimals)| {
        let number = text.strip_suffix(unit)?.trim_end();
        scaled(&filled(number), *decimals)
    })
}

/// A number with the zero before its point that people leave out: `.5` is 0.5.
pub(super) fn filled(number: &str) -> Cow<'_, str> {
    if number.starts_with('.') { format!("0{number}").into() } else { number.into() }
}

/// Writes a time in seconds or, below one, in milliseconds.
#[must_use]
pub fn duration(time_us: u64) -> String {
    if time_us == 0 || time_us >= 1_000_000 {
        format!("{}s", unscaled(time_us, 6))
    } else {
        format!("{}ms", unscaled(time_us, 3))
    }
}

/// Reads a moment such as `"1.2s"` or `"1.2s+3"`.
#[must_use]
pub fn parse_moment(text: &str) -> Option<Moment> {
    let (time, taken) = text.split_once('+').unwrap_or((text, "0"));
    let taken = taken.trim();
    if taken.starts_with('+') {
        return None;
    }
    Some(Moment { time_us: parse_duration(time)?, taken: taken.parse().ok()? })
}

/// Writes a moment.
#[must_use]
pub fn moment(moment: Moment) -> String {
    let time = duration(moment.time_us);
    if moment.taken == 0 { time } else { format!("{time}+{}", moment.taken) }
}

/// Reads a probability from its decimal spelling: the nearest whole number out of 2³².
#[must_use]
pub fn parse_probability(text: &str) -> Option<Probability> {
    // More digits could not make a difference.
    let short = text.split_once('.').map_or(text.to_owned(), |(whole, fraction)| {
        format!("{whole}.{}", fraction.get(..DECIMALS as usize).unwrap_or(fraction))
    });
    let one = 10_u64.pow(DECIMALS);
    let decimal = scaled(&short, DECIMALS).filter(|parts| *parts <= one)?;
    let parts = ((u128::from(decimal) << 32) + u128::from(one / 2)) / u128::from(one);
    Probability::from_parts(u64::try_from(parts).ok()?)
}

/// Writes a probability: the shortest decimal that reads back as the same.
#[must_use]
pub fn probability(probability: Probability) -> String {
    let spelling = |decimals| {
        let one = u128::from(10_u64.pow(decimals));
        let rounded = (u128::from(probability.parts()) * one + (1 << 31)) >> 32;
        unscaled(u64::try_from(rounded).expect("at most 10¹⁰"), decimals)
    };
    let reads_back = |spelling: &String| parse_probability(spelling) == Some(probability);
    (0..DECIMALS).map(spelling).find(reads_back).unwrap_or_else(|| spelling(DECIMALS))
}
