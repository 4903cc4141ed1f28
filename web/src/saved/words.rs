//! Saved runs in words.

use crate::saved::link::{Inside, LONGEST_LINK};
use crate::saved::trail::Last;
use crate::saved::{Kept, Said, to_the_minute};
use crate::words::number::grouped;
use crate::words::{Language, choose, say};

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
    pub const fn saved(self, word: SavedWord) -> &'static str {
        match word {
            SavedWord::Button => choose!(self, "Save…", "Simpan…"),
            SavedWord::InBrowser => choose!(self, "Save in this browser", "Simpan di peramban ini"),
            SavedWord::InBrowserHint => choose!(
                self,
                "Saved on this device only. Some browsers delete a site's data after a week \
                 without a visit, so save a file to be safe.",
                "Hanya tersimpan di perangkat ini. Sebagian peramban menghapus data situs yang \
                 seminggu tidak dikunjungi, jadi simpan juga sebagai berkas.",
            ),
            SavedWord::Name => choose!(self, "Name", "Nama"),
            SavedWord::Save => choose!(self, "Save", "Simpan"),
            SavedWord::Overwrite => choose!(self, "Overwrite", "Timpa"),
            SavedWord::NothingKept => {
                choose!(self, "No saved runs yet.", "Belum ada simulasi yang disimpan.")
            }
            SavedWord::LastRuns => choose!(self, "Recent runs", "Simulasi terakhir"),
            SavedWord::LastRunsHint => choose!(
                self,
                "Autosaved until newer runs replace them.",
                "Tersimpan otomatis sampai digantikan yang lebih baru.",
            ),
            SavedWord::Rename => choose!(self, "Rename", "Ganti nama"),
            SavedWord::Delete => choose!(self, "Delete", "Hapus"),
            SavedWord::ReallyDelete => choose!(self, "Delete for good", "Hapus selamanya"),
            SavedWord::Files => choose!(self, "Scenario files", "Berkas skenario"),
            SavedWord::DropHint => choose!(
                self,
                "You can also drop a scenario or your own logs anywhere on the page.",
                "Anda juga bisa menyeret skenario atau log Anda ke halaman ini.",
            ),
            SavedWord::Exports => {
                choose!(self, "Export this run up to here", "Ekspor simulasi sampai di sini")
            }
            SavedWord::Ndjson => choose!(self, "Events (NDJSON)", "Peristiwa (NDJSON)"),
            SavedWord::Svg => choose!(self, "Timeline (SVG)", "Lini masa (SVG)"),
            SavedWord::Mermaid => choose!(self, "Diagram (Mermaid)", "Diagram (Mermaid)"),
            SavedWord::Trace => choose!(self, "Trace (JSONL)", "Trace (JSONL)"),
            SavedWord::Golden => choose!(self, "Copy as golden script", "Salin sebagai skrip uji"),
            SavedWord::Stop => choose!(self, "Stop", "Hentikan"),
            SavedWord::Details => choose!(self, "Link and embed code", "Tautan dan kode sematan"),
            SavedWord::Copy => choose!(self, "Copy", "Salin", context = "verb: to the clipboard"),
            SavedWord::IsCopied => choose!(
                self,
                "The link is in your clipboard.",
                "Tautan sudah ada di papan klip Anda.",
            ),
            SavedWord::CopyYourself => choose!(
                self,
                "The browser blocked copying. Select the link and copy it yourself.",
                "Peramban menolak menyalin: pilih tautan ini lalu salin sendiri.",
            ),
            SavedWord::TooLong => choose!(
                self,
                "Some apps truncate links this long. Send the file instead.",
                "Sebagian aplikasi memotong tautan sepanjang ini. Kirim berkasnya saja.",
            ),
            SavedWord::Embed => {
                choose!(self, "For slides and course pages", "Untuk slide dan laman kuliah")
            }
            SavedWord::EmbedHint => choose!(
                self,
                "After ?embed you can add &play and &controls=play,step,speed,branch,act.",
                "Setelah ?embed, Anda bisa menambah &play dan \
                 &controls=play,step,speed,branch,act.",
            ),
            SavedWord::OpenAlone => choose!(self, "Open in Lockstep", "Buka di Lockstep"),
        }
    }

    /// What there is to say of keeping runs.
    #[must_use]
    pub const fn said(self, said: Said) -> &'static str {
        match said {
            Said::Kept => choose!(self, "Saved in this browser.", "Tersimpan di peramban ini."),
            Said::Refused => choose!(
                self,
                "Browser storage is full or blocked. Delete a run, or save a file.",
                "Peramban tidak dapat menyimpan lagi. Hapus simulasi lain, atau simpan berkas.",
            ),
            Said::NameTaken => {
                choose!(self, "Another run has this name.", "Nama ini sudah dipakai yang lain.")
            }
            Said::Copied => choose!(self, "Copied.", "Disalin."),
            Said::NotCopied => {
                choose!(self, "The browser blocked copying.", "Peramban menolak menyalin.",)
            }
        }
    }

    /// How long a link is, of those that travel everywhere.
    #[must_use]
    pub fn link_length(self, characters: usize) -> String {
        let [characters, most] = [characters, LONGEST_LINK].map(|count| grouped(count as u64));
        say!(
            self,
            "{characters} characters; up to {most} is safe to send anywhere.",
            "{characters} karakter; sampai {most} aman dikirim ke mana saja.",
        )
    }

    /// What is in a link.
    #[must_use]
    pub fn inside(self, inside: Inside) -> String {
        let Inside { choices, branches, notes } = inside;
        say!(
            self,
            "Interventions: {choices}, branches: {branches}, notes: {notes}.",
            "Intervensi: {choices}, cabang: {branches}, catatan: {notes}.",
        )
    }

    /// When a run was kept, and how long its link is.
    #[must_use]
    pub fn kept(self, kept: &Kept) -> String {
        let date = to_the_minute(&kept.date);
        let characters = grouped(kept.fragment.len() as u64);
        say!(self, "{date} · {characters} characters", "{date} · {characters} karakter")
    }

    /// When one of the last runs was left, and what it was.
    #[must_use]
    pub fn last_run(self, last: &Last) -> String {
        let (date, lab) = (to_the_minute(&last.date), self.lab(last.lab));
        let (time, choices) = (self.seconds(last.time_us), last.choices);
        say!(
            self,
            "{date} · {lab}, at {time} s · interventions: {choices}",
            "{date} · {lab}, di {time} s · intervensi: {choices}",
        )
    }
}
