//! What the tidy test looks for in source text: the house's rules that neither the compiler nor
//! clippy knows.
//!
//! Detectors read text, not syntax trees: they rely on the formatting that `cargo fmt` gives, which
//! is checked beside them, and so stay small enough to be believed. Each takes the text of a file
//! and returns what is wrong with it, with line numbers; each has a test in which it finds
//! something.

use lockstep_core::lab::Lab;

/// The most characters of a line.
pub const MAX_COLUMNS: usize = 100;

/// The modules of the framework, from the bottom to the top. Each may import those before it.
pub const ORDER: [&str; 7] =
    ["raft", "registry", "check", "format", "lab", "analysis", "test_support"];

/// The one module that may import upwards.
const UPWARD: &str = "registry";

/// What a protocol may take from the framework: Raft's node, and the macro for its settings.
const OF_FRAMEWORK: [&str; 2] = ["raft::", "lab::declared::{Number, declare}"];

/// The enums that a declared lab's protocol may take from its lab's table.
const DECLARED_ENUMS: [&str; 3] = ["Bug", "Setting", "Timer"];

/// The page's features, from the top to the bottom. Each may import those after it.
pub const PAGE_ORDER: [&str; 62] = [
    "browser",
    "app",
    "screens/backup",
    "screens/recording",
    "screens/comparison",
    "screens/marking",
    "screens/exercise_editor",
    "screens/ask",
    "screens/teach",
    "screens/question",
    "screens/practice",
    "screens/problem",
    "screens/story_editor",
    "screens/catalogue",
    "screens/list",
    "screens/code_editor",
    "screens/exercise",
    "screens/student",
    "screens/demo",
    "screens/paper",
    "screens/story",
    "screens/chapters",
    "screens/side_by_side",
    "screens/screen",
    "labs",
    "tools/tuning",
    "tools/inspect",
    "tools/branches",
    "tools/futures",
    "tools/cards",
    "tools/code",
    "tools/log_lines",
    "tools/search",
    "tools/metrics",
    "tools/saved",
    "tools/film",
    "tools/settings",
    "tools/new_run",
    "tools/quiz",
    "tools/example",
    "tools/log_editor",
    "tools/by_hand",
    "tools/moves",
    "player/bar",
    "player/steps",
    "player/diagram",
    "player/beats",
    "player/map",
    "player/closeups",
    "player/stage",
    "player/interventions",
    "player/timeline",
    "player/playback",
    "store",
    "shared/worker",
    "shared/picture",
    "shared/ui",
    "shared/run",
    "shared/geometry",
    "shared/words",
    "shared/hop",
    "shared/table",
];

/// What each lab but Raft's, on which labs may stand, is called: in its folders and in whatever is
/// of it alone. Shared code may ask whether a lab runs Raft, because the shared configuration and
/// view have fields for a Raft cluster.
pub const LABS: [&[&str]; 6] = [
    &["lock", "locks", "locker", "lockers"],
    &["cache", "caches"],
    &["generals"],
    &["broker", "brokers"],
    &["detector", "detectors"],
    &["system", "shop"],
];

/// Tells whether a folder is that of a lab other than Raft. Only [`LABS`] are looked for in code:
/// shared code has no variants of the declared labs to name, and "queue" is also a common word.
#[must_use]
pub fn is_folder_of_lab(name: &str) -> bool {
    let others = Lab::ALL.into_iter().filter(|lab| *lab != Lab::Raft).map(Lab::name);
    others.chain(["example"]).chain(LABS.concat()).any(|it| it == name)
}

/// The registries: the only files and folders outside the labs' own that name labs.
/// `docs/adding-a-lab.md` says what to write into each.
pub const REGISTRIES: [&str; 14] = [
    "core/course/src/problems/kinds/mod.rs",
    "core/experiments/src/bench",
    "core/experiments/src/contenders.rs",
    "core/framework/src/registry",
    "core/scenario/src/gallery/mod.rs",
    "core/scenario/src/link",
    "core/scenario/src/releases.rs",
    "core/scenario/src/show/old.rs",
    "core/src/bin/lockstep/bench.rs",
    "web/src/screens/catalogue/register",
    "web/src/labs/mod.rs",
    "web/src/labs/register",
    "web/src/main.rs",
    "web/src/player/closeups/register",
];

/// What the core does without: it has no clock, does no I/O, and nothing in it may differ between
/// two machines.
pub const FORBIDDEN_IN_CORE: [&str; 12] = [
    "std::time",
    "std::fs",
    "std::net",
    "std::env",
    "std::thread",
    "std::process",
    "HashMap",
    "HashSet",
    "RandomState",
    "f32",
    "f64",
    "rand",
];

/// What only the crate of the page uses.
pub const BROWSER_CRATES: [&str; 4] = ["web_sys", "js_sys", "yew", "gloo"];

/// What nobody leaves behind. (Written in two parts, so that this file does not find itself.)
pub const LEFT_BEHIND: [&str; 5] = [
    concat!("to", "do!"),
    concat!("unimple", "mented!"),
    concat!("db", "g!"),
    concat!("#[ig", "nore"),
    concat!("FIX", "ME"),
];

/// Something that is not as it should be.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The line, from 1.
    pub line: usize,
    /// What is wrong.
    pub what: String,
}

impl Finding {
    fn new(line: usize, what: impl Into<String>) -> Self {
        Self { line, what: what.into() }
    }
}

/// Lines with their numbers.
fn numbered(text: &str) -> impl Iterator<Item = (usize, &str)> {
    (1..).zip(text.lines())
}

/// Lines of too many characters.
#[must_use]
pub fn wide_lines(text: &str) -> Vec<Finding> {
    let widths = numbered(text).map(|(line, content)| (line, content.chars().count()));
    let wide = widths.filter(|(_, width)| *width > MAX_COLUMNS);
    wide.map(|(line, width)| Finding::new(line, format!("a line of {width} columns"))).collect()
}

/// A module that does not open with what it is and why.
#[must_use]
pub fn missing_opening(text: &str) -> Vec<Finding> {
    let says = text.lines().next().is_some_and(|first| {
        first.strip_prefix("//! ").is_some_and(|words| !words.trim().is_empty())
    });
    if says { Vec::new() } else { vec![Finding::new(1, "the module does not say what it is")] }
}

/// The code of a line: without its comment.
fn code(line: &str) -> &str {
    let mut in_text = false;
    let mut previous = ' ';
    for (place, letter) in line.char_indices() {
        match letter {
            '"' if previous != '\\' && previous != '\'' => in_text = !in_text,
            '/' if !in_text && line[place..].starts_with("//") => return &line[..place],
            _ => {}
        }
        previous = letter;
    }
    line
}

/// Whether `word` stands in `line`, and is not only a part of a longer name.
fn has_word(line: &str, word: &str) -> bool {
    let is_part = |letter: char| letter.is_alphanumeric() || letter == '_';
    line.match_indices(word).any(|(place, _)| {
        let before = line[..place].chars().next_back();
        let after = line[place + word.len()..].chars().next();
        !before.is_some_and(is_part) && !after.is_some_and(is_part)
    })
}

/// Words that must not stand in the code.
#[must_use]
pub fn words(text: &str, forbidden: &[&str]) -> Vec<Finding> {
    numbered(text)
        .flat_map(|(line, content)| {
            let found = forbidden.iter().filter(move |word| has_word(code(content), word));
            found.map(move |word| Finding::new(line, format!("`{word}`")))
        })
        .collect()
}

/// What is left behind, in code or comments.
#[must_use]
pub fn left_behind(text: &str) -> Vec<Finding> {
    numbered(text)
        // The suite includes such a test wherever its data is present.
        .filter(|(_, content)| !content.contains("ignore = \"needs outside data"))
        .flat_map(|(line, content)| {
            let found = LEFT_BEHIND.iter().filter(move |word| content.contains(*word));
            found.map(move |word| Finding::new(line, format!("`{word}` left behind")))
        })
        .collect()
}

/// Finds unit tests, and code that is compiled only for them. In a crate with `test = false`,
/// neither would ever run.
#[must_use]
pub fn unit_tests(text: &str) -> Vec<Finding> {
    const ADVICE: &str = "this crate is never built as a test: put tests in its folder `tests`, \
        or in core/tests";
    let mut found = Vec::new();
    for (line, content) in numbered(text) {
        // Each line starts outside a text, so that a misread raw string cannot hide later lines.
        let content = outside_texts(content, &mut false);
        let is_condition = ["cfg(", "cfg!(", "cfg_attr("].iter().any(|it| content.contains(it));
        if content.contains("#[test]") || is_condition && has_word(&content, "test") {
            found.push(Finding::new(line, ADVICE));
        }
    }
    found
}

/// Finds imports of the framework that go against [`ORDER`]. `place` is the file's path below
/// `core/framework/src`, like `lab/query.rs`.
#[must_use]
pub fn imports_upwards(place: &str, text: &str) -> Vec<Finding> {
    let module = module_of(place);
    if module == UPWARD {
        return Vec::new();
    }
    let Some(at) = ORDER.iter().position(|name| *name == module) else {
        return vec![Finding::new(1, format!("`{module}` has no place in the order of imports"))];
    };
    imports_of_others(place, text, |name| ORDER[..at].contains(&name) || name == "declare")
}

/// Finds what a lab's protocol imports of the framework, or of a lab beside its protocol. `place`
/// is the file's path below `core/labs`; files outside a protocol have no findings.
#[must_use]
pub fn protocol_imports(place: &str, text: &str) -> Vec<Finding> {
    let parts = place.trim_end_matches(".rs").trim_end_matches("/mod").split('/');
    let [_, "src", "protocol", ref inner @ ..] = parts.collect::<Vec<_>>()[..] else {
        return Vec::new();
    };
    let is_allowed = |name: &str, path: &str| match name {
        "kernel" | "raft" => true,
        "framework" => OF_FRAMEWORK.iter().any(|it| path.starts_with(it)),
        _ => path.starts_with("protocol"),
    };
    let mut found = Vec::new();
    let mut depth = 1 + inner.len();
    for (line, content) in numbered(text).filter(|(_, content)| !content.contains("pub(in ")) {
        let content = code(content);
        depth += usize::from(content.trim_start().starts_with("mod ") && content.ends_with('{'));
        let of_others = content.split("lockstep_").skip(1).filter_map(|it| it.split_once("::"));
        for (name, path) in content.split("crate::").skip(1).map(|it| ("", it)).chain(of_others) {
            if !is_allowed(name, path) {
                found.push(Finding::new(line, format!("a protocol imports `{path}`")));
            }
        }
        if let Some((_, path)) = content.split_once(&"super::".repeat(depth)) {
            let mut names = path.split(|letter: char| !letter.is_alphanumeric());
            if !names.all(|name| name.is_empty() || DECLARED_ENUMS.contains(&name)) {
                found.push(Finding::new(line, format!("a protocol imports its lab's `{path}`")));
            }
        }
    }
    found
}

/// Finds imports of the page that go against [`PAGE_ORDER`]. `place` is the file's path below
/// `web/src`. Its tests may use the whole page.
#[must_use]
pub fn page_imports_upwards(place: &str, text: &str) -> Vec<Finding> {
    let rank = |path: &str| {
        let rest = |feature: &&str| path.strip_prefix(*feature);
        let is_boundary = |letter: char| !letter.is_alphanumeric() && letter != '_';
        PAGE_ORDER.iter().position(|feature| {
            rest(feature).is_some_and(|rest| rest.chars().next().is_none_or(is_boundary))
        })
    };
    // The `mod.rs` of a folder of features only lists them.
    let lists_features = place.strip_suffix("mod.rs").is_some_and(|folder| {
        PAGE_ORDER.iter().any(|feature| feature.starts_with(folder))
            && numbered(text).all(|(_, line)| code(line).is_empty() || line.contains(" mod "))
    });
    let Some(at) = rank(place) else {
        let problem = Finding::new(1, format!("`{place}` has no place in the order of imports"));
        return if lists_features { Vec::new() } else { vec![problem] };
    };
    let text = text.find("\n#[cfg(test)]\nmod tests {").map_or(text, |end| &text[..end]);
    let inner = &place[PAGE_ORDER[at].rfind('/').map_or(0, |slash| slash + 1)..];
    forbidden_imports(inner, text, |path| {
        rank(&path.replace("::", "/")).is_some_and(|other| other >= at)
    })
}

/// The folder or file of a crate's root that a file belongs to.
fn module_of(place: &str) -> &str {
    place.split('/').next().unwrap_or(place).trim_end_matches(".rs")
}

/// Finds imports of other modules of the crate's root than those that are allowed.
fn imports_of_others(place: &str, text: &str, is_allowed: impl Fn(&str) -> bool) -> Vec<Finding> {
    forbidden_imports(place, text, |path| {
        let name = path.split("::").next().unwrap_or(path);
        name == module_of(place) || is_allowed(name)
    })
}

/// Finds the paths after `crate::` that are not allowed, and each `super` that leaves the first
/// folder of `place`.
fn forbidden_imports(place: &str, text: &str, is_allowed: impl Fn(&str) -> bool) -> Vec<Finding> {
    let module = module_of(place);
    let mut found = Vec::new();
    // How many modules enclose the line, the crate's root not counted.
    let mut depth = place.split('/').filter(|part| *part != "mod.rs").count();
    for (line, content) in numbered(text) {
        let content = code(content);
        if content.trim_start().starts_with("mod ") && content.ends_with('{') {
            depth += 1;
        }
        // In an exported macro, `$crate::` names other macros, which all lie in the crate's root.
        let paths =
            content.match_indices("crate::").filter(|(at, _)| !content[..*at].ends_with('$'));
        for (at, _) in paths {
            let rest = &content[at + "crate::".len()..];
            let is_path = |letter: char| letter.is_alphanumeric() || "_:".contains(letter);
            let path = &rest[..rest.find(|letter| !is_path(letter)).unwrap_or(rest.len())];
            if !is_allowed(path) {
                found.push(Finding::new(line, format!("`{module}` imports `{path}`")));
            }
        }
        if content.contains(&"super::".repeat(depth)) {
            found.push(Finding::new(line, "`super` reaches the root: say `crate`"));
        }
    }
    found
}

/// Tells whether a file may name labs: true for a lab's own files, registries, tests and their
/// support.
#[must_use]
pub fn may_name_labs(place: &str) -> bool {
    let is_register = |register: &&str| {
        let rest = place.strip_prefix(*register);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '.']))
    };
    let stem = place.rsplit('/').next().unwrap_or(place).trim_end_matches(".rs");
    place.split('/').any(is_folder_of_lab)
        || REGISTRIES.iter().any(is_register)
        || stem.ends_with("tests")
}

/// Names in code, before its tests, of which a lab's name is a part: `LockTable` or `cache_view`.
/// The standard library has locks too: those are none.
#[must_use]
pub fn names_of_labs(text: &str) -> Vec<Finding> {
    let shared = text.find("\n#[cfg(test)]\nmod ").map_or(text, |end| &text[..end]);
    let mut found = Vec::new();
    let mut in_text = false;
    for (line, content) in numbered(shared) {
        let content = outside_texts(content, &mut in_text);
        let content = [".lock()", "try_lock", "OnceLock", "LazyLock"]
            .iter()
            .fold(content, |content, standard| content.replace(standard, ""));
        let is_part = |letter: char| letter.is_alphanumeric() || letter == '_';
        for name in content.split(|letter| !is_part(letter)) {
            if parts_of(name).any(|part| LABS.into_iter().flatten().any(|lab| part == *lab)) {
                found.push(Finding::new(line, format!("`{name}` names a lab")));
            }
        }
    }
    found
}

/// The code of a line, without comments and texts. `in_text`: whether a text goes on from the line
/// before, and on the next.
fn outside_texts(line: &str, in_text: &mut bool) -> String {
    let mut outside = String::new();
    let mut previous = ' ';
    for (place, letter) in line.char_indices() {
        match letter {
            '"' if previous != '\\' && previous != '\'' => *in_text = !*in_text,
            '/' if !*in_text && line[place..].starts_with("//") => break,
            _ if !*in_text => outside.push(letter),
            _ => {}
        }
        previous = letter;
    }
    outside
}

/// The words that a name is made of, in small letters: `lock`, `table` of `LockTable`.
fn parts_of(name: &str) -> impl Iterator<Item = String> {
    let mut parts = vec![String::new()];
    let mut was_small = false;
    for letter in name.chars() {
        if letter == '_' || letter.is_uppercase() && was_small {
            parts.push(String::new());
        }
        if letter != '_' {
            parts.last_mut().expect("there is one").extend(letter.to_lowercase());
        }
        was_small = letter.is_lowercase();
    }
    parts.into_iter()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(found: &[Finding]) -> Vec<usize> {
        found.iter().map(|finding| finding.line).collect()
    }

    #[test]
    fn columns_are_characters_not_bytes() {
        assert_eq!(wide_lines(&"§".repeat(MAX_COLUMNS)), []);
        assert_eq!(lines(&wide_lines(&format!("\n{}", "§".repeat(MAX_COLUMNS + 1)))), [2]);
    }

    #[test]
    fn a_module_opens_with_words() {
        assert_eq!(missing_opening("//! What this is.\n"), []);
        for text in ["", "use std::fmt;\n", "//!\n", "// What this is.\n", "\n//! Late.\n"] {
            assert_eq!(lines(&missing_opening(text)), [1], "{text:?}");
        }
    }

    #[test]
    fn comments_are_no_code_and_texts_are_no_comments() {
        assert_eq!(code("let x = 1; // one"), "let x = 1; ");
        assert_eq!(code("/// all of it"), "");
        assert_eq!(code(r#"let x = "https://\"//"; y"#), r#"let x = "https://\"//"; y"#);
        assert_eq!(code("let quote = '\"'; // one"), "let quote = '\"'; ");
    }

    #[test]
    fn forbidden_words_are_whole_words_of_code() {
        let text = "let x: f64 = 1;\nfn visit_f64() {}\n// f64\nuse std::time::Instant;\n";
        assert_eq!(lines(&words(text, &FORBIDDEN_IN_CORE)), [1, 4]);
        let text = "use web_sys::Window;\nlet web_system = 1;\nuse yew::prelude::*;\n";
        assert_eq!(lines(&words(text, &BROWSER_CRATES)), [1, 3]);
    }

    #[test]
    fn what_is_left_behind_is_found_anywhere() {
        for word in LEFT_BEHIND {
            assert_eq!(lines(&left_behind(&format!("\n    {word}(x)\n"))), [2], "{word}");
        }
        assert_eq!(left_behind("fn main() {}\n"), []);
    }

    #[test]
    fn unit_tests_and_their_conditions_are_found() {
        let text = "#[cfg(test)]\nmod tests {\n    #[test]\n    fn it_works() {}\n}\n";
        assert_eq!(lines(&unit_tests(text)), [1, 3]);
        assert!(unit_tests(text)[0].what.contains("core/tests"));
        let text = "#[cfg(all(unix, test))]\n#[cfg_attr(test, derive(Debug))]\ncfg!(test)\n";
        assert_eq!(lines(&unit_tests(text)), [1, 2, 3]);
        let text = "#[cfg(feature = \"test-support\")]\n// #[test]\nlet test = 1;\n";
        assert_eq!(unit_tests(text), []);
    }

    #[test]
    fn imports_go_down_only() {
        let check = |place, text| lines(&imports_upwards(place, text));
        assert_eq!(check("raft/log.rs", "use crate::raft::bug::Bug;\n"), [0; 0]);
        assert_eq!(check("raft/log.rs", "//! [`x`](crate::check::raft)\n"), [0; 0]);
        assert_eq!(check("raft/log.rs", "use a;\nuse crate::check::raft::RaftCheck;\n"), [2]);
        assert_eq!(check("raft/log.rs", "let names = crate::lab::Names::default();\n"), [1]);
        assert_eq!(check("check/raft.rs", "use crate::lab::Names;\n"), [1]);
        assert_eq!(check("lab/mod.rs", "use crate::scenario::Scenario;\n"), [1]);
        assert_eq!(check("raft/log.rs", "use crate::{check, sim};\n"), [1]);
        assert_eq!(check("lab/session.rs", "use crate::labs::raft::PART;\n"), [1]);
        assert_eq!(check("lab/query.rs", "use crate::analysis::condition::Fact;\n"), [1]);
        assert_eq!(check("registry/mod.rs", "use crate::lab::Names;\n"), [0; 0]);
        assert_eq!(check("nowhere/mod.rs", ""), [1]);
    }

    #[test]
    fn a_protocol_imports_the_kernel_and_other_protocols() {
        let check = |place, text| lines(&protocol_imports(place, text));
        let text = "use lockstep_kernel::time::Moment;
use lockstep_framework::lab::Session;
";
        assert_eq!(check("paxos/src/protocol/leader.rs", text), [2]);
        assert_eq!(check("commit/src/checks/mod.rs", text), [0; 0]);
        let text = "use lockstep_paxos::protocol::synod;
use lockstep_paxos::checks::Checks;
";
        assert_eq!(check("commit/src/protocol/client.rs", text), [2]);
        let text = "use crate::protocol::synod;
use crate::checks::Checks;
";
        assert_eq!(check("paxos/src/protocol/mod.rs", text), [2]);
        let text = "use super::{Bug, Timer};
use super::checks::Checks;
";
        assert_eq!(check("example/src/protocol.rs", text), [2]);
        assert_eq!(check("example/src/protocol/server.rs", text), [0; 0]);
    }

    #[test]
    fn folders_of_the_page_import_what_stands_below_them() {
        let check = |place, text| lines(&page_imports_upwards(place, text));
        let quiz = "tools/quiz/view.rs";
        let below = "use crate::shared::run::Run;\nuse crate::tools::quiz::Quiz;\n";
        assert_eq!(check(quiz, below), [0; 0]);
        assert_eq!(check(quiz, "use crate::app::model::Model;\n"), [1]);
        assert_eq!(check(quiz, "use crate::tools::{metrics, moves};\n"), [1]);
        assert_eq!(check(quiz, "use super::super::metrics;\n"), [1]);
        assert_eq!(check("shared/run/mod.rs", "let page = crate::shared::ui::Page;\n"), [1]);
        assert_eq!(check("screens/exercise/mod.rs", "use crate::screens::exercise_editor;\n"), [1]);
        let tests = "use a;\n#[cfg(test)]\nmod tests {\n    use crate::app::update;\n}\n";
        assert_eq!(check("tools/quiz/mod.rs", tests), [0; 0], "they may use the whole page");
        assert_eq!(check("tools/mod.rs", "//! Tools.\n\npub mod quiz;\n"), [0; 0]);
        assert_eq!(check("tools/mod.rs", "use crate::app;\n"), [1]);
        assert_eq!(check("nowhere/mod.rs", ""), [1]);
    }

    #[test]
    fn super_does_not_leave_the_module() {
        let check = |place, text| lines(&imports_upwards(place, text));
        assert_eq!(check("raft/log.rs", "use super::bug::Bug;\n"), [0; 0]);
        assert_eq!(check("raft/log.rs", "use super::super::check::Verdict;\n"), [1]);
        assert_eq!(check("raft/mod.rs", "use super::check::Verdict;\n"), [1]);
        assert_eq!(check("lab/view/kind.rs", "use super::super::Names;\n"), [0; 0]);
        assert_eq!(check("raft/log.rs", "mod tests {\n    use super::super::bug::Bug;\n"), [0; 0]);
    }
    #[test]
    fn labs_are_named_in_their_rooms_and_in_registers() {
        for place in
            ["core/labs/locks/src/view.rs", "web/src/labs/cache/view.rs", "web/src/main.rs"]
        {
            assert!(may_name_labs(place), "{place}");
        }
        assert!(may_name_labs("core/scenario/src/link/fields.rs"));
        assert!(
            !may_name_labs("core/framework/src/lab/session.rs")
                && !may_name_labs("web/src/mainly.rs")
        );
        let text = "let table: LockTable = 1; // locks\nlet clock = \"lock\";\nview.locks();\n";
        assert_eq!(lines(&names_of_labs(text)), [1, 3]);
        assert_eq!(lines(&names_of_labs("x(\"a\n  lock\", lock_it)\nlet cache;\n")), [2, 3]);
        assert_eq!(lines(&names_of_labs("MAX_CACHES\nstdout().lock()\nblocks")), [1]);
        let text = "let one = 1;\n#[cfg(test)]\nmod tests {\n    let cache = 1;\n}\n";
        assert_eq!(names_of_labs(text), []);
    }
}
