//! Words for what a person looks for: steps to something, breakpoints, filters, reasons.

use lockstep_core::analysis::causality::Counts;
use lockstep_core::analysis::landmark::Landmark;
use lockstep_core::analysis::silence::{Awaited, Hindrance, Obstacle, Silence};
use lockstep_core::lab::{Event, Lab, Names, What};
use lockstep_core::sim::process::NodeId;

use crate::search::{Finding, Kind, Target};
use crate::words::number::grouped;
use crate::words::{Language, append_sentence, choose, plural, say, words};

/// A fixed text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchWord {
    /// Names the choice of what to step to.
    StepTo,
    /// Back to it.
    Previous,
    /// On to it.
    Next,
    /// The breakpoints.
    Breakpoints,
    /// What they do.
    BreakpointsIntro,
    /// Sets one.
    AddBreakpoint,
    /// Opens the form for any other condition.
    OtherCondition,
    /// The form.
    Condition,
    /// What the condition is about.
    What,
    /// Everything that can be so.
    IsSo,
    /// Everything that can happen.
    Happens,
    /// Whom or what it concerns.
    About,
    /// How the answer stands to the one that is named.
    Relation,
    /// The answer that is named.
    Answer,
    /// For how long it has to be so.
    ForLong,
    /// Which time it has to be.
    Times,
    /// Sets a breakpoint.
    StopThere,
    /// Takes one away.
    Remove,
    /// A breakpoint of a check.
    StopWhenFails,
    /// Every node.
    AllNodes,
    /// Every kind of event.
    AllKinds,
    /// A node.
    Node,
    /// A kind of event.
    Kind,
    /// A text to look for.
    Find,
    /// What such a text may be.
    FindLike,
    /// Messages that leave and writes that begin, too.
    Details,
    /// The list keeps to the cursor.
    Follow,
    /// What came before.
    Earlier,
    /// What came after.
    Later,
    /// No event is admitted.
    NoneListed,
    /// Why something happened.
    Why,
    /// Why a server has its role.
    WhyRole,
    /// Where a chain is longer than is shown.
    Longer,
    /// Whose votes or copies were counted.
    Majority,
    /// What else it took.
    Also,
    /// The cone.
    Cone,
    /// The clocks.
    Clocks,
    /// To the event.
    GoThere,
    /// It is being looked for.
    Looking,
    /// A rule's code.
    Code,
    /// What the list of rules is.
    RulesIntro,
}

impl Language {
    /// A fixed text.
    #[must_use]
    pub const fn search(self, word: SearchWord) -> &'static str {
        match word {
            SearchWord::StepTo => choose!(self, "Step to", "Langkah ke"),
            SearchWord::Previous => {
                choose!(self, "Previous", "Sebelumnya", context = "search result")
            }
            SearchWord::Next => choose!(self, "Next", "Berikutnya", context = "search result"),
            SearchWord::Breakpoints => choose!(self, "Breakpoints", "Titik henti"),
            SearchWord::BreakpointsIntro => {
                choose!(
                    self,
                    "Playback stops at each breakpoint.",
                    "Pemutaran berhenti di tiap titik henti."
                )
            }
            SearchWord::AddBreakpoint => choose!(self, "Stop at…", "Berhenti di…"),
            SearchWord::OtherCondition => choose!(self, "Other condition…", "Kondisi lain…"),
            SearchWord::Condition => choose!(self, "Condition", "Kondisi"),
            SearchWord::What => choose!(self, "What", "Apa", context = "subject of a condition"),
            SearchWord::IsSo => choose!(self, "States", "Keadaan", context = "kinds of conditions"),
            SearchWord::Happens => choose!(self, "Events", "Peristiwa"),
            SearchWord::About => {
                choose!(self, "About", "Tentang", context = "whom a condition concerns")
            }
            SearchWord::Relation => choose!(self, "Relation", "Hubungan"),
            SearchWord::Answer => choose!(self, "Answer", "Jawaban", context = "value of a query"),
            SearchWord::ForLong => choose!(self, "lasting (ms)", "selama (ms)"),
            SearchWord::Times => choose!(self, "occurrence no.", "kejadian ke-"),
            SearchWord::StopThere => choose!(self, "Stop there", "Berhenti di sana"),
            SearchWord::Remove => choose!(self, "Remove", "Hapus"),
            SearchWord::StopWhenFails => {
                choose!(self, "Stop when it fails", "Berhenti saat dilanggar")
            }
            SearchWord::AllNodes => choose!(self, "all nodes", "semua node"),
            SearchWord::AllKinds => choose!(self, "all kinds", "semua jenis"),
            SearchWord::Node => choose!(self, "Node", "Node"),
            SearchWord::Kind => choose!(self, "Kind", "Jenis"),
            SearchWord::Find => choose!(self, "Find text", "Cari teks"),
            // Translators: An example of a regular expression. Keep the "|".
            SearchWord::FindLike => choose!(self, "this|that", "ini|itu"),
            SearchWord::Details => {
                choose!(self, "details", "rinci", context = "checkbox of the event list")
            }
            SearchWord::Follow => {
                choose!(self, "follow", "ikuti", context = "keep the list at the cursor")
            }
            SearchWord::Earlier => choose!(self, "Earlier", "Lebih awal", context = "events"),
            SearchWord::Later => choose!(self, "Later", "Lebih akhir", context = "events"),
            SearchWord::NoneListed => {
                choose!(self, "No matching events so far.", "Belum ada peristiwa yang cocok.")
            }
            SearchWord::Why => choose!(self, "Why?", "Mengapa?"),
            SearchWord::WhyRole => choose!(self, "Why this role?", "Mengapa peran ini?"),
            SearchWord::Longer => {
                choose!(
                    self,
                    "The chain of causes goes back further.",
                    "Rantai sebabnya masih lebih panjang."
                )
            }
            SearchWord::Majority => choose!(self, "Servers counted", "Server yang dihitung"),
            SearchWord::Also => choose!(self, "and", "dan", context = "further causes follow"),
            SearchWord::Cone => choose!(self, "Cause and effect", "Sebab dan akibat"),
            SearchWord::Clocks => choose!(self, "Clocks", "Jam logis", context = "logical clocks"),
            SearchWord::GoThere => choose!(self, "Go there", "Ke sana", context = "to an event"),
            SearchWord::Looking => choose!(self, "Looking…", "Mencari…"),
            SearchWord::Code => choose!(self, "code", "kode", context = "source code"),
            SearchWord::RulesIntro => choose!(
                self,
                "Raft's rules (figure 2 of the paper). Rules that just fired are highlighted. \
                 Click one to go to its next firing.",
                "Aturan Raft (gambar 2 di makalahnya). Aturan yang baru terpicu disorot. Klik \
                 aturan untuk melompat ke pemicuan berikutnya.",
            ),
        }
    }

    /// A text that is no regular expression.
    #[must_use]
    pub fn wrong_expression(self, why: &str) -> String {
        say!(
            self,
            "Invalid regular expression ({why}): showing everything.",
            "Regex salah ({why}): semua tetap ditampilkan.",
        )
    }

    /// What the step buttons go to.
    #[must_use]
    pub fn target(self, target: Target) -> String {
        let text = match target {
            Target::Commit => choose!(self, "commit", "commit", context = "event to step to"),
            Target::Leader => choose!(self, "leader elected", "leader terpilih"),
            Target::Role => choose!(self, "role change", "pergantian peran"),
            Target::RoleHere => choose!(self, "role change here", "pergantian peran di sini"),
            Target::Message => choose!(self, "message to this node", "pesan ke node ini"),
            Target::Fault => choose!(self, "fault", "gangguan", context = "event to step to"),
            Target::Failure => choose!(self, "check failure", "pelanggaran uji"),
            Target::Own(mark) => return words(mark.lab()).mark(self, mark),
        };
        text.to_owned()
    }

    /// What a breakpoint is set on.
    #[must_use]
    pub fn landmark(self, names: Names, landmark: Landmark) -> String {
        match landmark {
            Landmark::Event => choose!(self, "any event", "peristiwa apa pun").to_owned(),
            Landmark::Leader => self.target(Target::Leader),
            Landmark::Commit => self.target(Target::Commit),
            Landmark::Fault => self.target(Target::Fault),
            Landmark::RoleChange(None) => self.target(Target::Role),
            Landmark::RoleChange(Some(node)) => {
                let node = names.name(node);
                say!(self, "role change of {node}", "pergantian peran {node}")
            }
            Landmark::MessageTo(node) => {
                let node = names.name(node);
                say!(self, "message to {node}", "pesan ke {node}")
            }
            Landmark::Failure(None) => self.target(Target::Failure),
            Landmark::Failure(Some(check)) => {
                let check = self.check(check);
                say!(self, "{check} fails", "{check} dilanggar")
            }
            Landmark::Rule(rule) => self.rule(rule).to_owned(),
            Landmark::Own(mark) => words(mark.lab()).mark(self, mark),
        }
    }

    /// A kind of event in a lab.
    #[must_use]
    pub const fn event_kind(self, lab: Lab, kind: Kind) -> &'static str {
        match kind {
            Kind::Clients if !lab.has_raft() => {
                choose!(self, "accesses and states", "akses dan keadaan")
            }
            Kind::Messages => choose!(self, "messages", "pesan"),
            Kind::Elections => choose!(self, "elections", "pemilihan"),
            Kind::Members => choose!(self, "membership", "keanggotaan"),
            Kind::Entries => choose!(self, "entries", "entri"),
            Kind::Clients => choose!(self, "clients", "klien"),
            Kind::Timers => choose!(self, "timers", "timer"),
            Kind::Disk => choose!(self, "disk", "disk", context = "kind of event"),
            Kind::Choices => choose!(self, "interventions", "intervensi"),
        }
    }

    /// An event in a sentence, details included.
    #[must_use]
    pub fn sentence(self, names: Names, event: &Event) -> String {
        if let Some(sentence) = self.event(names, event) {
            return sentence;
        }
        let node = names.name(event.node);
        match &event.what {
            What::Sent { id, message, .. } => {
                let (to, what) = (names.name(id.to), self.kind_of(message));
                // Translators: {what} is the kind of a message.
                say!(self, "{node} sends to {to}: {what}.", "{node} mengirim ke {to}: {what}.")
            }
            _ => say!(self, "{node} starts writing to disk.", "{node} mulai menulis ke disk."),
        }
    }

    /// What a node's timer had waited for, and since when.
    #[must_use]
    pub fn silence(self, names: Names, node: NodeId, silence: &Silence) -> String {
        let (node, since) = (names.name(node), self.seconds(silence.since.time_us));
        let is_ignored = |obstacle: &Obstacle| obstacle.kind == Hindrance::Ignored;
        match silence.awaited {
            // Translators: Lines that begin with "because" follow this and the next texts.
            Awaited::Leader(_) if silence.obstacles.iter().any(is_ignored) => say!(
                self,
                "{node}'s timer has not been reset since {since} s,",
                "Timer {node} tidak disetel ulang sejak {since} s,",
            ),
            Awaited::Leader(leader) => {
                let leader = names.name(leader);
                say!(
                    self,
                    "{node} has heard nothing from the leader, {leader}, since {since} s,",
                    "{node} tidak mendengar apa pun dari leader, {leader}, sejak {since} s,",
                )
            }
            Awaited::Candidate(candidate) => {
                let candidate = names.name(candidate);
                say!(
                    self,
                    "{node} voted for {candidate} at {since} s and has heard from no leader since,",
                    "{node} memilih {candidate} pada {since} s, dan belum mendengar leader,",
                )
            }
            Awaited::Votes => say!(
                self,
                "{node} has asked for votes since {since} s and has no majority,",
                "{node} meminta suara sejak {since} s dan belum mendapat mayoritas,",
            ),
            Awaited::Nobody => say!(
                self,
                "{node} has heard from no leader since {since} s: there was none.",
                "{node} tidak mendengar leader sejak {since} s: memang belum ada.",
            ),
            Awaited::Sign(silent) => {
                let silent = names.name(silent);
                say!(
                    self,
                    "{node} has heard nothing from {silent} since {since} s,",
                    "{node} tidak mendengar apa pun dari {silent} sejak {since} s,",
                )
            }
            Awaited::Answer(server) => {
                let server = names.name(server);
                say!(
                    self,
                    "{node} has had no answer from {server} since {since} s,",
                    "{node} tidak mendapat jawaban dari {server} sejak {since} s,",
                )
            }
        }
    }

    /// What kept that from coming: the end of the sentence.
    #[must_use]
    pub fn obstacle(self, names: Names, obstacle: &Obstacle) -> String {
        let (from, to) = (names.name(obstacle.from), names.name(obstacle.to));
        let count = obstacle.messages;
        match obstacle.kind {
            Hindrance::Crashed => {
                say!(self, "because {from} crashed.", "karena {from} crash.")
            }
            Hindrance::Paused => {
                say!(self, "because {from} was paused.", "karena {from} dijeda.")
            }
            Hindrance::Cut => say!(
                self,
                "because the link {from} → {to} is cut.",
                "karena jalur {from} → {to} diputus.",
            ),
            Hindrance::Disconnected => say!(
                self,
                "because the connection between {from} and {to} broke.",
                "karena koneksi antara {from} dan {to} putus.",
            ),
            Hindrance::Lost => say!(
                self,
                "because the network lost {count} of {from}'s messages to {to}.",
                "karena {count} pesan {from} ke {to} hilang di jaringan.",
            ),
            Hindrance::LostByHand => say!(
                self,
                "because an intervention dropped {count} of {from}'s messages to {to}.",
                "karena {count} pesan {from} ke {to} sengaja dihilangkan.",
            ),
            Hindrance::Late => say!(
                self,
                "because {from}'s messages to {to} were still in flight ({count} in all).",
                "karena {count} pesan {from} ke {to} belum tiba.",
            ),
            Hindrance::Held => say!(
                self,
                "because an intervention held back {count} of {from}'s messages to {to}.",
                "karena {count} pesan {from} ke {to} ditahan.",
            ),
            Hindrance::Unread => say!(
                self,
                "because {to} itself was paused and has not read {from}'s messages.",
                "karena {to} sendiri dijeda dan belum membaca pesan {from}.",
            ),
            Hindrance::Ignored => say!(
                self,
                "because it ignored {count} of {from}'s heartbeats.",
                "karena {count} heartbeat dari {from} diabaikan.",
            ),
            Hindrance::SteppedDown => {
                say!(
                    self,
                    "because {from} is no longer the leader.",
                    "karena {from} bukan leader lagi."
                )
            }
            Hindrance::NotElected => {
                say!(self, "because {from} was not elected.", "karena {from} tidak terpilih.")
            }
            Hindrance::Refused => {
                say!(
                    self,
                    "because {from} refused its vote.",
                    "karena {from} menolak memberi suara."
                )
            }
            Hindrance::Clock => {
                say!(self, "because {from}'s clock was changed.", "karena jam {from} diubah.")
            }
            Hindrance::Silent => {
                say!(
                    self,
                    "because {from} sent it nothing.",
                    "karena {from} tidak mengirim apa pun."
                )
            }
        }
    }

    /// What a search or a breakpoint has to say.
    #[must_use]
    pub fn search_result(self, lab: Lab, names: Names, finding: &Finding) -> String {
        match finding {
            Finding::Searching { step } => {
                let step = grouped(*step);
                say!(
                    self,
                    "Searching: step {step}. Esc stops.",
                    "Mencari: langkah {step}. Esc menghentikan.",
                )
            }
            Finding::Nothing { backwards: true } => {
                choose!(self, "None before this.", "Tidak ada sebelum ini.").to_owned()
            }
            Finding::Nothing { backwards: false } => choose!(
                self,
                "None found in the range searched.",
                "Tidak ditemukan dalam rentang yang dicari.",
            )
            .to_owned(),
            Finding::Found(event) => {
                let (time, sentence) = (self.seconds(event.time_us), self.sentence(names, event));
                say!(self, "{time} s: {sentence}", "{time} s: {sentence}")
            }
            Finding::Reached(condition) => {
                let condition = self.condition(lab, names, condition);
                // Translators: {condition} is a clause such as "n3 leads".
                say!(self, "Here {condition}.", "Di sini {condition}.")
            }
            Finding::Stopped(condition, event) => {
                let condition = self.condition(lab, names, condition);
                let mut text = say!(self, "Stopped: {condition}.", "Berhenti: {condition}.");
                if let Some(event) = event {
                    append_sentence(&mut text, &self.sentence(names, event));
                }
                text
            }
        }
    }

    /// What a cone comes to.
    #[must_use]
    pub fn counts(self, counts: Counts) -> String {
        let Counts { past, future, concurrent } = counts;
        let past = plural!(
            self,
            past,
            "{past} happened before this one",
            "{past} happened before this one",
            "{past} mungkin menjadi sebabnya"
        );
        let future = plural!(
            self,
            future,
            "{future} causally follows it",
            "{future} causally follow it",
            "{future} mungkin menjadi akibatnya"
        );
        let concurrent = plural!(
            self,
            concurrent,
            "{concurrent} is concurrent",
            "{concurrent} are concurrent",
            "{concurrent} konkuren"
        );
        // Translators: Each placeholder is a clause that counts events, such as "3 are concurrent".
        say!(
            self,
            "Of the events shown, {past}, {future}, and {concurrent}.",
            "Dari peristiwa yang tampak, {past}, {future}, dan {concurrent}."
        )
    }
}
