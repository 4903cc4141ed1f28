//! The table of machines and layers. Each cell shows as many of its lines as it has room for.

use lockstep_core::lab::{Lab, NodeName};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::system::geometry::{HEAD, LINE, Places, UPRIGHT, places};
use crate::labs::system::layers::ROWS;
use crate::labs::system::own;
use crate::labs::system::update::Sight;
use crate::labs::system::words::cell::{Card, Line};
use crate::labs::{Action, Shown};
use crate::player::stage::drawn::{fitted, fitted_bold, shortened, width};
use crate::player::stage::links::line;
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::run;
use crate::shared::run::Selection;
use crate::shared::ui::Page;
use crate::shared::words::number::{real, tenths};

/// About how wide a letter is.
const LETTER: f64 = 6.6;
/// A card that is narrower has no room for margins, or for a word beside its name.
const SLIM: f64 = 100.0;
/// A card that is wider is a shop on a phone, which says everything in two lines.
const BROAD: f64 = 300.0;

/// All rows and cards.
pub(crate) fn table(shown: &Shown<'_>, page: &Page<Action>) -> Html {
    let Some(places) = places(&shown.run.scene.layout) else { return Html::default() };
    let table = Table { shown, page, places };
    let nodes = (0..).map(NodeId).zip(&own(&shown.run.scene.view).shop.nodes);
    html! {
        <g class="system">
            <g>{ for ROWS.into_iter().zip(places.rows).map(|(lab, row)| table.row(lab, row)) }</g>
            <g>{ for nodes.map(|(node, (name, how))| table.card(node, *name, how)) }</g>
        </g>
    }
}

struct Table<'a> {
    shown: &'a Shown<'a>,
    page: &'a Page<Action>,
    places: &'a Places,
}

impl Table<'_> {
    /// A row: its name, which opens it, and its track between the machines.
    fn row(&self, lab: Lab, area: Area) -> Html {
        let Self { shown, page, places } = *self;
        let is_open = places.open == Some(lab);
        let toggle = Action::System(Sight::Table((!is_open).then_some(lab)));
        let middle = area.top + area.height / 2.0;
        let arrow = if is_open { "m-1-2h8l-4 5z" } else { "m1-4v8l5-4z" };
        let machines = 1..shown.run.scene.view.servers.len();
        html! {
            <g class="layer">
                { rectangle("stripe", area) }
                <g>{ for machines.map(|to| self.track(to, area.bottom() - 2.0)) }</g>
                <g
                    role="button"
                    tabindex="0"
                    aria-expanded={is_open.to_string()}
                    data-layer={lab.name()}
                    onclick={page.on::<MouseEvent>(toggle.clone())}
                    onkeydown={page.on_key(toggle)}
                >
                    { rectangle("hit", Area { width: places.label - 2.0, ..area }) }
                    if places.label > UPRIGHT {
                        <path d={format!("M2 {}{arrow}", tenths(middle))} />
                        { text("label", 12.0, middle + 4.5, page.language.lab(lab)) }
                    } else {
                        <g transform={format!("translate(16 {}) rotate(-90)", tenths(middle))}>
                            { text("label upright", 0.0, 0.0, page.language.lab(lab)) }
                        </g>
                    }
                </g>
            </g>
        }
    }

    /// The track that leads to a machine from the one before it.
    fn track(&self, to: usize, y: f64) -> Html {
        let scene = &self.shown.run.scene;
        let [one, other] = [to - 1, to].map(|node| &scene.view.servers[node]);
        let ways = [(one.name, other.name), (other.name, one.name)];
        let is_whole = one.up && other.up && !ways.iter().any(|way| scene.view.cuts.contains(way));
        let [start, end] = [to - 1, to].map(|node| Point::new(scene.layout.place(node).x, y));
        line(
            if is_whole { "rail" } else { "rail torn" },
            Lane::straight(start, end),
            to.to_string(),
        )
    }

    fn card(&self, node: NodeId, name: NodeName, how: &'static str) -> Html {
        let Self { shown, page, places } = *self;
        let (view, area) = (&*shown.run.scene.view, shown.run.scene.layout.card(node.index()));
        let card = Card { language: page.language, view, system: own(view), node, name };
        let selected = shown.run.selection == Some(Selection::Node(node));
        let class = classes!(
            "unit",
            card.frame(how),
            selected.then_some("selected"),
            shown.interventions.concerns(shown.run, node).then_some("armed")
        );
        let margin = if area.width < SLIM { area.width / 20.0 } else { 9.0 };
        let inner = Area { left: area.left + margin, width: area.width - 2.0 * margin, ..area };
        let (tone, word) = match how {
            "up" if area.width < SLIM => ("", String::new()),
            "up" => card.note(places.open.filter(|_| area.width > BROAD)),
            _ => ("aside bad", page.language.node_condition(how).to_owned()),
        };
        let title = if area.width > BROAD { card.shop_title() } else { String::new() };
        let beside_title = inner.width - 1.3 * width(&name.to_string()) - 4.0;
        let head_end = Point::new(inner.left + inner.width, area.top + 19.0);
        let touch = run::Action::Touch(node);
        html! {
            <g
                {class}
                role="button"
                tabindex="0"
                aria-pressed={selected.to_string()}
                data-node={name.to_string()}
                onclick={page.act::<MouseEvent>(touch)}
                onkeydown={page.act_on_key(touch)}
            >
                { rectangle("body", area) }
                { text("title", inner.left, area.top + 19.0, &name.to_string()) }
                { text("label", inner.left + 28.0, area.top + 19.0, &title) }
                { fitted_bold(tone, head_end, &word, beside_title) }
                { cells(&card, places, inner) }
            </g>
        }
    }
}

/// What stands on a card below its head.
fn cells(card: &Card<'_>, places: &Places, inner: Area) -> Html {
    let has_rows = matches!(card.name, NodeName::Server(_) | NodeName::Client(_));
    if !has_rows || !places.spans(inner) {
        let area = Area { top: inner.top + HEAD - 3.0, height: inner.height - HEAD + 3.0, ..inner };
        return match inner.width > BROAD {
            true => lines(&[card.shop_line(places.open)], area),
            false => lines(&card.summary(), area),
        };
    }
    let cell = |(lab, row): (Lab, Area)| {
        let is_open = places.open == Some(lab);
        // A closed row has two lines at most, in its middle.
        let closed = LINE * real(fitting(row.height, LINE).min(2) as u64);
        let (above, height) = match is_open {
            true => (2.0, row.height - 2.0),
            false => ((row.height - closed) / 2.0 - 1.0, closed),
        };
        lines(&card.cell(lab, is_open), Area { top: row.top + above, height, ..inner })
    };
    ROWS.into_iter().zip(places.rows).map(cell).collect()
}

/// How many things of a size there is room for.
fn fitting(room: f64, size: f64) -> usize {
    (1..).take_while(|count| real(*count) * size <= room).count()
}

fn lines(lines: &[Line], area: Area) -> Html {
    let one = |(nth, line): (u8, &Line)| {
        let top = area.top + f64::from(nth) * LINE;
        match line {
            Line::Text(tone, said) => {
                let draw = if area.width < SLIM { fitted_bold } else { fitted };
                draw(tone, Point::new(area.left, top + 13.0), said, area.width + 2.0)
            }
            Line::Tiles(columns, tiles) => {
                let row = Area { top, height: LINE - 1.0, width: area.width + 2.0, ..area };
                (0..)
                    .zip(tiles)
                    .map(|(nth, (tone, said))| tile(tone, said, row.column(nth, *columns)))
                    .collect()
            }
        }
    };
    let shown = (0..).zip(lines).take(fitting(area.height, LINE));
    html! { <g class="lines">{ for shown.map(one) }</g> }
}

fn tile(tone: &'static str, said: &str, place: Area) -> Html {
    let area = Area { width: place.width - 2.0, ..place };
    let said = match fitting(place.width + 2.0, LETTER) {
        // In so narrow a tile, two letters of a name say more than one and an ellipsis.
        ..4 if tone == "bare" && said.parse::<u32>().is_err() => said.chars().take(2).collect(),
        // A state stands without its value where there is no room for both.
        room if said.len() > room && tone.starts_with("st-") => said.chars().take(1).collect(),
        room => shortened(said, room),
    };
    html! {
        <g class={classes!("piece", tone)}>
            { rectangle("", area) }
            { text("", area.middle(), area.top + 12.5, &said) }
        </g>
    }
}

pub(super) fn rectangle(class: &'static str, area: Area) -> Html {
    let [x, y, width, height] = [area.left, area.top, area.width, area.height].map(tenths);
    html! { <rect {class} {x} {y} {width} {height} rx={if class == "body" { "9" } else { "4" }} /> }
}

/// The space at its end keeps words apart for who listens.
pub(super) fn text(class: &'static str, x: f64, y: f64, said: &str) -> Html {
    html! { <text {class} x={tenths(x)} y={tenths(y)}>{ format!("{said} ") }</text> }
}
