//! Parts that the labs' pictures share.

mod gliding;
mod node;
mod rounded;

pub(crate) use self::gliding::gliding;
pub(crate) use self::node::node;
pub(crate) use self::rounded::rounded;
