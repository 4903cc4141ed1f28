//! The field `show`, of a caption and of a whole file.

use lockstep_framework::format::Constraint;
use lockstep_framework::format::reader::{Fields, Reader};
use lockstep_framework::lab::{Lab, LabConfig, Names};
use lockstep_kernel::event::EventId;
use serde_json::{Map, Value, json};

use super::choice::message_id;
use super::read::node;
use crate::show::{Detail, Element, Overlay, Panel, Picture, SavedScreen, Selection, Show, View};
use crate::text::duration;
use crate::{ErrorKind, InputError};

/// Reads a caption's `show`: an object, or only the name of a picture.
pub(super) fn read_show(reader: &Reader<'_>, config: &LabConfig) -> Result<Show, InputError> {
    if reader.text().is_ok() {
        return Ok(Show { picture: Some(picture(reader, config.lab())?), ..Show::default() });
    }
    let fields = reader.fields()?;
    let show = show_in(&fields, config, config.lab())?;
    fields.finish()?;
    Ok(show)
}

/// Reads the `show` of a file whose top-level `layer`, or else whose lab, is `usual`.
pub(super) fn read_screen(
    reader: &Reader<'_>,
    config: &LabConfig,
    usual: Lab,
) -> Result<SavedScreen, InputError> {
    let mut screen = SavedScreen::default();
    if reader.text().is_ok() {
        screen.show.picture = Some(picture(reader, usual)?);
        return Ok(screen);
    }
    let fields = reader.fields()?;
    screen.show = show_in(&fields, config, usual)?;
    // Row `story` of `fields/screen`: `false` opens a run with captions in the laboratory.
    fields.read("story", &mut screen.is_story, |it| it.boolean().map(Some))?;
    // Row `select` of `fields/screen`: The selected node or message, or an event's `[step,
    // ordinal]`.
    fields.read("select", &mut screen.selection, |it| selection(it, config.names()).map(Some))?;
    // Row `panel` of `fields/screen`: The open tab: `inspect`, `logs`, `events`, `rules`, `checks`,
    // `clients`, `notes` or `futures`.
    fields.read("panel", &mut screen.panel, |it| it.one_of(&Panel::ALL, Panel::name).map(Some))?;
    // Row `aspect` of `fields/screen`: The cache line, from 0, or the failure detector, from 1,
    // that the picture follows.
    fields.read("aspect", &mut screen.aspect, |it| it.few().map(Some))?;
    // Row `side_by_side` of `fields/screen`: `true` shows the run beside its `before`.
    fields.read("side_by_side", &mut screen.is_side_by_side, Reader::boolean)?;
    // Row `figure` of `fields/screen`: The figure to which **Back to the chapter** leads:
    // `"election/figure-3"`.
    fields.read("figure", &mut screen.figure, |it| Ok(Some(it.text()?.to_owned())))?;
    fields.finish()?;
    Ok(screen)
}

fn show_in(fields: &Fields<'_>, config: &LabConfig, usual: Lab) -> Result<Show, InputError> {
    let (mut show, names) = (Show::default(), config.names());
    // Row `layer` of `fields/show`: A lab within `system`.
    fields.read("layer", &mut show.layer, |it| it.one_of(&Lab::ALL, Lab::name).map(Some))?;
    let lab = show.layer.unwrap_or(usual);
    // Row `picture` of `fields/show`: The name of one of the lab's pictures. If no step has a
    // `show`, a story keeps the pictures of earlier releases.
    fields.read("picture", &mut show.picture, |it| picture(it, lab).map(Some))?;
    // Row `subject` of `fields/show`: The ring's highlighted broker, or the observed node of a
    // pair.
    fields.read("subject", &mut show.subject, |it| node(it, names).map(Some))?;
    // Row `observer` of `fields/show`: The observing node of a pair.
    fields.read("observer", &mut show.observer, |it| node(it, names).map(Some))?;
    // Row `range` of `fields/show`: The time axis of the lease: `["95ms", "1s"]`.
    fields.read("range", &mut show.range_us, |it| it.durations().map(Some))?;
    // Row `with` of `fields/show`: A list of details to add.
    fields.read("with", &mut show.details, |all| {
        all.list()?.iter().map(|it| it.one_of(lab.details(), Detail::name)).collect()
    })?;
    // Row `without` of `fields/show`: A list of parts to leave out.
    fields.read("without", &mut show.without, |all| {
        all.list()?.iter().map(|it| part(it, lab)).collect()
    })?;
    // Row `log` of `fields/show`: Terms to compare with Raft's logs: `[1, 1, 3, 2]`.
    fields.read("log", &mut show.log, |all| all.list()?.iter().map(Reader::number).collect())?;
    // Row `scene` of `fields/show`: The index of the demo's scene.
    fields.read("scene", &mut show.scene, |it| it.narrow().map(Some))?;
    // Row `metric` of `fields/show`: The index of the metric that the demo highlights.
    fields.read("metric", &mut show.metric, |it| it.narrow().map(Some))?;
    // Row `view` of `fields/show`: `picture`, the space-time `diagram`, or in the laboratory
    // `both`.
    fields.read("view", &mut show.view, |it| it.one_of(&View::ALL, View::name).map(Some))?;
    // Row `overlays` of `fields/show`: A list of the diagram's additions: `requests`, `heartbeats`,
    // `lamport`, `vector`.
    fields.read("overlays", &mut show.overlays, |all| {
        all.list()?.iter().map(|it| it.one_of(&Overlay::ALL, Overlay::name)).collect()
    })?;
    show.check(fields.path(), config, usual)?;
    Ok(show)
}

fn picture(reader: &Reader<'_>, lab: Lab) -> Result<Picture, InputError> {
    if lab.pictures().is_empty() {
        return Err(reader.problem(ErrorKind::OutOfBounds(Constraint::BelongToLab)));
    }
    reader.one_of(lab.pictures(), Picture::name)
}

fn part(reader: &Reader<'_>, lab: Lab) -> Result<Element, InputError> {
    if lab.parts().is_empty() {
        return Err(reader.problem(ErrorKind::OutOfBounds(Constraint::BelongToLab)));
    }
    reader.one_of(lab.parts(), Element::name)
}

fn selection(reader: &Reader<'_>, names: Names) -> Result<Selection, InputError> {
    if let Ok([step, ordinal]) = reader.list().as_deref() {
        Ok(Selection::Event(EventId::new(step.narrow::<u32>()?.into(), ordinal.narrow()?)))
    } else if reader.text().is_ok_and(|text| text.contains('>')) {
        message_id(reader, names).map(Selection::Message)
    } else {
        node(reader, names).map(Selection::Node)
    }
}

pub(super) fn write_show(show: &Show, names: Names) -> Map<String, Value> {
    let node = |node| json!(names.name(node).to_string());
    let details: Vec<&str> = show.details.iter().map(|detail| detail.name()).collect();
    let without: Vec<&str> = show.without.members().map(Element::name).collect();
    let overlays: Vec<&str> = show.overlays.iter().map(|overlay| overlay.name()).collect();
    present([
        ("layer", show.layer.map(|layer| layer.name().into())),
        ("picture", show.picture.map(|picture| picture.name().into())),
        ("subject", show.subject.map(node)),
        ("observer", show.observer.map(node)),
        ("range", show.range_us.map(|(from, to)| json!([duration(from), duration(to)]))),
        ("with", (!details.is_empty()).then(|| json!(details))),
        ("without", (!without.is_empty()).then(|| json!(without))),
        ("log", (!show.log.is_empty()).then(|| json!(show.log))),
        ("scene", show.scene.map(Value::from)),
        ("metric", show.metric.map(Value::from)),
        ("view", show.view.map(|view| view.name().into())),
        ("overlays", (!overlays.is_empty()).then(|| json!(overlays))),
    ])
}

pub(super) fn write_screen(screen: &SavedScreen, names: Names) -> Map<String, Value> {
    let selection = screen.selection.map(|selection| match selection {
        Selection::Node(node) => json!(names.name(node).to_string()),
        Selection::Message(id) => json!(names.message(id).to_string()),
        Selection::Event(id) => json!([id.step(), id.ordinal()]),
    });
    let mut object = write_show(&screen.show, names);
    object.extend(present([
        ("story", screen.is_story.map(Value::from)),
        ("select", selection),
        ("panel", screen.panel.map(|panel| panel.name().into())),
        ("aspect", screen.aspect.map(Value::from)),
        ("side_by_side", screen.is_side_by_side.then(|| true.into())),
        ("figure", screen.figure.clone().map(Value::from)),
    ]));
    object
}

/// Collects the fields that have a value.
fn present<const N: usize>(fields: [(&str, Option<Value>); N]) -> Map<String, Value> {
    fields.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))).collect()
}
