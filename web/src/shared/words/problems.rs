//! The error messages for links and runs. Those that only a file can cause are in
//! [`file_problems`](crate::shared::words::file_problems).

use lockstep_core::format::Must;
use lockstep_core::scenario::text::unscaled;
use lockstep_core::scenario::{Problem, Unit, Wrong};

use crate::shared::words::{Language, say, tr};

impl Language {
    /// Says what is wrong with outside input, and where.
    #[must_use]
    pub fn problem(self, problem: &Problem) -> String {
        let (place, wrong) = (self.problem_place(&problem.place), self.wrong(&problem.wrong));
        if place.is_empty() { wrong } else { self.with_label(&place, &wrong) }
    }

    /// Adds to a problem's text what would have been right, if that is known.
    pub(crate) fn suggesting(self, problem: &str, possible: &[String]) -> String {
        match possible {
            [] => problem.to_owned(),
            [one] => say!(self, "{problem}; did you mean “{one}”?"),
            several => {
                let names = self.enumerated(several);
                say!(self, "{problem}; possible: {names}")
            }
        }
    }

    /// Names a problem's place in a link. A place in a file is a path, and is not translated.
    fn problem_place(self, place: &str) -> String {
        if place == "run" {
            return tr!(self, "the run").to_owned();
        }
        match place.strip_prefix("link") {
            Some("") => tr!(self, "the link").to_owned(),
            Some(rest) => match rest.strip_prefix(", character ") {
                Some(number) => {
                    say!(self, "the link, character {number}")
                }
                None => place.to_owned(),
            },
            None => place.to_owned(),
        }
    }

    pub(crate) fn wrong(self, wrong: &Wrong) -> String {
        match wrong {
            Wrong::Missing => tr!(self, "is required").to_owned(),
            Wrong::UnknownVersion(version) => {
                say!(self, "format version {version} is not supported")
            }
            Wrong::NoSuchNode(name) => {
                say!(self, "there is no node named “{name}”")
            }
            Wrong::NoSuchName(name) => {
                say!(self, "unknown name “{name}”")
            }
            Wrong::BadScript(error) => self.script_error(*error),
            Wrong::OutOfBounds(must) => self.must(*must),
            Wrong::OutOfOrder => tr!(self, "must come after the previous item").to_owned(),
            Wrong::Repeated => tr!(self, "appears more than once").to_owned(),
            Wrong::TooLong(most, unit) => {
                let unit = self.unit(*unit);
                // Translators: {unit} is a text with the context "unit of a limit".
                say!(self, "exceeds the limit of {most} {unit}")
            }
            Wrong::TooManySteps(most) => {
                say!(self, "exceeds the limit of {most} steps")
            }
            Wrong::TooManyMessages(most) => {
                say!(self, "exceeds the limit of {most} messages in flight at once")
            }
            Wrong::NotALink | Wrong::Cut | Wrong::Altered | Wrong::Newer => {
                self.broken_link(wrong).to_owned()
            }
            Wrong::AlreadySo => self.translate_marked(Wrong::ALREADY_SO_TEXT).to_owned(),
            Wrong::NoFallback => self.translate_marked(Wrong::NO_FALLBACK_TEXT).to_owned(),
            // No link has these problems, so the viewer does not download their words.
            Wrong::NotText
            | Wrong::NotJson(_)
            | Wrong::NotA(_)
            | Wrong::UnknownField
            | Wrong::BelongsInFeatures
            | Wrong::NeverAnswered(_)
            | Wrong::NeverHappens(_)
            | Wrong::NotComparable(_)
            | Wrong::AfterCondition(_) => tr!(self, "is not valid").to_owned(),
        }
    }

    fn unit(self, unit: Unit) -> &'static str {
        match unit {
            Unit::Bytes => tr!(self, "bytes", context = "unit of a limit"),
            Unit::Characters => {
                tr!(self, "characters", context = "unit of a limit")
            }
            Unit::Choices => tr!(self, "choices", context = "unit of a limit"),
            Unit::Branches => tr!(self, "branches", context = "unit of a limit"),
            Unit::Captions => tr!(self, "captions", context = "unit of a limit"),
            Unit::Bookmarks => tr!(self, "bookmarks", context = "unit of a limit"),
            Unit::Answers => tr!(self, "answers", context = "unit of a limit"),
            Unit::Conditions => tr!(self, "conditions", context = "unit of a limit"),
            Unit::Configurations => {
                tr!(self, "configurations", context = "unit of a limit")
            }
            Unit::Faults => tr!(self, "faults", context = "unit of a limit"),
        }
    }

    fn broken_link(self, wrong: &Wrong) -> &'static str {
        match wrong {
            Wrong::Cut => tr!(self, "the link is truncated: its end is missing"),
            Wrong::Altered => self.translate_marked(Wrong::ALTERED_TEXT),
            Wrong::Newer => self.translate_marked(Wrong::NEWER_TEXT),
            _ => tr!(self, "this is not a Lockstep link"),
        }
    }

    fn must(self, must: Must) -> String {
        match must {
            Must::LieBetween(low, high) => {
                say!(self, "must be between {low} and {high}")
            }
            Must::LastBetween(low_us, high_us) => {
                let (low, high) = (self.duration(low_us), self.duration(high_us));
                say!(self, "must last between {low} and {high}")
            }
            Must::BeShort(most) => say!(self, "each string must be at most {most} bytes long"),
            Must::BeFactorBetween(low, high) => {
                let (low, high) = (unscaled(low, 6), unscaled(high, 6));
                say!(self, "must be between {low} and {high}")
            }
            Must::HaveEntries(most) => say!(self, "must have a log of at most {most} entries"),
            Must::HaveProblems(most) => say!(self, "must be a set of 1 to {most} problems"),
            Must::HaveTerms(most) => {
                say!(self, "must have no term above {most}")
            }
            other => self.must_be(other).to_owned(),
        }
    }

    /// Words a requirement that has no number.
    fn must_be(self, must: Must) -> &'static str {
        match must {
            Must::Ascend => tr!(self, "must have its smaller value first"),
            Must::NotRepeat => {
                tr!(self, "must not end in “repeat”: “extend” leaves its transaction open")
            }
            Must::NameServers => tr!(self, "must name servers that exist, each once"),
            Must::HaveRisingTerms => tr!(
                self,
                "log terms must be at least 1, never decrease, and not exceed the server's term",
            ),
            Must::NameEachOnce => tr!(self, "must list each item once, in order"),
            Must::NameTwoNodes => {
                tr!(self, "must name two different nodes")
            }
            Must::BeSet => tr!(self, "must have the form KINDS_COUNT_SALT"),
            Must::HaveNoEmptyGroup => tr!(self, "must have at least one node in every group"),
            Must::BePlainNames => tr!(
                self,
                "names must have at most 32 characters (a–z, digits, - and _) and not be script \
                 keywords",
            ),
            Must::NameClients => tr!(self, "must name clients that exist, each once"),
            Must::DivideByGroups => tr!(self, "must be divisible by the number of groups"),
            Must::BeHash => tr!(self, "must be a SHA-256 hash, in place of code"),
            Must::PutOrGet => tr!(
                self,
                "must be a put or a get: reading and writing in one step needs consensus, as in \
                 Raft",
            ),
            Must::BelongToLab => {
                tr!(self, "is not available in this lab")
            }
            Must::BeAnswered => tr!(self, "must be followed by a caption that answers it"),
            Must::LeaveChoice => {
                tr!(self, "must have at least two answers")
            }
            Must::HaveRoundTrips => {
                tr!(self, "must be given: every pair of places in use needs a round trip")
            }
            Must::HaveFewPairs => tr!(self, "must have at most 120 pairs of places"),
            Must::NameOtherBranch => tr!(self, "must name a branch other than the cursor's"),
            Must::LieBetween(..)
            | Must::LastBetween(..)
            | Must::BeShort(_)
            | Must::BeFactorBetween(..)
            | Must::HaveEntries(_)
            | Must::HaveProblems(_)
            | Must::HaveTerms(_) => tr!(self, "is not valid"),
        }
    }
}

impl Language {
    /// Warns a student that PDF readers drop a link's hyphens at the ends of lines.
    pub(crate) fn not_into_pdf(self) -> &'static str {
        tr!(self, "Do not paste the link into a PDF report: copying it from there breaks it.")
    }
}
