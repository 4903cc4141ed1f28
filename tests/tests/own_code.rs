//! Users' code in the kernel: files and links, time travel, timers, limits and their costs.

use lockstep_core::analysis::message_clocks::ticks;
use lockstep_core::lab::declared::Program;
use lockstep_core::lab::view::message_kind_name;
use lockstep_core::lab::{Choice, EventKind, LabConfig, Session};
use lockstep_core::labs::code::{
    Cause, Challenge, Finding, LINE_FIELD, Limit, Picture, Reason, search,
};
use lockstep_core::scenario::{ErrorKind, Scenario};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

const N1: NodeId = NodeId(0);

fn config(challenge: Challenge, servers: u8, source: &str) -> LabConfig {
    assert_eq!(lockstep_sandbox::native::load(), Ok(()));
    LabConfig { servers, ..challenge.config(Program::new(source)) }
}

fn in_version(sandbox: u8, mut config: LabConfig) -> LabConfig {
    config.declared_mut().unwrap().program.as_mut().unwrap().sandbox = sandbox;
    config
}

fn open(servers: u8, source: &str) -> Session {
    Session::open(&config(Challenge::Blank, servers, source), 1, Vec::new())
}

fn go(session: &mut Session, time_ms: u64) -> Picture {
    session.go(Goal::Moment(Moment::after(time_ms * 1_000)));
    session.view(0).picture::<Picture>().expect("the lab has a picture").clone()
}

fn console(picture: &Picture) -> Vec<&str> {
    picture.servers[0].console.iter().map(|line| &*line.text).collect()
}

/// State in a closure, a generator, a prototype, a cycle and a suspended function.
const HIDDEN: &str = "
    const ids = (function* () { for (let i = 0; ; i++) yield i; })();
    const next = ((n) => () => n++)(load('n', 0));
    Array.prototype.seen = 0;
    on('noise', (m) => { Array.prototype.seen += m.n; save('n', m.n); });
    for (let sum = 0; ; ) {
      await sleep(random(2, 9));
      const ring = { pad: 'x'.repeat(30) };
      ring.self = ring;
      sum += Math.sin(Math.random()) ** 1.7;
      send(peers[0], { type: 'noise', n: ids.next().value + next(), seen: [].seen, sum });
    }";

#[test]
fn a_link_and_a_file_carry_the_code_and_the_version_of_the_sandbox() {
    let config = config(Challenge::Echo, 2, "// \"é\"\r\nlet a;\n");
    assert_eq!(&*config.program().unwrap().source, "// \"é\"\nlet a;\n");
    let scenario = Scenario { config, ..Scenario::default() };
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));

    let mut newer = scenario.clone();
    newer.config.declared_mut().unwrap().program.as_mut().unwrap().sandbox =
        Program::NEWEST_SANDBOX + 1;
    assert_eq!(Scenario::decode(&newer.encode()).unwrap_err().wrong, ErrorKind::Newer);
    assert!(Scenario::from_json(&newer.to_json()).unwrap_err().to_string().contains("sandbox"));
}

#[test]
fn a_file_needs_only_the_challenge_and_the_code() {
    let file = |lab: &str, config: &str| {
        Scenario::from_json(&format!(r#"{{ "lockstep": 1, "lab": "{lab}", "config": {config} }}"#))
    };
    let read = file("code", r#"{ "challenge": "echo", "code": "let a;" }"#).unwrap();
    assert_eq!(read.config, config(Challenge::Echo, 2, "let a;"));
    let long = format!(r#"{{ "code": "{}" }}"#, "x".repeat(Program::MAX_BYTES + 1));
    assert!(file("code", &long).unwrap_err().to_string().contains("config.code"));
    assert!(file("code", r#"{ "challenge": "echo", "servers": 3 }"#).is_err());
    assert!(file("paxos", r#"{ "code": "let a;" }"#).is_err());
}

#[test]
fn hidden_state_survives_seeks_and_branches() {
    const STEPS: u64 = 900;
    let straight = |session: &Session| {
        let mut run = session.config().begin(1, false);
        let mut step =
            || run.step(session.choices(), Goal::Steps(STEPS)).map(|_| run.world.digest());
        std::iter::from_fn(&mut step).map(|digest| digest.value()).collect::<Vec<_>>()
    };
    let mut session = open(3, HIDDEN);
    for fault in [None, Some([Choice::Crash(N1), Choice::Restart(N1)])] {
        fault.into_iter().flatten().for_each(|choice| session.act(choice));
        session.go(Goal::Steps(STEPS));
        let expected = straight(&session);
        for step in [800, 520, 899, 3, 270] {
            session.go(Goal::Steps(step as u64));
            assert_eq!(session.digest(), expected[step - 1], "step {step}");
        }
    }
    assert_eq!(session.branches().len(), 2);
}

/// Pins each version of the sandbox. A change of the engine, the meter, the prelude or a limit that
/// moves these numbers changes stored runs, and needs a new version.
#[test]
fn the_sandbox_takes_the_steps_and_the_fuel_of_its_version() {
    let busy = "let n = 0; setInterval(() => { for (let i = 0; i < 1e4; i++) n++; }, 1);";
    let pinned = [1, 2, 3].map(|version| {
        let [hidden, busy] = [(3, HIDDEN, 100), (1, busy, 10_000)].map(|(servers, source, ms)| {
            let config = in_version(version, config(Challenge::Blank, servers, source));
            let mut session = Session::open(&config, 1, Vec::new());
            go(&mut session, ms);
            session
        });
        (hidden.digest(), busy.steps())
    });
    assert_eq!(pinned, [(6_084_596_075_181_132_841, 130); 3]);
}

#[test]
fn any_number_of_timers_expire_in_order_and_can_be_cancelled() {
    let source = "
        for (let i = 20; i > 0; i--) setTimeout(() => console.log(i), 10 * i);
        clearTimeout(setTimeout(() => console.log('cancelled'), 5));
        setTimer('late', 1, () => console.log('replaced'));
        setTimer('late', 215, () => console.log('late', now()));
        let beats = 0;
        const id = setInterval(() => ++beats == 3 && clearInterval(id), 70);
        await sleep(400);
        console.log(beats);";
    let numbers: Vec<_> = (1..=20).map(|number| number.to_string()).collect();
    let expected: Vec<_> = numbers.iter().map(String::as_str).chain(["late 215", "3"]).collect();
    assert_eq!(console(&go(&mut open(1, source), 1_000)), expected);
}

#[test]
fn messages_timers_and_fields_carry_the_programs_names_and_lines() {
    let source = "let got = -1; show(() => ({ got, peers }));
        on('ping', (m) => { got = m.z; });
        setTimer('my timer', 10, () => {
          send(peers[0], { type: 'ping', z: 1, a: [2] });
        });";
    let mut session = open(2, source);
    let timers = session.timers(N1);
    assert_eq!(session.timer_name(N1, timers[0].0), Some("my timer"));
    let picture = go(&mut session, 10);
    assert_eq!(picture.latest().map(|it| it.activity.line), Some(3));
    let message = &session.view(0).messages[0];
    let fields = [("z", "1"), ("a", "[2]"), (LINE_FIELD, "4")].map(|(it, text)| (it, text.into()));
    assert_eq!(session.message_fields(message.id), Some(fields.to_vec()));
    let events = session.events(0, session.steps());
    let mut sent = events.iter().filter_map(|event| match &event.what {
        EventKind::Sent { message, .. } => Some(message_kind_name(message)),
        _ => None,
    });
    assert_eq!(sent.next(), Some("ping"));
    let change = go(&mut session, 50).servers[0].activity.changes[0].clone();
    assert_eq!((change.field, &*change.old, &*change.new), ("got", "-1", "1"));
}

#[test]
fn a_restart_keeps_only_what_was_saved_and_has_reached_the_disk() {
    let source = "console.log(load('n', 0)); setInterval(() => save('n', now()), 10);";
    let mut session = open(1, source);
    for time_ms in [25, 35] {
        go(&mut session, time_ms);
        session.act(Choice::Crash(N1));
        session.act(Choice::Restart(N1));
    }
    // The write at 35 ms was still on its way.
    assert_eq!(console(&go(&mut session, 36)), ["0", "20", "20"]);
}

#[test]
fn each_limit_on_a_server_stops_it_and_fails_a_check() {
    let storm =
        "const all = () => peers.forEach((to) => send(to, { type: 'x' })); on('x', all); all();";
    for (servers, source, reason) in [
        (3, storm, Limit::Messages.into()),
        (1, "setInterval(() => save(now(), 'x'.repeat(500).repeat(200)), 1);", Limit::Disk.into()),
        (1, "for (let i = 0; i < 1001; i++) sleep(5);", Limit::Timers.into()),
        (1, "show(() => ({ ...Array(33).fill(0) }));", Limit::Fields.into()),
        (
            1,
            "Map.prototype.get = () => ({ line: '1\\n?', action() {} }); sleep(1);",
            Reason::Sandbox(Cause::Trap),
        ),
    ] {
        let mut session = open(servers, source);
        let findings = go(&mut session, 2_000).findings;
        let is_expected =
            matches!(&findings[..], [Finding::Halted { halt, .. }] if halt.reason == reason);
        assert!(is_expected, "{source}: {findings:?}");
        assert!(session.checks().iter().any(|it| it.verdict.name() == "fails"), "{source}");
    }
}

#[test]
fn a_slice_of_work_counts_the_fuel_of_its_steps() {
    let mut session = open(1, "setInterval(() => { for (let i = 0; i < 1e4; i++); }, 100);");
    session.seek(Goal::Steps(1_000));
    assert!(!session.work(1_000));
    assert!((1..20).contains(&session.steps()), "{}", session.steps());
    let mut reader = session.reader(0, 1);
    assert!(!session.read(&mut reader, 1_000, 1_000).is_empty());
    assert_eq!(reader.steps(), session.steps());
}

#[test]
fn logical_clocks_count_all_messages_of_code_that_takes_much_fuel() {
    let source = "on('done', () => {});
        setInterval(() => {
          for (let i = 0; i < 1e4; i++);
          send(peers[0], { type: 'done' });
        }, 100);";
    let mut session = open(2, source);
    go(&mut session, 1_250);
    let events = session.events(0, session.steps());
    let is_message =
        |what: &&EventKind| matches!(what, EventKind::Sent { .. } | EventKind::Delivered { .. });
    let count = events.iter().map(|event| &event.what).filter(is_message).count();
    assert!(count >= 48, "{count}");
    assert_eq!(ticks(&session, session.moment()).map(|ticks| ticks.len()), Some(count));
}

#[test]
fn only_the_checks_of_the_challenge_are_listed() {
    let names = |challenge: Challenge| {
        let session = Session::open(&challenge.config(Program::new("")), 1, Vec::new());
        session.checks().iter().map(|it| it.check.name()).collect::<Vec<_>>()
    };
    assert_eq!(names(Challenge::Blank), ["code_no_error", "code_bounded_work"]);
    assert_eq!(
        names(Challenge::Election)[2..],
        ["code_fields_shown", "code_one_leader", "code_progress"]
    );
}

#[test]
fn a_fault_outside_the_challenge_voids_a_check_instead_of_failing_it() {
    let verdict = |fault: &[Choice]| {
        let config = config(Challenge::Echo, 2, "on('request', () => {});");
        let mut session = Session::open(&config, 1, Vec::new());
        fault.iter().for_each(|choice| session.act(choice.clone()));
        go(&mut session, 7_000);
        session.checks().last().map(|it| it.verdict.name())
    };
    assert_eq!(verdict(&[]), Some("fails"));
    assert_eq!(verdict(&[Choice::Crash(N1), Choice::Restart(N1)]), Some("assumption void"));
}

#[test]
fn shrinking_lets_no_other_failure_come_first() {
    // Without the lost message, the code would throw before its reply is overdue.
    let source = "on('request', (m) => m.id == 1 && send('n2', { ...m, type: 'echo' }));
        on('echoed', () => null.x);";
    let attempt = |seed| search::attempt(Challenge::Echo, &Program::new(source), seed).failure;
    let is_overdue = |it: &search::Failure| it.violation.check.name() == "code_progress";
    let shrunk = (0..100).filter_map(attempt).find(is_overdue).unwrap().shrunk();
    assert_eq!(shrunk.trial.violation(), Some(shrunk.violation));
}

#[test]
fn work_is_not_called_overdue_before_it_is() {
    let (broadcast, source) = (Challenge::Broadcast, "on('request', (m) => deliver(m.value));");
    let trial = search::attempt(broadcast, &Program::new(source), 0).failure.unwrap().trial;
    let last_fault_us = trial.choices.last().unwrap().0.time_us;
    assert!(trial.end.time_us >= last_fault_us + 5_000_000, "{:?}", trial.end);
}

#[test]
fn a_removal_from_the_log_is_a_change_even_if_the_length_stays() {
    let source = "const log = [{ term: 1 }, { term: 1 }]; show(() => ({ log }));
        setTimeout(() => { log[1] = { term: 2 }; }, 5);";
    let picture = go(&mut open(1, source), 10);
    let changes = picture.servers[0].activity.changes.iter();
    let changes: Vec<_> = changes.map(|it| format!("{} {}>{}", it.field, it.old, it.new)).collect();
    assert_eq!(changes, ["log.length 2>1", "log.length 1>2"]);
}

#[test]
fn a_late_failure_gives_way_to_an_earlier_one_of_another_seed() {
    let source = "const starts = load('starts', 0) + 1; save('starts', starts);
        on('request', () => {}); setTimeout(() => assert(starts < 2 || now() < 1500), 1);";
    let attempt = |seed| search::attempt(Challenge::Blank, &Program::new(source), seed).failure;
    let late = (0..50).filter_map(attempt).find(|it| it.trial.choices.len() > 15).unwrap();
    let shrunk = late.clone().shrunk();
    assert_eq!((shrunk.seed, shrunk.violation.check), (late.seed, late.violation.check));
    assert!(shrunk.trial.seed > late.seed && shrunk.trial.choices.len() == 2, "{shrunk:?}");
}

#[test]
fn a_shrunk_failure_is_tried_again_on_the_next_version_of_the_code() {
    let (echo, starter) = (Challenge::Echo, Program::new(Challenge::Echo.starter()));
    let mut failures = (0..20).filter_map(|seed| search::attempt(echo, &starter, seed).failure);
    let found = failures.find(|it| it.trial.choices.len() > 5).unwrap();
    let shrunk = found.clone().shrunk();
    assert!(shrunk.trial.choices.len() <= 2, "{shrunk:?}");
    assert!(shrunk.sentence().contains("had sent no reply"));
    let link = Scenario::decode(&Scenario::of_trial(&shrunk.trial).encode()).unwrap();
    let mut session = link.open();
    while !session.work(u64::MAX) {}
    assert_eq!(session.view(0).picture::<Picture>().unwrap().findings[0], shrunk.finding);
    assert_eq!(link.until_us, shrunk.trial.end.time_us, "playing stops at the failure");

    let again = |source: &str| search::attempt_again(&shrunk.trial, &Program::new(source)).unwrap();
    assert_eq!(again(echo.starter()).failure.map(|it| it.finding), Some(shrunk.finding.clone()));
    let retrying = "on('request', (m) => { const ask = () => { send('n2', { ...m, type: 'echo' });
          setTimer(m.id, 50, ask); }; ask(); });
        on('echoed', (m) => { clearTimer(m.id); send('c1', { ...m, type: 'reply' }); });";
    assert_eq!(again(retrying).failure, None);
}

mod long {
    use super::*;

    #[test]
    fn keyframes_of_a_large_heap_stay_within_their_memory() {
        // Every 256 steps, which is each keyframe, 8 MB of the heap change.
        let source = "let n = 0, big;
            setInterval(() => {
              if (n++ % 256) return;
              big = null;
              big = `${n}.`.padEnd(999, 'abcdefg').repeat(8000);
            }, 10);";
        let mut session = open(1, source);
        assert_eq!(go(&mut session, 70_000).findings, []);
        let kept_mb = lockstep_sandbox::kept_bytes() >> 20;
        assert!((40..150).contains(&kept_mb), "{kept_mb} MB");
    }
}
