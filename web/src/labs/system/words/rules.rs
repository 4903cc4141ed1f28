//! What the shop promises, what can be broken in it, and what can be set.

use lockstep_core::check::shop::ShopCheck;
use lockstep_core::shop::rules::{Bug, Setting};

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
                    "When all is calm for long enough, every sold order is shipped.",
                    "Bila keadaan tenang cukup lama, tiap pesanan yang terjual dikirim.",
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
