//! One script of faults under Raft, Multi-Paxos and PBFT: verdicts, costs, files and links.

use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use lockstep_core::check::Verdict as CheckVerdict;
use lockstep_core::comparison::VerdictKind::{
    Disagrees, KeepsGoing, OnlySome, Resumes, Stops, TimesOut, TooShort,
};
use lockstep_core::comparison::{
    Address, CONDITIONS, Comparison, Fault, Figures, Power, Replay, Run, Script, Story, Target,
    Verdict, VerdictKind, Write,
};
use lockstep_core::scenario::{ErrorKind, Scenario};
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::random::RandomStream;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use lockstep_test_kit::sample;

/// The stories, in teaching order.
const STORIES: [&str; 3] = ["crashes-and-a-liar", "slow-leader", "partition"];
const MS: u64 = 1_000;

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/experiments/src/comparison")
}

fn story(name: &str) -> Script {
    let bytes = fs::read(folder().join(format!("stories/{name}.json"))).unwrap();
    Script::from_bytes(bytes).unwrap_or_else(|problem| panic!("{name}: {problem}"))
}

fn file(machines: u8, duration: &str, faults: &str) -> String {
    format!(
        r#"{{ "comparison": 1, "machines": {machines}, "duration": "{duration}",
        "faults": [{faults}] }}"#
    )
}

fn compare(machines: u8, duration: &str, faults: &str) -> Comparison {
    Script::from_json(&file(machines, duration, faults)).unwrap().run().unwrap()
}

fn verdicts(comparison: &Comparison, phase: usize) -> Vec<VerdictKind> {
    comparison.runs.iter().map(|run| run.phases[phase].verdict.kind()).collect()
}

fn nodes(numbers: &[u8]) -> NodeSet {
    numbers.iter().map(|number| NodeId(number - 1)).collect()
}

/// Generates a script with every kind of fault, with long and short phases.
fn random_script(seed: u64) -> Script {
    let (luck, mut count) = (RandomStream::new(seed), 0);
    let mut draw = |below: u64| {
        count += 1;
        luck.between(count, 0, 0, below - 1)
    };
    let machines = u8::try_from(3 + draw(5)).unwrap();
    let mut script = Script { machines, seed, duration_us: 4_000 * MS, ..Script::default() };
    let mut at_us = 0;
    while at_us < script.duration_us {
        let targets = [Target::Leader, Target::Follower, Target::Server(1), Target::Server(3)];
        let target = targets[usize::try_from(draw(4)).unwrap()];
        let other = [Target::Follower, Target::Client(2)][usize::from(draw(2) == 0)];
        let fault = match draw(12) {
            0 => Fault::Crash(target),
            1 => Fault::Restart(Target::All),
            2 => Fault::Pause(target),
            3 => Fault::Resume(Target::All),
            4 => Fault::Cut([target, other]),
            5 => Fault::Partition(vec![vec![target, other]]),
            6 => Fault::Heal,
            7 => Fault::SlowServer(target, (1 + draw(200)) * MS),
            8 => Fault::SlowLink([target, other], (1 + draw(200)) * MS),
            9 => Fault::StopLying(target),
            _ => Fault::Lie(target),
        };
        script.faults.push((at_us, fault));
        at_us += [0, draw(300), draw(1_500), draw(1_500)][usize::try_from(draw(4)).unwrap()] * MS;
    }
    script
}

#[test]
fn the_built_in_links_are_those_of_the_files() {
    let mut text = String::new();
    for name in STORIES {
        writeln!(text, "{name} {}", story(name).run().unwrap().link()).unwrap();
    }
    if std::env::var_os("LOCKSTEP_REGENERATE").is_some() {
        return fs::write(folder().join("stories.txt"), text).unwrap();
    }
    let stored = fs::read_to_string(folder().join("stories.txt")).unwrap();
    let addresses = |text: &str| -> Vec<_> {
        text.lines().map(|line| Address::read(line.split_once(' ').unwrap().1)).collect()
    };
    assert!(addresses(&stored) == addresses(&text), "run this test with LOCKSTEP_REGENERATE=1");
    let built_in = Story::all().map(|it| (it.name, it.in_english()));
    assert!(built_in.eq(STORIES.map(|name| (name, story(name)))));
}

#[test]
fn the_captions_are_true_for_several_seeds() {
    for (name, seed) in STORIES.into_iter().flat_map(|name| (1..=5).map(move |it| (name, it))) {
        let comparison = Script { seed, ..Story::named(name).unwrap().script() }.run().unwrap();
        for caption in &comparison.script.captions {
            assert_eq!(caption.expect.len(), 3, "a caption speaks of every protocol");
            let unmet: Vec<_> = comparison.unmet(caption).collect();
            assert_eq!(unmet, [], "{name}, seed {seed}: {}", caption.text.english);
            for text in [&caption.text.english, &caption.text.indonesian] {
                assert!(text.chars().count() <= 175, "{text}");
            }
        }
    }
}

#[test]
fn an_untrue_caption_is_found() {
    let mut script = story("slow-leader");
    let expect = &mut script.captions[0].expect;
    (expect[0].verdict, expect[1].messages, expect[2].delays) = (Some(Stops), Some(9), Some(4));
    assert_eq!(script.run().unwrap().unmet(&script.captions[0]).count(), 3);
}

#[test]
fn a_write_costs_what_the_papers_say() {
    for machines in 3..=7 {
        let cost = |run: &Run| run.phases[0].cost.map(|it| (it.messages, it.delays)).unwrap();
        let costs: Vec<_> = compare(machines, "2s", "").runs.iter().map(cost).collect();
        let n = u64::from(machines);
        assert_eq!(costs[..2], [(2 * n, 4); 2], "{n} machines");
        assert_eq!(costs[2].0, 2 * n * n - n + 1, "{n} machines");
        assert!(machines == 3 || costs[2].1 == 5, "{n} machines: {costs:?}");
    }
}

#[test]
fn a_slow_leader_costs_more_than_a_slow_follower() {
    let comparison = story("slow-leader").run().unwrap();
    // The leader sends or receives all 4 messages on the way of a write, but only 2 of PBFT's 5.
    for (run, slow_delays) in comparison.runs.iter().zip([4, 4, 2]) {
        let latency_ms = |phase: usize| run.phases[phase].cost.unwrap().latency_us / MS;
        let expected = [0, 0, slow_delays * 30, 0].map(|added| latency_ms(0) + added);
        for (phase, expected_ms) in expected.into_iter().enumerate() {
            assert!(latency_ms(phase).abs_diff(expected_ms) <= 8, "{}", run.contender.title);
        }
    }
}

#[test]
fn a_protocol_stops_exactly_when_it_lacks_its_quorum() {
    for machines in 3..=7 {
        let crash = |second| format!(r#"{{ "at": "{second}s", "crash": "follower" }}"#);
        let faults: Vec<_> = (1..=4).map(crash).collect();
        for run in compare(machines, "5s", &faults.join(",")).runs {
            for phase in &run.phases {
                let up = phase.machines.iter().filter(|it| it.power == Power::Up).count();
                let has_quorum = up >= (run.contender.quorum)(machines).into();
                let expected = if has_quorum { Verdict::KeepsGoing } else { Verdict::Stops };
                assert_eq!(phase.verdict, expected, "{}, {up} of {machines}", run.contender.title);
            }
        }
    }
}

#[test]
fn a_short_phase_is_not_mistaken_for_an_outage_or_for_health() {
    let leader = r#"{ "at": "1s", "crash": "leader" }, { "at": "1.35s", "restart": "all" }"#;
    assert_eq!(verdicts(&compare(5, "2s", leader), 1), [TooShort; 3]);
    // Answers to earlier writes still arrive in this phase.
    let quorum = r#"{ "at": "1.035s", "crash": "n2" }, { "at": "1.035s", "crash": "n3" },
        { "at": "1.09s", "restart": "all" }"#;
    assert_eq!(verdicts(&compare(3, "2s", quorum), 1), [Stops; 3]);
    let harmless = r#"{ "at": "1s", "crash": "follower" }, { "at": "1.05s", "restart": "all" }"#;
    assert_eq!(verdicts(&compare(5, "2s", harmless), 1), [TooShort; 3]);
}

#[test]
fn a_fault_is_not_blamed_on_the_phase_before_it() {
    let comparison = compare(5, "3s", r#"{ "at": "1.005s", "crash": "leader" }"#);
    assert_eq!(verdicts(&comparison, 0), [KeepsGoing; 3]);
    assert_eq!(verdicts(&comparison, 1), [Resumes; 3]);
    for run in &comparison.runs {
        let gap = run.phases[1].verdict.gap().unwrap();
        let answers = |writes: &Vec<Write>| {
            writes.iter().filter_map(|write| write.answered_us).find(|at_us| *at_us > gap.from_us)
        };
        assert!(run.writes.iter().any(|writes| answers(writes) == Some(gap.to_us)));
    }
}

#[test]
fn late_answers_are_told_from_a_standstill() {
    let slow =
        |client| format!(r#"{{ "at": "1s", "slow": ["c{client}", "leader"], "by": "200ms" }}"#);
    let comparison = compare(5, "3s", &[slow(1), slow(2)].join(","));
    // PBFT's clients also ask the backups, which pass the request on and reply directly.
    assert_eq!(verdicts(&comparison, 1), [TimesOut, TimesOut, KeepsGoing]);
}

/// Slows two followers down by 100 ms, and later the leader by 1 ms.
const TWO_SLOWDOWNS: &str = r#"{ "at": "1s", "slow": "n2", "by": "100ms" },
    { "at": "1s", "slow": "n3", "by": "100ms" }, { "at": "3s", "slow": "n1", "by": "1ms" }"#;

/// Returns the delay that a run's slowdowns add to a link at its end, in milliseconds.
fn added_ms(run: &Run, [from, to]: [u8; 2]) -> u64 {
    let mut session = run.scenario.open();
    session.go(Goal::Moment(run.scenario.end()));
    let link = session.link(NodeId(from - 1), NodeId(to - 1));
    (link.delay_min_us - CONDITIONS.delay_us.low) / MS
}

#[test]
fn slowdowns_add_up_and_each_replaces_only_its_own() {
    let raft = &compare(3, "6s", TWO_SLOWDOWNS).runs[0];
    let [before_ms, after_ms] =
        [1, 2].map(|phase| raft.phases[phase].cost.unwrap().latency_us / MS);
    assert!((237..=245).contains(&before_ms) && (241..=249).contains(&after_ms), "{after_ms}");
    let link = r#"{ "at": "4s", "slow": ["n2", "n1"], "by": "7ms" }"#;
    let again = r#"{ "at": "5s", "slow": "n2", "by": "20ms" }"#;
    let heal = r#"{ "at": "5s", "heal": "all" }"#;
    for (faults, expected_ms) in [
        (&[TWO_SLOWDOWNS][..], [101, 200, 1]),
        (&[TWO_SLOWDOWNS, link, link], [108, 200, 1]),
        (&[TWO_SLOWDOWNS, link, again], [28, 120, 1]),
        (&[TWO_SLOWDOWNS, link, heal, again], [20, 20, 0]),
    ] {
        for run in compare(3, "6s", &faults.join(",")).runs {
            let found_ms = [[1, 2], [3, 2], [4, 1]].map(|link| added_ms(&run, link));
            assert_eq!(found_ms, expected_ms, "{}: {faults:?}", run.contender.title);
        }
    }
}

#[test]
fn a_link_of_engine_3_keeps_its_overwritten_slowdowns() {
    let link = "#compare=gYqyRUEBQAC__wEDA4Cb7gIBA8CEPQcCAqCNBsCEPQcCA6CNBsCNtwEHAgHo\
        BwAAAAPR1TLuD5ETISOoBAwtT9nrgVjZmJ7rp38";
    let Some(Ok(Address::Script(script, digests))) = Address::read(link) else {
        panic!("the link is valid")
    };
    let comparison = script.run().unwrap();
    assert_eq!(comparison.replay(&digests), Replay::Verified);
    assert_eq!(added_ms(&comparison.runs[0], [1, 2]), 1);
}

#[test]
fn a_slow_protocol_has_not_stopped() {
    // The phases end at different points of PBFT's view changes, during which it applies nothing.
    for (engine, by, duration) in
        [(3, "1s", "40s"), (4, "1s", "40s"), (4, "1s", "2s"), (4, "400ms", "9s"), (4, "1s", "20s")]
    {
        let slow = |number| format!(r#"{{ "at": "1s", "slow": "n{number}", "by": "{by}" }}"#);
        let script = Script::from_json(&file(4, duration, &[1, 2, 3, 4].map(slow).join(",")));
        let kinds = verdicts(&Script { engine, ..script.unwrap() }.run().unwrap(), 1);
        // Raft's timeouts do not grow, so no candidate ever receives its votes in time.
        assert_eq!([kinds[0], kinds[2]], [Stops, TimesOut], "engine {engine}, {by}, {duration}");
    }
    let no_quorum = r#"{ "at": "1s", "slow": "n1", "by": "2s" }, { "at": "2s", "crash": "n3" },
        { "at": "2s", "crash": "n4" }"#;
    assert_eq!(verdicts(&compare(4, "2.1s", no_quorum), 2), [Stops; 3]);
}

#[test]
fn the_time_to_a_new_leader_stands_apart_from_the_clients_wait() {
    let faults = r#"{ "at": "1s", "crash": "leader" }, { "at": "3s", "restart": "all" },
        { "at": "5s", "partition": ["leader"] }"#;
    let comparison = compare(4, "7s", faults);
    let mut figures = Figures::default();
    figures.add(comparison.sample());
    for (index, run) in comparison.runs.iter().enumerate() {
        assert_eq!(run.phases[0].new_leader_us, None, "the first leader is not new");
        for number in [1, 3] {
            let (phase, title) = (&run.phases[number], run.contender.title);
            let elected_us = phase.window.from_us + phase.new_leader_us.expect(title);
            assert!(elected_us < phase.verdict.gap().expect(title).to_us, "{title}");
            // The lab's own view shows the change in that very microsecond.
            let mut session = run.scenario.open();
            let [before, after] = [Moment::before, Moment::after].map(|moment| {
                session.go(Goal::Moment(moment(elected_us)));
                let view = session.view(0);
                let states: Vec<_> = view.declared_nodes().iter().map(|it| it.state.name).collect();
                (states, view.situation.leader)
            });
            assert_ne!(before, after, "{title}");
            let spread = figures.summary(index, number).new_leader_us;
            assert_eq!(spread.map(|it| it.median), phase.new_leader_us);
        }
    }
    let follower = compare(4, "3s", r#"{ "at": "1s", "crash": "follower" }"#);
    assert!(follower.runs.iter().all(|run| run.phases[1].new_leader_us.is_none()));
}

#[test]
fn a_client_in_the_minority_is_not_answered() {
    let comparison = compare(5, "4s", r#"{ "at": "1s", "partition": ["leader", "c1"] }"#);
    assert_eq!(verdicts(&comparison, 1), [OnlySome; 3]);
    for run in &comparison.runs {
        assert_eq!(run.phases[1].verdict, Verdict::OnlySome { answered: nodes(&[7]) });
        assert_eq!(run.phases[1].machines[0].cut_from, nodes(&[2, 3, 4, 5, 7]));
    }
}

#[test]
fn roles_are_resolved_in_each_run() {
    let comparison = compare(
        7,
        "5s",
        r#"{ "at": "1s", "crash": "leader" }, { "at": "3s", "crash": "leader" },
        { "at": "3s", "crash": "follower" }, { "at": "4s", "restart": "follower" },
        { "at": "4s", "restart": "leader" }, { "at": "4s", "resume": "all" }"#,
    );
    for Run { hits, phases, .. } in &comparison.runs {
        assert_eq!(hits[0], nodes(&[1]));
        assert!(hits[1].len() == 1 && hits[2].len() == 1);
        assert_eq!(hits[0].union(hits[1]).union(hits[2]).len(), 3);
        assert_eq!(hits[3..], [hits[2], hits[0], NodeSet::EMPTY]);
        assert!(phases[0].machines[0].is_leader);
        assert!(phases[2].machines.iter().all(|machine| !machine.is_leader));
    }
}

#[test]
fn a_disagreement_names_two_honest_servers_and_lasts() {
    let faults = r#"{ "at": "1s", "lie": "leader" }, { "at": "2s", "stop_lying": "all" }"#;
    let comparison = compare(5, "3s", faults);
    assert_eq!(verdicts(&comparison, 2), [Disagrees, Disagrees, KeepsGoing]);
    for run in &comparison.runs[..2] {
        let [first, second] = &run.disagreement.as_ref().unwrap().applied;
        let sides = run.phases[1].machines[0].sides.unwrap();
        assert_eq!(sides, [nodes(&[2, 3, 6]), nodes(&[4, 5, 7])]);
        assert!(
            sides.iter().all(|side| side.contains(first.server) != side.contains(second.server))
        );
        assert_ne!(first.operation, second.operation);
    }
}

#[test]
fn liars_split_a_protocol_exactly_when_both_sides_are_a_quorum() {
    for (machines, liars) in (3..=7).flat_map(|n| (1..=3.min(n - 2)).map(move |it| (n, it))) {
        let lie = |number| format!(r#"{{ "at": "0.5s", "lie": "n{number}" }}"#);
        let faults: Vec<_> = (1..=liars).map(lie).collect();
        for Run { contender, disagreement, .. } in compare(machines, "1.5s", &faults.join(",")).runs
        {
            let can_split = liars + (machines - liars) / 2 >= (contender.quorum)(machines);
            let context = format!("{}, {liars} of {machines}", contender.title);
            assert_eq!(disagreement.is_some(), can_split, "{context}");
        }
    }
}

/// Checks a run's verdicts against its writes, and against the checks of its lab.
fn check_run(run: &Run, context: &str) {
    let scenario = Scenario::decode(&run.scenario_at(run.scenario.until_us / 2).encode()).unwrap();
    let mut session = scenario.open();
    session.go(Goal::Moment(run.scenario.end()));
    assert_eq!(session.digest(), run.digest, "{context}");
    let checks = session.checks();
    assert!(!checks.iter().any(|it| matches!(it.verdict, CheckVerdict::Fails(_))), "{context}");
    let liars = run.phases.iter().flat_map(|phase| (0..).map(NodeId).zip(&phase.machines));
    let liars: NodeSet = liars.filter(|(_, it)| it.sides.is_some()).map(|(id, _)| id).collect();
    if run.disagreement.is_some() {
        let tolerated = (run.contender.tolerated_liars)(run.scenario.config.servers);
        assert!(liars.len() > tolerated.into(), "{context}");
        assert!(checks.iter().any(|it| it.verdict.failure().is_some()), "{context}");
    }
    for phase in &run.phases {
        let (from_us, to_us) = (phase.window.from_us, phase.window.to_us);
        // The longest time for which a client goes without an answer.
        let silence_us = run.writes.iter().flat_map(|writes| {
            let answers = writes.iter().filter_map(|write| write.answered_us);
            let within = answers.filter(|at_us| (from_us..to_us).contains(at_us));
            let times: Vec<u64> = [from_us].into_iter().chain(within).chain([to_us]).collect();
            times.windows(2).map(|pair| pair[1] - pair[0]).max()
        });
        let (silence_us, length_us) = (silence_us.max().unwrap(), to_us - from_us);
        let longest_wait_us = match phase.service {
            Verdict::KeepsGoing => CONDITIONS.request_timeout_us,
            Verdict::Resumes { gap } | Verdict::Intermittent { gap } => {
                assert!(gap.length_us() <= silence_us, "{context}: {phase:?}");
                gap.length_us().max(CONDITIONS.request_timeout_us)
            }
            _ => length_us,
        };
        assert!(
            silence_us <= longest_wait_us + CONDITIONS.write_interval_us,
            "{context}: {phase:?}"
        );
    }
}

#[test]
fn figures_summarise_the_seeds_in_any_order() {
    let script = Script::from_json(&file(5, "3s", r#"{ "at": "1s", "crash": "leader" }"#)).unwrap();
    let (mut forwards, mut backwards) = (Figures::default(), Figures::default());
    let samples: Vec<_> = (0..7).map(|offset| script.sample(offset).unwrap()).collect();
    samples.iter().cloned().for_each(|sample| forwards.add(sample));
    samples.into_iter().rev().for_each(|sample| backwards.add(sample));
    let gap_us = |seed| {
        let run = &Script { seed, ..script.clone() }.run().unwrap().runs[0];
        run.phases[1].verdict.gap().unwrap().length_us()
    };
    let mut gaps_us: Vec<u64> = (1..=7).map(gap_us).collect();
    gaps_us.sort_unstable();
    let summary = forwards.summary(0, 1);
    let gap = summary.gap_us.unwrap();
    assert_eq!([gap.min, gap.median, gap.max], [gaps_us[0], gaps_us[3], gaps_us[6]]);
    assert!(gap.min < gap.max);
    assert_eq!(summary.verdicts, [(Resumes, 7)]);
    assert_eq!(summary, backwards.summary(0, 1));
}

#[test]
fn links_survive_chat_programs_and_detect_damage() {
    let comparison = compare(5, "1s", r#"{ "at": "0.5s", "lie": "leader" }"#);
    let link = comparison.link();
    assert!(link.len() < 80, "{link}");
    let (start, end) = link.split_at(30);
    let mangled = Address::read(&format!("https://example.edu/lockstep/#{start}\n{end})."));
    let Some(Ok(Address::Script(script, digests))) = mangled else { panic!("{mangled:?}") };
    assert_eq!(script.run().unwrap().replay(&digests), Replay::Verified);
    assert_eq!(Script { seed: 2, ..script }.run().unwrap().replay(&digests), Replay::Differs);
    for length in "compare=".len()..link.len() {
        assert!(Address::read(&link[..length]).unwrap().is_err(), "{length}");
    }
    assert_eq!(Address::read(&Scenario::default().encode()), None);
    let story = Story::named("partition").unwrap();
    assert_eq!(
        Address::read(&format!("#{}.", story.short_link())),
        Some(Ok(Address::Story(story)))
    );
    let problem = Address::read("#compare=partitoin").unwrap().unwrap_err();
    assert_eq!(problem.instead, ["partition"]);
}

#[test]
fn a_story_is_written_and_read_back() {
    for script in STORIES.map(story) {
        assert_eq!(Script::from_json(&script.to_json()), Ok(script));
    }
}

#[test]
fn a_bad_file_is_refused_with_cause_and_place() {
    let cases = [
        (
            r#"{ "at": "1s", "crsh": "n1" }"#,
            r#"crsh: there is no such field; did you mean "crash""#,
        ),
        (r#"{ "at": "1s", "crash": "leder" }"#, r#"unknown name "leder"; did you mean "leader""#),
        (r#"{ "at": "1s", "crash": "n6" }"#, "possible: leader, follower, n1, n2, n3, n4, n5"),
        (r#"{ "at": "1s", "lie": "c1" }"#, r#"faults[0].lie: unknown name "c1""#),
        (r#"{ "crash": "n1" }"#, "faults[0].at: must be given"),
        (r#"{ "at": 1, "crash": "n1" }"#, "faults[0].at: must be a time with its unit"),
        (r#"{ "at": "2s", "crash": "n1" }"#, "faults[0].at: must last between 0s and 1.999s"),
        (r#"{ "at": "1s", "slow": "n1" }"#, "faults[0].by: must be given"),
        (r#"{ "at": "1s", "slow": "n1", "by": "3s" }"#, "by: must last between 1ms and 2s"),
        (r#"{ "at": "1s", "crash": "n1", "by": "1s" }"#, "by: there is no such field"),
        (r#"{ "at": "1s", "cut": ["n1", "n1"] }"#, "cut: is listed more than once"),
        (r#"{ "at": "1s", "partition": [["n1"], []] }"#, "at least one node in every group"),
        (r#"{ "at": "1s", "heal": "n1" }"#, r#"did you mean "all""#),
        (r#"{ "at": "1s", "heal": "all" }, { "at": 0, "heal": "all" }"#, "[1].at: is out of order"),
    ];
    for (faults, expected) in cases {
        let message = Script::from_json(&file(5, "2s", faults)).unwrap_err().to_string();
        assert!(message.starts_with("line 2, column") && message.contains(expected), "{message}");
    }
    let many = [r#"{ "at": "1s", "heal": "all" }"#; 41].join(",");
    let places = [file(8, "2s", ""), file(5, "61s", ""), file(5, "2s", &many), "{}".to_owned()]
        .map(|text| Script::from_json(&text).unwrap_err().place);
    assert_eq!(places, ["machines", "duration", "faults", "comparison"]);
    let too_many = Script::from_json(&file(5, "2s", &many)).unwrap_err().to_string();
    assert!(too_many.contains("40 faults"), "{too_many}");
    let newer = Script::from_json(r#"{ "comparison": 2 }"#).unwrap_err();
    assert_eq!(newer.wrong, ErrorKind::UnknownVersion(2));
}

mod long {
    use super::*;

    #[test]
    fn random_scripts_replay_in_their_labs_and_get_true_verdicts() {
        let mut seen = Vec::new();
        for seed in 0..60 {
            // A short sample goes on until it has every kind of verdict.
            if seed >= sample::runs(60) && VerdictKind::ALL.iter().all(|it| seen.contains(it)) {
                break;
            }
            let script = random_script(seed);
            let comparison = script.run().unwrap();
            for run in &comparison.runs {
                check_run(run, &format!("{} in {}", run.contender.title, script.to_json()));
                seen.extend(run.phases.iter().map(|phase| phase.verdict.kind()));
            }
            assert_eq!(Script::from_json(&script.to_json()).as_ref(), Ok(&script));
            let digests = comparison.runs.iter().map(|run| run.digest).collect();
            assert_eq!(
                Address::read(&comparison.link()),
                Some(Ok(Address::Script(script, digests)))
            );
        }
        let missing: Vec<_> =
            VerdictKind::ALL.into_iter().filter(|it| !seen.contains(it)).collect();
        assert_eq!(missing, []);
    }
}

mod docs {
    use lockstep_tests::manual;

    use super::*;

    #[test]
    fn the_example_in_the_manual_runs() {
        let manual = manual::page("docs/comparison.md");
        let example = manual.split("```json\n").nth(1).unwrap().split("```").next().unwrap();
        let comparison = Script::from_json(example).unwrap().run().unwrap();
        assert!(comparison.script.captions.iter().all(|it| comparison.unmet(it).count() == 0));
        assert!(VerdictKind::ALL.iter().all(|kind| manual.contains(&format!("`{}`", kind.name()))));
    }
}
