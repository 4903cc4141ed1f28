//! A persistent list that grows at its end and whose clones share nearly all their storage.
//!
//! A keyframe clones a whole world, and every disk write clones a server's durable state. Both must
//! cost almost nothing, even with logs of 100,000 entries. The list is split into chunks that all
//! clones share, including the last, partly filled chunk, whose free slots are write-once. The
//! first clone to grow writes there, which the others do not see because each knows its own length.
//! A clone that finds its next slot taken has diverged, and continues in its own copy of the chunk.
//! So a clone costs two words, and the clone on disk never makes appending to a log more expensive.
//!
//! The chunks form a stack, newest on top, in which each chunk also points to one far below it: the
//! *jump*. Jumps are laid out as in Myers, "An applicative random-access stack" (1983), so pushing,
//! popping or copying a chunk takes constant time, and finding one takes a logarithmic number of
//! hops. The persistent vectors of the `imbl` crate are more general than needed, at a noticeable
//! cost in speed, memory and page size.

use std::array;
use std::cell::OnceCell;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The number of items that a chunk holds.
const CHUNK: usize = 16;

/// A chunk, with links to the chunks below it, which are all full.
#[derive(Debug)]
struct Chunk<T> {
    /// The slots, filled from the first. Some items may belong only to other lists that share the
    /// chunk.
    items: [OnceCell<T>; CHUNK],
    /// The number of chunks up to and including this one.
    height: usize,
    below: Option<Rc<Self>>,
    /// A chunk further down, if there is one.
    jump: Option<Rc<Self>>,
}

fn height<T>(chunk: Option<&Rc<Chunk<T>>>) -> usize {
    chunk.map_or(0, |chunk| chunk.height)
}

impl<T> Chunk<T> {
    /// Creates an empty chunk on top of `below`. If the two successive jumps from `below` have
    /// equal length, the new jump leads to where they end; otherwise it leads to `below`.
    fn above(below: Option<Rc<Self>>) -> Self {
        let first = below.as_ref().and_then(|chunk| chunk.jump.as_ref());
        let second = first.and_then(|chunk| chunk.jump.as_ref());
        let (top, middle, bottom) = (height(below.as_ref()), height(first), height(second));
        let jump = if top - middle == middle - bottom { second } else { below.as_ref() };
        let (jump, height) = (jump.cloned(), top + 1);
        Self { items: [const { OnceCell::new() }; CHUNK], height, below, jump }
    }
}

impl<T: Clone> Chunk<T> {
    /// Returns a copy of this chunk that has only its first `kept` items.
    fn fork(&self, kept: usize) -> Self {
        let item = |place: usize| match self.items[place].get() {
            Some(item) if place < kept => OnceCell::from(item.clone()),
            _ => OnceCell::new(),
        };
        let (below, jump) = (self.below.clone(), self.jump.clone());
        Self { items: array::from_fn(item), height: self.height, below, jump }
    }
}

impl<T> Drop for Chunk<T> {
    /// Drops the chunks iteratively, because recursion would overflow the stack on a long list.
    fn drop(&mut self) {
        self.jump = None;
        let mut next = self.below.take();
        while let Some(mut chunk) = next.and_then(Rc::into_inner) {
            chunk.jump = None;
            next = chunk.below.take();
        }
    }
}

/// A list of `T`.
#[derive(Debug)]
pub struct SharedList<T> {
    /// The top chunk, or `None` if the list is empty. It may hold items that belong only to other
    /// lists.
    top: Option<Rc<Chunk<T>>>,
    /// The number of items in this list. It is stored here, so that reading it touches no chunk:
    /// most lookups are for the last items or past the end.
    length: usize,
}

impl<T> Clone for SharedList<T> {
    fn clone(&self) -> Self {
        Self { top: self.top.clone(), length: self.length }
    }
}

impl<T> Default for SharedList<T> {
    fn default() -> Self {
        Self { top: None, length: 0 }
    }
}

impl<T: Clone> SharedList<T> {
    /// Returns the number of items below the top chunk.
    const fn below_top(&self) -> usize {
        self.length.saturating_sub(1) / CHUNK * CHUNK
    }

    /// Returns the number of items.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.length
    }

    /// Tells whether the list is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.length == 0
    }

    /// Tells whether `other` is an unchanged clone of this list, in constant time.
    #[inline]
    #[must_use]
    pub fn is_clone_of(&self, other: &Self) -> bool {
        let top = |list: &Self| list.top.as_ref().map(Rc::as_ptr);
        self.length == other.length && top(self) == top(other)
    }

    /// Returns the item at index `place`, if there is one.
    #[inline]
    #[must_use]
    pub fn get(&self, place: usize) -> Option<&T> {
        if place >= self.length {
            return None;
        }
        let top = self.top.as_ref()?;
        let chunk = if place >= self.below_top() { top } else { below(top, place / CHUNK + 1)? };
        chunk.items[place % CHUNK].get()
    }

    /// Returns the last item, if there is one.
    #[inline]
    #[must_use]
    pub fn last(&self) -> Option<&T> {
        self.top.as_ref()?.items[self.length.checked_sub(1)? % CHUNK].get()
    }

    /// Returns all items, in order.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.iter_from(0)
    }

    /// Returns the items from index `first` on, in order.
    pub fn iter_from(&self, first: usize) -> impl Iterator<Item = &T> {
        (first..self.len()).filter_map(|place| self.get(place))
    }

    /// Returns all items, newest first. Unlike [`Self::get`], it takes constant time for each.
    pub fn newest_first(&self) -> impl Iterator<Item = &T> {
        let chunks = std::iter::successors(self.top.as_deref(), |chunk| chunk.below.as_deref());
        let slots = chunks.flat_map(|chunk| chunk.items.iter().rev());
        // The top chunk's last slots are empty, or belong to other lists.
        slots.skip(self.below_top() + CHUNK - self.length).filter_map(OnceCell::get)
    }

    /// Returns the index of the first item for which `is_before` is false, by binary search.
    /// `is_before` must be true for all items before that index, and for none after.
    pub fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        let (mut low, mut high) = (0, self.length);
        while low < high {
            let middle = usize::midpoint(low, high);
            if self.get(middle).is_some_and(&is_before) { low = middle + 1 } else { high = middle }
        }
        low
    }

    /// Appends an item.
    pub fn push(&mut self, item: T) {
        let place = self.length % CHUNK;
        match &mut self.top {
            Some(top) if place > 0 => {
                if let Some(alone) = Rc::get_mut(top) {
                    alone.items[place] = OnceCell::from(item);
                } else if let Err(item) = top.items[place].set(item) {
                    let mut own = top.fork(place);
                    own.items[place] = OnceCell::from(item);
                    *top = Rc::new(own);
                }
            }
            _ => {
                let mut top = Chunk::above(self.top.take());
                top.items[0] = OnceCell::from(item);
                self.top = Some(Rc::new(top));
            }
        }
        self.length += 1;
    }

    /// Removes and returns the last item, if there is one.
    pub fn pop(&mut self) -> Option<T> {
        let last = self.length.checked_sub(1)?;
        let top = self.top.as_mut()?;
        let item = match Rc::get_mut(top) {
            Some(alone) => alone.items[last % CHUNK].take(),
            None => top.items[last % CHUNK].get().cloned(),
        };
        self.truncate(last);
        item
    }

    /// Changes the item at index `place`, if there is one. This is cheap only near the end of the
    /// list, because all later items are popped and pushed again.
    pub fn update(&mut self, place: usize, change: impl FnOnce(&mut T)) {
        let mut popped = Vec::with_capacity(self.length.saturating_sub(place));
        while self.length > place {
            popped.extend(self.pop());
        }
        if let Some(item) = popped.last_mut() {
            change(item);
        }
        popped.into_iter().rev().for_each(|item| self.push(item));
    }

    /// Keeps only the first `length` items.
    pub fn truncate(&mut self, length: usize) {
        while self.length > length {
            let below_top = self.below_top();
            if below_top >= length {
                self.top = self.top.take().and_then(|top| top.below.clone());
            }
            self.length = below_top.max(length);
        }
        assert!(self.top.is_some() != self.is_empty(), "an empty list has no chunk");
    }
}

/// Returns the chunk of the given height, searching down from `top`.
fn below<T>(top: &Rc<Chunk<T>>, height: usize) -> Option<&Rc<Chunk<T>>> {
    let mut chunk = top;
    while chunk.height > height {
        let jump = chunk.jump.as_ref().filter(|jump| jump.height >= height);
        chunk = jump.or(chunk.below.as_ref())?;
    }
    Some(chunk)
}

impl<T: Clone + PartialEq> PartialEq for SharedList<T> {
    fn eq(&self, other: &Self) -> bool {
        self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl<T: Clone + Eq> Eq for SharedList<T> {}

impl<T: Clone + Hash> Hash for SharedList<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len().hash(state);
        self.iter().for_each(|item| item.hash(state));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::RandomStream;

    #[test]
    fn an_update_changes_one_item_and_no_clone() {
        let mut twin: Vec<u64> = (0..40).collect();
        let mut list = SharedList::default();
        twin.iter().for_each(|item| list.push(*item));
        let before = (list.clone(), twin.clone());
        for place in [39, 3, 16, 40] {
            list.update(place, |item| *item += 100);
            twin.get_mut(place).into_iter().for_each(|item| *item += 100);
            assert_same(&list, &twin);
        }
        assert_same(&before.0, &before.1);
    }

    /// Asserts that `list` behaves like the plain slice `twin`.
    fn assert_same(list: &SharedList<u64>, twin: &[u64]) {
        assert_eq!(list.len(), twin.len());
        assert_eq!(list.is_empty(), twin.is_empty());
        assert_eq!(list.last(), twin.last());
        assert!(list.iter().eq(twin));
        assert!(list.newest_first().eq(twin.iter().rev()));
        assert!((0..twin.len() + 20).all(|place| list.get(place) == twin.get(place)));
    }

    #[test]
    fn it_is_a_list_whatever_is_done_to_it() {
        let luck = RandomStream::new(5);
        let (mut list, mut twin) = (SharedList::default(), Vec::new());
        for count in 0..2_000 {
            match luck.between(count, 0, 0, 20) {
                0 => {
                    let length = luck.between(count, 1, 0, twin.len() as u64 + 3);
                    let length = usize::try_from(length).expect("a short list");
                    list.truncate(length);
                    twin.truncate(length);
                }
                1..4 => assert_eq!(list.pop(), twin.pop()),
                _ => {
                    list.push(count);
                    twin.push(count);
                }
            }
            assert_same(&list, &twin);
        }
    }

    #[test]
    fn a_copy_does_not_feel_what_is_done_to_the_original() {
        let mut list = SharedList::default();
        (0..100).for_each(|item| list.push(item));
        let copy = list.clone();
        list.truncate(40);
        list.push(7);
        assert_same(&copy, &(0..100).collect::<Vec<_>>());
    }

    #[test]
    fn copies_that_grow_apart_see_only_their_own() {
        for length in [0, 1, 7, 15, 16, 17, 40] {
            let mut one = SharedList::default();
            (0..length).for_each(|item| one.push(item));
            let (mut other, untouched) = (one.clone(), one.clone());
            (100..120).for_each(|item| one.push(item));
            (200..240).for_each(|item| other.push(item));
            let twin = |more: std::ops::Range<u64>| (0..length).chain(more).collect::<Vec<_>>();
            assert_same(&one, &twin(100..120));
            assert_same(&other, &twin(200..240));
            assert_same(&untouched, &twin(0..0));
        }
    }

    #[test]
    fn any_item_of_a_long_list_is_a_few_hops_away() {
        let mut list = SharedList::default();
        (0..1_000_000_u64).for_each(|item| list.push(item));
        let hops_to = |wanted: usize| {
            let mut chunk = list.top.as_ref().expect("a chunk");
            let mut hops = 0;
            while chunk.height > wanted {
                let jump = chunk.jump.as_ref().filter(|jump| jump.height >= wanted);
                chunk = jump.or(chunk.below.as_ref()).expect("a chunk below");
                hops += 1;
            }
            hops
        };
        let most = (1..=1_000_000 / CHUNK).step_by(97).map(hops_to).max();
        assert!(most.is_some_and(|hops| hops <= 48), "{most:?} hops, of 2 log2 of 62,500");
        assert!((0..1_000_000).step_by(997).all(|place| list.get(place) == Some(&(place as u64))));
        // Dropping the list must not overflow the stack.
        drop(list);
    }

    #[test]
    fn lists_with_the_same_items_are_equal_however_they_came_about() {
        let (mut straight, mut winding) = (SharedList::default(), SharedList::default());
        (0..32).for_each(|item| straight.push(item));
        (0..50).for_each(|item| winding.push(item));
        winding.truncate(32);
        assert_eq!(straight, winding);
    }
}
