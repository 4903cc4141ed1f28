//! The parts of the picture that only the manual mode has, beside the columns of ballots: the lines
//! between the rows, the clients of a log, and the labels of waiting messages.

use lockstep_core::lab::Lab;
use lockstep_core::lab::view::{ClientView, MessageView};
use lockstep_core::labs::paxos::picture::Board;

use crate::labs::Shown;
use crate::labs::declared::shapes::write;
use crate::labs::paxos::rows::Rows;
use crate::labs::paxos::{columns, log};
use crate::player::stage::client::lines;
use crate::shared::geometry::Area;
use crate::shared::geometry::inbox::Label;
use crate::shared::picture::{Font, Item, group, list, rect};

/// Draws everything but the nodes.
pub(super) fn backdrop(shown: &Shown<'_>, rows: &Rows) -> Item {
    let (language, scene) = (shown.language, &shown.run.scene);
    let rule = |server| rect("divider", Area { height: 0.7, ..rows.row(server) }, 0.0);
    let operation = |client: &ClientView| {
        let Area { left, width, .. } = rows.table.rows.inset(2.0, 0.0);
        let area = Area { left, width, ..scene.layout.card(client.node.index()) };
        write("", area, Font::PLAIN.start(), &[&lines(language, client).join(" ")])
    };
    let state = scene.view.picture().map(|board| match board {
        Board::Decree(decree) => columns::draw(language, shown.run, rows, decree),
        Board::Log(log) => log::draw(language, &scene.layout, rows.table, log),
    });
    let operations = list(scene.view.clients.iter().map(operation));
    group("paxos", [list((0..=rows.table.servers).map(rule)), operations, state.into()])
}

/// Labels a message between servers with its ballot, and with its value or else its slot.
pub(super) fn label(shown: &Shown<'_>, message: &MessageView) -> Option<Label> {
    let session = &shown.run.session;
    if message.id.from.max(message.id.to).0 >= session.names().servers {
        return None;
    }
    let fields = session.message_fields(message.id)?;
    let field = |names: &[&str]| {
        let found = fields.iter().find(|(name, value)| names.contains(name) && value != "—");
        found.map(|(_, value)| value.clone()).unwrap_or_default()
    };
    let kind = shown.language.message_kind_in(Lab::Paxos, message.kind);
    let ballot = field(&["ballot", "promised"]);
    let (content, reported) = match field(&["slot"]) {
        _ if shown.run.scene.view.clients.is_empty() => (field(&["value"]), field(&["votes"])),
        slot if slot.is_empty() => Default::default(),
        slot => (format!("#{slot}"), String::new()),
    };
    let joined = |parts: [&str; 3]| {
        parts.into_iter().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" ")
    };
    let bold = joined([kind, &ballot, &content]);
    let short =
        if ballot.is_empty() { bold.clone() } else { joined([&ballot, &content, &reported]) };
    Some(Label { bold, plain: reported, short })
}
