//! Images: copies of an engine's memory that share their unchanged pages.

use std::cell::Cell;
use std::rc::Rc;

use crate::memory::Memory;

const PAGE_BYTES: usize = 4 << 10;

thread_local! {
    static LIVE_PAGES: Cell<usize> = const { Cell::new(0) };
}

/// Returns the memory that the copies of all heaps on this thread occupy together.
#[must_use]
pub fn kept_bytes() -> usize {
    LIVE_PAGES.get() * PAGE_BYTES
}

struct Page([u8; PAGE_BYTES]);

impl Page {
    fn new(bytes: &[u8; PAGE_BYTES]) -> Rc<Self> {
        LIVE_PAGES.set(LIVE_PAGES.get() + 1);
        Rc::new(Self(*bytes))
    }

    /// Compares by words, because `memcmp` goes byte by byte on wasm32.
    fn holds(&self, bytes: &[u8; PAGE_BYTES]) -> bool {
        let pairs = self.0.as_chunks().0.iter().zip(bytes.as_chunks().0);
        pairs.fold(0, |bits, (a, b)| bits | (u64::from_le_bytes(*a) ^ u64::from_le_bytes(*b))) == 0
    }
}

impl Drop for Page {
    fn drop(&mut self) {
        LIVE_PAGES.set(LIVE_PAGES.get() - 1);
    }
}

/// A copy of an engine's memory.
#[derive(Clone, Default)]
pub(crate) struct Image(Rc<[Rc<Page>]>);

impl Image {
    /// Copies an instance's memory. It shares the pages that equal this image's, and runs of equal
    /// pages, such as untouched ones.
    pub(crate) fn updated(&self, instance: &(impl Memory + ?Sized)) -> Self {
        let mut pages: Vec<Rc<Page>> = Vec::new();
        let mut bytes = [0; PAGE_BYTES];
        for index in 0..instance.length_bytes() / PAGE_BYTES {
            assert!(instance.copy_out(index * PAGE_BYTES, &mut bytes), "the page is in the memory");
            let mut known = self.0.get(index).into_iter().chain(pages.last());
            let same = known.find(|page| page.holds(&bytes)).cloned();
            pages.push(same.unwrap_or_else(|| Page::new(&bytes)));
        }
        Self(pages.into())
    }

    pub(crate) fn size_bytes(&self) -> usize {
        self.0.len() * PAGE_BYTES
    }

    /// Overwrites an instance's memory, which must not be larger than the image: the allocator sees
    /// the size, and memory cannot shrink.
    pub(crate) fn restore(&self, instance: &mut (impl Memory + ?Sized)) {
        instance.extend_to(self.size_bytes());
        for (index, page) in self.0.iter().enumerate() {
            assert!(instance.copy_in(index * PAGE_BYTES, &page.0), "the memory has grown");
        }
    }
}
