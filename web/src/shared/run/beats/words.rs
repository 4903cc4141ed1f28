//! The names of beats, and their lines. A line says who sends what to whom, and never what comes
//! of it, so it is true from the beat's start.

use lockstep_core::lab::Names;
use lockstep_core::lab::view::{MessageKind, MessageView};
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

use super::{Beat, Kind};
use crate::shared::hop::Hop;
use crate::shared::run::Run;
use crate::shared::words::messages::paper_name;
use crate::shared::words::{Language, columns, plural, say, tr, words};

/// The length above which a line is shortened, in columns.
const MAX_COLUMNS: usize = 44;
/// The most nodes that a line names in one list.
const MAX_NAMED: usize = 4;
/// The most kinds of messages that a line names.
const MAX_KINDS: usize = 3;

/// Returns the word that a message carries.
pub(crate) fn word(language: Language, run: &Run, hop: &Hop) -> String {
    let own = words(run.scene.layout.lab).hop(language, run.session.names(), hop);
    own.unwrap_or_else(|| kind_word(language, run, &hop.message).to_owned())
}

/// Returns the word for all messages of one's kind. A story has plain words for Raft's, since its
/// reader may not know the paper's yet.
fn kind_word(language: Language, run: &Run, message: &MessageView) -> &'static str {
    let (lab, kind) = (run.scene.layout.lab, message.kind);
    let of_raft = match kind {
        _ if !lab.has_raft() => None,
        MessageKind::Accepted if run.is_told() => Some(tr!(language, "ok", context = "message")),
        MessageKind::Accepted => Some(tr!(language, "ack", context = "message")),
        _ if run.is_told() => language.message_word(kind),
        _ => paper_name(kind).or_else(|| language.message_word(kind)),
    };
    of_raft.unwrap_or_else(|| language.message_in(lab, kind, message.kind_name))
}

/// Lists the different words that the messages of a wave carry.
pub(crate) fn of_wave(language: Language, run: &Run, beat: &Beat) -> Vec<String> {
    let mut found = Vec::new();
    for word in beat.hops.iter().filter(|it| it.is_named).map(|it| word(language, run, it)) {
        if !found.contains(&word) {
            found.push(word);
        }
    }
    found
}

/// Returns a beat's name, for a place that has no room for its line.
pub(crate) fn name(language: Language, run: &Run, beat: &Beat) -> String {
    match beat.kind {
        Kind::Timeout(_) => {
            // A lab's line may name the timer, in an aside.
            let line = line(language, run, beat);
            let timer = aside(&line).map(str::to_owned);
            timer.unwrap_or_else(|| tr!(language, "timeout", context = "beat").to_owned())
        }
        Kind::Loss => tr!(language, "lost", context = "beat: a message").to_owned(),
        Kind::Wave => language.enumerated(of_wave(language, run, beat)),
        Kind::Layer(layer) => of_layer(language, run, beat, layer)[0].clone(),
        Kind::Skipped(count) => say!(language, "{count} more", context = "beats"),
    }
}

/// Returns a beat's line.
pub(crate) fn line(language: Language, run: &Run, beat: &Beat) -> String {
    let names = run.session.names();
    match beat.kind {
        Kind::Timeout(nodes) => {
            let told = beat.note.as_ref().filter(|_| nodes.len() == 1);
            let told = told.and_then(|event| language.event(names, event));
            let (count, nodes) = (nodes.len(), listed(language, names, nodes));
            let plain = || plural!(language, count, "{nodes} times out", "{nodes} time out");
            told.filter(|it| !it.is_empty()).map_or_else(plain, |it| main_clause(language, &it))
        }
        Kind::Wave => {
            let parts = Part::all(language, run, beat);
            let clauses = parts.iter().take(MAX_KINDS).map(|part| part.clause(language, run));
            let whole = language.with_semicolons(clauses);
            let is_short = parts.len() == 1 || columns(&whole) <= MAX_COLUMNS;
            if is_short { whole } else { brief(language, run, beat) }
        }
        Kind::Loss => {
            let [nodes, to] = beat.ends().map(|nodes| listed(language, names, nodes));
            let what = word(language, run, &beat.hops[0]);
            say!(language, "“{what}” from {nodes} to {to} is lost")
        }
        Kind::Layer(layer) => of_layer(language, run, beat, layer)[1].clone(),
        Kind::Skipped(count) => {
            plural!(language, count, "{count} repeat is skipped", "{count} repeats are skipped")
        }
    }
}

/// Returns a beat's line in its shortest form.
pub(crate) fn brief(language: Language, run: &Run, beat: &Beat) -> String {
    if beat.kind != Kind::Wave {
        return line(language, run, beat);
    }
    let parts = Part::all(language, run, beat).into_iter().take(MAX_KINDS);
    language.with_semicolons(parts.map(|part| part.arrow(language, run.session.names())))
}

/// Returns the name and the line of a layer's beat. They tell what its first sender does.
fn of_layer(language: Language, run: &Run, beat: &Beat, layer: u8) -> [String; 2] {
    let (names, from) = (run.session.names(), beat.hops[0].message.id.from);
    let ids = beat.hops.iter().map(|hop| hop.message.id).filter(|id| id.from == from);
    let ends = [NodeSet::of(from), ids.map(|id| id.to).collect()];
    let [from, to] = ends.map(|nodes| listed(language, names, nodes));
    words(run.scene.lab).layer(language, layer, [&from, &to])
}

/// Shortens the sentence of a trace event by the reason after its colon. An aside at its end names
/// the mechanism, and stays.
fn main_clause(language: Language, sentence: &str) -> String {
    let sentence = sentence.trim_end_matches(['.', '。']);
    let Some((clause, reason)) = sentence.split_once([':', '：']) else { return sentence.into() };
    aside(reason).map_or_else(|| clause.into(), |aside| language.with_aside(clause, &aside))
}

/// Returns the words in the parentheses that end a text.
fn aside(text: &str) -> Option<&str> {
    Some(text.strip_suffix([')', '）'])?.rsplit_once(['(', '（'])?.1)
}

/// The messages of one kind in a wave.
struct Part {
    kind: MessageKind,
    what: String,
    senders: NodeSet,
    receivers: NodeSet,
    /// Whether each sender sends to the others.
    is_all_to_all: bool,
}

impl Part {
    /// Lists the parts of a wave, in the order of sending.
    fn all(language: Language, run: &Run, beat: &Beat) -> Vec<Self> {
        let mut kinds: Vec<Vec<&Hop>> = Vec::new();
        for hop in &beat.hops {
            match kinds.iter_mut().find(|it| it[0].message.kind_name == hop.message.kind_name) {
                Some(hops) => hops.push(hop),
                None => kinds.push(vec![hop]),
            }
        }
        let part = |hops: Vec<&Hop>| {
            let (first, what) = (&hops[0].message, word(language, run, hops[0]));
            let is_common = hops.iter().all(|hop| word(language, run, hop) == what);
            let senders: NodeSet = hops.iter().map(|hop| hop.message.id.from).collect();
            let receivers: NodeSet = hops.iter().map(|hop| hop.message.id.to).collect();
            let reaches_others = |from: NodeId| {
                let own = hops.iter().map(|hop| hop.message.id).filter(|id| id.from == from);
                own.map(|id| id.to).collect::<NodeSet>().with(from) == receivers
            };
            Self {
                kind: first.kind,
                what: if is_common { what } else { kind_word(language, run, first).to_owned() },
                senders,
                receivers,
                is_all_to_all: beat.is_all_to_all() || senders.iter().all(reaches_others),
            }
        };
        kinds.into_iter().map(part).collect()
    }

    /// Says who sends it to whom. Raft's elections have verbs of their own.
    fn clause(&self, language: Language, run: &Run) -> String {
        let (names, count, what) = (run.session.names(), self.senders.len(), &self.what);
        let nodes = listed(language, names, self.senders);
        let to = listed(language, names, self.receivers);
        match run.scene.layout.lab.has_raft().then_some(self.kind) {
            Some(MessageKind::VoteRequest) => {
                plural!(language, count, "{nodes} asks for votes", "{nodes} ask for votes")
            }
            Some(MessageKind::VoteGranted) if self.receivers.len() == 1 => {
                plural!(language, count, "{nodes} votes for {to}", "{nodes} vote for {to}")
            }
            _ if self.is_all_to_all => say!(language, "{nodes} send “{what}” to the others"),
            _ => plural!(
                language,
                count,
                "{nodes} sends “{what}” to {to}",
                "{nodes} send “{what}” to {to}"
            ),
        }
    }

    /// Says the same in less room: "yes: n2, n3 → n5".
    fn arrow(&self, language: Language, names: Names) -> String {
        let [from, to] = [self.senders, self.receivers].map(|nodes| match nodes.len() as usize {
            ..=MAX_NAMED => language.enumerated(labels(language, names, nodes)),
            _ => listed(language, names, nodes),
        });
        let to = if self.is_all_to_all { tr!(language, "the others").to_owned() } else { to };
        language.with_label(&self.what, &format!("{from} → {to}"))
    }
}

fn labels(language: Language, names: Names, nodes: NodeSet) -> Vec<String> {
    nodes.iter().map(|node| language.node_label(names.name(node))).collect()
}

/// Names some nodes, or counts them if they are many.
fn listed(language: Language, names: Names, nodes: NodeSet) -> String {
    let count = nodes.len() as usize;
    if count > MAX_NAMED {
        return plural!(language, count, "{count} node", "{count} nodes");
    }
    language.listed(&labels(language, names, nodes))
}
