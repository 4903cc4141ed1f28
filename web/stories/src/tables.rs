//! Generates the page's tables as Rust source.
//!
//! Each table is an item of its own, so that it lands only in the chunk that reads it.

use std::collections::{BTreeMap, BTreeSet};

use crate::{About, BRANCH, Decision, Lab, TERMS};

/// Generates the constants of `shared::words::stories::tables`: the titles, questions and guides
/// for each lab's folder and for the viewer, and the names of branches.
#[must_use]
pub fn words(labs: &[Lab]) -> String {
    let row = |story: &About| {
        let [title, question, guide] = story.texts.as_ref()?;
        let name = &story.name;
        Some(format!("({name:?}, [text!({title:?}), text!({question:?}), text!({guide:?})]),\n"))
    };
    let table = |name: &str, rows: String| {
        format!("pub(crate) const {name}: super::StoryTexts = &[\n{rows}];\n")
    };
    let mut source = String::new();
    for lab in labs {
        let own = lab.stories.iter().filter(|story| !story.loads_with_viewer);
        source += &table(&lab.folder, own.filter_map(row).collect());
    }
    let of_viewer = stories(labs).filter(|story| story.loads_with_viewer);
    source += &table("VIEWER", of_viewer.filter_map(row).collect());

    let branches: BTreeSet<_> = stories(labs).flat_map(|story| &story.branches).collect();
    let row = |name: &String| format!("text!({name:?}, context = {BRANCH:?}),\n");
    let rows: String = branches.into_iter().map(row).collect();
    source + &format!("pub(super) const BRANCHES: &[super::Text] = &[\n{rows}];\n")
}

/// Groups the names of the listed stories by lab and topic.
#[must_use]
pub fn topics(labs: &[Lab]) -> Vec<Vec<&str>> {
    let mut topics = BTreeMap::<_, Vec<&str>>::new();
    for lab in labs {
        for story in &lab.stories {
            if let Some(listing) = &story.listing {
                topics.entry((&lab.folder, &listing.topic)).or_default().push(&story.name);
            }
        }
    }
    topics.into_values().collect()
}

/// Generates the catalogue's list of stories, as an array sorted by topic and place. An unknown
/// topic or story fails to compile, with the path of its file.
#[must_use]
pub fn listings(labs: &[Lab]) -> String {
    let mut listed: Vec<_> =
        stories(labs).filter_map(|story| Some((story, story.listing.as_ref()?))).collect();
    listed.sort_by_key(|(_, it)| (it.topic.to_ascii_lowercase(), it.place.unwrap_or(u32::MAX)));
    let mut rows = String::new();
    for (About { name, path, .. }, listing) in listed {
        let (topic, terms) = (&listing.topic, &listing.terms);
        let no_topic = format!("{path}: \"topic\": the catalogue has no topic {topic:?}");
        let no_story = format!("{path}: the gallery has no such story");
        rows += &format!(
            "Listing {{ topic: topic_key({topic:?}).expect({no_topic:?}), \
             story: Story::named({name:?}).expect({no_story:?}), \
             terms: text!({terms:?}, context = {TERMS:?}) }},\n"
        );
    }
    format!("[\n{rows}]")
}

/// Generates the questions of practice, as an array.
#[must_use]
pub fn practice(labs: &[Lab]) -> String {
    let mut rows = String::new();
    for About { name, practice, .. } in stories(labs) {
        for question in practice {
            let crate::Question { step, shows_picture, figure, sentences, .. } = question;
            let setting = question.setting.as_ref().map(|text| format!("Some(text!({text:?}))"));
            let setting = setting.as_deref().unwrap_or("None");
            rows += &format!(
                "Practised {{ story: {name:?}, number: {step}, setting: {setting}, \
                 shows_picture: {shows_picture}, figure: {figure:?}, sentences: {sentences:?} }},\n"
            );
        }
    }
    format!("[\n{rows}]")
}

/// Generates the rules that decided steps, as an array.
#[must_use]
pub fn code(labs: &[Lab]) -> String {
    let mut rows = String::new();
    for About { name, code, .. } in stories(labs) {
        for Decision { step, rule, node } in code {
            rows += &format!(
                "Decision {{ story: {name:?}, step: {step}, rule: {rule:?}, node: {node:?} }},\n"
            );
        }
    }
    format!("[\n{rows}]")
}

fn stories(labs: &[Lab]) -> impl Iterator<Item = &About> {
    labs.iter().flat_map(|lab| &lab.stories)
}
