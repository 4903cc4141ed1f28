//! What can be asked about a cluster and about the clients of its store, in words.

use lockstep_core::lab::query::NOTHING;

use crate::words::queries::Asked;
use crate::words::{choose, say};

impl Asked<'_> {
    /// A question about servers or the store, and what is answered to it.
    pub(crate) fn of_servers(&self) -> [String; 2] {
        let Self { language, word, about: [of, ..], answer } = *self;
        let nothing = answer == NOTHING;
        match word {
            "leader" => [
                choose!(language, "Who leads?", "Siapa yang memimpin?").to_owned(),
                self.who(["leads", "lead", "memimpin"]),
            ],
            "role" => {
                [say!(language, "Which role does {of} have?", "Apa peran {of}?"), self.role()]
            }
            "voted" => [
                say!(language, "Whom has {of} voted for?", "Siapa yang dipilih {of}?"),
                match language.named(answer) {
                    None => say!(language, "{of} has not voted", "{of} belum memilih"),
                    Some(whom) => {
                        say!(language, "{of} has voted for {whom}", "{of} memilih {whom}")
                    }
                },
            ],
            "leaders" => [
                choose!(language, "Who believes that it leads?", "Siapa yang merasa memimpin?")
                    .to_owned(),
                self.who(["believes that it leads", "believe that they lead", "merasa memimpin"]),
            ],
            "voters" => [
                say!(language, "Who may vote, to {of}?", "Menurut {of}, siapa yang boleh memilih?"),
                {
                    let whom = self.who(["may vote", "may vote", "boleh memilih"]);
                    say!(language, "to {of}, {whom}", "menurut {of}, {whom}")
                },
            ],
            "snapshot" => [
                say!(
                    language,
                    "Up to which entry does {of} have a snapshot?",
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
            "term" => [
                say!(language, "Which term is {of} in?", "Di term berapa {of}?"),
                say!(language, "{of} is in term {answer}", "{of} di term {answer}"),
            ],
            "entries" => {
                [say!(language, "How long is the log of {of}?", "Berapa panjang log {of}?"), {
                    let entries = self.how_many(["entry", "entries", "entri"]);
                    say!(language, "the log of {of} has {entries}", "log {of} berisi {entries}")
                }]
            }
            "committed" => [
                choose!(
                    language,
                    "How many entries are committed?",
                    "Berapa entri yang ter-commit?",
                )
                .to_owned(),
                self.how_many(["entry is committed", "entries are committed", "entri ter-commit"]),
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
            "paused" => say!(language, "{of} is paused", "{of} beku"),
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
                    "Apakah permintaan terakhir {of} ter-commit?",
                ),
                language.either(
                    answer,
                    say!(
                        language,
                        "what {of} asked for is committed",
                        "permintaan {of} ter-commit"
                    ),
                    say!(
                        language,
                        "what {of} asked for is not committed",
                        "permintaan {of} tidak ter-commit",
                    ),
                ),
            ],
            "copies" => [
                say!(
                    language,
                    "How many servers store what {of} asked for?",
                    "Berapa server yang menyimpan permintaan {of}?",
                ),
                {
                    let stored = self.how_many(["server stores", "servers store", "server"]);
                    say!(
                        language,
                        "{stored} what {of} asked for",
                        "{stored} menyimpan permintaan {of}",
                    )
                },
            ],
            "told" => [
                say!(language, "What has {of} been told?", "Apa jawaban untuk {of}?"),
                match answer {
                    NOTHING | "nothing yet" => {
                        say!(language, "{of} waits for its answer", "{of} menunggu jawaban")
                    }
                    "unknown" => say!(
                        language,
                        "{of} does not know what became of its request",
                        "{of} tidak tahu nasib permintaannya",
                    ),
                    _ => {
                        say!(language, "{of} has been told: {answer}", "{of} diberi tahu: {answer}")
                    }
                },
            ],
            "answered" => [
                say!(language, "Has {of} got an answer?", "Apakah {of} mendapat jawaban?"),
                language.either(
                    answer,
                    say!(language, "{of} has its answer", "{of} mendapat jawaban"),
                    say!(language, "{of} has no answer", "{of} tidak mendapat jawaban"),
                ),
            ],
            "outcome" => self.outcome(),
            _ => self.value(),
        }
    }

    /// What became of one request.
    fn outcome(&self) -> [String; 2] {
        let Self { language, about: [of, number, _], answer, .. } = *self;
        let request = say!(language, "request {number} of {of}", "permintaan ke-{number} {of}");
        let ending = match answer {
            NOTHING => say!(language, "is not made", "tidak diajukan"),
            "committed" => {
                say!(language, "is committed, but not answered", "ter-commit, tetapi tak dijawab")
            }
            "uncommitted" => say!(language, "is not committed", "tidak ter-commit"),
            "unanswered" => say!(language, "is not answered", "tidak dijawab"),
            _ => say!(language, "is answered: {answer}", "dijawab: {answer}"),
        };
        [
            say!(language, "What became of {request}?", "Bagaimana nasib {request}?"),
            format!("{request} {ending}"),
        ]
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
