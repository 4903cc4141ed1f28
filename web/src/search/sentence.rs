//! Conditions, read aloud: "nobody leads for 500 ms", "commit, for the 3rd time".

use lockstep_core::analysis::condition::{Condition, Fact, Occasion, Relation};
use lockstep_core::lab::query::NOBODY;
use lockstep_core::lab::{Lab, Names};

use crate::words::{Language, choose, say};

impl Language {
    /// A condition as a sentence without a full stop, or as the name of what happens.
    #[must_use]
    pub fn condition(self, lab: Lab, names: Names, condition: &Condition) -> String {
        let mut text = match &condition.occasion {
            Occasion::Happening(landmark) => self.landmark(names, *landmark),
            Occasion::Fact(fact) => self.fact(lab, fact),
        };
        if condition.for_us > 0 {
            let time = self.duration(condition.for_us);
            text.push_str(&say!(self, " for {time}", " selama {time}"));
        }
        if condition.times > 0 {
            let (count, ending) = (condition.times, ordinal(condition.times));
            text.push_str(&say!(
                self,
                ", for the {count}{ending} time",
                ", untuk ke-{count} kalinya",
            ));
        }
        text
    }

    fn fact(self, lab: Lab, Fact { query, relation, answer }: &Fact) -> String {
        match relation {
            Relation::Is => self.statement(lab, query, answer),
            Relation::IsNot if answer == NOBODY => {
                self.statement(lab, query, choose!(self, "some node", "suatu node"))
            }
            Relation::IsNot => {
                let statement = self.statement(lab, query, answer);
                say!(self, "it is not true that {statement}", "tidak benar bahwa {statement}")
            }
            Relation::AtLeast => {
                self.statement(lab, query, &say!(self, "at least {answer}", "minimal {answer}"))
            }
            Relation::AtMost => {
                self.statement(lab, query, &say!(self, "at most {answer}", "maksimal {answer}"))
            }
        }
    }

    /// How an answer stands to another.
    #[must_use]
    pub const fn relation(self, relation: Relation) -> &'static str {
        match relation {
            Relation::Is => choose!(self, "is", "adalah"),
            Relation::IsNot => choose!(self, "is not", "bukan"),
            Relation::AtLeast => choose!(self, "at least", "minimal"),
            Relation::AtMost => choose!(self, "at most", "maksimal"),
        }
    }
}

/// What an English number of a place ends with: 1st, 2nd, 3rd, 4th.
const fn ordinal(count: u32) -> &'static str {
    match (count % 10, count % 100) {
        (_, 11..=13) => "th",
        (1, _) => "st",
        (2, _) => "nd",
        (3, _) => "rd",
        _ => "th",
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
            assert_eq!(Language::English.condition(Lab::Raft, names, &condition), english);
            assert_eq!(Language::Indonesian.condition(Lab::Raft, names, &condition), indonesian);
        }
    }
}
