//! What the words of a queue promise, and what they do not.

use crate::words::{Language, choose};

impl Language {
    /// A word, what it promises, and what it does not.
    pub(in crate::labs::brokers) const fn queue_promises(self) -> [[&'static str; 3]; 6] {
        [
            [
                choose!(self, "Stored", "Tersimpan"),
                choose!(
                    self,
                    "The required number of brokers have the message on disk. Only then does the \
                     producer get a reply.",
                    "Pesan sudah ada di disk pada broker sebanyak yang disyaratkan. Baru setelah \
                     itu producer mendapat jawaban.",
                ),
                choose!(
                    self,
                    "Without a reply, the producer cannot tell whether the message is stored, so \
                     it retries.",
                    "Tanpa jawaban, producer tak tahu apakah pesannya tersimpan, jadi ia mengirim \
                     ulang.",
                ),
            ],
            [
                choose!(self, "Delivered at least once", "Dikirim setidaknya satu kali"),
                choose!(
                    self,
                    "The message is redelivered until a consumer acknowledges it.",
                    "Pesan terus dikirim ulang sampai ada consumer yang mengonfirmasinya (ack).",
                ),
                choose!(
                    self,
                    "It may be processed twice if a consumer is slow, or crashes just before its \
                     ack.",
                    "Pesan bisa diproses dua kali jika consumer lambat, atau crash tepat sebelum \
                     mengirim ack.",
                ),
            ],
            [
                choose!(self, "Visibility timeout", "Visibility timeout"),
                choose!(
                    self,
                    "Until it expires, the broker does not deliver the message to another \
                     consumer.",
                    "Sebelum timeout habis, broker tidak mengirim pesan itu ke consumer lain.",
                ),
                choose!(
                    self,
                    "It is not a lock: once it expires, two consumers may process the same \
                     message.",
                    "Ini bukan lock: setelah timeout habis, dua consumer bisa memproses pesan yang \
                     sama.",
                ),
            ],
            [
                choose!(self, "Confirmed ack", "Ack dikonfirmasi"),
                choose!(
                    self,
                    "The required number of brokers know that the message is done. It is not \
                     redelivered.",
                    "Broker sebanyak yang disyaratkan tahu bahwa pesan selesai. Pesan tidak \
                     dikirim ulang.",
                ),
                choose!(
                    self,
                    "An unconfirmed ack may have been lost.",
                    "Ack yang belum dikonfirmasi mungkin hilang.",
                ),
            ],
            [
                choose!(self, "Order in a group", "Urutan dalam grup"),
                choose!(
                    self,
                    "The next message in a group is delivered only after the previous one is done \
                     or a dead letter.",
                    "Pesan berikutnya dalam grup baru dikirim setelah pesan sebelumnya selesai \
                     atau menjadi dead letter.",
                ),
                choose!(
                    self,
                    "Order is not guaranteed across groups, or for messages without a group.",
                    "Urutan tidak dijamin antargrup, atau untuk pesan tanpa grup.",
                ),
            ],
            [
                choose!(self, "Exactly once", "Tepat satu kali"),
                choose!(
                    self,
                    "An effect can happen exactly once if its receiver remembers which messages it \
                     has seen.",
                    "Efek bisa terjadi tepat satu kali jika penerimanya mengingat pesan yang sudah \
                     dicatat.",
                ),
                choose!(
                    self,
                    "A delivery cannot: the queue cannot tell a lost ack from a crashed consumer.",
                    "Pengiriman tidak bisa: antrean tak bisa membedakan ack yang hilang dari \
                     consumer yang crash.",
                ),
            ],
        ]
    }
}
