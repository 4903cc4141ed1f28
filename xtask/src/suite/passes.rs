//! Remembers the steps that have passed, so that they are not repeated while their inputs stand.
//!
//! A step's inputs are all files that git does not ignore, but for those that the step is known not
//! to read; the variables that change builds and tests; and the plan's options. The machine's own
//! programs, such as Chromium, are not among them: `--again` repeats a step after an upgrade.

use super::Plan;
use super::files::{self, Files};
use super::report::Cost;
use super::steps::Step;
use crate::shell::{command, hash, output, root, target_folder};
use anyhow::{Context, Result};
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

/// The variable that names another folder for the records. `.ci/run` names an empty one.
const FOLDER_VARIABLE: &str = "LOCKSTEP_RECORDS";

/// The prefixes of the variables that change a build or a test.
const VARIABLES: [&str; 6] =
    ["LOCKSTEP_", "PROPTEST_", "CARGO_PROFILE_", "RUSTFLAGS", "RUSTDOCFLAGS", "CHROME"];

/// The folder with a record for each step that has passed.
pub(super) struct Passes(PathBuf);

impl Passes {
    pub(super) fn open() -> Result<Self> {
        let named = std::env::var_os(FOLDER_VARIABLE).map(PathBuf::from);
        Ok(Self(named.unwrap_or(target_folder()?.join("xtask-passed"))))
    }

    /// Returns the cost of a step's pass with these inputs, if its product is still intact.
    pub(super) fn find(&self, step: &Step, inputs: &str) -> Option<Cost> {
        let record = fs::read_to_string(self.0.join(step.name)).ok()?;
        let (recorded, cost) = record.split_once('\n')?;
        Cost::read(cost).filter(|_| recorded == key(step, inputs))
    }

    /// Records that a step has passed with these inputs.
    pub(super) fn note(&self, step: &Step, inputs: &str, cost: &Cost) -> Result<()> {
        let record = format!("{}\n{}", key(step, inputs), cost.written());
        fs::create_dir_all(&self.0)
            .and_then(|()| fs::write(self.0.join(step.name), record))
            .with_context(|| format!("cannot write to {}", self.0.display()))
    }

    /// Removes a step's record, so that a failure is never hidden by an earlier pass.
    pub(super) fn forget(&self, step: &Step) {
        // There may be none.
        let _ = fs::remove_file(self.0.join(step.name));
    }
}

fn key(step: &Step, inputs: &str) -> String {
    let product = (step.product)().and_then(|file| fs::read(file).ok());
    format!("{inputs} {}", hash(&product.unwrap_or_default()))
}

/// Hashes a step's inputs. Returns `None` outside a clone, where git cannot list the files.
pub(super) fn inputs(step: &Step, plan: &Plan) -> Option<String> {
    let mut text = list_files(&root(), step.ignores)?;
    let mut variables: Vec<_> = std::env::vars_os().collect();
    variables.retain(|(name, _)| {
        let name = name.to_string_lossy();
        name != FOLDER_VARIABLE && VARIABLES.iter().any(|prefix| name.starts_with(prefix))
    });
    variables.sort();
    let _ = write!(text, "{variables:?} {:?}", plan.extent);
    if step.name.ends_with("browser") {
        let _ = write!(text, "{:?}", plan.browser_files);
    }
    Some(hash(text.as_bytes()))
}

/// Lists the path and the hash of each file of a clone, committed or not.
fn list_files(clone: &Path, ignored: Files) -> Option<String> {
    let mut git = command("git").ok()?;
    git.current_dir(clone).args(["ls-files", "-z", "--cached", "--others", "--exclude-standard"]);
    let listed = output(&mut git).filter(|listed| !listed.is_empty())?;
    let mut paths: Vec<&str> = listed.split_terminator('\0').collect();
    paths.retain(|path| !files::contains(ignored, path));
    paths.sort_unstable();
    // Git also lists a deleted file until the deletion is staged.
    let line = |path| Some(format!("{path} {}\n", hash(&fs::read(clone.join(path)).ok()?)));
    Some(paths.into_iter().filter_map(line).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::suite::report::Notes;
    use crate::suite::steps::LINT;
    use std::time::Duration;

    fn empty_folder(name: &str) -> PathBuf {
        let folder = std::env::temp_dir().join(format!("xtask-{name}-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        folder
    }

    #[test]
    fn inputs_change_with_any_file_but_the_ignored_ones() {
        let clone = empty_folder("inputs");
        let git = |arguments: &[&str]| {
            output(command("git").unwrap().current_dir(&clone).args(arguments)).unwrap()
        };
        let after_writing = |name: &str, text: &str| {
            fs::write(clone.join(name), text).unwrap();
            list_files(&clone, &[&["*.md", "notes"]]).unwrap()
        };
        git(&["init"]);
        let first = after_writing("a.rs", "1");
        git(&["add", "a.rs"]);
        assert_eq!(after_writing("README.md", "1"), first);
        assert_eq!(after_writing("notes.txt", "1"), first);
        assert_ne!(after_writing("a.rs", "2"), first);
        assert_eq!(after_writing("a.rs", "1"), first);
        assert_ne!(after_writing("new.rs", "1"), first);
        fs::remove_dir_all(clone).unwrap();
    }

    #[test]
    fn a_pass_counts_only_with_its_inputs_and_its_product() {
        let passes = Passes(empty_folder("passes"));
        let step = Step { product: || Some(empty_folder("passes").join("product")), ..LINT[0] };
        let product = (step.product)().unwrap();
        let (wall, notes) = (Duration::from_secs(7), Notes::slowest([(1.0, "a".to_owned())]));
        let cost = Cost { wall, cpu: Some(wall * 2), notes };
        fs::write(&product, "built").unwrap();
        passes.note(&step, "inputs", &cost).unwrap();
        assert_eq!(passes.find(&step, "inputs").as_ref(), Some(&cost));
        assert_eq!(passes.find(&step, "other inputs"), None);

        fs::write(&product, "replaced").unwrap();
        assert_eq!(passes.find(&step, "inputs"), None);
        fs::write(&product, "built").unwrap();
        passes.forget(&step);
        assert_eq!(passes.find(&step, "inputs"), None);
        fs::remove_dir_all(passes.0).unwrap();
    }
}
