//! The cells that no run reaches.
//!
//! The tables of the primer (the textbook cited in the `cache` module) allow a processor to issue
//! an access while a request is pending, and a forward to overtake data. Here a processor waits for
//! each result, and a home's messages to a cache arrive in order. So a few cells are unreachable,
//! and coverage counts exclude them. The exhaustive search, which visits every state of a small
//! system, verifies the list. It reaches all other cells of the primer's tables, and none of these.

use super::super::event::{CacheEvent, DirectoryEvent};
use super::super::state::{CacheState, DirectoryState};

/// Tells whether a cell of the cache table can be reached.
#[must_use]
pub const fn cache_cell_is_reached(state: CacheState, event: CacheEvent) -> bool {
    use CacheEvent as On;
    use CacheState as S;
    !matches!(
        (state, event),
        // A processor that waits for write permission issues no load.
        (S::SM_AD | S::SM_A, On::Load)
            // While this cache shares the line, there is no owner, so the data comes from the home.
            // That data arrives before any forward that the home sends later.
            | (S::SM_AD, On::DataFromOwner | On::ForwardGetS | On::ForwardGetM)
            // The home's messages arrive in order, so its invalidation cannot overtake its data.
            | (S::IS_D_I, On::Data)
            // An invalid line has no copy to drop.
            | (S::I, On::LeaseOver)
    )
}

/// Tells whether a cell of the directory table can be reached.
#[must_use]
pub const fn directory_cell_is_reached(state: DirectoryState, event: DirectoryEvent) -> bool {
    use DirectoryState as S;
    // These states have no sharers, so every `PutS` counts as the last.
    !matches!((state, event), (S::I | S::E | S::M, DirectoryEvent::PutSNotLast))
}
