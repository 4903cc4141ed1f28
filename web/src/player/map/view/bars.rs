//! The panel of bars, all on one scale: the latest write, and a write under each possible leader.

use lockstep_core::analysis::write_path::Breakdown;
use lockstep_core::lab::Lab;
use yew::prelude::*;

use crate::player::map::layout::{BROAD_PANEL_WIDTH, LINE_HEIGHT};
use crate::player::map::view::Drawn;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, fitted, group, list, rect, text};
use crate::shared::words::number::{fraction, real};
use crate::shared::words::{Language, tr};

/// The classes of a bar's three parts.
const PARTS: [&str; 3] = ["to-leader", "to-majority", "other-delays"];
/// The width of a bar's name.
const NAME_WIDTH: f64 = 96.0;
/// The width of the total after a bar.
const TOTAL_WIDTH: f64 = 58.0;

/// A line of the panel with a bar.
struct Row {
    class: Classes,
    name: String,
    /// The write, or the text that replaces its bar.
    write: Result<Breakdown, &'static str>,
}

/// Draws the panel, if the map has one. With `hides_costs`, only the present leader's cost shows.
pub(super) fn panel(drawn: &Drawn<'_>, hides_costs: bool) -> Item {
    let Drawn { run, map, chart, page } = drawn;
    let (Some(area), language) = (chart.panel, page.language) else { return Item::default() };
    let lab = run.scene.lab;
    let latest = (!run.scene.view.clients.is_empty()).then(|| Row {
        class: classes!("write-bar", "latest"),
        name: language.latest_write().to_owned(),
        write: map.write.as_ref().map(|write| write.breakdown()).ok_or(match map.write_read_at {
            Some(_) => language.no_write_yet(),
            None => "…",
        }),
    });
    let leader = run.scene.view.situation.leader.and_then(|it| chart.contents.names.id(it));
    let leads = |place| leader.is_some_and(|it| chart.contents.places[it.index()] == place);
    let costs = map.costs.iter().flat_map(|costs| &costs.rows).map(|(place, write)| Row {
        class: classes!("write-bar", "cost", leads(*place).then_some("leads")),
        name: language.place_title(*place),
        write: match hides_costs && !leads(*place) {
            true => Err("?"),
            false => write.ok_or(language.never_answered()),
        },
    });
    let costs: Vec<Row> = costs.collect();
    let totals = latest.iter().chain(&costs).filter_map(|row| Some(row.write.ok()?.total_us()));
    let longest_us = totals.max().unwrap_or(0);

    // The width of a drawing is rounded when it fills its room.
    let is_broad = area.width + 0.5 >= BROAD_PANEL_WIDTH;
    let lines = chart.contents.lines + usize::from(!is_broad || costs.is_empty());
    let top = area.top + (area.height - LINE_HEIGHT * real(lines as u64)) / 2.0;
    let line = |index: usize| {
        let top = top + LINE_HEIGHT * real(index as u64);
        Area::new(area.left + 8.0, top, area.width - 12.0, LINE_HEIGHT)
    };
    let title_index = usize::from(latest.is_some());
    let title = map.costs.as_ref().filter(|_| !costs.is_empty()).map(|costs| {
        // The costs are those of a fault-free run, unlike the latest write above them.
        let view = &run.scene.view;
        let has_fault = !view.cuts.is_empty() || view.servers.iter().any(|server| !server.up);
        let mut text = language.costs_title(lab, costs.origin(), is_broad && !has_fault);
        if has_fault {
            text = language.with_aside(&text, tr!(language, "no faults"));
        }
        let line = line(title_index);
        let font = if Font::BOLD.fits(&text, line.width) { Font::BOLD } else { Font::PLAIN };
        fitted(
            "bars-title",
            Point::new(line.left, line.centre().y),
            font.start(),
            &[&text],
            line.width,
        )
    });
    let legend_line = line(if is_broad { title_index } else { lines - 1 });
    let bar = |(index, row): (usize, &Row)| bar(language, lab, row, line(index), longest_us);
    let parts = [
        rect("bars-ground", area, 0.0).role(Role::Icon),
        list(latest.iter().enumerate().map(bar)),
        title.into(),
        list((title_index + 1..).zip(&costs).map(bar)),
        legend(language, lab, legend_line),
    ];
    group("write-bars", parts)
}

fn bar(language: Language, lab: Lab, row: &Row, line: Area, longest_us: u64) -> Item {
    let at = |x: f64| Point::new(x, line.centre().y);
    let font = Font { is_bold: row.class.contains("leads"), ..Font::PLAIN.start().sized(13.0) };
    let name = fitted("bar-name", at(line.left), font, &[&row.name], NAME_WIDTH - 4.0);
    let (mut left, class) = (line.left + NAME_WIDTH, row.class.clone());
    let write = match row.write {
        Ok(write) => write,
        Err(note) => {
            return group(class, [name, text("bar-note", at(left), Font::PLAIN.start(), note)]);
        }
    };
    let times_us = [write.client_to_leader_us, write.leader_to_majority_us, write.other_us];
    let total = language.duration(write.total_us());
    let (mut parts, mut spoken) = (Vec::new(), format!("{} {total}", row.name));
    let meanings = language.write_parts(lab);
    for ((class, meaning), time_us) in PARTS.into_iter().zip(meanings).zip(times_us) {
        let length = (line.width - NAME_WIDTH - TOTAL_WIDTH) * fraction(0, longest_us, time_us);
        let time = language.duration(time_us);
        let texts = [language.with_label(&meaning, &time), time];
        spoken = language.with_clause(&spoken, &texts[0]);
        let said = texts.iter().find(|said| Font::BOLD.fits(said, length - 6.0));
        let area = Area::new(left, line.top + 2.0, length, LINE_HEIGHT - 4.0);
        let said = said.map(|said| text("bar-text", area.centre(), Font::BOLD, said));
        parts.push(group(class, [rect("bar-part", area, 0.0), said.into()]));
        left += length;
    }
    let total = text("bar-total", at(left + 5.0), Font { is_bold: true, ..font }, &total);
    group(class, [name, list(parts), total]).with("role", "img").named(spoken)
}

/// Draws the meaning of the colours at the right end of a line.
fn legend(language: Language, lab: Lab, line: Area) -> Item {
    let is_broad = line.width >= 900.0;
    let names = if is_broad { language.write_parts(lab) } else { language.short_write_parts(lab) };
    let item_width = |name: &str| Font::PLAIN.width(name) + 24.0;
    let mut left = line.left + line.width - names.into_iter().map(item_width).sum::<f64>();
    let item = |(class, name): (&'static str, &str)| {
        let swatch = Area::new(left, line.top + 5.0, 10.0, 10.0);
        left += item_width(name);
        let name = text("bar-note", swatch.centre().shifted(9.0, 0.0), Font::PLAIN.start(), name);
        group(class, [rect("bar-part", swatch, 2.0), name])
    };
    list(PARTS.into_iter().zip(names).map(item)).unspoken()
}
