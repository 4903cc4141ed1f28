//! The quorums lab's own servers against results from outside: Stateright's model of ABD, and the
//! probabilities of Bailis and others, *Probabilistically Bounded Staleness* (PBS).

#![allow(clippy::disallowed_types, reason = "the search does not depend on the order of its sets")]

use std::collections::HashSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use lockstep_framework::check::linearizability::{Judge, Kv, Operation, Verdict};
use lockstep_kernel::clock::Clock;
use lockstep_kernel::event::EventId;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, NodeLuck, Output, Process, RawContext};
use lockstep_kernel::random::RandomStream;
use lockstep_quorums::Setting;
use lockstep_quorums::protocol::{
    Cluster, Message, Object, Put, ReadRepair, RequestId, Server, Sibling, Vector, Version,
    Versions, Writer,
};
use lockstep_raft::store::{self, Answer};

/// A message with its sender and its receiver.
type Flight = (NodeId, NodeId, Message);

/// Creates servers with the quorums R and W, and without anti-entropy.
fn servers(cluster: Cluster, [reads, writes]: [u64; 2], repair: ReadRepair) -> Vec<Server> {
    let server = |id| {
        let mut server = Server::of(id, cluster);
        server.set(Setting::ReadReplies as u16, reads);
        server.set(Setting::WriteAcks as u16, writes);
        server.set(Setting::ReadRepair as u16, repair as u64);
        server
    };
    cluster.servers.iter().map(server).collect()
}

fn cluster(servers: u8, replicas: u8, versions: Versions) -> Cluster {
    let (servers, replicas) = (NodeSet::first(servers), NodeSet::first(replicas));
    Cluster { servers, replicas, versions, timeout_us: 1 }
}

/// Lets a server handle a message, and returns those that it sends. Disks take no time.
fn deliver(servers: &mut [Server], (from, to, message): Flight) -> Vec<Flight> {
    let (clock, mut luck, mut outputs) =
        (Clock::default(), NodeLuck::new(RandomStream::new(1)), Vec::new());
    let mut context =
        RawContext::new(to, (&clock, 0), EventId::default(), &mut luck, &mut outputs, false);
    servers[to.index()].receive(from, message, &mut context);
    let sent = |output| match output {
        Output::Send { to: receiver, message, .. } => Some((to, receiver, message)),
        _ => None,
    };
    outputs.into_iter().filter_map(sent).collect()
}

fn request(client: NodeId, server: NodeId, number: u64, value: Option<&str>) -> Flight {
    let put = value.map(|value| Put { value: value.into(), context: Vector::default() });
    (client, server, Message::Request { number, key: "x".into(), put })
}

/// A state of the search. The history lists each answer's client and value, in order.
#[derive(Clone, PartialEq, Eq, Hash)]
struct State {
    servers: Vec<Server>,
    flights: Vec<Flight>,
    history: Vec<(usize, Option<store::Text>)>,
}

const VALUES: [&str; 2] = ["A", "B"];

/// Tells whether a finished history is linearizable. Each client puts at 0, and then gets at once.
fn is_linearizable(answers: &[(usize, Option<store::Text>)]) -> bool {
    let mut history: Vec<Operation<Kv>> = Vec::new();
    let mut put_answered = [None; 2];
    for (time, (client, value)) in (1..).zip(answers) {
        let (action, called, answer) = match put_answered[*client].replace(2 * time) {
            None => (store::Operation::Put("x".into(), VALUES[*client].into()), 0, Answer::Done),
            Some(at) => (store::Operation::Get("x".into()), at + 1, Answer::Value(value.clone())),
        };
        let (client, action) = (client.to_string().into(), action.into());
        history.push(Operation {
            client,
            action,
            called,
            returned: Some(2 * time),
            answer: Some(answer),
        });
    }
    history.sort_by_key(|operation| operation.called);
    let mut judge = Judge::new(&history, 1_000);
    while !judge.work(1_000) {}
    judge.verdict() == Some(&Verdict::Linearizable)
}

/// Tries every order of delivery among two servers and two clients, which each put and then get at
/// the other server. Returns the number of distinct histories, or `None` if one is not
/// linearizable.
fn search(quorums: [u64; 2]) -> Option<usize> {
    let client = |index: u8| NodeId(2 + index);
    let put = |it: u8| request(client(it), NodeId(it), 1, Some(VALUES[usize::from(it)]));
    let servers = servers(cluster(2, 2, Versions::Counter), quorums, ReadRepair::Blocking);
    let mut open = vec![State { servers, flights: vec![put(0), put(1)], history: Vec::new() }];
    let (mut seen, mut histories) = (HashSet::new(), HashSet::new());
    let hasher = BuildHasherDefault::<DefaultHasher>::default();
    while let Some(state) = open.pop() {
        if state.history.len() == 4 {
            if histories.insert(state.history.clone()) && !is_linearizable(&state.history) {
                return None;
            }
            continue;
        }
        assert!(!state.flights.is_empty(), "every request is answered");
        for index in 0..state.flights.len() {
            let mut next = state.clone();
            match next.flights.remove(index) {
                (from, to, Message::Answer { number, object }) => {
                    next.history.push((to.index() - 2, object.value()));
                    next.flights
                        .extend((number == 1).then(|| request(to, NodeId(1 - from.0), 2, None)));
                }
                flight => next.flights.extend(deliver(&mut next.servers, flight)),
            }
            next.flights.sort_by_cached_key(|flight| hasher.hash_one(flight));
            if seen.insert(next.clone()) {
                open.push(next);
            }
        }
    }
    Some(histories.len())
}

#[test]
fn every_schedule_of_staterights_model_is_linearizable() {
    let histories = search([2, 2]).expect("all are linearizable");
    assert!(histories > 6, "{histories} histories");
    assert_eq!(search([1, 1]), None, "the search can find a violation");
}

#[test]
fn a_read_of_one_random_replica_is_as_stale_as_the_formula_of_pbs_says() {
    const WRITES: u32 = 5;
    let write = |counter| {
        let version = Version { counter, writer: Writer { server: NodeId(0), incarnation: 0 } };
        let request = RequestId { client: NodeId(3), number: counter };
        Object::single(Versions::Counter, Sibling { version, request, value: "v".into() })
    };
    // Each digit of `quorums` is the one replica that a write reaches.
    let mut ages = Vec::new();
    for quorums in 0..3_usize.pow(WRITES) {
        let mut copies = [Object::default(), Object::default(), Object::default()];
        for index in 0..WRITES {
            let copy = &mut copies[quorums / 3_usize.pow(index) % 3];
            *copy = copy.merged(&write(u64::from(index) + 1));
        }
        ages.extend(copies.map(|it| u64::from(WRITES) - it.version().map_or(0, |it| it.counter)));
    }
    let per_mille =
        |last| (2_000 * ages.iter().filter(|age| **age < last).count() / ages.len()).div_ceil(2);
    assert_eq!([1, 2, 3, 5].map(per_mille), [333, 556, 704, 868]);
}

/// Returns the percentage of fresh reads directly after a write, with R = W = 1. Delays are
/// exponential: those of the writes have this mean, and all others 1 ms.
fn fresh_percent(write_mean_ms: f64) -> f64 {
    const TRIALS: u32 = 10_000;
    let (coordinator, client) = (NodeId(3), NodeId(4));
    let is_fresh = |trial: &u32| {
        let mut servers = servers(cluster(4, 3, Versions::Clock), [1, 1], ReadRepair::Off);
        let mut draws = (0..).map(|count| RandomStream::new((*trial).into()).draw(count, 0) >> 32);
        let mut queue = vec![(0.0, request(client, coordinator, 1, Some("A")))];
        loop {
            queue.sort_by(|one, other| f64::total_cmp(&other.0, &one.0));
            let (now_ms, flight) = queue.pop().expect("the read is answered");
            let sent = match flight {
                (.., Message::Answer { number: 1, .. }) => {
                    vec![request(client, coordinator, 2, None)]
                }
                (.., Message::Answer { object, .. }) => return object.value().is_some(),
                flight => deliver(&mut servers, flight),
            };
            for (flight, draw) in sent.into_iter().zip(&mut draws) {
                let mean_ms = match flight.2 {
                    Message::Request { .. } | Message::Answer { .. } => 0.0,
                    Message::Store { .. } => write_mean_ms,
                    _ => 1.0,
                };
                let uniform = (f64::from(u32::try_from(draw).unwrap()) + 0.5) / f64::from(u32::MAX);
                queue.push((now_ms - mean_ms * uniform.ln(), flight));
            }
        }
    };
    let fresh = (0..TRIALS).filter(is_fresh).fold(0.0, |count, _| count + 1.0);
    100.0 * fresh / f64::from(TRIALS)
}

#[test]
fn a_read_after_a_write_is_fresh_as_often_as_the_timed_model_of_pbs_says() {
    // The tolerances are three standard errors.
    for (write_mean_ms, expected, tolerance) in [(0.25, 94.2, 0.7), (10.0, 41.8, 1.5)] {
        let fresh = fresh_percent(write_mean_ms);
        assert!((fresh - expected).abs() < tolerance, "{write_mean_ms} ms: {fresh} %");
    }
}
