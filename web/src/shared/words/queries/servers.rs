//! The questions and statements for queries about a cluster and its store's clients.

use lockstep_core::lab::query::NOTHING;

use crate::shared::words::queries::Asked;
use crate::shared::words::{plural, say, tr};

impl Asked<'_> {
    /// Returns the question and the statement for a query about servers or the store.
    pub(crate) fn of_servers(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        let nothing = answer == NOTHING;
        match word {
            "leader" => [
                tr!(language, "Who is the leader?").to_owned(),
                match language.named(answer) {
                    None => say!(language, "nobody leads"),
                    Some(who) => {
                        plural!(language, answer.split(' ').count(), "{who} leads", "{who} lead")
                    }
                },
            ],
            "role" => [say!(language, "What is {of}'s role?"), self.role()],
            "voted" => [
                say!(language, "Who did {of} vote for?"),
                match language.named(answer) {
                    None => say!(language, "{of} has not voted"),
                    Some(whom) => {
                        say!(language, "{of} has voted for {whom}")
                    }
                },
            ],
            "leaders" => [
                tr!(language, "Who claims to be leader?").to_owned(),
                match language.named(answer) {
                    None => {
                        say!(language, "nobody claims to be leader")
                    }
                    Some(who) => plural!(
                        language,
                        answer.split(' ').count(),
                        "{who} claims to be leader",
                        "{who} claim to be leader"
                    ),
                },
            ],
            "voters" => [
                say!(language, "According to {of}, who may vote?"),
                match language.named(answer) {
                    None => say!(language, "according to {of}, nobody may vote"),
                    Some(who) => say!(language, "according to {of}, {who} may vote"),
                },
            ],
            "snapshot" => [
                say!(language, "Where does {of}'s snapshot end?"),
                match nothing {
                    true => say!(language, "{of} has no snapshot"),
                    false => say!(language, "{of} has a snapshot up to entry {answer}"),
                },
            ],
            "tuned" => [
                say!(language, "What is {of}'s tuned timeout?"),
                match nothing {
                    true => {
                        say!(language, "{of} has no tuned timeout")
                    }
                    false => say!(language, "{of}'s tuned timeout is {answer} ms"),
                },
            ],
            "term" => [
                say!(language, "Which term is {of} in?"),
                say!(language, "{of} is in term {answer}"),
            ],
            _ => self.of_logs(),
        }
    }

    fn of_logs(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        match word {
            "entries" => [
                say!(language, "How long is {of}'s log?"),
                match answer {
                    NOTHING => say!(language, "{of}'s log has no entries"),
                    _ => plural!(
                        language,
                        count(answer),
                        "{of}'s log has {answer} entry",
                        "{of}'s log has {answer} entries"
                    ),
                },
            ],
            "committed" => [
                say!(language, "How many entries are committed?"),
                match answer {
                    NOTHING => say!(language, "no entries are committed"),
                    _ => plural!(
                        language,
                        count(answer),
                        "{answer} entry is committed",
                        "{answer} entries are committed"
                    ),
                },
            ],
            "copies" => [
                say!(language, "How many servers store {of}'s request?"),
                match answer {
                    NOTHING => say!(language, "no servers store {of}'s request"),
                    _ => plural!(
                        language,
                        count(answer),
                        "{answer} server stores {of}'s request",
                        "{answer} servers store {of}'s request"
                    ),
                },
            ],
            _ => self.of_store(),
        }
    }

    /// States a role: "n1 is a follower", "n1 leads".
    fn role(&self) -> String {
        let Self { language, about: [of, ..], answer, .. } = *self;
        match answer {
            "leader" => say!(language, "{of} is a leader"),
            "follower" => say!(language, "{of} is a follower"),
            "candidate" => say!(language, "{of} is a candidate"),
            "paused" => say!(language, "{of} is paused"),
            _ => say!(language, "{of} is down"),
        }
    }

    fn of_store(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        match word {
            "kept" => [
                say!(language, "Is {of}'s last request committed?"),
                language.either(
                    answer,
                    say!(language, "{of}'s request is committed"),
                    say!(language, "{of}'s request is not committed"),
                ),
            ],
            "told" => [
                say!(language, "What answer did {of} get?"),
                match answer {
                    NOTHING | "nothing yet" => {
                        say!(language, "{of} is waiting for an answer")
                    }
                    "unknown" => say!(language, "{of} does not know its request's outcome"),
                    _ => {
                        say!(language, "{of} got the answer: {answer}")
                    }
                },
            ],
            "answered" => [
                say!(language, "Did {of} get an answer?"),
                language.either(
                    answer,
                    say!(language, "{of} has an answer"),
                    say!(language, "{of} has no answer"),
                ),
            ],
            "outcome" => self.outcome(),
            "latency" => [
                say!(language, "How long did {of} wait, in ms?"),
                match answer {
                    NOTHING => say!(language, "{of} has no answer"),
                    _ => say!(language, "{of}'s request took {answer} ms"),
                },
            ],
            "survivors" => [
                say!(language, "How many servers are outside the largest place?"),
                match answer {
                    NOTHING => say!(language, "no server has a place"),
                    _ => plural!(
                        language,
                        count(answer),
                        "{answer} server is outside the largest place",
                        "{answer} servers are outside the largest place"
                    ),
                },
            ],
            _ => self.value(),
        }
    }

    /// States the outcome of a request.
    fn outcome(&self) -> [String; 2] {
        let Self { language, about: [of, number, _], answer, .. } = *self;
        let question = say!(language, "What happened to {of}'s request {number}?");
        let statement = match answer {
            NOTHING => say!(language, "{of}'s request {number} is never sent"),
            "committed" => say!(language, "{of}'s request {number} is committed, but not answered"),
            "uncommitted" => say!(language, "{of}'s request {number} is not committed"),
            "unanswered" => say!(language, "{of}'s request {number} is not answered"),
            _ => say!(language, "{of}'s request {number} is answered: {answer}"),
        };
        [question, statement]
    }

    /// States a value: "x = 5".
    #[must_use]
    pub(crate) fn value(&self) -> [String; 2] {
        let Self { language, about: [of, ..], answer, .. } = *self;
        let statement = match answer {
            NOTHING => say!(language, "{of} has no value"),
            _ => format!("{of} = {answer}"),
        };
        [say!(language, "What is the value of {of}?"), statement]
    }
}

/// Returns the number that an answer such as "at least 5" ends with, or 0 if there is none.
pub(crate) fn count(answer: &str) -> u64 {
    answer.split(' ').next_back().and_then(|number| number.parse().ok()).unwrap_or(0)
}
