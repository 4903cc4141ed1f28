//! Random runs with liars: no check fails, nothing panics, and disagreements are found and shrunk.

use lockstep_core::analysis::timeline_data::TimelineData;
use lockstep_core::analysis::why::Inquiry;
use lockstep_core::lab::faults::shrink::shrink_disagreement;
use lockstep_core::lab::faults::{RandomOptions, RandomRun, draw, draw_with_liars};
use lockstep_core::lab::metrics::{Survey, text};
use lockstep_core::lab::{Choice, EventKind, Lab, Session};
use lockstep_core::scenario::export::{Export, Format};
use lockstep_core::scenario::{Scenario, result_json};
use lockstep_core::sim::run::Goal;
use lockstep_test_kit::sample::is_long_sample;
use lockstep_tests::faults::played;

/// The labs that tolerate no liar.
const LABS: [Lab; 2] = [Lab::Raft, Lab::Paxos];
/// The number of runs of each lab that are read in every way, in a long sample.
const RUNS: usize = 3;

fn drawn(lab: Lab, seed: u64, max_liars: u8) -> RandomRun {
    draw_with_liars(seed, RandomOptions { lab, wild: seed % 2 == 1, bug: None }, Some(max_liars))
}

#[test]
fn no_server_lies_unless_liars_are_asked_for_and_the_lab_has_them() {
    for (lab, seed) in LABS.into_iter().flat_map(|lab| (0..10).map(move |seed| (lab, seed))) {
        assert!(
            draw(seed, RandomOptions { lab, ..RandomOptions::default() })
                .run
                .world
                .liars()
                .is_empty()
        );
    }
    let locks = RandomOptions { lab: Lab::Locks, ..RandomOptions::default() };
    assert_eq!(draw_with_liars(1, locks, Some(2)).trial, draw(1, locks).trial);
}

#[test]
fn a_disagreement_is_found_and_shrunk_to_a_link_that_shows_it() {
    for lab in LABS {
        let runs = (0..200).map(|seed| drawn(lab, seed, 1));
        let mut found = runs.filter_map(|drawn| Some((drawn.disagreement()?, drawn.trial)));
        let (disagreement, trial) = found.next().expect("one liar is too many");
        let shrunk = shrink_disagreement(trial.clone(), disagreement);
        assert!(shrunk.choices.len() < trial.choices.len(), "{lab:?}");
        assert!(shrunk.choices.iter().any(|(_, choice)| matches!(choice, Choice::Twin { .. })));
        let scenario = Scenario::decode(&Scenario::of_trial(&shrunk).encode()).expect("a link");
        let mut session = scenario.open();
        while !session.work(u64::MAX) {}
        assert_eq!(session.disagreement().map(|it| it.moment), Some(shrunk.end), "{lab:?}");
    }
}

/// Reads a run in every way that the page and the command line do.
fn read_everything(session: &mut Session) {
    let steps = session.steps();
    assert!(result_json(session).is_object());
    let mut survey = Survey::new(session);
    while !survey.work(session, u64::MAX) {}
    assert!(!text(session, survey.record()).is_empty());
    let mut timeline = TimelineData::new(session, 0, 0);
    while !timeline.read(session, steps, u64::MAX) {}
    for format in Format::ALL {
        let mut export = Export::begin(session, format, 0..=steps, "A run with liars");
        while export.work(session, u64::MAX).is_some() {}
    }
    let liars = session.answer("liars");
    let events = session.events(0, steps).into_iter();
    let of_liars =
        events.filter(|event| liars.contains(&session.names().name(event.node).to_string()));
    let asked: Vec<_> = of_liars
        .filter(|it| matches!(it.what, EventKind::Noted(_) | EventKind::TimedOut(_)))
        .collect();
    for event in asked.iter().rev().step_by(asked.len() / 4 + 1) {
        let mut inquiry = Inquiry::begin(session, event.id);
        while !inquiry.work(session, u64::MAX) {}
        assert_eq!(inquiry.reason().chain.links.last().map(|link| link.event.id), Some(event.id));
    }
    for part in 1..=16 {
        session.go(Goal::Steps(steps * part / 16));
        assert!(!session.queries().is_empty());
        assert!(session.view(u64::MAX).liars.len() <= 3);
    }
}

mod long {
    use super::*;

    #[test]
    fn liars_stay_within_their_limit_and_fail_no_check() {
        for (lab, max_liars) in LABS.into_iter().flat_map(|lab| [(lab, 1), (lab, 2)]) {
            let mut most = 0;
            for seed in 0..60 {
                let drawn = drawn(lab, seed, max_liars);
                assert_eq!(drawn.violation(), None, "{lab:?}, seed {seed}");
                let world = &drawn.run.world;
                let nodes = drawn.trial.config.names().nodes().map(|(node, _)| node);
                let emptied = nodes.filter(|node| world.node(*node).disk.destroyed() > 0);
                most = most.max(world.liars().union(emptied.collect()).len());
            }
            assert_eq!(most, u32::from(max_liars), "{lab:?}");
        }
    }

    #[test]
    fn views_metrics_explanations_and_exports_can_read_runs_with_liars() {
        let wanted = if is_long_sample() { RUNS } else { 1 };
        for lab in Lab::ALL.into_iter().filter(|lab| lab.can_lie()) {
            let runs = (0..).map(|seed| drawn(lab, seed, 3));
            let split =
                runs.take(1_000).filter(|drawn| drawn.disagreement().is_some()).take(wanted);
            let read = split.map(|drawn| read_everything(&mut played(drawn.trial))).count();
            assert_eq!(read, wanted, "{lab:?}");
        }
    }
}
