//! The questions and statements for the cache's queries.

use lockstep_core::lab::query::NOTHING;

use crate::shared::words::queries::Asked;
use crate::shared::words::{plural, say, tr};

impl Asked<'_> {
    /// Returns the question and the statement for a query about caches.
    pub(in crate::labs::cache) fn of_caches(&self) -> [String; 2] {
        let Self { language, word, about: [of, line, _], answer } = *self;
        // A bound such as "at least 5" ends with its number.
        let count = answer.rsplit(' ').next().and_then(|it| it.parse().ok()).unwrap_or(0_u64);
        match word {
            "state" => [
                say!(language, "What is the state of {line} in {of}?"),
                say!(language, "{line} is {answer} in {of}"),
            ],
            "copy" => [
                say!(language, "What value of {line} does {of} have?"),
                match answer {
                    NOTHING => say!(language, "{of} has no copy of {line}"),
                    _ => {
                        say!(language, "{of} has {line} = {answer}")
                    }
                },
            ],
            "memory" => [
                say!(language, "What is the value of {of} in memory?"),
                say!(language, "memory has {of} = {answer}"),
            ],
            "hit_rate" => [
                tr!(language, "What is the hit rate?").to_owned(),
                match answer {
                    NOTHING => say!(language, "there is no hit rate yet"),
                    _ => say!(language, "the hit rate is {answer}%"),
                },
            ],
            "accesses" => [
                say!(language, "How many reads and writes have begun?"),
                match answer {
                    NOTHING => {
                        say!(language, "no accesses have begun")
                    }
                    _ => plural!(
                        language,
                        count,
                        "{answer} access has begun",
                        "{answer} accesses have begun"
                    ),
                },
            ],
            _ => [
                tr!(language, "How many messages are in flight?").to_owned(),
                match answer {
                    NOTHING => say!(language, "no messages are in flight"),
                    _ => plural!(
                        language,
                        count,
                        "{answer} message is in flight",
                        "{answer} messages are in flight"
                    ),
                },
            ],
        }
    }
}
