//! Who thinks what of whom: a row for each node, a column for each that it thinks of.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::detectors::DetectorsView;
use lockstep_core::labs::detectors::protocol::opinion::Detector;
use lockstep_core::labs::detectors::view::NodeView;
use yew::prelude::*;

use crate::labs::detectors::subject::chosen;
use crate::labs::detectors::update::Regard;
use crate::labs::detectors::view::Trust;
use crate::labs::{Action, Shown};
use crate::shared::ui::Page;
use crate::shared::words::tr;

/// The detectors that run, with some node.
pub(super) fn running(view: &DetectorsView) -> Vec<Detector> {
    view.metrics.iter().map(|metrics| metrics.by).collect()
}

/// The table, and which detector it is about.
pub(in crate::labs::detectors) fn opinions(
    shown: &Shown<'_>,
    page: &Page<Action>,
    view: &DetectorsView,
) -> Html {
    let names: Vec<NodeName> = view.nodes.iter().map(|node| node.name).collect();
    let head = |name: &NodeName| {
        let name = name.to_string();
        html! { <th key={name.clone()} scope="col">{ name }</th> }
    };
    let by = chosen(shown.run);
    let row = |node: &NodeView| {
        let cell = |about: &NodeName| {
            let thought = node.thinks.iter().find(|thought| thought.about == *about);
            let (class, text) = thought.map_or(("nobody", String::new()), |thought| {
                let (trust, bad, all) = Trust::of(thought, by);
                let opinion = by.and_then(|by| thought.by(by)).map(|one| one.opinion);
                let text = match opinion {
                    Some(opinion) => page.language.detector_opinion(opinion).to_owned(),
                    None if bad > 0 => format!("{bad}/{all}"),
                    None => tr!(page.language, "alive").to_owned(),
                };
                (trust.class(), text)
            });
            html! { <td key={about.to_string()} {class}>{ text }</td> }
        };
        html! {
            <tr key={node.name.to_string()}>
                <th scope="row">{ node.name.to_string() }</th>
                { for names.iter().map(cell) }
            </tr>
        }
    };
    let language = page.language;
    html! {
        <div class="detector-opinions">
            { choice(shown, page, view) }
            <table class="peers opinions">
                <thead>
                    <tr>
                        <td>{ tr!(language, "thinks of") }</td>
                        { for names.iter().map(head) }
                    </tr>
                </thead>
                <tbody>{ for view.nodes.iter().map(row) }</tbody>
            </table>
            if by.is_none() {
                <p class="remark">
                    { tr!(
                        language,
                        "A fraction shows how many of the active detectors distrust the node.",
                    ) }
                </p>
            }
        </div>
    }
}

/// Which detector is looked at: in the picture, in the table and on the timeline's lanes.
pub(super) fn choice(shown: &Shown<'_>, page: &Page<Action>, view: &DetectorsView) -> Html {
    let language = page.language;
    let chosen = chosen(shown.run);
    let button = |by: Option<Detector>| {
        let text = by.map_or_else(|| tr!(language, "all"), |by| language.detector_name(by));
        let look = page.on::<MouseEvent>(Action::from(Regard::By(by)));
        let pressed = (by == chosen).to_string();
        html! {
            <button key={text} class="chip" aria-pressed={pressed} onclick={look}>{ text }</button>
        }
    };
    let all = std::iter::once(None).chain(running(view).into_iter().map(Some));
    html! {
        <div
            class="detector-choice"
            role="group"
            aria-label={tr!(language, "Detector")}
        >
            { for all.map(button) }
        </div>
    }
}
