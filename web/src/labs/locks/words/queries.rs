//! The questions and statements for the lock lab's queries.

use lockstep_core::lab::query::NOTHING;

use crate::shared::words::queries::Asked;
use crate::shared::words::{plural, say, tr};

impl Asked<'_> {
    /// Returns the question and the statement for a query about locks.
    pub(in crate::labs::locks) fn of_locks(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        // A bound such as "at least 5" ends with its number.
        let count = answer.rsplit(' ').next().and_then(|it| it.parse().ok()).unwrap_or(0_u64);
        let (who, named) = (language.named(answer), answer.split(' ').count());
        match word {
            "holder" => [
                say!(language, "Who holds {of}?"),
                match who {
                    None => say!(language, "nobody holds {of}"),
                    Some(who) => plural!(language, named, "{who} holds {of}", "{who} hold {of}"),
                },
            ],
            "queue" => [
                say!(language, "Who waits for {of}?"),
                match who {
                    None => say!(language, "nobody waits for {of}"),
                    Some(who) => {
                        plural!(language, named, "{who} waits for {of}", "{who} wait for {of}")
                    }
                },
            ],
            "token" => [
                say!(language, "Which token does the holder of {of} have?"),
                match answer {
                    NOTHING => say!(language, "nobody has a token for {of}"),
                    _ => say!(language, "the holder of {of} has token {answer}"),
                },
            ],
            "victim" => [
                tr!(language, "Who is aborted?").to_owned(),
                match who {
                    None => say!(language, "nobody is aborted"),
                    Some(who) => plural!(language, named, "{who} is aborted", "{who} are aborted"),
                },
            ],
            "refused" => [
                tr!(language, "Has the store refused a write?").to_owned(),
                language.either(
                    answer,
                    say!(language, "the store has refused a write"),
                    say!(language, "the store has not refused a write"),
                ),
            ],
            "waits" => [
                say!(language, "What is {of} waiting for?"),
                match answer {
                    NOTHING => {
                        say!(language, "{of} is not waiting for a lock")
                    }
                    _ => say!(language, "{of} waits for {answer}"),
                },
            ],
            "lost" => [
                say!(language, "How many updates of {of} are lost?"),
                match answer {
                    NOTHING => say!(language, "no updates of {of} are lost"),
                    _ => plural!(
                        language,
                        count,
                        "{answer} update of {of} is lost",
                        "{answer} updates of {of} are lost"
                    ),
                },
            ],
            "cycle" => [
                say!(language, "How many clients were in the longest deadlock?"),
                match answer {
                    "0" => say!(language, "there has been no deadlock"),
                    NOTHING => say!(language, "the longest deadlock involved no clients"),
                    _ => plural!(
                        language,
                        count,
                        "the longest deadlock involved {answer} client",
                        "the longest deadlock involved {answer} clients"
                    ),
                },
            ],
            _ => self.of_servers(),
        }
    }
}
