//! Records a planned fault as an ordinary move at its moment, and plays up to it and beyond.

use lockstep_core::scenario::Scenario;
use lockstep_core::sim::run::Goal;

use super::{bring_to_life, play_from, scout};
use crate::app::effect::Effect;
use crate::app::features::script;
use crate::app::model::Model;
use crate::app::update::{open, say};
use crate::labs::MIN_FIRST_RUN_US;
use crate::labs::plan::{LeadUp, Plan};
use crate::screens::screen::Screen;
use crate::shared::run::Origin;
use crate::shared::run::player::way::Search;

/// Carries a plan out. If the fault's moment never comes, only the lead-up happens.
pub(crate) fn carry_out(model: &mut Model, plan: Plan) -> Vec<Effect> {
    if model.screen == Screen::Exercise || plan.begins_run() && model.screen != Screen::Laboratory {
        return Vec::new();
    }
    let Plan { lead_up, fault } = plan;
    let mut effects = begin(model, lead_up);
    let (start, mut ahead) = (model.run.session.moment(), model.run.session.clone());
    if ahead.is_travelling() {
        return effects;
    }
    let moment = scout::find_end(&ahead, Search::from(start), &|_, view| fault(view).is_some()).at;
    ahead.go(Goal::Moment(moment));
    let Some(choice) = fault(&ahead.view(0)) else {
        play_from(model, start);
        return effects;
    };
    model.run.session.go(Goal::Moment(moment));
    model.run.refresh();
    effects.extend(script::make_move_from(model, vec![choice], Some(start)));
    effects
}

fn begin(model: &mut Model, lead_up: LeadUp) -> Vec<Effect> {
    match lead_up {
        LeadUp::Move(choice) => {
            script::add_move(model, vec![choice]).unwrap_or_else(|it| say(model, it))
        }
        LeadUp::NewRun(config) => {
            let is_alive = model.run.player.is_alive();
            let (seed, until_us) = (model.run.session.seed(), MIN_FIRST_RUN_US);
            // The configuration keeps the planted bug, which the user may still have to guess.
            let (config, quiz) = (*config, model.per_run.quiz.is_some());
            let scenario = Scenario { config, seed, until_us, quiz, ..Scenario::default() };
            let effects = open::install(model, &scenario, Origin::Own);
            if is_alive {
                bring_to_life(model);
            }
            effects
        }
    }
}
