//! The adapter that runs a lock table as the state machine of a Raft cluster.

use lockstep_kernel::numbers::picked;

use crate::lab::machine::carried::{ActorOf, Carried, LeaderTaskOf};
use crate::lab::machine::{
    Answer, AnyLeaderTask, AnyRequest, AnyStateMachine, AnyTraceEvent, Command, Payload,
};
use crate::labs::locks::protocol::party::LockActor;
use crate::labs::locks::protocol::setting::Setting;
use crate::labs::locks::protocol::table::LockTable;
use crate::labs::locks::protocol::{command, leader_task, note, payload};
use crate::raft::ClusterNode;
use crate::raft::state_machine::OWN;

impl Carried for LockTable {
    const FIRST: u16 = OWN;

    fn command(command: command::Command) -> Command {
        Command::Lock(command)
    }

    fn own_command(command: &Command) -> Option<&command::Command> {
        if let Command::Lock(command) = command { Some(command) } else { None }
    }

    fn answer(answer: command::Answer) -> Answer {
        Answer::Lock(answer)
    }

    fn own_answer(answer: Answer) -> Option<command::Answer> {
        if let Answer::Lock(answer) = answer { Some(answer) } else { None }
    }

    fn payload(payload: payload::Payload) -> Payload {
        Payload::Lock(payload)
    }

    fn own_payload(payload: Payload) -> Option<payload::Payload> {
        if let Payload::Lock(payload) = payload { Some(payload) } else { None }
    }

    fn own_request(ask: AnyRequest) -> Option<payload::Request> {
        if let AnyRequest::Lock(order) = ask { Some(order) } else { None }
    }

    fn note(note: note::TraceEvent) -> AnyTraceEvent {
        AnyTraceEvent::Lock(note)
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

impl AnyStateMachine {
    /// Returns the lock table, if this state machine is one.
    #[must_use]
    pub fn locks(&self) -> Option<&LockTable> {
        self.own()
    }
}

impl AnyLeaderTask {
    /// Returns the lock table's leader task, if this is one.
    #[must_use]
    pub fn locks(&self) -> Option<&leader_task::LeaderTask> {
        self.own::<LeaderTaskOf<LockTable>>().map(|leader_task| &leader_task.0)
    }
}

impl ClusterNode<AnyStateMachine> {
    /// Returns the lock lab's client, vault or collector, if this node is one.
    #[must_use]
    pub fn lock_party(&self) -> Option<&LockActor> {
        self.own::<ActorOf<LockTable>>().map(|party| &party.0)
    }
}
