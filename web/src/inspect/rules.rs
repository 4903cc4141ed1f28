//! The rules beside the run: which just fired, where each fires next, and the code of each.

use lockstep_core::analysis::landmark::Landmark;
use lockstep_core::lab::cluster::Rule;
use lockstep_core::lab::cluster::rules::Part;
use yew::prelude::*;

use crate::inspect::Action;
use crate::run::Run;
use crate::search;
use crate::search::words::SearchWord;
use crate::ui::Page;

/// All rules, by whom they are for.
pub(crate) fn panel(run: &Run, page: &Page<Action>) -> Html {
    let last = run.scene.steps();
    let fired = |rule: Rule| {
        let mut events = run.scene.events.iter().filter(|event| event.id.step() == last);
        events.any(|event| rule.fires(event))
    };
    let code = page.language.search(SearchWord::Code);
    let item = |rule: Rule| {
        let (file, function) = rule.source();
        let lit = fired(rule);
        let next = Action::Search(search::Action::Next(Landmark::Rule(rule)));
        html! {
            <li key={rule as usize} class={classes!(lit.then_some("lit"))}>
                <button
                    aria-current={lit.then_some("step")}
                    onclick={page.on::<MouseEvent>(next)}
                >
                    { page.language.rule(rule) }
                    <small>{ format!(" {}", page.language.section(rule.section())) }</small>
                </button>
                <a
                    href={format!("source/{file}.txt#:~:text=fn%20{function}(")}
                    target="_blank"
                    rel="noopener"
                    title={format!("{file}: {function}")}
                    aria-label={format!("{code}: {file}, {function}")}
                >
                    { code }
                </a>
            </li>
        }
    };
    let part = |part: Part| {
        let rules = Rule::ALL.into_iter().filter(move |rule| rule.part() == part);
        html! {
            <section key={part as usize}>
                <h3 class="section">{ page.language.rule_part(part) }</h3>
                <ul>{ for rules.map(item) }</ul>
            </section>
        }
    };
    html! {
        <div class="rules">
            <p class="nothing">{ page.language.search(SearchWord::RulesIntro) }</p>
            <div>{ for Part::ALL.into_iter().map(part) }</div>
        </div>
    }
}
