//! The names of nodes and messages.

use lockstep_core::lab::names::{MessageName, Names, NotAName};
use lockstep_core::sim::process::NodeId;

const NAMES: Names = Names {
    servers: 3,
    clients: 2,
    vault: true,
    collector: true,
    homes: 0,
    bus: false,
    producers: 0,
    keeper: false,
    ledger: false,
    coordinator: false,
    acceptors: 0,
    has_named_timers: false,
};

#[test]
fn every_node_has_a_name_that_leads_back_to_it() {
    let names: Vec<String> = NAMES.nodes().map(|(_, name)| name.to_string()).collect();
    assert_eq!(names, ["n1", "n2", "n3", "c1", "c2", "vault", "collector"]);
    assert!(NAMES.nodes().all(|(node, name)| NAMES.id(name) == Some(node)));
}

#[test]
fn caches_are_called_as_servers_are() {
    for (homes, bus, last) in [(2, false, vec!["h1", "h2"]), (0, true, vec!["bus"])] {
        let names = Names { servers: 2, homes, bus, ..Names::default() };
        let all: Vec<String> = names.nodes().map(|(_, name)| name.to_string()).collect();
        assert_eq!(all, [vec!["n1", "n2"], last].concat());
        assert!(names.nodes().all(|(node, name)| names.id(name) == Some(node)));
    }
}

#[test]
fn who_is_around_a_queue_has_a_name() {
    let (servers, clients, producers) = (2, 1, 2);
    let names = Names { keeper: true, ledger: true, ..Names::default() };
    let names = Names { servers, clients, producers, ..names };
    let all: Vec<String> = names.nodes().map(|(_, name)| name.to_string()).collect();
    assert_eq!(all, ["n1", "n2", "c1", "p1", "p2", "keeper", "ledger"]);
    assert!(names.nodes().all(|(node, name)| names.id(name) == Some(node)));
}

#[test]
fn the_coordinator_and_its_acceptors_follow_the_clients() {
    let names = Names { servers: 2, clients: 1, ..Names::default() };
    let names = Names { coordinator: true, acceptors: 2, ..names };
    let all: Vec<String> = names.nodes().map(|(_, name)| name.to_string()).collect();
    assert_eq!(all, ["n1", "n2", "c1", "coordinator", "a1", "a2"]);
    for (node, text) in (0..).map(NodeId).zip(all) {
        assert_eq!(text.parse().ok().and_then(|name| names.id(name)), Some(node));
    }
}

#[test]
fn names_of_nobody_are_refused() {
    for text in ["", "n", "n0", "n4", "c3", "n01", "n+1", "x1", "n1 ", "é1"] {
        let node = text.parse().ok().and_then(|name| NAMES.id(name));
        assert_eq!(node, None, "{text:?}");
    }
}

#[test]
fn messages_have_one_written_form() {
    for text in ["n1>n3#17", "c1>n2#1.2"] {
        assert_eq!(text.parse::<MessageName>().map(|name| name.to_string()).as_deref(), Ok(text));
    }
    for text in ["n1>n3", "n1>n3#", "n1>n3#017", "n1>n3#1.0", "n1n3#1", "n1>n3#1.1.1"] {
        assert_eq!(text.parse::<MessageName>(), Err(NotAName), "{text:?}");
    }
}
