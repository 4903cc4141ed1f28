//! Tests of measuring and fitting.

use super::Font;

const FONT: Font = Font::PLAIN;

#[test]
fn a_width_is_the_one_that_chromium_measures_with_the_same_font() {
    assert!((FONT.width("waits for the lock") - 103.0).abs() < 1.0);
    assert!((FONT.sized(20.0).width("等待") - 40.0).abs() < 0.01);
    assert!(Font::BOLD.width("waits for the lock") > 115.0);
}

#[test]
fn the_browser_measures_with_the_families_of_the_style_sheet() {
    let declaration = format!("--sans: {};", include_str!("families.txt").trim());
    assert!(include_str!("../../../../style/page.css").contains(&declaration));
}

#[test]
fn a_text_is_wrapped_then_shortened_then_cut() {
    let forms = ["waits for the lock", "waiting"];
    assert_eq!(FONT.fit(&forms, 110.0, 2), ["waits for the lock"]);
    assert_eq!(FONT.fit(&forms, 60.0, 2), ["waits for", "the lock"]);
    assert_eq!(FONT.fit(&forms, 60.0, 1), ["waiting"]);
    assert_eq!(FONT.fit(&forms, 38.0, 1), ["wait…"]);
    assert_eq!(FONT.fit(&forms, -5.0, 1), ["…"]);
    assert!(FONT.fit(&[""], 60.0, 2).is_empty());
}

#[test]
fn a_number_is_never_cut() {
    assert_eq!(FONT.fit(&["write x 1234"], 70.0, 1), ["write x…"]);
}

#[test]
fn wide_characters_break_anywhere_but_before_punctuation() {
    assert_eq!(
        FONT.fit(&["节点已经提交。n1 不知道"], 40.0, 9),
        ["节点已", "经提", "交。n1", "不知道"]
    );
}

#[test]
fn large_type_shrinks_only_as_far_as_it_must_and_may() {
    let sizes = [200.0, 32.0, 5.0].map(|room| FONT.sized(20.0).shrunk("等待", room));
    assert_eq!(sizes, [20.0, 16.0, 12.0].map(|size| FONT.sized(size)));
}
