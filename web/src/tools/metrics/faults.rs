//! The faults of a branch, as every chart marks them: a line and a label where one begins, and a
//! shade for as long as a node is down or paused, or a link is cut.

use lockstep_core::lab::{Choice, Session};
use lockstep_core::sim::place::{Place, PlaceAction};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Window;

use crate::player::timeline::strokes;
use crate::shared::words::number::real;
use crate::shared::words::{Language, Text, columns, text};
use crate::tools::metrics::chart::{HEIGHT, WIDTH};
use crate::tools::metrics::plot::x_of;

/// The distance below which the lines and the shades of faults are merged, in SVG units.
const MIN_DISTANCE: f64 = 4.0;

/// The marks of the faults on a time axis.
#[derive(Debug, Default)]
pub(super) struct Faults {
    /// The SVG path of the lines.
    pub(super) lines: String,
    /// The SVG path of the shades.
    pub(super) shades: String,
    /// The position of each line, with a long and a short label.
    labels: Vec<(f64, [String; 2])>,
}

/// The label of a fault's line.
#[derive(Debug, PartialEq)]
pub(super) struct Label<'a> {
    pub(super) x: f64,
    /// The text beside the cross, which is empty if it has no room.
    pub(super) text: &'a str,
    /// Whether the text stands to the left of the cross.
    pub(super) is_left: bool,
}

/// A fault that lasts until it is healed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Lasting {
    Node(NodeId),
    Link(NodeId, NodeId),
    Partition,
    Power(Place),
    Isolation(Place),
}

/// Returns the node that a fault affects, the word for it, and what lasts of it. Returns `None` for
/// other choices.
const fn begun(choice: &Choice) -> Option<(Option<NodeId>, Text, Option<Lasting>)> {
    const DOWN: Text = text!("down", context = "fault in a chart");
    const CUT: Text = text!("cut", context = "fault in a chart");
    Some(match *choice {
        Choice::Crash(node) | Choice::DestroyDisk(node) => {
            (Some(node), DOWN, Some(Lasting::Node(node)))
        }
        Choice::Pause(node) => {
            (Some(node), text!("paused", context = "fault in a chart"), Some(Lasting::Node(node)))
        }
        Choice::Cut { from, to, .. } => (None, CUT, Some(Lasting::Link(from, to))),
        Choice::Partition(_) => {
            (None, text!("partition", context = "fault in a chart"), Some(Lasting::Partition))
        }
        Choice::AtPlace { place, action: PlaceAction::CutOff } => {
            (None, CUT, Some(Lasting::Isolation(place)))
        }
        Choice::AtPlace { place, action: PlaceAction::PowerOff } => {
            (None, DOWN, Some(Lasting::Power(place)))
        }
        Choice::Lose(_) => (None, text!("loss", context = "fault in a chart"), None),
        Choice::Network(_) | Choice::Link { .. } | Choice::Delay { .. } => {
            (None, text!("network", context = "fault in a chart"), None)
        }
        Choice::ClockJump { node, .. } | Choice::ClockRate { node, .. } => {
            (Some(node), text!("clock", context = "fault in a chart"), None)
        }
        Choice::Disk { node, .. } => {
            (Some(node), text!("disk", context = "fault in a chart"), None)
        }
        Choice::Twin { node, .. } | Choice::Tamper { node, .. } => {
            (Some(node), text!("lies", context = "fault in a chart"), None)
        }
        _ => return None,
    })
}

/// Tells whether a choice ends a fault.
fn heals(choice: &Choice, fault: Lasting) -> bool {
    match *choice {
        Choice::Restart(node) | Choice::Resume(node) => fault == Lasting::Node(node),
        Choice::Heal { from, to, both_ways } => {
            fault == Lasting::Link(from, to) || both_ways && fault == Lasting::Link(to, from)
        }
        Choice::HealAll => !matches!(fault, Lasting::Node(_) | Lasting::Power(_)),
        Choice::AtPlace { place, action: PlaceAction::Reconnect } => {
            fault == Lasting::Isolation(place)
        }
        Choice::AtPlace { place, action: PlaceAction::PowerOn } => fault == Lasting::Power(place),
        _ => false,
    }
}

impl Faults {
    /// Finds the faults of `branch` up to `end_us`.
    pub(super) fn of(
        session: &Session,
        branch: usize,
        axis: Window,
        end_us: u64,
        language: Language,
    ) -> Self {
        let (mut faults, end_us) = (Self::default(), end_us.min(axis.to_us));
        let mut lasting: Vec<Lasting> = Vec::new();
        let mut shades: Vec<[f64; 2]> = Vec::new();
        for (at, choice) in
            session.choices_of(branch).iter().take_while(|it| it.0.time_us <= end_us)
        {
            let x = x_of(axis, at.time_us);
            let was_faulty = !lasting.is_empty();
            lasting.retain(|fault| !heals(choice, *fault));
            if let Some((node, word, lasts)) = begun(choice) {
                lasting.extend(lasts.filter(|fault| !lasting.contains(fault)));
                let has_room = faults.labels.last().is_none_or(|last| x - last.0 >= MIN_DISTANCE);
                // Among faults that share a line, the one that begins a shade names it.
                let begins_shade = lasts.is_some() && !was_faulty;
                if (has_room || begins_shade) && at.time_us >= axis.from_us {
                    let shared = faults.labels.pop_if(|_| !has_room).map(|last| last.0);
                    if has_room {
                        strokes::line(&mut faults.lines, (x, 0.0), (x, HEIGHT));
                    }
                    let word = language.translate(word);
                    let name = node.map(|node| session.names().name(node).to_string());
                    let long = name.as_ref().map_or(word.into(), |name| format!("{name} {word}"));
                    let texts = [long, name.unwrap_or_else(|| word.into())];
                    faults.labels.push((shared.unwrap_or(x), texts));
                }
            }
            // A shade reaches to the end, until a choice heals the last fault.
            let right = if lasting.is_empty() { x } else { x_of(axis, end_us) };
            match shades.last_mut() {
                _ if !was_faulty && lasting.is_empty() => {}
                Some(last) if x - last[1] < MIN_DISTANCE => last[1] = right,
                _ => shades.push([x, right]),
            }
        }
        for [left, right] in shades {
            strokes::frame(&mut faults.shades, [left, 0.0, right, HEIGHT], false);
        }
        faults
    }

    /// Places the labels above a chart that is `letters` wide, so that no two touch.
    pub(super) fn labels(&self, letters: u64) -> Vec<Label<'_>> {
        let letter = WIDTH / real(letters);
        // A label may begin above the value axis.
        let mut free_from = -4.0 * letter;
        let mut labels = Vec::new();
        for (index, (x, texts)) in self.labels.iter().enumerate() {
            // The cross is a letter wide.
            let [left, right] = [x - letter / 2.0, x + letter / 2.0];
            if left < free_from {
                continue;
            }
            let next = self.labels.get(index + 1).map_or(WIDTH, |next| next.0 - letter);
            let width = |text: &str| real(columns(text) as u64 + 1) * letter;
            let label = texts.iter().find_map(|text| {
                let is_left = right + width(text) > next;
                (!is_left || left - width(text) >= free_from).then_some((text.as_str(), is_left))
            });
            let (text, is_left) = label.unwrap_or(("", true));
            free_from = if is_left { right } else { right + width(text) } + letter / 2.0;
            labels.push(Label { x: *x, text, is_left });
        }
        labels
    }
}
