//! The checks of the echo challenge. They judge a reply when it is sent, because it may be lost.

use lockstep_kernel::shared_map::SharedMap;
use lockstep_kernel::time::MILLISECOND_US;
use lockstep_raft::store::Text;
use serde_json::Value as Json;

use super::{Finding, Requests};
use crate::node::{ECHO_SERVER, EchoServer, shortened};
use crate::{Activity, MessageKind};

/// The messages to the echo server that each request may cost at once.
const FREE_MESSAGES: u64 = 3;

/// The time after which an open request may cost another message.
const MESSAGE_EVERY_US: u64 = 20 * MILLISECOND_US;

#[derive(Clone, Debug, Default)]
pub(super) struct Echoes {
    /// The text of each request that has arrived, by its `id`.
    texts: SharedMap<u64, Text>,
    /// The arrival of each request without a reply.
    open_us: SharedMap<u64, u64>,
    /// The time for which requests have been open, summed up to `counted_us`.
    open_total_us: u64,
    counted_us: u64,
    sent: u64,
}

impl Echoes {
    pub(super) fn observe(
        &mut self,
        request: Option<&Json>,
        activity: &Activity,
        server: &EchoServer,
        now_us: u64,
    ) -> Option<Finding> {
        let passed_us = now_us - std::mem::replace(&mut self.counted_us, now_us);
        self.open_total_us += self.open_us.len() as u64 * passed_us;
        if let Some((id, text)) = request.and_then(|it| it["id"].as_u64().zip(it["text"].as_str()))
        {
            self.texts.insert(id, text.into());
            self.open_us.insert(id, now_us);
        }
        for (to, message) in &activity.sent {
            self.sent += u64::from(*to == ECHO_SERVER);
            if *to <= ECHO_SERVER || !message.is(MessageKind::Reply) {
                continue;
            }
            let reply = message.parsed();
            let known = reply["id"].as_u64().and_then(|id| Some((id, self.texts.get(&id)?)));
            let Some((id, text)) = known else { continue };
            let expected = server.token(text);
            if reply["token"] != *expected {
                let token = shortened(&reply["token"].to_string(), 40);
                return Some(Finding::WrongToken { id, token, expected: expected.into() });
            }
            self.open_us.remove(&id);
        }
        let requests = self.texts.len() as u64;
        let allowed = FREE_MESSAGES * requests + self.open_total_us / MESSAGE_EVERY_US;
        let (sent, open) = (self.sent, self.open_us.len() as u64);
        (sent > allowed).then_some(Finding::TooManyEchoes { sent, allowed, requests, open })
    }

    pub(super) fn requests(&self) -> Requests {
        let (begun, open) = (self.texts.len() as u64, self.open_us.len() as u64);
        Requests { begun, answered: begun - open, abandoned: 0 }
    }

    pub(super) fn oldest(&self) -> Option<(u64, Finding)> {
        let (&id, &arrived_us) = self.open_us.first()?;
        Some((arrived_us, Finding::NoReply { id, arrived_us }))
    }
}
