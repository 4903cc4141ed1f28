//! The line below a layer that is shown alone. It leads back to the whole system, and in a story it
//! relates the layer to the shop.

use lockstep_core::lab::{Lab, NodeName};

use crate::labs::system::geometry::{self, LINE};
use crate::labs::system::update::Sight;
use crate::labs::system::view::texts::two_tones;
use crate::labs::system::{orders, own};
use crate::labs::{Action, Shown};
use crate::shared::geometry::{Area, Form};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, Role, group, list, paragraph, rect, text};
use crate::shared::ui::Page;
use crate::shared::words::tr;

/// Draws the footer, if a layer is shown alone.
pub(crate) fn footer(shown: &Shown<'_>, page: &Page<Action>) -> Item {
    let (scene, language) = (&shown.run.scene, shown.language);
    let Some(area) = geometry::footer(&scene.layout) else { return Item::default() };
    let (width, height) =
        if scene.layout.form == Form::Wide { (132.0, 20.0) } else { (74.0, 30.0) };
    let button = Area::new(area.right() - width, area.bottom() - height - 1.0, width, height);
    let line = Area::new(area.left, button.centre().y, area.width - width - 6.0, 0.0);
    let said = format!("‹ {}", tr!(language, "Whole system"));
    let label = paragraph("good", button.inset(4.0, 0.0), Font::BOLD, &[&said]);
    let back = group("way-back screen-only", [rect("", button, 10.0).role(Role::Sign), label])
        .button(page, Action::System(Sight::Whole));
    group("system order-footer", [scene.layout.told.then(|| remarks(shown, line)).into(), back])
}

/// Writes the layer's key and the order's status: side by side, or on a phone in two lines.
fn remarks(shown: &Shown<'_>, line: Area) -> Item {
    let (scene, language) = (&shown.run.scene, shown.language);
    let key = language.layer_key(scene.layout.lab, own(&scene.view));
    // A script that sold nothing says nothing about this moment, once it has ended.
    let order =
        orders::featured(shown).filter(|it| !it.route.is_lock_only || it.timing.stage.is_some());
    // Raft's picture has only the machines, so the shop stands before its order.
    let name = order.map_or(NodeName::Client(1), |order| order.shop);
    let (shop, taken) = if scene.layout.lab == Lab::Raft {
        shop(shown, name, line)
    } else {
        (Item::default(), 0.0)
    };
    let line = Area { width: line.width - taken, ..line.shifted(taken, 0.0) };
    let indent = (Font::PLAIN.width(&key) + 20.0).min(line.width / 2.0);
    let [first, second] = match scene.layout.form {
        _ if order.is_none() => [line; 2],
        Form::Wide => [
            Area { width: indent - 8.0, ..line },
            Area { width: line.width - indent, ..line.shifted(indent, 0.0) },
        ],
        Form::Narrow => [-0.5, 0.5].map(|lines| line.shifted(0.0, lines * LINE)),
    };
    let status = order.map(|order| {
        let ((tone, state), cause) = language.order_status(&scene.view, order);
        let why = cause.map_or_else(|| state.clone(), |it| language.with_label(&state, &it));
        let [title, name] = [&language.order_title(order), &order.name].map(|it| format!("{it} ·"));
        let name = if order.route.is_lock_only { format!("{} ·", order.shop) } else { name };
        let forms: [[&str; 2]; 4] =
            [[&title, &why], [&name, &why], [&title, &state], [&name, &state]];
        two_tones(["", tone], second, Font::PLAIN, &forms)
    });
    // A shorter key omits the layer's name, and then all but its first fact.
    let facts = key.split_once(" · ").map_or(key.as_str(), |(_, facts)| facts);
    let forms = [&key, facts, facts.split(" · ").next().unwrap_or(facts)].map(|it| ["", it]);
    list([shop, two_tones(["minor"; 2], first, Font::PLAIN, &forms), status.into()])
}

/// Draws a shop at the start of `line`, with the badge of its outage. Returns the width taken too.
fn shop(shown: &Shown<'_>, name: NodeName, line: Area) -> (Item, f64) {
    let card = Area::new(line.left, line.top - 9.0, 26.0, 18.0);
    let node = own(&shown.run.scene.view).shop.nodes.iter().find(|(other, _)| *other == name);
    let outage = node.and_then(|&(_, how)| Outage::of(how != "down", how == "paused"));
    let parts = [
        rect("figure", card, 4.0).role(Role::Body),
        text("", card.centre(), Font::BOLD, &name.to_string()),
        outage.map(|outage| outage.badge(card.centre().shifted(22.0, 0.0))).into(),
    ];
    (group("party", parts).role(Role::Node(name)), if outage.is_some() { 48.0 } else { 32.0 })
}
