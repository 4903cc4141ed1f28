//! Links that name a story, an exercise or a screen survive what coded links survive.

use lockstep_core::list::Target;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::fragment::{Fragment, link_in_file};
use lockstep_core::scenario::gallery::ShortLink;
use lockstep_core::scenario::story;

const PAGE: &str = "https://example.edu/lockstep/";

/// Lists the forms in which mail, chat and Markdown pass a link on.
fn damaged(fragment: &str) -> Vec<String> {
    let link = format!("{PAGE}#{fragment}");
    let escaped =
        link.replace('/', "%2F").replace('#', "%23").replace('=', "%3D").replace('&', "%26");
    let endings =
        ["", ".", ")", ">", "。", "”", "%20", "%E3%80%82", "?utm_source=mail", ", and then"];
    let others = [
        link.replace('-', "-%20"),
        link.replace('-', "-\r\n"),
        link.replace('-', "\u{2011}"),
        link.replace('=', "%3D"),
        link.replace('&', "&amp;"),
        link.replace('#', "%23"),
        format!("See [this]({link})."),
        format!("https://safelinks.example/?url={escaped}&reserved=0"),
    ];
    endings.map(|ending| [&link, ending].concat()).into_iter().chain(others).collect()
}

#[test]
fn every_kind_of_link_opens_what_it_names() {
    let compared = lockstep_core::comparison::Story::all().next().unwrap().short_link();
    let coded = Scenario { seed: 7, ..Scenario::default() }.encode();
    let named =
        ["exercise=two-leaders", "write=exactly-once", "story=split-vote", "tour=6a", "demo"];
    for fragment in named.into_iter().chain([&*compared, &coded]) {
        for link in damaged(fragment) {
            assert_eq!(Target::read(&link).expect(&link).fragment(), fragment, "{link}");
            assert_eq!(link_in_file(link.as_bytes()), Some(link));
        }
    }
    for link in damaged("exercises") {
        assert_eq!(Fragment::read(&link).expect(&link).to_string(), "exercises");
    }
}

#[test]
fn a_story_keeps_its_step() {
    let step = ShortLink { story: story!("minority-leader"), step: 2 };
    for link in
        ["story=minority-leader&step=3", "step=3&story=minority-leader"].map(damaged).concat()
    {
        assert_eq!(ShortLink::read(&link), Some(Ok(step)), "{link}");
    }
}

#[test]
fn a_name_that_really_differs_is_refused() {
    for fragment in
        ["story=split-votes", "story=split-vote-2", "exercise=two-leader", "write=ech", "demos"]
    {
        for link in damaged(fragment) {
            assert!(Target::read(&link).is_err(), "{link}");
        }
    }
    assert_eq!(Fragment::read("demo.json"), None);
    assert_eq!(link_in_file(format!("// {PAGE}#demo\n{{}}").as_bytes()), None);
}
