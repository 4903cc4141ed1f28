//! The keys of the lock lab. Each chooses its client, so that four taps make a deadlock: four times
//! Lock, or twice Lock shared and twice Upgrade.

use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::protocol::payload::Request;
use lockstep_core::labs::locks::view::LockerView;

use crate::labs::Action;
use crate::labs::fault_keys::crash_or_restart;
use crate::labs::locks::steps::{self, Claim, is_running};
use crate::labs::locks::update::Ordered;
use crate::labs::locks::{own, playing};
use crate::labs::play::Key;
use crate::shared::run::{Reason, Run};
use crate::shared::words::{Language, say, tr};

/// Lists the keys. At a deadlock, Abort takes the place of Release.
pub(super) fn keys(run: &Run, language: Language) -> Vec<Key> {
    let view = own(&run.scene.view);
    let key = |name, label: &str, tap: Option<(&LockerView, Request)>, reason| match tap {
        Some((client, order)) => {
            let (node, label) = (client.node, language.with_label(&client.name, &label));
            Key::new(name, &label, Ok(Action::Script(Ordered::Key(node, order))))
        }
        None => Key::new(name, label, Err(reason)),
    };
    let writer = next_writer(view);
    let label = match writer {
        Some((_, resource)) => say!(language, "Lock {resource}"),
        None => say!(language, "Lock", context = "button: take a lock"),
    };
    let lock = writer.map(|(client, it)| (client, steps::lock(it, Mode::Exclusive)));
    let reader = next_reader(view);
    let shared = match reader {
        Some((_, resource)) => say!(language, "Lock {resource} shared"),
        None => say!(language, "Lock shared"),
    };
    let share = reader.map(|(client, it)| (client, steps::lock(it, Mode::Shared)));
    let upgrade =
        ready(view).find_map(|it| Some((it, steps::upgrade(steps::upgradable(it).next()?))));
    let holder = main_holder(view);
    let abort = playing::victim(view).map(|(victim, _)| {
        Key::new("abort", &say!(language, "Abort {victim}"), Ok(Action::Script(Ordered::Abort)))
    });
    let release = tr!(language, "Release", context = "button: release locks");
    let release =
        key("release", release, holder.map(|it| (it, Request::Stop)), Reason::NothingHeld);
    vec![
        key("lock", &label, lock, Reason::NobodyCanAcquire),
        key("share", &shared, share, Reason::NobodyCanAcquire),
        key("upgrade", tr!(language, "Upgrade"), upgrade, Reason::NothingShared)
            .minor(abort.is_some()),
        abort.unwrap_or(release),
        crash(run, language, holder).minor(true),
    ]
}

/// Lists the clients that can take a step, and have none left over from an earlier tap.
fn ready(view: &LocksView) -> impl Iterator<Item = &LockerView> {
    view.clients.iter().filter(move |client| {
        let has_backlog = client.is_open && client.step + 1 < client.script.len() as u64;
        steps::can_extend(view, client) && !has_backlog
    })
}

fn resources(view: &LocksView) -> impl Iterator<Item = &str> {
    view.resources.iter().map(|it| it.name.as_str())
}

/// Tells whether no client holds a resource or has asked for it.
fn is_unclaimed(view: &LocksView, resource: &str) -> bool {
    view.clients.iter().all(|client| Claim::of(client, resource) == Claim::Free)
}

/// Chooses the next exclusive lock. The first two clients take turns: each locks one resource, and
/// then wants that of the other.
fn next_writer(view: &LocksView) -> Option<(&LockerView, &str)> {
    let claims = |client: &LockerView| client.holds.len() + usize::from(client.waits.is_some());
    let wishes = ready(view).filter_map(|client| {
        let own = resources(view).take(2).find(|it| claims(client) == 0 && is_unclaimed(view, it));
        let other = || resources(view).find(|it| Claim::of(client, it) == Claim::Free);
        Some((client, own.or_else(other)?))
    });
    let third = view.clients.iter().filter(|it| is_running(it)).nth(2);
    wishes.min_by_key(|(it, _)| (third.is_some_and(|third| it.node >= third.node), claims(it)))
}

/// Chooses the next shared lock: on a resource that has a reader, or else on a free one.
fn next_reader(view: &LocksView) -> Option<(&LockerView, &str)> {
    let held = view.clients.iter().flat_map(|it| &it.holds).map(|it| (&it.resource, it.mode));
    let asked = view.clients.iter().flat_map(|it| &it.waits).map(|it| (&it.resource, it.mode));
    let read = held.chain(asked).filter(|it| it.1 == Mode::Shared.letter()).map(|it| it.0.as_str());
    let free = resources(view).filter(|it| is_unclaimed(view, it));
    read.chain(free).chain(resources(view)).find_map(|resource| {
        Some((ready(view).find(|it| Claim::of(it, resource) == Claim::Free)?, resource))
    })
}

/// Chooses a running client that holds a lock, if possible one that another waits for.
fn main_holder(view: &LocksView) -> Option<&LockerView> {
    let holders = view.clients.iter().filter(|it| is_running(it) && !it.holds.is_empty());
    holders.min_by_key(|it| view.edges.iter().all(|edge| edge.to != it.name))
}

/// Returns the key that crashes a holder, or else the leader.
fn crash(run: &Run, language: Language, holder: Option<&LockerView>) -> Key {
    if let Some(LockerView { name, node, .. }) = holder {
        return crash_or_restart(run, language, &say!(language, "Crash {name}"), Some(*node));
    }
    let leader = own(&run.scene.view).tables.iter().find_map(|table| table.raft.leader);
    let leader = leader.and_then(|name| run.session.names().id(name));
    crash_or_restart(run, language, tr!(language, "Crash the leader"), leader)
}
