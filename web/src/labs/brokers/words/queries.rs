//! What can be asked about a queue, in words.

use lockstep_core::lab::query::NOTHING;

use crate::words::queries::Asked;
use crate::words::queries::servers::count;
use crate::words::{plural, say};

impl Asked<'_> {
    /// Returns a question about a queue, and the statement of its answer.
    pub(in crate::labs::brokers) fn of_queue(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        let count = count(answer);
        match word {
            "state" => [
                say!(
                    language,
                    "What state is {of} in?",
                    "Apa status pesan {of}?",
                    context = "a queue's message"
                ),
                self.message_state(),
            ],
            "deliveries" => [
                say!(
                    language,
                    "How many times has {of} been delivered?",
                    "Berapa kali {of} dikirim?"
                ),
                match answer {
                    NOTHING => say!(
                        language,
                        "{of} has been delivered no times",
                        "{of} dikirim tidak ada kali"
                    ),
                    _ => plural!(
                        language,
                        count,
                        "{of} has been delivered {answer} time",
                        "{of} has been delivered {answer} times",
                        "{of} dikirim {answer} kali"
                    ),
                },
            ],
            "works" => [
                say!(
                    language,
                    "How many times has {of} been processed?",
                    "Berapa kali {of} diproses?"
                ),
                match answer {
                    NOTHING => say!(
                        language,
                        "{of} has been processed no times",
                        "{of} diproses tidak ada kali"
                    ),
                    _ => plural!(
                        language,
                        count,
                        "{of} has been processed {answer} time",
                        "{of} has been processed {answer} times",
                        "{of} diproses {answer} kali"
                    ),
                },
            ],
            "pocket" => [
                say!(
                    language,
                    "How many messages does {of} hold?",
                    "Berapa pesan yang dipegang {of}?"
                ),
                plural!(
                    language,
                    count,
                    "{of} holds {answer} message",
                    "{of} holds {answer} messages",
                    "{of} memegang {answer} pesan"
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
                say!(language, "Which broker delivers {of}?", "Broker mana yang mengirim {of}?"),
                match language.named(answer) {
                    Some(who) => plural!(
                        language,
                        count,
                        "{who} delivers {of}",
                        "{who} deliver {of}",
                        "{who} mengirim {of}"
                    ),
                    None => say!(language, "nobody delivers {of}", "tak ada yang mengirim {of}"),
                },
            ],
            "copies" => [
                say!(language, "Which brokers store {of}?", "Broker mana yang menyimpan {of}?"),
                match language.named(answer) {
                    Some(who) => plural!(
                        language,
                        count,
                        "{who} stores {of}",
                        "{who} store {of}",
                        "{who} menyimpan {of}"
                    ),
                    None => say!(language, "nobody stores {of}", "tak ada yang menyimpan {of}"),
                },
            ],
            "holder" => [
                say!(language, "Which consumer holds {of}?", "Consumer mana yang memegang {of}?"),
                match language.named(answer) {
                    Some(who) => plural!(
                        language,
                        count,
                        "{who} holds {of}",
                        "{who} hold {of}",
                        "{who} memegang {of}"
                    ),
                    None => say!(language, "nobody holds {of}", "tak ada yang memegang {of}"),
                },
            ],
            _ => [
                say!(language, "Which brokers are on the ring?", "Broker mana yang ada di ring?"),
                match language.named(answer) {
                    Some(who) => plural!(
                        language,
                        count,
                        "{who} is on the ring",
                        "{who} are on the ring",
                        "{who} ada di ring"
                    ),
                    None => say!(language, "nobody is on the ring", "tak ada yang ada di ring"),
                },
            ],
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

    /// Returns the question and the statement for a count over all messages.
    fn of_all_messages(&self) -> [String; 2] {
        let Self { language, word, answer, .. } = *self;
        let count = count(answer);
        match word {
            "waiting" => [
                say!(language, "How many messages are waiting?", "Berapa pesan yang menunggu?"),
                plural!(
                    language,
                    count,
                    "{answer} message is waiting",
                    "{answer} messages are waiting",
                    "{answer} pesan menunggu"
                ),
            ],
            "worked" => [
                say!(
                    language,
                    "How many times have messages been processed?",
                    "Berapa kali pesan diproses?"
                ),
                plural!(
                    language,
                    count,
                    "{answer} job run has finished",
                    "{answer} job runs have finished",
                    "{answer} kali pesan diproses"
                ),
            ],
            "done" => [
                say!(language, "How many messages are done?", "Berapa pesan yang selesai?"),
                plural!(
                    language,
                    count,
                    "{answer} message is done",
                    "{answer} messages are done",
                    "{answer} pesan selesai"
                ),
            ],
            "dead" => [
                say!(
                    language,
                    "How many messages are dead letters?",
                    "Berapa pesan yang menjadi dead letter?"
                ),
                plural!(
                    language,
                    count,
                    "{answer} message is a dead letter",
                    "{answer} messages are dead letters",
                    "{answer} pesan dead letter"
                ),
            ],
            "moved" => [
                say!(
                    language,
                    "How many messages have changed owner?",
                    "Berapa pesan yang berganti pemilik?"
                ),
                plural!(
                    language,
                    count,
                    "{answer} message has changed owner",
                    "{answer} messages have changed owner",
                    "{answer} pesan berganti pemilik"
                ),
            ],
            _ => [
                say!(
                    language,
                    "How many effects are in the ledger?",
                    "Berapa efek yang ada di ledger?"
                ),
                match answer {
                    NOTHING => say!(
                        language,
                        "no effects are in the ledger",
                        "tidak ada efek ada di ledger"
                    ),
                    _ => plural!(
                        language,
                        count,
                        "{answer} effect is in the ledger",
                        "{answer} effects are in the ledger",
                        "{answer} efek ada di ledger"
                    ),
                },
            ],
        }
    }
}
