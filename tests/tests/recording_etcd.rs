//! etcd's logs, against what really happened: see `tests/cases/logs/README.md`.

use std::collections::BTreeMap;

use lockstep_core::recording::read::Options;
use lockstep_core::recording::time::{HOUR_US, Scale, parse_date, parse_zone, rfc_3339};
use lockstep_core::recording::{EventKind, Fate, Recording, english};
use lockstep_tests::scenarios::cases;
use proptest::prelude::*;
use serde_json::{Value, json};

use super::recording::{
    Files, STALE_READS, case, failures, file, gzipped, leaders, open, open_with, refusal, remarks,
    verdicts,
};

const KILLED: [&str; 2] = ["etcd-c 2 06:11:16.678–06:11:20.885", "etcd-a 3 06:11:22.175–?"];

fn killed_logs() -> Files {
    case("leader-killed")[..3].to_vec()
}

/// Rewrites each line of JSON logs. `form` gets the member's name, the time and the line.
fn rewritten(files: &Files, form: impl Fn(&str, u64, Value) -> Option<String>) -> Files {
    let rewrite = |(name, bytes): &(String, Vec<u8>)| {
        let line = |text: &str| {
            let line: Value = serde_json::from_str(text).unwrap();
            let time_us = parse_date(line["ts"].as_str().unwrap()).unwrap();
            Some(form(name.trim_end_matches(".log"), time_us, line)? + "\n")
        };
        (
            name.clone(),
            str::from_utf8(bytes).unwrap().lines().filter_map(line).collect::<String>().into(),
        )
    };
    files.iter().map(rewrite).collect()
}

fn at(mut line: Value, time: String) -> Option<String> {
    line["ts"] = time.into();
    Some(line.to_string())
}

/// Counts the messages of a fate, as `FROM>TO KIND`.
fn messages(recording: &Recording, fate: Fate) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    for it in recording.messages.iter().filter(|it| it.fate == fate) {
        let [from, to] = [it.from, it.to].map(|node| recording.summary.name(node.unwrap()));
        *counts.entry(format!("{from}>{to} {}", it.kind)).or_default() += 1;
    }
    counts
}

fn gaps(recording: &Recording) -> Vec<String> {
    recording.summary.gaps.iter().map(|gap| english::gap(*gap)).collect()
}

/// Opens lines that are given as `MINUTE:SECOND HOST MESSAGE`.
pub(super) fn journal(lines: &[&str]) -> Recording {
    let line = |line: &&str| {
        let [time, host, message] = line.splitn(3, ' ').collect::<Vec<_>>()[..] else { panic!() };
        format!("2026-03-04T09:{time}.000Z {host} etcd[7]: {message}\n")
    };
    open(&file(&lines.iter().map(line).collect::<String>()))
}

fn counts(expected: &[(&str, usize)]) -> BTreeMap<String, usize> {
    expected.iter().map(|(name, count)| ((*name).to_owned(), *count)).collect()
}

#[test]
fn a_killed_leader_is_presumed_until_the_first_sign_and_no_longer() {
    let recording = open(&case("leader-killed"));
    assert_eq!(leaders(&recording), KILLED);
    assert_eq!(gaps(&recording), ["at least 1.29 s"]);
    let [.., certain, presumed] = &recording.summary.lanes[2].spans[..] else { panic!("no spans") };
    let ends = [certain, presumed]
        .map(|it| (&*it.state, it.is_presumed, english::moment(Scale::Dates, it.period.to_us)));
    assert_eq!(
        ends,
        [("leader", false, "06:11:16.729".into()), ("leader", true, "06:11:20.885".into())]
    );
    assert_eq!(verdicts(&recording), ["holds", "holds", "no_evidence", "holds"]);
    assert_eq!(remarks(&recording), [""; 0], "a vote that takes 234 ms moves no clock");
}

#[test]
fn a_follower_that_is_cut_off_does_not_end_a_leadership_that_another_still_follows() {
    let mut lines = vec![
        "00:00 b raft.node: b2 elected leader a1 at term 5",
        "00:00 c raft.node: c3 elected leader a1 at term 5",
        "05:00 b b2 became candidate at term 6",
        "05:00 b raft.node: b2 lost leader a1 at term 6",
        "30:00 c finished scheduled compaction",
        "40:00 b b2 became candidate at term 7",
    ];
    assert_eq!(leaders(&journal(&lines)), ["a1 5 09:00:00.000–?"]);
    lines.push("39:00 c raft.node: c3 lost leader a1 at term 5");
    assert_eq!(gaps(&journal(&lines)), ["at least 60 s"]);
    // A follower that wakes up after the next election is no witness.
    lines.insert(4, "05:01 b b2 became leader at term 6");
    assert_eq!(leaders(&journal(&lines))[0], "a1 5 09:00:00.000–09:05:00.000");
}

#[test]
fn a_time_without_a_leader_is_exact_only_after_a_logged_end() {
    let after = |end| {
        gaps(&journal(&[
            "00:00 a a1 became leader at term 5",
            end,
            "00:12 b b2 became leader at term 6",
        ]))
    };
    assert_eq!(after("00:10 a a1 became follower at term 5"), ["2 s"]);
    assert_eq!(after("00:10 a the data-dir used by this member must be removed."), ["2 s"]);
    assert_eq!(after("00:10 a restarting member a1 in cluster c1"), ["at least 2 s"]);
}

#[test]
fn a_member_that_is_removed_and_added_again_is_two_members_in_one_log() {
    let recording = journal(&[
        "00:00 a a1 became leader at term 5",
        "00:10 a the data-dir used by this member must be removed.",
        "00:30 a etcd Version: 3.3.15",
        "00:30 a starting member a2 in cluster c1",
        "00:40 a a2 became leader at term 7",
    ]);
    assert_eq!(
        leaders(&recording),
        ["a (a1) 5 09:00:00.000–09:00:10.000", "a (a2) 7 09:00:40.000–?"]
    );
}

#[test]
fn a_vote_without_an_arrival_is_not_lost() {
    let recording = open(&killed_logs());
    let unheard = [("etcd-a>etcd-c pre_vote_request", 1), ("etcd-a>etcd-c vote_request", 1)];
    assert_eq!(messages(&recording, Fate::NotLogged), counts(&unheard));
    let late = [("etcd-b>etcd-c pre_vote_granted", 1), ("etcd-a>etcd-c vote_granted", 1)];
    assert_eq!(messages(&recording, Fate::NotNeeded), counts(&late));
    assert_eq!(messages(&recording, Fate::Lost), counts(&[]));
    let slowest_us = recording.messages.iter().map(|it| it.period().length_us()).max();
    assert_eq!(slowest_us, Some(234_000));
}

#[test]
fn a_leader_that_is_cut_off_leads_beside_its_successor_and_serves_stale_reads() {
    let recording = open(&case(STALE_READS));
    assert_eq!(
        leaders(&recording),
        ["etcd-b 2 06:11:30.422–06:11:36.386", "etcd-c 3 06:11:36.031–?"]
    );
    assert_eq!(verdicts(&recording), ["holds", "holds", "no_evidence", "fails"]);
    let unheard = [
        ("etcd-b>etcd-a pre_vote_request", 2),
        ("etcd-b>etcd-c pre_vote_request", 2),
        ("etcd-c>etcd-b pre_vote_request", 1),
        ("etcd-c>etcd-b vote_request", 1),
    ];
    assert_eq!(messages(&recording, Fate::NotLogged), counts(&unheard));
    let why = "The “get x” by c2 returned c1-5 at 06:11:37.420, although the “put x c1-7” \
               by c1 had completed at 06:11:37.246, before that read began.";
    assert_eq!(failures(&recording), [why]);
}

#[test]
fn a_clock_is_moved_as_far_as_causality_demands() {
    let recording = open(&case("wrong-clocks"));
    let shifts_us = Vec::from_iter(recording.summary.lanes.iter().map(|lane| lane.shift_us));
    assert_eq!(shifts_us, [0, -33_000, 59_400]);
    assert_eq!(
        leaders(&recording),
        ["etcd-b 7 09:15:00.004–09:15:02.006", "etcd-a 8 09:15:01.914–?"]
    );
}

#[test]
fn the_text_form_gives_restarts_a_pause_and_a_hand_over() {
    let files = case("text-with-restarts");
    let recording = open(&files);
    let expected = [
        "charlie 2 08:05:25.886–08:05:29.312",
        "alpha 4 08:05:31.000–08:05:44.332",
        "charlie 5 08:05:40.000–08:05:49.541",
        "bravo 6 08:05:49.541–08:06:01.000",
        "bravo 10 08:06:06.883–?",
    ];
    assert_eq!(leaders(&recording), expected);
    let count = |name| recording.trace.events.iter().filter(|it| it.what.name() == name).count();
    assert_eq!((count("started"), count("stopped")), (6, 1), "a kill logs no stop");
    assert!(recording.summary.lanes.iter().all(|lane| (lane.shift_us, lane.delay_us) == (0, 0)));
    assert_eq!(remarks(&recording).len(), 2, "no zone, and whole seconds");
    let in_zone =
        open_with(&files, &Options { zone_us: parse_zone("-05:00"), ..Options::default() });
    assert_eq!(leaders(&in_zone.unwrap())[0], "charlie 2 13:05:25.886–13:05:29.312");
}

#[test]
fn every_form_of_a_line_gives_the_same_leaders() {
    fn text(time_us: u64, line: &Value) -> String {
        let peer = line["remote-peer-id"].as_str().map(|peer| format!("with peer {peer}"));
        let message =
            line["msg"].as_str().unwrap().replace("with remote peer", &peer.unwrap_or_default());
        format!("{} I | raft: {message}", rfc_3339(time_us).replace('T', " ").replace('Z', ""))
    }
    fn syslog(time_us: u64) -> String {
        format!("Dec 26 {}", Scale::Dates.number(time_us, 0))
    }
    type Form = fn(&str, u64, Value) -> Option<String>;
    let forms: [Form; 22] = [
        |_, time_us, line| Some(format!("{}:{line}", time_us % 977)),
        |_, time_us, line| Some(format!("{:6}\t{line}", time_us % 977)),
        |name, time_us, line| Some(format!("{name}.txt:{}:{line}", time_us % 977)),
        |name, time_us, line| {
            Some(format!("{name}.log-{}-{}", time_us % 977, text(time_us, &line)))
        },
        |name, time_us, line| Some(format!("{name}.txt:{}", text(time_us, &line))),
        |name, time_us, line| Some(format!("{name}\t{}\t{line}", rfc_3339(time_us))),
        |_, time_us, line| Some(format!("{}{line}", if time_us % 3 == 0 { "^C" } else { "" })),
        |name, time_us, line| {
            Some(format!("{}:{} {name} etcd[71]: {line}", time_us % 977, syslog(time_us)))
        },
        |name, _, line| Some(format!("{name}.log:{line}")),
        |name, time_us, line| {
            let unix = Scale::Seconds.number(time_us, 6);
            Some(format!("{unix} {name} etcd[71]: {}", text(time_us, &line)))
        },
        |_, time_us, line| at(line, rfc_3339(time_us + 7 * HOUR_US).replace('Z', "+0700")),
        |name, time_us, line| {
            at(
                line,
                rfc_3339(time_us - HOUR_US * u64::from(name == "etcd-b"))
                    .replace('Z', if name == "etcd-b" { "-01:00" } else { "Z" }),
            )
        },
        |name, time_us, line| Some(format!("{} {name} etcd[71]: {line}", syslog(time_us))),
        |name, time_us, line| Some(format!("[pod/{name}/etcd] {} {line}", rfc_3339(time_us + 900))),
        |_, time_us, line| Some(format!("{} stderr F {line}", rfc_3339(time_us))),
        |name, _, line| Some(format!("\u{1b}[36m{name}  |\u{1b}[0m {line}")),
        |_, time_us, line| {
            Some(format!(
                r#"{{"log":{},"time":"{}"}}"#,
                json!(format!("{line}\n")),
                rfc_3339(time_us)
            ))
        },
        |_, _, line| Some(json!({ "MESSAGE": line.to_string(), "_HOSTNAME": "host" }).to_string()),
        |_, time_us, line| {
            Some(format!(
                "{}\tinfo\traft/raft.go:7\t{}\t{line}",
                rfc_3339(time_us),
                line["msg"].as_str()?
            ))
        },
        |_, time_us, line| Some(text(time_us, &line)),
        |name, time_us, line| {
            Some(format!("{} {name} etcd[71]: {}", syslog(time_us), text(time_us, &line)))
        },
        |_, time_us, line| {
            Some(format!("{} {}", rfc_3339(time_us), text(time_us + 5 * HOUR_US, &line)))
        },
    ];
    for (index, form) in forms.into_iter().enumerate() {
        let files = rewritten(&killed_logs(), form);
        assert_eq!(leaders(&open(&files)), KILLED, "form {index}");
        // Several members in one file, one after the other.
        let joined =
            vec![("all".to_owned(), files.into_iter().flat_map(|(_, bytes)| bytes).collect())];
        let times = |leader: &str| leader.split_once(' ').unwrap().1.to_owned();
        assert_eq!(
            Vec::from_iter(leaders(&open(&joined)).iter().map(|it| times(it))),
            KILLED.map(times),
            "form {index}"
        );
    }
}

#[test]
fn members_whose_lines_are_mixed_in_one_file_keep_their_names() {
    let text: String =
        killed_logs().into_iter().map(|(_, bytes)| String::from_utf8(bytes).unwrap()).collect();
    let mut lines: Vec<&str> = text.lines().collect();
    lines.sort_by_key(|line| line.split_once("\"ts\"").unwrap().1[..26].to_owned());
    assert_eq!(leaders(&open(&file(&lines.join("\n")))), KILLED);
}

#[test]
fn lines_that_etcd_writes_to_journald_have_its_time_and_host() {
    let lines = "-- Logs begin at Mon 2026-03-02 --
Mar 04 09:15:00 db1 etcd[7]: 5d1a became leader at term 8
Mar 04 09:15:09 db1 systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL
Mar 04 09:15:20 db1 systemd[1]: Started etcd.";
    let recording = open(&file(lines));
    assert_eq!(leaders(&recording), ["db1 8 09:15:00.000–09:15:09.000"]);
    assert!(remarks(&recording)[0].contains("no year"));
    assert_eq!(recording.summary.sources[0].left_out, 2);
    for (prefix, name) in [("Wed 2026-03-04 09:15:00 CET db1", "db1"), ("Mar 04 09:15:00", "file")]
    {
        let recording = open(&file(&format!("{prefix} etcd[7]: 5d1a became leader at term 8")));
        assert_eq!(leaders(&recording), [format!("{name} 8 09:15:00.000–?")]);
    }
}

#[test]
fn a_missing_member_has_its_name_and_what_the_others_tell() {
    let recording = open(&killed_logs()[..2].to_vec());
    assert_eq!(leaders(&recording)[0].split_once('–').unwrap().1, "06:11:20.885");
    assert!(leaders(&recording)[0].starts_with("etcd-c 2 06:11:16.6"));
    assert!(recording.summary.lanes[2].spans.iter().all(|span| span.is_presumed));
    assert!(remarks(&recording)[0].starts_with("There is no log of etcd-c"));
}

#[test]
fn logs_that_start_after_the_election_still_name_the_old_leader() {
    let from = |time| {
        move |_: &str, time_us, line: Value| {
            (time_us > parse_date(time).unwrap()).then(|| line.to_string())
        }
    };
    let recording =
        open(&rewritten(&case(STALE_READS)[..3].to_vec(), from("2026-12-26T06:11:30.5Z")));
    assert_eq!(leaders(&recording), ["etcd-b 2 ?–06:11:36.386", "etcd-c 3 06:11:36.031–?"]);
    let recording = open(&rewritten(&killed_logs()[..2].to_vec(), from("2026-12-26T06:11:17Z")));
    assert!(leaders(&recording)[0].ends_with(" 2 ?–06:11:20.885"), "{:?}", leaders(&recording));
    // Here the line that loses the leader is among the first of each log.
    let recording =
        open(&rewritten(&case(STALE_READS)[..3].to_vec(), from("2026-12-26T06:11:35Z")));
    assert_eq!(leaders(&recording), ["etcd-b 2 ?–06:11:36.386", "etcd-c 3 06:11:36.031–?"]);
}

#[test]
fn a_log_in_two_files_or_given_twice_is_one_log() {
    let mut files = killed_logs();
    let half = files[0].1.iter().enumerate().filter(|(_, byte)| **byte == b'\n').nth(70).unwrap().0;
    let rest = files[0].1.split_off(half);
    files.insert(0, ("etcd-a.log.1".into(), rest));
    files.push(files[2].clone());
    files[3].1.extend_from_within(..);
    let recording = open(&files);
    assert_eq!(leaders(&recording), KILLED);
    assert_eq!(recording.messages.len(), open(&killed_logs()).messages.len());
}

#[test]
fn a_file_that_is_cut_off_is_read_as_far_as_it_goes() {
    for pack in [<[u8]>::to_vec, gzipped] {
        let mut files = killed_logs();
        files[0].1 = pack(&files[0].1);
        let length = files[0].1.len();
        files[0].1.truncate(length - 20);
        let recording = open(&files);
        assert_eq!(leaders(&recording), KILLED);
        assert!(remarks(&recording)[0].starts_with("etcd-a.log is cut off in line "));
    }
}

#[test]
fn a_second_leader_of_a_term_fails_the_check() {
    let mut files = case("wrong-clocks");
    files[1].1.extend(
        br#"{"ts":"2026-03-04T09:15:05Z","msg":"91c4e8ab27d6f035 became leader at term 8"}"#,
    );
    assert!(
        failures(&open(&files))[0]
            .starts_with("Term 8 has two leaders: etcd-a from 09:15:01.914, and etcd-b")
    );
}

#[test]
fn terms_that_repeat_after_a_loss_of_data_are_excused() {
    let swapped = |_: &str, time_us, line: Value| {
        let line = at(line, rfc_3339(time_us + HOUR_US))?;
        Some(line.replace("became leader at term 3", "became leader at term 2"))
    };
    let files = [killed_logs(), rewritten(&killed_logs(), swapped)].concat();
    assert_eq!(verdicts(&open(&files))[0], "void");
}

#[test]
fn the_logs_of_two_clusters_are_refused() {
    let files = vec![killed_logs().remove(0), case("text-with-restarts").remove(0)];
    assert!(refusal(&files).starts_with("m0.log: the logs are of two clusters"));
    let without_starts = |_: &str, _, line: Value| {
        Some(line.to_string()).filter(|text| !text.contains("starting local member"))
    };
    let mut files = rewritten(&killed_logs(), without_starts);
    files.push(case("text-with-restarts").remove(0));
    assert!(refusal(&files).starts_with("m0.log: the logs are of two clusters"));
}

#[test]
fn a_long_log_opens_round_the_first_change_of_leader_and_has_other_hours() {
    let killed_us = parse_date("2026-12-26T06:11:20Z").unwrap();
    let spread = |_: &str, time_us, line| {
        at(line, rfc_3339(time_us - u64::from(time_us < killed_us) * 5 * HOUR_US))
    };
    let recording = open(&rewritten(&killed_logs(), spread));
    let excerpt = recording.first_excerpt();
    assert_eq!(excerpt.period.length_us(), HOUR_US);
    assert!(excerpt.period.contains(killed_us) && excerpt.summary.gaps.len() == 1);
    assert_eq!((excerpt.hours.len(), excerpt.later_us), (2, None));
    let earlier = recording.excerpt_from(excerpt.earlier_us.unwrap());
    assert!(earlier.events.iter().any(|it| matches!(it.what, EventKind::Started { .. })));
    assert_eq!(earlier.events.len() + excerpt.events.len(), recording.trace.events.len());
    let saved =
        open(&file(&recording.trace.write(Some(earlier.period.from_us)).collect::<String>()));
    assert_eq!(saved.first_excerpt().period, earlier.period);
}

proptest! {
    #![proptest_config(cases(48))]

    #[test]
    fn wrong_clocks_change_no_pair_and_move_no_further_than_they_are_wrong(
        ahead_ms in prop::array::uniform3(prop_oneof![0..300_u64, 0..30_000_000_u64]),
    ) {
        let files = case(STALE_READS)[..3].to_vec();
        let ahead_us = |name: &str| ahead_ms[usize::from(name.as_bytes()[5] - b'a')] * 1_000;
        let moved = |name: &str, time_us, line| at(line, rfc_3339(time_us + ahead_us(name)));
        let wrong = open(&rewritten(&files, moved));
        let right = open(&files);
        for fate in [Fate::Arrived, Fate::NotLogged, Fate::NotNeeded] {
            prop_assert_eq!(messages(&wrong, fate), messages(&right, fate));
        }
        let spread_us = (ahead_ms.iter().max().unwrap() - ahead_ms.iter().min().unwrap()) * 1_000;
        for lane in &wrong.summary.lanes {
            prop_assert!(lane.shift_us.unsigned_abs() <= spread_us, "{}", lane.shift_us);
        }
    }
}
