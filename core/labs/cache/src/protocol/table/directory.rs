//! The table of a directory: tables 8.2 (MSI) and 8.4 (MESI) of the primer, the textbook cited in
//! the `cache` module.
//!
//! As in the primer, the requester (*Req*) is the sender of the message. A `PutS` is the *last* if
//! it leaves no sharer.

use super::{Cell, DirectoryAction, DirectoryCell, Variant};
use crate::protocol::event::DirectoryEvent;
use crate::protocol::state::DirectoryState;
use DirectoryAction::{
    AddOwner, AddRequester, ClearOwner, ClearSharers, CopyData, ForwardGetM, ForwardGetS,
    RemoveRequester, ReportLoss, SendData, SendExclusiveData, SendInvalidate, SendPutAck, SetOwner,
};
use DirectoryEvent as On;
use DirectoryState::{E, I, M, S, S_D};

const fn go(actions: &'static [DirectoryAction], next: DirectoryState) -> DirectoryCell {
    Cell::Do { actions, next }
}

/// Returns the cell for `state` and `event` in `variant`.
pub(super) const fn cell(
    variant: Variant,
    state: DirectoryState,
    event: DirectoryEvent,
) -> DirectoryCell {
    let of_mesi = matches!(state, E) || matches!(event, On::PutEFromOwner | On::PutEFromOther);
    if !variant.exclusive && of_mesi {
        return Cell::Impossible;
    }
    match (state, event) {
        // MESI: the first reader gets an exclusive copy (Primer table 8.4). This is the only cell
        // of table 8.2 that table 8.4 changes.
        (I, On::GetS) if variant.exclusive => go(&[SendExclusiveData, SetOwner], E),
        (_, On::OwnerLost | On::SharerLost) if !variant.leases => Cell::Impossible,
        (M, On::Data) if !variant.leases => Cell::Impossible,
        _ => on_request(state, event),
    }
}

/// Returns a cell that MSI and MESI share: what a line's home does on an event.
const fn on_request(state: DirectoryState, event: DirectoryEvent) -> DirectoryCell {
    match (state, event) {
        // No copies: memory supplies the data (Primer table 8.2).
        (I, On::GetS) => go(&[SendData, AddRequester], S),
        (I, On::GetM) => go(&[SendData, SetOwner], M),
        // Stale eviction: the sender lost its copy to another request while the eviction was in
        // flight. Acknowledge it, and change nothing (tables 8.2 and 8.4).
        (I | E | M, On::PutSNotLast | On::PutSLast) => go(&[SendPutAck], state),
        (I | E | M, On::PutMFromOther | On::PutEFromOther) => go(&[SendPutAck], state),

        // Shared: memory supplies the data, and the home records one more sharer (table 8.2).
        // Rule: supply_line
        (S, On::GetS) => go(&[SendData, AddRequester], S),
        // A cache wants to write a Shared line: tell all sharers to drop their copies, and make the
        // writer its owner.
        // Rule: invalidate_sharers
        (S, On::GetM) => go(&[SendData, SendInvalidate, ClearSharers, SetOwner], M),
        (S | S_D, On::PutSNotLast) => go(&[RemoveRequester, SendPutAck], state),
        (S, On::PutSLast) => go(&[RemoveRequester, SendPutAck], I),
        (S | S_D, On::PutMFromOther | On::PutEFromOther) => {
            go(&[RemoveRequester, SendPutAck], state)
        }

        // Owned: memory may be stale, so forward requests to the owner (tables 8.2 and 8.4).
        // Rule: forward_read
        (E | M, On::GetS) => go(&[ForwardGetS, AddRequester, AddOwner, ClearOwner], S_D),
        // A cache wants to write a line that another owns: tell the owner to pass it on.
        // Rule: forward_write
        (E | M, On::GetM) => go(&[ForwardGetM, SetOwner], M),
        // The owner evicts its Modified line: store the data in memory, and record no owner.
        // Rule: take_back
        (E | M, On::PutMFromOwner) => go(&[CopyData, SendPutAck, ClearOwner], I),
        (E, On::PutEFromOwner) => go(&[SendPutAck, ClearOwner], I),

        // Waiting for the previous owner's data: stall requests until it arrives (table 8.2).
        (S_D, On::GetS | On::GetM) => Cell::Stall,
        (S_D, On::PutSLast) => go(&[RemoveRequester, SendPutAck], S_D),
        (S_D, On::Data) => go(&[CopyData], S),

        // Lockstep's own cells, for leases. Memory stores the data that one owner hands to the
        // next. When the home gives up on a cache, it removes that cache as owner or sharer.
        (M, On::Data) => go(&[CopyData], M),
        (E | M, On::OwnerLost) => go(&[ClearOwner, ReportLoss], I),
        (_, On::SharerLost) => go(&[RemoveRequester], state),

        _ => Cell::Impossible,
    }
}
