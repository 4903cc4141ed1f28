//! Yields each finished entry of append-only lists once, in order. Clients record their operations
//! in such lists. An unfinished entry holds up those behind it.

use lockstep_kernel::shared::SharedList;

/// The read position in each of several lists.
#[derive(Debug, Default)]
pub struct Ended(Vec<usize>);

impl Ended {
    /// Returns the entries of `list` that have finished since the last call with the same `place`,
    /// which identifies the list.
    pub fn of<'a, T: Clone>(
        &mut self,
        place: usize,
        list: &'a SharedList<T>,
        has_ended: impl Fn(&T) -> bool,
    ) -> impl Iterator<Item = &'a T> {
        self.0.resize(self.0.len().max(place + 1), 0);
        let first = self.0[place];
        let end = first + list.iter_from(first).take_while(|entry| has_ended(entry)).count();
        self.0[place] = end;
        (first..end).filter_map(|nth| list.get(nth))
    }
}
