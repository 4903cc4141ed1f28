//! The places of Raft's clients.
//!
//! More than two clients would take a row from the ring. So a client is drawn only while it takes
//! part, in a *seat*: the free corner that is nearest to its server. The row returns if the corners
//! do not suffice, or if the user selects an idle client.

use lockstep_core::lab::view::{ClientView, OutcomeView, RoleView, ServerView};
use lockstep_core::lab::{Choice, Lab, LabView};

use crate::player::interventions::Action;
use crate::shared::geometry::{Area, Layout, Point};
use crate::shared::picture::{Font, Handlers, Item, Role, group, hit, rect, text};
use crate::shared::run::{self, Run, Selection};
use crate::shared::ui::Page;
use crate::shared::words::plural;

/// The time for which a client still shows the outcome of its request.
const LINGER_US: u64 = 1_000_000;
/// The height of the button that shows the idle clients, which is a target for a finger.
const BUTTON_HEIGHT: f64 = 46.0;

fn has_seats(run: &Run) -> bool {
    let layout = &run.scene.layout;
    let is_ring = run.scene.lab == Lab::Raft && !layout.is_map() && layout.log_rows().is_none();
    let is_crowded = layout.clients.len() > 2 && run.session.config().load_us.is_none();
    is_ring && is_crowded && (!layout.told || has_spare_client(run))
}

/// Tells whether a client has no part in the script. A story shows all its clients otherwise,
/// because a caption may speak of one that has long been idle.
fn has_spare_client(run: &Run) -> bool {
    let choices = run.session.choices().iter().enumerate();
    let script = choices.filter(|(index, _)| !run.session.is_by_hand(*index));
    let asks = |client: &ClientView| {
        let mut choices = script.clone().map(|(_, (_, choice))| choice);
        choices.any(|it| matches!(it, Choice::Operate { node, .. } if *node == client.node))
    };
    !run.scene.view.clients.iter().all(asks)
}

/// Moves the clients to their places at the cursor.
pub(super) fn arrange(run: &mut Run) {
    if has_seats(run) {
        let layout = seated(run).unwrap_or_else(|| run.scene.layout.with_row_of_clients());
        if layout != *run.scene.layout {
            run.scene.layout = layout.into();
        }
    }
}

/// Returns the layout with clients in seats, or `None` if it would hide one that matters.
fn seated(run: &Run) -> Option<Layout> {
    let view = &*run.scene.view;
    let (mut layout, mut seats) = run.scene.layout.with_seats();
    let active = view.clients.iter().filter(|client| is_active(view, client)).count();
    let spare = seats.len().checked_sub(active)?;
    let ended_us = |client: &ClientView| client.last.as_ref()?.completed_us;
    let lingering = || view.clients.iter().filter(|it| !is_active(view, it) && lingers(view, it));
    for (nth, client) in view.clients.iter().enumerate() {
        let later = lingering().filter(|other| ended_us(other) > ended_us(client)).count();
        if is_active(view, client) || lingers(view, client) && later < spare {
            let near = server(view, client)
                .or(view.servers.first())
                .map(|it| anchor(view, &layout, it))?;
            let far = |seat: &usize| seats[*seat].distance(near);
            let seat = (0..seats.len()).min_by(|one, other| far(one).total_cmp(&far(other)))?;
            layout.clients[nth] = seats.remove(seat);
        } else if run.selection == Some(Selection::Node(client.node)) {
            return None;
        }
    }
    (!view.manual && view.liars.is_empty()).then_some(layout)
}

/// Returns a server's place, moved a little away from each server that it is cut off from. Its
/// clients then sit on its side of a partition.
fn anchor(view: &LabView, layout: &Layout, server: &ServerView) -> Point {
    let place = |it: &ServerView| layout.place(it.node.index());
    let beyond = view.servers.iter().filter(|it| view.cuts.contains(&(server.name, it.name)));
    // The top server takes the right corner, which is its side after the key Partition.
    beyond.fold(place(server).shifted(1.0, 0.0), |at, other| at.towards(place(other), -0.1))
}

/// Tells whether a client waits for an answer, or has a message or a fault to show.
fn is_active(view: &LabView, client: &ClientView) -> bool {
    let faulty = [&view.cuts, &view.clogged, &view.broken, &view.opening].into_iter().flatten();
    let mut links = faulty.copied().chain(view.messages.iter().map(|it| (it.from, it.to)));
    !client.up
        || client.paused
        || client.last.as_ref().is_some_and(|last| last.outcome == OutcomeView::Pending)
        || links.any(|(from, to)| from == client.name || to == client.name)
}

/// Tells whether a client's request has just ended, or was given up and is still undecided.
fn lingers(view: &LabView, client: &ClientView) -> bool {
    client.last.as_ref().is_some_and(|last| {
        last.completed_us.is_some_and(|ended_us| view.time_us < ended_us + LINGER_US)
            || last.outcome == OutcomeView::Unknown && server(view, client).is_some()
    })
}

/// Returns the server that a client has asked. Once it has given up, only a leader's log tells.
fn server<'a>(view: &'a LabView, client: &ClientView) -> Option<&'a ServerView> {
    let last = client.last.as_ref()?;
    let asked = Some((client.name, last.request));
    let holds = |server: &&ServerView| {
        server.role == RoleView::Leader
            && server.log.iter().any(|entry| entry.asked == asked && !entry.committed)
    };
    let target = view.servers.iter().find(|server| server.name == client.target)?;
    match last.outcome {
        OutcomeView::Unknown => view.servers.iter().find(holds),
        OutcomeView::Ok => Some(target),
        // Without a leader the client tries each server in turn, and should not jump about.
        OutcomeView::Pending => target.leader.map(|_| target),
    }
}

/// Draws the count of hidden clients in a free corner, as a button that shows them. It yields to
/// the label of a partition.
pub(super) fn idle_clients(run: &Run, page: &Page<Action>, partition: &Item) -> Option<Item> {
    let layout = has_seats(run).then_some(&run.scene.layout)?;
    let hidden = || run.scene.view.clients.iter().filter(|it| !layout.shows(it.node.index()));
    let (first, count) = (hidden().next()?.node, hidden().count());
    let label = plural!(page.language, count, "{count} idle client", "{count} idle clients");
    let taken: Vec<_> = partition.placed().iter().map(|part| part.area).collect();
    let area = layout.free_corner((Font::PLAIN.width(&label) + 16.0, BUTTON_HEIGHT), &taken)?;
    let select = Handlers::acting(page, run::Action::Select(Some(Selection::Node(first))));
    // The line of a partition may pass below it.
    let ground = Area::around(area.centre(), (area.width - 10.0, 18.0));
    let ground = rect("ground", ground, 4.0).role(Role::Hollow);
    let parts = [ground, hit(area), text("", area.centre(), Font::PLAIN, &label)];
    Some(group("idle-clients", parts).button_with(select))
}
