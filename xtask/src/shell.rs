//! Runs other programs, and shows each command to the user.
//!
//! A child writes straight to the terminal, so its progress is live. Its search path begins with
//! this repository's npm packages and the programs that xtask has installed, so that another
//! version of a tool is never picked up instead.

use crate::tools::{go, programs, trunk};
use anyhow::{Context, Result, bail};
use std::cell::RefCell;
use std::ffi::{OsStr, OsString};
use std::fmt::Write as _;
use std::fs::File;
use std::hash::{DefaultHasher, Hasher};
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

thread_local! {
    /// The program that starts this thread's commands, with its options: see [`with_launcher`].
    static LAUNCHER: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

/// Returns the repository's root folder.
pub(crate) fn root() -> PathBuf {
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR"));
    manifest.parent().expect("xtask is a folder of the workspace").to_path_buf()
}

/// Returns cargo's target folder. It is derived from this program's own path, because the machine's
/// settings may move it away from `target/`.
pub(crate) fn target_folder() -> Result<PathBuf> {
    let own = own_program()?;
    let target = own.ancestors().nth(2).context("xtask is run from a target folder")?;
    Ok(target.to_path_buf())
}

/// Returns the path from which this program can be started again.
pub(crate) fn own_program() -> Result<PathBuf> {
    Ok(program_beside(&std::env::current_exe().context("where is this program?")?))
}

/// Returns the path of xtask in the folder of the running file.
///
/// Another cargo may replace the file while xtask runs, and Linux then names it `xtask (deleted)`.
fn program_beside(running: &Path) -> PathBuf {
    running.with_file_name(env!("CARGO_PKG_NAME"))
}

/// Returns cargo's folder of packages and installed programs, usually `~/.cargo`.
pub(crate) fn cargo_home() -> Result<PathBuf> {
    if let Some(home) = std::env::var_os("CARGO_HOME") {
        return Ok(home.into());
    }
    let home = std::env::var_os("HOME").context("neither CARGO_HOME nor HOME is set")?;
    Ok(Path::new(&home).join(".cargo"))
}

fn search_path() -> Result<OsString> {
    let machine = std::env::var_os("PATH").unwrap_or_default();
    std::env::join_paths(search_folders(&cargo_home()?, &machine))
        .context("a folder on PATH has a separator in its name")
}

/// Lists the folders to search for programs: Lockstep's, then cargo's, then the machine's.
fn search_folders(cargo_home: &Path, machine: &OsStr) -> Vec<PathBuf> {
    let mut folders = vec![root().join("node_modules/.bin")];
    folders.extend([
        programs::folder(cargo_home),
        trunk::folder(cargo_home),
        go::folder(cargo_home),
    ]);
    folders.push(cargo_home.join("bin"));
    folders.extend(std::env::split_paths(machine));
    folders
}

/// Hashes bytes to sixteen digits. The result is the same everywhere, because rust-toolchain.toml
/// pins the standard library.
pub(crate) fn hash(bytes: &[u8]) -> String {
    let mut hasher = DefaultHasher::new();
    hasher.write(bytes);
    format!("{:016x}", hasher.finish())
}

/// Finds a program on the search path.
pub(crate) fn find(program: &str) -> Option<PathBuf> {
    let folders = search_path().ok()?;
    std::env::split_paths(&folders).map(|folder| folder.join(program)).find(|file| file.is_file())
}

/// Returns a command that runs in the repository's root folder.
pub(crate) fn command(program: impl AsRef<OsStr>) -> Result<Command> {
    let mut command = LAUNCHER.with_borrow(|launcher| match launcher.split_first() {
        Some((launcher, options)) => {
            let mut command = Command::new(launcher);
            command.args(options).arg("--").arg(&program);
            command
        }
        None => Command::new(&program),
    });
    command.current_dir(root()).env("PATH", search_path()?).stdin(Stdio::null());
    Ok(command)
}

/// Runs cargo with arguments that are separated by spaces.
pub(crate) fn run_cargo(arguments: &str) -> Result<()> {
    run(&mut cargo(&arguments.split(' ').collect::<Vec<_>>())?)
}

/// Waits until no other xtask holds the lock `name`, and holds it until the result is dropped.
///
/// `.ci/run` runs two xtasks at once, which must not install the same thing together.
pub(crate) fn lock(name: &str) -> Result<File> {
    let path = target_folder()?.join(format!("xtask-{name}.lock"));
    let file = File::create(&path).with_context(|| format!("cannot write {}", path.display()))?;
    file.lock().with_context(|| format!("cannot lock {}", path.display()))?;
    Ok(file)
}

/// Returns a command of the cargo that runs this program.
pub(crate) fn cargo(arguments: &[&str]) -> Result<Command> {
    let mut cargo = command(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))?;
    cargo.args(arguments);
    Ok(cargo)
}

/// Does some work, during which each [`command`] is started by this program with these arguments.
pub(crate) fn with_launcher<T>(launcher: Vec<String>, work: impl FnOnce() -> T) -> T {
    LAUNCHER.set(launcher);
    let result = work();
    LAUNCHER.take();
    result
}

/// Prints a command and runs it to its end. Fails if the command fails.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    let shown = describe(command);
    println!("$ {shown}");
    let status = command.status().with_context(|| format!("cannot start `{shown}`"))?;
    if !status.success() {
        bail!("`{shown}` failed ({status})");
    }
    Ok(())
}

/// Runs a command like [`run`], and passes each line of its output to `telling` and to the
/// terminal. If the command fails, the error includes the lines that `telling` accepted.
pub(crate) fn run_watched(
    command: &mut Command,
    mut telling: impl FnMut(&str) -> bool,
) -> Result<()> {
    let shown = describe(command);
    println!("$ {shown}");
    let started = command.stdout(Stdio::piped()).spawn();
    let mut child = started.with_context(|| format!("cannot start `{shown}`"))?;
    let output = child.stdout.take().context("its output is a pipe")?;
    let mut told = Vec::new();
    for line in BufReader::new(output).lines() {
        let line = line.with_context(|| format!("cannot read what `{shown}` prints"))?;
        println!("{line}");
        if telling(&line) {
            told.push(line);
        }
    }
    let status = child.wait().with_context(|| format!("`{shown}` does not end"))?;
    if !status.success() {
        let told: String = told.iter().map(|line| format!("\n{line}")).collect();
        bail!("`{shown}` failed ({status}){told}");
    }
    Ok(())
}

/// Returns a command's output, or `None` if it cannot be started or fails.
pub(crate) fn output(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Formats a command as a user would type it, without this machine's folders.
fn describe(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    let launcher_words = LAUNCHER.with_borrow(|it| if it.is_empty() { 0 } else { it.len() + 1 });
    let mut words = words.skip(launcher_words);
    let program = words.next().and_then(|it| Path::new(it).file_name()).unwrap_or_default();
    let mut shown = program.to_string_lossy().into_owned();
    for argument in words {
        let _ = write!(shown, " {}", argument.to_string_lossy());
    }
    shown
}

/// Runs one named piece of work, and prints how long it took.
pub(crate) fn timed<T>(name: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    println!("\n── {name}");
    let start = Instant::now();
    let result = work();
    let verdict = if result.is_ok() { "done" } else { "FAILED" };
    println!("── {name}: {verdict} in {}", seconds(start.elapsed()));
    result
}

/// Formats a duration for the user.
pub(crate) fn seconds(duration: Duration) -> String {
    let seconds = duration.as_secs_f64();
    if seconds < 60.0 {
        return format!("{seconds:.1} s");
    }
    let whole = duration.as_secs();
    format!("{} min {} s", whole / 60, whole % 60)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whoever_fails_is_quoted_and_whoever_does_not_is_not() {
        let told = |script: &str| {
            let mut command = Command::new("sh");
            run_watched(command.args(["-c", script]), |line| line.starts_with("seed"))
        };
        assert!(told("echo seed 7; exit 0").is_ok());
        let error = told("echo begun; echo seed 7; exit 3").expect_err("it fails").to_string();
        assert!(error.ends_with("\nseed 7") && !error.contains("\nbegun"), "{error}");
    }

    #[test]
    fn a_command_is_shown_without_its_folder() {
        let mut command = Command::new("/some/where/cargo");
        command.args(["doc", "--no-deps"]);
        assert_eq!(describe(&command), "cargo doc --no-deps");
    }

    #[test]
    fn a_launcher_starts_each_command_of_its_work_and_is_not_shown() {
        let say = || {
            let mut echo = command("echo").unwrap();
            (output(echo.arg("a")).unwrap(), describe(&echo))
        };
        let launched = with_launcher(vec!["echo".to_owned(), "by".to_owned()], say);
        assert_eq!(launched, ("by -- echo a\n".to_owned(), "echo a".to_owned()));
        assert_eq!(say().0, "a\n");
    }

    #[test]
    fn what_lockstep_has_installed_is_found_before_what_others_have() {
        let folders = search_folders(Path::new("/home/ada/.cargo"), OsStr::new("/usr/bin:/bin"));
        let place = |part: &str| {
            folders.iter().position(|folder| folder.to_string_lossy().contains(part)).unwrap()
        };
        assert!(place("node_modules/.bin") < place(".cargo/bin"));
        assert!(place(".cargo/lockstep/page-tools") < place(".cargo/bin"));
        assert!(place(".cargo/bin") < place("/usr/bin"));
    }

    #[test]
    fn xtask_is_found_after_cargo_has_replaced_its_file() {
        for running in ["/target/debug/xtask", "/target/debug/xtask (deleted)"] {
            assert_eq!(program_beside(Path::new(running)), Path::new("/target/debug/xtask"));
        }
    }

    #[test]
    fn durations_are_readable() {
        assert_eq!(seconds(Duration::from_millis(1_240)), "1.2 s");
        assert_eq!(seconds(Duration::from_secs(125)), "2 min 5 s");
    }

    #[test]
    fn a_failing_command_is_an_error_that_names_it() {
        let error = run(&mut command("false").unwrap()).unwrap_err();
        assert!(error.to_string().contains("`false` failed"), "{error}");
        assert_eq!(output(&mut command("false").unwrap()), None);
    }

    #[test]
    fn the_repository_is_the_folder_that_holds_the_workspace() {
        assert!(root().join("rust-toolchain.toml").is_file());
    }
}
