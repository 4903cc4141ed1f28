//! The list that a student follows, and the position in it.

use lockstep_core::list::{List, Target};
use lockstep_core::sim::digest::Digest;

use crate::screens::list::is_known;
use crate::screens::list::work::Gathering;

/// The list that this tab follows.
#[derive(Debug)]
pub(crate) struct Following {
    pub(crate) list: List,
    /// The list's link, without `#`.
    pub(crate) link: String,
    /// The address of each item, without `#`.
    pub(crate) fragments: Vec<String>,
    /// The index of the item that was opened last.
    pub(super) place: Option<usize>,
    /// The index of the item that the page shows, if any.
    pub(crate) open: Option<usize>,
    /// Whether `open` is up to date for the current run.
    pub(crate) is_located: bool,
    pub(crate) gathering: Gathering,
    /// Whether the hand-in link is displayed for manual copying.
    pub(super) shows_hand_in: bool,
}

impl Following {
    pub(crate) fn new(list: List) -> Self {
        Self {
            link: list.link(),
            fragments: list.items.iter().map(|item| item.target.fragment()).collect(),
            list,
            place: None,
            open: None,
            is_located: false,
            gathering: Gathering::Stale,
            shows_hand_in: false,
        }
    }

    /// Parses the text that [`Self::stored`] wrote.
    pub(super) fn recalled(text: &str) -> Option<Self> {
        let mut words = text.split(' ');
        let (place, link) = (words.next()?, words.next()?);
        let list = List::read(link)?.ok()?;
        let place = place.parse().ok().filter(|place| *place < list.items.len());
        Some(Self { place, ..Self::new(list) })
    }

    /// Returns the text that restores the list and the place after a reload. The items' addresses
    /// follow, by which a chapter's page leads on without the program (`web/runtime/chapters.js`).
    pub(crate) fn stored(&self) -> String {
        let place = self.place.map_or("-".to_owned(), |place| place.to_string());
        let items = self.list.items.iter().zip(&self.fragments);
        let addresses = items.map(|(item, it)| if is_known(&item.target) { it } else { "-" });
        format!("{place} {} {}", self.link, Vec::from_iter(addresses).join(" "))
    }

    /// Finds the item that the page shows, preferring the one opened last. Returns whether `place`
    /// has changed.
    pub(crate) fn locate(&mut self, is_shown: &dyn Fn(&Target, &str) -> bool) -> bool {
        let mut indices = self.place.into_iter().chain(0..self.list.items.len());
        self.open = indices.find(|&it| is_shown(&self.list.items[it].target, &self.fragments[it]));
        self.open.is_some() && std::mem::replace(&mut self.place, self.open) != self.open
    }

    /// Marks the student's work as stale, so that it is read again before it is handed in.
    pub(crate) fn forget_work(&mut self) {
        (self.gathering, self.shows_hand_in) = (Gathering::Stale, false);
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

    /// Returns the student number if this list is a student's hand-in.
    pub(super) fn handed_in_by(&self) -> Option<&str> {
        let Target::Scenario(first) = &self.list.items.first()?.target else { return None };
        Some(&first.hand_in.as_ref()?.student)
    }
}
