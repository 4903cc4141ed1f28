//! The places of a broker's envelopes: in its line, and in the disk below the line's floor.
//!
//! The front of a line is at the right.

use lockstep_core::sim::order::arrange;
use lockstep_core::sim::transaction::Transaction;

use crate::labs::queue::geometry::TEXT;
use crate::labs::queue::view::items::{Letter, Row, Stock};
use crate::labs::queue::view::shapes::Look;
use crate::shared::geometry::{Area, Font};
use crate::shared::words::number::{real, whole};
use crate::shared::words::{Language, tr};

/// The height of a broker's name, with the space above it.
const HEAD_HEIGHT: f64 = 23.0;
/// The width of a stopwatch before its note.
pub(super) const WATCH: f64 = 18.0;
/// The least width of a note with a stopwatch, so that envelopes stand still while the time runs.
const TIMER_WIDTH: f64 = 90.0;
/// The most places for ghosts: three, and the stack of the others.
const MAX_GHOSTS: usize = 4;
/// The most distance between the floor and a floating envelope.
const MAX_LIFT: f64 = 20.0;
const GAP: f64 = 4.0;

/// An envelope at its place.
#[derive(Debug)]
pub(super) struct Placed {
    pub(super) item: Letter,
    pub(super) area: Area,
    /// The place of its note, if that is drawn.
    pub(super) note: Option<Area>,
}

/// The form of a line, which follows from its height.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Height {
    /// It has no room for notes, nor for envelopes in its disk.
    Thin,
    /// Notes stand beside their envelopes.
    Low,
    /// Notes stand above their envelopes.
    Full,
}

/// The parts of a broker's card.
#[derive(Debug)]
pub(super) struct Line {
    pub(super) height: Height,
    /// The width that the broker's name and state take at the back.
    head: f64,
    note_width: f64,
    pub(super) disk: Area,
    /// The part of the disk without envelopes.
    pub(super) free_disk: Area,
    lane: Area,
    /// The size of an envelope in the lane.
    size: (f64, f64),
    pub(super) placed: Vec<Placed>,
    /// The words that name groups of envelopes, each with its class and place.
    pub(super) words: Vec<(&'static str, &'static str, Area)>,
}

/// Returns how many things of the length `pitch` fit into `length`.
pub(super) fn fitting(length: f64, pitch: f64) -> usize {
    usize::try_from(whole((length / pitch).floor())).unwrap_or(0)
}

/// Takes a row's share of the `free` slots, and leaves some for the rows in `later`.
fn share(free: &mut usize, count: usize, later: &[usize]) -> usize {
    let others = later.iter().filter(|count| **count > 0).count();
    let even = *free / (others + 1);
    let slots = count.min(even.max(free.saturating_sub(later.iter().sum())).max(1));
    *free = free.saturating_sub(slots);
    slots
}

impl Line {
    /// Divides an empty card.
    pub(super) fn new(card: Area, head: f64) -> Self {
        let depth = (0.27 * card.height).clamp(24.0, 42.0);
        let (height, depth, high) = match card.height {
            ..50.0 => (Height::Thin, 5.0, card.height - 15.0),
            50.0..72.0 => (Height::Low, 23.0, (card.height - 31.0).min(30.0)),
            _ => (Height::Full, depth, (card.height - depth - 48.0).clamp(26.0, 52.0)),
        };
        // The front leaves room for the badge of an outage.
        let lane = Area::new(card.left, card.top, card.width - 9.0, card.height - depth);
        let disk = Area { top: lane.bottom(), height: depth, ..card };
        let (size, placed, words) = ((1.5 * high, high), Vec::new(), Vec::new());
        let free_disk = Area { width: 0.0, ..disk };
        Self { height, head, note_width: 0.0, disk, free_disk, lane, size, placed, words }
    }

    /// Places a broker's messages. The highlighted message `lit` is kept out of stacks.
    pub(super) fn fill(&mut self, language: Language, stock: Stock, lit: Option<Transaction>) {
        let Stock { ghosts, waiting, floating, lost, copies, dead, done } = stock;
        let raised = floating.count + lost.count;
        let is_in_front = |ghost: &Letter| waiting.items.iter().all(|it| it.turn >= ghost.turn);
        // Envelopes that stand on the floor fit below the broker's name.
        let is_low = raised == 0
            && ghosts.items.last().is_none_or(is_in_front)
            && waiting.items.iter().all(|item| item.note.is_none());
        let timers = real(ghosts.count as u64) * (TIMER_WIDTH + GAP);
        let is_below_name =
            self.height == Height::Full && is_low && self.head + timers < self.lane.width
                || floating.count == 0 && self.is_tall();
        let mut length = self.lane.width - GAP - if is_below_name { GAP } else { self.head };
        let mut names_memory = self.height != Height::Thin && floating.count > 0 && lost.count == 0;
        // A thin line has its dead letters at its back, and says its copies in words.
        let mut stack = None;
        if self.height == Height::Thin {
            stack = dead.folded(1, None).pop();
        } else {
            self.fill_disk(language, [dead, done, copies], lit);
        }
        let rows = [ghosts, lost, floating, waiting];
        let kinds =
            real((stack.iter().len() + rows.iter().filter(|it| it.count > 0).count()) as u64);
        self.resize(&rows, length, kinds);
        if let Some(item) = stack {
            length -= self.pitch(false);
            self.put(item, length, false);
        }
        let mut memory = tr!(language, "only in memory");
        if self.height == Height::Low {
            memory = tr!(language, "in memory");
            let rest = length - Font::PLAIN.width(memory) - GAP;
            names_memory &= rest >= kinds * self.pitch(false);
            length = if names_memory { rest } else { length };
        }
        let items = self.folded(rows, length, lit);
        self.fill_lane(memory, items, names_memory);
    }

    /// Tells whether a fully lifted envelope and its note fit below the broker's name.
    fn is_tall(&self) -> bool {
        self.lane.height >= HEAD_HEIGHT + TEXT + self.size.1 + MAX_LIFT + GAP
    }

    /// Measures the notes, and makes envelopes smaller before they are folded. One of each of the
    /// `kinds` fits into `length` in any case.
    fn resize(&mut self, rows: &[Row], length: f64, kinds: f64) {
        let width = |item: &Letter| {
            let text = Font::PLAIN.width(item.note.as_ref()?);
            Some(if item.left.is_some() { TIMER_WIDTH.max(WATCH + text) } else { text })
        };
        let notes = rows.iter().flat_map(|row| row.items.iter().filter_map(width).take(MAX_GHOSTS));
        self.note_width = notes.fold(0.0, f64::max);
        let least = rows.iter().map(Row::least_width).fold(0.0, f64::max);
        let count = real(rows.iter().map(|row| row.count as u64).sum());
        let even = (length - self.note_width) / count.max(1.0) - GAP;
        let width = self.size.0.min(even.floor()).max(least).min(length / kinds.max(1.0) - GAP);
        self.size = (width, self.size.1.min((0.75 * width).max(24.0)));
    }

    /// Folds the rows of the lane, of which the first has the ghosts, to fit into `length`.
    fn folded(&self, rows: [Row; 4], length: f64, lit: Option<Transaction>) -> Vec<Letter> {
        let [ghosts, rest @ ..] = rows;
        let (plain, noted) = (self.pitch(false), self.pitch(true));
        let counts = rest.each_ref().map(|row| row.count);
        let notes = rest.iter().filter(|row| row.items.iter().any(|it| it.note.is_some())).count();
        let used = |items: &[Letter]| -> f64 {
            items.iter().map(|item| if item.note.is_some() { noted } else { plain }).sum()
        };
        let rest_length = length - real(notes as u64) * (noted - plain);
        let others = real(counts.iter().filter(|count| **count > 0).count() as u64);
        let slots = fitting(rest_length - others * plain, noted).min(MAX_GHOSTS);
        let mut items = ghosts.folded(slots, lit);
        let mut free = fitting(rest_length - used(&items), plain);
        for (nth, row) in rest.into_iter().enumerate() {
            let slots = share(&mut free, row.count, &counts[nth + 1..]);
            let mut folded = row.folded(slots, lit);
            // One note per row tells enough, and floating envelopes leave no room for any.
            let kept = usize::from(!folded.iter().any(|item| item.floats));
            for item in folded.iter_mut().filter(|item| item.note.is_some()).skip(kept) {
                (item.note, item.left) = (None, None);
            }
            items.append(&mut folded);
        }
        if used(&items) > length {
            for item in &mut items {
                item.note = None;
            }
        }
        arrange(&mut items, Letter::order);
        items
    }

    /// Places the envelopes, and the `words` below the floating ones, or behind them in a low line.
    fn fill_lane(&mut self, words: &'static str, items: Vec<Letter>, names_memory: bool) {
        let (mut along, mut end) = (0.0, None);
        // The words fit below a ghost only if no envelope stands beside it.
        let has_room = items.len() == 1 && self.lane.height >= self.size.1 + 2.0 * TEXT + 9.0;
        for item in items {
            let has_note = item.note.is_some() && self.height != Height::Thin;
            let is_in_memory =
                item.floats && (has_room || names_memory && item.look != Look::Ghost);
            let area = self.put(item, along, has_note);
            along += self.pitch(has_note);
            if is_in_memory && self.height == Height::Low {
                end = Some((area.left - GAP, area.centre().y - TEXT / 2.0));
            } else if is_in_memory {
                end.get_or_insert((area.right(), self.lane.bottom() - TEXT - 2.0));
            }
        }
        if let Some((right, top)) = end {
            let width = Font::PLAIN.width(words);
            self.words.push(("word-memory", words, Area::new(right - width, top, width, TEXT)));
        }
    }

    /// Returns the length of the lane that an envelope takes.
    fn pitch(&self, has_note: bool) -> f64 {
        GAP + match self.height {
            Height::Full if has_note => self.size.0.max(self.note_width),
            Height::Low if has_note => self.size.0 + GAP + self.note_width,
            _ => self.size.0,
        }
    }

    /// Places an envelope at the distance `along` from the front, and returns its area.
    fn put(&mut self, item: Letter, along: f64, has_note: bool) -> Area {
        let (lane, (width, height)) = (self.lane, self.size);
        let is_below_note = has_note && self.height == Height::Full;
        let headroom = lane.height - height - if is_below_note { TEXT + 6.0 } else { 4.0 };
        let lift = 2.0 + if item.floats { headroom.min(MAX_LIFT) } else { 0.0 };
        // Words follow their envelope, as in “2 waits for 1”. A timer comes before it.
        let is_before_note = has_note && !is_below_note && item.left.is_none();
        let along = along + if is_before_note { GAP + self.note_width } else { 0.0 };
        let middle = lane.right() - GAP - along - self.pitch(is_below_note) / 2.0;
        let area = Area::new(middle - width / 2.0, lane.bottom() - lift - height, width, height);
        let (left, top) = match is_below_note {
            true => (middle - self.note_width / 2.0, area.top - TEXT - 2.0),
            false if is_before_note => (area.right() + GAP, area.centre().y - TEXT / 2.0),
            false => (area.left - GAP - self.note_width, area.centre().y - TEXT / 2.0),
        };
        let note = has_note.then_some(Area::new(left, top, self.note_width, TEXT));
        self.placed.push(Placed { item, area, note });
        area
    }

    /// Places dead letters and done messages at the front of the disk, and copies at its back.
    fn fill_disk(&mut self, language: Language, rows: [Row; 3], lit: Option<Transaction>) {
        let disk = self.disk;
        let dead = match rows[0].count {
            1 => tr!(language, "dead letter"),
            _ => tr!(language, "dead letters"),
        };
        let copies = match rows[2].count {
            1 => tr!(language, "copy", context = "noun"),
            _ => tr!(language, "copies"),
        };
        let words = [("word-dead", dead), ("", tr!(language, "done")), ("", copies)];
        let width = rows.iter().map(Row::least_width).fold(1.3 * disk.height - 9.0, f64::max);
        let (size, pitch) = ((width, disk.height - 6.0), width + 3.0);
        let (start, mut end) = (58.0, disk.width - GAP);
        let counts = rows.each_ref().map(|row| row.count);
        let length = |nth: usize| match counts[nth] {
            0 => 0.0,
            _ => Font::PLAIN.width(words[nth].1) + 10.0,
        };
        let all_words = length(0) + length(1) + length(2);
        let groups = counts.iter().filter(|count| **count > 0).count();
        let has_words = fitting(end - start - all_words, pitch) >= groups;
        let mut free = fitting(end - start - if has_words { all_words } else { 0.0 }, pitch);
        let part = |from: f64, (width, height): (f64, f64)| {
            Area::new(disk.left + from, disk.centre().y - height / 2.0 + 0.5, width, height)
        };
        let mut free_from = start;
        for (nth, row) in rows.into_iter().enumerate().filter(|(_, row)| row.count > 0) {
            let slots = share(&mut free, row.count, &counts[nth + 1..]);
            let items = row.folded(slots, lit);
            let word = if has_words { length(nth) } else { 0.0 };
            end -= word + pitch * real(items.len() as u64);
            let mut from = if nth == 2 { start } else { end };
            if has_words {
                self.words.push((words[nth].0, words[nth].1, part(from, (word - GAP, TEXT))));
            }
            from += word;
            for item in items {
                self.placed.push(Placed { item, area: part(from, size), note: None });
                from += pitch;
            }
            if nth == 2 {
                free_from = from;
            }
        }
        self.free_disk = part(free_from, (end - start, TEXT));
    }
}
