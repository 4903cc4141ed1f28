//! The row above the laboratory's sentence: the run's menu, the state of the checks, the menus of
//! the network and the view, and the button that opens the details.

use lockstep_core::lab::Lab;
use lockstep_core::lab::numbered::AnyBug;
use yew::prelude::*;

use crate::app::action::{Action, Page};
use crate::app::features;
use crate::app::model::Model;
use crate::app::parts::viewer;
use crate::app::view::{Context, about, doors, header, lab_page, named_bugs, panel, picker};
use crate::labs;
use crate::player::interventions::Command;
use crate::player::interventions::view::{Offer, network_menu, offered};
use crate::player::playback::view as playback;
use crate::screens::screen::Screen;
use crate::screens::story;
use crate::shared::run::embed::{Control, shows};
use crate::shared::run::small_quorums::failure_by_quorums;
use crate::shared::run::{Origin, Reason};
use crate::shared::ui::dropdown::Dropdown;
use crate::shared::ui::icons::icon;
use crate::shared::words::tr;
use crate::tools::inspect::Tab;
use crate::tools::metrics;
use crate::tools::saved;

/// The icon of a window with a panel at its right.
const PANEL: &str = "M2.5 4h15v12h-15zM4 5.5v9h7.5v-9zm9 0v9h3v-9z";

/// Draws the row. An embedded page has only the parts that its controls allow.
pub(crate) fn row(model: &Model, page: &Context) -> Html {
    let (embed, own) = (model.run.window.embed, page.of(Action::Interventions));
    let offer = |command| features::interventions::offer(model, command, page.language);
    let acts = shows(embed, Control::Act);
    let of_run = || Command::OF_RUN.into_iter().map(offer).filter(is_offered);
    let operate = || Some(offer(Command::Operate)).filter(is_offered);
    let open_alone = || page.on::<MouseEvent>(Action::Saved(saved::Action::OpenAlone));
    html! {
        <div class="run-bar">
            if embed.is_none() {
                <Run
                    page={page.clone()}
                    lab={model.run.session.config().lab()}
                    origin={model.run.origin}
                    is_quiz={model.per_run.quiz.is_some()}
                    is_draft={matches!(model.screen, Screen::ExerciseEditor)}
                    offers={of_run().collect::<Vec<_>>()}
                    bugs={named_bugs(model)}
                />
            }
            { playback::replay_state(&model.run, page) }
            if has_details(model) {
                { checks(model, page) }
            }
            if acts {
                { network_menu(&own, offer) }
            }
            { view_menu(model, page) }
            if has_details(model) {
                { details(model.shows_details, page) }
            }
            if embed.is_some() {
                { for acts.then(operate).flatten().map(|offer| offered(&own, offer, false)) }
                <button class="button" onclick={open_alone()}>
                    { tr!(page.language, "Open in Lockstep") }
                </button>
            }
        </div>
    }
}

/// Tells whether the page has details. An embedded page and the exercise editor do not.
pub(crate) const fn has_details(model: &Model) -> bool {
    model.run.window.embed.is_none() && !matches!(model.screen, Screen::ExerciseEditor)
}

fn is_offered(offer: &Offer) -> bool {
    offer.reason != Some(Reason::NoClients)
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct RunProps {
    page: Context,
    lab: Lab,
    origin: Origin,
    /// Whether the user is to find a planted bug.
    is_quiz: bool,
    /// Whether the run is the draft of an exercise, which is opened and saved in its editor.
    is_draft: bool,
    /// The interventions that concern the whole run.
    offers: Vec<Offer>,
    /// The planted bugs that may be named.
    bugs: Vec<AnyBug>,
}

/// Draws the run's name, which opens the menu of labs, scenarios, settings and files. The planted
/// bugs stand beside it.
#[component]
fn Run(props: &RunProps) -> Html {
    let RunProps { page, lab, origin, is_quiz, is_draft, offers, bugs } = props;
    let language = page.language;
    let title = match origin {
        _ if *is_quiz => tr!(language, "Find the planted bug").to_owned(),
        Origin::Gallery(story) => language.story(*story),
        Origin::Link => tr!(page.language, "From a link").to_owned(),
        Origin::File => tr!(page.language, "From a file").to_owned(),
        Origin::Own => tr!(page.language, "Your own run").to_owned(),
    };
    let path = format!("{} › {title}", language.lab(*lab));
    let button = |label: &'static str, action: Action| {
        html! { <button class="button" onclick={page.on::<MouseEvent>(action)}>{ label }</button> }
    };
    let save = Action::Saved(saved::Action::Show);
    let (own, tell) = (page.of(Action::Interventions), Action::Story(story::Action::Tell(true)));
    html! {
        <>
            <Dropdown
                class="chooser"
                name={format!("Lab: {path}")}
                label={path.clone()}
            >
                if !is_draft {
                    { picker::list(page, *lab, *origin, *is_quiz) }
                }
                <div class="run-tools">
                    <>{ for offers.iter().map(|offer| offered(&own, *offer, false)) }</>
                    if !is_draft {
                        { about::open_file(page, tr!(language, "Open…")) }
                        { button(tr!(language, "Save…"), save) }
                        { button(tr!(language, "Show as a story"), tell) }
                    }
                </div>
                { doors::choices(page, *lab) }
            </Dropdown>
            if !bugs.is_empty() {
                { header::planted("planted", language, bugs) }
            }
        </>
    }
}

/// Draws the button that says whether a check fails, and opens the checks.
fn checks(model: &Model, page: &Context) -> Html {
    let alarms = panel::alarms(model);
    let is_excused = model.run.violation().is_some_and(|judged| judged.excuse().is_some());
    let is_forked =
        model.run.scene.checks.iter().any(|it| failure_by_quorums(&it.verdict).is_some());
    let (class, label) = if is_forked && !alarms.contains(&Tab::Checks) {
        ("unpromised", tr!(page.language, "⚠ Quorums too small"))
    } else if alarms.is_empty() {
        ("holds", tr!(page.language, "✓ No check fails"))
    } else if is_excused && alarms.len() == 1 {
        ("unpromised", tr!(page.language, "⚠ Not linearizable"))
    } else {
        ("fails", tr!(page.language, "✕ A check fails"))
    };
    let onclick = page.click(|| Action::Page(Page::Tab(Tab::Checks)));
    html! { <button class={classes!("check-state", class)} {onclick}>{ label }</button> }
}

/// Draws the menu that chooses the picture, with the legend. Paper gets the legend alone.
fn view_menu(model: &Model, page: &Context) -> Html {
    let of_labs = page.of(Action::from);
    let legend = lab_page(model).legend(&model.run, &of_labs);
    if model.run.window.prints {
        return legend;
    }
    let label = tr!(page.language, "View", context = "noun: menu of pictures");
    html! {
        <Dropdown class="pictures" {label}>
            if model.run.window.embed.is_none() {
                { viewer().and_then(|viewer| viewer.switches(model, page)).unwrap_or_default() }
                { metrics::view::button(model.per_run.metrics.is_open, &page.of(Action::Metrics)) }
                { labs::page(model.run.scene.lab).layers(&model.run, &of_labs) }
            }
            { legend }
        </Dropdown>
    }
}

/// Draws the button that opens and closes the details. A phone shows only its icon.
fn details(is_open: bool, page: &Context) -> Html {
    html! {
        <button
            class="button details"
            aria-label={tr!(page.language, "Details")}
            aria-expanded={is_open.to_string()}
            onclick={page.of(Action::Page).on::<MouseEvent>(Page::Details(!is_open))}
        >
            { icon(PANEL) }
            <span class="wide-only">{ tr!(page.language, "Details") }</span>
        </button>
    }
}
