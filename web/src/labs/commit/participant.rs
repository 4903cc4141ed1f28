//! Draws a participant: its state, its account and lock, and the refused transactions.

use lockstep_core::lab::declared::NodeView;
use lockstep_core::labs::commit::picture::{DoubtView, ParticipantView};
use lockstep_core::labs::commit::protocol::termination::Step;
use lockstep_core::labs::commit::{State, ballot_text};
use lockstep_core::scenario::show::Element;

use crate::labs::commit::cards::INSET;
use crate::labs::commit::geometry::{CARD_HEIGHT, WIDE_CARD};
use crate::labs::commit::situation::Situation;
use crate::labs::commit::{decision, term};
use crate::labs::declared::node::clear_of_badge;
use crate::labs::declared::shapes::{centred, heading, plate, write};
use crate::player::stage::node::Node;
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::{Font, Item, Role, group, line, list, path, rect, text};
use crate::shared::run::Run;
use crate::shared::words::number::{real, tenths};
use crate::shared::words::{Language, say, tr};

/// The height of the coloured head of a card.
const HEAD: f64 = 26.0;
/// The face of a clock, round the origin.
const DIAL: &str = "M0-6.5a6.5 6.5 0 1 0 .01 0M0-3.5V0l2.5 2";

/// Draws a padlock round a point. At the scale 1, it is 24 units high.
pub(super) fn padlock(is_locked: bool, at: Point, scale: f64) -> Item {
    let shackle =
        if is_locked { "M-5-2v-3.5a5 5 0 0 1 10 0v3.5" } else { "M-5-2v-5a5 5 0 0 1 10-1" };
    let bounds = Area::around(Point::ORIGIN, (18.0 * scale, 24.0 * scale));
    let parts = [
        path("shackle", shackle).filling(bounds).role(Role::Sign),
        rect("", Area::new(-9.0, -2.0, 18.0, 14.0), 2.5),
        path("keyhole", "M0 3v4"),
    ];
    let scaled = list(parts).with("transform", format!("scale({scale})"));
    group("padlock", [scaled]).class(is_locked.then_some("shut")).at(at)
}

/// Draws the contents of a participant's card.
pub(super) fn card(
    run: &Run,
    situation: Situation<'_>,
    card: Node,
    account: &ParticipantView,
    area: Area,
) -> Item {
    let (language, node) = (situation.language, situation.node(card.id));
    let (is_wide, doubt) = (area.width >= WIDE_CARD, account.doubt.as_ref());
    // A card without its records ends at the rule above them.
    let (has_records, rule) = (run.draws(Element::Records), if is_wide { 81.0 } else { 67.0 });
    let height = if has_records { CARD_HEIGHT } else { rule };
    let at = |x: f64, y: f64| Point::new(area.left + x, area.top + y * area.height / height);
    let margin = if is_wide { INSET } else { 4.0 };
    let row = |x: f64, y: f64| Area::new(area.left + x, at(x, y).y, area.width - x - margin, 0.0);
    let (name, state) = (node.name.to_string(), state(language, node, account));
    let timed = doubt.filter(|_| run.draws(Element::Times));
    let clock = timed.map(|doubt| situation.time_in_doubt(doubt)).unwrap_or_default();
    let sum = account.balance.to_string();
    let balance = [&*format!("{} {sum}", term(language, "balance")), &sum];
    let change = change(language, account, is_wide);
    let [memory, disk] = stores(language, account);
    let [memory, short, disk] =
        [memory, ("RAM", memory.1), disk].map(|(name, it)| language.with_label(&name, &it));
    let (first, plain) = (clear_of_badge(card, row(INSET, 13.5)), Font::PLAIN.start());
    let (parts, records) = if is_wide {
        let step = doubt.map(|doubt| step(situation, doubt)).unwrap_or_default();
        let (large, last) = (Font::BOLD.sized(16.0), row(INSET, 91.5));
        let title = Area { width: first.width - large.width(&clock) - 22.0, ..first };
        let dial =
            timed.map(|_| path("dial", DIAL).at(Point::new(title.right() + 11.0, first.top)));
        let beside_disk = Area { width: last.width - plain.width(&disk) - 5.0, ..last };
        (
            list([
                heading(title, large.size, &name, &[state]),
                write("tone", first, large.end(), &[&clock]),
                dial.into(),
                padlock(doubt.is_some(), at(28.0, 53.0), 1.6),
                write("", row(54.0, 40.0), large.start(), &balance),
                write("", row(54.0, 56.0), plain, &[&change]),
                write("tone", row(54.0, 70.0), plain, &[&step]),
            ]),
            list([
                write("quiet", beside_disk, plain, &[&memory, &short]),
                write("quiet", last, plain.end(), &[&disk]),
            ]),
        )
    } else {
        (
            list([
                heading(first, 13.0, &name, &[state]),
                padlock(doubt.is_some(), at(INSET + 7.0, 39.0), 0.7),
                write("", row(INSET + 18.0, 40.0), Font::BOLD.start(), &balance),
                write("", row(INSET, 57.0), plain, &[&change]),
                write("tone", row(INSET, 57.0).inset(2.0, 0.0), Font::BOLD.end(), &[&clock]),
            ]),
            list([
                write("quiet", row(INSET, 77.0), plain, &[&short]),
                write("quiet", row(INSET, 91.5), plain, &[&disk]),
            ]),
        )
    };
    list([
        head(card, Area { height: at(0.0, HEAD).y - area.top, ..area }),
        has_records
            .then(|| line("rule", Lane::straight(at(INSET, rule), at(area.width - INSET, rule))))
            .into(),
        parts,
        has_records.then_some(records).into(),
        doubt.map(|doubt| refused(language, doubt, area)).into(),
    ])
}

/// Draws the coloured head of a running node's card.
pub(super) fn head(card: Node, area: Area) -> Item {
    let [inner, side] = [area.width - 16.0, area.height - 8.0].map(tenths);
    let head = path("head", format!("M0 8q0-8 8-8h{inner}q8 0 8 8v{side}H0z"));
    card.outage.is_none().then(|| head.at(Point::new(area.left, area.top))).into()
}

/// Names the state of a participant, for the head of its card.
pub(super) fn state(
    language: Language,
    node: &NodeView,
    account: &ParticipantView,
) -> &'static str {
    match account.memory {
        None => tr!(language, "down"),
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
fn refused(language: Language, doubt: &DoubtView, card: Area) -> Item {
    let (all, font) = (&doubt.refused, Font::BOLD.start());
    let Some(last) = all.last.back() else { return Item::default() };
    let label = if card.width >= WIDE_CARD { tr!(language, "refused:") } else { "" };
    let start = card.left + if label.is_empty() { 0.0 } else { font.width(label) + 6.0 };
    let pitch = font.width(&format!("✕ {last}")) + 11.0;
    let place = |index: usize| {
        Area::new(start + pitch * real(index as u64), card.bottom() + 4.0, pitch - 3.0, 17.0)
    };
    let fits = |index: &usize| place(*index).right() + font.width("+99") <= card.right();
    let shown = (0..all.last.len()).take_while(fits).count();
    let chip = |(index, id)| {
        plate("", place(index), 4.0, centred("", place(index), Font::BOLD, &format!("✕ {id}")))
    };
    let hidden = all.count - shown as u64;
    let more = (hidden > 0).then(|| write("", place(shown), font, &[&format!("+{hidden}")]));
    let label = text("", Point::new(card.left + 2.0, place(0).centre().y), font, label);
    let chips = list(all.last.iter().skip(all.last.len() - shown).enumerate().map(chip));
    group("turned-away", [label, chips, more.into()])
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
