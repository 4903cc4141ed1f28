//! Futures: in how many of them something comes about, by what it was decided, what can happen, and
//! what could go wrong. What is claimed of a future is checked by opening its link.

use lockstep_core::analysis::condition::search::{Progress, Search};
use lockstep_core::analysis::futures::{
    Chance, Curve, Fear, Found, Future, Kind, Odds, Outcome, Tally,
};
use lockstep_core::lab::faults::{Families, Family};
use lockstep_core::lab::{Choice, Session};
use lockstep_core::labs::raft::ext::*;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{Answer, Scenario, story};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use lockstep_test_kit::sample;

/// Three servers, and a write at one second.
const ONE_WRITE: &str = r#"{ "lockstep": 1, "lab": "raft", "until": "3s",
    "config": { "servers": 3, "clients": 1 },
    "choices": [ { "at": "1s", "client": "c1", "put": ["x", "2"] } ] }"#;

fn story(name: &str) -> Scenario {
    Story::named(name).expect(name).scenario()
}

fn played(scenario: &Scenario, end: Moment) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(end));
    session
}

fn outcome(session: &Session, text: &str) -> Outcome {
    Outcome::read(text, session.config().lab(), session.names()).expect(text)
}

/// A story where it asks when it was decided, and what it asks about.
fn asked(scenario: &Scenario) -> (Session, Outcome) {
    let asks = scenario.captions.iter().find_map(|said| match &said.ask.as_ref()?.answer {
        Answer::Decided(goal) => Some((said.at, goal)),
        _ => None,
    });
    let (at, goal) = asks.expect("it asks");
    let session = played(scenario, at);
    let outcome = outcome(&session, goal);
    (session, outcome)
}

/// A future as whoever is sent its link sees it.
fn opened(scenario: &Scenario, future: &Future) -> Session {
    let link = scenario.with_future(future.clone(), "F").encode();
    let shared = Scenario::decode(&link).expect("a link");
    let session = played(&shared, shared.end());
    assert_eq!(Some(session.digest()), shared.digest);
    session
}

fn count(curve: &mut Curve, odds: &Odds<'_>, futures: u64) {
    while curve.work(1..futures + 1, |step, seeds| odds.count(step, seeds)) {}
}

#[test]
fn more_seeds_are_added_to_the_points_that_are_there() {
    let (session, outcome) = asked(&story("lock-near-miss"));
    let odds = Odds::new(&session, &outcome, Kind::Luck);
    let mut curve = Curve::new(&odds, 4, 8);
    count(&mut curve, &odds, 20);
    count(&mut curve, &odds, 50);
    let anew = curve.points().iter().map(|point| odds.count(point.step, 1..51));
    assert_eq!(curve.points(), anew.collect::<Vec<_>>());
}

#[test]
fn any_condition_comes_about_in_a_future_where_a_breakpoint_would_stop_in_it() {
    let scenario = Scenario::from_json(ONE_WRITE).expect("a scenario");
    let session = played(&scenario, Moment::before(1_500_000));
    for text in ["leader is n2 at any time", "leader is nobody for 200ms", "role_change n1 2 times"]
    {
        let outcome = outcome(&session, text);
        assert_eq!(outcome.text(session.names()), text);
        let point = Odds::new(&session, &outcome, Kind::Luck).count(None, 1..31);
        assert!((1..30).contains(&point.share().hits), "{text}: some, and not all");
        for (seed, hit) in point.futures {
            let run = Scenario { seed, ..scenario.clone() }.open();
            let mut search = Search::forwards(&run, vec![outcome.condition()]);
            let stops = matches!(search.work_until(&run, 1_500_000, 9_999), Progress::Found(_));
            assert_eq!(hit, stops, "{text}, seed {seed}");
        }
    }
}

#[test]
fn what_has_happened_before_a_moment_has_in_all_of_its_futures() {
    let scenario = Scenario::from_json(ONE_WRITE).expect("a scenario");
    let session = played(&scenario, scenario.end());
    let hits = |text| {
        let outcome = outcome(&session, text);
        Odds::new(&session, &outcome, Kind::Luck).count(Some(100), 1..11).share().hits
    };
    assert_eq!([hits("leader"), hits("leader 2 times")], [10, 0]);
    assert_eq!([hits("leader is nobody at any time"), hits("leader is nobody")], [10, 0]);
}

#[test]
fn luck_that_the_run_chooses_later_does_not_make_its_futures_alike() {
    let mut scenario = story("write-just-too-late");
    scenario.choices.insert(0, (Moment::before(1), Choice::Reseed(5)));
    let session = played(&scenario, scenario.end());
    assert_eq!(Tally::count(&session, Moment::before(1), "kept c1", 1..41).answers.len(), 2);
}

#[test]
fn those_are_elected_in_some_future_whose_logs_allow_it() {
    let scenario = story("who-can-be-elected");
    let (start, session) = (scenario.open(), played(&scenario, scenario.end()));
    let tally = Tally::count(&session, Moment::START, "leader", 1..151);
    for (node, votes) in (0..).map(NodeId).zip([5, 4, 2, 1, 3]) {
        let support = start.support(node).expect("a server");
        let leads = tally.share(&start.names().name(node).to_string()).hits > 0;
        assert_eq!((support.votes, support.is_enough), (votes, leads), "{node:?}");
    }
    for (one, example) in tally.answers.iter().zip(tally.examples(&session, Moment::START)) {
        assert_eq!(opened(&scenario, &example).answer("leader"), one.answer);
    }
}

#[test]
fn the_same_seed_has_the_same_future_and_the_own_one_changes_nothing() {
    let scenario = story!("minority-leader").scenario();
    let digest = |luck: Option<u64>| {
        let mut changed = Scenario { cursor: None, ..scenario.clone() };
        if let Some(seed) = luck {
            changed.choices.insert(0, (Moment::START, Choice::Reseed(seed)));
        }
        let mut session = changed.open();
        session.go(Goal::Moment(Moment::after(2_000_000)));
        let leader = session.answer("leader");
        (leader, session.view(u64::MAX).servers)
    };
    assert_eq!(digest(Some(scenario.seed)), digest(None));
    assert_eq!(digest(Some(77)), digest(Some(77)));
    assert_ne!(digest(Some(77)), digest(None));
}

/// What could go wrong with one write, from half a second on.
fn feared(text: &str, families: &[Family]) -> Option<(Found, Session)> {
    let scenario = Scenario::from_json(ONE_WRITE).expect("a scenario");
    let session = played(&scenario, scenario.end());
    let (outcome, from) = (outcome(&session, text), Moment::before(500_000));
    let fear = Fear::new(&session, from, &outcome, families.iter().copied().collect(), None);
    assert_eq!(fear.in_the_run(), None, "{text}");
    let found = fear.shrunk(fear.first(1..150)?).expect("it comes about again");
    let future = opened(&scenario, &found.future);
    assert!(future.holds(&outcome.condition()), "{text}");
    assert!(found.needed.iter().all(|(at, _)| *at >= from), "{text}");
    let (_, write) = &scenario.choices[0];
    assert!(future.choices().iter().any(|(at, it)| at.time_us == 1_000_000 && it == write));
    Some((found, future))
}

#[test]
fn what_somebody_fears_is_found_with_few_faults() {
    for text in ["leaders at least 2 at any time", "answered c1 is no for 2s", "value x is not 2"] {
        let (found, _) = feared(text, &[Family::Crashes, Family::Cuts]).expect(text);
        assert!((1..=7).contains(&found.needed.len()), "{text}: {:?}", found.needed);
    }
}

/// Counts the curve with random faults for an order whose shop crashes between sale and message,
/// and returns the time of its jump.
fn jump_of_lost_order(scenario: &Scenario, (even, most): (usize, usize)) -> Option<u64> {
    let session = played(scenario, scenario.end());
    let outcome = outcome(&session, "shipped c1 is 0");
    let odds = Odds::new(&session, &outcome, Kind::Faults);
    let mut curve = Curve::new(&odds, even, most);
    while !curve.is_sharp() && curve.work(1..31, |step, seeds| odds.count(step, seeds)) {}
    assert!(!curve.is_flat());
    curve.jump().map(|(_, after)| after.moment.time_us)
}

const SHOP_DIES: &str = include_str!("../cases/answers/shop-dies-before-it-sends.json");

mod long {
    use super::*;

    #[test]
    fn thirty_futures_find_the_step_that_a_hundred_find_and_the_other_end_is_another() {
        for (name, time_ms, hung_on) in [
            ("lock-deadlock-decided", 190, Some("c2>n1#1")),
            ("lock-near-miss", 432, Some("c1>n3#2")),
            ("queue-twice-by-chance", 109, Some("n3>c1#1")),
            ("detector-unlucky-heartbeats", 1_356, Some("n3>n1#14")),
            ("write-just-too-late", 500, Some("c1>n1#1")),
            ("write-in-the-minority", 0, Some("n1")),
            ("fatal-restart", 836, None),
        ] {
            let scenario = story(name);
            let (session, outcome) = asked(&scenario);
            let odds = Odds::new(&session, &outcome, Kind::first(&outcome));
            let [rough, fine] = [30, 100].map(|futures| {
                let mut curve = Curve::new(&odds, 4, 20);
                count(&mut curve, &odds, futures);
                assert!(curve.is_sharp(), "{name}");
                odds.decision(&curve).expect(name)
            });
            assert_eq!((rough.step, fine.time_us / 1_000), (fine.step, time_ms), "{name}");
            let named = fine.decider.map(|decider| match decider.chance {
                Chance::Message(id) => session.names().message(id).to_string(),
                Chance::Timer(node, _) => session.names().name(node).to_string(),
            });
            assert_eq!(named.as_deref(), hung_on, "{name}");
            let other = opened(&scenario, &fine.other.expect(name));
            assert_ne!(Odds { session: &other, ..odds }.in_the_run(), odds.in_the_run(), "{name}");
        }
    }

    #[test]
    fn only_the_faults_happen_that_are_allowed_and_each_has_its_end() {
        let (found, end) = feared("outcome c1 1 is uncommitted", &[Family::Crashes]).expect("lost");
        for (_, choice) in &found.needed {
            assert!(matches!(choice, Choice::Crash(_) | Choice::Restart(_) | Choice::Reseed(_)));
        }
        assert!(end.view(0).servers.iter().all(|server| server.up));
        assert!(feared("role n1 is down at any time", &[Family::Cuts, Family::Pauses]).is_none());
        assert!(feared("answered c1 is no for 2s", &[Family::SlowDisks]).is_some());
        assert!(feared("role n1 is down", &[Family::Crashes]).is_none(), "it is restarted");
    }

    #[test]
    fn random_faults_of_every_family_can_befall_stories_and_be_shared() {
        let all: Families = Family::ALL.into_iter().collect();
        for story in sample::stories() {
            let (scenario, seed) = (story.scenario(), sample::hash_of(story) % 1_000);
            let session = played(&scenario, Moment::before(scenario.until_us.min(1_000_000)));
            let outcome = outcome(&session, "fault 3 times");
            let fear = Fear::new(&session, Moment::START, &outcome, all, Some(100));
            let found = fear.first(seed..seed + 200).and_then(|seed| fear.shrunk(seed));
            let future = opened(&scenario, &found.unwrap_or_else(|| panic!("{story:?}")).future);
            assert!(future.holds(&outcome.condition()), "{story:?}");
        }
    }

    #[test]
    fn the_curve_jumps_at_a_crash_that_lies_between_its_even_moments() {
        let scenario = Scenario::from_json(SHOP_DIES).expect("a scenario");
        assert_eq!(jump_of_lost_order(&scenario, (4, 40)), Some(2_500_000));
    }

    #[test]
    fn the_curve_finds_the_crash_among_more_choices_than_it_has_moments() {
        let mut scenario = Scenario::from_json(SHOP_DIES).expect("a scenario");
        let harmless = (1..=8).map(|nth| (Moment::before(nth * 10_000), Choice::HealAll));
        scenario.choices.splice(..0, harmless);
        assert_eq!(jump_of_lost_order(&scenario, (2, 8)), Some(2_500_000));
    }

    #[test]
    fn under_random_faults_a_value_is_certain_from_the_vote_that_chooses_it() {
        let session = played(&story("paxos-chosen"), Moment::after(700_000));
        let chosen = outcome(&session, "chosen is X");
        let certainty = |kind| {
            let odds = Odds::new(&session, &chosen, kind);
            let mut curve = Curve::new(&odds, 4, 40);
            count(&mut curve, &odds, 100);
            odds.certainty(&curve)
        };
        assert_eq!(certainty(Kind::Luck), None);
        let certain = certainty(Kind::Faults).expect("a chosen value stays chosen");
        let mut session = session;
        let answers = [certain.step - 1, certain.step].map(|step| {
            session.go(Goal::Steps(step));
            session.answer("chosen")
        });
        assert_eq!(answers, ["none", "X"]);
    }
}
