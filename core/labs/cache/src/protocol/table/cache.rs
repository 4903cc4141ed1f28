//! The table of a cache over a directory: tables 8.1 (MSI) and 8.3 (MESI) of the primer, the
//! textbook cited in the `cache` module.
//!
//! `on_event` lists the cells row by row, as they are printed. `added_cell` has our additions.

use super::{CacheAction, CacheCell, Cell, Variant};
use crate::protocol::event::CacheEvent;
use crate::protocol::state::CacheState;
use CacheAction::{
    CountAck, Hit, LoadOnce, SendDataToHome, SendDataToRequester, SendGetM, SendGetS,
    SendInvalidateAck, SendInvalidateAckHome, SendPutE, SendPutM, SendPutS,
};
use CacheEvent as On;
use CacheState::{E, EI_A, I, II_A, IM_A, IM_AD, IS_D, IS_D_I, M, MI_A, S, SI_A, SM_A, SM_AD};

const fn go(actions: &'static [CacheAction], next: CacheState) -> CacheCell {
    Cell::Do { actions, next }
}

/// Returns the cell for `state` and `event`: Lockstep's own if there is one, else the primer's.
pub(super) const fn cell(variant: Variant, state: CacheState, event: CacheEvent) -> CacheCell {
    if !variant.exclusive && (matches!(state, E | EI_A) || matches!(event, On::ExclusiveData)) {
        return Cell::Impossible;
    }
    match added_cell(variant, state, event) {
        Some(cell) => cell,
        None => on_event(state, event),
    }
}

/// Returns what a cache does on an event, and the line's next state. This is the primer's table
/// 8.3, which is table 8.1 plus the rows `E` and `EI_A` and the column for exclusive data.
const fn on_event(state: CacheState, event: CacheEvent) -> CacheCell {
    match (state, event) {
        // A read finds the line Invalid: ask its home for a copy, and wait for the data (Primer
        // table 8.1).
        // Rule: read_miss
        (I, On::Load) => go(&[SendGetS], IS_D),
        // A write finds the line Invalid: ask its home for the only copy, and wait (table 8.1).
        // Rule: write_miss
        (I, On::Store) => go(&[SendGetM], IM_AD),

        // Read pending: everything stalls until the data arrives (tables 8.1 and 8.3).
        (IS_D, On::Load | On::Store | On::Replacement | On::Invalidate) => Cell::Stall,
        // The data for a read arrives, and no other cache has the line: it is Exclusive.
        // Rule: take_exclusive
        (IS_D, On::ExclusiveData) => go(&[], E),
        // The data for a read arrives, and other caches may have the line too: it is Shared.
        // Rule: take_shared
        (IS_D, On::Data | On::DataFromOwner) => go(&[], S),

        // Write pending: enter `M` only with the data and all acknowledgements (table 8.1).
        (IM_AD | IM_A, On::Load | On::Store | On::Replacement) => Cell::Stall,
        // The home already takes this cache for the owner: a forwarded request waits until the
        // write is done (table 8.1).
        // Rule: stall
        (IM_AD | IM_A, On::ForwardGetS | On::ForwardGetM) => Cell::Stall,
        // The data for a write arrives, and no other copy is left: the line is Modified.
        // Rule: take_modified
        (IM_AD, On::Data | On::DataFromOwner) => go(&[], M),
        (IM_AD, On::DataWithAcks) => go(&[], IM_A),
        (IM_AD, On::InvalidateAck) => go(&[CountAck], IM_AD),
        (IM_A, On::InvalidateAck) => go(&[CountAck], IM_A),
        (IM_A, On::LastInvalidateAck) => go(&[CountAck], M),

        // A Shared line is up to date: a read hits, without a message (table 8.1).
        // Rule: read_shared
        (S, On::Load) => go(&[Hit], S),
        // A Shared line must not be written: ask the home for the only copy first.
        // Rule: upgrade
        (S, On::Store) => go(&[SendGetM], SM_AD),
        (S, On::Replacement) => go(&[SendPutS], SI_A),
        // Another cache wants to write: drop the Shared copy, and acknowledge that.
        // Rule: invalidate
        (S, On::Invalidate) => go(&[SendInvalidateAck], I),

        // Upgrade pending: loads still hit. An invalidation means that the home ordered another
        // writer first, so the upgrade becomes a write miss (table 8.1).
        (SM_AD, On::Load) => go(&[Hit], SM_AD),
        (SM_A, On::Load) => go(&[Hit], SM_A),
        (SM_AD | SM_A, On::Store | On::Replacement) => Cell::Stall,
        (SM_AD | SM_A, On::ForwardGetS | On::ForwardGetM) => Cell::Stall,
        (SM_AD, On::Invalidate) => go(&[SendInvalidateAck], IM_AD),
        (SM_AD, On::Data | On::DataFromOwner) => go(&[], M),
        (SM_AD, On::DataWithAcks) => go(&[], SM_A),
        (SM_AD, On::InvalidateAck) => go(&[CountAck], SM_AD),
        (SM_A, On::InvalidateAck) => go(&[CountAck], SM_A),
        // The last other cache has dropped its copy: the write goes ahead, and the line is
        // Modified.
        // Rule: finish_upgrade
        (SM_A, On::LastInvalidateAck) => go(&[CountAck], M),

        // A Modified line is the only copy: reads and writes hit, without a message (table 8.1).
        // Rule: use_modified
        (M, On::Load | On::Store) => go(&[Hit], M),
        // The cache needs room: send the Modified line home, and wait for the acknowledgement.
        // Rule: evict
        (M, On::Replacement) => go(&[SendPutM], MI_A),
        // Another cache wants to read: send it the data, update memory, and keep a Shared copy
        // (tables 8.1 and 8.3).
        // Rule: share_line
        (M | E, On::ForwardGetS) => go(&[SendDataToRequester, SendDataToHome], S),
        // Another cache wants to write: send it the data, and keep no copy.
        // Rule: pass_line
        (M | E, On::ForwardGetM) => go(&[SendDataToRequester], I),

        // Exclusive: the only copy, and equal to memory (table 8.3).
        (E, On::Load) => go(&[Hit], E),
        // An Exclusive line is the only copy: a write makes it Modified, without a message.
        // Rule: write_exclusive
        (E, On::Store) => go(&[Hit], M),
        (E, On::Replacement) => go(&[SendPutE], EI_A),

        // Evicting: answer forwards and invalidations until `Put-Ack`, because the home may have
        // ordered another request before the eviction (tables 8.1 and 8.3).
        (MI_A | EI_A | SI_A | II_A, On::Load | On::Store | On::Replacement) => Cell::Stall,
        (MI_A | EI_A, On::ForwardGetS) => go(&[SendDataToRequester, SendDataToHome], SI_A),
        (MI_A | EI_A, On::ForwardGetM) => go(&[SendDataToRequester], II_A),
        (SI_A, On::Invalidate) => go(&[SendInvalidateAck], II_A),
        (MI_A | EI_A | SI_A | II_A, On::PutAck) => go(&[], I),

        _ => Cell::Impossible,
    }
}

/// Returns the cells that Lockstep adds to the primer's tables or changes.
const fn added_cell(variant: Variant, state: CacheState, event: CacheEvent) -> Option<CacheCell> {
    let Variant { answer_invalidations, leases, .. } = variant;
    match (state, event) {
        // An invalidation has overtaken the data: acknowledge at once, so that the writer need not
        // wait. The home ordered the pending load before the write, so the data may still serve
        // that load, but no later one.
        (IS_D, On::Invalidate) if answer_invalidations && !leases => {
            Some(go(&[SendInvalidateAck], IS_D_I))
        }
        (IS_D_I, _) if !answer_invalidations => Some(Cell::Impossible),
        (IS_D_I, On::Load | On::Store | On::Replacement) => Some(Cell::Stall),
        (IS_D_I, On::Data | On::DataFromOwner) => Some(go(&[LoadOnce], I)),
        // Lease expired: drop the copy (Gray and Cheriton).
        (_, On::LeaseOver) if leases => Some(go(&[], I)),
        // The home repeats invalidations when a requester fails or retries, so one can reach a
        // cache that has no copy. The cache's first acknowledgement may have been lost in a
        // partition. So acknowledge to the home too, which relays the acknowledgement to the
        // requester.
        (I | IS_D | IM_AD | II_A, On::Invalidate) if leases => {
            Some(go(&[SendInvalidateAck, SendInvalidateAckHome], state))
        }
        // This cache abandoned a request when leases were switched on, but the home may have
        // granted it and made this cache the owner. Ignore the forward, because there is no data to
        // send. When this cache retries, the home supplies the data from memory instead.
        (I | IS_D, On::ForwardGetS | On::ForwardGetM) if leases => Some(go(&[], state)),
        // Send the data to the home too, so that it survives a crash of the next owner.
        (M | E, On::ForwardGetM) if leases => Some(go(&[SendDataToRequester, SendDataToHome], I)),
        (MI_A | EI_A, On::ForwardGetM) if leases => {
            Some(go(&[SendDataToRequester, SendDataToHome], II_A))
        }
        _ => None,
    }
}
