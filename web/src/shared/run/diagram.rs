//! The reader's choice between the picture and the diagram, and the diagram's overlays.
//!
//! Both fit side by side in a window of at least 1,000 pixels, and from 1,240 on a lab opens with
//! both. A link keeps the choice, and a handout then has each step's diagram.

use lockstep_core::scenario::show::{Overlay, Show, View};

use crate::shared::geometry::{Form, STAGES};
use crate::shared::run::{Origin, Run};

/// The choice for the open run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DiagramChoice {
    /// The view that the reader or the run's link has asked for.
    pub(crate) view: Option<View>,
    /// The view that the reader has chosen last, in any run. A lab opens with it.
    pub(crate) preferred: Option<View>,
    /// For each overlay, whether it is on.
    overlays: [bool; Overlay::ALL.len()],
}

impl DiagramChoice {
    /// Takes over what a scenario asks for.
    pub(crate) fn adopt(&mut self, show: Option<&Show>) {
        self.view = show.and_then(|it| it.view);
        self.overlays = Overlay::ALL.map(|own| show.is_some_and(|it| it.overlays.contains(&own)));
    }

    pub(crate) const fn has(self, overlay: Overlay) -> bool {
        self.overlays[overlay as usize]
    }

    /// Switches an overlay. One kind of stamps replaces the other.
    pub(crate) fn toggle(&mut self, overlay: Overlay) {
        let (is_on, stamps) = (!self.has(overlay), [Overlay::Lamport, Overlay::Vector]);
        if stamps.contains(&overlay) {
            stamps.into_iter().for_each(|it| self.overlays[it as usize] = false);
        }
        self.overlays[overlay as usize] = is_on;
    }

    /// Lists the overlays that are on.
    pub(crate) fn overlays(self) -> Vec<Overlay> {
        Overlay::ALL.into_iter().filter(|it| self.has(*it)).collect()
    }
}

impl Run {
    /// Returns the choice that holds now. In a story, the step makes it.
    pub(crate) fn diagram_choice(&self) -> DiagramChoice {
        let mut choice = self.window.diagram;
        if self.is_told() {
            choice.adopt(self.step_show());
        } else if self.origin == Origin::Own
            && self.answers_moves
            && self.window.embed.is_none()
            // Inboxes need the picture's whole room.
            && !self.scene.view.manual
        {
            choice.view = choice.view.or(choice.preferred).or(Some(View::Both));
        }
        choice
    }

    /// Tells whether the window has room for the picture and the diagram together.
    pub(crate) fn has_room_for_both(&self) -> bool {
        self.window.broad && self.window.form == Form::Wide && !self.is_told()
    }

    /// Tells whether a phone shows the diagram where a larger window would show both.
    fn has_diagram_for_both(&self) -> bool {
        self.window.form == Form::Narrow
            && !self.is_told()
            && !self.scene.view.manual
            && STAGES.of(self.scene.layout.lab).prefers_diagram()
    }

    /// Tells whether the run can have a diagram.
    pub(crate) fn may_have_diagram(&self) -> bool {
        !self.window.has_columns
    }

    /// Returns the view that is shown. A cramped window has both only if that is asked for.
    pub(crate) fn view(&self) -> View {
        let DiagramChoice { view, preferred, .. } = self.window.diagram;
        let is_wanted = !self.window.cramped || view.or(preferred).is_some();
        match self.diagram_choice().view.filter(|_| self.may_have_diagram()) {
            Some(View::Both) if is_wanted && self.has_room_for_both() => View::Both,
            Some(View::Both) if self.has_diagram_for_both() => View::Diagram,
            Some(View::Diagram) => View::Diagram,
            _ => View::Picture,
        }
    }
}
