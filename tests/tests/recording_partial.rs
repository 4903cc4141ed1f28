//! Logs as people have them: cut, filtered, incomplete, and among other programs' lines. None of
//! that may accuse a healthy cluster.

use lockstep_core::recording::read::Options;
use lockstep_core::recording::{Begin, Cause, Check, EventKind, Recording};
use lockstep_test_kit::sample::is_long_sample;
use lockstep_tests::scenarios::cases;
use proptest::prelude::*;

use super::recording::{
    Files, STALE_READS, assert_saves, case, failures, file, leaders, open, open_with, refusal,
    remarks, verdicts,
};
use super::recording_etcd::journal;

/// Filters as people give them to `grep -E`.
const FILTERS: [&str; 10] = [
    "",
    "became|leader",
    "leader",
    "became",
    "became leader",
    "lost leader|changed leader",
    "elected|candidate",
    "term",
    "vote|Vote",
    "signal|became|connection",
];

/// Lines of other programs, each with its program.
const FOREIGN: [(&str, &str); 9] = [
    ("systemd", "kubelet.service: Main process exited, code=exited, status=1/FAILURE"),
    ("systemd", "etcd-backup.service: Main process exited, code=killed, status=9/KILL"),
    ("shop", r#"{"event": "login", "time": "2026-03-04T09:15:00Z", "node": "web"}"#),
    ("shop", r#"{"client": "c", "operation": "buy", "key": "fn:invoker", "type": "invoke"}"#),
    ("shop", r#"{"level":"fatal","ts":"TIME","caller":"shop/main.go:7","msg":"no database"}"#),
    ("shop", r#"{"ts":"TIME","caller":"shop/main.go:9","msg":"received signal; shutting down"}"#),
    ("rook", "TIME C | rookcmd: failed to start"),
    ("kubelet", "0 :invoke :read nil"),
    ("kubelet", "the volume of a pod is mounted"),
];

fn lines(bytes: &[u8]) -> impl Iterator<Item = &str> {
    str::from_utf8(bytes).unwrap().lines()
}

/// Keeps the lines that `keep` accepts.
fn filtered(files: &Files, keep: impl Fn(&str) -> bool) -> Files {
    let kept = |bytes| lines(bytes).filter(|line| keep(line)).flat_map(|line| [line, "\n"]);
    files
        .iter()
        .map(|(name, bytes)| (name.clone(), String::from_iter(kept(bytes)).into()))
        .collect()
}

fn matches(filter: &str, line: &str) -> bool {
    filter.split('|').any(|word| line.contains(word))
}

/// Returns a line's own time in RFC 3339.
fn time_of(line: &str) -> Option<String> {
    let time = match line.split_once(r#""ts":""#) {
        Some((_, rest)) => rest.split('"').next()?.trim_end_matches('Z'),
        None => line.trim_start_matches("raft").split(" I").next()?.split(" |").next()?,
    };
    let time = time.trim_end_matches(|it: char| !it.is_ascii_digit()).replace('/', "-");
    time.starts_with("20").then(|| time.replace(' ', "T") + "Z")
}

/// Returns the logs of healthy clusters.
fn healthy(index: usize) -> Files {
    let is_before_restore = |line: &str| time_of(line).unwrap().as_str() < "2026-12-28T07:13:32";
    let others = ["leader-killed", STALE_READS, "text-with-restarts", "bad-disks"];
    match index.checked_sub(1) {
        None => filtered(&case("restored"), is_before_restore),
        Some(index) => case(others[index])[..3].to_vec(),
    }
}

/// The damage to one member's log. Places are shares of 100.
#[derive(Clone, Debug)]
struct Damage {
    is_missing: bool,
    /// The part that `head` and `tail` leave.
    part: (usize, usize),
    /// A line is dropped if the bit of its number, modulo 64, is set.
    dropped: u64,
    /// The foreign lines, each with its place.
    foreign: Vec<(usize, usize)>,
}

fn damage() -> impl Strategy<Value = Damage> {
    let part = (prop_oneof![Just(0), 0..100_usize], prop_oneof![Just(100), 0..100_usize]);
    let dropped = prop_oneof![3 => Just(0), 1 => any::<u64>()];
    let foreign = prop::collection::vec((0..100_usize, 0..FOREIGN.len()), 0..4);
    (prop::bool::weighted(0.2), part, dropped, foreign).prop_map(
        |(is_missing, (one, other), dropped, foreign)| Damage {
            is_missing,
            part: (one.min(other), one.max(other)),
            dropped,
            foreign,
        },
    )
}

fn damaged(
    (name, bytes): &(String, Vec<u8>),
    it: &Damage,
    filter: &str,
    is_journal: bool,
) -> String {
    let all: Vec<(String, &str)> = lines(bytes).filter_map(|it| Some((time_of(it)?, it))).collect();
    let place = |share: usize| all.len() * share / 100;
    let mut text = String::new();
    for (index, (time, line)) in
        all.iter().enumerate().take(place(it.part.1)).skip(place(it.part.0))
    {
        let is_kept = matches(filter, line) && it.dropped >> (index % 64) & 1 == 0;
        let foreign = it.foreign.iter().filter(|it| place(it.0) == index).map(|it| FOREIGN[it.1]);
        for (program, line) in is_kept.then_some(("etcd", *line)).into_iter().chain(foreign) {
            if is_journal {
                text += &format!("{time} {} {program}[7]: ", name.trim_end_matches(".log"));
            }
            text += &(line.replace("TIME", time) + "\n");
        }
    }
    text
}

/// Tells whether a whole log says that the node with this name has led this term, or any term.
fn has_led(files: &Files, name: &str, term: Option<u64>) -> bool {
    let name = name.split(' ').next().unwrap();
    let election =
        format!(" became leader at term {}", term.map_or_else(String::new, |it| it.to_string()));
    files.iter().any(|(file, bytes)| {
        let is_own = *file == format!("{name}.log")
            || lines(bytes).any(|it| it.ends_with(&format!("name = {name}")));
        lines(bytes).filter_map(|line| line.split_once(&election)).any(|(before, after)| {
            let is_term = term.is_none() || !after.starts_with(|it: char| it.is_ascii_digit());
            is_term && (is_own || before.ends_with(name))
        })
    })
}

/// Lists the stops, each with its file and time.
fn stops(recording: &Recording) -> Vec<(&str, u64)> {
    let stops = recording.trace.events.iter().filter(|event| event.what == EventKind::Stopped);
    stops.map(|it| (&*recording.trace.sources[it.place.file].name, it.time_us)).collect()
}

#[test]
fn a_lost_leader_has_a_term_only_if_a_line_states_the_one_before_the_change() {
    let mut lines = vec![
        "15:00 a a1 became follower at term 8",
        "15:00 a raft.node: a1 lost leader b2 at term 8",
        "15:01 a raft.node: a1 elected leader c3 at term 8",
    ];
    let terms = |lines: &[&str]| {
        let recording = journal(lines);
        assert_eq!(verdicts(&recording)[0], "holds");
        assert_saves(&recording);
        Vec::from_iter(recording.summary.leaders.iter().map(|it| (it.term, it.begin)))
    };
    assert_eq!(terms(&lines), [(None, Begin::Earlier), (Some(8), Begin::Reported)]);
    lines.insert(
        0,
        "15:00 a a1 [term: 6] received a MsgVote message with higher term from c3 [term: 8]",
    );
    assert_eq!(terms(&lines)[0], (Some(6), Begin::Earlier));
}

#[test]
fn an_inferred_term_in_a_saved_file_fails_no_check() {
    let saved = r#"{"time_us":1,"node":"a","event":"follows","leader":"b","term":8,"earlier":true}
        {"time_us":9,"node":"c","event":"state","state":"leader","term":8}"#;
    assert_eq!(verdicts(&open(&file(saved)))[0], "holds");
}

#[test]
fn terms_that_begin_again_after_a_restore_are_checked_apart() {
    let recording = open(&case("restored"));
    assert_eq!(verdicts(&recording)[..2], ["void", "void"]);
    assert!(remarks(&recording)[0].starts_with("At 07:13:35.133, c is back in a lower term"));
    assert_eq!(leaders(&recording).last().unwrap(), "c 2 07:13:36.770–?");
    for (filter, missing) in
        FILTERS.into_iter().flat_map(|it| (0..4).map(move |member| (it, member)))
    {
        let mut files = filtered(&case("restored"), |line| matches(filter, line));
        if missing < files.len() {
            files.remove(missing);
        }
        assert_eq!(failures(&open(&files)), [""; 0], "{filter}, without {missing}");
    }
    // A violation within the second epoch is still found.
    let mut files = case("restored");
    files[0].1.extend(
        br#"{"ts":"2026-12-28T07:13:50Z","msg":"536663ff086dcd73 became leader at term 2"}"#,
    );
    assert!(failures(&open(&files))[0].starts_with("Term 2 has two leaders: c from 07:13:"));
}

#[test]
fn a_follower_that_becomes_the_leader_of_an_old_term_is_not_taken_for_restored() {
    let mut files = healthy(0);
    files[0].1.extend(
        br#"{"ts":"2026-12-28T07:13:50Z","msg":"536663ff086dcd73 became leader at term 2"}"#,
    );
    assert!(failures(&open(&files))[0].starts_with("Term 2 has two leaders: b from 07:13:06.559"));
}

#[test]
fn groups_that_no_line_connects_are_two_clusters() {
    let log = |term| {
        let elects = |member, peer, term| {
            format!(
                "Mar 04 09:15:00 {member} etcd[7]: {member} [logterm: 6, index: 9] sent MsgVote \
                 request to {peer} at term {term}
                 Mar 04 09:15:01 {member} etcd[7]: {member} became leader at term {term}\n"
            )
        };
        file(&(elects("a1", "b2", 7) + &elects("d4", "e5", term)))
    };
    assert!(refusal(&log(7)).starts_with("the logs seem to be of two clusters: a1 and d4"));
    assert!(remarks(&open(&log(9)))[0].starts_with("No line connects a1 and d4"));
}

#[test]
fn an_exit_counts_only_for_etcds_unit_and_if_the_process_logs_no_more() {
    let led = |unit: &str, after: &str| {
        leaders(&open(&file(&format!(
            "Mar 04 09:15:00 a etcd[7]: a1 became leader at term 7
             Mar 04 09:16:00 a systemd[1]: {unit}.service: Main process exited, code=exited
             {after}"
        ))))
    };
    assert_eq!(led("etcd", ""), ["a 7 09:15:00.000–09:16:00.000"]);
    for (unit, after) in [
        ("kubelet", ""),
        ("etcd-defrag", ""),
        ("etcd@other", "Mar 04 09:25:00 a etcd[7]: finished scheduled compaction"),
    ] {
        assert_eq!(led(unit, after), ["a 7 09:15:00.000–?"], "{unit}");
    }
}

#[test]
fn a_candidate_that_old_etcd_calls_its_leader_is_none() {
    let lines = [
        "15:00 a a1 became leader at term 7",
        "15:04 b b2 became candidate at term 8",
        "15:05 a a1 [term: 7] received a MsgAppResp message with higher term from b2 [term: 8]",
        "15:05 a a1 became follower at term 8",
        "15:05 a raft.node: a1 changed leader from a1 to b2 at term 8",
        "15:06 b b2 became candidate at term 9",
    ];
    for gone in ["nothing", "candidate", "higher"] {
        let kept: Vec<&str> = lines.into_iter().filter(|line| !line.contains(gone)).collect();
        assert_eq!(leaders(&journal(&kept)), ["a 7 09:15:00.000–09:15:05.000"], "{gone}");
    }
    assert_eq!(leaders(&journal(&[lines[0], lines[4]])), ["a 7 09:15:00.000–09:15:05.000"]);
    let with_rival = journal(&[lines[4], "15:06 c c3 became leader at term 8"]);
    assert_eq!(verdicts(&with_rival)[0], "holds");
}

#[test]
fn times_without_a_year_pass_a_new_years_day() {
    let terms = |first: &str, second: &str, host: &str| {
        let summary = open(&file(&format!(
            "{first} a etcd[7]: a1 became leader at term 7
             {second} {host} etcd[7]: {host}1 became leader at term 8"
        )))
        .summary;
        let [one, other] = &summary.leaders[..] else { panic!("{:?}", summary.leaders) };
        (one.term, (other.period.from_us - one.period.from_us) / 3_600_000_000)
    };
    assert_eq!(terms("Dec 31 23:59:00", "Jan 01 01:05:40", "a"), (Some(7), 1));
    assert_eq!(terms("Dec 31 23:59:00", "Jan 01 01:05:40", "b"), (Some(7), 1));
    assert_eq!(terms("Jan 01 00:00:00", "Dec 01 00:00:00", "a"), (Some(7), 335 * 24));
}

#[test]
fn etcds_first_line_is_found_after_megabytes_of_a_journal() {
    let line = |text: &str| format!("Mar 04 09:14:00 a kubelet[9]: {text}\n");
    let noise = line(&"the volume is mounted ".repeat(40)).repeat(1_300);
    let elected = "Mar 04 09:15:00 a etcd[7]: a1 became leader at term 7";
    for first in [String::new(), line(FOREIGN[2].1)] {
        let recording = open(&file(&format!("{first}{noise}{elected}")));
        assert_eq!(leaders(&recording), ["a 7 09:15:00.000–?"]);
        assert_eq!(recording.summary.sources[0].left_out, 1_300 + first.lines().count());
    }
    assert!(refusal(&file(&noise)).contains("this is not an etcd log"));
}

#[test]
fn a_key_that_looks_like_jepsen_and_a_drifting_clock_are_etcds_lines() {
    let recording = open(&file(
        r#"{"ts":"2026-03-04T09:15:00Z","msg":"apply request took too long","request":"fn:invoker"}
        {"ts":"2026-03-04T09:15:01Z","msg":"a1 became leader at term 7"}
        {"ts":"2026-03-04T09:15:02Z","msg":"prober found high clock drift"}"#,
    ));
    assert_eq!(leaders(&recording), ["file 7 09:15:01.000–?"]);
    assert_eq!(&*recording.trace.events[1].text, "prober found high clock drift");
}

#[test]
fn a_history_that_may_begin_in_the_middle_is_checked_only_with_an_initial_value() {
    let log = |calls: &[(&str, &str)]| {
        let events = calls.iter().flat_map(|(function, value)| {
            let asked = if *function == "read" { "nil" } else { value };
            [format!(":invoke :{function} {asked}"), format!(":ok :{function} {value}")]
        });
        let line = |(second, event)| {
            format!("INFO [2026-03-04 09:15:1{second},000] worker 0 - jepsen.util 0 {event}\n")
        };
        file(&String::from_iter(events.enumerate().map(line)))
    };
    let cut = log(&[("read", "4"), ("write", "5")]);
    assert_eq!(failures(&open(&cut)), [""; 0]);
    assert_ne!(verdicts(&open(&cut))[3], "holds");
    for (initial, verdict) in [("4", "holds"), ("3", "fails"), ("null", "fails")] {
        let options = Options { initial: Some(initial.to_owned()), ..Options::default() };
        assert_eq!(verdicts(&open_with(&cut, &options).unwrap())[3], verdict);
    }
    assert_eq!(verdicts(&open(&log(&[("write", "5"), ("read", "4")])))[3], "fails");
}

#[test]
fn missing_terms_are_no_outage_and_no_step_down() {
    let recording = journal(&[
        "00:00 a raft.node: a1 elected leader b2 at term 5",
        "20:00 b b2 is starting a new election at term 9",
        "20:00 b b2 became candidate at term 10",
        "20:00 b raft.node: b2 lost leader c3 at term 10",
        "40:00 a a1 became leader at term 20",
    ]);
    let expected = ["b 5 09:00:00.000–?", "c3 9 ?–09:20:00.000", "a 20 09:40:00.000–?"];
    assert_eq!(leaders(&recording), expected);
    assert_eq!(recording.summary.gaps, []);
    assert!(remarks(&recording).iter().any(|it| it.starts_with("Some terms are missing")));
}

#[test]
fn a_campaign_in_the_last_line_ends_the_leadership_before_it() {
    let recording = journal(&[
        "00:00 a raft.node: a1 elected leader b2 at term 5",
        "00:03 a a1 became candidate at term 6",
    ]);
    assert_eq!(leaders(&recording), ["b2 5 09:00:00.000–09:00:03.000"]);
}

#[test]
fn a_line_of_the_next_process_does_not_show_that_the_leader_lives() {
    let recording = open(&file(
        "Mar 04 09:00:00 a etcd[7]: a1 became leader at term 5\n\
         Mar 04 09:00:09 a etcd[7]: compacted raft log at 20\n\
         Mar 04 09:30:00 a etcd[8]: recognized environment variable ETCD_NAME\n",
    ));
    let leader = recording.summary.leaders[0];
    assert_eq!(leader.last_line_us, Some(leader.period.from_us + 9_000_000));
}

#[test]
fn lines_that_a_paste_has_joined_and_those_of_an_embedded_raft_are_read() {
    let entry = |second, message| {
        format!(r#"{{"level":"info","ts":"2026-03-04T09:00:0{second}.000Z","msg":"{message}"}}"#)
    };
    let [first, second] =
        [entry(1, "a1 became leader at term 5"), entry(2, "a1 became follower at term 6")];
    let embedded = "2026/03/04 09:00:01.000 raft.go:713: [info] a1 became leader at term 5\n\
                    2026/03/04 09:00:02.000 raft.go:656: [info] a1 became follower at term 6\n";
    for text in [&*format!("ticks: 4)\"}}{first}{second}\n"), embedded] {
        assert_eq!(leaders(&open(&file(text))), ["file 5 09:00:01.000–09:00:02.000"], "{text}");
    }
}

mod long {
    use super::*;

    proptest! {
        #![proptest_config(cases(if is_long_sample() { 400 } else { 100 }))]

        #[test]
        fn no_damage_to_healthy_logs_fails_a_check_or_invents_a_leader_or_a_stop(
            cluster in 0..5_usize,
            filter in prop_oneof![Just(0), 0..FILTERS.len()],
            is_journal: bool,
            damages in prop::array::uniform3(damage()),
        ) {
            let whole = healthy(cluster);
            let kept = whole.iter().zip(&damages).filter(|(_, damage)| !damage.is_missing);
            let text = |log, damage| damaged(log, damage, FILTERS[filter], is_journal);
            let files = kept.map(|(log, it)| (log.0.clone(), text(log, it).into()));
            let mut files: Files = files.collect();
            // A file that has none of Raft's lines left is another program's.
            files.retain(|(_, bytes)| lines(bytes).any(|line| line.contains(" at term ")));
            let recording = match open_with(&files, &Options::default()) {
                Ok(recording) => recording,
                Err(problem) => {
                    prop_assert_eq!(problem.cause, Cause::NoEvents);
                    return Ok(());
                }
            };
            let summary = &recording.summary;
            let passing = ["holds", "no_evidence"];
            prop_assert!(verdicts(&recording).iter().all(|it| passing.contains(it)));
            for leader in &summary.leaders {
                let name = summary.name(leader.node);
                prop_assert!(has_led(&whole, name, leader.term), "{name}: {:?}", leader.term);
            }
            let whole = open(&whole);
            for (file, time_us) in stops(&recording) {
                let is_real = |it: &(&str, u64)| it.0 == file && it.1.abs_diff(time_us) < 2_000_000;
                prop_assert!(stops(&whole).iter().any(is_real), "{file} stops at {time_us}");
            }
        }

        #[test]
        fn a_second_leader_is_found_whenever_both_lines_are_left(
            filter in 0..5_usize,
            is_journal: bool,
            foreign in prop::collection::vec((0..100_usize, 0..FOREIGN.len()), 0..4),
        ) {
            let damage = Damage { is_missing: false, part: (0, 100), dropped: 0, foreign };
            let broken = |log: &(String, Vec<u8>)| {
                let text = damaged(log, &damage, FILTERS[filter], is_journal);
                let text = text.replace("became leader at term 3", "became leader at term 2");
                (log.0.clone(), text.into_bytes())
            };
            let mut files: Files = healthy(1).iter().map(broken).collect();
            files.retain(|(_, bytes)| lines(bytes).any(|line| line.contains(" at term ")));
            let recording = open(&files);
            prop_assert_eq!(verdicts(&recording)[0], "fails");
            let lines = recording.summary.evidence_of(Check::ElectionSafety);
            let claims = lines.filter(|it| it.text.ends_with("became leader at term 2"));
            prop_assert_eq!(claims.count(), 2);
        }
    }
}
