//! A shop: an application that needs locks, a cache and a queue at once.
//!
//! An order is a script of a lock client:
//!
//! ```text
//! lock book x; ask price book; write below 10; ask send
//! ```
//!
//! The lock keeps other shops away from the item. The shop reads the item's price through a
//! coherent cache, which has one line per item. The sale is a write to the vault, the fenced
//! storage on the node `store`. A queue message then tells a worker to pack the order and hand the
//! parcel to the *post*, the shipping service. The sale and the message are not atomic: if the shop
//! crashes between them, the order is sold but never shipped.
//!
//! These modules send no messages and set no timers. The protocols of other labs do that: they run
//! on the same node, as its *layers*. A module here only inspects the layers and returns requests
//! for them.
//!
//! - [`till`]: the checkout. It runs a script's `ask` steps (*errands*), and records each
//!   [`order`].
//! - [`post`]: ships parcels.
//! - [`report`]: lets a failure detector decide which brokers are on the queue's hash ring.
//! - [`rules`]: the settings and planted bugs.
//! - [`note`]: the trace events.
//! - [`old`]: rules that have changed.

pub mod note;
pub mod old;
pub mod order;
pub mod post;
pub mod report;
pub mod rules;
pub mod till;
