//! The web worker's jobs for a comparison of protocols: its files, and its figures over many seeds.

use lockstep_core::comparison::{Address, DEFAULT_SEEDS, Script};
use lockstep_core::format::Kind;
use lockstep_core::scenario::{ErrorKind, InputError};

use super::Piece;
use super::futures::pack;

/// Reads a script file, and returns its link. Returns `None` if the file does not claim to be one.
pub(super) fn read(file: Vec<u8>) -> Option<Result<String, InputError>> {
    match Script::from_bytes(file) {
        Err(InputError { wrong: ErrorKind::NotA(Kind::Version), .. }) => None,
        script => Some(script.and_then(|script| Ok(script.run()?.link()))),
    }
}

/// Returns the script of a link, or `None` if the link leads to no comparison.
pub(super) fn script(link: &str) -> Option<Script> {
    Some(match Address::read(link)?.ok()? {
        Address::Story(story) => story.script(),
        Address::Script(script, _) => script,
    })
}

/// Runs a script with many seeds, and gives out the packed sample of each.
pub(super) fn figures(script: &Script, give: &mut dyn FnMut(Piece)) -> Result<(), InputError> {
    for offset in 0..DEFAULT_SEEDS {
        give((pack(&script.sample(offset)?), (offset + 1) * 100 / DEFAULT_SEEDS));
    }
    Ok(())
}
