//! The failure detectors' picture, and their pages of the side panel.
//!
//! The picture has the truth above a line and the belief below it.
//!
//! - `frame`: the titles, the nodes and the switch between the two pictures;
//! - `everyone`: the grid of all opinions, with `labels` for the messages above it;
//! - `pair`: one observer and one watched node along time. It consists of `truth`, `silence` and
//!   `phi` for heartbeats, or of `probes` for SWIM, and of `verdicts`.
//!
//! The side panel has `opinions`, `inspect` with its `chart`, `figures` and `tradeoff`.

mod annotations;
pub(crate) mod chart;
mod everyone;
pub(crate) mod figures;
mod frame;
pub(crate) mod inspect;
pub(crate) mod labels;
pub(crate) mod opinions;
mod pair;
mod phi;
mod probes;
mod silence;
#[cfg(test)]
mod tests;
pub(crate) mod tradeoff;
mod truth;
mod verdicts;

use lockstep_core::labs::detectors::protocol::opinion::{Detector, MemberState, Votes};
use lockstep_core::labs::detectors::view::ThoughtView;
use yew::prelude::*;

pub(super) use crate::labs::detectors::view::figures::{all_figures, figures, promises};
pub(super) use crate::labs::detectors::view::frame::{backdrop, cast};
pub(super) use crate::labs::detectors::view::inspect::of_node;
pub(super) use crate::labs::detectors::view::labels::label;
pub(super) use crate::labs::detectors::view::opinions::opinions;

use crate::labs::Action;
use crate::shared::geometry::Area;
use crate::shared::picture::{Font, rect, svg};
use crate::shared::ui::Page;
use crate::shared::words::{Text, text, tr};

/// The type of names, facts and opinions.
const STRONG: Font = Font::BOLD.sized(13.5);

/// How much a node trusts another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Trust {
    /// By all detectors that are looked at.
    Whole,
    /// Some say otherwise, or it is a suspect.
    Some,
    /// By none.
    None,
}

impl Trust {
    /// By one detector, or by all that run; and how many of how many do not trust it.
    fn of(thought: &ThoughtView, by: Option<Detector>) -> (Self, usize, usize) {
        let opinions = thought.opinions.iter().map(|one| (one.by, one.opinion));
        let Votes { all, bad, gone } = Votes::of(opinions, by);
        let trust = match bad {
            0 => Self::Whole,
            _ if gone == all => Self::None,
            _ => Self::Some,
        };
        (trust, bad, all)
    }

    const fn of_opinion(opinion: MemberState) -> Self {
        match opinion {
            MemberState::Alive => Self::Whole,
            MemberState::Suspect => Self::Some,
            MemberState::Failed | MemberState::Forgotten => Self::None,
        }
    }

    /// Returns the path of a tick, a question mark or a cross, relative to its centre.
    const fn sign(self) -> &'static str {
        match self {
            Self::Whole => "m-4.5 0l3 3.5l6-7",
            Self::Some => "m-3-2.5a3 3 0 1 1 3 3v1m0 3.5v.1",
            Self::None => "m-4-4l8 8m0-8l-8 8",
        }
    }

    const fn class(self) -> &'static str {
        match self {
            Self::Whole => "trusted",
            Self::Some => "doubted",
            Self::None => "given-up",
        }
    }
}

/// The name of a detector in the style sheet.
const fn class(by: Detector) -> &'static str {
    match by {
        Detector::Timeout => "by-timeout",
        Detector::Phi => "by-phi",
        Detector::PhiAkka => "by-phi-akka",
        Detector::PhiCassandra => "by-phi-cassandra",
        Detector::Connection | Detector::Swim | Detector::Lifeguard => "",
    }
}

/// Returns the classes that colour an opinion.
fn opinion_classes(opinion: MemberState) -> Classes {
    let is_forgotten = opinion == MemberState::Forgotten;
    classes!(Trust::of_opinion(opinion).class(), is_forgotten.then_some("forgotten"))
}

/// Draws the legend of the opinions' signs.
pub(super) fn legend(page: &Page<Action>) -> Html {
    let item = |(trust, word): (Trust, Text)| {
        let text = page.language.translate(word);
        html! {
            <li key={text}>
                <svg class="mark" viewBox="0 0 26 18" aria-hidden="true">
                    <g class={classes!("opinion", trust.class())}>
                        { svg(rect("tile", Area::new(1.0, 1.0, 24.0, 16.0), 8.0)) }
                        <path class="sign" d={format!("M13 9{}", trust.sign())} />
                    </g>
                </svg>
                { text }
            </li>
        }
    };
    let items = [
        (Trust::Whole, text!("alive")),
        (Trust::Some, text!("suspect, or detectors disagree")),
        (Trust::None, text!("failed")),
    ];
    html! {
        <ul class="legend" aria-label={tr!(page.language, "Legend")}>{ for items.map(item) }</ul>
    }
}
