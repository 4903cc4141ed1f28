//! The details of the selected event: its causes, its causal cone and its logical clocks.

use lockstep_core::analysis::causality::{MAX_NODES, Stamp};
use lockstep_core::analysis::silence::Silence;
use lockstep_core::analysis::why::{Chain, Link};
use lockstep_core::lab::cluster::rules::section_of;
use lockstep_core::lab::{Event, Names};
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::timeline::lies::{Period, periods};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::number::grouped;
use crate::shared::words::{say, tr};
use crate::tools::search::events::{key, toggle};
use crate::tools::search::{Action, Search};

/// Draws the selected event and its causes. `title` draws a title with a remark.
pub(crate) fn of_event(
    search: &Search,
    run: &Run,
    page: &Page<Action>,
    id: EventId,
    title: impl Fn(String, &str) -> Html,
) -> Html {
    let language = page.language;
    let names = run.session.names();
    let Some(reason) = &search.reason else {
        let title = title(tr!(language, "Looking…").to_owned(), "");
        return html! { <div class="inspect">{ title }</div> };
    };
    let Some(Link { event, .. }) = reason.chain.links.last() else {
        return html! { <div class="inspect">{ title(String::new(), "") }</div> };
    };
    let at = format!("{} s", language.seconds(event.time_us));
    let members = reason.members.iter().filter_map(|chain| member(page, run, chain));
    let visit = Action::Visit(id);
    html! {
        <div class="inspect">
            { title(names.name(event.node).to_string(), &at) }
            <p class="what">{ language.sentence(names, event) }</p>
            <div class="asks">
                <button class="button" onclick={page.on::<MouseEvent>(visit)}>
                    { tr!(language, "Go there", context = "to an event") }
                </button>
                {
                    toggle(
                        page,
                        tr!(language, "Cause and effect"),
                        search.cone_wanted,
                        Action::Cone(!search.cone_wanted),
                    )
                }
                {
                    toggle(
                        page,
                        tr!(language, "Clocks", context = "logical clocks"),
                        search.clocks.is_some(),
                        Action::Clocks,
                    )
                }
            </div>
            { cone(search, page) }
            { clocks(search, run, page) }
            <h3 class="section">{ tr!(language, "Why?") }</h3>
            <div>{ for lies(run, page, &reason.chain) }</div>
            { chain_of(page, run, &reason.chain) }
            <div class="members">
                if !reason.members.is_empty() {
                    <h3 class="section">{ tr!(language, "Servers counted") }</h3>
                    <div>{ for members }</div>
                }
            </div>
        </div>
    }
}

/// Draws the button that explains a server's role.
pub(crate) fn role(page: &Page<Action>, node: NodeId) -> Html {
    let ask = Action::WhyRole(node);
    html! {
        <div class="asks">
            <button class="button" onclick={page.on::<MouseEvent>(ask)}>
                { tr!(page.language, "Why this role?") }
            </button>
        </div>
    }
}

/// Names each server that was lying during one of its events in a chain. The events themselves do
/// not say which copy acted.
fn lies(run: &Run, page: &Page<Action>, chain: &Chain) -> Vec<Html> {
    let takes_part = |period: &Period| {
        let mut events = chain.links.iter().map(|link| &link.event);
        events.any(|it| {
            it.node == period.node && (period.from_us..period.to_us).contains(&it.time_us)
        })
    };
    let sentence = |(index, period): (usize, Period)| {
        let liar = run.session.names().name(period.node);
        let time = page.language.seconds(period.from_us);
        let text = say!(
            page.language,
            "{liar} had been lying since {time} s, so it may have told others something else.",
        );
        html! { <p key={index} class="failure">{ text }</p> }
    };
    let periods = periods(&run.session, run.session.choices()).into_iter();
    periods.filter(takes_part).enumerate().map(sentence).collect()
}

/// Draws a chain of causes, earliest first.
fn chain_of(page: &Page<Action>, run: &Run, chain: &Chain) -> Html {
    let names = run.session.names();
    let item = |link: &Link| {
        let further = link.notes.iter().chain(&link.also);
        html! {
            <li key={key(link.event.id)}>
                { line(page, run, &link.event) }
                <ul>
                    { for further.map(|event| html! {
                        <li key={key(event.id)}>{ line(page, run, event) }</li>
                    }) }
                </ul>
                { link.silence.as_ref().map(|one| silence(page, names, link.event.node, one)) }
            </li>
        }
    };
    let goes_further = tr!(page.language, "The chain of causes goes back further.");
    html! {
        <>
            <p class="nothing">
                { chain.is_cut.then_some(goes_further) }
            </p>
            <ol class="chain">{ for chain.links.iter().map(item) }</ol>
        </>
    }
}

/// Draws what an expired timer was waiting for, and the obstacles. Each row jumps to its event.
fn silence(page: &Page<Action>, names: Names, node: NodeId, silence: &Silence) -> Html {
    let part = |event: &Event, text: String| {
        let visit = Action::Visit(event.id);
        html! {
            <li>
                <button onclick={page.on::<MouseEvent>(visit)}>
                    <span class="when">{ page.language.seconds(event.time_us) }</span>
                    <span>{ text }</span>
                </button>
            </li>
        }
    };
    let obstacles = silence.obstacles.iter();
    html! {
        <ul class="silence">
            { part(&silence.since, page.language.silence(names, node, silence)) }
            { for obstacles.map(|one| part(&one.event, page.language.obstacle(names, one))) }
        </ul>
    }
}

/// Draws one event of a chain: its time, its sentence and, in a Raft lab, its section of the paper.
fn line(page: &Page<Action>, run: &Run, event: &Event) -> Html {
    let (names, visit) = (run.session.names(), Action::Visit(event.id));
    let section = section_of(event).filter(|_| run.scene.lab.has_raft());
    html! {
        <button onclick={page.on::<MouseEvent>(visit)}>
            <span class="when">{ page.language.seconds(event.time_us) }</span>
            <span>
                { page.language.sentence(names, event) }
                <small>{ section.map(|one| format!(" {}", page.language.section(one))) }</small>
            </span>
        </button>
    }
}

/// Draws one server's contribution to a majority, which expands to its chain of causes.
fn member(page: &Page<Action>, run: &Run, chain: &Chain) -> Option<Html> {
    let (names, event) = (run.session.names(), &chain.links.last()?.event);
    let time = page.language.seconds(event.time_us);
    Some(html! {
        <details key={key(event.id)} class="member">
            <summary>
                <span class="when">{ time }</span>
                <span>{ page.language.sentence(names, event) }</span>
            </summary>
            { chain_of(page, run, chain) }
        </details>
    })
}

/// Draws the numbers of events before, after and concurrent with the selected one.
fn cone(search: &Search, page: &Page<Action>) -> Html {
    let counts = search.cone.as_ref().map(|cone| page.language.counts(cone.counts()));
    html! { <p class="cone-counts" role="status">{ counts }</p> }
}

/// Draws the selected event's Lamport and vector clocks, or the progress of computing them.
fn clocks(search: &Search, run: &Run, page: &Page<Action>) -> Html {
    let text = search.clocks.as_ref().map(|clocks| {
        clocks.stamp().map_or_else(
            || {
                let (step, of) = clocks.progress();
                let looking = tr!(page.language, "Looking…");
                format!("{looking} {} / {}", grouped(step), grouped(of))
            },
            |stamp| stamped(run.session.names(), stamp),
        )
    });
    html! { <p class="stamp" role="status">{ text }</p> }
}

fn stamped(names: Names, stamp: &Stamp) -> String {
    let mut text = format!("Lamport {} · ", stamp.lamport);
    for (node, name) in names.nodes().take(MAX_NODES) {
        text.push_str(&format!("{name} {}  ", stamp.vector[node.index()]));
    }
    text.trim_end().to_owned()
}
