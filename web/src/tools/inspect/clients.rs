//! The clients' history: a chart with a bar from each operation's call to its answer, a table of
//! the operations, and the checker's verdict.

use std::rc::Rc;

use lockstep_core::analysis::futures::Outcome;
use lockstep_core::check::linearizability::Verdict;
use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::{OperationView, OutcomeView};
use lockstep_core::labs::raft::operation_outcome::{Milestone, OperationOutcome};
use lockstep_core::sim::time::Window;
use yew::prelude::*;

use crate::shared::run;
use crate::shared::run::history::{Judged, Picked};
use crate::shared::run::{Play, Run};
use crate::shared::ui::Page;
use crate::shared::words::number::{fraction, tenths};
use crate::shared::words::{columns, tr};
use crate::tools::futures::form::from_when;
use crate::tools::inspect::Action;
use crate::tools::search::compose::fact;

/// The width of the chart, and of its column of names.
const WIDTH: f64 = 340.0;
const NAMES: f64 = 24.0;
/// The distance between two clients' lines, and the height of a bar.
const PITCH: f64 = 34.0;
const BAR: f64 = 24.0;
/// The number of operations that the picture shows when there is no violation.
const DRAWN: usize = 14;
/// The width of a letter in a bar's label.
const LETTER: f64 = 6.4;

const fn outcome_class(outcome: OutcomeView) -> &'static str {
    match outcome {
        OutcomeView::Pending => "pending",
        OutcomeView::Ok => "ok",
        OutcomeView::Unknown => "unknown",
    }
}

const fn name(operation: &OperationView) -> Picked {
    (operation.client, operation.request)
}

/// A list of operations that compares by pointer, so that Yew does not compare its items every
/// frame.
#[derive(Clone, Debug)]
struct Same(Rc<[OperationView]>);

impl PartialEq for Same {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// The state that the chart and the table share.
#[derive(Clone, Debug, PartialEq)]
struct Marks {
    /// The operations that cannot be linearized.
    detected: Vec<Picked>,
    /// The selected operation.
    picked: Option<Picked>,
    /// Whether the run is playing or being scrubbed.
    is_moving: bool,
    page: Page<Action>,
}

impl Marks {
    /// Returns the key of an operation's element. While the run moves, the key is the position,
    /// because creating elements costs more than changing their text.
    fn key(&self, place: usize, operation: &OperationView) -> String {
        match self.is_moving {
            true => place.to_string(),
            false => format!("{}-{}", operation.client, operation.request),
        }
    }
}

/// Draws the Clients tab. `operation_outcome` is the trace of the selected operation.
pub(crate) fn list(
    run: &Run,
    operation_outcome: Option<&OperationOutcome>,
    page: &Page<Action>,
) -> Html {
    let listed = &run.scene.operations;
    if listed.rows.is_empty() {
        return html! {
            <p class="nothing">{ tr!(page.language, "No client has sent a request yet.") }</p>
        };
    }
    let judged = run.watch.last_judged(&run.session);
    let detected: Vec<Picked> =
        judged.into_iter().flat_map(Judged::unorderable).map(name).collect();
    let marks = Marks {
        detected,
        picked: run.watch.picked,
        is_moving: run.player.is_playing() || run.player.is_led(),
        page: page.clone(),
    };
    let clients: Vec<_> = run.scene.view.clients.iter().map(|client| client.name).collect();
    let violation = judged.and_then(Judged::violation);
    html! {
        <div class="history">
            { finding(page, judged, run.session.completed_operations()) }
            <Picture
                operations={Same(Rc::clone(&listed.bars))}
                now_us={listed.bars_us}
                {clients}
                detected={violation.map(|violation| Window::new(violation.from, violation.to))}
                marks={marks.clone()}
            />
            { picked(run, operation_outcome, page) }
            <p class="hint signs">{ page.language.signs() }</p>
            <Rows operations={Same(Rc::clone(&listed.rows))} {marks} />
        </div>
    }
}

/// Draws the checker's verdict, and the operations that violate linearizability.
fn finding(page: &Page<Action>, judged: Option<&Judged>, completed: u64) -> Html {
    let verdict = judged.map(|judged| &judged.verdict);
    let Some(judged) = judged else {
        let text = page.language.linearizability_verdict(verdict);
        return html! { <p class="finding" role="status">{ text }</p> };
    };
    let class = match judged.verdict {
        Verdict::Linearizable => "finding good",
        Verdict::NotLinearizable(_) => "finding bad",
        Verdict::Undecided => "finding",
    };
    let show = judged.violation().map(|violation| {
        let go = run::Action::Play(Play::Seek(violation.to));
        html! {
            <button class="button" onclick={page.act::<MouseEvent>(go)}>
                { tr!(page.language, "Show the moment") }
            </button>
        }
    });
    let operation = |operation: &OperationView| {
        let key = format!("{}-{}", operation.client, operation.request);
        let times = (operation.invoked_us, operation.completed_us.unwrap_or_default());
        let (from, to) = (page.language.seconds(times.0), page.language.seconds(times.1));
        html! {
            <li {key}>
                { page.language.with_aside(
                    &format!("✗ {}", page.language.operated(operation)),
                    &format!("{from}–{to} s"),
                ) }
            </li>
        }
    };
    html! {
        <div {class}>
            <p role="status">{ page.language.linearizability_finding(judged, completed) }</p>
            <ul>{ for judged.unorderable().map(operation) }</ul>
            if let Some(read) = judged.stale_read() {
                <p>{ page.language.stale_read(read) }</p>
            }
            <div>{ for show }</div>
        </div>
    }
}

/// Returns the chart's time span: a violation's window plus a margin, or else the latest
/// operations.
fn span(operations: &[OperationView], now_us: u64, detected: Option<Window>) -> Window {
    if let Some(Window { from_us, to_us }) = detected {
        let room = (to_us - from_us) / 2 + 1;
        return Window::new(from_us.saturating_sub(room), to_us + room);
    }
    let first = operations.len().saturating_sub(DRAWN);
    let from = operations[first..].iter().map(|operation| operation.invoked_us).min();
    Window::new(from.unwrap_or(0), now_us.max(1))
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct PictureProps {
    operations: Same,
    now_us: u64,
    clients: Vec<NodeName>,
    /// The window of the violation, if there is one.
    detected: Option<Window>,
    marks: Marks,
}

/// Draws a line for each client, with its operations in the chart's time span.
#[component]
fn Picture(props: &PictureProps) -> Html {
    let PictureProps { operations: Same(operations), clients, marks, .. } = props;
    let (page, now_us) = (&marks.page, props.now_us);
    let Window { from_us, to_us } = span(operations, now_us, props.detected);
    let place = |time_us| NAMES + fraction(from_us, to_us, time_us) * (WIDTH - NAMES - 2.0);
    let lines = PITCH * f64::from(u8::try_from(clients.len()).unwrap_or(0));
    let [below, height] = [12.0, 18.0].map(|more| tenths(lines + more));
    let line = |(nth, client): (u8, &NodeName)| {
        let y = tenths(PITCH * f64::from(nth) + 20.0);
        let name = client.to_string();
        html! {
            <g key={name.clone()}>
                <text x="0" y={y.clone()}>{ name }</text>
                <line class="grid" x1={tenths(NAMES)} x2={tenths(WIDTH)} y1={y.clone()} y2={y} />
            </g>
        }
    };
    let window = props.detected.map(|detected| {
        let (left, right) = (place(detected.from_us), place(detected.to_us));
        let width = tenths((right - left).max(1.0));
        html! { <rect class="window" x={tenths(left)} y="0" {width} height={height.clone()} /> }
    });
    let shown = |operation: &&OperationView| {
        let end_us = operation.completed_us.unwrap_or(now_us);
        operation.invoked_us <= to_us && end_us >= from_us
    };
    let bars = operations.iter().filter(shown).enumerate().map(|(number, operation)| {
        let nth = clients.iter().position(|client| *client == operation.client);
        let y = PITCH * f64::from(u8::try_from(nth.unwrap_or(0)).unwrap_or(0)) + 4.0;
        let end_us = operation.completed_us.unwrap_or(now_us);
        let right = place(end_us.min(to_us));
        let left = place(operation.invoked_us.max(from_us)).min(right - 3.0);
        bar(marks, number, operation, (left, right, y))
    });
    let ends = [(NAMES, "start", from_us), (WIDTH, "end", to_us)].map(|(x, anchor, time_us)| {
        let text = format!("{} s", page.language.seconds(time_us));
        html! {
            <text class="end" x={tenths(x)} y={below.clone()} text-anchor={anchor}>{ text }</text>
        }
    });
    html! {
        <svg
            class="history-picture"
            viewBox={format!("0 0 {} {height}", tenths(WIDTH))}
            role="group"
            aria-label={page.language.history()}
        >
            <g>{ for window }</g>
            <g>{ for (0..).zip(clients).map(line) }</g>
            <g>{ for bars }</g>
            <g>{ for ends }</g>
        </svg>
    }
}

/// Draws an operation's bar, with the longest label that fits.
fn bar(
    marks: &Marks,
    place: usize,
    operation: &OperationView,
    (left, right, y): (f64, f64, f64),
) -> Html {
    let Marks { detected, page, .. } = marks;
    let id = name(operation);
    let pick = run::Action::Pick(Some(id));
    let bad = detected.contains(&id);
    let sign = if bad { "✗" } else { page.language.outcome_sign(operation.outcome) };
    let text = format!("{sign} {}", page.language.operated(operation));
    let room = (right - left - 8.0) / LETTER;
    let short = format!("{sign} {}", operation.operation);
    let length = |text: &str| f64::from(u16::try_from(columns(text)).unwrap_or(u16::MAX));
    let full = format!("{short} → {}", page.language.outcome(operation));
    let fitting = [full.as_str(), short.as_str(), sign];
    let label = fitting.into_iter().find(|text| length(text) <= room).unwrap_or(sign).to_owned();
    let is_picked = marks.picked == Some(id);
    let flags = classes!(bad.then_some("bad"), is_picked.then_some("chosen"));
    html! {
        <g
            key={marks.key(place, operation)}
            class={classes!("operation-bar", outcome_class(operation.outcome), flags)}
            role="button"
            tabindex="0"
            aria-label={text.clone()}
            aria-pressed={is_picked.to_string()}
            onclick={page.act::<MouseEvent>(pick)}
            onkeydown={page.act_on_key(pick)}
        >
            <title>{ text }</title>
            <rect
                x={tenths(left)}
                y={tenths(y)}
                width={tenths(right - left)}
                height={tenths(BAR)}
                rx="3"
            />
            <text x={tenths(left + 3.0)} y={tenths(y + 16.0)}>{ label }</text>
        </g>
    }
}

/// Draws the selected operation, with buttons that jump to its call and its answer.
fn picked(run: &Run, operation_outcome: Option<&OperationOutcome>, page: &Page<Action>) -> Html {
    let mut operations = run.scene.operations.rows.iter();
    let Some(operation) = operations.find(|one| run.watch.picked == Some(name(one))) else {
        return html! { <div class="chosen-box" /> };
    };
    let button = |text: &'static str, time_us: u64| {
        html! {
            <button
                key={text}
                class="button"
                onclick={page.act::<MouseEvent>(run::Action::Play(Play::Seek(time_us)))}
            >
                { text }
            </button>
        }
    };
    let call = button(page.language.to_call(), operation.invoked_us);
    let answer = operation.completed_us.map(|at_us| button(page.language.to_answer(), at_us));
    let outcome = fact(&run.session, format!("outcome {} {}", operation.client, operation.request));
    html! {
        <div class="chosen-box">
            <code>{ page.language.operated(operation) }</code>
            { for [call].into_iter().chain(answer) }
            { from_when(Outcome::of(outcome, false), &page.of(Action::Futures)) }
            { for operation_outcome.into_iter().map(|it| became(run, page, operation, it)) }
        </div>
    }
}

/// Draws an operation's outcome, with a button for each of its milestones.
fn became(
    run: &Run,
    page: &Page<Action>,
    operation: &OperationView,
    operation_outcome: &OperationOutcome,
) -> Html {
    let names = run.session.names();
    let milestone = |(place, milestone): (usize, &Milestone)| {
        let go = run::Action::Play(Play::Seek(milestone.time_us));
        html! {
            <li key={place}>
                <button class="plain" onclick={page.act::<MouseEvent>(go)}>
                    <span class="when">{ page.language.seconds(milestone.time_us) }</span>
                    { page.language.turn(names, &milestone.turn) }
                </button>
            </li>
        }
    };
    html! {
        <div class="fate">
            <p role="status">{ page.language.became(operation_outcome, operation.outcome) }</p>
            <ol>{ for operation_outcome.milestones.iter().enumerate().map(milestone) }</ol>
        </div>
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct RowsProps {
    operations: Same,
    marks: Marks,
}

/// Draws the table of operations, newest first.
#[component]
fn Rows(props: &RowsProps) -> Html {
    let rows = props.operations.0.iter().rev().enumerate();
    let rows = rows.map(|(place, operation)| row(&props.marks, place, operation));
    html! {
        <table class="operations">
            <tbody>{ for rows }</tbody>
        </table>
    }
}

fn row(marks: &Marks, place: usize, operation: &OperationView) -> Html {
    let Marks { detected, page, .. } = marks;
    let id = name(operation);
    let took =
        operation.completed_us.map(|at_us| page.language.duration(at_us - operation.invoked_us));
    let bad = detected.contains(&id);
    let sign = if bad { "✗" } else { page.language.outcome_sign(operation.outcome) };
    let picked = marks.picked == Some(id);
    let pick = run::Action::Pick((!picked).then_some(id));
    html! {
        <tr
            key={marks.key(place, operation)}
            class={classes!(bad.then_some("bad"), picked.then_some("chosen"))}
        >
            <td class="when">{ page.language.seconds(operation.invoked_us) }</td>
            <th scope="row">{ operation.client.to_string() }</th>
            <td class="operation">
                <button
                    class="plain"
                    aria-pressed={picked.to_string()}
                    onclick={page.act::<MouseEvent>(pick)}
                >
                    { format!("{sign} {}", operation.operation) }
                </button>
            </td>
            <td class={classes!("outcome", outcome_class(operation.outcome))}>
                { page.language.outcome(operation) }
            </td>
            <td class="took">{ took.unwrap_or_default() }</td>
        </tr>
    }
}
