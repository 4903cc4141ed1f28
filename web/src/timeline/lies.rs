//! The periods in which servers lie, and their zigzag lines on the lanes.

use lockstep_core::lab::{Choice, Timed};
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

use crate::timeline::frame::Frame;
use crate::timeline::strokes::{self, Stroke};
use crate::words::number::whole;

/// The width of one tooth of the zigzag, in pixels, and its path.
const TOOTH_WIDTH: f64 = 8.0;
const TOOTH: &str = "l2-3 4 6 2-3";

/// A period in which a server lies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Period {
    pub(crate) node: NodeId,
    pub(crate) from_us: u64,
    /// The end, or `u64::MAX` if the lie goes on.
    pub(crate) to_us: u64,
}

/// Finds the periods in a branch's choices. It skips the lies that the kernel refuses: any by a node
/// that is down, and the split of one that is paused.
pub(crate) fn periods(choices: &[Timed]) -> Vec<Period> {
    let (mut down, mut paused) = (NodeSet::EMPTY, NodeSet::EMPTY);
    let mut periods: Vec<Period> = Vec::new();
    for (at, choice) in choices {
        let (node, lies) = match *choice {
            Choice::Twin { node, .. } if paused.contains(node) => continue,
            Choice::Twin { node, .. } | Choice::Tamper { node, .. } => (node, !down.contains(node)),
            Choice::StopLying(node) => (node, false),
            Choice::Crash(node) | Choice::DestroyDisk(node) => {
                (down, paused) = (down.with(node), paused.without(node));
                (node, false)
            }
            Choice::Restart(node) => {
                down = down.without(node);
                continue;
            }
            Choice::Pause(node) if !down.contains(node) => {
                paused = paused.with(node);
                continue;
            }
            Choice::Resume(node) => {
                paused = paused.without(node);
                continue;
            }
            _ => continue,
        };
        match (periods.iter_mut().find(|it| it.node == node && it.to_us == u64::MAX), lies) {
            (None, true) => periods.push(Period { node, from_us: at.time_us, to_us: u64::MAX }),
            (Some(open), false) => open.to_us = at.time_us,
            _ => {}
        }
    }
    periods
}

/// Draws the periods that lie in the frame, up to `edge_us`.
pub(super) fn zigzag(choices: &[Timed], frame: &Frame, edge_us: u64) -> Option<Stroke> {
    let mut path = String::new();
    for Period { node, from_us, to_us } in periods(choices) {
        let (from_us, to_us) = (from_us.max(frame.from_us), to_us.min(edge_us).min(frame.to_us));
        if from_us < to_us {
            let teeth = whole((frame.x(to_us) - frame.x(from_us)) / TOOTH_WIDTH).max(1);
            strokes::go(&mut path, frame.x(from_us), frame.y(node));
            (0..teeth).for_each(|_| path.push_str(TOOTH));
        }
    }
    (!path.is_empty()).then(|| Stroke { class: "lying".to_owned(), path, thickness: None })
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::{LabConfig, Session};
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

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
        ];
        let config = LabConfig { servers: 3, ..LabConfig::default() };
        for code in 0..all.len().pow(4) {
            let pick = |place: u32| all[code / all.len().pow(place) % all.len()].clone();
            let choices: Vec<Timed> = (0..4)
                .map(|place| (Moment::before(10 * u64::from(place + 1)), pick(place)))
                .collect();
            let mut session = Session::open(&config, 1, choices.clone());
            session.go(Goal::Moment(Moment::after(50)));
            let lies = periods(&choices).iter().any(|period| period.to_us > 50);
            assert_eq!(lies, !session.view(0).liars.is_empty(), "{choices:?}");
        }
    }
}
