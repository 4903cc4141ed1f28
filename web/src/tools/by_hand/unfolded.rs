//! The list of all that waits at a node, which opens over the picture.

use crate::shared::geometry::Area;
use crate::tools::by_hand::Unfolded;
use crate::tools::by_hand::contents::{Content, Contents, Placed};
use crate::tools::by_hand::margin::{count, fitting};

/// The least width of a cell, in text sizes. It fits a long label.
const CELL_WIDTH: f64 = 19.0;
/// The width to which cells shrink before the list gets a second page.
const NARROW_CELL_WIDTH: f64 = 13.0;

/// An open list.
#[derive(Debug)]
pub(super) struct List<'a> {
    pub(super) unfolded: Unfolded,
    pub(super) area: Area,
    /// The place of the title and of the button that closes the list.
    pub(super) head: Area,
    pub(super) cells: Vec<Placed<'a>>,
}

impl<'a> List<'a> {
    /// Opens a list within `frame`, if its node has folded items. The node's messages move from
    /// their slots into it, and the items that it covers are left out.
    pub(super) fn open(
        contents: &mut Contents<'a>,
        unfolded: Unfolded,
        frame: Area,
        text_size: f64,
    ) -> Option<Self> {
        let node = unfolded.node;
        let is_opener =
            |it: &&Placed<'_>| matches!(it.item, Content::More(_, list) if list.node == node);
        let opener = contents.placed.iter().find(is_opener)?.area;
        let mut items = Vec::new();
        contents.placed.retain(|it| {
            let moves = it.inbox.is_some() && it.item.node() == node;
            items.extend(moves.then(|| it.item.clone()));
            !moves
        });
        items.extend(contents.folded.iter().filter(|it| it.0 == node).map(|it| it.1.clone()));

        let (gap, height) = (0.3 * text_size, opener.height.max(1.8 * text_size));
        let (room, pitch) = (frame.width - 3.0 * gap, height + gap);
        let most_rows = fitting(frame.height - 3.0 * gap, pitch).max(3) - 1;
        let most_columns = fitting(room, NARROW_CELL_WIDTH * text_size).max(1);
        let items = page(items, most_rows * most_columns, unfolded);
        let columns = items.len().div_ceil(most_rows).max(1);
        let rows = items.len().div_ceil(columns);
        let width = (room / count(columns)).min(CELL_WIDTH * text_size + gap);
        let size = (count(columns) * width + 3.0 * gap, count(rows + 1) * pitch + 3.0 * gap);
        let left = (opener.middle() - size.0 / 2.0).min(frame.left + frame.width - size.0);
        let top = (opener.top - 2.0 * gap).min(frame.bottom() - size.1);
        let area = Area::new(left.max(frame.left), top.max(frame.top), size.0, size.1);
        contents.placed.retain(|it| !it.area.overlaps(area));

        let head =
            Area::new(area.left + 2.0 * gap, area.top + 2.0 * gap, size.0 - 4.0 * gap, height);
        let cell = |(index, item): (usize, Content<'a>)| {
            let left = head.left + count(index / rows) * width;
            let area =
                Area::new(left, head.top + count(index % rows + 1) * pitch, width - gap, height);
            Placed { item, area, inbox: None }
        };
        Some(Self {
            unfolded,
            area,
            head,
            cells: items.into_iter().enumerate().map(cell).collect(),
        })
    }
}

/// Returns the items of the open page. If they need several pages, its last cell leads to the next.
fn page(items: Vec<Content<'_>>, cells: usize, unfolded: Unfolded) -> Vec<Content<'_>> {
    if items.len() <= cells {
        return items;
    }
    let (all, each) = (items.len(), cells - 1);
    let page = unfolded.page % all.div_ceil(each);
    let mut shown: Vec<_> = items.into_iter().skip(page * each).take(each).collect();
    shown.push(Content::More(all - shown.len(), Unfolded { page: page + 1, ..unfolded }));
    shown
}
