//! Chooses among the JavaScript files of one student.

use std::collections::BTreeSet;

use lockstep_code::Challenge;
use lockstep_scenario::exercise::HandIn;

use super::{Content, Link, Source, Submission};
use crate::code_hand_in;

/// The most files that a flag names.
const MAX_NAMED: usize = 5;

/// Returns a file's name, without its folders.
fn file_name(source: &Source) -> &str {
    let path = source.entry.as_deref().unwrap_or(&source.file);
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

/// Returns the challenge that a file is named after. A course system may have put its own words
/// before the name, which end in a digit or a dash.
pub(super) fn challenge_of(source: &Source) -> Option<Challenge> {
    let stem = file_name(source).rsplit_once('.')?.0.to_ascii_lowercase().replace('_', "-");
    Challenge::ALL.into_iter().find(|challenge| {
        stem.strip_suffix(challenge.name()).is_some_and(|before| {
            let is_numbered =
                before.strip_suffix('-').is_some_and(|it| it.ends_with(char::is_numeric));
            before.is_empty() || before.ends_with(" - ") || is_numbered
        })
    })
}

/// Returns a script as a hand-in for the challenge that its file is named after, if there is one.
fn named((source, link): &(Source, Link)) -> Option<(Source, Link)> {
    let program = link.scenario.as_ref().ok()?.config.program()?.clone();
    let scenario = code_hand_in(challenge_of(source)?, program, HandIn::default());
    Some((source.clone(), Link { text: scenario.encode(), scenario: Ok(scenario) }))
}

impl Submission {
    /// Leaves out the scripts that are not named after a challenge, if another is.
    pub(super) fn choose_scripts(&mut self) {
        if self.scripts.len() < 2 {
            return;
        }
        let mut chosen = Vec::from_iter(self.scripts.iter().filter_map(named));
        // Of `echo.js` and `test/echo.js`, the first counts.
        chosen
            .sort_by_key(|(source, _)| std::cmp::Reverse(source.to_string().matches('/').count()));
        let Some((source, _)) = chosen.last() else { return };
        let scripts = BTreeSet::from_iter(self.scripts.iter().map(|(_, link)| &link.text));
        let mut links = self.content.links().to_vec();
        links.retain(|link| !scripts.contains(&link.text));
        if links.is_empty() {
            self.source = source.clone();
        }
        (self.content, self.has_rival_links) = (Content::Nothing, false);
        for link in chosen.iter().map(|(_, link)| link.clone()).chain(links) {
            self.merge(Content::Links(vec![link]));
        }
        self.scripts = chosen;
    }

    /// Names the scripts, if several could be the answer. The one that counts is last.
    pub(crate) fn rival_scripts(&self) -> Vec<String> {
        let is_last = |(_, link): &&(Source, Link)| self.content.links().last() == Some(link);
        let (tested, mut others): (Vec<_>, Vec<_>) = self.scripts.iter().partition(is_last);
        let Some((tested, _)) = tested.first() else { return Vec::new() };
        others.retain(|(source, _)| challenge_of(source) == challenge_of(tested));
        if others.is_empty() {
            return Vec::new();
        }
        let name = |(source, _): &(Source, Link)| match file_name(source) == file_name(tested) {
            true => source.entry.clone().unwrap_or_default(),
            false => file_name(source).to_owned(),
        };
        others.into_iter().take(MAX_NAMED).map(name).chain([file_name(tested).to_owned()]).collect()
    }
}
