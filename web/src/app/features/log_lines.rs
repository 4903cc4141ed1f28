//! The log lines on the page: they share their place with the details, and follow the selection.

use lockstep_core::sim::process::NodeId;

use crate::app::effect::Effect;
use crate::app::features;
use crate::app::model::Model;
use crate::app::update::{page, select};
use crate::shared::run::Selection;
use crate::tools::inspect::Tab;
use crate::tools::log_lines::{self, Action, LIST, LogLines};

/// Shows a node's lines in the laboratory.
pub(crate) fn open(model: &mut Model, node: NodeId) -> Vec<Effect> {
    let mut effects = features::story::visit_laboratory(model);
    effects.extend(select(model, Some(Selection::Node(node))));
    model.shows_details = false;
    model.per_run.log_lines.get_or_insert_with(|| Box::new(LogLines::of(node)));
    effects.push(Effect::Focus(LIST));
    effects
}

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let shows_events = action == Action::Events;
    log_lines::update(&mut model.per_run.log_lines, action);
    if shows_events { page::open_tab(model, Tab::Events) } else { Vec::new() }
}

/// Updates the lines after every action. Returns `true` if work remains.
pub(crate) fn keep_up(model: &mut Model) -> bool {
    if model.shows_details || model.story.is_some() {
        model.per_run.log_lines = None;
    }
    let is_sheet = model.has_sheet();
    let Some(lines) = &mut model.per_run.log_lines else { return false };
    if let Some(Selection::Node(node)) = model.run.selection {
        lines.node = node;
    }
    if is_sheet {
        // The menu would open beneath the lines.
        model.per_run.interventions.node_menu = None;
    }
    if !model.run.session.is_travelling() {
        lines.keep_up(&model.run.session, model.preferences.language);
    }
    lags(model)
}

pub(crate) fn lags(model: &Model) -> bool {
    model.per_run.log_lines.as_ref().is_some_and(|lines| lines.lags(&model.run.session))
}
