//! What became of transactions, and how long things take.

use lockstep_core::lab::times::Times;
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::command::Cause;
use lockstep_core::labs::locks::view::LockerView;
use yew::prelude::*;

use crate::labs::Action;
use crate::labs::locks::view::card;
use crate::labs::locks::view::inspect::th;
use crate::player::stage::drawn::{facts, times};
use crate::shared::run;
use crate::shared::ui::Page;
use crate::shared::words::{Language, text, tr};
use crate::tools::branches::figures::{Figure, of_facts, of_times};

/// The page of the side panel.
pub(crate) fn panel(page: &Page<Action>, locks: &LocksView) -> Html {
    let heading = tr!(page.language, "Time to grant");
    html! {
        <div class="lock-figures">
            <h3 class="section">{ tr!(page.language, "Transactions") }</h3>
            { transactions(page, locks) }
            <h3 class="section">{ heading }</h3>
            { times(page.language, heading, &waits(page.language, locks)) }
            { facts(counts(page.language, locks)) }
            <h3 class="section">{ tr!(page.language, "Aborts by cause") }</h3>
            { facts(aborts(page.language, locks)) }
        </div>
    }
}

/// What became of each client's transactions.
fn transactions(page: &Page<Action>, locks: &LocksView) -> Html {
    let heads = [
        text!("done"),
        text!("aborted", context = "a lock client's transaction"),
        text!("locks lost"),
        text!("given up"),
    ];
    let row = |client: &LockerView| {
        let LockerView { ended, aborted, lost, given_up, .. } = client;
        let show = page.act::<MouseEvent>(run::Action::Touch(client.node));
        html! {
            <tr key={client.name.to_string()}>
                <th scope="row">
                    <button class="plain" onclick={show}>{ client.name.to_string() }</button>
                </th>
                <td class="word">{ card::doing(page.language, client) }</td>
                <td>{ ended }</td>
                <td>{ aborted }</td>
                <td>{ lost }</td>
                <td>{ given_up }</td>
            </tr>
        }
    };
    html! {
        <table class="peers figures">
            <thead>
                <tr>
                    <th key="client" scope="col" colspan="2">{ tr!(page.language, "client") }</th>
                    { for heads.into_iter().map(|head| th(page, head)) }
                </tr>
            </thead>
            <tbody>{ for locks.clients.iter().map(row) }</tbody>
        </table>
    }
}

/// The same in one list.
pub(crate) fn all(language: Language, locks: &LocksView) -> Vec<Figure> {
    let done: u64 = locks.clients.iter().map(|client| client.ended).sum();
    let mut all = vec![(tr!(language, "done").to_owned(), done.to_string())];
    all.extend(of_facts(counts(language, locks)));
    let abort =
        |(cause, count)| (language.with_label(&tr!(language, "Aborts by cause"), &cause), count);
    all.extend(aborts(language, locks).map(abort));
    all.extend(waits(language, locks).iter().flat_map(|it| of_times(language, it.0, it.1)));
    all
}

/// How long it takes to get a lock, and to break a deadlock.
fn waits(language: Language, locks: &LocksView) -> [(&'static str, Times); 3] {
    let metrics = &locks.metrics;
    [
        (text!("free lock"), metrics.free),
        (text!("after waiting"), metrics.contended),
        (text!("deadlock broken"), metrics.detection),
    ]
    .map(|(name, times)| (language.translate(name), times))
}

fn counts(language: Language, locks: &LocksView) -> [(&'static str, String); 7] {
    let metrics = &locks.metrics;
    [
        (text!("grants", context = "number of locks granted"), metrics.grants),
        (text!("waiting now"), metrics.waiting),
        (text!("longest queue now"), metrics.longest_queue),
        (text!("sessions expired"), metrics.expired),
        (text!("reordered, no victim"), metrics.overtakes),
        (text!("accepted", context = "operations at the fenced store"), locks.vault.accepted),
        (text!("refused", context = "operations at the fenced store"), locks.vault.refused),
    ]
    .map(|(word, count)| (language.translate(word), count.to_string()))
}

fn aborts(language: Language, locks: &LocksView) -> impl Iterator<Item = (&'static str, String)> {
    let all = Cause::ALL.into_iter().zip(locks.metrics.aborts);
    all.map(move |(cause, count)| (language.abort_cause(cause), count.to_string()))
}
