//! The violations of coherence that a lost line excuses.

use lockstep_framework::check::coherence;
use lockstep_framework::check::coherence::{Memory, MemoryAction, MemoryAnswer};
use lockstep_framework::check::linearizability::{Operation, Verdict};
use lockstep_raft::store::Text;

use super::{as_verdict, unexplained};

/// Returns a history in which one processor writes each address, reads the new value, and then
/// reads the old one.
fn history() -> Vec<Operation<Memory>> {
    let does = |address: &str| {
        let at = || Text::from(address.to_owned());
        [
            (MemoryAction::Write(at(), 1), MemoryAnswer::Done),
            (MemoryAction::Read(at()), MemoryAnswer::Value(1)),
            (MemoryAction::Read(at()), MemoryAnswer::Value(0)),
        ]
    };
    let all = ["x.1", "y"].into_iter().flat_map(does);
    let operation = |(time_us, (action, answer))| Operation {
        client: Text::from("n1".to_owned()),
        action,
        called: time_us,
        returned: Some(time_us),
        answer: Some(answer),
    };
    (0..).zip(all).map(operation).collect()
}

#[test]
fn loss_of_one_line_does_not_excuse_another() {
    let detected = |lost: &[&str]| {
        let history = history();
        let verdict = as_verdict(&coherence::judge(&history, 1_000), &history);
        let Verdict::NotLinearizable(violation) = verdict else { panic!("it contradicts") };
        let lost = lost.iter().map(|line| (*line).to_owned()).collect();
        let (_, violation) = unexplained(history, &violation, &lost, 1_000)?;
        violation.key.map(|address| address.to_string())
    };
    assert_eq!(detected(&[]).as_deref(), Some("x.1"));
    assert_eq!(detected(&["y"]).as_deref(), Some("x.1"));
    assert_eq!(detected(&["x"]).as_deref(), Some("y"));
    assert_eq!(detected(&["x", "y"]), None);
}
