//! What can be asked about locks, in words.

use lockstep_core::lab::query::NOTHING;

use crate::words::queries::Asked;
use crate::words::{choose, say};

impl Asked<'_> {
    /// A question about locks, and what is answered to it.
    pub(in crate::labs::locks) fn of_locks(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        match word {
            "holder" => [
                say!(language, "Who holds {of}?", "Siapa yang memegang {of}?"),
                format!("{} {of}", self.who(["holds", "hold", "memegang"])),
            ],
            "queue" => [
                say!(language, "Who waits for {of}?", "Siapa yang menunggu {of}?"),
                format!("{} {of}", self.who(["waits for", "wait for", "menunggu"])),
            ],
            "token" => [
                say!(
                    language,
                    "Which token does the holder of {of} have?",
                    "Berapa token milik pemegang {of}?",
                ),
                match answer {
                    NOTHING => say!(
                        language,
                        "nobody has a token for {of}",
                        "tak ada yang punya token untuk {of}",
                    ),
                    _ => say!(
                        language,
                        "the holder of {of} has token {answer}",
                        "pemegang {of} punya token {answer}",
                    ),
                },
            ],
            "victim" => [
                choose!(language, "Who is aborted?", "Siapa yang dibatalkan?").to_owned(),
                self.who(["is aborted", "are aborted", "dibatalkan"]),
            ],
            "refused" => [
                choose!(
                    language,
                    "Has the store refused a write?",
                    "Apakah penyimpanan pernah menolak penulisan?",
                )
                .to_owned(),
                language.either(
                    answer,
                    say!(
                        language,
                        "the store has refused a write",
                        "penyimpanan menolak penulisan",
                    ),
                    say!(
                        language,
                        "the store has not refused a write",
                        "penyimpanan tidak menolak penulisan",
                    ),
                ),
            ],
            "waits" => [
                say!(language, "What is {of} waiting for?", "Apa yang ditunggu {of}?"),
                match answer {
                    NOTHING => {
                        say!(language, "{of} is not waiting for a lock", "{of} tidak menunggu lock")
                    }
                    _ => say!(language, "{of} waits for {answer}", "{of} menunggu {answer}"),
                },
            ],
            "lost" => [
                say!(
                    language,
                    "How many updates of {of} are lost?",
                    "Berapa pembaruan {of} yang hilang?",
                ),
                {
                    let updates = self.how_many(["update", "updates", "pembaruan"]);
                    let are = if updates.ends_with('s') { "are" } else { "is" };
                    say!(language, "{updates} of {of} {are} lost", "{updates} {of} hilang")
                },
            ],
            "cycle" => [
                say!(
                    language,
                    "How many clients were in the longest deadlock?",
                    "Berapa klien yang terlibat dalam deadlock terpanjang?",
                ),
                match answer {
                    "0" => say!(language, "there has been no deadlock", "belum ada deadlock"),
                    _ => {
                        let clients = self.how_many(["client", "clients", "klien"]);
                        say!(
                            language,
                            "the longest deadlock involved {clients}",
                            "deadlock terpanjang melibatkan {clients}",
                        )
                    }
                },
            ],
            _ => self.of_servers(),
        }
    }
}
