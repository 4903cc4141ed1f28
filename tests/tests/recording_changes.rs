//! The causes of changes of leader, against what was done to real clusters: see
//! `tests/cases/logs/README.md`.

use lockstep_core::recording::{Reason, Recording, english};
use lockstep_core::scenario::gallery::ShortLink;

use super::recording::{STALE_READS, assert_saves, case, leaders, open};
use super::recording_etcd::journal;

fn causes(recording: &Recording) -> Vec<&'static str> {
    recording.summary.changes.iter().map(|change| change.reason.name()).collect()
}

#[test]
fn the_causes_are_those_that_were_injected() {
    for (name, expected) in [
        ("leader-killed", &["silent"][..]),
        (STALE_READS, &["quorum_lost"]),
        ("text-with-restarts", &["crashed", "unheard", "handed_over", "quorum_lost"]),
        ("restored", &["crashed", "handed_over", "unheard", "crashed"]),
        ("bad-disks", &["overloaded", "slow_disk", "fatal_error"]),
    ] {
        let recording = open(&case(name));
        assert_eq!(causes(&recording), expected, "{name}");
        assert_saves(&recording);
    }
}

#[test]
fn a_cause_has_its_line_and_the_logged_settings() {
    let told = |name, index: usize| {
        let summary = open(&case(name)).summary;
        let change = &summary.changes[index];
        let line = change.line.as_ref().map(|line| line.text.to_string());
        [english::reason(&summary, change), line.unwrap(), english::settings(&summary, change)]
    };
    let fatal = [
        "c (f99e3fdd0d103716) ended with a fatal error.",
        "failed to save Raft hard state and entries (input/output error)",
        "Settings of b: election timeout 1 s, heartbeat 100 ms, pre-vote off.",
    ];
    assert_eq!(told("bad-disks", 2), fatal);
    let [reason, _, settings] = told("text-with-restarts", 2);
    assert_eq!(reason, "charlie handed its leadership over to bravo.");
    assert!(settings.ends_with("timeout 1 s, heartbeat 100 ms, pre-vote not logged."));
}

#[test]
fn only_a_long_delay_at_the_time_is_taken_for_the_cause() {
    let after = |warning| {
        causes(&journal(&[
            "00:00 a a1 became leader at term 7",
            "05:00 a a1 [term: 7] received a MsgAppResp message with higher term from b2 [term: 9]",
            "05:00 a a1 became follower at term 9",
            warning,
        ]))[0]
    };
    let late = "a failed to send out heartbeat on time (exceeded the 100ms timeout for";
    let warnings = [
        (format!("04:59 {late} 1.3ms)"), "deposed"),
        (format!("04:59 {late} 818.3ms, to b2)"), "overloaded"),
        (format!("02:00 {late} 2.5s)"), "deposed"),
        ("06:00 a sync duration of 1m2.5s, expected less than 1s".to_owned(), "slow_disk"),
        ("06:00 a sync duration of 2.5s, expected less than 1s".to_owned(), "deposed"),
    ];
    for (warning, expected) in &warnings {
        assert_eq!(after(warning), *expected, "{warning}");
    }
}

#[test]
fn a_request_for_a_vote_in_the_next_term_may_be_a_hand_over() {
    for (term, expected) in [(8, "unknown"), (9, "deposed")] {
        let request = "a1 [term: 7] received a MsgVote message with higher term from b2";
        let recording = journal(&[
            "00:00 a a1 became leader at term 7",
            &format!("05:00 a {request} [term: {term}]"),
            &format!("05:00 a a1 became follower at term {term}"),
        ]);
        assert_eq!(causes(&recording), [expected]);
    }
}

#[test]
fn a_stop_has_its_kind_and_a_bare_step_down_has_no_cause() {
    for (end, expected) in [
        ("etcd[7]: received terminated signal, shutting down...", "stopped"),
        ("etcd[7]: the data-dir used by this member must be removed.", "removed"),
        ("systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL", "killed"),
        ("systemd[1]: etcd@a.service: main process exited, code=killed, status=15/TERM", "stopped"),
        ("etcd[7]: a1 became follower at term 8", "unknown"),
    ] {
        let log = format!(
            "Mar 04 09:15:00 a etcd[7]: a1 became leader at term 7\nMar 04 09:16:00 a {end}"
        );
        assert_eq!(causes(&open(&super::recording::file(&log))), [expected], "{end}");
    }
}

#[test]
fn a_replaced_member_keeps_the_lines_of_both_its_ids() {
    let recording = open(&case("bad-disks"));
    let down =
        recording.summary.lanes.iter().filter(|it| it.spans.last().unwrap().state == "down".into());
    assert_eq!(down.filter(|lane| lane.name.starts_with("c (")).count(), 2);
    assert_eq!(leaders(&recording).len(), 4);
}

#[test]
fn every_known_cause_links_to_a_story() {
    use Reason::{
        Crashed, Deposed, Fatal, HandedOver, Killed, Overloaded, QuorumLost, Removed, Silent,
        SlowDisk, Stopped, Unheard,
    };
    let stated = [HandedOver(0), Removed, Fatal, Killed, Stopped, QuorumLost, Deposed(0)];
    for reason in stated.into_iter().chain([Crashed, Silent, SlowDisk, Overloaded, Unheard]) {
        assert!(ShortLink::read(reason.story().unwrap()).unwrap().is_ok(), "{reason:?}");
        assert!(english::cure(reason).is_some(), "{reason:?}");
    }
}
