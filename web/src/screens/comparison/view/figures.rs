//! The figures over many seeds, and the conditions under which they hold.

use lockstep_core::comparison::{DEFAULT_SEEDS, Spread, VerdictKind};
use yew::prelude::*;

use crate::screens::comparison::view::cell::look;
use crate::screens::comparison::{Action, Board, Counting, heading, words};
use crate::shared::ui::Page;
use crate::shared::ui::slots::{SLOT, filled};
use crate::shared::words::{Language, say, sentences, tr};

pub(super) fn figures(board: &Board, page: &Page<Action>) -> Html {
    let (language, seeds) = (page.language, board.figures.seeds());
    let heading = say!(language, "The same faults with {DEFAULT_SEEDS} seeds");
    let about = tr!(
        language,
        "The table counts each verdict, and gives medians over the seeds with their range.",
    );
    let so_far = say!(language, "{seeds} so far", context = "number of seeds");
    let incomplete = tr!(language, "The figures are incomplete.");
    html! {
        <section aria-labelledby="seeds">
            <header>
                <h2 id="seeds">{ heading }</h2>
                if matches!(board.counting, Counting::Due | Counting::Running) {
                    <progress
                        aria-labelledby="seeds"
                        max={DEFAULT_SEEDS.to_string()}
                        value={seeds.to_string()}
                    />
                    <span>{ so_far }</span>
                }
                <p>{ words::conditions_in_brief(language, board.script()) }</p>
                <button class="button" onclick={page.click(|| Action::SavePicture)}>
                    { crate::tools::film::still::label(language) }
                </button>
                <button class="button" onclick={page.click(|| Action::Print)}>
                    { tr!(language, "Print") }
                </button>
            </header>
            if let Counting::Failed(reason) = &board.counting {
                <p class="protocols-error" role="alert">
                    { sentences([incomplete, reason.as_str()]) }{ " " }
                    <button class="button" onclick={page.click(|| Action::Recount)}>
                        { tr!(page.language, "Try again") }
                    </button>
                </p>
            }
            if seeds > 0 {
                { table(board, language) }
            }
            <p>{ sentences([about, words::conditions(language, board.script()).as_str()]) }</p>
        </section>
    }
}

fn table(board: &Board, language: Language) -> Html {
    let runs = &board.comparison.runs;
    let names = runs.iter().map(|run| run.contender.title);
    let names = [tr!(language, "Phase", context = "part of a comparison")].into_iter().chain(names);
    let column = |name: &'static str| html! { <th key={name} scope="col">{ name }</th> };
    let row = |phase: usize| {
        let heading = html! {
            <th key="phase" scope="row">
                { heading::heading(language, &board.comparison, phase) }{ " " }
                <small>{ words::window(language, runs[0].phases[phase].window) }</small>
            </th>
        };
        let cells = (0..runs.len()).map(|run| cell(board, run, phase, language));
        html! { <tr key={phase}>{ for [heading].into_iter().chain(cells) }</tr> }
    };
    html! {
        <table aria-labelledby="seeds">
            <thead><tr>{ for names.map(column) }</tr></thead>
            <tbody>{ for (0..runs[0].phases.len()).map(row) }</tbody>
        </table>
    }
}

fn cell(board: &Board, run: usize, phase: usize, language: Language) -> Html {
    let (summary, seeds) = (board.figures.summary(run, phase), board.figures.seeds());
    let verdict = |&(kind, count): &(VerdictKind, u64)| {
        let (verdict, bold) = (SLOT, html! { <b>{ words::verdict(language, kind) }</b> });
        // Translators: a verdict, such as "keeps going", and the number of seeds that have it.
        let text = say!(language, "{verdict} in {count} of {seeds}");
        html! { <li key={kind.name()} class={look(kind).0}>{ filled(&text, [bold]) }</li> }
    };
    let count = &|count: u64| count.to_string();
    let time = &|time_us| words::duration(language, time_us);
    let spread = |spread: Option<Spread>, write: &dyn Fn(u64) -> String| {
        let (figure, count) = (median_and_range(spread?, write), spread?.seeds);
        Some(match count == seeds {
            true => figure,
            false => say!(language, "{figure}, in {count} of {seeds}"),
        })
    };
    let facts = [
        (tr!(language, "Messages per write"), spread(summary.messages, count)),
        (tr!(language, "Latency"), spread(summary.latency_us, time)),
        (tr!(language, "New leader after"), spread(summary.new_leader_us, time)),
        (tr!(language, "Longest gap"), spread(summary.gap_us, time)),
    ];
    let fact = |(name, value): (&'static str, Option<String>)| {
        let value = value?;
        Some(html! { <li key={name}>{ say!(language, "{name}: {value}") }</li> })
    };
    let lines = summary.verdicts.iter().map(verdict).chain(facts.into_iter().filter_map(fact));
    html! { <td key={run}><ul>{ for lines }</ul></td> }
}

/// Formats the median, followed by the range if the values differ.
fn median_and_range(
    Spread { min, median, max, .. }: Spread,
    write: &dyn Fn(u64) -> String,
) -> String {
    let [min, median, max] = [min, median, max].map(write);
    // Write a shared unit only once.
    let low = min.split_once('\u{a0}').filter(|(_, unit)| max.ends_with(&format!("\u{a0}{unit}")));
    let low = low.map_or(&*min, |(number, _)| number);
    if min == max { median } else { format!("{median} ({low}–{max})") }
}
