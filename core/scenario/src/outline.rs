//! The outline of a link: what can be read of it without any lab's code.
//!
//! The page reads it first, to request the files of the link's run while its reader still loads.

use lockstep_framework::lab::Lab;

use super::link::opened;
use crate::link::fields::{LinkField, ShowField};

/// The lab and the kind of screen that a link states. Its values are not checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outline {
    /// The lab of its run.
    pub lab: Lab,
    /// Whether the link has captions, and nothing that only the laboratory shows.
    pub is_story: bool,
}

impl Outline {
    /// Reads a link's code. Returns `None` if it is damaged or has an unknown lab.
    #[must_use]
    pub fn of(code: &str) -> Option<Self> {
        let (facts, _): (Vec<LinkField>, _) =
            postcard::take_from_bytes(&opened(code).ok()?).ok()?;
        let (mut lab, mut has_captions, mut is_for_laboratory) = (Lab::Raft, false, false);
        for fact in facts {
            match fact {
                // A run beside this one, or before a change, is of the same lab.
                LinkField::Lab(index) => lab = *Lab::ALL.get(usize::from(index) + 1)?,
                LinkField::Caption(..) => has_captions = true,
                LinkField::Compare(_)
                | LinkField::Metrics
                | LinkField::Layer(_)
                | LinkField::Beside => {
                    is_for_laboratory = true;
                }
                LinkField::Screen(screen) => {
                    let denies = |fact: &ShowField| matches!(fact, ShowField::Story(false));
                    is_for_laboratory |= screen.iter().any(denies);
                }
                _ => {}
            }
        }
        Some(Self { lab, is_story: has_captions && !is_for_laboratory })
    }
}
