//! What became of a client's wishes for locks, as its record and the table's journal have it.

use lockstep_framework::lab::{NodeName, Session};
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;
use lockstep_locks::ext::*;
use lockstep_locks::operation_outcome::{Became, Turn, Wait};
use lockstep_locks::protocol::command::Cause;
use lockstep_scenario::{Scenario, story};

const C1: NodeName = NodeName::Client(1);
const C2: NodeName = NodeName::Client(2);

fn after(mut session: Session, time_ms: u64) -> Session {
    session.go(Goal::Moment(Moment::after(time_ms * 1_000)));
    session
}

fn told(session: &Session, client: NodeName) -> Vec<String> {
    let wait = |Wait { client, resource, holder }: &Wait| format!("{client} {resource} {holder}");
    let turn = |turn: &Turn| match &turn.became {
        Became::Granted { resource, .. } => format!("has {resource}"),
        Became::Queued { resource, holders } => {
            let holders: Vec<String> = holders.iter().map(ToString::to_string).collect();
            format!("waits for {resource}: {}", holders.join(" "))
        }
        Became::Refused { resource, .. } => format!("is refused {resource}"),
        Became::TimedOut { resource } => format!("gives {resource} up"),
        Became::Aborted { cause, waits } => {
            let waits: Vec<String> = waits.iter().map(wait).collect();
            format!("{}: {}", cause.name(), waits.join(", "))
        }
    };
    session.lock_outcome(client).iter().map(turn).collect()
}

#[test]
fn a_victim_is_told_round_which_circle_everybody_waited() {
    let session = after(story!("lock-opposite-order").scenario().open(), 590);
    let aborted = ["has stock", "waits for orders: c1", "deadlock: c2 orders c1, c1 stock c2"];
    assert_eq!(told(&session, C2)[..3], aborted);
    assert_eq!(told(&session, C2)[3..], ["has stock", "has orders"], "it tries again");
    assert_eq!(told(&session, C1), ["has orders", "waits for stock: c2", "has stock"]);
    let turns = session.lock_outcome(C2);
    assert!(turns.is_sorted_by_key(|turn| turn.at_us), "{turns:?}");
}

/// Two clients that lock two things in opposite order, c1 first.
fn opposite(policy: &str) -> Session {
    let text = r#"{ "lockstep": 1, "lab": "locks", "until": "800ms",
        "config": { "servers": 3, "clients": 2, "resources": ["orders", "stock"],
                    "election_timeout": ["2s", "3s"], "features": { "policy": "POLICY" } },
        "choices": [
            { "at": "20ms", "timeout": "n1" },
            { "at": "100ms", "client": "c1", "run": "lock orders x; work 300ms; lock stock x" },
            { "at": "130ms", "client": "c2",
              "run": "lock stock x; work 60ms; lock orders x" } ] }"#;
    Scenario::from_json(&text.replace("POLICY", policy)).expect("a scenario").open()
}

/// The first time that a client is told why it was aborted, and for whom.
fn first_abort(policy: &str) -> (NodeName, Cause, Vec<Wait>) {
    let mut session = opposite(policy);
    for time_ms in (100..800).step_by(10) {
        session = after(session, time_ms);
        for client in [C1, C2] {
            for turn in session.lock_outcome(client) {
                if let Became::Aborted { cause, waits } = turn.became {
                    return (client, cause, waits);
                }
            }
        }
    }
    panic!("nobody is aborted by {policy}");
}

#[test]
fn whoever_yields_to_an_older_one_is_told_to_whom_and_for_what() {
    let wait = |client, resource: &str, holder| Wait { client, resource: resource.into(), holder };
    let younger = (C2, Cause::Died, vec![wait(C2, "orders", C1)]);
    assert_eq!(first_abort("wait_die"), younger);
    assert_eq!(first_abort("wound_wait"), (C2, Cause::Wounded, vec![wait(C1, "stock", C2)]));
    assert_eq!(first_abort("no_wait"), (C2, Cause::NoWait, vec![wait(C2, "orders", C1)]));
}

#[test]
fn after_a_long_time_it_is_still_told_who_is_in_the_way() {
    let session = after(story!("lock-busy-shop").scenario().open(), 9_000);
    let outcomes = session.names().nodes().map(|(_, name)| session.lock_outcome(name));
    let turns: Vec<Turn> = outcomes.flatten().collect();
    assert!(
        turns.iter().any(
            |turn| matches!(&turn.became, Became::Queued { holders, .. } if !holders.is_empty())
        )
    );
}
