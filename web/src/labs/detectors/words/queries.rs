//! What can be asked about failure detectors, in words.

use lockstep_core::labs::detectors::protocol::opinion::Detector;

use crate::words::queries::Asked;
use crate::words::say;

impl Asked<'_> {
    /// A question about detectors, and what is answered to it.
    pub(in crate::labs::detectors) fn of_detectors(&self) -> [String; 2] {
        let Self { language, word, about: [of, other, by], answer } = *self;
        match word {
            "opinion" => {
                let by = self.detector(by);
                let answer = language.told_answer(answer);
                [
                    say!(
                        language,
                        "What is {other} to {of}, by {by}?",
                        "Menurut {of}, bagaimana {other} ({by})?",
                    ),
                    say!(
                        language,
                        "to {of}, {other} is {answer} by {by}",
                        "menurut {of}, {other} {answer} ({by})",
                    ),
                ]
            }
            "silence" => [
                say!(
                    language,
                    "For how long has {of} heard nothing from {other}?",
                    "Berapa lama {of} tidak mendengar {other}?",
                ),
                say!(
                    language,
                    "{of} has heard nothing from {other} for {answer}",
                    "{of} tidak mendengar {other} selama {answer}",
                ),
            ],
            "score" => [
                say!(
                    language,
                    "How much does {of} doubt itself (0–7)?",
                    "Seberapa ragu {of} pada dirinya (0–7)?",
                ),
                say!(
                    language,
                    "{of} doubts itself: {answer} of 7",
                    "{of} ragu pada dirinya: {answer} dari 7",
                ),
            ],
            "done" => [
                say!(
                    language,
                    "How many jobs has {of} done?",
                    "Berapa tugas yang diselesaikan {of}?",
                ),
                {
                    let jobs = self.how_many(["job", "jobs", "tugas"]);
                    say!(language, "{of} has done {jobs}", "{of} menyelesaikan {jobs}")
                },
            ],
            "mistakes" | "found" => self.of_detector(),
            _ => self.of_node(),
        }
    }

    /// What detectors say of one node.
    fn of_node(&self) -> [String; 2] {
        let Self { language, word, about: [of, by, _], answer } = *self;
        let by = self.detector(by);
        match word {
            "trusted" => [
                say!(
                    language,
                    "Does everybody trust {of}, by {by}?",
                    "Apakah semua percaya {of} ({by})?",
                ),
                language.either(
                    answer,
                    say!(language, "everybody trusts {of} by {by}", "semua percaya {of} ({by})"),
                    say!(
                        language,
                        "not everybody trusts {of} by {by}",
                        "tidak semua percaya {of} ({by})",
                    ),
                ),
            ],
            "accusers" => [
                say!(
                    language,
                    "Who distrusts {of}, by {by}?",
                    "Siapa yang tidak percaya {of} ({by})?",
                ),
                {
                    let who = self.who(["distrusts", "distrust", "tidak percaya"]);
                    say!(language, "{who} {of} by {by}", "{who} {of} ({by})")
                },
            ],
            _ => [
                say!(
                    language,
                    "Which incarnation is {of} in, by {by}?",
                    "Di inkarnasi berapa {of} ({by})?",
                ),
                say!(
                    language,
                    "{of} is in incarnation {answer} by {by}",
                    "{of} di inkarnasi {answer} ({by})",
                ),
            ],
        }
    }

    /// How well a detector does.
    fn of_detector(&self) -> [String; 2] {
        let by = self.detector(self.about[0]);
        let language = self.language;
        if self.word == "mistakes" {
            let alarms = self.how_many(["false alarm", "false alarms", "alarm palsu"]);
            return [
                say!(
                    language,
                    "How many false alarms has {by} raised?",
                    "Berapa alarm palsu dari {by}?",
                ),
                say!(language, "{by} has raised {alarms}", "{alarms} dari {by}"),
            ];
        }
        let crashes = self.how_many(["crash", "crashes", "node mati"]);
        [
            say!(
                language,
                "How many crashes has {by} found?",
                "Berapa node mati yang ditemukan {by}?",
            ),
            say!(language, "{by} has found {crashes}", "{by} menemukan {crashes}"),
        ]
    }

    /// What a detector is called here.
    fn detector(&self, name: &str) -> String {
        let known = Detector::named(name).map(|by| self.language.detector_name(by));
        known.unwrap_or(name).to_owned()
    }
}
