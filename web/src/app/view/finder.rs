//! The page while a story is looked for, with what other features add to it.

use yew::prelude::*;

use crate::app::action::Action;
use crate::app::classroom;
use crate::app::comparing;
use crate::app::features;
use crate::app::model::Model;
use crate::app::practising;
use crate::app::recordings;
use crate::app::view::{Context, dialogs, notice, stage_card};
use crate::screens::catalogue;
use crate::screens::catalogue::view::Additions;
use crate::screens::tour;

/// All below the bar; `None` where nothing is looked for.
pub(crate) fn finder(model: &Model, page: &Context) -> Option<Html> {
    let (shown, own) = (model.find.shown.as_ref()?, page.of(Action::Find));
    if *shown == catalogue::Shown::Practice {
        return Some(practising::view(model, page));
    }
    if *shown == catalogue::Shown::Marking {
        return Some(classroom::view(model, page));
    }
    if matches!(shown, catalogue::Shown::List(_)) {
        return features::list::view(model, page);
    }
    if comparing::address(model).is_some() {
        return Some(html! { <>{ comparing::view(model, page) }{ dialogs::open(model, page) }</> });
    }
    if recordings::is_shown(model) {
        return Some(recordings::view(model, page));
    }
    let added = Additions {
        tour: tour::view::entry(&model.tour, page.language),
        picture: model.preview.as_ref().map(|preview| stage_card::picture(&preview.shown(), page)),
        picker: features::list::picker(model, page),
        notice: notice::shown(model, page),
        address: model.saved.address.clone(),
    };
    Some(catalogue::view::finder(&model.find, shown, &own, added))
}
