//! What happened, in words: one sentence for each kind of event, note and choice.

use lockstep_core::lab::machine::Ask;
use lockstep_core::lab::numbered::{AnyBug, AnySetting};
use lockstep_core::lab::{Choice, Event, Names, What};
use lockstep_core::raft::instruction::Instruction;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::choice::Refusal;
use lockstep_core::sim::event::LossReason;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

use crate::words::liars::named;
use crate::words::{Language, choose, say, words};

impl Language {
    /// An event in a sentence. Events that only say what the next ones say better have none.
    #[must_use]
    pub fn event(self, names: Names, event: &Event) -> Option<String> {
        let node = names.name(event.node);
        Some(match &event.what {
            What::Started => say!(self, "{node} starts.", "{node} mulai berjalan."),
            What::Delivered { id, message, .. } => {
                let what = self.kind_of(message);
                let from = names.name(id.from);
                // Translators: {what} is a kind of message, such as "heartbeat".
                say!(
                    self,
                    "{node} receives from {from}: {what}.",
                    "{node} menerima dari {from}: {what}.",
                )
            }
            What::Lost { id, message, reason, .. } => {
                let what = self.kind_of(message);
                let (from, to) = (names.name(id.from), names.name(id.to));
                let why = self.loss_reason(*reason);
                // Translators: {what} is a kind of message. {why} is a clause.
                say!(
                    self,
                    "A message from {from} to {to} is lost ({what}): {why}.",
                    "Pesan dari {from} ke {to} hilang ({what}): {why}.",
                )
            }
            What::Queued => say!(
                self,
                "{node} is paused, so an incoming event has to wait.",
                "{node} sedang dijeda, jadi peristiwa yang masuk harus menunggu.",
            ),
            // The node's own trace event follows, with the timer's name.
            What::TimedOut(_) if names.has_named_timers => {
                say!(self, "A timer of {node} expires.", "Sebuah timer {node} habis.")
            }
            What::TimedOut(timer) => {
                let timer = self.timer(*timer);
                say!(self, "{node}'s {timer} expires.", "{timer} {node} habis.")
            }
            What::Synced => say!(
                self,
                "{node}'s writes have reached its disk.",
                "Data yang ditulis {node} sudah tersimpan di disk.",
            ),
            What::Chosen(choice) => self.choice(names, choice),
            What::Ignored(choice, refusal) => self.ignored(names, choice, *refusal),
            What::Sent { .. } | What::Persisted => return None,
            What::Noted(note) => self.note(names, event.node, note),
            What::Connected { .. } | What::Disconnected { .. } | What::Unanswered { .. } => {
                return self.connection(names, event);
            }
        })
    }

    /// What becomes of a connection in a sentence.
    fn connection(self, names: Names, event: &Event) -> Option<String> {
        let node = names.name(event.node);
        Some(match &event.what {
            What::Connected { peer, via: Some(via), .. } => {
                let (peer, via) = (names.name(*peer), names.name(*via));
                say!(
                    self,
                    "{node} reconnects to {peer} through {via}.",
                    "{node} kembali tersambung dengan {peer} lewat {via}.",
                )
            }
            What::Connected { peer, .. } => {
                let peer = names.name(*peer);
                say!(
                    self,
                    "{node} reconnects to {peer}.",
                    "{node} kembali tersambung dengan {peer}.",
                )
            }
            What::Disconnected { peer, .. } => {
                let peer = names.name(*peer);
                say!(
                    self,
                    "{node} notices that its connection to {peer} is broken.",
                    "{node} mendapati koneksinya ke {peer} putus.",
                )
            }
            What::Unanswered { peer } => {
                let peer = names.name(*peer);
                say!(
                    self,
                    "{node} fails to connect to {peer} and retries.",
                    "{node} gagal tersambung ke {peer} dan mencoba lagi.",
                )
            }
            _ => return None,
        })
    }

    /// An intervention in a sentence.
    #[must_use]
    pub fn choice(self, names: Names, choice: &Choice) -> String {
        let name = |node: &NodeId| names.name(*node);
        match choice {
            Choice::Crash(node) => {
                let node = name(node);
                say!(self, "{node} crashes.", "{node} dimatikan.")
            }
            Choice::DestroyDisk(node) => {
                let node = name(node);
                say!(self, "{node}'s disk is destroyed.", "Disk {node} dihancurkan.")
            }
            Choice::Disk { node, speed } => self.disk_change(name(node), *speed),
            Choice::Luck(seed) => say!(
                self,
                "Reseeded: from here on, delays, losses and timers use seed {seed}.",
                "Seed diganti: mulai dari sini, penundaan, pesan hilang, dan timer mengikuti seed \
                 {seed}.",
            ),
            Choice::Restart(node) => {
                let node = name(node);
                say!(self, "{node} restarts.", "{node} hidup lagi.")
            }
            Choice::Pause(node) => {
                let node = name(node);
                say!(self, "{node} is paused.", "{node} dijeda.")
            }
            Choice::Resume(node) => {
                let node = name(node);
                say!(self, "{node} resumes.", "{node} aktif lagi.")
            }
            Choice::Manual(true) => say!(
                self,
                "By hand: messages and timers now wait for a tap.",
                "Manual: pesan dan timer kini menunggu diketuk.",
            ),
            Choice::Manual(false) => say!(
                self,
                "Messages and timers go on by themselves again.",
                "Pesan dan timer kembali berjalan sendiri.",
            ),
            Choice::Fire { node, .. } | Choice::FireTwin { node, .. } => {
                let node = name(node);
                say!(self, "{node}'s timer is forced to expire.", "Timer {node} dipaksa habis.")
            }
            Choice::Operate { node, operation: Ask::Connect(server) } => {
                let (node, server) = (name(node), name(server));
                say!(self, "{node} connects to {server}.", "{node} tersambung ke {server}.")
            }
            Choice::Operate { node, operation } => {
                let node = name(node);
                let own = words(operation.lab()).asked(self, node, operation);
                own.unwrap_or_else(|| {
                    // Translators: {operation} is an untranslated command, such as "put x 1".
                    say!(self, "{node} is asked to {operation}.", "{node} diminta {operation}.")
                })
            }
            Choice::Plant { planted, bug } => self.planted(*bug, *planted),
            Choice::Set { setting, value } => {
                let Some(setting) = AnySetting::numbered(*setting) else { return String::new() };
                let value = self.setting_value(setting, *value);
                let setting = self.setting(setting);
                say!(self, "{setting} is now: {value}.", "{setting} kini: {value}.")
            }
            Choice::Instruct { node, instruction, operand } => {
                let instruction = Instruction::from_numbers(*instruction, *operand);
                self.instruction(names, *node, instruction)
            }
            Choice::ClockRate { node, .. } | Choice::ClockJump { node, .. } => {
                let node = name(node);
                say!(self, "{node}'s clock is changed.", "Jam {node} diubah.")
            }
            Choice::Twin { node, sides } => {
                self.twin(name(node), &sides.each_ref().map(|side| named(names, side)))
            }
            Choice::Tamper { node, edit, towards } => {
                self.tamper(name(node), *edit, &named(names, towards))
            }
            Choice::StopLying(node) => {
                let node = name(node);
                say!(self, "{node} stops lying.", "{node} berhenti berbohong.")
            }
            Choice::AtPlace { place, action } => self.at_place(*place, *action),
            Choice::Locate { node, place } => self.located(name(node), *place),
            _ => self.network_choice(names, choice),
        }
    }

    /// Describes planting or fixing a bug. Some bugs are not named, as the user may have to find
    /// them.
    fn planted(self, bug: u16, planted: bool) -> String {
        let named = AnyBug::numbered(bug).filter(|bug| words(bug.lab()).names_bugs());
        let rule = named.map(|bug| self.any_bug_rule(bug));
        match (rule, planted) {
            (Some(rule), true) => {
                say!(self, "A bug is planted: {rule}.", "Sebuah bug ditanam: {rule}.")
            }
            (Some(rule), false) => {
                say!(self, "A bug is fixed: {rule}.", "Sebuah bug diperbaiki: {rule}.")
            }
            (None, true) => choose!(self, "A bug is planted.", "Sebuah bug ditanam.").to_owned(),
            (None, false) => choose!(self, "A bug is fixed.", "Sebuah bug diperbaiki.").to_owned(),
        }
    }

    /// What an administrator tells a server.
    fn instruction(self, names: Names, told: NodeId, instruction: Option<Instruction>) -> String {
        let told = names.name(told);
        let list = |nodes: NodeSet| {
            self.list(&nodes.iter().map(|node| names.name(node)).collect::<Vec<_>>())
        };
        match instruction {
            None => String::new(),
            Some(Instruction::Transfer(to)) => {
                let to = names.name(to);
                say!(
                    self,
                    "{told} is asked to transfer leadership to {to}.",
                    "{told} diminta mengalihkan peran leader ke {to}.",
                )
            }
            Some(Instruction::Reconfigure { voters, learners }) if learners.is_empty() => {
                let voters = list(voters);
                say!(
                    self,
                    "{told} is asked to change the members to {voters}.",
                    "{told} diminta mengubah anggota menjadi {voters}.",
                )
            }
            Some(Instruction::Reconfigure { voters, learners }) => {
                let (voters, learners) = (list(voters), list(learners));
                say!(
                    self,
                    "{told} is asked to change the members to {voters}, and the learners to \
                     {learners}.",
                    "{told} diminta mengubah anggota menjadi {voters}, dan learner menjadi \
                     {learners}.",
                )
            }
        }
    }

    fn network_choice(self, names: Names, choice: &Choice) -> String {
        let name = |node: &NodeId| names.name(*node);
        match choice {
            Choice::Cut { from, to, both_ways } => {
                let (from, to) = (name(from), name(to));
                let arrow = if *both_ways { "↔" } else { "→" };
                say!(self, "Link {from} {arrow} {to} is cut.", "Jalur {from} {arrow} {to} diputus.")
            }
            Choice::Heal { from, to, both_ways } => {
                let (from, to) = (name(from), name(to));
                let arrow = if *both_ways { "↔" } else { "→" };
                say!(
                    self,
                    "Link {from} {arrow} {to} is healed.",
                    "Jalur {from} {arrow} {to} dipulihkan."
                )
            }
            Choice::HealAll => {
                choose!(self, "All links are healed.", "Semua jalur dipulihkan.").to_owned()
            }
            Choice::Partition(groups) => {
                let group =
                    |group: &Vec<NodeId>| self.list(&group.iter().map(name).collect::<Vec<_>>());
                let sides = groups.iter().map(group).collect::<Vec<_>>().join(" | ");
                say!(self, "The network is partitioned: {sides}.", "Jaringan terpartisi: {sides}.")
            }
            Choice::Network(_) => {
                choose!(self, "The network settings change.", "Pengaturan jaringan diubah.")
                    .to_owned()
            }
            Choice::Link { from, to, both_ways, .. } => {
                let (from, to) = (name(from), name(to));
                let arrow = if *both_ways { "↔" } else { "→" };
                say!(
                    self,
                    "Link {from} {arrow} {to} gets its own settings.",
                    "Jalur {from} {arrow} {to} mendapat pengaturan sendiri.",
                )
            }
            _ => self.message_choice(names, choice),
        }
    }

    fn message_choice(self, names: Names, choice: &Choice) -> String {
        let name = |id: &MessageId| names.message(*id);
        match choice {
            Choice::Lose(id) => {
                let id = name(id);
                say!(self, "Message {id} is lost.", "Pesan {id} dihilangkan.")
            }
            Choice::Duplicate(id) => {
                let id = name(id);
                say!(self, "Message {id} is duplicated.", "Pesan {id} terduplikasi.")
            }
            Choice::Delay { message, by_us } => {
                let (id, longer) = (name(message), self.duration(*by_us));
                say!(self, "Message {id} is delayed by {longer}.", "Pesan {id} tertunda {longer}.")
            }
            Choice::Hold(id) => {
                let id = name(id);
                say!(self, "Message {id} is held back.", "Pesan {id} ditahan.")
            }
            Choice::Deliver(id) => {
                let id = name(id);
                say!(self, "Message {id} is delivered.", "Pesan {id} diantarkan.")
            }
            _ => String::new(),
        }
    }

    /// What a choice is called on the timeline's ruler: what is asked of whom; of a script, the
    /// first step.
    #[must_use]
    pub fn choice_label(self, names: Names, choice: &Choice) -> String {
        match choice {
            Choice::Operate { node, operation } => {
                let (node, text) = (names.name(*node), operation.to_string());
                let first = text.split(';').next().unwrap_or_default();
                let own = words(operation.lab()).asked_briefly(self, node, operation);
                own.unwrap_or_else(|| format!("{node} {first}"))
            }
            Choice::Twin { node, .. }
            | Choice::Tamper { node, .. }
            | Choice::StopLying(node)
            | Choice::Disk { node, .. } => {
                format!("{} {}", names.name(*node), self.choice_icon(choice))
            }
            Choice::AtPlace { place, .. } => {
                format!("{} {}", self.place(*place), self.choice_icon(choice))
            }
            Choice::Set { setting, value }
                if let Some(setting) = AnySetting::numbered(*setting) =>
            {
                self.with_label(self.setting(setting), &self.setting_value(setting, *value))
            }
            _ => self.choice_icon(choice).to_owned(),
        }
    }

    /// Returns the short label of a choice in the tree of branches.
    #[must_use]
    pub fn choice_icon(self, choice: &Choice) -> &'static str {
        match choice {
            Choice::Crash(_) => choose!(self, "crash", "mati", context = "intervention"),
            Choice::DestroyDisk(_) => {
                choose!(self, "disk lost", "disk hilang", context = "intervention")
            }
            Choice::Disk { speed, .. } => self.disk_speed(*speed),
            Choice::Luck(_) => choose!(self, "reseed", "ganti seed", context = "intervention"),
            Choice::Restart(_) => choose!(self, "restart", "hidup", context = "intervention"),
            Choice::Pause(_) => choose!(self, "pause", "jeda", context = "intervention"),
            Choice::Resume(_) => choose!(self, "resume", "lanjut", context = "intervention"),
            Choice::Fire { .. } | Choice::FireTwin { .. } => {
                choose!(self, "time out", "timeout", context = "intervention")
            }
            Choice::Manual(true) => choose!(self, "by hand", "manual", context = "intervention"),
            Choice::Manual(false) => {
                choose!(self, "automatic", "otomatis", context = "intervention")
            }
            Choice::Cut { .. } => choose!(self, "cut", "putus", context = "intervention"),
            Choice::Heal { .. } | Choice::HealAll => {
                choose!(self, "heal", "pulih", context = "intervention")
            }
            Choice::Partition(_) => choose!(self, "partition", "partisi", context = "intervention"),
            Choice::Lose(_) => choose!(self, "lose", "hilang", context = "intervention"),
            Choice::Duplicate(_) => {
                choose!(self, "duplicate", "duplikat", context = "intervention")
            }
            Choice::Delay { .. } => choose!(self, "delay", "tunda", context = "intervention"),
            Choice::Hold(_) => choose!(self, "hold", "tahan", context = "intervention"),
            Choice::Deliver(_) => choose!(self, "deliver", "antar", context = "intervention"),
            Choice::Network(_) => choose!(self, "network", "jaringan", context = "intervention"),
            Choice::Link { .. } => choose!(self, "link", "jalur", context = "intervention"),
            Choice::ClockRate { .. } | Choice::ClockJump { .. } => {
                choose!(self, "clock", "jam", context = "intervention")
            }
            Choice::Operate { .. } => {
                choose!(self, "operation", "operasi", context = "intervention")
            }
            Choice::Plant { .. } => choose!(self, "bug", "bug", context = "intervention"),
            Choice::AtPlace { action, .. } => self.place_action(*action),
            Choice::Locate { .. } => choose!(self, "move", "pindah", context = "intervention"),
            Choice::Twin { .. } => choose!(self, "lies", "berbohong", context = "intervention"),
            Choice::Tamper { .. } => choose!(self, "alters", "mengubah", context = "intervention"),
            Choice::StopLying(_) => {
                choose!(self, "stops lying", "jujur lagi", context = "intervention")
            }
            Choice::Set { setting, .. } => {
                AnySetting::numbered(*setting).map_or("", |setting| self.setting(setting))
            }
            Choice::Instruct { instruction, operand, .. } => {
                match Instruction::from_numbers(*instruction, *operand) {
                    Some(Instruction::Transfer(_)) => {
                        choose!(self, "transfer", "alihkan", context = "intervention")
                    }
                    _ => choose!(self, "members", "anggota", context = "intervention"),
                }
            }
        }
    }

    /// What a timer is called.
    #[must_use]
    pub fn timer(self, timer: Timer) -> &'static str {
        match timer {
            Timer::Lodged(_) => self.timer(timer.split().1),
            Timer::Election => {
                choose!(self, "election timer", "Timer pemilihan", context = "timer as a subject")
            }
            Timer::Heartbeat => {
                choose!(self, "heartbeat timer", "Timer heartbeat", context = "timer as a subject")
            }
            Timer::RequestTimeout => choose!(
                self,
                "request timeout",
                "Timeout permintaan",
                context = "timer as a subject"
            ),
            Timer::Retry => {
                choose!(self, "retry timer", "Timer coba lagi", context = "timer as a subject")
            }
            Timer::Load => {
                choose!(self, "workload timer", "Timer beban kerja", context = "timer as a subject")
            }
            Timer::Duty => choose!(
                self,
                "leader task timer",
                "Timer tugas leader",
                context = "timer as a subject"
            ),
            Timer::Work => {
                choose!(self, "work timer", "Timer kerja", context = "timer as a subject")
            }
            Timer::Renewal => {
                choose!(self, "renewal timer", "Timer pembaruan", context = "timer as a subject")
            }
            Timer::Retransmission => {
                choose!(
                    self,
                    "retransmission timer",
                    "Timer pengiriman ulang",
                    context = "timer as a subject"
                )
            }
            Timer::Silence => {
                choose!(self, "silence timer", "Timer keheningan", context = "timer as a subject")
            }
            Timer::Probe => {
                choose!(self, "probe timer", "Timer probe", context = "timer as a subject")
            }
            Timer::OtherProbe => {
                choose!(self, "Lifeguard timer", "Timer Lifeguard", context = "timer as a subject")
            }
        }
    }

    pub(crate) const fn loss_reason(self, reason: LossReason) -> &'static str {
        match reason {
            LossReason::Chance => choose!(self, "the network dropped it", "dibuang jaringan"),
            LossReason::Cut => choose!(self, "the link is cut", "jalur terputus"),
            LossReason::Choice => choose!(self, "it was dropped on purpose", "sengaja dihilangkan"),
            LossReason::Down => choose!(self, "the receiver is down", "penerima sedang mati"),
            LossReason::Disconnected => {
                choose!(self, "the connection is broken", "koneksinya putus")
            }
        }
    }

    /// Says that a choice had no effect, and why.
    pub(crate) fn ignored(self, names: Names, choice: &Choice, refusal: Refusal) -> String {
        let choice = self.choice(names, choice);
        let (choice, why) = (choice.trim_end_matches(['.', '。']), self.refusal(refusal));
        // Translators: {choice} is a sentence without its full stop. {why} is a clause.
        say!(self, "Ignored ({why}): {choice}.", "Diabaikan ({why}): {choice}.")
    }

    const fn refusal(self, refusal: Refusal) -> &'static str {
        match refusal {
            Refusal::Down => choose!(self, "the node is down", "node sedang mati"),
            Refusal::Up => choose!(self, "the node is up", "node sedang hidup"),
            Refusal::Paused => choose!(self, "the node is paused", "node sedang dijeda"),
            Refusal::NotPaused => {
                choose!(self, "the node is not paused", "node tidak sedang dijeda")
            }
            Refusal::TimerStopped => {
                choose!(self, "the timer is not running", "timer tidak berjalan")
            }
            Refusal::NoSuchMessage => {
                choose!(self, "the message is not in flight", "pesan itu tidak sedang dikirim")
            }
            Refusal::TooManyCopies => {
                choose!(self, "the message has too many copies", "salinannya sudah terlalu banyak")
            }
            Refusal::NoClient => {
                choose!(self, "the node accepts no operations", "node tidak menerima operasi")
            }
            Refusal::Unwilling => {
                choose!(
                    self,
                    "not allowed, at least for now",
                    "tidak diizinkan, setidaknya saat ini"
                )
            }
            Refusal::EmptyPlace => choose!(self, "no node is there", "tidak ada node di sana"),
            Refusal::NoRoundTrip => choose!(
                self,
                "the round trip to another node's place is unknown",
                "waktu pulang-pergi ke tempat node lain tidak diketahui",
            ),
            Refusal::AlreadySo => choose!(self, "it is already so", "keadaannya sudah begitu"),
            Refusal::Honest => {
                choose!(self, "the node is not lying", "node tidak sedang berbohong")
            }
            Refusal::OnStream => {
                choose!(
                    self,
                    "a stream never duplicates messages",
                    "stream tidak pernah menduplikasi pesan"
                )
            }
        }
    }
}
