//! Explains those errors for which the engine's own words name no cause.

use lockstep_raft::store::Text;
use lockstep_sandbox::Cause;
use lockstep_words::{Translator, say};

use super::{Halt, Reason, shortened};
use crate::go;

/// The beginnings of lines, and the parts of lines, that only TypeScript has.
const TYPED_STARTS: &str = "interface enum type declare private public protected readonly";
const TYPED_PARTS: &str =
    ": number|: string|: boolean|: any|: void|: unknown|): | as const|Map<|Set<|Record<|Promise<";

/// The words that a bracket can follow without a call.
const KEYWORDS: &str = "if for while switch catch return function async await typeof of in else";

/// The most calls that a hint names.
const MAX_CALLS: usize = 4;

/// The cause of an error.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Hint {
    /// The line seems to have types. This is a guess.
    TypeScript,
    /// The code imports or exports.
    Modules,
    /// The code reads a real clock.
    Clock,
    /// The code uses this name of a browser or of Node.
    Outside(Text),
    /// One of these calls, which are all of the line, has no function.
    Calls(Vec<Text>),
    /// A Go program has ended at its first request, as a node for Maelstrom does.
    Maelstrom,
    /// A Go program has used up an event's fuel, as a loop without a sleep does.
    NeverSleeps,
}

impl Hint {
    /// Finds the cause of a halt of the program `source`.
    pub(super) fn of(halt: &Halt, source: &str) -> Option<Self> {
        let Reason::Sandbox(Cause::Thrown(error)) = &halt.reason else { return None };
        let line = source.lines().nth(halt.line?.checked_sub(1)? as usize)?.trim();
        let first_word = line.split(|it| !is_in_name(it)).next()?;
        match error.split_once(": ")? {
            ("SyntaxError", _) if matches!(first_word, "import" | "export") => Some(Self::Modules),
            ("SyntaxError", _) => is_typed(line).then_some(Self::TypeScript),
            ("ReferenceError", text) => match text.strip_suffix(" is not defined")? {
                "require" | "module" | "exports" => Some(Self::Modules),
                "Date" | "performance" => Some(Self::Clock),
                name @ ("structuredClone" | "setImmediate" | "fetch" | "process" | "window"
                | "document" | "crypto" | "Buffer" | "Proxy") => Some(Self::Outside(name.into())),
                _ => None,
            },
            ("TypeError", "not a function") => {
                let calls = calls_in(line);
                (1..=MAX_CALLS).contains(&calls.len()).then_some(Self::Calls(calls))
            }
            _ => None,
        }
    }

    /// Says the cause in a sentence.
    #[must_use]
    pub fn wording(&self, language: impl Translator) -> String {
        match self {
            Self::TypeScript => {
                say!(language, "This looks like TypeScript, but a node is written in JavaScript.")
            }
            Self::Modules => {
                say!(
                    language,
                    "A node is one file without modules: it imports and exports nothing."
                )
            }
            Self::Clock => say!(language, "A node has only a simulated clock, which is now()."),
            Self::Outside(name) => {
                say!(language, "Browsers or Node have {name}, but this sandbox does not.", name)
            }
            Self::Maelstrom => go::not_maelstrom(language),
            Self::NeverSleeps => say!(
                language,
                "Look for a loop that never sleeps. “go test” may tolerate that; add a time.Sleep."
            ),
            Self::Calls(calls) => {
                let calls =
                    language.listed(&Vec::from_iter(calls.iter().map(|it| format!("{it}()"))));
                say!(language, "That line calls {calls}.", calls)
            }
        }
    }
}

/// Tells whether a character can be part of a JavaScript name.
pub(crate) fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || "_$".contains(letter)
}

fn is_typed(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let (first, second) = (words.next().unwrap_or(""), words.next().unwrap_or(""));
    matches!(first, "let" | "const" | "var") && second.ends_with(':') && !second.contains('{')
        || TYPED_STARTS.split(' ').any(|it| it == first) && second.starts_with(is_in_name)
        || TYPED_PARTS.split('|').any(|part| line.contains(part))
}

/// Lists the names that a line calls, such as `this.stepDown`.
fn calls_in(line: &str) -> Vec<Text> {
    let name_before = |(at, _): (usize, &str)| {
        let name = line[..at].rsplit(|it| !is_in_name(it) && it != '.').next()?;
        let is_call = !name.is_empty() && KEYWORDS.split(' ').all(|it| it != name);
        is_call.then(|| shortened(name.trim_start_matches('.'), 40))
    };
    line.match_indices('(').filter_map(name_before).collect()
}
