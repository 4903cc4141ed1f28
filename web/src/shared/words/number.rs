//! The formatting of lengths in drawings, and of times and counts.
//!
//! Drawings use floating point, which is safe because they never affect a run. Lengths are written
//! with one decimal, by integer arithmetic: finer differences are invisible, equal texts let Yew
//! skip an attribute, and the float formatter stays out of the program.

use crate::shared::words::{Language, tr};

/// Writes a length with one decimal, for an SVG attribute.
#[must_use]
pub fn tenths(length: f64) -> String {
    let mut text = String::with_capacity(8);
    write_tenths(&mut text, length, false);
    text
}

/// Writes a length with at most one decimal at the end of a text; `apart`: with a space before it,
/// where it has no sign. A frame writes thousands of them: each is appended in one piece.
pub fn write_tenths(text: &mut String, length: f64, apart: bool) {
    let tenths = whole(length * 10.0);
    let mut rest = u32::try_from(tenths.unsigned_abs()).unwrap_or(u32::MAX);
    let mut written = [b'0'; 12];
    let mut place = written.len();
    let mut put = |byte: u8| {
        place -= 1;
        written[place] = byte;
    };
    let digit = |rest: u32| b"0123456789"[(rest % 10) as usize];
    if !rest.is_multiple_of(10) {
        put(digit(rest));
        put(b'.');
    }
    loop {
        rest /= 10;
        put(digit(rest));
        if rest < 10 {
            break;
        }
    }
    if tenths < 0 {
        put(b'-');
    } else if apart {
        put(b' ');
    }
    text.push_str(str::from_utf8(&written[place..]).unwrap_or_default());
}

/// Rounds to the nearest whole number.
#[must_use]
#[expect(clippy::cast_possible_truncation, reason = "`as` saturates, and no drawing is that large")]
pub const fn whole(number: f64) -> i64 {
    number.round() as i64
}

/// Converts microseconds for drawing. This is exact, because a run lasts at most an hour.
#[must_use]
#[expect(
    clippy::cast_precision_loss,
    reason = "an hour in microseconds fits 32 bits, a double has 53"
)]
pub const fn real(microseconds: u64) -> f64 {
    microseconds as f64
}

/// Rounds to whole microseconds, and clamps at zero.
#[must_use]
pub fn microseconds(number: f64) -> u64 {
    u64::try_from(whole(number)).unwrap_or(0)
}

/// Returns a `part` of `all` in whole percent. Less than all is never rounded up to 100.
#[must_use]
pub fn percent(part: u64, all: u64) -> u64 {
    let rounded = (100 * part + all / 2).checked_div(all).unwrap_or(0);
    if part < all { rounded.min(99) } else { rounded }
}

/// Returns the position of `now` between `from` and `to`, from 0 to 1.
#[must_use]
pub fn fraction(from: u64, to: u64, now: u64) -> f64 {
    if to <= from {
        return 1.0;
    }
    (real(now.saturating_sub(from)) / real(to - from)).min(1.0)
}

impl Language {
    /// Replaces a number's decimal point by this language's sign: `1.8`, `1,8`.
    #[must_use]
    pub fn decimal(self, number: &str) -> String {
        let sign = tr!(self, ".", context = "decimal separator");
        let sign = sign.chars().next().unwrap_or('.');
        number.chars().map(|letter| if letter == '.' { sign } else { letter }).collect()
    }

    /// Writes a count of tenths with one decimal: `1.8`.
    #[must_use]
    pub fn tenths(self, tenths: u64) -> String {
        self.decimal(&format!("{}.{}", tenths / 10, tenths % 10))
    }

    /// Seconds with three decimals: `3.018`.
    #[must_use]
    pub fn seconds(self, time_us: u64) -> String {
        self.decimal(&format!("{}.{:03}", time_us / 1_000_000, time_us / 1_000 % 1_000))
    }

    /// Seconds in as few digits as say the same: `2`, `1.04`.
    #[must_use]
    pub fn brief(self, time_us: u64) -> String {
        self.seconds(time_us).trim_end_matches('0').trim_end_matches(['.', ',']).to_owned()
    }

    /// Writes a duration in a suitable unit: `640 µs`, `12 ms`, `1.8 s`.
    #[must_use]
    pub fn duration(self, time_us: u64) -> String {
        match time_us {
            0..1_000 => format!("{time_us} µs"),
            1_000..10_000 if time_us % 1_000 >= 100 => format!("{} ms", self.tenths(time_us / 100)),
            1_000..1_000_000 => format!("{} ms", time_us / 1_000),
            _ => format!("{} s", self.tenths(time_us / 100_000)),
        }
    }
}

/// Writes the three digits of microseconds that [`Language::seconds`] leaves out.
#[must_use]
pub fn rest_of_seconds(time_us: u64) -> String {
    format!("{:03}", time_us % 1_000)
}

/// Writes a count with thin spaces between its thousands: `4 812`.
#[must_use]
pub fn grouped(count: u64) -> String {
    let digits = count.to_string();
    let mut text = String::with_capacity(digits.len() + digits.len() / 3 * 3);
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            text.push('\u{2009}');
        }
        text.push(digit);
    }
    text
}

/// Writes a digest in full, as the command line prints it.
#[must_use]
pub fn digest(value: u64) -> String {
    format!("{value:016x}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lengths_keep_one_decimal_and_no_more() {
        let texts = [0.0, 12.0, 12.34, -0.26, -7.0, 0.04].map(tenths);
        assert_eq!(texts, ["0", "12", "12.3", "-0.3", "-7", "0"]);
        assert_eq!([100.0, -1_234.56, 1e300].map(tenths), ["100", "-1234.6", "429496729.5"]);
    }

    #[test]
    fn a_fraction_stays_between_nothing_and_all() {
        let shares = [(0, 10), (10, 20), (15, 20), (99, 20)].map(|(now, to)| fraction(10, to, now));
        assert_eq!(shares, [1.0, 0.0, 0.5, 1.0]);
    }

    #[test]
    fn times_read_as_people_write_them() {
        let english = Language::ENGLISH;
        assert_eq!(english.seconds(3_018_204), "3.018");
        let brief = [0, 2_000_000, 1_040_000, 10_300_000].map(|time_us| english.brief(time_us));
        assert_eq!(brief, ["0", "2", "1.04", "10.3"]);
        assert_eq!(rest_of_seconds(3_018_204), "204");
        let durations = [640, 1_250, 5_000, 12_900, 1_860_000].map(|us| english.duration(us));
        assert_eq!(durations, ["640 µs", "1.2 ms", "5 ms", "12 ms", "1.8 s"]);
        assert_eq!(grouped(1_004_812), "1\u{2009}004\u{2009}812");
        assert_eq!(grouped(812), "812");
    }

    #[test]
    fn indonesian_has_a_decimal_comma() {
        let indonesian = Language::indonesian();
        assert_eq!(indonesian.seconds(3_018_204), "3,018");
        assert_eq!([indonesian.brief(1_040_000), indonesian.brief(20_000_000)], ["1,04", "20"]);
        assert_eq!(indonesian.duration(1_250), "1,2 ms");
    }
}
