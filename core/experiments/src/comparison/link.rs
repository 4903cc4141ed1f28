//! Links: a script and the digests of its runs as a few dozen characters.
//!
//! ```text
//! link    = "compare=", then a story's name, or a payload packed as in a scenario's link
//! payload = one byte, the version 1, then a `Payload` in postcard's encoding
//! ```

use lockstep_framework::format::{ErrorKind, InputError};
use lockstep_scenario::fragment::Fragment;
use lockstep_scenario::link::{payload_in, short, wording, written};
use lockstep_scenario::{ENGINE_VERSION, Wording};
use postcard::{DecodeError, DeserializerError};
use serde::{Deserialize, Serialize};

use super::{Caption, Comparison, Expectation, Fault, Script, Story};

/// The beginning of the fragment of every link to a comparison.
pub const LINK_PREFIX: &str = "compare=";

const VERSION: u8 = 1;

/// The digest of each run, in the order of the protocols.
pub type Digests = Vec<u64>;

/// The destination of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Address {
    /// A built-in story.
    Story(Story),
    /// A script, with the digests that its author saw.
    Script(Script, Digests),
}

/// The result of comparing runs with the digests in their link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replay {
    /// The runs took the same steps as the author's.
    Verified,
    /// They did not, and a newer engine has made the link.
    OtherEngine,
    /// They did not.
    Differs,
}

/// Version 1 of a link's contents: **its fields never change.**
#[derive(Serialize, Deserialize)]
struct Payload {
    engine: u32,
    machines: u8,
    duration_us: u64,
    seed: u64,
    faults: Vec<(u64, Fault)>,
    question: (String, String),
    captions: Vec<(u64, (String, String), Vec<Expectation>)>,
    digests: Vec<[u8; 8]>,
}

impl Address {
    /// Reads an address or its fragment. Returns `None` if it is no link to a comparison.
    #[must_use]
    pub fn read(link: &str) -> Option<Result<Self, InputError>> {
        let fragment = Fragment::with_key(link, "compare")?;
        if let Ok(story) = fragment.named(Story::named) {
            return Some(Ok(Self::Story(story)));
        }
        let rest = fragment.value()?;
        let is_name = |letter: char| letter.is_ascii_alphanumeric() || "-_".contains(letter);
        let name = rest.split(|letter| !is_name(letter)).next().unwrap_or(rest);
        Some(match Script::decode(rest) {
            Ok((script, digests)) => Ok(Self::Script(script, digests)),
            // A payload has capitals, and a name has none.
            Err(_) if !name.contains(|letter: char| letter.is_ascii_uppercase()) => {
                Err(Story::unknown(name))
            }
            Err(problem) => Err(problem),
        })
    }
}

impl Script {
    /// Decodes a link without its prefix, and repairs damage from mail and chat programs.
    pub(super) fn decode(text: &str) -> Result<(Self, Digests), InputError> {
        let at_link = |wrong| InputError::new("link", wrong);
        let bytes = payload_in(text)?;
        let Some((&VERSION, bytes)) = bytes.split_first() else {
            return Err(at_link(ErrorKind::Newer));
        };
        let payload: Payload = match postcard::take_from_bytes(bytes) {
            Ok((payload, [])) => payload,
            Ok(_) | Err(DeserializerError::Decode(DecodeError::Pop(_))) => {
                return Err(at_link(ErrorKind::Altered));
            }
            Err(_) => return Err(at_link(ErrorKind::Newer)),
        };
        let Payload { engine, machines, duration_us, seed, faults, .. } = payload;
        let caption = |(at_us, text, expect)| Caption { at_us, text: wording(text), expect };
        let captions = payload.captions.into_iter().map(caption).collect();
        let question = wording(payload.question);
        let script = Self { question, machines, duration_us, seed, engine, faults, captions };
        script.check()?;
        Ok((script, payload.digests.into_iter().map(u64::from_le_bytes).collect()))
    }

    /// Returns the fragment of the link with these digests, without `#`.
    pub fn link_with(&self, digests: &[u64]) -> String {
        let Self { question, machines, duration_us, seed, engine, faults, captions } = self.clone();
        let texts = |text: &Wording| short(&text.english, &text.indonesian);
        let caption = |Caption { at_us, text, expect }| (at_us, texts(&text), expect);
        let payload = Payload {
            engine,
            machines,
            duration_us,
            seed,
            faults,
            question: texts(&question),
            captions: captions.into_iter().map(caption).collect(),
            digests: digests.iter().map(|digest| digest.to_le_bytes()).collect(),
        };
        let bytes = postcard::to_vec(&(VERSION, payload)).expect("a payload can be written");
        format!("{LINK_PREFIX}{}", written(&bytes))
    }
}

impl Comparison {
    /// Returns the fragment of the comparison's link, without `#`.
    ///
    /// # Panics
    /// If memory runs out.
    #[must_use]
    pub fn link(&self) -> String {
        // The runs of a newer engine's script have followed this engine's rules.
        let engine = self.script.engine.min(ENGINE_VERSION);
        let digests = Vec::from_iter(self.runs.iter().map(|run| run.digest));
        Script { engine, ..self.script.clone() }.link_with(&digests)
    }

    /// Compares the runs with the digests of a link.
    #[must_use]
    pub fn replay(&self, digests: &[u64]) -> Replay {
        if self.runs.iter().map(|run| run.digest).eq(digests.iter().copied()) {
            Replay::Verified
        } else if self.script.engine > ENGINE_VERSION {
            Replay::OtherEngine
        } else {
            Replay::Differs
        }
    }
}
