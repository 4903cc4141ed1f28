//! The fixed texts of the whole system.

use crate::words::{Language, choose};

/// A fixed text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SystemWord {
    All,
    Layers,
    Shop,
    Item,
    Line,
    Price,
    Sold,
    Order,
    State,
    Follow,
    Began,
    Stored,
    Parcels,
    Workers,
    Shops,
    WorkersEffect,
    ShopsEffect,
    MachinesEffect,
    LoadEffect,
    Signs,
    HowToOrder,
    Hint,
    Quiz,
}

impl Language {
    /// A fixed text of the whole system.
    pub(crate) const fn system(self, word: SystemWord) -> &'static str {
        match word {
            SystemWord::All => choose!(self, "all", "semua", context = "all layers"),
            SystemWord::Layers => choose!(self, "Layer", "Lapisan"),
            SystemWord::Shop => choose!(self, "Shop", "Toko"),
            SystemWord::Item => choose!(self, "Item", "Barang"),
            SystemWord::Line => choose!(self, "Cache line", "Baris cache"),
            SystemWord::Price => choose!(self, "Price", "Harga"),
            SystemWord::Sold => choose!(self, "Sold", "Terjual"),
            SystemWord::Order => choose!(self, "Order", "Pesanan", context = "noun: a purchase"),
            SystemWord::State => choose!(self, "State", "Status"),
            SystemWord::Follow => choose!(self, "Follow this order", "Ikuti pesanan ini"),
            SystemWord::Began => choose!(self, "Started", "Dimulai"),
            SystemWord::Stored => choose!(self, "Message stored", "Pesan disimpan"),
            SystemWord::Parcels => choose!(self, "Parcels", "Paket"),
            SystemWord::Workers => choose!(self, "workers", "pekerja"),
            SystemWord::Shops => choose!(self, "shops", "toko"),
            SystemWord::WorkersEffect => choose!(
                self,
                "Workers take orders from the queue and pack them.",
                "Pekerja mengambil pesanan dari antrean, lalu mengemasnya.",
            ),
            SystemWord::ShopsEffect => choose!(
                self,
                "Shops place orders. At most eight machines, workers and shops in total.",
                "Toko membuat pesanan. Jumlah mesin, pekerja, dan toko paling banyak delapan.",
            ),
            SystemWord::MachinesEffect => choose!(
                self,
                "Each machine runs Raft, locks, a cache, a queue and failure detectors.",
                "Tiap mesin menjalankan Raft, lock, cache, antrean, dan detektor kegagalan.",
            ),
            SystemWord::LoadEffect => choose!(
                self,
                "Time between a shop's automatic orders. Leave empty for manual orders only.",
                "Selang antara pesanan otomatis sebuah toko. Kosongkan untuk memesan manual saja.",
            ),
            SystemWord::Signs => choose!(
                self,
                "M\u{a0}modified · E\u{a0}exclusive · S\u{a0}shared · I\u{a0}invalid",
                "M\u{a0}modified · E\u{a0}exclusive · S\u{a0}shared · I\u{a0}invalid",
            ),
            SystemWord::HowToOrder => choose!(
                self,
                "Use Script to place an order, and select the order's name to follow it. To change \
                 a price, write to its line in Cache.",
                "Gunakan Skrip untuk membuat pesanan, lalu pilih nama pesanan untuk mengikutinya. \
                 Untuk mengubah harga, tulis ke barisnya di Cache.",
            ),
            SystemWord::Hint => choose!(
                self,
                "Select a machine and crash it: its card shows what each layer loses. Select a \
                 row's name to expand the row.",
                "Pilih mesin lalu matikan: kartunya menunjukkan apa yang hilang di tiap lapisan. \
                 Pilih nama baris untuk melihat rinciannya.",
            ),
            SystemWord::Quiz => choose!(
                self,
                "The shop has one planted bug. Sell out an item, change a price, or pause or crash \
                 the shop or the post office until a check fails. Then name the bug.",
                "Ada satu bug yang ditanam di toko. Habiskan stok, ubah harga, jeda atau matikan \
                 toko atau pos sampai ada uji yang dilanggar. Lalu sebutkan bug-nya.",
            ),
        }
    }
}
