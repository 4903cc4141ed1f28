//! The three ways in that the first page leads with: learn, play, and watch the demo.
//!
//! The shell in index.html has the same links. They are in the first chunk, so that they stay when
//! the program takes the shell's place.

use yew::prelude::*;

use crate::app::features::chapters;
use crate::app::model::Model;
use crate::shared::ui::site;
use crate::shared::words::{Language, tr};

/// Draws the three links. The first one goes on where the reader has left the chapters.
pub(crate) fn main_doors(model: &Model, language: Language) -> Html {
    let door = |href: &str, title: &'static str, hint: &str| {
        html! { <a href={href.to_owned()}><b>{ title }</b><small>{ hint }</small></a> }
    };
    let read = &model.find.chapters;
    let (learn, progress) = language.way_to_learn(read);
    let play = tr!(language, "Play", context = "try things out");
    html! {
        <div class="main-doors">
            { door(&site::address_of(&chapters::pages(model).onward(read)), learn, &progress) }
            { door("#lab=raft", play, tr!(language, "Crash a server")) }
            { door("#demo", tr!(language, "Watch the demo"), tr!(language, "Four minutes")) }
        </div>
    }
}
