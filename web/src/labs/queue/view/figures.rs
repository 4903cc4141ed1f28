//! How well the queue does, and what it promises.

use lockstep_core::labs::queue::QueueView;
use yew::prelude::*;

use crate::labs::Action;
use crate::player::stage::drawn::{facts, times};
use crate::shared::ui::Page;
use crate::shared::words::{Language, text, tr};
use crate::tools::branches::figures::{Figure, of_facts, of_times};

fn counts(language: Language, view: &QueueView) -> [(&'static str, String); 10] {
    let metrics = &view.metrics;
    let count = |count: u64| count.to_string();
    let moved = format!("{} / {}", metrics.moved, metrics.moved_of);
    [
        (text!("ready", context = "messages that can be delivered"), count(metrics.ready)),
        (text!("with a consumer"), count(metrics.out)),
        (text!("longest wait"), language.duration(metrics.oldest_us)),
        (text!("deliveries"), count(metrics.deliveries)),
        (text!("redeliveries"), count(metrics.redeliveries)),
        (text!("processed"), count(metrics.works)),
        (text!("duplicates"), count(metrics.duplicates)),
        (text!("done"), count(metrics.done)),
        (text!("dead letter"), count(metrics.dead)),
        (text!("moved by last change"), moved),
    ]
    .map(|(word, value)| (language.translate(word), value))
}

/// The figures in one list.
pub(in crate::labs::queue) fn all_figures(language: Language, view: &QueueView) -> Vec<Figure> {
    let stored = of_times(language, tr!(language, "Time to store"), view.metrics.stored);
    of_facts(counts(language, view)).chain(stored).collect()
}

/// The figures that people ask for.
pub(in crate::labs::queue) fn figures(page: &Page<Action>, view: &QueueView) -> Html {
    let title = tr!(page.language, "Time to store");
    let puts = (tr!(page.language, "sends"), view.metrics.stored);
    html! {
        <div class="queue-figures">
            { facts(counts(page.language, view)) }
            <h3 class="section">{ title }</h3>
            { times(page.language, title, &[puts]) }
        </div>
    }
}

/// What the words of a queue promise, and what they do not.
pub(in crate::labs::queue) fn promises(page: &Page<Action>) -> Html {
    let row = |[word, promise, not]: [&'static str; 3]| {
        html! {
            <div key={word} class="promise">
                <dt>{ word }</dt>
                <dd>{ promise }</dd>
                <dd class="remark">{ not }</dd>
            </div>
        }
    };
    html! { <dl class="queue-promises">{ for page.language.queue_promises().map(row) }</dl> }
}
