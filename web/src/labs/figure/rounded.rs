//! A rectangle with round corners.

use yew::prelude::*;

use crate::shared::geometry::Area;
use crate::shared::words::number::tenths;

/// Draws a rectangle with corners of this radius. A negative size counts as zero.
pub(crate) fn rounded(class: &'static str, area: Area, radius: f64) -> Html {
    let [x, y, width, height, rx] =
        [area.left, area.top, area.width.max(0.0), area.height.max(0.0), radius].map(tenths);
    html! { <rect {class} {x} {y} {width} {height} {rx} /> }
}
