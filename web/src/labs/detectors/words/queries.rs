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
                        "What does {of} think of {other} ({by})?",
                        "Apa status {other} menurut {of} ({by})?",
                    ),
                    say!(
                        language,
                        "{of} considers {other} {answer} ({by})",
                        "menurut {of}, {other} {answer} ({by})",
                    ),
                ]
            }
            "silence" => [
                say!(
                    language,
                    "How long has {of} heard nothing from {other}?",
                    "Sudah berapa lama {of} tidak mendengar kabar dari {other}?",
                ),
                say!(
                    language,
                    "{of} has heard nothing from {other} for {answer}",
                    "{of} tidak mendengar kabar dari {other} selama {answer}",
                ),
            ],
            "score" => [
                say!(
                    language,
                    "What is {of}'s local health penalty (0–7)?",
                    "Berapa penalti local health {of} (0–7)?",
                ),
                say!(
                    language,
                    "{of}'s local health penalty is {answer} of 7",
                    "penalti local health {of} adalah {answer} dari 7",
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
                    "Do all nodes trust {of} ({by})?",
                    "Apakah semua node memercayai {of} ({by})?",
                ),
                language.either(
                    answer,
                    say!(
                        language,
                        "all nodes trust {of} ({by})",
                        "semua node memercayai {of} ({by})"
                    ),
                    say!(
                        language,
                        "not all nodes trust {of} ({by})",
                        "tidak semua node memercayai {of} ({by})",
                    ),
                ),
            ],
            "accusers" => [
                say!(
                    language,
                    "Which nodes distrust {of} ({by})?",
                    "Node mana yang tidak memercayai {of} ({by})?",
                ),
                {
                    let who = self.who(["distrusts", "distrust", "tidak memercayai"]);
                    say!(language, "{who} {of} ({by})", "{who} {of} ({by})")
                },
            ],
            _ => [
                say!(
                    language,
                    "What is {of}'s incarnation number ({by})?",
                    "Berapa nomor inkarnasi {of} ({by})?",
                ),
                say!(
                    language,
                    "{of}'s incarnation number is {answer} ({by})",
                    "nomor inkarnasi {of} adalah {answer} ({by})",
                ),
            ],
        }
    }

    /// How well a detector does.
    fn of_detector(&self) -> [String; 2] {
        let by = self.detector(self.about[0]);
        let language = self.language;
        if self.word == "mistakes" {
            let alarms = self.how_many(["false positive", "false positives", "alarm palsu"]);
            return [
                say!(
                    language,
                    "How many false positives has {by} produced?",
                    "Berapa alarm palsu dari {by}?",
                ),
                say!(language, "{by} has produced {alarms}", "{alarms} dari {by}"),
            ];
        }
        let crashes = self.how_many(["crash", "crashes", "node mati"]);
        [
            say!(
                language,
                "How many crashes has {by} detected?",
                "Berapa node mati yang dideteksi {by}?",
            ),
            say!(language, "{by} has detected {crashes}", "{by} mendeteksi {crashes}"),
        ]
    }

    /// What a detector is called here.
    fn detector(&self, name: &str) -> String {
        let known = Detector::named(name).map(|by| self.language.detector_name(by));
        known.unwrap_or(name).to_owned()
    }
}
