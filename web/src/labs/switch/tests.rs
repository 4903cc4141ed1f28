//! Tests of the switch.

use lockstep_core::lab::Lab;

use crate::app::action::{Action, Open};
use crate::app::update::tests::{act, page, settle};
use crate::app::view::rendered::Rendered;
use crate::tools::by_hand;

#[test]
fn saved_pictures_leave_out_every_switch() {
    let story = |name: &str, step: u8| Open::Link(format!("story={name}&step={step}"));
    for (open, switch) in [
        (story("queue-blip", 3), ".picture-switch"),
        (story("lock-paused-client", 2), ".lease-switch"),
        (story("detector-dead-slow-cut", 2), ".detector-switch"),
        (Open::Lab(Lab::Locks), ".lock-mode"),
    ] {
        let mut model = page();
        // Only a run by hand has the lock lab's buttons in its picture.
        let by_hand = matches!(open, Open::Lab(_)).then_some(by_hand::Action::Switch);
        act(&mut model, [Action::Open(open)].into_iter().chain(by_hand.map(Action::ByHand)));
        settle(&mut model);
        let left_out = Rendered::of(&model).texts(&format!("{switch}.screen-only"));
        assert_eq!(left_out.len(), 1, "{switch}");
    }
}
