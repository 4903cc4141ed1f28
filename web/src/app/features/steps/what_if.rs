//! The first step that ends differently after a change of the configuration.
//!
//! A replay keeps the order of the moves, so that identifies a step in both runs. A link carries
//! the replaced run. A released link does not, so its reader's comparison is with a guess: the
//! value that the lab opens with.
//!
//! Two results are compared by their outcomes, which are values: harm, claims, replies and
//! the lab's `facts`. Sentences are never compared.

use std::mem::discriminant;

use lockstep_core::lab::session::Move;
use lockstep_core::lab::{Choice, Session};
use lockstep_core::scenario::{Before, Scenario};

use super::lesson::PAUSE_US;
use super::walk::Walk;
use super::{Steps, are_shown, begun, end_of, play, show, validity};
use crate::app::features::{autoplay, saved};
use crate::app::model::Model;
use crate::app::parts::{Part, is_here};
use crate::labs::first_run;
use crate::labs::register::what_if::{Variable, variables};
use crate::shared::geometry::stepper::Counted;
use crate::tools::settings::count;
use crate::tools::settings::replay::{Wanted, replay};

/// The comparison of the open run with the run that it has replaced.
#[derive(Debug)]
pub(crate) struct WhatIf {
    /// The walk through the replaced run. It stops at the step that ends differently.
    pub(crate) before: Walk,
    /// For each step, the index of the same step in the replaced run.
    pairs: Vec<Option<usize>>,
    /// The replaced run's moves that no longer apply, with their indexes.
    pub(crate) left_out: Vec<(usize, Move)>,
    /// The steps that cannot be compared, because the next move has come in mid-flight.
    pub(crate) cut_short: Vec<usize>,
    pub(crate) finding: Finding,
    pub(crate) source: Source,
    /// The link of the replaced run with all its branches, if this browser has saved that.
    pub(crate) saved: Option<String>,
}

/// The origin of the replaced run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// The user has made the change. Only then does the cursor go to the difference.
    Own,
    /// It has come with the open run: in a link, in a file, or with "Show me".
    Sent,
    /// It is guessed, for a released link.
    Guessed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Finding {
    /// No step before this index ends differently.
    Comparing(usize),
    /// The step with this index ends differently.
    Differs(usize),
    /// No step that could be compared does.
    Same,
}

/// Begins to compare the open run with the one that it has just replaced. Returns `false` if there
/// are no steps to compare.
pub(crate) fn begin(model: &mut Model, before: Session, source: Source) -> bool {
    let old = before.moves();
    let is_same_lab = before.config().lab() == model.run.scene.lab;
    if old.is_empty() || !is_same_lab || before.was_manual() || !autoplay::is_on(model) {
        return false;
    }
    let pairs = pairs(&before, &model.run.session);
    let mut kept = pairs.iter().flatten().peekable();
    let left_out =
        old.into_iter().enumerate().filter(|it| kept.next_if_eq(&&it.0).is_none()).collect();
    // The replaced run of a bug hunt would give the bug away.
    let is_sent = source != Source::Guessed && model.per_run.quiz.is_none();
    let sent = is_sent.then(|| Box::new(Before::capture(&before)));
    let saved = (source == Source::Sent).then(|| saved::replaced_run(model, &before)).flatten();
    let (before, finding) = (Walk::new(&model.run, before), Finding::Comparing(0));
    let what_if = WhatIf { before, pairs, left_out, cut_short: Vec::new(), finding, source, saved };
    let (valid, what_if) = (validity(model), Some(Box::new(what_if)));
    model.per_run.steps = Steps { valid, before: sent, what_if, ..Steps::default() };
    true
}

/// Finds each move of `new` in `old`, by its kind and its nodes. Either run may lack some.
fn pairs(old: &Session, new: &Session) -> Vec<Option<usize>> {
    let kinds = |session: &Session| {
        let kind = |made: &Move| {
            let choice = &made.choices[made.choices.len() - 1];
            // A partition has other nodes in another cluster.
            let nodes = if let Choice::Partition(_) = choice { Vec::new() } else { choice.nodes() };
            (discriminant(choice), nodes.first().map(|node| session.names().name(*node)))
        };
        Vec::from_iter(session.moves().iter().map(kind))
    };
    let (old, new, mut next) = (kinds(old), kinds(new), 0);
    let pair = |(index, kind)| {
        let spare = (old.len() - next).saturating_sub(new.len() - index);
        let found = (next..old.len()).take(spare + 1).find(|at| old[*at] == kind);
        next = found.map_or(next, |at| at + 1);
        found
    };
    new.iter().copied().enumerate().map(pair).collect()
}

/// Lists the variables that the run begins with at other values than its lab opens with, each with
/// its value. The number of servers can be seen, and is left out.
pub(crate) fn changed(model: &Model) -> &[(Variable, u64)] {
    model.per_run.steps.changed.get_or_init(|| {
        let (lab, own) = (model.run.scene.lab, model.run.session.config().clone());
        let [own, usual] = [own, first_run(lab).0.config]
            .map(|config| Scenario { config, ..Scenario::default() }.open());
        let differing = |it: Variable| {
            let [(value, _), (default, _)] =
                [count::value(&own, it.counted)?, count::value(&usual, it.counted)?];
            (it.counted != Counted::Servers && value != default).then_some((it, value))
        };
        variables(lab).into_iter().filter_map(differing).collect()
    })
}

/// Returns the run's configuration with one variable set as the lab opens, or else without its
/// planted bugs. Returns `None` if that changes nothing. The number of servers needs no comparison.
fn baseline(model: &Model) -> Option<Wanted> {
    let (session, lab) = (&model.run.session, model.run.scene.lab);
    let (config, seed) = (session.config(), session.seed());
    let first = Scenario { config: first_run(lab).0.config, ..Scenario::default() }.open();
    let reset = |it: Variable| {
        let [(value, _), (default, _)] =
            [count::value(session, it.counted)?, count::value(&first, it.counted)?];
        let is_changed = it.counted != Counted::Servers && value != default;
        is_changed.then(|| count::stepped(config, it.counted, default))?
    };
    let without_bugs =
        || count::planting(config, None).filter(|_| config.all_bugs().next().is_some());
    let config = variables(lab).into_iter().find_map(reset).or_else(without_bugs)?;
    Some(Wanted { config, seed, pinned: Vec::new() })
}

/// Begins the comparison of a run that has been opened, once it has reached its cursor.
fn begin_opened(model: &mut Model) {
    let has_arrived = !model.run.session.is_travelling();
    let Some(source) = model.per_run.steps.uncompared.take_if(|_| has_arrived) else { return };
    let session = &model.run.session;
    let before = match &model.per_run.steps.before {
        _ if model.per_run.quiz.is_some() => None,
        Some(before) => Some(before.scenario(session.config().rules)),
        None => baseline(model).map(|wanted| replay(session, &wanted).scenario),
    };
    if let Some(before) = before {
        begin(model, before.open(), source);
    }
}

impl WhatIf {
    /// Compares the steps from `first` on, as far as `budget` allows.
    fn compare(&mut self, now: &mut Walk, first: usize, budget: &mut u64) -> Finding {
        for index in first..now.moves.len() {
            let Some(old_index) = self.pairs[index] else { continue };
            if !(self.before.reach(old_index, budget) && now.reach(index, budget)) {
                return Finding::Comparing(index);
            }
            let ends = [(&self.before, old_index), (&*now, index)].map(|(walk, index)| {
                let end = &walk.ends[index];
                let is_in_flight =
                    end.is_cut_short && end.result.time_us - walk.moves[index].time_us < PAUSE_US;
                (&end.outcome, is_in_flight)
            });
            match ends {
                [(was, _), (is, _)] if was.harms != is.harms => {
                    return Finding::Differs(index);
                }
                [(was, false), (is, false)] if was != is => return Finding::Differs(index),
                [(_, false), (_, false)] => {}
                _ => self.cut_short.push(index),
            }
        }
        Finding::Same
    }
}

/// Compares some more steps. Returns `true` if there is more to do.
pub(super) fn keep_up(model: &mut Model, budget: &mut u64) -> bool {
    begin_opened(model);
    let (run, Steps { what_if: Some(what_if), walk, .. }) = (&model.run, &mut model.per_run.steps)
    else {
        return false;
    };
    let first = match what_if.finding {
        Finding::Comparing(_) if run.session.is_travelling() => return true,
        Finding::Comparing(first) => first,
        // The earlier result may be a wrong read.
        Finding::Differs(_) => return is_here(Part::Judge) && what_if.before.check_history(),
        Finding::Same => return false,
    };
    what_if.finding = what_if.compare(Steps::walk(walk, run), first, budget);
    let (finding, is_own) = (what_if.finding, what_if.source == Source::Own);
    match finding {
        Finding::Differs(index) if is_own => play(model, index),
        // The step at the cursor may take longer than it did.
        Finding::Same if is_own && !run.player.is_playing() => {
            let is_early = |it: &usize| model.run.session.moment() < end_of(model, *it);
            if let Some(index) = begun(&model.run).checked_sub(1).filter(is_early) {
                show(model, index);
            }
        }
        _ => {}
    }
    finding != Finding::Same
}

/// Returns the comparison, if it has a finding about the step at the cursor.
pub(crate) fn shown(model: &Model) -> Option<&WhatIf> {
    let what_if = model.per_run.steps.what_if.as_deref()?;
    let is_shown = match what_if.finding {
        Finding::Comparing(_) => false,
        Finding::Differs(index) => begun(&model.run) == index + 1 && !model.run.player.plays_move(),
        Finding::Same => what_if.source != Source::Guessed,
    };
    (is_shown && are_shown(model)).then_some(what_if)
}
