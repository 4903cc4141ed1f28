//! The macros that mark a text for translation. `cargo xtask translations` finds their literals.
//!
//! Each takes an optional last argument `context = "…"`, which tells apart two meanings of one
//! English text. A comment that starts with `Translators:` above a call reaches the catalogues.

/// Creates a [`Text`](super::Text), for a constant or a table.
macro_rules! text {
    ($english:literal $(, context = $context:literal)? $(,)?) => {
        $crate::shared::words::Text::of_key(concat!($($context, "\u{4}",)? $english))
    };
}
pub(crate) use text;

/// Translates a fixed text to a `&'static str`.
macro_rules! tr {
    ($language:expr, $($text:tt)+) => {
        $crate::shared::words::Language::translate(
            $language,
            $crate::shared::words::text!($($text)+),
        )
    };
}
pub(crate) use tr;

/// Translates a text to a `String`, and fills in its placeholders from the variables of that name.
macro_rules! say {
    ($language:expr, $english:literal $($context:tt)*) => {
        $crate::shared::words::Language::fill(
            $language,
            $crate::shared::words::text!($english $($context)*),
            &lockstep_macros::values!($english),
        )
    };
}
pub(crate) use say;

/// Works like `say!`, for a text whose form depends on a count.
macro_rules! plural {
    ($language:expr, $count:expr, $one:literal, $many:literal $($context:tt)*) => {
        $crate::shared::words::Language::fill_plural(
            $language,
            ($crate::shared::words::text!($one $($context)*), $many),
            $crate::shared::words::macros::count($count),
            &lockstep_macros::values!($one, $many),
        )
    };
}
pub(crate) use plural;

/// Converts a count of any integer type, for `plural!`.
pub(crate) fn count(count: impl TryInto<u64>) -> u64 {
    count.try_into().unwrap_or(u64::MAX)
}
