//! The stories as link payloads, in English: `payloads.bin` in each lab's folder `stories`.
//!
//! The published page loads these with their lab. It can decode links anyway, so it needs no parser
//! for scenario files. A link is deflated on its own, but these payloads are not: stories are much
//! alike, and are compressed together. A test checks that they match the files. To regenerate them:
//!
//! ```text
//! LOCKSTEP_REGENERATE=1 cargo test --test all the_page_has_the_stories
//! ```

use lockstep_framework::lab::Lab;

use super::Story;
pub use super::table::payloads as of_lab;
use crate::Scenario;

/// Builds the expected contents of a lab's `payloads.bin`: the payloads in the order of its
/// stories, each preceded by its length as a little-endian `u16`.
///
/// # Panics
/// If a file is invalid, or its payload's length does not fit in a `u16`.
#[must_use]
pub fn build(lab: Lab) -> Vec<u8> {
    let mut bytes = Vec::new();
    for story in Story::of_lab(lab) {
        let mut scenario = story.in_english();
        // A link repeats a caption that is the same in both languages.
        scenario.captions.iter_mut().for_each(|caption| caption.indonesian.clear());
        let payload = scenario.payload();
        let length = u16::try_from(payload.len()).expect("stories are short");
        bytes.extend(length.to_le_bytes());
        bytes.extend(payload);
    }
    bytes
}

/// Decodes a story [in English](Scenario::in_english) from the payloads [of its lab](of_lab).
///
/// # Panics
/// If the story is missing or invalid there.
#[must_use]
pub fn scenario(story: Story, mut payloads: &[u8]) -> Scenario {
    let entries = std::iter::from_fn(|| {
        let (length, rest) = payloads.split_first_chunk()?;
        let payload;
        (payload, payloads) = rest.split_at_checked(u16::from_le_bytes(*length).into())?;
        Some(payload)
    });
    let found = Story::of_lab(story.section().lab()).zip(entries).find(|(it, _)| *it == story);
    let (_, payload) = found.expect("every story is there");
    Scenario::of_payload(payload).expect("and is right").in_english()
}
