//! A cache on the stage: its processor, and its lines as lettered tiles.

use lockstep_core::labs::cache::protocol::address::Line;
use lockstep_core::labs::cache::protocol::state::CacheState;
use lockstep_core::labs::cache::view::{CacheNodeView, CopyView, OperationView};
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::order::arrange;

use crate::labs::Action;
use crate::labs::cache::geometry::{FINGER, HEAD, SLIM};
use crate::labs::cache::picture::names_transient_states;
use crate::labs::cache::view::card::{BOLD, Card, NAME, PLAIN};
use crate::labs::cache::view::values::Values;
use crate::labs::cache::view::{lease, line_name, words_said};
use crate::labs::cache::words::transient::ends;
use crate::shared::geometry::Point;
use crate::shared::picture::{Item, fitted, left_out, list, text};
use crate::shared::ui::Page;
use crate::shared::words::number::percent;
use crate::shared::words::{Language, say, text, tr};

/// The number of accesses from which a card counts hits and misses.
const MIN_ACCESSES_COUNTED: u64 = 10;

/// Draws a cache's card. The state diagram is about the one that `is_chosen`.
pub(super) fn draw(card: &Card<'_>, cache: &CacheNodeView, is_chosen: bool) -> Item {
    let (places, lines) = (card.places, shown_lines(card, cache));
    let is_hidden =
        |it: &&CopyView| places.folding.shows_line(it.line) && !lines.contains(&it.line);
    let mut parts = head(card, cache);
    parts.extend([
        card.more(cache.copies.iter().filter(is_hidden).count()),
        lease::bars(card, cache),
    ]);
    let row = |(nth, line): (u8, u8)| {
        let copy = cache.copies.iter().find(|copy| copy.line == line);
        let texts = copy.map_or_else(|| no_copy(card), |copy| texts(card, cache, copy));
        card.row(line, Some(copy.map_or("I", |copy| copy.state)), places.row, is_chosen, texts)
            .at(Point::new(0.0, places.head + places.row * (f64::from(nth) + 0.5)))
    };
    card.draw(cache.name.to_string(), parts, list((0..).zip(lines).map(row)))
        .class("cache-card")
        .class((is_chosen && !card.shown.run.is_told()).then_some("chosen"))
}

/// Says that a cache lacks a line, if no letter says so.
fn no_copy(card: &Card<'_>) -> Item {
    let (at, words) = (Point::new(card.indent(), 0.0), tr!(card.shown.language, "no copy"));
    let words = || fitted("aside", at, PLAIN, &[words, "–"], card.area.width - at.x - 2.0);
    (!card.shown.run.draws(Element::States)).then(words).into()
}

/// Lists the lines to show, in order. If not all fit, these are the chosen line and the most
/// recently used copies.
fn shown_lines(card: &Card<'_>, cache: &CacheNodeView) -> Vec<u8> {
    let rows = card.places.rows;
    if card.view.lines.len() <= rows {
        return card.view.lines.iter().map(|it| it.line).collect();
    }
    let chosen = card.places.folding.only_line.unwrap_or(card.shown.run.focus.line);
    let mut copies: Vec<&CopyView> = cache.copies.iter().filter(|it| it.line != chosen).collect();
    arrange(&mut copies, |copy| (u64::MAX - u64::from(copy.age), 0));
    let mut shown: Vec<u8> = copies.iter().take(rows - 1).map(|copy| copy.line).collect();
    shown.push(chosen);
    arrange(&mut shown, |line| ((*line).into(), 0));
    shown
}

/// Writes a cache's name, its operation, the result or its outage, and its usage.
fn head(card: &Card<'_>, cache: &CacheNodeView) -> Vec<Item> {
    let (language, name) = (card.shown.language, cache.name.to_string());
    let [operation, mut answer] = operation(language, cache);
    let has_hits = card.shown.run.draws(Element::Hits);
    if !has_hits && cache.operation.is_none() {
        answer.clear();
    }
    let (class, result) =
        card.outage.map_or(("was-told", &*answer), |it| ("state", it.word(language)));
    let (first, end) = (Point::new(card.padding(), 13.0), card.area.width - card.padding());
    let last = Point::new(first.x, card.places.head - 9.0);
    // Each free stretch of a line is its start and its end.
    let beside_name = (first.shifted(NAME.width(&name) + first.x, 0.0), card.head_end());
    let [(at, operation_end), (free, usage_end)] = match card.places.head > HEAD {
        true => [(first.shifted(0.0, 16.0), end), beside_name],
        false => [beside_name, (last.shifted(BOLD.width(result) + 6.0, 0.0), end)],
    };
    let lines = u8::try_from(card.view.lines.len()).unwrap_or(u8::MAX);
    let usage = usage(language, cache, lines, usage_end - free.x).filter(|_| has_hits);
    let [long, short] = operation_forms(card, cache, &operation);
    let brief = result.split(['→', '…']).next().unwrap_or(result);
    let font = if BOLD.fits(brief.trim_end(), end - last.x) { BOLD } else { PLAIN };
    vec![
        text("name", first, NAME, &name),
        fitted("operation", at, PLAIN, &[&long, &short], operation_end - at.x + 2.0),
        fitted(class, last, font, &[result, brief], end - last.x + 2.0),
        usage.map(|it| text("aside usage", Point::new(usage_end, free.y), PLAIN.end(), &it)).into(),
    ]
}

/// Returns an operation with its line's name, and a short form: without a line that is shown
/// alone, or else without values.
fn operation_forms(card: &Card<'_>, cache: &CacheNodeView, operation: &str) -> [String; 2] {
    let Some(line) = cache.operation.as_ref().or(cache.last.as_ref()).map(|it| it.line) else {
        return [operation; 2].map(str::to_owned);
    };
    let letter = format!(" {}", Line(line));
    let long = operation.replacen(&letter, &format!(" {}", line_name(card.shown, line)), 1);
    let short = match card.places.folding.only_line == Some(line) {
        true => operation.replacen(&letter, "", 1),
        false => long.split_inclusive(' ').take(2).collect(),
    };
    [long, short]
}

/// Returns the hit rate, once there were enough accesses for it to mean something.
fn hit_rate(language: Language, cache: &CacheNodeView) -> Option<String> {
    let accesses = cache.hits + cache.misses;
    (accesses >= MIN_ACCESSES_COUNTED).then(|| {
        let percent = percent(cache.hits, accesses);
        say!(language, "{percent}% hit")
    })
}

/// Says how a cache is used, if that fits into `room`: its hits and misses, or before there are
/// enough of them, that it is full.
pub(crate) fn usage(
    language: Language,
    cache: &CacheNodeView,
    lines: u8,
    room: f64,
) -> Option<String> {
    let is_full = cache.capacity < lines && taken(cache) >= usize::from(cache.capacity);
    let rate = hit_rate(language, cache);
    let counts = rate.is_some().then(|| language.hits_and_misses(cache.hits, cache.misses));
    let slots = is_full.then(|| language.slots_used(taken(cache), cache.capacity));
    [counts, rate, slots].into_iter().flatten().find(|text| PLAIN.fits(text, room))
}

/// Counts the slots in use. A copy that is being evicted takes none.
fn taken(cache: &CacheNodeView) -> usize {
    cache.copies.iter().filter(|copy| !copy.state.ends_with("I_A")).count()
}

/// Returns the processor's current or last operation, and its result.
pub(super) fn operation(language: Language, cache: &CacheNodeView) -> [String; 2] {
    match (&cache.operation, &cache.last) {
        (Some(now), _) => [now.operation.clone(), language.under_way(cache.waiting)],
        (None, Some(last)) => [last.operation.clone(), answer(language, last)],
        (None, None) => {
            [tr!(language, "idle", context = "a processor or bus").to_owned(), String::new()]
        }
    }
}

/// Returns an operation's result: hit or miss, and the value read.
pub(crate) fn answer(language: Language, one: &OperationView) -> String {
    let outcome = match one.outcome {
        "differed" => Some(tr!(language, "not swapped")),
        "swapped" => Some(tr!(language, "swapped")),
        "unknown" => Some(tr!(language, "unknown")),
        _ => None,
    };
    // A bug can serve an access at once, from a copy that does not allow it.
    let is_hit = one.hit || one.completed_us == Some(one.invoked_us);
    let hit = language.translate(if is_hit {
        text!("hit", context = "cache access")
    } else {
        text!("miss", context = "cache access")
    });
    let said = outcome.unwrap_or(if one.is_access { hit } else { tr!(language, "done") });
    let value = match one.value {
        Some(value) => value.to_string(),
        // A bare "miss" would read as if the write had failed.
        None if one.is_access && outcome.is_none() => "ok".to_owned(),
        None => return said.to_owned(),
    };
    // Translators: {said} is a word such as "miss". The card has room for about ten letters.
    say!(language, "{said} → {value}", context = "result of a cache access")
}

/// Writes a copy's words. A wide card also marks the next copy to be evicted.
fn texts(card: &Card<'_>, cache: &CacheNodeView, copy: &CopyView) -> Item {
    let (language, at) = (card.shown.language, Point::new(card.indent(), 0.0));
    let room = card.area.width - at.x - 2.0;
    if !copy.status.is_stable() {
        return transient(card, copy, room);
    }
    // A row for a finger has room for several words below its tile.
    let is_below = copy.words.len() > 2 && card.places.row >= FINGER && card.area.width < SLIM;
    let at = if is_below { Point::new(card.padding(), 17.0) } else { at };
    let room = card.area.width - at.x - 2.0;
    let words = Values::of(language, &copy.words, &copy.stale, room);
    let note = tr!(language, "next to evict");
    let is_next = taken(cache) >= usize::from(cache.capacity) && copy.age == 0;
    let is_marked = is_next && PLAIN.fits(note, room - words.width() - 16.0);
    let end = Point::new(card.area.width - card.padding(), 0.0);
    list([words.draw(at), is_marked.then(|| text("aside", end, PLAIN.end(), note)).into()])
}

/// Writes a transient copy's words, the ends of its transition, and the awaited messages.
fn transient(card: &Card<'_>, copy: &CopyView, room: f64) -> Item {
    let (language, variant, x) = (card.shown.language, card.view.variant, card.indent());
    if !PLAIN.fits("Data", room) {
        return left_out(copy.state);
    }
    let (from, to) = ends(copy.status, variant.exclusive);
    // The tile shows the state that it comes from.
    let [long, short, end] = [format!("{from} → {to}"), format!("{from}→{to}"), format!("→{to}")];
    let both = format!("{}: {long}", copy.state);
    let forms: &[&str] = match (names_transient_states(card.shown.run), from == to) {
        (false, true) => &[],
        (false, false) if card.area.width < SLIM => &[&end],
        (false, false) => &[&long, &short, &end],
        (true, true) => &[copy.state],
        (true, false) => &[&both, copy.state, &short, &end],
    };
    let name = PLAIN.fit(forms, room, 1).concat();
    let free = room - PLAIN.width(&name) - 4.0;
    let words = Values::of(language, &copy.words, &copy.stale, free - 4.0);
    let words = Some(words).filter(|it| !copy.words.is_empty() && it.width() <= free);
    let indent = words.as_ref().map_or(0.0, |words| words.width() + 4.0);
    // A row for a finger has room for a whole line below its tile.
    let (first, below) = match card.places.row >= FINGER {
        true => (Point::new(x, 0.0), Point::new(card.padding(), 16.0)),
        false => (Point::new(x, -6.5), Point::new(x, 6.5)),
    };
    let awaited = waiting(language, copy, variant.bus, room + x - below.x);
    list([
        words.map(|words| words.draw(first)).into(),
        text("transient", first.shifted(indent, 0.0), PLAIN, &name),
        card.shown
            .run
            .draws(Element::Awaited)
            .then(|| text("transient", below, PLAIN, &awaited))
            .into(),
    ])
}

/// Says what a transient copy waits for and which request it stalls, as fully as `room` allows.
fn waiting(language: Language, copy: &CopyView, is_bus: bool, room: f64) -> String {
    // A writer on a bus waits for no acknowledgements, just like a reader.
    let state = if is_bus && copy.status.awaits_data() { CacheState::IS_D } else { copy.status };
    let bare = language.awaited(state, copy.acks);
    // Translators: {bare} names messages, such as "2 Acks".
    let awaited = say!(language, "awaits {bare}");
    let last = if copy.status.awaits_data() { "Data" } else { "Ack" };
    let stalls = copy.stalled.first().map(|request| language.stalls(request));
    let all = language.with_semicolons([&awaited].into_iter().chain(&stalls));
    PLAIN.fit(&[&all, stalls.as_ref().unwrap_or(&bare), &bare, last], room, 1).concat()
}

/// Describes a copy for the inspector, after `head`.
pub(crate) fn said(
    page: &Page<Action>,
    cache: &CacheNodeView,
    head: String,
    copy: Option<&CopyView>,
) -> String {
    let language = page.language;
    let Some(copy) = copy else { return head };
    let mut parts = vec![head];
    if !copy.words.is_empty() {
        parts.push(words_said(page.language, &copy.words, &copy.stale));
    }
    parts.extend(copy.acks.map(|acks| language.acks_left(acks)));
    if !copy.stalled.is_empty() {
        let stalled = language.enumerated(&copy.stalled);
        parts.push(say!(language, "{stalled} stalled", context = "a list of requests"));
    }
    if copy.age == 0 && taken(cache) >= usize::from(cache.capacity) {
        parts.push(tr!(language, "next to evict").to_owned());
    }
    parts.join(" · ")
}
