//! How well each detector does, and what is promised and what not.

use lockstep_core::labs::detectors::DetectorsView;
use lockstep_core::labs::detectors::view::DetectorMetrics;
use yew::prelude::*;

use crate::labs::detectors::view::tradeoff::tradeoff;
use crate::labs::{Action, Shown};
use crate::shared::ui::Page;
use crate::shared::words::{Language, Text, text};
use crate::tools::branches::figures::Figure;

/// What is counted of each detector.
const COLUMNS: [Text; 3] = [text!("false positives"), text!("median detection"), text!("slowest")];

/// What stands in these columns.
fn values(language: Language, metrics: &DetectorMetrics) -> [String; 3] {
    let found = &metrics.found;
    let time =
        |time_us| if found.count > 0 { language.duration(time_us) } else { "–".to_owned() };
    [metrics.mistakes.to_string(), time(found.p50_us), time(found.longest_us)]
}

/// The figures of all detectors in one list.
pub(in crate::labs::detectors) fn all_figures(
    language: Language,
    view: &DetectorsView,
) -> Vec<Figure> {
    let of_one = |metrics: &DetectorMetrics| {
        let by = language.detector_name(metrics.by);
        let names = COLUMNS.map(|word| language.with_label(&by, &language.translate(word)));
        names.into_iter().zip(values(language, metrics))
    };
    view.metrics.iter().flat_map(of_one).collect()
}

/// The figures of this run, and what other settings would cost.
pub(in crate::labs::detectors) fn figures(
    shown: &Shown<'_>,
    page: &Page<Action>,
    view: &DetectorsView,
) -> Html {
    let language = page.language;
    let head = |word: Text| {
        let text = language.translate(word);
        html! { <th key={text} scope="col">{ text }</th> }
    };
    let heads = [text!("Detector")].into_iter().chain(COLUMNS);
    let row = |metrics: &DetectorMetrics| {
        html! {
            <tr key={metrics.by.name()}>
                <th scope="row">{ language.detector_name(metrics.by) }</th>
                { for values(language, metrics).map(|value| html! { <td>{ value }</td> }) }
            </tr>
        }
    };
    html! {
        <div class="detector-figures">
            <table class="peers figures">
                <thead><tr>{ for heads.map(head) }</tr></thead>
                <tbody>{ for view.metrics.iter().map(row) }</tbody>
            </table>
            // A sweep replays faults on detectors alone, which have no other nodes.
            if shown.run.scene.lab.layers().is_empty() {
                { tradeoff(shown, page) }
            }
        </div>
    }
}

/// What the words of detectors promise, and what they do not.
pub(in crate::labs::detectors) fn promises(page: &Page<Action>) -> Html {
    let row = |[word, promise, not]: [&'static str; 3]| {
        html! {
            <div key={word} class="promise">
                <dt>{ word }</dt>
                <dd>{ promise }</dd>
                <dd class="remark">{ not }</dd>
            </div>
        }
    };
    html! { <dl class="detector-promises">{ for page.language.detector_promises().map(row) }</dl> }
}
