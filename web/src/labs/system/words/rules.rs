//! What the shop promises, what can be broken in it, and what can be set.

use lockstep_core::labs::system::checks::ShopCheck;
use lockstep_core::labs::system::protocol::rules::{Bug, Setting};

use crate::words::{Language, choose};

impl Language {
    /// A check: its name, and what it says of a run.
    pub(crate) const fn shop_check(self, check: ShopCheck) -> [&'static str; 2] {
        match check {
            ShopCheck::StockKept => [
                choose!(self, "Stock is kept", "Stok terjaga"),
                choose!(
                    self,
                    "No more pieces are sold than there were.",
                    "Barang yang terjual tidak melebihi stok awal.",
                ),
            ],
            ShopCheck::SoldOnce => [
                choose!(self, "Sold once", "Terjual sekali"),
                choose!(
                    self,
                    "An order is sold once at most, however often it is tried.",
                    "Pesanan terjual paling banyak sekali, berapa kali pun dicoba.",
                ),
            ],
            ShopCheck::ShippedWasSold => [
                choose!(self, "What is shipped was sold", "Yang dikirim sudah terjual"),
                choose!(
                    self,
                    "The post ships only orders that the store has sold.",
                    "Pos hanya mengirim pesanan yang sudah dijual gudang.",
                ),
            ],
            ShopCheck::ShippedOnce => [
                choose!(self, "Shipped once", "Dikirim sekali"),
                choose!(
                    self,
                    "The post ships no order twice.",
                    "Pos tidak mengirim pesanan dua kali.",
                ),
            ],
            ShopCheck::PriceWasTrue => [
                choose!(self, "The price was true", "Harganya benar"),
                choose!(
                    self,
                    "An order's price was the item's at some time between its start and its \
                     sale.",
                    "Harga pesanan pernah berlaku di antara awal pesanan dan penjualannya.",
                ),
            ],
            ShopCheck::SoldIsShipped => [
                choose!(self, "What is sold is shipped", "Yang terjual dikirim"),
                choose!(
                    self,
                    "In a long enough fault-free period, every sold order is shipped.",
                    "Bila periode tanpa gangguan cukup lama, tiap pesanan yang terjual dikirim.",
                ),
            ],
            ShopCheck::ShippedInTime => [
                choose!(self, "Shipped within 5 s", "Dikirim dalam 5 detik",),
                choose!(
                    self,
                    "With the default settings, an order is shipped within 5 s while a \
                     majority of the machines and the store are up.",
                    "Dengan pengaturan bawaan, pesanan dikirim dalam 5 detik selama mayoritas \
                     mesin dan store menyala.",
                ),
            ],
            ShopCheck::SoldOutWasTrue => [
                choose!(self, "Sold out means sold out", "Habis berarti benar habis",),
                choose!(
                    self,
                    "An order is refused as sold out only if no piece is left.",
                    "Pesanan ditolak karena habis hanya jika stok benar-benar habis.",
                ),
            ],
            ShopCheck::ErrandUnderWay => [
                choose!(self, "No order is stuck", "Tidak ada pesanan macet",),
                choose!(
                    self,
                    "An order that waits for the cache or the queue has a request under way \
                     there.",
                    "Pesanan yang menunggu cache atau antrean punya permintaan yang sedang \
                     berjalan di sana.",
                ),
            ],
            ShopCheck::RingRestored => [
                choose!(self, "A trusted broker returns", "Broker yang dipercaya kembali",),
                choose!(
                    self,
                    "A broker that a failure detector had removed rejoins the ring once it is \
                     trusted again.",
                    "Broker yang dikeluarkan detektor kegagalan masuk lagi ke ring begitu \
                     dipercaya kembali.",
                ),
            ],
        }
    }

    /// A bug: what nodes do that have it, and why the rule is needed.
    pub(crate) const fn shop_bug(self, bug: Bug) -> [&'static str; 2] {
        match bug {
            Bug::LimitIgnored => [
                choose!(
                    self,
                    "A shop sells though nothing is left",
                    "Toko menjual walau stok habis",
                ),
                choose!(
                    self,
                    "A lock only says whose turn it is. Its holder must still look at the stock.",
                    "Lock hanya mengatur giliran. Pemegangnya tetap harus memeriksa stok.",
                ),
            ],
            Bug::NumberPerAttempt => [
                choose!(self, "Each attempt has a new number", "Tiap percobaan bernomor baru"),
                choose!(
                    self,
                    "Only by its number can the store tell a second attempt from a second order.",
                    "Hanya dari nomornya gudang bisa membedakan percobaan ulang dari pesanan \
                     baru.",
                ),
            ],
            Bug::SentFirst => [
                choose!(
                    self,
                    "The message goes before the sale",
                    "Pesan dikirim sebelum penjualan",
                ),
                choose!(
                    self,
                    "The sale may fail, and a message cannot be taken back.",
                    "Penjualan bisa gagal, sedangkan pesan tidak bisa ditarik kembali.",
                ),
            ],
            Bug::PostForgets => [
                choose!(
                    self,
                    "The post forgets what it shipped",
                    "Pos lupa apa yang sudah dikirim",
                ),
                choose!(
                    self,
                    "The queue may deliver twice, so the list of orders must outlive a crash.",
                    "Antrean bisa memberi dua kali, jadi daftar pesanan harus tahan crash.",
                ),
            ],
            Bug::OldPrice => [
                choose!(self, "The till keeps the last price", "Kasir memakai harga terakhir"),
                choose!(
                    self,
                    "A cache cannot take back a copy that it does not know of.",
                    "Cache tidak bisa menarik salinan yang tidak diketahuinya.",
                ),
            ],
            Bug::SendNotAwaited => [
                choose!(
                    self,
                    "An order does not wait for the queue",
                    "Pesanan tidak menunggu antrean",
                ),
                choose!(
                    self,
                    "Until a broker has stored the message, it is lost with its shop.",
                    "Sebelum disimpan broker, pesan ikut hilang bersama tokonya.",
                ),
            ],
            Bug::HomeNeverMoves => [
                choose!(self, "A line stays at its dead home", "Baris tetap di home yang mati",),
                choose!(
                    self,
                    "If only one machine can serve a line, that machine is a single point of \
                     failure.",
                    "Jika hanya satu mesin yang bisa melayani sebuah baris, mesin itu menjadi \
                     single point of failure.",
                ),
            ],
            Bug::LastPieceRefused => [
                choose!(
                    self,
                    "A shop refuses to sell the last piece",
                    "Toko menolak menjual barang terakhir",
                ),
                choose!(
                    self,
                    "A refusal is an answer too, and it must be true.",
                    "Penolakan juga sebuah jawaban, dan harus benar.",
                ),
            ],
            Bug::TillNotRestarted => [
                choose!(
                    self,
                    "The till does not restart with its shop",
                    "Kasir tidak ikut menyala lagi bersama toko",
                ),
                choose!(
                    self,
                    "Every layer may recover from a crash while the code that joins them does \
                     not.",
                    "Semua lapisan bisa pulih dari crash, sementara kode yang menghubungkannya \
                     tidak.",
                ),
            ],
            Bug::RemovalsForgotten => [
                choose!(
                    self,
                    "The store forgets which brokers it removed",
                    "Store lupa broker mana yang ia keluarkan",
                ),
                choose!(
                    self,
                    "The removal outlives a crash, so its reason must outlive the crash too.",
                    "Pengeluaran broker bertahan setelah crash, jadi alasannya juga harus \
                     bertahan.",
                ),
            ],
            Bug::HomeMovesEarly => [
                choose!(
                    self,
                    "A line moves before its leases expire",
                    "Baris dipindah sebelum lease-nya habis",
                ),
                choose!(
                    self,
                    "Caches may use their copies from the old home until their leases expire.",
                    "Cache boleh memakai salinan dari home lama sampai lease-nya habis.",
                ),
            ],
        }
    }

    /// A setting: its name, and what it buys and costs.
    pub(crate) const fn shop_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::KnownOrders => [
                choose!(self, "The store knows orders", "Gudang mengenali pesanan"),
                choose!(
                    self,
                    "An order that is tried again is sold once. The store must keep its number.",
                    "Pesanan yang diulang terjual sekali. Gudang harus menyimpan nomornya.",
                ),
            ],
            Setting::RingBy => [
                choose!(self, "The ring goes by", "Ring mengikuti"),
                choose!(
                    self,
                    "Who says that a broker has failed. The leader's detector is faster than the \
                     keeper, and may take a slow broker for dead.",
                    "Siapa yang menyatakan broker gagal. Detektor leader lebih cepat daripada \
                     penjaga, tetapi bisa mengira broker lambat sudah mati.",
                ),
            ],
        }
    }
}
