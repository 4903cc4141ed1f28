//! The cache lab's forms, for a new run and for a processor's access, and its quiz.

use lockstep_core::lab::config::Field;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::lab::{Lab, LabConfig, Session};
use lockstep_core::labs::cache::config::{CACHES, MAX_HOMES, MAX_ZIPF_HUNDREDTHS, THINK_US};
use lockstep_core::labs::cache::ext::*;
use lockstep_core::labs::cache::protocol::address::{Address, Line, MAX_LINES, MAX_WORDS, Word};
use lockstep_core::labs::cache::protocol::bug::Bug;
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::labs::cache::protocol::table::Interconnect;
use lockstep_core::labs::cache::protocol::workload::Pattern;
use lockstep_core::labs::cache::{CacheConfig, planted};
use lockstep_core::registry::AnyConfig;
use lockstep_core::sim::bounds::Bounds;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::shared::ui::form::Measure;
use crate::shared::words::{Language, text, tr};
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::{LabForm, Parts};
use crate::tools::new_run::table::{Row, Slot};
use crate::tools::quiz::LabQuiz;

/// The maximum length of a typed value: the digits of the largest word.
pub const LONGEST_VALUE: usize = 10;

pub(crate) struct CachesForm;

pub(crate) static FORM: CachesForm = CachesForm;

const PATTERNS: Bounds = Bounds::new(0, Pattern::ALL.len() as u64 - 1);
const PERCENT: Bounds = Bounds::new(0, 100);
const ZIPF: Bounds = Bounds::new(0, MAX_ZIPF_HUNDREDTHS as u64);

const ROWS: &[Row] = &[
    Row::choice(
        "interconnect",
        Bounds::SWITCH,
        |language, value| language.interconnect_kind(interconnect(value)).to_owned(),
        |it| Some(&mut it.cache_mut()?.interconnect),
    )
    .label(text!("interconnect"))
    .hint(text!(
        "A directory tracks which caches hold a line and contacts only those. On a bus, every \
         cache sees every request, one at a time."
    )),
    Row::choice(
        "pattern",
        PATTERNS,
        |language, value| language.pattern(pattern(value)).to_owned(),
        |it| Some(&mut it.cache_mut()?.workload.pattern),
    )
    .label(text!("pattern"))
    .hint_of(|language, value| language.pattern_effect(pattern(value))),
    Row::switch("reliable_links", |it| Some(&mut it.cache_mut()?.reliable))
        .label(text!("reliable links"))
        .hint(text!(
            "Nodes number, acknowledge and resend their messages. The protocol needs in-order, \
             lossless delivery between two nodes: turn this off over datagrams, and the checks \
             show what goes wrong."
        )),
    Row::number("caches", Measure::Count, CACHES, |it| Some(&mut it.cache_mut()?.caches))
        .label(text!("caches"))
        .hint(text!("Nodes with a processor and a cache: n1, n2, …")),
    Row::count("homes", 1, MAX_HOMES, |it| Some(&mut it.cache_mut()?.homes))
        .label(text!("homes"))
        .hint(text!("Each home holds the directory and memory for the lines that hash to it."))
        .only_if(|new_run| interconnect(chosen(new_run, "interconnect")) != Interconnect::Bus),
    Row::count("lines", 1, MAX_LINES, |it| Some(&mut it.cache_mut()?.lines))
        .label(text!("lines", context = "cache lines"))
        .hint(text!("Number of lines in memory: x, y, z, w, a, b, …")),
    Row::count("words", 1, MAX_WORDS, |it| Some(&mut it.cache_mut()?.words))
        .label(text!("words per line"))
        .hint(text!(
            "With more than one, nodes that share no data can slow each other down: false sharing."
        )),
    Row::number("writes_percent", Measure::Percent, PERCENT, |it| {
        Some(&mut it.cache_mut()?.workload.writes_percent)
    })
    .label(text!("writes", context = "number of writes"))
    .hint(text!("The share of accesses that are writes. The rest are reads."))
    .only_if(|new_run| pattern(chosen(new_run, "pattern")).uses_writes()),
    Row::number("think", Measure::Time, THINK_US, |it| {
        Some(&mut it.cache_mut()?.workload.think_us)
    })
    .label(text!("an access every"))
    .hint(text!("Mean time between a processor's accesses."))
    .only_if(|new_run| pattern(chosen(new_run, "pattern")) != Pattern::None),
    Row::number("zipf", Measure::Factor, ZIPF, |it| {
        Some(&mut it.cache_mut()?.workload.zipf_hundredths)
    })
    .label(text!("skew"))
    .hint(text!(
        "The exponent s in Zipf's law: 0 is uniform; higher values favour the first lines."
    ))
    .only_if(|new_run| pattern(chosen(new_run, "pattern")).is_skewed()),
];

/// Returns the index of the option that is chosen in a menu.
fn chosen(new_run: &NewRun, name: &str) -> u64 {
    new_run.row_value(name).map_or(0, i64::unsigned_abs)
}

const fn interconnect(index: u64) -> Interconnect {
    if index == 1 { Interconnect::Bus } else { Interconnect::Directory }
}

fn pattern(index: u64) -> Pattern {
    (0..).zip(Pattern::ALL).find(|(other, _)| *other == index).map_or(Pattern::None, |(_, it)| it)
}

impl Slot for Interconnect {
    fn get(&self) -> Option<u64> {
        Some(u64::from(*self == Self::Bus))
    }

    fn set(&mut self, value: u64) -> Option<()> {
        *self = interconnect(value);
        Some(())
    }
}

impl Slot for Pattern {
    fn get(&self) -> Option<u64> {
        Self::ALL.iter().position(|it| it == self).map(|index| index as u64)
    }

    fn set(&mut self, value: u64) -> Option<()> {
        *self = pattern(value);
        Some(())
    }
}

impl LabQuiz for CachesForm {
    fn guessed(&self) -> Vec<AnyBug> {
        planted::GUESSED.into_iter().map(AnyBug::from).collect()
    }

    /// Uses few caches and lines and no workload, because under load most of these bugs show at
    /// once.
    fn to_find(&self, bug: AnyBug, seed: u64) -> LabConfig {
        let Some(bug) = bug.get::<Bug>() else { return self.default_config() };
        let cache = CacheConfig {
            caches: 3,
            lines: 2,
            features: planted::needs(bug, seed.is_multiple_of(2)),
            bugs: vec![bug],
            ..CacheConfig::default()
        };
        LabConfig { own: AnyConfig::from(cache), ..LabConfig::default_of(Lab::Cache) }
    }
}

impl LabForm for CachesForm {
    fn default_config(&self) -> LabConfig {
        let mut config = LabConfig::default_of(Lab::Cache);
        if let Some(cache) = config.cache_mut() {
            cache.workload.pattern = Pattern::ReadMostly;
        }
        config
    }

    fn table(&self) -> &'static [Row] {
        ROWS
    }

    fn read(&self, _: &NewRun, config: &mut LabConfig) -> Option<()> {
        let cache = config.cache_mut()?;
        // A bus has one memory.
        if cache.interconnect == Interconnect::Bus {
            cache.homes = 1;
        }
        Some(())
    }

    fn effect(&self, language: Language, field: Field) -> Option<&'static str> {
        language.cache_effect(field)
    }

    fn sections(&self, parts: &Parts<'_>, _: &Session) -> Html {
        let language = parts.page.language;
        let nodes = parts.section().rows(&["caches", "homes", "lines", "words", "interconnect"]);
        let nodes = nodes.transport().rows(&["reliable_links"]);
        let workload = parts.section().rows(&["pattern", "writes_percent", "think", "zipf"]);
        Html::from_iter([
            nodes.titled("caches", tr!(language, "Caches and memory")),
            parts.section().settings(Lab::Cache).titled("protocol", tr!(language, "Protocol")),
            workload.titled("workload", tr!(language, "Workload")),
        ])
    }

    fn bugs_title(&self, language: Language) -> &'static str {
        language.cache_rules()
    }
}

/// The kind of a processor's operation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AccessKind {
    #[default]
    Read,
    Write,
    CompareAndSwap,
    /// Get the only copy of a line.
    Own,
    Evict,
    /// Write the line back to memory.
    Flush,
    /// Remove the line from all caches.
    Invalidate,
}

impl AccessKind {
    /// All kinds, in the order of the menu.
    pub const ALL: [Self; 7] = [
        Self::Read,
        Self::Write,
        Self::CompareAndSwap,
        Self::Own,
        Self::Evict,
        Self::Flush,
        Self::Invalidate,
    ];

    /// Returns the name in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Write => "write",
            Self::CompareAndSwap => "cas",
            Self::Own => "own",
            Self::Evict => "evict",
            Self::Flush => "flush",
            Self::Invalidate => "invalidate",
        }
    }

    /// Tells whether the operation addresses a word, and not a whole line.
    #[must_use]
    pub const fn is_of_word(self) -> bool {
        matches!(self, Self::Read | Self::Write | Self::CompareAndSwap)
    }

    /// Tells whether the operation takes a value to write.
    #[must_use]
    pub const fn has_value(self) -> bool {
        matches!(self, Self::Write | Self::CompareAndSwap)
    }
}

/// A processor's operation, as entered so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AccessForm {
    pub cache: NodeId,
    pub kind: AccessKind,
    pub line: u8,
    /// The index of the word within the line.
    pub word: u8,
    /// The value that a compare-and-swap expects.
    pub old: String,
    /// The value to write.
    pub value: String,
}

impl AccessForm {
    /// Creates the form for a read of a line's first word.
    #[must_use]
    pub fn of(cache: NodeId, line: u8) -> Self {
        let (kind, word) = (AccessKind::default(), 0);
        Self { cache, kind, line, word, old: "0".to_owned(), value: "1".to_owned() }
    }

    /// Returns the operation, or `None` while one of its values is invalid.
    #[must_use]
    pub fn operation(&self) -> Option<Operation> {
        let value = |text: &str| text.trim().parse::<Word>().ok();
        let line = Line(self.line);
        let address = Address { line, word: self.word };
        Some(match self.kind {
            AccessKind::Read => Operation::Read(address),
            AccessKind::Write => Operation::Write(address, value(&self.value)?),
            AccessKind::CompareAndSwap => {
                Operation::CompareAndSwap(address, value(&self.old)?, value(&self.value)?)
            }
            AccessKind::Own => Operation::Own(line),
            AccessKind::Evict => Operation::Evict(line),
            AccessKind::Flush => Operation::Flush(line),
            AccessKind::Invalidate => Operation::Invalidate(line),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::ui::form::Fault;
    use lockstep_core::labs::cache::protocol::workload::Workload;

    fn form_of(cache: &CacheConfig) -> NewRun {
        let own = AnyConfig::from(cache.clone());
        NewRun::of(&LabConfig { own, ..LabConfig::default_of(Lab::Cache) })
    }

    fn with_pattern(form: &NewRun, pattern: Pattern) -> NewRun {
        form.with("pattern", &pattern.get().expect("it is in the menu").to_string())
    }

    fn read(form: &NewRun) -> Option<CacheConfig> {
        form.config()?.cache().cloned()
    }

    #[test]
    fn a_configuration_comes_back_from_its_form() {
        let mut config = CacheConfig { caches: 8, lines: 12, words: 4, ..CacheConfig::default() };
        for pattern in Pattern::ALL.into_iter().filter(|one| *one != Pattern::None) {
            let usual = Workload::default();
            let zipf_hundredths = if pattern.is_skewed() { 125 } else { usual.zipf_hundredths };
            config.workload = Workload { pattern, zipf_hundredths, ..usual };
            for reliable in [false, true] {
                config.reliable = reliable;
                assert_eq!(read(&form_of(&config)), Some(config.clone()), "{pattern:?}");
            }
        }
        let (interconnect, workload) = (Interconnect::Bus, Workload::default());
        let bus = CacheConfig { interconnect, workload, ..config };
        assert_eq!(read(&form_of(&bus)), Some(bus));
    }

    #[test]
    fn a_number_that_a_pattern_leaves_no_meaning_to_is_in_nobodys_way() {
        let mut form = form_of(&CacheConfig::default());
        form = with_pattern(&form, Pattern::Migratory);
        form = form.with("zipf", "3.1");
        form = form.with("writes_percent", "x");
        let pattern = Pattern::Migratory;
        let workload = read(&form).map(|config| config.workload);
        assert_eq!(workload, Some(Workload { pattern, ..Workload::default() }));
        form = with_pattern(&form, Pattern::Uniform);
        assert_eq!(read(&form), None, "writes mean something to it");
    }

    #[test]
    fn what_is_wrong_is_told_where_it_is_and_nothing_begins() {
        for (blank, text, fault) in [
            ("caches", "9", Fault::OutOfBounds(2, 8)),
            ("homes", "0", Fault::OutOfBounds(1, 4)),
            ("lines", "65", Fault::OutOfBounds(1, 64)),
            ("words", "x", Fault::NotANumber),
            ("writes_percent", "101", Fault::OutOfBounds(0, 100)),
            ("think", "0", Fault::OutOfBounds(100, 10_000_000)),
            ("zipf", "3.1", Fault::OutOfBounds(0, 300)),
        ] {
            let mut form = form_of(&CacheConfig::default());
            form = with_pattern(&form, Pattern::Zipf);
            assert!(read(&form).is_some());
            form = form.with(blank, text);
            assert_eq!(form.row_fault(blank), Some(fault), "{blank:?}");
            assert_eq!(read(&form), None, "{blank:?}");
        }
    }

    #[test]
    fn numbers_without_meaning_do_no_harm() {
        let mut form = form_of(&CacheConfig::default());
        form = form.with("zipf", "?");
        assert!(read(&form).is_some(), "there is no workload");
        form = form.with("interconnect", "1");
        form = form.with("homes", "?");
        assert_eq!(read(&form).map(|config| config.homes), Some(1), "one memory on a bus");
    }

    #[test]
    fn what_is_asked_is_an_operation_once_its_values_are_numbers() {
        let mut form = AccessForm::of(NodeId(1), 2);
        let spoken: Vec<String> = AccessKind::ALL
            .into_iter()
            .filter_map(|kind| {
                form.kind = kind;
                form.operation().map(|operation| operation.to_string())
            })
            .collect();
        let expected =
            ["read z", "write z 1", "cas z 0 1", "own z", "evict z", "flush z", "invalidate z"];
        assert_eq!(spoken, expected);
        for kind in AccessKind::ALL {
            form.kind = kind;
            assert!(form.operation().is_some_and(|operation| operation.name() == kind.name()));
        }
        (form.kind, form.word) = (AccessKind::Write, 3);
        for (text, value) in [(" 7 ", Some(7)), ("", None), ("-1", None), ("4294967296", None)] {
            form.value = text.to_owned();
            let address = Address { line: Line(2), word: 3 };
            let written = value.map(|value| Operation::Write(address, value));
            assert_eq!(form.operation(), written, "{text:?}");
        }
    }
}
