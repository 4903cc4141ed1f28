//! The user's moves can be undone, redone, removed and moved.

use lockstep_core::lab::{Choice, Session};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::random::RandomStream;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment, SECOND_US};

use crate::by_hand::{by_hand, opened, pass};
use crate::taps::{FIGURE_8, play};

const SCRIPT: &str = "choices: [{ at: '500ms', client: 'c1', put: ['x', '1'] },
    { at: '600ms', crash: 'n1' }, { at: '900ms', restart: 'n1' }, { at: '1s', crash: 'n2' }]";

/// Returns the digest that the current branch has after two seconds.
fn outcome(session: &Session) -> u64 {
    let mut replayed = Session::open(session.config(), session.seed(), session.choices().to_vec());
    pass(&mut replayed, 2 * SECOND_US);
    replayed.digest()
}

fn state(session: &Session) -> (Moment, u64, u64) {
    (session.moment(), session.digest(), outcome(session))
}

fn reopened(session: &Session) -> Session {
    let scenario = Scenario::capture(session, SECOND_US);
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    let mut session = Scenario::decode(&scenario.encode()).unwrap().open();
    while !session.work(u64::MAX) {}
    session
}

#[test]
fn each_undo_returns_to_the_state_before_its_move_and_redo_repeats_it() {
    let mut session = by_hand("raft", "");
    let mut states = Vec::new();
    for word in FIGURE_8.split_whitespace() {
        states.push(state(&session));
        play(&mut session, word);
    }
    let (end, mut session, mut undone) = (state(&session), reopened(&session), Vec::new());
    while let Some(before) = states.pop() {
        undone.extend(session.undo());
        assert_eq!(state(&session), before, "{}", states.len());
    }
    undone.iter().rev().for_each(|undone| session.redo(undone));
    assert_eq!((state(&session), session.branches().len()), (end, 1));
}

#[test]
fn random_moves_are_undone_with_their_branches_and_the_script_that_they_overruled() {
    for seed in 0..60 {
        let (rng, mut session, mut states) =
            (RandomStream::new(seed), opened("raft", SCRIPT), Vec::new());
        let first = outcome(&session);
        for count in 0..8 {
            let node = NodeId(u8::try_from(rng.between(count, 0, 0, 2)).unwrap());
            if !session.is_manual() {
                pass(&mut session, rng.between(count, 1, 1, 200 * MILLISECOND_US));
            }
            states.push(state(&session));
            let choices = match rng.between(count, 2, 0, 4) {
                0 => vec![Choice::Manual(!session.is_manual())],
                1 => vec![Choice::Pause(node), Choice::Resume(node)],
                2 if !session.round().is_empty() => session.round(),
                2 | 3 => vec![Choice::Crash(node)],
                _ => vec![Choice::Restart(node)],
            };
            session.make_move(&choices);
        }
        let mut session = if seed % 2 == 0 { reopened(&session) } else { session };
        while let Some(before) = states.pop() {
            assert!(session.undo().is_some());
            assert_eq!(state(&session), before, "seed {seed}, move {}", states.len());
        }
        assert_eq!(session.undo(), None);
        assert_eq!((outcome(&session), session.branch_names()), (first, &["A".to_owned()][..]));
    }
}

#[test]
fn a_move_that_another_branch_shares_is_undone_on_a_new_branch() {
    let mut session = opened("raft", "");
    pass(&mut session, 100);
    session.make_move(&[Choice::Crash(NodeId(0))]);
    pass(&mut session, 100);
    session.make_move(&[Choice::Crash(NodeId(1))]);
    session.grow(0, Moment::before(300), Vec::new());
    assert!(session.undo().is_some() && session.undo().is_some());
    let counts: Vec<_> = (0..3).map(|branch| session.choices_of(branch).len()).collect();
    assert_eq!((counts, session.branches().len(), session.current_branch()), (vec![2, 2, 0], 3, 2));
    assert_eq!(state(&reopened(&session)), state(&session));
}

#[test]
fn removing_a_move_replays_the_later_ones_and_restores_the_script() {
    let mut session = opened("raft", SCRIPT);
    for node in [0, 3] {
        pass(&mut session, 100 * MILLISECOND_US);
        session.make_move(&[Choice::Crash(NodeId(node))]);
    }
    pass(&mut session, SECOND_US);
    let (cursor_us, later) = (session.moment().time_us, session.moves().remove(1));
    assert_eq!((session.choices().len(), session.change_move(0, None)), (4, 0));
    assert_eq!((session.moves(), session.choices().len()), (vec![later], 5));
    assert_eq!((session.moment().time_us, session.choices_of(1).len()), (cursor_us, 4));
    assert_eq!(state(&reopened(&session)), state(&session));
}

#[test]
fn a_move_can_be_moved_past_another_in_both_directions() {
    let mut session = opened("raft", "");
    for node in [0, 1] {
        pass(&mut session, 100);
        session.make_move(&[Choice::Crash(NodeId(node))]);
    }
    let order = |session: &Session| -> Vec<_> {
        session.moves().iter().map(|it| (it.at.time_us, it.choices[0].nodes()[0].0)).collect()
    };
    session.change_move(0, Some(300));
    assert_eq!(order(&session), [(200, 1), (300, 0)]);
    session.change_move(1, Some(50));
    assert_eq!(order(&session), [(50, 0), (200, 1)]);
    session.go(Goal::Moment(Moment::before(400)));
    assert_eq!(state(&reopened(&session)), state(&session));
}

#[test]
fn replayed_taps_find_their_messages_by_content_and_stop_at_one_that_is_gone() {
    let mut session = by_hand("paxos", "");
    // Without n3's prepare, n1's promise to n3 is gone, and its prepare to n3 has another ballot.
    play(&mut session, "X2 Y3 2>1 3>1 1>2 1>3 2>3");
    assert_eq!(session.change_move(2, None), 4);
    assert_eq!(session.moves().len(), 3);

    let mut session = by_hand("raft", "config: { servers: 3 }");
    play(&mut session, "T3 T2 3>1 T1 2>3 3>2");
    let last = session.moves().pop().unwrap().choices;
    assert_eq!(session.change_move(3, None), 0);
    assert_eq!(session.moves().pop().unwrap().choices, last);
}
