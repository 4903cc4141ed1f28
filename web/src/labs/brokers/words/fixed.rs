//! Fixed texts of the queue lab.

use crate::words::{Language, choose};

/// A fixed text of the queue lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueueWord {
    /// What the numbers in the picture of a story mean.
    Signs,
    /// A page of the side panel.
    Messages,
    /// A page of the side panel.
    Promises,
    /// A page of the side panel.
    Figures,
    /// In the legend: a message that its owner can deliver.
    Waits,
    /// In the legend: a message that a consumer has.
    IsOut,
    /// In the legend: a message that another broker delivers.
    Copy,
    /// A message that was delivered too often.
    Dead,
    /// The ring.
    Ring,
    /// The label of a broker's messages that are only in memory.
    Memory,
    /// The label of a broker's messages that are on disk.
    Disk,
    /// What a producer does.
    Puts,
    /// The head of a column.
    Message,
    /// What a message says.
    Body,
    /// Its group.
    Group,
    /// Where it is in its life.
    State,
    /// Who has it.
    Where,
    /// There is none.
    NoMessages,
    /// Who delivers it.
    Owner,
    /// Who has it on disk.
    OnDisk,
    /// How often it was delivered.
    Deliveries,
    /// How often of these it was not the first.
    Redeliveries,
    /// How often its work was done.
    WorkedOn,
    /// How often of these it had been done before.
    Duplicates,
    /// For how long it is there.
    Age,
    /// How many can be delivered.
    Ready,
    /// For how long the oldest has waited.
    Oldest,
    /// How many are done.
    Done,
    /// How many have another owner since the ring has changed.
    Moved,
    /// The head of the times.
    TimeToStore,
    /// A broker's part of the ring.
    Share,
    /// How many messages a broker stores.
    Stored,
    /// A button.
    Remove,
    /// A button.
    Add,
    /// A button.
    Leave,
    /// A button.
    Join,
    /// A button.
    DestroyDisk,
    /// How many messages a producer has put.
    Put,
    /// How many wait to be put.
    Queued,
    /// Whom the keeper misses.
    Misses,
    /// How many effects there were.
    Effects,
    /// Of how many messages.
    OfMessages,
    /// Who puts it.
    Producer,
    /// What the consumer does with it.
    Consumer,
    /// How many times it is put.
    Times,
    /// How long the work takes.
    WorkTime,
    /// Something is wrong with what is typed.
    NotAPut,
    /// What to try first.
    Hint,
    /// What is to be done where a planted bug is to be found.
    Quiz,
}

impl Language {
    /// A fixed text of the queue lab.
    #[must_use]
    pub const fn queue(self, word: QueueWord) -> &'static str {
        match word {
            QueueWord::Signs => {
                choose!(
                    self,
                    "Numbers: messages. Dashed: copy. ✓: done. Bar: time left to ack.",
                    "Angka: pesan. Putus-putus: salinan. ✓: selesai. Garis: sisa waktu ack.",
                )
            }
            QueueWord::Messages => choose!(self, "List", "Daftar", context = "noun"),
            QueueWord::Promises => choose!(self, "Terms", "Istilah", context = "glossary"),
            QueueWord::Figures => choose!(self, "Figures", "Angka", context = "metrics"),
            QueueWord::Waits => choose!(self, "waiting here", "menunggu di sini"),
            QueueWord::IsOut => choose!(self, "with a consumer", "di consumer"),
            QueueWord::Copy => choose!(self, "copy", "salinan", context = "noun"),
            QueueWord::Dead => choose!(self, "dead letter", "dead letter"),
            QueueWord::Ring => choose!(self, "ring", "ring"),
            QueueWord::Memory => choose!(self, "memory", "memori"),
            QueueWord::Disk => choose!(self, "disk", "disk"),
            QueueWord::Puts => choose!(self, "sends", "mengirim"),
            QueueWord::Message => choose!(self, "Message", "Pesan"),
            QueueWord::Body => choose!(self, "Text", "Isi"),
            QueueWord::Group => choose!(self, "Group", "Grup"),
            QueueWord::State => choose!(self, "State", "Status"),
            QueueWord::Where => choose!(self, "Where", "Di mana"),
            QueueWord::NoMessages => choose!(
                self,
                "No messages yet. Select a producer and choose Send.",
                "Belum ada pesan. Pilih producer, lalu tekan Kirim.",
            ),
            QueueWord::Owner => choose!(self, "owner", "pemilik"),
            QueueWord::OnDisk => choose!(self, "on disk at", "di disk"),
            QueueWord::Deliveries => choose!(self, "deliveries", "pengiriman"),
            QueueWord::Redeliveries => choose!(self, "redeliveries", "dikirim ulang"),
            QueueWord::WorkedOn => choose!(self, "processed", "diproses"),
            QueueWord::Duplicates => choose!(self, "duplicates", "duplikat"),
            QueueWord::Age => choose!(self, "stored for", "tersimpan selama"),
            QueueWord::Ready => {
                choose!(self, "ready", "siap dikirim", context = "messages that can be delivered")
            }
            QueueWord::Oldest => choose!(self, "longest wait", "terlama menunggu"),
            QueueWord::Done => choose!(self, "done", "selesai"),
            QueueWord::Moved => choose!(self, "moved by last change", "pindah di ring terakhir"),
            QueueWord::TimeToStore => choose!(self, "Time to store", "Sampai tersimpan"),
            QueueWord::Share => choose!(self, "share of the ring", "bagian dari ring"),
            QueueWord::Stored => choose!(self, "stored", "tersimpan"),
            QueueWord::Remove => choose!(self, "Remove from ring", "Keluarkan dari ring"),
            QueueWord::Add => choose!(self, "Add to ring", "Masukkan ke ring"),
            QueueWord::Leave => choose!(self, "Leave", "Keluar", context = "verb: leave the queue"),
            QueueWord::Join => choose!(self, "Rejoin", "Kembali"),
            QueueWord::DestroyDisk => choose!(self, "Destroy disk", "Hancurkan disk"),
            QueueWord::Put => choose!(self, "sent", "sudah dikirim"),
            QueueWord::Queued => choose!(self, "not yet sent", "belum dikirim"),
            QueueWord::Misses => {
                choose!(self, "missing", "tak merespons", context = "brokers that do not respond")
            }
            QueueWord::Effects => choose!(self, "effects", "efek"),
            QueueWord::OfMessages => choose!(self, "unique messages", "pesan unik"),
            QueueWord::Producer => choose!(self, "Producer", "Producer"),
            QueueWord::Consumer => choose!(self, "Consumer", "Consumer"),
            QueueWord::Times => choose!(self, "Times", "Kali", context = "number of repetitions"),
            QueueWord::WorkTime => choose!(self, "Work, ms", "Proses, ms"),
            QueueWord::NotAPut => choose!(
                self,
                "Times: 1 to 1000. Work: 1 to 600000 ms, or empty for the default",
                "Kali: 1 sampai 1000. Proses: 1 sampai 600000 ms, atau kosong untuk nilai bawaan",
            ),
            QueueWord::Hint => choose!(
                self,
                "Crash a consumer while it is working: its message is redelivered when the timeout \
                 expires.",
                "Matikan consumer yang sedang memproses: pesannya dikirim ulang setelah timeout \
                 habis.",
            ),
            QueueWord::Quiz => choose!(
                self,
                "Every node here has the same planted bug. Send messages, crash nodes and change \
                 the ring until a check fails. Then name the bug.",
                "Satu bug yang sama ditanam di semua node. Kirim pesan, matikan node, dan ubah \
                 ring sampai ada uji yang dilanggar. Lalu tebak bug-nya.",
            ),
        }
    }
}
