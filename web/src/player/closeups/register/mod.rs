//! The register of close-ups, with those that read the types of one lab.

mod line_words;
mod schedule;

use lockstep_core::scenario::show::Picture;

use super::{Closeup, history, leases, logs, members, sessions, versions, votes};

/// Returns the close-up that draws a picture.
pub(super) const fn closeup(picture: Picture) -> Option<Closeup> {
    Some(match picture {
        Picture::Sessions => sessions::CLOSEUP,
        Picture::Leases => leases::CLOSEUP,
        Picture::History => history::CLOSEUP,
        Picture::Members => members::CLOSEUP,
        Picture::Versions => versions::CLOSEUP,
        Picture::Votes => votes::CLOSEUP,
        Picture::Logs => logs::CLOSEUP,
        Picture::Words => line_words::CLOSEUP,
        Picture::Schedule => schedule::CLOSEUP,
        _ => return None,
    })
}
