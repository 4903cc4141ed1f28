//! Tests that all screens have the same player.

use lockstep_core::scenario::gallery::Story;

use crate::app::action::{Action, Open};
use crate::app::update::tests::{act, page, settle};
use crate::app::view::rendered::Rendered;
use crate::screens::story;
use crate::shared::run::Play;
use crate::shared::run::embed::Embed;

#[test]
fn every_screen_has_play_and_then_the_speed_in_the_same_words() {
    let first = Story::ALL[0];
    for (story, is_told, query) in
        [(first, true, ""), (Story::DEMO, true, ""), (first, false, ""), (first, false, "?embed")]
    {
        let mut model = page();
        let tell = Action::Story(story::Action::Tell(is_told));
        act(&mut model, [Action::Open(Open::Story(story)), tell, Action::Play(Play::Stop)]);
        settle(&mut model);
        (model.run.window.embed, model.run.window.reduced_motion) = (Embed::of_query(query), false);
        let speed = ".play-buttons + .pace .skip";
        let shown = Rendered::of(&model);
        assert_eq!(shown.texts(".play-buttons > .play:first-child").len(), 1);
        assert_eq!(shown.text(speed), "Normal");
        act(&mut model, [Action::Play(Play::Faster(-1))]);
        assert_eq!(Rendered::of(&model).text(speed), "0.5×");
    }
}
