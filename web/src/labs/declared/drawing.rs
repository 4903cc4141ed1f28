//! The parts of a declared lab's page that the lab can replace with its own.

use std::fmt::Debug;

use lockstep_core::lab::declared::{Label, NodeView, Shape, Value};
use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Lab, LabConfig, LabView, Session};
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::declared::{cards, geometry, keys, request, store};
use crate::labs::play::{Answer, Key, Moved};
use crate::labs::{Action, Shown};
use crate::player::interventions::Verb;
use crate::player::timeline::moments::KeyMoment;
use crate::shared::geometry::inbox::{self, Inboxes};
use crate::shared::geometry::stepper::Stepper;
use crate::shared::geometry::{Lane, Layout, Room};
use crate::shared::picture::{Item, list};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::ui::kinds::is_routine;
use crate::shared::words::{Language, words};
use crate::tools::branches::figures::Figure;

/// The most messages in flight that all carry a label. Above it, one of each kind does.
const MAX_LABELLED: usize = 4;

/// The picture of a declared lab. By default, each node is a card.
pub trait Drawing: Debug + Sync {
    /// Places the nodes, for a story if `is_told`. The caller sets the layout's `lab` and `told`.
    fn layout(&self, session: &Session, room: Room, _is_told: bool) -> Layout {
        let view = session.view(0);
        let fields = view.declared_nodes().iter().map(|node| node.fields.iter().count());
        geometry::layout(session.names(), fields.max().unwrap_or(0), room)
    }

    /// Lays the stage out again, if the layout depends on something that has changed.
    fn arrange(&self, _: &mut Run) {}

    /// Returns the line between two nodes if it is not the straight one, as
    /// [`LabStage::lane`](crate::shared::geometry::LabStage::lane) does.
    fn lane(&self, _: &Layout, _from: usize, _to: usize, _beside: f64) -> Option<Lane> {
        None
    }

    /// Lists the parts that free play leaves out, until the user asks for them.
    fn fine_parts(&self) -> &'static [Element] {
        &[]
    }

    /// Tells whether free play on a phone opens with the diagram, and not with this picture.
    fn prefers_diagram(&self) -> bool {
        false
    }

    /// Returns the headline above the stage, and a remark.
    fn head(&self, language: Language, lab: Lab, view: &LabView) -> (String, String) {
        let states = cards::states_in_words(language, lab, view.declared_nodes());
        (language.lab_subject(lab).to_owned(), states)
    }

    /// Returns a headline and a remark that tell the latest result, if it matters more than the
    /// last step.
    fn outcome(&self, _: Language, _: &LabView) -> Option<(String, String)> {
        None
    }

    /// Returns the configuration that the lab opens with, unless it is that of its first story.
    fn first_config(&self) -> Option<LabConfig> {
        None
    }

    /// Returns the headline of a run without moves, unless it is that of [`Self::head`].
    fn opening(&self, _: Language, _: &LabView) -> Option<String> {
        None
    }

    /// Lists the keys beside the picture. By default, they are the requests of the lab's table, a
    /// crash and a partition.
    fn keys(&self, run: &Run, language: Language) -> Vec<Key> {
        keys::of_table(run, language, self)
    }

    /// Says what has come of the user's last move. By default, only the store's operations have an
    /// answer; the page names any other move, and adds [`Self::head`].
    fn answer(&self, language: Language, moved: &Moved<'_>) -> Option<Answer> {
        store::begun(moved).map(|begun| store::answer(language, moved, begun, None))
    }

    /// Lists the lab's own [facts](crate::labs::LabPage::facts) about a move's result.
    fn facts(&self, _: &Moved<'_>) -> Vec<u64> {
        Vec::new()
    }

    /// Draws the parts that lie below links, nodes and messages.
    fn backdrop(&self, _: &Shown<'_>, _: &Page<Action>) -> Item {
        Item::default()
    }

    /// Draws the nodes, each with `Shown::node`.
    fn nodes(&self, shown: &Shown<'_>, page: &Page<Action>) -> Item {
        list(shown.run.scene.view.declared_nodes().iter().map(|it| cards::card(shown, page, it)))
    }

    /// Describes the picture for a screen reader. By default, each node has a line with its fields.
    fn describe(&self, shown: &Shown<'_>) -> Vec<String> {
        let language = shown.language;
        let line = |node: &NodeView| {
            let state = cards::state(language, shown.run.scene.lab, node).1.to_owned();
            let fields = self.fields(shown, node).into_iter();
            let fields = fields.map(|(name, value)| format!("{name} {value}"));
            language.with_facts(&node.name, &Vec::from_iter([state].into_iter().chain(fields)))
        };
        shown.run.scene.view.declared_nodes().iter().map(line).collect()
    }

    /// Lists the steppers that the picture has room for.
    fn steppers(&self, _: &Shown<'_>) -> Vec<Stepper> {
        Vec::new()
    }

    /// Tells whether `nodes` shows the liars. If not, the stage draws each as a split card, and
    /// marks who hears which copy.
    fn draws_liars(&self) -> bool {
        false
    }

    /// Tells whether a partition may be a line across the picture, and need not be a fence.
    fn allows_partition_line(&self) -> bool {
        true
    }

    /// Returns the text of a message, whether or not the picture has room for it.
    fn text(&self, shown: &Shown<'_>, message: &MessageView) -> Option<AttrValue> {
        Some(shown.language.message_kind_in(shown.run.scene.lab, message.kind).into())
    }

    /// Returns the label of a message in flight, if it has one.
    fn label(&self, shown: &Shown<'_>, message: &MessageView) -> Option<AttrValue> {
        let all = &shown.run.scene.view.messages;
        let is_first = all.iter().find(|other| other.kind == message.kind)?.id == message.id;
        let is_labelled = !is_routine(message.kind) && (all.len() <= MAX_LABELLED || is_first);
        is_labelled.then(|| self.text(shown, message))?
    }

    /// Returns the places of waiting messages in the manual mode, if the picture reserves any.
    /// Otherwise they wait in a margin round the picture.
    fn inboxes(&self, _: &Shown<'_>) -> Option<Inboxes> {
        None
    }

    /// Returns the label of a waiting message, unless it follows from [`Self::text`].
    fn waiting_label(&self, _: &Shown<'_>, _: &MessageView) -> Option<inbox::Label> {
        None
    }

    /// Lists the icons, of 15 × 15 units, and the labels that end the legend.
    fn legend(&self, _: Language) -> Vec<(Item, &'static str)> {
        Vec::new()
    }

    /// Lists the kinds of message that this run has besides those of the lab's table. The legend
    /// shows their names as they are.
    fn message_kinds(&self, _: &Run) -> Vec<&'static Label<Shape>> {
        Vec::new()
    }

    /// Explains the letters and numbers in the picture of a story.
    fn signs(&self, _: Language) -> &'static str {
        ""
    }

    /// Lists the label and the value of each of a node's fields, for the inspector.
    fn fields(&self, shown: &Shown<'_>, node: &NodeView) -> Vec<(&'static str, String)> {
        cards::fields(shown, node)
    }

    /// Draws the part of the inspector that follows a node's fields.
    fn details(&self, _: &Shown<'_>, _: &Page<Action>, _: NodeId) -> Html {
        Html::default()
    }

    /// Tells whether the user can make the kind of request with this name in a run.
    fn offers(&self, _: &Run, _request: &str) -> bool {
        true
    }

    /// Lists the verbs of a running node's menu. By default, each kind of request is one.
    fn verbs(&self, run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
        request::verbs(run, language, node, &request::kinds(run, self))
    }

    /// Lists the latest key moments up to this view, oldest first. The timeline marks them.
    fn key_moments(&self, _: Language, _: &LabView) -> Vec<KeyMoment> {
        Vec::new()
    }

    /// Lists the figures by which two branches are compared.
    fn figures(&self, _: Language, _: &LabView) -> Vec<Figure> {
        Vec::new()
    }
}

/// Lists the facts of a run as the figures of a branch.
pub(crate) fn fact_figures(language: Language, lab: Lab, view: &LabView) -> Vec<Figure> {
    let words = words(lab);
    let figure = |(name, value): (&'static str, &Value)| {
        let text = value.text(Default::default());
        let text = words.translated(language, text.as_deref().unwrap_or("none"));
        (words.term(language, name).to_owned(), text.to_owned())
    };
    view.declared().iter().flat_map(|view| view.facts.iter()).map(figure).collect()
}

/// The default picture.
#[derive(Debug)]
pub struct Cards;

impl Drawing for Cards {}
