//! Bookmarks: places in the tree that an author wants to come back to, or to lead others to.
//!
//! The page writes captions, which can do more, and takes bookmarks for such ([`Scenario::notes`]).
//! Files and links that have some go on working.

use lockstep_framework::lab::Session;
use lockstep_kernel::order::arrange;
use lockstep_kernel::time::Moment;

use super::{
    Caption, ErrorKind, InputError, LONGEST_CAPTION, MAX_BOOKMARKS, Scenario, Unit, check_length,
    check_moment, no_branch,
};

/// A place worth going to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bookmark {
    /// The branch: 0 for the first.
    pub branch: usize,
    /// The moment.
    pub at: Moment,
    /// What to say there, in English; may be empty.
    pub english: String,
    /// The same in Indonesian.
    pub indonesian: String,
}

impl Bookmark {
    /// Bookmarks are in this order, and no two are at one place.
    #[must_use]
    pub const fn place(&self) -> (usize, Moment) {
        (self.branch, self.at)
    }
}

impl Scenario {
    pub(super) fn check_bookmarks(&self) -> Result<(), InputError> {
        if self.bookmarks.len() > MAX_BOOKMARKS {
            let wrong = ErrorKind::TooLong(MAX_BOOKMARKS as u64, Unit::Bookmarks);
            return Err(InputError::new("bookmarks", wrong));
        }
        let mut before = None;
        for (nth, bookmark) in self.bookmarks.iter().enumerate() {
            let path = format!("bookmarks[{nth}]");
            if bookmark.branch > self.branches.len() {
                return Err(InputError::new(
                    format!("{path}.branch"),
                    no_branch(self.branches.len()),
                ));
            }
            check_moment(&format!("{path}.at"), bookmark.at)?;
            if before >= Some(bookmark.place()) {
                return Err(InputError::new(format!("{path}.at"), ErrorKind::OutOfOrder));
            }
            before = Some(bookmark.place());
            // A text in one language is one in the other too, unless that has its own.
            if bookmark.english.is_empty() != bookmark.indonesian.is_empty() {
                return Err(InputError::new(format!("{path}.say"), ErrorKind::Missing));
            }
            for text in [&bookmark.english, &bookmark.indonesian] {
                check_length(&path, text, LONGEST_CAPTION)?;
            }
        }
        Ok(())
    }
}

impl Scenario {
    /// All that there is to say at some moments: the captions, and the bookmarks as captions. One
    /// that its branch shares with the one that it grew from is told on both.
    #[must_use]
    pub fn notes(&self) -> Vec<Caption> {
        let note = |bookmark: &Bookmark| {
            let Bookmark { mut branch, at, english, indonesian } = bookmark.clone();
            while let Some(grown) = branch.checked_sub(1).map(|place| &self.branches[place])
                && at <= grown.at
            {
                branch = grown.parent;
            }
            Caption { branch, ..Caption::new(at, english, indonesian) }
        };
        let mut notes = self.captions.clone();
        notes.extend(self.bookmarks.iter().map(note));
        in_order(&mut notes);
        notes
    }
}

/// By branch and moment: first by what counts less.
fn in_order(captions: &mut [Caption]) {
    arrange(captions, |caption| (caption.at.time_us, caption.at.taken.into()));
    arrange(captions, |caption| (caption.branch as u64, 0));
}

/// The captions as they are when a branch is about to be taken away. One whose moment another
/// branch passes through too moves there; the others of the branch go with it.
#[must_use]
pub fn rehomed(captions: &[Caption], session: &Session, gone: usize) -> Vec<Caption> {
    let others = || (0..session.branches().len()).filter(|other| *other != gone);
    let home = |caption: &Caption| {
        if caption.branch != gone {
            return Some(caption.branch);
        }
        others().find(|other| session.passes(*other, gone, caption.at))
    };
    let moved = |caption: &Caption| {
        let branch = home(caption)?;
        Some(Caption { branch: branch - usize::from(branch > gone), ..caption.clone() })
    };
    let mut kept: Vec<Caption> = captions.iter().filter_map(moved).collect();
    in_order(&mut kept);
    // What the run was to answer later may have lost its later moment.
    let later: Vec<usize> = kept.iter().skip(1).map(|next| next.branch).collect();
    for (place, caption) in kept.iter_mut().enumerate() {
        let asks_run = caption.ask.as_ref().is_some_and(|asked| asked.query().is_some());
        if asks_run && later.get(place) != Some(&caption.branch) {
            caption.ask = None;
        }
    }
    kept
}
