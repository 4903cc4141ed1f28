//! The stories that are only files: no enum and no lab's table names them.
//!
//! `build.rs` lists every story's file, and those that the gallery does not know otherwise become
//! [`AddedStory`]s at compile time.

use super::{Section, Story};
use crate::lab::Lab;

/// A file in a lab's folder `stories`.
struct File {
    folder: &'static str,
    name: &'static str,
    /// The contents, with the Indonesian added.
    json: &'static str,
}

/// The files of all stories, sorted by name.
const FILES: &[File] = &include!(concat!(env!("OUT_DIR"), "/story_files.rs"));

macro_rules! folders {
    ($($_kind:ident { $($lab:ident $_name:literal $_block:literal $folder:ident,)* })+) => {
        /// The folder of each lab.
        const FOLDERS: &[(Lab, &str)] = &[$($((Lab::$lab, stringify!($folder)),)*)+];
    };
}

crate::labs::each_lab!(folders);

/// For each of the `FILES`, its lab if it is an added story.
const LABS: [Option<Lab>; FILES.len()] = {
    let mut labs = [None; FILES.len()];
    let mut index = 0;
    while index < labs.len() {
        labs[index] = lab_in(FILES[index].folder);
        index += 1;
    }
    let mut named = Story::NAMED.as_slice();
    while let [story, rest @ ..] = named {
        labs[position(story.listed_name())] = None;
        named = rest;
    }
    labs
};

const COUNT: usize = {
    let (mut count, mut labs) = (0, LABS.as_slice());
    while let [lab, rest @ ..] = labs {
        (count, labs) = (count + lab.is_some() as usize, rest);
    }
    count
};

/// The added stories, then their names, then their files. Each is used as a constant of its own,
/// so the page gets the names without the files.
const TABLES: ([AddedStory; COUNT], [&str; COUNT], [&str; COUNT]) = {
    let mut next = AddedStory { lab: Lab::Raft, index: 0 };
    let (mut stories, mut names, mut jsons) = ([next; COUNT], [""; COUNT], [""; COUNT]);
    let mut file = 0;
    while file < FILES.len() {
        if let Some(lab) = LABS[file] {
            let index = next.index as usize;
            stories[index] = AddedStory { lab, ..next };
            (names[index], jsons[index]) = (FILES[file].name, FILES[file].json);
            next.index += 1;
        }
        file += 1;
    }
    (stories, names, jsons)
};
const NAMES: &[&str] = &{ TABLES.1 };
const JSONS: &[&str] = &{ TABLES.2 };

/// A story that has no variant of its own, and that no lab's table lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AddedStory {
    lab: Lab,
    /// The index in `ALL`.
    index: u8,
}

impl AddedStory {
    /// Every such story, sorted by name.
    pub const ALL: [Self; COUNT] = TABLES.0;

    /// Finds the added story with this name.
    pub(super) const fn named(name: &str) -> Self {
        let mut index = 0;
        while !NAMES[index].eq_ignore_ascii_case(name) {
            index += 1;
        }
        Self::ALL[index]
    }

    /// Returns its section: the questions of its lab.
    #[must_use]
    pub const fn section(self) -> Section {
        if matches!(self.lab, Lab::Raft) { Section::Questions } else { Section::Of(self.lab) }
    }

    /// Returns its name, which is that of its file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        NAMES[self.index as usize]
    }

    /// Returns its scenario file, with the Indonesian added.
    #[must_use]
    pub const fn json(self) -> &'static str {
        JSONS[self.index as usize]
    }

    /// Tells whether it belongs to a section.
    const fn is_in(self, section: Section) -> bool {
        matches!(section, Section::Questions | Section::Of(_))
            && section.lab() as usize == self.lab as usize
    }
}

/// Inserts each added story after the last story of its section.
pub(super) const fn merged<const ALL: usize>(mut named: &[Story]) -> [Story; ALL] {
    let (mut all, mut filled) = ([Story::FirstElection; ALL], 0);
    while let [story, rest @ ..] = named {
        (all[filled], filled, named) = (*story, filled + 1, rest);
        let mut others = AddedStory::ALL.as_slice();
        while let [added, later @ ..] = others {
            if added.is_in(story.section())
                && !matches!(rest, [next, ..] if added.is_in(next.section()))
            {
                (all[filled], filled) = (Story::Added(*added), filled + 1);
            }
            others = later;
        }
    }
    assert!(filled == ALL, "a lab has story files, but its `stories!` lists no first question");
    all
}

/// Returns the lab in a folder, unless it is switched off, as the example is outside tests.
const fn lab_in(folder: &str) -> Option<Lab> {
    let mut folders = FOLDERS;
    while let [(lab, name), rest @ ..] = folders {
        if name.eq_ignore_ascii_case(folder) {
            return Some(*lab);
        }
        folders = rest;
    }
    None
}

/// Finds a story among the `FILES` by binary search. A linear one would slow down each build.
const fn position(name: &str) -> usize {
    let (mut first, mut end) = (0, FILES.len());
    while end - first > 1 {
        let middle = first.midpoint(end);
        if precedes(name.as_bytes(), FILES[middle].name.as_bytes()) {
            end = middle;
        } else {
            first = middle;
        }
    }
    first
}

/// Computes `left < right`, which a constant cannot do with the operator.
const fn precedes(left: &[u8], right: &[u8]) -> bool {
    let mut index = 0;
    while index < left.len() && index < right.len() && left[index] == right[index] {
        index += 1;
    }
    index < right.len() && (index == left.len() || left[index] < right[index])
}
