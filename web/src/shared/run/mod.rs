//! The run that is shown: what every feature of the page reads, and what many of them change.
//!
//! A feature gets the [`Run`] and its own state, never the whole page: so it can be read without
//! the others. What it asks of them it says in words of its own, and the page does it.

pub mod action;
pub(crate) mod attribution;
pub mod embed;
pub mod focus;
pub mod history;
pub mod narration;
pub mod scene;
pub mod speed;
pub mod stories;
pub mod truth;
pub mod window;
pub(crate) mod words;

use std::rc::Rc;

use lockstep_core::lab::Session;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{Caption, Problem, Source, Wording};
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::process::NodeId;

pub use crate::shared::run::action::{Action, Play, Reason};
pub use crate::shared::run::scene::Scene;
pub use crate::shared::run::window::Surroundings;

use crate::shared::geometry::{Form, Layout, STAGES};
use crate::shared::run::focus::Focus;
use crate::shared::run::history::Watch;
use crate::shared::run::scene::{Narration, layout, listed};
use crate::shared::run::speed::{Speed, Tempo};
use crate::shared::table::Own;
use crate::shared::words::Language;

/// The run that is shown.
#[derive(Debug)]
pub struct Run {
    /// The run itself, with its history. It keeps no events: [`Session::events`] replays a few
    /// steps, and [`Session::reader`] reads a long stretch in slices.
    pub session: Session,
    /// Where it comes from.
    pub origin: Origin,
    /// How long it is worth watching, in microseconds; playing stops there once.
    pub until_us: u64,
    /// What its author says at some moments.
    pub captions: Rc<[Caption]>,
    /// What it is called; empty if nobody has given it a title.
    pub title: Wording,
    /// What it models that has happened.
    pub source: Option<Source>,
    /// Whether the last of it takes something for granted that is not so at the cursor.
    pub is_outdated: bool,
    /// Whether it is what its link says.
    pub replay: Replay,
    /// What is drawn of it.
    pub scene: Scene,
    /// How it is played.
    pub player: Player,
    /// What is inspected.
    pub selection: Option<Selection>,
    /// What is looked at among all that belongs together.
    pub focus: Focus,
    /// What is known of the clients' history.
    pub watch: Watch,
    /// What the window is like that it is shown in.
    pub window: Surroundings,
    /// Whether what clients asked for is listed.
    pub lists_operations: bool,
    /// The state of its map, which only the viewer chunk understands.
    pub map: Option<Own>,
}

impl Run {
    /// Draws the scene anew from where the run is.
    pub fn refresh(&mut self) {
        let is_unread = self.player.playing && !self.player.speed.can_be_read();
        let narration = if is_unread { Narration::Silent } else { Narration::LastStep };
        let is_moving = self.player.playing || self.session.is_travelling();
        let listed = listed(self.lists_operations, is_moving);
        self.scene = self.scene.next(&self.session, narration);
        let is_hurried = is_unread && !self.window.reduced_motion;
        let hurried_ms = is_hurried.then_some(self.player.drawn_ms);
        self.scene.operations.update(&self.session, listed, hurried_ms);
        self.judge();
    }

    /// Draws the scene of another run, or of this one as it stands in a story.
    pub fn draw(&mut self, is_told: bool) {
        let room = self.window.room();
        self.scene = Scene::of(&self.session, room, self.lists_operations, is_told);
        self.judge();
    }

    /// A copy that is drawn as in a story, in this form, with nothing selected or played.
    #[must_use]
    pub fn copy(&self, form: Form) -> Self {
        Self {
            session: self.session.clone(),
            captions: Rc::clone(&self.captions),
            title: self.title.clone(),
            source: self.source.clone(),
            scene: Scene::of(&self.session, form.into(), false, true),
            player: Player::default(),
            selection: None,
            focus: Focus::default(),
            watch: Watch::default(),
            window: Surroundings { form, stage_px: None, ..self.window },
            map: self.map.clone(),
            ..*self
        }
    }

    /// Puts everything where it stands in a story, or in the laboratory.
    pub fn lay_out(&mut self, is_told: bool) {
        let was_layer = self.scene.layout.lab != self.scene.lab;
        self.scene.layout = layout(&self.session, self.window.room(), is_told).into();
        if was_layer {
            self.focus = Focus::default();
            self.refresh();
        }
    }

    /// Moves everything on the stage into a room of another size.
    pub fn resize(&mut self, size_px: [u32; 2]) {
        self.window.stage_px = Some(size_px);
        self.lay_out_like(&Rc::clone(&self.scene.layout));
    }

    /// Lays the stage out in its present room, with the same kind of picture as `like`.
    pub fn lay_out_like(&mut self, like: &Layout) {
        let layout = STAGES.of(self.scene.lab).resized(&self.session, like, self.window.room());
        // The view has only the messages of nodes that are on the stage.
        let has_other_nodes = layout.bodies() != self.scene.layout.bodies();
        self.scene.layout = layout.into();
        if has_other_nodes {
            self.refresh();
        }
    }

    /// What the lanes are painted for.
    #[must_use]
    pub fn aspect(&self) -> u8 {
        STAGES.of(self.scene.lab).aspect(&self.scene.layout, self.focus.line)
    }

    /// Whether it is told as a story, and not in the laboratory.
    #[must_use]
    pub fn is_told(&self) -> bool {
        self.scene.layout.told
    }

    /// What the branches are called in a language.
    #[must_use]
    pub fn branch_names(&self, language: Language) -> Vec<&str> {
        self.session.branch_names().iter().map(|name| language.branch(name)).collect()
    }
}

/// Where a run comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The gallery.
    Gallery(Story),
    /// A link.
    Link,
    /// A file.
    File,
    /// Set up on the page.
    Own,
}

impl Origin {
    /// Its name for programs, and in the browser's memory: a story's own, or what it is.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Gallery(story) => story.name(),
            Self::Link => "link",
            Self::File => "file",
            Self::Own => "own",
        }
    }

    /// The origin of this name.
    #[must_use]
    pub fn of_name(name: &str) -> Option<Self> {
        let stories = Story::ALL.into_iter().map(Self::Gallery);
        stories.chain([Self::Link, Self::File, Self::Own]).find(|origin| origin.name() == name)
    }
}

/// Whether a run is what its link says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replay {
    /// Nothing was said about it.
    Unclaimed,
    /// It is on its way to where its digest is known; made by this version of the engine, or not.
    Underway {
        /// The digest that its author saw.
        expected: u64,
        /// Whether this version of the engine made it.
        same_engine: bool,
    },
    /// The digests agree.
    Verified(u64),
    /// The digests differ, though the engine is the same.
    Differs {
        /// The author's.
        expected: u64,
        /// This page's.
        found: u64,
    },
    /// The digests differ, and another version of the engine made it.
    OtherEngine,
}

/// How the run is played.
#[derive(Clone, Debug, Default)]
pub struct Player {
    /// Whether time passes.
    pub playing: bool,
    /// How fast.
    pub speed: Speed,
    /// How fast a story is told.
    pub tempo: Tempo,
    /// The frame before, in milliseconds of the browser's clock; `None` where time stood still.
    pub last_frame_ms: Option<f64>,
    /// When the stage was last redrawn while playing, by the same clock.
    pub drawn_ms: f64,
    /// Whether a finger holds the cursor.
    pub is_held: bool,
    /// Whether it has set out for another moment since the last frame.
    pub is_led: bool,
    /// From which time on the cursor looks as if it were under that finger, in microseconds.
    pub near_us: Option<u64>,
    /// The time that the cursor was last sent to, if it was sent to a time and not to a step, with
    /// the session's revision then.
    pub sought: Option<(u64, u64)>,
    /// What is left of the last frame's time: less than a microsecond of the run.
    pub remainder_us: f64,
    /// The limit that the run has come to: the person is to be told.
    pub limit: Option<Problem>,
    /// The number of choices without effect that have been warned of.
    pub warned: usize,
}

/// What is inspected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    /// A server or a client.
    Node(NodeId),
    /// A message, on its way or long gone.
    Message(MessageId),
    /// An event of the branch that the cursor is on.
    Event(EventId),
}
