//! Reads the comments from which the manual's tables are made. docs/contributing.md has their
//! rules.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use regex::Regex;

/// The folders whose files of Rust and JavaScript can have such comments.
const FOLDERS: [&str; 6] =
    ["core", "web/src", "xtask/src", "tests/browser", "tests/tests", "tests/versus/src"];

static ROW: LazyLock<Regex> = LazyLock::new(|| pattern(r"(?m)^Row (`.+?`) of `([\w/-]+)`:"));
static TABLE: LazyLock<Regex> = LazyLock::new(|| pattern(r"(?m)^Table: `([\w/-]+)`\.$"));
/// The first line of an enum, or of a list in `declare!`.
static LIST: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"^(?:.*\benum (\w+)|([A-Z]\w*): [\w<>]+) \{$"));
static CONSTANT: LazyLock<Regex> = LazyLock::new(|| pattern(r"\bconst (\w+): .*? = (.*);"));

fn pattern(text: &str) -> Regex {
    Regex::new(text).expect("it is valid")
}

/// A source file, as its lines of code with the comments above them.
#[derive(Debug)]
pub struct File {
    /// Its path in the repository.
    pub path: PathBuf,
    lines: Vec<Line>,
}

#[derive(Debug)]
struct Line {
    /// The lines of the comment, without their signs.
    comment: String,
    indent: usize,
    /// Empty below a comment that stands alone.
    code: String,
}

/// A name and its description.
pub type Row = [String; 2];

/// Reads all source files, in the order of their paths.
///
/// # Panics
/// If one cannot be read.
#[must_use]
pub fn files() -> Vec<File> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let (mut open, mut files) = (Vec::from(FOLDERS.map(PathBuf::from)), Vec::new());
    while let Some(path) = open.pop() {
        if let Ok(entries) = root.join(&path).read_dir() {
            open.extend(entries.map(|entry| path.join(entry.expect("it is listed").file_name())));
        } else if path.extension().is_some_and(|it| it == "rs" || it == "mjs") {
            let text = fs::read_to_string(root.join(&path)).expect("it is text");
            files.push(File::new(path, &text));
        }
    }
    files.sort_by(|one, other| one.path.cmp(&other.path));
    files
}

impl File {
    /// Pairs each comment with the next line that is no attribute.
    #[must_use]
    pub fn new(path: PathBuf, text: &str) -> Self {
        let (mut lines, mut comment, mut is_attribute) = (Vec::new(), String::new(), false);
        for line in text.lines().chain([""]) {
            let code = line.trim_start();
            if let Some(words) = code.strip_prefix("//") {
                comment += &format!("{}\n", words.trim_start_matches(['/', '!']).trim());
            } else if is_attribute || code.starts_with("#[") {
                is_attribute = !code.ends_with(']');
            } else {
                let (comment, indent) = (std::mem::take(&mut comment), line.len() - code.len());
                lines.push(Line { comment, indent, code: code.to_owned() });
            }
        }
        Self { path, lines }
    }

    /// Returns the file without its comments and attributes.
    #[must_use]
    pub fn code(&self) -> String {
        self.lines.iter().map(|line| &*line.code).collect()
    }

    /// Lists the rows that markers ask for, each after the name of its table.
    ///
    /// # Panics
    /// If a marker stands above neither a list nor a constant that can be evaluated.
    #[must_use]
    pub fn marked_rows(&self) -> Vec<(String, Row)> {
        let mut rows = Vec::new();
        for (index, Line { comment, code, .. }) in self.lines.iter().enumerate() {
            for (marker, text) in ROW.captures_iter(comment).zip(ROW.split(comment).skip(1)) {
                let paragraph = text.split("\n\n").next().unwrap_or(text);
                rows.push((marker[2].to_owned(), [marker[1].to_owned(), prose(paragraph)]));
            }
            let Some(marker) = TABLE.captures(comment) else { continue };
            let own = match CONSTANT.captures(code) {
                Some(constant) => vec![[prose(comment), value(&constant[1], &constant[2])]],
                None => self.variants(index).collect(),
            };
            assert!(!own.is_empty(), "{}: {code} has no rows", self.path.display());
            rows.extend(own.into_iter().map(|row| (marker[1].to_owned(), row)));
        }
        rows
    }

    /// Lists the variants of the lists whose names end in `ending`.
    pub fn list(&self, ending: &str) -> impl Iterator<Item = Row> {
        let is_named = move |index: &usize| {
            let name = LIST.captures(&self.lines[*index].code).map(|it| it.get(1).or(it.get(2)));
            name.flatten().is_some_and(|name| name.as_str().ends_with(ending))
        };
        (0..self.lines.len()).filter(is_named).flat_map(|index| self.variants(index))
    }

    /// Returns the comment above the topic of a query.
    #[must_use]
    pub fn query(&self, word: &str) -> Option<String> {
        let declares = |pair: &&[Line]| {
            let code = format!("{}{}", pair[0].code, pair[1].code);
            let start = |how| code.find(&format!("Topic::{how}(\"{word}\""));
            start("new").or(start("open")).is_some_and(|start| start < pair[0].code.len())
        };
        Some(prose(&self.lines.windows(2).find(declares)?[0].comment))
    }

    /// Lists the variants of the list that begins at a line.
    fn variants(&self, index: usize) -> impl Iterator<Item = Row> {
        let indent = self.lines[index].indent;
        let is_inside = move |line: &&Line| line.indent > indent || line.code.is_empty();
        let is_variant = move |line: &&Line| {
            line.indent == indent + 4 && line.code.starts_with(|it: char| it.is_uppercase())
        };
        let variants = self.lines[index + 1..].iter().take_while(is_inside).filter(is_variant);
        variants.map(|line| [format!("`{}`", name(&line.code)), prose(&line.comment)])
    }
}

/// Returns a variant's first string, or else its identifier in snake case.
fn name(code: &str) -> String {
    let identifier = code.chars().take_while(char::is_ascii_alphanumeric);
    let words = identifier.flat_map(|it| it.is_uppercase().then_some('_').into_iter().chain([it]));
    let snake_case = String::from_iter(words.skip(1)).to_lowercase();
    code.split('"').nth(1).map_or(snake_case, str::to_owned)
}

/// Joins the lines of a comment, without its marker.
fn prose(comment: &str) -> String {
    Vec::from_iter(TABLE.replace(comment, "").split_whitespace()).join(" ")
}

/// Evaluates a constant, and writes it in the unit that its name ends in.
fn value(name: &str, expression: &str) -> String {
    let factor = |text: &str| match text.trim() {
        "SECOND_US" => 1_000_000,
        "MILLISECOND_US" => 1_000,
        number => number.replace('_', "").parse().unwrap_or_else(|_| panic!("{name}: {number}")),
    };
    let (product, shift) = expression.split_once("<<").unwrap_or((expression, "0"));
    let value = product.split('*').map(factor).product::<u64>() << factor(shift);
    let units: &[(u64, &str)] = match name.rsplit('_').next() {
        Some("BYTES") => &[
            (1_000_000, " MB"),
            (1 << 20, " MiB"),
            (1_000, " KB"),
            (1 << 10, " KiB"),
            (1, " bytes"),
        ],
        Some("US") => &[(1_000_000, " s"), (1_000, " ms"), (1, " µs")],
        Some("MS") => &[(1_000, " s"), (1, " ms")],
        Some("S") => &[(1, " s")],
        _ => &[(1, "")],
    };
    let (size, unit) = units.iter().find(|it| value.is_multiple_of(it.0)).expect("1 divides it");
    let digits = (value / size).to_string();
    let groups = digits.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy);
    Vec::from_iter(groups).join(",") + unit
}
