//! What can be asked about caches, in words.

use lockstep_core::lab::query::NOTHING;

use crate::words::queries::Asked;
use crate::words::{choose, plural, say};

impl Asked<'_> {
    /// A question about caches, and what is answered to it.
    pub(in crate::labs::cache) fn of_caches(&self) -> [String; 2] {
        let Self { language, word, about: [of, line, _], answer } = *self;
        // A bound such as "at least 5" ends with its number.
        let count = answer.rsplit(' ').next().and_then(|it| it.parse().ok()).unwrap_or(0_u64);
        match word {
            "state" => [
                say!(
                    language,
                    "What is the state of {line} in {of}?",
                    "Apa status {line} di {of}?",
                ),
                say!(language, "{line} is {answer} in {of}", "{line} berstatus {answer} di {of}"),
            ],
            "copy" => [
                say!(
                    language,
                    "What value of {line} does {of} have?",
                    "Berapa nilai {line} di {of}?",
                ),
                match answer {
                    NOTHING => say!(
                        language,
                        "{of} has no copy of {line}",
                        "{of} tidak punya salinan {line}"
                    ),
                    _ => {
                        say!(language, "{of} has {line} = {answer}", "{of} punya {line} = {answer}")
                    }
                },
            ],
            "memory" => [
                say!(
                    language,
                    "What is the value of {of} in memory?",
                    "Berapa nilai {of} di memori?",
                ),
                say!(language, "memory has {of} = {answer}", "memori berisi {of} = {answer}"),
            ],
            "hit_rate" => [
                choose!(language, "What is the hit rate?", "Berapa rasio hit-nya?").to_owned(),
                match answer {
                    NOTHING => say!(language, "there is no hit rate yet", "belum ada rasio hit"),
                    _ => say!(language, "the hit rate is {answer}%", "rasio hit {answer}%"),
                },
            ],
            "accesses" => [
                say!(
                    language,
                    "How many reads and writes have begun?",
                    "Berapa akses baca dan tulis yang sudah dimulai?",
                ),
                match answer {
                    NOTHING => {
                        say!(language, "no accesses have begun", "tidak ada akses sudah dimulai")
                    }
                    _ => plural!(
                        language,
                        count,
                        "{answer} access has begun",
                        "{answer} accesses have begun",
                        "{answer} akses sudah dimulai"
                    ),
                },
            ],
            _ => [
                choose!(
                    language,
                    "How many messages are in flight?",
                    "Berapa pesan yang sedang dikirim?",
                )
                .to_owned(),
                match answer {
                    NOTHING => say!(
                        language,
                        "no messages are in flight",
                        "tidak ada pesan sedang dikirim"
                    ),
                    _ => plural!(
                        language,
                        count,
                        "{answer} message is in flight",
                        "{answer} messages are in flight",
                        "{answer} pesan sedang dikirim"
                    ),
                },
            ],
        }
    }
}
