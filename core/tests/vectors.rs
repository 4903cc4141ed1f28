//! Finds the test data that other projects publish, which is not part of the repository.
//!
//! The tests that need it are ignored by default, so that they never pass without it. `cargo xtask
//! test` includes them if the data is beside the repository, or where `LOCKSTEP_VECTORS` says.

use std::path::{Path, PathBuf};

/// Returns a folder of the data, which must exist.
pub(crate) fn folder(name: &str) -> PathBuf {
    let beside = || Path::new(env!("CARGO_MANIFEST_DIR")).join("../../shared/vectors");
    let folder = std::env::var_os("LOCKSTEP_VECTORS").map_or_else(beside, PathBuf::from).join(name);
    assert!(folder.is_dir(), "there is no data at {}", folder.display());
    folder
}
