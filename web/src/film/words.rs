//! The film in words.

use crate::words::{Language, choose};

/// A fixed text about the film.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FilmWord {
    /// Leads to the dialog.
    Button,
    /// What it is.
    About,
    /// The first moment.
    From,
    /// The last moment.
    To,
    /// Makes a GIF.
    Gif,
    /// Makes a video.
    Video,
    /// Which of the two to take.
    Hint,
    /// Makes no film after all.
    Stop,
    /// The moments make no sense.
    NoTimes,
    /// The browser cannot make a video.
    NoVideo,
    /// The browser cannot make a GIF.
    NoGif,
}

impl Language {
    /// A fixed text about the film.
    #[must_use]
    pub const fn film(self, word: FilmWord) -> &'static str {
        match word {
            FilmWord::Button => choose!(self, "Export video…", "Ekspor video…"),
            FilmWord::About => choose!(
                self,
                "Record the stage between two moments of the run, for chats and slides.",
                "Rekam panggung di antara dua momen simulasi, untuk chat dan slide.",
            ),
            FilmWord::From => choose!(self, "From second", "Dari detik"),
            FilmWord::To => choose!(self, "to second", "sampai detik"),
            FilmWord::Gif => choose!(self, "Make a GIF", "Buat GIF"),
            FilmWord::Video => choose!(self, "Make a video", "Buat video"),
            FilmWord::Hint => choose!(
                self,
                "A GIF plays in any chat or slide. A video is smoother and smaller.",
                "GIF bisa diputar di chat dan slide mana pun. Video lebih halus dan lebih kecil.",
            ),
            FilmWord::Stop => choose!(self, "Stop", "Hentikan"),
            FilmWord::NoTimes => choose!(
                self,
                "Enter two times in seconds, the earlier one first.",
                "Isi dua waktu dalam detik, mulai dari yang lebih awal.",
            ),
            FilmWord::NoVideo => choose!(
                self,
                "The video could not be made. It needs HTTPS and a browser with a video encoder. \
                 Try a GIF.",
                "Video tidak dapat dibuat. Diperlukan HTTPS dan peramban dengan encoder video. \
                 Cobalah GIF.",
            ),
            FilmWord::NoGif => {
                choose!(self, "The GIF could not be made.", "GIF tidak dapat dibuat.")
            }
        }
    }
}
