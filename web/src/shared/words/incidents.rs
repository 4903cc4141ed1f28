//! What has happened: the headline of each incident, and what its run asks.

use lockstep_core::scenario::Date;
use lockstep_core::scenario::gallery::Incident;

use crate::shared::words::{Language, Text, say, text, tr};

/// The months, in short.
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
    /// A day of the calendar, in short.
    #[must_use]
    pub fn date(self, date: Date) -> String {
        let (year, month, day) = date.parts();
        let month = self.translate(MONTHS[usize::from(month) - 1]);
        // Translators: {month} is a month's short name, such as "Dec".
        say!(self, "{day} {month} {year}")
    }

    /// An incident: its headline, what its run asks, and what to look at.
    pub(crate) fn incident(self, incident: Incident) -> [&'static str; 3] {
        let [headline, question] = match incident {
            Incident::Nats2025 => [
                tr!(self, "NATS: a power failure test"),
                tr!(self, "Is a message safe once the queue has acknowledged it?"),
            ],
            Incident::Aws2025 => [
                tr!(self, "AWS: DynamoDB without an address"),
                tr!(self, "What if a process stalls between checking and writing?"),
            ],
            Incident::IncidentIo2022 => [
                tr!(self, "incident.io: down again and again"),
                tr!(self, "How can one message stop a whole app?"),
            ],
            Incident::Cloudflare2020 => [
                tr!(self, "Cloudflare: a partly failed switch"),
                tr!(self, "What can one broken link do to three servers?"),
            ],
            Incident::GitHub2018 => [
                tr!(self, "GitHub: cut off for 43 seconds"),
                tr!(self, "Why did a 43-second partition take a day to repair?"),
            ],
            Incident::GitHub2012 => [
                tr!(self, "GitHub: 90 seconds without a network"),
                tr!(self, "What if two healthy servers can't reach each other?"),
            ],
        };
        let guide = tr!(
            self,
            "This models the published report, not the company's actual system. The other branch \
             shows a setting that would have helped.",
        );
        [headline, question, guide]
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
