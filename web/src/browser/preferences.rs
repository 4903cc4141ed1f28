//! The user's preferences in the browser's storage.
//!
//! `web/runtime/start.js` reads them before the first paint, and `web/runtime/language.js` reads
//! and writes the language.

use crate::app::model::{Preferences, Theme};
use crate::browser::texts;
use crate::shared::run::speed::{Speed, Tempo};
use crate::store::web::{prefer, preference};

const THEME: &str = "theme";
const VIEW: &str = "view";
const LABORATORY: &str = "laboratory";
const DETAILS: &str = "details";
const LANES: &str = "lanes";
const KEYS: &str = "single-keys";
const AUTOPLAY: &str = "autoplay";
const SPEED: &str = "speed";
const TEMPO: &str = "tempo";
const OFF: &str = "off";
const OPEN: &str = "open";

/// Returns the stored preferences. `web/runtime/language.js` has chosen the language.
#[must_use]
pub fn recall() -> Preferences {
    let is_open = |part| preference(part).is_some_and(|state| state == OPEN);
    let is_off = |switch| preference(switch).is_some_and(|state| state == OFF);
    let number = |name| preference(name)?.parse::<u8>().ok();
    Preferences {
        language: texts::first(),
        theme: preference(THEME).and_then(|name| Theme::of_name(&name)),
        laboratory: preference(VIEW).is_some_and(|view| view == LABORATORY),
        details: is_open(DETAILS),
        lanes: is_open(LANES),
        ignores_characters: is_off(KEYS),
        autoplay: !is_off(AUTOPLAY),
        speed: number(SPEED).map(Speed::new).unwrap_or_default(),
        tempo: (0..number(TEMPO).unwrap_or(0)).fold(Tempo::Usual, |tempo, _| tempo.slower()),
    }
}

/// Stores the preferences, but for the language, which follows the browser until the user chooses
/// one. If the browser refuses, the page works all the same.
pub fn remember(preferences: Preferences) {
    prefer(VIEW, Some(if preferences.laboratory { LABORATORY } else { "stories" }));
    for (part, is_open) in [(DETAILS, preferences.details), (LANES, preferences.lanes)] {
        prefer(part, Some(if is_open { OPEN } else { "closed" }));
    }
    prefer(KEYS, preferences.ignores_characters.then_some(OFF));
    prefer(AUTOPLAY, (!preferences.autoplay).then_some(OFF));
    for (name, number) in [(SPEED, preferences.speed.stop()), (TEMPO, preferences.tempo as u8)] {
        prefer(name, Some(&number.to_string()));
    }
    if let Some(theme) = preferences.theme {
        prefer(THEME, Some(theme.name()));
    }
}
