//! Short links to stories and their steps.

use lockstep_core::scenario::Cursor;
use lockstep_core::scenario::gallery::{ShortLink, Story, Unknown};
use lockstep_core::scenario::story;
use lockstep_scenario::test_support::steps;

use crate::sample;

const THIRD: ShortLink = ShortLink { story: story!("minority-leader"), step: 2 };

#[test]
fn a_link_is_read_as_people_and_chats_pass_it_on() {
    assert_eq!(THIRD.to_string(), "story=minority-leader&step=3");
    for link in [
        "https://example.edu/lockstep/#story=minority-leader&step=3",
        "#Story=Minority-Leader&step=3).",
        "step=3&story=minority-leader&utm_source=chat",
        "#story=minority-leader&amp;step=3",
    ] {
        assert_eq!(ShortLink::read(link), Some(Ok(THIRD)), "{link}");
    }
    assert_eq!(ShortLink::read(&THIRD.scenario().encode()), None);
}

#[test]
fn the_address_of_a_storys_page_is_a_short_link() {
    assert_eq!(THIRD.page().as_deref(), Some("stories/minority-leader/#step=3"));
    for link in [
        "https://example.edu/lockstep/stories/minority-leader/#step=3",
        "https://example.edu/stories/lockstep/zh/stories/minority-leader/index.html#step=3",
        "See <https://example.edu/stories/Minority-Leader/?utm_source=chat#Step=3>.",
        "https://example.edu/stories/minority-\nleader/%23step=3&answer=1",
    ] {
        assert_eq!(ShortLink::read(link), Some(Ok(THIRD)), "{link}");
    }
    for end in ["", "/", "/).", "/ is good", "/#", "?a=b"] {
        let link = format!("https://example.edu/id/stories/minority-leader{end}");
        assert_eq!(ShortLink::read(&link), Some(Ok(ShortLink::to(THIRD.story))), "{link}");
    }
    let unknown = ShortLink::read("https://example.edu/stories/paxos/");
    assert_eq!(unknown, Some(Err(Unknown::Story("paxos".to_owned()))));
}

#[test]
fn other_things_in_a_folder_of_stories_are_no_short_links() {
    let code = THIRD.scenario().encode();
    for end in ["", "split-vote.json", "split-vote/notes.txt", "split-vote/#find", "a/#{code}"] {
        let link = format!("https://example.edu/stories/{}", end.replace("{code}", &code));
        assert_eq!(ShortLink::read(&link), None, "{link}");
    }
}

#[test]
fn the_demo_has_a_word_of_its_own() {
    let third = ShortLink { story: Story::DEMO, step: 2 };
    assert_eq!(third.to_string(), "demo&step=3");
    for link in ["#demo", "https://example.edu/#Demo.", "#story=system-demo"] {
        assert_eq!(ShortLink::read(link), Some(Ok(ShortLink::to(Story::DEMO))), "{link}");
    }
    assert_eq!(ShortLink::read("#demon"), None);
}

#[test]
fn what_does_not_exist_is_named() {
    let unknown = |link: &str| ShortLink::read(link).and_then(Result::err);
    assert_eq!(unknown("story=paxos"), Some(Unknown::Story("paxos".to_owned())));
    assert_eq!(unknown("tour=11"), Some(Unknown::Part("11".to_owned())));
    for step in ["0", "99", "-1", "three", ""] {
        let found = unknown(&format!("story=split-vote&step={step}"));
        assert!(matches!(found, Some(Unknown::Step { step: said, .. }) if said == step));
    }
}

mod long {
    use super::*;

    #[test]
    fn every_step_of_every_story_has_a_link_that_leads_back_to_it() {
        for story in sample::stories() {
            for (step, at) in steps(&story.scenario()).into_iter().enumerate() {
                let link = ShortLink { story, step };
                assert_eq!(ShortLink::read(&link.to_string()), Some(Ok(link)));
                let page = link.page().map(|page| ShortLink::read(&page));
                assert!(page.is_none_or(|read| read == Some(Ok(link))), "{link}");
                assert_eq!(link.scenario().cursor, Some(Cursor { branch: 0, at }));
            }
        }
    }
}
