//! Brings the manual of a built site up to date.
//!
//! The build of the page writes the manual too. But a change to the manual does not repeat that
//! build: the steps that test the manual in a browser begin here instead.

use crate::shell::{command, run};
use anyhow::Result;
use std::path::Path;

/// Writes the manual's pages into a site again.
pub(super) fn write(site: &Path) -> Result<()> {
    run(command("node")?.arg("web/build/manual/main.mjs").env("TRUNK_STAGING_DIR", site))
}
