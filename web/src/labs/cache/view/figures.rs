//! How well the caches serve: hits, misses by their cause, messages, and how long accesses take.

use lockstep_core::lab::times::Times;
use lockstep_core::labs::cache::CacheView;
use yew::prelude::*;

use crate::labs::Action;
use crate::labs::cache::words::StageWord;
use crate::player::stage::drawn::{facts, times};
use crate::shared::ui::Page;
use crate::shared::words::number::grouped;
use crate::shared::words::{Language, say};
use crate::tools::branches::figures::{Figure, of_facts, of_times};

/// The page of the side panel.
pub(crate) fn panel(page: &Page<Action>, cache: &CacheView) -> Html {
    let word = |word| page.language.stage(word);
    let metrics = &cache.metrics;
    let all = metrics.accesses.saturating_sub(metrics.hits);
    let cause = |(cause, count): (StageWord, u64)| {
        let percent = share(count, all);
        html! {
            <tr key={word(cause)}>
                <th scope="row">{ word(cause) }</th>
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
            <h3 class="section">{ word(StageWord::Accesses) }</h3>
            { facts(accesses(page.language, cache)) }
            <h3 class="section">{ word(StageWord::Misses) }</h3>
            <table class="peers figures">
                <tbody>{ for causes(cache).into_iter().map(cause) }</tbody>
            </table>
            <h3 class="section">{ word(StageWord::Latency) }</h3>
            { times(page.language, word(StageWord::Latency), &latency(page.language, cache)) }
        </div>
    }
}

/// The same in one list.
pub(crate) fn all(language: Language, cache: &CacheView) -> Vec<Figure> {
    let mut all: Vec<_> = of_facts(accesses(language, cache)).collect();
    let miss = |(cause, count)| {
        let cause = language.stage(cause);
        (say!(language, "miss: {cause}"), grouped(count))
    };
    all.extend(causes(cache).map(miss));
    all.extend(latency(language, cache).iter().flat_map(|it| of_times(language, it.0, it.1)));
    all
}

fn accesses(language: Language, cache: &CacheView) -> [(&'static str, String); 6] {
    let metrics = &cache.metrics;
    [
        (StageWord::AllAccesses, grouped(metrics.accesses)),
        (StageWord::HitRate, share(metrics.hits, metrics.accesses)),
        (StageWord::SilentUpgrades, grouped(metrics.silent_upgrades)),
        (StageWord::Invalidations, grouped(metrics.invalidations)),
        (StageWord::Messages, grouped(metrics.messages)),
        (StageWord::WriteBacks, grouped(metrics.write_backs)),
    ]
    .map(|(name, value)| (language.stage(name), value))
}

/// How many misses each cause has.
fn causes(cache: &CacheView) -> [(StageWord, u64); 5] {
    let misses = cache.metrics.misses;
    [
        (StageWord::Cold, misses.cold),
        (StageWord::Capacity, misses.capacity),
        (StageWord::Dropped, misses.dropped),
        (StageWord::Coherence, misses.coherence),
        (StageWord::FalseSharing, misses.false_sharing),
    ]
}

fn latency(language: Language, cache: &CacheView) -> [(&'static str, Times); 2] {
    [(StageWord::AllAccesses, cache.metrics.access), (StageWord::Missed, cache.metrics.miss)]
        .map(|(name, times)| (language.stage(name), times))
}

/// So many of all, in whole per cent.
fn share(part: u64, all: u64) -> String {
    format!("{} %", (part * 100 + all / 2).checked_div(all).unwrap_or(0))
}
