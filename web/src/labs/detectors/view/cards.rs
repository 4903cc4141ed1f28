//! The nodes on the stage: a card each, and on it a tile for each other node, which shows what it
//! thinks of that one.

use lockstep_core::labs::detectors::DetectorsView;
use lockstep_core::labs::detectors::protocol::message::Group;
use lockstep_core::labs::detectors::protocol::opinion::{Detector, Opinion};
use lockstep_core::labs::detectors::view::{NodeView, ThoughtView};
use yew::prelude::*;

use crate::labs::detectors::geometry::{FEW, HEAD, IN_A_LINE, LINE};
use crate::labs::detectors::subject;
use crate::labs::detectors::view::Trust;
use crate::labs::{Action, Shown};
use crate::player::stage::drawn::{fitted, fitted_bold};
use crate::player::stage::message::translate;
use crate::shared::geometry::Point;
use crate::shared::run;
use crate::shared::run::Selection;
use crate::shared::ui::Page;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, tr};

/// What is left of a card beside its edges.
const EDGE: f64 = 7.0;
/// The height of a tile, and what is between two in a line.
const HEIGHT: f64 = 18.0;
const GAP: f64 = 2.0;

/// A tile that says what is thought of a node.
pub(super) fn tile(trust: Trust, text: &str, width: f64) -> Html {
    let (right, bottom) = (tenths(width - 3.0), tenths(HEIGHT - 3.0));
    html! {
        <g class={classes!("opinion", trust.class())}>
            <rect width={tenths(width)} height={tenths(HEIGHT)} rx="4" />
            // A bare name is crossed out where it is given up: colour would not tell everybody.
            if trust == Trust::None && !text.contains(' ') {
                <path d={format!("M3 {bottom}L{right} 3")} />
            }
            { fitted_bold("", Point::new(width / 2.0, 13.2), text, width - 6.0) }
        </g>
    }
}

/// All cards.
pub(in crate::labs::detectors) fn cast(
    shown: &Shown<'_>,
    page: &Page<Action>,
    view: &DetectorsView,
) -> Html {
    let mut by = subject::of_step(shown);
    by.retain(|by| view.metrics.iter().any(|running| running.by == *by));
    html! {
        <g class="detectors">
            { for view.nodes.iter().map(|node| card(shown, page, &by, node)) }
        </g>
    }
}

/// Describes a node that is not running normally. With `has_room`, adds what waits for it.
fn remark(language: Language, node: &NodeView, has_room: bool) -> Option<String> {
    Some(match node {
        NodeView { up: false, .. } => tr!(language, "down").to_owned(),
        NodeView { unread: 1.., .. } if has_room => language.unread(node.paused, node.unread),
        NodeView { paused: true, .. } => tr!(language, "paused").to_owned(),
        NodeView { works: false, waiting: 1.., .. } if has_room => language.stuck(node.waiting),
        NodeView { works: false, .. } => tr!(language, "worker stuck").to_owned(),
        _ => return None,
    })
}

/// Returns the text of a tile. For a single detector it adds the time left on a suspicion timer
/// and, with `numbers`, the incarnation that the opinion is about.
pub(in crate::labs::detectors) fn tile_text(
    language: Language,
    thought: &ThoughtView,
    by: &[Detector],
    numbers: bool,
) -> String {
    let only = if let [only] = by { thought.by(*only) } else { None };
    let incarnation = only.and_then(|only| only.incarnation).filter(|_| numbers);
    let number = incarnation.map(|number| format!(" #{number}")).unwrap_or_default();
    let text = format!("{}{number} {}", thought.about, verdict(language, thought, by).1);
    match only.and_then(|only| only.suspicion_left_us) {
        Some(left_us) => language.time_left(&text, left_us),
        None => text,
    }
}

/// Returns the last line of a card: the node's own incarnation, and the one on its disk.
fn own_incarnation(language: Language, node: &NodeView, by: &[Detector]) -> Option<String> {
    let group = Group::ALL.into_iter().find(|group| by.contains(&group.detector()))? as usize;
    let current = node.up.then_some(node.incarnations[group]);
    language.incarnation(current, node.stored_incarnations[group])
}

/// Returns the last line of a card: the reports that Lifeguard has counted for a running suspicion.
fn reports(shown: &Shown<'_>, node: &NodeView) -> Option<String> {
    let (accusers, count) =
        node.thinks.iter().find_map(|it| it.by(Detector::Lifeguard)?.reports)?;
    let names = accusers.iter().map(|it| shown.run.session.names().name(it).to_string());
    Some(shown.language.reports(count, &names.collect::<Vec<_>>().join(" ")))
}

fn card(shown: &Shown<'_>, page: &Page<Action>, by: &[Detector], node: &NodeView) -> Html {
    let area = shown.run.scene.layout.card(node.node.index());
    let selected = shown.run.selection == Some(Selection::Node(node.node));
    let class = classes!(
        "detector-card",
        (!node.up).then_some("down"),
        node.paused.then_some("paused"),
        selected.then_some("selected"),
        shown.interventions.concerns(shown.run, node.node).then_some("armed"),
    );
    let (are_few, room) = (node.thinks.len() < usize::from(FEW), area.width - 2.0 * EDGE);
    let (language, numbers) = (page.language, subject::shows_incarnations(&shown.run.session));
    let in_a_line = if are_few { 1 } else { IN_A_LINE };
    let pitch = (room + GAP) / f64::from(in_a_line);
    let thought = |(nth, thought): (u8, &ThoughtView)| {
        let (place, line) = (f64::from(nth % in_a_line), f64::from(nth / in_a_line));
        let at = Point::new(EDGE + pitch * place, HEAD + LINE * line);
        let (trust, name) = (verdict(language, thought, by).0, thought.about);
        let text =
            if are_few { tile_text(language, thought, by, numbers) } else { name.to_string() };
        let tile = tile(trust, &text, pitch - GAP);
        html! { <g key={name.to_string()} transform={translate(at)}>{ tile }</g> }
    };
    let has_penalty = node.score > 0 && by.contains(&Detector::Lifeguard);
    let aside = match remark(language, node, are_few) {
        Some(remark) => remark,
        None if !are_few => String::new(),
        None if has_penalty && subject::shows_penalty(shown) => language.doubts(node.score),
        None => language.thinks(by),
    };
    let foot = match subject::shows_reports(&shown.run.session) {
        true => reports(shown, node),
        false => numbers.then(|| own_incarnation(language, node, by)).flatten(),
    };
    let touch = run::Action::Touch(node.node);
    let name = node.name.to_string();
    html! {
        <g
            key={name.clone()}
            {class}
            transform={format!("translate({} {})", tenths(area.left), tenths(area.top))}
            role="button"
            tabindex="0"
            aria-pressed={selected.to_string()}
            data-node={name.clone()}
            onclick={page.act::<MouseEvent>(touch)}
            onkeydown={page.act_on_key(touch)}
        >
            <rect class="body" width={tenths(area.width)} height={tenths(area.height)} rx="10" />
            <text class="name" x={tenths(EDGE + 1.0)} y="20">{ format!("{name} ") }</text>
            { fitted("aside", Point::new(EDGE + 28.0, 20.0), &aside, room - 28.0) }
            <g>{ for (0..).zip(&node.thinks).map(thought) }</g>
            if let Some(foot) = foot {
                { fitted("aside own", Point::new(EDGE + 1.0, area.height - 8.0), &foot, room) }
            }
        </g>
    }
}

/// What some detectors make of a node: the worst of their opinions and, where they differ, whose
/// that is.
fn verdict(language: Language, thought: &ThoughtView, by: &[Detector]) -> (Trust, String) {
    let opinions = || thought.opinions.iter().filter(|one| by.contains(&one.by));
    let worst = opinions().map(|one| one.opinion).max().unwrap_or(Opinion::Alive);
    let holders: Vec<Detector> =
        opinions().filter(|one| one.opinion == worst).map(|one| one.by).collect();
    let (said, all) = (language.detector_opinion(worst), opinions().count());
    let trust = match worst {
        Opinion::Alive => Trust::Whole,
        _ if opinions().all(|one| one.opinion >= Opinion::Failed) => Trust::None,
        _ => Trust::Some,
    };
    let text = match holders[..] {
        _ if holders.len() == all => said.to_owned(),
        [only] => language.with_label(&said, &language.detector_name(only)),
        _ => language.with_label(&said, &language.some_of(holders.len(), all)),
    };
    (trust, text)
}
