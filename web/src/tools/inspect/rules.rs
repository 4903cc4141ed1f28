//! The Rules tab: the card of each protocol that runs, or else its list of rules. Those that have
//! just fired are lit.

use lockstep_core::lab::Lab;
use yew::prelude::*;

use crate::shared::run::rule::Rule;
use crate::shared::ui::Page;
use crate::shared::words::{Language, tr, words};
use crate::tools::cards::Card;
use crate::tools::cards::view::{Shown, card};
use crate::tools::inspect::Action;

/// Draws the rules of the run's protocols, beginning with the layer on the stage. `of_lab` is that
/// lab's own reference with its name, if it has one.
pub(crate) fn panel(
    page: &Page<Action>,
    shown: &Shown<'_>,
    of_lab: Option<(&'static str, Html)>,
) -> Html {
    let (lab, staged) = (shown.run.scene.lab, shown.run.scene.layout.lab);
    let others = [lab].into_iter().chain(lab.layers().iter().copied());
    let mut labs = vec![staged];
    for other in others.chain(lab.has_raft().then_some(Lab::Raft)) {
        labs.extend((!labs.contains(&other)).then_some(other));
    }
    let rules = |lab: Lab| match Card::of(lab) {
        Some(found) => card(&page.of(Action::Cards), (lab, found), shown),
        None => list(page, lab, shown),
    };
    html! {
        <div class="rules">
            if let Some((name, content)) = of_lab {
                <details class="reference" open={Card::of(staged).is_none()}>
                    <summary>{ name }</summary>
                    { content }
                </details>
            }
            <div>{ for labs.into_iter().map(rules) }</div>
        </div>
    }
}

/// Draws the rules of a lab without a card.
fn list(page: &Page<Action>, lab: Lab, shown: &Shown<'_>) -> Html {
    let group = |(heading, rules): (&'static str, Vec<Rule>)| {
        html! {
            <section key={heading}>
                <h3 class="section">{ heading }</h3>
                <ul>{ for rules.into_iter().map(|rule| item(page, rule, shown)) }</ul>
            </section>
        }
    };
    let groups = groups(lab, shown, page.language).into_iter().filter(|it| !it.1.is_empty());
    html! { <div key={lab.name()} class="rule-list">{ for groups.map(group) }</div> }
}

/// Lists the rules of a lab under their headings.
fn groups(lab: Lab, shown: &Shown<'_>, language: Language) -> Vec<(&'static str, Vec<Rule>)> {
    let listed = |rule| Rule::Listed(lab, rule);
    let Some((manifest, config)) = lab.manifest().zip(shown.run.session.config().declared()) else {
        return vec![(language.lab(lab), lab.schema().table().rules.iter().map(listed).collect())];
    };
    let rules: Vec<_> = manifest.rules.iter().filter(|rule| rule.applies(config)).collect();
    let files = rules.chunk_by(|one, other| one.file == other.file);
    files
        .map(|rules| {
            let [_, heading] = words(lab).rule(language, rules[0]);
            (heading, rules.iter().copied().map(listed).collect())
        })
        .collect()
}

/// Draws a rule, with the node at which it has just fired.
fn item(page: &Page<Action>, rule: Rule, shown: &Shown<'_>) -> Html {
    let (language, key) = (page.language, rule.key());
    let (source, section) = (rule.source(), rule.section());
    let (file, function) = (&source.file, source.function);
    let firing = shown.firings.iter().find(|firing| firing.is_of(&key));
    let node = firing.map(|firing| shown.run.session.names().name(firing.node).to_string());
    let code = tr!(language, "code", context = "source code");
    html! {
        <li {key} class={classes!(firing.map(|_| "lit"))}>
            <span aria-current={firing.map(|_| "step")}>
                if let Some(node) = node { <b>{ node }{ " " }</b> }
                { rule.text(language) }
                if !section.is_empty() {
                    <small>{ format!(" {}", language.section(section)) }</small>
                }
            </span>
            <button
                class="to-code"
                onclick={page.on::<MouseEvent>(Action::Code(rule))}
                title={format!("{file}: {function}")}
                aria-label={language.with_label(&code, &format!("{file}, {function}"))}
            >
                { code }
            </button>
        </li>
    }
}
