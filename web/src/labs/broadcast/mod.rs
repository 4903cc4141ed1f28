//! The page of the broadcast lab. Each node is a column with its chat, and with the posts that it
//! holds back. The diagram shows how they got there.

mod answer;
mod column;
mod dictionary;
pub(crate) mod door;
mod geometry;
mod keys;
pub(crate) mod listing;
mod reasons;
#[cfg(test)]
mod tests;

use lockstep_core::lab::declared::NodeView;
use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Lab, LabConfig, LabView, Session};
use lockstep_core::labs::broadcast::picture::{Board, Chat};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

pub use crate::labs::broadcast::dictionary::WORDS;

use crate::labs::declared::keys::config_in_rounds;
use crate::labs::declared::shapes::arcs;
use crate::labs::declared::{DeclaredPage, Drawing, Sentences, fact_figures};
use crate::labs::play::{Answer, Key, Moved};
use crate::labs::{Action, Shown};
use crate::player::interventions::Verb;
use crate::shared::geometry::{Area, Lane, Layout, Room};
use crate::shared::picture::{Item, group, list, rect};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::ui::kinds::is_routine;
use crate::shared::words::{Language, say, tr};
use crate::tools::branches::figures::Figure;

/// The picture of the broadcast lab.
#[derive(Debug)]
pub struct Chats;

/// The lab's page.
pub static PAGE: DeclaredPage<Chats> = DeclaredPage(Lab::Broadcast, Chats);
pub(crate) const SENTENCES: Option<&dyn Sentences> = Some(&reasons::Beats);

/// Lists each node with its chat.
fn chats(view: &LabView) -> impl Iterator<Item = (&NodeView, &Chat)> + Clone {
    view.declared_nodes().iter().zip(view.picture::<Board>().map_or(&[][..], |it| &it.chats))
}

impl Drawing for Chats {
    fn layout(&self, session: &Session, room: Room, _: bool) -> Layout {
        geometry::layout(session.names().servers, room)
    }

    fn lane(&self, layout: &Layout, from: usize, to: usize, beside: f64) -> Option<Lane> {
        Some(geometry::lane(layout, from, to, beside))
    }

    fn prefers_diagram(&self) -> bool {
        true
    }

    fn first_config(&self) -> Option<LabConfig> {
        Some(config_in_rounds(Lab::Broadcast))
    }

    fn opening(&self, language: Language, _: &LabView) -> Option<String> {
        Some(say!(language, "The nodes share a chat. Post, and see when each node delivers."))
    }

    fn keys(&self, run: &Run, language: Language) -> Vec<Key> {
        keys::of(run, language)
    }

    fn verbs(&self, run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
        keys::verbs(run, language, node)
    }

    fn answer(&self, language: Language, moved: &Moved<'_>) -> Option<Answer> {
        answer::of(language, moved)
    }

    fn facts(&self, moved: &Moved<'_>) -> Vec<u64> {
        answer::facts(moved)
    }

    fn backdrop(&self, shown: &Shown<'_>, _: &Page<Action>) -> Item {
        arcs(shown.run).unspoken()
    }

    fn nodes(&self, shown: &Shown<'_>, page: &Page<Action>) -> Item {
        list(chats(&shown.run.scene.view).map(|(node, chat)| column::draw(shown, page, node, chat)))
    }

    fn describe(&self, shown: &Shown<'_>) -> Vec<String> {
        let line = |(node, chat)| column::describe(shown, node, chat);
        chats(&shown.run.scene.view).map(line).collect()
    }

    fn text(&self, shown: &Shown<'_>, message: &MessageView) -> Option<AttrValue> {
        Some(reasons::name(shown.language, message)?.into())
    }

    /// Labels a message only if it is alone, because the arcs lie close together.
    fn label(&self, shown: &Shown<'_>, message: &MessageView) -> Option<AttrValue> {
        let others = shown.run.scene.view.messages.iter().filter(|it| !is_routine(it.kind));
        others.map(|it| it.id).eq([message.id]).then(|| self.text(shown, message))?
    }

    fn legend(&self, language: Language) -> Vec<(Item, &'static str)> {
        let chip = |class| group(class, [rect("cell", Area::new(1.0, 3.0, 13.0, 9.0), 3.0)]);
        vec![
            (chip("item-box is-open"), tr!(language, "held back")),
            (chip("item-box is-wrong"), tr!(language, "delivered too early")),
        ]
    }

    fn signs(&self, language: Language) -> &'static str {
        tr!(language, "A1: n1's first post · dashed: held back")
    }

    fn figures(&self, language: Language, view: &LabView) -> Vec<Figure> {
        fact_figures(language, Lab::Broadcast, view)
    }
}
