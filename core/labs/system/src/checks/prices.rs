//! The price history of an item.

use lockstep_cache::protocol::address::{Address, Word};
use lockstep_cache::protocol::operation::Operation;
use lockstep_cache::protocol::processor::Processor;
use lockstep_kernel::shared::SharedList;

use crate::protocol::till::Quote;

/// The values that an item's cache line has had after each step.
#[derive(Clone, Debug, Default)]
pub(super) struct Prices {
    pub(super) now: Word,
    /// Earlier prices, each with the time at which it was replaced, in microseconds.
    before: SharedList<(Word, u64)>,
}

impl Prices {
    pub(super) fn observe(&mut self, price: Word, now_us: u64) {
        if price != self.now {
            self.before.push((std::mem::replace(&mut self.now, price), now_us));
        }
    }

    /// Tells whether the quoted price was in the line at some time since its order began. Also
    /// searches the writes of the shop's `processor`, which may write a price, read it and
    /// overwrite it within one step.
    pub(super) fn had(&self, quote: Quote, processor: &Processor) -> bool {
        let Quote { line, price, since_us } = quote;
        let mut earlier =
            self.before.newest_first().take_while(|(_, until_us)| *until_us >= since_us);
        let done = processor.record().newest_first().filter(|one| one.completed_us.is_some());
        let mut own = done.take_while(|one| one.completed_us >= Some(since_us));
        let writes_it = |operation| match operation {
            Operation::Write(to, word) | Operation::CompareAndSwap(to, _, word) => {
                (to, word) == (Address { line, word: 0 }, price)
            }
            _ => false,
        };
        self.now == price
            || earlier.any(|(word, _)| *word == price)
            || own.any(|one| writes_it(one.operation))
    }
}
