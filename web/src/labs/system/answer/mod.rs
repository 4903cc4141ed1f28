//! The whole system's answers to the user's moves, in the shop's words.
//!
//! - `trade`: orders, prices and the rush;
//! - `faults`: nodes that become unavailable, or come back.

mod faults;
#[cfg(test)]
mod tests;
mod trade;

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::labs::locks::protocol::payload::Request;
use lockstep_core::labs::queue::protocol::message::Request as QueueRequest;

use crate::labs::page;
use crate::labs::play::{Answer, Moved};
use crate::labs::system::verbs::RUSH;
use crate::shared::words::Language;

/// Says what has come of a move.
pub(super) fn of(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    match moved.choices.last()? {
        Choice::Operate { node, operation } => match operation {
            request
                if let Some(Request::Run(script)) = request.get::<Request>()
                    && script.is_order() =>
            {
                trade::order(language, moved, *node)
            }
            request
                if let Some(Operation::Write(address, price)) = request.get::<Operation>()
                    && address.word == 0 =>
            {
                trade::price(language, moved, *node, address.line.0, *price)
            }
            request if let Some(Operation::Read(_)) = request.get::<Operation>() => {
                page(Lab::Cache).answer(language, moved)
            }
            request if request.get::<QueueRequest>().is_some() => {
                page(Lab::Queue).answer(language, moved)
            }
            _ => None,
        },
        Choice::Set { setting, value } if *setting == RUSH.number() => {
            Some(trade::rush(language, moved, *value > 0))
        }
        Choice::Crash(_)
        | Choice::Restart(_)
        | Choice::Pause(_)
        | Choice::Resume(_)
        | Choice::Partition(_)
        | Choice::Cut { .. }
        | Choice::Heal { .. }
        | Choice::HealAll => faults::answer(language, moved),
        _ => None,
    }
}
