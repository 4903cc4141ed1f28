//! A short notation for the taps of a run that is led by hand.
//!
//! | Word | Tap |
//! | --- | --- |
//! | `A` | Deliver all |
//! | `T1`, `K1`, `R1` | n1 times out, crashes, restarts |
//! | `W1`, `X1`, `Y1` | A client writes at n1; n1 proposes X, or Y |
//! | `1>5`, `1x5` | The newest message from n1 to n5 is delivered, or dropped |
//!
//! `0` stands for the coordinator.

use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::{Choice, NodeName, Session};
use lockstep_core::raft::participant::Timer;
use lockstep_core::raft::store::Operation;
use lockstep_core::sim::process::{NodeId, TimerKind};

/// Returns the choices of the tap `word` at the cursor. `role` translates the servers.
pub(crate) fn choices(
    session: &Session,
    word: &str,
    role: impl Fn(NodeId) -> NodeId,
) -> Vec<Choice> {
    let names = session.names();
    let node = |digit: u8| match digit {
        b'0' => names.id(NodeName::Coordinator).unwrap(),
        _ => role(NodeId(digit - b'1')),
    };
    let newest = |from, to| {
        let mut ids = session.waiting().into_iter().map(|waiting| waiting.id);
        ids.rfind(|id| (id.from, id.to) == (node(from), node(to))).expect(word)
    };
    match *word.as_bytes() {
        [b'A'] => session.round(),
        [b'T', at] => vec![Choice::Fire { node: node(at), timer: Timer::Election.number() }],
        [b'K', at] => vec![Choice::Crash(node(at))],
        [b'R', at] => vec![Choice::Restart(node(at))],
        [b'W', at] => {
            let put = Operation::Put("x".into(), char::from(at).to_string().as_str().into());
            let operate = |operation| Choice::Operate { node: NodeId(names.servers), operation };
            [AnyRequest::Connect(node(at)), put.into()].map(operate).into()
        }
        [b'X' | b'Y', at] => {
            let operation =
                AnyRequest::parse(session.config().lab(), "propose", &word[..1]).unwrap();
            vec![Choice::Operate { node: node(at), operation }]
        }
        [from, b'>', to] => vec![Choice::Deliver(newest(from, to))],
        [from, b'x', to] => vec![Choice::Lose(newest(from, to))],
        _ => panic!("{word} is no tap"),
    }
}

/// Makes the taps, and returns how many the page needs: two for an entry of a node's menu.
pub(crate) fn play(session: &mut Session, words: &str) -> usize {
    let tap = |word: &str| {
        session.make_move(&choices(session, word, |node| node));
        1 + usize::from(word.starts_with(['K', 'R', 'W', 'X', 'Y']))
    };
    words.split_whitespace().map(tap).sum()
}

/// Figure 8 of the Raft paper without crashes, up to the election of n5.
pub(crate) const FIGURE_8: &str = "T1 A A  T5 W1 A A  T1 W5 A A  1x5  A A A A  T5 A A";
