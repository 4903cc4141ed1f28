//! Translation of choices to a cluster with other nodes.

use lockstep_core::lab::renaming::renamed;
use lockstep_core::lab::{Choice, Names};
use lockstep_core::raft::instruction::Instruction;
use lockstep_core::raft::store::Operation;
use lockstep_core::sim::network::{LinkSettings, MessageId};
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

const NOBODY: Names = Names {
    servers: 0,
    clients: 0,
    vault: false,
    collector: false,
    homes: 0,
    bus: false,
    producers: 0,
    keeper: false,
    ledger: false,
    coordinator: false,
    acceptors: 0,
    has_named_timers: false,
};
const FIVE: Names = Names { servers: 5, clients: 2, ..NOBODY };
const THREE: Names = Names { servers: 3, clients: 1, ..NOBODY };

#[test]
fn clients_stay_clients_and_what_is_not_there_is_left_out() {
    let operation = Operation::Get("x".into());
    let operate =
        |node| Choice::Operate { node: NodeId(node), operation: operation.clone().into() };
    assert_eq!(renamed(&operate(5), FIVE, THREE), Some(operate(3)), "c1");
    assert_eq!(renamed(&operate(6), FIVE, THREE), None, "there is no c2");
    assert_eq!(renamed(&Choice::Crash(NodeId(3)), FIVE, THREE), None, "n4 is not c1");
    assert_eq!(renamed(&Choice::Crash(NodeId(2)), FIVE, THREE), Some(Choice::Crash(NodeId(2))));
    let id = |from, to| MessageId { from: NodeId(from), to: NodeId(to), count: 7, copy: 1 };
    assert_eq!(renamed(&Choice::Hold(id(5, 0)), FIVE, THREE), Some(Choice::Hold(id(3, 0))));
    let sides = |one: &[u8], other: &[u8]| {
        let side = |nodes: &[u8]| nodes.iter().copied().map(NodeId).collect();
        Choice::Partition(vec![side(one), side(other)])
    };
    assert_eq!(renamed(&sides(&[0], &[1, 4]), FIVE, THREE), None);
    assert_eq!(renamed(&sides(&[0], &[1, 5]), FIVE, THREE), Some(sides(&[0], &[1, 3])));
}

#[test]
fn an_instruction_is_renamed_with_everybody_that_it_is_about() {
    let tell = |node, instruction: Instruction| {
        let (instruction, operand) = instruction.numbers();
        Choice::Instruct { node: NodeId(node), instruction, operand }
    };
    let transfer = |to| tell(0, Instruction::Transfer(NodeId(to)));
    assert_eq!(renamed(&transfer(2), FIVE, THREE), Some(transfer(2)));
    assert_eq!(renamed(&transfer(3), FIVE, THREE), None, "n4 is not c1");
    let change = |learner| {
        let learners = NodeSet::of(NodeId(learner));
        tell(0, Instruction::Reconfigure { voters: NodeSet::first(2), learners })
    };
    assert_eq!(renamed(&change(2), FIVE, THREE), Some(change(2)));
    assert_eq!(renamed(&change(4), FIVE, THREE), None);
    let slow = |from, to| Choice::Link {
        from: NodeId(from),
        to: NodeId(to),
        both_ways: false,
        settings: LinkSettings::default(),
    };
    assert_eq!(renamed(&slow(0, 5), FIVE, THREE), Some(slow(0, 3)));
}
