//! The followed transaction: its line, its progress and its messages.

use lockstep_core::labs::cache::ext::*;
use lockstep_core::labs::cache::protocol::address::Line;
use lockstep_core::labs::cache::protocol::message::Transaction;
use yew::prelude::*;

use crate::labs::cache::coherence::Look;
use crate::labs::cache::words::bus::shown_name;
use crate::labs::{Action, Shown};
use crate::player::timeline::words::TOO_DENSE;
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::tr;
use crate::tools::search::followed::{hops, messages};

/// Names a transaction by its requester and number.
pub(crate) fn name(shown: &Shown<'_>, transaction: Transaction) -> String {
    let requester = shown.run.session.names().name(transaction.requester);
    format!("{requester}#{}", transaction.number)
}

/// Tells whether a transaction is in progress at the cursor.
pub(crate) fn is_open(shown: &Shown<'_>, transaction: Transaction) -> bool {
    let open = shown.run.scene.view.cache().into_iter().flat_map(|cache| &cache.transactions);
    let mut open = open.map(|one| (shown.run.session.names().id(one.requester), one.number));
    open.any(|one| one == (Some(transaction.requester), transaction.number))
}

/// Draws the followed transaction, message by message.
pub(crate) fn followed(shown: &Shown<'_>, page: &Page<Action>) -> Html {
    let Some(transaction) = shown.run.focus.followed else { return Html::default() };
    let mut hops = hops(shown.timeline_data, shown.run, transaction);
    for about in hops.iter_mut().filter_map(|hop| hop.about.as_mut()) {
        about.says = shown_name(about.says, shown.run.session.names().bus);
    }
    let line = hops.first().and_then(|hop| hop.about).map(|about| about.line);
    let condition = match (is_open(shown, transaction), line) {
        (true, _) => tr!(page.language, "in progress"),
        (false, Some(_)) => tr!(page.language, "finished"),
        (false, None) if shown.timeline_data.is_none() => page.language.translate(TOO_DENSE),
        (false, None) => "",
    };
    let about = line.map_or_else(String::new, |line| format!(" {}", Line(line)));
    let follow = Look::Follow(transaction, line.unwrap_or(shown.run.focus.line));
    html! {
        <div class="inspect cache-copies trail" data-transaction={name(shown, transaction)}>
            <div class="inspect-title">
                <h3>{ format!("{}{about}", name(shown, transaction)) }</h3>
                <span class="remark">{ condition }</span>
                <button
                    class="icon-button"
                    aria-label={tr!(page.language, "Clear selection")}
                    onclick={page.on::<MouseEvent>(Action::from(follow))}
                >
                    { icon(paths::CLOSE) }
                </button>
            </div>
            { messages(&hops, shown.run, &page.of(Action::Search)) }
        </div>
    }
}
