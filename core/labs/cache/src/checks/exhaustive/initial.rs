//! The initial state of the search.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::failure::has_lease;
use super::global::{Flights, Global};
use super::known::Known;
use super::local::Local;
use super::{LINES, MAX_CACHES, Model};
use crate::protocol::bus::Bus;
use crate::protocol::controller::CacheController;
use crate::protocol::home::Home;
use crate::protocol::outlet::Effects;
use crate::protocol::placement::Placement;
use crate::protocol::table::Interconnect;

impl Global {
    /// Returns the initial state, and the catalogue of its node states.
    pub(super) fn initial(model: &Model) -> (Self, Known) {
        let Model { interconnect, caches, lines, features, bugs, failures, .. } = *model;
        let placement = Placement { interconnect, caches, homes: 1, gap: 0 };
        let cache = |node| {
            let mut cache = CacheController::new(node, placement, lines, features);
            cache.setup_mut().bugs = bugs;
            cache
        };
        let mut all: Vec<_> = placement.caches().map(cache).collect();
        let node = NodeId(caches);
        let memory = match interconnect {
            Interconnect::Directory => {
                let mut home = Home::new(node, placement, lines, features);
                home.setup_mut().bugs = bugs;
                if home.setup().variant().leases {
                    open_sessions(&mut home, &mut all);
                }
                Local::Home(home)
            }
            Interconnect::Bus => {
                let mut bus = Bus::new(node, placement, lines, features);
                bus.setup_mut().bugs = bugs;
                Local::Bus(bus)
            }
        };
        let (mut known, mut locals) = (Known::new(), [0; MAX_CACHES + 1]);
        for (number, local) in
            locals.iter_mut().zip(all.into_iter().map(Local::Cache).chain([memory]))
        {
            *number = known.locals.number(local);
        }
        let state = Self {
            locals,
            caches,
            lines,
            flights: Flights::default(),
            truth: [Some(0); LINES],
            once: [None; MAX_CACHES],
            down: NodeSet::EMPTY,
            lapsed: NodeSet::EMPTY,
            failures,
            wrong: None,
        };
        (state, known)
    }
}

/// Gives every cache a lease before the search begins.
fn open_sessions(home: &mut Home, caches: &mut [CacheController]) {
    let (mut effects, node) = (Effects::default(), home.setup().node);
    home.attend(&mut effects);
    for cache in &mut *caches {
        cache.attend(&mut effects);
    }
    let hellos: Vec<_> = (0..).map(NodeId).zip(effects.sent()).collect();
    assert_eq!(hellos.len(), caches.len(), "each says hello");
    for (from, (_, hello)) in hellos {
        let mut answer = Effects::default();
        home.receive(from, hello, &mut answer);
        for (to, message) in answer.sent() {
            caches[to.index()].receive(node, message, &mut effects);
        }
    }
    assert!(caches.iter().all(has_lease), "each has its lease");
}
