//! Describes conditions in words, such as "nobody leads for 500 ms" or "commit, for the 3rd time".

use lockstep_core::analysis::condition::{Condition, Fact, Occasion, Relation};
use lockstep_core::lab::query::NOBODY;
use lockstep_core::lab::{Lab, Names};

use crate::shared::words::{Language, say, tr};

impl Language {
    /// Describes a condition as a clause without a full stop, or as the name of its event.
    #[must_use]
    pub fn condition(self, lab: Lab, names: Names, condition: &Condition) -> String {
        let Condition { occasion, for_us, times, .. } = condition;
        let mut condition = match occasion {
            Occasion::Happening(landmark) => self.landmark(names, *landmark),
            Occasion::Fact(fact) => self.fact(lab, fact),
        };
        if *for_us > 0 {
            let time = self.duration(*for_us);
            // Translators: {condition} is a clause such as "nobody leads". {time} is a duration.
            condition = say!(self, "{condition} for {time}");
        }
        if *times > 0 { self.repeated(&condition, *times) } else { condition }
    }

    /// Adds the occurrence number to a condition. Each English ordinal suffix needs its own text.
    fn repeated(self, condition: &str, count: u32) -> String {
        match (count % 10, count % 100 / 10 == 1) {
            (1, false) => say!(self, "{condition}, for the {count}st time"),
            (2, false) => say!(self, "{condition}, for the {count}nd time"),
            (3, false) => say!(self, "{condition}, for the {count}rd time"),
            _ => say!(self, "{condition}, for the {count}th time"),
        }
    }

    fn fact(self, lab: Lab, Fact { query, relation, answer }: &Fact) -> String {
        match relation {
            Relation::Is => self.statement(lab, query, answer),
            Relation::IsNot if answer == NOBODY => {
                // Translators: This stands in a clause in place of a node's name.
                let some_node = tr!(self, "some node");
                // Use no-break spaces, because a plain space separates node names in an answer.
                self.statement(lab, query, &some_node.replace(' ', "\u{a0}"))
            }
            Relation::IsNot => {
                let statement = self.statement(lab, query, answer);
                say!(self, "it is not true that {statement}")
            }
            Relation::AtLeast => {
                // Translators: This and "at most" stand in a clause in place of a number.
                self.statement(lab, query, &say!(self, "at least {answer}"))
            }
            Relation::AtMost => self.statement(lab, query, &say!(self, "at most {answer}")),
        }
    }

    /// Names a relation, such as "at least".
    #[must_use]
    pub fn relation(self, relation: Relation) -> &'static str {
        match relation {
            Relation::Is => tr!(self, "is", context = "relation in a condition"),
            Relation::IsNot => {
                tr!(self, "is not", context = "relation in a condition")
            }
            Relation::AtLeast => tr!(self, "at least"),
            Relation::AtMost => tr!(self, "at most"),
        }
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::LabConfig;

    use super::*;

    #[test]
    fn conditions_are_read_aloud_in_both_languages() {
        let names = LabConfig::default().names();
        for (text, english, indonesian) in [
            ("leader is n3", "n3 leads", "n3 memimpin"),
            ("leader is not nobody", "some\u{a0}node leads", "suatu\u{a0}node memimpin"),
            ("commit 3 times", "commit, for the 3rd time", "commit, untuk ke-3 kalinya"),
            (
                "leader is nobody for 500ms",
                "nobody leads for 500 ms",
                "tak ada yang memimpin selama 500 ms",
            ),
            (
                "leader is not n3 11 times",
                "it is not true that n3 leads, for the 11th time",
                "tidak benar bahwa n3 memimpin, untuk ke-11 kalinya",
            ),
            (
                "committed at least 5",
                "at least 5 entries are committed",
                "minimal 5 entri sudah di-commit",
            ),
            ("term n1 at most 2", "n1 is in term at most 2", "n1 di term maksimal 2"),
            ("check log_matching is fails", "“Log matching” fails", "“Kecocokan log” dilanggar"),
        ] {
            let condition = Condition::read(text, Lab::Raft, names).expect(text);
            assert_eq!(Language::ENGLISH.condition(Lab::Raft, names, &condition), english);
            assert_eq!(Language::indonesian().condition(Lab::Raft, names, &condition), indonesian);
        }
    }
}
