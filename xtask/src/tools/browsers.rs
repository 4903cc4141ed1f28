//! Installs Debian's Firefox and WebKit, and their drivers. The browser tests use them for the
//! feature that depends most on the browser: frames in pages of other hosts.
//!
//! Both are optional. If one cannot be installed, its tests are skipped.

use super::conda;
use super::system::{install, is_there, known_package, may_install};
use crate::shell::{find, target_folder};
use anyhow::Result;
use std::path::PathBuf;

/// The names of the package with WebKit's driver. Ubuntu 26.04 has only the second.
const WEBKIT_DRIVER: [&str; 2] = ["webkit2gtk-driver", "webkitgtk-webdriver"];

/// Installs both browsers, if this machine can have them.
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

/// Lists the drivers, each with the variable from which `tests/browser/drivers.mjs` reads it.
pub(crate) fn drivers() -> Result<Vec<(&'static str, PathBuf)>> {
    let has = |program| find(program).is_some();
    let firefox = geckodriver()?.filter(|_| has("firefox-esr") || has("firefox"));
    let webkit = find("WebKitWebDriver").filter(|_| has("Xvfb"));
    let drivers = [("LOCKSTEP_GECKODRIVER", firefox), ("LOCKSTEP_WEBKIT_DRIVER", webkit)];
    Ok(drivers.into_iter().filter_map(|(name, driver)| Some((name, driver?))).collect())
}
