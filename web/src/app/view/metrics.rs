//! The metrics with the lab's figures and its picture, in the laboratory or in a story.

use yew::prelude::*;

use crate::app::action::Action;
use crate::app::features;
use crate::app::model::Model;
use crate::app::view::{Context, stage_card};
use crate::labs::register::metrics::{GROUPING, figures};
use crate::labs::report::Sentence;
use crate::tools::metrics::view::{self, Contents};

/// Draws the metrics. Their verdict becomes the `sentence`, unless that reports a failed check.
pub(crate) fn charts(model: &Model, page: &Context, sentence: &mut Sentence) -> Html {
    let contents = Contents {
        figures: figures(&model.run),
        grouping: GROUPING,
        other: model.per_run.branches.other().filter(|_| !model.is_told()),
        axis: features::metrics::axis(model),
        picture: stage_card::picture(&model.shown(), page),
    };
    let (charts, verdict) =
        view::charts(&model.per_run.metrics, &model.run, contents, &page.of(Action::Metrics));
    if let Some((headline, remark)) = verdict.filter(|_| !sentence.is_failure) {
        (sentence.headline, sentence.remark, sentence.rule) = (headline, remark, None);
    }
    charts
}
