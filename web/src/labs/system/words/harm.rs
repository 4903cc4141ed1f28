//! The shop's failed checks as harm.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::system::checks::ShopCheck;
use lockstep_core::labs::system::ext::*;

use crate::shared::words::harm::{Failed, Harm};
use crate::shared::words::{Language, say};

pub(crate) fn of(language: Language, failed: &Failed<'_>) -> Option<Harm> {
    let check = failed.check.get::<ShopCheck>()?;
    let nodes = failed.nodes();
    let shop = *nodes.first()?;
    Some(Harm::Done(match check {
        ShopCheck::StockKept => {
            say!(language, "The store has let {shop} sell a piece that was not in stock.")
        }
        ShopCheck::SoldOnce => {
            say!(language, "The store has booked one order of {shop} as two sales.")
        }
        ShopCheck::ShippedWasSold => {
            say!(language, "The post has shipped an order that the store had not sold.")
        }
        ShopCheck::ShippedOnce => say!(language, "The post has shipped two parcels for one order."),
        ShopCheck::PriceWasTrue => old_price(language, failed, shop),
        ShopCheck::SoldIsShipped => {
            say!(language, "An order of {shop} is sold but in no queue, so it will never ship.")
        }
        ShopCheck::ShippedInTime => {
            say!(language, "An order of {shop} has not shipped in the promised time.")
        }
        ShopCheck::SoldOutWasTrue => {
            say!(language, "{shop} has told a customer “sold out”, although a piece was left.")
        }
        ShopCheck::ErrandUnderWay => say!(
            language,
            "An order of {shop} is stuck: it waits for an answer to a request that is not under \
             way."
        ),
        ShopCheck::RingRestored => {
            let brokers = language.list(&nodes[..nodes.len() - 1]);
            let text = say!(
                language,
                "The queue keeps {brokers} off its ring, although the detectors no longer \
                 report a failure."
            );
            return Some(Harm::Possible(text));
        }
        _ => return None,
    }))
}

/// Names both prices, while the view still has the order and its item has another price.
fn old_price(language: Language, failed: &Failed<'_>, shop: NodeName) -> String {
    let both = || {
        let (view, failed_us) = (&failed.view.system()?.shop, failed.failure.moment.time_us);
        let order = view.orders.iter().find(|it| it.shop == shop && it.began_us <= failed_us)?;
        let item = view.stock.iter().find(|it| Some(&it.name) == order.item.as_ref())?;
        let (old, price) = (order.price.filter(|old| *old != item.price)?, item.price);
        let item = language.item(&item.name);
        Some(say!(language, "{shop} charges {old} for the {item}, although it costs {price}."))
    };
    both().unwrap_or_else(|| say!(language, "{shop} has charged a price that no longer held."))
}
