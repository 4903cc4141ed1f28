//! The transition table: rows are states, columns are events, and each cell is what the controllers
//! carry out. It fills in as transitions are seen; a cell that is pressed says what is done in it,
//! and leads to a moment of the run in which it was.

use lockstep_core::analysis::landmark::Landmark;
use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::cells::CellExample;
use lockstep_core::labs::cache::protocol::event::{CacheEvent, CellLandmark, DirectoryEvent};
use lockstep_core::labs::cache::protocol::state::DirectoryState;
use lockstep_core::labs::cache::protocol::table::{
    Cell, Interconnect, Variant, cache_cell, cache_cell_is_own, cache_cell_is_reached,
    directory_cell, directory_cell_is_own, directory_cell_is_reached,
};
use yew::prelude::*;

use crate::labs::cache::chosen_cell;
use crate::labs::cache::coherence::{Look, states, variant};
use crate::labs::cache::seen::Seen;
use crate::labs::cache::update::story_of;
use crate::labs::cache::view::state_text;
use crate::labs::cache::words::bus::shown_name;
use crate::labs::cache::words::cell_name;
use crate::labs::{Action, Shown};
use crate::shared::ui::Page;
use crate::shared::words::{Text, text, tr};
use crate::tools::search;

/// What is in a cell.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Entry {
    Impossible,
    Stall,
    Do { actions: Vec<&'static str>, next: &'static str },
}

/// Where a cell was seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Sight {
    /// In this run.
    Here,
    /// In this run, but only while a rule was broken or the variant was another: that counts for
    /// nothing.
    Astray,
    /// In another one.
    Elsewhere,
    Nowhere,
}

/// A cell: which, what is in it, and where it was seen.
type Square = (CellLandmark, Entry, Sight);

/// A row: the name of a state, and a cell for each column.
struct Row {
    state: &'static str,
    cells: Vec<Square>,
}

/// One of the two tables, without columns in which nothing is.
struct Table {
    columns: Vec<&'static str>,
    rows: Vec<Row>,
}

/// Whether any run comes to this. A processor waits for one line at a time, and meanwhile asks
/// nothing more of it.
const fn can_come(mark: CellLandmark) -> bool {
    use CacheEvent::{Load, Replacement, Store};
    match mark {
        CellLandmark::Cache(state, Load | Store | Replacement) if state.awaits_copy() => false,
        CellLandmark::Cache(state, event) => cache_cell_is_reached(state, event),
        CellLandmark::Directory(state, event) => directory_cell_is_reached(state, event),
    }
}

impl Table {
    /// How many cells were seen in this run, how many in all runs, and how many there are that it
    /// can come to.
    fn count(&self) -> [usize; 3] {
        let cells = self.rows.iter().flat_map(|row| &row.cells);
        let cells = cells.filter(|(mark, entry, _)| *entry != Entry::Impossible && can_come(*mark));
        cells.fold([0; 3], |[here, seen, all], (.., sight)| {
            let is_here = usize::from(*sight == Sight::Here);
            let is_seen = usize::from(matches!(sight, Sight::Here | Sight::Elsewhere));
            [here + is_here, seen + is_seen, all + 1]
        })
    }

    fn entry(&self, mark: CellLandmark) -> Option<(&Entry, Sight)> {
        let mut cells = self.rows.iter().flat_map(|row| &row.cells);
        cells.find(|(other, ..)| *other == mark).map(|(_, entry, sight)| (entry, *sight))
    }

    fn without_empty_columns(mut self) -> Self {
        let used =
            |column: usize| self.rows.iter().any(|row| row.cells[column].1 != Entry::Impossible);
        let used: Vec<bool> = (0..self.columns.len()).map(used).collect();
        let mut keep = used.iter();
        self.columns.retain(|_| *keep.next().unwrap_or(&true));
        for row in &mut self.rows {
            let mut keep = used.iter();
            row.cells.retain(|_| *keep.next().unwrap_or(&true));
        }
        self
    }
}

/// Where a cell was seen: its bit says whether in this run. What that has shown of the protocol is
/// remembered already.
fn sight(here: &[u32], seen: &Seen, variant: Variant, mark: CellLandmark) -> Sight {
    let (state, event) = mark.numbers();
    let is_here = here.get(usize::from(state)).is_some_and(|bits| bits & 1 << event != 0);
    match (is_here, seen.has(variant, mark)) {
        (true, true) => Sight::Here,
        (true, false) => Sight::Astray,
        (false, true) => Sight::Elsewhere,
        (false, false) => Sight::Nowhere,
    }
}

fn of_caches(variant: Variant, here: &[u32], seen: &Seen) -> Table {
    let name = |name| shown_name(name, variant.interconnect == Interconnect::Bus);
    let rows = states(variant).into_iter().map(|state| {
        let cell = |event: CacheEvent| {
            let entry = match cache_cell(variant, state, event) {
                Cell::Impossible => Entry::Impossible,
                Cell::Stall => Entry::Stall,
                Cell::Do { actions, next } => Entry::Do {
                    actions: actions.iter().map(|action| name(action.name())).collect(),
                    next: next.name(),
                },
            };
            let mark = CellLandmark::Cache(state, event);
            (mark, entry, sight(here, seen, variant, mark))
        };
        Row { state: state.name(), cells: CacheEvent::ALL.map(cell).into() }
    });
    let columns = CacheEvent::ALL.map(|event| name(event.name())).into();
    Table { columns, rows: rows.collect() }.without_empty_columns()
}

fn of_directories(variant: Variant, here: &[u32], seen: &Seen) -> Table {
    let rows = DirectoryState::ALL.into_iter().map(|state| {
        let cell = |event: DirectoryEvent| {
            let entry = match directory_cell(variant, state, event) {
                Cell::Impossible => Entry::Impossible,
                Cell::Stall => Entry::Stall,
                Cell::Do { actions, next } => Entry::Do {
                    actions: actions.iter().map(|action| action.name()).collect(),
                    next: next.name(),
                },
            };
            let mark = CellLandmark::Directory(state, event);
            (mark, entry, sight(here, seen, variant, mark))
        };
        Row { state: state.name(), cells: DirectoryEvent::ALL.map(cell).into() }
    });
    let all: Vec<Row> = rows.collect();
    let is_used = |row: &Row| row.cells.iter().any(|(_, entry, _)| *entry != Entry::Impossible);
    let rows = all.into_iter().filter(is_used).collect();
    let columns = DirectoryEvent::ALL.map(DirectoryEvent::name).into();
    Table { columns, rows }.without_empty_columns()
}

/// The table that is looked at.
fn chosen_table(shown: &Shown<'_>, cache: &CacheView) -> (Table, bool) {
    let variant = variant(&cache.variant);
    let of_directory = shown.run.focus.second_table && !cache.variant.bus;
    let seen = Seen::of_text(&shown.labs.seen);
    let table = if of_directory {
        of_directories(variant, &cache.seen.directory, &seen)
    } else {
        of_caches(variant, &cache.seen.cache, &seen)
    };
    (table, of_directory)
}

/// The page of the side panel.
pub(crate) fn panel(shown: &Shown<'_>, page: &Page<Action>, cache: &CacheView) -> Html {
    let table = chosen_table(shown, cache).0;
    let large = Action::ShowTable;
    html! {
        <div class="coherence-table">
            { head(shown, page, cache, Some(large)) }
            <div class="cell-detail">{ detail(shown, page, cache, &table) }</div>
            { matrix(page, &table, chosen_cell(shown.run), false) }
        </div>
    }
}

/// The table in large, with all that is in its cells.
pub(crate) fn dialog(shown: &Shown<'_>, page: &Page<Action>, cache: &CacheView) -> Html {
    let table = chosen_table(shown, cache).0;
    html! {
            <div class="coherence-table">
                { head(shown, page, cache, None) }
                { matrix(page, &table, chosen_cell(shown.run), true) }
                <div class="cell-detail">{ detail(shown, page, cache, &table) }</div>
            </div>
    }
}

/// Whose table it is, and how much of it was seen.
fn head(shown: &Shown<'_>, page: &Page<Action>, cache: &CacheView, large: Option<Action>) -> Html {
    let (table, of_directory) = chosen_table(shown, cache);
    let [here, seen, all] = table.count();
    let large = large.map(|large| {
        html! {
            <button
                key="large"
                class="button small large"
                aria-haspopup="dialog"
                onclick={page.on::<MouseEvent>(large)}
            >
                { tr!(page.language, "Enlarge") }
            </button>
        }
    });
    let share = (seen * 100).checked_div(all).unwrap_or(0);
    html! {
        <>
            <p class="variant">{ page.language.variant_name(cache) }</p>
            <div class="pair" role="group" aria-label={tr!(page.language, "Table")}>
                { for whose(page, cache, of_directory) }
                { for large }
            </div>
            <p class="cells-seen" role="status">{ page.language.cells_seen(here, seen, all) }</p>
            <svg class="share" aria-hidden="true">
                <rect class="all" width="100%" height="6" rx="3" />
                <rect class="part" width={format!("{share}%")} height="6" rx="3" />
            </svg>
            if seen > here {
                <button
                    class="button small forget"
                    onclick={page.on::<MouseEvent>(Action::from(Look::Forget))}
                >
                    { page.language.forget_cells() }
                </button>
            }
        </>
    }
}

/// Two buttons: of caches, or of directories. A bus has no directory.
pub(crate) fn whose(page: &Page<Action>, cache: &CacheView, of_directory: bool) -> Vec<Html> {
    let choices = [(text!("Cache"), false), (text!("Directory"), true)];
    let choice = |(word, directory): (Text, bool)| {
        let look = Action::from(Look::Table { of_directory: directory });
        html! {
            <button
                key={directory.to_string()}
                class="button small"
                aria-pressed={(directory == of_directory).to_string()}
                onclick={page.on::<MouseEvent>(look)}
            >
                { page.language.translate(word) }
            </button>
        }
    };
    choices
        .into_iter()
        .filter(|(_, directory)| !(*directory && cache.variant.bus))
        .map(choice)
        .collect()
}

/// The table itself: small cells, which say more when they are pressed, or large ones, which say
/// all.
fn matrix(page: &Page<Action>, table: &Table, chosen: Option<CellLandmark>, large: bool) -> Html {
    let column = |name: &&'static str| {
        html! { <th key={*name} scope="col"><span>{ *name }</span></th> }
    };
    let square = |(nth, square): (usize, &Square)| {
        if square.1 == Entry::Impossible {
            return html! { <td key={nth} class="impossible" /> };
        }
        html! { <td key={nth}>{ cell(page, square, chosen, large) }</td> }
    };
    let row = |row: &Row| {
        html! {
            <tr key={row.state}>
                <th scope="row">{ row.state }</th>
                { for row.cells.iter().enumerate().map(square) }
            </tr>
        }
    };
    html! {
        <div
            class={classes!("matrix", large.then_some("large"))}
            tabindex="0"
            role="region"
            aria-label={tr!(page.language, "Table")}
        >
            <table>
                <thead>
                    <tr>
                        <th key="state" scope="col">
                            <span class="unseen">{ tr!(page.language, "state") }</span>
                        </th>
                        { for table.columns.iter().map(column) }
                    </tr>
                </thead>
                <tbody>{ for table.rows.iter().map(row) }</tbody>
            </table>
        </div>
    }
}

/// A cell in which something is.
fn cell(page: &Page<Action>, square: &Square, chosen: Option<CellLandmark>, large: bool) -> Html {
    let (mark, entry, sight) = square;
    let stall = tr!(page.language, "stall");
    let (sign, class, what) = match entry {
        Entry::Do { actions, next } => {
            let what = [actions.join("; "), format!("→ {next}")];
            (short(next), "moves", what)
        }
        _ => ("‖", "stall", [String::new(), format!("‖ {stall}")]),
    };
    let seen = sight_name(page, *mark, *sight);
    let never = (!can_come(*mark)).then_some("never");
    let [done, next] = &what;
    // What can be read in a large cell is a part of its name.
    let label = (!large).then(|| page.language.with_label(&cell_name(*mark), &seen));
    html! {
        <button
            class={classes!(class, sight_class(*sight), never)}
            aria-pressed={(chosen == Some(*mark)).to_string()}
            aria-label={label}
            title={page.language.with_label(
                &cell_name(*mark),
                &page.language.with_aside(&format!("{done} {next}"), &seen),
            )}
            onclick={page.on::<MouseEvent>(Action::from(Look::Cell(*mark)))}
        >
            if large {
                { done }
                <b>{ format!(" {next}") }</b>
                <span class="unseen">{ page.language.with_aside("", &seen) }</span>
            } else {
                { sign }
            }
        </button>
    }
}

/// Whether a cell was seen, in words.
fn sight_name(page: &Page<Action>, mark: CellLandmark, sight: Sight) -> &'static str {
    match sight {
        Sight::Here => tr!(page.language, "seen", context = "a transition that has occurred"),
        Sight::Astray => page.language.seen_astray(),
        Sight::Elsewhere => page.language.seen_elsewhere(),
        Sight::Nowhere if can_come(mark) => tr!(page.language, "not yet seen"),
        Sight::Nowhere => tr!(page.language, "never happens"),
    }
}

const fn sight_class(sight: Sight) -> Option<&'static str> {
    match sight {
        Sight::Here => Some("seen"),
        Sight::Astray => Some("astray"),
        Sight::Elsewhere => Some("elsewhere"),
        Sight::Nowhere => None,
    }
}

/// A state in a small cell: its letter, with a dot for one on its way.
fn short(state: &'static str) -> &'static str {
    match state {
        "M" | "E" | "S" | "I" => state,
        _ => "…",
    }
}

/// What is done in the cell that is chosen, and the ways to where it was, or will be.
fn detail(shown: &Shown<'_>, page: &Page<Action>, cache: &CacheView, table: &Table) -> Html {
    let variant = variant(&cache.variant);
    let chosen = chosen_cell(shown.run).and_then(|mark| Some((mark, table.entry(mark)?)));
    let (mark, actions, next, seen) = match chosen {
        Some((mark, (Entry::Stall, seen))) => {
            (mark, tr!(page.language, "stalled").into(), None, seen)
        }
        Some((mark, (Entry::Do { actions, next }, seen))) if actions.is_empty() => {
            (mark, tr!(page.language, "nothing is sent").into(), Some(*next), seen)
        }
        Some((mark, (Entry::Do { actions, next }, seen))) => {
            (mark, actions.join("; "), Some(*next), seen)
        }
        _ => return html! { <p class="remark">{ page.language.press_a_cell() }</p> },
    };
    let own = match mark {
        CellLandmark::Cache(state, event) => cache_cell_is_own(variant, state, event),
        CellLandmark::Directory(state, event) => directory_cell_is_own(variant, state, event),
    };
    let landmark = Landmark::Own(mark.any());
    let way = |name, action| {
        html! {
            <button
                key={page.language.translate(name)}
                class="button"
                onclick={page.on::<MouseEvent>(Action::Search(action))}
            >
                { page.language.translate(name) }
            </button>
        }
    };
    let is_here = matches!(seen, Sight::Here | Sight::Astray);
    let earlier =
        is_here.then(|| way(text!("Earlier example"), search::Action::Previous(landmark)));
    let later = || way(text!("Later example"), search::Action::Next(landmark));
    let later = can_come(mark).then(later);
    let elsewhere = !is_here && can_come(mark);
    let elsewhere = elsewhere.then(|| example(page, variant, mark));
    let state = sight_name(page, mark, seen);
    let source = page.language.translate(if own {
        text!("our addition")
    } else {
        text!("from the textbook")
    });
    html! {
        <div class={classes!((seen == Sight::Nowhere).then_some("not-seen"))}>
            <h3>{ cell_name(mark) }</h3>
            <p>
                <span>{ actions }</span>
                if let Some(next) = next {
                    { " → " }{ state_text(next, next) }
                }
            </p>
            <p class="remark">{ format!("{state} · {source}") }</p>
            <div class="dialog-tools">{ for earlier }{ for later }</div>
            { for elsewhere }
        </div>
    }
}

/// The way to the story that shows what this run has not, or that none does.
fn example(page: &Page<Action>, variant: Variant, mark: CellLandmark) -> Html {
    let Some(example) = CellExample::of(variant, mark) else {
        return html! { <p class="remark">{ page.language.no_story() }</p> };
    };
    let story = page.language.story(story_of(&example));
    html! {
        <button
            class="button example"
            onclick={page.on::<MouseEvent>(Action::from(Look::Example(mark)))}
        >
            { page.language.shown_in(&story, &page.language.seconds(example.at.time_us)) }
        </button>
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::labs::cache::view::SeenView;

    use super::*;

    #[test]
    fn a_table_fills_in_as_its_cells_are_seen() {
        let mut before = Seen::default();
        let [here, seen, all] = of_caches(Variant::MESI, &[], &before).count();
        assert!((here, seen) == (0, 0) && all > 30, "{all}");
        // In I, load and store; but a rule was broken all along.
        let count = of_caches(Variant::MESI, &[0b11], &before).count();
        assert_eq!(count, [0, 0, all]);
        // Another run has come to the second of them, and to a load in S.
        let seen = |sound_cache, sound_directory| SeenView {
            sound_cache,
            sound_directory,
            ..SeenView::default()
        };
        before.add(Variant::MESI, &seen(vec![0b10, 1], Vec::new()));
        let count = of_caches(Variant::MESI, &[0b11], &before).count();
        assert_eq!(count, [1, 2, all]);
        before.add(Variant::MSI, &seen(Vec::new(), vec![1]));
        let directory = of_directories(Variant::MSI, &[1], &before);
        assert_eq!(directory.count()[..2], [1, 1]);
        assert!(directory.rows.iter().all(|row| row.state != "E"), "MSI has no such row");
        assert!(directory.columns.iter().all(|name| !name.starts_with("PutE")));
    }
}
