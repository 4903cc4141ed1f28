//! Logs as hosts write them: in a local time zone and language, across the end of summer time, by
//! an embedded etcd, and cut inside the last line.

use lockstep_core::recording::read::Options;
use lockstep_core::recording::time::{date, parse_zone};
use lockstep_core::recording::{EventKind, Reason, Recording, Remark};

use super::recording::{
    assert_saves, case, failures, file, leaders, open, open_with, refusal, remarks, verdicts,
};

const KILLED: [&str; 2] = ["kv-a 7 09:00:00.111–09:05:00.000", "kv-b 8 09:05:01.107–?"];
const EXIT: &str = "systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL";

fn text_of(name: &str) -> String {
    String::from_utf8(case(name).remove(0).1).unwrap()
}

/// Opens lines, each with its line ending.
fn open_lines(lines: &[impl AsRef<str>]) -> Recording {
    open(&file(&lines.iter().flat_map(|line| [line.as_ref(), "\n"]).collect::<String>()))
}

/// Writes a JSON line of etcd in a journal.
fn entry(prefix: &str, time: &str, message: &str) -> String {
    format!(r#"{prefix} etcd[7]: {{"level":"info","ts":"{time}","msg":"{message}"}}"#)
}

#[test]
fn systemds_lines_are_in_the_zone_that_etcds_lines_show() {
    let text = text_of("journal-in-local-time.log");
    for text in [
        text.clone(),
        // etcd logs in UTC, as in a container.
        text.replace("T16:", "T09:").replace("+0700", "Z"),
        // The host's date is the day before.
        text.replace("Oct 20 16:", "Oct 19 23:"),
        text.replace("Oct 20 16:0", "Oct 20 14:3"),
        text.replace("Oct 20 16:", "Tue 2026-10-20 16:"),
    ] {
        for zone_us in [None, parse_zone("+07:00")] {
            let recording = open_with(&file(&text), &Options { zone_us, ..Options::default() });
            let recording = recording.unwrap();
            assert_eq!(leaders(&recording), KILLED, "{text}");
            assert_eq!(recording.summary.changes[0].reason, Reason::Killed);
            assert!(!recording.summary.remarks.iter().any(|it| matches!(it, Remark::Lacks(_))));
        }
    }
}

#[test]
fn a_journal_may_begin_with_a_line_that_has_no_time_of_its_own() {
    let recording = open_lines(&[
        format!("Oct 20 16:00:00 a {EXIT}"),
        entry("Oct 20 16:00:05 a", "2026-10-20T09:00:05Z", "restarting local member"),
        entry("Oct 20 16:00:06 a", "2026-10-20T09:00:06Z", "a1 became leader at term 7"),
    ]);
    assert_eq!(recording.trace.events[0].what.name(), "process_killed");
    assert_eq!(recording.summary.extent.length_us(), 6_000_000);
}

#[test]
fn an_exit_follows_the_prefixes_through_summer_time_and_keeps_its_hosts_zone() {
    for (day, [elected, killed, other]) in [
        ("03-29", ["Mar 29 01:00:00", "Mar 29 07:00:00", "Mar 29 07:00:01"]),
        ("10-25", ["Oct 25 02:00:00", "Oct 25 06:00:00", "Oct 25 06:00:01"]),
        ("10-25", ["Oct 25 02:00:00", "Oct 25 07:00:00", "Oct 25 09:00:01"]),
    ] {
        let at = |time| format!("2026-{day}T{time}Z");
        let recording = open_lines(&[
            entry(&format!("{elected} a"), &at("00:00:00"), "a1 became leader at term 7"),
            format!("{killed} a {EXIT}"),
            entry(&format!("{other} b"), &at("05:00:01"), "b2 became leader at term 8"),
        ]);
        assert_eq!(leaders(&recording)[0], "a 7 00:00:00.000–05:00:00.000", "{killed}");
    }
}

#[test]
fn a_journal_is_read_in_the_hosts_language() {
    assert_eq!(leaders(&open(&case("journal-in-chinese.log")))[1], "kv-b 8 09:05:01.107–?");
    let json = text_of("journal-in-local-time.log");
    for month in ["10月", "10월", "Thg 10", "Okt", "oct.", "out", "окт", "paź", "Eki", "loka  "]
    {
        assert_eq!(leaders(&open(&file(&json.replace("Oct", month)))), KILLED, "{month}");
        let plain =
            open_lines(&[format!("{month} 20 16:00:00 a etcd[7]: a1 became leader at term 7")]);
        assert_eq!(leaders(&plain), ["a 7 16:00:00.000–?"], "{month}");
        assert_eq!(date(plain.summary.extent.from_us), "2000-10-20");
    }
    let padded = open_lines(&[" 3月  4 09:15:00 a etcd[7]: a1 became leader at term 7"]);
    assert_eq!(date(padded.summary.extent.from_us), "2000-03-04");
    // An unknown month gives no date, and is no host either.
    assert_eq!(leaders(&open(&file(&json.replace("Oct", "Hyd"))))[1], KILLED[1]);
}

fn has_summer_end(recording: &Recording) -> bool {
    recording.summary.remarks.iter().any(|it| matches!(it, Remark::SummerEnd(_)))
}

#[test]
fn the_hour_that_repeats_at_the_end_of_summer_time_keeps_its_order() {
    let recording = open(&case("summer-time-ends.log"));
    let expected =
        ["a1f04c7e52d9b836 7 02:40:00.111–03:10:00.105", "b2d17e0a93c5f648 8 03:10:00.111–?"];
    assert_eq!(leaders(&recording), expected);
    assert!(remarks(&recording)[0].starts_with("At 03:00:00.000, the clocks seem to go back"));
    assert!(!remarks(&recording).concat().contains("restore"));
    assert_saves(&recording);
    assert!(has_summer_end(&open(&file(&recording.trace.write(None).collect::<String>()))));
    let options = Options { zone_us: parse_zone("+02:00"), ..Options::default() };
    let in_zone = open_with(&case("summer-time-ends.log"), &options).unwrap();
    assert!(leaders(&in_zone)[1].ends_with(" 8 01:10:00.111–?"));
    assert!(remarks(&in_zone)[0].starts_with("At 01:00:00.000,"));
}

/// Writes a member's text log from lines that are given as `HOUR:MINUTE MESSAGE`.
fn log(name: &str, lines: &[&str]) -> (String, Vec<u8>) {
    let line =
        |line: &&str| format!("2026-10-25 {}:00.000000 I | raft:{}\n", &line[..5], &line[5..]);
    (format!("{name}.log"), lines.iter().map(line).collect::<String>().into())
}

#[test]
fn logs_whose_time_does_not_go_back_follow_the_one_that_shows_the_end_of_summer_time() {
    let recording = open(&vec![
        log("a", &["02:40 a1 became leader at term 7"]),
        log("b", &["02:40 b2 became follower at term 7", "02:10 b2 became candidate at term 8"]),
        log("c", &["01:00 c3 became leader at term 6", "02:11 c3 became leader at term 8"]),
        log("d", &["02:50 d4 became leader at term 9", "04:00 d4 became leader at term 10"]),
    ]);
    let starts =
        leaders(&recording).into_iter().map(|it| it.split(":00.").next().unwrap().to_owned());
    assert_eq!(
        Vec::from_iter(starts),
        ["c 6 01:00", "a 7 02:40", "c 8 03:11", "d 9 03:50", "d 10 05:00"]
    );
}

#[test]
fn logs_that_are_joined_in_the_night_show_no_end_of_summer_time() {
    let [old, new] = ["02:10 a1 became leader at term 7", "02:40 a1 became leader at term 8"];
    for lines in
        [&[new, old][..], &[old, new, old, new], &[new, "02:10 b2 became follower at term 9"]]
    {
        assert!(!has_summer_end(&open(&vec![log("a", lines)])), "{lines:?}");
    }
}

#[test]
fn a_term_that_may_be_cut_short_fails_no_check_and_makes_no_leader() {
    let recording = open(&case("cut-in-a-number.log"));
    assert_eq!(verdicts(&recording)[0], "holds");
    assert_eq!(leaders(&recording).len(), 1);
    assert_eq!(recording.summary.sources[0].cut_off, Some(11));
    assert!(
        remarks(&recording)[0].starts_with("Line 11 of cut-in-a-number.log has no line ending")
    );
    // Without a higher term in any line, only the line ending tells.
    let vote = |peer| format!("a1 [logterm: 3, index: 9] cast MsgVote for {peer} at term 4");
    for [first, last] in [
        ["a1 became leader at term 4".to_owned(), "b2 became leader at term 4".to_owned()],
        [vote("b2"), vote("c3")],
    ] {
        let text = format!(
            "2026-10-20 09:00:00.000 I | raft: {first}\n\
                 2026-10-21 09:00:00.000 I | raft: {last}"
        );
        assert_eq!(failures(&open(&file(&text))), [""; 0]);
        assert_eq!(failures(&open(&file(&(text + "\n")))).len(), 1);
    }
}

#[test]
fn a_text_log_that_is_cut_at_any_byte_invents_nothing() {
    let whole = text_of("cut-in-a-number.log")
        + "1\n\
           2026-10-21 09:00:00.112000 I | raft: raft.node: a1f04c7e52d9b836 elected leader \
           b2d17e0a93c5f648 at term 41\n\
           2026-10-21 09:00:01.000000 I | raft: b2d17e0a93c5f648 sends MsgTimeoutNow to \
           c3e28f1b04d6a759\n\
           2026-10-21 09:00:02.000000 I | etcdserver: added member c3e28f1b04d6a759 [http://c] \
           to cluster c1f3\n\
           2026-10-21 09:00:03.000000 I | etcdserver: added member a1f04c7e52d9b836 [http://a] \
           to cluster c1f3\n";
    for length in whole.find("2026-10-21").unwrap()..=whole.len() {
        let summary = open(&file(&whole[..length])).summary;
        assert_eq!((summary.failures().count(), summary.lanes.len()), (0, 3), "{length}");
        for leader in &summary.leaders {
            let leader = (&summary.name(leader.node)[..2], leader.term);
            assert!([("a1", Some(4)), ("b2", Some(41))].contains(&leader), "{length}");
        }
    }
}

#[test]
fn a_pasted_log_keeps_a_last_line_that_fits_the_others() {
    let recording = open(&file(&(text_of("cut-in-a-number.log") + "1")));
    assert_eq!(leaders(&recording)[1], "b2d17e0a93c5f648 41 09:00:00.111–?");
    assert_eq!(recording.summary.sources[0].cut_off, None);
}

#[test]
fn a_value_that_may_be_cut_short_fails_no_check_of_a_history() {
    let events = [":invoke\t:write\t12", ":ok\t:write\t12", ":invoke\t:read\tnil", ":ok\t:read\t1"];
    for prefix in ["", "INFO [2026-03-04 09:15:10,000] worker 0 - jepsen.util "] {
        let text = events.map(|event| format!("{prefix}0\t{event}")).join("\n");
        let recording = open(&file(&text));
        assert_eq!(failures(&recording), [""; 0]);
        assert!(remarks(&recording)[0].starts_with("Line 4 of file has no line ending"));
        assert_eq!(verdicts(&open(&file(&(text + "\n"))))[3], "fails");
    }
}

#[test]
fn pds_lines_give_leaders_names_and_settings() {
    let elected = "7 08:00:00.111–?";
    assert_eq!(leaders(&open(&case("pd.log"))), [format!("a1f04c7e52d9b836 {elected}")]);
    let line = |rest| format!("[2026/10/20 16:00:00.111 +08:00] [INFO] [etcd.go:299] {rest}");
    let recording = open_lines(
        &[
            concat!(
                r#"["starting an etcd server"] [name=pd-1] [election-timeout=3s] "#,
                r#"[pre-vote=true] [initial-cluster="pd-2=http://b:2380"]"#
            ),
            r#"["starting local member"] [local-member-id=a1] [cluster-id=c1]"#,
            concat!(
                r#"["added member"] [local-member-id=a1] [added-peer-id=b2] "#,
                r#"[added-peer-peer-urls="[http://b:2380]"]"#
            ),
            r#"["a1 [logterm: 6, index: 9] sent MsgVote request to b2 at term 7"]"#,
            r#"["a1 became leader at term 7"]"#,
        ]
        .map(line),
    );
    assert_eq!(leaders(&recording), [format!("pd-1 {elected}")]);
    assert_eq!(recording.summary.name(1), "pd-2");
    let settings = recording.trace.events.iter().find_map(|event| match event.what {
        EventKind::Configured(settings) => Some((settings.election_us, settings.has_pre_vote)),
        _ => None,
    });
    assert_eq!(settings, Some((Some(3_000_000), Some(true))));
}

#[test]
fn an_older_pds_own_lines_do_not_move_those_of_its_etcd() {
    let recording = open_lines(&[
        "2019/02/21 14:12:58.666 raft.go:712: [info] a1 became leader at term 28",
        r#"[2019/02/21 14:12:58.670 -08:00] [INFO] [server.go:175] ["create etcd v3 client"]"#,
    ]);
    assert_eq!(recording.summary.extent.length_us(), 0);
}

#[test]
fn the_refusal_of_another_systems_log_points_to_the_trace_format() {
    for line in [
        "2026-10-20T16:00:00.101Z [INFO]  agent.server.raft: entering leader state: leader=a",
        "[2026-10-20 16:00:00,101] INFO [RaftManager id=1] Completed transition to Leader",
        r#"[2026/10/20 16:00:00.101 +08:00] [INFO] [raft.rs:1249] ["became leader at term 7"]"#,
        r#"{"level":"info","ts":"2026-10-20T16:00:00.101Z","msg":"won the election"}"#,
    ] {
        let refusal = refusal(&file(&format!("{line}\n")));
        assert!(refusal.contains("docs/trace-format.md"), "{refusal}");
    }
}
