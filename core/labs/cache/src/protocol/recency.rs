//! The replacement order of a cache's lines.
//!
//! A full cache evicts the *least recently used* (LRU) line, since recently used lines are likely
//! to be used again. Only the order is kept, not the times of use. So two caches with the same
//! order compare equal, even if they used their lines at different times.

use super::address::Line;

/// The most lines that a cache can hold: the upper bound of [`Setting::Capacity`].
///
/// [`Setting::Capacity`]: super::setting::Setting::Capacity
pub const MAX_HELD: usize = 16;

/// The lines that take up room, the least recently used first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Recency {
    lines: [Line; MAX_HELD],
    count: u8,
}

impl Recency {
    /// Returns the lines, least recently used first.
    #[must_use]
    pub fn lines(&self) -> &[Line] {
        &self.lines[..usize::from(self.count)]
    }

    /// Tells whether a cache of `capacity` lines has room for one more.
    #[must_use]
    pub const fn has_room(&self, capacity: u8) -> bool {
        self.count < capacity
    }

    /// Makes `line` the most recently used. The caller must ensure that a new line has room.
    pub(super) fn touch(&mut self, line: Line) {
        if self.lines().last() == Some(&line) {
            return;
        }
        self.remove(line);
        self.lines[usize::from(self.count)] = line;
        self.count += 1;
    }

    /// Removes `line`, if it is present.
    pub(super) fn remove(&mut self, line: Line) {
        let Some(index) = self.lines().iter().position(|held| *held == line) else { return };
        self.lines[index..usize::from(self.count)].rotate_left(1);
        self.count -= 1;
        // Clear the unused slot, so that equal orders compare and hash equal.
        self.lines[usize::from(self.count)] = Line(0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_least_recently_used_line_is_first() {
        let mut recency = Recency::default();
        [1, 2, 3, 1, 2].map(Line).into_iter().for_each(|line| recency.touch(line));
        assert_eq!(recency.lines(), [3, 1, 2].map(Line));
        recency.remove(Line(1));
        recency.remove(Line(9));
        assert_eq!(recency.lines(), [3, 2].map(Line));
        assert!(recency.has_room(3) && !recency.has_room(2));
    }

    #[test]
    fn equality_depends_only_on_the_order() {
        let (mut one, mut other) = (Recency::default(), Recency::default());
        [4, 5].map(Line).into_iter().for_each(|line| one.touch(line));
        [7, 5, 4, 5].map(Line).into_iter().for_each(|line| other.touch(line));
        other.remove(Line(7));
        assert_eq!(one, other);
    }
}
