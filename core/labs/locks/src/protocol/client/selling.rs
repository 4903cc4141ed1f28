//! Selling an item: the client reads the number sold from the vault, and writes that plus one.
//!
//! The vault is the fenced store. An *order* is a transaction that sells one item, and both the
//! read and the write carry the order's number. An earlier attempt may already have sold the order.
//! If the vault detects such duplicates, it answers the read with `Wrote`. The script then
//! continues without a second sale.

use super::Client;
use super::transaction::{Ending, Why};
use crate::protocol::mode::Mode;
use crate::protocol::party::{LockContext, Locks};
use crate::protocol::payload::{Access, Sale};
use crate::protocol::script::Step;

/// The planted bugs of selling.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Flaws {
    /// The client sells although the item is sold out.
    pub ignores_limit: bool,
    /// The client numbers each attempt separately, so the vault cannot detect a duplicate.
    pub numbers_attempts: bool,
    /// The client treats the last item as already sold.
    pub refuses_last: bool,
}

impl Client {
    /// Replaces the planted bugs of selling.
    pub const fn set_flaws(&mut self, flaws: Flaws) {
        self.flaws = flaws;
    }

    /// Accesses the vault for the current order: writes the value in `writes`, or else reads.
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

    /// Handles the number sold: sells one more, or abandons the order if the item is sold out.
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
