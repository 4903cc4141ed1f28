//! Versioned protocol rules: a run follows the rules of the engine version that created it.
//!
//! Fixing a protocol must not change the steps of any saved run. A run therefore records its engine
//! version. When you change a rule, keep the old behaviour under a name, for the runs that follow
//! it:
//!
//! ```text
//! if context.rules().has(OldRule::LoserOfItsDiskStaysEmpty) { … }
//! ```
//!
//! An old rule is not a planted bug: users cannot select it, and no quiz asks about it. Each
//! protocol lists its own old rules and documents the defect in each. All changes between two
//! releases share one version.

/// The engine version. It changes whenever the same run would take different steps.
pub const ENGINE_VERSION: u32 = 8;

/// The engine version whose rules a run follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EngineVersion(u32);

/// A rule that a later engine version replaced.
pub trait Old: Copy {
    /// Returns the last engine version in which the rule applied.
    fn last(self) -> u32;
}

impl EngineVersion {
    /// The rules of the current engine.
    pub const TODAY: Self = Self(ENGINE_VERSION);
    /// The rules of the first released engine.
    pub const FIRST: Self = Self(1);

    /// Returns the rules of an engine version. A version newer than this engine is unknown here, so
    /// its runs follow the current rules.
    #[must_use]
    pub const fn of(engine: u32) -> Self {
        Self(engine)
    }

    /// Returns the engine version of these rules.
    #[must_use]
    pub const fn engine(self) -> u32 {
        self.0
    }

    /// Tells whether the old rule `old` applies under these rules.
    #[must_use]
    pub fn has(self, old: impl Old) -> bool {
        self.0 <= old.last()
    }
}

impl Default for EngineVersion {
    fn default() -> Self {
        Self::TODAY
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Clone, Copy)]
    struct UntilTheSecond;

    impl Old for UntilTheSecond {
        fn last(self) -> u32 {
            2
        }
    }

    #[test]
    fn an_old_rule_is_for_the_runs_of_its_time() {
        assert!(
            EngineVersion::of(1).has(UntilTheSecond) && EngineVersion::of(2).has(UntilTheSecond)
        );
        assert!(!EngineVersion::of(3).has(UntilTheSecond));
    }
}
