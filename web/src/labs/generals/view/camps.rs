//! The generals' camps and armies.

use lockstep_core::check::LaneState;
use lockstep_core::labs::generals::GeneralView;
use yew::classes;

use crate::labs::generals::layout::Valley;
use crate::labs::generals::view::{SIDES, large, state};
use crate::labs::generals::{attackers, own};
use crate::labs::{Action, Shown};
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::Point;
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, Role, disc, fitted, group, list, path, text};
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_class;

const TENT: &str = "M-37 0l7-22L0-44l30 22 7 22H11L0-27-11 0z";
const FLAG: &str = "M0-43v-15l14 4-14 4";
/// Three soldiers with spears, who face to the right.
const SOLDIERS: &str = "M-22 0v-11a5 5 0 0 1 10 0V0zM-6 0v-11a5 5 0 0 1 10 0V0z\
    M10 0v-11a5 5 0 0 1 10 0V0zM-17-17a4 4 0 1 1 .1 0M-1-17a4 4 0 1 1 .1 0M15-17a4 4 0 1 1 .1 0";
const SPEARS: &str = "M-11-5l4-27M5-5l4-27M21-5l4-27";

/// Returns the transform that turns a figure towards the valley, and fits it to the picture.
fn facing(valley: Valley, general: usize) -> String {
    let scale = if valley.is_wide { "1" } else { ".68" };
    format!("scale({}{scale} {scale})", if general == 0 { "" } else { "-" })
}

/// Draws a general's tent, and below it his name, his state and the messages that he has or needs.
pub(super) fn camp(
    shown: &Shown<'_>,
    page: &Page<Action>,
    valley: Valley,
    general: &GeneralView,
) -> Item {
    let (index, language, state) = (general.node.index(), shown.language, state(general));
    let card = shown.run.scene.layout.card(index);
    let [has, needs] = language.generals_known(general);
    // The picture makes no prediction: it would answer a story's question, or reveal a bug.
    let status = match state {
        LaneState::Waiting => language.generals_needs(general),
        _ => language.lane_state(state).to_owned(),
    };
    let lacks_reply = state == LaneState::StayingBack && general.heard.is_some();
    let (label, value) = if lacks_reply { needs } else { has };
    let tent = if valley.is_wide { valley.side - 118.0 } else { 27.0 };
    let tent = Point::new(valley.inset(index, tent), valley.plateau);
    let top =
        if valley.is_wide { f64::midpoint(valley.plateau, card.bottom()) - 28.0 } else { card.top };
    let outage = Outage::of(general.up, general.paused);
    let at = |drop: f64| Point::new(valley.inset(index, 10.0), top + drop);
    let (room, fact) = (card.width - 8.0, language.with_label(label, &value));
    let [plain, bold] =
        [Font::PLAIN, Font::BOLD].map(|font| if index == 0 { font.start() } else { font.end() });
    // On a phone, the badge of an outage stands in the line of the name.
    let indent = if index == 1 && !valley.is_wide && outage.is_some() { -12.0 } else { 0.0 };
    let name = language.generals_name(general.name);
    let figure = list([
        disc("hit", Point::new(0.0, -24.0), 36.0).role(Role::Hollow),
        path("tent", TENT),
        general.up.then(|| path("banner", FLAG)).into(),
    ]);
    let content = [
        list([figure.with("transform", facing(valley, index))]).at(tent),
        text("camp-name", at(11.0).shifted(indent, 0.0), bold.sized(14.0), &name),
        large(
            "camp-state state",
            at(30.0),
            bold.sized(if valley.is_wide { 15.0 } else { 14.0 }),
            &status,
            room,
        ),
        fitted("camp-fact", at(48.0), plain, &[&fact], room),
    ];
    let node = shown.node(page, Node::new(general.node, Outline::Card(card), outage), content);
    node.class(classes!("camp", SIDES[index], state_class(state)))
}

/// Draws a general's army: beside his tent, or at the castle once he attacks. An army that has
/// attacked alone is struck out.
pub(super) fn army(shown: &Shown<'_>, valley: Valley, general: &GeneralView) -> Item {
    let index = general.node.index();
    let attacks = general.attacked == Some(true);
    let is_defeated = attacks && attackers(own(&shown.run.scene.view)) == Some(1);
    let (to_rim, to_castle) = if valley.is_wide { (44.0, 60.0) } else { (17.0, 48.0) };
    let at = match attacks {
        true => valley.ground(valley.inset(index, valley.middle() - to_castle)),
        false => Point::new(valley.inset(index, valley.side - to_rim), valley.plateau),
    };
    let cross = is_defeated.then(|| path("struck", "M-15-29 15 1M-15 1l30-30"));
    let figure = list([path("soldiers", SOLDIERS), path("spears", SPEARS), cross.into()]);
    let class = classes!("glides", "army", SIDES[index], is_defeated.then_some("defeated"));
    group(class, [figure.with("transform", facing(valley, index))]).at(at.shifted(0.0, 1.0))
}
