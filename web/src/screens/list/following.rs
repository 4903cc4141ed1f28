//! The list that a student follows, and the position in it.

use lockstep_core::labs::code::Challenge;
use lockstep_core::list::{List, ListHandIn, Target};
use lockstep_core::scenario::{InputError, Scenario};
use lockstep_core::sim::digest::Digest;

use crate::screens::list::is_known;
use crate::screens::list::work::Gathered;
use crate::screens::student::{self, answers};
use crate::store::{Kind, Store};

/// The list that this tab follows, or the hand-in whose parts it shows.
#[derive(Debug)]
pub(crate) struct Following {
    pub(crate) list: List,
    /// The list's link, without `#`.
    pub(crate) link: String,
    /// The hand-in that the list was made from, if any.
    pub(crate) hand_in: Option<ListHandIn>,
    /// Whether its number is in use. The page then shows the student's current work on its tasks.
    pub(crate) is_own: bool,
    /// Whether it has been added to the stored work since then.
    pub(crate) is_merged: bool,
    /// The address of each item, without `#`.
    pub(crate) fragments: Vec<String>,
    /// The index of the item that was opened last.
    pub(super) place: Option<usize>,
    /// The index of the item that the page shows, if any.
    pub(crate) open: Option<usize>,
    /// Whether `open` is up to date for the current run.
    pub(crate) is_located: bool,
    /// The student's work on its tasks, once that has been read.
    pub(crate) gathered: Option<Gathered>,
}

/// Reads the link of a list's hand-in, or that of the answers to a set alone.
fn hand_in_at(link: &str) -> Option<Result<(ListHandIn, String), InputError>> {
    let with_link = |hand_in: ListHandIn| hand_in.link().map(|link| (hand_in, link));
    ListHandIn::read(link).map(|hand_in| hand_in.and_then(with_link)).or_else(|| {
        let part = Scenario::decode(link).ok().filter(|part| answers::set_of(part).is_some())?;
        let link = part.encode();
        Some(Ok((ListHandIn { name: String::new(), parts: vec![part] }, link)))
    })
}

impl Following {
    /// Reads the link of a list or of a hand-in. Returns `None` for any other.
    pub(crate) fn open(link: &str) -> Option<Result<Self, InputError>> {
        let of_list = |list: List| Self::new(list.link(), list, None);
        let of_hand_in = |(own, link): (ListHandIn, _)| Self::new(link, own.items(), Some(own));
        List::read(link)
            .map(|it| it.map(of_list))
            .or_else(|| Some(hand_in_at(link)?.map(of_hand_in)))
    }

    fn new(link: String, list: List, hand_in: Option<ListHandIn>) -> Self {
        Self {
            link,
            fragments: list.items.iter().map(|item| item.target.fragment()).collect(),
            list,
            hand_in,
            is_own: false,
            is_merged: false,
            place: None,
            open: None,
            is_located: false,
            gathered: None,
        }
    }

    /// Returns the hand-in, unless its number is in use.
    pub(crate) fn foreign_hand_in(&self) -> Option<&ListHandIn> {
        self.hand_in.as_ref().filter(|_| !self.is_own)
    }

    /// Follows the number in use. The code in the student's own hand-in leads to their draft.
    pub(crate) fn follow_number(&mut self, store: &Store) {
        let Some(hand_in) = &self.hand_in else { return };
        let is_own = student::is_in_use(store, hand_in.student());
        if is_own == self.is_own {
            return;
        }
        let mut list = hand_in.items();
        for (item, part) in list.items.iter_mut().zip(&hand_in.parts) {
            if is_own && let Some(challenge) = Challenge::of(&part.config) {
                item.target = Target::Challenge(challenge);
            }
        }
        let fresh = Self::new(self.link.clone(), list, self.hand_in.take());
        *self = Self { is_own, place: self.place, ..fresh };
    }

    /// Parses the text that [`Self::store`] wrote.
    pub(super) fn recalled(text: &str) -> Option<Self> {
        let mut words = text.split(' ');
        let (place, following) = (words.next()?, Self::open(words.next()?)?.ok()?);
        let place = place.parse().ok().filter(|place| *place < following.list.items.len());
        Some(Self { place, ..following })
    }

    /// Stores the list and the place for a reload. The items' addresses follow, by which a
    /// chapter's page leads on without the program (`web/runtime/chapters.js`).
    pub(crate) fn store(&self, store: &mut Store) {
        let place = self.place.map_or("-".to_owned(), |place| place.to_string());
        let items = self.list.items.iter().zip(&self.fragments);
        let addresses = items.map(|(item, it)| if is_known(&item.target) { it } else { "-" });
        let text = format!("{place} {} {}", self.link, Vec::from_iter(addresses).join(" "));
        store.put(&Kind::Place.slot(""), &text);
    }

    /// Finds the item that the page shows, preferring the one opened last. Returns whether `place`
    /// has changed.
    pub(crate) fn locate(&mut self, is_shown: &dyn Fn(&Target, &str) -> bool) -> bool {
        let mut indices = self.place.into_iter().chain(0..self.list.items.len());
        self.open = indices.find(|&it| is_shown(&self.list.items[it].target, &self.fragments[it]));
        self.open.is_some() && std::mem::replace(&mut self.place, self.open) != self.open
    }

    /// Lists the indices of the items that this version can open, from `first` on.
    pub(super) fn playable(&self, first: usize) -> impl Iterator<Item = usize> {
        (first..self.list.items.len()).filter(|index| is_known(&self.list.items[*index].target))
    }

    /// Tells whether an item is open, and none that can be opened follows it.
    pub(crate) fn is_at_last_item(&self) -> bool {
        self.open.is_some_and(|open| self.playable(open + 1).next().is_none())
    }

    /// Returns the progress key for an item that has no name of its own.
    pub(crate) fn record(&self, index: usize) -> String {
        let mut digest = Digest::new();
        digest.text(&self.fragments[index]);
        format!("item-{}", digest.value())
    }
}
