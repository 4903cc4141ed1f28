//! The verdicts of the run's checks, as a summary and as a full list.

use std::rc::Rc;

use lockstep_core::analysis::futures::Outcome;
use lockstep_core::check::Assumption;
use lockstep_core::check::Verdict;
use lockstep_core::check::linearizability::Verdict as Linearizability;
use lockstep_core::lab::session::CheckReport;
use lockstep_core::lab::view::OperationView;
use yew::prelude::*;

use crate::shared::run;
use crate::shared::run::history::Judged;
use crate::shared::run::small_quorums::failure_by_quorums;
use crate::shared::run::{Play, Run};
use crate::shared::ui::Page;
use crate::shared::words::liars::failure_by_liars;
use crate::shared::words::{Language, Text, sentences, text, tr, words};
use crate::tools::futures::form::from_when;
use crate::tools::inspect::{Action, Tab};
use crate::tools::search::Search;
use crate::tools::search::view::stop_when_fails;

const FAILS: &str = "fails";
/// The CSS class of a check that too many liars or too small quorums have broken. It is void, but
/// listed with the failures.
const BROKEN: &str = "void broken";
/// The CSS class of a history that is not linearizable and need not be. It is listed with the
/// failures, and its verdict stands before the tally.
const STALE_READ: &str = "void stale";

fn verdict_class(verdict: &Verdict) -> &'static str {
    match verdict {
        _ if failure_by_liars(verdict).or(failure_by_quorums(verdict)).is_some() => BROKEN,
        Verdict::Holds => "holds",
        Verdict::Fails(_) => FAILS,
        Verdict::NotReached => "not-reached",
        Verdict::AssumptionVoid(_) => "void",
    }
}

const fn verdict_word(verdict: &Verdict) -> Text {
    match verdict {
        Verdict::Holds => text!("holds"),
        Verdict::Fails(_) => text!("fails"),
        Verdict::NotReached => text!("not reached"),
        Verdict::AssumptionVoid(_) => text!("not applicable"),
    }
}

/// Draws a verdict's icon: a tick, a cross, a dash, or an empty set.
fn verdict_icon(verdict: &Verdict) -> Html {
    mark(match verdict {
        Verdict::Holds => "M-5 .5-1.5 4 5-3.5",
        Verdict::Fails(_) => CROSS,
        Verdict::NotReached => "M-3.5 0h7",
        Verdict::AssumptionVoid(_) => EMPTY_SET,
    })
}

const CROSS: &str = "M-4-4 4 4M4-4-4 4";
const EMPTY_SET: &str = "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0M-2.8 2.8 2.8-2.8";

fn mark(path: &'static str) -> Html {
    html! {
        <svg class="verdict-mark" viewBox="-8 -8 16 16" aria-hidden="true"><path d={path} /></svg>
    }
}

/// The entries of a list of checks, with the clients' history as one more check.
struct Entries {
    failed: Vec<Html>,
    others: Vec<Html>,
    /// The settings or faults for which the protocol does not promise what has been violated.
    excuses: String,
    /// Those, and the number of checks with each verdict, as in "12 hold · 3 not reached".
    tally: String,
}

/// The CSS class and the list entry of the verdict on the clients' history.
type History = Option<(&'static str, Html)>;

fn entries(
    language: Language,
    reports: &[CheckReport],
    entry: impl Fn(&CheckReport) -> Html,
    (history, excuse): (History, Option<Assumption>),
) -> Entries {
    let all = reports.iter().map(|report| (verdict_class(&report.verdict), entry(report)));
    let all: Vec<_> = all.chain(history).collect();
    let counted = || all.iter().filter(|(class, _)| *class != STALE_READ);
    let count = |class| counted().filter(|(other, _)| other.starts_with(class)).count();
    let has_small_quorums = reports.iter().any(|it| failure_by_quorums(&it.verdict).is_some());
    let quorums = has_small_quorums.then(|| language.assumption(Assumption::QuorumsDisjoint));
    let excuses = sentences(quorums.into_iter().chain(excuse.map(|it| language.unpromised(it))));
    let tally = language.tally([FAILS, "holds", "not-reached", "void"].map(count));
    let tally = sentences([&excuses, &tally]);
    let (failed, others) =
        all.into_iter().partition(|(class, _)| [FAILS, BROKEN, STALE_READ].contains(class));
    let drawn = |entries: Vec<(&str, Html)>| entries.into_iter().map(|(_, it)| it).collect();
    Entries { failed: drawn(failed), others: drawn(others), excuses, tally }
}

/// Draws a line for each check that fails, or says that none does.
pub(crate) fn summary(run: &Run, page: &Page<Action>) -> Html {
    let history = (linearizability_line(run, page), excuse(run));
    html! { <Summary page={page.clone()} reports={Rc::clone(&run.scene.checks)} {history} /> }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct SummaryProps {
    page: Page<Action>,
    reports: Rc<[CheckReport]>,
    history: (History, Option<Assumption>),
}

/// Draws the summary. It is a component because verdicts rarely change, so Yew skips most frames.
#[component]
fn Summary(props: &SummaryProps) -> Html {
    let page = &props.page;
    let line = |report: &CheckReport| {
        html! {
            <li key={report.check.name()} class={verdict_class(&report.verdict)}>
                { verdict_icon(&report.verdict) }
                <span>{ page.language.check(report.check) }</span>
                <span class="verdict">
                    { page.language.translate(verdict_word(&report.verdict)) }
                </span>
            </li>
        }
    };
    let Entries { failed, excuses, .. } =
        entries(page.language, &props.reports, line, props.history.clone());
    let is_sound = failed.is_empty() && excuses.is_empty();
    let sound = tr!(page.language, "No check has found a broken rule in this run so far.");
    html! {
        <div class="check-summary">
            <h3 class="section">{ tr!(page.language, "Checks") }</h3>
            <ul class="checks">{ for failed }</ul>
            <p class="check-count">{ if is_sound { sound } else { &excuses } }</p>
        </div>
    }
}

/// Returns the class, icon and label of the verdict on the clients' history, or `None` if there are
/// no clients.
fn linearizability(run: &Run, page: &Page<Action>) -> Option<(&'static str, Html, &'static str)> {
    if run.session.names().clients == 0 {
        return None;
    }
    if stale_read(run).is_some() {
        let word = tr!(page.language, "stale read");
        return Some((STALE_READ, mark(EMPTY_SET), word));
    }
    let mut like = Verdict::NotReached;
    let mut word = tr!(page.language, "not reached");
    if run.session.completed_operations() > 0 && !run.session.is_history_fruitless() {
        let judged = run.watch.last_judged(&run.session).map(|judged| &judged.verdict);
        word = page.language.linearizability_verdict(judged);
        like = match judged {
            Some(Linearizability::Linearizable) => Verdict::Holds,
            _ => Verdict::NotReached,
        };
        if let Some(Linearizability::NotLinearizable(_)) = judged {
            if unpromised(run).is_some() {
                let word = tr!(page.language, "not promised");
                return Some((STALE_READ, mark(EMPTY_SET), word));
            }
            return Some((FAILS, mark(CROSS), word));
        }
    }
    Some((verdict_class(&like), verdict_icon(&like), word))
}

/// Returns the stale local read that makes the history not linearizable, if there is one.
fn stale_read(run: &Run) -> Option<&OperationView> {
    run.violation()?.stale_read()
}

/// Returns the reason why a history that is not linearizable need not be.
fn excuse(run: &Run) -> Option<Assumption> {
    run.violation()?.excuse()
}

/// Returns the broken assumption that excuses a history that is not linearizable, if any.
fn unpromised(run: &Run) -> Option<Assumption> {
    run.violation()?.unpromised
}

fn linearizability_line(run: &Run, page: &Page<Action>) -> History {
    let (class, mark, word) = linearizability(run, page)?;
    let line = html! {
        <li key="linearizability" {class}>
            { mark }
            <span>{ page.language.check(run.session.history_check()?) }</span>
            <span class="verdict">{ word }</span>
        </li>
    };
    Some((class, line))
}

fn linearizability_report(run: &Run, page: &Page<Action>) -> History {
    let (class, mark, word) = linearizability(run, page)?;
    let check = run.session.history_check()?;
    let violation = run.watch.last_judged(&run.session).and_then(Judged::violation);
    let see = Action::Show(Tab::Clients);
    let line = html! {
        <li key="linearizability" {class}>
            { mark }
            <div>
                <p class="check-name">
                    { page.language.check(check) }
                    <span class="verdict">{ word }</span>
                </p>
                <p class="meaning">{ page.language.check_meaning(check) }</p>
                if let Some(read) = stale_read(run) {
                    <p class="failure">{ page.language.stale_read(read) }</p>
                } else if let Some(reason) = unpromised(run) {
                    <p class="failure">{ page.language.assumption(reason) }</p>
                } else if violation.is_some() {
                    { from_when(Outcome::Fails(Some(check)), &page.of(Action::Futures)) }
                }
                if words(run.session.config().lab()).lists_history() {
                    <button class="button" onclick={page.on::<MouseEvent>(see)}>
                        { page.language.see_history() }
                    </button>
                }
            </div>
        </li>
    };
    Some((class, line))
}

/// Draws each check with its meaning. Failures come first, and the others are folded away.
pub(crate) fn reports(run: &Run, search: &Search, page: &Page<Action>) -> Html {
    let reports = &run.scene.checks;
    let report = |report: &CheckReport| {
        let failure = failure_line(run, page, report);
        let missing = report.verdict.assumption().map(|assumption| {
            html! { <p class="meaning">{ page.language.assumption(assumption) }</p> }
        });
        html! {
            <li key={report.check.name()} class={verdict_class(&report.verdict)}>
                { verdict_icon(&report.verdict) }
                <div>
                    <p class="check-name">
                        { page.language.check(report.check) }
                        <span class="verdict">
                            { page.language.translate(verdict_word(&report.verdict)) }
                        </span>
                    </p>
                    <p class="meaning">{ page.language.check_meaning(report.check) }</p>
                    <div class="failure-box">{ for missing }{ for failure }</div>
                    if let Verdict::Fails(_) = report.verdict {
                        { from_when(Outcome::Fails(Some(report.check)), &page.of(Action::Futures)) }
                    }
                    { stop_when_fails(search, &page.of(Action::Search), report.check) }
                </div>
            </li>
        }
    };
    let Entries { failed, others, tally, .. } =
        entries(page.language, reports, report, (linearizability_report(run, page), excuse(run)));
    html! {
        <div class="check-reports">
            <p class="nothing">
                { tr!(page.language, "Checked after every step, from outside the nodes.") }
            </p>
            <p class="check-count">{ tally }</p>
            <ul class="reports">{ for failed }</ul>
            <details open={run.window.prints}>
                <summary>{ page.language.other_checks(others.len()) }</summary>
                <ul class="reports">{ for others }</ul>
            </details>
        </div>
    }
}

fn failure_line(run: &Run, page: &Page<Action>, report: &CheckReport) -> Option<Html> {
    let names = run.session.names();
    let (check, failure) = (report.check, report.verdict.failure()?);
    let time = page.language.seconds(failure.moment.time_us);
    let found = run.finding(page.language, check);
    let concerned = found.unwrap_or_else(|| page.language.concerned(check, failure, names));
    let shown = page.language.shown(check, failure, names);
    let shown = shown.map_or_else(String::new, |shown| format!(" · {shown}"));
    let show = run::Action::Play(Play::Seek(failure.moment.time_us));
    let text = match failure_by_liars(&report.verdict) {
        Some(_) => format!("{}{shown}", page.language.harm_by_liars(check, failure, names)),
        None => page.language.with_label(&format!("{time} s"), &format!("{concerned}{shown}")),
    };
    Some(html! {
        <p key="failure" class="failure">
            { text }
            <button class="button" onclick={page.act::<MouseEvent>(show)}>
                { tr!(page.language, "Show the moment") }
            </button>
        </p>
    })
}
