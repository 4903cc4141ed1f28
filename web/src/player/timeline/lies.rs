//! The periods in which servers lie, and their hatched bands behind the lanes.

use lockstep_core::lab::{Choice, Session, TimedChoice};
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;

use crate::player::timeline::frame::Frame;
use crate::player::timeline::strokes::{self, Stroke};

/// A period in which a server lies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Period {
    pub(crate) node: NodeId,
    pub(crate) from_us: u64,
    /// The end, or `u64::MAX` if the lie goes on.
    pub(crate) to_us: u64,
}

/// Finds the periods in a branch's choices. It skips the lies that the kernel refuses: any by a
/// node that is down, and the split of one that is paused. A loss of power counts for the nodes
/// that are in its place at the cursor.
pub(crate) fn periods(session: &Session, choices: &[TimedChoice]) -> Vec<Period> {
    let (mut down, mut paused) = (NodeSet::EMPTY, NodeSet::EMPTY);
    let mut periods: Vec<Period> = Vec::new();
    let mut see = |at: &Moment, choice: &Choice| {
        let (node, lies) = match *choice {
            Choice::Twin { node, .. } if paused.contains(node) => return,
            Choice::Twin { node, .. } | Choice::Tamper { node, .. } => (node, !down.contains(node)),
            Choice::StopLying(node) => (node, false),
            Choice::Crash(node) | Choice::DestroyDisk(node) => {
                (down, paused) = (down.with(node), paused.without(node));
                (node, false)
            }
            Choice::Restart(node) => {
                down = down.without(node);
                return;
            }
            Choice::Pause(node) if !down.contains(node) => {
                paused = paused.with(node);
                return;
            }
            Choice::Resume(node) => {
                paused = paused.without(node);
                return;
            }
            _ => return,
        };
        match (periods.iter_mut().find(|it| it.node == node && it.to_us == u64::MAX), lies) {
            (None, true) => periods.push(Period { node, from_us: at.time_us, to_us: u64::MAX }),
            (Some(open), false) => open.to_us = at.time_us,
            _ => {}
        }
    };
    for (at, choice) in choices {
        see(at, choice);
        for node in (0..session.config().servers).map(NodeId) {
            if let Some(part) = choice.power_of(node, session.place_of(node).as_ref()) {
                see(at, &part);
            }
        }
    }
    periods
}

/// Draws the periods that lie in the frame, up to `edge_us`.
pub(super) fn bands(
    session: &Session,
    branch: usize,
    frame: &Frame,
    edge_us: u64,
) -> Option<Stroke> {
    let mut path = String::new();
    for Period { node, from_us, to_us } in periods(session, session.choices_of(branch)) {
        let (from_us, to_us) = (from_us.max(frame.from_us), to_us.min(edge_us).min(frame.to_us));
        if from_us < to_us {
            strokes::level(&mut path, frame.x(from_us), frame.x(to_us), frame.y(node));
        }
    }
    let thickness = Some(frame.pitch.saturating_sub(1));
    (!path.is_empty()).then(|| Stroke { class: "lying".to_owned(), path, thickness })
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::{LabConfig, NodeName};
    use lockstep_core::sim::place::{CITIES, PlaceAction};
    use lockstep_core::sim::run::Goal;

    use super::*;

    #[test]
    fn the_periods_agree_with_the_kernel_after_any_four_choices() {
        let node = NodeId(0);
        let all = [
            Choice::Twin { node, sides: [vec![NodeId(1)], vec![NodeId(2)]] },
            Choice::StopLying(node),
            Choice::Crash(node),
            Choice::DestroyDisk(node),
            Choice::Restart(node),
            Choice::Pause(node),
            Choice::Resume(node),
            Choice::AtPlace { place: CITIES[0], action: PlaceAction::PowerOff },
        ];
        let mut config = LabConfig { servers: 3, ..LabConfig::default() };
        config.places.put(NodeName::Server(1), Some(CITIES[0]));
        for code in 0..all.len().pow(4) {
            let pick = |place: u32| all[code / all.len().pow(place) % all.len()].clone();
            let choices: Vec<TimedChoice> = (0..4)
                .map(|place| (Moment::before(10 * u64::from(place + 1)), pick(place)))
                .collect();
            let mut session = Session::open(&config, 1, choices.clone());
            session.go(Goal::Moment(Moment::after(50)));
            let lies = periods(&session, &choices).iter().any(|period| period.to_us > 50);
            assert_eq!(lies, !session.view(0).liars.is_empty(), "{choices:?}");
        }
    }
}
