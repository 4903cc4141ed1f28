//! What can be asked about the shop, in words.

use lockstep_core::lab::query::NOTHING;

use crate::words::queries::Asked;
use crate::words::say;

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
        let often = match answer {
            "1" => say!(language, "once", "sekali"),
            "more" => say!(language, "more than twice", "lebih dari dua kali"),
            _ => say!(language, "{answer} times", "{answer} kali"),
        };
        let (how, number) = (
            language.node_condition(answer),
            if answer == NOTHING { language.pick("unknown", "belum diketahui") } else { answer },
        );
        match word {
            "served" if answer == "yes" => say!(language, "{of} is served", "{of} dilayani"),
            "served" => say!(language, "{of} is not served", "{of} tidak dilayani"),
            "sales" => {
                say!(language, "{of}'s order is sold {often}", "pesanan {of} terjual {often}")
            }
            "shipped" => {
                say!(language, "{of}'s order is shipped {often}", "pesanan {of} dikirim {often}")
            }
            "condition" => say!(language, "{of} is {how}", "{of} {how}"),
            "paid" => say!(
                language,
                "the price of {of}'s order is {number}",
                "harga pesanan {of} {number}"
            ),
            "price" => say!(language, "the price of {of} is {number}", "harga {of} {number}"),
            _ => say!(language, "the stock of {of} is {number}", "stok {of} {number}"),
        }
    }
}
