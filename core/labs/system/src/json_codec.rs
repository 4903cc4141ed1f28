//! The JSON codec for the whole system: the shop, and each layer in the format of its own lab.

use std::any::Any;

use lockstep_framework::format::lazy::LazyJson;
use lockstep_framework::format::reader::{Fields, Reader};
use lockstep_framework::format::{Constraint, ErrorKind, InputError, Kind};
use lockstep_framework::lab::json_codec::JsonCodec;
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_framework::lab::{Lab, LabConfig, Session};
use lockstep_framework::registry::view::{Serializable, seen_as};
use serde_json::{Map, Value};

use super::LAYERS;
use super::config::{Item, own, own_mut};
use super::view::ItemView;
use crate::SystemView;
use crate::ext::*;

/// This lab's JSON codec.
pub struct SystemCodec;

/// The instance of this lab's JSON codec.
pub static JSON_CODEC: SystemCodec = SystemCodec;

/// The layers' topology fields. This lab derives them from `machines`, `workers` and `shops`.
const DERIVED: [&str; 11] = [
    "servers",
    "clients",
    "groups",
    "caches",
    "homes",
    "bus",
    "brokers",
    "consumers",
    "producers",
    "ledger",
    "nodes",
];

/// The requests of each layer. A `put` may have a `work` field, so the queue must come before the
/// detectors.
const VERBS: [(Lab, &[&str]); 4] = [
    (Lab::Locks, &["run", "stop", "extend"]),
    (Lab::Cache, &["read", "write", "cas", "own", "evict", "flush", "invalidate"]),
    (Lab::Queue, &["put", "leave", "join", "add", "remove", "take", "ack"]),
    (Lab::Detectors, &["work", "ask"]),
];

/// An accessor for a numeric field of an item.
type Number = fn(&mut Item) -> &mut u32;

/// The fields that give a number for each item.
const OF_ITEMS: [(&str, Number); 2] =
    [("pieces", |item| &mut item.pieces), ("prices", |item| &mut item.price)];

impl JsonCodec for SystemCodec {
    fn read(&self, fields: &Fields<'_>, config: &mut LabConfig) -> Result<(), InputError> {
        if let Some(name) = DERIVED.into_iter().find(|name| fields.has(name)) {
            let problem =
                fields.require(name)?.problem(ErrorKind::OutOfBounds(Constraint::BelongToLab));
            return Err(problem.instead(["machines", "workers", "shops"].map(Into::into).into()));
        }
        let mut size = own(config).size();
        // Row `machines` of `system/config`: The number of machines, 2 to 5. Machines, workers and
        // shops are at most 8 in total, and replace the layers' own node counts. Default: 3.
        fields.read("machines", &mut size.machines, Reader::few)?;
        // Row `workers` of `system/config`: The number of workers, at least 1. Default: 2.
        fields.read("workers", &mut size.workers, Reader::few)?;
        // Row `shops` of `system/config`: The number of shops, at least 1. Default: 1.
        fields.read("shops", &mut size.shops, Reader::few)?;
        size.check().map_err(|problem| InputError::of_config("config.", problem))?;
        config.resize_system(size);
        // Row `resources` of `system/config`: The items for sale. The first item's price is in
        // cache line `x`, the second's in `y`, and so on. Each cache has room for the three default
        // prices, so a rush on them hits 99 % of the time.
        // Default: `["book", "pen", "cup"]`.
        // Row `lines` of `system/config`: The number of cache lines: at least one per item, at most
        // 16. Default: 3.
        // Row `load` of `system/config`: `{"every": "120ms"}` makes each idle shop order a random
        // item. Default: none.
        // Row `reliable_links` of `system/config`: As in the cache lab. With datagrams, the cache
        // always uses reliable links.
        LAYERS.iter().try_for_each(|lab| lab.json_codec().read(fields, config))
    }

    fn read_named(&self, fields: &Fields<'_>, config: &mut LabConfig) -> Result<(), InputError> {
        // Row `pieces` of `system/config`: The initial stock, by item, as in `{"book": 1}`.
        // Default: 10 each, which a rush sells out in about 3 s.
        // Row `prices` of `system/config`: The initial price in each item's line, by item. Default:
        // 12, 3, 7, and then 5.
        let own = own_mut(config);
        let names: Vec<&str> = own.locks.resources.iter().map(AsRef::as_ref).collect();
        for (field, number) in OF_ITEMS {
            let Some(field) = fields.get(field) else { continue };
            for (name, value) in field.fields()?.all() {
                let place = names.iter().position(|known| *known == name);
                let place =
                    place.ok_or_else(|| value.unknown(name, &names, ErrorKind::NoSuchName))?;
                *number(&mut own.items[place]) = value.narrow()?;
            }
        }
        LAYERS.iter().try_for_each(|lab| lab.json_codec().read_named(fields, config))
    }

    fn write(&self, config: &LabConfig, defaults: &LabConfig, object: &mut Map<String, Value>) {
        LAYERS.iter().for_each(|lab| lab.json_codec().write(config, defaults, object));
        for (name, in_queue) in
            [("machines", "brokers"), ("workers", "consumers"), ("shops", "producers")]
        {
            if let Some(count) = object.get(in_queue).cloned() {
                object.insert(name.to_owned(), count);
            }
        }
        object.retain(|name, _| !DERIVED.contains(&name.as_str()));
        for (field, number) in OF_ITEMS {
            let mut differing = Map::new();
            for ((name, mut item), mut defaults) in own(config).goods().zip(own(defaults).items) {
                if number(&mut item) != number(&mut defaults) {
                    differing.insert(name.to_string(), (*number(&mut item)).into());
                }
            }
            if !differing.is_empty() {
                object.insert(field.to_owned(), differing.into());
            }
        }
    }

    fn read_ask(&self, fields: &Fields<'_>, config: &LabConfig) -> Result<AnyRequest, InputError> {
        // Row `"client": "c1", "run": "SCRIPT"` of `system/choices`: Places an order at the shop
        // `c1`. The script of a plain order is
        // `lock book x; ask price book; write below 10; ask send`.
        // Row `"client": "n1", "write": ["x", 15]` of `system/choices`: Sets the first item's price
        // to 15 through the cache of `n1`. `client` also accepts the other requests of the lock,
        // cache, queue and detector labs.
        match VERBS.iter().find(|(_, verbs)| verbs.iter().any(|verb| fields.has(verb))) {
            Some((lab, _)) => lab.json_codec().read_ask(fields, config),
            None => {
                let all = VERBS.map(|(_, verbs)| verbs).concat();
                Err(fields.only(&all, Kind::Order).expect_err("none of them is there"))
            }
        }
    }

    /// Summarizes the final state of each layer, and the stock.
    fn ending(&self, session: &Session) -> Vec<String> {
        let view = session.view(0);
        let stock = view.system().into_iter().flat_map(|system| &system.shop.stock);
        let item = |ItemView { name, pieces, sold, price, .. }: &ItemView| {
            format!("{name} pieces={pieces} sold={sold} price={price}")
        };
        LAYERS
            .iter()
            .flat_map(|lab| lab.json_codec().ending(session))
            .chain(stock.map(item))
            .collect()
    }

    fn history<'a>(&self, session: &'a Session) -> Option<(&'static str, LazyJson<'a>)> {
        Lab::Locks.json_codec().history(session)
    }
}

/// Returns one of the lab's views as a value that can be written.
#[must_use]
pub fn serializable(view: &dyn Any) -> Option<&dyn Serializable> {
    seen_as::<SystemView>(view)
}
