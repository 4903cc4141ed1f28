//! The stories as link payloads, in English: all of them in `stories.bin`, or those of one lab.
//!
//! [`Story::scenario`] refers to the whole file. The page downloads a lab's stories with that lab,
//! so it copies them out at compile time with [`of_lab`], and reads them with [`scenario`].

use super::Story;
use crate::lab::Lab;
use crate::scenario::Scenario;

/// The payloads in the order of [`Story::ALL`], each preceded by its length as a little-endian
/// `u16`. A link repeats a caption that is the same in both languages, so here the Indonesian of
/// each caption is empty.
pub(crate) const ALL: &[u8] = include_bytes!("stories.bin");

/// The size of the length before each payload.
const LENGTH_BYTES: usize = size_of::<u16>();

/// Builds the expected contents of `stories.bin` from the scenario files.
///
/// # Panics
/// If a file is invalid, or its payload's length does not fit in a `u16`.
#[must_use]
pub fn build() -> Vec<u8> {
    join(|story| {
        let mut scenario = story.scenario_of_file().in_english();
        scenario.captions.iter_mut().for_each(|caption| caption.indonesian.clear());
        scenario
    })
}

/// Joins the payloads of all stories, each preceded by its length.
pub(super) fn join(scenario_of: fn(Story) -> Scenario) -> Vec<u8> {
    let mut bytes = Vec::new();
    for story in Story::ALL {
        let payload = scenario_of(story).payload();
        let length = u16::try_from(payload.len()).expect("stories are short");
        bytes.extend(length.to_le_bytes());
        bytes.extend(payload);
    }
    bytes
}

/// Returns the size of the array that [`of_lab`] fills.
#[must_use]
pub const fn size_bytes(lab: Lab) -> usize {
    copy(lab, None)
}

/// Copies the payloads of a lab's stories, in the format of `stories.bin`.
///
/// # Panics
/// If `BYTES` is less than the lab's [`size_bytes`].
#[must_use]
pub const fn of_lab<const BYTES: usize>(lab: Lab) -> [u8; BYTES] {
    let mut payloads = [0; BYTES];
    copy(lab, Some(&mut payloads));
    payloads
}

/// Decodes a story [in English](Scenario::in_english) from the payloads [of its lab](of_lab).
///
/// # Panics
/// If the story is missing or invalid there.
#[must_use]
pub fn scenario(story: Story, payloads: &[u8]) -> Scenario {
    let lab = story.section().lab();
    let mut stories = Story::ALL.iter().filter(|other| other.section().lab() == lab);
    decode(payloads, stories.position(|other| *other == story))
}

/// Decodes the payload at `place`.
pub(super) fn decode(mut payloads: &[u8], place: Option<usize>) -> Scenario {
    let mut entries = std::iter::from_fn(|| {
        let entry;
        (entry, payloads) = split_entry(payloads)?;
        Some(&entry[LENGTH_BYTES..])
    });
    let payload = place.and_then(|place| entries.nth(place));
    Scenario::of_payload(payload.expect("every story is there")).expect("and is right").in_english()
}

/// Splits off the first payload together with its length.
const fn split_entry(payloads: &[u8]) -> Option<(&[u8], &[u8])> {
    let Some(length) = payloads.first_chunk() else { return None };
    payloads.split_at_checked(LENGTH_BYTES + u16::from_le_bytes(*length) as usize)
}

/// Counts the bytes of a lab's entries, and copies them to `target` if there is one.
pub(crate) const fn copy(lab: Lab, mut target: Option<&mut [u8]>) -> usize {
    let (mut stories, mut payloads, mut size_bytes) = (Story::ALL.as_slice(), ALL, 0);
    while let (Some((story, later)), Some((entry, rest))) =
        (stories.split_first(), split_entry(payloads))
    {
        if story.section().lab() as usize == lab as usize {
            if let Some(target) = &mut target {
                let free = target.split_at_mut(size_bytes).1;
                free.split_at_mut(entry.len()).0.copy_from_slice(entry);
            }
            size_bytes += entry.len();
        }
        (stories, payloads) = (later, rest);
    }
    size_bytes
}
