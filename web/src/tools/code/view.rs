//! The button that shows the code, and the viewer in its two frames.

use lockstep_core::lab::Names;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::shared::run::rule::Rule;
use crate::shared::ui::icons::{icon_button, paths};
use crate::shared::ui::{Page, site};
use crate::shared::words::{Language, say, tr};
use crate::tools::code::fired::Fired;
use crate::tools::code::{Action, Excerpts, lines};

/// The ids of the button and of the viewer, which pass the focus to each other.
pub(crate) const BUTTON: &str = "show-code";
pub(crate) const PANEL: &str = "code-panel";

/// The rule that the viewer shows.
#[derive(Clone, Debug)]
pub(crate) struct Shown {
    pub(crate) rule: Rule,
    /// The name of the node at which it has fired, if it has.
    pub(crate) node: Option<String>,
    /// The name of the story in which a planted bug breaks the rule.
    pub(crate) broken_in: Option<&'static str>,
    /// Whether there is room for its functions.
    pub(crate) is_whole: bool,
}

/// Draws the button. `is_short` is true where it has room for only one word.
pub(crate) fn button(page: &Page<Action>, is_open: bool, is_short: bool) -> Html {
    let label = match is_open {
        true => tr!(page.language, "Hide the code"),
        false => tr!(page.language, "Show the code"),
    };
    html! {
        <button
            id={BUTTON}
            class={classes!("show-code", is_short.then_some("button"))}
            aria-label={is_short.then_some(label)}
            aria-expanded={is_open.to_string()}
            onclick={page.on::<MouseEvent>(Action::Show(!is_open))}
        >
            { if is_short { tr!(page.language, "Code", context = "source code") } else { label } }
        </button>
    }
}

/// Draws the viewer of a story or a figure. It stays at a step without a rule, so that the picture
/// keeps its size.
pub(crate) fn panel(page: &Page<Action>, shown: Option<Shown>, excerpts: &Excerpts) -> Html {
    let label = tr!(page.language, "The code that ran");
    html! {
        <section id={PANEL} class="code-panel" tabindex="0" aria-label={label}>
            { content(page, shown.as_ref(), excerpts) }
        </section>
    }
}

/// Draws the laboratory's viewer, in the frame of the details. It also lists the rules that have
/// `fired`.
pub(crate) fn side_panel(
    page: &Page<Action>,
    shown: Option<Shown>,
    excerpts: &Excerpts,
    (fired, names): (&Fired, Names),
) -> Html {
    let (language, current) = (page.language, shown.as_ref().map(|it| it.rule));
    let item = |&(rule, node): &(Rule, NodeId)| {
        html! {
            <li key={rule.key()}>
                <button
                    aria-current={(current == Some(rule)).then_some("true")}
                    onclick={page.on::<MouseEvent>(Action::Choose(rule))}
                >
                    <b>{ names.name(node).to_string() }</b>{ " " }{ rule.text(language) }
                </button>
            </li>
        }
    };
    let heading = match fired.are_of_move {
        true => tr!(language, "Rules that have fired since the last move"),
        false => tr!(language, "Rules that have fired in this step"),
    };
    html! {
        <aside class="panel code-side" aria-label={tr!(language, "The code that ran")}>
            <div id={PANEL} class="code-panel" tabindex="0">
                { content(page, shown.as_ref(), excerpts) }
                if fired.rules.iter().any(|(rule, _)| current != Some(*rule)) {
                    <div class="other-rules">
                        <h3 class="section">{ heading }</h3>
                        <ul>{ for fired.rules.iter().map(item) }</ul>
                    </div>
                }
            </div>
        </aside>
    }
}

fn content(page: &Page<Action>, shown: Option<&Shown>, excerpts: &Excerpts) -> Html {
    let (language, hide) = (page.language, tr!(page.language, "Hide the code"));
    let retry = Action::Show(true);
    html! {
        <>
            <div class="rule-head">
                if let Some(Shown { rule, node, .. }) = shown {
                    <p>
                        if let Some(node) = node { <b>{ node.clone() }</b>{ " " } }
                        { rule.text(language) }
                    </p>
                } else {
                    <p class="rule-note">{ tr!(language, "This step has no code to show.") }</p>
                }
                { icon_button(page, hide, paths::CLOSE, Action::Show(false)) }
            </div>
            if let Some(shown) = shown {
                <div>{ code(page, (&shown.rule.key(), shown.is_whole), excerpts, retry) }</div>
                { links(language, shown) }
            }
        </>
    }
}

/// Draws the excerpt of a marker, written as `LAB/NAME`, or says why there is none yet.
pub(crate) fn code(
    page: &Page<Action>,
    (key, is_whole): (&str, bool),
    excerpts: &Excerpts,
    retry: Action,
) -> Html {
    let language = page.language;
    match excerpts {
        Excerpts::Loaded(all) => {
            let excerpt = all.iter().find(|excerpt| excerpt.rule == key);
            excerpt.map(|it| lines::excerpt(language, it, is_whole)).unwrap_or_default()
        }
        Excerpts::Loading => {
            html! { <p class="rule-note awaited">{ tr!(language, "Loading …") }</p> }
        }
        Excerpts::Absent => html! {
            <p class="rule-note" role="alert">
                { tr!(language, "The code could not be loaded.") }
                { " " }
                <button class="button" onclick={page.on::<MouseEvent>(retry)}>
                    { tr!(language, "Try again") }
                </button>
            </p>
        },
    }
}

/// Draws the links to the protocol's page, and to the story of the rule's planted bug.
fn links(language: Language, Shown { rule, broken_in, .. }: &Shown) -> Html {
    let file = rule.source().file;
    html! {
        <p class="code-links">
            <a href={site::address_of(&rule.path())} target="_blank" rel="noopener">
                { say!(language, "Whole file: {file}") }
            </a>
            if let Some(story) = broken_in {
                <a class="break-rule" href={format!("#story={story}")}>
                    { tr!(language, "Break this rule") }
                </a>
            }
        </p>
    }
}
