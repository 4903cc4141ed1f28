//! The labs' names and emblems on the first page and in the lab chooser.

use lockstep_core::lab::Lab;
use yew::prelude::*;

use crate::shared::words::{Language, tr};

/// A group of labs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Family {
    /// Protocols by which nodes agree.
    Agreement,
    /// Services, and the system that is made of them.
    Systems,
}

impl Family {
    pub(crate) const ALL: [Self; 2] = [Self::Agreement, Self::Systems];

    const fn of(lab: Lab) -> Self {
        match lab {
            Lab::Locks | Lab::Cache | Lab::Queue | Lab::Detectors | Lab::System | Lab::Quorums => {
                Self::Systems
            }
            _ => Self::Agreement,
        }
    }

    /// Returns the labs of this family in display order. The quorums lab is first in its family,
    /// and the generals lab is last in its family.
    pub(crate) fn labs(self) -> impl Iterator<Item = Lab> {
        let others =
            Lab::with_protocol().filter(|lab| !matches!(lab, Lab::Generals | Lab::Quorums));
        let all = [Lab::Quorums].into_iter().chain(others).chain([Lab::Generals]);
        all.filter(move |lab| Self::of(*lab) == self)
    }

    /// Returns the heading above its labs.
    pub(crate) fn name(self, language: Language) -> &'static str {
        match self {
            Self::Agreement => tr!(language, "Reaching agreement"),
            Self::Systems => tr!(language, "Building systems"),
        }
    }
}

/// Returns a lab's subject in a word or two, and as a question. A declared lab without a line here
/// shows the subject from its dictionary for both.
pub(crate) fn subject(lab: Lab, language: Language) -> [&'static str; 2] {
    match lab {
        Lab::Raft => [
            tr!(language, "Consensus"),
            tr!(language, "How do servers elect a leader and keep one log?"),
        ],
        Lab::Paxos => {
            [tr!(language, "Ballots"), tr!(language, "When is a value chosen, and who knows it?")]
        }
        Lab::Commit => [
            tr!(language, "2PC and 3PC"),
            tr!(language, "How do you make a transfer all or nothing?"),
        ],
        Lab::Pbft => {
            [tr!(language, "Liars"), tr!(language, "Can servers agree when one of them lies?")]
        }
        Lab::Generals => [
            tr!(language, "Lost messages"),
            tr!(language, "Can two sides agree when messages get lost?"),
        ],
        Lab::Quorums => [
            tr!(language, "No leader"),
            tr!(language, "Without a leader, does a read see the last write?"),
        ],
        Lab::Locks => [
            tr!(language, "Deadlocks"),
            tr!(language, "Two clients wait for each other. Which one gives way?"),
        ],
        Lab::Cache => {
            [tr!(language, "Stale copies"), tr!(language, "How do cached copies stay up to date?")]
        }
        Lab::Queue => {
            [tr!(language, "Duplicates"), tr!(language, "Why is a message processed twice?")]
        }
        Lab::Detectors => {
            [tr!(language, "Heartbeats"), tr!(language, "Is a silent server dead, or just slow?")]
        }
        Lab::System => [
            tr!(language, "All together"),
            tr!(language, "What happens when it all runs on one cluster?"),
        ],
        #[allow(unreachable_patterns, reason = "there may be no declared lab")]
        _ => [language.lab_subject(lab); 2],
    }
}

/// Draws a lab's emblem. `web/style/doors.css` paints the classes.
pub(crate) fn emblem(lab: Lab) -> Html {
    let shapes: &[(&str, &str)] = match lab {
        Lab::Raft => &[
            ("drawn", "M24 9 10 31h28z"),
            ("green", "M16 9a8 8 0 1 0 16 0 8 8 0 1 0-16 0"),
            ("blue", "M3 31a7 7 0 1 0 14 0 7 7 0 1 0-14 0M31 31a7 7 0 1 0 14 0 7 7 0 1 0-14 0"),
        ],
        Lab::Paxos => &[
            ("amber", "M24 7.3a15 15 0 0 1 0 25.4 15 15 0 0 1 0-25.4"),
            ("drawn green", "M1 20a15 15 0 1 0 30 0 15 15 0 1 0-30 0"),
            ("drawn blue", "M17 20a15 15 0 1 0 30 0 15 15 0 1 0-30 0"),
        ],
        Lab::Commit => &[
            ("drawn", "M8 30 24 8l16 22M24 8v22"),
            ("ink", "M18 1h12v12H18z"),
            ("green", "M1 31a7 7 0 1 0 14 0 7 7 0 1 0-14 0M17 31a7 7 0 1 0 14 0 7 7 0 1 0-14 0"),
            ("amber", "M33 31a7 7 0 1 0 14 0 7 7 0 1 0-14 0"),
            ("drawn paper", "M5 31l2 3 4-5M21 31l2 3 4-5M40 27v4h3"),
        ],
        Lab::Pbft => &[
            ("drawn", "M8 31 18 10M24 31l-5-21M40 31 30 10"),
            ("red", "M11 1h12l-3 4 4 4-3 5H11zM27 1h10v13H25l3-5-4-4z"),
            ("blue", "M2 26h12v12H2zM18 26h12v12H18z"),
            ("amber", "M33 32a7 7 0 1 0 14 0 7 7 0 1 0-14 0"),
        ],
        Lab::Generals => &[
            ("drawn", "M4 3v35M44 3v35"),
            ("blue", "M4 3l15 6-15 6zM44 3 29 9l15 6z"),
            ("drawn red", "M14 22h20v14H14zM14 22l10 8 10-8"),
        ],
        Lab::Quorums => &[
            (
                "green",
                "M3 5a9 4 0 0 1 18 0v10a9 4 0 0 1-18 0zM27 5a9 4 0 0 1 18 0v10a9 4 0 0 1-18 0z",
            ),
            ("grey", "M15 25a9 4 0 0 1 18 0v10a9 4 0 0 1-18 0z"),
            ("line paper", "M3 6a9 4 0 0 0 18 0M27 6a9 4 0 0 0 18 0M15 26a9 4 0 0 0 18 0"),
        ],
        Lab::Locks => &[
            ("ink", "M14 17v-5a10 10 0 0 1 20 0v5h4v22H10V17zm4 0h12v-5a6 6 0 0 0-12 0z"),
            ("paper", "M22 23h4v10h-4z"),
        ],
        Lab::Cache => &[
            ("red", "M6 2h17v17H6z"),
            ("amber", "M25 2h17v17H25z"),
            ("blue", "M6 21h17v17H6z"),
            ("grey", "M25 21h17v17H25z"),
            (
                "line paper",
                "M11 15V6l3.5 6L18 6v9M37 6h-6v9h6m-6-4.5h5M18 25h-6v4.5h5V34h-6M33.5 25v9",
            ),
        ],
        Lab::Queue => &[
            ("green", "M1 10h9v20H1zM12 10h9v20h-9zM23 10h9v20h-9z"),
            ("drawn", "M35 20h11m-5-5 5 5-5 5"),
        ],
        Lab::Detectors => &[
            ("drawn green", "M1 22h6l4-15 6 27 4-12h8"),
            ("drawn red", "M34 14a6 6 0 1 1 8 5.6Q40 21 40 25M40 30v2"),
        ],
        Lab::System => {
            &[("amber", "M5 3h38v9H5z"), ("blue", "M5 15h38v9H5z"), ("green", "M5 27h38v9H5z")]
        }
        #[allow(unreachable_patterns, reason = "there may be no declared lab")]
        _ => &[("drawn", "M14 20h20"), ("blue", "M2 13h14v14H2zM32 13h14v14H32z")],
    };
    let path = |(class, shape): &(&'static str, &'static str)| {
        html! { <path key={*shape} class={*class} d={*shape} /> }
    };
    html! {
        <svg class="emblem" viewBox="0 0 48 40" aria-hidden="true">
            { for shapes.iter().map(path) }
        </svg>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lab_is_listed_once() {
        let listed: Vec<Lab> = Family::ALL.into_iter().flat_map(Family::labs).collect();
        for lab in Lab::with_protocol() {
            assert_eq!(listed.iter().filter(|other| **other == lab).count(), 1, "{lab:?}");
        }
    }
}
