//! A liar's replays: old statements in place of current ones. Their signatures are valid, so only
//! a view, a number or a timestamp gives them away. The liar takes them from its log and journal.

use std::rc::Rc;

use super::protocol::{Command, Message, NewView, Number, Record, Replica, Signed, View, Vote};

/// Replaces the signed statements in a message by older ones. Returns `None`, and leaves the
/// message unchanged, if `liar` has none.
pub(super) fn replay(liar: &Replica, message: &mut Message) -> Option<()> {
    match message {
        Message::Request(request) => {
            let Command::Request(old) = &decision_before(liar, Number::MAX)?.command else {
                return None;
            };
            *request = old.clone();
        }
        Message::Vote(_, vote) => {
            vote.command = decision_before(liar, vote.number)?.command.clone()
        }
        Message::Decision(commits) => *commits = decision_before(liar, commits.number)?.clone(),
        Message::State(stable) => {
            let all = liar.journal.iter().filter_map(|record| match record {
                Record::Stable(stable) => Some(stable),
                Record::Snapshot(snapshot) => Some(&snapshot.stable),
                _ => None,
            });
            *stable = Rc::clone(all.filter(|old| old.number() < stable.number()).last()?);
        }
        // It asks for the new view with the certificates that were reported for an earlier one.
        Message::ViewChange(signed) => {
            let old = new_view_before(liar, signed.view)?.view_changes.first()?;
            *signed = signed.altered(liar.id, |it| {
                (it.stable, it.prepared) = (old.stable.clone(), old.prepared.clone());
            });
        }
        // It begins its own view with the view changes and proposals of an earlier one.
        Message::NewView(signed) if signed.is_by(liar.id) => {
            let old = new_view_before(liar, signed.view)?;
            *signed =
                signed.altered(liar.id, |it| *it = NewView { view: it.view, ..(**old).clone() });
        }
        Message::NewView(signed) => *signed = new_view_before(liar, signed.view)?.clone(),
        Message::FastRead(_) | Message::Reply(_) | Message::Checkpoint(_) | Message::Status(_) => {}
    }
    Some(())
}

/// Returns the liar's last decision below `number`.
fn decision_before(liar: &Replica, number: Number) -> Option<&Signed<Vote>> {
    liar.log.range(..number).rev().find_map(|(_, slot)| slot.decided.as_ref())
}

/// Returns the first message of the last view below `view` that the liar has entered.
fn new_view_before(liar: &Replica, view: View) -> Option<&Signed<NewView>> {
    let all = liar.journal.iter().filter_map(|record| match record {
        Record::Entered(new_view) => Some(new_view),
        Record::Snapshot(snapshot) => snapshot.new_view.as_ref(),
        _ => None,
    });
    all.filter(|old| old.view < view).last()
}
