//! The embedded stories match their files.

use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::{Story, first, first_in_english, payloads};

#[test]
fn the_page_begins_with_the_first_story() {
    assert_eq!(first(), Story::ALL[0].scenario());
    assert_eq!(first_in_english(), Story::ALL[0].in_english());
}

#[test]
fn every_story_is_its_file_and_its_link_leads_back_to_it() {
    for story in Story::ALL {
        let scenario = story.scenario();
        let payloads = payloads::of_lab(story.section().lab());
        assert_eq!(payloads::scenario(story, payloads), story.in_english(), "{story:?}");
        assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario), "{story:?}");
        assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    }
}
