//! A hash of a scenario's translation. The build script compiles this file too.

/// A hash of pairs of texts, independent of their order. It is never stored.
#[derive(Default)]
pub(crate) struct Fingerprint(pub(crate) u32);

impl Fingerprint {
    /// Adds the 32-bit FNV-1a hash of a text and its translation, unless they are equal.
    pub(crate) fn add(&mut self, english: &str, indonesian: &str) {
        if english != indonesian {
            let mix = |hash: u32, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
            let hash = english.bytes().chain(indonesian.bytes()).fold(0x811c_9dc5, mix);
            self.0 = self.0.wrapping_add(hash);
        }
    }
}
