//! Connects the code viewer to the page: selects its rule, fetches the excerpts, moves the focus.

#[cfg(test)]
mod tests;

use yew::prelude::*;

use crate::app::action::Action;
use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::view::Context;
use crate::labs::play::{self, Claim};
use crate::labs::register::rules::broken_in;
use crate::screens::screen::Screen;
use crate::screens::story::Telling;
use crate::screens::story::code::{Decision, decision};
use crate::shared::run::rule::Rule;
use crate::shared::words::Language;
use crate::tools::cards::view::OPEN_CODE;
use crate::tools::code::fired::Fired;
use crate::tools::code::view::{self, BUTTON, PANEL, Shown};
use crate::tools::code::{self, Excerpts, Viewing};
use crate::tools::inspect::Tab;

pub(crate) fn update(model: &mut Model, action: code::Action) -> Vec<Effect> {
    match (action, &mut model.story) {
        (code::Action::Fetched(excerpts), _) => {
            model.excerpts = excerpts;
            return Vec::new();
        }
        (code::Action::OpenLine(place), _) => {
            model.per_run.card_line = place;
            let focus = place.map(|_| Effect::Focus(OPEN_CODE));
            return focus.into_iter().chain(place.and_then(|_| fetch(model))).collect();
        }
        (code::Action::Show(is_open), Some(telling)) => telling.shows_code = is_open,
        (code::Action::Choose(_), Some(_)) => return Vec::new(),
        (code::Action::Show(true), None) => _ = open(model),
        (code::Action::Choose(rule), None) => {
            open(model).chosen = Some((rule, model.run.session.choices().len()));
        }
        (code::Action::Show(false), None) => {
            model.shows_details = model.per_run.code.take().is_some_and(|it| it.covers_details);
        }
    }
    let is_open = model.story.as_ref().map_or(model.per_run.code.is_some(), |it| it.shows_code);
    let focus = Effect::Focus(if is_open { PANEL } else { BUTTON });
    [focus].into_iter().chain(is_open.then(|| fetch(model)).flatten()).collect()
}

/// Asks for the excerpts, unless that has been done.
fn fetch(model: &mut Model) -> Option<Effect> {
    (model.excerpts == Excerpts::Absent).then(|| {
        model.excerpts = Excerpts::Loading;
        Effect::FetchExcerpts
    })
}

/// Opens the laboratory's viewer in the place of the details and the log lines.
fn open(model: &mut Model) -> &mut Viewing {
    let covers_details = std::mem::take(&mut model.shows_details);
    model.per_run.log_lines = None;
    model.per_run.code.get_or_insert(Viewing { chosen: None, covers_details })
}

/// Closes the laboratory's viewer once something else has taken its place.
pub(crate) fn keep_up(model: &mut Model) {
    if model.shows_details || model.per_run.log_lines.is_some() || model.story.is_some() {
        model.per_run.code = None;
    }
}

/// Returns the decision of the step whose caption is shown.
fn told(model: &Model, telling: &Telling) -> Option<&'static Decision> {
    let step = model.per_run.demo.next_step.or_else(|| telling.step(&model.run))?;
    decision(telling, &model.run, step)
}

/// Draws a story's button, if the step has code or the viewer is open. A frame in another site has
/// no room for the viewer.
pub(crate) fn button(model: &Model, page: &Context) -> Option<Html> {
    let (telling, window) = (model.story.as_ref()?, &model.run.window);
    let has_room = !telling.is_home() && (window.embed.is_none() || window.is_figure());
    let is_offered = has_room && (telling.shows_code || told(model, telling).is_some());
    let is_short = telling.has_sheet(&model.run);
    is_offered.then(|| view::button(&page.of(Action::Code), telling.shows_code, is_short))
}

/// Draws the button beside the laboratory's sentence, once that tells of a move or a step.
pub(crate) fn beside_sentence(model: &Model, page: &Context) -> Option<Html> {
    let (run, is_open) = (&model.run, model.per_run.code.is_some());
    let has_room = model.screen == Screen::Laboratory && run.window.embed.is_none();
    let has_subject = run.last_move.is_some() || run.player.has_stepped();
    let is_offered = has_room && (is_open || has_subject && model.has_tab(Tab::Rules));
    is_offered.then(|| view::button(&page.of(Action::Code), is_open, model.has_sheet()))
}

/// Draws a story's viewer, if it is open.
pub(crate) fn panel(model: &Model, page: &Context) -> Option<Html> {
    let telling = model.story.as_ref().filter(|telling| telling.shows_code)?;
    let shown = told(model, telling).and_then(|decision| {
        let rule = Rule::named(model.run.scene.lab, decision.rule)?;
        let is_other = |story: &&str| telling.story.is_none_or(|told| told.name() != *story);
        Some(Shown {
            rule,
            node: Some(decision.node.to_owned()),
            broken_in: broken_in(rule).filter(is_other),
            is_whole: !model.run.window.is_figure() && !model.has_sheet(),
        })
    });
    Some(view::panel(&page.of(Action::Code), shown, &model.excerpts))
}

/// Draws the laboratory's viewer, if it is open.
pub(crate) fn side_panel(model: &Model, page: &Context) -> Option<Html> {
    let (run, names) = (&model.run, model.run.session.names());
    let viewing = model.per_run.code.filter(|_| !run.window.prints)?;
    let answer = play::answer_at(run, Language::ENGLISH, &run.session, &run.scene.view);
    let event = |claim| if let Claim::Happened(event, _) = claim { Some(event) } else { None };
    let events = Vec::from_iter(answer.into_iter().flat_map(|it| it.claims).filter_map(event));
    let fired = Fired::of(run, &events);
    let chosen = viewing.chosen.filter(|(_, count)| *count == run.session.choices().len());
    let node_of = |rule| fired.rules.iter().find(|(it, _)| *it == rule).map(|(_, node)| *node);
    let chosen = chosen.map(|(rule, _)| (rule, node_of(rule)));
    let main = fired.main.map(|(rule, node)| (rule, Some(node)));
    let shown = chosen.or(main).map(|(rule, node)| Shown {
        rule,
        node: node.map(|node| names.name(node).to_string()),
        broken_in: broken_in(rule),
        is_whole: false,
    });
    Some(view::side_panel(&page.of(Action::Code), shown, &model.excerpts, (&fired, names)))
}
