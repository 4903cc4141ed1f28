//! From a scenario to JSON: what differs from the default, each thing in its one spelling.

use lockstep_framework::lab::config::Preset;
use lockstep_framework::lab::numbered::{AnyBug, AnySetting};
use lockstep_framework::lab::session::default_name;
use lockstep_framework::lab::store_codec::write_operation;
use lockstep_framework::lab::{Choice, LabConfig, Names, TimedChoice};
use lockstep_framework::raft::instruction::Instruction;
use lockstep_framework::raft::participant::Timer;
use lockstep_framework::raft::store::Operation;
use lockstep_kernel::decision::Decision;
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, TimerKind};
use serde_json::{Map, Value, json};

use super::exercise::{write_exercise, write_hand_in};
use super::show::{write_screen, write_show};
use super::{VERSION, places, settings};
use crate::text::{duration, moment, probability, unscaled};
use crate::{
    Answer, Bookmark, Branch, Caption, Cursor, Question, Scenario, Source, Wording, Words,
};

pub(super) fn scenario(scenario: &Scenario) -> Value {
    let default = Scenario::default();
    let mut object = Map::new();
    let mut put = |name: &str, value: Value| object.insert(name.to_owned(), value);
    put("lockstep", VERSION.into());
    put("lab", scenario.config.lab().name().into());
    put("engine", scenario.config.rules.engine().into());
    put("seed", scenario.seed.into());
    put("until", duration(scenario.until_us).into());
    let config = config(&scenario.config);
    if config.as_object().is_some_and(|config| !config.is_empty()) {
        put("config", config);
    }
    let Scenario { choices, by_hand, .. } = scenario;
    let choices = told_choices(scenario, 0, (choices, by_hand));
    if !choices.is_empty() {
        put("choices", choices.into());
    }
    if scenario.branches != default.branches {
        let branch = |(place, branch): (usize, &Branch)| {
            let Branch { parent, at, name, choices: own, by_hand, follows } = branch;
            let own = told_choices(scenario, place, (own, by_hand));
            let mut value = json!({ "from": parent, "at": moment(*at), "choices": own });
            if let Some(without) = follows {
                value["follow"] = true.into();
                if !without.is_empty() {
                    value["without"] = without.iter().map(|at| moment(*at)).collect();
                }
            }
            if *name != default_name(place) {
                value["name"] = name.as_str().into();
            }
            value
        };
        put("branches", (1..).zip(&scenario.branches).map(branch).collect());
    }
    if scenario.first != default.first {
        put("first", scenario.first.as_str().into());
    }
    if !scenario.bookmarks.is_empty() {
        put("bookmarks", scenario.bookmarks.iter().map(bookmark).collect());
    }
    if !scenario.breakpoints.is_empty() {
        let names = scenario.config.names();
        let breakpoints = scenario.breakpoints.iter();
        let words = breakpoints.map(|one| Value::from(one.text(names)));
        put("breakpoints", words.collect());
    }
    if let Some(Cursor { branch, at }) = scenario.cursor {
        put("cursor", json!({ "branch": branch, "at": moment(at) }));
    }
    if let Some(other) = scenario.compare {
        put("compare", other.into());
    }
    if !scenario.beside.is_empty() {
        put("beside", scenario.beside.iter().map(self::config).collect());
    }
    if let Some(before) = &scenario.before {
        let run = before.scenario(scenario.config.rules);
        let choices = told_choices(&run, 0, (&run.choices, &run.by_hand));
        put(
            "before",
            json!({ "seed": run.seed, "config": self::config(&run.config), "choices": choices }),
        );
    }
    if scenario.metrics {
        put("metrics", true.into());
    }
    if let Some(layer) = scenario.layer {
        put("layer", layer.name().into());
    }
    if let Some(screen) = &scenario.screen {
        put("show", write_screen(screen, scenario.config.names()).into());
    }
    if let Some(digest) = scenario.digest {
        put("digest", format!("{digest:016x}").into());
    }
    if !scenario.expect.is_empty() {
        let pairs = scenario.expect.iter();
        let pair = pairs.map(|(check, verdict)| (check.name().to_owned(), verdict.name().into()));
        put("expect", Value::Object(pair.collect()));
    }
    if scenario.quiz {
        put("quiz", true.into());
    }
    if let Some(Source { date, url }) = &scenario.source {
        put("source", json!({ "date": date.to_string(), "url": url }));
    }
    if !scenario.title.is_empty() {
        put("title", wording(&scenario.title));
    }
    if let Some(exercise) = &scenario.exercise {
        put("exercise", write_exercise(exercise, scenario.config.names()));
    }
    if let Some(hand_in) = &scenario.hand_in {
        put("hand_in", write_hand_in(hand_in));
    }
    Value::Object(object)
}

fn bookmark(bookmark: &Bookmark) -> Value {
    let Bookmark { branch, at, english, indonesian } = bookmark;
    json!({ "branch": branch, "at": moment(*at), "say": in_both(english, indonesian) })
}

pub(super) fn wording(Wording { english, indonesian }: &Wording) -> Value {
    in_both(english, indonesian)
}

/// A text, or one in each language.
fn in_both(english: &str, indonesian: &str) -> Value {
    if english == indonesian { json!(english) } else { json!({ "en": english, "id": indonesian }) }
}

fn config(config: &LabConfig) -> Value {
    let default = LabConfig::default_of(config.lab());
    let names = config.names();
    let range = |low_us, high_us| json!([duration(low_us), duration(high_us)]);
    let mut object = Map::new();
    let mut unless = |is_default: bool, name: &str, value: Value| {
        if !is_default {
            object.insert(name.to_owned(), value);
        }
    };
    unless(config.servers == default.servers, "servers", config.servers.into());
    unless(config.clients == default.clients, "clients", config.clients.into());
    let election = (config.election_min_us, config.election_max_us);
    let usual = (default.election_min_us, default.election_max_us);
    unless(election == usual, "election_timeout", range(election.0, election.1));
    let heartbeat = duration(config.heartbeat_us);
    unless(config.heartbeat_us == default.heartbeat_us, "heartbeat", heartbeat.into());
    unless(config.max_entries == default.max_entries, "most_entries", config.max_entries.into());
    let carried = config.transport == default.transport && config.network == default.network;
    unless(carried, "network", network_of(config, &default));
    unless(config.places.is_empty(), "places", places::write_nodes(&config.places));
    let round_trips = places::write_round_trips(&config.places);
    unless(config.places.round_trips.is_empty(), "round_trips", round_trips);
    let sync = (config.sync_min_us, config.sync_max_us);
    let usual = (default.sync_min_us, default.sync_max_us);
    unless(sync == usual, "disk", json!({ "sync": range(sync.0, sync.1) }));
    let request_timeout = duration(config.request_timeout_us);
    unless(
        config.request_timeout_us == default.request_timeout_us,
        "request_timeout",
        request_timeout.into(),
    );
    unless(config.retry_us == default.retry_us, "retry", duration(config.retry_us).into());
    let load = config.load_us.map_or(Value::Null, |every| json!({ "every": duration(every) }));
    unless(config.load_us.is_none(), "load", load);
    let presets = config.presets.iter();
    let start =
        presets.map(|(server, start)| (names.name(*server).to_string(), preset(start, names)));
    unless(config.presets.is_empty(), "start", Value::Object(start.collect()));
    let bugs: Vec<&str> = config.all_bugs().map(AnyBug::name).collect();
    unless(bugs.is_empty(), "bugs", bugs.into());
    let features = settings::write(config, &default);
    unless(features.is_empty(), "features", Value::Object(features));
    unless(config.voters == default.voters, "voters", config.voters.into());
    config.lab().json_codec().write(config, &default, &mut object);
    Value::Object(object)
}

/// How messages are carried: the transport if it is not the usual one, and how links behave if they
/// do not behave as usual.
fn network_of(config: &LabConfig, usual: &LabConfig) -> Value {
    let same = config.network == usual.network;
    let mut value = if same { json!({}) } else { network(&config.network) };
    if config.transport != usual.transport {
        value["transport"] = config.transport.name().into();
    }
    value
}

fn network(settings: &LinkSettings) -> Value {
    // A number where it is one exactly as spelled, so that people read 0.05 and not "0.05".
    let number = |parts| -> Value {
        let text = probability(parts);
        serde_json::from_str(&text).unwrap_or(Value::String(text))
    };
    json!({
        "delay": [duration(settings.delay_min_us), duration(settings.delay_max_us)],
        "loss": number(settings.loss),
        "duplicate": number(settings.duplicate),
        "reorder": number(settings.reorder),
    })
}

fn preset(preset: &Preset, names: Names) -> Value {
    let entry = |(term, said): &(u64, Option<Operation>)| match said {
        None => json!(term),
        Some(said) => {
            let mut object = write_operation(said);
            object.insert("term".to_owned(), (*term).into());
            Value::Object(object)
        }
    };
    let log: Vec<Value> = preset.log.iter().map(entry).collect();
    let mut value = json!({ "term": preset.term, "log": log });
    if let Some(vote) = preset.voted_for {
        value["vote"] = names.name(vote).to_string().into();
    }
    value
}

/// The choices of a branch, with what is said between them.
fn told_choices(
    scenario: &Scenario,
    branch: usize,
    (choices, by_hand): (&[TimedChoice], &[usize]),
) -> Vec<Value> {
    let joined = scenario.joined_on(branch, choices);
    let write = |(place, (at, choice)): (usize, &TimedChoice)| {
        let mut value = choice_value(choice, scenario.config.names());
        value["at"] = moment(*at).into();
        if by_hand.binary_search(&place).is_ok() {
            value["by_hand"] = true.into();
        }
        if joined.binary_search(&place).is_ok() {
            value["same_move"] = true.into();
        }
        (*at, value)
    };
    let mut all: Vec<_> = choices.iter().enumerate().map(write).collect();
    let captions = scenario.captions.iter().filter(|caption| caption.branch == branch);
    all.extend(captions.map(|caption| (caption.at, said(caption, scenario.config.names()))));
    all.sort_by_key(|(at, _)| *at);
    all.into_iter().map(|(_, value)| value).collect()
}

fn said(caption: &Caption, names: Names) -> Value {
    let Caption { branch: _, at, english, indonesian, ask, expect, show } = caption;
    let mut say = json!({ "en": english, "id": indonesian });
    if let Some(Question { words, answer }) = ask {
        match answer {
            Answer::Run(query) => say["ask"] = query.as_str().into(),
            Answer::Decided(goal) => say["decided"] = goal.as_str().into(),
            Answer::Possible(query) => say["possible"] = query.as_str().into(),
            Answer::Written { all, right } => {
                say["answers"] = all.iter().map(wording).collect();
                say["right"] = all[*right].english.as_str().into();
            }
        }
        match words {
            Words::Sentence => {}
            Words::Usual => say["question"] = true.into(),
            Words::Written(words) => say["question"] = wording(words),
        }
    }
    if !expect.is_empty() {
        let pair = |(query, answer): &(String, String)| (query.clone(), answer.as_str().into());
        say["expect"] = Value::Object(expect.iter().map(pair).collect());
    }
    if let Some(show) = show {
        say["show"] = write_show(show, names).into();
    }
    json!({ "at": moment(*at), "say": say })
}

/// A choice as a scenario file says it, without its moment.
#[must_use]
pub fn choice_value(choice: &Choice, names: Names) -> Value {
    let node = |node: &NodeId| names.name(*node).to_string();
    let message = |id| names.message(id).to_string();
    let group = |group: &Vec<NodeId>| group.iter().map(node).collect::<Vec<_>>();
    match choice {
        Choice::Crash(at) => json!({ "crash": node(at) }),
        Choice::DestroyDisk(at) => json!({ "destroy_disk": node(at) }),
        Choice::Disk { node: at, speed } => {
            let sync = match speed {
                DiskSpeed::Normal => "normal".to_owned(),
                DiskSpeed::Slow(sync_us) => duration(*sync_us),
                DiskSpeed::Hung => "hung".to_owned(),
            };
            json!({ "disk": node(at), "sync": sync })
        }
        Choice::Restart(at) => json!({ "restart": node(at) }),
        Choice::Pause(at) => json!({ "pause": node(at) }),
        Choice::Resume(at) => json!({ "resume": node(at) }),
        Choice::Fire { node: at, timer } => match Timer::ALL.get(usize::from(*timer)) {
            Some(Timer::Election) | None => json!({ "timeout": node(at) }),
            Some(timer) => json!({ "timeout": node(at), "timer": timer.name() }),
        },
        Choice::FireTwin { node, timer } => {
            let mut value = choice_value(&Choice::Fire { node: *node, timer: *timer }, names);
            value["second_copy"] = true.into();
            value
        }
        Choice::Manual(is_on) => json!({ "manual": is_on }),
        Choice::Cut { from, to, both_ways: true } => json!({ "cut": [node(from), node(to)] }),
        Choice::Cut { from, to, both_ways: false } => {
            json!({ "cut": [node(from), node(to)], "one_way": true })
        }
        Choice::Heal { from, to, both_ways: true } => json!({ "heal": [node(from), node(to)] }),
        Choice::Heal { from, to, both_ways: false } => {
            json!({ "heal": [node(from), node(to)], "one_way": true })
        }
        Choice::HealAll => json!({ "heal": "all" }),
        Choice::Partition(groups) => {
            json!({ "partition": groups.iter().map(group).collect::<Vec<_>>() })
        }
        Choice::Twin { node: at, sides: [first, second] } => {
            json!({ "twin": node(at), "sides": [group(first), group(second)] })
        }
        Choice::Tamper { node: at, edit, towards } => {
            json!({ "tamper": node(at), "edit": edit.name(), "towards": group(towards) })
        }
        Choice::StopLying(at) => json!({ "stop_lying": node(at) }),
        Choice::Lose(id) => json!({ "lose": message(*id) }),
        Choice::Duplicate(id) => json!({ "duplicate": message(*id) }),
        Choice::Hold(id) => json!({ "hold": message(*id) }),
        Choice::Deliver(id) => json!({ "deliver": message(*id) }),
        Choice::Delay { message: id, by_us } => {
            json!({ "delay": message(*id), "by": duration(*by_us) })
        }
        Choice::Network(settings) => json!({ "network": network(settings) }),
        Choice::ClockRate { node: at, rate_ppm } => {
            json!({ "clock": node(at), "rate": unscaled(*rate_ppm, 6) })
        }
        Choice::ClockJump { node: at, by_us } => {
            let sign = if *by_us < 0 { "-" } else { "" };
            let jump = format!("{sign}{}", duration(by_us.unsigned_abs()));
            json!({ "clock": node(at), "jump": jump })
        }
        Choice::Operate { node: at, operation: asked } => {
            let mut object = asked.lab().json_codec().write_ask(asked);
            object.insert("client".to_owned(), node(at).into());
            Value::Object(object)
        }
        Choice::Plant { bug, planted } => {
            let name = AnyBug::numbered(*bug).map_or("", AnyBug::name);
            if *planted { json!({ "plant": name }) } else { json!({ "mend": name }) }
        }
        Choice::Set { setting, value } => match AnySetting::numbered(*setting) {
            Some(known) => json!({ "set": known.name(), "to": settings::spelled(known, *value) }),
            None => json!({ "set": "", "to": value }),
        },
        Choice::Instruct { node: at, instruction, operand } => {
            instruction_value(node(at), Instruction::from_numbers(*instruction, *operand), names)
        }
        Choice::Link { from, to, both_ways, settings } => {
            let mut value = json!({ "network": network(settings), "on": [node(from), node(to)] });
            if !both_ways {
                value["one_way"] = true.into();
            }
            value
        }
        Choice::AtPlace { place, action } => json!({ action.name(): place.name() }),
        Choice::Locate { node: at, place } => json!({ "place": node(at), "in": place.name() }),
        Choice::Overrule { node: at, decision, operand } => {
            let mut value = json!({ "overrule": node(at), "decision": decision.name() });
            if *decision == Decision::Accept {
                value["removes"] = (1..=32).filter(|it| operand >> (it - 1) & 1 == 1).collect();
            } else if *operand > 0 {
                value["with"] = (*operand).into();
            }
            value
        }
        Choice::Reseed(seed) => json!({ "luck": seed }),
    }
}

/// What an instruction tells a server. One that is not known was never read.
fn instruction_value(told: String, instruction: Option<Instruction>, names: Names) -> Value {
    let list = |nodes: NodeSet| -> Value {
        nodes.iter().map(|node| Value::from(names.name(node).to_string())).collect()
    };
    match instruction {
        None => json!({ "reconfigure": told, "voters": [] }),
        Some(Instruction::Transfer(to)) => {
            json!({ "transfer": told, "to": names.name(to).to_string() })
        }
        Some(Instruction::Reconfigure { voters, learners }) if learners.is_empty() => {
            json!({ "reconfigure": told, "voters": list(voters) })
        }
        Some(Instruction::Reconfigure { voters, learners }) => {
            json!({ "reconfigure": told, "voters": list(voters), "learners": list(learners) })
        }
    }
}
