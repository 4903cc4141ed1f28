//! Checks for Node, which xtask cannot install, and installs the packages of package-lock.json.

use super::installed;
use super::system::advice;
use crate::shell::{command, find, lock, root, run};
use crate::version::Version;
use anyhow::{Context, Result, bail};
use std::fs;
use std::path::Path;

/// The oldest Node 26 that runs all packages.
const NODE: Version = Version(26, 12, 1);

/// Checks for Node and npm, and installs the packages in `node_modules/`.
pub(super) fn packages() -> Result<()> {
    packages_in(&root())
}

/// Installs the browser tests' fonts. They are a package of their own because they are large.
pub(super) fn fonts() -> Result<()> {
    packages_in(&root().join("tests/browser/fonts"))
}

fn packages_in(folder: &Path) -> Result<()> {
    let help = help();
    match installed("node")? {
        Some(found) if found >= NODE => println!("node {found}: present"),
        Some(old) => bail!("node {old} is here, but {NODE} or newer is needed. {help}"),
        None => bail!("there is no node. {help}"),
    }
    let npm = find("npm").with_context(|| format!("there is no npm. {help}"))?;

    let _lock = lock("npm")?;
    // npm has no quick way to ask whether node_modules fits the lock file, so a copy of the lock
    // file that it was filled from is kept in it.
    let wanted = fs::read(folder.join("package-lock.json")).context("package-lock.json")?;
    let stamp = folder.join("node_modules/.installed-from.json");
    if fs::read(&stamp).is_ok_and(|present| present == wanted) {
        println!("npm packages: present");
        return Ok(());
    }
    println!("npm packages: missing or of other versions, installing what package-lock.json pins");
    run(command(npm)?.current_dir(folder).args(["ci", "--no-audit", "--no-fund"]))?;
    fs::write(&stamp, wanted).with_context(|| format!("cannot write {}", stamp.display()))
}

/// Says how to get Node. Debian 12 and Ubuntu 24.04 package version 18. Its npm can install a newer
/// Node, and must be replaced too, because it works only with the old one.
fn help() -> &'static str {
    advice(
        "Run `brew install node`.",
        "Run `sudo apt-get install npm`, then `sudo npm install --global node@26 npm@11`.",
        "Install Node 26 and npm as your system has it.",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns whether an npm range, such as `^20.19.0` or `>= 18`, includes [`NODE`].
    fn admits_oldest_node(range: &str) -> bool {
        let numbers = range.trim_matches(|letter: char| !letter.is_ascii_digit()).split('.');
        let mut numbers = numbers.map(|number| number.parse().unwrap());
        let [major, minor, patch] = [(); 3].map(|()| numbers.next().unwrap_or(0));
        Version(major, minor, patch) <= NODE && (range.contains(">=") || major == NODE.0)
    }

    #[test]
    fn every_package_runs_on_the_oldest_node_that_we_accept() {
        let lock = fs::read_to_string(root().join("package-lock.json")).unwrap();
        let ranges: Vec<_> = lock.lines().filter(|line| line.contains(r#""node": "#)).collect();
        assert!(!ranges.is_empty());
        for range in ranges {
            assert!(range.split("||").any(admits_oldest_node), "{range}");
        }
        assert!(!"^22.23.4 || >= 27.1.0".split("||").any(admits_oldest_node));
    }
}
