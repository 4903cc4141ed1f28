//! Calls Go's compiler. An overlay adds and hides files for this one build.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use lockstep_sandbox::go::{OLDEST_MINOR, STEP, minor_version};
use serde_json::json;

use super::at;
use crate::failure::Failure;
use crate::terminal;

/// The file that exports [`STEP`] from a main package.
pub(super) const EXPORT: &str = include_str!("kit/node/lockstep.go");

/// The inputs of a build.
pub(super) struct Plan {
    /// The folder in which Go runs.
    pub(super) folder: PathBuf,
    /// The main package, from there.
    pub(super) package: String,
    /// The text of each file that is added, and `None` for one that is hidden.
    pub(super) overlay: BTreeMap<PathBuf, Option<String>>,
    /// The names and texts of the user's own files.
    pub(super) sources: Vec<(String, String)>,
}

/// Reads the names and texts of a folder's Go files, apart from tests and those that Go ignores.
pub(super) fn sources(folder: &Path) -> Result<Vec<(String, String)>, Failure> {
    let mut sources = Vec::new();
    for entry in fs::read_dir(folder).map_err(|error| at(folder, error))?.flatten() {
        let (name, path) = (entry.file_name().display().to_string(), entry.path());
        let is_ignored = name.starts_with(['.', '_']) || name.ends_with("_test.go");
        if name.ends_with(".go") && !is_ignored && path.is_file() {
            let text = lockstep_core::text::read(&path).map_err(|error| at(&path, error))?;
            sources.push((name, text.replace('\r', "")));
        }
    }
    sources.sort();
    Ok(sources)
}

impl Plan {
    /// Plans the build of a main package.
    pub(super) fn of_main(folder: &Path) -> Result<Self, Failure> {
        let sources = sources(folder)?;
        let has = |code: &str| sources.iter().any(|(_, text)| text.contains(code));
        if !has("func main(") {
            return Err(at(folder, "has no main package; for the course's Raft, omit --challenge"));
        }
        let export = (folder.join("lockstep_step.go"), Some(EXPORT.to_owned()));
        let overlay = (!has(&format!("//go:wasmexport {STEP}"))).then_some(export);
        let overlay = overlay.into_iter().collect();
        Ok(Self { folder: folder.to_owned(), package: ".".to_owned(), overlay, sources })
    }

    /// Returns the module. Equal sources and an equal version of Go give equal bytes.
    pub(super) fn build(&self) -> Result<Vec<u8>, Failure> {
        self.check_version()?;
        terminal::progress("building; the first time takes a minute");
        let scratch = tempfile::tempdir().map_err(|error| at(std::env::temp_dir(), error))?;
        let module = scratch.path().join("node.wasm");
        let mut go = self.go();
        go.envs([("GOOS", "wasip1"), ("GOARCH", "wasm"), ("CGO_ENABLED", "0")]);
        // This replaces the user's flags: WebAssembly has no `-race`, and `-mod=mod` edits go.mod.
        go.env("GOFLAGS", "-buildmode=c-shared -trimpath -buildvcs=false -ldflags=-buildid=");
        go.args(["build", "-overlay"]).arg(self.write_overlay(scratch.path())?);
        let built = go.arg("-o").arg(&module).arg(&self.package).output();
        let built = built.map_err(|error| at("go", error))?;
        if !built.status.success() {
            terminal::error_line(String::from_utf8_lossy(&built.stderr).trim_end());
            return Err(at(&self.folder, "Go cannot build this; docs/go.md has the usual causes"));
        }
        fs::read(&module).map_err(|error| at(&module, error))
    }

    fn go(&self) -> Command {
        let mut go = Command::new("go");
        // Go compares the overlay's paths with `PWD`, which may lead here through a link.
        go.current_dir(&self.folder).env("PWD", &self.folder);
        go
    }

    fn check_version(&self) -> Result<(), Failure> {
        let found = match self.go().arg("version").output() {
            Ok(said) => String::from_utf8_lossy(&[said.stdout, said.stderr].concat()).into_owned(),
            Err(_) => "no `go` on the PATH".to_owned(),
        };
        if minor_version(&found) >= Some(OLDEST_MINOR) {
            return Ok(());
        }
        let found = found.lines().next().unwrap_or_default();
        Err(Failure::Input(format!(
            "needs Go 1.{OLDEST_MINOR} or later, from https://go.dev/dl, but found: {found}"
        )))
    }

    /// Writes the added files and their list into `scratch`, and returns the list's path.
    fn write_overlay(&self, scratch: &Path) -> Result<PathBuf, Failure> {
        let write = |name: &Path, text: &str| {
            let file = scratch.join(name.file_name().unwrap_or_default());
            fs::write(&file, text).map_err(|error| at(&file, error)).and(Ok(file))
        };
        let mut replaced = BTreeMap::new();
        for (path, text) in &self.overlay {
            let file = text.as_ref().map(|text| write(path, text)).transpose()?;
            replaced.insert(path.to_string_lossy(), file.unwrap_or_default().display().to_string());
        }
        write(Path::new("overlay.json"), &json!({ "Replace": replaced }).to_string())
    }
}
