//! What is asked where a new run of the queue lab is set up, and where a message is put together.

use lockstep_core::lab::config::Field;

use crate::labs::brokers::form::{QueueBlank, WorkOutcome};
use crate::words::{Language, choose};

impl Language {
    /// The head of what a queue lab consists of.
    pub(in crate::labs::brokers) const fn queue_lab(self) -> &'static str {
        choose!(self, "Who is there", "Siapa yang ada")
    }

    /// The head of its settings.
    pub(in crate::labs::brokers) const fn queue_switches(self) -> &'static str {
        choose!(self, "How the queue is set", "Pengaturan antrean")
    }

    /// The head of its bugs.
    pub(in crate::labs::brokers) const fn queue_rules(self) -> &'static str {
        choose!(self, "Broken rules of the queue", "Aturan antrean yang dilanggar")
    }

    /// A number of a new run: its name, and what it does.
    pub(in crate::labs::brokers) const fn queue_number(
        self,
        number: QueueBlank,
    ) -> [&'static str; 2] {
        match number {
            QueueBlank::Brokers => [
                choose!(self, "brokers", "broker"),
                choose!(
                    self,
                    "They store messages and deliver them; each owns a part of the ring.",
                    "Mereka menyimpan dan memberikan pesan; tiap broker punya bagian dari ring.",
                ),
            ],
            QueueBlank::Members => [
                choose!(self, "on the ring at first", "di ring pada awalnya"),
                choose!(
                    self,
                    "So many of them, from n1 on; the others can be taken in later. 0: all.",
                    "Sebanyak ini, mulai dari n1; yang lain bisa dimasukkan nanti. 0: semua.",
                ),
            ],
            QueueBlank::Consumers => [
                choose!(self, "consumers", "consumer"),
                choose!(
                    self,
                    "They work on messages, one at a time.",
                    "Mereka mengerjakan pesan, satu per satu.",
                ),
            ],
            QueueBlank::Producers => [
                choose!(self, "producers", "producer"),
                choose!(
                    self,
                    "They put messages, each until it hears that it is stored.",
                    "Mereka mengirim pesan, masing-masing sampai tahu bahwa sudah tersimpan.",
                ),
            ],
            QueueBlank::Load => [
                choose!(self, "a message every", "satu pesan tiap"),
                choose!(
                    self,
                    "How often a producer puts a message by itself; nothing: only when told to.",
                    "Seberapa sering producer mengirim sendiri; kosong: hanya bila disuruh.",
                ),
            ],
            QueueBlank::WorkMin => [
                choose!(self, "work takes from", "kerja dari"),
                choose!(
                    self,
                    "How long a consumer works on a message at least.",
                    "Waktu tersingkat consumer mengerjakan satu pesan.",
                ),
            ],
            QueueBlank::WorkMax => [
                choose!(self, "work takes to", "kerja sampai"),
                choose!(
                    self,
                    "At most. Longer than the visibility timeout, and it is done twice.",
                    "Waktu terlama. Lebih lama dari visibility timeout, kerja dilakukan dua kali.",
                ),
            ],
        }
    }

    /// Whether there is a ledger: its name, and what it is for.
    pub(in crate::labs::brokers) const fn queue_ledger(self) -> [&'static str; 2] {
        [
            "ledger",
            choose!(
                self,
                "A place where work has its effect, such as an account. It shows what is done \
                 twice.",
                "Tempat kerja punya efek, misalnya sebuah rekening. Di sini terlihat apa yang \
                 terjadi dua kali.",
            ),
        ]
    }

    /// What a number does that other labs have too.
    pub(in crate::labs::brokers) const fn queue_effect(self, field: Field) -> Option<&'static str> {
        Some(match field {
            Field::DelayMax => choose!(
                self,
                "And the slowest. Who waits for less long than that asks again for nothing.",
                "Dan yang paling lambat. Yang menunggu lebih singkat dari itu bertanya lagi \
                 sia-sia.",
            ),
            Field::RequestTimeout => choose!(
                self,
                "For how long a producer waits for an answer before it puts a message again.",
                "Berapa lama producer menunggu jawaban sebelum mengirim pesannya lagi.",
            ),
            _ => return None,
        })
    }

    /// What a consumer does with a message.
    pub(in crate::labs::brokers) const fn queue_outcome(
        self,
        work_outcome: WorkOutcome,
    ) -> &'static str {
        match work_outcome {
            WorkOutcome::Works => choose!(self, "does the work", "mengerjakannya"),
            WorkOutcome::FailsOnce => choose!(self, "fails once", "gagal sekali"),
            WorkOutcome::Fails => choose!(self, "always fails", "selalu gagal"),
            WorkOutcome::Kills => choose!(self, "crashes over it", "mati karenanya"),
        }
    }
}
