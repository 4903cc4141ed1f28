//! The end of a random run: the nemesis heals everything and places an order, which the check
//! `shop_recovers` judges.

use lockstep_framework::lab::Choice;
use lockstep_framework::lab::faults::{LabRun, Nemesis};
use lockstep_kernel::process::NodeId;
use lockstep_locks::protocol::client::Client;
use lockstep_locks::protocol::payload::Request;
use lockstep_queue::protocol::message::Request as QueueRequest;

use super::checks::{ShopMonitor, does_other_work};
use super::config::{Size, own};
use super::monitor::{SystemMonitor, layers};

/// Heals all faults, ends other work, and waits for an order of the item with the most stock.
pub(super) fn close(nemesis: &mut Nemesis, run: &mut LabRun) {
    let Size { machines, workers, shops } = own(&nemesis.profile.config).size();
    nemesis.heal(run, false);
    for node in (machines..machines + workers).map(NodeId) {
        if layers(&run.world, node).queue.consumer().is_some_and(|it| !it.is_subscribed()) {
            nemesis.act(run, Choice::Operate { node, operation: QueueRequest::Join.into() });
        }
    }
    if !shop(run).promises_recovery() {
        return;
    }
    for node in (machines..machines + workers + shops).map(NodeId) {
        if !end_other_work(nemesis, run, node) {
            return;
        }
    }
    nemesis.wait_while(run, |run| shop(run).has_other_work());
    let left = shop(run).stock().map(|(pieces, sold, _)| pieces.saturating_sub(sold));
    let orders = own(&nemesis.profile.config).orders().zip(left);
    let (order, _) = orders.max_by_key(|(_, left)| *left).expect("the shop has an item");
    let node = NodeId(machines + workers);
    nemesis.act(run, Choice::Operate { node, operation: Request::Run(order).into() });
    // Under load, the shop first finishes the order that it has.
    let is_queued = |run: &LabRun| client(run, node).waiting().next().is_some();
    nemesis.wait_while(run, |run| is_queued(run) && shop(run).promises_recovery());
    let placed = layers(&run.world, node).till().and_then(|till| Some(till.open()?.id));
    nemesis.wait_while(run, |run| placed.is_some_and(|order| shop(run).awaits(order)));
}

fn client(run: &LabRun, node: NodeId) -> &Client {
    let locks = layers(&run.world, node).locks.as_ref();
    locks.and_then(|party| party.0.client()).expect("workers and shops are lock clients")
}

fn shop(run: &LabRun) -> &ShopMonitor {
    &run.monitor.own_as::<SystemMonitor>().expect("it is the whole system").shop
}

/// Stops a client's scripts until none is queued and at most a plain order runs. Returns `false` if
/// a script does not end.
fn end_other_work(nemesis: &mut Nemesis, run: &mut LabRun, node: NodeId) -> bool {
    let to_stop = |run: &LabRun| {
        let client = client(run, node);
        let current = client.current()?;
        (does_other_work(current) || client.waiting().next().is_some()).then(|| current.number())
    };
    while let Some(transaction) = to_stop(run) {
        nemesis.act(run, Choice::Operate { node, operation: Request::Stop.into() });
        nemesis.wait_while(run, |run| to_stop(run) == Some(transaction));
        if to_stop(run) == Some(transaction) {
            return false;
        }
    }
    true
}
