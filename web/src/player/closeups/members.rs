//! The lists of members that Raft's servers know, as rows under those servers. A frame holds the
//! members that a list's owner can reach.

use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::{RoleView, ServerView};
use lockstep_core::sim::node_set::NodeSet;

use super::Closeup;
use super::frame::frame;
use super::sheet::{Sheet, band, chip, discs, write};
use crate::shared::geometry::{Area, Body, OFF_STAGE};
use crate::shared::picture::{Font, Item, list};
use crate::shared::run::Run;
use crate::shared::words::{say, tr};

pub(super) const CLOSEUP: Closeup = Closeup { height: |_| 0.0, places, draw };

/// The distance from the top to the first list.
const HEAD: f64 = 96.0;
/// The most lists that are drawn. They are the newest.
const MAX_LISTS: usize = 3;

fn places(run: &Run, area: Area) -> Vec<Body> {
    let names = run.session.names();
    let clients = (0..names.clients).map(|_| OFF_STAGE);
    discs(band(area, 10.0, 44.0), names.servers).chain(clients).collect()
}

/// A list of voters.
struct Members<'a> {
    voters: &'a [NodeName],
    /// The servers that count by it.
    users: Vec<&'a ServerView>,
}

/// Lists the lists that some voter counts by, oldest first. A joint configuration has two.
fn lists(servers: &[ServerView]) -> Vec<Members<'_>> {
    let mut servers = Vec::from_iter(servers);
    servers.sort_by_key(|it| (it.last_term, it.last_index));
    let mut lists: Vec<Members<'_>> = Vec::new();
    for server in servers {
        let halves = [&server.members.outgoing, &server.members.voters];
        let is_voter = halves.iter().any(|half| half.contains(&server.name));
        for voters in halves.into_iter().filter(|half| is_voter && !half.is_empty()) {
            match lists.iter_mut().find(|it| it.voters == voters) {
                Some(known) => known.users.push(server),
                None => lists.push(Members { voters, users: vec![server] }),
            }
        }
    }
    lists.split_off(lists.len().saturating_sub(MAX_LISTS))
}

fn draw(sheet: &Sheet<'_>) -> Vec<Item> {
    let (servers, area) = (&sheet.run.scene.view.servers, sheet.area);
    let server = |server: &ServerView| {
        let column = area.column(server.node.0, sheet.run.session.names().servers);
        let word =
            |class, down, word| write(class, band(column, down, 15.0), Font::BOLD, &[word, "·"]);
        let cut_off =
            sheet.is_cut_off(server.name).then(|| word("bad", 74.0, sheet.language.cut_off()));
        list([
            sheet.server(server),
            sheet.role(server).map(|it| word("", 59.0, it)).into(),
            cut_off.into(),
        ])
    };
    let lists = lists(servers);
    let pitch = (area.height - HEAD) / if lists.len() > 2 { 3.0 } else { 2.0 };
    let row = |(nth, members): (u8, &Members<'_>)| {
        let name = match (nth, lists.len()) {
            (_, 1) => tr!(sheet.language, "List"),
            (0, _) => tr!(sheet.language, "Old list"),
            _ => tr!(sheet.language, "New list"),
        };
        let class = ["is-first", "is-good", "is-second"][usize::from(nth)];
        row(sheet, members, (name, class), band(area, HEAD + pitch * f64::from(nth), pitch))
    };
    servers.iter().map(server).chain((0..).zip(&lists).map(row)).collect()
}

/// Draws a list. Its owner is the user that leads or stands, or else the one with the newest log.
fn row(
    sheet: &Sheet<'_>,
    members: &Members<'_>,
    (name, class): (&str, &'static str),
    area: Area,
) -> Item {
    let (language, servers) = (sheet.language, &sheet.run.scene.view.servers);
    let rank = |it: &&&ServerView| (it.up, it.role != RoleView::Follower, it.current_term);
    let Some(owner) = members.users.iter().max_by_key(rank) else { return Item::default() };
    let voters = || servers.iter().filter(|it| members.voters.contains(&it.name));
    let reached = voters().filter(|it| it.up && sheet.are_linked(owner.name, it.name));
    let reached: NodeSet = reached.map(|it| it.node).filter(|_| !sheet.is_asking).collect();
    let (node, some, all) = (owner.name, reached.len() as usize, members.voters.len());
    let (class, count) = match 2 * some > all {
        true => (class, say!(language, "{node} reaches a majority: {some} of {all}")),
        false => ("is-short", say!(language, "{node} reaches only {some} of {all}")),
    };
    let columns = sheet.run.session.names().servers;
    let cells = band(area, 20.0, (area.height - 38.0).min(52.0));
    let cell = |voter: &ServerView| {
        let place = cells.column(voter.node.0, columns).inset(7.0, 6.0);
        let class =
            if reached.contains(voter.node) { yew::classes!(class, "is-solid") } else { "".into() };
        chip(class, place, 15.0, &[&voter.name.to_string()])
    };
    let mut users = Vec::from_iter(members.users.iter().map(|it| it.name.to_string()));
    users.sort_unstable();
    let users = language.enumerated(users);
    let heading = say!(language, "{name}, as known to {users}");
    let below = band(cells, cells.height + 2.0, 16.0);
    list([
        write("", band(area, 2.0, 16.0), Font::BOLD.sized(13.0).start(), &[&heading, name]),
        frame(class, reached, (cells, columns), false),
        list(voters().map(cell)),
        (!sheet.is_asking)
            .then(|| write("tinted", below, Font::BOLD.sized(14.0), &[&count]))
            .into(),
    ])
    .class(class)
}
