//! How nodes use the [store](crate::protocol::store), the optional durable memory behind the homes.
//!
//! A home's *uplink* is its connection to the store. It renews the home's lease, and holds back
//! messages to caches until the store has saved the state that they depend on (output commit).

use lockstep_kernel::process::{Context, NodeId};

use super::context::{Common, OutletAdapter};
use super::packet::Timer;
use super::{HomeNode, LinkLayer, Node, NodeSettings};
use crate::protocol::address::Words;
use crate::protocol::message::Message;
use crate::protocol::outlet::Outlet;
use crate::protocol::setup::NodeConfig;
use crate::protocol::store::uplink::Uplink;
use crate::protocol::store::{Store, StoreMessage};

/// The store as a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StoreNode {
    pub(super) store: Store,
    pub(super) common: Common,
}

impl NodeSettings {
    /// Creates the nodes of a run whose memory is kept on the node `store` and starts as `memory`.
    /// The store comes last.
    ///
    /// # Panics
    /// If a number is out of bounds, or `memory` has fewer lines than the settings say.
    #[must_use]
    pub fn nodes_with_store(&self, store: NodeId, memory: &[Words]) -> Vec<Node> {
        let mut nodes = self.nodes();
        for node in &mut nodes {
            match node {
                Node::Cache(cache) => cache.controller.use_store(store),
                Node::Home(HomeNode { home, common }) => {
                    home.preset(memory);
                    common.uplink = Some(Box::new(Uplink::new(store, home, common.starts)));
                }
                Node::Bus(_) | Node::Store(_) => {}
            }
        }
        let store = Store::new(NodeConfig::new(store, self.placement, self.features), memory);
        let common = Common::new(&Self { links: LinkLayer::Bare, ..*self });
        nodes.push(Node::Store(Box::new(StoreNode { store, common })));
        nodes
    }
}

impl StoreNode {
    /// Reassigns the lines of homes that have been silent for too long, and sets the timer for the
    /// next check.
    pub(super) fn check_homes(&mut self, context: &mut Context<'_, Node>) {
        let now_us = context.steady_now_us();
        let delay_us =
            self.store.check_homes(now_us, &mut OutletAdapter::new(context, &mut self.common));
        context.set_steady_timer(Timer::Duty, delay_us);
    }
}

impl HomeNode {
    /// Returns the home after a crash. Without a store, its memory and directory survive.
    pub(super) fn recovered(&self) -> Self {
        let mut common = self.common.recovered(self.home.setup().placement.nodes());
        let Some(uplink) = &self.common.uplink else {
            return Self { home: self.home.clone(), common };
        };
        let home = self.home.emptied();
        common.uplink = Some(Box::new(Uplink::new(uplink.store, &home, common.starts)));
        Self { home, common }
    }

    /// Renews the home's lease at the store if that is due, and sets the timer for the next time.
    pub(super) fn renew_lease(&mut self, context: &mut Context<'_, Node>) {
        let Some(uplink) = &mut self.common.uplink else { return };
        let ((request, delay_us), store) =
            (uplink.timeout(&self.home, context.steady_now_us()), uplink.store);
        if let Some(request) = request {
            OutletAdapter::new(context, &mut self.common).send_unlinked(store, request);
        }
        context.set_steady_timer(Timer::Renewal, delay_us);
    }

    /// Tells the uplink that the home has started, or that settings have changed.
    pub(super) fn adjust_lease(&mut self, slept: bool, context: &mut Context<'_, Node>) {
        if let Some(uplink) = &mut self.common.uplink {
            uplink.adjust(&self.home, slept, context.steady_now_us());
        }
        self.renew_lease(context);
    }

    /// Runs after the home has handled an event: sends all its lines to the store if any has
    /// changed, and sends the messages that the uplink no longer holds back.
    pub(super) fn commit_output(&mut self, context: &mut Context<'_, Node>) {
        let Some(mut uplink) = self.common.uplink.take() else { return };
        let now_us = context.steady_now_us();
        // The uplink is out of `common` here, so `kernel.send` does not hold messages back again.
        let mut kernel = OutletAdapter::new(context, &mut self.common);
        if uplink.seal(&self.home) {
            kernel.send_unlinked(uplink.store, uplink.request(&self.home, now_us));
        }
        while let Some((to, message)) = uplink.release(now_us) {
            kernel.send(to, message);
        }
        self.common.uplink = Some(uplink);
    }

    fn receive_from_store(&mut self, message: &StoreMessage, context: &mut Context<'_, Node>) {
        let StoreMessage::Saved { stamp, assignment, lines } = message else { return };
        if !self.common.uplink.as_mut().is_some_and(|uplink| uplink.confirm(*stamp)) {
            return;
        }
        let lost =
            self.home.follow(assignment, lines, &mut OutletAdapter::new(context, &mut self.common));
        // These lines have moved away: messages held back for them are out of date.
        if let Some(uplink) = self.common.uplink.as_mut().filter(|_| lost != 0) {
            uplink.drop_held(
                |held| matches!(held, Message::Coherence { line, .. } if lost & line.bit() != 0),
            );
        }
    }
}

impl Node {
    /// Returns the store, if this node is the store.
    #[must_use]
    pub fn store(&self) -> Option<&Store> {
        if let Self::Store(node) = self { Some(&node.store) } else { None }
    }

    /// Returns the store for modification, if this node is the store.
    pub fn store_mut(&mut self) -> Option<&mut Store> {
        if let Self::Store(node) = self { Some(&mut node.store) } else { None }
    }

    /// Handles a message to or from the store.
    pub(super) fn receive_store_traffic(
        &mut self,
        from: NodeId,
        message: &StoreMessage,
        context: &mut Context<'_, Self>,
    ) {
        match self {
            Self::Home(home) => home.receive_from_store(message, context),
            Self::Store(node) => {
                let now_us = context.steady_now_us();
                node.store.receive(
                    from,
                    message,
                    now_us,
                    &mut OutletAdapter::new(context, &mut node.common),
                );
            }
            Self::Cache(_) | Self::Bus(_) => {}
        }
    }
}
