//! The embedded stories match their files.

use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::{Story, first, first_in_english, payloads};
use lockstep_core::test_support::scenario::PAYLOADS;

#[test]
fn the_page_begins_with_the_first_story() {
    assert_eq!(first(), Story::ALL[0].scenario());
    assert_eq!(first_in_english(), Story::ALL[0].in_english());
}

#[test]
fn every_story_is_its_file_and_its_link_leads_back_to_it() {
    assert!(
        payloads::build() == PAYLOADS,
        "regenerate stories.bin, as core/src/scenario/gallery/mod.rs says"
    );
    for story in Story::ALL {
        let scenario = story.scenario_of_file();
        assert_eq!(story.scenario(), scenario);
        assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario), "{story:?}");
        assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    }
}
