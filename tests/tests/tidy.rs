//! Walks the source of the whole repository and asserts the house's rules; what exactly is looked
//! for, and the tests of the looking, are in `lockstep_tests::tidy`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use lockstep_tests::tidy::{
    BROWSER_CRATES, FORBIDDEN_IN_CORE, Finding, REGISTRIES, imports_upwards, is_folder_of_lab,
    left_behind, may_name_labs, missing_opening, names_of_labs, page_imports_upwards,
    protocol_imports, unit_tests, wide_lines, words,
};

/// Where a forbidden word must stand: the file, the word, and why.
const EXCEPTIONS: [(&str, &str, &str); 3] = [
    ("core/labs/cache/src/protocol/workload.rs", "`f64`", "Zipf's table is made with libm, once"),
    ("core/text/src/lib.rs", "`EncodingDetector` names a lab", "it is a type of chardetng"),
    ("core/text/src/lib.rs", "`detector` names a lab", "it is a value of that type"),
];

/// Every Rust file of the repository: its path from the root, with `/`, and its text.
pub(crate) fn sources() -> Vec<(String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("tests are in the root");
    let mut found = Vec::new();
    let mut folders: Vec<PathBuf> =
        ["core", "web", "xtask", "tests"].map(|folder| root.join(folder)).into();
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("a folder of the repository can be read") {
            let path = entry.expect("so can its entries").path();
            let name = path.file_name().map(|name| name.to_string_lossy().into_owned());
            let name = name.unwrap_or_default();
            if path.is_dir() {
                // What tools make is not ours.
                if !["target", "node_modules", "dist"].contains(&&*name) && !name.starts_with('.') {
                    folders.push(path);
                }
            } else if name.ends_with(".rs") {
                let place = path.strip_prefix(root).expect("it is below the root");
                let place = place.to_string_lossy().replace('\\', "/");
                found.push((place, fs::read_to_string(&path).expect("source is text")));
            }
        }
    }
    found.sort();
    assert!(found.len() > 50, "this is not the repository: {} files", found.len());
    found
}

/// Asserts that no file of those that `concerns` picks has a finding.
fn assert_tidy(concerns: impl Fn(&str) -> bool, look: impl Fn(&str, &str) -> Vec<Finding>) {
    let mut findings = Vec::new();
    let mut looked_at = 0;
    for (place, text) in sources().into_iter().filter(|(place, _)| concerns(place)) {
        looked_at += 1;
        for Finding { line, what } in look(&place, &text) {
            if !EXCEPTIONS.iter().any(|(file, word, _)| *file == place && *word == what) {
                findings.push(format!("{place}:{line}: {what}"));
            }
        }
    }
    assert!(looked_at > 0, "nothing was looked at");
    assert!(findings.is_empty(), "\n{}", findings.join("\n"));
}

fn everywhere(_place: &str) -> bool {
    true
}

/// Tells whether a file is source of the core or of its crates. That leaves out the command line
/// and the sandbox, which do I/O.
fn in_core(place: &str) -> bool {
    let does_io = place.starts_with("core/src/bin/") || place.starts_with("core/sandbox/");
    place.starts_with("core/") && place.contains("/src/") && !does_io
}

#[test]
fn lines_are_narrow() {
    assert_tidy(everywhere, |_, text| wide_lines(text));
}

#[test]
fn modules_open_with_what_they_are() {
    assert_tidy(everywhere, |_, text| missing_opening(text));
}

#[test]
fn nothing_is_left_behind() {
    assert_tidy(everywhere, |_, text| left_behind(text));
}

#[test]
fn the_core_has_no_clock_no_io_no_floats_and_no_unordered_collections() {
    assert_tidy(in_core, |_, text| words(text, &FORBIDDEN_IN_CORE));
}

#[test]
fn a_crate_that_is_never_built_as_a_test_has_no_unit_tests() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("tests are in the root");
    let is_untested = |place: &str| {
        let manifest = |(folder, _)| fs::read_to_string(root.join(folder).join("Cargo.toml")).ok();
        place.split_once("/src/").and_then(manifest).is_some_and(|it| {
            it.contains(
                "[lib]
test = false",
            )
        })
    };
    assert_tidy(
        |place| place.starts_with("core/") && is_untested(place),
        |_, text| unit_tests(text),
    );
}

#[test]
fn imports_of_the_framework_go_one_way() {
    let modules = "core/framework/src/";
    assert_tidy(
        |place| place.starts_with(modules) && !place.ends_with("/lib.rs"),
        |place, text| imports_upwards(&place[modules.len()..], text),
    );
}

#[test]
fn protocols_import_only_the_kernel_and_other_protocols() {
    let labs = "core/labs/";
    assert_tidy(
        |place| place.starts_with(labs),
        |place, text| protocol_imports(&place[labs.len()..], text),
    );
}

#[test]
fn no_crate_of_the_core_is_too_large() {
    let mut lines = BTreeMap::<String, usize>::new();
    for (place, text) in sources().into_iter().filter(|(place, _)| place.starts_with("core/")) {
        if let Some((folder, _)) = place.split_once("/src/") {
            *lines.entry(folder.to_owned()).or_default() += text.lines().count();
        }
    }
    assert!(lines.len() > 20 && lines.values().all(|lines| *lines <= 35_000), "{lines:?}");
}

/// The page's folders; the crate's root, its programs and tests may use all of them.
fn in_page(place: &str) -> bool {
    let inner = place.strip_prefix("web/src/");
    let is_root = |inner| ["lib.rs", "linted.rs", "main.rs"].contains(&inner);
    inner.is_some_and(|inner| !is_root(inner) && !inner.starts_with("bin/"))
        && !place.ends_with("tests.rs")
}

#[test]
fn the_page_imports_downwards() {
    assert_tidy(in_page, |place, text| {
        page_imports_upwards(place.strip_prefix("web/src/").unwrap_or(place), text)
    });
}

#[test]
fn no_picture_depends_on_the_english_of_a_caption() {
    let draws = |place: &str| {
        let is_view = place.starts_with("web/src/labs/") || place.starts_with("web/src/player/");
        is_view && !place.ends_with("tests.rs")
    };
    assert_tidy(draws, |_, text| {
        words(text.split("#[cfg(test)]\nmod tests {").next().unwrap_or(text), &["english"])
    });
}

#[test]
fn nothing_but_the_registers_names_a_lab() {
    let shared = |place: &str| {
        let is_source =
            in_core(place) || place.starts_with("core/src/") || place.starts_with("web/src/");
        is_source && !may_name_labs(place)
    };
    assert_tidy(shared, |_, text| names_of_labs(text));
}

#[test]
fn every_lab_is_looked_for() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("tests are in the root");
    for entry in fs::read_dir(root.join("web/src/labs")).expect("the labs' pages are there") {
        let entry = entry.expect("it can be read");
        let name = entry.file_name().to_string_lossy().into_owned();
        assert!(
            is_folder_of_lab(&name)
                || ["declared", "raft", "register", "switch"].contains(&&*name)
                || entry.path().is_file(),
            "no lab is called {name}"
        );
    }
}

#[test]
fn only_the_page_knows_a_browser() {
    // The detector's own word list and tests name these crates.
    let others = |place: &str| !place.starts_with("web/") && place != "tests/src/tidy.rs";
    assert_tidy(others, |_, text| words(text, &BROWSER_CRATES));
}

#[test]
fn every_exception_is_still_needed() {
    for (file, word, _) in EXCEPTIONS {
        let (_, text) = sources().into_iter().find(|(place, _)| place == file).expect("it exists");
        let mut found = words(&text, &FORBIDDEN_IN_CORE);
        found.extend(names_of_labs(&text));
        assert!(found.iter().any(|finding| finding.what == word), "{file} no longer has {word}");
    }
}

#[test]
fn every_file_of_tests_is_run() {
    let named =
        |place: &str| Some(place.strip_prefix("tests/tests/")?.strip_suffix(".rs")?.to_owned());
    let files = sources().into_iter().filter_map(|(place, _)| named(&place));
    let listed = include_str!("main.rs").lines();
    let listed = listed.filter_map(|line| line.strip_prefix("mod ")?.strip_suffix(';'));
    assert_eq!(files.filter(|file| file != "main").collect::<Vec<_>>(), listed.collect::<Vec<_>>());
}

mod docs {
    use lockstep_tests::manual;

    use super::*;

    #[test]
    fn every_registry_is_explained() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("tests are in the root");
        let guide = manual::page("docs/adding-a-lab.md");
        for registry in REGISTRIES {
            assert!(root.join(registry).exists(), "{registry} is gone");
            assert!(guide.contains(registry), "docs/adding-a-lab.md does not name {registry}");
        }
    }
}
