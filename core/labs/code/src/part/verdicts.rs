//! The result of each part, and its sentences.

use lockstep_words::{Translator, say};

use super::Part;

/// The result of a part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// A whole round of its runs has passed.
    Passes,
    /// A run has failed.
    Fails,
    /// A run shows that the solution does nothing of it.
    NotBegun,
    /// Some of its runs have passed, and the test has ended before the others.
    Unfinished,
    /// None of its runs was made.
    Untested,
}

impl Verdict {
    /// Returns its name in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        ["passes", "fails", "not_begun", "unfinished", "untested"][self as usize]
    }
}

/// The verdict of each of [`Part::ALL`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Verdicts(pub [Verdict; Part::ALL.len()]);

impl Verdicts {
    /// Lists the letters of the parts with a verdict.
    fn letters(&self, verdict: Verdict) -> Vec<String> {
        let pairs = Part::ALL.into_iter().zip(self.0);
        pairs.filter(|(_, own)| *own == verdict).map(|(part, _)| part.name().to_owned()).collect()
    }

    /// Tells whether a part fails, or is not begun.
    #[must_use]
    pub fn has_failure(&self) -> bool {
        self.0.iter().any(|verdict| matches!(verdict, Verdict::Fails | Verdict::NotBegun))
    }

    /// Says which parts pass and which fails, as in "Parts A and B pass; C fails."
    #[must_use]
    pub fn wording(&self, language: impl Translator) -> String {
        let passing = self.letters(Verdict::Passes);
        let parts = language.listed(&passing);
        let passed = match passing.len() {
            0 => None,
            1 => Some(say!(language, "Part {parts} passes", parts)),
            _ => Some(say!(language, "Parts {parts} pass", parts)),
        };
        let first = |verdict| self.letters(verdict).into_iter().next();
        match (passed, first(Verdict::Fails), first(Verdict::NotBegun)) {
            // Translators: {passed} is a clause, such as "Part A passes".
            (Some(passed), Some(part), _) => {
                say!(language, "{passed}; {part} fails.", passed, part)
            }
            (Some(passed), _, Some(part)) => {
                // Translators: {passed} is a clause, such as "Part A passes".
                say!(language, "{passed}; {part} is not begun.", passed, part)
            }
            // Translators: {passed} is a clause, such as "Part A passes".
            (Some(passed), ..) => say!(language, "{passed}.", passed),
            (_, Some(part), _) => say!(language, "Part {part} fails.", part),
            (_, _, Some(part)) => say!(language, "Part {part} is not begun.", part),
            _ => say!(language, "No part was tested to its end."),
        }
    }

    /// Names what a test without a failure has left out.
    #[must_use]
    pub fn untested(&self, language: impl Translator) -> String {
        let left = Part::ALL.into_iter().zip(self.0).filter(|(_, it)| *it != Verdict::Passes);
        let label = |(part, _): (Part, Verdict)| {
            let (letter, subject) = (part.name(), part.subject(language));
            say!(language, "part {letter} ({subject})", letter, subject)
        };
        let parts = language.listed(&Vec::from_iter(left.map(label)));
        let parts = Some(parts).filter(|parts| !parts.is_empty());
        let parts = parts.map(|parts| say!(language, "Not tested, or not fully: {parts}.", parts));
        let never = say!(
            language,
            "Never tested: races inside a node, and Kill. Keep using “go test -race”."
        );
        language.sentences(&[parts.unwrap_or_default(), never])
    }
}
