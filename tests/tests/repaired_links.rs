//! Links that were copied out of a chat, a mail or a Markdown file open all the same.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{InputError, Scenario, story};
use lockstep_core::sim::digest::Digest;
use lockstep_tests::scenarios::{cases, played};
use proptest::prelude::*;

/// It makes the links below a multiple of three bytes long: others end in a letter or a digit.
const SEED: u64 = 20_000;

/// A link as it was made when its last character could be any: that of a run shared at a moment
/// with this digest.
fn old_link(digest: u64) -> String {
    let engine = (0_u8, lockstep_core::scenario::ENGINE_VERSION);
    let facts = (engine, (1_u8, SEED), (18_u8, digest.to_le_bytes()));
    let payload = postcard::to_vec(&(3_u8, facts)).expect("three facts");
    let mut checksum = Digest::new();
    checksum.word(payload.len() as u64);
    payload.iter().for_each(|byte| checksum.word(u64::from(*byte)));
    let checksum = &checksum.value().to_be_bytes()[4..];
    URL_SAFE_NO_PAD.encode([&[1], checksum, &payload].concat())
}

/// An old link with these last characters, and its scenario.
fn old_link_that_ends(in_these: &str) -> (String, Scenario) {
    let mut links = (0..1 << 16).map(|number| (old_link(number << 48), number << 48));
    let (link, digest) = links.find(|(link, _)| link.ends_with(in_these)).expect("there is one");
    (link, Scenario { seed: SEED, digest: Some(digest), ..Scenario::default() })
}

/// A text in lines of so many characters.
fn in_lines(text: &str, length: usize, end: &str) -> String {
    let lines: Vec<_> = text.as_bytes().chunks(length).map(String::from_utf8_lossy).collect();
    lines.join(end)
}

/// What becomes of a link on its way.
fn damaged(link: &str) -> Vec<String> {
    let address = format!("https://a.example/lockstep/#{link}");
    let escaped = link.replace('_', "%5F").replace('-', "%2D");
    vec![
        format!("{link}."),
        format!("({address}),"),
        format!("<{address}>"),
        format!("\u{201c}{address}\u{201d}"),
        format!("**{address}**"),
        format!("_{address}_"),
        format!("[My run #3]({address}) is the #best"),
        format!("See {address} \u{2013} it fails!"),
        format!("{address}&amp;utm_source=chat&amp;utm_medium=social"),
        format!("{address}?fbclid=IwAR0_x-1"),
        format!("{address}&quot;&gt;"),
        format!("{address}%22%3E"),
        escaped.clone(),
        escaped.replace('%', "%25"),
        link.replace('_', "\\_"),
        link.replace('-', "\u{2011}"),
        in_lines(link, 20, " "),
        in_lines(&address, 76, "\r\n"),
        in_lines(&address, 75, "=\r\n"),
        in_lines(&address, 60, "\n> ") + "\nWhat do you say?",
        in_lines(link, 33, "&shy;"),
        in_lines(link, 33, "&#8203;"),
    ]
}

#[test]
fn a_link_opens_whatever_programs_did_to_it() {
    for story in Story::ALL.into_iter().filter(|story| lockstep_test_kit::sample::has(*story, 7)) {
        let scenario = story.scenario();
        for text in damaged(&scenario.encode()) {
            assert_eq!(Scenario::decode(&text).as_ref(), Ok(&scenario), "{text}");
        }
    }
}

#[test]
fn what_was_cut_off_an_old_link_is_put_back() {
    for ending in ["_", "-", "--", "__", "_-"] {
        let (link, scenario) = old_link_that_ends(ending);
        assert_eq!(Scenario::decode(&link).as_ref(), Ok(&scenario), "{link} is whole");
        let cut = &link[..link.len() - ending.len()];
        for text in damaged(&link).into_iter().chain(damaged(cut)) {
            assert_eq!(Scenario::decode(&text).as_ref(), Ok(&scenario), "{text}");
        }
    }
}

#[test]
fn a_link_that_lost_more_is_refused_as_if_nothing_had_been_tried() {
    let link = story!("leader-crash").scenario().encode();
    let half = &link[..link.len() / 8 * 4];
    let refused = |text: &str| Scenario::decode(text).expect_err(text).to_string();
    assert_eq!(refused(&format!("#{half}.")), {
        format!("link, character {}: not a Lockstep link", half.len() + 1)
    });
    assert_eq!(refused(half), "link: the link is incomplete or was altered");
    let problem: InputError = Scenario::decode("https://a.example/").expect_err("no link");
    assert_eq!(problem.to_string(), "link, character 6: not a Lockstep link");
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn a_new_link_ends_in_a_letter_or_a_digit(scenario in played()) {
        let link = scenario.encode();
        prop_assert!(link.ends_with(|last: char| last.is_ascii_alphanumeric()), "{}", link);
        prop_assert_eq!(Scenario::decode(&format!("{link}_)")), Ok(scenario));
    }
}
