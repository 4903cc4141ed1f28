//! The fixed texts of the whole system.

use crate::shared::words::{Language, tr};

/// A fixed text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SystemWord {
    All,
    Layers,
    Shop,
    Item,
    Line,
    Price,
    Sold,
    Order,
    State,
    Follow,
    Began,
    Stored,
    Parcels,
    Workers,
    Shops,
    WorkersEffect,
    ShopsEffect,
    MachinesEffect,
    LoadEffect,
    Signs,
    HowToOrder,
    Hint,
    Quiz,
}

impl Language {
    /// A fixed text of the whole system.
    pub(crate) fn system(self, word: SystemWord) -> &'static str {
        match word {
            SystemWord::All => tr!(self, "all", context = "all layers"),
            SystemWord::Layers => tr!(self, "Layer"),
            SystemWord::Shop => tr!(self, "Shop"),
            SystemWord::Item => tr!(self, "Item"),
            SystemWord::Line => tr!(self, "Cache line"),
            SystemWord::Price => tr!(self, "Price"),
            SystemWord::Sold => tr!(self, "Sold"),
            SystemWord::Order => tr!(self, "Order", context = "noun: a purchase"),
            SystemWord::State => tr!(self, "State"),
            SystemWord::Follow => tr!(self, "Follow this order"),
            SystemWord::Began => tr!(self, "Started"),
            SystemWord::Stored => tr!(self, "Message stored"),
            SystemWord::Parcels => tr!(self, "Parcels"),
            SystemWord::Workers => tr!(self, "workers"),
            SystemWord::Shops => tr!(self, "shops"),
            SystemWord::WorkersEffect => {
                tr!(self, "Workers take orders from the queue and pack them.")
            }
            SystemWord::ShopsEffect => {
                tr!(self, "Shops place orders. At most eight machines, workers and shops in total.")
            }
            SystemWord::MachinesEffect => {
                tr!(self, "Each machine runs Raft, locks, a cache, a queue and failure detectors.")
            }
            SystemWord::LoadEffect => tr!(
                self,
                "Time between a shop's automatic orders. Leave empty for manual orders only.",
            ),
            SystemWord::Signs => {
                tr!(self, "M\u{a0}modified · E\u{a0}exclusive · S\u{a0}shared · I\u{a0}invalid")
            }
            SystemWord::HowToOrder => tr!(
                self,
                "Use Script to place an order, and select the order's name to follow it. To change \
                 a price, write to its line in Cache.",
            ),
            SystemWord::Hint => tr!(
                self,
                "Select a machine and crash it: its card shows what each layer loses. Select a \
                 row's name to expand the row.",
            ),
            SystemWord::Quiz => tr!(
                self,
                "The shop has one planted bug. Sell out an item, change a price, or pause or crash \
                 the shop or the post office until a check fails. Then name the bug.",
            ),
        }
    }
}
