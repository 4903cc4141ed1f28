//! The list of scenarios.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::gallery::{Section, Story};
use yew::prelude::*;

use crate::app::action::{Action, Open};
use crate::app::view::Context;
use crate::shared::run::Origin;
use crate::shared::ui::inputs;
use crate::shared::words::{text, tr};
use crate::tools::quiz;

/// Draws the lab's built-in stories. An open run that is not one of them comes first.
pub(crate) fn list(page: &Context, lab: Lab, origin: Origin, quiz: bool) -> Html {
    let other = match origin {
        _ if quiz => None,
        Origin::Gallery(_) => None,
        Origin::Link => Some(text!("From a link")),
        Origin::File => Some(text!("From a file")),
        Origin::Own => Some(text!("Your own run")),
    };
    let dispatch = page.dispatch.clone();
    let onchange = Callback::from(move |chosen: String| {
        let story = Story::ALL.into_iter().find(|story| chosen == story.name());
        if let Some(story) = story {
            dispatch.emit(Action::Open(Open::Story(story)));
        } else if chosen == "quiz" {
            dispatch.emit(Action::Quiz(quiz::Action::Begin));
        }
    });
    let option = |story: Story| {
        let selected = !quiz && origin == Origin::Gallery(story);
        html! {
            <option key={story.name()} value={story.name()} {selected}>
                { page.language.story(story) }
            </option>
        }
    };
    let of_lab = Section::ALL.into_iter().filter(|section| section.lab() == lab);
    let sections = of_lab.map(|section| {
        let stories = Story::ALL.into_iter().filter(|story| story.section() == section);
        let title = page.language.story_section(section);
        html! { <optgroup key={title.clone()} label={title}>{ for stories.map(option) }</optgroup> }
    });
    html! {
        <div class="picker">
            { inputs::select(onchange, html! {
                <select aria-label={tr!(page.language, "Scenario")}>
                    if let Some(other) = other {
                        <option key="other" value="" selected=true>
                            { page.language.translate(other) }
                        </option>
                    }
                    { for sections }
                    if !lab.has_program() {
                        <option value="quiz" selected={quiz}>
                            { tr!(page.language, "Find the planted bug") }
                        </option>
                    }
                </select>
            }) }
        </div>
    }
}
