//! A picture as a plain value: a tree of groups, boxes, discs, paths and measured texts.
//!
//! A lab builds an [`Item`] with the functions of this module, and `svg` draws it. Each part knows
//! its bounds and its role, so messages find free places, and a test finds unreadable text, without
//! a browser. Style sheets give the classes their colours, and change no geometry.
//!
//! A picture is a function of the moment, so a seek and a link give the same one. A picture along
//! time reads a monitor's record, as the lease's does, or replays recent events, as the detectors'
//! does. A thing whose place changes in one step glides there by CSS.
//!
//! A story's step names its picture, which `LabPage::arrange` lays out. The parts that the step
//! leaves out reach layouts through the room, and views through `Run::draws`. For released stories,
//! which name no pictures, the core's `show::old` supplies them.

pub(crate) mod emblems;
#[cfg(test)]
pub(crate) mod findings;
mod item;
pub(crate) mod placed;
mod shapes;
pub(crate) mod signs;
mod svg;
mod texts;

pub use self::item::Item;
pub(crate) use self::item::{Handlers, Role};
pub(crate) use self::shapes::{disc, group, hit, line, list, path, raw, rect, title};
pub(crate) use self::svg::{svg, translate};
pub(crate) use self::texts::{fitted, left_out, paragraph, text};
pub(crate) use crate::shared::geometry::Font;
