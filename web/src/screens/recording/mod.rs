//! Recordings: the logs and histories of a real system, on the timeline.
//!
//! The [web worker](crate::shared::worker::recording) reads the files and keeps the recording. The
//! page holds one [`Excerpt`] of it, and draws that with the timeline's frame, paths and styles.

mod axis;
mod hit;
mod looks;
mod picture;
mod rows;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
mod words;

use lockstep_core::recording::read::Options;
use lockstep_core::recording::{Excerpt, Period, Problem};
use lockstep_core::sim::time::Window;
use web_sys::File;

use self::looks::Looks;
use self::rows::Rows;
use crate::player::timeline::frame::SHORTEST_US;
use crate::player::timeline::{self, Frame, Picture, Touch};
use crate::shared::words::Language;
use crate::shared::worker::Answer;
use crate::shared::worker::recording::{Job, Question};

/// The height of a lane in pixels: while there are at most [`FEW_LANES`], and with more.
/// `web/style/recording.css` gives the lanes' names the same heights.
const PITCHES: [u32; 2] = [34, 20];
const FEW_LANES: usize = 10;

/// The state of the view of recordings.
#[derive(Debug, Default)]
pub struct Viewer {
    /// The recording that is shown. It stays if other files are refused.
    shown: Option<Shown>,
    /// The job that the web worker is doing.
    pending: Option<Pending>,
    /// The reason why the last job failed.
    trouble: Option<Trouble>,
    /// Whether the user has asked for a link, which a recording does not have.
    wants_link: bool,
    /// The version of the latest input.
    version: u64,
}

/// The files of a recording, and how they are read. Without files, it is the built-in example.
#[derive(Clone, Debug)]
struct Input {
    version: u64,
    files: Vec<File>,
    options: Options,
}

#[derive(Debug)]
struct Pending {
    input: Input,
    job: Job,
    percent: u64,
    /// The time to zoom to, once its excerpt has come.
    zoom: Option<Period>,
}

#[derive(Debug, PartialEq, Eq)]
enum Trouble {
    Refused(Problem),
    /// The web worker has not loaded, or has run out of memory.
    NoWorker,
}

/// An excerpt, and how the user looks at it.
#[derive(Debug)]
struct Shown {
    input: Input,
    excerpt: Excerpt,
    looks: Looks,
    /// The part that is drawn, counted from the start of [`Self::bounds`]; `None` for all.
    zoom: Option<Window>,
    picked: Option<Item>,
    /// The fingers or the pointer that are down, and whether they have moved since.
    touches: Vec<Touch>,
    has_dragged: bool,
    /// The text that the listed rows must contain.
    search: String,
    /// The number of rows before the first listed one.
    skipped_rows: usize,
    left_out: Option<LeftOut>,
    /// The picture and the rows, and the language of their words. An action that changes them
    /// drops them.
    drawn: Option<(Language, Picture, Rows)>,
}

/// Some left-out lines of the file with an index.
#[derive(Debug)]
struct LeftOut {
    file: usize,
    lines: Vec<(usize, String)>,
    has_more: bool,
}

/// Something that can be picked, by its index in the excerpt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Item {
    /// An injected fault.
    Fault(usize),
    /// An event.
    Event(usize),
    /// A message.
    Message(usize),
    /// An operation.
    Operation(usize),
    /// A lane, and a span of it.
    Span(usize, usize),
}

impl Viewer {
    /// Tells whether a recording is drawn, and can be zoomed by this factor.
    #[must_use]
    pub fn can_zoom(&self, by: f64) -> bool {
        self.shown.as_ref().is_some_and(|shown| match shown.zoom {
            Some(window) => by > 1.0 || window.length_us() > SHORTEST_US,
            None => by < 1.0,
        })
    }
}

impl Shown {
    /// Returns the excerpt's time with a margin on each side.
    fn bounds(&self) -> Window {
        let Period { from_us, to_us } = self.excerpt.period;
        let margin_us = ((to_us - from_us) / 50).max(SHORTEST_US);
        Window::new(from_us.saturating_sub(margin_us), to_us + margin_us)
    }

    fn frame(&self, width: u32) -> Frame {
        let (bounds, lanes) = (self.bounds(), self.excerpt.summary.lanes.len());
        let part = self.zoom.unwrap_or(Window::new(0, bounds.length_us()));
        Frame {
            from_us: bounds.from_us + part.from_us,
            to_us: bounds.from_us + part.to_us,
            width: width.max(1),
            pitch: PITCHES[usize::from(lanes > FEW_LANES)],
            lanes: u32::try_from(lanes).expect("lanes are limited"),
        }
    }
}

/// Something that the user does with recordings, or an answer of the web worker.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Show these files; without any, the example.
    Open(Vec<File>),
    /// Show these files together with those that are shown.
    Add(Vec<File>),
    /// Read the files again with other options.
    Reread(Options),
    /// Show the excerpt that starts at this time.
    ShowFrom(u64),
    /// Zoom to a time, in whichever excerpt it lies.
    ZoomTo(Period),
    /// A gesture on the lanes.
    Timeline(timeline::Action),
    /// Pick something, or nothing.
    Pick(Option<Item>),
    /// Hide the messages of the kind with this index, or show them again.
    ToggleKind(usize),
    /// List only the rows with this text.
    Search(String),
    /// List the rows after so many.
    Skip(usize),
    /// List the left-out lines of the file with this index, after this line.
    ListLeftOut(usize, usize),
    /// Close that list.
    CloseLeftOut,
    /// Save the recording as a file.
    Save,
    /// Save the timeline as a picture.
    SavePicture,
    /// Ask for a link.
    Share,
    /// Give up the web worker's job.
    Stop,
    /// The web worker has done so many percent of its job.
    Progress(u64),
    /// The web worker has answered.
    Answered(Answer),
}

/// Work that the rest of the page does for this feature.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    /// Ask the web worker about files.
    Ask(Question, Vec<File>),
    /// End the web worker.
    Stop,
    /// Offer a text as a file with this name.
    Download(&'static str, String),
    /// Put the focus on the element with this id.
    Focus(&'static str),
}
