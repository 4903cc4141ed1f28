//! The repair of links that mail and chat programs have damaged.

use lockstep_core::scenario::link::LONGEST_LINK;
use lockstep_scenario::test_support::{MAX_READ, repaired, sifted, unescaped};

#[test]
fn the_search_is_short_whatever_the_text_is_like() {
    let mut longest = 0;
    for part in ["#", "a", "#a", "a b", "a&b;c", "%23", "_", "a\u{2014}", "AQ \n"] {
        let text = part.repeat(LONGEST_LINK / part.len());
        let read = std::cell::Cell::new(0);
        let count = |link: &str| read.set(read.get() + link.len());
        assert_eq!(
            repaired(&text, |link| -> Option<()> {
                count(link);
                None
            }),
            None
        );
        longest = longest.max(read.get());
        assert!(read.get() <= MAX_READ, "{part:?}: {} characters", read.get());
    }
    assert!(longest > MAX_READ / 2, "some texts have more links in them than are tried");
}

#[test]
fn what_cannot_be_of_a_link_is_sifted_out() {
    for (text, kept, ends) in [
        ("ab.", "ab", vec![2]),
        ("a&amp;b&shy;c & d;", "abcd", vec![1, 2, 3, 4]),
        ("a&x=1;b", "ax1b", vec![1, 2, 3]),
        ("a\u{2013}b\u{2011}", "a--b-", vec![1, 4]),
        ("&", "", vec![0]),
    ] {
        assert_eq!(sifted(text), (kept.to_owned(), ends), "{text}");
    }
    assert_eq!(unescaped("a%5Fb%2d%%4%zz%5"), "a_b-%%4%zz%5");
}
