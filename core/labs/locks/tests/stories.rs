//! The lock lab's gallery keeps its promises: each story shows what its title asks about.
//!
//! The claims of each story, of its captions too, are checked on its run, so that a change of the
//! engine cannot quietly turn a story into another one.

use lockstep_framework::check::Verdict;
use lockstep_framework::lab::{Event, Lab, NodeName, Session};
use lockstep_framework::registry::messages::traced;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{MILLISECOND_US, Moment};
use lockstep_locks::ext::*;
use lockstep_locks::protocol::Owner;
use lockstep_locks::protocol::command::Cause;
use lockstep_locks::protocol::mode::Mode;
use lockstep_locks::protocol::note::TraceEvent as LockEvent;
use lockstep_locks::view::{LockerView, LocksView, ShelfView};
use lockstep_scenario::gallery::{Section, Story};
use lockstep_scenario::{Cursor, Scenario, story};

/// The stories in which nothing is broken.
fn questions() -> impl Iterator<Item = Story> {
    Section::Of(Lab::Locks).stories()
}

/// A story on one of its branches, up to a time.
fn at(story: Story, branch: usize, time_us: u64) -> Session {
    let scenario = story.scenario();
    let cursor = Some(Cursor { branch, at: Moment::after(time_us) });
    let mut session = Scenario { cursor, ..scenario }.open();
    while !session.work(1_000) {}
    session
}

/// A story on one of its branches, at its end.
fn grown(story: Story, branch: usize) -> Session {
    at(story, branch, story.scenario().until_us)
}

fn played(story: Story) -> Session {
    grown(story, 0)
}

fn locks(session: &Session) -> LocksView {
    session.view(8).locks().cloned().expect("it is a lock lab")
}

/// What was told of the lock manager, and when.
fn told(session: &Session) -> Vec<(u64, LockEvent)> {
    let note = |event: Event| Some((event.time_us, traced::<LockEvent>(&event.what)?.clone()));
    session.events(0, session.steps()).into_iter().filter_map(note).collect()
}

/// Clients, by what the page calls them.
fn owner(session: &Session, number: u8) -> Owner {
    let node = session.names().id(NodeName::Client(number));
    node.expect("there is such a client").into()
}

fn name(session: &Session, owner: Owner) -> NodeName {
    session.names().name(owner.node().expect("clients are nodes"))
}

/// Who was granted what by waiting or not, in order: the client, the resource, the mode.
fn grants(session: &Session) -> Vec<(NodeName, String, Mode)> {
    let grant = |(_, note): (u64, LockEvent)| match note {
        LockEvent::Granted { owner, resource, mode, .. } => {
            Some((name(session, owner), resource.to_string(), mode))
        }
        _ => None,
    };
    told(session).into_iter().filter_map(grant).collect()
}

fn tokens(session: &Session) -> Vec<u64> {
    let token = |(_, note): (u64, LockEvent)| match note {
        LockEvent::Granted { token, .. } => Some(token),
        _ => None,
    };
    told(session).into_iter().filter_map(token).collect()
}

/// Who was aborted, and why, in order.
fn aborts(session: &Session) -> Vec<(NodeName, Cause)> {
    let abort = |(_, note): (u64, LockEvent)| match note {
        LockEvent::Aborted { owner, cause } => Some((name(session, owner), cause)),
        _ => None,
    };
    told(session).into_iter().filter_map(abort).collect()
}

/// How many waited in each deadlock that was found.
fn deadlocks(session: &Session) -> Vec<u64> {
    let found = |(_, note): (u64, LockEvent)| match note {
        LockEvent::DeadlockFound { length, .. } => Some(u64::from(length)),
        _ => None,
    };
    told(session).into_iter().filter_map(found).collect()
}

/// When something of this kind was told first.
fn first(session: &Session, is_it: impl Fn(&LockEvent) -> bool) -> u64 {
    let found = told(session).into_iter().find(|(_, note)| is_it(note));
    found.expect("it was told").0
}

fn shelf(session: &Session, resource: &str) -> ShelfView {
    let shelves = locks(session).vault.shelves;
    shelves.into_iter().find(|shelf| shelf.resource == resource).expect("it is there")
}

fn ended(session: &Session) -> Vec<u64> {
    locks(session).clients.iter().map(|client| client.ended).collect()
}

fn cycle(session: &Session) -> Vec<NodeName> {
    locks(session).cycle
}

const fn c(number: u8) -> NodeName {
    NodeName::Client(number)
}

#[test]
fn opposite_orders_deadlock_and_the_youngest_gives_way_and_tries_again() {
    let waiting = at(story!("lock-opposite-order"), 0, 213 * MILLISECOND_US);
    assert_eq!(cycle(&waiting).len(), 2);
    let session = played(story!("lock-opposite-order"));
    assert_eq!((deadlocks(&session), aborts(&session)), (vec![2], vec![(c(2), Cause::Deadlock)]));
    assert_eq!(ended(&session), [1, 1]);
    let began = |attempt| {
        let wanted = LockEvent::Began { transaction: 1, attempt };
        first(&session, |note| *note == wanted)
    };
    let aborted = first(&session, |note| matches!(note, LockEvent::Aborted { .. }));
    assert!(began(1) < aborted && aborted < began(2));
    assert_eq!(locks(&session).resources.iter().map(|one| one.holders.len()).sum::<usize>(), 0);
}

#[test]
fn one_victim_breaks_a_ring_of_three() {
    let chain = at(story!("lock-ring"), 0, 244 * MILLISECOND_US);
    assert_eq!((locks(&chain).edges.len(), cycle(&chain)), (2, vec![]));
    assert_eq!(cycle(&at(story!("lock-ring"), 0, 261 * MILLISECOND_US)).len(), 3);
    let session = played(story!("lock-ring"));
    assert_eq!((deadlocks(&session), aborts(&session)), (vec![3], vec![(c(3), Cause::Deadlock)]));
    assert_eq!(ended(&session), [1, 1, 1]);
}

#[test]
fn two_upgrades_of_one_lock_wait_for_each_other_and_no_update_is_lost() {
    let waiting = at(story!("lock-both-upgrade"), 0, 220 * MILLISECOND_US);
    let stock = &locks(&waiting).resources[0];
    assert_eq!((stock.holders.len(), stock.queue.len()), (2, 2));
    assert!(stock.queue.iter().all(|waiter| waiter.upgrade));
    let session = played(story!("lock-both-upgrade"));
    assert_eq!(aborts(&session), [(c(2), Cause::Deadlock)]);
    let modes: Vec<Mode> = grants(&session).into_iter().map(|(_, _, mode)| mode).collect();
    use Mode::{Exclusive, Shared};
    assert_eq!(modes, [Shared, Shared, Exclusive, Shared, Exclusive]);
    assert!(tokens(&session).is_sorted_by(|one, other| one < other), "an upgrade has a new token");
    let stock = shelf(&session, "stock");
    assert_eq!((stock.value, stock.lost), (2, 0));
}

#[test]
fn a_soft_cycle_is_resolved_by_a_reader_that_overtakes() {
    let waiting = at(story!("lock-soft-cycle"), 0, 336 * MILLISECOND_US);
    let soft: Vec<_> = locks(&waiting).edges.into_iter().filter(|edge| edge.soft).collect();
    assert_eq!(cycle(&waiting).len(), 3);
    assert_eq!(soft.iter().map(|edge| (edge.from, edge.to)).collect::<Vec<_>>(), [(c(3), c(2))]);
    let session = played(story!("lock-soft-cycle"));
    assert_eq!((deadlocks(&session), aborts(&session)), (vec![3], vec![]));
    let [reader, writer] = [3, 2].map(|number| owner(&session, number));
    let overtook = LockEvent::Overtook { owner: reader, before: writer };
    assert!(told(&session).iter().any(|(_, note)| *note == overtook));
    assert_eq!(ended(&session), [1, 1, 1]);
}

#[test]
fn a_writer_gets_its_turn_among_readers_without_end() {
    let session = played(story!("lock-reader-stream"));
    let writer = owner(&session, 4);
    let queued =
        first(&session, |note| matches!(note, LockEvent::Queued { owner, .. } if *owner == writer));
    let granted = first(
        &session,
        |note| matches!(note, LockEvent::Granted { owner, .. } if *owner == writer),
    );
    assert!(granted - queued < 100 * MILLISECOND_US, "after one reader's time");
    let is_between = |(at_us, note): &(u64, LockEvent)| {
        queued < *at_us && *at_us < granted && matches!(note, LockEvent::Granted { .. })
    };
    assert!(!told(&session).iter().any(is_between), "nobody goes in before it");
    let together = told(&session)
        .into_iter()
        .filter(|(at_us, note)| {
            *at_us > granted && matches!(note, LockEvent::Granted { mode: Mode::Shared, .. })
        })
        .map(|(at_us, _)| at_us);
    let together: Vec<u64> = together.take(3).collect();
    assert!(together.iter().all(|at_us| *at_us == together[0]), "readers go in together");
    let readers = &ended(&session)[..3];
    assert!(readers.iter().all(|count| *count >= 4), "{readers:?}");
}

#[test]
fn a_queue_outlives_its_leader() {
    let queue = |time_ms: u64| {
        let view = locks(&at(story!("lock-leader-crash"), 0, time_ms * MILLISECOND_US));
        let queue = view.resources[0].queue.iter().map(|waiter| waiter.client);
        (view.resources[0].holders[0].client, queue.collect::<Vec<_>>())
    };
    let expected = (c(1), vec![c(2), c(3), c(4)]);
    assert_eq!((queue(300), queue(602)), (expected.clone(), expected));
    let session = played(story!("lock-leader-crash"));
    let who: Vec<NodeName> = grants(&session).into_iter().map(|(client, _, _)| client).collect();
    assert_eq!(who, [c(1), c(2), c(3), c(4)], "to each once, and in order");
    assert_eq!(tokens(&session), [1, 2, 3, 4]);
    assert_eq!(ended(&session), [1, 1, 1, 1]);
    let leader = |time_ms| {
        let session = at(story!("lock-leader-crash"), 0, time_ms * MILLISECOND_US);
        session.view(8).situation.leader
    };
    assert_eq!((leader(300), leader(602)), (Some(NodeName::Server(1)), Some(NodeName::Server(2))));
    assert_eq!(locks(&session).metrics.expired, 0);
}

#[test]
fn a_stale_token_is_refused_and_without_fencing_an_update_is_lost() {
    let [fenced, open] = [0, 1].map(|branch| grown(story!("lock-paused-client"), branch));
    let stale = |session: &Session| {
        let is_stale =
            |note: &LockEvent| matches!(note, LockEvent::Stale { token: 1, seen: 2, .. });
        told(session).iter().filter(|(_, note)| is_stale(note)).count()
    };
    assert_eq!((stale(&fenced), stale(&open)), (1, 0));
    for session in [&fenced, &open] {
        assert_eq!(locks(session).metrics.expired, 1);
        assert_eq!(ended(session), [1, 1]);
    }
    let shelf = |session| {
        let ShelfView { value, writes, lost, .. } = shelf(session, "stock");
        (value, writes, lost)
    };
    assert_eq!((shelf(&fenced), shelf(&open)), ((2, 2, 0), (1, 2, 1)));
    let believing = at(story!("lock-paused-client"), 0, 900 * MILLISECOND_US);
    let LockerView { holds, paused, .. } = &locks(&believing).clients[0];
    assert!(*paused && !holds[0].valid, "it believes what is so no more");
}

#[test]
fn wait_die_aborts_sooner_and_more_often_than_wound_wait() {
    let [die, wound] = [0, 1].map(|branch| grown(story!("lock-prevention"), branch));
    assert_eq!(aborts(&die), [(c(2), Cause::Died); 3]);
    assert_eq!(aborts(&wound), [(c(2), Cause::Wounded)]);
    for session in [&die, &wound] {
        assert_eq!((deadlocks(session), ended(session)), (vec![], vec![1, 1]));
    }
    let lost = |session: &Session| {
        let aborted = first(session, |note| matches!(note, LockEvent::Aborted { .. }));
        aborted - first(session, |note| matches!(note, LockEvent::Granted { token: 2, .. }))
    };
    assert!(lost(&die) < lost(&wound), "who dies has done less in vain");
}

#[test]
fn only_detection_tells_slow_from_stuck() {
    let [timed, never, found] = [0, 1, 2].map(|branch| grown(story!("lock-no-deadlock"), branch));
    assert_eq!(aborts(&timed), [(c(2), Cause::WaitedTooLong); 3]);
    assert_eq!(aborts(&never), [(c(2), Cause::NoWait); 5]);
    assert_eq!(aborts(&found), []);
    for session in [&timed, &never, &found] {
        assert_eq!(ended(session), [1, 1]);
    }
}

#[test]
fn a_phantom_has_somebody_aborted_who_was_in_no_deadlock() {
    let session = played(story!("lock-phantom"));
    let gathered = first(&session, |note| matches!(note, LockEvent::CycleGathered { .. }));
    let before = at(story!("lock-phantom"), 0, gathered);
    assert_eq!(cycle(&before), [], "there is none in what the tables say together");
    assert_eq!(locks(&before).edges.len(), 1);
    assert_eq!(aborts(&session), [(c(2), Cause::Deadlock)]);
    let victim = locks(&session).tables[1].victim.clone().expect("somebody was aborted");
    assert!(!victim.on_cycle);
    assert_eq!(ended(&session), [1, 1], "and did it all again");
}

/// From asking to having, leader known, on the default network. The figure that was promised.
///
/// Row `a_free_lock_is_granted_within` of `measurements`: In the story `lock-free`, acquiring a
/// free lock takes a median of 18 ms (target: 10 to 50 ms).
#[test]
fn a_free_lock_is_granted_within_10_to_50_milliseconds() {
    let metrics = locks(&played(story!("lock-free"))).metrics;
    assert!(metrics.free.count >= 30 && metrics.contended.count == 0, "{metrics:?}");
    for time_us in [metrics.free.p50_us, metrics.free.p95_us] {
        let promised = 10 * MILLISECOND_US..=50 * MILLISECOND_US;
        assert!(promised.contains(&time_us), "{metrics:?}");
    }
}

#[test]
fn a_busy_shop_has_deadlocks_and_overtaking_and_loses_nothing() {
    let session = played(story!("lock-busy-shop"));
    let LocksView { metrics, vault, .. } = locks(&session);
    assert!(metrics.aborts[Cause::Deadlock as usize] > 10 && metrics.overtakes > 0, "{metrics:?}");
    assert!(ended(&session).iter().all(|count| *count > 20));
    assert!(vault.shelves.iter().all(|shelf| shelf.lost == 0 && shelf.writes > 0));
}

#[test]
fn stories_are_short_and_say_what_happens_in_both_languages() {
    for story in questions() {
        let scenario = story.scenario();
        let captions = &scenario.captions;
        assert!((1..=6).contains(&captions.len()), "{story:?}");
        assert!(captions.iter().all(|said| said.english != said.indonesian), "{story:?}");
        assert!(captions.iter().all(|said| said.at.time_us < scenario.until_us), "{story:?}");
    }
}

#[test]
fn no_check_fails_on_any_branch_of_a_story() {
    for story in questions() {
        for branch in 0..=story.scenario().branches.len() {
            let session = grown(story, branch);
            let fails = |verdict: &Verdict| matches!(verdict, Verdict::Fails(_));
            let failing = session.checks().into_iter().filter(|one| fails(&one.verdict));
            let failing: Vec<_> = failing.map(|one| one.check).collect();
            assert!(failing.is_empty(), "{story:?}, branch {branch}: {failing:?}");
        }
    }
}

/// What goes wrong for a client that does this, while a second one holds `stock`: why, and at which
/// step. Afterwards everything works as before.
fn mishaps(script: &str) -> Vec<(&'static str, u64)> {
    let text = format!(
        r#"{{ "lockstep": 1, "lab": "locks", "until": "2s",
              "config": {{ "servers": 3, "clients": 2, "election_timeout": ["5s", "6s"] }},
              "choices": [
                {{ "at": "20ms", "timeout": "n1" }},
                {{ "at": "100ms", "client": "c2", "run": "lock stock x; write; work 400ms" }},
                {{ "at": "200ms", "client": "c1", "run": "{script}" }},
                {{ "at": "1s", "client": "c1", "run": "lock stock x; write; lock orders x; write" }}
              ] }}"#
    );
    let scenario = Scenario::from_json(&text).expect(script);
    let mut session = scenario.open();
    let mut seen: Vec<(u64, &'static str, u64)> = Vec::new();
    for time_ms in 1..2_000 {
        session.go(Goal::Moment(Moment::after(time_ms * MILLISECOND_US)));
        let client = &locks(&session).clients[0];
        let mishap = client.mishap.as_ref().map(|one| (one.at_us, one.why.name(), one.step));
        seen.extend(mishap.filter(|one| seen.last() != Some(one)));
    }
    let view = locks(&session);
    assert_eq!(view.vault.shelves.iter().map(|shelf| shelf.lost).sum::<u64>(), 0, "{script}");
    assert!(view.resources.iter().all(|one| one.holders.is_empty() && one.queue.is_empty()));
    assert!(session.checks().iter().all(|one| !matches!(one.verdict, Verdict::Fails(_))));
    let last = view.clients[0].ended;
    assert!(last > 0, "{script}: it goes on");
    seen.into_iter().map(|(_, why, step)| (why, step)).collect()
}

#[test]
fn what_cannot_be_done_is_answered_as_defined_and_nothing_is_lost() {
    let none: [(&str, u64); 0] = [];
    for (script, expected) in [
        ("lock orders x; write; release orders", &none[..]),
        ("release orders; lock orders x; write", &[("not_held", 0)]),
        ("release stock", &[("not_held", 0)]),
        ("upgrade orders; work 1ms", &[("nothing_to_upgrade", 0)]),
        ("downgrade orders; work 1ms", &[("not_exclusive", 0)]),
        ("lock orders s; downgrade orders", &[("not_exclusive", 1)]),
        ("lock gold x; write", &[("unknown_resource", 0)]),
        ("try stock s; read", &[("would_wait", 0)]),
        ("lock stock s within 50ms; read", &[("timed_out", 0)]),
        ("lock orders x; write as 99; write", &[("unheard", 1)]),
        ("write orders as 99", &[("unheard", 0)]),
        ("write stock as 1", &none[..]),
        ("write orders", &[("stale", 0)]),
        ("lock orders s; write", &[("shared_only", 1)]),
    ] {
        assert_eq!(mishaps(script), expected, "{script}");
    }
}
