//! The texts of the demo. Its sentences are the captions of its story.

use lockstep_core::lab::NodeName;
use lockstep_core::scenario::gallery::Story;

use crate::screens::demo::scenes::Scene;
use crate::shared::words::{Language, say, tr};

impl Language {
    /// Names a scene.
    pub(super) fn scene(self, scene: Scene) -> &'static str {
        match scene {
            Scene::Election => tr!(self, "Election", context = "scene of the demo"),
            Scene::Order => tr!(self, "An order", context = "scene of the demo"),
            Scene::Deadlock => tr!(self, "Deadlock", context = "scene of the demo"),
            Scene::Coherence => tr!(self, "Cache", context = "scene of the demo"),
            Scene::Redelivery => tr!(self, "Redelivery", context = "scene of the demo"),
            Scene::Crash => tr!(self, "A crash", context = "scene of the demo"),
            Scene::Figures => tr!(self, "The rush", context = "scene of the demo"),
            Scene::Survived => tr!(self, "Survived", context = "scene of the demo"),
        }
    }

    /// Labels the way from a scene to its part of the tour.
    pub(super) fn more_about(self, scene: Scene) -> &'static str {
        match scene {
            Scene::Election => tr!(self, "More: elections"),
            Scene::Order => tr!(self, "More: the five layers"),
            Scene::Deadlock => tr!(self, "More: what locks promise"),
            Scene::Coherence => tr!(self, "More: what caches promise"),
            Scene::Redelivery => tr!(self, "More: what queues promise"),
            Scene::Crash => tr!(self, "More: what survives a crash"),
            Scene::Figures => tr!(self, "More: the metrics"),
            Scene::Survived => tr!(self, "More: which claims hold"),
        }
    }

    /// Says whether the machines can grant locks. `leader` is the machine that leads, if any.
    pub(crate) fn demo_leader(self, leader: Option<NodeName>) -> String {
        match leader {
            Some(leader) => say!(self, "{leader} leads."),
            None => tr!(self, "Nobody leads, so no lock is granted.").to_owned(),
        }
    }

    /// Says which scene is shown, after the demo's title.
    pub(super) fn demo_place(self, scene: Scene) -> String {
        let (title, number, scenes) =
            (self.story(Story::DEMO), scene as usize + 1, Scene::ALL.len());
        say!(self, "{title} · {number} of {scenes}")
    }
}
