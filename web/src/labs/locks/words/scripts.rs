//! What can be wrong with a script of a lock client.

use lockstep_core::labs::locks::protocol::script::{
    Expected, LONGEST_TIME_US, MAX_STEPS, Problem, ScriptError,
};

use crate::words::{Language, choose, say};

impl Language {
    /// What is wrong with a script, and where: characters are counted from 1.
    #[must_use]
    pub fn script_error(self, error: ScriptError) -> String {
        let (problem, at) = (self.script_problem(error.problem), error.at + 1);
        say!(self, "{problem} (character {at})", "{problem} (karakter {at})")
    }

    /// Why an order is refused.
    pub(crate) const fn only_shops(self) -> &'static str {
        choose!(
            self,
            "“ask” and “write below” work only in the System lab's shop",
            "“ask” dan “write below” hanya berlaku di toko pada lab Sistem",
        )
    }

    /// What the steps of an order do.
    pub(crate) const fn order_hint(self) -> &'static str {
        choose!(
            self,
            "“ask price” reads the cache, “write below” sells an item, “ask send” notifies the \
             queue.",
            "“ask price” membaca cache, “write below” menjual, “ask send” mengabari antrean.",
        )
    }

    fn script_problem(self, problem: Problem) -> String {
        match problem {
            Problem::Expected(expected) => self.expected(expected).to_owned(),
            Problem::TimeOutOfBounds => {
                let most_s = LONGEST_TIME_US / 1_000_000;
                say!(
                    self,
                    "a duration must be from 1us to {most_s}s",
                    "durasi harus antara 1us dan {most_s}s",
                )
            }
            Problem::TokenTooGreat => {
                choose!(self, "this token is too large", "token ini terlalu besar").to_owned()
            }
            Problem::NothingLocked => choose!(
                self,
                "no earlier step takes a lock, so name a resource",
                "belum ada lock yang diambil, jadi sebutkan resource-nya",
            )
            .to_owned(),
            Problem::RepeatNotLast => {
                choose!(self, "“repeat” must be the last step", "“repeat” harus terakhir")
                    .to_owned()
            }
            Problem::NothingToRepeat => {
                choose!(self, "there is nothing to repeat", "tidak ada yang diulang").to_owned()
            }
            Problem::SecondSale => choose!(
                self,
                "an order can sell only one item",
                "satu pesanan hanya bisa menjual satu barang",
            )
            .to_owned(),
            Problem::TooManySteps => {
                say!(self, "more than {MAX_STEPS} steps", "lebih dari {MAX_STEPS} langkah")
            }
        }
    }

    const fn expected(self, expected: Expected) -> &'static str {
        match expected {
            Expected::Step => choose!(
                self,
                "expected lock, try, upgrade, downgrade, release, write, read, work or repeat",
                "di sini seharusnya lock, try, upgrade, downgrade, release, write, read, work, \
                 atau repeat",
            ),
            Expected::Resource => {
                choose!(self, "expected a resource name", "di sini seharusnya nama resource")
            }
            Expected::ResourceOrAll => choose!(
                self,
                "expected a resource name or “all”",
                "di sini seharusnya nama resource atau “all”",
            ),
            Expected::Mode => choose!(
                self,
                "expected s (shared) or x (exclusive)",
                "di sini seharusnya s (shared) atau x (exclusive)",
            ),
            Expected::Time => choose!(
                self,
                "expected a duration, such as 20ms",
                "di sini seharusnya waktu, misalnya 20ms",
            ),
            Expected::Pieces => {
                choose!(self, "expected a number of items", "di sini seharusnya jumlah barang",)
            }
            Expected::Errand => choose!(
                self,
                "expected “price” or “send”",
                "di sini seharusnya “price” atau “send”",
            ),
            Expected::Token => {
                choose!(self, "expected a token", "di sini seharusnya sebuah token")
            }
            Expected::End => {
                choose!(self, "expected the end of the step", "langkah seharusnya selesai di sini",)
            }
            Expected::Within => choose!(
                self,
                "expected “within” or the end of the step",
                "langkah seharusnya selesai di sini, atau berlanjut dengan “within”",
            ),
            Expected::As => choose!(
                self,
                "expected “as” or the end of the step",
                "langkah seharusnya selesai di sini, atau berlanjut dengan “as”",
            ),
            Expected::ResourceOrAs => choose!(
                self,
                "expected a resource name or “as”",
                "di sini seharusnya nama resource atau “as”",
            ),
            Expected::After => choose!(
                self,
                "expected “after” or the end of the step",
                "langkah seharusnya selesai di sini, atau berlanjut dengan “after”",
            ),
        }
    }
}
