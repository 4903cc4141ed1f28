//! The keys that follow from a declared lab's table, and the parts of a lab's own keys.

use lockstep_core::lab::{Lab, LabConfig};
use lockstep_core::raft::store::Operation;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::MILLISECOND_US;

use crate::labs::declared::reach::running;
use crate::labs::declared::{Drawing, request};
use crate::labs::fault_keys::{crash_or_restart, partition_or_heal};
use crate::labs::play::Key;
use crate::player::interventions::verb::{self, Call};
use crate::shared::run::{Reason, Run};
use crate::shared::words::{Language, capitalised, say, words};

/// The most kinds of request that get a key.
const MAX_REQUESTS: usize = 3;

/// Lists a key for each kind of request, and those that crash and cut off the last server.
pub(super) fn of_table(
    run: &Run,
    language: Language,
    drawing: &(impl Drawing + ?Sized),
) -> Vec<Key> {
    let mut keys = Vec::new();
    if run.session.config().asks_store() {
        keys.extend([write(run, language, None), read(run, language, None).minor(true)]);
    } else {
        for kind in request::kinds(run, drawing).into_iter().take(MAX_REQUESTS) {
            let mut nodes = running(&run.scene.view);
            let verb = nodes.find_map(|it| request::verbs(run, language, it.node, &[kind]).pop());
            let label = capitalised(words(run.scene.lab).term(language, kind.1.name));
            let key =
                Key::calling(kind.1.name, &label, verb.map(|it| it.call).ok_or(Reason::IsDown));
            keys.push(key.minor(!keys.is_empty()));
        }
    }
    let last = last_server(run);
    keys.extend([crash(run, language, last), partition_or_heal(run, language, vec![last])]);
    keys
}

pub(crate) fn last_server(run: &Run) -> NodeId {
    NodeId(run.session.names().servers - 1)
}

/// Returns the key that crashes `node`, or restarts a node that is down.
pub(crate) fn crash(run: &Run, language: Language, node: NodeId) -> Key {
    let name = run.session.names().name(node);
    crash_or_restart(run, language, &say!(language, "Crash {name}"), Some(node))
}

/// Returns the key that writes a new value to the store, at `server` if the client can choose.
pub(crate) fn write(run: &Run, language: Language, server: Option<NodeId>) -> Key {
    let (key, value) = (verb::KEY, verb::next_value(run).to_string());
    let call = call(run, server, Operation::Put(key.into(), value.as_str().into()));
    Key::calling("write", &say!(language, "Write {key}={value}"), call)
}

/// Returns the key that reads from the store.
pub(crate) fn read(run: &Run, language: Language, server: Option<NodeId>) -> Key {
    let key = verb::KEY;
    Key::calling(
        "read",
        &say!(language, "Read {key}"),
        call(run, server, Operation::Get(key.into())),
    )
}

/// Gives an operation to the client that is least busy.
pub(crate) fn call(
    run: &Run,
    server: Option<NodeId>,
    operation: Operation,
) -> Result<Call, Reason> {
    let node = verb::client_for(run, server.unwrap_or(NodeId(0))).ok_or(Reason::ClientsBusy)?;
    let server = server.filter(|_| run.session.can_connect(node));
    Ok(Call { node, server, ask: operation.into() })
}

/// Returns a lab's default configuration with equal delays, in which messages move in rounds.
pub(crate) fn config_in_rounds(lab: Lab) -> LabConfig {
    const DELAY_US: u64 = 20 * MILLISECOND_US;
    let mut config = LabConfig::default_of(lab);
    (config.network.delay_min_us, config.network.delay_max_us) = (DELAY_US, DELAY_US);
    (config.sync_min_us, config.sync_max_us) = (MILLISECOND_US, MILLISECOND_US);
    config
}
