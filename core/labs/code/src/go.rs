//! The lab's rules for Go programs, and the reasons for which their files are refused.
//!
//! In `raft-store`, a Go program is tested as a solution of the Raft lab of MIT 6.5840: within that
//! course's time limits, and only by what it states. The other challenges do not differ.

use lockstep_framework::lab::declared::Config;
use lockstep_kernel::time::SECOND_US;
use lockstep_raft::store::Text;
use lockstep_sandbox::go::file::Refusal;
use lockstep_sandbox::go::{FILE_BYTES, OLDEST_MINOR};
use lockstep_words::{Translator, say};

use super::Challenge;
use super::part::FIRST_VERSION;

/// The number of runs in a test on the command line, unless the user asks for another.
pub const DEFAULT_RUNS: u64 = 30;

/// The time that the course's tests allow for an agreement.
pub(super) const COURSE_PROGRESS_US: u64 = 10 * SECOND_US;

/// The factor by which the course's timeouts exceed those of the Raft paper. Faults last longer by
/// it.
pub(super) const COURSE_SLOWNESS: u64 = 3;

/// Tells whether a run is tested by the course's rules.
pub(super) fn is_course(config: &Config) -> bool {
    Challenge::in_config(config) == Some(Challenge::RaftStore)
        && config.program.as_ref().is_some_and(|program| program.wasm.is_some())
}

/// Tells whether a run's program can be tested in a [part](super::part) of the course's lab.
pub(super) fn can_have_parts(config: &Config) -> bool {
    is_course(config)
        && config.program.as_ref().is_some_and(|program| program.sandbox >= FIRST_VERSION)
}

/// Names the fields that a Raft's RPCs have dropped. The text is empty if there are none.
#[must_use]
pub fn dropped(language: impl Translator, fields: &[Text]) -> String {
    let fields = language.listed(&Vec::from_iter(fields.iter().map(|field| field.to_string())));
    if fields.is_empty() {
        return String::new();
    }
    say!(
        language,
        "An RPC does not carry a field whose name begins with a small letter: it dropped {fields}.",
        fields
    )
}

/// Says that a Go program's test has other requests than Maelstrom's.
#[must_use]
pub fn not_maelstrom(language: impl Translator) -> String {
    say!(
        language,
        "Lockstep does not offer Maelstrom's workloads: its clients send the type \"request\" with \
         an id, and expect the type \"reply\" with that id."
    )
}

/// Says why a file is not run.
#[must_use]
pub fn refusal(language: impl Translator, refusal: &Refusal) -> String {
    let (megabytes, minor) = (FILE_BYTES >> 20, OLDEST_MINOR);
    match refusal {
        Refusal::TooLarge => say!(language, "The file has more than {megabytes} MB.", megabytes),
        Refusal::NotWasm => say!(language, "This is not a WebAssembly file."),
        Refusal::Malformed(byte, reason) => {
            say!(language, "The file is not valid at byte {byte}: {reason}.", byte, reason)
        }
        Refusal::NotGo => {
            say!(language, "The file was not built for wasip1 by Go 1.{minor} or later.", minor)
        }
        Refusal::NoStep => say!(
            language,
            "The program is no library that exports lockstep_step. Build it with “lockstep go”."
        ),
        Refusal::Unsupported(section) => say!(
            language,
            "The file's section “{section}” is over a limit, or unlike that of a Go program.",
            section
        ),
    }
}
