//! A node of this lab from the inside, and what it can be told.

use lockstep_core::check::LaneState;
use lockstep_core::labs::detectors::DetectorsView;
use lockstep_core::labs::detectors::protocol::message::Request;
use lockstep_core::labs::detectors::protocol::opinion::Detector;
use lockstep_core::labs::detectors::view::NodeView;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::detectors::update::Regard;
use crate::labs::detectors::view::Trust;
use crate::labs::detectors::view::chart::{chart, features_of, key};
use crate::labs::{Action, Shown, timers};
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_icon;
use crate::shared::words::{Text, text, tr};
use crate::tools::inspect::view as inspect;

/// How a node is, as its lane says it.
fn state(node: &NodeView) -> LaneState {
    let trusts = || node.thinks.iter().map(|thought| Trust::of(thought, None).0);
    match node {
        NodeView { up: false, .. } => LaneState::Down,
        NodeView { paused: true, .. } => LaneState::Paused,
        _ if trusts().any(|trust| trust == Trust::None) => LaneState::Missing,
        _ if trusts().any(|trust| trust == Trust::Some) => LaneState::Doubting,
        _ => LaneState::Trusting,
    }
}

/// A node of this lab.
pub(in crate::labs::detectors) fn of_node(
    shown: &Shown<'_>,
    page: &Page<Action>,
    view: &DetectorsView,
    node: NodeId,
) -> Option<Html> {
    let own = view.nodes.iter().find(|one| one.node == node)?;
    let language = page.language;
    let fact = |(word, value): (Text, String)| {
        let name = language.translate(word);
        html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    let work = if own.works { text!("running") } else { text!("worker stuck") };
    let work = if own.up { language.translate(work) } else { "–" };
    let mut facts = vec![
        (text!("worker"), work.to_owned()),
        (text!("jobs done"), own.done.to_string()),
        (text!("jobs waiting"), own.waiting.to_string()),
    ];
    if view.features.swim || view.features.lifeguard {
        let by = if view.features.swim { Detector::Swim } else { Detector::Lifeguard };
        let incarnation = own.incarnation(by).unwrap_or(0);
        facts.push((text!("incarnation"), incarnation.to_string()));
    }
    if view.features.lifeguard {
        facts.push((text!("health penalty (0–7)"), own.score.to_string()));
    }
    let (word, order) = if own.works {
        (text!("Stall worker"), Request::Work(false))
    } else {
        (text!("Resume worker"), Request::Work(true))
    };
    let tell = page.on::<MouseEvent>(Action::from(Regard::Tell(node, order)));
    let state = state(own);
    let title =
        inspect::title(page, state_icon(state), own.name.to_string(), language.lane_state(state));
    let charts = own.thinks.iter();
    let charts = charts.map(|thought| chart(page, thought, own.now_us, &features_of(view, own)));
    Some(html! {
        <div class="inspect">
            { title }
            if view.features.heartbeats && own.up {
                <h4 class="silence-head">{ tr!(language, "Suspicion level") }</h4>
                <div class="silences">{ for charts }</div>
                { key(page) }
            }
            <dl class="facts words">{ for facts.into_iter().map(fact) }</dl>
            if own.up {
                <div class="dialog-tools">
                    <button class="button" onclick={tell}>{ language.translate(word) }</button>
                </div>
            }
            { timers(shown.run, page, node) }
        </div>
    })
}
