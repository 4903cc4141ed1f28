//! The questions and statements for the shop's queries.

use lockstep_core::lab::query::NOTHING;

use crate::shared::words::queries::Asked;
use crate::shared::words::{say, tr};

impl Asked<'_> {
    /// Returns the question and the statement for a query about the shop.
    pub(in crate::labs::system) fn of_shop(&self) -> [String; 2] {
        [self.shop_question(), self.shop_statement()]
    }

    fn shop_question(&self) -> String {
        let Self { language, word, about: [of, ..], .. } = *self;
        match word {
            "served" => say!(language, "Is {of} served?"),
            "sales" => say!(language, "How many times is {of}'s order sold?"),
            "shipped" => say!(language, "How many times is {of}'s order shipped?"),
            "condition" => say!(language, "What is {of}'s status?"),
            "paid" => say!(language, "What does {of}'s order cost?"),
            "price" => say!(language, "What is the price of {of}?"),
            _ => say!(language, "What is the stock of {of}?"),
        }
    }

    fn shop_statement(&self) -> String {
        let Self { language, word, about: [of, ..], answer } = *self;
        let number = match answer {
            NOTHING => {
                tr!(language, "unknown", context = "a price or a stock")
            }
            _ => answer,
        };
        match (word, answer) {
            ("served", "yes") => say!(language, "{of} is served"),
            ("served", _) => say!(language, "{of} is not served"),
            ("sales", "1") => {
                say!(language, "{of}'s order is sold once")
            }
            ("sales", "more") => say!(language, "{of}'s order is sold more than twice"),
            ("sales", _) => say!(language, "{of}'s order is sold {answer} times"),
            ("shipped", "1") => {
                say!(language, "{of}'s order is shipped once")
            }
            ("shipped", "more") => say!(language, "{of}'s order is shipped more than twice"),
            ("shipped", _) => say!(language, "{of}'s order is shipped {answer} times"),
            ("condition", _) => {
                let how = language.node_condition(answer);
                // Translators: {how} is "up", "down", "paused" or "cut off".
                say!(language, "{of} is {how}")
            }
            ("paid", _) => say!(language, "the price of {of}'s order is {number}"),
            ("price", _) => say!(language, "the price of {of} is {number}"),
            _ => say!(language, "the stock of {of} is {number}"),
        }
    }
}
