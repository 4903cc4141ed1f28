//! What has happened: the headline of each incident, and what its run asks.

use lockstep_core::scenario::Date;
use lockstep_core::scenario::gallery::Incident;

use crate::words::{Language, Text, choose, say, text};

/// The months, in short.
const MONTHS: [Text; 12] = [
    text!("Jan", "Jan", context = "month"),
    text!("Feb", "Feb", context = "month"),
    text!("Mar", "Mar", context = "month"),
    text!("Apr", "Apr", context = "month"),
    text!("May", "Mei", context = "month"),
    text!("Jun", "Jun", context = "month"),
    text!("Jul", "Jul", context = "month"),
    text!("Aug", "Agu", context = "month"),
    text!("Sep", "Sep", context = "month"),
    text!("Oct", "Okt", context = "month"),
    text!("Nov", "Nov", context = "month"),
    text!("Dec", "Des", context = "month"),
];

impl Language {
    /// A day of the calendar, in short.
    #[must_use]
    pub fn date(self, date: Date) -> String {
        let (year, month, day) = date.parts();
        let month = self.translate(MONTHS[usize::from(month) - 1]);
        // Translators: {month} is a month's short name, such as "Dec".
        say!(self, "{day} {month} {year}", "{day} {month} {year}")
    }

    /// An incident: its headline, what its run asks, and what to look at.
    pub(crate) const fn incident(self, incident: Incident) -> [&'static str; 3] {
        let [headline, question] = match incident {
            Incident::Nats2025 => [
                choose!(self, "NATS: a power failure test", "NATS: uji listrik padam",),
                choose!(
                    self,
                    "Is a message safe once the queue has acknowledged it?",
                    "Amankah pesan yang sudah dikonfirmasi oleh antrean?",
                ),
            ],
            Incident::Aws2025 => [
                choose!(self, "AWS: DynamoDB without an address", "AWS: DynamoDB tanpa alamat"),
                choose!(
                    self,
                    "What if a process stalls between checking and writing?",
                    "Bagaimana jika proses tertahan antara memeriksa dan menulis?",
                ),
            ],
            Incident::IncidentIo2022 => [
                choose!(
                    self,
                    "incident.io: down again and again",
                    "incident.io: mati berulang kali"
                ),
                choose!(
                    self,
                    "How can one message stop a whole app?",
                    "Bagaimana satu pesan bisa menghentikan seluruh aplikasi?",
                ),
            ],
            Incident::Cloudflare2020 => [
                choose!(
                    self,
                    "Cloudflare: a partly failed switch",
                    "Cloudflare: switch rusak sebagian",
                ),
                choose!(
                    self,
                    "What can one broken link do to three servers?",
                    "Apa akibat satu jalur yang putus bagi tiga server?",
                ),
            ],
            Incident::GitHub2018 => [
                choose!(self, "GitHub: cut off for 43 seconds", "GitHub: terputus 43 detik"),
                choose!(
                    self,
                    "Why did a 43-second partition take a day to repair?",
                    "Mengapa partisi 43 detik butuh sehari untuk dipulihkan?",
                ),
            ],
            Incident::GitHub2012 => [
                choose!(
                    self,
                    "GitHub: 90 seconds without a network",
                    "GitHub: 90 detik tanpa jaringan",
                ),
                choose!(
                    self,
                    "What if two healthy servers can't reach each other?",
                    "Bagaimana jika dua server sehat tidak bisa saling menghubungi?",
                ),
            ],
        };
        let guide = choose!(
            self,
            "This models the published report, not the company's actual system. The other branch \
             shows a setting that would have helped.",
            "Ini model berdasarkan laporan yang diterbitkan, bukan sistem asli perusahaan itu. \
             Cabang lainnya menunjukkan setelan yang bisa membantu.",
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
        assert_eq!(Language::English.date(date), "8 Dec 2025");
        assert_eq!(Language::Indonesian.date(date), "8 Des 2025");
    }
}
