//! The parts of the stage that the viewer chunk draws: faults of links, partitions, liars, the log
//! table, detailed labels and the times that a story is about.

use std::rc::Rc;

use yew::prelude::*;

use crate::player::interventions::Action;
use crate::player::stage::divide::{Partition, partition};
use crate::player::stage::faults::Faults;
use crate::player::stage::links::pairs;
use crate::player::stage::view::Details;
use crate::player::stage::{disks, labels, liars, log_table, lost, timing};
use crate::shared::picture::{Item, list, raw};
use crate::shared::run::Run;
use crate::shared::ui::Page;

/// Draws the details of a run. `is_asking` is true at a step of a story that asks a question.
pub(crate) fn details(run: &Run, page: &Page<Action>, is_asking: bool) -> Details {
    let (view, layout, names) = (&*run.scene.view, &run.scene.layout, run.session.names());
    let partition = partition(view, names, layout);
    let is_only_slow = view.clogged.first().is_some_and(|(from, to)| {
        let link = names.id(*from).zip(names.id(*to)).map(|(from, to)| run.session.link(from, to));
        let usual = run.session.network();
        link.is_some_and(|link| link.loss == usual.loss && link.delay_max_us > usual.delay_max_us)
    });
    let faults = html! {
        <Faults
            layout={Rc::clone(layout)}
            {names}
            page={page.clone()}
            cuts={pairs(&view.cuts, names, layout)}
            clogged={pairs(&view.clogged, names, layout)}
            broken={pairs(&view.broken, names, layout)}
            opening={pairs(&view.opening, names, layout)}
            is_parted={partition.is_some()}
            {is_only_slow}
        />
    };
    let drawn = partition.as_ref().map(|it| it.draw(layout, page));
    let (border, partition_label) = drawn.unwrap_or_default();
    let disks = disks::tags(run, page.language);
    let times = timing::times(run, page.language).unwrap_or_default();
    let lost = lost::note(run, page.language).filter(|_| !is_asking).unwrap_or_default();
    Details {
        divide: partition.as_ref().and_then(Partition::line),
        faults: list([raw(liars::links(run)), raw(faults), raw(times)]),
        liars: list([raw(liars::marks(run, page.language)), raw(disks), raw(lost)]),
        border: raw(border),
        partition: raw(partition_label),
        backdrop: log_table::view::table(run, page.language).map(raw),
        cast: Item::default(),
        labels: labels::labels(run, page.language, is_asking),
        arrange: None,
        text: Html::default(),
    }
}
