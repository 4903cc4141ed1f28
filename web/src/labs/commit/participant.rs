//! Draws a participant: its state, its account and lock, and the refused transactions.

use lockstep_core::lab::declared::NodeView;
use lockstep_core::labs::commit::picture::{DoubtView, ParticipantView};
use lockstep_core::labs::commit::protocol::termination::Step;
use lockstep_core::labs::commit::{State, ballot_text};
use yew::prelude::*;

use crate::labs::commit::cards::{INSET, frame, snug};
use crate::labs::commit::geometry::{CARD_HEIGHT, WIDE_CARD};
use crate::labs::commit::situation::Situation;
use crate::labs::commit::{decision, term};
use crate::player::stage::drawn::{fitted, letters, width, word};
use crate::player::stage::message::translate;
use crate::shared::geometry::{Area, Point};
use crate::shared::words::number::{real, tenths};
use crate::shared::words::{Language, say, tr};

/// The height of the coloured head of a card.
const HEAD: f64 = 26.0;
/// The letters that a refused transaction takes besides its name: its cross and its padding.
const CHIP_LETTERS: usize = 4;

/// Draws a padlock around the origin, 24 units high.
pub(super) fn padlock(is_locked: bool) -> Html {
    let shackle =
        if is_locked { "M-5-2v-3.5a5 5 0 0 1 10 0v3.5" } else { "M-5-2v-5a5 5 0 0 1 10-1" };
    html! {
        <g class={classes!("padlock", is_locked.then_some("shut"))}>
            <path class="shackle" d={shackle} />
            <rect x="-9" y="-2" width="18" height="14" rx="2.5" />
            <path class="keyhole" d="M0 3v4" />
        </g>
    }
}

/// Draws the face of a clock.
fn dial(middle: Point) -> Html {
    let path = "M0-6.5a6.5 6.5 0 1 0 .01 0M0-3.5V0l2.5 2";
    html! { <path class="dial" d={path} transform={translate(middle)} /> }
}

/// Draws the contents of a participant's card.
pub(super) fn card(
    situation: Situation<'_>,
    node: &NodeView,
    account: &ParticipantView,
    area: Area,
) -> Html {
    let (language, is_wide) = (situation.language, area.width >= WIDE_CARD);
    let at = |x: f64, y: f64| Point::new(x, y * area.height / CARD_HEIGHT);
    let (right, room) = (area.width - INSET, area.width - 2.0 * INSET);
    let state = state(language, node, account);
    let doubt = account.doubt.as_ref();
    let clock = doubt.map(|doubt| situation.time_in_doubt(doubt)).unwrap_or_default();
    let balance = format!("{} {}", term(language, "balance"), account.balance);
    let change = change(language, account, is_wide);
    let [memory, disk] =
        stores(language, account).map(|(name, state)| language.with_label(&name, &state));
    let texts = if is_wide {
        let step = doubt.map(|doubt| step(situation, doubt)).unwrap_or_default();
        vec![
            word("large", at(INSET, 18.5), &node.name.to_string()),
            word("large tone", at(INSET + 29.0, 18.5), state),
            word("large tone end", at(right, 18.5), &clock),
            doubt.map(|_| dial(at(right - width(&clock) * 1.25 - 11.0, 13.0))).unwrap_or_default(),
            word("large", at(54.0, 45.0), &balance),
            snug("small", at(54.0, 60.0), &change, right - 54.0),
            snug("small tone", at(54.0, 74.0), &step, right - 54.0),
            fitted("small quiet", at(INSET, 95.5), &memory, room * 0.53),
            fitted("small quiet end", at(right, 95.5), &disk, room * 0.43),
        ]
    } else {
        vec![
            word("medium", at(INSET, 18.0), &node.name.to_string()),
            word("medium tone", at(INSET + 22.0, 18.0), state),
            word("small strong", at(INSET + 19.0, 44.0), &balance),
            word("small", at(INSET, 61.0), &change),
            word("small strong tone end", at(right, 61.0), &clock),
            fitted("small quiet", at(INSET, 81.0), &memory, room),
            fitted("small quiet", at(INSET, 95.5), &disk, room),
        ]
    };
    let (lock, scale, rule) =
        if is_wide { (at(28.0, 53.0), 1.6, 81.0) } else { (at(INSET + 7.0, 39.0), 0.7, 67.0) };
    let [inner, rule] = [area.width - 18.0, at(0.0, rule).y].map(tenths);
    let content = html! {
        <>
            { head(area.width, at(0.0, HEAD).y) }
            <path class="rule" d={format!("M9 {rule}h{inner}")} />
            <g transform={format!("{}scale({scale})", translate(lock))}>
                { padlock(doubt.is_some()) }
            </g>
            <g>{ for texts }</g>
            <g>{ for doubt.map(|doubt| refused(language, doubt, area)) }</g>
        </>
    };
    frame(account.memory, area, content)
}

/// Draws the coloured head of a card.
pub(super) fn head(width: f64, height: f64) -> Html {
    let [inner, side] = [width - 18.0, height - 9.0].map(tenths);
    html! { <path class="head" d={format!("M0 9q0-9 9-9h{inner}q9 0 9 9v{side}H0z")} /> }
}

/// Names the state of a participant, for the head of its card.
pub(super) fn state(
    language: Language,
    node: &NodeView,
    account: &ParticipantView,
) -> &'static str {
    match account.memory {
        None => tr!(language, "✕ down"),
        Some(_) if node.paused => tr!(language, "paused"),
        Some(State::Prepared) => tr!(language, "in doubt"),
        Some(state) => short_name(language, state),
    }
}

/// Returns a state's name in a form that fits on a narrow card.
fn short_name(language: Language, state: State) -> &'static str {
    if state == State::PreCommitted {
        tr!(language, "pre-commit")
    } else {
        term(language, state.name())
    }
}

/// Names the transfer that holds the lock, or the last one that has ended, with its change.
fn change(language: Language, account: &ParticipantView, is_wide: bool) -> String {
    let Some((id, change)) = account.transfer else { return String::new() };
    let change = format!("{change:+}").replace('-', "−");
    match (account.doubt.is_some(), account.memory.unwrap_or(account.disk)) {
        (true, _) if is_wide => {
            say!(language, "locked by {id} ({change})")
        }
        (false, State::Aborted) => say!(language, "{id}: no change"),
        _ => format!("{id} {change}"),
    }
}

/// Returns the label and the state of the memory and of the disk.
pub(super) fn stores(
    language: Language,
    account: &ParticipantView,
) -> [(&'static str, &'static str); 2] {
    let lost = tr!(language, "lost");
    let memory = account.memory.map_or(lost, |state| short_name(language, state));
    [(tr!(language, "memory"), memory), (tr!(language, "disk"), short_name(language, account.disk))]
}

/// Says what a participant in doubt is doing about it. Returns nothing while it only waits.
pub(super) fn step(situation: Situation<'_>, doubt: &DoubtView) -> String {
    let language = situation.language;
    match doubt.step {
        Step::Waiting => String::new(),
        Step::Asking if doubt.unsure.is_empty() => {
            say!(language, "asks for the decision")
        }
        Step::Asking => {
            let asked = situation.names(doubt.unsure.iter().map(|(node, _)| *node).collect());
            say!(language, "asked {asked} in vain")
        }
        Step::PreCommitting(_) => say!(language, "sends pre-commit"),
        Step::Claiming(ballot, _) => {
            let ballot = ballot_text(ballot);
            say!(language, "starts ballot {ballot}")
        }
        Step::Proposing(vote) => {
            let value = decision(language, vote.value);
            say!(language, "proposes {value}")
        }
    }
}

/// Draws the latest refused transactions below a card, and counts those that have no room.
fn refused(language: Language, doubt: &DoubtView, card: Area) -> Html {
    let (all, y) = (&doubt.refused, card.height + 16.5);
    let Some(last) = all.last.back() else { return Html::default() };
    let label = tr!(language, "refused:");
    let label = &if card.width >= WIDE_CARD { format!("{label} ") } else { String::new() };
    let chip_letters = last.to_string().len() + CHIP_LETTERS;
    let fitting = letters(card.width - width(label) - width("+99")) / chip_letters;
    let shown = all.last.len().min(fitting);
    let pitch = width(" ") * real(chip_letters as u64);
    let left = |index: usize| width(label) + pitch * real(index as u64);
    let chip = |(index, id)| {
        let (x, width) = (tenths(left(index)), tenths(pitch - 3.0));
        html! {
            <g key={index}>
                <rect {x} y={tenths(y - 12.5)} {width} height="17" rx="4" />
                { word("small", Point::new(left(index) + 4.0, y), &format!("✕ {id}")) }
            </g>
        }
    };
    let hidden = all.count - shown as u64;
    let more = if hidden > 0 { format!("+{hidden}") } else { String::new() };
    html! {
        <g class="turned-away">
            { word("small", Point::new(2.0, y), label) }
            <g>{ for all.last.iter().skip(all.last.len() - shown).enumerate().map(chip) }</g>
            { word("small", Point::new(left(shown), y), &more) }
        </g>
    }
}

/// Lists the inspector's facts about a participant.
pub(super) fn details(
    situation: Situation<'_>,
    account: &ParticipantView,
) -> Vec<(&'static str, String)> {
    let language = situation.language;
    let mut all: Vec<_> = stores(language, account).map(|(name, it)| (name, it.to_owned())).into();
    if let Some(doubt) = &account.doubt {
        all.extend([
            (tr!(language, "in doubt for"), situation.time_in_doubt(doubt)),
            (tr!(language, "refused"), doubt.refused.count.to_string()),
            (tr!(language, "last step"), step(situation, doubt)),
        ]);
    }
    all.retain(|(_, value)| !value.is_empty());
    all
}
