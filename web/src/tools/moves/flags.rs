//! The layout of the moves' flags on the timeline. Moves whose flags would overlap share one, which
//! counts them.

use std::ops::Range;

use lockstep_core::lab::session::Move;

use crate::player::timeline::Frame;
use crate::player::timeline::ruler::label_length;
use crate::shared::run::Run;
use crate::shared::words::number::{real, whole};
use crate::shared::words::{Language, plural};
use crate::tools::moves::{Moves, words};

/// The room of a flag besides its label, in pixels.
const PADDING_PX: f64 = 18.0;
/// The least distance between two flags, in pixels.
const GAP_PX: f64 = 2.0;
/// The width of a button in a selected flag, in pixels.
pub(super) const BUTTON_PX: f64 = 24.0;

/// The flag of one move, or of several in a row.
#[derive(Debug)]
pub(super) struct Flag {
    pub(super) moves: Range<usize>,
    /// The selected one of them. The flag then has its label, and buttons.
    pub(super) selected: Option<usize>,
    pub(super) label: String,
    pub(super) left: f64,
    pub(super) width: f64,
}

impl Flag {
    fn reaches(&self, x: f64) -> bool {
        x < self.left + self.width + GAP_PX
    }
}

/// The inputs of the layout.
#[derive(Clone, Copy)]
pub(super) struct Flags<'a> {
    pub(super) moves: &'a Moves,
    pub(super) run: &'a Run,
    pub(super) language: Language,
    pub(super) frame: Frame,
    pub(super) made: &'a [Move],
}

impl Flags<'_> {
    /// Lists the flags of all moves within the frame, from left to right.
    pub(super) fn lay_out(self) -> Vec<Flag> {
        let mut flags: Vec<Flag> = Vec::new();
        for index in (0..self.made.len()).filter(|it| self.frame.shows(self.time_us(*it))) {
            let from = |first: usize| self.flag(first..index + 1, self.time_us(first));
            let mut flag = from(index);
            while let Some(before) = flags.pop_if(|before| before.reaches(flag.left)) {
                flag = from(before.moves.start);
            }
            flags.push(flag);
        }
        flags
    }

    /// Returns the flag of some moves at a time. It is shifted and shortened to stay in the frame.
    pub(super) fn flag(self, moves: Range<usize>, time_us: u64) -> Flag {
        let is_selected = |it: &usize| moves.contains(it) && self.moves.is_valid(self.run);
        let (selected, count) = (self.moves.selected.filter(is_selected), moves.len());
        let (label, buttons) = match selected {
            Some(index) => (self.label(index), if count > 1 { 2.0 } else { 1.0 }),
            None if count > 1 => {
                (plural!(self.language, count, "{count} move", "{count} moves"), 0.0)
            }
            None => (self.label(moves.start), 0.0),
        };
        let (room_px, rest_px) = (f64::from(self.frame.width), PADDING_PX + buttons * BUTTON_PX);
        let label = shortened(label, whole(room_px - rest_px));
        let width = real(label_length(&label).unsigned_abs()) + rest_px;
        let left = self.frame.x(time_us).min(room_px - width).max(0.0);
        Flag { moves, selected, label, left, width }
    }

    pub(super) fn label(self, index: usize) -> String {
        words::label(self.language, self.run.session.names(), &self.made[index].choices)
    }

    pub(super) fn time_us(self, index: usize) -> u64 {
        self.made[index].at.time_us
    }
}

fn shortened(mut label: String, room_px: i64) -> String {
    if label_length(&label) > room_px {
        while label.pop().is_some() && label_length(&label) + label_length("…") >= room_px {}
        label.push('…');
    }
    label
}

/// Lists the stretches of the ruler that the flags and their moves take, in pixels.
pub(crate) fn spans(moves: &Moves, run: &Run, language: Language, frame: Frame) -> Vec<Range<i64>> {
    let made = run.session.moves();
    let flags = Flags { moves, run, language, frame, made: &made };
    let span = |flag: Flag| {
        let last = frame.x(flags.time_us(flag.moves.end - 1));
        whole(flag.left - GAP_PX)..whole(last.max(flag.left + flag.width) + GAP_PX)
    };
    flags.lay_out().into_iter().map(span).collect()
}
