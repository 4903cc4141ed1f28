//! The latest accesses to the store, in their order, with a column for each client. A frame holds
//! those that one grant of a lock has covered.

use lockstep_core::labs::locks::ext::*;
use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::protocol::payload::Verdict;
use lockstep_core::labs::locks::protocol::vault::Accessed;
use lockstep_core::sim::process::NodeId;

use crate::player::closeups::Closeup;
use crate::player::closeups::sheet::{Sheet, arrow, band, discs, write};
use crate::shared::geometry::{Area, Body, OFF_STAGE, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, Role, group, list, rect};
use crate::shared::run::Run;
use crate::shared::words::{say, tr};

pub(super) const CLOSEUP: Closeup = Closeup { height: |_| 0.0, places, draw };

/// The distance from the top to the first grant, and the height that the grants share.
const HEAD: f64 = 56.0;
const ROOM: f64 = 224.0;
/// The height of a grant without its accesses, and that of an access.
const FRAME: f64 = 28.0;
const LINE: f64 = 22.0;

/// Returns the part of the sheet that the arrow of time leaves to the clients.
fn columns(area: Area) -> Area {
    area.inset(9.0, 0.0).shifted(9.0, 0.0)
}

fn clients(run: &Run) -> Vec<NodeId> {
    run.scene.view.locks().iter().flat_map(|it| &it.clients).map(|it| it.node).collect()
}

fn places(run: &Run, area: Area) -> Vec<Body> {
    let clients = clients(run);
    let count = u8::try_from(clients.len()).unwrap_or(u8::MAX);
    let mut discs = discs(band(columns(area), 8.0, 40.0), count);
    let mut place = |node| clients.contains(&node).then(|| discs.next()).flatten();
    run.session.names().nodes().map(|(node, _)| place(node).unwrap_or(OFF_STAGE)).collect()
}

fn is_one_grant(one: &Accessed, other: &Accessed) -> bool {
    (one.owner, one.access.token) == (other.owner, other.access.token)
}

fn height(grant: &[Accessed]) -> f64 {
    grant.iter().fold(FRAME, |height, _| height + LINE)
}

/// Returns as many of the latest accesses as fit.
fn fitting(mut accesses: &[Accessed]) -> &[Accessed] {
    while accesses.chunk_by(is_one_grant).map(height).sum::<f64>() > ROOM {
        accesses = &accesses[1..];
    }
    accesses
}

fn draw(sheet: &Sheet<'_>) -> Vec<Item> {
    let Sheet { run, language, area, is_asking, .. } = *sheet;
    let Some(locks) = run.scene.view.locks() else { return Vec::new() };
    let shown = fitting(&locks.vault.latest);
    let clients = locks.clients.iter();
    let clients = clients.map(|it| sheet.disc(it.node, Outage::of(it.up, it.paused), None));
    let time = |down: f64| Point::new(area.left + 7.0, area.top + down);
    let mut parts = vec![list(clients), arrow("quiet", time(HEAD), time(HEAD + ROOM))];
    let mut top = HEAD;
    for accesses in shown.chunk_by(is_one_grant) {
        parts.extend(grant(sheet, accesses, band(columns(area), top, height(accesses))));
        top += height(accesses);
    }
    let resource = shown.last().map(|it| &*it.access.resource);
    let shelf = locks.vault.shelves.iter().find(|it| Some(&*it.resource) == resource);
    parts.extend(shelf.filter(|_| !is_asking).map(|shelf| {
        let (name, value, writes) = (&shelf.resource, shelf.value, shelf.writes);
        let (class, said) = match shelf.lost {
            0 => ("", format!("{name} = {value}")),
            _ => ("bad", say!(language, "✕ {name} = {value} after {writes} additions")),
        };
        write(class, band(area, HEAD + ROOM + 6.0, 20.0), Font::BOLD.sized(15.0), &[&said])
    }));
    parts
}

/// Draws consecutive accesses under one grant, in their client's column of a row.
fn grant(sheet: &Sheet<'_>, accesses: &[Accessed], row: Area) -> Option<Item> {
    let (language, clients) = (sheet.language, clients(sheet.run));
    let nth = clients.iter().position(|it| Some(*it) == accesses[0].owner.node())?;
    let [nth, count] = [nth, clients.len()].map(|it| u8::try_from(it).unwrap_or(u8::MAX));
    let area = row.column(nth, count).inset(3.0, 3.0);
    let (class, long, short) = match accesses[0].access.mode {
        Mode::Shared => ("is-first", tr!(language, "under a shared lock"), "s"),
        Mode::Exclusive => ("is-second", tr!(language, "under an exclusive lock"), "x"),
    };
    let line = |(nth, one): (u8, &Accessed)| {
        let name = &one.access.resource;
        let (long, short) = match (one.verdict, one.access.writes) {
            (Verdict::Read { value }, _) => {
                (say!(language, "reads {name} = {value}"), format!("→ {value}"))
            }
            (Verdict::Wrote, Some(value)) => {
                (say!(language, "writes {name} = {value}"), format!("← {value}"))
            }
            _ => (say!(language, "is refused by the store"), "✕".to_owned()),
        };
        let area = band(area.inset(3.0, 0.0), 21.0 + LINE * f64::from(nth), 20.0);
        write("", area, Font::BOLD.sized(15.0), &[&long, &short])
    };
    let title = band(area.inset(3.0, 0.0), 4.0, 16.0);
    let parts = [
        group("frame", [rect("", area, 8.0).role(Role::Hollow)]),
        write("tinted", title, Font::PLAIN.sized(13.0), &[long, short]),
        list((0..).zip(accesses).map(line)),
    ];
    Some(group(class, parts))
}
