//! Conditions: a search finds what a scan of the whole run finds, and what is written reads back.
//!
//! The scan knows neither watches nor walks: it plays the run step by step, asks after each, and
//! keeps the stretches in which the answer stayed right.

use lockstep_core::analysis::condition::search::{Progress, Search};
use lockstep_core::analysis::condition::{Condition, Fact, Occasion, Relation};
use lockstep_core::check::linearizability::Verdict;
use lockstep_core::lab::linearizability::{BUDGET, judge};
use lockstep_core::lab::{Lab, Session};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::story;
use lockstep_core::scenario::{Scenario, breakpoint::read_condition};
use lockstep_core::sim::random::mix;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

/// A story at its end.
fn played(story: Story) -> Session {
    let scenario = story.scenario();
    let mut session = scenario.open();
    session.go(Goal::Moment(Moment::after(scenario.until_us)));
    session
}

fn read(session: &Session, text: &str) -> Condition {
    Condition::read(text, session.config().lab(), session.names()).expect(text)
}

/// Where a condition comes true: the last step up to there, when, and whether a step makes it.
type Place = (u64, u64, bool);

/// Every place at which a fact comes true, up to the last step.
fn scan(session: &mut Session, condition: &Condition) -> Vec<Place> {
    let Condition { occasion: Occasion::Fact(fact), for_us, times } = condition else {
        panic!("it is a fact")
    };
    let last = session.steps();
    session.go(Goal::Moment(Moment::START));
    let mut states = vec![(0, fact.relation.holds(&session.answer(&fact.query), &fact.answer))];
    for step in 1..=last {
        session.go(Goal::Steps(step));
        let is_so = fact.relation.holds(&session.answer(&fact.query), &fact.answer);
        states.push((session.moment().time_us, is_so));
    }
    let mut places = Vec::new();
    let mut since: Option<u64> = None;
    for (place, (step, (time_us, is_so))) in (0..).zip(&states).enumerate() {
        if *is_so && since.is_none() {
            since = Some(*time_us);
            if *for_us == 0 {
                places.push((step, *time_us, true));
            }
        }
        let next_us = states.get(place + 1).map(|(time_us, _)| *time_us);
        let over_us = since.map(|since| since + for_us).filter(|_| *for_us > 0);
        if let (Some(over_us), Some(next_us)) = (over_us, next_us)
            && *is_so
            && (*time_us < over_us || since == Some(*time_us))
            && over_us <= next_us
        {
            places.push((step, over_us, false));
        }
        since = since.filter(|_| *is_so);
    }
    match *times {
        0 => places,
        times => places.into_iter().skip(times as usize - 1).take(1).collect(),
    }
}

fn search(session: &Session, mut search: Search, slice: u64, last: u64) -> Option<Place> {
    loop {
        match search.work(session, slice) {
            Progress::Going if search.steps() > last => return None,
            Progress::Going => {}
            Progress::Nothing => return None,
            Progress::Found(found) => {
                return Some((found.step, found.moment.time_us, found.event.is_some()));
            }
        }
    }
}

/// Looks for a condition from several places, both ways, and gives how often it comes true.
fn compare(session: &mut Session, text: &str) -> usize {
    let condition = read(session, text);
    session.go(Goal::Steps(700));
    let last = session.steps();
    let places = scan(session, &condition);
    for (part, slice) in [(0, 10_000), (1, 7), (3, 100)] {
        let step = last * part / 3;
        session.go(if step == 0 { Goal::Moment(Moment::START) } else { Goal::Steps(step) });
        let now_us = session.moment().time_us;
        let is_ahead = |place: &&Place| if place.2 { place.0 > step } else { place.1 > now_us };
        let is_behind = |place: &&Place| if place.2 { place.0 < step } else { place.1 < now_us };
        let next = places.iter().find(is_ahead).copied();
        let found =
            search(session, Search::forwards(session, vec![condition.clone()]), slice, last);
        assert_eq!(
            found.filter(|found| found.0 < last),
            next.filter(|next| next.0 < last),
            "{text} after {step}"
        );
        let before = places.iter().rfind(is_behind).copied();
        let back = Search::backwards(session, step, vec![condition.clone()]);
        assert_eq!(search(session, back, slice, u64::MAX), before, "{text} before {step}");
        // What has come true so often stays so.
        if condition.times > 0 {
            let has_come = places.iter().any(|place| !is_ahead(&place));
            assert_eq!(session.holds(&condition), has_come, "{text} at {step}");
        }
    }
    places.len()
}

#[test]
fn what_is_so_can_be_asked_at_the_cursor() {
    let mut session = story!("leader-crash").scenario().open();
    let mut is_so = |time_us: u64, text: &str| {
        session.go(Goal::Moment(Moment::after(time_us)));
        session.holds(&read(&session, text))
    };
    assert!(is_so(0, "leader is nobody") && !is_so(0, "leader is nobody for 1ms"));
    assert!(is_so(50_000, "leader is nobody for 50ms"));
    assert!(!is_so(50_000, "leader is nobody for 51ms"));
    assert!(!is_so(0, "leader") && !is_so(0, "leader 1 times"));
    assert!(is_so(1_000_000, "leader 1 times") && !is_so(1_000_000, "leader 9 times"));
    assert!(is_so(1_000_000, "check log_matching is holds for 1s"));
}

#[test]
fn what_happens_so_many_times_is_found_the_last_of_them() {
    let mut session = played(story!("leader-crash"));
    session.go(Goal::Moment(Moment::START));
    let go = |session: &Session, text: &str| {
        let found = Search::forwards(session, vec![read(session, text)]);
        search(session, found, 1_000, u64::MAX).expect(text)
    };
    let third = go(&session, "commit 3 times");
    for _ in 0..3 {
        let next = go(&session, "commit");
        session.go(Goal::Steps(next.0));
    }
    assert_eq!(session.steps(), third.0);
    let (lab, names) = (session.config().lab(), session.names());
    let happens = Condition::read("commit", lab, names).expect("it can happen");
    assert!(session.holds(&happens), "in the step at the cursor");
}

/// Conditions drawn from what the runs of all labs say.
fn drawn(seed: u64, session: &Session) -> Condition {
    let draw = |slot: u64, count: usize| {
        let place = mix(seed * 10 + slot) % count as u64;
        usize::try_from(place).expect("it is below a length")
    };
    let queries = session.queries();
    let query = queries[draw(0, queries.len())].clone();
    let answer = session.answer(&query);
    let is_number = answer.starts_with(|first: char| first.is_ascii_digit());
    let relations = if is_number { 4 } else { 2 };
    let relation = Relation::ALL[draw(1, relations)];
    let for_us = [0, 0, 1, 500_000, 3_600_000_000][draw(2, 5)];
    let times = [0, 0, 1, 7, 1_000_000][draw(3, 5)];
    Condition { occasion: Occasion::Fact(Fact { query, relation, answer }), for_us, times }
}

#[test]
fn every_condition_reads_back_from_texts_files_and_links() {
    for lab in Lab::with_protocol() {
        let story = Story::of_lab(lab).next();
        let story = story.expect("every lab has stories");
        let (session, scenario) = (played(story), story.scenario());
        let mut breakpoints = Vec::new();
        for seed in 0..40 {
            let condition = drawn(seed, &session);
            let text = condition.text(session.names());
            assert_eq!(read(&session, &text), condition, "{text}");
            if !breakpoints.contains(&condition) {
                breakpoints.push(condition);
            }
        }
        breakpoints.insert(1, read(&session, "fault"));
        let scenario = Scenario { breakpoints, ..scenario };
        assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
        assert_eq!(Scenario::from_json(&scenario.to_json()), Ok(scenario));
    }
}

#[test]
fn a_condition_is_read_however_it_is_written() {
    let session = story!("first-election").scenario().open();
    for (text, spelling) in [
        ("Leader", "leader"),
        ("role-change N2", "role_change n2"),
        ("LEADER  is N3 ", "leader is n3"),
        ("leader = n3", "leader is n3"),
        ("committed >= 5 for 0.5 s", "committed at least 5 for 500ms"),
        ("committed is at most 5 1 time", "committed at most 5 1 times"),
        ("check logMatching != holds", "check log_matching is not holds"),
        ("check liveness is Not_Reached", "check liveness is not reached"),
        ("told c1 is nothing yet", "told c1 is nothing yet"),
        ("value x is \"5 for 2s\"", "value x is \"5 for 2s\""),
        ("value x is \"not 5\"", "value x is \"not 5\""),
    ] {
        assert_eq!(read(&session, text).text(session.names()), spelling, "{text}");
    }
}

#[test]
fn what_is_no_condition_is_refused_with_what_there_is() {
    let session = story!("first-election").scenario().open();
    let (lab, names) = (session.config().lab(), session.names());
    for (text, expected) in [
        ("leadr", "unknown name \"leadr\"; did you mean \"leader\"?"),
        ("role_change n9", "unknown name \"role_change n9\"; possible: role_change n1"),
        ("leader is n9", "unknown node \"n9\""),
        ("leader is bob", "unknown node \"bob\""),
        ("role n9 is leader", "unknown name \"role n9\""),
        ("committed at least many", "must be a whole number"),
        ("leader at least n1", "must be a whole number"),
        ("check log_matching is fine", "unknown name \"fine\"; possible: "),
        ("leader for 500ms", "unknown name \"leader for 500ms\"; did you mean \"leader\"?"),
        ("leader is n1 for 2000s 0 times", "must lie between 1 and 1000000"),
        ("leader is n1 for 5000s", "must"),
        (&"leader ".repeat(1_000), "more than the 240 characters allowed"),
        ("", "unknown name \"\""),
    ] {
        let problem = read_condition("--until", text, lab, names).expect_err(text).to_string();
        assert!(problem.starts_with("--until: "), "{problem}");
        assert!(problem.contains(expected), "{text:.40}: {problem}");
    }
}

#[test]
fn a_failure_of_the_clients_history_is_found_in_the_step_that_makes_it() {
    let mut session = played(story!("lost-write"));
    let last = session.steps();
    let fails = |session: &mut Session, step: u64| {
        session.go(Goal::Steps(step));
        judge(session, BUDGET) != Verdict::Linearizable
    };
    let first = (1..=last).find(|step| fails(&mut session, *step)).expect("a stale read");
    let wanted = vec![read(&session, "failure linearizable_history")];
    let step_of = |session: &Session, found| search(session, found, 50, last).map(|it| it.0);
    for from in [1, first - 1, first, last] {
        session.go(Goal::Steps(from));
        let next = step_of(&session, Search::forwards(&session, wanted.clone()));
        assert_eq!(next, (from < first).then_some(first), "after {from}");
        let before = step_of(&session, Search::backwards(&session, from, wanted.clone()));
        assert_eq!(before, (from > first).then_some(first), "before {from}");
        assert_eq!(session.holds(&wanted[0]), from == first, "at {from}");
    }
    session.go(Goal::Steps(first));
    assert!(session.holds(&read(&session, "failure")), "any failure includes it");
    assert!(!session.holds(&read(&session, "failure log_matching")));
}

#[test]
fn a_history_that_is_sound_or_excused_does_not_fail() {
    for story in [story!("first-election"), story!("applied-twice")] {
        let last = played(story).steps();
        let session = story.scenario().open();
        let wanted = vec![read(&session, "failure")];
        assert_eq!(search(&session, Search::forwards(&session, wanted), 1_000, last), None);
    }
}

mod long {
    use super::*;

    #[test]
    fn a_search_finds_what_a_scan_finds() {
        let mut found = 0;
        for (story, texts) in [
            (
                story!("leader-crash"),
                vec![
                    "leader is nobody",
                    "leader is nobody for 100ms",
                    "leader is not nobody for 300ms 2 times",
                    "committed at least 2",
                    "role n2 is follower for 50ms",
                    "role n1 is leader 1 times",
                    "term n1 at most 1",
                ],
            ),
            (
                story!("lock-opposite-order"),
                vec![
                    "holder stock is c1",
                    "queue stock at least 1 for 20ms",
                    "victim is not nobody",
                ],
            ),
        ] {
            let mut session = played(story);
            found += texts.iter().filter(|text| compare(&mut session, text) > 0).count();
        }
        assert!(found >= 7, "only {found} conditions came true");
    }
}
