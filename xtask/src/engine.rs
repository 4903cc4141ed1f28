//! Writes the JavaScript engine as the page loads it: verified by its hash, and with its limits.

use crate::shell::root;
use anyhow::{Context, Result};
use lockstep_sandbox::{ENGINE_FILE, meter};
use std::fs;
use std::path::Path;

/// The environment variable that gives `web/build/finish.sh` an engine file that is already
/// written.
pub(crate) const VARIABLE: &str = "LOCKSTEP_METERED_ENGINE";

/// Writes the metered engine to `file`, unless that is up to date.
pub(crate) fn write(file: &Path) -> Result<()> {
    let advice = || format!("{ENGINE_FILE}, which `npm ci` installs");
    let original = fs::read(root().join(ENGINE_FILE)).with_context(advice)?;
    let metered = meter::metered(&original).with_context(advice)?;
    if fs::read(file).is_ok_and(|written| written == metered) {
        return Ok(());
    }
    fs::write(file, metered).with_context(|| format!("{}", file.display()))
}
