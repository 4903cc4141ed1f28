//! How a new run of one lab is set up.

use lockstep_core::lab::LabConfig;
use lockstep_core::lab::config::Field;
use lockstep_core::lab::{Lab, Session};
use yew::prelude::*;

use crate::shared::table::{Own, Table};
use crate::shared::ui::Page;
use crate::shared::ui::form::{Blank, Fault};
use crate::shared::words::{Language, tr};
use crate::tools::new_run::{Action, NewRun};
use lockstep_core::labs::raft::advice::Warning;

/// What the parts of the form share.
#[derive(Debug)]
pub struct Parts<'a> {
    pub(crate) page: &'a Page<Action>,
    pub(crate) new_run: &'a NewRun,
    pub(crate) faults: Vec<Option<Fault>>,
    pub(crate) warnings: Vec<Warning>,
}

/// The name of a value of the form, and its text.
pub type Value = (String, String);

/// Returns a value that is typed as a number.
pub(crate) fn number(language: Language, name: &str, text: &str, blank: Blank) -> Value {
    let unit = if text.is_empty() { "" } else { blank.measure().unit() };
    (name.to_owned(), format!("{} {unit}", language.decimal(text)))
}

/// Returns a value that is a switch.
pub(crate) fn switch(language: Language, name: &str, is_on: bool) -> Value {
    let text = if is_on { tr!(language, "yes") } else { tr!(language, "no") };
    (name.to_owned(), text.to_owned())
}

/// Returns the two times that are offered for comparison with a time.
pub(crate) const fn shorter_and_longer(time: u64) -> [u64; 2] {
    [time / 2, time * 3]
}

/// What a lab adds to the form of a new run. Whatever is given is of this lab.
pub trait LabForm: Sync {
    /// What a new run begins as.
    fn usual(&self) -> LabConfig;

    /// What is of this lab alone, as it would be typed.
    fn written(&self, _: &LabConfig) -> Option<Own> {
        None
    }

    /// Puts what was typed into a configuration. `None`: something is wrong with it.
    fn read(&self, new_run: &NewRun, config: &mut LabConfig) -> Option<()>;

    /// Tells whether the lab's nodes write to disk, although it has no Raft.
    fn has_disks(&self) -> bool {
        false
    }

    /// Tells whether the run will have clients of the key-value store, although it has no Raft.
    fn has_store_clients(&self, _: &NewRun) -> bool {
        false
    }

    /// Whether a number means something here.
    fn has(&self, _: Field) -> bool {
        true
    }

    /// What a number is read as.
    fn blank(&self, field: Field) -> Blank {
        Blank::Field(field)
    }

    /// What a number does, where that is not what it does in the Raft lab.
    fn effect(&self, _: Language, _: Field) -> Option<&'static str> {
        None
    }

    /// Over how many clusters the servers are dealt out.
    fn groups(&self, _: &NewRun) -> u8 {
        1
    }

    /// What is wrong with how many servers there are, though each number of them is allowed.
    fn servers_fault(&self, _: &NewRun, _servers: i64) -> Option<Fault> {
        None
    }

    /// Draws the buttons of the lab's own presets.
    fn presets(&self, _: &Parts<'_>) -> Html {
        Html::default()
    }

    /// What only this lab asks. `shown`: the run that is shown.
    fn rows(&self, _: &Parts<'_>, _shown: &Session) -> Html {
        Html::default()
    }

    /// Lists the values of [`rows`](Self::rows), except settings. The names depend only on the lab.
    fn values(&self, _: Language, _: &NewRun) -> Vec<Value> {
        Vec::new()
    }

    /// Lists groups of configurations that are worth comparing with one. Each group differs from it
    /// in one value.
    fn alternatives(&self, _: &LabConfig) -> Vec<Vec<LabConfig>> {
        Vec::new()
    }

    /// The title of the bugs that only this lab has.
    fn bugs_title(&self, _: Language) -> &'static str {
        ""
    }
}

/// Each lab's form for a new run, filled in when the lazy UI chunk loads.
pub static LABS: Table<dyn LabForm> = Table::new();

/// Returns a lab's form for a new run. Requires the lazy UI chunk.
pub(crate) fn form(lab: Lab) -> &'static dyn LabForm {
    LABS.of(lab)
}
