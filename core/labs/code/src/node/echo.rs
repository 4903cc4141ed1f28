//! The built-in server of the echo challenge.

use lockstep_framework::lab::declared::Shape;
use lockstep_kernel::digest::Digest;
use lockstep_kernel::process::NodeId;
use serde_json::json;

use super::{Context, Message};

/// A server that answers `echo` with a token, which the user's code cannot compute by itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct EchoServer {
    secret: Option<u64>,
    pub(super) echoes: u64,
}

impl EchoServer {
    pub(super) fn start(&mut self, context: &mut Context<'_>) {
        self.secret.get_or_insert_with(|| context.random_between(0, 0, u32::MAX.into()));
    }

    /// Returns the token for a text.
    pub(crate) fn token(&self, text: &str) -> String {
        let mut digest = Digest::new();
        digest.word(self.secret.unwrap_or(0));
        digest.text(text);
        format!("t{:05x}", digest.value() >> 44)
    }

    pub(super) fn receive(&mut self, from: NodeId, message: &Message, context: &mut Context<'_>) {
        if *message.kind != *"echo" {
            return;
        }
        let echo = message.parsed();
        let token = json!(self.token(echo["text"].as_str().unwrap_or_default()));
        let json = format!(r#"{{"type":"echoed","id":{},"token":{token}}}"#, echo["id"]).into();
        self.echoes += 1;
        let (step, shape) = (context.event().step(), Shape::Diamond);
        context
            .send(from, Message { kind: "echoed".into(), json, line: 0, file: None, step, shape });
    }
}
