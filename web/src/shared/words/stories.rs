//! The titles, questions and guides of the stories, and the names of their branches.
//!
//! The texts stand beside each story, in `NAME.about.jsonc`: see docs/adding-a-story.md.

use lockstep_core::scenario::gallery::{Section, Story};

use crate::shared::words::{Language, Text, say, text, tr, words};

/// The names of some stories, each with its title, question and guide.
pub(crate) type StoryTexts = &'static [(&'static str, [Text; 3])];

/// The tables that `build.rs` generates: one for each lab, one for the viewer's chunk, and the
/// names of branches. Symbols and names of protocols are the same in every language, and left out.
#[allow(non_upper_case_globals, reason = "a lab's table is named after its folder")]
#[allow(dead_code, reason = "only tests have the example lab")]
pub(crate) mod tables {
    use crate::shared::words::text;

    include!(concat!(env!("OUT_DIR"), "/story_words.rs"));
}

/// The names of the branches that futures create.
const FUTURES: [Text; 3] = [
    text!("Other end", context = "branch"),
    text!("One future", context = "branch"),
    text!("Gone wrong", context = "branch"),
];

/// Tells whether a story is the one that shows a planted bug.
pub(crate) const fn shows_bug(story: Story) -> bool {
    matches!(story.section(), Section::BrokenRules | Section::BrokenOf(_))
}

impl Language {
    /// Translates the name of a built-in branch. Any other name stays as it is.
    #[must_use]
    pub fn branch(self, name: &str) -> &str {
        let mut known = tables::BRANCHES.iter().chain(&FUTURES);
        known
            .find(|it| Self::ENGLISH.translate(**it) == name)
            .map_or(name, |text| self.translate(*text))
    }

    /// Returns a story's short title. That of a planted bug's story says that it is one.
    #[must_use]
    pub fn story(self, story: Story) -> String {
        let [title, ..] = self.story_texts(story);
        if shows_bug(story) {
            return say!(self, "Planted bug: {title}");
        }
        title.to_owned()
    }

    /// Returns the question that a story answers, or the title of a planted bug's story.
    #[must_use]
    pub fn story_question(self, story: Story) -> String {
        if shows_bug(story) { self.story(story) } else { self.story_texts(story)[1].to_owned() }
    }

    /// Returns a story's guide, which says what to look at and to try in the laboratory.
    #[must_use]
    pub fn story_guide(self, story: Story) -> &'static str {
        self.story_texts(story)[2]
    }

    fn story_texts(self, story: Story) -> [&'static str; 3] {
        self.find_story(tables::VIEWER, story)
            .unwrap_or_else(|| words(story.section().lab()).story(self, story))
    }

    /// Looks a story up in its lab's table. A story that is missing there shows its name.
    pub(crate) fn story_in(self, table: StoryTexts, story: Story) -> [&'static str; 3] {
        self.find_story(table, story).unwrap_or([story.name(), story.name(), ""])
    }

    fn find_story(self, table: StoryTexts, story: Story) -> Option<[&'static str; 3]> {
        let (_, texts) = table.iter().find(|(name, _)| *name == story.name())?;
        Some(texts.map(|text| self.translate(text)))
    }

    /// Returns the title of a section of the gallery.
    #[must_use]
    pub fn story_section(self, section: Section) -> String {
        let title = match section {
            Section::Questions => tr!(self, "Stories"),
            Section::Settings => tr!(self, "What settings are for"),
            Section::BrokenRules => tr!(self, "Planted bugs"),
            Section::Of(lab) => self.lab(lab),
            Section::Happened(_) => tr!(self, "Real outages"),
            Section::Exams(_) => tr!(self, "Exam questions"),
            Section::Clocks => tr!(self, "Logical clocks"),
            Section::BrokenOf(lab) => {
                let lab = self.lab(lab);
                return say!(self, "{lab}: planted bugs");
            }
        };
        title.to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::analysis::futures::Future;
    use std::collections::BTreeSet;

    #[test]
    fn every_story_has_a_title_and_a_guide_of_its_own() {
        crate::labs::come();
        for story in Story::ALL {
            let [title, _, guide] = Language::ENGLISH.story_texts(story);
            assert!(title != story.name() && !guide.is_empty(), "{}", story.name());
        }
    }

    #[test]
    fn the_branches_of_stories_have_names_in_every_language_or_are_called_by_a_term() {
        let terms = ["A", "B", "IS_D_I", "MESI", "MSI", "R = W = 1", "ReadIndex"];
        let named = Story::ALL.into_iter().flat_map(|story| {
            let scenario = story.scenario();
            let names = scenario.branches.into_iter().map(|branch| branch.name);
            names.chain([scenario.first]).collect::<Vec<_>>()
        });
        let named: BTreeSet<String> = named.collect();
        let told = tables::BRANCHES.iter().map(|text| Language::ENGLISH.translate(*text));
        let known: BTreeSet<String> = told.chain(terms).map(str::to_owned).collect();
        assert_eq!(named, known, "list a story's branches in its .about.jsonc");
        assert_eq!(Language::indonesian().branch("No bound"), "Tanpa batas");
        assert_eq!(Language::ENGLISH.branch("No bound"), "No bound");
        assert_eq!(Language::indonesian().branch("my own"), "my own");
    }

    #[test]
    fn the_branches_of_futures_have_the_names_that_the_core_gives_them() {
        let names = FUTURES.map(|text| Language::ENGLISH.translate(text));
        assert_eq!(names, [Future::OTHER_END, Future::POSSIBLE, Future::FEARED]);
    }
}
