//! The user's program, in a lab whose nodes run one.

use std::sync::Arc;

use crate::format::{ConfigProblem, Must};

/// A node's code in JavaScript, and the sandbox that runs it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Program {
    /// The version of the sandbox. Another version may take other steps.
    pub sandbox: u8,
    /// The code. It is untrusted.
    pub source: Arc<str>,
}

impl Program {
    /// The greatest length of the code, in bytes.
    pub const MAX_BYTES: usize = 64_000;

    /// Creates a program for today's sandbox. It drops a byte order mark and carriage returns, so
    /// that a file and the same text in the page's editor give the same link.
    #[must_use]
    pub fn new(source: &str) -> Self {
        let source =
            source.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        Self { sandbox: lockstep_sandbox::VERSION, source: source.into() }
    }

    /// Tells whether this version of Lockstep has the program's sandbox.
    #[must_use]
    pub const fn has_known_sandbox(&self) -> bool {
        self.sandbox == lockstep_sandbox::VERSION
    }

    /// Checks the length of the code and the version of the sandbox.
    ///
    /// # Errors
    /// The field that is out of bounds.
    pub fn check(&self) -> Result<(), ConfigProblem> {
        if self.source.len() > Self::MAX_BYTES {
            return Err(ConfigProblem {
                field: "code",
                must: Must::BeShort(Self::MAX_BYTES as u64),
            });
        }
        let must = Must::LieBetween(1, lockstep_sandbox::VERSION.into());
        if self.has_known_sandbox() {
            Ok(())
        } else {
            Err(ConfigProblem { field: "sandbox", must })
        }
    }
}
