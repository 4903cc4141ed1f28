//! What can be asked about a cluster and about the clients of its store, in words.

use lockstep_core::lab::query::NOTHING;

use crate::words::queries::Asked;
use crate::words::{choose, plural, say};

impl Asked<'_> {
    /// A question about servers or the store, and what is answered to it.
    pub(crate) fn of_servers(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        let nothing = answer == NOTHING;
        match word {
            "leader" => [
                choose!(language, "Who is the leader?", "Siapa leader-nya?").to_owned(),
                match language.named(answer) {
                    None => say!(language, "nobody leads", "tak ada yang memimpin"),
                    Some(who) => plural!(
                        language,
                        answer.split(' ').count(),
                        "{who} leads",
                        "{who} lead",
                        "{who} memimpin"
                    ),
                },
            ],
            "role" => [say!(language, "What is {of}'s role?", "Apa peran {of}?"), self.role()],
            "voted" => [
                say!(language, "Who did {of} vote for?", "Siapa yang dipilih {of}?"),
                match language.named(answer) {
                    None => say!(language, "{of} has not voted", "{of} belum memilih"),
                    Some(whom) => {
                        say!(language, "{of} has voted for {whom}", "{of} memilih {whom}")
                    }
                },
            ],
            "leaders" => [
                choose!(language, "Who claims to be leader?", "Siapa yang mengaku leader?")
                    .to_owned(),
                match language.named(answer) {
                    None => {
                        say!(language, "nobody claims to be leader", "tak ada yang mengaku leader")
                    }
                    Some(who) => plural!(
                        language,
                        answer.split(' ').count(),
                        "{who} claims to be leader",
                        "{who} claim to be leader",
                        "{who} mengaku leader"
                    ),
                },
            ],
            "voters" => [
                say!(
                    language,
                    "According to {of}, who may vote?",
                    "Menurut {of}, siapa yang boleh memilih?"
                ),
                match language.named(answer) {
                    None => say!(
                        language,
                        "according to {of}, nobody may vote",
                        "menurut {of}, tak ada yang boleh memilih"
                    ),
                    Some(who) => say!(
                        language,
                        "according to {of}, {who} may vote",
                        "menurut {of}, {who} boleh memilih"
                    ),
                },
            ],
            "snapshot" => [
                say!(
                    language,
                    "Where does {of}'s snapshot end?",
                    "Sampai entri mana snapshot {of}?",
                ),
                match nothing {
                    true => say!(language, "{of} has no snapshot", "{of} tidak punya snapshot"),
                    false => say!(
                        language,
                        "{of} has a snapshot up to entry {answer}",
                        "snapshot {of} sampai entri {answer}",
                    ),
                },
            ],
            "tuned" => [
                say!(language, "What is {of}'s tuned timeout?", "Berapa timeout adaptif {of}?"),
                match nothing {
                    true => {
                        say!(language, "{of} has no tuned timeout", "timeout {of} tidak adaptif")
                    }
                    false => say!(
                        language,
                        "{of}'s tuned timeout is {answer} ms",
                        "timeout adaptif {of} {answer} ms"
                    ),
                },
            ],
            "term" => [
                say!(language, "Which term is {of} in?", "Di term berapa {of}?"),
                say!(language, "{of} is in term {answer}", "{of} di term {answer}"),
            ],
            _ => self.of_logs(),
        }
    }

    fn of_logs(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        match word {
            "entries" => [
                say!(language, "How long is {of}'s log?", "Berapa panjang log {of}?"),
                match answer {
                    NOTHING => say!(
                        language,
                        "{of}'s log has no entries",
                        "log {of} berisi tidak ada entri"
                    ),
                    _ => plural!(
                        language,
                        count(answer),
                        "{of}'s log has {answer} entry",
                        "{of}'s log has {answer} entries",
                        "log {of} berisi {answer} entri"
                    ),
                },
            ],
            "committed" => [
                say!(
                    language,
                    "How many entries are committed?",
                    "Berapa entri yang sudah di-commit?"
                ),
                match answer {
                    NOTHING => say!(
                        language,
                        "no entries are committed",
                        "tidak ada entri sudah di-commit"
                    ),
                    _ => plural!(
                        language,
                        count(answer),
                        "{answer} entry is committed",
                        "{answer} entries are committed",
                        "{answer} entri sudah di-commit"
                    ),
                },
            ],
            "copies" => [
                say!(
                    language,
                    "How many servers store {of}'s request?",
                    "Berapa server yang menyimpan permintaan {of}?"
                ),
                match answer {
                    NOTHING => say!(
                        language,
                        "no servers store {of}'s request",
                        "tidak ada server menyimpan permintaan {of}"
                    ),
                    _ => plural!(
                        language,
                        count(answer),
                        "{answer} server stores {of}'s request",
                        "{answer} servers store {of}'s request",
                        "{answer} server menyimpan permintaan {of}"
                    ),
                },
            ],
            _ => self.of_store(),
        }
    }

    /// "n1 is a follower", "n1 leads".
    fn role(&self) -> String {
        let Self { language, about: [of, ..], answer, .. } = *self;
        match answer {
            "leader" => say!(language, "{of} is a leader", "{of} adalah leader"),
            "follower" => say!(language, "{of} is a follower", "{of} adalah follower"),
            "candidate" => say!(language, "{of} is a candidate", "{of} adalah candidate"),
            "paused" => say!(language, "{of} is paused", "{of} dijeda"),
            _ => say!(language, "{of} is down", "{of} mati"),
        }
    }

    fn of_store(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        match word {
            "kept" => [
                say!(
                    language,
                    "Is {of}'s last request committed?",
                    "Apakah permintaan terakhir {of} di-commit?",
                ),
                language.either(
                    answer,
                    say!(language, "{of}'s request is committed", "permintaan {of} di-commit"),
                    say!(
                        language,
                        "{of}'s request is not committed",
                        "permintaan {of} tidak di-commit",
                    ),
                ),
            ],
            "told" => [
                say!(language, "What answer did {of} get?", "Apa jawaban untuk {of}?"),
                match answer {
                    NOTHING | "nothing yet" => {
                        say!(language, "{of} is waiting for an answer", "{of} menunggu jawaban")
                    }
                    "unknown" => say!(
                        language,
                        "{of} does not know its request's outcome",
                        "{of} tidak tahu hasil permintaannya",
                    ),
                    _ => {
                        say!(
                            language,
                            "{of} got the answer: {answer}",
                            "{of} mendapat jawaban: {answer}"
                        )
                    }
                },
            ],
            "answered" => [
                say!(language, "Did {of} get an answer?", "Apakah {of} mendapat jawaban?"),
                language.either(
                    answer,
                    say!(language, "{of} has an answer", "{of} mendapat jawaban"),
                    say!(language, "{of} has no answer", "{of} tidak mendapat jawaban"),
                ),
            ],
            "outcome" => self.outcome(),
            "latency" => [
                say!(language, "How long did {of} wait, in ms?", "Berapa ms {of} menunggu?"),
                match answer {
                    NOTHING => say!(language, "{of} has no answer", "{of} tidak mendapat jawaban"),
                    _ => say!(
                        language,
                        "{of}'s request took {answer} ms",
                        "permintaan {of} butuh {answer} ms",
                    ),
                },
            ],
            "survivors" => [
                say!(
                    language,
                    "How many servers are outside the largest place?",
                    "Berapa server yang ada di luar tempat terbesar?",
                ),
                match answer {
                    NOTHING => say!(language, "no server has a place", "server tak punya tempat"),
                    _ => plural!(
                        language,
                        count(answer),
                        "{answer} server is outside the largest place",
                        "{answer} servers are outside the largest place",
                        "{answer} server ada di luar tempat terbesar"
                    ),
                },
            ],
            _ => self.value(),
        }
    }

    /// What became of one request.
    fn outcome(&self) -> [String; 2] {
        let Self { language, about: [of, number, _], answer, .. } = *self;
        let question = say!(
            language,
            "What happened to {of}'s request {number}?",
            "Apa hasil permintaan ke-{number} {of}?"
        );
        let statement = match answer {
            NOTHING => say!(
                language,
                "{of}'s request {number} is never sent",
                "permintaan ke-{number} {of} tidak dikirim"
            ),
            "committed" => say!(
                language,
                "{of}'s request {number} is committed, but not answered",
                "permintaan ke-{number} {of} di-commit, tetapi tak dijawab"
            ),
            "uncommitted" => say!(
                language,
                "{of}'s request {number} is not committed",
                "permintaan ke-{number} {of} tidak di-commit"
            ),
            "unanswered" => say!(
                language,
                "{of}'s request {number} is not answered",
                "permintaan ke-{number} {of} tidak dijawab"
            ),
            _ => say!(
                language,
                "{of}'s request {number} is answered: {answer}",
                "permintaan ke-{number} {of} dijawab: {answer}"
            ),
        };
        [question, statement]
    }

    /// The value of something: "x = 5".
    #[must_use]
    pub(crate) fn value(&self) -> [String; 2] {
        let Self { language, about: [of, ..], answer, .. } = *self;
        let statement = match answer {
            NOTHING => say!(language, "{of} has no value", "{of} tidak punya nilai"),
            _ => format!("{of} = {answer}"),
        };
        [say!(language, "What is the value of {of}?", "Berapa nilai {of}?"), statement]
    }
}

/// Returns the number that an answer such as "at least 5" ends with, or 0 if there is none.
pub(crate) fn count(answer: &str) -> u64 {
    answer.split(' ').next_back().and_then(|number| number.parse().ok()).unwrap_or(0)
}
