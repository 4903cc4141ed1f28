//! Raft §5.3, "Log replication": one test for each sentence that says what a server does, up to the
//! consistency check; what follows from it is in `paper_5_3_consistency`.

use lockstep_core::lab::Choice;
use lockstep_core::lab::LabConfig;
use lockstep_core::lab::view::OutcomeView;
use lockstep_core::raft::client::Outcome;
use lockstep_core::raft::participant::Timer;
use lockstep_core::raft::store::Answer;
use lockstep_core::sim::process::NodeId;
use lockstep_tests::cluster::Cluster;
use lockstep_tests::messages::{
    C1, Message, N1, N2, N3, N4, N5, append, applied, entry, get, heartbeat, matched, put, request,
    request_vote,
};
use lockstep_tests::server::TestServer;

/// An elected leader takes commands from clients.
#[test]
fn a_leader_services_client_requests() {
    let (mut cluster, _) = Cluster::of_five(4);
    cluster.ask_until_answered(C1, &put("x", "1"));
    cluster.ask_until_answered(C1, &get("x"));
    let answers = cluster.session().operations();
    assert_eq!(answers[1].answer, Some(Answer::Value(Some("1".into()))));
}

/// A command becomes an entry at the end of the leader's log, and goes to all followers at once.
#[test]
fn a_leader_appends_the_command_and_sends_it_to_all_others() {
    let mut server = TestServer::leader(5, 2, &[1]);
    let effects = server.tell(C1, request(7, put("x", "9")));
    assert_eq!(server.log(), [1, 2]);
    let stored = server.server().log().entry(2).cloned().expect("the new entry");
    assert_eq!(effects.receivers(), [N2, N3, N4, N5]);
    for (_, message) in effects.sent {
        let expected = Message::AppendEntries {
            term: 2,
            previous_index: 1,
            previous_term: 1,
            entries: vec![stored.clone()],
            leader_commit: 0,
            round: 0,
        };
        assert_eq!(message, expected);
    }
}

/// An entry has an index, a command and the term of the leader that created it. It also names the
/// client and its request, for the answer.
#[test]
fn an_entry_stores_the_command_and_the_term_at_its_index() {
    let mut server = TestServer::leader(3, 4, &[1, 3]);
    server.tell(C1, request(7, put("x", "9")));
    let entry = server.server().log().entry(3).expect("the new entry has the next index");
    let command = entry.proposal.command().map(|command| &**command);
    assert_eq!((entry.term, command), (4, Some(&put("x", "9"))));
    assert_eq!((entry.proposal.client, entry.proposal.request), (Some(C1), 7));
}

/// Once an entry is committed, the leader runs its command and sends the client the result.
#[test]
fn a_leader_applies_a_replicated_entry_and_answers_the_client() {
    let mut server = TestServer::leader(5, 1, &[]);
    server.tell(C1, request(7, put("x", "9")));
    let early = server.tell(N2, matched(1, 1));
    assert_eq!((early.to(C1), server.value("x")), (vec![], None));
    let safe = server.tell(N3, matched(1, 1));
    assert_eq!(safe.to(C1), [&applied(7, Answer::Done)]);
    assert_eq!((server.value("x").as_deref(), server.server().last_applied()), (Some("9"), 1));
    // Once, and not again when the others follow.
    assert_eq!(server.tell(N4, matched(1, 1)).to(C1), Vec::<&Message>::new());
}

/// The same rule: each command gets its own result, not that of the first one.
#[test]
fn the_answer_is_the_result_of_the_execution() {
    let mut server = TestServer::leader(3, 1, &[]);
    server.tell(C1, request(1, put("x", "9")));
    server.tell(C1, request(2, get("x")));
    server.tell(N2, matched(1, 1));
    let effects = server.tell(N2, matched(1, 2));
    assert_eq!(effects.to(C1), [&applied(2, Answer::Value(Some("9".into())))]);
}

/// The same rule: only the leader answers.
#[test]
fn a_follower_does_not_answer_clients() {
    let mut server = TestServer::follower(3, 1, &[]);
    let effects = server.tell(N2, append(1, (0, 0), &[1], 1));
    assert_eq!(server.server().last_applied(), 1);
    assert_eq!(effects.receivers(), [N2]);
}

/// The same rule, as its client sees it.
#[test]
fn a_client_records_the_result_that_the_leader_returns() {
    let mut client = TestServer::client();
    client.operate(get("x"));
    client.tell(N1, applied(1, Answer::Value(None)));
    let record = client.client_state().record();
    assert_eq!(record.last().map(|last| &last.outcome), Some(&Outcome::Ok(Answer::Value(None))));
}

/// The leader never gives up on a follower that lacks entries, whether it is down, slow or losing
/// messages. An answer to the client does not end the retries.
#[test]
fn no_follower_is_left_without_an_entry() {
    let (mut cluster, leader) = Cluster::of_five(5);
    let mut followers = [N1, N2, N3, N4, N5].into_iter().filter(|node| *node != leader);
    let (crashed, cut) = (followers.next().expect("four"), followers.next().expect("four"));
    cluster.act(Choice::Crash(crashed));
    cluster.act(Choice::Cut { from: leader, to: cut, both_ways: false });
    // The server that hears nothing campaigns in vain meanwhile, so the leader may change.
    for value in ["1", "2", "3"] {
        cluster.ask_until_answered(C1, &put("x", value));
    }
    cluster.pass(5_000_000);
    let stored = |cluster: &Cluster, node| cluster.server(node).commit_index;
    assert_eq!(stored(&cluster, crashed), 0);
    cluster.act(Choice::HealAll);
    cluster.act(Choice::Restart(crashed));
    cluster.ask_until_answered(C1, &put("x", "4"));
    cluster.wait("all logs alike", |cluster| {
        let lengths = cluster.view().servers.into_iter().map(|server| server.commit_index);
        lengths.collect::<Vec<_>>().iter().all(|length| *length >= 4)
    });
}

/// The same rule, on the bench: twenty heartbeats without an answer, and it still tries; the
/// answered client makes no difference.
#[test]
fn answering_the_client_does_not_end_the_retries() {
    let mut server = TestServer::leader(3, 1, &[]);
    server.tell(C1, request(1, put("x", "9")));
    assert_eq!(server.tell(N2, matched(1, 1)).to(C1).len(), 1);
    let carries = |message: &Message| match message {
        Message::AppendEntries { entries, .. } => entries.len(),
        _ => 0,
    };
    for _ in 0..20 {
        let beat = server.time_out(Timer::Heartbeat);
        let carried: Vec<_> = beat.to(N3).into_iter().map(carries).collect();
        assert_eq!(carried, [1]);
    }
    server.tell(N3, matched(1, 1));
    let beat = server.time_out(Timer::Heartbeat);
    assert_eq!(beat.to(N3).into_iter().map(carries).collect::<Vec<_>>(), [0]);
}

/// A leader commits an entry of its own when more than half of the servers have a copy.
#[test]
fn an_entry_is_committed_once_a_majority_stores_it() {
    for servers in 1..=9_u8 {
        let mut server = TestServer::leader(servers, 1, &[]);
        server.tell(C1, request(1, put("x", "9")));
        for copies in 2..=servers / 2 + 1 {
            assert_eq!(server.commit_index(), 0, "{} copies of {servers}", copies - 1);
            server.tell(NodeId(copies - 1), matched(1, 1));
        }
        assert_eq!(server.commit_index(), 1, "of {servers}");
    }
}

/// The same rule: a follower that answers twice has one copy.
#[test]
fn copies_are_counted_by_server() {
    let mut server = TestServer::leader(5, 1, &[]);
    server.tell(C1, request(1, put("x", "9")));
    for _ in 0..4 {
        server.tell(N2, matched(1, 1));
    }
    assert_eq!(server.commit_index(), 0);
}

/// The same rule: the leader's own copy is one only when it is on its disk.
#[test]
fn a_leader_counts_its_own_copy_once_it_is_on_disk() {
    let mut server = TestServer::leader(3, 1, &[]);
    server.tell_unsynced(C1, request(1, put("x", "9")));
    server.tell_unsynced(N2, matched(1, 1));
    assert_eq!(server.commit_index(), 0);
    server.sync();
    assert_eq!(server.commit_index(), 1);
}

/// The same rule, from the follower's side: it answers when the entries are on its disk.
#[test]
fn a_follower_answers_once_the_entries_are_on_disk() {
    let mut server = TestServer::follower(3, 1, &[]);
    let before = server.tell_unsynced(N2, append(1, (0, 0), &[1], 0));
    assert_eq!(before.sent, []);
    assert_eq!(server.sync().sent, [(N2, matched(1, 1))]);
    server.crash_and_restart();
    assert_eq!(server.log(), [1]);
}

/// A commit covers the whole log up to that entry, whichever leaders wrote it.
#[test]
fn committing_an_entry_commits_all_preceding_entries() {
    let mut server = TestServer::leader(3, 3, &[1, 1, 2]);
    server.tell(C1, request(1, put("y", "9")));
    server.tell(N2, matched(3, 4));
    assert_eq!((server.commit_index(), server.server().last_applied()), (4, 4));
    assert_eq!(server.value("x").as_deref(), Some("3@2"));
}

/// Every `AppendEntries`, even an empty one, tells the follower the leader's commit index.
#[test]
fn a_leader_includes_its_commit_index_in_all_that_it_sends() {
    let mut server = TestServer::leader(3, 1, &[]);
    server.tell(C1, request(1, put("x", "9")));
    server.tell(N2, matched(1, 1));
    let commit = |message: &Message| match message {
        Message::AppendEntries { leader_commit, entries, .. } => (*leader_commit, entries.len()),
        other => panic!("a leader sends AppendEntries, not {other:?}"),
    };
    let beat = server.time_out(Timer::Heartbeat);
    assert_eq!(beat.to(N2).into_iter().map(commit).collect::<Vec<_>>(), [(1, 0)]);
    let more = server.tell(C1, request(2, put("x", "10")));
    assert_eq!(more.to(N2).into_iter().map(commit).collect::<Vec<_>>(), [(1, 1)]);
}

/// The same rule: the highest one, which never falls.
#[test]
fn the_commit_index_never_falls() {
    let mut leader = TestServer::leader(5, 1, &[]);
    for number in 1..=2 {
        leader.tell(C1, request(number, put("x", "9")));
    }
    leader.tell(N2, matched(1, 2));
    leader.tell(N3, matched(1, 2));
    leader.tell(N4, matched(1, 1));
    leader.tell(N3, matched(1, 1));
    assert_eq!(leader.commit_index(), 2);
    let mut follower = TestServer::follower(3, 1, &[1, 1]);
    follower.tell(N2, heartbeat(1, (1, 2), 2));
    follower.tell(N2, heartbeat(1, (1, 2), 1));
    follower.tell(N2, heartbeat(1, (1, 1), 2));
    assert_eq!(follower.commit_index(), 2);
}

/// A follower runs committed entries on its state machine, by rising index.
#[test]
fn a_follower_applies_what_it_learns_to_be_committed_in_log_order() {
    let mut server = TestServer::follower(3, 2, &[]);
    server.tell(N2, append(2, (0, 0), &[1, 1, 2], 0));
    assert_eq!((server.server().last_applied(), server.value("x")), (0, None));
    server.tell(N2, heartbeat(2, (2, 3), 2));
    assert_eq!((server.server().last_applied(), server.value("x").as_deref()), (2, Some("2@1")));
    server.tell(N2, heartbeat(2, (2, 3), 3));
    assert_eq!((server.server().last_applied(), server.value("x").as_deref()), (3, Some("3@2")));
}

/// The same rule: what is applied is not applied again.
#[test]
fn an_entry_is_applied_once() {
    let mut server = TestServer::leader(3, 1, &[]);
    for number in 1..=2 {
        let append = lockstep_core::raft::store::Operation::Append("x".into(), "a".into());
        server.tell(C1, request(number, append));
        server.tell(N2, matched(1, number));
        server.tell(N3, matched(1, number));
    }
    server.time_out(Timer::Heartbeat);
    assert_eq!(server.value("x").as_deref(), Some("aa"));
}

/// A committed entry is never lost, and every running server applies it sooner or later.
#[test]
fn every_running_server_applies_a_committed_entry() {
    let (mut cluster, leader) = Cluster::of_five(6);
    cluster.ask_until_answered(C1, &put("x", "1"));
    cluster.act(Choice::Crash(leader));
    cluster.wait_for_leader();
    // What the new leader found is counted with its first own entry (§5.4.2).
    cluster.ask_until_answered(C1, &put("y", "2"));
    let pairs = [("x".to_owned(), "1".to_owned()), ("y".to_owned(), "2".to_owned())];
    cluster.wait("both entries on all servers that run", |cluster| {
        cluster.view().servers.iter().filter(|server| server.up).all(|server| server.store == pairs)
    });
}

/// The same rule: all servers crash, and what was answered is still there.
#[test]
fn committed_entries_survive_a_crash_of_all_servers() {
    let (mut cluster, _) = Cluster::of_five(6);
    cluster.ask_until_answered(C1, &put("x", "1"));
    for choice in [Choice::Crash, Choice::Restart] {
        for node in [N1, N2, N3, N4, N5] {
            cluster.act(choice(node));
        }
    }
    cluster.wait_for_leader();
    cluster.ask_until_answered(C1, &get("x"));
    let last = cluster.session().operations().pop().expect("an operation");
    assert_eq!(last.answer, Some(Answer::Value(Some("1".into()))));
}

/// A leader uses each index once in its term, and never moves an entry.
#[test]
fn a_leader_creates_one_entry_for_each_index_of_its_term() {
    let mut server = TestServer::leader(3, 2, &[1]);
    let mut logs = vec![server.server().log().clone()];
    for number in 1..=5 {
        server.tell(C1, request(number, put("x", &number.to_string())));
        logs.push(server.server().log().clone());
    }
    for (shorter, longer) in logs.iter().zip(&logs[1..]) {
        let end = shorter.last_index();
        assert_eq!(longer.last_index(), end + 1);
        assert_eq!(longer.prefix_hash(end), shorter.prefix_hash(end));
    }
}

/// The same rule on a follower: what comes twice is stored once.
#[test]
fn entries_that_come_again_change_nothing() {
    let mut server = TestServer::follower(3, 2, &[]);
    server.tell(N2, append(2, (0, 0), &[1, 2, 2], 0));
    let before = server.server().log().clone();
    // The same again, and an old message that was overtaken: a follower must not shorten its log.
    for late in [append(2, (0, 0), &[1, 2, 2], 0), append(2, (0, 0), &[1], 0)] {
        let effects = server.tell(N2, late);
        assert_eq!(effects.persisted, []);
        assert_eq!(*server.server().log(), before);
    }
    assert_eq!(before.entry(1), Some(&entry(1, 1)));
}

/// An `AppendEntries` says, by index and term, after which entry its entries belong.
#[test]
fn a_leader_names_the_entry_that_precedes_the_new_ones() {
    let mut server = TestServer::leader(3, 5, &[1, 4, 4]);
    let sent = server.tell(C1, request(1, put("x", "9")));
    let precedes = |message: &Message| match message {
        Message::AppendEntries { previous_index, previous_term, .. } => {
            (*previous_term, *previous_index)
        }
        other => panic!("a leader sends AppendEntries, not {other:?}"),
    };
    assert_eq!(sent.to(N2).into_iter().map(precedes).collect::<Vec<_>>(), [(4, 3)]);
    server.tell(N2, matched(5, 4));
    let sent = server.tell(C1, request(2, put("x", "10")));
    assert_eq!(sent.to(N2).into_iter().map(precedes).collect::<Vec<_>>(), [(5, 4)]);
}

/// A commit takes one round trip to the fastest majority, so one slow follower delays nothing.
#[test]
fn one_round_to_a_majority_commits_and_a_slow_follower_does_not_matter() {
    let config = LabConfig { servers: 3, ..LabConfig::default() };
    let mut cluster = Cluster::open(&config, 3);
    let leader = cluster.wait_for_leader();
    let client = NodeId(3);
    cluster.ask_until_answered(client, &put("x", "1"));
    let slow = [N1, N2, N3].into_iter().find(|node| *node != leader).expect("two others");
    cluster.act(Choice::Pause(slow));
    let begun = cluster.outcomes().len();
    for _ in 0..20 {
        cluster.ask(client, put("x", "2"));
    }
    cluster.pass(20 * (4 * 15_000 + 3 * 2_000));
    let outcomes = cluster.outcomes();
    assert_eq!(outcomes[begun..], [OutcomeView::Ok; 20], "a round trip each, and two syncs");
}

/// A vote changes no log, and neither does asking for one.
#[test]
fn votes_do_not_touch_the_log() {
    let mut server = TestServer::follower(3, 1, &[1, 1]);
    server.tell(N2, request_vote(2, (5, 9)));
    server.time_out(Timer::Election);
    assert_eq!(server.log(), [1, 1]);
}
