//! Brokers with a service time: their limit, what more of them gain, and the bottleneck that the
//! view names.

use lockstep_core::lab::Session;
use lockstep_core::labs::queue::bottleneck::Bottleneck;
use lockstep_core::labs::queue::ext::*;
use lockstep_core::labs::queue::rates::Rates;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;

use crate::progress::{played, verdict};

/// Plays two seconds of 500 messages a second, with more of `config`, `features` and `choices`.
fn loaded(config: &str, features: &str, choices: &str) -> Session {
    played(&format!(
        "{{ lockstep: 1, lab: 'queue', until: '2s', choices: [{choices}], config: {{ {config}
           load: {{ every: '2ms', groups: 0 }}, features: {{ credit: 50, {features} }} }} }}"
    ))
}

fn rates(session: &Session) -> Rates {
    session.view(0).queue().expect("a queue").rates.clone()
}

#[test]
fn a_broker_finishes_one_message_in_each_service_time() {
    let file = include_str!("../cases/runs/one-broker-does-it-all.json");
    let done = |file: &str| played(file).answer("done").parse::<u64>().unwrap();
    assert_eq!(done(file), 8_000);
    let slow = file.replace(r#""credit""#, r#""service_time": "1ms", "credit""#);
    assert!((190..=200).contains(&done(&slow)), "the puts have 200 ms");
}

#[test]
fn a_saturated_broker_keeps_its_place_on_the_ring() {
    let features = "window: 100, service_time: '50ms', grace: 0";
    let session = loaded("work: '1ms', request_timeout: '10s',", features, "");
    assert_eq!(session.view(0).queue().unwrap().ring.epoch, 1);
    assert!((0..3).all(|it| rates(&session).busy_percent(NodeId(it)) > 50));
    assert_eq!(verdict(&session, "ring_justified"), "holds");
}

#[test]
fn a_retry_takes_no_service_time() {
    let finished = |timeout| {
        let config = format!("brokers: 1, work: '1ms', request_timeout: '{timeout}',");
        rates(&loaded(&config, "window: 100, service_time: '10ms'", "")).finished
    };
    assert_eq!([finished("10s"), finished("50ms")], [100, 100]);
}

#[test]
fn a_shorter_service_time_applies_to_the_message_in_service() {
    let faster = "{ at: '500ms', set: 'service_time', to: '0.1ms' }";
    let session = loaded("work: '1ms',", "window: 50, service_time: '1s'", faster);
    assert!(rates(&session).finished > 450);
}

#[test]
fn the_bottleneck_is_the_part_at_which_messages_wait() {
    let slow_disks = "work: '1ms', disk: { sync: ['40ms', '40ms'] },";
    let one = Some(Bottleneck::Broker(NodeId(0)));
    for (config, features, choices, expected) in [
        ("work: '1ms',", "window: 50, service_time: '1ms'", "", None),
        ("work: '1ms', brokers: 1,", "window: 50, service_time: '4ms'", "", one),
        ("work: '1ms',", "window: 2, service_time: '1ms'", "", Some(Bottleneck::Window)),
        (slow_disks, "window: 20", "", Some(Bottleneck::Disks)),
        ("work: '6ms',", "window: 50", "", Some(Bottleneck::Consumers)),
        ("work: '1ms',", "window: 50", "{ at: '1s', crash: 'n1' }", None),
    ] {
        assert_eq!(rates(&loaded(config, features, choices)).bottleneck, expected, "{features}");
    }
}

#[test]
fn the_load_follows_its_percentage() {
    let half = "{ at: '500ms', set: 'load_percent', to: 50 }";
    let Rates { offered, finished, .. } = rates(&loaded("work: '1ms',", "window: 50", half));
    assert!(offered.abs_diff(250) < 15 && finished.abs_diff(250) < 15, "{offered}, {finished}");
}

#[test]
fn a_service_time_is_written_with_its_unit() {
    let file = |time: &str| {
        Scenario::from_json(&format!(
            "{{ lockstep: 1, lab: 'queue', config: {{ features: {{ service_time: {time} }} }} }}"
        ))
    };
    assert!(file("'320us'").unwrap().to_json().contains(r#""service_time": "0.32ms""#));
    assert!(file("1").unwrap_err().to_string().contains("must be a time with its unit"));
    assert!(file("'2s'").unwrap_err().to_string().contains("between 0s and 1s"));
}
