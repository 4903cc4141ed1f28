//! The film in words.

use crate::shared::words::{Language, tr};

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
    pub fn film(self, word: FilmWord) -> &'static str {
        match word {
            FilmWord::Button => tr!(self, "Export video…"),
            FilmWord::About => {
                tr!(self, "Record the stage between two moments of the run, for chats and slides.")
            }
            FilmWord::From => tr!(self, "From second"),
            FilmWord::To => tr!(self, "to second"),
            FilmWord::Gif => tr!(self, "Make a GIF"),
            FilmWord::Video => tr!(self, "Make a video"),
            FilmWord::Hint => {
                tr!(self, "A GIF plays in any chat or slide. A video is smoother and smaller.")
            }
            FilmWord::Stop => tr!(self, "Stop"),
            FilmWord::NoTimes => tr!(self, "Enter two times in seconds, the earlier one first."),
            FilmWord::NoVideo => tr!(
                self,
                "The video could not be made. It needs HTTPS and a browser with a video encoder. \
                 Try a GIF.",
            ),
            FilmWord::NoGif => {
                tr!(self, "The GIF could not be made.")
            }
        }
    }
}
