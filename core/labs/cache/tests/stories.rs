//! The cache lab's gallery keeps its promises: each story shows what its title asks about.
//!
//! The claims of each story, of its captions too, are checked on its run, so that a change of the
//! engine cannot quietly turn a story into another one.

use std::collections::BTreeSet;

use lockstep_cache::CacheView;
use lockstep_cache::checks::CacheCheck;
use lockstep_cache::ext::*;
use lockstep_cache::protocol::address::Line;
use lockstep_cache::protocol::bug::Bug;
use lockstep_cache::protocol::event::{CacheEvent, DirectoryEvent};
use lockstep_cache::protocol::note::TraceEvent as CacheTraceEvent;
use lockstep_cache::protocol::operation::Outcome;
use lockstep_cache::protocol::state::{CacheState, DirectoryState};
use lockstep_cache::situation::{CacheSituation, Status};
use lockstep_cache::view::LineView;
use lockstep_framework::check::{Assumption, Check, Verdict};
use lockstep_framework::lab::{Event, Lab, NodeName, Session};
use lockstep_framework::registry::messages::traced;
use lockstep_kernel::network::Transport;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{MILLISECOND_US, Moment};
use lockstep_scenario::gallery::{Section, Story};
use lockstep_scenario::{Cursor, Scenario, story};

/// A story on one of its branches, up to a time.
fn at(story: Story, branch: usize, time_ms: u64) -> Session {
    let scenario = story.scenario();
    let cursor = Some(Cursor { branch, at: Moment::after(time_ms * MILLISECOND_US) });
    let mut session = Scenario { cursor, ..scenario }.open();
    while !session.work(1_000) {}
    session
}

/// A story on one of its branches, at its end.
fn grown(story: Story, branch: usize) -> Session {
    at(story, branch, story.scenario().until_us / MILLISECOND_US)
}

pub(crate) fn stories() -> impl Iterator<Item = Story> {
    Section::Of(Lab::Cache).stories().chain(Section::BrokenOf(Lab::Cache).stories())
}

fn played(story: Story) -> Session {
    grown(story, 0)
}

fn cache(session: &Session) -> CacheView {
    session.view(8).cache().cloned().expect("it is a cache lab")
}

const fn n(number: u8) -> NodeName {
    NodeName::Server(number)
}

/// The state of a node's copy of a line, and its first word.
fn copy(session: &Session, node: u8, line: u8) -> (&'static str, u32) {
    let cache = cache(session);
    let node = cache.caches.iter().find(|cache| cache.name == n(node)).expect("it is there");
    let copy = node.copies.iter().find(|copy| copy.line == line);
    copy.map_or(("I", 0), |copy| (copy.state, copy.words.first().copied().unwrap_or(0)))
}

/// The states of the copies of the first line in the first nodes.
fn states(session: &Session, nodes: u8) -> Vec<&'static str> {
    (1..=nodes).map(|node| copy(session, node, 0).0).collect()
}

/// What memory and the directory have of a line.
fn line(session: &Session, line: usize) -> LineView {
    cache(session).lines[line].clone()
}

fn memory(session: &Session) -> u32 {
    line(session, 0).memory[0]
}

/// What was told of the cache: when, by whom, and what.
fn told(session: &Session) -> Vec<(u64, NodeName, CacheTraceEvent)> {
    let names = session.names();
    let note = |event: Event| {
        Some((
            event.time_us,
            names.name(event.node),
            traced::<CacheTraceEvent>(&event.what)?.to_owned(),
        ))
    };
    session.events(0, session.steps()).into_iter().filter_map(note).collect()
}

/// What became of the operations of a node, in order, and when, in milliseconds.
fn outcomes(session: &Session, node: u8) -> Vec<(u64, Outcome)> {
    let finished = |(time_us, by, note): (u64, NodeName, CacheTraceEvent)| match note {
        CacheTraceEvent::Finished { outcome, .. } if by == n(node) => {
            Some((time_us / MILLISECOND_US, outcome))
        }
        _ => None,
    };
    told(session).into_iter().filter_map(finished).collect()
}

/// Where the copies of a node went, state by state.
fn moves(session: &Session, node: u8) -> Vec<(CacheState, CacheEvent, CacheState)> {
    let moved = |(_, by, note): (u64, NodeName, CacheTraceEvent)| match note {
        CacheTraceEvent::Moved { from, event, to, .. } if by == n(node) => Some((from, event, to)),
        _ => None,
    };
    told(session).into_iter().filter_map(moved).collect()
}

/// Whether a directory went from one state to another on an event.
fn directory_moved(
    session: &Session,
    (from, event, to): (DirectoryState, DirectoryEvent, DirectoryState),
) -> bool {
    let is_it = |note: &CacheTraceEvent| {
        matches!(note, CacheTraceEvent::DirectoryMoved { from: was, event: on, to: is, .. }
            if (*was, *on, *is) == (from, event, to))
    };
    told(session).iter().any(|(_, _, note)| is_it(note))
}

fn verdict(session: &Session, check: CacheCheck) -> Verdict {
    let mut reports = session.verdicts(100_000).into_iter();
    reports.find(|report| report.check == Check::from(check)).expect("it is watched").verdict
}

fn failing(session: &Session) -> Vec<&'static str> {
    let reports = session.verdicts(100_000).into_iter();
    let failing = reports.filter(|report| matches!(report.verdict, Verdict::Fails(_)));
    failing.map(|report| report.check.name()).collect()
}

/// How many messages about lines were sent.
fn messages(session: &Session) -> u64 {
    cache(session).metrics.messages
}

/// Of so many accesses in a hundred, how many hit.
fn hit_percent(session: &Session) -> u64 {
    let metrics = cache(session).metrics;
    metrics.hits * 100 / metrics.accesses.max(1)
}

#[test]
fn an_exclusive_copy_is_written_without_a_message_and_a_shared_one_is_not() {
    let story = story!("cache-silent-upgrade");
    let [read, written] = [39, 45].map(|time_ms| at(story, 0, time_ms));
    assert_eq!((copy(&read, 1, 0), copy(&written, 1, 0)), (("E", 0), ("M", 7)));
    assert_eq!(messages(&read), messages(&written), "not one message");
    assert_eq!((line(&written, 0).state, memory(&written)), (Some("E"), 0));
    assert_eq!(line(&written, 0).stale, [true]);
    let shared = at(story, 0, 119);
    assert_eq!([1, 2].map(|node| copy(&shared, node, 1).0), ["S", "S"]);
    let session = played(story);
    assert_eq!([1, 2].map(|node| copy(&session, node, 1).0), ["M", "I"]);
    assert!(messages(&session) > messages(&shared), "that write asked");
    assert_eq!(outcomes(&session, 1).len(), 4);
    let [silent, asked] = [(40, Outcome::Done), (135, Outcome::Done)];
    assert!(outcomes(&session, 1).contains(&silent) && outcomes(&session, 1).contains(&asked));
}

#[test]
fn memory_is_out_of_date_until_what_its_owner_has_sent_arrives() {
    let session = at(story!("cache-false-sharing"), 0, 750);
    let there = line(&session, 0);
    assert_eq!(
        (there.state, there.memory[0], copy(&session, 1, 0)),
        (Some("S_D"), 141, ("S", 151))
    );
    assert_eq!(there.stale, [true, false, false, false]);
}

#[test]
fn a_modified_line_is_read_from_its_owner_and_the_home_holds_others_up() {
    let story = story!("cache-read-modified");
    let owned = at(story, 0, 39);
    assert_eq!((copy(&owned, 1, 0), memory(&owned)), (("M", 7), 0));
    let blocked = at(story, 0, 51);
    let x = line(&blocked, 0);
    assert_eq!(x.state, Some("S_D"));
    assert_eq!(x.stalled, [(n(3), "GetS")]);
    let session = played(story);
    assert_eq!(states(&session, 3), ["S", "S", "S"]);
    assert_eq!(memory(&session), 7);
    for node in [2, 3] {
        assert_eq!(
            outcomes(&session, node).pop().map(|(_, outcome)| outcome),
            Some(Outcome::Read(7))
        );
    }
}

#[test]
fn of_two_sharers_that_write_one_loses_its_copy_on_the_way_and_both_write() {
    let story = story!("cache-upgrade-race");
    assert_eq!(states(&at(story, 0, 59), 2), ["S", "S"]);
    assert_eq!(states(&at(story, 0, 62), 2), ["SM_AD", "SM_AD"]);
    let racing = at(story, 0, 72);
    assert_eq!(states(&racing, 2), ["SM_A", "IM_AD"]);
    let stalled = cache(&racing).caches[0].copies[0].stalled.clone();
    assert_eq!(stalled, ["Fwd-GetM"]);
    let session = played(story);
    assert_eq!(states(&session, 2), ["I", "M"]);
    assert_eq!(copy(&session, 2, 0), ("M", 2));
    let done = |node| outcomes(&session, node).pop().map(|(time_ms, _)| time_ms);
    assert_eq!((done(1), done(2)), (Some(75), Some(80)));
}

#[test]
fn an_invalidation_that_overtakes_the_data_waits_for_them_or_leaves_one_load() {
    let story = story!("cache-invalidation-race");
    let [stall, answer] = [0, 1].map(|branch| grown(story, branch));
    let waits = at(story, 0, 72);
    assert_eq!(copy(&waits, 2, 0).0, "IS_D");
    assert_eq!(cache(&waits).caches[1].copies[0].stalled, ["Inv"]);
    assert_eq!(copy(&at(story, 1, 72), 2, 0).0, "IS_D_I");
    let wrote = |session| outcomes(session, 3).pop().map(|(time_ms, _)| time_ms);
    assert_eq!((wrote(&stall), wrote(&answer)), (Some(95), Some(75)), "20 ms sooner");
    for session in [&stall, &answer] {
        assert_eq!(outcomes(session, 2), [(90, Outcome::Read(7))]);
        assert_eq!(states(session, 3), ["I", "I", "M"]);
        assert_eq!(failing(session), [""; 0]);
    }
}

#[test]
fn an_owner_serves_a_forward_while_it_gives_its_copy_up() {
    let story = story!("cache-eviction-race");
    let session = played(story);
    let expected = [
        (CacheState::M, CacheEvent::Replacement, CacheState::MI_A),
        (CacheState::MI_A, CacheEvent::ForwardGetM, CacheState::II_A),
        (CacheState::II_A, CacheEvent::PutAck, CacheState::I),
    ];
    let moved = moves(&session, 1);
    assert_eq!(moved[moved.len() - 3..], expected);
    let late = (DirectoryState::M, DirectoryEvent::PutMFromOther, DirectoryState::M);
    assert!(directory_moved(&session, late), "acknowledged, and nothing else");
    assert_eq!((copy(&session, 2, 0), memory(&session)), (("M", 9), 0));
    assert_eq!(copy(&at(story, 0, 49), 1, 0).0, "II_A");
}

#[test]
fn padding_removes_the_misses_of_false_sharing() {
    let [shared, padded] = [story!("cache-false-sharing"), story!("cache-padding")].map(played);
    let of = |session| cache(session).metrics;
    let (before, after) = (of(&shared), of(&padded));
    assert!(before.misses.false_sharing > 50 && before.misses.coherence == 0, "{before:?}");
    assert_eq!((after.misses.false_sharing, after.misses.coherence), (0, 0), "{after:?}");
    assert!(after.accesses - after.hits <= 8, "one miss for each node, or two: {after:?}");
    assert!(hit_percent(&padded) > 95 && hit_percent(&shared) < 70, "{before:?} {after:?}");
    assert!(messages(&shared) > 20 * messages(&padded));
}

#[test]
fn mesi_asks_once_for_a_private_line_and_msi_twice() {
    let [mesi, msi] = [0, 1].map(|branch| grown(story!("cache-private-data"), branch));
    let misses = |session| {
        let metrics = cache(session).metrics;
        metrics.accesses - metrics.hits
    };
    assert_eq!((misses(&mesi), misses(&msi)), (6, 12));
    assert_eq!(messages(&msi), 2 * messages(&mesi));
    let silent = |session| cache(session).metrics.silent_upgrades;
    assert_eq!((silent(&mesi), silent(&msi)), (6, 0));
    for session in [&mesi, &msi] {
        assert_eq!(cache(session).metrics.accesses, 12, "the same work");
    }
}

/// Row `the_usual_workload_hits` of `measurements`: In the story `cache-read-mostly`, 89 % of the
/// accesses hit (target: 85 to 95 %).
#[test]
fn the_usual_workload_hits_in_85_to_95_of_100_accesses() {
    let session = played(story!("cache-read-mostly"));
    let metrics = cache(&session).metrics;
    assert!(metrics.accesses > 1_000, "{metrics:?}");
    let percent = hit_percent(&session);
    assert!((85..95).contains(&percent), "{percent}: {metrics:?}");
    assert!(metrics.misses.coherence > metrics.misses.cold, "{metrics:?}");
    let early = cache(&at(story!("cache-read-mostly"), 0, 50)).metrics;
    assert!(early.hits < early.accesses / 2 + 1, "cold: {early:?}");
    // Not of this seed alone.
    for seed in 2..8 {
        let scenario = Scenario { seed, ..story!("cache-read-mostly").scenario() };
        let mut session = scenario.open();
        session.go(Goal::Moment(scenario.end()));
        let percent = hit_percent(&session);
        assert!((85..=95).contains(&percent), "seed {seed}: {percent}");
    }
}

#[test]
fn what_a_crashed_owner_wrote_is_reported_and_a_bound_saves_it() {
    let [lost, saved] = [0, 1].map(|branch| grown(story!("cache-owner-crash"), branch));
    let losses = |session| -> Vec<(String, NodeName)> {
        let homes = cache(session).homes.into_iter();
        homes.flat_map(|home| home.losses).map(|loss| (loss.line, loss.node)).collect()
    };
    assert_eq!(losses(&lost), [("x".to_owned(), n(1))]);
    assert_eq!(losses(&saved), []);
    let read = |session, node| outcomes(session, node).pop().map(|(_, outcome)| outcome);
    assert_eq!((read(&lost, 2), read(&saved, 2)), (Some(Outcome::Read(0)), Some(Outcome::Read(7))));
    assert_eq!((read(&lost, 1), read(&saved, 1)), (Some(Outcome::Read(0)), Some(Outcome::Read(7))));
    let waited = outcomes(&lost, 2)[0].0;
    assert!((200..261).contains(&waited), "until the lease is over: {waited}");
    for session in [&lost, &saved] {
        assert_eq!(failing(session), [""; 0]);
    }
    let bounded = [&lost, &saved].map(|session| verdict(session, CacheCheck::LossBounded));
    assert_eq!(bounded, [Verdict::NotReached, Verdict::Holds], "nothing is promised without one");
}

#[test]
fn losses_are_said_to_be_bounded_only_where_a_bound_is_set() {
    for story in stories() {
        let scenario = story.scenario();
        if !scenario.to_json().contains("write_back_within") {
            assert_ne!(
                verdict(&played(story), CacheCheck::LossBounded).name(),
                "holds",
                "{story:?}"
            );
        }
    }
}

#[test]
fn the_headline_tells_whom_a_home_waits_for_and_then_what_may_be_lost() {
    let going = |time_ms| cache(&at(story!("cache-owner-crash"), 0, time_ms)).situation.going;
    let line = || "x".to_owned();
    let waiting = Status::WaitingOut { node: n(1), home: NodeName::Home(1), line: line() };
    assert_eq!((going(122), going(200)), (waiting.clone(), waiting));
    assert_eq!(going(300), Status::Lost { line: line(), node: n(1), kept: false });
}

#[test]
fn the_headline_tells_who_waits_and_what_is_on_its_way_before_it_says_that_nothing_is() {
    let going = |story, time_ms| cache(&at(story, 0, time_ms)).situation.going;
    let waits = Status::Pending { node: n(2), operation: "read x".to_owned() };
    assert_eq!(going(story!("cache-partitioned-sharer"), 350), waits);
    let (line, from, to) = ("x".to_owned(), NodeName::Home(1), n(2));
    let travels = Status::Travelling { says: "Inv", line, from, to };
    assert_eq!(going(Story::of_bug(Bug::InvalidationsNotAwaited), 100), travels);
    assert_eq!(going(story!("cache-partitioned-sharer"), 590), Status::Quiet);
}

#[test]
fn where_a_rule_is_broken_the_headline_tells_what_happened_and_not_the_rule() {
    let situation = |bug, time_ms| cache(&at(Story::of_bug(bug), 0, time_ms)).situation;
    let x = || "x".to_owned();
    let handing =
        |to_write, keeps| Status::Handing { from: n(1), to: n(2), line: x(), to_write, keeps };
    assert_eq!(situation(Bug::OwnerKeepsExclusive, 52).going, handing(false, Some("M")));
    assert_eq!(situation(Bug::OwnerNotChanged, 52).going, handing(true, None));
    // The owner is asked, and says nothing.
    let forgotten = Status::Fetching { node: n(2), line: x(), to_write: true, message: None };
    assert_eq!(situation(Bug::ForwardUnanswered, 49).going, forgotten);
    // Whoever was given up too early has its copy still.
    let lost = Status::Lost { line: x(), node: n(1), kept: true };
    assert_eq!(situation(Bug::ReclaimTooEarly, 40).going, lost);
    let acks = Status::Invalidating { writer: n(1), line: x(), left: 1, readers: Vec::new() };
    assert_eq!(situation(Bug::AckSentHome, 90).going, acks);
    let copies = |bug, time_ms| {
        let CacheSituation { modified, kept, outdated, .. } = situation(bug, time_ms);
        (modified, kept, outdated)
    };
    assert_eq!(copies(Bug::WriteBackWithoutData, 60), (1, false, None), "the 7 is nowhere");
    assert_eq!(copies(Bug::OwnerKeepsExclusive, 85), (1, true, Some((n(2), x()))));
}

#[test]
fn it_is_not_said_that_requests_are_answered_while_somebody_waits_for_who_has_crashed() {
    let text = r#"{"lockstep": 1, "lab": "cache", "until": "5s",
        "config": {"caches": 2, "lines": 1, "network": {"delay": ["5ms", "5ms"]}},
        "choices": [{"at": "10ms", "client": "n1", "write": ["x", 7]},
            {"at": "50ms", "crash": "n1"}, {"at": "60ms", "client": "n2", "read": "x"}]}"#;
    let mut session = Scenario::from_json(text).expect("the scenario is right").open();
    let mut answered = |time_ms| {
        session.go(Goal::Moment(Moment::after(time_ms * MILLISECOND_US)));
        verdict(&session, CacheCheck::Answered)
    };
    assert_eq!(answered(55), Verdict::Holds);
    assert_eq!(answered(4_000).assumption(), Some(Assumption::NodesFailed));
}

#[test]
fn who_is_cut_off_reads_within_its_lease_only_and_the_writer_waits_for_that() {
    let session = played(story!("cache-partitioned-sharer"));
    let read = outcomes(&session, 2);
    let [first, within, after] = read[..] else { panic!("{read:?}") };
    assert_eq!(
        (first.1, within, after.1),
        (Outcome::Read(0), (140, Outcome::Read(0)), Outcome::Read(8))
    );
    assert!(after.0 > 400, "after the network is whole: {after:?}");
    let wrote = outcomes(&session, 1).pop().expect("n1 wrote").0;
    let dropped = told(&session).into_iter().find_map(|(time_us, by, note)| match note {
        CacheTraceEvent::LeaseOver { lines, .. } if by == n(2) && lines > 0 => {
            Some(time_us / MILLISECOND_US)
        }
        _ => None,
    });
    let dropped = dropped.expect("n2's lease was over");
    assert!(140 < dropped && dropped < wrote && wrote < 311, "{dropped} {wrote}");
    assert_eq!(failing(&session), [""; 0]);
}

#[test]
fn a_bus_serves_one_transaction_at_a_time_and_shows_it_to_all() {
    let busy = at(story!("cache-bus"), 0, 97);
    let bus = cache(&busy).bus.expect("there is a bus");
    assert_eq!(bus.serving, Some((n(3), "GetM", "x".to_owned())));
    assert_eq!(bus.waiting, [n(1)]);
    let session = played(story!("cache-bus"));
    assert_eq!((copy(&session, 1, 0), copy(&session, 3, 0)), (("M", 6), ("I", 0)));
    assert_eq!(copy(&at(story!("cache-bus"), 0, 88), 2, 0), ("S", 0));
    assert_eq!(failing(&session), [""; 0]);
}

#[test]
fn every_rule_that_is_broken_is_detected_by_its_checks_and_keeps_quiet_when_fixed() {
    let broken = Section::BrokenOf(Lab::Cache).stories();
    let mut detected = 0;
    for story in broken {
        let scenario = story.scenario();
        let expected: Vec<&str> = scenario.expect.iter().map(|(check, _)| check.name()).collect();
        let session = played(story);
        let detecting = failing(&session);
        assert!(!detecting.is_empty(), "{story:?}");
        let [detecting, expected] = [detecting, expected].map(BTreeSet::from_iter);
        assert_eq!(detecting, expected, "{story:?}");
        let mut fixed = scenario.clone();
        if let Some(cache) = fixed.config.cache_mut() {
            cache.bugs.clear();
        }
        let mut session = fixed.open();
        session.go(Goal::Moment(fixed.end()));
        assert_eq!(failing(&session), [""; 0], "{story:?}, fixed");
        detected += 1;
    }
    assert_eq!(detected, Bug::ALL.len());
}

#[test]
fn over_datagrams_an_overtaken_forward_is_never_answered_and_over_streams_it_is() {
    let scenario = story!("cache-datagrams").scenario();
    let session = played(story!("cache-datagrams"));
    assert_eq!(failing(&session), [""; 0], "a message held by the user fails no check");
    for check in [CacheCheck::Answered, CacheCheck::NoUnexpected] {
        let verdict = verdict(&session, check);
        assert_eq!(verdict.assumption(), Some(Assumption::LinksDisorderly), "{check:?}");
        assert!(verdict.failure().is_some(), "{check:?}");
    }
    let early = (CacheState::MI_A, CacheEvent::PutAck, CacheState::I);
    assert!(moves(&session, 1).contains(&early), "the Put-Ack came first");
    assert_eq!(outcomes(&session, 2), [], "n2 waits for ever");
    let mut reliable = scenario.clone();
    reliable.config.cache_mut().expect("it is a cache lab").reliable = true;
    let mut streams = scenario;
    streams.config.transport = Transport::Streams;
    for scenario in [streams, reliable] {
        let mut session = scenario.open();
        session.go(Goal::Moment(scenario.end()));
        assert_eq!(failing(&session), [""; 0]);
        assert_eq!(outcomes(&session, 2).len(), 1, "n2 has written");
        assert_eq!(outcomes(&session, 1).pop().map(|(_, outcome)| outcome), Some(Outcome::Read(9)));
    }
}

#[test]
fn lines_are_called_as_stories_call_them() {
    assert_eq!([0, 1].map(|line| Line(line).to_string()), ["x", "y"]);
}
