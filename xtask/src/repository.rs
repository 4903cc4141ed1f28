//! Checks the manifests and workflows for what would otherwise fail only after publishing.
//!
//! These are unit tests because an integration test would make cargo compile xtask once more.

use crate::shell::root;
use std::fs;
use std::process::Command;

fn read(file: &str) -> String {
    fs::read_to_string(root().join(file)).expect(file)
}

/// Asserts that a workflow has these parts, in this order.
fn assert_in_order(workflow: &str, parts: &[&str]) {
    let text = read(&format!(".github/workflows/{workflow}"));
    let mut rest = text.as_str();
    for part in parts {
        (_, rest) = rest.split_once(part).unwrap_or_else(|| panic!("{workflow}: no `{part}`"));
    }
}

/// Returns the packages that cargo selects with these options, one a line, with their features.
fn tree(options: &str) -> String {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.current_dir(root()).args(["tree", "--locked", "--prefix=none", "--format={lib} [{f}]"]);
    let output = cargo.args(options.split(' ')).output().expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

#[test]
fn plain_cargo_test_covers_the_page_and_the_command_line() {
    let tested = tree("--depth=0");
    assert!(tested.contains("lockstep_web ["), "{tested}");
    assert!(tested.contains("lockstep_core [cli,example-lab,marking,recording]"), "{tested}");
}

#[test]
fn the_page_and_the_library_are_built_without_the_command_line() {
    for (package, features) in [("lockstep-core", ""), ("lockstep-web", "marking,recording")] {
        let built = tree(&format!("--edges=normal --package={package}"));
        let core = format!("lockstep_core [{features}]");
        assert!(built.contains(&core) && !built.contains("clap"), "{built}");
    }
}

/// A runner's `latest` moves to another system, which may lack a package that a workflow installs.
#[test]
fn each_runner_is_named_with_its_version() {
    for entry in fs::read_dir(root().join(".github/workflows")).unwrap() {
        let file = entry.unwrap().path();
        assert!(!fs::read_to_string(&file).unwrap().contains("-latest"), "{}", file.display());
    }
}

/// GitHub's runners have an older Node than `package.json` asks for, and no micromamba.
#[test]
fn each_job_installs_the_tools_that_its_runner_lacks() {
    let node = "node-version-file: package.json";
    assert_in_order("page.yml", &[node, "run: ${{ matrix.command }}"]);
    assert_in_order("release.yml", &[node, "npm ci", "  page:", node, "cargo xtask build"]);
    assert_in_order("explore.yml", &[node, "== 'go'", "setup-micromamba", "cargo xtask test"]);
}

#[test]
fn no_push_cancels_a_deployment() {
    let only_pull_requests = "cancel-in-progress: ${{ github.event_name == 'pull_request' }}";
    assert_in_order("page.yml", &[only_pull_requests]);
    assert_eq!(read(".github/workflows/page.yml").matches("cancel-in-progress").count(), 1);
}

#[test]
fn the_page_is_published_only_after_the_tests() {
    let tests = [
        "  test:",
        "command: cargo xtask test }",
        "command: cargo xtask test --rest }",
        "command: cargo xtask test --dev }",
        "command: cargo xtask test --only cli --only cli-speed }",
    ];
    let then =
        ["run: ${{ matrix.command }}", "upload-pages-artifact", "needs: test", "deploy-pages"];
    assert_in_order("page.yml", &[&tests[..], &then].concat());
}

#[test]
fn pull_requests_are_tested_with_a_cache_and_webkit_and_publish_nothing() {
    let only_pushes = "needs: test\n    if: github.event_name != 'pull_request'";
    assert_in_order(
        "page.yml",
        &["  pull_request:", "rust-cache", "webkit2gtk-driver", only_pushes],
    );
}

#[test]
fn the_core_and_its_labs_have_the_level_of_the_profile_wherever_it_is_optimised() {
    let manifest = read("Cargo.toml");
    let folders = fs::read_dir(root().join("core/labs")).unwrap();
    let labs =
        folders.map(|it| it.unwrap().file_name().display().to_string().replace("raft", "raft-lab"));
    let labs = Vec::from_iter(labs);
    for profile in ["release", "cli", "page", "dev"] {
        let table = |header: String| manifest.split("\n[").find(|it| it.starts_with(&header));
        let own = table(format!("profile.{profile}]")).expect(profile);
        assert!(own.contains("\nopt-level = ") && !own.contains("opt-level = 0"), "{profile}");
        let others = table(format!("profile.{profile}.package]")).expect(profile);
        // The tests read few logs.
        let logs = ["logs"].into_iter().filter(|_| profile != "dev");
        let names = "core kernel raft histories framework scenario course experiments marking";
        for name in names.split(' ').chain(logs).chain(labs.iter().map(String::as_str)) {
            let line = others.lines().find(|it| it.starts_with(&format!("lockstep-{name} =")));
            assert!(!line.is_some_and(|it| it.contains("opt-level")), "{name} in {profile}");
        }
    }
}

/// Cargo shares a dependency between macros and tests if their profiles are equal. What is shared
/// then depends on the selected tests, and each selection compiles the core again.
#[test]
fn macros_have_another_profile_than_the_tests() {
    let manifest = read("Cargo.toml");
    let overflow_checks = |header: &str| {
        let table = manifest.split("\n[").find(|it| it.starts_with(header)).expect(header);
        table.lines().find_map(|it| it.strip_prefix("overflow-checks = ")).expect(header)
    };
    assert_ne!(overflow_checks("profile.dev]"), overflow_checks("profile.dev.build-override]"));
}

#[test]
fn fresh_seeds_are_explored_on_a_schedule() {
    let order = [
        "schedule:",
        "[test, random, go, browser, manual-site, compiled]",
        "cargo xtask test --all",
    ];
    assert_in_order("explore.yml", &order);
}

#[test]
fn a_release_is_published_only_once_it_has_its_files() {
    let order = ["tags:", "needs: [command-line, page]", "--draft ", "upload", "--draft=false"];
    assert_in_order("release.yml", &order);
}

#[test]
fn only_a_released_command_line_needs_npm_to_build() {
    assert_in_order(
        "release.yml",
        &["npm ci", "--features embedded-engine,compiled-engine", "challenge echo", "licenses.mjs"],
    );
    let installed = tree("--edges=normal --package=lockstep-core --features=cli");
    assert!(installed.contains("lockstep_sandbox [go-meter,meter,native]"), "{installed}");
}

/// wasmtime compiles a C file, and GitHub's runners have no compiler for musl.
#[test]
fn a_release_for_musl_installs_its_c_compiler() {
    assert_in_order("release.yml", &["musl-tools", "cargo build --release"]);
}

#[test]
fn binstall_takes_nothing_but_our_archives() {
    let only_ours = r#"disabled-strategies = ["quick-install", "compile"]"#;
    assert!(read("core/Cargo.toml").contains(only_ours));
    assert_in_order("release.yml", &["x86_64-unknown-linux-musl", "aarch64-unknown-linux-musl"]);
}

mod docs {
    use super::*;

    #[test]
    fn continuous_integration_runs_the_readmes_command_and_ignores_earlier_passes() {
        assert!(read("README.md").contains("\ncargo xtask test --short  "));
        let script = read(".ci/run");
        let (before, after) =
            script.split_once("\ncargo xtask test --short\n").expect("the README's command");
        assert!(before.contains("LOCKSTEP_RECORDS=$(mktemp -d)"));
        assert!(after.ends_with("\ncargo xtask test --full\n"));
    }

    /// Selecting a package changes the features of its dependencies, and so compiles the core
    /// again. The crates below the core do not need it, and can be selected.
    #[test]
    fn no_documented_test_command_selects_the_core_or_a_package_above_it() {
        let mut grep = Command::new("grep");
        grep.current_dir(root())
            .args(["-rnE", "cargo test (-p|--package) lockstep-(core|web|tests)"]);
        let places = ["README.md", "ARCHITECTURE.md", "docs", "core", "web/src", "tests/tests"];
        let output = grep.args(places).output().expect("grep runs");
        assert_eq!(output.status.code(), Some(1), "{}", String::from_utf8_lossy(&output.stdout));
    }
}
