//! The user's program, in a lab whose nodes run one.

use std::sync::Arc;

use crate::format::{ConfigProblem, Constraint};

/// A node's code in JavaScript or Go, and the sandbox that runs it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Program {
    /// The version of the sandbox. Another version may take other steps.
    pub sandbox: u8,
    /// The code in JavaScript. It is untrusted.
    pub source: Arc<str>,
    /// The hash of a Go program's file, which then runs instead. The host must have loaded it.
    pub wasm: Option<Arc<str>>,
}

impl Program {
    /// The greatest length of the code, in bytes.
    pub const MAX_BYTES: usize = 64_000;

    /// The version of today's sandbox, and of its test.
    pub const NEWEST_SANDBOX: u8 = lockstep_sandbox::VERSION;

    /// Creates a program for today's sandbox. It drops carriage returns, so that a file and the
    /// same text in the page's editor give the same link.
    #[must_use]
    pub fn new(source: &str) -> Self {
        let source = source.replace("\r\n", "\n").replace('\r', "\n");
        Self { sandbox: Self::NEWEST_SANDBOX, source: source.into(), wasm: None }
    }

    /// Names a Go program by the hash of its file, for today's sandbox.
    #[must_use]
    pub fn go(hash: &str) -> Self {
        Self { sandbox: Self::NEWEST_SANDBOX, source: "".into(), wasm: Some(hash.into()) }
    }

    /// Returns the first version of the sandbox that runs the program's language.
    pub const fn oldest_sandbox(&self) -> u8 {
        if self.wasm.is_some() { 2 } else { 1 }
    }

    /// Tells whether this version of Lockstep has the program's sandbox.
    #[must_use]
    pub const fn has_known_sandbox(&self) -> bool {
        self.oldest_sandbox() <= self.sandbox && self.sandbox <= Self::NEWEST_SANDBOX
    }

    /// Checks the length of the code, the hash and the version of the sandbox.
    ///
    /// # Errors
    /// The field that is out of bounds.
    pub fn check(&self) -> Result<(), ConfigProblem> {
        if self.source.len() > Self::MAX_BYTES {
            return Err(ConfigProblem {
                field: "code",
                must: Constraint::BeShort(Self::MAX_BYTES as u64),
            });
        }
        let is_digit = |byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f');
        if let Some(hash) = &self.wasm
            && !(hash.len() == 64 && hash.bytes().all(is_digit) && self.source.is_empty())
        {
            return Err(ConfigProblem { field: "wasm", must: Constraint::BeHash });
        }
        let must =
            Constraint::LieBetween(self.oldest_sandbox().into(), Self::NEWEST_SANDBOX.into());
        if self.has_known_sandbox() {
            Ok(())
        } else {
            Err(ConfigProblem { field: "sandbox", must })
        }
    }
}
