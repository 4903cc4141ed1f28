//! The browser's Web Storage, and the channel between its tabs. `clippy.toml` keeps all other code
//! from reaching the storage.

use js_sys::Date;
use web_sys::BroadcastChannel;

use crate::store::Lifetime;
use crate::store::kind::SITE;
use crate::store::storage::Storage;

const HOUR_MS: f64 = 3_600_000.0;
/// The channel's name ends with the format of its messages, since tabs may run different releases.
const CHANNEL_NAME: &str = "lockstep/store/1";

thread_local! {
    /// The tab's one end of the channel. A second would receive the messages of the first.
    static CHANNEL: Option<BroadcastChannel> = BroadcastChannel::new(CHANNEL_NAME).ok();
}

/// Returns the channel between tabs, unless the browser denies it.
pub(crate) fn channel() -> Option<BroadcastChannel> {
    CHANNEL.with(Option::clone)
}

/// The page's local storage and session storage. The browser may deny either.
#[derive(Debug)]
pub(crate) struct Web;

#[expect(clippy::disallowed_methods, reason = "this is the one way to the storage")]
fn storage(lifetime: Lifetime) -> Option<web_sys::Storage> {
    let window = web_sys::window()?;
    match lifetime {
        Lifetime::Browser => window.local_storage().ok()?,
        Lifetime::Tab => window.session_storage().ok()?,
    }
}

/// Tells whether the browser lets the page store anything.
pub(crate) fn is_allowed() -> bool {
    storage(Lifetime::Browser).is_some()
}

/// Returns a stored preference. The first release stored its own without the site's name.
pub(crate) fn preference(name: &str) -> Option<String> {
    Web.get(Lifetime::Browser, &[SITE, name].concat()).or_else(|| Web.get(Lifetime::Browser, name))
}

/// Stores or removes a preference. If the browser refuses, it lasts until the page is closed.
pub(crate) fn prefer(name: &str, value: Option<&str>) {
    let key = [SITE, name].concat();
    match value {
        Some(value) => _ = Web.set(Lifetime::Browser, &key, value),
        None => Web.remove(Lifetime::Browser, &key),
    }
}

impl Storage for Web {
    fn keys(&self, lifetime: Lifetime) -> Vec<String> {
        let Some(storage) = storage(lifetime) else { return Vec::new() };
        (0..storage.length().unwrap_or(0)).filter_map(|nth| storage.key(nth).ok()?).collect()
    }

    fn get(&self, lifetime: Lifetime, key: &str) -> Option<String> {
        storage(lifetime)?.get_item(key).ok()?
    }

    fn set(&mut self, lifetime: Lifetime, key: &str, text: &str) -> bool {
        storage(lifetime).is_some_and(|storage| storage.set_item(key, text).is_ok())
    }

    fn remove(&mut self, lifetime: Lifetime, key: &str) {
        storage(lifetime).inspect(|storage| _ = storage.remove_item(key));
    }

    fn broadcast(&mut self, message: &str) {
        channel().inspect(|channel| _ = channel.post_message(&message.into()));
    }

    fn date(&self, hours_ago: u32) -> String {
        let now = Date::new_0();
        // The ISO format is in UTC, so shift the time by the zone's offset first.
        let here_ms = now.get_time() - now.get_timezone_offset() * 60_000.0;
        let then = Date::new(&(here_ms - f64::from(hours_ago) * HOUR_MS).into());
        String::from(then.to_iso_string()).trim_end_matches('Z').to_owned()
    }
}
