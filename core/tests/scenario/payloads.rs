//! The stories' payloads, split by lab.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::gallery::payloads::{scenario, size_bytes};
use lockstep_core::test_support::scenario::{PAYLOADS, copy_payloads};

#[test]
fn each_story_is_among_the_payloads_of_its_lab_and_no_other() {
    assert_eq!(Lab::ALL.map(size_bytes).iter().sum::<usize>(), PAYLOADS.len());
    for lab in Lab::ALL {
        let mut payloads = vec![0; size_bytes(lab)];
        copy_payloads(lab, &mut payloads);
        for story in Story::ALL.into_iter().filter(|story| story.section().lab() == lab) {
            assert_eq!(scenario(story, &payloads), story.in_english(), "{story:?}");
        }
    }
}
