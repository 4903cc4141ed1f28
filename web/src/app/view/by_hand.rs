//! The inboxes of a run that is led by hand.

use lockstep_core::lab::Choice;
use lockstep_core::lab::view::MessageView;
use lockstep_core::sim::process::NodeId;

use crate::app::action::Action;
use crate::app::features::interventions::verbs;
use crate::app::model::Model;
use crate::app::view::{Context, stage_card};
use crate::labs::{self, Shown};
use crate::player::interventions::{Command, condition, verb};
use crate::player::stage::log_table::rows;
use crate::screens::exercise::Solving;
use crate::shared::geometry::Area;
use crate::shared::geometry::inbox::{Inboxes, Label, Purpose};
use crate::shared::run::embed::{Control, shows};
use crate::tools::by_hand::contents::Offer;
use crate::tools::by_hand::drawing::Drawing;
use crate::tools::by_hand::{self, ByHand, Layers};

/// Returns the places that the picture reserves for inboxes, if it does.
pub(crate) fn reserved(shown: &Shown<'_>) -> Option<Inboxes> {
    let layout = &shown.run.scene.layout;
    if layout.is_map() {
        return None;
    }
    rows::inboxes::of(shown.run).or_else(|| labs::page(layout.lab).inboxes(shown))
}

/// Returns the lab's own label of a waiting message, if it has one.
fn label(shown: &Shown<'_>, message: &MessageView) -> Option<Label> {
    let of_lab = || labs::page(shown.run.scene.layout.lab).waiting_label(shown, message);
    rows::labels::of(shown.run, shown.language, message).or_else(of_lab)
}

/// Draws the inboxes, if the run is led by hand. `model` is `None` unless it is the open run: any
/// other takes no taps, and has no margin.
pub(crate) fn inboxes(model: Option<&Model>, shown: &Shown<'_>, page: &Context) -> Option<Layers> {
    let (run, language, unread) = (shown.run, shown.language, ByHand::default());
    if !run.scene.view.manual {
        return None;
    }
    let (layout, state) = (&run.scene.layout, model.map_or(&unread, |it| &it.per_run.by_hand));
    let (places, frame) = if let Some(places) = reserved(shown) {
        (places, Area::new(0.0, 0.0, layout.width, layout.height))
    } else {
        state.margin?.1.lay_out(run, stage_card::is_cramped(model?) && !run.window.wants_whole)
    };
    let solving = model.and_then(|model| model.per_run.exercise.as_deref());
    let may_act = model.is_some() && shows(run.window.embed, Control::Act);
    let texts = |message: &MessageView| {
        let own = labs::page(layout.lab).list_text(shown, message);
        let text = by_hand::label::text(language, run.scene.lab, message, own.as_deref());
        let label = label(shown, message);
        let label = label.unwrap_or_else(|| by_hand::label::plain(language, message, &text));
        (text, label)
    };
    let drawing = Drawing {
        run,
        state,
        page: &page.of(Action::ByHand),
        places: &places,
        frame,
        texts: &texts,
        offers: &|node, purpose| offer(shown, solving, node, purpose).filter(|_| may_act),
        may_tap: may_act && solving.is_none_or(|solving| solving.takes_taps(run.scene.moment)),
        may_drop: may_act && solving.is_none_or(Solving::may_drop),
    };
    Some(drawing.layers())
}

/// Returns the move of a node's button, if it applies and the exercise allows it.
fn offer(
    shown: &Shown<'_>,
    solving: Option<&Solving>,
    node: NodeId,
    purpose: Purpose,
) -> Option<Offer> {
    let (run, language) = (shown.run, shown.language);
    let offer = if let Purpose::Verb(index) = purpose {
        let verb = verbs(run, language, node).into_iter().nth(index)?;
        Offer { label: verb.label, choices: verb::choices(run, verb.call) }
    } else {
        solving?;
        let (command, choice) = match condition(&run.scene.view, node) {
            (true, _) => (Command::Crash, Choice::Crash(node)),
            (false, _) => (Command::Restart, Choice::Restart(node)),
        };
        Offer { label: language.command(command).to_owned(), choices: vec![choice] }
    };
    let choice = offer.choices.last()?;
    solving.is_none_or(|solving| solving.allows(choice)).then_some(offer)
}
