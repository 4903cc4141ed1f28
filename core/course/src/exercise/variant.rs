//! A student's variant of an exercise: other roles, times and values, and another seed.
//!
//! A seed alone does not stop copying, since most solutions work with any seed. **The draws here
//! never change:** marking derives a hand-in's variant again from its student number.

use lockstep_framework::analysis::condition::{Occasion, Relation};
use lockstep_framework::analysis::futures::Outcome;
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_framework::lab::renaming::with_nodes;
use lockstep_framework::lab::{Choice, LabConfig, Names, NodeName, TimedChoice};
use lockstep_kernel::digest::Digest;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::RandomStream;
use lockstep_kernel::time::{MILLISECOND_US, Moment};
use lockstep_scenario::Wording;
use lockstep_scenario::exercise::Variation;
use lockstep_scenario::goal::GoalLine;

use super::{Assignment, variant_key};

/// The least and greatest value that a variant draws. Two digits keep it apart from counts.
const VALUES: (u64, u64) = (12, 99);

fn student_rng(key: &str) -> RandomStream {
    let mut digest = Digest::new();
    digest.text(key);
    RandomStream::new(digest.value())
}

/// Returns the seed of the student with this key. It is the same in every exercise, so that marking
/// can tell whose seed a link has.
pub(crate) fn student_seed(key: &str) -> u64 {
    student_rng(key).draw(0, 0) >> 32
}

/// The differences between an exercise and one student's variant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variant {
    /// The variant's seed.
    pub seed: u64,
    /// The delay of the script, in microseconds.
    pub delay_us: u64,
    /// The exercise's value, and the variant's.
    pub value: Option<(u32, u32)>,
    /// For each node, the node that takes its role.
    pub(crate) roles: Vec<NodeId>,
    pub(crate) delay_from_us: u64,
}

impl Variant {
    /// Returns the node that takes the role which `node` has in the exercise.
    #[must_use]
    pub fn node(&self, node: NodeId) -> NodeId {
        self.roles[node.index()]
    }

    /// Translates a time of the exercise, in microseconds.
    #[must_use]
    pub const fn time_us(&self, time_us: u64) -> u64 {
        if time_us >= self.delay_from_us { time_us + self.delay_us } else { time_us }
    }

    /// Translates a choice of the exercise: its time, its nodes and its value.
    #[must_use]
    pub fn choice(&self, (at, choice): &TimedChoice, config: &LabConfig) -> TimedChoice {
        let renamed = with_nodes(choice, |node| Some(self.node(node)));
        let mut choice = renamed.unwrap_or_else(|| choice.clone());
        if let Choice::Operate { node, operation } = &choice
            && let Some(operation) = self.request(operation, config)
        {
            let varied = Choice::Operate { node: *node, operation };
            choice = if config.allows(&varied) { varied } else { choice };
        }
        (Moment { time_us: self.time_us(at.time_us), ..*at }, choice)
    }

    /// Replaces the value in a request. Returns `None` if the request's text does not say it all.
    fn request(&self, ask: &AnyRequest, config: &LabConfig) -> Option<AnyRequest> {
        let (lab, (verb, arguments)) = (config.lab(), ask.typed());
        AnyRequest::parse(lab, &verb, &arguments).filter(|same| same == ask)?;
        AnyRequest::parse(lab, &verb, &self.with_value(&arguments))
    }

    pub(crate) fn with_value(&self, text: &str) -> String {
        let Some((old, new)) = self.value else { return text.to_owned() };
        replace_words(text, |word| (word == old.to_string()).then(|| new.to_string()))
    }

    fn with_names(&self, text: &str, names: Names) -> String {
        replace_words(text, |word| {
            let node = names.id(word.parse::<NodeName>().ok()?)?;
            Some(names.name(self.node(node)).to_string())
        })
    }

    /// Replaces the names and the value in a sentence. An East Asian character ends a word here,
    /// but not in a request or a condition, on which the run and its marking depend.
    pub(crate) fn sentence(&self, text: &str, names: Names) -> String {
        let replace = |part: &str| {
            let words = part.trim_end_matches(is_east_asian);
            self.with_value(&self.with_names(words, names)) + &part[words.len()..]
        };
        text.split_inclusive(is_east_asian).map(replace).collect()
    }

    fn wording(&self, wording: &Wording, names: Names) -> Wording {
        let text = |text: &str| self.sentence(text, names);
        Wording { english: text(&wording.english), indonesian: text(&wording.indonesian) }
    }

    /// Returns the text of a goal line in the variant. The value is replaced only as a whole
    /// answer, since a bound or a count may happen to be the same number.
    fn goal_text(&self, line: &GoalLine, names: Names) -> String {
        let mut condition = line.outcome.condition();
        if let Occasion::Fact(fact) = &mut condition.occasion {
            if matches!(fact.relation, Relation::Is | Relation::IsNot) {
                fact.answer = self.with_value(&fact.answer);
            }
            // A run lists nodes in order.
            let mut words: Vec<&str> = fact.answer.split(' ').collect();
            let node = |word: &str| names.id(word.parse().ok()?).map(|node| self.node(node));
            if words.iter().all(|word| node(word).is_some()) {
                words.sort_by_key(|word| node(word));
                fact.answer = words.join(" ");
            }
        }
        let outcome = Outcome::of(condition, line.outcome.is_fact_at_any_time());
        self.with_names(&GoalLine { outcome, ..*line }.text(names), names)
    }
}

/// Tells whether a character is Chinese, Japanese or Korean. These scripts put no space next to a
/// node's name or a number.
const fn is_east_asian(letter: char) -> bool {
    matches!(
        letter,
        '\u{2e80}'..='\u{d7a3}'
            | '\u{f900}'..='\u{faff}'
            | '\u{ff66}'..='\u{ff9f}'
            | '\u{20000}'..='\u{3ffff}'
    )
}

/// Replaces the words for which `replace` returns a text. A word is a run of letters and digits,
/// which may have a decimal point or comma between two digits.
pub fn replace_words(text: &str, replace: impl Fn(&str) -> Option<String>) -> String {
    let bytes = text.as_bytes();
    let is_digit = |index: usize| bytes.get(index).is_some_and(u8::is_ascii_digit);
    let is_gap = |&(index, letter): &(usize, char)| match letter {
        '.' | ',' => !(is_digit(index.wrapping_sub(1)) && is_digit(index + 1)),
        _ => !letter.is_alphanumeric() && letter != '_',
    };
    let word = |word: &str| replace(word).unwrap_or_else(|| word.to_owned());
    let (mut replaced, mut start) = (String::new(), 0);
    for (end, gap) in text.char_indices().filter(is_gap) {
        replaced.push_str(&word(&text[start..end]));
        replaced.push(gap);
        start = end + gap.len_utf8();
    }
    replaced + &word(&text[start..])
}

impl Assignment {
    /// Draws the variant of a student. Without a number, it is the exercise as handed out. A
    /// typed number should be made [plain](super::plain_number) first.
    #[must_use]
    pub fn variant(&self, student: &str) -> Variant {
        let (vary, key) = (&self.exercise.vary, variant_key(student));
        let mut variant = Variant {
            seed: self.start.seed,
            delay_us: 0,
            value: None,
            roles: self.config().names().nodes().map(|(node, _)| node).collect(),
            delay_from_us: vary.delay_from_us,
        };
        if key.is_empty() {
            return variant;
        }
        if !vary.has_common_seed {
            variant.seed = student_seed(&key);
        }
        let rng = student_rng(&key).stream(self.start.seed);
        variant.delay_us =
            rng.between(0, 0, 0, vary.max_delay_us / MILLISECOND_US) * MILLISECOND_US;
        let drawn = u32::try_from(rng.between(0, 1, VALUES.0, VALUES.1)).ok();
        variant.value = vary.value.zip(drawn);
        for (count, group) in (1..).zip(&vary.roles) {
            let mut shuffled = group.clone();
            shuffled.sort_by_key(|node| rng.stream(count).draw(node.0.into(), 0));
            group.iter().zip(shuffled).for_each(|(from, to)| variant.roles[from.index()] = to);
        }
        variant
    }

    /// Gives a text of this exercise the names and the value of a student's variant. The text may
    /// be a translation: a catalogue knows only the texts as they are handed out.
    #[must_use]
    pub fn text_for(&self, student: &str, text: &str) -> String {
        self.variant(student).sentence(text, self.config().names())
    }

    /// Returns a student's own exercise. It has no further variants. Without a student number, it
    /// is this exercise.
    #[must_use]
    pub fn for_student(&self, student: &str) -> Self {
        if variant_key(student).is_empty() {
            return self.clone();
        }
        let (variant, names) = (self.variant(student), self.config().names());
        let mut own = self.clone();
        own.start.seed = variant.seed;
        own.start.until_us = variant.time_us(self.start.until_us);
        for timed in &mut own.start.choices {
            *timed = variant.choice(timed, self.config());
        }
        for (server, preset) in &mut own.start.config.presets {
            *server = variant.node(*server);
            preset.voted_for = preset.voted_for.map(|candidate| variant.node(candidate));
        }
        own.start.config.presets.sort_by_key(|(server, _)| *server);
        for (node, name) in names.nodes() {
            let place = self.config().places.of(name);
            own.start.config.places.put(names.name(variant.node(node)), place);
        }
        let exercise = &mut own.exercise;
        exercise.vary = Variation::default();
        exercise.allow.from_us = variant.time_us(exercise.allow.from_us);
        for permission in &mut exercise.allow.moves {
            permission.nodes.iter_mut().for_each(|node| *node = variant.node(*node));
            permission.nodes.sort();
        }
        exercise.task = variant.wording(&exercise.task, names);
        own.start.title = variant.wording(&self.start.title, names);
        for (requirement, line) in exercise.goal.iter_mut().zip(&mut own.goal) {
            let text = variant.goal_text(line, names);
            // A line that the new value makes impossible keeps the exercise's value.
            let read = |text: &str| GoalLine::read(text, &own.start.config, &own.start.choices);
            let plain = || read(&variant.with_names(&line.text(names), names));
            *line = read(&text).or_else(|_| plain()).unwrap_or_else(|_| line.clone());
            requirement.condition = line.text(names);
            requirement.words = variant.wording(&requirement.words, names);
        }
        own
    }
}
