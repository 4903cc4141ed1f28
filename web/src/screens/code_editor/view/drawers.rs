//! Draws the open panel: the task, the API or the console.

use lockstep_core::labs::code::{Challenge, Line, Picture};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::screens::code_editor::words::{self, api, tasks};
use crate::screens::code_editor::{Action, Drawer, Writing, list};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{Language, tr};

pub(in crate::screens::code_editor) fn open(
    writing: &Writing,
    run: &Run,
    page: &Page<Action>,
) -> Html {
    let (Some(drawer), language) = (writing.drawer, page.language) else { return Html::default() };
    html! {
        <section class="drawer" tabindex="0" aria-label={words::drawer(language, drawer)}>
            if drawer == Drawer::Console {
                { console(writing, run, page) }
            } else {
                <Reference {drawer} challenge={writing.challenge} {language} />
            }
        </section>
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Properties)]
struct Props {
    drawer: Drawer,
    challenge: Challenge,
    language: Language,
}

/// Draws the task or the API. It is a component so that Yew skips it while the run plays.
#[component]
fn Reference(props: &Props) -> Html {
    let Props { drawer, challenge, language } = *props;
    if drawer == Drawer::Task {
        return task(challenge, language);
    }
    let [before, after] = api::notes(language);
    let row = |[signature, meaning]: [&'static str; 2]| {
        html! { <><dt><code>{ signature }</code></dt><dd>{ meaning }</dd></> }
    };
    html! {
        <>
            <p>{ before }</p>
            <dl class="node-api">{ for api::rows(language).map(row) }</dl>
            <p>{ after }</p>
        </>
    }
}

fn task(challenge: Challenge, language: Language) -> Html {
    let tasks::Task { input, output, faults, checks } = tasks::task(challenge, language);
    let names = [
        tr!(language, "You get"),
        tr!(language, "You do"),
        tr!(language, "Faults"),
        tr!(language, "Checked", context = "heading of the checks of a task"),
    ];
    let form = tr!(language, "`reply {id}` stands for the message `{ type: \"reply\", id }`.");
    let story = tr!(language, "Watch the story behind this challenge");
    let periods = tr!(
        language,
        "Run has no faults. Test (Ctrl+Enter) searches for a failure. Its faults come and go, \
         and work falls due whenever they stop. Clocks can differ, and clients can come late.",
    );
    let has_reply = tasks::task(challenge, Language::ENGLISH).output.contains("`reply");
    let row = |(name, text): (&'static str, &'static str)| {
        html! { <><dt>{ name }</dt><dd>{ with_code(text) }</dd></> }
    };
    html! {
        <>
            <h2>{ list::goal(challenge, language) }</h2>
            <dl>{ for names.into_iter().zip([input, output, faults, checks]).map(row) }</dl>
            <p>{ periods }</p>
            <p>
                if has_reply {
                    { with_code(form) }{ " " }
                }
                <a href={format!("#story={}", tasks::story(challenge))}>{ story }</a>
            </p>
        </>
    }
}

/// Draws a text, rendering the parts between backticks as code.
fn with_code(text: &'static str) -> Html {
    let part = |(index, part): (usize, &'static str)| {
        if index % 2 == 0 {
            part.into()
        } else {
            html! { <code>{ part }</code> }
        }
    };
    text.split('`').enumerate().map(part).collect()
}

/// Draws the lines that the nodes have printed up to the cursor.
fn console(writing: &Writing, run: &Run, page: &Page<Action>) -> Html {
    let (language, names) = (page.language, run.session.names());
    let servers = run.scene.view.picture::<Picture>().map_or(&[][..], |it| &it.servers);
    let chosen = writing.console.filter(|node| servers.iter().any(|it| it.node == *node));
    let shown = servers.iter().filter(|server| chosen.is_none_or(|node| node == server.node));
    let mut lines: Vec<(NodeId, &Line)> =
        shown.flat_map(|it| it.console.iter().map(|line| (it.node, line))).collect();
    lines.sort_by_key(|(_, line)| line.step);
    let choice = |node: Option<NodeId>| {
        let all = || tr!(language, "All").to_owned();
        html! {
            <button
                class="button"
                aria-pressed={(node == chosen).to_string()}
                onclick={page.on::<MouseEvent>(Action::Console(node))}
            >
                { node.map_or_else(all, |node| names.name(node).to_string()) }
            </button>
        }
    };
    let line = |(node, line): &(NodeId, &Line)| {
        let (time, node) = (language.seconds(line.time_us), names.name(*node));
        html! {
            <li>
                <button onclick={page.on::<MouseEvent>(Action::GoTo(line.step))}>
                    <small>{ format!("{time} {node}") }</small>
                    <span>{ &*line.text }</span>
                </button>
            </li>
        }
    };
    let nothing = if writing.go.running.is_some() {
        tr!(language, "Nothing has been printed up to this moment. Use `log.Printf(…)`.")
    } else {
        tr!(language, "Nothing has been printed up to this moment. Use `console.log(…)`.")
    };
    html! {
        <div class="console">
            <div>{ choice(None) }{ for servers.iter().map(|it| choice(Some(it.node))) }</div>
            if lines.is_empty() {
                <p>{ with_code(nothing) }</p>
            } else {
                <div class="console-lines"><ol>{ for lines.iter().map(line) }</ol></div>
            }
        </div>
    }
}
