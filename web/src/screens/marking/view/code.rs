//! The seeds and the version with which homework in code is tested.

use lockstep_core::lab::declared::Program;
use yew::prelude::*;

use crate::screens::marking::list::Listed;
use crate::screens::marking::{Action, Marking, words};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::Text;

/// Draws the code test, if any, and the form that changes its seeds. The browser validates both
/// numbers.
pub(super) fn seeds(marking: &Marking, page: &Page<Action>) -> Html {
    let Some(test) = marking.overview().map_or(marking.test(), Listed::test) else {
        return Html::default();
    };
    let language = page.language;
    let field = |label: Text, value: &str, pattern: &'static str, typed: fn(String) -> Action| {
        let oninput = inputs::typed(page.dispatch.reform(typed));
        html! {
            <label>
                { language.translate(label) }
                <input
                    class="field"
                    inputmode="numeric"
                    autocomplete="off"
                    required=true
                    value={value.to_owned()}
                    {pattern}
                    {oninput}
                />
            </label>
        }
    };
    let onchange = page.dispatch.reform(|value: String| {
        Action::UseVersion(value.parse().unwrap_or(Program::NEWEST_SANDBOX))
    });
    let option = |version: u8| {
        let (value, selected) = (version.to_string(), version == test.version);
        html! { <option key={version} {value} {selected}>{ version }</option> }
    };
    html! {
        <form class="marking-seeds" onsubmit={page.submit(Action::UseSeeds)}>
            <p>{ words::code::test(language, test) }</p>
            { field(words::code::SEED, &marking.seed_text, "[0-9]{1,19}", Action::TypeSeed) }
            { field(words::code::RUNS, &marking.runs_text, "[1-9][0-9]{0,3}", Action::TypeRuns) }
            <button class="button">{ language.translate(words::code::USE_SEEDS) }</button>
            <label>
                { language.translate(words::code::VERSION) }
                { inputs::select(onchange, html! {
                    <select class="field">
                        { for (1..=Program::NEWEST_SANDBOX).rev().map(option) }
                    </select>
                }) }
            </label>
        </form>
    }
}
