//! Draws a stepper inside the stage, or that of the servers below it.

use lockstep_core::lab::Session;
use lockstep_core::sim::bounds::Bounds;
use yew::prelude::*;

use crate::shared::geometry::stepper::{Counted, Stepper};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, fitted, group, list, path, raw, rect, text};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, say, tr, words};
use crate::tools::settings::{Action, count};

/// Draws a stepper with the value in force. Without a `page` it has no buttons.
pub(crate) fn draw(
    stepper: &Stepper,
    session: &Session,
    language: Language,
    page: Option<&Page<Action>>,
) -> Option<Item> {
    let Stepper { counted, label, label_area, pill, size } = *stepper;
    let (value, bounds) = count::value(session, counted)?;
    let (key, name) = match counted {
        Counted::Servers => ("servers", tr!(language, "Servers")),
        Counted::Named(name) => (name, words(session.config().lab()).term(language, name)),
    };
    let is_beside = label_area.bottom() > pill.centre().y;
    let font = Font::PLAIN.sized(size).shrunk(label, label_area.width);
    let (font, x) =
        if is_beside { (font.end(), label_area.right()) } else { (font, label_area.middle()) };
    let label =
        fitted("label", Point::new(x, label_area.centre().y), font, &[label], label_area.width);
    // Without buttons, the value stands next to its label.
    let value_x = if is_beside && page.is_none() { pill.left + 0.3 * size } else { pill.middle() };
    let at = Point::new(value_x, pill.centre().y);
    let count = text("count", at, Font::BOLD.sized(size), &value.to_string());
    let steps = neighbours(value, bounds);
    let parts = [
        page.map(|_| face(pill, size, steps)).into(),
        label,
        list([count]).with_some("aria-live", page.map(|_| "polite")),
        page.map(|page| raw(buttons(page, stepper, name, steps))).into(),
    ];
    Some(
        group("stepper", parts).key(key).with("data-counts", key).with("role", "group").named(name),
    )
}

/// Draws the stepper of the servers, outside a picture.
pub(crate) fn of_servers(page: &Page<Action>, value: u64, bounds: Bounds) -> Html {
    let name = tr!(page.language, "Servers");
    let [less, more] = pair(page, Counted::Servers, name, neighbours(value, bounds), true);
    html! {
        <div
            key="servers"
            class="server-count"
            data-counts="servers"
            role="group"
            aria-label={name}
        >
            <span>{ name }</span>
            { less }
            <b class="count" aria-live="polite">{ value }</b>
            { more }
        </div>
    }
}

/// Returns the next lower and the next higher value, where the bounds have them.
fn neighbours(value: u64, bounds: Bounds) -> [Option<u64>; 2] {
    [value.checked_sub(1), Some(value + 1)].map(|step| step.filter(|it| bounds.contains(*it)))
}

/// Draws the buttons for one less and one more. A picture draws their signs itself.
fn pair(
    page: &Page<Action>,
    counted: Counted,
    name: &str,
    [lower, higher]: [Option<u64>; 2],
    has_signs: bool,
) -> [Html; 2] {
    // Translators: {name} is the name of a number, such as "Servers".
    let less = say!(page.language, "{name}: one less");
    // Translators: {name} is the name of a number, such as "Servers".
    let more = say!(page.language, "{name}: one more");
    [(less, lower, paths::MINUS), (more, higher, paths::PLUS)].map(|(label, step, sign)| {
        // A disabled button would lose the focus at the end of its range.
        let is_at_end = step.is_none().to_string();
        let onclick = step.map(|value| page.on::<MouseEvent>(Action::Step(counted, value)));
        let class = classes!(has_signs.then_some("icon-button"));
        html! {
            <button type="button" {class} aria-label={label} aria-disabled={is_at_end} {onclick}>
                if has_signs {
                    { icon(sign) }
                }
            </button>
        }
    })
}

/// Draws the pill with its − and +. Saved pictures leave it out.
fn face(pill: Area, size: f64, [lower, higher]: [Option<u64>; 2]) -> Item {
    let (inset, middle, arm) = (0.2 * pill.width, pill.centre().y, 0.36 * size);
    let length = tenths(2.0 * arm);
    let minus = |x: f64| format!("M{} {}h{length}", tenths(x - arm), tenths(middle));
    let right = pill.left + pill.width - inset;
    let plus = format!("{}M{} {}v{length}", minus(right), tenths(right), tenths(middle - arm));
    let class = |step: Option<u64>| if step.is_some() { "sign" } else { "sign at-end" };
    let track = rect("track", pill, pill.height / 2.0).role(Role::Sign);
    group(
        "screen-only",
        [track, path(class(lower), minus(pill.left + inset)), path(class(higher), plus)],
    )
}

/// Lays two transparent buttons over the halves of the pill.
fn buttons(page: &Page<Action>, stepper: &Stepper, name: &str, steps: [Option<u64>; 2]) -> Html {
    let Stepper { counted, pill, .. } = *stepper;
    let [x, y, width, height] = [pill.left, pill.top, pill.width, pill.height].map(tenths);
    // The stage would take a press for the start of a drag.
    let keep = Callback::from(|event: PointerEvent| event.stop_propagation());
    html! {
        <foreignObject {x} {y} {width} {height} onpointerdown={keep.clone()} onpointermove={keep}>
            // Without `xmlns`, Yew would create these as SVG elements.
            <div xmlns="http://www.w3.org/1999/xhtml">
                { for pair(page, counted, name, steps, false) }
            </div>
        </foreignObject>
    }
}
