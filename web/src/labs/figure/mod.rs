//! Parts that the labs' pictures share.

mod gliding;
mod node;
mod outage;
mod rounded;
mod switch;
#[cfg(test)]
mod tests;

pub(crate) use self::gliding::gliding;
pub(crate) use self::node::node;
pub(crate) use self::outage::Outage;
pub(crate) use self::rounded::rounded;
pub(crate) use self::switch::{Side, Switch};
