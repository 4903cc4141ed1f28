//! The whole system after its faults have ended, and the rare faults of random runs.

use lockstep_core::check::{Assumption, Check};
use lockstep_core::lab::faults::{Outcome, RandomOptions, draw};
use lockstep_core::lab::{Lab, Session};
use lockstep_core::labs::system::checks::ShopCheck;
use lockstep_core::scenario::Scenario;

use crate::progress::{played, verdict};

const ORDER: &str = "client: 'c1', run: 'lock book x; ask price book; write below 10; ask send'";

fn shop(config: &str, choices: &str, until: &str) -> Session {
    played(&format!(
        "{{ lockstep: 1, lab: 'system', until: '{until}',
            config: {{ {config} }}, choices: [{choices}] }}"
    ))
}

#[test]
fn the_deadline_applies_again_when_a_fault_has_ended() {
    for (fault, end) in [
        ("network: { loss: 0.3 }", "network: { loss: 0 }"),
        ("clock: 'n2', rate: 2", "clock: 'n2', rate: 1"),
        ("clock: 'c1', jump: '-1s'", "clock: 'c1', jump: '1s'"),
        ("disk: 'n2', sync: 'hung'", "disk: 'n2', sync: 'normal'"),
        ("set: 'copies', to: 1", "set: 'copies', to: 2"),
    ] {
        let choices = format!(
            "{{ at: '1s', {fault} }}, {{ at: '1.2s', {end} }},
             {{ at: '3s', crash: 'n2' }}, {{ at: '4s', {ORDER} }}"
        );
        assert_eq!(verdict(&shop("", &choices, "9s"), "shipped_in_time"), "holds", "{fault}");
        let stuck = shop("bugs: ['home_never_moves']", &choices, "14s");
        assert_eq!(verdict(&stuck, "shipped_in_time"), "fails", "{fault}");
    }
}

#[test]
fn a_shop_that_stays_stuck_after_its_faults_fails_under_any_settings() {
    let choices = format!(
        "{{ at: '1s', crash: 'n2' }}, {{ at: '2s', restart: 'n2' }}, {{ at: '3s', {ORDER} }}"
    );
    let unusual = "features: { copies: 3 }";
    let verdicts = |session| ["shipped_in_time", "shop_recovers"].map(|it| verdict(&session, it));
    assert_eq!(verdicts(shop(unusual, &choices, "1.5s")), ["settings_changed", "nodes_failed"]);
    assert_eq!(verdicts(shop(unusual, &choices, "9s")), ["settings_changed", "holds"]);
    let with_bug = format!("{unusual}, bugs: ['home_never_moves']");
    assert_eq!(verdicts(shop(&with_bug, &choices, "40s")), ["settings_changed", "fails"]);
}

#[test]
fn retries_that_outgrow_the_leaders_log_excuse_an_order_that_waits_for_its_lock() {
    let config = |max_entries| {
        format!(
            "machines: 2, shops: 3, load: {{ every: '8ms' }}, most_entries: {max_entries},
            disk: {{ sync: ['11ms', '22ms'] }}, request_timeout: '53ms', heartbeat: '20ms',
            network: {{ delay: ['1ms', '2ms'] }}, features: {{ lease: 263, cache_lease: 0 }}"
        )
    };
    let verdicts = [1, 64].map(|it| verdict(&shop(&config(it), "", "40s"), "shop_recovers"));
    assert_eq!(verdicts, ["overloaded", "holds"]);
}

mod long {
    use super::*;

    #[test]
    fn most_random_runs_end_with_an_order_that_ships() {
        let demand = RandomOptions { lab: Lab::System, ..RandomOptions::default() };
        let shipped = (Check::from(ShopCheck::ShopRecovers), Outcome::Holds);
        let judged =
            (0..40).filter(|seed| draw(*seed, demand).outcomes().contains(&shipped)).count();
        assert!(judged >= 28, "{judged} of 40");
    }

    #[test]
    fn random_runs_extend_transactions_lose_any_disk_and_outlast_a_deadline_with_loss() {
        let trials = |lab| {
            (0..1_000).map(move |seed| {
                draw(seed, RandomOptions { lab, ..RandomOptions::default() }).trial
            })
        };
        for (lab, choice) in [
            (Lab::Locks, r#""extend": "read""#),
            (Lab::System, r#""extend": "ask price"#),
            (Lab::Queue, r#""destroy_disk": "keeper""#),
        ] {
            assert!(
                trials(lab).any(|it| Scenario::of_trial(&it).to_json().contains(choice)),
                "{choice}"
            );
        }
        let is_late_by_loss = |seed| {
            let run = draw(seed, RandomOptions { lab: Lab::Cache, ..RandomOptions::default() }).run;
            let verdict = run.monitor.verdict(Check::named("answered").unwrap());
            verdict.assumption() == Some(Assumption::NetworkLossy) && verdict.failure().is_some()
        };
        assert!((0..1_000).any(is_late_by_loss));
    }
}
