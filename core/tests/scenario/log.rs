//! The lines of a node's log.

use lockstep_core::lab::{Event, EventKind, Names, TraceEvent};
use lockstep_core::raft::note::VoteRefusal;
use lockstep_core::scenario::log_line;
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::process::NodeId;
use lockstep_scenario::test_support::text;

const NAMES: Names = Names {
    servers: 3,
    clients: 1,
    vault: false,
    collector: false,
    homes: 0,
    bus: false,
    producers: 0,
    keeper: false,
    ledger: false,
    coordinator: false,
    acceptors: 0,
    has_named_timers: false,
};

fn line(what: EventKind) -> Option<String> {
    let event =
        Event { id: EventId::new(7, 0), time_us: 1_000_340, node: NodeId(1), what, causes: vec![] };
    log_line(&event, NAMES)
}

#[test]
fn a_line_says_when_where_what_and_on_what_it_rests() {
    let (node, peer) = (NodeId(2), NodeId(0));
    for (what, expected) in [
        (EventKind::Started, "Started"),
        (EventKind::Noted(TraceEvent::LostTouch), "Lost touch"),
        (
            EventKind::Noted(TraceEvent::BecameLeader { term: 2, votes: 3 }),
            "Became leader term=2 votes=3",
        ),
        (
            EventKind::Noted(TraceEvent::BecameFollower { term: 2, leader: None }),
            "Became follower leader=- term=2",
        ),
        (
            EventKind::Noted(TraceEvent::RefusedVote {
                candidate: node,
                reason: VoteRefusal::Voted(peer),
            }),
            "Refused vote candidate=n3 reason=voted_for:n1",
        ),
        (EventKind::Disconnected { peer, epoch: 4 }, "Disconnected epoch=4 peer=n1"),
    ] {
        assert_eq!(line(what), Some(format!("1.000340 n2 {expected}")));
    }
}

#[test]
fn a_node_writes_nothing_down_that_it_cannot_know() {
    assert_eq!(line(EventKind::Queued), None);
    assert_eq!(line(EventKind::Persisted), None);
}

#[test]
fn a_value_of_several_words_stands_in_quotes() {
    for (value, expected) in
        [("n1", "n1"), ("n1 n2", "\"n1 n2\""), ("", "\"\""), ("a\nb", "\"a\\nb\"")]
    {
        assert_eq!(text(&value.into()), expected);
    }
}
