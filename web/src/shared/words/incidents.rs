//! The dates of real outages.

use lockstep_core::scenario::Date;

use crate::shared::words::{Language, Text, say, text};

const MONTHS: [Text; 12] = [
    text!("Jan", context = "month"),
    text!("Feb", context = "month"),
    text!("Mar", context = "month"),
    text!("Apr", context = "month"),
    text!("May", context = "month"),
    text!("Jun", context = "month"),
    text!("Jul", context = "month"),
    text!("Aug", context = "month"),
    text!("Sep", context = "month"),
    text!("Oct", context = "month"),
    text!("Nov", context = "month"),
    text!("Dec", context = "month"),
];

impl Language {
    /// Formats a date, with the month's short name.
    #[must_use]
    pub fn date(self, date: Date) -> String {
        let (year, month, day) = date.parts();
        let month = self.translate(MONTHS[usize::from(month) - 1]);
        // Translators: {month} is a month's short name, such as "Dec".
        say!(self, "{day} {month} {year}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_is_written_as_people_do() {
        let date = Date::new(2025, 12, 8).expect("a day");
        assert_eq!(Language::ENGLISH.date(date), "8 Dec 2025");
        assert_eq!(Language::indonesian().date(date), "8 Des 2025");
    }
}
