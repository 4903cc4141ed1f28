//! The Indonesian of built-in stories, exercises and comparisons.
//!
//! Their files are English, and `build.rs` makes a table of `locales/stories/id.po`. The library
//! gives out both languages. The page has its own catalogues and must not link that table, so it
//! calls the functions named `in_english`, whose texts have the English in both fields.

mod fingerprint;

use fingerprint::Fingerprint;

use super::{Answer, Scenario, Wording, Words};

/// The English texts in ascending order, each with its translation.
static INDONESIAN: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/indonesian.rs"));

/// The fingerprints of the translations of built-in stories and exercises.
static FINGERPRINTS: &[u32] = include!(concat!(env!("OUT_DIR"), "/fingerprints.rs"));

/// Sets `indonesian` to the translation of a built-in text, if the catalogue has one.
fn translate(english: &str, indonesian: &mut String) {
    if let Ok(index) = INDONESIAN.binary_search_by_key(&english, |(english, _)| english) {
        INDONESIAN[index].1.clone_into(indonesian);
    }
}

impl Wording {
    /// Adds the Indonesian to a built-in text.
    pub fn translate(&mut self) {
        translate(&self.english, &mut self.indonesian);
    }
}

impl Scenario {
    /// Replaces each Indonesian text by its English, as if the file had only English.
    #[must_use]
    pub fn in_english(mut self) -> Self {
        self.each_text(&mut |english, indonesian| {
            // A link may have a caption in Indonesian only.
            if !english.is_empty() {
                english.clone_into(indonesian);
            }
        });
        self
    }

    /// Returns the scenario [in English](Self::in_english) if its texts are those of a built-in
    /// story or exercise in both languages. Otherwise it stays as it is, so an author's own
    /// Indonesian still tells it from the built-in one.
    #[must_use]
    pub fn without_built_in_translation(mut self) -> Self {
        let mut fingerprint = Fingerprint::default();
        self.each_text(&mut |english, indonesian| fingerprint.add(english, indonesian));
        if FINGERPRINTS.contains(&fingerprint.0) { self.in_english() } else { self }
    }

    /// Adds the Indonesian to a built-in scenario.
    pub fn translated(mut self) -> Self {
        self.each_text(&mut translate);
        self
    }

    /// Calls `visit` with the English and the Indonesian of each text.
    fn each_text(&mut self, visit: &mut dyn FnMut(&str, &mut String)) {
        let mut wordings = vec![&mut self.title];
        if let Some(exercise) = self.exercise.as_deref_mut() {
            wordings.push(&mut exercise.task);
            wordings.extend(exercise.goal.iter_mut().map(|line| &mut line.words));
        }
        for caption in &mut self.captions {
            visit(&caption.english, &mut caption.indonesian);
            let Some(question) = &mut caption.ask else { continue };
            if let Words::Written(words) = &mut question.words {
                wordings.push(words);
            }
            if let Answer::Written { all, .. } = &mut question.answer {
                wordings.extend(all);
            }
        }
        for bookmark in &mut self.bookmarks {
            visit(&bookmark.english, &mut bookmark.indonesian);
        }
        for Wording { english, indonesian } in wordings {
            visit(english, indonesian);
        }
    }
}
