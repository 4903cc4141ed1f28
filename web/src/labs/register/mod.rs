//! The page's registry: every list that has one entry per lab, collected from the labs' folders.
//!
//! A lab's own values travel as variants of the enums here. Shared code calls a lab through
//! [`LabPage`](crate::labs::LabPage), [`LabWords`] and [`LabForm`].

pub(crate) mod doors;
pub(crate) mod examples;
pub(crate) mod metrics;
mod pictures;
pub(crate) mod rules;

use lockstep_core::lab::Lab;
use lockstep_core::scenario::show::Picture;

#[cfg(test)]
use crate::labs::LabPage;
#[cfg(test)]
use crate::labs::PAGES;
use crate::labs::cache::coherence::Look;
use crate::labs::cache::form::AccessForm;
use crate::labs::declared::RequestForm;
use crate::labs::detectors::update::Regard;
use crate::labs::door::{Door, Variable};
use crate::labs::locks::update::Ordered;
use crate::labs::plan::{LeadUp, Plan};
use crate::labs::queue::update::Deal;
use crate::labs::shelf::Shelf;
use crate::labs::side_panel::SidePanel;
use crate::labs::sweep::SweepAction;
use crate::labs::system::update::Sight;
use crate::player::interventions;
#[cfg(test)]
use crate::shared::geometry::STAGES;
use crate::shared::run::Run;
#[cfg(test)]
use crate::shared::words as catalogue;
use crate::shared::words::{LabWords, Language, Text, tr};
use crate::tools::metrics::figure::Figure;
#[cfg(test)]
use crate::tools::new_run;
use crate::tools::new_run::lab::LabForm;
#[cfg(test)]
use crate::tools::quiz;
use crate::tools::quiz::LabQuiz;
use crate::tools::search;

macro_rules! tables {
    (
        typed { $($typed_lab:ident $_name:tt $_block:tt $typed:ident $_crate:tt,)+ }
        declared { $($lab:ident $__name:tt $__block:tt $declared:ident $__crate:tt,)* }
    ) => {
        /// The page of each lab, for tests.
        #[cfg(test)]
        static ALL: [&dyn LabPage; Lab::ALL.len()] =
            [$(&crate::labs::$typed::PAGE,)+ $(&crate::labs::$declared::PAGE,)*];

        mod declared_ui {
            $(#[allow(non_upper_case_globals, reason = "it is named after the lab's folder")]
            pub(super) static $declared: crate::labs::declared::DeclaredUi =
                crate::labs::declared::DeclaredUi {
                    lab: super::Lab::$lab,
                    dictionary: crate::labs::$declared::WORDS,
                    stories: crate::shared::words::stories::tables::$declared,
                    sentences: crate::labs::$declared::SENTENCES,
                };)*
        }

        /// The words of each lab.
        pub static WORDS: [&dyn LabWords; Lab::ALL.len()] =
            [$(&crate::labs::$typed::WORDS,)+ $(&declared_ui::$declared,)*];

        /// The form for a new run of each lab.
        pub static FORMS: [&dyn LabForm; Lab::ALL.len()] =
            [$(&crate::labs::$typed::FORM,)+ $(&declared_ui::$declared,)*];

        /// The quiz of each lab.
        pub static QUIZZES: [&dyn LabQuiz; Lab::ALL.len()] =
            [$(&crate::labs::$typed::FORM,)+ $(&declared_ui::$declared,)*];

        // Each of these lists has a table of its own, or their chunks would merge.
        static DOORS: [Door; Lab::ALL.len()] =
            [$(crate::labs::$typed::door::DOOR,)+ $(crate::labs::$declared::door::DOOR,)*];
        static WHAT_IFS: [&[Variable]; Lab::ALL.len()] =
            [$(crate::labs::$typed::door::WHAT_IF,)+ $(crate::labs::$declared::door::WHAT_IF,)*];
        static SAMPLES: [Option<[&str; 2]>; Lab::ALL.len()] =
            [$(crate::labs::$typed::door::SAMPLE,)+ $(crate::labs::$declared::door::SAMPLE,)*];
        static CHARTS: [fn(&Run) -> &'static [Figure]; Lab::ALL.len()] = [
            $(crate::labs::$typed::listing::charts,)+
            $(crate::labs::$declared::listing::charts,)*
        ];
        pub(crate) static SHELVES: [Option<Shelf>; Lab::ALL.len()] = [
            $(crate::labs::$typed::listing::SHELF,)+
            $(crate::labs::$declared::listing::SHELF,)*
        ];

        /// The name and subject of each declared lab, kept apart from the rest of its dictionary
        /// because the first chunk needs them.
        const DECLARED_NAMES: &[[Text; 2]] =
            &[$([crate::labs::$declared::WORDS.name, crate::labs::$declared::WORDS.subject]),*];

        /// Returns the dictionary of a declared lab.
        #[cfg(test)]
        pub(crate) fn dictionary(lab: Lab) -> crate::labs::declared::Dictionary {
            [$(crate::labs::$declared::WORDS),*][declared_index(lab)]
        }
    };
}

lockstep_core::each_lab!(tables);

/// Lists the variables of a lab's What if.
pub(crate) fn variables(lab: Lab) -> Vec<Variable> {
    WHAT_IFS[lab as usize].to_vec()
}

/// Returns the index of a declared lab among the declared labs.
const fn declared_index(lab: Lab) -> usize {
    lab as usize - (Lab::ALL.len() - DECLARED_NAMES.len())
}

/// The side panels that load with the lazy UI.
pub static SIDE_PANELS: [&dyn SidePanel; 1] = [&crate::labs::locks::LocksPanel];

/// Installs all labs at once, for native tests.
#[cfg(test)]
pub(crate) fn come() {
    for own in ALL {
        PAGES.put(own.lab(), own);
        STAGES.put(own.lab(), own);
    }
    let _ = crate::shared::run::rule::TYPED_TEXTS.set(rules::RULE_TEXTS);
    for panel in SIDE_PANELS {
        crate::labs::side_panel::LABS.put(panel.lab(), panel);
    }
    for lab in Lab::ALL {
        catalogue::WORDS.put(lab, WORDS[lab as usize]);
        quiz::LABS.put(lab, QUIZZES[lab as usize]);
        new_run::lab::LABS.put(lab, FORMS[lab as usize]);
    }
}

impl Language {
    /// Returns a lab's name.
    #[must_use]
    pub fn lab(self, lab: Lab) -> &'static str {
        match lab {
            Lab::Raft => "Raft",
            Lab::Locks => tr!(self, "Locks"),
            Lab::Cache => tr!(self, "Cache"),
            Lab::Generals => tr!(self, "Generals"),
            Lab::Queue => tr!(self, "Queue"),
            Lab::Detectors => tr!(self, "Detectors"),
            Lab::System => tr!(self, "System"),
            #[allow(unreachable_patterns, reason = "there may be no declared lab")]
            _ => self.translate(DECLARED_NAMES[declared_index(lab)][0]),
        }
    }

    /// Names the layer that owns a timer on a shared node. Returns `None` for the node's own
    /// timers.
    #[must_use]
    pub fn layer(self, layer: usize) -> Option<&'static str> {
        match layer {
            0 => None,
            1 => Some(self.lab(Lab::Queue)),
            2 => Some(self.lab(Lab::Cache)),
            3 => Some(tr!(self, "Home", context = "the node that owns a cache line")),
            _ => Some(self.lab(Lab::Detectors)),
        }
    }

    /// Returns a lab's subject.
    #[must_use]
    pub fn lab_subject(self, lab: Lab) -> &'static str {
        match lab {
            Lab::Raft => {
                tr!(self, "Raft with a key-value store")
            }
            Lab::Locks => tr!(self, "Locks on Raft"),
            Lab::Cache => tr!(self, "A coherent cache"),
            Lab::Generals => tr!(self, "The two generals"),
            Lab::Queue => tr!(self, "A message queue"),
            Lab::Detectors => tr!(self, "Failure detectors"),
            Lab::System => tr!(self, "The whole system"),
            #[allow(unreachable_patterns, reason = "there may be no declared lab")]
            _ => self.translate(DECLARED_NAMES[declared_index(lab)][1]),
        }
    }
}

/// An action in a lab's part of the page.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Shows Raft's logs as a table, or below the servers.
    ShowLogTable(bool),
    /// Opens or folds Raft's strips in the lock lab.
    ShowRaft(bool),
    /// Edits, runs or stops a lock client's script.
    Script(Ordered),
    /// Shows the lock lab's picture of a lease, or else that of the locks.
    ShowLease(bool),
    /// Edits the form for a processor's access.
    Access(AccessForm),
    /// An action of the cache lab.
    Look(Look),
    /// An action of the queue lab.
    Queue(Deal),
    /// An action of the failure detector lab.
    Detectors(Regard),
    /// Changes the view of the whole system.
    System(Sight),
    /// Edits a request to a node of a declared lab.
    Request(RequestForm),
    /// Injects a fault at a moment that is yet to come.
    Plan(Plan),
    /// Shows or hides the parts that free play leaves out.
    Details(bool),
    /// Shows a close-up, or the lab's own picture again.
    Closeup(Option<Picture>),
    Sweep(SweepAction),
    Search(search::Action),
    Interventions(interventions::Action),
    /// Shows the lab's table at full size.
    ShowTable,
}

impl Action {
    /// Tells whether the action only makes a move or lets it end, as an embedded page may allow.
    pub(crate) const fn is_move(&self) -> bool {
        matches!(
            self,
            Self::Script(Ordered::Key(..) | Ordered::Abort)
                | Self::Plan(Plan { lead_up: LeadUp::Move(_), .. })
        )
    }
}

impl From<Ordered> for Action {
    fn from(ordered: Ordered) -> Self {
        Self::Script(ordered)
    }
}

impl From<AccessForm> for Action {
    fn from(form: AccessForm) -> Self {
        Self::Access(form)
    }
}

impl From<Deal> for Action {
    fn from(deal: Deal) -> Self {
        Self::Queue(deal)
    }
}

impl From<Regard> for Action {
    fn from(regard: Regard) -> Self {
        Self::Detectors(regard)
    }
}

impl From<Look> for Action {
    fn from(look: Look) -> Self {
        Self::Look(look)
    }
}
