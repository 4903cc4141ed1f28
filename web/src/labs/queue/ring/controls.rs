//! The controls of the ring's picture, and the switch that both pictures have.

use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::labs::queue::protocol::setting::Setting;
use lockstep_core::labs::queue::protocol::setup::HEARTBEAT_US;
use lockstep_core::labs::queue::view::BrokerView;
use lockstep_core::scenario::show::Element;
use yew::{Callback, classes};

use super::geometry::{BUTTON, switch_area};
use super::{Picture, is_shown};
use crate::labs::queue::update::Deal;
use crate::labs::queue::verbs::membership;
use crate::labs::switch::{Side, Switch};
use crate::labs::{Action, Shown};
use crate::player::interventions;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, fitted, group, hit, list, rect, text};
use crate::shared::run::{self, Play};
use crate::shared::ui::Page;

/// The numbers of points per broker that are offered.
const POINTS: [u64; 4] = [1, 4, 16, 256];
const POINTS_WIDTH: f64 = 148.0;
/// The greatest height of a button's visible part. A finger's target is higher.
const MAX_HEIGHT: f64 = 30.0;

/// Returns the visible part of a button, or of a switch.
fn face(target: Area) -> Area {
    Area::around(target.centre(), (target.width, (target.height - 2.0).min(MAX_HEIGHT)))
}

/// Draws the switch between the lines and the ring. A single broker has no ring.
pub(in crate::labs::queue) fn switch(shown: &Shown<'_>, page: &Page<Action>) -> Item {
    let layout = &shown.run.scene.layout;
    let has_ring = shown.run.session.names().servers > 1 || is_shown(layout);
    if !has_ring || !shown.run.draws(Element::Switches) {
        return Item::default();
    }
    let target = switch_area(layout);
    let area = face(target);
    let [label, lines, ring] = page.language.picture_switch();
    let side = |text: &str, is_ring: bool| Side {
        text: text.to_owned(),
        label: None,
        area: area.column(is_ring.into(), 2),
        is_pressed: is_ring == is_shown(layout),
        action: Deal::ShowRing(is_ring).into(),
    };
    let switch = Switch { class: "picture-switch", label: Some(label), area, target };
    switch.item(page, &[side(lines, false), side(ring, true)])
}

impl Picture<'_> {
    /// Draws the button that removes a broker from the ring or adds it.
    pub(super) fn membership_button(&self, broker: &BrokerView) -> Option<Item> {
        let (language, places) = (self.page.language, self.places);
        let call = membership(self.view, language, broker).filter(|_| self.has_buttons())?.call;
        let text = language.ring_membership(broker.member);
        let x = places.rows.left + places.rows.width - BUTTON / 2.0;
        let area =
            Area::around(Point::new(x, places.disc(broker.node.0).y), (BUTTON, places.pitch));
        let label = language.with_label(&broker.name, text);
        let action = Action::Interventions(interventions::Action::Call(call));
        let class = classes!("ring-change", "screen-only", (!broker.member).then_some("joins"));
        let words = fitted("", area.centre(), Font::BOLD, &[text], area.width - 2.0);
        let parts = [hit(area), rect("face", face(area), 7.0).role(Role::Sign), words];
        Some(group(class, [group("ring-button", parts).button(self.page, action).named(label)]))
    }

    /// Draws the heading of the rows, with the choice of the number of points per broker.
    pub(super) fn points_control(&self) -> Item {
        let (language, heading) = (self.page.language, self.places.heading);
        let setting = AnySetting::from(Setting::Points);
        let now = self.shown.run.session.setting(setting);
        let area = Area { left: heading.right() - POINTS_WIDTH, width: POINTS_WIDTH, ..heading };
        // The keeper applies a setting at its next heartbeat, so the run moves on past that.
        let (dispatch, run) = (self.page.dispatch.clone(), self.page.run.clone());
        let is_manual = self.shown.run.scene.view.manual;
        let dispatch = Callback::from(move |action| {
            dispatch.emit(action);
            if !is_manual {
                run.emit(run::Action::Play(Play::SeekBy(2 * HEARTBEAT_US.cast_signed())));
            }
        });
        let page = Page { dispatch, ..self.page.clone() };
        let side = |(points, nth): (u64, u8)| Side {
            text: points.to_string(),
            label: None,
            area: face(area).column(nth, 4),
            is_pressed: now == Some(points),
            action: Action::Interventions(interventions::Action::Set(setting, points)),
        };
        let sides: Vec<Side> = POINTS.into_iter().zip(0..).map(side).collect();
        let (y, [title, label]) = (heading.centre().y, language.ring_heading());
        let switch =
            Switch { class: "points-switch", label: Some(label), area: face(area), target: area };
        let title = text("heading", Point::new(heading.left, y), Font::BOLD.start(), title);
        let control = (self.has_buttons() && self.has_circle()).then(|| {
            let label = text("before", Point::new(area.left - 8.0, y), Font::PLAIN.end(), label);
            group("ring-change screen-only", [label, switch.item(&page, &sides)])
        });
        list([(!self.places.is_narrow).then_some(title).into(), control.into()])
    }
}
