//! The form that composes a condition: its subject, relation, answer, duration and count. Every
//! edit yields a complete condition, which is also shown as a sentence.

use lockstep_core::analysis::condition::scope::Scope;
use lockstep_core::analysis::condition::{Condition, Fact, MAX_TIMES, Occasion, Relation};
use lockstep_core::lab::query::{Subject, Subjects, Topic, topics};
use lockstep_core::lab::{Lab, Session};
use lockstep_core::sim::time::{LONGEST_RUN_US, MILLISECOND_US};
use yew::prelude::*;

use crate::shared::run::Run;
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{text, tr};
use crate::tools::search::events::{chosen, option};
use crate::tools::search::target::breakpoints;
use crate::tools::search::{Action, Search};

/// A change to the condition of a form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// Replaces the condition.
    Whole(Condition),
    /// Replaces the condition with this query's current answer, as a fact.
    Query(String),
}

impl Edit {
    /// Returns the condition that results from the edit.
    pub(crate) fn condition(self, session: &Session) -> Condition {
        match self {
            Self::Whole(condition) => condition,
            Self::Query(query) => fact(session, query),
        }
    }
}

impl From<Edit> for Action {
    fn from(edit: Edit) -> Self {
        match edit {
            Edit::Whole(condition) => Self::Draft(Some(condition)),
            Edit::Query(query) => Self::Compose(Some(query)),
        }
    }
}

/// Returns the condition that `query` has the answer that it has at the cursor.
pub(crate) fn fact(session: &Session, query: String) -> Condition {
    let answer = session.answer(&query);
    let occasion = Occasion::Fact(Fact { query, relation: Relation::Is, answer });
    Condition { occasion, for_us: 0, times: 0 }
}

/// Returns the first query on `topic`, or `None` if the run has no subject for it yet.
fn first_query(topic: &Topic, subjects: &Subjects, scope: &Scope<'_>) -> Option<String> {
    let mut words = vec![topic.word.to_owned()];
    for (place, subject) in topic.about.iter().enumerate() {
        let mut names = scope.fitting(topic, place, subjects.of(*subject)).into_iter();
        // The subjects must differ: no node has an opinion of itself.
        words.push(names.find(|name| !words[1..].contains(name))?);
    }
    Some(words.join(" "))
}

/// Tells whether a condition is valid. A typed answer may be one that the query never gives.
pub(crate) fn is_whole(condition: &Condition, session: &Session) -> bool {
    session.scope().check(condition).is_ok()
}

/// Draws the form, or the button that opens it.
pub(crate) fn form(search: &Search, run: &Run, page: &Page<Action>) -> Html {
    let session = &run.session;
    let Some(draft) = &search.draft else {
        return html! {
            <button class="button" onclick={page.on::<MouseEvent>(Action::Compose(None))}>
                { tr!(page.language, "Other condition…") }
            </button>
        };
    };
    let whole = is_whole(draft, session);
    let button = |word, action: Action| {
        html! {
            <button class="button" disabled={!whole} onclick={page.on::<MouseEvent>(action)}>
                { page.language.translate(word) }
            </button>
        }
    };
    let go = |backwards| Action::GoTo { condition: draft.clone(), backwards };
    let is_set = search.breakpoints.contains(draft);
    html! {
        <div class="compose" role="group" aria-label={tr!(page.language, "Condition")}>
            { fields(draft, run, &page.of(Action::from)) }
            <div class="compose-row">
                if !is_set {
                    { button(text!("Stop there"), Action::Breakpoint(draft.clone())) }
                }
                { button(text!("Previous", context = "search result"), go(true)) }
                { button(text!("Next", context = "search result"), go(false)) }
                <button class="button" onclick={page.on::<MouseEvent>(Action::Draft(None))}>
                    { tr!(page.language, "Close") }
                </button>
            </div>
        </div>
    }
}

/// Draws a condition's fields, the condition as a sentence, and its error if it is invalid.
pub(crate) fn fields(draft: &Condition, run: &Run, page: &Page<Edit>) -> Html {
    let subjects = run.session.subjects();
    let (lab, names) = (run.session.config().lab(), run.session.names());
    html! {
        <>
            { occasions(draft, run, &subjects, page) }
            if let Occasion::Fact(fact) = &draft.occasion {
                { details(draft, fact, run, &subjects, page) }
            }
            { span(draft, page) }
            <output>{ page.language.condition(lab, names, draft) }</output>
            if let Err(problem) = run.session.scope().check(draft) {
                <span class="wrong" role="alert">{ page.language.why_refused(&problem) }</span>
            }
        </>
    }
}

/// Draws the `select` for a condition's subject, which lists all queries and all kinds of events.
fn occasions(draft: &Condition, run: &Run, subjects: &Subjects, page: &Page<Edit>) -> Html {
    let (lab, names) = (run.session.config().lab(), run.session.names());
    let scope = run.session.scope();
    let asked = scope.topics().into_iter().filter_map(|topic| {
        let open = format!("{}{}", topic.word, " …".repeat(topic.about.len()));
        let query = first_query(topic, subjects, &scope);
        let own = match &draft.occasion {
            Occasion::Fact(fact) if fact.query.split(' ').next() == Some(topic.word) => Some(fact),
            _ => None,
        };
        // The draft may refer to a subject that the run does not have yet.
        let (query, is_it) = (query.or_else(|| Some(own?.query.clone()))?, own.is_some());
        Some((page.language.question(lab, &open), is_it, Edit::Query(query)))
    });
    let mut happens = breakpoints(lab, names);
    if let Occasion::Happening(landmark) = draft.occasion
        && !happens.contains(&landmark)
    {
        happens.push(landmark);
    }
    let happens = happens.into_iter().map(|landmark| {
        let is_it = draft.occasion == Occasion::Happening(landmark);
        let action = Edit::Whole(landmark.into());
        (page.language.landmark(names, landmark), is_it, action)
    });
    let (mut facts, mut events, mut actions) = (Vec::new(), Vec::new(), Vec::new());
    for (text, is_it, action) in asked {
        facts.push(option(&actions.len().to_string(), text, is_it));
        actions.push(action);
    }
    for (text, is_it, action) in happens {
        events.push(option(&actions.len().to_string(), text, is_it));
        actions.push(action);
    }
    let onchange = chosen(page, move |value| actions.get(value.parse::<usize>().ok()?).cloned());
    let label = tr!(page.language, "What", context = "subject of a condition");
    let list = html! {
        <select class="field" aria-label={label}>
            <optgroup label={tr!(page.language, "States", context = "kinds of conditions")}>
                { facts }
            </optgroup>
            <optgroup label={tr!(page.language, "Events")}>{ events }</optgroup>
        </select>
    };
    inputs::select(onchange, list)
}

/// Draws the fields for a fact's subjects, relation and answer.
fn details(
    draft: &Condition,
    fact: &Fact,
    run: &Run,
    subjects: &Subjects,
    page: &Page<Edit>,
) -> Html {
    let lab = run.session.config().lab();
    let mut words = fact.query.split(' ');
    let word = words.next().unwrap_or_default();
    let about: Vec<String> = words.map(str::to_owned).collect();
    let is_it = |topic: &&Topic| topic.word == word && topic.about.len() == about.len();
    let Some(topic) = topics(lab).into_iter().find(is_it) else { return Html::default() };
    let scope = run.session.scope();
    let with = |fact: Fact| Condition { occasion: Occasion::Fact(fact), ..draft.clone() };
    let subject = |(place, subject): (usize, &Subject)| {
        let mut known = scope.fitting(topic, place, subjects.of(*subject));
        let name = about.get(place).cloned().unwrap_or_default();
        if !known.contains(&name) {
            known.push(name.clone());
        }
        let (before, begun) = (about.clone(), with(fact.clone()));
        let word = word.to_owned();
        let choose = move |name: String| {
            let mut about = before.clone();
            *about.get_mut(place)? = name;
            let query = [vec![word.clone()], about].concat().join(" ");
            let Occasion::Fact(fact) = &begun.occasion else { return None };
            let occasion = Occasion::Fact(Fact { query, ..fact.clone() });
            Some(Condition { occasion, ..begun.clone() })
        };
        let label = tr!(page.language, "About", context = "whom a condition concerns");
        select(label, &known, &name, |name| subject_name(*subject, name, page), choose, page)
    };
    let relations = Relation::ALL.map(|relation| relation.name().to_owned());
    let begun = fact.clone();
    let of_relation = draft.clone();
    let relate = move |name: String| {
        let relation = Relation::ALL.into_iter().find(|one| one.name() == name)?;
        let occasion = Occasion::Fact(Fact { relation, ..begun.clone() });
        Some(Condition { occasion, ..of_relation.clone() })
    };
    let relation_name = |name: &str| {
        let relation = Relation::ALL.into_iter().find(|one| one.name() == name);
        relation.map_or("", |relation| page.language.relation(relation)).to_owned()
    };
    html! {
        <>
            { for topic.about.iter().enumerate().map(subject) }
            { select(
                tr!(page.language, "Relation"),
                &relations,
                fact.relation.name(),
                relation_name,
                relate,
                page,
            ) }
            { answer(draft, fact, &answers(topic, fact, subjects), lab, page) }
        </>
    }
}

/// Lists the answers to choose from. An empty list means that the answer is typed.
fn answers(topic: &Topic, fact: &Fact, subjects: &Subjects) -> Vec<String> {
    if matches!(fact.relation, Relation::AtLeast | Relation::AtMost) {
        return Vec::new();
    }
    let mut answers = topic.choices(subjects);
    // The run's answer may not be among the choices, such as several holders or a transient state.
    if !answers.is_empty() && !answers.contains(&fact.answer) {
        answers.push(fact.answer.clone());
    }
    answers
}

fn answer(draft: &Condition, fact: &Fact, answers: &[String], lab: Lab, page: &Page<Edit>) -> Html {
    let (begun, of_fact) = (draft.clone(), fact.clone());
    let say = move |answer: String| {
        let occasion = Occasion::Fact(Fact { answer, ..of_fact.clone() });
        Some(Condition { occasion, ..begun.clone() })
    };
    let label = tr!(page.language, "Answer", context = "value of a query");
    if answers.is_empty() {
        return typed(label, fact.answer.clone(), say, page);
    }
    let of_check = fact.query.starts_with("check ");
    let name = |answer: &str| match of_check {
        true => page.language.statement(lab, &fact.query, answer),
        false => page.language.told_answer(answer),
    };
    select(label, answers, &fact.answer, name, say, page)
}

fn subject_name(subject: Subject, name: &str, page: &Page<Edit>) -> String {
    let check = lockstep_core::check::Check::all().find(|check| check.name() == name);
    match check.filter(|_| subject == Subject::Check) {
        Some(check) => page.language.check(check).to_owned(),
        None => name.to_owned(),
    }
}

/// Draws the fields for the duration and the occurrence number.
fn span(draft: &Condition, page: &Page<Edit>) -> Html {
    let shown = |number: u64| if number == 0 { String::new() } else { number.to_string() };
    let (one, other) = (draft.clone(), draft.clone());
    let for_long = move |text: String| {
        let time_ms = if text.trim().is_empty() { 0 } else { text.trim().parse::<u64>().ok()? };
        let for_us = time_ms.checked_mul(MILLISECOND_US).filter(|time| *time <= LONGEST_RUN_US)?;
        Some(Condition { for_us, ..one.clone() })
    };
    let often = move |text: String| {
        let times = if text.trim().is_empty() { 0 } else { text.trim().parse::<u32>().ok()? };
        (times <= MAX_TIMES).then(|| Condition { times, ..other.clone() })
    };
    html! {
        <div class="compose-row">
            if let Occasion::Fact(_) = draft.occasion {
                { typed(
                    tr!(page.language, "lasting (ms)"),
                    shown(draft.for_us / MILLISECOND_US),
                    for_long,
                    page,
                ) }
            }
            { typed(
                tr!(page.language, "occurrence no."),
                shown(draft.times.into()),
                often,
                page,
            ) }
        </div>
    }
}

/// Draws a `select` that edits the draft.
fn select(
    label: &'static str,
    all: &[String],
    now: &str,
    name: impl Fn(&str) -> String,
    change: impl Fn(String) -> Option<Condition> + 'static,
    page: &Page<Edit>,
) -> Html {
    let onchange = chosen(page, move |value| change(value).map(Edit::Whole));
    let list = html! {
        <select class="field" aria-label={label}>
            { for all.iter().map(|one| option(one, name(one), one == now)) }
        </select>
    };
    inputs::select(onchange, list)
}

/// Draws a text field that edits the draft. Invalid text leaves the draft unchanged, and stays in
/// the field for the user to fix.
fn typed(
    label: &'static str,
    value: String,
    change: impl Fn(String) -> Option<Condition> + 'static,
    page: &Page<Edit>,
) -> Html {
    let oninput =
        inputs::typed(page.dispatch.filter_reform(move |text| change(text).map(Edit::Whole)));
    html! {
        <label>
            <small>{ label }</small>
            <input class="field" {value} {oninput} />
        </label>
    }
}
