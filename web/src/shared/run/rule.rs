//! The rules of all labs: when each fires, its words, and the place of its code.

use std::sync::OnceLock;

use lockstep_core::lab::cluster::Rule as RaftRule;
use lockstep_core::lab::{Event, EventKind, Lab, TraceEvent, declared};

use crate::shared::words::{Language, Text, words};

/// A rule of any lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    Raft(RaftRule),
    /// A row of another lab's table of rules.
    Listed(Lab, &'static declared::Rule),
}

/// The names of the typed labs' rules, each with its text.
pub type RuleTexts = &'static [(&'static str, Text)];

/// Those texts, once the lazy UI has loaded. No earlier chunk shows them.
pub static TYPED_TEXTS: OnceLock<RuleTexts> = OnceLock::new();

/// The place of a rule's code.
#[derive(Debug)]
pub(crate) struct Source {
    /// The file's path within its protocol.
    pub(crate) file: String,
    pub(crate) function: &'static str,
}

impl Rule {
    /// Returns the rule that fires in an event of `lab`, if any.
    pub(crate) fn of(lab: Lab, event: &Event) -> Option<Self> {
        match &event.what {
            EventKind::Noted(TraceEvent::Own(own)) => {
                Some(Self::Listed(own.lab(), own.rule(event.node)?))
            }
            _ => Self::cited(lab, event),
        }
    }

    /// Returns the rule that a step's sentence may cite. The typed labs' own trace events have
    /// sentences that give their reasons.
    pub(super) fn cited(lab: Lab, event: &Event) -> Option<Self> {
        match lab.manifest() {
            Some(manifest) => manifest.rule_in(event).map(|rule| Self::Listed(lab, rule)),
            None => RaftRule::of(event).filter(|_| lab.has_raft()).map(Self::Raft),
        }
    }

    /// Lists the rules of a typed lab and of its layers, without Raft's.
    pub(crate) fn typed(lab: Lab) -> impl Iterator<Item = Self> {
        let own =
            |lab: Lab| lab.schema().table().rules.iter().map(move |rule| Self::Listed(lab, rule));
        lab.layers().iter().copied().chain([lab]).flat_map(own)
    }

    /// Returns the rule with this name among those that can fire in `lab`.
    pub(crate) fn named(lab: Lab, name: &str) -> Option<Self> {
        let of_raft = RaftRule::ALL.into_iter().filter(|_| lab.has_raft()).map(Self::Raft);
        let declared = lab.manifest().into_iter().flat_map(|manifest| manifest.rules);
        let declared = declared.map(|rule| Self::Listed(lab, rule));
        of_raft.chain(Self::typed(lab)).chain(declared).find(|rule| rule.name() == name)
    }

    /// Returns the name by which stories and the marker in its code refer to the rule.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Raft(rule) => rule.name(),
            Self::Listed(_, rule) => rule.name,
        }
    }

    /// Returns the lab whose protocol has the rule.
    pub(crate) const fn lab(self) -> Lab {
        match self {
            Self::Raft(_) => Lab::Raft,
            Self::Listed(lab, _) => lab,
        }
    }

    /// Returns the name that tells the rule from those of all labs, such as `raft/vote`.
    pub(crate) fn key(self) -> String {
        format!("{}/{}", self.lab().name(), self.name())
    }

    /// Returns the path in the site that shows the rule's protocol, at the rule.
    pub(crate) fn path(self) -> String {
        format!("source/{}.html#rule-{}", self.lab().name(), self.name())
    }

    /// Returns the rule in words.
    #[must_use]
    pub fn text(self, language: Language) -> &'static str {
        match self {
            Self::Raft(rule) => language.rule(rule),
            Self::Listed(lab, rule) if lab.manifest().is_some() => {
                words(lab).rule(language, rule)[0]
            }
            Self::Listed(_, rule) => {
                let texts = TYPED_TEXTS.get().copied().unwrap_or_default();
                let row = texts.iter().find(|(name, _)| *name == rule.name);
                row.map_or(rule.name, |(_, text)| language.translate(*text))
            }
        }
    }

    /// Returns the section of the lab's paper, or the empty string.
    pub(crate) const fn section(self) -> &'static str {
        match self {
            Self::Raft(rule) => rule.section(),
            Self::Listed(_, rule) => rule.section,
        }
    }

    pub(crate) fn source(self) -> Source {
        match self {
            Self::Raft(rule) => {
                let (file, function) = rule.source();
                Source { file: file.to_owned(), function }
            }
            Self::Listed(_, rule) => {
                Source { file: format!("{}.rs", rule.file), function: rule.function }
            }
        }
    }

    /// Tells whether the rule is about a disk write, and so describes no step.
    pub(crate) fn is_disk_write(self) -> bool {
        self == Self::Raft(RaftRule::Persist)
    }

    /// Tells whether the rule only accompanies others.
    pub(crate) const fn is_minor(self) -> bool {
        use RaftRule::{Apply, FollowLeader, HigherTerm};
        match self {
            Self::Raft(rule) => matches!(rule, Apply | FollowLeader | HigherTerm),
            Self::Listed(_, rule) => rule.is_minor,
        }
    }
}
