//! The part of the inspector that follows a server's fields: its stop, log, deliveries and disk.

use lockstep_core::lab::Names;
use lockstep_core::labs::code::{Entry, ServerPicture};
use yew::prelude::*;

use crate::labs::code::sentences::stopped;
use crate::shared::words::{Language, say, tr};

/// The most rows of a list that is unfolded at first. A longer one would hide the timers.
const MAX_UNFOLDED: usize = 6;

/// Draws a list of pairs that folds under its title, or nothing if there are none.
fn section(title: String, rows: Vec<(String, String)>) -> Html {
    let row = |(index, (name, value)): (usize, (String, String))| {
        html! { <div key={index}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    html! {
        if !rows.is_empty() {
            <details open={rows.len() <= MAX_UNFOLDED}>
                <summary>{ title }</summary>
                <dl class="code-rows">{ for rows.into_iter().enumerate().map(row) }</dl>
            </details>
        }
    }
}

pub(super) fn details(language: Language, names: Names, server: &ServerPicture) -> Html {
    let entry = |(index, entry): &(usize, Entry)| {
        (
            format!("{index}{}", if *index <= server.commit { " ✓" } else { "" }),
            entry.text.to_string(),
        )
    };
    let log = tr!(language, "End of the log (✓ committed)");
    let values: Vec<&str> = server.delivered.iter().map(|value| &**value).collect();
    let latest = tr!(language, "latest").to_owned();
    let delivered = (!values.is_empty()).then(|| (latest, values.join(" ")));
    let (listed, all) = (server.disk.len(), server.disk_keys);
    let disk = if listed < all {
        say!(language, "On disk ({listed} of {all} keys)")
    } else {
        tr!(language, "On disk").to_owned()
    };
    let saved = server.disk.iter().map(|(key, value)| (key.to_string(), value.to_string()));
    html! {
        <div class="code-details">
            if let Some(halt) = &server.halt {
                <p class="failure">
                    { stopped(language, names.name(server.node), &halt.wording(language)) }
                </p>
            }
            { section(log.to_owned(), server.log.iter().map(entry).collect()) }
            { section(
                tr!(language, "Delivered").to_owned(),
                delivered.into_iter().collect(),
            ) }
            { section(disk, saved.collect()) }
        </div>
    }
}
