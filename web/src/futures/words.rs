//! What is said of futures.

use crate::clerk::futures::{Kind, Spot};
use crate::words::number::brief;
use crate::words::{Language, choose, say};

/// A guess is right if it is off by less than such a part of the run.
const NEAR: u64 = 40;

/// A fixed text about futures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FutureWord {
    /// The question, and the button that asks it.
    FromWhenOn,
    /// What the button does.
    Asks,
    /// The same question, put to a class.
    WhenDecided,
    /// Over a curve.
    HowMany,
    /// Under that.
    PlayedOn,
    /// Where somebody thinks that it was decided.
    YourTap,
    /// Where it was.
    Decided,
    /// While futures are played.
    Counting,
    /// Ends that.
    Stop,
    /// To the moment that decided it.
    GoThere,
    /// Opens a run that ends otherwise.
    ShowOther,
    /// What such a branch is called.
    OtherEnd,
    /// What the numbers are not.
    Honest,
    /// Nothing could be counted.
    Failed,
    /// The run has become another one.
    Outdated,
    /// What befalls the futures.
    Kinds,
}

impl Language {
    /// A fixed text about futures.
    #[must_use]
    pub const fn futures(self, word: FutureWord) -> &'static str {
        match word {
            FutureWord::FromWhenOn => choose!(self, "From when on?", "Sejak kapan?"),
            FutureWord::Asks => choose!(
                self,
                "Plays a hundred futures from each moment, and counts in how many it ends so",
                "Memainkan seratus masa depan dari tiap saat, dan menghitung berapa yang \
                 berakhir begini",
            ),
            FutureWord::WhenDecided => {
                choose!(self, "When was it decided?", "Kapan ini ditentukan?")
            }
            FutureWord::HowMany => {
                choose!(
                    self,
                    "In how many futures does it end so?",
                    "Berapa masa depan berakhir begini?"
                )
            }
            FutureWord::PlayedOn => {
                choose!(self, "Played on from each moment", "Dimainkan terus dari tiap saat")
            }
            FutureWord::YourTap => choose!(self, "your tap", "ketukan Anda"),
            FutureWord::Decided => choose!(self, "decided", "ditentukan"),
            FutureWord::Counting => choose!(self, "Playing futures", "Memainkan masa depan"),
            FutureWord::Stop => choose!(self, "That is enough", "Cukup"),
            FutureWord::GoThere => choose!(self, "Go there", "Ke saat itu"),
            FutureWord::ShowOther => {
                choose!(self, "Show me the other end", "Tunjukkan akhir yang lain")
            }
            FutureWord::OtherEnd => choose!(self, "the other end", "akhir yang lain"),
            FutureWord::Honest => choose!(
                self,
                "Futures of this model, with its delays and losses: no probability, no proof.",
                "Masa depan dalam model ini, dengan penundaan dan kehilangannya: bukan peluang, \
                 bukan bukti.",
            ),
            FutureWord::Failed => {
                choose!(self, "This cannot be counted here.", "Ini tidak bisa dihitung di sini.")
            }
            FutureWord::Outdated => {
                choose!(self, "The run is another one now.", "Simulasinya sudah lain.")
            }
            FutureWord::Kinds => {
                choose!(self, "What befalls the futures", "Apa yang menimpa masa depan itu")
            }
        }
    }

    /// What befalls the futures, as a question.
    #[must_use]
    pub const fn future_kind(self, kind: Kind) -> &'static str {
        match kind {
            Kind::Luck => choose!(self, "Was it bad luck?", "Apakah itu nasib?"),
            Kind::Faults => {
                choose!(self, "When did it become fragile?", "Sejak kapan keadaannya rapuh?")
            }
        }
    }

    /// A question about what the run says, put to its futures.
    #[must_use]
    pub fn possible(self, question: &str) -> String {
        say!(self, "What can happen from here? {question}", "Apa yang bisa terjadi? {question}")
    }

    /// How far somebody was off who said when it was decided, in microseconds; of a run that long.
    #[must_use]
    pub fn guessed(self, tapped_us: u64, decided_us: u64, end_us: u64) -> String {
        let by = brief(tapped_us.abs_diff(decided_us) / 10_000 * 10_000);
        match tapped_us.abs_diff(decided_us) * NEAR < end_us {
            true => choose!(self, "Right.", "Tepat.").to_owned(),
            false if tapped_us > decided_us => {
                say!(
                    self,
                    "{by} s earlier than you thought.",
                    "{by} s lebih awal dari dugaan Anda."
                )
            }
            false => say!(
                self,
                "{by} s later than you thought.",
                "{by} s lebih lambat dari dugaan Anda."
            ),
        }
    }

    /// In how many futures it comes about.
    #[must_use]
    pub fn counted(self, Spot { hits, of, .. }: Spot) -> String {
        say!(self, "in {hits} of {of}", "{hits} dari {of}")
    }
}
