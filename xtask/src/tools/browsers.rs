//! Firefox and WebKit, as Debian has them, and what drives them. The browser tests try there what
//! depends on the browser most: frames in pages of other hosts.
//!
//! Nobody has to have them: where this program cannot install one, its tests are skipped.

use super::conda;
use super::system::{install, is_there, known_package, may_install};
use crate::shell::{find, target_folder};
use anyhow::Result;
use std::path::PathBuf;

/// The names of the package with WebKit's driver. Ubuntu 26.04 has only the second.
const WEBKIT_DRIVER: [&str; 2] = ["webkit2gtk-driver", "webkitgtk-webdriver"];

/// Makes sure of both, if this machine can have them.
pub(crate) fn other_browsers() -> Result<()> {
    let help = "some browser tests are skipped without it";
    if !is_there("firefox-esr") && may_install()? && known_package(&["firefox-esr"])?.is_some() {
        install(&["firefox-esr"], help)?;
    }
    if !is_there("WebKitWebDriver")
        && may_install()?
        && let Some(driver) = known_package(&WEBKIT_DRIVER)?
    {
        install(&[driver, "xvfb"], help)?;
    }
    if geckodriver()?.is_none()
        && let Err(error) = conda::fetch(&geckodriver_folder()?, "geckodriver=0.37.1")
    {
        println!("geckodriver: {error:#}");
    }
    Ok(())
}

fn geckodriver_folder() -> Result<PathBuf> {
    Ok(target_folder()?.join("geckodriver"))
}

fn geckodriver() -> Result<Option<PathBuf>> {
    let fetched = geckodriver_folder()?.join("bin/geckodriver");
    Ok(find("geckodriver").or_else(|| fetched.is_file().then_some(fetched)))
}

/// What drives them, by the variables that the tests read (`tests/browser/drivers.mjs`).
pub(crate) fn drivers() -> Result<Vec<(&'static str, PathBuf)>> {
    let has = |program| find(program).is_some();
    let firefox = geckodriver()?.filter(|_| has("firefox-esr") || has("firefox"));
    let webkit = find("WebKitWebDriver").filter(|_| has("Xvfb"));
    let drivers = [("LOCKSTEP_GECKODRIVER", firefox), ("LOCKSTEP_WEBKIT_DRIVER", webkit)];
    Ok(drivers.into_iter().filter_map(|(name, driver)| Some((name, driver?))).collect())
}
