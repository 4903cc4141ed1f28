//! What can happen to the page: everything that a person, the browser or the page's API can do.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::process::NodeId;

use crate::app::languages;
use crate::app::model::{Dialog, Theme};
use crate::app::parts::Part;
use crate::labs;
use crate::player::interventions;
use crate::player::interventions::Command;
use crate::player::map;
use crate::player::timeline;
use crate::screens::catalogue;
use crate::screens::code_editor;
use crate::screens::comparison;
use crate::screens::exercise;
use crate::screens::exercise_editor;
use crate::screens::list;
use crate::screens::marking;
use crate::screens::practice;
use crate::screens::recording;
use crate::screens::side_by_side;
use crate::screens::story;
use crate::screens::story_editor;
use crate::screens::tour;
use crate::shared::geometry::Form;
use crate::shared::run;
use crate::shared::run::embed::{Control, Embed};
use crate::shared::run::history::Picked;
use crate::shared::run::{Play, Selection};
use crate::shared::worker::Answer;
use crate::tools::branches;
use crate::tools::by_hand;
use crate::tools::film;
use crate::tools::futures;
use crate::tools::inspect;
use crate::tools::inspect::Tab;
use crate::tools::metrics;
use crate::tools::moves;
use crate::tools::new_run;
use crate::tools::quiz;
use crate::tools::saved;
use crate::tools::saved::trail;
use crate::tools::search;
use crate::tools::tuning;

/// Something that happened.
#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "actions are few and are not kept")]
pub enum Action {
    /// The browser is about to draw; its clock, in milliseconds.
    Frame(f64),
    /// Something about playing.
    Play(Play),
    /// Something about how the run is told.
    Story(story::Action),
    /// Something was selected, or nothing.
    Select(Option<Selection>),
    /// A server or client was clicked: what that means depends on the tool in hand.
    Touch(NodeId),
    /// A message is pointed at, or none any more.
    Light(Option<MessageId>),
    /// An operation of a client is looked at, or none any more.
    Pick(Option<Picked>),
    /// A slice of the clients' history is to be judged.
    Judge,
    /// The next message on its way is to be selected.
    SelectNextMessage,
    /// The next client is to be selected.
    SelectNextClient,
    /// A person does something to the run.
    Interventions(interventions::Action),
    /// An input to a run that is led by hand.
    ByHand(by_hand::Action),
    /// Undo, redo, or a change of a move.
    Moves(moves::Action),
    /// Another run is to be shown.
    Open(Open),
    /// A link to this moment is wanted.
    Share,
    /// The browser copied the link, or would not.
    Copied {
        /// The whole link.
        link: String,
        /// Whether it is in the clipboard.
        copied: bool,
    },
    /// The run is to be saved as a file.
    Save,
    /// The cursor goes to another branch.
    Branch(usize),
    /// The cursor goes to the next branch.
    NextBranch,
    /// Something about names, notes or comparisons.
    Branches(branches::Action),
    /// Something in a lab's part of the page.
    Labs(labs::Action),
    /// Something is looked for.
    Search(search::Action),
    /// Something about the page itself.
    Page(Page),
    /// Something about the timeline.
    Timeline(timeline::Action),
    /// Something about marking hand-ins.
    Marking(marking::Action),
    /// An input to the map.
    Map(map::Action),
    /// Something about metrics.
    Metrics(metrics::Action),
    /// Something about futures.
    Futures(futures::Action),
    /// Something about saved runs.
    Saved(saved::Action),
    /// The browser says something of its history and its memory.
    Trail(trail::Action),
    /// Something about the form of a new run.
    NewRun(new_run::Action),
    /// Something about the bug that is to be found.
    Quiz(quiz::Action),
    /// An input to the comparison of protocols.
    Comparison(comparison::Action),
    /// Something about the logs of a real system.
    Recording(recording::Action),
    /// An input to the search for better settings.
    Tuning(tuning::Action),
    /// An input to practice.
    Practice(practice::Action),
    /// An input of a student who works on an exercise.
    Exercise(exercise::Action),
    /// An input to "My list", or to the list that is followed.
    List(list::Action),
    /// A story is looked for.
    Find(catalogue::Action),
    /// A part of the tour leads into the laboratory.
    Tour(tour::Action),
    /// Something about what is written.
    Author(story_editor::Action),
    /// An input of the exercise editor.
    ExerciseEditor(exercise_editor::Action),
    /// Something about the film.
    Film(film::Action),
    /// An input to the dialog that saves a picture.
    Still(film::still::Action),
    /// An input to the runs side by side.
    SideBySide(side_by_side::Action),
    /// An input to the editor of the user's code.
    Write(code_editor::Action),
    /// A part of the program has come.
    Arrived(Part),
    /// A part of the program could not be had.
    Missed(Part),
    /// A part of the program is to be fetched.
    Fetch(Part),
    /// The tables with the translations for a part of the program have arrived.
    Texts(String),
}

/// Another run.
#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "actions are few and are not kept")]
pub enum Open {
    /// What the page begins with.
    Welcome,
    /// A story of the gallery.
    Story(Story),
    /// The run that is shown, by the rules of today.
    TodaysRules,
    /// Another lab: its first story.
    Lab(Lab),
    /// What a link says, with or without `#`.
    Link(String),
    /// The browser has gone there by itself: the state of that entry, and its address's fragment.
    Visit(Option<String>, String),
    /// The bytes of a file, for the web worker to read.
    File(Vec<u8>),
    /// Files that the user has dropped or chosen, a scenario or logs, with the start of the first.
    Chosen(Vec<web_sys::File>, Vec<u8>),
    /// The web worker's result of reading a file: its link, or an error message.
    Read(Answer),
    /// The web worker's reason for failing to write a file.
    Unwritten(String),
    /// This is to be done as soon as the file is open that is being read, if one is.
    Then(Play),
}

/// The page itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Page {
    /// Something about languages.
    Language(languages::Action),
    /// The other theme.
    OtherTheme,
    /// The page around this one wants this theme, or leaves it to the person.
    HostTheme(Option<Theme>),
    /// Projector mode begins or ends.
    Projector(bool),
    /// One or the other.
    ToggleProjector,
    /// A page of the side panel.
    Tab(Tab),
    /// The next page of the side panel.
    NextTab,
    /// The details open or close.
    Details(bool),
    /// The first page is shown.
    Home,
    /// The list of stories is shown.
    Stories,
    /// A dialog opens.
    Dialog(Dialog),
    /// The link of this moment is shown as a QR code.
    ShowCode,
    /// The run is printed; a story as a handout.
    Print,
    /// The dialog closes.
    CloseDialog,
    /// Whatever is open closes: a dialog, a tool, the sheet, a notice, the selection.
    Escape,
    /// The notice has been read.
    Dismiss,
    /// The notice has been there for long enough, unless it is one that stays.
    Expire,
    /// The window has become another.
    Window(Window),
}

/// What can become of the window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Window {
    /// It has room for another form of the stage.
    Form(Form),
    /// The page leaves this width and height for the drawing, in pixels at the usual text size.
    Stage([u32; 2]),
    /// Its reader wants all of a drawing that is too large for that, or no longer.
    Whole(bool),
    /// It has become low, or is no longer.
    Low(bool),
    /// It has become broad, or is no longer.
    Broad(bool),
    /// The user prefers reduced motion, or no longer does.
    ReducedMotion(bool),
    /// The system's theme is dark, or no longer.
    Dark(bool),
    /// The page is about to be printed, or no longer.
    Print(bool),
}

impl Action {
    /// Whether a person may do it in an embedded page: what there is a control for, and looking
    /// around.
    #[must_use]
    pub fn is_allowed(&self, embed: Embed) -> bool {
        match self {
            Self::Play(Play::Start | Play::Stop | Play::Toggle) => embed.has(Control::Play),
            Self::Play(Play::Step(_))
            | Self::Branches(branches::Action::Previous | branches::Action::Next) => {
                embed.has(Control::Step)
            }
            Self::Play(Play::Speed(_) | Play::Faster(_)) => embed.has(Control::Speed),
            Self::Play(Play::Seek(_) | Play::SeekBy(_) | Play::SeekEdge) => true,
            Self::Branch(_) | Self::NextBranch => embed.has(Control::Branch),
            Self::Page(Page::Language(action)) => matches!(action, languages::Action::Next),
            Self::Page(page) => matches!(page, Page::Escape | Page::OtherTheme | Page::Dismiss),
            Self::Touch(_)
            | Self::Select(_)
            | Self::Light(_)
            | Self::Pick(_)
            | Self::SelectNextMessage
            | Self::SelectNextClient
            | Self::Timeline(_)
            | Self::Fetch(_)
            | Self::Saved(saved::Action::OpenAlone) => true,
            Self::Interventions(_) | Self::ByHand(_) | Self::Moves(_) => embed.has(Control::Act),
            _ => false,
        }
    }
}

impl From<run::Action> for Action {
    fn from(action: run::Action) -> Self {
        match action {
            run::Action::Play(play) => Self::Play(play),
            run::Action::Select(selection) => Self::Select(selection),
            run::Action::Touch(node) => Self::Touch(node),
            run::Action::Light(message) => Self::Light(message),
            run::Action::Pick(operation) => Self::Pick(operation),
            run::Action::Branch(branch) => Self::Branch(branch),
        }
    }
}

impl From<inspect::Action> for Action {
    /// What is done in the side panel concerns other features.
    fn from(action: inspect::Action) -> Self {
        match action {
            inspect::Action::Show(tab) => Self::Page(Page::Tab(tab)),
            inspect::Action::Search(action) => Self::Search(action),
            inspect::Action::Interventions(action) => Self::Interventions(action),
            inspect::Action::Futures(action) => Self::Futures(action),
        }
    }
}

impl From<Command> for Action {
    /// An intervention is asked for.
    fn from(command: Command) -> Self {
        Self::Interventions(interventions::Action::Do(command))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_does_nothing_that_has_no_control() {
        let bare = Embed::of_query("?embed&controls=").expect("it is embedded");
        let crash = Action::from(Command::Crash);
        for refused in [&crash, &Action::Play(Play::Toggle), &Action::Saved(saved::Action::Show)] {
            assert!(!refused.is_allowed(bare), "{refused:?}");
        }
        assert!(Action::Play(Play::Seek(0)).is_allowed(bare));
        assert!(
            Action::Fetch(Part::LazyUi).is_allowed(bare),
            "what did not come is asked for again"
        );
        let acting = Embed::of_query("?embed&controls=act").expect("it is embedded");
        assert!(crash.is_allowed(acting) && !Action::Share.is_allowed(acting));
    }
}
