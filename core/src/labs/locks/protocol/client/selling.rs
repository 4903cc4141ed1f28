//! Selling a piece: the client reads how many the vault has counted, and writes one more.
//!
//! Both accesses name the order. If an earlier attempt has sold it already, a vault that knows
//! orders answers the read with "it is written", and the script goes on.

use super::Client;
use super::transaction::{Ending, Why};
use crate::labs::locks::protocol::mode::Mode;
use crate::labs::locks::protocol::party::{LockContext, Locks};
use crate::labs::locks::protocol::payload::{Access, Sale};
use crate::labs::locks::protocol::script::Step;

/// Which rules of selling a client breaks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Flaws {
    /// It sells though nothing is left.
    pub ignores_limit: bool,
    /// It gives each attempt a number of its own.
    pub numbers_attempts: bool,
    /// It takes the last piece for sold.
    pub refuses_last: bool,
}

impl Client {
    /// From now on it breaks these rules, and no others of selling.
    pub const fn set_flaws(&mut self, flaws: Flaws) {
        self.flaws = flaws;
    }

    /// Comes to the vault for the order that is under way: to write this, or else to read.
    pub(super) fn sell<S: Locks>(&mut self, writes: Option<u64>, context: &mut LockContext<'_, S>) {
        let current = self.current.as_mut().expect("a sale is part of a transaction");
        current.step_us = context.now_us();
        let resource = current.script().item().expect("it says what is sold").clone();
        let held = self.holds.get(&resource).copied();
        let (token, mode) = held.map_or((0, Mode::Exclusive), |held| (held.token, held.mode));
        let attempt = if self.flaws.numbers_attempts { current.attempt() } else { 0 };
        let sale = Some(Sale { order: current.number(), attempt });
        self.begin_access(Access { resource, token, mode, writes, sale }, held.is_some(), context);
    }

    /// The vault says how many pieces are sold.
    pub(super) fn counted<S: Locks>(&mut self, sold: u64, context: &mut LockContext<'_, S>) {
        let step = self.current.as_ref().and_then(|current| current.step());
        let counted = sold.saturating_add(self.flaws.refuses_last.into());
        if self.flaws.ignores_limit
            || matches!(step, Some(Step::Sell { below, .. }) if counted < *below)
        {
            self.sell(Some(sold + 1), context);
        } else {
            self.mishap(Why::SoldOut, context);
            self.finish(Ending::GivenUp, context);
        }
    }
}
