//! The lab of failure detectors: what it has on the stage besides messages on their way, and its
//! pages of the side panel.
//!
//! - `cards`: the nodes, each with what it thinks of all others;
//! - `labels`: the labels of messages in flight;
//! - `watch`: the heartbeats that one of them hears of another, and its suspicion as curves;
//! - `opinions`: the same as a table, for one detector or all;
//! - `inspect`: a node from the inside, with `chart`: how silent each other one is, for each rule;
//! - `figures`: how well each detector does, and what is promised and what not;
//! - `tradeoff`: what other settings would cost.

pub(crate) mod cards;
pub(crate) mod chart;
pub(crate) mod figures;
pub(crate) mod inspect;
pub(crate) mod labels;
pub(crate) mod opinions;
pub(crate) mod tradeoff;
pub(crate) mod watch;

use lockstep_core::labs::detectors::protocol::opinion::{Detector, Votes};
use lockstep_core::labs::detectors::view::ThoughtView;
use yew::prelude::*;

pub(super) use crate::labs::detectors::view::cards::cast;
pub(super) use crate::labs::detectors::view::figures::{all_figures, figures, promises};
pub(super) use crate::labs::detectors::view::inspect::of_node;
pub(super) use crate::labs::detectors::view::labels::label;
pub(super) use crate::labs::detectors::view::opinions::opinions;
pub(super) use crate::labs::detectors::view::watch::watch;

use crate::labs::Action;
use crate::shared::ui::Page;
use crate::shared::words::{Text, text, tr};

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

/// What the tiles mean.
pub(super) fn legend(page: &Page<Action>) -> Html {
    let item = |(trust, word): (Trust, Text)| {
        let text = page.language.translate(word);
        html! {
            <li key={text}>
                <svg class="mark" viewBox="0 0 26 18" aria-hidden="true">
                    { cards::tile(trust, "n1", 26.0) }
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
