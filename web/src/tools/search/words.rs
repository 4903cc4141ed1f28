//! The texts of the search: targets, breakpoints, filters and causes.

use lockstep_core::analysis::causality::Counts;
use lockstep_core::analysis::landmark::Landmark;
use lockstep_core::analysis::silence::{Awaited, Hindrance, Obstacle, Silence};
use lockstep_core::lab::{Event, EventKind, Lab, Names};
use lockstep_core::sim::process::NodeId;

use crate::shared::words::number::grouped;
use crate::shared::words::{Language, append_sentence, plural, say, tr, words};
use crate::tools::search::{Finding, Kind, Target};

impl Language {
    /// Returns the error message for an invalid regular expression.
    #[must_use]
    pub fn wrong_expression(self, why: &str) -> String {
        say!(self, "Invalid regular expression ({why}): showing everything.")
    }

    #[must_use]
    pub fn target(self, target: Target) -> String {
        let text = match target {
            Target::Commit => tr!(self, "commit", context = "event to step to"),
            Target::Leader => tr!(self, "leader elected"),
            Target::Role => tr!(self, "role change"),
            Target::RoleHere => tr!(self, "role change here"),
            Target::Message => tr!(self, "message to this node"),
            Target::Fault => tr!(self, "fault", context = "event to step to"),
            Target::Failure => tr!(self, "check failure"),
            Target::Own(mark) => return words(mark.lab).mark(self, mark),
        };
        text.to_owned()
    }

    /// Names a landmark, such as the event of a breakpoint.
    #[must_use]
    pub fn landmark(self, names: Names, landmark: Landmark) -> String {
        match landmark {
            Landmark::Event => tr!(self, "any event").to_owned(),
            Landmark::Leader => self.target(Target::Leader),
            Landmark::Commit => self.target(Target::Commit),
            Landmark::Fault => self.target(Target::Fault),
            Landmark::RoleChange(None) => self.target(Target::Role),
            Landmark::RoleChange(Some(node)) => {
                let node = names.name(node);
                say!(self, "role change of {node}")
            }
            Landmark::MessageTo(node) => {
                let node = names.name(node);
                say!(self, "message to {node}")
            }
            Landmark::Failure(None) => self.target(Target::Failure),
            Landmark::Failure(Some(check)) => {
                let check = self.check(check);
                say!(self, "{check} fails")
            }
            Landmark::Rule(rule) => self.rule(rule).to_owned(),
            Landmark::Own(mark) => words(mark.lab).mark(self, mark),
        }
    }

    /// Names a kind of event in `lab`.
    #[must_use]
    pub fn event_kind(self, lab: Lab, kind: Kind) -> &'static str {
        match kind {
            Kind::Clients if !lab.has_raft() => {
                tr!(self, "accesses and states")
            }
            Kind::Messages => tr!(self, "messages"),
            Kind::Elections => tr!(self, "elections"),
            Kind::Members => tr!(self, "membership"),
            Kind::Entries => tr!(self, "entries"),
            Kind::Clients => tr!(self, "clients"),
            Kind::Timers => tr!(self, "timers"),
            Kind::Disk => tr!(self, "disk", context = "kind of event"),
            Kind::Choices => tr!(self, "interventions"),
        }
    }

    /// Describes any event, including the sends and disk writes that only the detailed list shows.
    #[must_use]
    pub fn sentence(self, names: Names, event: &Event) -> String {
        if let Some(sentence) = self.event(names, event) {
            return sentence;
        }
        let node = names.name(event.node);
        match &event.what {
            EventKind::Sent { id, message, .. } => {
                let (to, what) = (names.name(id.to), self.kind_of(message));
                // Translators: {what} is the kind of a message.
                say!(self, "{node} sends to {to}: {what}.")
            }
            _ => say!(self, "{node} starts writing to disk."),
        }
    }

    /// Describes what a node's timer was waiting for, and since when.
    #[must_use]
    pub fn silence(self, names: Names, node: NodeId, silence: &Silence) -> String {
        let (node, since) = (names.name(node), self.seconds(silence.since.time_us));
        let is_ignored = |obstacle: &Obstacle| obstacle.kind == Hindrance::Ignored;
        match silence.awaited {
            // Translators: Lines that begin with "because" follow this and the next texts.
            Awaited::Leader(_) if silence.obstacles.iter().any(is_ignored) => {
                say!(self, "{node}'s timer has not been reset since {since} s,")
            }
            Awaited::Leader(leader) => {
                let leader = names.name(leader);
                say!(self, "{node} has heard nothing from the leader, {leader}, since {since} s,")
            }
            Awaited::Candidate(candidate) => {
                let candidate = names.name(candidate);
                say!(
                    self,
                    "{node} voted for {candidate} at {since} s and has heard from no leader since,",
                )
            }
            Awaited::Votes => {
                say!(self, "{node} has asked for votes since {since} s and has no majority,")
            }
            Awaited::Nobody => {
                say!(self, "{node} has heard from no leader since {since} s: there was none.")
            }
            Awaited::Sign(silent) => {
                let silent = names.name(silent);
                say!(self, "{node} has heard nothing from {silent} since {since} s,")
            }
            Awaited::Answer(server) => {
                let server = names.name(server);
                say!(self, "{node} has had no answer from {server} since {since} s,")
            }
        }
    }

    /// Describes an obstacle, as the clause that ends the sentence of [`Self::silence`].
    #[must_use]
    pub fn obstacle(self, names: Names, obstacle: &Obstacle) -> String {
        let (from, to) = (names.name(obstacle.from), names.name(obstacle.to));
        let count = obstacle.messages;
        match obstacle.kind {
            Hindrance::Crashed => {
                say!(self, "because {from} crashed.")
            }
            Hindrance::Paused => {
                say!(self, "because {from} was paused.")
            }
            Hindrance::Cut => say!(self, "because the link {from} → {to} is cut."),
            Hindrance::Disconnected => {
                say!(self, "because the connection between {from} and {to} broke.")
            }
            Hindrance::Lost => {
                say!(self, "because the network lost {count} of {from}'s messages to {to}.")
            }
            Hindrance::LostByHand => {
                say!(self, "because an intervention dropped {count} of {from}'s messages to {to}.")
            }
            Hindrance::Late => say!(
                self,
                "because {from}'s messages to {to} were still in flight ({count} in all).",
            ),
            Hindrance::Held => say!(
                self,
                "because an intervention held back {count} of {from}'s messages to {to}.",
            ),
            Hindrance::Unread => {
                say!(self, "because {to} itself was paused and has not read {from}'s messages.")
            }
            Hindrance::Ignored => say!(self, "because it ignored {count} of {from}'s heartbeats."),
            Hindrance::SteppedDown => {
                say!(self, "because {from} is no longer the leader.")
            }
            Hindrance::NotElected => {
                say!(self, "because {from} was not elected.")
            }
            Hindrance::Refused => {
                say!(self, "because {from} refused its vote.")
            }
            Hindrance::Clock => {
                say!(self, "because {from}'s clock was changed.")
            }
            Hindrance::Silent => {
                say!(self, "because {from} sent it nothing.")
            }
        }
    }

    /// Describes the result of a search or a breakpoint.
    #[must_use]
    pub fn search_result(self, lab: Lab, names: Names, finding: &Finding) -> String {
        match finding {
            Finding::Searching { step } => {
                let step = grouped(*step);
                say!(self, "Searching: step {step}. Esc stops.")
            }
            Finding::Nothing { backwards: true } => tr!(self, "None before this.").to_owned(),
            Finding::Nothing { backwards: false } => {
                tr!(self, "None found in the range searched.").to_owned()
            }
            Finding::Found(event) => {
                let (time, sentence) = (self.seconds(event.time_us), self.sentence(names, event));
                say!(self, "{time} s: {sentence}")
            }
            Finding::Reached(condition) => {
                let condition = self.condition(lab, names, condition);
                // Translators: {condition} is a clause such as "n3 leads".
                say!(self, "Here {condition}.")
            }
            Finding::Stopped(condition, event) => {
                let condition = self.condition(lab, names, condition);
                let mut text = say!(self, "Stopped: {condition}.");
                if let Some(event) = event {
                    append_sentence(&mut text, &self.sentence(names, event));
                }
                text
            }
        }
    }

    /// Describes the numbers of events in a causal cone.
    #[must_use]
    pub fn counts(self, counts: Counts) -> String {
        let Counts { past, future, concurrent } = counts;
        let past = plural!(
            self,
            past,
            "{past} happened before this one",
            "{past} happened before this one"
        );
        let future =
            plural!(self, future, "{future} causally follows it", "{future} causally follow it");
        let concurrent =
            plural!(self, concurrent, "{concurrent} is concurrent", "{concurrent} are concurrent");
        // Translators: Each placeholder is a clause that counts events, such as "3 are concurrent".
        say!(self, "Of the events shown, {past}, {future}, and {concurrent}.")
    }
}
