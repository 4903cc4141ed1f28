//! Generates the gallery's table of stories as Rust source.
//!
//! A lab's `stories/order.txt` lists names under headings such as `[questions]`. A story that it
//! leaves out follows the lab's questions, or its bugs if its name has `bug-`. Likewise, a section
//! that `sections.txt` leaves out comes last.

use std::path::{Path, PathBuf};
use std::{env, fs, io};

const SECTIONS: &str = include_str!("../src/gallery/sections.txt");

/// A story's place in the gallery. The order of the fields sorts the table.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Row<'a> {
    section_rank: usize,
    lab: &'a str,
    is_bug: bool,
    heading: String,
    rank: usize,
    name: &'a str,
    folder: &'a Path,
}

impl<'a> Row<'a> {
    /// Finds the place of the story in the file `LAB/stories/NAME.json`.
    fn of(path: &'a Path) -> Option<Self> {
        let (name, folder) = (path.file_stem()?.to_str()?, path.parent()?);
        let lab = folder.parent()?.file_name()?.to_str()?;
        let order = fs::read_to_string(folder.join("order.txt")).unwrap_or_default();
        let lines = Vec::from_iter(order.lines().map(str::trim));
        let rank = lines.iter().position(|line| *line == name);
        let before = &lines[..rank.unwrap_or(0)];
        let listed = before.iter().rev().find_map(|it| it.strip_prefix('[')?.strip_suffix(']'));
        let heading = listed.unwrap_or(if name.contains("bug-") { "bugs" } else { "questions" });
        let section_rank = SECTIONS.lines().position(|it| it == format!("{lab} {heading}"));
        let [section_rank, rank] = [section_rank, rank].map(|it| it.unwrap_or(usize::MAX));
        let (is_bug, heading) = (heading == "bugs", heading.to_owned());
        Some(Self { section_rank, lab, is_bug, heading, rank, name, folder })
    }

    fn variant(&self) -> String {
        format!("Lab::{}{}", self.lab[..1].to_uppercase(), &self.lab[1..])
    }

    fn section(&self) -> String {
        let lab = self.variant();
        match (self.lab, &*self.heading) {
            ("raft", "questions") => "Section::Questions".to_owned(),
            ("raft", "settings") => "Section::Settings".to_owned(),
            ("raft", "bugs") => "Section::BrokenRules".to_owned(),
            ("cache", "clocks") => "Section::Clocks".to_owned(),
            (_, "questions") => format!("Section::Of({lab})"),
            (_, "bugs") => format!("Section::BrokenOf({lab})"),
            (_, "outages") => format!("Section::Happened({lab})"),
            (_, "exams") => format!("Section::Exams({lab})"),
            (_, other) => panic!("{}/order.txt: no section [{other}]", self.folder.display()),
        }
    }

    /// Writes the arm of a `match` that returns the lab's payloads, if it has any yet.
    fn payloads(&self) -> Option<String> {
        let path = self.folder.join("payloads.bin").canonicalize().ok()?;
        Some(format!("{} => include_bytes!({path:?}),", self.variant()))
    }
}

/// Generates the table of the stories in these files.
pub(crate) fn source(files: &[PathBuf]) -> io::Result<String> {
    let rows = files.iter().map(|path| Row::of(path)).collect::<Option<Vec<_>>>();
    let mut rows = rows.ok_or_else(|| io::Error::other("a story's name is not in UTF-8"))?;
    rows.retain(|row| row.lab != "example" || env::var_os("CARGO_FEATURE_EXAMPLE_LAB").is_some());
    rows.sort();
    let names = Vec::from_iter(rows.iter().map(|row| row.name));
    let file = |name| format!(r#"include_str!(concat!(env!("OUT_DIR"), "/stories/{name}.json")),"#);
    let files = String::from_iter(names.iter().map(file));
    let mut sections = Vec::from_iter(rows.iter().map(Row::section));
    let section_of = sections.join(",");
    sections.dedup();
    let (count, sections) = (sections.len(), sections.join(","));
    rows.sort_by_key(|row| row.lab);
    rows.dedup_by_key(|row| row.lab);
    let payloads = String::from_iter(rows.iter().filter_map(Row::payloads));
    Ok(format!(
        "pub(super) const NAMES: &[&str] = &{names:?};
        pub(super) const FILES: &[&str] = &[{files}];
        pub(super) const SECTION_OF: &[Section] = &[{section_of}];
        pub(super) const SECTIONS: [Section; {count}] = [{sections}];
        /// Returns the payloads of a lab's stories. Call it in a constant to get only those.
        #[must_use]
        pub const fn payloads(lab: Lab) -> &'static [u8] {{ match lab {{ {payloads} _ => &[] }} }}"
    ))
}
