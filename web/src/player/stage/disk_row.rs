//! Raft's servers in a row: the last write on each disk, and the majorities that matter for it.

use std::ops::RangeInclusive;

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::{EntryContent, EntryView, ServerView};
use lockstep_core::raft::store::Operation;
use lockstep_core::scenario::show::{Detail, Picture};
use yew::classes;

use crate::player::stage::server::short_operation;
use crate::player::stage::subject;
use crate::player::stage::view::NAMED;
use crate::shared::geometry::disk_row::DiskRow;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, fitted, group, list, path, rect, text};
use crate::shared::run::Run;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, say, tr};

/// Half the height of the ellipse at either end of a disk.
const CAP: f64 = 10.0;
/// The height of the line that names an outline.
const LINE: f64 = 21.0;

/// Lays the run out with disks, or without them again. Tells whether it has them now.
pub(super) fn arrange(run: &mut Run) -> bool {
    let is_wanted = run.picture() == Some(Picture::Disks) && !run.scene.layout.is_map();
    match (is_wanted, run.scene.layout.disk_row()) {
        (true, None) => run.scene.layout = run.scene.layout.with_disks(run.window.room()).into(),
        (false, Some(_)) => run.lay_out(run.is_told()),
        _ => {}
    }
    is_wanted
}

/// Draws the disks and the majorities, if the run's layout has them.
pub(super) fn draw(run: &Run, language: Language) -> Option<Item> {
    let (row, view) = (run.scene.layout.disk_row()?, &*run.scene.view);
    let has_majorities = run.step_show().is_some_and(|it| it.details.contains(&Detail::Majorities));
    let disks = list(view.servers.iter().map(|server| disk(language, row, server)));
    let outlines = has_majorities.then(|| majorities(language, row, view)).flatten();
    let is_named = subject::mentions(run, language, tr!(language, "disk"));
    Some(list([outlines.into(), disks.class(is_named.then_some(NAMED))]))
}

/// Returns the last entry of a server's log that changes a value, with its operation.
fn last_write(server: &ServerView) -> Option<(&EntryView, &Operation)> {
    server.log.iter().rev().find_map(|entry| match &entry.operation {
        EntryContent::Operation(Operation::Get(_)) => None,
        EntryContent::Operation(operation) => Some((entry, operation)),
        _ => None,
    })
}

/// Words the contents of a server's disk.
pub(super) fn contents(language: Language, server: &ServerView) -> String {
    match last_write(server) {
        Some((_, operation)) => short_operation(operation),
        // The view has only the end of a long log.
        None if server.last_index > server.log.len() as u64 => "…".to_owned(),
        None => say!(language, "empty", context = "a disk"),
    }
}

fn disk(language: Language, row: &DiskRow, server: &ServerView) -> Item {
    let (area, contents) = (row.disk(server.node.index()), contents(language, server));
    let [left, top, radius, width, side] =
        [area.left, area.top + CAP, area.width / 2.0, area.width, area.height - 2.0 * CAP]
            .map(tenths);
    let arc = |sweep: u8, sign: &str| format!("a{radius} {CAP} 0 0 {sweep} {sign}{width} 0");
    let outline = format!("M{left} {top}v{side}{}v-{side}{}z", arc(0, ""), arc(0, "-"));
    let (word, at) = (tr!(language, "disk"), |y: f64| Point::new(area.middle(), area.top + y));
    let font = Font::BOLD.sized(20.0).shrunk(&contents, area.width - 8.0);
    let parts = [
        rect("node-halo", area.inset(-5.0, -4.0), 22.0).role(Role::Hollow),
        path("cylinder", outline).filling(area).role(Role::Body),
        path("cylinder-rim", format!("M{left} {top}{}", arc(0, ""))),
        text("title", at(CAP - 0.5), Font::PLAIN, word),
        fitted("", at(42.0), font, &[&contents], area.width - 4.0),
    ];
    group(classes!("server-disk", (!server.up).then_some("is-down")), parts)
        .with("role", "img")
        .named(language.with_label(&format!("{} {word}", server.name), &contents))
}

/// Outlines the servers that store the newest write. If they are a majority, and the running
/// servers are another, outlines those too.
fn majorities(language: Language, row: &DiskRow, view: &LabView) -> Option<Item> {
    let place = |entry: &EntryView| (entry.term, entry.index);
    let (newest, write) =
        view.servers.iter().filter_map(last_write).max_by_key(|it| place(it.0))?;
    let stores = |it: &ServerView| last_write(it).is_some_and(|it| place(it.0) == place(newest));
    let holders: Vec<bool> = view.servers.iter().map(stores).collect();
    let running: Vec<bool> = view.servers.iter().map(|it| it.up).collect();
    let count = |members: &[bool]| members.iter().filter(|it| **it).count();
    let (some, all, write) = (count(&holders), holders.len(), short_operation(write));
    let (class, label) = match 2 * some > all {
        true => ("is-enough", say!(language, "{write} on a majority")),
        false => ("", say!(language, "{write} on {some} of {all}")),
    };
    let is_another = 2 * some > all && 2 * count(&running) > all && running != holders;
    let another = || outline(row, &running, true, tr!(language, "another majority"));
    Some(list([
        is_another.then(|| another().class("is-another")).into(),
        outline(row, &holders, false, &label).class(class),
    ]))
}

/// Outlines each stretch of neighbouring members, and labels the longest at its foot, or if it
/// `is_raised` at its head.
fn outline(row: &DiskRow, members: &[bool], is_raised: bool, label: &str) -> Item {
    let mut stretches: Vec<RangeInclusive<usize>> = Vec::new();
    for server in (0..members.len()).filter(|server| members[*server]) {
        let start = stretches.pop_if(|last| last.end() + 1 == server).map(|last| *last.start());
        stretches.push(start.unwrap_or(server)..=server);
    }
    let area = |stretch: &RangeInclusive<usize>| {
        let area = row.column(*stretch.start()).union(row.column(*stretch.end()));
        let area = area.inset(if is_raised { -3.0 } else { 3.0 }, 0.0);
        let top = area.top - if is_raised { LINE } else { 0.0 };
        Area { top, height: area.height + LINE + if is_raised { 1.0 } else { 4.0 }, ..area }
    };
    let frames = stretches.iter().map(|it| rect("", area(it), 16.0).role(Role::Hollow));
    let label = stretches.iter().max_by_key(|it| it.end() - it.start()).map(|longest| {
        let (area, font) = (area(longest), Font::BOLD.sized(14.0));
        let y = if is_raised { area.top + LINE / 2.0 } else { area.bottom() - LINE / 2.0 - 1.0 };
        let at = Point::new(area.middle(), y);
        text("", at, font.shrunk(label, area.width - 8.0), label)
    });
    group("majority", [list(frames), label.into()])
}
