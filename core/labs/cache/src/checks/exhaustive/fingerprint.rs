//! Fingerprints: 128-bit hashes. Values with equal fingerprints are treated as equal.

use std::hash::{Hash, Hasher};

use lockstep_kernel::random::mix;

/// The state of the hash function.
#[derive(Clone, Copy)]
pub(super) struct Fingerprint {
    high: u64,
    low: u64,
}

impl Fingerprint {
    pub(super) const fn new() -> Self {
        Self { high: 0x9E37_79B9_7F4A_7C15, low: 0xC2B2_AE3D_27D4_EB4F }
    }

    /// Returns the fingerprint of `value`.
    pub(super) fn of(value: &impl Hash) -> u128 {
        let mut fingerprint = Self::new();
        value.hash(&mut fingerprint);
        fingerprint.get()
    }

    pub(super) const fn push(&mut self, word: u64) {
        self.high = mix(self.high ^ word);
        self.low = mix(self.low.rotate_left(23) ^ word.wrapping_mul(0x1656_67B1_9E37_79F9));
    }

    pub(super) const fn get(self) -> u128 {
        (self.high as u128) << 64 | self.low as u128
    }
}

impl Hasher for Fingerprint {
    fn finish(&self) -> u64 {
        self.high
    }

    fn write(&mut self, bytes: &[u8]) {
        bytes.iter().for_each(|byte| self.push((*byte).into()));
    }

    fn write_u8(&mut self, number: u8) {
        self.push(number.into());
    }

    fn write_u32(&mut self, number: u32) {
        self.push(number.into());
    }

    fn write_u64(&mut self, number: u64) {
        self.push(number);
    }

    fn write_usize(&mut self, number: usize) {
        self.push(number as u64);
    }
}
