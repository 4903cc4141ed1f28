//! The stories of declared labs.

use crate::lab::Lab;
use crate::lab::declared::Stories;

macro_rules! story_tables {
    (
        typed $_typed:tt
        declared { $($lab:ident $_name:literal $_block:literal $folder:ident,)* }
    ) => {
        /// The declared labs, each with the names of its stories.
        pub(super) const LABS: &[(Lab, Stories)] =
            &[$((Lab::$lab, crate::labs::$folder::STORIES)),*];
        /// The files of those stories.
        const FILES: &[&[&str]] = &[$(crate::labs::$folder::STORY_FILES),*];
    };
}

crate::labs::each_lab!(story_tables);

/// The number of stories of all declared labs.
const COUNT: usize = {
    let (mut count, mut lab) = (0, 0);
    while lab < LABS.len() {
        count += LABS[lab].1.count();
        lab += 1;
    }
    count
};

/// A story of a declared lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DeclaredStory {
    /// The index in `LABS`.
    lab: u8,
    /// The index among the lab's stories: questions first, then bugs.
    index: u8,
}

impl DeclaredStory {
    /// Every story, lab by lab.
    pub const ALL: [Self; COUNT] = {
        let mut all = [Self { lab: 0, index: 0 }; COUNT];
        let mut next = Self { lab: 0, index: 0 };
        let mut filled = 0;
        while filled < all.len() {
            if (next.index as usize) < next.stories().count() {
                all[filled] = next;
                (filled, next.index) = (filled + 1, next.index + 1);
            } else {
                next = Self { lab: next.lab + 1, index: 0 };
            }
        }
        all
    };

    /// Returns the story with this name.
    ///
    /// # Panics
    /// If there is none. In a constant, that is a compile error.
    #[must_use]
    pub const fn named(name: &str) -> Self {
        let mut index = 0;
        while index < COUNT {
            if Self::ALL[index].name().eq_ignore_ascii_case(name) {
                return Self::ALL[index];
            }
            index += 1;
        }
        panic!("no declared lab has a story of this name")
    }

    const fn stories(self) -> Stories {
        LABS[self.lab as usize].1
    }

    /// Returns its lab.
    #[must_use]
    pub const fn lab(self) -> Lab {
        LABS[self.lab as usize].0
    }

    /// Returns the index of the planted bug that it shows, if it shows one.
    #[must_use]
    pub const fn bug(self) -> Option<usize> {
        (self.index as usize).checked_sub(self.stories().questions.len())
    }

    /// Returns its name, which is that of its file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self.bug() {
            Some(bug) => self.stories().bugs[bug],
            None => self.stories().questions[self.index as usize],
        }
    }

    /// Returns its scenario file, with the Indonesian added.
    #[must_use]
    pub const fn json(self) -> &'static str {
        FILES[self.lab as usize][self.index as usize]
    }
}
