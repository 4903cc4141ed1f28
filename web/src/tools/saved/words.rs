//! Saved runs in words.

use crate::shared::words::number::grouped;
use crate::shared::words::{Language, say, tr};
use crate::tools::saved::link::{Inside, LONGEST_LINK};
use crate::tools::saved::trail::Last;
use crate::tools::saved::{Kept, Said, to_the_minute};

impl Language {
    /// What there is to say of keeping runs.
    #[must_use]
    pub fn said(self, said: Said) -> &'static str {
        match said {
            Said::Kept => tr!(self, "Saved in this browser."),
            Said::Refused => {
                tr!(self, "Browser storage is full or blocked. Delete a run, or save a file.")
            }
            Said::NameTaken => {
                tr!(self, "Another run has this name.")
            }
            Said::Copied => tr!(self, "Copied."),
            Said::NotCopied => {
                tr!(self, "The browser blocked copying.")
            }
        }
    }

    /// How long a link is, of those that travel everywhere.
    #[must_use]
    pub fn link_length(self, characters: usize) -> String {
        let [characters, most] = [characters, LONGEST_LINK].map(|count| grouped(count as u64));
        say!(self, "{characters} characters; up to {most} is safe to send anywhere.")
    }

    /// What is in a link.
    #[must_use]
    pub fn inside(self, inside: Inside) -> String {
        let Inside { choices, branches, notes } = inside;
        say!(self, "Interventions: {choices}, branches: {branches}, notes: {notes}.")
    }

    /// When a run was kept, and how long its link is.
    #[must_use]
    pub fn kept(self, kept: &Kept) -> String {
        let date = to_the_minute(&kept.date);
        let characters = grouped(kept.fragment.len() as u64);
        say!(self, "{date} · {characters} characters")
    }

    /// When one of the last runs was left, and what it was.
    #[must_use]
    pub fn last_run(self, last: &Last) -> String {
        let (date, lab) = (to_the_minute(&last.date), self.lab(last.lab));
        let (time, choices) = (self.seconds(last.time_us), last.choices);
        say!(self, "{date} · {lab}, at {time} s · interventions: {choices}")
    }
}
