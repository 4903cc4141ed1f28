//! A sorted copy-on-write map whose clones share their unchanged parts.
//!
//! State machines are cloned for every keyframe, and most clones are never modified. The entries
//! are stored in sorted chunks. A clone shares all chunks, and a write copies only the chunk that
//! it modifies. The chunks are listed in pages, which are shared in the same way, so a write to a
//! clone of a large map copies one chunk, one page and the short list of pages. Most maps here hold
//! a few entries, which fit in one chunk. The first chunk is therefore stored outside the pages,
//! and most maps have no pages.
//!
//! A lookup is usually for the same key as the previous one, or for a nearby key. The map therefore
//! caches the position of its last lookup and checks there first.
//!
//! The maps of the `imbl` crate are trees, which 10,000 entries do not need, and their code would
//! make up a quarter of the lock lab's size in the page.

use std::cell::Cell;
use std::hash::{Hash, Hasher};
use std::ops::{Bound, RangeBounds};
use std::rc::Rc;
use std::slice;

/// The number of entries at which a chunk is full and is split in two.
const CHUNK: usize = 32;

/// The number of chunks at which a page is full and is split in two.
const PAGE: usize = 64;

/// The number of entries up to which a linear search is fastest.
const FEW: usize = 6;

/// A chunk other than the first: at least one entry, in key order.
#[derive(Clone, Debug)]
struct Chunk<K, V> {
    /// The separator key: greater than every key in the previous chunk, and at most the lowest key
    /// in this one. The search for a chunk reads only these keys, which are adjacent in memory.
    from: K,
    entries: Rc<Vec<(K, V)>>,
}

/// A non-empty list of chunks, in key order.
///
/// The chunks of page `p` are numbered from `p * PAGE + 1`, so chunk numbers ascend with the keys
/// but have gaps.
type Page<K, V> = Rc<Vec<Chunk<K, V>>>;

/// Returns the page of chunk `nth` and its index there. Chunk 0 maps to a page that never exists.
const fn locate(nth: usize) -> (usize, usize) {
    (nth.wrapping_sub(1) / PAGE, nth.wrapping_sub(1) % PAGE)
}

/// Returns chunk `nth`, if it is in one of the pages.
fn paged<K, V>(pages: &[Page<K, V>], nth: usize) -> Option<&Chunk<K, V>> {
    let (page, slot) = locate(nth);
    pages.get(page)?.get(slot)
}

/// Returns the number of the chunk after chunk `nth`, or [`end`] after the last chunk.
fn after<K, V>(pages: &[Page<K, V>], nth: usize) -> usize {
    if paged(pages, nth + 1).is_some() { nth + 1 } else { nth.next_multiple_of(PAGE) + 1 }
}

/// Returns the number of the chunk before chunk `nth`. `nth` must not be 0.
fn before<K, V>(pages: &[Page<K, V>], nth: usize) -> usize {
    match locate(nth) {
        (page @ 1.., 0) => (page - 1) * PAGE + pages[page - 1].len(),
        _ => nth - 1,
    }
}

/// Returns the number that stands for the end of the map. No chunk has it.
const fn end<K, V>(pages: &[Page<K, V>]) -> usize {
    pages.len() * PAGE + 1
}

/// A map from `K` to `V`.
#[derive(Debug)]
pub struct SharedMap<K, V> {
    /// The entries of the first chunk, in order. It has no entries only if the map is empty.
    first: Option<Rc<Vec<(K, V)>>>,
    /// The chunks from number 1 on, if there are any.
    rest: Option<Rc<Vec<Page<K, V>>>>,
    length: usize,
    /// The position of the last lookup. It is only a hint: the entry may have moved or been
    /// removed.
    last_found: Cell<Place>,
}

impl<K, V> Clone for SharedMap<K, V> {
    fn clone(&self) -> Self {
        let last_found = self.last_found.clone();
        Self { first: self.first.clone(), rest: self.rest.clone(), length: self.length, last_found }
    }
}

impl<K, V> Default for SharedMap<K, V> {
    fn default() -> Self {
        Self { first: None, rest: None, length: 0, last_found: Cell::default() }
    }
}

/// A chunk number and an index in that chunk.
type Place = (usize, usize);

/// Works like [`Rc::make_mut`], but avoids a call if the value is unshared, as it nearly always is.
pub fn unshared<T: Clone>(value: &mut Rc<T>) -> &mut T {
    #[cold]
    #[inline(never)]
    fn copy<T: Clone>(value: &mut Rc<T>) -> &mut T {
        Rc::make_mut(value)
    }
    if Rc::get_mut(value).is_none() {
        return copy(value);
    }
    Rc::get_mut(value).expect("it is not shared")
}

impl<K: Ord + Clone, V: Clone> SharedMap<K, V> {
    fn rest(&self) -> &[Page<K, V>] {
        self.rest.as_ref().map_or(&[], |rest| rest)
    }

    /// Returns the entries of chunk `nth`, or an empty slice if there is no such chunk.
    fn chunk(&self, nth: usize) -> &[(K, V)] {
        let entries = match nth {
            0 => self.first.as_ref(),
            _ => paged(self.rest(), nth).map(|chunk| &chunk.entries),
        };
        entries.map_or(&[], |entries| entries)
    }

    /// Returns the entries of chunk `nth` for modification, copying them first if they are shared.
    fn chunk_mut(&mut self, nth: usize) -> &mut Vec<(K, V)> {
        let (page, slot) = locate(nth);
        unshared(match &mut self.rest {
            Some(rest) if nth > 0 => &mut unshared(&mut unshared(rest)[page])[slot].entries,
            _ => self.first.as_mut().expect("it was made for the first entry"),
        })
    }

    /// Returns the number of entries.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.length
    }

    /// Tells whether the map is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.length == 0
    }

    /// Returns the first position whose key is at least `key`, or greater than `key` if `after` is
    /// true. The start of a chunk may be returned as the end of the previous chunk.
    fn place(&self, key: &K, after: bool) -> Place {
        let ((nth, at), value) = self.find(key);
        (nth, at + usize::from(after && value.is_some()))
    }

    /// Returns where a key is or would be, and its value if it is there.
    fn find(&self, key: &K) -> (Place, Option<&V>) {
        if self.length > FEW || self.rest.is_some() {
            return self.find_among_many(key);
        }
        for (at, (other, value)) in self.chunk(0).iter().enumerate() {
            if other >= key {
                return ((0, at), (other == key).then_some(value));
            }
        }
        ((0, self.length), None)
    }

    /// Implements [`Self::find`] for larger maps. Not inlined, so that `find` stays small.
    #[inline(never)]
    fn find_among_many(&self, key: &K) -> (Place, Option<&V>) {
        let (mut nth, at) = self.last_found.get();
        let mut entries = self.chunk(nth);
        if let Some((other, value)) = entries.get(at)
            && other == key
        {
            return ((nth, at), Some(value));
        }
        if !matches!(entries, [(low, _), .., (high, _)] if low <= key && key <= high) {
            (nth, entries) = self.chunk_of(key);
        }
        // The newest entries are looked up most often, and come last if keys are inserted in order.
        let is_before = |(other, _): &(K, V)| other < key;
        let at = match entries.iter().rev().take(FEW).position(is_before) {
            Some(behind) => entries.len() - behind,
            None => entries.partition_point(is_before),
        };
        self.last_found.set((nth, at));
        ((nth, at), entries.get(at).filter(|(other, _)| other == key).map(|(_, value)| value))
    }

    /// Returns the number and the entries of the chunk that a key belongs to.
    fn chunk_of(&self, key: &K) -> (usize, &[(K, V)]) {
        let has_begun = |chunk: &Chunk<K, V>| chunk.from <= *key;
        let Some((_, later)) = self.rest().split_first() else { return (0, self.chunk(0)) };
        let page = later.partition_point(|page| has_begun(&page[0]));
        let chunks = &self.rest()[page];
        match chunks.partition_point(has_begun) {
            0 => (0, self.chunk(0)),
            begun => (page * PAGE + begun, &chunks[begun - 1].entries),
        }
    }

    /// Returns the value for `key`.
    #[must_use]
    pub fn get(&self, key: &K) -> Option<&V> {
        self.find(key).1
    }

    /// Tells whether the map contains `key`.
    #[must_use]
    pub fn contains_key(&self, key: &K) -> bool {
        self.get(key).is_some()
    }

    /// Returns a mutable reference to the value for `key`.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let ((nth, at), Some(_)) = self.find(key) else { return None };
        Some(&mut self.chunk_mut(nth)[at].1)
    }

    /// Sets the value for `key`, and returns the previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        self.first.get_or_insert_default();
        let ((nth, at), old) = self.find(&key);
        let is_there = old.is_some();
        let entries = self.chunk_mut(nth);
        if is_there {
            return Some(std::mem::replace(&mut entries[at].1, value));
        }
        entries.insert(at, (key, value));
        if entries.len() == CHUNK {
            self.split(nth, at);
        }
        self.length += 1;
        None
    }

    /// Splits a full chunk after its newest entry, or as near as possible without making either
    /// part too small. Keys inserted in order thus leave nearly full chunks, and continue at a
    /// chunk's end.
    #[cold]
    fn split(&mut self, nth: usize, newest: usize) {
        let kept = (newest + 1).clamp(CHUNK / 2, CHUNK - 2);
        let mut second = self.chunk_mut(nth).split_off(kept);
        second.reserve(CHUNK - second.len());
        let second = Chunk { from: second[0].0.clone(), entries: Rc::new(second) };
        let pages = unshared(self.rest.get_or_insert_default());
        if pages.is_empty() {
            pages.push(Page::default());
        }
        // No page is full, so the next number is in the same page.
        let (page, slot) = locate(nth + 1);
        let chunks = unshared(&mut pages[page]);
        chunks.insert(slot, second);
        if chunks.len() == PAGE {
            let upper = chunks.split_off(PAGE / 2);
            pages.insert(page + 1, Rc::new(upper));
        }
    }

    /// Removes `key`, and returns its value.
    pub fn remove(&mut self, key: &K) -> Option<V> {
        let ((nth, at), Some(_)) = self.find(key) else { return None };
        let entries = self.chunk_mut(nth);
        let (_, value) = entries.remove(at);
        if entries.is_empty() && self.rest.is_some() {
            self.remove_chunk(nth);
        }
        self.length -= 1;
        Some(value)
    }

    /// Removes chunk `nth`, which must not be the only chunk.
    #[cold]
    fn remove_chunk(&mut self, nth: usize) {
        let Some(rest) = self.rest.as_mut().map(unshared) else { return };
        let (page, slot) = locate(nth.max(1));
        let taken = unshared(&mut rest[page]).remove(slot);
        if rest[page].is_empty() {
            rest.remove(page);
        }
        if nth == 0 {
            self.first = Some(taken.entries);
        }
        if rest.is_empty() {
            self.rest = None;
        }
    }

    /// Returns the entry with the lowest key.
    #[must_use]
    pub fn first(&self) -> Option<(&K, &V)> {
        self.chunk(0).first().map(|(key, value)| (key, value))
    }

    /// Returns all entries, in key order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&K, &V)> {
        let pages = self.rest();
        Entries { front: self.chunk(0).iter(), back: [].iter(), pages, first: 0, last: end(pages) }
    }

    /// Returns all keys, in order.
    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> {
        self.iter().map(|(key, _)| key)
    }

    /// Returns all values, in key order.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }

    /// Returns the entries whose keys are in a range, in key order.
    pub fn range(&self, keys: impl RangeBounds<K>) -> impl DoubleEndedIterator<Item = (&K, &V)> {
        let from = match keys.start_bound() {
            Bound::Included(key) => self.place(key, false),
            Bound::Excluded(key) => self.place(key, true),
            Bound::Unbounded => (0, 0),
        };
        let to = match keys.end_bound() {
            Bound::Included(key) => self.place(key, true),
            Bound::Excluded(key) => self.place(key, false),
            Bound::Unbounded => (end(self.rest()), 0),
        };
        self.entries(from, to.max(from))
    }

    /// Returns the entries from the first position up to, but excluding, the second.
    fn entries(&self, (first, from): Place, (last, to): Place) -> Entries<'_, K, V> {
        let (front, back) = match first == last {
            true => (&self.chunk(first)[from..to], &[][..]),
            false => (&self.chunk(first)[from..], &self.chunk(last)[..to]),
        };
        Entries { front: front.iter(), back: back.iter(), pages: self.rest(), first, last }
    }
}

/// An iterator over consecutive entries: a part of chunk `first`, the whole chunks in between, and
/// a part of chunk `last`.
struct Entries<'a, K, V> {
    front: slice::Iter<'a, (K, V)>,
    back: slice::Iter<'a, (K, V)>,
    pages: &'a [Page<K, V>],
    first: usize,
    last: usize,
}

impl<'a, K, V> Entries<'a, K, V> {
    /// Returns the entries of chunk `nth`, if it lies between `first` and `last`.
    fn between(&self, nth: usize) -> Option<slice::Iter<'a, (K, V)>> {
        let chunk = paged(self.pages, nth).filter(|_| self.first < nth && nth < self.last)?;
        Some(chunk.entries.iter())
    }
}

impl<'a, K, V> Iterator for Entries<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<Self::Item> {
        if self.front.len() == 0 && self.first + 1 < self.last {
            let nth = after(self.pages, self.first);
            if let Some(entries) = self.between(nth) {
                (self.first, self.front) = (nth, entries);
            }
        }
        self.front.next().or_else(|| self.back.next()).map(|(key, value)| (key, value))
    }
}

impl<K, V> DoubleEndedIterator for Entries<'_, K, V> {
    fn next_back(&mut self) -> Option<Self::Item> {
        if self.back.len() == 0 && self.first + 1 < self.last {
            let nth = before(self.pages, self.last);
            if let Some(entries) = self.between(nth) {
                (self.last, self.back) = (nth, entries);
            }
        }
        self.back.next_back().or_else(|| self.front.next_back()).map(|(key, value)| (key, value))
    }
}

/// A sorted copy-on-write set whose clones share their unchanged parts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SharedSet<K: Ord + Clone>(SharedMap<K, ()>);

impl<K: Ord + Clone> Default for SharedSet<K> {
    fn default() -> Self {
        Self(SharedMap::default())
    }
}

impl<K: Ord + Clone> SharedSet<K> {
    /// Returns the number of keys.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.0.len()
    }

    /// Tells whether the set is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Tells whether the set contains `key`.
    #[must_use]
    pub fn contains(&self, key: &K) -> bool {
        self.0.contains_key(key)
    }

    /// Inserts `key`, which may already be present.
    pub fn insert(&mut self, key: K) {
        self.0.insert(key, ());
    }

    /// Removes `key`, if it is present.
    pub fn remove(&mut self, key: &K) {
        self.0.remove(key);
    }

    /// Returns the lowest key.
    #[must_use]
    pub fn first(&self) -> Option<&K> {
        self.0.first().map(|(key, ())| key)
    }

    /// Returns all keys, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &K> {
        self.0.keys()
    }

    /// Returns the keys in a range, in order.
    pub fn range(&self, keys: impl RangeBounds<K>) -> impl DoubleEndedIterator<Item = &K> {
        self.0.range(keys).map(|(key, ())| key)
    }
}

impl<K: Ord + Clone, V: Clone + PartialEq> PartialEq for SharedMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.length == other.length && self.iter().eq(other.iter())
    }
}

impl<K: Ord + Clone, V: Clone + Eq> Eq for SharedMap<K, V> {}

impl<K: Ord + Clone + Hash, V: Clone + Hash> Hash for SharedMap<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.length.hash(state);
        self.iter().for_each(|entry| entry.hash(state));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::RandomStream;
    use std::collections::BTreeMap;

    #[test]
    fn it_is_a_map_whatever_is_done_to_it_and_its_copies_do_not_feel_it() {
        let luck = RandomStream::new(7);
        let (mut map, mut twin) = (SharedMap::default(), BTreeMap::new());
        let mut copy = (map.clone(), twin.clone());
        for count in 0..4_000 {
            let draw = |slot, most| luck.between(count, slot, 0, most);
            // The map alternately grows and shrinks.
            let key = draw(0, 300);
            match draw(1, 10) {
                0 => assert_eq!(map.get_mut(&key), twin.get_mut(&key)),
                grows if grows < if count % 1_000 < 500 { 8 } else { 3 } => {
                    assert_eq!(map.insert(key, count), twin.insert(key, count));
                }
                _ => assert_eq!(map.remove(&key), twin.remove(&key)),
            }
            assert_eq!((map.len(), map.is_empty()), (twin.len(), twin.is_empty()));
            assert_eq!(
                (map.get(&key), map.contains_key(&key)),
                (twin.get(&key), twin.contains_key(&key))
            );
            if count % 50 == 0 {
                assert!(map.iter().eq(&twin) && map.iter().rev().eq(twin.iter().rev()));
                let (low, high) = (draw(2, 150), draw(3, 150) + 150);
                assert!(map.range(low..high).eq(twin.range(low..high)));
                assert!(map.range(..=low).rev().eq(twin.range(..=low).rev()));
                let beyond = (Bound::Excluded(low), Bound::Unbounded);
                assert!(map.range(beyond).eq(twin.range(beyond)));
                assert!(copy.0.iter().eq(&copy.1), "the copy is as it was");
                copy = (map.clone(), twin.clone());
            }
        }
    }

    #[test]
    fn ranges_are_read_from_both_ends_while_chunks_go_until_none_is_left() {
        // Empty the map from the front, from the back, and in scattered order.
        for stride in [1, 99, 37] {
            let (mut map, mut twin) = (SharedMap::default(), BTreeMap::new());
            (0..100).for_each(|key| assert_eq!(map.insert(key, ()), twin.insert(key, ())));
            for key in (0..100).map(|count| count * stride % 100) {
                assert_eq!(map.remove(&key), twin.remove(&key));
                assert_eq!(map.first(), twin.first_key_value());
                for low in 0..100 {
                    let (mut ours, mut theirs) =
                        (map.range(low..low + 70), twin.range(low..low + 70));
                    assert_eq!(
                        (ours.next(), ours.next_back()),
                        (theirs.next(), theirs.next_back())
                    );
                    assert!(ours.eq(theirs) && map.range(low + 40..low).next().is_none());
                }
            }
            assert!(map.is_empty() && map.rest.is_none());
        }
    }

    #[test]
    fn a_map_of_many_pages_is_read_rightly_while_it_fills_and_empties() {
        const KEYS: u64 = 10_007;
        // Visit the keys from the front, from the back, and in scattered order.
        for stride in [1, KEYS - 1, 3_701] {
            let (mut map, mut twin) = (SharedMap::default(), BTreeMap::new());
            for count in 0..2 * KEYS {
                let key = count * stride % KEYS;
                match count < KEYS {
                    true => assert_eq!(map.insert(key, count), twin.insert(key, count)),
                    false => assert_eq!(map.remove(&key), twin.remove(&key)),
                }
                assert!(count != KEYS || map.rest().len() > 4, "it has several pages");
                let near = key.saturating_sub(40)..key + 40;
                assert!(map.range(near.clone()).eq(twin.range(near.clone())));
                assert!(map.range(near.clone()).rev().eq(twin.range(near).rev()));
                if count % 500 == 0 {
                    assert!(map.iter().eq(&twin) && map.iter().rev().eq(twin.iter().rev()));
                    assert!(map.range(key..).rev().eq(twin.range(key..).rev()));
                }
            }
            assert!(map.is_empty() && map.rest.is_none());
        }
    }

    #[test]
    fn a_write_to_a_copy_of_a_large_map_copies_one_page_and_one_chunk() {
        let mut map = SharedMap::default();
        (0..100_000).for_each(|key| assert_eq!(map.insert(key, 0), None));
        let copy = map.clone();
        map.insert(50_000, 1);
        let pages: Vec<_> = map.rest().iter().filter(|page| Rc::strong_count(page) == 1).collect();
        let [page] = pages[..] else { panic!("{} pages were copied", pages.len()) };
        assert!(page.len() < PAGE && map.rest().len() < 200);
        assert_eq!(page.iter().filter(|chunk| Rc::strong_count(&chunk.entries) == 1).count(), 1);
        assert_eq!((map.get(&50_000), copy.get(&50_000)), (Some(&1), Some(&0)));
    }

    #[test]
    fn maps_with_the_same_entries_are_equal_however_they_came_about() {
        let (mut one, mut other) = (SharedMap::default(), SharedMap::default());
        for key in 0..200 {
            other.insert(199 - key, 199 - key);
        }
        for key in 0..100 {
            one.insert(key, key);
            assert_ne!(one, other);
            other.remove(&(key + 100));
        }
        assert_eq!(one, other);
    }
}
