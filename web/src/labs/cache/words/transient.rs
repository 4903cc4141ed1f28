//! Transient states in words: where each leads, and what it waits for.
//!
//! "Ack" and "Data" are capitalised because they spell out the letters after the underscore.

use lockstep_core::labs::cache::protocol::state::CacheState;

use crate::shared::words::{Language, plural, say};

/// Returns the stable states that a transient state comes from and can lead to. With `exclusive`
/// (MESI), a read ends in E if no other cache has the line.
pub(crate) fn ends(state: CacheState, exclusive: bool) -> (&'static str, &'static str) {
    let name = state.name();
    let to = match state {
        CacheState::IS_D if exclusive => "S/E",
        CacheState::IS_D_I => "I",
        _ => name.get(1..2).unwrap_or(name),
    };
    (&name[..1], to)
}

/// Labels a state: by its name if `is_named`, and otherwise by its two ends, as in "S → M".
pub(crate) fn state_label(state: CacheState, exclusive: bool, is_named: bool) -> String {
    match ends(state, exclusive) {
        _ if is_named || state.is_stable() => state.name().to_owned(),
        (from, to) if from == to => from.to_owned(),
        (from, to) => format!("{from} → {to}"),
    }
}

impl Language {
    /// Says what a transient state waits for. `acks` is the number still missing, if it is known.
    pub(crate) fn awaited(self, state: CacheState, acks: Option<u8>) -> String {
        match (state.awaits_data(), state.awaits_acks(), acks) {
            (true, true, _) => say!(self, "Acks, Data"),
            (true, false, _) => "Data".to_owned(),
            (false, true, Some(acks)) => {
                plural!(self, acks, "{acks} Ack", "{acks} Acks")
            }
            (false, true, None) => say!(self, "Acks"),
            (false, false, _) => "Put-Ack".to_owned(),
        }
    }

    /// Says that a copy stalls a request.
    pub(crate) fn stalls(self, request: &str) -> String {
        say!(self, "stalls {request}")
    }

    /// Explains the name of a transient state.
    pub(crate) fn transient_key(self, state: CacheState, exclusive: bool) -> String {
        let (name, (from, to)) = (state.name(), ends(state, exclusive));

        let way = match state {
            CacheState::II_A => say!(self, "copy already gone"),
            CacheState::IS_D_I => say!(self, "already invalidated"),
            _ if to == "S/E" => {
                say!(self, "going from {from} to S or E")
            }
            _ => say!(self, "going from {from} to {to}"),
        };
        let awaited = match state.awaits_data() && state.awaits_acks() {
            true => say!(self, "Acks and Data"),
            false => self.awaited(state, None),
        };
        // Translators: {way} is like "going from I to M", and {awaited} names messages.
        say!(self, "{name}: {way}, awaits {awaited}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_read_can_end_in_e_only_under_mesi() {
        assert_eq!(ends(CacheState::IS_D, true), ("I", "S/E"));
        assert_eq!(ends(CacheState::IS_D, false), ("I", "S"));
        assert_eq!(ends(CacheState::SM_AD, true), ("S", "M"));
    }

    #[test]
    fn the_key_spells_out_a_name() {
        let key = |state| Language::ENGLISH.transient_key(state, true);
        assert_eq!(key(CacheState::SM_AD), "SM_AD: going from S to M, awaits Acks and Data");
        assert_eq!(key(CacheState::IS_D), "IS_D: going from I to S or E, awaits Data");
        assert_eq!(key(CacheState::MI_A), "MI_A: going from M to I, awaits Put-Ack");
    }
}
