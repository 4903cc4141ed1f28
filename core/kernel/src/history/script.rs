//! Scripted choices and the user's choices.
//!
//! The *script* of a run consists of the choices it had when it was opened: a story's crashes and
//! client requests, or randomly injected faults. The user adds choices *by hand*. The run treats
//! both kinds alike; the difference matters when the user acts in the past. The new branch
//! continues with the script, as if the user had acted on the first pass. It omits the user's later
//! choices, which belong to the old branch. It also omits scripted choices that conflict with the
//! user's: if the user pauses a node, the script does not crash it later ([`Choice::overrules`]).
//!
//! A branch therefore repeats much of its parent. Its saved form ([`Record`]) omits the repetition.

use super::{Branch, Choice, History, Moment, Monitor, Process, TimedChoice, keep_ascending};
use crate::order::order;

/// The saved form of a branch, apart from its fork point. [`History::grow`],
/// [`History::mark_by_hand`] and [`History::follow`] rebuild the branch from it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record<O> {
    /// The choices that are not inherited from the parent.
    pub choices: Vec<TimedChoice<O>>,
    /// The indices in `choices` of the user's choices.
    pub by_hand: Vec<usize>,
    /// The moments of the parent's later scripted choices to skip, if the branch inherits that
    /// script. `None` if it does not.
    pub follows: Option<Vec<Moment>>,
}

impl<P: Process, M: Monitor<P>> Branch<P, M> {
    /// Tells whether the choice at index `place` was made by the user rather than the script.
    #[must_use]
    pub fn is_by_hand(&self, place: usize) -> bool {
        self.by_hand[place]
    }

    /// Tells whether any choice after the first `applied` was made by the user.
    pub(super) fn has_deeds_ahead(&self, applied: usize) -> bool {
        self.by_hand[applied..].contains(&true)
    }

    /// Inserts a user's choice after the first `applied` choices. Other choices at the same moment
    /// move after it.
    pub(super) fn insert(&mut self, applied: usize, choice: TimedChoice<P::Operation>) {
        self.choices.insert(applied, choice);
        self.by_hand.insert(applied, true);
        keep_ascending(&mut self.choices[applied..]);
    }

    /// Returns the indices of the choices after the first `applied` that the user's `choice`
    /// overrules: all of them in the manual mode.
    pub(super) fn overruled(
        &self,
        applied: usize,
        choice: &Choice<P::Operation>,
        is_manual: bool,
    ) -> impl Iterator<Item = usize> {
        let ahead = self.choices.iter().enumerate().skip(applied);
        ahead
            .filter(move |(_, (_, ahead))| is_manual || choice.overrules(ahead))
            .map(|(place, _)| place)
    }

    /// Removes the choices after the first `applied` that the user's `choice` overrules.
    pub(super) fn leave_out(
        &mut self,
        applied: usize,
        choice: &Choice<P::Operation>,
        is_manual: bool,
    ) {
        let places: Vec<usize> = self.overruled(applied, choice, is_manual).collect();
        for place in places.into_iter().rev() {
            self.choices.remove(place);
            self.by_hand.remove(place);
        }
    }

    /// Removes the user's choices that come after the first `applied` choices.
    pub(super) fn drop_deeds_ahead(&mut self, applied: usize) {
        let mut by_hand = self.by_hand.iter().enumerate();
        let mut stays = || by_hand.next().is_some_and(|(place, deed)| place < applied || !deed);
        self.choices.retain(|_| stays());
        self.by_hand.truncate(applied);
        self.by_hand.resize(self.choices.len(), false);
    }

    /// Tells whether the script contains this exact choice at this exact moment.
    fn scripts(&self, timed: &TimedChoice<P::Operation>) -> bool {
        let place = self.choices.binary_search_by_key(&timed.0, |(moment, _)| *moment);
        place.is_ok_and(|place| !self.by_hand[place] && self.choices[place] == *timed)
    }

    /// Returns the scripted choices from index `first` on.
    pub(super) fn script_from(
        &self,
        first: usize,
    ) -> impl Iterator<Item = &TimedChoice<P::Operation>> {
        let all = self.choices.iter().zip(&self.by_hand).skip(first);
        all.filter(|(_, by_hand)| !**by_hand).map(|(timed, _)| timed)
    }
}

impl<P: Process, M: Monitor<P>> History<P, M> {
    /// Tells whether the choice at index `place` of `branch` is inherited from the parent's script.
    pub(super) fn is_taken_over(&self, branch: usize, place: usize) -> bool {
        let line = &self.branches[branch];
        let parent = line.parent.map(|(parent, _)| &self.branches[parent]);
        !line.by_hand[place] && parent.is_some_and(|parent| parent.scripts(&line.choices[place]))
    }

    /// Returns the choices that `branch` neither shares with its parent nor inherits from the
    /// parent's script.
    ///
    /// # Panics
    /// If there is no such branch.
    pub fn own_choices(&self, branch: usize) -> impl Iterator<Item = &TimedChoice<P::Operation>> {
        let line = &self.branches[branch];
        let own = (line.shared..line.choices.len())
            .filter(move |place| !self.is_taken_over(branch, *place));
        own.map(|place| &line.choices[place])
    }

    /// Returns the saved form of `branch`.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn record(&self, branch: usize) -> Record<P::Operation> {
        let line = &self.branches[branch];
        let from_parent = (line.shared..line.choices.len())
            .filter(|place| self.is_taken_over(branch, *place))
            .count();
        let ahead = line.parent.map(|(parent, _)| self.branches[parent].script_from(line.shared));
        let missing = ahead.into_iter().flatten().filter(|timed| !line.scripts(timed));
        let missing: Vec<Moment> = missing.map(|(moment, _)| *moment).collect();
        // If most of the parent's script is missing, listing the remaining choices is shorter.
        let follows = from_parent > missing.len();
        let written = |place: &usize| !follows || !self.is_taken_over(branch, *place);
        let written: Vec<usize> = (line.shared..line.choices.len()).filter(written).collect();
        let by_hand = (0..written.len()).filter(|nth| line.by_hand[written[*nth]]).collect();
        let choices = written.iter().map(|place| line.choices[*place].clone()).collect();
        Record { choices, by_hand, follows: follows.then_some(missing) }
    }

    /// Marks choices of `branch` as made by the user. `places` are indices counted from the fork.
    ///
    /// # Panics
    /// If there is no such branch, or no such choice.
    pub fn mark_by_hand(&mut self, branch: usize, places: &[usize]) {
        let line = &mut self.branches[branch];
        places.iter().for_each(|place| line.by_hand[line.shared + place] = true);
    }

    /// Merges the parent's later script into `branch`, except for the choices at the moments in
    /// `without`. If both have a choice at the same moment, the branch's comes first.
    ///
    /// # Panics
    /// If there is no such branch, or it is the root.
    pub fn follow(&mut self, branch: usize, without: &[Moment]) {
        self.revision += 1;
        let line = &self.branches[branch];
        let (parent, _) = line.parent.expect("the first branch goes on from none");
        let ahead = self.branches[parent].script_from(line.shared);
        let ahead = ahead.filter(|(moment, _)| without.binary_search(moment).is_err());
        let all: Vec<&TimedChoice<P::Operation>> = line.choices.iter().chain(ahead).collect();
        let key = |(moment, _): &&TimedChoice<P::Operation>| (moment.time_us, moment.taken.into());
        let places = order(&all.iter().map(key).collect::<Vec<_>>());
        let choices = places.iter().map(|place| all[*place].clone()).collect();
        let by_hand = |place: &usize| line.by_hand.get(*place) == Some(&true);
        let by_hand = places.iter().map(by_hand).collect();
        let line = &mut self.branches[branch];
        (line.choices, line.by_hand) = (choices, by_hand);
        keep_ascending(&mut line.choices);
    }
}
