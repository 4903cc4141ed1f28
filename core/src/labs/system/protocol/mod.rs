//! A shop: work that needs locks, a cache and a queue at once.
//!
//! An order is a script of a lock client:
//!
//! ```text
//! lock book x; ask price book; write below 10; ask send
//! ```
//!
//! The lock keeps other shops away from the item. Its price is a line of the cache. The sale is a
//! write to the vault, in the store. A message of the queue has a worker pack it, who hands the
//! parcel in at the post. Nothing joins the sale and the message: if the shop crashes between the
//! two, the order is sold and never shipped.
//!
//! Nothing here sends or waits by itself. Each part looks at its neighbours on a node and says what
//! they should be asked.
//!
//! - [`till`]: runs the errands of a script, and keeps a record of each [`order`].
//! - [`post`]: ships parcels.
//! - [`report`]: lets a failure detector decide who is on the queue's ring.
//! - [`rules`]: what can be set, and what can be broken.
//! - [`note`]: what they say of themselves.
//! - [`old`]: rules that have changed.

pub mod note;
pub mod old;
pub mod order;
pub mod post;
pub mod report;
pub mod rules;
pub mod till;
