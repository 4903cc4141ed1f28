//! The bands behind the lanes for the periods in which a disk is slow or hung.

use lockstep_core::lab::{Choice, TimedChoice};
use lockstep_core::sim::disk::DiskSpeed;
use lockstep_core::sim::process::NodeId;

use crate::player::timeline::frame::Frame;
use crate::player::timeline::strokes::{self, Stroke};

/// Returns the node and the speed that a choice gives its disk, if it sets one.
const fn change((_, choice): &TimedChoice) -> Option<(NodeId, DiskSpeed)> {
    match *choice {
        Choice::Disk { node, speed } => Some((node, speed)),
        Choice::DestroyDisk(node) => Some((node, DiskSpeed::Normal)),
        _ => None,
    }
}

/// Draws the periods that lie in the frame, up to `edge_us`: first the slow ones, then the hung.
pub(super) fn bands(choices: &[TimedChoice], frame: &Frame, edge_us: u64) -> Vec<Stroke> {
    let mut paths = [("slow-disk", String::new()), ("hung-disk", String::new())];
    for (index, timed) in choices.iter().enumerate() {
        let Some((node, speed)) = change(timed).filter(|it| it.1 != DiskSpeed::Normal) else {
            continue;
        };
        let is_end = |later: &&TimedChoice| change(later).is_some_and(|(other, _)| other == node);
        let end_us = choices[index + 1..].iter().find(is_end).map_or(edge_us, |it| it.0.time_us);
        let from_us = timed.0.time_us.max(frame.from_us);
        let to_us = end_us.min(edge_us).min(frame.to_us);
        if from_us < to_us {
            let (_, path) = &mut paths[usize::from(speed == DiskSpeed::Hung)];
            strokes::level(path, frame.x(from_us), frame.x(to_us), frame.y(node));
        }
    }
    let thickness = Some(frame.pitch.saturating_sub(1));
    let drawn = paths.into_iter().filter(|(_, path)| !path.is_empty());
    drawn.map(|(class, path)| Stroke { class: class.to_owned(), path, thickness }).collect()
}
