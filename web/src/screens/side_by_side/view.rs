//! Draws the runs as columns, and the offers to compare in the dialog of settings.

use lockstep_core::lab::LabConfig;
use lockstep_core::scenario::MAX_BESIDE;
use yew::prelude::*;

use crate::labs;
use crate::screens::side_by_side::offers::offers;
use crate::screens::side_by_side::values::{differing, titles};
use crate::screens::side_by_side::{Action, SideBySide};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::{Language, capitalised, tr};
use crate::tools::metrics::totals;

/// The number of metrics below each picture.
const METRICS: usize = 3;

/// The texts of one column.
#[derive(Debug)]
pub(super) struct Column {
    pub(super) title: String,
    /// The first failed check, or else the run's situation.
    pub(super) headline: String,
    has_failed: bool,
    /// The main metrics in which the runs differ so far.
    pub(super) metrics: Vec<(String, String)>,
}

/// Describes the run that is shown, and then each variant.
pub(super) fn describe(state: &SideBySide, run: &Run, language: Language) -> Vec<Column> {
    let Some(runs) = &state.runs else { return Vec::new() };
    let variants = runs.variants.iter().map(|variant| (&variant.run, &variant.metrics));
    let all: Vec<_> = [(run, &runs.metrics)].into_iter().chain(variants).collect();
    let configs: Vec<&LabConfig> = all.iter().map(|(run, _)| run.session.config()).collect();
    let measured = all.iter().map(|(run, it)| it.measured(&run.session, run.scene.branch));
    let measured: Option<Vec<_>> = measured.collect();
    let rows = measured.and_then(|all| totals::differing(&all, run, language)).unwrap_or_default();
    let column = |(index, title): (usize, String)| {
        let run = all[index].0;
        let failure = run.first_failure(language);
        let situation = || labs::page(run.scene.layout.lab).head(language, &run.scene.view).0;
        let metric =
            |(name, values): &(String, Vec<String>)| (capitalised(name), values[index].clone());
        Column {
            title,
            has_failed: failure.is_some(),
            headline: failure.unwrap_or_else(situation),
            metrics: rows.iter().take(METRICS).map(metric).collect(),
        }
    };
    titles(language, &configs).into_iter().enumerate().map(column).collect()
}

/// Draws a column for each run. `room` is the stage of the run that is shown, on which the user
/// acts; `draw` draws the picture of a variant.
pub(crate) fn columns(
    state: &SideBySide,
    run: &Run,
    page: &Page<Action>,
    room: Html,
    draw: &dyn Fn(&Run) -> Html,
) -> Html {
    let Some(runs) = &state.runs else { return room };
    let variants = runs.variants.iter();
    let pictures =
        variants.map(|it| html! { <div class="still" inert=true>{ draw(&it.run) }</div> });
    let columns = describe(state, run, page.language).into_iter();
    let columns = columns.zip([room].into_iter().chain(pictures)).enumerate();
    // The key keeps the room's element, whose size is being watched, from becoming this one.
    html! {
        <div key="runs" class="runs-beside">
            { for columns.map(|(index, (texts, picture))| column(page, index, texts, picture)) }
        </div>
    }
}

fn column(page: &Page<Action>, index: usize, texts: Column, picture: Html) -> Html {
    let Column { title, headline, has_failed, metrics } = texts;
    let metric = |(name, value): (String, String)| {
        html! { <div key={name.clone()}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    html! {
        <section key={index} aria-label={title.clone()}>
            <header>
                <h3>{ &title }</h3>
                if let Some(variant) = index.checked_sub(1) {
                    <button
                        class="icon-button"
                        aria-label={page.language.with_label(&tr!(page.language, "Close"), &title)}
                        onclick={page.on::<MouseEvent>(Action::Close(variant))}
                    >
                        { icon(paths::CLOSE) }
                    </button>
                }
                <p class={classes!(has_failed.then_some("failed"))}>{ headline }</p>
            </header>
            { picture }
            <dl>{ for metrics.into_iter().map(metric) }</dl>
        </section>
    }
}

/// Draws the values that are fixed for a run, each with buttons that compare it, and the way to the
/// form that has all others.
pub(crate) fn dialog(run: &Run, page: &Page<Action>) -> Html {
    let (config, language) = (run.session.config(), page.language);
    let other = tr!(language, "Compare any other value…");
    html! {
        <section class="fixed-values">
            <h3>{ tr!(language, "Fixed for a run") }</h3>
            <ul class="switches">
                { for offers(config).iter().filter_map(|group| offer(page, config, group)) }
            </ul>
            <button class="button" onclick={page.on::<MouseEvent>(Action::OpenForm)}>
                { other }
            </button>
        </section>
    }
}

fn offer(page: &Page<Action>, config: &LabConfig, group: &[LabConfig]) -> Option<Html> {
    let language = page.language;
    let configs: Vec<&LabConfig> = [config].into_iter().chain(group).collect();
    let (name, texts) = differing(language, &configs).into_iter().next()?;
    let button = |text: String, configs: &[LabConfig]| {
        html! {
            <button
                key={text.clone()}
                class="button small"
                aria-label={language.with_label(&name, &text)}
                onclick={page.on::<MouseEvent>(Action::Show(configs.to_vec()))}
            >
                { text }
            </button>
        }
    };
    let single =
        |(text, other): (&String, &[LabConfig])| button(language.set_to(text, true), other);
    let mut buttons: Vec<Html> = texts[1..].iter().zip(group.chunks(1)).map(single).collect();
    if group.len() == MAX_BESIDE {
        let both = tr!(language, "Compare with both");
        buttons.push(button(both.to_owned(), group));
    }
    Some(html! {
        <li key={name.clone()}>
            <p><strong>{ &name }</strong>{ language.with_label("", &texts[0]) }</p>
            <div class="dialog-tools">{ for buttons }</div>
        </li>
    })
}
