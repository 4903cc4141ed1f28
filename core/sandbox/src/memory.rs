//! The linear memory of a WebAssembly instance, on any host.

use crate::instance::Instance;

/// Access to a memory, with bounds checks.
pub trait Bytes {
    /// Copies memory from `address` on. Returns `false` if the range is out of bounds.
    fn copy_out(&self, address: usize, into: &mut [u8]) -> bool;

    /// Copies bytes into the memory. Returns `false` if the range is out of bounds.
    fn copy_in(&mut self, address: usize, bytes: &[u8]) -> bool;
}

/// A memory that can be copied and restored.
pub trait Memory: Bytes {
    /// Returns the size.
    fn length_bytes(&self) -> usize;

    /// Grows it to a multiple of 64 KB that is not below its size.
    fn extend_to(&mut self, size_bytes: usize);
}

impl Bytes for [u8] {
    fn copy_out(&self, address: usize, into: &mut [u8]) -> bool {
        let range = self.get(address..).and_then(|rest| rest.get(..into.len()));
        range.map(|range| into.copy_from_slice(range)).is_some()
    }

    fn copy_in(&mut self, address: usize, bytes: &[u8]) -> bool {
        let range = self.get_mut(address..).and_then(|rest| rest.get_mut(..bytes.len()));
        range.map(|range| range.copy_from_slice(bytes)).is_some()
    }
}

impl Bytes for dyn Instance {
    fn copy_out(&self, address: usize, into: &mut [u8]) -> bool {
        self.read(address, into)
    }

    fn copy_in(&mut self, address: usize, bytes: &[u8]) -> bool {
        self.write(address, bytes)
    }
}

impl Memory for dyn Instance {
    fn length_bytes(&self) -> usize {
        self.size_bytes()
    }

    fn extend_to(&mut self, size_bytes: usize) {
        self.grow_to(size_bytes);
    }
}
