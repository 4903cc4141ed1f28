//! Message delivery through the link layer.
//!
//! The link layer (see `links`) sits between the protocol and the network. Each kind of link layer
//! handles a broken connection differently:
//!
//! - With *resumption*, a break loses nothing. New messages wait. On the next connection, both ends
//!   report how many messages they have handled, and the rest are resent. If a lease expires first,
//!   its session ends as usual, and that session's late messages are ignored. To keep its lease if
//!   possible, a cache renews as soon as a home is reachable again.
//! - With *reliable links*, the node does not notice a break: the links retransmit.
//! - With *neither*, messages in flight are lost. With leases, the cache ends its session with the
//!   home, because it cannot know which copies the directory records. If a message from another
//!   cache was lost, it retries after two leases. Without leases, it may wait for ever.
//!
//! Resumption and reliable links both tell a node when a peer has restarted and lost its state (a
//! *reset*). They drop the unhandled messages that were meant for the peer's previous
//! *incarnation*, the one before the restart. If that peer is a home, a cache ends its session with
//! it. A home need do nothing: either the restarted cache begins a new session, or the old one
//! times out.

use lockstep_kernel::process::{Context, NodeId};
use lockstep_kernel::reliable::Action;
use lockstep_kernel::resumption::{Resume, Resumption};

use super::context::OutletAdapter;
use super::links::Links;
use super::packet::Packet;
use super::{BusNode, Common, HomeNode, Node, clock};
use crate::protocol::message::Message;

impl Node {
    /// Handles an incoming packet.
    pub(super) fn receive_packet(
        &mut self,
        from: NodeId,
        packet: Packet,
        context: &mut Context<'_, Self>,
    ) {
        let Common { links, actions, .. } = self.common_mut();
        match (packet, links) {
            (Packet::Plain(message), Links::Resumable(streams)) => {
                if let Some(handled) = streams.handles(from) {
                    context.send(from, Packet::Handled(handled));
                }
                self.deliver(from, message, context);
            }
            (Packet::Plain(message), _) => self.deliver(from, message, context),
            (Packet::Framed(frame), Links::Reliable(links)) => {
                links.receive(from, frame, clock::now_us(context), actions);
            }
            (Packet::Resume(resume), _) => self.resume(from, resume, context),
            (Packet::Handled(handled), Links::Resumable(streams)) => streams.learn(from, handled),
            (Packet::Store(message), _) => self.receive_store_traffic(from, &message, context),
            // A packet of another kind of link layer: cannot occur, as all peers use the same kind.
            (Packet::Framed(_) | Packet::Handled(_), _) => {}
        }
    }

    /// Tells the other caches that this cache has restarted. Otherwise each one's first message
    /// over a reliable link would go to the previous incarnation, and block a line for several
    /// leases.
    ///
    /// Applies only if homes share machines with caches (`gap > 0`). In the cache lab they do not,
    /// and the extra messages would change how its saved runs replay.
    pub(super) fn announce_restart(&mut self, context: &Context<'_, Self>) {
        let (node, placement) = (self.setup().node, self.setup().placement);
        if let Common { links: Links::Reliable(links), actions, starts: 2.., .. } =
            self.common_mut()
            && placement.gap > 0
        {
            for other in (0..placement.caches).map(NodeId).filter(|other| *other != node) {
                links.hail(other, clock::now_us(context), actions);
            }
        }
    }

    /// Handles a broken connection to `peer`.
    pub(super) fn handle_disconnect(&mut self, peer: NodeId, context: &mut Context<'_, Self>) {
        match &mut self.common_mut().links {
            Links::Bare => self.report_lost_messages(peer, context),
            Links::Resumable(streams) => streams.disconnected(peer),
            Links::Reliable(_) => {}
        }
    }

    /// Handles a new connection to `peer`.
    pub(super) fn handle_connect(&mut self, peer: NodeId, context: &mut Context<'_, Self>) {
        match &mut self.common_mut().links {
            Links::Resumable(streams) => {
                let resume = streams.connected(peer);
                context.send(peer, Packet::Resume(resume));
            }
            Links::Bare => self.request_lease(peer, context),
            Links::Reliable(_) => {}
        }
    }

    /// Handles a peer's count of handled messages, and resends the rest.
    fn resume(&mut self, from: NodeId, resume: Resume, context: &mut Context<'_, Self>) {
        let Links::Resumable(streams) = &mut self.common_mut().links else { return };
        let Resumption { is_reset, again } = streams.resume(from, resume);
        for message in again {
            context.send(from, Packet::Plain(message));
        }
        if is_reset {
            self.report_lost_messages(from, context);
        } else {
            self.request_lease(from, context);
        }
    }

    /// Makes a cache renew its lease at `peer`, which is reachable again.
    fn request_lease(&mut self, peer: NodeId, context: &mut Context<'_, Self>) {
        if let Self::Cache(cache) = self {
            cache.request_lease(peer, context);
        }
    }

    /// Executes the queued actions of reliable links, including any that these cause in turn.
    pub(super) fn run_link_actions(&mut self, context: &mut Context<'_, Self>) {
        while !self.common().actions.is_empty() {
            for action in std::mem::take(&mut self.common_mut().actions) {
                match action {
                    Action::Send { to, frame } => context.send(to, Packet::Framed(frame)),
                    Action::Deliver { from, message } => self.deliver(from, message, context),
                    Action::Reset { peer } => self.report_lost_messages(peer, context),
                }
            }
            self.continue_work(context);
        }
    }

    fn deliver(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match self {
            Self::Cache(cache) => cache.receive(from, message, context),
            Self::Home(HomeNode { home, common }) => {
                home.receive(from, message, &mut OutletAdapter::new(context, common));
            }
            Self::Bus(BusNode { bus, common }) => {
                bus.receive(from, message, &mut OutletAdapter::new(context, common));
            }
            Self::Store(_) => {}
        }
    }

    /// Tells a cache that messages in flight to or from `peer` are lost.
    fn report_lost_messages(&mut self, peer: NodeId, context: &mut Context<'_, Self>) {
        if let Self::Cache(cache) = self {
            cache.disconnected(peer, context);
        }
    }
}
