//! The verbs of the cache lab: Read, Write and Evict.

use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::protocol::address::Word;
use lockstep_core::sim::process::NodeId;

use crate::labs::cache::form::{AccessForm, AccessKind};
use crate::labs::cache::own;
use crate::player::interventions::{Tool, Verb};
use crate::shared::run::Run;
use crate::shared::words::{Language, tr};

/// Lists the verbs of a processor, for the line in focus. Homes and the bus have none.
pub(super) fn of(run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
    let (view, line) = (own(&run.scene.view), run.focus.line);
    let Some(cache) = view.caches.iter().find(|cache| cache.node == node) else {
        return Vec::new();
    };
    let value = fresh_value(view, line).to_string();
    let verb = |label, kind| {
        let form = AccessForm { kind, value: value.clone(), ..AccessForm::of(node, line) };
        let verb = Verb::new(label, node, form.operation()?);
        let arguments = verb.call.ask.typed().1.replace(' ', " = ");
        Some(verb.changed_by(arguments, Tool::of_lab(node, form)))
    };
    let has_copy = cache.copies.iter().any(|copy| copy.line == line);
    let verbs = [
        verb(tr!(language, "Read", context = "button: operation of a processor"), AccessKind::Read),
        verb(
            tr!(language, "Write", context = "button: operation of a processor"),
            AccessKind::Write,
        ),
        verb(
            tr!(language, "Evict", context = "button: operation of a processor"),
            AccessKind::Evict,
        )
        .filter(|_| has_copy),
    ];
    verbs.into_iter().flatten().collect()
}

/// Returns a value above all that the memory and the caches hold in a line.
pub(super) fn fresh_value(view: &CacheView, line: u8) -> Word {
    let memory = view.lines.iter().filter(|one| one.line == line).flat_map(|one| &one.memory);
    let copies = view.caches.iter().flat_map(|one| &one.copies);
    let held = copies.filter(|copy| copy.line == line).flat_map(|copy| &copy.words);
    memory.chain(held).copied().max().unwrap_or(0).saturating_add(1)
}
