//! Raft's strips, and the collector. The shared stage draws the servers on them.

use lockstep_core::labs::locks::situation::is_undecided;
use lockstep_core::labs::locks::view::TableView;
use yew::prelude::*;

use crate::labs::Action;
use crate::labs::figure::{node, rounded};
use crate::labs::locks::strips::Strip;
use crate::labs::locks::view::Drawing;
use crate::labs::locks::view::shapes::Button;
use crate::labs::locks::view::text::{bold, plain, width};
use crate::shared::geometry::{Area, Point};
use crate::shared::words::number::tenths;
use crate::shared::words::{say, tr};

/// Draws a strip for each table. A tap opens or folds all of them.
pub(super) fn strips(drawing: &Drawing<'_>) -> Html {
    let Drawing { page, locks, places, .. } = *drawing;
    let is_open = places.cast.is_open;
    let strip = |(group, (table, strip)): (u8, (&TableView, &Strip))| {
        let Strip { area, summary } = *strip;
        let y = summary.centre().y;
        let texts = summaries(drawing, group, table);
        let fitting = texts.iter().find(|text| width(text) <= summary.width * 1.06);
        let is_bad = table.diverged.is_some() || is_undecided(&table.raft);
        let class = if is_bad { "whose bad start" } else { "whose quiet start" };
        let text = fitting.map(|it| plain(class, Point::new(summary.left, y), it, summary.width));
        let sign = if is_open { "m-5-2.5l5 5 5-5" } else { "m-5 2.5l5-5 5 5" };
        let d = format!("M{} {}{sign}", tenths(area.left + area.width - 16.0), tenths(y));
        let content = html! {
            <>
                { rounded("plate", area, 8.0) }
                { bold("name start", Point::new(area.left + 10.0, y), "Raft", 34.0) }
                <g>{ for text }</g>
                <path class="chevron" {d} />
            </>
        };
        let button = Button {
            class: classes!("raft-strip"),
            label: format!("Raft {}", fitting.unwrap_or(&texts[0])),
            action: Some(Action::ShowRaft(!is_open)),
            is_pressed: Some(is_open),
            key: None,
        };
        button.draw(page, content)
    };
    html! { <g>{ for (0..).zip(locks.tables.iter().zip(&places.strips)).map(strip) }</g> }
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
pub(super) fn collector(drawing: &Drawing<'_>) -> Option<Html> {
    let Drawing { shown, page, locks, .. } = *drawing;
    let (collector, language) = (locks.collector.as_ref()?, page.language);
    let card = shown.run.scene.layout.card(collector.node.index());
    let edges: usize = collector.gathered.iter().map(|(_, edges)| edges.len()).sum();
    let (state, status) = match (collector.up, collector.paused) {
        (false, _) => ("down", tr!(language, "down").to_owned()),
        (_, true) => ("paused", tr!(language, "paused").to_owned()),
        _ => ("", say!(language, "edges: {edges}", context = "of a graph")),
    };
    let content = html! {
        <>
            { rounded("body", Area::around(Point::new(0.0, 0.0), (card.width, card.height)), 8.0) }
            { bold("value", Point::new(0.0, -7.5), tr!(language, "collector"), card.width - 6.0) }
            { plain("quiet", Point::new(0.0, 7.5), &status, card.width - 6.0) }
        </>
    };
    Some(node(shown, page, collector.node, (classes!("collector", state), card.centre()), content))
}
