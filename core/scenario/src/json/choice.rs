//! From JSON to a choice: one thing that is done, by its verb.

use lockstep_framework::format::Constraint;
use lockstep_framework::format::reader::{Fields, Reader};
use lockstep_framework::lab::json_codec::named_node;
use lockstep_framework::lab::{Choice, LabConfig, MessageName, Names, NodeName};
use lockstep_framework::raft::instruction::Instruction;
use lockstep_framework::raft::participant::Timer;
use lockstep_kernel::decision::Decision;
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::liar::Edit;
use lockstep_kernel::network::MessageId;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::place::PlaceAction;
use lockstep_kernel::process::{NodeId, TimerKind};

use super::read::{any_bug, network, node};
use super::{places, settings};
use crate::{ErrorKind, InputError, Kind, check_possible};

/// What can be done, one thing a choice.
const VERBS: [&str; 34] = [
    "crash",
    "destroy_disk",
    "restart",
    "pause",
    "resume",
    "timeout",
    "cut",
    "heal",
    "partition",
    "lose",
    "duplicate",
    "hold",
    "deliver",
    "delay",
    "network",
    "clock",
    "client",
    "plant",
    "mend",
    "set",
    "transfer",
    "reconfigure",
    "luck",
    "twin",
    "tamper",
    "stop_lying",
    "cut_off",
    "reconnect",
    "power_off",
    "power_on",
    "place",
    "disk",
    "manual",
    "overrule",
];

/// What a choice may refer to.
pub(super) struct Known<'a> {
    pub(super) names: Names,
    pub(super) config: &'a LabConfig,
}

impl Known<'_> {
    /// The one thing that a choice does, if it can be done in this run.
    pub(super) fn choice(&self, fields: &Fields<'_>) -> Result<Choice, InputError> {
        let (verb, what) = fields.only(&VERBS, Kind::Choice)?;
        let choice = self.read(verb, &what, fields)?;
        match check_possible(self.config, fields.path(), &choice) {
            // What is wrong with the whole is wrong with what it does.
            Err(InputError { place, wrong, .. }) if place == fields.path() => {
                Err(what.problem(wrong))
            }
            checked => checked.map(|()| choice),
        }
    }

    fn read(
        &self,
        verb: &str,
        what: &Reader<'_>,
        fields: &Fields<'_>,
    ) -> Result<Choice, InputError> {
        let lab = self.config.lab();
        let node = || node(what, self.names);
        let place = |field| places::known(field, &self.config.places);
        if let Some(action) = PlaceAction::ALL.into_iter().find(|action| action.name() == verb) {
            return Ok(Choice::AtPlace { place: place(what)?, action });
        }
        Ok(match verb {
            "crash" => Choice::Crash(node()?),
            "destroy_disk" => Choice::DestroyDisk(node()?),
            "disk" => Choice::Disk { node: node()?, speed: disk_speed(&fields.require("sync")?)? },
            "restart" => Choice::Restart(node()?),
            "pause" => Choice::Pause(node()?),
            "resume" => Choice::Resume(node()?),
            "timeout" => {
                let (node, timer, mut is_twin) = (node()?, timer(fields, self.names)?, false);
                fields.read("second_copy", &mut is_twin, Reader::boolean)?;
                if is_twin {
                    Choice::FireTwin { node, timer }
                } else {
                    Choice::Fire { node, timer }
                }
            }
            "manual" => Choice::Manual(what.boolean()?),
            "heal" if what.is_word("all") => Choice::HealAll,
            "cut" | "heal" => self.link(verb, what, fields)?,
            "partition" => Choice::Partition(self.groups(what)?),
            "lose" => Choice::Lose(self.message(what)?),
            "duplicate" => Choice::Duplicate(self.message(what)?),
            "hold" => Choice::Hold(self.message(what)?),
            "deliver" => Choice::Deliver(self.message(what)?),
            "delay" => Choice::Delay {
                message: self.message(what)?,
                by_us: fields.require("by")?.duration()?,
            },
            "network" => self.network(what, fields)?,
            "clock" => clock(node()?, fields)?,
            "client" => {
                let operation = lab.json_codec().read_ask(fields, self.config)?;
                Choice::Operate { node: node()?, operation }
            }
            "plant" | "mend" => {
                Choice::Plant { bug: any_bug(what, lab)?.number(), planted: verb == "plant" }
            }
            "set" => {
                let setting = settings::named(what, lab)?;
                let value = settings::value(setting, &fields.require("to")?)?;
                Choice::Set { setting: setting.number(), value }
            }
            "transfer" => {
                let to = self.server(&fields.require("to")?)?;
                self.instruct(what, Instruction::Transfer(to))?
            }
            "reconfigure" => {
                let instruction = self.members(fields)?;
                self.instruct(what, instruction)?
            }
            "place" => Choice::Locate { node: node()?, place: place(&fields.require("in")?)? },
            "luck" => Choice::Reseed(what.number()?),
            "twin" => {
                let [first, second] = fields.require("sides")?.tuple(Kind::Sides)?;
                let sides = [self.peers(&first)?, self.peers(&second)?];
                Choice::Twin { node: self.server(what)?, sides }
            }
            "tamper" => Choice::Tamper {
                node: self.server(what)?,
                edit: fields.require("edit")?.one_of(&Edit::ALL, Edit::name)?,
                towards: self.peers(&fields.require("towards")?)?,
            },
            "stop_lying" => Choice::StopLying(self.server(what)?),
            "overrule" => overrule(node()?, fields)?,
            _ => unreachable!("every verb is read above"),
        })
    }

    fn link(
        &self,
        verb: &str,
        what: &Reader<'_>,
        fields: &Fields<'_>,
    ) -> Result<Choice, InputError> {
        let (from, to, both_ways) = self.ends(what, fields)?;
        Ok(match verb {
            "cut" => Choice::Cut { from, to, both_ways },
            _ => Choice::Heal { from, to, both_ways },
        })
    }

    /// The two ends of a link, and whether both directions are meant.
    fn ends(
        &self,
        what: &Reader<'_>,
        fields: &Fields<'_>,
    ) -> Result<(NodeId, NodeId, bool), InputError> {
        let [from, to] = what.tuple(Kind::Link)?;
        let (from, to) = (node(&from, self.names)?, node(&to, self.names)?);
        if from == to {
            return Err(what.problem(ErrorKind::OutOfBounds(Constraint::NameTwoNodes)));
        }
        let mut one_way = false;
        fields.read("one_way", &mut one_way, Reader::boolean)?;
        Ok((from, to, !one_way))
    }

    /// How all links behave, or the one between two nodes.
    fn network(&self, what: &Reader<'_>, fields: &Fields<'_>) -> Result<Choice, InputError> {
        let settings = network(what, self.config.network)?;
        let Some(on) = fields.get("on") else { return Ok(Choice::Network(settings)) };
        let (from, to, both_ways) = self.ends(&on, fields)?;
        Ok(Choice::Link { from, to, both_ways, settings })
    }

    fn instruct(&self, told: &Reader<'_>, instruction: Instruction) -> Result<Choice, InputError> {
        let (instruction, operand) = instruction.numbers();
        Ok(Choice::Instruct { node: self.server(told)?, instruction, operand })
    }

    fn server(&self, what: &Reader<'_>) -> Result<NodeId, InputError> {
        let node = node(what, self.names)?;
        let no_server = || what.problem(ErrorKind::OutOfBounds(Constraint::NameServers));
        if node.0 < self.names.servers { Ok(node) } else { Err(no_server()) }
    }

    /// Who is to be a member, each once.
    fn members(&self, fields: &Fields<'_>) -> Result<Instruction, InputError> {
        let mut all = NodeSet::EMPTY;
        let mut servers = |list: &Reader<'_>| {
            let mut named = NodeSet::EMPTY;
            for name in list.list()? {
                let server = self.server(&name)?;
                if all.contains(server) {
                    return Err(name.problem(ErrorKind::Repeated));
                }
                (all, named) = (all.with(server), named.with(server));
            }
            Ok(named)
        };
        let list = fields.require("voters")?;
        let voters = servers(&list)?;
        if voters.is_empty() {
            return Err(list.problem(ErrorKind::Missing));
        }
        let mut learners = NodeSet::EMPTY;
        fields.read("learners", &mut learners, servers)?;
        Ok(Instruction::Reconfigure { voters, learners })
    }

    fn peers(&self, what: &Reader<'_>) -> Result<Vec<NodeId>, InputError> {
        let mut peers = Vec::new();
        for peer in what.list()? {
            peers.push(node(&peer, self.names)?);
        }
        Ok(peers)
    }

    fn groups(&self, what: &Reader<'_>) -> Result<Vec<Vec<NodeId>>, InputError> {
        let mut groups: Vec<Vec<NodeId>> = Vec::new();
        for group in what.list()? {
            let mut members = Vec::new();
            for member in group.list()? {
                let node = node(&member, self.names)?;
                if members.contains(&node) || groups.iter().any(|group| group.contains(&node)) {
                    return Err(member.problem(ErrorKind::Repeated));
                }
                members.push(node);
            }
            groups.push(members);
        }
        Ok(groups)
    }

    fn message(&self, what: &Reader<'_>) -> Result<MessageId, InputError> {
        let id = message_id(what, self.names)?;
        // Only users' code sends messages to itself.
        if id.from == id.to && !self.config.lab().has_program() {
            return Err(what.problem(ErrorKind::OutOfBounds(Constraint::NameTwoNodes)));
        }
        Ok(id)
    }
}

/// Reads a decision. Its operand is a number, or the list of entries that a follower removes.
fn overrule(node: NodeId, fields: &Fields<'_>) -> Result<Choice, InputError> {
    let decision = fields.require("decision")?.one_of(&Decision::ALL, Decision::name)?;
    let mut operand = 0;
    if decision == Decision::Accept {
        for entry in fields.require("removes")?.list()? {
            let index: u64 = entry.number()?;
            if !(1..=32).contains(&index) {
                return Err(entry.problem(ErrorKind::OutOfBounds(Constraint::LieBetween(1, 32))));
            }
            operand |= 1 << (index - 1);
        }
    } else {
        fields.read("with", &mut operand, Reader::narrow)?;
    }
    Ok(Choice::Overrule { node, decision, operand })
}

pub(super) fn message_id(what: &Reader<'_>, names: Names) -> Result<MessageId, InputError> {
    let parse = |text: &str| text.trim().to_lowercase().parse().ok();
    let name: MessageName = what.parsed(Kind::Message, parse)?;
    let known = |end: NodeName| named_node(what, &end.to_string(), names);
    let (from, to) = (known(name.from)?, known(name.to)?);
    Ok(MessageId { from, to, count: name.count, copy: name.copy })
}

fn timer(fields: &Fields<'_>, names: Names) -> Result<u8, InputError> {
    let Some(field) = fields.get("timer") else { return Ok(Timer::Election.number()) };
    // All timers are accepted, but those of layers are suggested only if the run has layers.
    let here = if names.is_shared() { Timer::ALL } else { &Timer::ALL[..Timer::PLAIN] };
    let known = field.one_of(Timer::ALL, Timer::name);
    known.or_else(|_| field.one_of(here, Timer::name)).map(|timer| timer.number())
}

/// Reads `"hung"`, `"normal"`, or the time that each sync takes. Servers, brokers, the queue's
/// keeper, the store, the coordinator and acceptors have disks.
fn disk_speed(sync: &Reader<'_>) -> Result<DiskSpeed, InputError> {
    if sync.is_word("hung") {
        return Ok(DiskSpeed::Hung);
    }
    if sync.is_word("normal") {
        return Ok(DiskSpeed::Normal);
    }
    let forms = || ["hung", "normal", "300ms"].map(Into::into).into();
    sync.duration().map(DiskSpeed::Slow).map_err(|problem| problem.instead(forms()))
}

fn clock(node: NodeId, fields: &Fields<'_>) -> Result<Choice, InputError> {
    match fields.only(&["rate", "jump"], Kind::Clock)? {
        ("rate", rate) => Ok(Choice::ClockRate { node, rate_ppm: rate.millionths()? }),
        (_, jump) => {
            let signed = |text: &str| {
                let text = text.trim();
                let (sign, text) = text.strip_prefix('-').map_or((1, text), |text| (-1, text));
                let time_us = crate::text::parse_duration(text)?;
                Some(i64::try_from(time_us).ok()? * sign)
            };
            Ok(Choice::ClockJump { node, by_us: jump.parsed(Kind::Time, signed)? })
        }
    }
}
