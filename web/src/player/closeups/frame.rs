//! The frame round a quorum whose members stand in a row.

use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;
use yew::classes;

use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::{Item, Role, group, line, rect};

/// Frames the members among the `columns` of a row. Each stretch of neighbours has an outline, and
/// a line along the row's foot, or its head if `is_raised`, joins them.
pub(super) fn frame(
    class: &'static str,
    members: NodeSet,
    (row, columns): (Area, u8),
    is_raised: bool,
) -> Item {
    let mut stretches: Vec<Area> = Vec::new();
    for NodeId(nth) in members.iter() {
        let column = row.column(nth, columns).inset(1.5, 0.0);
        let joined = stretches.pop_if(|_| members.contains(NodeId(nth - 1)));
        stretches.push(joined.map_or(column, |last| last.union(column)));
    }
    let y = if is_raised { row.top } else { row.bottom() };
    let tie = |pair: &[Area]| {
        let [from, to] = [pair[0].middle(), pair[1].middle()].map(|x| Point::new(x, y));
        line("", Lane::straight(from, to))
    };
    let outlines = stretches.iter().map(|area| rect("", *area, 10.0).role(Role::Hollow));
    group(classes!("frame", class), outlines.chain(stretches.windows(2).map(tie)))
}
