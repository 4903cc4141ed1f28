//! The failures of users' code: their runs open again, and their sentences name the cause.

use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::search::{Failure, attempt};
use lockstep_core::labs::code::{Challenge, Finding, Picture};
use lockstep_core::marking::{CodeTest, code_hand_in};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::HandIn;
use lockstep_test_kit::sample::is_long_sample;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

fn first_failure(challenge: Challenge, program: &Program) -> Failure {
    assert_eq!(lockstep_sandbox::native::load(), Ok(()));
    (0..100).find_map(|seed| attempt(challenge, program, seed).failure).expect(&program.source)
}

/// Opens a link, and the file of its run, and returns the first finding.
fn reopened(link: &str) -> Finding {
    let scenario = Scenario::decode(link).expect("the link opens");
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    let mut session = scenario.open();
    while !session.work(u64::MAX) {}
    assert_eq!(scenario.digest, Some(session.digest()));
    session.view(0).picture::<Picture>().expect("it is this lab's").findings[0].clone()
}

/// Programs that pass messages on, and stop at one of several errors within a third of a second.
fn programs() -> impl Strategy<Value = String> {
    let receiver = || select(vec!["me", "peers[0]", "nodes[random(0, nodes.length - 1)]"]);
    let rule = select(vec![
        "assert(now() - m.at < 30, `late by ${now() - m.at}`)",
        "assert(m.hops < 3, 'far')",
        "assert(load('last') !== m.at); save('last', m.at)",
        "peers[2].length",
    ]);
    (receiver(), receiver(), rule, 20..90_u32).prop_map(|(first, next, rule, pause_ms)| {
        format!(
            "show(() => ({{ role: 'follower', term: 0 }})); on('request', () => {{}});
            setInterval(() => send({first}, {{ type: 'note', at: now(), hops: 0 }}), {pause_ms});
            on('note', (m, from) => {{
              {rule};
              if (m.hops < 3) send({next}, {{ ...m, hops: m.hops + 1 }});
            }});
            setTimeout(() => assert(false, 'the end'), 300);"
        )
    })
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: if is_long_sample() { 100 } else { 6 },
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn every_run_of_a_test_of_shrinking_or_of_marking_opens_again_and_fails_alike(
        source in programs(),
        challenge in select(vec![Challenge::Blank, Challenge::Register, Challenge::Election]),
        version in 1..=Program::NEWEST_SANDBOX,
        first_seed in 0..1_000_u64,
    ) {
        prop_assert_eq!(lockstep_sandbox::native::load(), Ok(()));
        let test = CodeTest { challenge, first_seed, runs: 1, version };
        let program = Program::new(&source);
        let found = test.first_failure(&program, 0..1).expect("every program fails in the end");
        let hand_in = code_hand_in(challenge, program, HandIn::default()).encode();
        let marked = test.judgement(&hand_in, Some(&found)).code.expect("it has code");
        prop_assert_eq!(&reopened(&marked.run), &found.finding);
        let shrunk = found.clone().reduced();
        prop_assert_eq!(&reopened(&Scenario::of_trial(&shrunk.trial).encode()), &shrunk.finding);
        prop_assert!(shrunk.finding.is_like(&found.finding), "{:?}", shrunk.finding);
    }
}

#[test]
fn a_run_that_delays_a_message_to_its_own_sender_opens() {
    let source = "on('request', () => send(me, { type: 'note', at: now() }));
        on('note', ({ at }) => assert(now() - at < 200, 'late'));";
    let found = first_failure(Challenge::Register, &Program { sandbox: 1, ..Program::new(source) });
    let scenario = Scenario::of_trial(&found.trial);
    let json = scenario.to_json();
    assert!((1..=5).any(|node| json.contains(&format!("n{node}>n{node}"))), "{json}");
    assert_eq!(reopened(&scenario.encode()), found.finding);
}

#[test]
fn shrinking_keeps_the_error_and_its_line() {
    let source = "on('ping', () => assert(false, 'my rule'));
        setTimeout(() => send(peers[0], { type: 'ping' }), 20);";
    let sentence = first_failure(Challenge::Blank, &Program::new(source)).shrunk().sentence();
    assert!(sentence.ends_with("my rule (line 1)."), "{sentence}");
}

#[test]
fn faults_return_to_a_program_that_is_silent_between_them() {
    // It fails only if its request comes after a long silence, and its message then arrives.
    let source = "on('request', () => now() > 7000 && send(peers[0], { type: 'late' }));";
    let found = first_failure(Challenge::Blank, &Program::new(source));
    assert!(found.trial.end.time_us < 60_000_000, "{:?}", found.trial.end);
    assert_eq!(reopened(&Scenario::of_trial(&found.trial).encode()), found.finding);
}

#[test]
fn an_error_names_its_cause() {
    for (source, cause) in [
        ("let t: number = 0;", "This looks like TypeScript"),
        ("import { a } from 'b';", "without modules"),
        ("require('fs');", "without modules"),
        ("Date.now();", "simulated clock, which is now()"),
        ("structuredClone({});", "have structuredClone, but this sandbox does not"),
        (
            "const a = {\nb() { if (1) this.stepdown(); } };\n\na.b();",
            "this.stepdown(). Calling lines: 4.",
        ),
    ] {
        let sentence = first_failure(Challenge::Blank, &Program::new(source)).sentence();
        assert!(sentence.contains(cause), "{sentence}");
    }
    let plain = first_failure(Challenge::Blank, &Program::new("let a = b ? c : ;")).sentence();
    assert!(plain.ends_with("(line 1)."), "{plain}");
}

#[test]
fn a_reply_that_the_client_ignores_is_named_at_the_first_one() {
    for (old, new, flaw) in [
        ("\"reply\", id,", "\"reply\",", "a reply without an id"),
        ("\"reply\"", "\"request_ok\"", "a message of type \"request_ok\""),
        ("\"reply\", id,", "\"reply\", id: `${id}`,", "a reply with the id \""),
    ] {
        let source = Challenge::Echo.starter().replace(old, new);
        let failure = first_failure(Challenge::Echo, &Program::new(&source));
        assert!(failure.sentence().starts_with(&format!("n1 sent c1 {flaw}")), "{failure:?}");
        let key = failure.moments().into_iter().find(|moment| moment.is_key).unwrap();
        assert!(key.line == Some(10) && key.time_us < 5_000_000, "{key:?}");
    }
}

/// A marking with version 1 can be repeated: the digests are those of its release.
#[test]
fn version_1_of_the_test_makes_the_runs_that_it_always_made() {
    let digest = |challenge: Challenge| {
        let found =
            first_failure(challenge, &Program { sandbox: 1, ..Program::new(challenge.starter()) });
        Scenario::of_trial(&found.trial).digest
    };
    let digests = [Challenge::Broadcast, Challenge::Decision, Challenge::Election].map(digest);
    assert_eq!(
        digests,
        [0xff88_4e19_32fa_3a8d, 0x98fd_2ef7_c84b_7316, 0xb7ac_8334_7f02_389c].map(Some)
    );
}

mod long {
    use super::*;

    #[test]
    fn a_program_that_provokes_endless_faults_still_fits_into_a_link() {
        let source = "on('request', () => {}); setInterval(() => save('n', now()), 1);";
        assert_eq!(lockstep_sandbox::native::load(), Ok(()));
        let faults = |seed| attempt(Challenge::Blank, &Program::new(source), seed).faults;
        let many =
            (0..20).map(faults).find(|faults| *faults > 1_500).expect("reboots follow saves");
        assert!(many <= lockstep_core::scenario::MAX_CHOICES, "{many}");
    }
}
