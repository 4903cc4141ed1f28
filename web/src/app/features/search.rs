//! The search for events on the page: its requests.

use crate::app::effect::Effect;
use crate::app::model::{Model, Notice};
use crate::app::update::say;
use crate::tools::inspect::Tab;
use crate::tools::search;
use crate::tools::search::{Action, List, Request, SEARCH_FIELD};

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let asked = search::update::update(&mut model.per_run.search, &mut model.run, action);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

/// Continues the search for one frame.
pub(crate) fn work(model: &mut Model) -> Vec<Effect> {
    let (open, language) = (open_list(model), model.preferences.language);
    let asked = search::update::work(&mut model.per_run.search, &mut model.run, open, language);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

/// Updates the search's results after every action. Returns `true` if work remains.
pub(crate) fn keep_up(model: &mut Model) -> bool {
    let (open, language) = (open_list(model), model.preferences.language);
    search::update::keep_up(&mut model.per_run.search, &model.run, open, language)
}

/// Finds the selected event's causes and effects among the events that the timeline has read.
/// Returns `true` if they have changed.
pub(crate) fn find_cone(model: &mut Model) -> bool {
    let timeline_data = model.per_run.timeline.reading.timeline_data();
    search::update::find_cone(&mut model.per_run.search, &model.run, timeline_data)
}

pub(crate) fn is_busy(model: &Model) -> bool {
    search::update::is_busy(&model.per_run.search, &model.run, open_list(model))
}

/// Stops the search. Returns `true` if one was running.
pub(crate) fn stop(model: &mut Model) -> bool {
    let is_stopped = model.per_run.search.quest.take().is_some();
    if is_stopped {
        model.notice = None;
    }
    is_stopped
}

const fn open_list(model: &Model) -> Option<List> {
    match model.tab {
        Tab::Events => Some(List::Events),
        Tab::Clients => Some(List::Operations),
        _ => None,
    }
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    match request {
        Request::Say(finding) => return say(model, Notice::Search(finding)),
        Request::SayWhyNot(reason) => return say(model, Notice::CannotDo(reason)),
        Request::Hush => model.notice = None,
        Request::CloseDialog => model.dialog = None,
        Request::Inspect => model.tab = Tab::Inspect,
        Request::OpenPanel => model.shows_details = true,
        Request::SearchEvents => {
            model.tab = Tab::Events;
            return vec![Effect::Focus(SEARCH_FIELD)];
        }
    }
    Vec::new()
}
