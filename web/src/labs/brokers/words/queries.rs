//! What can be asked about a queue, in words.

use lockstep_core::lab::query::NOTHING;

use crate::words::queries::Asked;
use crate::words::{choose, say};

impl Asked<'_> {
    /// A question about a queue, and what is answered to it.
    pub(in crate::labs::brokers) fn of_queue(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], .. } = *self;
        match word {
            "state" => [
                say!(language, "What state is {of} in?", "Apa status pesan {of}?"),
                self.message_state(),
            ],
            "owner" => [
                say!(language, "Which broker delivers {of}?", "Broker mana yang mengirim {of}?"),
                format!("{} {of}", self.who(["delivers", "deliver", "mengirim"])),
            ],
            "copies" => [
                say!(language, "Which brokers store {of}?", "Broker mana yang menyimpan {of}?"),
                format!("{} {of}", self.who(["stores", "store", "menyimpan"])),
            ],
            "deliveries" => [
                say!(
                    language,
                    "How many times has {of} been delivered?",
                    "Berapa kali {of} dikirim?",
                ),
                {
                    let times = self.how_many(["time", "times", "kali"]);
                    say!(language, "{of} has been delivered {times}", "{of} dikirim {times}")
                },
            ],
            "works" => [
                say!(
                    language,
                    "How many times has {of} been processed?",
                    "Berapa kali {of} diproses?",
                ),
                {
                    let times = self.how_many(["time", "times", "kali"]);
                    say!(language, "{of} has been processed {times}", "{of} diproses {times}")
                },
            ],
            "holder" => [
                say!(language, "Which consumer holds {of}?", "Consumer mana yang memegang {of}?"),
                format!("{} {of}", self.who(["holds", "hold", "memegang"])),
            ],
            "pocket" => [
                say!(
                    language,
                    "How many messages does {of} hold?",
                    "Berapa pesan yang dipegang {of}?",
                ),
                {
                    let messages = self.how_many(["message", "messages", "pesan"]);
                    say!(language, "{of} holds {messages}", "{of} memegang {messages}")
                },
            ],
            "members" => [
                choose!(
                    language,
                    "Which brokers are on the ring?",
                    "Broker mana yang ada di ring?",
                )
                .to_owned(),
                self.who(["is on the ring", "are on the ring", "ada di ring"]),
            ],
            _ => self.of_all_messages(),
        }
    }

    fn message_state(&self) -> String {
        let Self { language, about: [of, ..], answer, .. } = *self;
        match answer {
            "waiting" => say!(language, "{of} is waiting", "{of} menunggu"),
            "out" => say!(language, "{of} is with a consumer", "{of} ada di consumer"),
            "done" => say!(language, "{of} is done", "{of} selesai"),
            "dead" => say!(language, "{of} is a dead letter", "{of} menjadi dead letter"),
            NOTHING => say!(language, "{of} does not exist yet", "{of} belum ada"),
            _ => say!(language, "{of} is lost", "{of} hilang"),
        }
    }

    /// How many there are of something.
    fn of_all_messages(&self) -> [String; 2] {
        let (question, words) = match self.word {
            "waiting" => (
                choose!(
                    self.language,
                    "How many messages are waiting?",
                    "Berapa pesan yang menunggu?",
                ),
                ["message is waiting", "messages are waiting", "pesan menunggu"],
            ),
            "worked" => (
                choose!(
                    self.language,
                    "How many times have messages been processed?",
                    "Berapa kali pesan diproses?",
                ),
                ["job run has finished", "job runs have finished", "kali pesan diproses"],
            ),
            "done" => (
                choose!(self.language, "How many messages are done?", "Berapa pesan yang selesai?"),
                ["message is done", "messages are done", "pesan selesai"],
            ),
            "dead" => (
                choose!(
                    self.language,
                    "How many messages are dead letters?",
                    "Berapa pesan yang menjadi dead letter?",
                ),
                ["message is a dead letter", "messages are dead letters", "pesan dead letter"],
            ),
            "moved" => (
                choose!(
                    self.language,
                    "How many messages have changed owner?",
                    "Berapa pesan yang berganti pemilik?",
                ),
                [
                    "message has changed owner",
                    "messages have changed owner",
                    "pesan berganti pemilik",
                ],
            ),
            _ => (
                choose!(
                    self.language,
                    "How many effects are in the ledger?",
                    "Berapa efek yang ada di ledger?",
                ),
                ["effect is in the ledger", "effects are in the ledger", "efek ada di ledger"],
            ),
        };
        [question.to_owned(), self.how_many(words)]
    }
}
