//! The bar in which a user composes a request to a node of a declared lab.

use lockstep_core::lab::declared::{Number, Request, RequestKind};
use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::{Choice, Lab, LabConfig, Names};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::declared::form::{blank, parse};
use crate::labs::declared::{Drawing, manifest};
use crate::labs::{Action, Shown};
use crate::player::interventions::{Deed, Tool, Verb, asking, numbers, selected_node};
use crate::shared::run::{Reason, Run};
use crate::shared::ui::Page;
use crate::shared::words::{Language, capitalised, tr, words};

/// A request as far as it has been typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestForm {
    lab: Lab,
    node: NodeId,
    kind: u8,
    pub(super) arguments: Vec<String>,
}

impl RequestForm {
    /// Creates a request with the default arguments.
    fn new(config: &LabConfig, node: NodeId, kind: u8) -> Self {
        let form = Self { lab: config.lab(), node, kind, arguments: Vec::new() };
        let defaults = form.rows(config).into_iter().map(|argument| argument.default.to_string());
        Self { arguments: defaults.collect(), ..form }
    }

    /// Creates a request of the kind with this index, with the given arguments.
    pub(crate) fn with(lab: Lab, node: NodeId, kind: u8, arguments: &[u64]) -> Self {
        Self { lab, node, kind, arguments: arguments.iter().map(u64::to_string).collect() }
    }

    /// Returns the verb that sends the request, and shows its last argument.
    pub(crate) fn into_verb(self, label: &str) -> Option<Verb> {
        let Choice::Operate { node, operation } = self.choice()? else { return None };
        let (_, arguments) = operation.typed();
        let verb = Verb::new(label, node, operation);
        Some(match arguments.split_whitespace().next_back() {
            Some(last) => verb.changed_by(last.to_owned(), self.into_tool()),
            None => verb,
        })
    }

    fn row(&self) -> &'static RequestKind {
        &manifest(self.lab).requests[usize::from(self.kind)]
    }

    /// Lists the arguments, with the options and bounds that they have in a configuration.
    fn rows(&self, config: &LabConfig) -> Vec<Number> {
        self.row().arguments.iter().map(|row| manifest(self.lab).argument(row, config)).collect()
    }

    pub(super) fn into_tool(self) -> Tool {
        Tool::of_lab(self.node, self)
    }

    /// Returns the intervention, or `None` while an argument is invalid.
    pub(super) fn choice(&self) -> Option<Choice> {
        let pairs = self.row().arguments.iter().zip(&self.arguments);
        let values = pairs.map(|(row, text)| parse(row, text));
        let arguments = values.collect::<Option<_>>()?;
        let request = Request { lab: self.lab as u8, kind: self.kind, arguments };
        Some(Choice::Operate { node: self.node, operation: AnyRequest::Declared(request) })
    }
}

/// Lists the nodes that take requests: the clients, or the servers if there are no clients.
fn receivers(names: Names) -> impl Iterator<Item = NodeId> {
    (if names.clients == 0 { 0 } else { names.servers }..names.servers + names.clients).map(NodeId)
}

/// A kind of request, with its index.
type Kind = (u8, &'static RequestKind);

/// Lists the kinds of request that the user can make in a run.
pub(super) fn kinds(run: &Run, drawing: &(impl Drawing + ?Sized)) -> Vec<Kind> {
    let all = (0..).zip(manifest(run.scene.lab).requests);
    all.filter(|(_, row)| drawing.offers(run, row.name)).collect()
}

/// Lists a verb for each kind of request, with its defaults, if the node takes requests.
pub(super) fn verbs(run: &Run, language: Language, node: NodeId, kinds: &[Kind]) -> Vec<Verb> {
    let lab = run.scene.lab;
    let is_receiver = receivers(run.session.names()).any(|receiver| receiver == node);
    let kinds = kinds.iter().copied().filter(|_| is_receiver);
    let verb = |(kind, row): (u8, &RequestKind)| {
        let label = capitalised(words(lab).term(language, row.name));
        RequestForm::new(run.session.config(), node, kind).into_verb(&label)
    };
    kinds.filter_map(verb).collect()
}

/// Opens the bar for the selected node, or else for the first receiver that is up.
pub(super) fn begin(run: &Run, kinds: &[Kind]) -> Result<Deed, Reason> {
    let (kind, _) = *kinds.first().ok_or(Reason::NoClients)?;
    let (names, nodes) = (run.session.names(), run.scene.view.declared_nodes());
    let is_up = |node: &NodeId| nodes[node.index()].up;
    let selected = selected_node(run).ok().filter(|node| receivers(names).any(|it| it == *node));
    let node = selected.or_else(|| receivers(names).find(is_up)).filter(is_up);
    Ok(Deed::Ask(
        RequestForm::new(run.session.config(), node.ok_or(Reason::IsDown)?, kind).into_tool(),
    ))
}

/// Draws the bar.
pub(super) fn bar(
    shown: &Shown<'_>,
    page: &Page<Action>,
    form: &RequestForm,
    kinds: &[Kind],
) -> Html {
    let (language, names, lab) = (page.language, shown.run.session.names(), form.lab);
    let nodes = receivers(names).map(|node| (node.0, names.name(node).to_string()));
    let kinds =
        kinds.iter().map(|(kind, row)| (*kind, words(lab).term(language, row.name).to_owned()));
    let set_node = changed(page, form, |form, node| form.node = NodeId(node));
    let config = shown.run.session.config().clone();
    let rows = form.rows(&config);
    let set_kind =
        changed(page, form, move |form, kind| *form = RequestForm::new(&config, form.node, kind));
    let pairs = || rows.iter().zip(&form.arguments);
    let argument = |(index, (row, text)): (usize, (&Number, &String))| {
        let set = changed(page, form, move |form, text| form.arguments[index] = text);
        let term = |name| words(lab).term(language, name);
        if !row.options.is_empty() {
            let options = (0..).zip(row.options.iter().map(|name| term(name).to_owned()));
            let set = set.reform(|option: u8| option.to_string());
            let choice = asking::choice(term(row.name), text.parse().unwrap_or(0), options, set);
            return html! { <span key={row.name}>{ choice }</span> };
        }
        let (blank, (low, high)) = (blank(row), blank(row).bounds());
        let bounds = language.bounds(blank.measure(), low, high);
        html! {
            <label key={row.name} class="labelled">
                <span>{ language.with_aside(&term(row.name), &bounds) }</span>
                { numbers::number(language, blank, text, blank.read(text).err(), None, set) }
            </label>
        }
    };
    let fields = html! {
        <>
            { asking::choice(tr!(language, "Node"), form.node.0, nodes, set_node) }
            { asking::choice(tr!(page.language, "Operation"), form.kind, kinds, set_kind) }
            <span class="pair numbers">{ for pairs().enumerate().map(argument) }</span>
        </>
    };
    let is_wrong = pairs().any(|(row, text)| parse(row, text).is_none());
    let fault = tr!(language, "Enter a number in the range.");
    asking::bar(&page.of(Action::Interventions), fields, is_wrong.then_some(fault))
}

/// Returns a callback that applies `set` to a copy of the form.
fn changed<T: 'static>(
    page: &Page<Action>,
    form: &RequestForm,
    set: impl Fn(&mut RequestForm, T) + 'static,
) -> Callback<T> {
    let (dispatch, form) = (page.dispatch.clone(), form.clone());
    Callback::from(move |value| {
        let mut form = form.clone();
        set(&mut form, value);
        dispatch.emit(Action::Request(form));
    })
}
