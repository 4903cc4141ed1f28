//! The status of a link's replay.

use yew::prelude::*;

use crate::shared::run::{Replay, Run};
use crate::shared::ui::Page;
use crate::shared::words::number::digest;
use crate::shared::words::tr;

/// Tells whether the user waits for a long seek.
pub(crate) fn is_replaying(run: &Run) -> bool {
    run.session.is_travelling() && !run.player.is_playing() && !run.player.is_held()
}

/// Says whether the replay matches the digest in its link.
pub(crate) fn replay_state<A>(run: &Run, page: &Page<A>) -> Html {
    let short = |value| digest(value)[..4].to_owned();
    let (class, text) = match run.replay {
        Replay::Underway { .. } => ("underway", tr!(page.language, "Replaying…").to_owned()),
        _ if is_replaying(run) => ("underway", tr!(page.language, "Replaying…").to_owned()),
        Replay::Unclaimed => ("own", String::new()),
        Replay::Verified(value) => {
            ("verified", format!("✓ {} #{}", tr!(page.language, "Replay verified"), short(value)))
        }
        Replay::Differs { expected, found } => {
            let word = tr!(page.language, "Replay differs");
            ("differs", format!("✕ {word} #{} ≠ #{}", short(found), short(expected)))
        }
        Replay::OtherEngine => {
            ("differs", format!("! {}", tr!(page.language, "Made by another engine version")))
        }
    };
    html! { <p class={classes!("replay", class)} role="status">{ text }</p> }
}
