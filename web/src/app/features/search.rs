//! Search on the page: what it asks for, done.

use crate::app::effect::Effect;
use crate::app::model::{Model, Notice};
use crate::app::update::say;
use crate::tools::inspect::Tab;
use crate::tools::search;
use crate::tools::search::{Action, List, Request, SEARCH_FIELD};

/// Something is looked for.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let asked = search::update::update(&mut model.search, &mut model.run, action);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

/// In a frame: goes on with what is looked for.
pub(crate) fn work(model: &mut Model) -> Vec<Effect> {
    let (open, language) = (open_list(model), model.preferences.language);
    let asked = search::update::work(&mut model.search, &mut model.run, open, language);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

/// After every action: looks for what the page should now show. `true`: that goes on in the next
/// frame.
pub(crate) fn keep_up(model: &mut Model) -> bool {
    let (open, language) = (open_list(model), model.preferences.language);
    search::update::keep_up(&mut model.search, &model.run, open, language)
}

/// Finds out what the selected event can have had to do with, of what the timeline has read.
/// `true`: it came out otherwise than before.
pub(crate) fn find_cone(model: &mut Model) -> bool {
    let timeline_data = model.timeline.reading.timeline_data();
    search::update::find_cone(&mut model.search, &model.run, timeline_data)
}

/// Whether something is being looked for.
pub(crate) fn is_busy(model: &Model) -> bool {
    search::update::is_busy(&model.search, &model.run, open_list(model))
}

/// Stops what is being looked for. `true`: there was something.
pub(crate) fn stop(model: &mut Model) -> bool {
    let is_stopped = model.search.quest.take().is_some();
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
