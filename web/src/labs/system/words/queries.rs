//! What can be asked about the shop, in words.

use lockstep_core::lab::query::NOTHING;

use crate::words::queries::Asked;
use crate::words::{choose, say};

impl Asked<'_> {
    /// A question about the shop, and what is answered to it.
    pub(in crate::labs::system) fn of_shop(&self) -> [String; 2] {
        [self.shop_question(), self.shop_statement()]
    }

    fn shop_question(&self) -> String {
        let Self { language, word, about: [of, ..], .. } = *self;
        match word {
            "served" => say!(language, "Is {of} served?", "Apakah {of} dilayani?"),
            "sales" => say!(
                language,
                "How many times is {of}'s order sold?",
                "Berapa kali pesanan {of} terjual?"
            ),
            "shipped" => say!(
                language,
                "How many times is {of}'s order shipped?",
                "Berapa kali pesanan {of} dikirim?"
            ),
            "condition" => say!(language, "What is {of}'s status?", "Apa status {of}?"),
            "paid" => say!(language, "What does {of}'s order cost?", "Berapa harga pesanan {of}?"),
            "price" => say!(language, "What is the price of {of}?", "Berapa harga {of}?"),
            _ => say!(language, "What is the stock of {of}?", "Berapa stok {of}?"),
        }
    }

    fn shop_statement(&self) -> String {
        let Self { language, word, about: [of, ..], answer } = *self;
        let number = match answer {
            NOTHING => {
                choose!(language, "unknown", "belum diketahui", context = "a price or a stock")
            }
            _ => answer,
        };
        match (word, answer) {
            ("served", "yes") => say!(language, "{of} is served", "{of} dilayani"),
            ("served", _) => say!(language, "{of} is not served", "{of} tidak dilayani"),
            ("sales", "1") => {
                say!(language, "{of}'s order is sold once", "pesanan {of} terjual sekali")
            }
            ("sales", "more") => say!(
                language,
                "{of}'s order is sold more than twice",
                "pesanan {of} terjual lebih dari dua kali"
            ),
            ("sales", _) => say!(
                language,
                "{of}'s order is sold {answer} times",
                "pesanan {of} terjual {answer} kali"
            ),
            ("shipped", "1") => {
                say!(language, "{of}'s order is shipped once", "pesanan {of} dikirim sekali")
            }
            ("shipped", "more") => say!(
                language,
                "{of}'s order is shipped more than twice",
                "pesanan {of} dikirim lebih dari dua kali"
            ),
            ("shipped", _) => say!(
                language,
                "{of}'s order is shipped {answer} times",
                "pesanan {of} dikirim {answer} kali"
            ),
            ("condition", _) => {
                let how = language.node_condition(answer);
                // Translators: {how} is "up", "down", "paused" or "cut off".
                say!(language, "{of} is {how}", "{of} {how}")
            }
            ("paid", _) => say!(
                language,
                "the price of {of}'s order is {number}",
                "harga pesanan {of} {number}"
            ),
            ("price", _) => say!(language, "the price of {of} is {number}", "harga {of} {number}"),
            _ => say!(language, "the stock of {of} is {number}", "stok {of} {number}"),
        }
    }
}
