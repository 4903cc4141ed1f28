//! The key-value store of `lockstep-histories` as a state machine of Raft.
//!
//! By default, reads go through the log like writes, so a `get` sees every command that was
//! committed before it. [`Setting::Reads`] selects other methods.
//!
//! [`Setting::Reads`]: super::setting::Setting::Reads

use std::convert::Infallible;

#[doc(inline)]
pub use lockstep_histories::store::{Answer, Operation, Store, Text};

use super::client::Client;
use super::state_machine::{Effects, Origin, Sampled, StateMachine};

impl StateMachine for Store {
    type Command = Operation;
    type Answer = Answer;
    type Actor = Client<Self>;
    type Request = Operation;
    type Payload = Infallible;
    type LeaderTask = ();
    type TraceEvent = Infallible;

    fn apply(&mut self, _: &Origin, command: &Operation, _: &mut Effects<Self>) -> Answer {
        self.carry_out(command)
    }

    fn is_read(command: &Operation) -> bool {
        matches!(command, Operation::Get(_))
    }

    fn allows_stale_reads(&self) -> bool {
        true
    }
}

impl Sampled for Store {
    /// Generates 50% puts, 40% gets and 10% compare-and-sets, on three keys.
    fn sample(count: u64, mut draw: impl FnMut(u64) -> u64) -> Operation {
        const KEYS: [&str; 3] = ["x", "y", "z"];
        let key: Text = KEYS[usize::try_from(draw(3)).unwrap_or(0)].into();
        let value = |number: u64| Text::from(number.to_string());
        match draw(10) {
            0..5 => Operation::Put(key, value(count)),
            5..9 => Operation::Get(key),
            _ => Operation::CompareAndSet(key, value(count.saturating_sub(1)), value(count)),
        }
    }

    fn command(ask: Operation) -> Option<Operation> {
        Some(ask)
    }
}
