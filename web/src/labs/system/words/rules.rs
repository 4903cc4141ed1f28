//! What the shop promises, what can be broken in it, and what can be set.

use lockstep_core::labs::system::checks::ShopCheck;
use lockstep_core::labs::system::protocol::rules::{Bug, Setting};

use crate::words::{Language, choose};

impl Language {
    /// A check: its name, and what it says of a run.
    pub(crate) const fn shop_check(self, check: ShopCheck) -> [&'static str; 2] {
        match check {
            ShopCheck::StockKept => [
                choose!(self, "No overselling", "Stok tidak minus"),
                choose!(
                    self,
                    "Sales never exceed the initial stock.",
                    "Barang yang terjual tidak melebihi stok awal.",
                ),
            ],
            ShopCheck::SoldOnce => [
                choose!(self, "Sold once", "Terjual sekali"),
                choose!(
                    self,
                    "An order is sold at most once, however often it is retried.",
                    "Pesanan terjual paling banyak sekali, berapa kali pun diulang.",
                ),
            ],
            ShopCheck::ShippedWasSold => [
                choose!(self, "Only sold orders ship", "Yang dikirim sudah terjual"),
                choose!(
                    self,
                    "The post office ships only orders that the store has recorded as sold.",
                    "Pos hanya mengirim pesanan yang sudah dicatat terjual oleh store.",
                ),
            ],
            ShopCheck::ShippedOnce => [
                choose!(self, "Shipped once", "Dikirim sekali"),
                choose!(
                    self,
                    "The post office never ships an order twice.",
                    "Pos tidak mengirim pesanan dua kali.",
                ),
            ],
            ShopCheck::PriceWasTrue => [
                choose!(self, "The price is correct", "Harganya benar"),
                choose!(
                    self,
                    "An order is charged a price that was current at some point between its start \
                     and its sale.",
                    "Pesanan dikenai harga yang pernah berlaku antara awal pesanan dan \
                     penjualannya.",
                ),
            ],
            ShopCheck::SoldIsShipped => [
                choose!(self, "Every sold order ships", "Yang terjual dikirim"),
                choose!(
                    self,
                    "In a long enough fault-free period, every sold order is shipped.",
                    "Bila periode tanpa gangguan cukup lama, tiap pesanan yang terjual dikirim.",
                ),
            ],
            ShopCheck::ShippedInTime => [
                choose!(self, "Shipped within 5 s", "Dikirim dalam 5 detik"),
                choose!(
                    self,
                    "With the default settings, an order is shipped within 5 s while a \
                     majority of the machines and the store are up.",
                    "Dengan pengaturan bawaan, pesanan dikirim dalam 5 detik selama store dan \
                     mayoritas mesin hidup.",
                ),
            ],
            ShopCheck::SoldOutWasTrue => [
                choose!(self, "Sold out means sold out", "Habis berarti benar habis"),
                choose!(
                    self,
                    "An order is refused as sold out only if the item is out of stock.",
                    "Pesanan ditolak karena habis hanya jika stok benar-benar habis.",
                ),
            ],
            ShopCheck::ErrandUnderWay => [
                choose!(self, "No order is stuck", "Tidak ada pesanan macet"),
                choose!(
                    self,
                    "An order that is waiting for the cache or the queue has a request pending \
                     there.",
                    "Pesanan yang menunggu cache atau antrean punya permintaan yang sedang \
                     berjalan di sana.",
                ),
            ],
            ShopCheck::RingRestored => [
                choose!(self, "A recovered broker rejoins", "Broker yang pulih masuk lagi"),
                choose!(
                    self,
                    "A broker removed by a failure detector rejoins the ring once the detector \
                     trusts it again.",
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
                choose!(self, "A shop sells out-of-stock items", "Toko menjual walau stok habis"),
                choose!(
                    self,
                    "A lock only decides whose turn it is. The holder must still check the stock.",
                    "Lock hanya mengatur giliran. Pemegangnya tetap harus memeriksa stok.",
                ),
            ],
            Bug::NumberPerAttempt => [
                choose!(
                    self,
                    "Each retry gets a new order number",
                    "Tiap percobaan ulang bernomor baru"
                ),
                choose!(
                    self,
                    "The store needs the order number to tell a retry from a new order.",
                    "Store memerlukan nomor pesanan untuk membedakan percobaan ulang dari pesanan \
                     baru.",
                ),
            ],
            Bug::SentFirst => [
                choose!(
                    self,
                    "An order is queued before it is sold",
                    "Pesanan diantrekan sebelum terjual",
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
                    "The post office forgets what it shipped",
                    "Pos lupa apa yang sudah dikirim",
                ),
                choose!(
                    self,
                    "The queue may redeliver a message, so the list of shipped orders must survive \
                     a crash.",
                    "Antrean bisa mengirim ulang pesan, jadi daftar pesanan yang sudah dikirim \
                     harus tahan crash.",
                ),
            ],
            Bug::OldPrice => [
                choose!(self, "The checkout reuses an old price", "Kasir memakai harga lama"),
                choose!(
                    self,
                    "The cache cannot invalidate a copy that it does not know about.",
                    "Cache tidak bisa menginvalidasi salinan yang tidak diketahuinya.",
                ),
            ],
            Bug::SendNotAwaited => [
                choose!(
                    self,
                    "The checkout does not wait for the queue",
                    "Kasir tidak menunggu antrean",
                ),
                choose!(
                    self,
                    "Until a broker has stored the message, a crash of the shop can lose it.",
                    "Sebelum disimpan broker, pesan bisa hilang bila tokonya crash.",
                ),
            ],
            Bug::HomeNeverMoves => [
                choose!(
                    self,
                    "A cache line stays on a crashed machine",
                    "Baris cache tetap di mesin yang mati",
                ),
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
                    "A shop refuses to sell the last item",
                    "Toko menolak menjual barang terakhir",
                ),
                choose!(
                    self,
                    "A refusal is an answer too, so it must be correct.",
                    "Penolakan juga sebuah jawaban, jadi harus benar.",
                ),
            ],
            Bug::TillNotRestarted => [
                choose!(
                    self,
                    "The checkout does not restart with its shop",
                    "Kasir tidak ikut hidup lagi bersama toko",
                ),
                choose!(
                    self,
                    "Recovering each layer is not enough: the code that connects them must recover \
                     too.",
                    "Memulihkan tiap lapisan saja tidak cukup: kode yang menghubungkannya juga \
                     harus pulih.",
                ),
            ],
            Bug::RemovalsForgotten => [
                choose!(
                    self,
                    "The store forgets why it removed a broker",
                    "Store lupa mengapa broker dikeluarkan",
                ),
                choose!(
                    self,
                    "The removal survives a crash, so the reason for it must survive too.",
                    "Setelah crash, broker tetap di luar ring, jadi alasan ia dikeluarkan juga \
                     harus tersimpan.",
                ),
            ],
            Bug::HomeMovesEarly => [
                choose!(
                    self,
                    "A cache line moves before its leases expire",
                    "Baris cache pindah sebelum lease-nya habis",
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
                choose!(self, "Deduplicate orders", "Deduplikasi pesanan"),
                choose!(
                    self,
                    "A retried order is sold only once. The store has to remember order numbers.",
                    "Pesanan yang diulang hanya terjual sekali. Store harus mengingat nomor \
                     pesanan.",
                ),
            ],
            Setting::RingBy => [
                choose!(self, "Ring's detector", "Detektor ring"),
                choose!(
                    self,
                    "Decides when a broker has failed. The leader's detector is faster than the \
                     membership controller, but may mistake a slow broker for a dead one.",
                    "Menentukan kapan broker dianggap gagal. Detektor leader lebih cepat daripada \
                     pengatur keanggotaan, tetapi bisa mengira broker yang lambat sudah mati.",
                ),
            ],
        }
    }
}
