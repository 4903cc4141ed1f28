//! A program's file: the module that Go has built, and up to two custom sections after it.
//!
//! [`ABOUT`] holds an [`About`] as JSON, and is part of the program. [`RUN`] holds a link. It comes
//! last and does not count for the hash, so a file with a run is still the same program.

use serde::{Deserialize, Serialize};

/// The first bytes of a WebAssembly file.
pub const MAGIC: &[u8] = b"\0asm";

/// The name of the section that describes the program.
pub const ABOUT: &str = "lockstep.about";

/// The name of the section that holds a run.
pub const RUN: &str = "lockstep.run";

/// The most files of source code.
pub const MAX_SOURCES: usize = 100;

/// The most bytes of all source code together.
pub const MAX_SOURCE_BYTES: usize = 1 << 20;

/// The description of a program. It is untrusted: nothing shows that the code is the program's.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct About {
    /// The name of the challenge for which it was built, or an empty text.
    pub challenge: String,
    /// The name and the text of each file of its source code.
    pub sources: Vec<(String, String)>,
    /// Whether it is a course's Raft whose adapter can be tested part by part.
    pub has_parts: bool,
}

impl About {
    /// Drops the files of source code beyond the limits.
    pub fn truncate(&mut self) {
        self.sources.truncate(MAX_SOURCES);
        let mut bytes = 0;
        self.sources.retain(|(name, text)| {
            bytes += name.len() + text.len();
            bytes <= MAX_SOURCE_BYTES
        });
    }
}

/// The contents of a file that the meter has accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contents {
    /// The SHA-256 hash of the program, in hexadecimal digits.
    pub hash: String,
    /// The length of the program, which is that of the file without its run.
    pub program_bytes: usize,
    /// The description.
    pub about: About,
    /// The link of the run, if the file holds one.
    pub run: Option<String>,
    /// The module with the limits written in.
    pub metered: Vec<u8>,
}

/// The reason why a file is not run. Its texts are untrusted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// It has more than [`FILE_BYTES`](super::FILE_BYTES).
    TooLarge,
    /// It does not begin as a WebAssembly file does.
    NotWasm,
    /// It is not valid at this byte, for this reason.
    Malformed(usize, String),
    /// It does not name a supported version of Go as its producer, or is not for `wasip1`.
    NotGo,
    /// It is no library that exports [`STEP`](super::STEP).
    NoStep,
    /// This part of it is unlike that of a Go program, or over its limit.
    Unsupported(&'static str),
}

/// Returns a module with a further custom section at its end.
#[must_use]
pub fn with_section(module: &[u8], name: &str, contents: &str) -> Vec<u8> {
    let section = [&leb128(name.len()), name.as_bytes(), contents.as_bytes()].concat();
    [module, &[0], &leb128(section.len()), &section].concat()
}

/// Encodes a length. The page writes a section without loading an encoder of modules.
fn leb128(mut length: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    while length >= 0x80 {
        bytes.push(length.to_le_bytes()[0] | 0x80);
        length >>= 7;
    }
    bytes.push(length.to_le_bytes()[0]);
    bytes
}
