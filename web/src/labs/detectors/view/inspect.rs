//! A node of this lab from the inside, and what it can be told.

use lockstep_core::check::LaneState;
use lockstep_core::labs::detectors::DetectorsView;
use lockstep_core::labs::detectors::protocol::message::Order;
use lockstep_core::labs::detectors::protocol::opinion::Detector;
use lockstep_core::labs::detectors::view::NodeView;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::detectors::update::Regard;
use crate::labs::detectors::view::Trust;
use crate::labs::detectors::view::chart::{chart, features_of, key};
use crate::labs::detectors::words::DetectorWord;
use crate::labs::{Action, Shown, timers};
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_icon;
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
    let fact = |(word, value): (DetectorWord, String)| {
        let name = language.detectors(word);
        html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    let work = if own.works { DetectorWord::GoesOn } else { DetectorWord::StandsStill };
    let work = if own.up { language.detectors(work) } else { "–" };
    let mut facts = vec![
        (DetectorWord::Work, work.to_owned()),
        (DetectorWord::JobsDone, own.done.to_string()),
        (DetectorWord::JobsWaiting, own.waiting.to_string()),
    ];
    if view.features.swim || view.features.lifeguard {
        let by = if view.features.swim { Detector::Swim } else { Detector::Lifeguard };
        let incarnation = own.incarnation(by).unwrap_or(0);
        facts.push((DetectorWord::Incarnation, incarnation.to_string()));
    }
    if view.features.lifeguard {
        facts.push((DetectorWord::Score, own.score.to_string()));
    }
    let (word, order) = if own.works {
        (DetectorWord::Stop, Order::Work(false))
    } else {
        (DetectorWord::GoOn, Order::Work(true))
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
                <h4 class="silence-head">{ language.detectors(DetectorWord::Suspicion) }</h4>
                <div class="silences">{ for charts }</div>
                { key(page) }
            }
            <dl class="facts words">{ for facts.into_iter().map(fact) }</dl>
            if own.up {
                <div class="dialog-tools">
                    <button class="button" onclick={tell}>{ language.detectors(word) }</button>
                </div>
            }
            { timers(shown.run, page, node) }
        </div>
    })
}
