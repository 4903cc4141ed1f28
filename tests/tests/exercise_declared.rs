//! Exercises and "Find the planted bug" in declared labs.

use lockstep_core::exercise::Assignment;
use lockstep_core::lab::faults::{MAX_SEEDS, RandomOptions, draw};
use lockstep_core::lab::renaming::renamed;
use lockstep_core::lab::{Choice, Lab, LabConfig, Names};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::MoveKind;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::bounds::Bounds;

const REPLICATED: &str = "{ lockstep: 1, lab: 'commit', until: '1s',
    config: { protocol: 'replicated' },
    choices: [{ at: '10ms', client: 'c1', pay: { from: 'n1', to: 'n3', amount: 1 } },
        { at: '20ms', cut: ['coordinator', 'a2'] }],
    exercise: { task: 'Block n1.', allow: ['crash'], max_moves: 1, goal: ['locked n1 is yes'],
        vary: { roles: [['n1', 'n2', 'n3']] } } }";

#[test]
fn a_variant_renames_servers_in_requests_and_queries_and_keeps_the_other_nodes() {
    let exercise = Assignment::new(&Scenario::from_json(REPLICATED).unwrap()).unwrap();
    let names = exercise.config().names();
    for student in (1..=20).map(|number| number.to_string()) {
        let (variant, own) = (exercise.variant(&student), exercise.for_student(&student));
        let [payer, payee] = ["n1", "n3"]
            .map(|name| names.name(variant.node(names.id(name.parse().unwrap()).unwrap())));
        let [(_, Choice::Operate { operation, .. }), cut] = &own.start().choices[..] else {
            panic!("the script is a request and a cut");
        };
        assert_eq!(operation.to_string(), format!("pay {payer} {payee} 1"));
        assert_eq!(own.exercise().goal[0].condition, format!("locked {payer} is yes"));
        assert_eq!(*cut, exercise.start().choices[1]);
    }
}

#[test]
fn a_request_about_a_server_that_is_gone_has_no_translation() {
    let Scenario { config, choices, .. } = Scenario::from_json(REPLICATED).unwrap();
    let (names, pay) = (config.names(), &choices[0].1);
    assert!(renamed(pay, names, Names { servers: 4, ..names }).is_some());
    assert_eq!(renamed(pay, names, Names { servers: 2, ..names }), None);
}

#[test]
fn the_moves_follow_from_the_manifest_and_the_configuration() {
    let allows = |fields: &str, name: &str| {
        let config = Scenario::from_json(&format!("{{ lockstep: 1, {fields} }}")).unwrap().config;
        MoveKind::all(&config).contains(&MoveKind::named(name))
    };
    let (single, multi) = ("lab: 'paxos'", "lab: 'paxos', config: { log: true }");
    assert!(allows(single, "propose") && !allows(single, "put"));
    assert!(allows(multi, "put") && !allows(multi, "propose"));
    assert!(allows(multi, "timeout") && !allows("lab: 'commit'", "timeout"));
}

/// Returns the parameters that select a variant of the protocol: switches and named options.
fn mode(config: &LabConfig) -> Vec<u64> {
    let rows = config.lab().manifest().unwrap().parameters.iter();
    let pairs = rows.zip(&config.declared().unwrap().parameters);
    let pairs = pairs.filter(|(row, _)| row.bounds == Bounds::SWITCH || !row.options.is_empty());
    pairs.map(|(_, value)| *value).collect()
}

mod long {
    use super::*;

    #[test]
    fn each_bug_of_a_quiz_can_be_found_and_its_configuration_does_not_name_it() {
        for manifest in Lab::manifests() {
            let modes = |bug| [0, 1].map(|seed| mode(&manifest.quiz_config(bug, seed)));
            for bug in manifest.all_bugs() {
                let config = manifest.quiz_config(bug, 0);
                assert_eq!(Scenario { config, ..Scenario::default() }.check(), Ok(()), "{bug:?}");
                let mut missing = modes(bug).to_vec();
                for own in &missing {
                    let alike = manifest.all_bugs().filter(|other| modes(*other).contains(own));
                    assert!(alike.count() >= manifest.bugs.len().min(4), "{}", bug.name());
                }
                // The bug's story shows it with its own parameters. Random runs must with any
                // others.
                let story = Story::of_bug(bug).scenario();
                missing.retain(|own| *own != mode(&story.config));
                for seed in 0..MAX_SEEDS {
                    if missing.is_empty() {
                        break;
                    }
                    let drawn = draw(seed, RandomOptions::of(bug));
                    if drawn.violation().is_some() {
                        missing.retain(|own| *own != mode(&drawn.trial.config));
                    }
                }
                assert!(
                    missing.is_empty(),
                    "{} does not show with the parameters {missing:?}",
                    bug.name()
                );
            }
        }
    }
}
