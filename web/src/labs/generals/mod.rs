//! The page's part of the two generals lab.

pub mod form;
mod lost;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod view;
pub(crate) mod words;

use lockstep_core::check::LaneState;
use lockstep_core::lab::LabView;
use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Event, Lab, Session};
use lockstep_core::labs::generals::GeneralView;
use lockstep_core::raft::participant::Timer;
use lockstep_core::registry::messages::OwnMessageView;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::transaction::Transaction;
use yew::prelude::*;

use crate::labs::{Action, LabPage, Shown};
use crate::player::interventions::{Command, Deed, fire, selected_node};
use crate::shared::geometry::{Area, Form, LOWEST, LabStage, Lane, Layout, Point, Room};
use crate::shared::run::{Reason, Run};
use crate::shared::table::Own;
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_icon;
use crate::shared::ui::kinds::Group;
use crate::shared::words::{Language, tr};
use crate::tools::inspect::Tab;

pub(crate) use crate::labs::generals::form::FORM;
pub(crate) use crate::labs::generals::words::WORDS;

#[derive(Debug)]
pub struct GeneralsPage;

/// The generals lab's entry in the registry.
pub static GENERALS: GeneralsPage = GeneralsPage;

/// The width and height of a general's card.
const CARD: (f64, f64) = (230.0, 100.0);
/// Half the width of the widest message, with a gap.
const HALF_MESSAGE: f64 = 72.0;
/// The number of steps searched for a lost message. A run has about a dozen.
const STEPS_SEARCHED: u64 = 100;

fn own(view: &LabView) -> &[GeneralView] {
    view.generals().expect("it is a lab of generals")
}

impl LabStage for GeneralsPage {
    fn lab(&self) -> Lab {
        Lab::Generals
    }

    /// Places the generals left and right, or one above the other on a phone.
    fn layout(&self, _: &Session, room: Room) -> Layout {
        let (width, height) = match room.form {
            Form::Wide => room.filled_by_few(780.0, LOWEST),
            Form::Narrow => (366.0, 380.0),
        };
        let places = match room.form {
            Form::Wide => [(128.0, height * 0.55), (width - 128.0, height * 0.55)],
            Form::Narrow => [(width / 2.0, 100.0), (width / 2.0, height - 52.0)],
        };
        let others = places.map(|(x, y)| Area::around(Point::new(x, y), CARD).card()).into();
        let frame = Layout::frame(2, room.form);
        Layout { width, height, others, speakers: Some(1), lab: Lab::Generals, ..frame }
    }

    fn told_layout(&self, session: &Session, room: Room) -> Layout {
        Layout { told: true, ..self.layout(session, room) }
    }

    fn lately(&self) -> u64 {
        STEPS_SEARCHED
    }

    fn lately_seen(&self, lately: &[Event]) -> Option<Own> {
        lost::last_in(lately).map(Own::new)
    }

    /// Shortens a horizontal way, so that a message's label covers neither card.
    fn way(&self, layout: &Layout, message: &MessageView) -> Option<Lane> {
        let link = layout.link(message.id.from.index(), message.id.to.index());
        let share = HALF_MESSAGE / link.from.distance(link.to);
        (layout.form == Form::Wide).then(|| Lane::straight(link.at(share), link.at(1.0 - share)))
    }
}

impl LabPage for GeneralsPage {
    fn head(&self, language: Language, view: &LabView) -> (String, String) {
        let [headline, remark] = language.generals_situation(own(view));
        (headline.to_owned(), remark.to_owned())
    }

    fn legend(&self, _: &Run, page: &Page<Action>) -> Html {
        use LaneState::{Attacking, Down, StayingBack, Waiting};
        let item = |state| {
            let word = page.language.lane_state(state);
            html! { <li key={word}>{ state_icon(state) }{ word }</li> }
        };
        html! {
            <ul class="legend" aria-label={tr!(page.language, "Legend")}>
                { for [Waiting, Attacking, StayingBack, Down].map(item) }
            </ul>
        }
    }

    fn backdrop(&self, shown: &Shown<'_>, page: &Page<Action>) -> Html {
        view::hour(shown, page.language)
    }

    fn cast(&self, shown: &Shown<'_>, page: &Page<Action>) -> Html {
        let generals = own(&shown.run.scene.view).iter();
        html! {
            <>
                <g>{ for generals.map(|general| view::card(shown, page, general)) }</g>
                <g>{ for lost::mark(shown.run, page.language) }</g>
            </>
        }
    }

    fn says(
        &self,
        shown: &Shown<'_>,
        message: &MessageView,
        _: Option<Transaction>,
    ) -> Option<AttrValue> {
        let Some(OwnMessageView::Number(number)) = message.own else { return None };
        Some(shown.language.generals_message(number).into())
    }

    /// Offers no filter, because the only messages are the plan and its confirmations.
    fn groups(&self) -> &'static [Group] {
        &[]
    }

    /// Hides the tabs of logs, clients and Raft's rules.
    fn tab(&self, language: Language, tab: Tab) -> Option<&'static str> {
        match tab {
            Tab::Logs | Tab::Clients | Tab::Rules => None,
            _ => Some(language.tab(tab)),
        }
    }

    fn inspect(&self, shown: &Shown<'_>, page: &Page<Action>, node: NodeId) -> Option<Html> {
        let general = own(&shown.run.scene.view).iter().find(|general| general.node == node)?;
        Some(view::inspected(shown, page, general))
    }

    /// Makes "Time out" fire a general's only timer, which is the time of the attack.
    fn deed(&self, run: &Run, command: Command) -> Option<Result<Deed, Reason>> {
        let time_out = || {
            let node = selected_node(run)?;
            let choice = fire(run, node, Timer::Work)?;
            let runs = !run.session.timers(node).is_empty();
            if runs { Ok(Deed::Make(choice)) } else { Err(Reason::NoTimer) }
        };
        (command == Command::TimeOut).then(time_out)
    }
}
