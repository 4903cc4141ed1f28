//! One disk that slows down or hangs raises no false alarm in any lab, and hides no later failure.

use lockstep_core::check::{Assumption, Check, Verdict};
use lockstep_core::lab::faults::{RandomOptions, draw};
use lockstep_core::lab::{Choice, Lab, LabConfig, Session};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::MoveKind;
use lockstep_core::sim::disk::DiskSpeed;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;

fn labs() -> impl Iterator<Item = Lab> {
    Lab::ALL.into_iter().filter(|lab| lab.has_disks())
}

fn played(lab: Lab, until: &str, rest: &str) -> Session {
    let text = format!("{{ lockstep: 1, lab: '{}', until: '{until}', {rest} }}", lab.name());
    let scenario = Scenario::from_json(&text).unwrap_or_else(|problem| panic!("{problem}"));
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

fn verdict(session: &Session, name: &str) -> Verdict {
    let check = Check::named(name).expect("a check");
    session.checks().into_iter().find(|report| report.check == check).expect(name).verdict
}

#[test]
fn no_check_fails_in_any_lab_while_a_disk_is_faulty_or_after_it_recovers() {
    for lab in labs() {
        let has_load = matches!(lab, Lab::Raft | Lab::Queue | Lab::System);
        let config = if has_load { "config: { load: { every: '300ms' } }," } else { "" };
        for sync in ["400ms", "hung"] {
            let choices = format!(
                "{config} choices: [{{ at: 0, disk: 'n1', sync: '{sync}' }},
                                    {{ at: '12s', disk: 'n1', sync: 'normal' }}]"
            );
            for report in played(lab, "24s", &choices).checks() {
                assert!(!matches!(report.verdict, Verdict::Fails(_)), "{lab:?} {sync}: {report:?}");
            }
        }
    }
}

#[test]
fn liveness_is_not_applicable_while_the_disks_of_a_majority_hang() {
    let hung = |node| format!("{{ at: 0, disk: '{node}', sync: 'hung' }}");
    let session = played(Lab::Raft, "12s", &format!("choices: [{}]", hung("n1")));
    assert_eq!(verdict(&session, "majority_suffices"), Verdict::Holds);
    let majority = ["n1", "n2", "n3"].map(hung).join(", ");
    let session = played(Lab::Raft, "12s", &format!("choices: [{majority}]"));
    assert_eq!(verdict(&session, "liveness").assumption(), Some(Assumption::DisksSlow));
}

#[test]
fn checks_apply_again_once_the_disk_has_recovered_or_its_server_is_down() {
    let run = |bug: &str, then: &str| {
        let rest = format!(
            "config: {{ load: {{ every: '100ms' }}, bugs: ['{bug}'] }},
             choices: [{{ at: 0, disk: 'n1', sync: 'hung' }}, {{ at: '1s', {then} }}]"
        );
        played(Lab::Raft, "15s", &rest)
    };
    let recovered = run("heartbeats_ignored", "disk: 'n1', sync: 'normal'");
    assert_eq!(verdict(&recovered, "leader_stays").name(), "fails");
    let crashed = run("waits_for_all", "crash: 'n1'");
    assert_eq!(verdict(&crashed, "majority_suffices").name(), "fails");
}

#[test]
fn only_a_lab_with_disks_allows_the_choice_and_the_move() {
    let choice = Choice::Disk { node: NodeId(0), speed: DiskSpeed::Hung };
    for lab in Lab::ALL {
        let config = LabConfig::default_of(lab);
        let has_disks = !matches!(lab, Lab::Cache | Lab::Generals);
        assert_eq!(config.allows(&choice), has_disks, "{lab:?}");
        assert_eq!(MoveKind::all(&config).contains(&MoveKind::named("disk")), has_disks);
        assert_eq!(MoveKind::of(&choice, &config), Some(MoveKind::Disk));
    }
}

mod long {
    use super::*;

    #[test]
    fn random_runs_hang_a_disk_now_and_then() {
        let hangs = |choice: &Choice| matches!(choice, Choice::Disk { speed: DiskSpeed::Hung, .. });
        for lab in labs() {
            let demand = RandomOptions { lab, ..RandomOptions::default() };
            let has_one = |seed| draw(seed, demand).trial.choices.iter().any(|(_, it)| hangs(it));
            assert!((0..200).any(has_one), "{lab:?}");
        }
    }
}
