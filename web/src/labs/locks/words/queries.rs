//! What can be asked about locks, in words.

use lockstep_core::lab::query::NOTHING;

use crate::words::queries::Asked;
use crate::words::{choose, plural, say};

impl Asked<'_> {
    /// A question about locks, and what is answered to it.
    pub(in crate::labs::locks) fn of_locks(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        // A bound such as "at least 5" ends with its number.
        let count = answer.rsplit(' ').next().and_then(|it| it.parse().ok()).unwrap_or(0_u64);
        let (who, named) = (language.named(answer), answer.split(' ').count());
        match word {
            "holder" => [
                say!(language, "Who holds {of}?", "Siapa yang memegang {of}?"),
                match who {
                    None => say!(language, "nobody holds {of}", "tak ada yang memegang {of}"),
                    Some(who) => plural!(
                        language,
                        named,
                        "{who} holds {of}",
                        "{who} hold {of}",
                        "{who} memegang {of}"
                    ),
                },
            ],
            "queue" => [
                say!(language, "Who waits for {of}?", "Siapa yang menunggu {of}?"),
                match who {
                    None => say!(language, "nobody waits for {of}", "tak ada yang menunggu {of}"),
                    Some(who) => plural!(
                        language,
                        named,
                        "{who} waits for {of}",
                        "{who} wait for {of}",
                        "{who} menunggu {of}"
                    ),
                },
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
                match who {
                    None => say!(language, "nobody is aborted", "tak ada yang dibatalkan"),
                    Some(who) => plural!(
                        language,
                        named,
                        "{who} is aborted",
                        "{who} are aborted",
                        "{who} dibatalkan"
                    ),
                },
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
                match answer {
                    NOTHING => say!(
                        language,
                        "no updates of {of} are lost",
                        "tidak ada pembaruan {of} hilang"
                    ),
                    _ => plural!(
                        language,
                        count,
                        "{answer} update of {of} is lost",
                        "{answer} updates of {of} are lost",
                        "{answer} pembaruan {of} hilang"
                    ),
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
                    NOTHING => say!(
                        language,
                        "the longest deadlock involved no clients",
                        "deadlock terpanjang melibatkan tidak ada klien"
                    ),
                    _ => plural!(
                        language,
                        count,
                        "the longest deadlock involved {answer} client",
                        "the longest deadlock involved {answer} clients",
                        "deadlock terpanjang melibatkan {answer} klien"
                    ),
                },
            ],
            _ => self.of_servers(),
        }
    }
}
