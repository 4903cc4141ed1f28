//! Messages as small tiles, as many as there is room for.

use lockstep_core::sim::transaction::Transaction;
use yew::prelude::*;

use crate::labs::Action;
use crate::labs::brokers::update::Deal;
use crate::labs::brokers::view::point;
use crate::player::stage::drawn;
use crate::shared::geometry::{Area, Point};
use crate::shared::ui::Page;
use crate::shared::words::columns;
use crate::shared::words::number::{real, tenths};

/// The height of a tile, and from one row to the next.
const HEIGHT: f64 = 16.0;
pub(super) const PITCH: f64 = 19.0;
/// The distance between rows whose tiles have timeout bars.
const PITCH_WITH_BARS: f64 = 24.0;
/// The width of a letter, and what is left and right of all of them.
const LETTER: f64 = 7.2;
const SIDES: f64 = 9.0;
pub(super) const GAP: f64 = 3.0;
/// The space between a label and the first tile.
const AFTER_LABEL: f64 = 5.0;
/// The extra width of an "m" or "M" over an average letter.
const WIDE_LETTER: f64 = 5.0;
/// What is left free for the number of those for which there is no room.
const MORE: f64 = 30.0;

/// A message where somebody has it.
pub(super) struct Chip {
    /// What is written on it.
    pub text: String,
    /// Its whole name.
    pub name: String,
    /// Its look.
    pub class: &'static str,
    /// What belongs to it.
    pub message: Option<Transaction>,
    /// How much is left of its visibility timeout, as a share of it.
    pub left: Option<f64>,
}

/// Tiles that are drawn together.
pub(super) struct ChipList {
    /// The word before the first tile. May be empty.
    pub label: &'static str,
    /// The word that stands there if the label leaves no room for a tile.
    pub short_label: &'static str,
    /// The tiles. Those beyond `count` are drawn only if there is room.
    pub chips: Vec<Chip>,
    /// The number of messages, listed or not. Those without a tile are summed up as "+N".
    pub count: u64,
}

/// A tile with a text.
pub(super) fn tile(class: &'static str, text: &str, width: f64) -> Html {
    html! {
        <g class={classes!("letter", class)}>
            <rect width={tenths(width)} height={tenths(HEIGHT)} rx="4" />
            <text x={tenths(width / 2.0)} y="12.2">{ format!("{text} ") }</text>
        </g>
    }
}

/// Returns the width of a tile with this text.
pub(super) fn width(text: &str) -> f64 {
    real(columns(text) as u64) * LETTER + SIDES
}

/// Estimates the width of a label.
fn label_width(label: &str) -> f64 {
    drawn::width(label) + real(label.matches(['m', 'M']).count() as u64) * WIDE_LETTER
}

/// Places tiles of these widths in an area, row by row, as far as there is room. The first row
/// starts at `indent`, rows are `pitch` apart, and `rest` more messages are not among the tiles.
fn laid_out(widths: &[f64], area: Area, (indent, pitch): (f64, f64), rest: u64) -> Vec<(f64, f64)> {
    let right = area.left + area.width;
    let last = area.top + area.height - HEIGHT + 0.5;
    let (mut x, mut y) = (area.left + indent, area.top);
    let mut places = Vec::new();
    for (nth, width) in widths.iter().enumerate() {
        let is_last = nth + 1 == widths.len() && rest == 0;
        let free = if y + pitch > last && !is_last { MORE } else { 0.0 };
        if x + width > right - free {
            if y + pitch > last {
                break;
            }
            (x, y) = (area.left, y + pitch);
        }
        places.push((x, y));
        x += width + GAP;
    }
    places
}

/// Draws a list of tiles in an area of a card.
pub(super) fn chips(
    page: &Page<Action>,
    list: &ChipList,
    area: Area,
    lit: Option<Transaction>,
) -> Html {
    let chips = &list.chips;
    // The first tile matters more than the label.
    let first = chips.first().map_or(0.0, |chip| width(&chip.text));
    let is_tight = label_width(list.label) + AFTER_LABEL + first > area.width;
    let label = if is_tight { list.short_label } else { list.label };
    let indent = if label.is_empty() { 0.0 } else { label_width(label) + AFTER_LABEL };
    let pitch = if chips.iter().any(|chip| chip.left.is_some()) { PITCH_WITH_BARS } else { PITCH };
    let widths: Vec<f64> = chips.iter().map(|chip| width(&chip.text)).collect();
    let unlisted = list.count.saturating_sub(chips.len() as u64);
    let places = laid_out(&widths, area, (indent, pitch), unlisted);
    let left_out = list.count.saturating_sub(places.len() as u64);
    let end = places
        .last()
        .map_or((area.left + indent, area.top), |(x, y)| (x + widths[places.len() - 1] + GAP, *y));
    let one = |(chip, (x, y)): (&Chip, (f64, f64))| {
        let width = width(&chip.text);
        let is_lit = chip.message.is_some() && chip.message == lit;
        let bar = chip.left.map(|left| {
            let length = tenths((width * left.clamp(0.0, 1.0)).max(1.0));
            html! { <path class="timeout" d={format!("M0 {}h{length}", tenths(HEIGHT + 3.0))} /> }
        });
        let follow =
            chip.message.map(|message| page.on::<MouseEvent>(Action::from(Deal::Follow(message))));
        html! {
            <g
                key={chip.name.clone()}
                class={classes!("on-card", is_lit.then_some("lit"))}
                transform={format!("translate({} {})", tenths(x), tenths(y))}
                data-message={chip.name.clone()}
                onclick={follow}
                onpointerover={point(page, chip.message)}
                onpointerout={point(page, None)}
            >
                { tile(chip.class, &chip.text, width) }
                { for bar }
            </g>
        }
    };
    html! {
        <g class="chips">
            if !label.is_empty() {
                { drawn::word("second", Point::new(area.left + 1.0, area.top + 12.0), label) }
            }
            <g>{ for chips.iter().zip(places).map(one) }</g>
            if left_out > 0 {
                <text class="rest" x={tenths(end.0)} y={tenths(end.1 + 12.0)}>
                    { format!("+{left_out} ") }
                </text>
            }
        </g>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tiles_fill_row_after_row_and_leave_room_for_the_number_of_the_rest() {
        let area = Area::new(10.0, 20.0, 100.0, 2.0 * PITCH);
        let plain = (0.0, PITCH);
        let all = laid_out(&[30.0; 6], area, plain, 0);
        assert_eq!(all.len(), 6);
        assert_eq!((all[2], all[3]), ((76.0, 20.0), (10.0, 20.0 + PITCH)));
        assert_eq!(
            laid_out(&[30.0; 9], area, plain, 0).len(),
            5,
            "the last place says how many more"
        );
        assert_eq!(laid_out(&[30.0; 6], area, plain, 4).len(), 5);
        assert!(laid_out(&[], area, plain, 4).is_empty());
        let labelled = laid_out(&[30.0; 2], area, (50.0, PITCH), 0);
        assert_eq!(labelled, [(60.0, 20.0), (10.0, 20.0 + PITCH)], "only one row is indented");
    }
}
