//! The adapter that runs a lock table as the state machine of a Raft cluster.

use lockstep_framework::lab::machine::carried::{ActorOf, Carried, LeaderTaskOf};
use lockstep_framework::lab::machine::{
    Answer, AnyLeaderTask, AnyRequest, AnyStateMachine, AnyTraceEvent, Command, Payload,
};
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::numbers::picked;
use lockstep_raft::state_machine::OWN;

use crate::protocol::party::LockActor;
use crate::protocol::setting::Setting;
use crate::protocol::table::LockTable;
use crate::protocol::{command, leader_task, note, payload};

impl Carried for LockTable {
    const FIRST: u16 = OWN;

    fn command(command: command::Command) -> Command {
        Command::from(command)
    }

    fn own_command(command: &Command) -> Option<&command::Command> {
        command.get()
    }

    fn answer(answer: command::Answer) -> Answer {
        Answer::from(answer)
    }

    fn own_answer(answer: Answer) -> Option<command::Answer> {
        answer.take()
    }

    fn payload(payload: payload::Payload) -> Payload {
        Payload::from(payload)
    }

    fn own_payload(payload: Payload) -> Option<payload::Payload> {
        payload.take()
    }

    fn own_request(ask: AnyRequest) -> Option<payload::Request> {
        ask.take()
    }

    fn note(note: note::TraceEvent) -> AnyTraceEvent {
        AnyTraceEvent::from(note)
    }

    fn setting(leader_task: &leader_task::LeaderTask, setting: u16) -> Option<u64> {
        Some(leader_task.features().get(picked(&Setting::ALL, setting)?))
    }

    fn completed(party: &LockActor) -> u64 {
        let Some(client) = party.client() else { return 0 };
        let record = client.record();
        // Only the newest operation can be pending: a client has one request at a time.
        let pending = record.last().is_some_and(|last| last.completed_us.is_none());
        (record.len() - usize::from(pending)) as u64
    }
}

/// The lab's methods for a `AnyStateMachine`.
#[easy_ext::ext(MachineExt)]
pub impl AnyStateMachine {
    /// Returns the lock table, if this state machine is one.
    fn locks(&self) -> Option<&LockTable> {
        self.own()
    }
}

/// The lab's methods for a `AnyLeaderTask`.
#[easy_ext::ext(TaskExt)]
pub impl AnyLeaderTask {
    /// Returns the lock table's leader task, if this is one.
    fn locks(&self) -> Option<&leader_task::LeaderTask> {
        self.own::<LeaderTaskOf<LockTable>>().map(|leader_task| &leader_task.0)
    }
}

/// The lab's methods for a `ClusterNode`.
#[easy_ext::ext(NodeExt)]
pub impl ClusterNode<AnyStateMachine> {
    /// Returns the lock lab's client, vault or collector, if this node is one.
    fn lock_party(&self) -> Option<&LockActor> {
        self.own::<ActorOf<LockTable>>().map(|party| &party.0)
    }
}
