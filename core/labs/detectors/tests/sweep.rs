//! The sweep over the settings of failure detectors.

use lockstep_detectors::protocol::opinion::Detector;
use lockstep_detectors::sweep::{Dot, TRIED, sweep};
use lockstep_framework::lab::{Choice, Lab, LabConfig, Session, TimedChoice};
use lockstep_kernel::network::Transport;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::Probability;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{Moment, SECOND_US};
use lockstep_test_kit::sample::is_long_sample;

/// Returns the results of the settings from number `first` on, for a run of `seconds` seconds.
fn swept(config: &LabConfig, choices: Vec<TimedChoice>, seconds: u64, first: usize) -> Vec<Dot> {
    let mut session = Session::open(config, 1, choices);
    session.go(Goal::Moment(Moment::after(seconds * SECOND_US)));
    let parts: Vec<Vec<Dot>> = (first..).map_while(|part| Some(sweep(&session, part)?.0)).collect();
    assert_eq!(first + parts.len(), TRIED.len());
    parts.concat()
}

#[test]
fn a_fault_at_the_very_start_does_not_count_before_time_has_passed() {
    let config = LabConfig::default_of(Lab::Detectors);
    let first = |choices| {
        let mut session = Session::open(&config, 1, choices);
        session.go(Goal::Moment(Moment::after(0)));
        sweep(&session, 0).expect("there is a first setting")
    };
    assert_eq!(first(vec![(Moment::START, Choice::Pause(NodeId(1)))]), first(Vec::new()));
}

mod long {
    use super::*;

    #[test]
    fn a_longer_timeout_detects_later_with_fewer_false_positives() {
        let mut config = LabConfig::default_of(Lab::Detectors);
        config.transport = Transport::Datagrams;
        config.network.loss = Probability::from_parts(1 << 28).expect("6 %");
        let all = swept(&config, Vec::new(), 0, 0);
        for by in [Detector::Timeout, Detector::PhiCassandra] {
            let dots = || all.iter().filter(|dot| dot.by == by);
            assert!(dots().map(|dot| dot.found_us).is_sorted());
            assert!(dots().map(|dot| dot.mistakes).rev().is_sorted());
            assert!(dots().next().is_some_and(|dot| dot.mistakes > 50));
            assert_eq!(dots().next_back().map(|dot| dot.mistakes), Some(0));
        }
        let dot = all[0];
        assert_eq!(Dot::read(&dot.to_string()), Some(dot));
    }

    #[test]
    fn a_sweep_repeats_the_pauses_of_the_run() {
        let config = LabConfig::default_of(Lab::Detectors);
        let at = |time_ms: u64, choice| (Moment::after(time_ms * 1_000), choice);
        let (pause, resume) = (Choice::Pause(NodeId(1)), Choice::Resume(NodeId(1)));
        let choices = vec![at(10_000, pause), at(11_000, resume)];
        let by_timeout = |dots: Vec<Dot>| {
            let dots = dots.into_iter().filter(|dot| dot.by == Detector::Timeout);
            dots.map(|dot| (dot.value, dot.mistakes)).collect::<Vec<_>>()
        };
        // The last two settings have the timeouts of 500 and 800 ms.
        let first = if is_long_sample() { 0 } else { TRIED.len() - 2 };
        // The pause outlasts both timeouts, so each of the three others errs once a minute.
        let troubled = by_timeout(swept(&config, choices, 60, first));
        assert!(troubled.contains(&(500, 180)) && troubled.contains(&(800, 180)), "{troubled:?}");
        let quiet = by_timeout(swept(&config, Vec::new(), 60, first));
        assert!(quiet.contains(&(500, 0)), "{quiet:?}");
    }
}
