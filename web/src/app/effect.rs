//! What the page asks of the browser.
//!
//! [`update`](crate::app::update) decides, and the browser's
//! [`Runner`](crate::browser::runner::Runner) carries out: nothing else touches the clock, the
//! address bar, the clipboard or the memory.

use crate::app::model::{Preferences, Theme};
use crate::app::parts::Part;
use crate::screens::code_editor;
use crate::screens::list::{Stored, work};
use crate::screens::practice::Selection;
use crate::shared::words::Language;
use crate::shared::worker::Errand;
use crate::tools::film::Shot;
use crate::tools::saved::Memory;
use crate::tools::saved::trail::Step;
use lockstep_core::lab::Lab;
use lockstep_core::labs::code::Challenge;

/// Something to be done in the browser.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Call again at the next frame.
    NextFrame,
    /// Call again with a frame in so many milliseconds: what is drawn changes slowly.
    LaterFrame(u32),
    /// Put a fragment into the address bar, and the whole link into the clipboard.
    ShareLink(String),
    /// A request to the web worker, with the language for its answer.
    Ask(Errand, Language),
    /// Show the document in these preferences, and remember them.
    Prefer(Preferences, Theme),
    /// Show the document in these preferences.
    Dress(Preferences, Theme),
    /// Dismiss the notice after a while.
    ExpireNotice,
    /// Judge a little of the clients' history, so many milliseconds from now.
    Judge(u32),
    /// Draw a seed.
    DrawSeed,
    /// Draw a bug to be found.
    DrawBug,
    /// Draw the seed for a round of practice.
    DrawRound(Selection),
    /// Draw the first seed with which hand-ins for a challenge are tested.
    DrawMarkingSeed(Challenge),
    /// Put the focus on the element of this id, once it is drawn.
    Focus(&'static str),
    /// Scroll the tree of branches to so many pixels from its top, once it is drawn.
    ScrollTree(i32),
    /// Scroll a story back to its sentence, where the screen has no room for all of it.
    ShowSentence,
    /// Show the page on the whole screen, or no longer, where the browser can.
    Fullscreen(bool),
    /// Ask the browser's memory for something, and list what is in it.
    Memory(Memory),
    /// Tell the browser's history and its memory where the run is.
    Tell(Step),
    /// Go back one entry in the browser's history.
    GoBack,
    /// Go to a fragment, as a click on a link to it does.
    GoTo(String),
    /// Say in so many milliseconds that the browser may be told again.
    Wake(u32),
    /// Remember what was seen of a lab's tables; an empty text: forget it.
    RememberSeen(Lab, String),
    /// Remember the number of the tour's part that is told.
    RememberTour(&'static str),
    /// Add these records to the reader's progress; an empty text: forget it.
    RememberProgress(String),
    /// Read a student's work.
    Recall(Slot),
    /// Replace a student's work by this text.
    Store(Slot, String),
    /// Termination of the web worker, even if it is busy.
    DismissWorker,
    /// Have no more futures counted.
    StopFutures,
    /// End the search for better settings.
    StopTuning,
    /// End the web worker that reads logs.
    StopReading,
    /// Offer a text as a file.
    Download {
        /// The file's name.
        name: String,
        /// What is in it.
        text: String,
    },
    /// Do a task for the editor of the user's code.
    Write(Box<code_editor::Task>),
    /// Have the camera do something.
    Film(Shot),
    /// Have the browser print the page, once it is drawn.
    Print,
    /// Put a text into the clipboard.
    Copy(String),
    /// Open this page in a window of its own, at a fragment.
    OpenWindow(String),
    /// Fetch a part of the program.
    Fetch(Part),
    /// Fetch all texts of the published language with this tag.
    FetchLanguage(String),
    /// Store the user's choice of the published language with this tag.
    RememberLanguage(String),
    /// Read the catalogues that a translator has dropped.
    ReadCatalogues(Vec<web_sys::File>),
}

/// A place for a student's work in the browser's storage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slot {
    /// The attempts at one exercise with one student number, by their record's name.
    Attempts(String),
    /// This tab's round of practice.
    Round,
    /// A text of the lists.
    List(Stored),
    /// The work on each task of a list. It is only read.
    Work(Vec<work::Key>),
}
