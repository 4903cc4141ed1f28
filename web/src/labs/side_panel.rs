//! A lab's pages of the side panel, for a lab that keeps them out of its own chunk.
//!
//! Only the lazy UI draws the side panel. These pages load with it, so a story of the lab does not
//! wait for them.

use std::fmt::Debug;

use lockstep_core::lab::Lab;
use lockstep_core::lab::view::ServerView;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::{Action, Shown};
use crate::shared::table::Table;
use crate::shared::ui::Page;
use crate::tools::inspect::Tab;

/// The methods of [`LabPage`](crate::labs::LabPage) that draw in the side panel.
pub trait SidePanel: Debug + Sync {
    fn lab(&self) -> Lab;

    /// Draws a tab's contents, or returns `None` to use the shared ones.
    fn panel(&self, shown: &Shown<'_>, page: &Page<Action>, tab: Tab) -> Option<Html>;

    /// Draws the inspector of one of the lab's own nodes, or returns `None` to use the shared one.
    fn inspect(&self, shown: &Shown<'_>, page: &Page<Action>, node: NodeId) -> Option<Html>;

    /// Draws a server's state machine in its inspector.
    fn carried(&self, shown: &Shown<'_>, page: &Page<Action>, server: &ServerView) -> Html;
}

/// The side panel of each such lab, once the lazy UI has loaded.
pub static LABS: Table<dyn SidePanel> = Table::new();
