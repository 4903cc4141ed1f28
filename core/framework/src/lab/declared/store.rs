//! Joins the key-value store's clients to the servers of a declared lab.

use std::rc::Rc;

use super::Protocol;
use crate::lab::machine::{Answer, AnyStateMachine, Command, ProtocolAdapter};
use crate::raft::caller::{AnyCaller, ServedBy};
use crate::raft::exchange::Exchange;
use crate::raft::message::{Message, Reply};
use crate::raft::store::{self, Operation};

/// A lab's own [`Caller`](crate::raft::caller::Caller). `Box::new` makes one.
pub type BoxedCaller = Box<dyn AnyCaller<AnyStateMachine>>;

impl<P: Protocol> ServedBy<P> for AnyStateMachine {
    const FIRST: u16 = P::FIRST;

    fn accepted(command: Command) -> Command {
        match command {
            Command::Store(operation) if P::MANIFEST.only_puts_and_gets => {
                Command::Store(operation.into_put_or_get())
            }
            command => command,
        }
    }

    fn operation(command: &Command) -> &Operation {
        command.operation()
    }

    fn answer(answer: store::Answer) -> Answer {
        Answer::Store(answer)
    }

    fn wrap(message: P::Message) -> Message<Self> {
        P::wrap(message)
    }

    fn unwrap(message: Message<Self>) -> Option<P::Message> {
        P::unwrap(message)
    }
}

/// Converts a client's request, or the answer to it. Returns `None` for other messages.
pub(super) fn exchange(message: &Message<AnyStateMachine>) -> Option<Exchange> {
    match *message {
        Message::Request { request, attempt, ref command } => {
            Some(Exchange::Request { request, attempt, operation: command.operation().clone() })
        }
        Message::Answer { request, attempt, ref reply } => {
            let reply = match reply {
                Reply::Applied(answer) => Reply::Applied(answer.of_store().clone()),
                Reply::NotLeader(leader) => Reply::NotLeader(*leader),
            };
            Some(Exchange::Answer { request, attempt, reply })
        }
        _ => None,
    }
}

/// Converts a request or an answer to the message that the store's clients use.
pub(super) fn message(exchange: &Exchange) -> Message<AnyStateMachine> {
    match *exchange {
        Exchange::Request { request, attempt, ref operation } => {
            let command = Rc::new(Command::Store(operation.clone()));
            Message::Request { request, attempt, command }
        }
        Exchange::Answer { request, attempt, ref reply } => {
            let reply = match reply {
                Reply::Applied(answer) => Reply::Applied(Answer::Store(answer.clone())),
                Reply::NotLeader(leader) => Reply::NotLeader(*leader),
            };
            Message::Answer { request, attempt, reply }
        }
    }
}
