//! What is asked where a new run of the queue lab is set up, and where a message is put together.

use lockstep_core::lab::config::Field;

use crate::labs::brokers::form::{QueueBlank, WorkOutcome};
use crate::words::{Language, choose};

impl Language {
    /// The head of what a queue lab consists of.
    pub(in crate::labs::brokers) const fn queue_lab(self) -> &'static str {
        choose!(self, "Nodes and workload", "Node dan beban")
    }

    /// The head of its settings.
    pub(in crate::labs::brokers) const fn queue_switches(self) -> &'static str {
        choose!(self, "Queue settings", "Setelan antrean")
    }

    /// The head of its bugs.
    pub(in crate::labs::brokers) const fn queue_rules(self) -> &'static str {
        choose!(self, "Planted bugs in the queue", "Bug yang ditanam di antrean")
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
                    "Brokers store and deliver messages. Each owns a part of the hash ring.",
                    "Broker menyimpan dan mengirim pesan. Tiap broker memiliki sebagian hash ring.",
                ),
            ],
            QueueBlank::Members => [
                choose!(self, "initially on the ring", "di ring pada awalnya"),
                choose!(
                    self,
                    "Brokers that start on the ring, counting from n1. You can add the others \
                     later. 0: all.",
                    "Jumlah broker di ring pada awalnya, mulai dari n1. Sisanya bisa dimasukkan \
                     nanti. 0: semua.",
                ),
            ],
            QueueBlank::Consumers => [
                choose!(self, "consumers", "consumer"),
                choose!(
                    self,
                    "Each consumer processes one message at a time.",
                    "Tiap consumer memproses pesan satu per satu.",
                ),
            ],
            QueueBlank::Producers => [
                choose!(self, "producers", "producer"),
                choose!(
                    self,
                    "Producers send (put) messages, and retry each one until a broker acknowledges \
                     it.",
                    "Producer mengirim pesan (put), dan mengulanginya sampai broker mengonfirmasi.",
                ),
            ],
            QueueBlank::Load => [
                choose!(self, "a message every", "satu pesan tiap"),
                choose!(
                    self,
                    "How often a producer sends a message automatically. Empty: only when you tell \
                     it to.",
                    "Seberapa sering producer mengirim pesan otomatis. Kosong: hanya bila \
                     diperintah.",
                ),
            ],
            QueueBlank::WorkMin => [
                choose!(self, "shortest job", "tugas tercepat"),
                choose!(
                    self,
                    "The shortest time a consumer takes to process a message.",
                    "Waktu tersingkat untuk memproses satu pesan.",
                ),
            ],
            QueueBlank::WorkMax => [
                choose!(self, "longest job", "tugas terlama"),
                choose!(
                    self,
                    "The longest time. A job that outlasts the visibility timeout is processed \
                     twice.",
                    "Waktu terlama. Tugas yang melebihi visibility timeout diproses dua kali.",
                ),
            ],
        }
    }

    /// Whether there is a ledger: its name, and what it is for.
    pub(in crate::labs::brokers) const fn queue_ledger(self) -> [&'static str; 2] {
        [
            choose!(self, "ledger", "ledger"),
            choose!(
                self,
                "Records the effect of each job, such as a payment, so you can see what happened \
                 twice.",
                "Mencatat efek tiap tugas, misalnya pembayaran, sehingga terlihat apa yang terjadi \
                 dua kali.",
            ),
        ]
    }

    /// What a number does that other labs have too.
    pub(in crate::labs::brokers) const fn queue_effect(self, field: Field) -> Option<&'static str> {
        Some(match field {
            Field::DelayMax => choose!(
                self,
                "The longest network delay. A timeout shorter than this causes needless retries.",
                "Tundaan jaringan terlama. Timeout yang lebih pendek dari ini memicu pengiriman \
                 ulang yang tak perlu.",
            ),
            Field::RequestTimeout => choose!(
                self,
                "How long a producer waits for a reply before it resends a message.",
                "Lama producer menunggu jawaban sebelum mengirim ulang pesan.",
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
            WorkOutcome::Works => choose!(self, "succeeds", "berhasil"),
            WorkOutcome::FailsOnce => choose!(self, "fails once", "gagal sekali"),
            WorkOutcome::Fails => choose!(self, "always fails", "selalu gagal"),
            WorkOutcome::Kills => {
                choose!(self, "crashes", "crash", context = "verb: a consumer crashes")
            }
        }
    }
}
