//! The settings of the cache in words: what each is called, what it buys and what it costs.

use lockstep_core::labs::cache::protocol::setting::Setting;

use crate::words::{Language, choose, plural};

impl Language {
    pub(crate) const fn cache_setting(self, setting: Setting) -> &'static str {
        match setting {
            Setting::Exclusive => choose!(self, "Protocol", "Protokol"),
            Setting::AnswerInvalidations => {
                choose!(self, "Inv while waiting for data", "Inv saat menunggu data")
            }
            Setting::Capacity => choose!(self, "Cache capacity", "Kapasitas cache"),
            Setting::Lease => choose!(self, "Lease", "Lease"),
            Setting::WriteBackWithin => choose!(self, "Write back within", "Write-back dalam"),
        }
    }

    pub(crate) const fn cache_setting_effect(self, setting: Setting) -> &'static str {
        match setting {
            Setting::Exclusive => choose!(
                self,
                "MESI adds the E state: a cache with the only copy writes without a message, E → \
                 M. With MSI, the first write after a read always needs a request.",
                "MESI menambah status E: cache yang punya satu-satunya salinan menulis tanpa \
                 pesan, E → M. Pada MSI, penulisan pertama setelah membaca selalu perlu izin.",
            ),
            Setting::AnswerInvalidations => choose!(
                self,
                "Stalled: an Inv that overtakes the data waits for it, as in the textbook. \
                 Answered (IS_D_I): the writer continues sooner, and the data serves only one \
                 read.",
                "Ditunda: Inv yang mendahului data menunggu data itu, seperti di buku teks. \
                 Dijawab (IS_D_I): penulis lanjut lebih cepat, dan datanya hanya dipakai untuk \
                 satu pembacaan.",
            ),
            Setting::Capacity => choose!(
                self,
                "How many lines fit in a cache. A full cache evicts the least recently used line \
                 (LRU), and the next access to that line misses.",
                "Jumlah baris yang muat di cache. Jika penuh, baris yang paling lama tak dipakai \
                 di-evict (LRU), dan akses berikutnya ke baris itu miss.",
            ),
            Setting::Lease => choose!(
                self,
                "How long a cache may use its copies without a renewal. After that, the home may \
                 reclaim them. A shorter lease detects a crash sooner but costs more messages. 0: \
                 no leases, so a crashed cache blocks its lines.",
                "Berapa lama cache boleh memakai salinannya tanpa perpanjangan. Setelah itu, home \
                 boleh menariknya. Lease yang pendek mendeteksi crash lebih cepat, tetapi butuh \
                 lebih banyak pesan. 0: tanpa lease, jadi cache yang crash memblokir barisnya.",
            ),
            Setting::WriteBackWithin => choose!(
                self,
                "A modified line is written back within this time after its first write, so a \
                 crash loses only the most recent writes. 0: write back only when necessary.",
                "Baris yang diubah di-write-back dalam waktu ini sejak penulisan pertamanya, jadi \
                 crash hanya menghilangkan penulisan terbaru. 0: write-back hanya jika perlu.",
            ),
        }
    }

    pub(crate) fn cache_setting_value(self, setting: Setting, value: u64) -> String {
        match (setting, value) {
            (Setting::Exclusive, 0) => "MSI".to_owned(),
            (Setting::Exclusive, _) => "MESI".to_owned(),
            (Setting::AnswerInvalidations, 0) => choose!(self, "stalled", "ditunda").to_owned(),
            (Setting::AnswerInvalidations, _) => {
                choose!(self, "answered (IS_D_I)", "dijawab (IS_D_I)").to_owned()
            }
            (Setting::Capacity, _) => plural!(
                self,
                value,
                "{value} line",
                "{value} lines",
                "{value} baris",
                context = "cache lines"
            ),
            (Setting::Lease, 0) => {
                choose!(self, "none", "tidak ada", context = "no lease").to_owned()
            }
            (Setting::WriteBackWithin, 0) => choose!(self, "no bound", "tanpa batas").to_owned(),
            (Setting::Lease | Setting::WriteBackWithin, _) => format!("{value} ms"),
        }
    }

    /// Of which check nothing is said while a setting of the cache is so, if there is one.
    pub(crate) const fn cache_voids(self, setting: Setting, value: u64) -> &'static str {
        match (setting, value) {
            (Setting::WriteBackWithin, 0) => choose!(
                self,
                "Without a bound, “Losses are bounded” is not reached: nothing is promised.",
                "Tanpa batas, “Kehilangan terbatas” belum tercapai: tak ada yang dijanjikan.",
            ),
            _ => "",
        }
    }
}
