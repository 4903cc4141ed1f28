//! Raft's strips, and the collector. The shared stage draws the servers on them.

use lockstep_core::labs::locks::situation::is_undecided;
use lockstep_core::labs::locks::view::TableView;

use crate::labs::Action;
use crate::labs::locks::strips::Strip;
use crate::labs::locks::view::Drawing;
use crate::labs::locks::view::shapes::heading;
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::Point;
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, left_out, list, path, rect, text};
use crate::shared::words::number::tenths;
use crate::shared::words::{say, tr};

/// Draws a strip for each table. A tap opens or folds all of them.
pub(super) fn strips(drawing: &Drawing<'_>) -> Item {
    let Drawing { page, locks, places, .. } = *drawing;
    let is_open = places.cast.is_open;
    let strip = |(group, (table, strip)): (u8, (&TableView, &Strip))| {
        let Strip { area, summary } = *strip;
        let y = summary.centre().y;
        let texts = summaries(drawing, group, table);
        let fitting = texts.iter().find(|text| Font::PLAIN.fits(text, summary.width));
        let is_bad = table.diverged.is_some() || is_undecided(&table.raft);
        let class = if is_bad { "whose bad" } else { "whose quiet" };
        let (at, font) = (Point::new(summary.left, y), Font { is_bold: is_bad, ..Font::PLAIN });
        let line = match fitting {
            Some(line) => heading(class, at, font.start(), line, summary.width),
            None => left_out(&texts[0]),
        };
        let sign = if is_open { "m-5-2.5l5 5 5-5" } else { "m-5 2.5l5-5 5 5" };
        let d = format!("M{} {}{sign}", tenths(area.right() - 16.0), tenths(y));
        let name = text("", Point::new(area.left + 9.0, y), Font::BOLD.start(), "Raft");
        list([rect("plate", area, 8.0), name, line, path("chevron", d)])
            .class("raft-strip")
            .button(page, Action::ShowRaft(!is_open))
            .named(format!("Raft {}", fitting.unwrap_or(&texts[0])))
            .pressed(is_open)
    };
    list((0..).zip(locks.tables.iter().zip(&places.strips)).map(strip))
}

/// Lists descriptions of a table's cluster, from the longest to the shortest.
fn summaries(drawing: &Drawing<'_>, group: u8, table: &TableView) -> [String; 2] {
    let (language, TableView { server, applied, agree, .. }) = (drawing.page.language, table);
    let all = table.servers.len();
    if let Some((other, resource)) = &table.diverged {
        let full = say!(language, "{server}'s table · but {resource} is free in {other}'s table");
        return [full, say!(language, "{resource} is free in {other}'s table")];
    }
    let Some(leader) = table.raft.leader else {
        return [say!(language, "no leader, so no lock is granted"), say!(language, "no leader")];
    };
    if is_undecided(&table.raft) {
        return [
            format!("{leader}: {}", language.no_majority()),
            language.no_majority().to_owned(),
        ];
    }
    if drawing.locks.tables.len() > 1 {
        let managed = drawing.locks.resources.iter().filter(|lock| lock.group == group);
        let resources = managed.map(|lock| lock.name.as_str()).collect::<Vec<_>>().join(", ");
        let group = group + 1;
        let short = say!(language, "group {group}");
        return [format!("{short}: {resources}"), short];
    }
    if drawing.places.cast.is_open {
        let full = language.table_of(*server, *applied, *agree, all);
        return [full, language.table_shortly(*server, *applied, *agree, all)];
    }
    let short = say!(language, "{leader} leads");
    // Followers apply an entry a moment after the leader, which must not read as a lost majority.
    if usize::from(*agree) <= all / 2 {
        return [short.clone(), short];
    }
    [say!(language, "{leader} leads, {agree} of {all} agree"), short]
}

/// Draws the collector, with the number of edges that it knows.
pub(super) fn collector(drawing: &Drawing<'_>) -> Option<Item> {
    let Drawing { shown, page, locks, .. } = *drawing;
    let (collector, language) = (locks.collector.as_ref()?, page.language);
    let card = shown.run.scene.layout.card(collector.node.index());
    let edges: usize = collector.gathered.iter().map(|(_, edges)| edges.len()).sum();
    let outage = Outage::of(collector.up, collector.paused);
    let known = say!(language, "edges: {edges}", context = "of a graph");
    let line = |class, down, font, line| {
        heading(class, card.centre().shifted(0.0, down), font, line, card.width - 6.0)
    };
    let content = [
        line("", -6.0, Font::BOLD, tr!(language, "collector")),
        line(
            "state quiet",
            8.5,
            Font::PLAIN,
            outage.map_or(known.as_str(), |it| it.word(language)),
        ),
    ];
    let node = Node::new(collector.node, Outline::Card(card), outage);
    Some(shown.node(page, node, content).class("collector"))
}
