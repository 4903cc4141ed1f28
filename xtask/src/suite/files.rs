//! The sets of the repository's files that steps ignore.
//!
//! A pattern is a prefix of paths, or a prefix and a suffix with `*` between them. Under `--all`,
//! [`opened`](super::opened) compares each step's sets with the files that it really opens.

/// A list of sets of files, each a list of patterns.
pub(super) type Files = &'static [&'static [&'static str]];

/// The manual. Only the steps that are named after it read these files, so a correction repeats no
/// other step. Its examples are not among them, because programs and tests include those.
pub(super) const MANUAL: &[&str] = &["README.md", "ARCHITECTURE.md", "docs/*.md", "docs/pictures/"];
const CI: &[&str] = &[".ci/"];
const WORKFLOWS: &[&str] = &[".github/"];
const BROWSER_TESTS: &[&str] = &["tests/browser/"];
/// The tests of the core, which cargo compiles along with their command line.
pub(super) const CORE_TESTS: &[&str] = &["core/tests/"];
const SYSTEM_TESTS: &[&str] = &["tests/tests/"];
const PAGE: &[&str] = &["web/src/", "web/style/"];

/// The files that the compiler never reads.
pub(super) const NOT_COMPILED: Files = &[MANUAL, CI, WORKFLOWS, BROWSER_TESTS];
/// The files whose change does not build the page again.
pub(super) const NOT_IN_PAGE: Files =
    &[MANUAL, CI, WORKFLOWS, BROWSER_TESTS, CORE_TESTS, SYSTEM_TESTS];
/// The files that do not go into the command line.
pub(super) const NOT_IN_COMMAND_LINE: Files =
    &[MANUAL, CI, WORKFLOWS, BROWSER_TESTS, CORE_TESTS, SYSTEM_TESTS, PAGE];
/// The same for the tests of Go programs, which import a helper of the browser tests.
pub(super) const NOT_IN_GO: Files = &[MANUAL, CI, WORKFLOWS, CORE_TESTS, SYSTEM_TESTS, PAGE];
/// The files that neither go into the page nor are read by a browser test. Two of those read a
/// workflow.
pub(super) const NOT_IN_BROWSER: Files = &[MANUAL, CI, SYSTEM_TESTS];

/// Tells whether a path is in one of the sets.
pub(super) fn contains(files: Files, path: &str) -> bool {
    files.iter().copied().flatten().any(|pattern| {
        let (prefix, suffix) = pattern.split_once('*').unwrap_or((pattern, ""));
        path.strip_prefix(prefix).is_some_and(|rest| rest.ends_with(suffix))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_has_its_pages_but_no_example_and_no_chapter() {
        for path in ["README.md", "docs/code.md", "docs/labs/raft.md", "docs/pictures/a.webp"] {
            assert!(contains(&[MANUAL], path), "{path}");
        }
        for path in ["docs/examples/rush.json", "web/learn/chapters/3-log.md"] {
            assert!(!contains(NOT_IN_PAGE, path), "{path}");
        }
    }
}
