//! A film of five seconds: what the stage shows between two moments, for chats and slides.
//!
//! It is taken picture by picture, so it is smooth however slow the machine is: the run goes to a
//! moment, the page draws it, and the `camera` of the browser takes what is on the stage.
//! Then the run goes back to where it was. The same camera takes a [`still`] picture.

pub mod still;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;

use lockstep_core::sim::time::Moment;

use crate::tools::film::still::{Format, Still, Subject};

/// How long a film is, in milliseconds.
const LENGTH_MS: u32 = 5_000;

/// The film that a person makes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Film {
    /// The two moments as they are typed, in seconds of the run.
    pub ends: [String; 2],
    /// The film that is being taken.
    pub taking: Option<Taking>,
    /// The kind that this browser could not make.
    pub failed: Option<Kind>,
    /// The still picture.
    pub still: Still,
}

/// A film that is being taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Taking {
    /// What it is to be.
    pub kind: Kind,
    /// Its first and its last moment, in microseconds.
    ends_us: [u64; 2],
    /// How many pictures there are.
    taken: u32,
    /// Whether the camera is at work.
    is_at_work: bool,
    /// Where the run was.
    back: Moment,
}

/// What a film is written as.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Every program shows it.
    Gif,
    /// Smoother and smaller.
    Video,
}

impl Kind {
    /// Its name, as the camera knows it.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Gif => "gif",
            Self::Video => "video",
        }
    }

    /// From one picture to the next, in milliseconds.
    #[must_use]
    pub const fn picture_ms(self) -> u32 {
        match self {
            Self::Gif => 100,
            Self::Video => 40,
        }
    }

    const fn pictures(self) -> u32 {
        LENGTH_MS / self.picture_ms()
    }
}

impl Taking {
    /// How much of it there is, in percent.
    #[must_use]
    pub const fn percent(&self) -> u32 {
        self.taken * 100 / self.kind.pictures()
    }

    /// The moment of the next picture.
    fn next_us(&self) -> u64 {
        let [from, to] = self.ends_us;
        from + (to - from) * u64::from(self.taken) / u64::from(self.kind.pictures() - 1)
    }
}

/// Something that happens to the film.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// One is wanted.
    Show,
    /// Another first or last moment is typed.
    Type(usize, String),
    /// It is to be taken.
    Begin(Kind),
    /// The camera has taken a picture.
    Taken,
    /// The film is handed over.
    Done,
    /// The camera cannot go on.
    Failed,
    /// It is not wanted any more.
    Stop,
}

/// What the feature wants of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Show the dialog.
    Show,
    /// Take what is on the stage now.
    Take {
        /// What the film is to be.
        kind: Kind,
        /// How many pictures there are.
        nth: u32,
    },
    /// Hand the film over.
    Finish,
    /// Throw away what was taken.
    Drop,
}

/// What the camera does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shot {
    /// It takes the stage as it is drawn.
    Take {
        /// What the film is to be.
        kind: Kind,
        /// How many pictures there are: with the first one, a film begins.
        nth: u32,
        /// What is written below the drawing.
        said: String,
    },
    /// It offers the film as a file.
    Finish {
        /// The file's name, without what says its kind.
        name: String,
    },
    /// It offers a part of the page as a picture file.
    Still {
        /// The part.
        subject: Subject,
        /// The file's format.
        format: Format,
        /// The text above the picture.
        title: String,
    },
    /// It forgets the film.
    Drop,
}
