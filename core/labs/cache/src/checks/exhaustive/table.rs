//! The set of visited states: an open-addressing hash table of fingerprints. No result depends on
//! its order.

/// The minimum number of slots per two fingerprints.
const ROOM: usize = 3;

/// A set of fingerprints, numbered from 0 in order of insertion.
#[derive(Clone, Debug)]
pub(super) struct Table {
    slots: Vec<(u128, u32)>,
    count: u32,
}

/// The contents of a free slot.
const FREE: (u128, u32) = (0, u32::MAX);

impl Table {
    pub(super) fn new() -> Self {
        Self { slots: vec![FREE; 1 << 12], count: 0 }
    }

    pub(super) const fn len(&self) -> u32 {
        self.count
    }

    /// Inserts a fingerprint. Returns its number, and whether it is new.
    pub(super) fn enter(&mut self, fingerprint: u128) -> (u32, bool) {
        if self.slots.len() * 2 < (self.count as usize + 1) * ROOM {
            self.grow();
        }
        let slot = self.find(fingerprint);
        if self.slots[slot] != FREE {
            return (self.slots[slot].1, false);
        }
        let number = self.count;
        self.slots[slot] = (fingerprint, number);
        self.count += 1;
        (number, true)
    }

    /// Returns the slot that holds `fingerprint`, or the free slot where it belongs.
    fn find(&self, fingerprint: u128) -> usize {
        let mask = self.slots.len() - 1;
        let mut slot = usize::try_from(fingerprint & mask as u128).expect("the mask is short");
        while self.slots[slot] != FREE && self.slots[slot].0 != fingerprint {
            slot = (slot + 1) & mask;
        }
        slot
    }

    fn grow(&mut self) {
        let doubled = vec![FREE; self.slots.len() * 2];
        for entry in std::mem::replace(&mut self.slots, doubled) {
            if entry != FREE {
                let slot = self.find(entry.0);
                self.slots[slot] = entry;
            }
        }
    }
}
