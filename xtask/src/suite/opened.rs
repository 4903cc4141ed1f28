//! Finds the files that a step really opens, and fails if the step claims to ignore one of them.
//!
//! Such a step would not be repeated after a change to that file. The step's programs run under
//! strace, so this needs Linux. A build that is up to date opens few files: a new clone shows all.

use super::files;
use super::steps::Step;
use crate::shell::{self, root, target_folder};
use anyhow::{Context, Result, ensure};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// The options that list each file that any descendant opens, by its whole path.
const STRACE: [&str; 9] = [
    "strace",
    "--follow-forks",
    "--seccomp-bpf",
    "--trace=/^open(at2?)?$",
    "--successful-only",
    "--decode-fds=path",
    "--signal=none",
    "--quiet=all",
    "--output-append-mode",
];

/// Does a step's work, and compares the files that it opens with those that it ignores.
pub(super) fn watch<T>(step: &Step, work: impl FnOnce() -> Result<T>) -> Result<T> {
    if shell::find(STRACE[0]).is_none() {
        println!("strace: missing, so the files that this step ignores are not verified");
        return work();
    }
    let log = target_folder()?.join(format!("xtask-opened-{}.txt", step.name));
    fs::write(&log, "").with_context(|| format!("cannot write {}", log.display()))?;
    let output = format!("--output={}", log.display());
    let launcher = STRACE.iter().map(ToString::to_string).chain([output]);
    let result = shell::with_launcher(launcher.collect(), work);
    let trace = fs::read(&log)?;
    fs::remove_file(&log)?;
    let wrong = wrongly_ignored(step, &String::from_utf8_lossy(&trace), &root().canonicalize()?);
    let value = result?;
    ensure!(
        wrong.is_empty(),
        "it opens files that xtask/src/suite/files.rs has it ignore: {wrong:?}"
    );
    Ok(value)
}

/// Lists the files of a clone that a trace names, and that the step ignores.
fn wrongly_ignored(step: &Step, trace: &str, clone: &Path) -> BTreeSet<String> {
    // A line ends like `= 3</home/ada/lockstep/Cargo.toml>`.
    let opened = trace.lines().filter_map(|line| Some(line.strip_suffix('>')?.rsplit_once('<')?.1));
    let own = opened.filter_map(|path| Path::new(path).strip_prefix(clone).ok()?.to_str());
    own.filter(|path| files::contains(step.ignores, path) && !files::contains(step.drafts, path))
        .filter(|path| clone.join(path).is_file())
        .map(str::to_owned)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::suite::steps::{LINT, PROGRAMS, RELEASE};

    #[test]
    fn only_an_ignored_file_of_the_clone_counts() {
        let step = Step { ignores: &[&["xtask/"]], drafts: &[&["*.toml"]], ..LINT[0] };
        let clone = root();
        let line = |path| {
            format!("7 openat(AT_FDCWD</>, \"x\", O_RDONLY) = 3<{}>\n", clone.join(path).display())
        };
        let opened =
            ["xtask/src", "xtask/src/main.rs", "xtask/Cargo.toml", "index.html", "/xtask/a"];
        let wrong = wrongly_ignored(&step, &opened.map(line).concat(), &clone);
        assert_eq!(Vec::from_iter(wrong), ["xtask/src/main.rs"]);
    }

    #[test]
    fn a_step_that_builds_the_tests_command_line_may_read_their_files() {
        let trace = format!("7 open(\"x\") = 3<{}>", root().join("core/tests/main.rs").display());
        let steps = PROGRAMS.iter().chain(RELEASE);
        let readers = steps.filter(|step| wrongly_ignored(step, &trace, &root()).is_empty());
        let names = Vec::from_iter(readers.map(|step| step.name));
        assert_eq!(names, ["examples", "test-cli", "speed", "browsers", "compiled"]);
    }
}
