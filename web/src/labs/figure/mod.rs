//! Parts that the labs' pictures share.

mod switch;
#[cfg(test)]
mod tests;

pub(crate) use self::switch::{Side, Switch};
