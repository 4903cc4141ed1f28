//! The timeline: the run as lanes, and its messages as slanted lines between them.
//!
//! This module has the state and the actions; `update` handles the actions, `view` and `controls`
//! render the card, and `words` has its texts. Everything else is computed without a browser or
//! Yew. It takes an [`Input`] (the run, the highlights, and a
//! [`TimelineData`](lockstep_core::analysis::timeline_data::TimelineData) of messages) and returns
//! a [`Picture`]: a few dozen SVG paths, however much there is to show. An export writes the
//! picture to a file; the page draws the same paths and reuses the unchanged ones ([`Kept`]).
//!
//! - [`frame`]: which part of time is shown, and where times and nodes are in it.
//! - [`mod@picture`]: what is drawn, made of [`strokes`] and [`lanes`].
//! - [`tiles`]: messages that were drawn once and are moved, not drawn again.
//! - [`behind`]: lanes, columns and bars, kept in the same way.
//! - [`ruler`]: how long the line is, its ticks, and the marks on it.
//! - [`moments`]: a lab's key moments, marked on the lanes.
//! - [`hit`]: what is under the pointer.
//! - [`filter`]: which messages are drawn.
//! - [`reading`]: brings the messages of a window, as it is looked at.
//! - `legend`: the names of the colours on a story's folded timeline.
//! - [`mod@file`]: a picture as a file.

pub mod behind;
pub(crate) mod controls;
mod disks;
pub mod file;
pub mod filter;
pub mod frame;
pub mod hit;
pub mod lanes;
pub(crate) mod legend;
pub(crate) mod lies;
pub mod moments;
pub mod picture;
pub mod reading;
pub mod ruler;
pub mod strokes;
#[cfg(test)]
pub(crate) mod tests;
pub mod tiles;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod words;

use lockstep_core::analysis::causality::Cone;
use lockstep_core::analysis::timeline_data::Arrow;
use lockstep_core::lab::Event;
use lockstep_core::sim::time::Window;

pub use crate::player::timeline::filter::Filter;
pub use crate::player::timeline::frame::Frame;
pub use crate::player::timeline::picture::{Emphasis, Input, Picture, picture};

use crate::player::timeline::behind::Behind;
use crate::player::timeline::frame::SHORTEST_US;
use crate::player::timeline::hit::Hit;
use crate::player::timeline::reading::Reading;
use crate::player::timeline::ruler::horizon_us;
use crate::player::timeline::tiles::Tiles;
use crate::shared::run::{Run, Selection};
use crate::shared::ui::kinds::Group;

/// How wide the lanes are taken to be before they have been measured, in pixels.
const UNMEASURED: u32 = 1_000;
/// How wide they are drawn for paper, in pixels: as wide as `web/style/paper.css` makes them.
const PRINTED: u32 = 666;

/// How the run is looked at in time.
#[derive(Clone, Debug, Default)]
pub struct Timeline {
    /// Whether the user has unfolded the lanes: see [`Timeline::is_folded`].
    pub is_unfolded: bool,
    /// The number of results that other features had for the unfolded lanes after the last action.
    pub results: u8,
    /// Which part of time is shown, in microseconds; `None` for the whole run.
    pub window: Option<Window>,
    /// Which messages are drawn.
    pub filter: Filter,
    /// How much taller than need be the lanes are, in pixels.
    pub extra: u32,
    /// While their handle is held: where it would be if they had their usual height, in pixels from
    /// the top of the window.
    pub grip: Option<i32>,
    /// What is pointed at here.
    pub pointed: Option<Hit>,
    /// What a press is.
    pub press: Option<Press>,
    /// The messages of the window.
    pub reading: Reading,
    /// What has been drawn of the window.
    pub kept: Kept,
    /// The selected event.
    pub selected: Option<Event>,
    /// The selected message, where it is not on its way any more: what became of it, and what it
    /// said, with the names of figure 2.
    pub gone: Option<(Arrow, Vec<(&'static str, String)>)>,
    /// Where the cursor was when the window was last moved, in microseconds.
    pub cursor_us: u64,
}

/// What is drawn once and kept from frame to frame.
#[derive(Clone, Debug, Default)]
pub struct Kept {
    /// The messages of the window that have ended.
    pub tiles: Tiles,
    /// What lies behind them where they are too many.
    pub behind: Behind,
}

impl Kept {
    /// Draws what would look otherwise than before.
    pub fn update(&mut self, input: &Input<'_>) {
        self.tiles.update(input);
        self.behind.update(input);
    }
}

/// What a press on the lanes will turn out to be.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Press {
    /// The cursor follows.
    Scrub(Touch),
    /// The window follows: where the press was last.
    Pan(f64),
    /// Something was pressed: it is selected, unless the pointer moves away from there.
    Pick(Hit, Touch),
    /// Two fingers: where they were last.
    Pinch([Touch; 2]),
    /// The strip that shows where the window is.
    Strip,
}

/// A finger or the pointer, on the lanes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Touch {
    /// Which one: fingers differ.
    pub id: i32,
    /// Where, in pixels from the left of the lanes.
    pub x: f64,
    /// Where, in pixels from the top of the ruler.
    pub y: f64,
    /// How near something must be to be meant, in pixels.
    pub reach: f64,
}

/// Something that happens to the timeline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    /// The lanes are so many pixels wide.
    Measured(u32),
    /// A button or a finger goes down; with `pans`, to move the window and not the cursor.
    Press(Touch, bool),
    /// The pointer or a finger moves.
    Move(Touch),
    /// A button or a finger goes up.
    Release(Touch),
    /// The pointer has left.
    Leave,
    /// The window becomes so many times as long; the place that stays, in pixels, if not the
    /// cursor's.
    Zoom(f64, Option<f64>),
    /// The window moves by a share of its length.
    Pan(f64),
    /// The whole run is shown.
    Whole,
    /// The lanes are unfolded, or folded into the bottom bar.
    Unfold(bool),
    /// The lanes become taller by so many pixels, or lower where negative.
    Taller(i32),
    /// Their handle is taken hold of, so many pixels from the top of the window; or let go of.
    Grip(Option<i32>),
    /// A pointer over the handle has come to so many pixels from the top of the window.
    Pull(i32),
    /// Messages are drawn, or no longer.
    Messages,
    /// A group of messages is drawn, or no longer.
    Group(Group),
    /// The next event of the lane is selected, or the one before where negative.
    Walk(i8),
    /// The cursor goes to the moment of what is selected.
    GoTo,
}

/// What the timeline wants of the rest of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// The cursor is to go to a time, in microseconds.
    Seek(u64),
    /// Something is to be selected.
    Select(Selection),
}

impl Timeline {
    /// The timeline of another run: looked at in the same way.
    #[must_use]
    pub fn cleared(&self) -> Self {
        let Self { is_unfolded, filter, extra, .. } = *self;
        Self { is_unfolded, filter, extra, ..Self::default() }
    }

    /// Tells whether the lanes are thin lines in the laboratory's bottom bar. Paper and an embedded
    /// page always have them in full, and a story folds its own timeline.
    #[must_use]
    pub fn is_folded(&self, run: &Run) -> bool {
        !self.is_unfolded && !run.window.prints && run.window.embed.is_none() && !run.is_told()
    }

    /// The part of time that is shown, in microseconds.
    #[must_use]
    pub fn window_us(&self, run: &Run) -> Window {
        self.window.unwrap_or(Window::new(0, horizon_us(run)))
    }

    /// Whether there is a closer look (`by` is less than 1) or a wider one.
    #[must_use]
    pub fn can_zoom(&self, run: &Run, by: f64) -> bool {
        if by < 1.0 { self.window_us(run).length_us() > SHORTEST_US } else { self.window.is_some() }
    }

    /// The part of time that is shown, and how large. `is_compared`: another branch's lanes stand
    /// below these.
    #[must_use]
    pub fn frame(&self, run: &Run, is_compared: bool) -> Frame {
        let lanes = u32::from(run.session.names().count());
        let width = match run.window.line_px {
            _ if run.window.prints => PRINTED,
            0 => UNMEASURED,
            measured => measured,
        };
        let frame = Frame::new(self.window_us(run), width, lanes, self.extra);
        if self.is_folded(run) {
            return frame.folded();
        }
        // The frame of another page may be low, too. On paper there is room.
        let is_low =
            is_compared || run.window.embed.is_some() || run.window.low && !run.window.prints;
        match is_low {
            true => frame.low(self.extra),
            // The tree of branches takes room that the stage should keep.
            false if run.scene.branches.len() > 1 => frame.lower(self.extra),
            false => frame,
        }
    }

    /// What the picture of the lanes is made of. `cone`: what the selected event can have had to do
    /// with, where that is to stand out.
    #[must_use]
    pub fn input<'a>(&'a self, run: &'a Run, frame: Frame, cone: Option<&'a Cone>) -> Input<'a> {
        Input {
            session: &run.session,
            line: run.aspect(),
            branch: run.session.current_branch(),
            frame,
            timeline_data: self.reading.timeline_data().filter(|_| !frame.is_folded()),
            filter: self.filter,
            selection: run.selection,
            selected_at: self.selected.as_ref().map(|event| (event.time_us, event.node)),
            lit: run.focus.lit,
            cone,
            followed: run.focus.followed,
        }
    }
}
