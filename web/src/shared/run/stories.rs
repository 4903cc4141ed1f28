//! The gallery's stories, which the published page loads lab by lab.
//!
//! The page calls `scenario` instead of [`Story::scenario`]: that refers to the stories of all
//! labs and to their Indonesian, and so would put them into the calling chunk. The development
//! build parses the story files instead, so that an edited file shows without regenerating
//! anything.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::{self, Story, payloads};

use crate::shared::table::Table;

/// The [payloads](payloads::of_lab) of each lab's stories.
pub static STORIES: Table<[u8]> = Table::new();

/// Returns a story's scenario, in English. Any but the first requires the story's lab or the lazy
/// UI chunk.
pub(crate) fn scenario(story: Story) -> Scenario {
    if cfg!(development) {
        story.in_english()
    } else if story == Story::ALL[0] {
        // The page starts with this story, and leaves it for a link of any lab.
        gallery::first_in_english()
    } else if cfg!(target_family = "wasm") {
        payloads::scenario(story, STORIES.of(story.section().lab()))
    } else {
        story.in_english()
    }
}

/// Returns the first story, which needs only the first chunk.
pub(crate) fn first() -> Scenario {
    if cfg!(development) { scenario(Story::ALL[0]) } else { gallery::first_in_english() }
}

/// Finds the story of a lab's planted bug, by the bug's name.
pub(crate) fn of_bug(lab: Lab, bug: &str) -> Option<Story> {
    Story::of_lab(lab).find(|story| story.shows(bug))
}
