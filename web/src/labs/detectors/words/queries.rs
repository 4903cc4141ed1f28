//! The questions and statements for the detectors' queries.

use lockstep_core::labs::detectors::protocol::opinion::Detector;

use crate::shared::words::queries::Asked;
use crate::shared::words::queries::servers::count;
use crate::shared::words::{plural, say};

impl Asked<'_> {
    /// Returns the question and the statement for a query about detectors.
    pub(in crate::labs::detectors) fn of_detectors(&self) -> [String; 2] {
        let Self { language, word, about: [of, other, by], answer } = *self;
        match word {
            "opinion" => {
                let by = self.detector(by);
                let answer = language.told_answer(answer);
                [
                    say!(language, "What does {of} think of {other} ({by})?"),
                    // Translators: {answer} is "alive", "suspect" or "failed"; {by} is a detector.
                    say!(language, "{of} considers {other} {answer} ({by})"),
                ]
            }
            "silence" => [
                say!(language, "How long has {of} heard nothing from {other}?"),
                say!(language, "{of} has heard nothing from {other} for {answer}"),
            ],
            "score" => [
                say!(language, "What is {of}'s local health penalty (0–7)?"),
                say!(language, "{of}'s local health penalty is {answer} of 7"),
            ],
            "done" => [
                say!(language, "How many jobs has {of} done?"),
                plural!(
                    language,
                    count(answer),
                    "{of} has done {answer} job",
                    "{of} has done {answer} jobs"
                ),
            ],
            "mistakes" | "found" => self.of_detector(),
            _ => self.of_node(),
        }
    }

    /// Words a query about the opinions on one node.
    fn of_node(&self) -> [String; 2] {
        let Self { language, word, about: [of, by, _], answer } = *self;
        let by = self.detector(by);
        match word {
            "trusted" => [
                say!(language, "Do all nodes trust {of} ({by})?"),
                if answer == "yes" {
                    say!(language, "all nodes trust {of} ({by})")
                } else {
                    say!(language, "not all nodes trust {of} ({by})")
                },
            ],
            "accusers" => [
                say!(language, "Which nodes distrust {of} ({by})?"),
                match language.named(answer) {
                    Some(who) => plural!(
                        language,
                        answer.split(' ').count(),
                        "{who} distrusts {of} ({by})",
                        "{who} distrust {of} ({by})"
                    ),
                    None => say!(language, "nobody distrusts {of} ({by})"),
                },
            ],
            _ => [
                say!(language, "What is {of}'s incarnation number ({by})?"),
                say!(language, "{of}'s incarnation number is {answer} ({by})"),
            ],
        }
    }

    /// Words a query about a detector's quality.
    fn of_detector(&self) -> [String; 2] {
        let by = self.detector(self.about[0]);
        let Self { language, answer, .. } = *self;
        let count = count(answer);
        if self.word == "mistakes" {
            return [
                say!(language, "How many false positives has {by} produced?"),
                plural!(
                    language,
                    count,
                    "{by} has produced {answer} false positive",
                    "{by} has produced {answer} false positives"
                ),
            ];
        }
        [
            say!(language, "How many crashes has {by} detected?"),
            plural!(
                language,
                count,
                "{by} has detected {answer} crash",
                "{by} has detected {answer} crashes"
            ),
        ]
    }

    fn detector(&self, name: &str) -> String {
        let known = Detector::named(name).map(|by| self.language.detector_name(by));
        known.unwrap_or(name).to_owned()
    }
}
