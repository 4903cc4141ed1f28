//! Saved runs in words.

use crate::shared::words::number::grouped;
use crate::shared::words::{Language, say, tr};
use crate::tools::saved::link::{Inside, LONGEST_LINK};
use crate::tools::saved::trail::Last;
use crate::tools::saved::{Kept, Said, to_the_minute};

/// A fixed text about saved runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SavedWord {
    /// The button in the header.
    Button,
    /// Keep in this browser.
    InBrowser,
    /// Where it is kept, and who sees it.
    InBrowserHint,
    /// Name.
    Name,
    /// Save.
    Save,
    /// Save in place of the one with this name.
    Overwrite,
    /// Nothing is kept yet.
    NothingKept,
    /// The last runs.
    LastRuns,
    /// How they came there.
    LastRunsHint,
    /// Rename.
    Rename,
    /// Delete.
    Delete,
    /// Delete for good.
    ReallyDelete,
    /// Files.
    Files,
    /// Files can be dropped.
    DropHint,
    /// Exports.
    Exports,
    /// Events as NDJSON.
    Ndjson,
    /// The timeline as a picture.
    Svg,
    /// Mermaid.
    Mermaid,
    /// A trace.
    Trace,
    /// Golden script.
    Golden,
    /// Stop writing.
    Stop,
    /// Link and embed code.
    Details,
    /// Copy.
    Copy,
    /// The link is in the clipboard.
    IsCopied,
    /// The link is to be copied by hand.
    CopyYourself,
    /// The link is long.
    TooLong,
    /// For slides and course pages.
    Embed,
    /// What the code can be told.
    EmbedHint,
    /// Open in Lockstep.
    OpenAlone,
}

impl Language {
    /// A fixed text about saved runs.
    #[must_use]
    pub fn saved(self, word: SavedWord) -> &'static str {
        match word {
            SavedWord::Button => tr!(self, "Save…"),
            SavedWord::InBrowser => tr!(self, "Save in this browser"),
            SavedWord::InBrowserHint => tr!(
                self,
                "Saved on this device only. Some browsers delete a site's data after a week \
                 without a visit, so save a file to be safe.",
            ),
            SavedWord::Name => tr!(self, "Name", context = "of a saved run"),
            SavedWord::Save => tr!(self, "Save"),
            SavedWord::Overwrite => tr!(self, "Overwrite"),
            SavedWord::NothingKept => {
                tr!(self, "No saved runs yet.")
            }
            SavedWord::LastRuns => tr!(self, "Recent runs"),
            SavedWord::LastRunsHint => tr!(self, "Autosaved until newer runs replace them."),
            SavedWord::Rename => tr!(self, "Rename"),
            SavedWord::Delete => tr!(self, "Delete"),
            SavedWord::ReallyDelete => tr!(self, "Delete for good"),
            SavedWord::Files => tr!(self, "Scenario files"),
            SavedWord::DropHint => {
                tr!(self, "You can also drop a scenario or your own logs anywhere on the page.")
            }
            SavedWord::Exports => {
                tr!(self, "Export this run up to here")
            }
            SavedWord::Ndjson => tr!(self, "Events (NDJSON)"),
            SavedWord::Svg => tr!(self, "Timeline (SVG)"),
            SavedWord::Mermaid => tr!(self, "Diagram (Mermaid)"),
            SavedWord::Trace => tr!(self, "Trace (JSONL)"),
            SavedWord::Golden => tr!(self, "Copy as golden script"),
            SavedWord::Stop => tr!(self, "Stop"),
            SavedWord::Details => tr!(self, "Link and embed code"),
            SavedWord::Copy => tr!(self, "Copy", context = "verb: to the clipboard"),
            SavedWord::IsCopied => tr!(self, "The link is in your clipboard."),
            SavedWord::CopyYourself => {
                tr!(self, "The browser blocked copying. Select the link and copy it yourself.")
            }
            SavedWord::TooLong => {
                tr!(self, "Some apps truncate links this long. Send the file instead.")
            }
            SavedWord::Embed => {
                tr!(self, "For slides and course pages")
            }
            SavedWord::EmbedHint => tr!(
                self,
                "After ?embed you can add &play and &controls=play,step,speed,branch,act.",
            ),
            SavedWord::OpenAlone => tr!(self, "Open in Lockstep"),
        }
    }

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
