//! A choice of picture and a saved screen as the facts of a link.

use super::{Panel, SavedScreen, Selection, Show};
use crate::lab::Lab;
use crate::registry::facts::ShowFact;
use crate::scenario::ErrorKind;
use crate::sim::event::EventId;

pub(in crate::scenario) fn of_show(show: &Show) -> Vec<ShowFact> {
    let facts = [
        show.layer.map(|layer| ShowFact::Layer(layer as u8)),
        show.picture.map(ShowFact::Picture),
        show.subject.map(ShowFact::Subject),
        show.observer.map(ShowFact::Observer),
        show.range_us.map(|(from_us, to_us)| ShowFact::Range(from_us, to_us)),
        show.scene.map(ShowFact::Scene),
        show.metric.map(ShowFact::Metric),
    ];
    let details = show.details.iter().copied().map(ShowFact::Detail);
    let log = show.log.iter().copied().map(ShowFact::Term);
    let without = show.without.members().map(ShowFact::Without);
    facts.into_iter().flatten().chain(details).chain(log).chain(without).collect()
}

pub(in crate::scenario) fn of_screen(screen: &SavedScreen) -> Vec<ShowFact> {
    let mut facts = of_show(&screen.show);
    facts.extend(screen.is_story.map(ShowFact::Story));
    facts.extend(screen.selection.map(|selection| match selection {
        Selection::Node(node) => ShowFact::Node(node),
        Selection::Message(id) => ShowFact::Message(id),
        Selection::Event(id) => {
            ShowFact::Event(u32::try_from(id.step()).unwrap_or(u32::MAX), id.ordinal())
        }
    }));
    facts.extend(screen.panel.map(|panel| ShowFact::Panel(panel as u8)));
    facts.extend(screen.aspect.map(ShowFact::Aspect));
    facts
}

/// Reads the facts of a screen. Those of a step are a subset.
pub(in crate::scenario) fn screen(facts: Vec<ShowFact>) -> Result<SavedScreen, ErrorKind> {
    let mut screen = SavedScreen::default();
    let show = &mut screen.show;
    for fact in facts {
        match fact {
            ShowFact::Layer(index) => {
                show.layer = Some(*Lab::ALL.get(usize::from(index)).ok_or(ErrorKind::Newer)?);
            }
            ShowFact::Picture(picture) => show.picture = Some(picture),
            ShowFact::Subject(node) => show.subject = Some(node),
            ShowFact::Observer(node) => show.observer = Some(node),
            ShowFact::Range(from_us, to_us) => show.range_us = Some((from_us, to_us)),
            ShowFact::Scene(scene) => show.scene = Some(scene),
            ShowFact::Metric(metric) => show.metric = Some(metric),
            ShowFact::Detail(detail) => show.details.push(detail),
            ShowFact::Without(part) => show.without.insert(part),
            ShowFact::Term(term) => show.log.push(term),
            ShowFact::Story(is_story) => screen.is_story = Some(is_story),
            ShowFact::Node(node) => screen.selection = Some(Selection::Node(node)),
            ShowFact::Message(id) => screen.selection = Some(Selection::Message(id)),
            ShowFact::Event(step, ordinal) => {
                screen.selection = Some(Selection::Event(EventId::new(step.into(), ordinal)));
            }
            ShowFact::Panel(index) => {
                screen.panel = Some(*Panel::ALL.get(usize::from(index)).ok_or(ErrorKind::Newer)?);
            }
            ShowFact::Aspect(aspect) => screen.aspect = Some(aspect),
        }
    }
    Ok(screen)
}
