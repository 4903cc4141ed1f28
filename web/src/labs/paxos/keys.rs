//! The keys of the Paxos lab.

use lockstep_core::lab::Choice;
use lockstep_core::lab::declared::NodeView;
use lockstep_core::labs::paxos::State;
use lockstep_core::labs::paxos::picture::{Board, Decree};
use lockstep_core::labs::paxos::protocol::{Command, Letter};
use lockstep_core::sim::process::NodeId;

use crate::labs::declared::keys::{crash, read, write};
use crate::labs::declared::reach::running;
use crate::labs::fault_keys::partition_or_heal;
use crate::labs::paxos::verbs::{proposal, propose};
use crate::labs::play::Key;
use crate::shared::run::{Reason, Run};
use crate::shared::words::{Language, say, tr};

pub(super) fn of(run: &Run, language: Language) -> Vec<Key> {
    match run.scene.view.picture() {
        Some(Board::Decree(decree)) => of_decree(run, language, decree),
        Some(Board::Log(log)) => {
            let leader = log.leader.map(|ballot| ballot.server);
            let target = leader.unwrap_or(NodeId(0));
            vec![
                write(run, language, leader),
                read(run, language, leader).minor(true),
                crash(run, language, target),
                partition_or_heal(run, language, vec![target]),
            ]
        }
        None => Vec::new(),
    }
}

/// The servers take turns to propose a value that is not chosen. A crash hits the last proposer,
/// and a partition the next one.
fn of_decree(run: &Run, language: Language, decree: &Decree) -> Vec<Key> {
    let made: Vec<_> = run.applied().iter().filter_map(|(_, choice)| proposal(choice)).collect();
    let turn = |server: &&NodeView| made.iter().rposition(|it| it.0 == server.node);
    let voters = running(&run.scene.view).filter(|it| it.state != State::LearningOnly.row());
    let next = voters.min_by_key(turn).map(|server| server.node);
    let rank = |letter: &Letter| {
        (decree.has_chosen(&Command::Letter(*letter)), made.iter().rposition(|it| it.1 == *letter))
    };
    let letter = Letter::ALL.into_iter().min_by_key(rank).unwrap_or(Letter::X);
    let call = next.and_then(|node| propose(language, node, letter)).map(|verb| verb.call);
    let value = letter.name();
    vec![
        Key::calling("propose", &say!(language, "Propose {value}"), call.ok_or(Reason::IsDown)),
        crash(run, language, made.last().map_or(NodeId(0), |it| it.0)),
        partition_or_heal(run, language, next.into_iter().collect()),
        Key::making("duel", tr!(language, "Propose both"), duel(run, language)).minor(true),
    ]
}

/// Returns the proposals of two values by two servers at once.
fn duel(run: &Run, language: Language) -> Result<Vec<Choice>, Reason> {
    let voters = running(&run.scene.view).filter(|it| it.state != State::LearningOnly.row());
    let verbs =
        voters.zip(Letter::ALL).filter_map(|(it, letter)| propose(language, it.node, letter));
    let choices =
        verbs.take(2).map(|it| Choice::Operate { node: it.call.node, operation: it.call.ask });
    Some(Vec::from_iter(choices)).filter(|it| it.len() == 2).ok_or(Reason::NobodyElse)
}
