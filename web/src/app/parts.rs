//! Parts of the program that are loaded when they are needed.
//!
//! The first chunk plays the first run and draws it. A link then loads the
//! [viewer](crate::app::viewer) and its lab, and the [laboratory](crate::app::laboratory) if it
//! tells no story. The [lazy UI](crate::app::lazy_ui) includes both chunks, and loads once a run is
//! drawn. The classroom, practice, the comparison of protocols, the view of logs and the editor of
//! the user's code load on first use.
//!
//! A part is a value with functions ([`LazyUi`], [`LabPage`] and the core's own
//! [parts](lockstep_core::lab::parts)); code reachable only through them goes into the part's file.
//! `main.rs` names the functions that return the parts, and `web/build/split.mjs` splits the
//! program.
//!
//! Natively, where the page is tested, all parts are there from the beginning.

use std::future::{Future, poll_fn};
use std::pin::Pin;
use std::sync::OnceLock;
use std::task::Poll;

use lockstep_core::lab::Lab;
use lockstep_core::lab::linearizability::Histories;
use lockstep_core::lab::parts::{
    Part as LabPart, Setup, install as install_lab, install_histories, install_setup,
};

use crate::app::classroom::Classroom;
use crate::app::comparing::Comparing;
use crate::app::laboratory::Laboratory;
use crate::app::lazy_ui::LazyUi;
use crate::app::practising::Practising;
use crate::app::recordings::Recordings;
use crate::app::viewer::Viewer;
use crate::app::writing::Workshop;
use crate::labs::{LabPage, PAGES};
use crate::shared::geometry::STAGES;
use crate::shared::run::stories::STORIES;
use crate::shared::run::truth;
use crate::shared::words::{LabWords, WORDS};
use crate::tools::new_run;
use crate::tools::new_run::lab::LabForm;
use crate::tools::quiz;
use crate::tools::quiz::LabQuiz;

/// A part that is loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// The code that opens a link and draws all of a story.
    Viewer,
    /// The laboratory's header, stage and timeline.
    Laboratory,
    /// What everybody needs, but not at once.
    LazyUi,
    /// What judges the histories of all labs: needed when a client has seen something.
    Judge,
    /// The views and updates of exercises and marking.
    Classroom,
    /// The view and updates of the comparison of protocols.
    Comparison,
    /// The view and updates of practice.
    Practice,
    /// The view and updates of recordings.
    Recordings,
    /// The editor of the user's code, and its test.
    Write,
    /// A lab with its texts. Raft's has only those, because its code is in the first chunk.
    Lab(Lab),
}

/// What a loaded lab brings along.
pub struct LabParts {
    /// Its protocol and its checks.
    pub core: &'static dyn LabPart,
    /// What it adds to the page.
    pub page: &'static dyn LabPage,
    /// Its words and stories.
    pub texts: &'static LabTexts,
    /// Fetches the engine that it needs before it is installed, if it runs users' code.
    pub engine: Option<fn() -> Coming>,
}

/// The texts of a lab. They load with the lab, or with the lazy UI chunk if that comes first.
pub struct LabTexts {
    /// The lab.
    pub lab: Lab,
    /// Its words.
    pub words: &'static dyn LabWords,
    /// The [payloads](lockstep_core::scenario::gallery::payloads) of its stories.
    pub stories: &'static [u8],
}

/// The contents of the viewer chunk.
pub struct ViewerParts {
    /// The viewer itself.
    pub viewer: &'static dyn Viewer,
    /// The full test of what captions take for granted.
    pub confirms: truth::Confirms,
    /// The setups of the other labs: enough to read a link of theirs.
    pub setups: &'static [&'static dyn Setup],
    /// The words of Raft, whose checks, settings and bugs other labs have too.
    pub raft_words: &'static dyn LabWords,
}

/// The contents of the lazy UI chunk.
pub struct LazyUiParts {
    /// The viewer, which it includes.
    pub viewer: &'static ViewerParts,
    /// The laboratory, which it includes.
    pub laboratory: &'static dyn Laboratory,
    /// The lazy UI itself.
    pub lazy_ui: &'static dyn LazyUi,
    /// The texts of all labs.
    pub texts: &'static [&'static LabTexts],
    /// What is to be found in each lab.
    pub quizzes: &'static [&'static dyn LabQuiz],
    /// How a new run of each lab is set up.
    pub forms: &'static [&'static dyn LabForm],
}

/// What judges the histories of the labs.
pub type Judges = &'static [&'static dyn Histories];

static JUDGES: OnceLock<()> = OnceLock::new();
static CLASSROOM: OnceLock<&'static dyn Classroom> = OnceLock::new();
static COMPARING: OnceLock<&'static dyn Comparing> = OnceLock::new();
static PRACTISING: OnceLock<&'static dyn Practising> = OnceLock::new();
static RECORDINGS: OnceLock<&'static dyn Recordings> = OnceLock::new();
static WORKSHOP: OnceLock<&'static dyn Workshop> = OnceLock::new();
static LAZY_UI: OnceLock<&'static dyn LazyUi> = OnceLock::new();
static VIEWER: OnceLock<&'static dyn Viewer> = OnceLock::new();
static LABORATORY: OnceLock<&'static dyn Laboratory> = OnceLock::new();

/// Installs the viewer chunk once it has loaded.
pub fn install_viewer(parts: &'static ViewerParts) {
    parts.setups.iter().copied().for_each(install_setup);
    truth::install(parts.confirms);
    WORDS.put(Lab::Raft, parts.raft_words);
    let _ = VIEWER.set(parts.viewer);
}

/// Installs the laboratory chunk once it has loaded.
pub fn install_laboratory(laboratory: &'static dyn Laboratory) {
    let _ = LABORATORY.set(laboratory);
}

/// Installs the lazy UI chunk once it has loaded.
pub fn install_lazy_ui(parts: &'static LazyUiParts) {
    install_viewer(parts.viewer);
    install_laboratory(parts.laboratory);
    parts.texts.iter().copied().for_each(install_texts);
    for lab in Lab::ALL {
        quiz::LABS.put(lab, parts.quizzes[lab as usize]);
        new_run::lab::LABS.put(lab, parts.forms[lab as usize]);
    }
    let _ = LAZY_UI.set(parts.lazy_ui);
}

/// Installs a lab's texts once they have loaded.
pub fn install_texts(texts: &'static LabTexts) {
    WORDS.put(texts.lab, texts.words);
    STORIES.put(texts.lab, texts.stories);
}

/// The judges have come.
pub fn install_judges(judges: &Judges) {
    judges.iter().copied().for_each(install_histories);
    let _ = JUDGES.set(());
}

/// Installs the classroom chunk once it has loaded.
pub fn install_classroom(classroom: &'static dyn Classroom) {
    let _ = CLASSROOM.set(classroom);
}

/// Installs the comparison chunk once it has loaded.
pub fn install_comparing(comparing: &'static dyn Comparing) {
    let _ = COMPARING.set(comparing);
}

/// Installs the practice chunk once it has loaded.
pub fn install_practising(practising: &'static dyn Practising) {
    let _ = PRACTISING.set(practising);
}

/// Installs the recordings chunk once it has loaded.
pub fn install_recordings(recordings: &'static dyn Recordings) {
    let _ = RECORDINGS.set(recordings);
}

/// Installs the editor's chunk once it has loaded.
pub fn install_workshop(workshop: &'static dyn Workshop) {
    let _ = WORKSHOP.set(workshop);
}

/// A lab has come.
pub fn install(parts: &'static LabParts) {
    install_lab(parts.core);
    install_page(parts.page);
    install_texts(parts.texts);
}

/// What a lab adds to the page has come.
pub fn install_page(page: &'static dyn LabPage) {
    STAGES.put(page.lab(), page);
    PAGES.put(page.lab(), page);
}

/// Returns the viewer chunk, if it has loaded.
#[must_use]
pub fn viewer() -> Option<&'static dyn Viewer> {
    #[cfg(not(target_family = "wasm"))]
    VIEWER.get_or_init(|| &crate::app::viewer::WholeViewer);
    VIEWER.get().copied()
}

/// Returns the laboratory chunk, if it has loaded.
#[must_use]
pub fn laboratory() -> Option<&'static dyn Laboratory> {
    #[cfg(not(target_family = "wasm"))]
    LABORATORY.get_or_init(|| &crate::app::laboratory::WholeLaboratory);
    LABORATORY.get().copied()
}

/// Returns the lazy UI, if it has loaded.
#[must_use]
pub fn lazy_ui() -> Option<&'static dyn LazyUi> {
    #[cfg(not(target_family = "wasm"))]
    LAZY_UI.get_or_init(|| &crate::app::lazy_ui::LAZY_UI);
    LAZY_UI.get().copied()
}

/// Returns the classroom chunk, if it has loaded.
#[must_use]
pub fn classroom() -> Option<&'static dyn Classroom> {
    #[cfg(not(target_family = "wasm"))]
    CLASSROOM.get_or_init(|| &crate::app::classroom::WholeClassroom);
    CLASSROOM.get().copied()
}

/// Returns the comparison chunk, if it has loaded.
#[must_use]
pub fn comparing() -> Option<&'static dyn Comparing> {
    #[cfg(not(target_family = "wasm"))]
    COMPARING.get_or_init(|| &crate::app::comparing::WholeComparing);
    COMPARING.get().copied()
}

/// Returns the practice chunk, if it has loaded.
#[must_use]
pub fn practising() -> Option<&'static dyn Practising> {
    #[cfg(not(target_family = "wasm"))]
    PRACTISING.get_or_init(|| &crate::app::practising::WholePractising);
    PRACTISING.get().copied()
}

/// Returns the recordings chunk, if it has loaded.
#[must_use]
pub fn recordings() -> Option<&'static dyn Recordings> {
    #[cfg(not(target_family = "wasm"))]
    RECORDINGS.get_or_init(|| &crate::app::recordings::WholeRecordings);
    RECORDINGS.get().copied()
}

/// Returns the editor's chunk, if it has loaded.
#[must_use]
pub fn workshop() -> Option<&'static dyn Workshop> {
    #[cfg(not(target_family = "wasm"))]
    WORKSHOP.get_or_init(|| &crate::app::writing::WholeWorkshop);
    WORKSHOP.get().copied()
}

/// Whether a part is there.
#[must_use]
pub fn is_here(part: Part) -> bool {
    match part {
        Part::Viewer => viewer().is_some(),
        Part::Laboratory => laboratory().is_some(),
        Part::LazyUi => lazy_ui().is_some(),
        Part::Classroom => classroom().is_some(),
        Part::Comparison => comparing().is_some(),
        Part::Practice => practising().is_some(),
        Part::Recordings => recordings().is_some(),
        Part::Write => workshop().is_some(),
        _ if cfg!(not(target_family = "wasm")) => true,
        Part::Judge => JUDGES.get().is_some(),
        Part::Lab(lab) => PAGES.has(lab) && STORIES.has(lab),
    }
}

/// A part on its way: `false` if it could not be had.
pub type Coming = Pin<Box<dyn Future<Output = bool>>>;

/// Fetches a part and puts it in its place.
#[derive(Clone, Copy, Debug)]
pub struct Fetch(pub fn(Part) -> Coming);

impl Fetch {
    /// Fetches the labs that a lab is made of, all at once. `None`: one could not be had.
    pub fn layers(self, lab: Lab) -> impl Future<Output = Option<()>> {
        let mut layers: Vec<_> = lab.layers().iter().map(|lab| self.0(Part::Lab(*lab))).collect();
        let mut have_come = true;
        poll_fn(move |context| {
            layers.retain_mut(|layer| {
                layer.as_mut().poll(context).map(|came| have_come &= came).is_pending()
            });
            if layers.is_empty() { Poll::Ready(have_come.then_some(())) } else { Poll::Pending }
        })
    }
}

impl PartialEq for Fetch {
    /// The page has one, and never another.
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
