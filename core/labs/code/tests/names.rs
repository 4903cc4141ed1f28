//! The names and shapes of messages in a user's program.

use lockstep_code::message_kinds;
use lockstep_code::test_support::{MAX_CHARS, Palette, UNNAMED, stored};
use lockstep_framework::lab::declared::Shape;

#[test]
fn a_name_is_short_and_has_no_syntax() {
    assert_eq!(stored("<b>\"vote\";\n"), "_b__vote__");
    assert_eq!(stored(&"é".repeat(99)), "é".repeat(MAX_CHARS));
    assert_eq!((stored(""), stored("投票 2")), (UNNAMED, "投票 2"));
}

#[test]
fn shapes_follow_the_order_of_the_handlers() {
    let source = "on('request', f); on( \"vote\", f); function('x'); on(`voted`); on('vote')";
    let kinds: Vec<_> = message_kinds(source).iter().map(|it| (it.name, it.look)).collect();
    assert_eq!(kinds, [("vote", Shape::Diamond), ("voted", Shape::TickedDiamond)]);
    let palette = Palette::of(source);
    assert_eq!((palette.shape("reply"), palette.shape("x")), (Shape::Tick, Shape::List));
}
