//! The verbs of the queue lab: Send, Leave and Rejoin.

use lockstep_core::labs::brokers::protocol::message::Order;
use lockstep_core::sim::process::NodeId;

use crate::labs::brokers::form::PutForm;
use crate::labs::brokers::own;
use crate::player::interventions::{Tool, Verb};
use crate::shared::run::Run;
use crate::shared::words::{Language, tr};

/// Lists the verbs of a node. A broker's Send goes to the first producer that runs.
pub(super) fn of(run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
    let view = own(&run.scene.view);
    if let Some(consumer) = view.consumers.iter().find(|consumer| consumer.node == node) {
        return vec![if consumer.there {
            Verb::new(tr!(language, "Leave", context = "verb: leave the queue"), node, Order::Leave)
        } else {
            Verb::new(tr!(language, "Rejoin"), node, Order::Join)
        }];
    }
    let is_broker = node.0 < run.session.names().servers;
    let mut producers = view.producers.iter().filter(|it| it.up && !it.paused);
    let send = producers.find(|it| is_broker || it.node == node).and_then(|producer| {
        let form = PutForm::of(producer.node);
        let verb = Verb::new(tr!(language, "Send"), producer.node, form.order()?);
        Some(verb.changed_by(form.body.clone(), Tool::of_lab(producer.node, form)))
    });
    send.into_iter().collect()
}
