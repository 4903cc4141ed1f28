//! Drawing helpers that several labs share: arrows, shortened texts and small tables.

use lockstep_core::lab::times::Times;
use yew::prelude::*;

use crate::player::timeline::strokes;
use crate::shared::geometry::Point;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, columns, is_wide};

/// Returns the paths of a curved line and its arrowhead. `half` is half the head's width.
pub(crate) fn arrow(
    [from, middle, to]: [Point; 3],
    (length, half): (f64, f64),
) -> (String, String) {
    let pair = |point: Point| format!("{} {}", tenths(point.x), tenths(point.y));
    let whole = middle.distance(to).max(1.0);
    let (ahead, aside) = ((to.x - middle.x) / whole, (to.y - middle.y) / whole);
    let base = Point::new(to.x - ahead * length, to.y - aside * length);
    let line = format!("M{}Q{} {}", pair(from), pair(middle), pair(base));
    let mut head = String::new();
    strokes::go(&mut head, to.x, to.y);
    for side in [half, -half] {
        let corner = Point::new(base.x - aside * side, base.y + ahead * side);
        head.push_str(&format!("L{}", pair(corner)));
    }
    head.push('z');
    (line, head)
}

/// Shortens a text to `room` letters. A wide character takes the room of two.
pub(crate) fn shortened(text: &str, room: usize) -> String {
    if columns(text) <= room {
        return text.to_owned();
    }
    let mut used = 0;
    let fits = |letter: &char| {
        used += 1 + usize::from(is_wide(*letter));
        used < room
    };
    let kept: String = text.chars().take_while(fits).collect();
    format!("{}…", kept.trim_end())
}

/// Draws a list of names and values.
pub(crate) fn facts(all: impl IntoIterator<Item = (&'static str, String)>) -> Html {
    let fact = |(name, value): (&'static str, String)| {
        html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    html! { <dl class="facts words">{ for all.into_iter().map(fact) }</dl> }
}

/// Draws a table of latency percentiles, with a row for each kind of operation.
pub(crate) fn times(
    language: Language,
    title: &'static str,
    rows: &[(&'static str, Times)],
) -> Html {
    let row = |(name, times): (&'static str, Times)| {
        let cell = |(key, time_us): (&'static str, u64)| {
            let text = if times.count == 0 { "–".to_owned() } else { language.duration(time_us) };
            html! { <td {key}>{ text }</td> }
        };
        let cells = [("p50", times.p50_us), ("p95", times.p95_us), ("p99", times.p99_us)];
        html! {
            <tr key={name}>
                <th scope="row">{ name }</th>
                { for cells.into_iter().map(cell) }
                <td key="count" class="count">{ times.count }</td>
            </tr>
        }
    };
    html! {
        <table class="peers figures">
            <thead>
                <tr>
                    <th scope="col">
                        <span class="unseen">{ title }</span>
                    </th>
                    <th scope="col">{ "p50" }</th>
                    <th scope="col">{ "p95" }</th>
                    <th scope="col">{ "p99" }</th>
                    <th scope="col">{ "n" }</th>
                </tr>
            </thead>
            <tbody>{ for rows.iter().copied().map(row) }</tbody>
        </table>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wide_character_takes_the_room_of_two_letters() {
        assert_eq!(shortened("customers", 6), "custo…");
        assert_eq!(shortened("等待副本", 8), "等待副本");
        assert_eq!(shortened("等待副本", 6), "等待…");
    }
}
