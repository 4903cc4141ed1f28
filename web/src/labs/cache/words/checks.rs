//! What the checks of the cache check.

use lockstep_core::labs::cache::checks::CacheCheck;

use crate::words::{Language, choose};

impl Language {
    /// The name of a check of the cache, and what it says about the run.
    pub(crate) const fn cache_check(self, check: CacheCheck) -> [&'static str; 2] {
        match check {
            CacheCheck::SingleWriter => [
                choose!(self, "Single writer or many readers", "Satu penulis atau banyak pembaca"),
                choose!(
                    self,
                    "While one cache may write a line, no other cache may read or write it.",
                    "Selama satu cache boleh menulis sebuah baris, cache lain tidak boleh membaca \
                     atau menulisnya.",
                ),
            ],
            CacheCheck::DataValue => [
                choose!(self, "Data value", "Nilai data"),
                choose!(
                    self,
                    "A read returns the last value written, and every readable copy holds that \
                     value.",
                    "Pembacaan mengembalikan nilai yang terakhir ditulis, dan setiap salinan yang \
                     boleh dibaca berisi nilai itu.",
                ),
            ],
            CacheCheck::DirectoryAgrees => [
                choose!(self, "The directory agrees", "Direktori sesuai"),
                choose!(
                    self,
                    "When a line has no transaction in progress, the directory knows which caches \
                     hold it.",
                    "Saat tidak ada transaksi untuk sebuah baris, direktori tahu cache mana saja \
                     yang menyimpannya.",
                ),
            ],
            CacheCheck::Answered => [
                choose!(self, "Every request is answered", "Setiap permintaan dijawab"),
                choose!(
                    self,
                    "Every processor request is answered in bounded time, once all nodes are up \
                     and connected.",
                    "Setiap permintaan prosesor dijawab dalam waktu terbatas, begitu semua node \
                     hidup dan saling terhubung.",
                ),
            ],
            CacheCheck::NoUnexpected => [
                choose!(self, "No unexpected message", "Tak ada pesan tak terduga"),
                choose!(
                    self,
                    "Every message that arrives has an entry in the transition tables.",
                    "Setiap pesan yang tiba punya entri di tabel transisi.",
                ),
            ],
            CacheCheck::LeaseRespected => [
                choose!(self, "Leases respected", "Lease dipatuhi", context = "check of caches"),
                choose!(
                    self,
                    "A cache uses its copies only while its lease is valid, and the home does not \
                     reclaim them earlier.",
                    "Cache memakai salinannya hanya selama lease berlaku, dan home tidak \
                     menariknya sebelum itu.",
                ),
            ],
            CacheCheck::LossReported => [
                choose!(self, "Losses are reported", "Kehilangan dilaporkan"),
                choose!(
                    self,
                    "If a failed node's writes may have been lost, the home reports it.",
                    "Jika data yang ditulis node yang gagal mungkin hilang, home melaporkannya.",
                ),
            ],
            CacheCheck::LossBounded => [
                choose!(self, "Losses are bounded", "Kehilangan terbatas"),
                choose!(
                    self,
                    "Every write reaches memory within the write-back limit. Not reached until \
                     there is something to write back.",
                    "Setiap penulisan sampai ke memori dalam batas waktu write-back. Belum \
                     tercapai selama belum ada yang perlu di-write-back.",
                ),
            ],
            CacheCheck::CacheHistory => [
                choose!(
                    self,
                    "Coherent history",
                    "Riwayat yang koheren",
                    context = "check of caches"
                ),
                choose!(
                    self,
                    "For each address, all reads and writes fit one order that agrees with every \
                     processor's own order.",
                    "Untuk setiap alamat, semua operasi baca dan tulis bisa disusun dalam satu \
                     urutan yang sesuai dengan urutan di tiap prosesor.",
                ),
            ],
            CacheCheck::DoneAsAsked => [
                choose!(self, "Done means done", "Selesai berarti selesai"),
                choose!(
                    self,
                    "A processor is told that an eviction or write-back is done only after the \
                     home has acknowledged it.",
                    "Prosesor baru diberi tahu bahwa eviction atau write-back selesai setelah home \
                     mengonfirmasinya.",
                ),
            ],
            CacheCheck::CapacityKept => [
                choose!(self, "Capacity respected", "Kapasitas dipatuhi"),
                choose!(
                    self,
                    "No cache holds more lines than its capacity.",
                    "Tidak ada cache yang menyimpan baris melebihi kapasitasnya.",
                ),
            ],
            CacheCheck::DeadGivenUp => [
                choose!(self, "Dead caches don't block", "Cache mati tak menghalangi"),
                choose!(
                    self,
                    "With leases, every processor request is answered in bounded time, even if \
                     other caches stay down.",
                    "Dengan lease, setiap permintaan prosesor dijawab dalam waktu terbatas, meski \
                     cache lain tetap mati.",
                ),
            ],
        }
    }
}
