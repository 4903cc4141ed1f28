//! The visible side of the protocol: states, fields, trace events and the answers to queries.

use lockstep_framework::lab::declared::{
    BoxedCaller, Config, Fields, Label, Manifest, Names, Observed, Picture, Protocol, Rule, Shape,
    Tone, Value,
};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US;
use lockstep_raft::store::Text;

use super::checks::{Anomaly, Checks};
use super::picture::Board;
use super::protocol::{Client, Event, Message, Object, Put, Round, Server};
use super::{MANIFEST, MessageKind, Setting, State, cluster, rules};

/// The most keys or siblings that a field lists.
const MAX_LISTED: usize = 4;

impl Protocol for Server {
    const MANIFEST: &'static Manifest = &MANIFEST;
    type Checker = Checks;

    fn new(id: NodeId, names: Names, config: &Config) -> Self {
        Self::of(id, cluster(names, config))
    }

    fn caller(id: NodeId, names: Names, config: &Config) -> Option<BoxedCaller> {
        Some(Box::new(Client::of(id, cluster(names, config))))
    }

    fn state(&self) -> &'static Label<Tone> {
        let state = match (self.is_replica(), self.disk.hints.is_empty()) {
            _ if self.jobs.iter().any(|job| job.phase.is_active()) => State::Coordinating,
            (true, _) => State::Replica,
            (false, true) => State::Fallback,
            (false, false) => State::KeepingHints,
        };
        state.row()
    }

    fn fields(&self) -> Fields {
        let copies = &self.disk.copies;
        let copy = |(key, object): (&Text, &Object)| format!("{key} = {}", described(object));
        let most_siblings = copies.values().map(|copy| copy.siblings().len()).max();
        Fields::new()
            .with("copies", listed(copies.iter().map(copy), "; "))
            .with("hints", self.disk.hints.len() as u64)
            .with("most_siblings", most_siblings.unwrap_or(0) as u64)
    }

    fn setting(&self, setting: u16) -> Option<u64> {
        Setting::numbered(setting).map(|setting| match setting {
            Setting::ReadReplies => self.settings.read_replies.into(),
            Setting::WriteAcks => self.settings.write_acks.into(),
            Setting::ReadRepair => self.settings.read_repair as u64,
            Setting::Fallbacks => self.settings.fallbacks as u64,
            Setting::AntiEntropy => self.settings.anti_entropy_us / MILLISECOND_US,
            Setting::WriteBackTo => self.settings.write_back_to as u64,
        })
    }

    fn message_kind(message: &Message) -> &'static Label<Shape> {
        let kind = match message {
            Message::Request { .. } => MessageKind::Request,
            Message::Answer { .. } => MessageKind::Answer,
            Message::Query { .. } => MessageKind::Query,
            Message::Reply { .. } => MessageKind::Reply,
            Message::Store { .. } => MessageKind::Store,
            Message::Stored { .. } => MessageKind::Stored,
            Message::Handoff { .. } => MessageKind::Handoff,
            Message::HandedOff { .. } => MessageKind::HandedOff,
            Message::AntiEntropy(_) => MessageKind::AntiEntropy,
        };
        kind.row()
    }

    fn message_fields(message: &Message) -> Fields {
        let of_key = |key: &Text| Fields::new().with("key", &**key);
        let in_round = |fields: Fields, Round { request, .. }: Round| {
            fields.with("client", request.client).with("request", request.number)
        };
        match message {
            Message::Request { number, key, put: None } => of_key(key).with("request", *number),
            Message::Request { number, key, put: Some(Put { value, context }) } => {
                let context = Some(context.to_string()).filter(|text| !text.is_empty());
                of_key(key)
                    .with("value", &**value)
                    .with("context", context)
                    .with("request", *number)
            }
            Message::Answer { number, object } => {
                with_object(Fields::new(), object).with("request", *number)
            }
            Message::Query { round, key } => in_round(of_key(key), *round),
            Message::Reply { round, object } => {
                in_round(with_object(Fields::new(), object), *round)
            }
            Message::Store { round, key, object, hint_for } => {
                in_round(with_object(of_key(key), object).with("hint_for", *hint_for), *round)
            }
            Message::Stored { round } => in_round(Fields::new(), *round),
            Message::Handoff { key, object } | Message::HandedOff { key, object } => {
                with_object(of_key(key), object)
            }
            Message::AntiEntropy(copies) => Fields::new().with("keys", copies.len() as u64),
        }
    }

    fn rule(event: &Event) -> Option<&'static Rule> {
        Some(rules::of(event).row())
    }

    fn trace_event(event: Event) -> (&'static str, Fields) {
        let of = |object: Object| with_object(Fields::new(), &object);
        let one = |name, value: Value| Fields::new().with(name, value);
        let tally = |count: u32, needed: u32| one("count", count.into()).with("needed", needed);
        match event {
            Event::ReadBegun(key) => ("read_begun", one("key", (*key).into())),
            Event::VersionsQueried(key) => ("versions_queried", one("key", (*key).into())),
            Event::VersionIssued(_, value, version) => {
                ("version_issued", one("value", (*value).into()).with("version", version))
            }
            Event::PutResumed(client) => ("put_resumed", one("client", client.into())),
            Event::ReplyCounted(count, needed) => ("reply_counted", tally(count, needed)),
            Event::AckCounted(count, needed) => ("ack_counted", tally(count, needed)),
            Event::WriteBackBegun(object) => ("write_back_begun", of(object)),
            Event::ReadAnswered(object, quorum) => {
                ("read_answered", of(object).with("quorum", quorum))
            }
            Event::RepairSent(replicas) => ("repair_sent", one("replicas", replicas.into())),
            Event::WriteAnswered(quorum) => ("write_answered", one("quorum", quorum.into())),
            Event::Repeated(replicas) => ("asked_again", one("replicas", replicas.into())),
            Event::FallbackAsked(replica, fallback) => {
                ("fallback_asked", one("replica", replica.into()).with("fallback", fallback))
            }
            Event::Replied(object) => ("copy_reported", of(object)),
            Event::Merged(key, object) => ("copy_changed", of(object).with("key", &*key)),
            Event::Kept(object) => ("copy_kept", of(object)),
            Event::HintKept(replica, object) => ("hint_kept", of(object).with("replica", replica)),
            Event::HintDropped(replica) => ("hint_dropped", one("replica", replica.into())),
            Event::IdentityTaken => ("identity_taken", Fields::new()),
            Event::LateRepairSent(server, object, replicas) => {
                ("late_repair_sent", of(object).with("late", server).with("replicas", replicas))
            }
            Event::Abandoned(client) => ("request_abandoned", one("client", client.into())),
        }
    }

    fn facts(checks: &Checks, world: &Observed<'_, Self>) -> Fields {
        let copies = || replicas(world).map(|replica| &replica.disk.copies);
        let has_hints = world.nodes().any(|node| !node.process().disk.hints.is_empty());
        let are_equal = copies().zip(copies().skip(1)).all(|(one, other)| one == other);
        Fields::new()
            .with("converged", are_equal && !has_hints)
            .with("stale_reads", checks.count(Anomaly::Stale))
            .with("reversed_reads", checks.count(Anomaly::Reversed))
            .with("lost_writes", checks.count(Anomaly::Lost))
    }

    fn answer(
        checks: &Checks,
        world: &Observed<'_, Self>,
        word: &str,
        about: &[&str],
    ) -> Option<Value> {
        let subject = *about.first()?;
        let index = |prefix| subject.strip_prefix(prefix)?.parse::<usize>().ok()?.checked_sub(1);
        let copies = || replicas(world).map(|replica| replica.held(&subject.into()));
        let merged = || copies().fold(Object::default(), |all, copy| all.merged(&copy));
        match word {
            "holds" => {
                let copy = world.nodes().nth(index('n')?)?.process().held(&checks.shown_key());
                Some(copy.value().as_deref().into())
            }
            "value" => Some(merged().value().as_deref().into()),
            "siblings" => Some((merged().siblings().len() as u64).into()),
            "holders" => {
                let newest = merged();
                let holders = copies().filter(|copy| *copy == newest && copy.version().is_some());
                Some((holders.count() as u64).into())
            }
            "fresh" => {
                let client = checks.cluster.servers.len() as usize + index('c')?;
                checks.is_fresh(client).map(Value::from)
            }
            _ => None,
        }
    }

    fn picture(checks: &Checks, world: &Observed<'_, Self>) -> Option<Picture> {
        Some(Picture::new(Board::of(checks, world)))
    }
}

fn replicas<'a>(world: &Observed<'a, Server>) -> impl Iterator<Item = &'a Server> + use<'a> {
    world.nodes().map(|node| node.process()).filter(|server| server.is_replica())
}

/// Appends an object's values and versions.
fn with_object(fields: Fields, object: &Object) -> Fields {
    let siblings = || object.siblings().iter();
    fields
        .with("value", listed(siblings().map(|it| it.value.to_string()), " | "))
        .with("version", listed(siblings().map(|it| object.version_text(it.version)), " | "))
}

/// Formats an object as `A (2.n1)`.
fn described(object: &Object) -> String {
    let siblings = object.siblings().iter();
    let texts = siblings.map(|it| format!("{} ({})", it.value, object.version_text(it.version)));
    listed(texts, " | ").unwrap_or_default()
}

/// Joins the first few texts. Returns `None` if there are none.
fn listed(mut texts: impl Iterator<Item = String>, separator: &str) -> Option<String> {
    let mut first: Vec<String> = texts.by_ref().take(MAX_LISTED).collect();
    first.extend(texts.next().map(|_| "…".to_owned()));
    (!first.is_empty()).then(|| first.join(separator))
}
