//! The questions and statements for the queue's queries.

use lockstep_core::lab::query::NOTHING;

use crate::shared::words::queries::Asked;
use crate::shared::words::queries::servers::count;
use crate::shared::words::{plural, say};

impl Asked<'_> {
    /// Returns a question about a queue, and the statement of its answer.
    pub(in crate::labs::queue) fn of_queue(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        let count = count(answer);
        match word {
            "state" => [
                say!(language, "What state is {of} in?", context = "a queue's message"),
                self.message_state(),
            ],
            "deliveries" => [
                say!(language, "How many times has {of} been delivered?"),
                match answer {
                    NOTHING => say!(language, "{of} has been delivered no times"),
                    _ => plural!(
                        language,
                        count,
                        "{of} has been delivered {answer} time",
                        "{of} has been delivered {answer} times"
                    ),
                },
            ],
            "works" => [
                say!(language, "How many times has {of} been processed?"),
                match answer {
                    NOTHING => say!(language, "{of} has been processed no times"),
                    _ => plural!(
                        language,
                        count,
                        "{of} has been processed {answer} time",
                        "{of} has been processed {answer} times"
                    ),
                },
            ],
            "pocket" => [
                say!(language, "How many messages does {of} hold?"),
                plural!(
                    language,
                    count,
                    "{of} holds {answer} message",
                    "{of} holds {answer} messages"
                ),
            ],
            "owner" | "copies" | "holder" | "members" => self.of_queue_nodes(),
            _ => self.of_all_messages(),
        }
    }

    /// Does the same for a query whose answer names nodes.
    fn of_queue_nodes(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        let count = answer.split(' ').count();
        match word {
            "owner" => [
                say!(language, "Which broker delivers {of}?"),
                match language.named(answer) {
                    Some(who) => {
                        plural!(language, count, "{who} delivers {of}", "{who} deliver {of}")
                    }
                    None => say!(language, "nobody delivers {of}"),
                },
            ],
            "copies" => [
                say!(language, "Which brokers store {of}?"),
                match language.named(answer) {
                    Some(who) => plural!(language, count, "{who} stores {of}", "{who} store {of}"),
                    None => say!(language, "nobody stores {of}"),
                },
            ],
            "holder" => [
                say!(language, "Which consumer holds {of}?"),
                match language.named(answer) {
                    Some(who) => plural!(language, count, "{who} holds {of}", "{who} hold {of}"),
                    None => say!(language, "nobody holds {of}"),
                },
            ],
            _ => [
                say!(language, "Which brokers are on the ring?"),
                match language.named(answer) {
                    Some(who) => {
                        plural!(language, count, "{who} is on the ring", "{who} are on the ring")
                    }
                    None => say!(language, "nobody is on the ring"),
                },
            ],
        }
    }

    fn message_state(&self) -> String {
        let Self { language, about: [of, ..], answer, .. } = *self;
        match answer {
            "waiting" => say!(language, "{of} is waiting"),
            "out" => say!(language, "{of} is with a consumer"),
            "done" => say!(language, "{of} is done"),
            "dead" => say!(language, "{of} is a dead letter"),
            NOTHING => say!(language, "{of} does not exist yet"),
            _ => say!(language, "{of} is lost"),
        }
    }

    /// Returns the question and the statement for a count over all messages.
    fn of_all_messages(&self) -> [String; 2] {
        let Self { language, word, answer, .. } = *self;
        let count = count(answer);
        match word {
            "waiting" => [
                say!(language, "How many messages are waiting?"),
                plural!(
                    language,
                    count,
                    "{answer} message is waiting",
                    "{answer} messages are waiting"
                ),
            ],
            "worked" => [
                say!(language, "How many times have messages been processed?"),
                plural!(
                    language,
                    count,
                    "{answer} job run has finished",
                    "{answer} job runs have finished"
                ),
            ],
            "done" => [
                say!(language, "How many messages are done?"),
                plural!(language, count, "{answer} message is done", "{answer} messages are done"),
            ],
            "dead" => [
                say!(language, "How many messages are dead letters?"),
                plural!(
                    language,
                    count,
                    "{answer} message is a dead letter",
                    "{answer} messages are dead letters"
                ),
            ],
            "throughput" => [
                say!(language, "How many messages were finished in the last second?"),
                plural!(
                    language,
                    count,
                    "{answer} message was finished in the last second",
                    "{answer} messages were finished in the last second"
                ),
            ],
            "moved" => [
                say!(language, "How many messages have changed owner?"),
                plural!(
                    language,
                    count,
                    "{answer} message has changed owner",
                    "{answer} messages have changed owner"
                ),
            ],
            _ => [
                say!(language, "How many effects are in the ledger?"),
                match answer {
                    NOTHING => say!(language, "no effects are in the ledger"),
                    _ => plural!(
                        language,
                        count,
                        "{answer} effect is in the ledger",
                        "{answer} effects are in the ledger"
                    ),
                },
            ],
        }
    }
}
