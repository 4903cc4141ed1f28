//! The names that a program gives its messages, timers and fields.
//!
//! Views, results and exports hold names as `&'static str`. So each distinct name is stored once
//! for the life of the process, up to a limit. No name is part of the digest.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};

use lockstep_framework::lab::declared::{Label, Shape};

use super::MessageKind;

/// The most characters of a name.
pub const MAX_CHARS: usize = 32;

/// The most names, and the most labels, that are stored. Further ones are shown as [`UNNAMED`].
const MAX_STORED: usize = 20_000;

/// The name that stands for an empty one.
pub const UNNAMED: &str = "unnamed";

/// The shapes for a program's types of messages. Handlers tend to come in pairs of a request and
/// its answer, and so do these.
const SHAPES: [Shape; 18] = [
    Shape::Diamond,
    Shape::TickedDiamond,
    Shape::Page,
    Shape::Slip,
    Shape::Boxes,
    Shape::TickedBoxes,
    Shape::Funnel,
    Shape::TickedFunnel,
    Shape::Chevron,
    Shape::Ring,
    Shape::Envelope,
    Shape::Hexagon,
    Shape::Plus,
    Shape::Bowl,
    Shape::Darts,
    Shape::Slab,
    Shape::BarredHexagon,
    Shape::List,
];

static NAMES: Mutex<BTreeSet<&str>> = Mutex::new(BTreeSet::new());
static LABELS: Mutex<BTreeMap<(&str, u8), &Label<Shape>>> = Mutex::new(BTreeMap::new());

/// Returns the stored form of a name. It is short, and has no character that a format could take
/// for syntax.
pub fn stored(name: &str) -> &'static str {
    let plain = |it: char| if it.is_alphanumeric() || " -.".contains(it) { it } else { '_' };
    let name: String = name.trim().chars().take(MAX_CHARS).map(plain).collect();
    let mut names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = names.get(name.as_str()) {
        return known;
    }
    if name.is_empty() || names.len() >= MAX_STORED {
        return UNNAMED;
    }
    let name = &*name.leak();
    names.insert(name);
    name
}

/// Returns the label of a type of message.
pub(super) fn label(name: &str, shape: Shape) -> &'static Label<Shape> {
    let name = stored(name);
    let mut labels = LABELS.lock().unwrap_or_else(PoisonError::into_inner);
    let name = if labels.len() < MAX_STORED { name } else { UNNAMED };
    labels
        .entry((name, shape as u8))
        .or_insert_with(|| Box::leak(Box::new(Label::new(name, shape))))
}

/// The shapes of a program's messages. They follow from its text, so they are the same on all
/// nodes and branches.
#[derive(Clone, Debug, Default)]
pub struct Palette(Vec<String>);

impl Palette {
    /// Finds the types that stand as literals in calls of `on`.
    pub fn of(source: &str) -> Self {
        let mut types = Vec::new();
        for (start, call) in source.match_indices("on(") {
            let is_whole_word = !source[..start].ends_with(char::is_alphanumeric);
            let mut rest = source[start + call.len()..].trim_start().chars();
            let Some(quote) = rest.next().filter(|it| "\"'`".contains(*it)) else { continue };
            let name: String = rest.take_while(|it| *it != quote).take(MAX_CHARS).collect();
            let is_new = fixed_shape(&name).is_none() && !types.contains(&name);
            if is_whole_word && is_new && types.len() < SHAPES.len() - 1 {
                types.push(name);
            }
        }
        Self(types)
    }

    /// Returns the shape of a type. All types that were not found share the last one.
    pub fn shape(&self, name: &str) -> Shape {
        let index = || self.0.iter().position(|known| known == name).unwrap_or(SHAPES.len() - 1);
        fixed_shape(name).unwrap_or_else(|| SHAPES[index()])
    }
}

/// Returns the shape of a type in a program without a text. An answer that is named after its
/// request gets the other shape of the pair.
pub(super) fn shape_by_name(name: &str) -> Shape {
    let request = name.strip_suffix("Reply").or_else(|| name.strip_suffix("_ok"));
    let pair = request.unwrap_or(name).len() % (SHAPES.len() / 2);
    fixed_shape(name).unwrap_or(SHAPES[2 * pair + usize::from(request.is_some())])
}

fn fixed_shape(name: &str) -> Option<Shape> {
    MessageKind::ROWS.iter().find(|row| row.name == name).map(|row| row.look)
}

/// Lists the kinds of messages for which a program's text has a handler, besides the clients'.
#[must_use]
pub fn message_kinds(source: &str) -> Vec<&'static Label<Shape>> {
    let palette = Palette::of(source);
    palette.0.iter().map(|name| label(name, palette.shape(name))).collect()
}
