//! The names of the labs' pictures, for the story editor.

use lockstep_core::scenario::show::Picture;

use crate::shared::words::{Language, tr};

impl Language {
    /// Names a picture, or the lab's own choice.
    pub(crate) fn picture_name(self, picture: Option<Picture>) -> &'static str {
        let Some(picture) = picture else { return tr!(self, "Default picture") };
        match picture {
            Picture::Ring => tr!(self, "Ring"),
            Picture::LogTable => self.log_table(),
            Picture::Locks => tr!(self, "Locks"),
            Picture::Servers => tr!(self, "Servers unfolded"),
            Picture::Folded => tr!(self, "Servers folded"),
            Picture::Lease => tr!(self, "Lease"),
            Picture::States => tr!(self, "Stable states"),
            Picture::AllStates => tr!(self, "All states"),
            Picture::Cards => tr!(self, "Caches and homes"),
            Picture::Lines => tr!(self, "Lines", context = "queues of messages"),
            Picture::Pair => tr!(self, "Pair", context = "two nodes"),
            Picture::Everyone => tr!(self, "Everyone", context = "all nodes"),
        }
    }
}
