//! The exercises that come with Lockstep.
//!
//! Each is a scenario file in its lab's folder `exercises`. The page reads no JSON, so
//! `built_in.txt` holds each file's name, lab and link; a test keeps it up to date. Both hold only
//! English.

use lockstep_framework::lab::Lab;
use lockstep_scenario::Scenario;

use super::Assignment;

const LINKS: &str = include_str!("built_in.txt");

/// A built-in exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BuiltIn {
    /// The name in addresses and on the command line.
    pub name: &'static str,
    /// The lab.
    pub lab: Lab,
    link: &'static str,
}

impl BuiltIn {
    /// Lists the built-in exercises, by lab and from easy to hard.
    pub fn all() -> impl Iterator<Item = Self> {
        LINKS.lines().filter_map(|line| {
            let mut words = line.split(' ');
            let (name, lab, link) = (words.next()?, words.next()?, words.next()?);
            let lab = Lab::ALL.into_iter().find(|other| other.name() == lab)?;
            Some(Self { name, lab, link })
        })
    }

    /// Finds a built-in exercise by its name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::all().find(|exercise| exercise.name == name)
    }

    /// Returns the exercise's scenario, in English and Indonesian.
    ///
    /// # Panics
    /// If `built_in.txt` is damaged.
    #[must_use]
    pub fn scenario(self) -> Scenario {
        self.in_english().translated()
    }

    /// Returns the exercise's scenario [in English](Scenario::in_english). The page can call this
    /// before it has loaded the lab.
    ///
    /// # Panics
    /// If `built_in.txt` is damaged.
    #[must_use]
    pub fn in_english(self) -> Scenario {
        Scenario::decode(self.link).expect("a test decodes every built-in exercise")
    }

    /// Returns the exercise as it is handed out, in English and Indonesian.
    ///
    /// # Panics
    /// If `built_in.txt` is damaged.
    #[must_use]
    pub fn assignment(self) -> Assignment {
        Assignment::new(&self.scenario()).expect("a test checks every built-in exercise")
    }

    /// Returns the exercise as it is handed out, [in English](Scenario::in_english).
    ///
    /// # Panics
    /// If `built_in.txt` is damaged.
    #[must_use]
    pub fn assignment_in_english(self) -> Assignment {
        Assignment::new(&self.in_english()).expect("a test checks every built-in exercise")
    }
}
