//! A snooping bus: its line, the stubs of the caches and the memory, and its current request.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::view::{BusView, CacheNodeView};
use yew::classes;

use crate::labs::cache::bus::BusPlace;
use crate::labs::cache::view::card::{NAME, PLAIN};
use crate::labs::cache::words::bus::shown_name;
use crate::labs::{Action, Shown};
use crate::shared::geometry::{Lane, Point};
use crate::shared::picture::{Handlers, Item, disc, fitted, group, line, list, path, text};
use crate::shared::run;
use crate::shared::ui::Page;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, say, tr};

/// The distance from the line to its label, which passing messages leave free.
const LABEL_DROP: f64 = 24.0;
/// The distance by which the trunk between two lines stands out at the left.
const TRUNK: f64 = 6.0;

/// Draws the bus, if there is one. It lies below the cards, the messages and the marks of faults.
pub(crate) fn bus(shown: &Shown<'_>, page: &Page<Action>, cache: &CacheView) -> Option<Item> {
    let (layout, view) = (&shown.run.scene.layout, &shown.run.scene.view);
    let (place, bus) = (layout.bus()?, cache.bus.as_ref()?);
    let BusPlace { left, right, taps: [tap, lower_tap], memory } = place;
    let stub_of = |one: &CacheNodeView| place.stub(layout.card(one.node.index()));
    let (upper, lower) = (stub_of(cache.caches.first()?).to.y, stub_of(cache.caches.last()?).to.y);
    let has_branch = lower > upper + 1.0;
    let mut wire = format!("M{} {}H{}", tenths(right), tenths(upper), tenths(left));
    if has_branch {
        wire = format!("{wire}H{}V{}H{}", tenths(left - TRUNK), tenths(lower), tenths(right));
    }
    let stub = |one: &CacheNodeView| {
        let is_served = bus.serving.as_ref().is_some_and(|(requester, ..)| *requester == one.name);
        let ways = [(one.name, NodeName::Bus), (NodeName::Bus, one.name)];
        let is_cut = ways.iter().all(|way| view.cuts.contains(way));
        let class = if is_served { "stub served" } else { "stub" };
        (!is_cut).then(|| tapped(class, stub_of(one)))
    };
    let of_memory = |x: f64, edge: f64, y: f64| {
        tapped("stub", Lane::straight(Point::new(x, edge), Point::new(x, y)))
    };
    let below = has_branch.then(|| of_memory(lower_tap, memory.bottom(), lower));
    let stubs = cache.caches.iter().filter_map(stub).chain(below);
    let at = |x: f64| Point::new(x, upper + LABEL_DROP);
    let (language, room) = (page.language, right - tap - 10.0);
    let is_running = bus.up && !bus.paused;
    let class = classes!(
        "coherence",
        "bus",
        (is_running && bus.serving.is_some()).then_some("busy"),
        (!is_running).then_some("stopped"),
    );
    let serving = serving(language, bus);
    let request = serving.rsplit([':', '：']).next().unwrap_or(&serving);
    let parts = [
        path("wire", wire),
        list(stubs.chain([of_memory(tap, memory.top, upper)])),
        text("name", at(left + 2.0), NAME, "bus"),
        fitted("aside", at(left + 36.0), PLAIN, &[&serving, request], tap - left - 44.0),
        fitted("aside", at(right - 2.0), PLAIN.end(), &[&queue(language, bus, room)], room),
    ];
    Some(group(class, parts).on(Handlers::acting(page, run::Action::Touch(bus.node))))
}

/// Draws a stub, with a dot where it meets the line.
fn tapped(class: &'static str, stub: Lane) -> Item {
    group(class, [line("lead", stub), disc("", stub.to, 5.5)])
}

/// Names the request that holds the bus.
fn serving(language: Language, bus: &BusView) -> String {
    match &bus.serving {
        _ if !bus.up => tr!(language, "down").to_owned(),
        _ if bus.paused => tr!(language, "paused").to_owned(),
        Some((who, what, line)) => {
            let what = shown_name(what, true);
            // Translators: {what} is a request, such as BusRd.
            say!(language, "serving {who}: {what} {line}")
        }
        None => tr!(language, "idle", context = "a processor or bus").to_owned(),
    }
}

/// Lists the caches that wait for the bus, or counts their requests if `room` is too small. If
/// there are none, lists the caches that the bus waits for, provided that they fit.
fn queue(language: Language, bus: &BusView, room: f64) -> String {
    let listed = |label: &str, names: &[NodeName]| {
        let names: Vec<String> = names.iter().map(ToString::to_string).collect();
        let text = language.with_label(label, &names.join(" "));
        (!names.is_empty() && PLAIN.fits(&text, room)).then_some(text)
    };
    let waiting = tr!(language, "waiting");
    match bus.waiting.len() {
        0 => listed(tr!(language, "not yet answered"), &bus.unanswered).unwrap_or_default(),
        count => {
            listed(waiting, &bus.waiting).unwrap_or_else(|| language.with_label(waiting, &count))
        }
    }
}
