//! A lab's key moments, such as a commit point, marked on the lanes.

use lockstep_core::lab::session::CheckReport;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::timeline::Frame;
use crate::player::timeline::ruler::label_length;
use crate::shared::words::liars::main_failure_by_liars;
use crate::shared::words::number::{tenths, whole};
use crate::shared::words::{Language, say};

/// The distance from the middle of a mark to its label, in pixels.
const LABEL_GAP: i64 = 9;
const LABEL_HEIGHT: f64 = 12.0;

/// A moment that decided something, whether or not any node knew it then.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyMoment {
    /// Its time, in microseconds.
    pub time_us: u64,
    /// The node on whose lane it is marked.
    pub node: NodeId,
    /// A few words that say what was decided.
    pub label: String,
}

/// Returns the moment at which too many liars misled an honest node.
pub(crate) fn harm_by_liars(language: Language, reports: &[CheckReport]) -> Option<KeyMoment> {
    let (_, failure) = main_failure_by_liars(reports)?;
    let label = say!(language, "misled");
    Some(KeyMoment { time_us: failure.moment.time_us, node: *failure.nodes.last()?, label })
}

/// Draws the moments, which are in order of time. Each has its label if it fits before the next
/// one at its height.
pub(crate) fn marks(moments: &[KeyMoment], frame: &Frame) -> Html {
    let shown = || moments.iter().filter(|moment| frame.shows(moment.time_us));
    let x = |moment: &KeyMoment| whole(frame.x(moment.time_us));
    let mark = |(index, moment): (usize, &KeyMoment)| {
        let is_level =
            |it: &&KeyMoment| (frame.y(it.node) - frame.y(moment.node)).abs() < LABEL_HEIGHT;
        let limit = shown().skip(index + 1).find(is_level).map_or(frame.width.into(), x);
        let width = LABEL_GAP + label_length(&moment.label);
        let place = format!("translate({} {})", x(moment), tenths(frame.y(moment.node)));
        html! {
            <g key={index} class="key-moment" transform={place}>
                <title>{ moment.label.clone() }</title>
                if x(moment) + width < limit {
                    <rect y="-6" width={width.to_string()} height={tenths(LABEL_HEIGHT)} rx="3" />
                    <text x={LABEL_GAP.to_string()} y="4">{ moment.label.clone() }</text>
                }
                <circle r="4.5" />
            </g>
        }
    };
    html! { <g>{ for shown().enumerate().map(mark) }</g> }
}
