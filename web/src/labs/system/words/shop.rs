//! The note in a card's head, and the two lines of a shop's card on a phone, where that card stands
//! below the table.

use lockstep_core::lab::Lab;

use crate::labs::system::words::cell::{Card, Line, Toned, listed};
use crate::labs::system::words::machine::state_tone;
use crate::shared::words::say;

/// The number of accesses from which a shop's hit rate is shown.
const MIN_ACCESSES_COUNTED: u64 = 10;

impl Card<'_> {
    /// Joins the first `count` texts of this node's cell in each of these rows.
    fn joined(&self, rows: &[(Lab, usize)]) -> String {
        let lines =
            rows.iter().flat_map(|(lab, count)| self.cell(*lab, false).into_iter().take(*count));
        let texts =
            lines.filter_map(|it| if let Line::Text(_, text) = it { Some(text) } else { None });
        texts.collect::<Vec<_>>().join(" · ")
    }

    /// Returns the text after the shop's name: its last order and that order's state.
    pub(crate) fn shop_title(&self) -> String {
        self.joined(&[(Lab::Raft, 2)])
    }

    /// Returns the note at the end of a card's head: the one node to which a link is cut, a
    /// shop's hit rate or last price while the cache's row is `open`, or else the node's trade.
    pub(crate) fn note(&self, open: Option<Lab>) -> Toned {
        let Self { language, view, system, node, name } = *self;
        let links = view.cuts.iter().filter(|(from, to)| name == *from || name == *to);
        let peers = listed(links.map(|(from, to)| if *from == name { *to } else { *from }));
        if !peers.is_empty() && !peers.contains(' ') {
            return ("aside bad", say!(language, "cut: {peers}"));
        }
        let cache = system.cache.caches.get(node.index()).filter(|_| open == Some(Lab::Cache));
        match cache.map(|it| (it.hits, it.hits + it.misses)) {
            Some((hits, accesses @ MIN_ACCESSES_COUNTED..)) => {
                let percent = 100 * hits / accesses;
                ("aside good", say!(language, "{percent}% hits"))
            }
            Some(_) if let Some(price) = self.last_price() => {
                ("aside", say!(language, "price {price}"))
            }
            _ => ("aside", language.trade(name).to_owned()),
        }
    }

    fn last_price(&self) -> Option<String> {
        let order = self.system.shop.orders.iter().find(|order| order.shop == self.name)?;
        order.price.map(|price| price.to_string())
    }

    /// Returns the second line: what the last order has of each layer, or the shop's copies while
    /// the cache's row is `open`.
    pub(crate) fn shop_line(&self, open: Option<Lab>) -> Line {
        let cache = self.system.cache.caches.get(self.node.index());
        let Some(cache) = cache.filter(|it| it.up && open == Some(Lab::Cache)) else {
            let rows = [(Lab::Locks, 1), (Lab::Cache, 2), (Lab::Brokers, 1)];
            return Line::Text("minor", self.joined(&rows));
        };
        let tiles = self.system.cache.lines.iter().take(3).map(|line| {
            let copy = cache.copies.iter().find(|copy| copy.line == line.line);
            let letter = copy.and_then(|copy| copy.state.get(..1)).unwrap_or("I");
            let value = copy.and_then(|copy| copy.words.first()).filter(|_| letter != "I");
            let value = value.map(|value| format!(" {value}")).unwrap_or_default();
            (state_tone(letter), format!("{}: {letter}{value}", self.item(&line.name)))
        });
        Line::Tiles(3, tiles.collect())
    }
}
