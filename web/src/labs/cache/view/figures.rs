//! How well the caches serve: hits, misses by their cause, messages, and how long accesses take.

use lockstep_core::lab::times::Times;
use lockstep_core::labs::cache::CacheView;
use yew::prelude::*;

use crate::labs::Action;
use crate::player::stage::drawn::{facts, times};
use crate::shared::ui::Page;
use crate::shared::words::number::{grouped, percent};
use crate::shared::words::{Language, Text, say, text, tr};
use crate::tools::branches::figures::{Figure, of_facts, of_times};

/// The page of the side panel.
pub(crate) fn panel(page: &Page<Action>, cache: &CacheView) -> Html {
    let metrics = &cache.metrics;
    let all = metrics.accesses.saturating_sub(metrics.hits);
    let cause = |(cause, count): (Text, u64)| {
        let percent = share(count, all);
        html! {
            <tr key={page.language.translate(cause)}>
                <th scope="row">{ page.language.translate(cause) }</th>
                <td class="bar-cell">
                    <svg class="share" aria-hidden="true">
                        <rect class="all" width="100%" height="6" rx="3" />
                        <rect class="part" width={percent.replace(' ', "")} height="6" rx="3" />
                    </svg>
                </td>
                <td>{ grouped(count) }</td>
                <td class="count">{ percent }</td>
            </tr>
        }
    };
    html! {
        <div class="lock-figures cache-figures">
            <h3 class="section">{ tr!(page.language, "Accesses") }</h3>
            { facts(accesses(page.language, cache)) }
            <h3 class="section">{ tr!(page.language, "Misses by cause") }</h3>
            <table class="peers figures">
                <tbody>{ for causes(cache).into_iter().map(cause) }</tbody>
            </table>
            <h3 class="section">{ tr!(page.language, "Latency") }</h3>
            { times(page.language, tr!(page.language, "Latency"), &latency(page.language, cache)) }
        </div>
    }
}

/// The same in one list.
pub(crate) fn all(language: Language, cache: &CacheView) -> Vec<Figure> {
    let mut all: Vec<_> = of_facts(accesses(language, cache)).collect();
    let miss = |(cause, count)| {
        let cause = language.translate(cause);
        (say!(language, "miss: {cause}"), grouped(count))
    };
    all.extend(causes(cache).map(miss));
    all.extend(latency(language, cache).iter().flat_map(|it| of_times(language, it.0, it.1)));
    all
}

fn accesses(language: Language, cache: &CacheView) -> [(&'static str, String); 6] {
    let metrics = &cache.metrics;
    [
        (text!("all accesses"), grouped(metrics.accesses)),
        (text!("hit rate"), share(metrics.hits, metrics.accesses)),
        (text!("silent upgrades"), grouped(metrics.silent_upgrades)),
        (text!("invalidations"), grouped(metrics.invalidations)),
        (text!("messages, incl. leases"), grouped(metrics.messages)),
        (text!("write-backs"), grouped(metrics.write_backs)),
    ]
    .map(|(name, value)| (language.translate(name), value))
}

/// How many misses each cause has.
fn causes(cache: &CacheView) -> [(Text, u64); 5] {
    let misses = cache.metrics.misses;
    [
        (text!("cold", context = "cause of a cache miss"), misses.cold),
        (text!("capacity", context = "cause of a cache miss"), misses.capacity),
        (text!("dropped", context = "cause of a cache miss"), misses.dropped),
        (text!("coherence", context = "cause of a cache miss"), misses.coherence),
        (text!("false sharing"), misses.false_sharing),
    ]
}

fn latency(language: Language, cache: &CacheView) -> [(&'static str, Times); 2] {
    [(text!("all accesses"), cache.metrics.access), (text!("misses"), cache.metrics.miss)]
        .map(|(name, times)| (language.translate(name), times))
}

/// So many of all, in whole per cent.
fn share(part: u64, all: u64) -> String {
    format!("{} %", percent(part, all))
}
