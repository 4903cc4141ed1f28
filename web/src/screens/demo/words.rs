//! The texts of the demo. Its sentences are the captions of its story.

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

    /// Says which scene is shown, after the demo's title.
    pub(super) fn demo_place(self, scene: Scene) -> String {
        let (title, number, scenes) =
            (self.story(Story::DEMO), scene as usize + 1, Scene::ALL.len());
        say!(self, "{title} · {number} of {scenes}")
    }
}
