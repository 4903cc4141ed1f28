//! The table of a cache on a bus: simple snooping with atomic transactions (§7.2 of the Primer, the
//! textbook cited in the `cache` module).
//!
//! The bus orders all requests. It broadcasts one, collects each cache's reply, and answers the
//! requester before it takes the next. So there are no forwards and no invalidation
//! acknowledgements: a cache drops its copy when it snoops a `GetM`. The states have the same names
//! as in the directory protocol; here `IM_AD` waits for its turn and its data.
//!
//! The details are Lockstep's own. Requests travel to the bus as messages, so a cache may snoop
//! another cache's request while its own is in flight.

use super::{CacheAction, CacheCell, Cell, Variant};
use crate::protocol::event::CacheEvent;
use crate::protocol::state::CacheState;
use CacheAction::{
    AnswerData, AnswerNone, AnswerShared, Hit, SendGetM, SendGetS, SendPutE, SendPutM, SendPutS,
};
use CacheEvent as On;
use CacheState::{E, EI_A, I, II_A, IM_AD, IS_D, M, MI_A, S, SI_A, SM_AD};

const fn go(actions: &'static [CacheAction], next: CacheState) -> CacheCell {
    Cell::Do { actions, next }
}

/// Returns the cell for `state` and `event` in `variant`.
pub(super) const fn cell(variant: Variant, state: CacheState, event: CacheEvent) -> CacheCell {
    if !variant.exclusive && (matches!(state, E | EI_A) || matches!(event, On::ExclusiveData)) {
        return Cell::Impossible;
    }
    match (state, event) {
        // Miss: request the line. Without a copy, a cache has nothing to supply (Primer §7.2).
        (I, On::Load) => go(&[SendGetS], IS_D),
        (I, On::Store) => go(&[SendGetM], IM_AD),
        (I | IS_D | IM_AD | II_A, On::SnoopGetS | On::SnoopGetM) => go(&[AnswerNone], state),

        // Pending request: the processor waits, and the data completes it (Primer §7.2).
        (IS_D | IM_AD, On::Load | On::Store | On::Replacement) => Cell::Stall,
        (IS_D, On::Data) => go(&[], S),
        (IS_D, On::ExclusiveData) => go(&[], E),
        (IM_AD | SM_AD, On::Data) => go(&[], M),

        // Shared: loads hit, a store needs `GetM`, and a snooped `GetM` invalidates (Primer §7.2).
        (S | SM_AD, On::Load) => go(&[Hit], state),
        (S, On::Store) => go(&[SendGetM], SM_AD),
        (S, On::Replacement) => go(&[SendPutS], SI_A),
        (S | SM_AD | SI_A, On::SnoopGetS) => go(&[AnswerShared], state),
        (S, On::SnoopGetM) => go(&[AnswerNone], I),
        (SM_AD, On::SnoopGetM) => go(&[AnswerNone], IM_AD),
        (SM_AD, On::Store | On::Replacement) => Cell::Stall,

        // Owner: all accesses hit, and the cache supplies data to other caches (Primer §7.2).
        (E | M, On::Load) => go(&[Hit], state),
        (E | M, On::Store) => go(&[Hit], M),
        (E, On::Replacement) => go(&[SendPutE], EI_A),
        (M, On::Replacement) => go(&[SendPutM], MI_A),
        (E | M, On::SnoopGetS) => go(&[AnswerData], S),
        (E | M, On::SnoopGetM) => go(&[AnswerData], I),

        // Evicting: keep answering snoops until `Put-Ack`, as memory may not have the data yet.
        (MI_A | EI_A | SI_A | II_A, On::Load | On::Store | On::Replacement) => Cell::Stall,
        (MI_A | EI_A, On::SnoopGetS) => go(&[AnswerData], SI_A),
        (MI_A | EI_A, On::SnoopGetM) => go(&[AnswerData], II_A),
        (SI_A, On::SnoopGetM) => go(&[AnswerNone], II_A),
        (MI_A | EI_A | SI_A | II_A, On::PutAck) => go(&[], I),

        _ => Cell::Impossible,
    }
}
