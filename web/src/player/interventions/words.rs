//! The texts of interventions: their names, their effects and their number fields.

use lockstep_core::lab::Names;
use lockstep_core::lab::config::Field;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::NodeId;

use crate::player::interventions::Command;
use crate::player::interventions::drag::Aim;
use crate::shared::ui::form::{Blank, Fault, Measure};
use crate::shared::words::{Language, say, text, tr};

impl Language {
    /// Returns the label of a command's button.
    #[must_use]
    pub fn command(self, command: Command) -> &'static str {
        self.translate(match command {
            Command::Crash => text!("Crash"),
            Command::Restart => text!("Restart"),
            Command::Pause => text!("Pause"),
            Command::TimeOut => text!("Time out"),
            Command::CutLink => text!("Cut link"),
            Command::Partition => text!("Partition"),
            Command::Heal => text!("Heal"),
            Command::Lose => text!("Lose"),
            Command::Duplicate => text!("Duplicate"),
            Command::Operate => text!("Operation"),
            Command::Delay => return tr!(self, "Delay", context = "verb: a message"),
            Command::Hold => return tr!(self, "Hold", context = "verb: a message"),
            Command::Deliver => return tr!(self, "Deliver"),
            Command::Network => return tr!(self, "Delay and loss"),
            Command::Luck => return tr!(self, "Reseed"),
            Command::Clock => return tr!(self, "Clock"),
            Command::Disk => return tr!(self, "Disk"),
            Command::Settings => return tr!(self, "Settings"),
            Command::Transfer => return tr!(self, "Transfer leadership"),
            Command::Members => return tr!(self, "Members"),
            Command::Lie => return self.lie_button(false),
        })
    }

    /// Returns the label of the menu of the network's faults.
    pub(crate) fn network_menu(self) -> &'static str {
        tr!(self, "Network")
    }

    /// Returns the hint at the faults that are not in that menu.
    pub(crate) fn other_faults(self) -> &'static str {
        tr!(
            self,
            "Select a node to crash it, pause it or cut its links. Select a message to drop it.",
        )
    }

    /// Describes a command in a few words.
    #[must_use]
    pub fn command_meaning(self, command: Command) -> &'static str {
        match command {
            Command::Crash => tr!(self, "Crash the selected node"),
            Command::Restart => tr!(self, "Restart it"),
            Command::Pause => tr!(self, "Pause or resume it"),
            Command::TimeOut => {
                tr!(self, "Make its timer expire now")
            }
            Command::CutLink => {
                tr!(self, "Cut a link of the selected node")
            }
            Command::Partition => tr!(self, "Partition the network"),
            Command::Heal => tr!(self, "Heal all links"),
            Command::Lose => tr!(self, "Drop the selected message"),
            Command::Duplicate => tr!(self, "Duplicate it"),
            Command::Operate => {
                tr!(self, "Send a request from a client")
            }
            Command::Delay => tr!(self, "Delay the selected message"),
            Command::Hold => tr!(self, "Hold or release it"),
            Command::Deliver => tr!(self, "Deliver it now"),
            Command::Network => {
                tr!(self, "Change how all links behave")
            }
            Command::Luck => {
                tr!(self, "Continue with a new seed: different delays, losses and timeouts")
            }
            Command::Clock => {
                tr!(self, "Change the selected node's clock")
            }
            Command::Disk => tr!(self, "Slow down or hang the selected node's disk"),
            Command::Settings => tr!(self, "Change the run's settings, or compare other values"),
            Command::Transfer => {
                tr!(self, "Transfer leadership to another server")
            }
            Command::Lie => {
                tr!(self, "Split the selected server into two copies that lie, or stop its lie")
            }
            Command::Members => tr!(self, "Add, remove, promote or demote servers"),
        }
    }

    #[must_use]
    pub fn release(self) -> &'static str {
        tr!(self, "Release", context = "a held message")
    }

    /// Returns the label of the button that makes a timer expire.
    #[must_use]
    pub fn fire(self) -> &'static str {
        tr!(self, "Fire now")
    }

    /// Describes the effect of releasing a drag.
    #[must_use]
    pub fn aim(self, names: Names, aim: &Aim) -> String {
        let side = |nodes: &[NodeId]| {
            let nodes: Vec<_> = nodes.iter().map(|node| names.name(*node)).collect();
            self.list(&nodes)
        };
        match aim {
            Aim::Nothing => tr!(self, "Release here to cancel.").to_owned(),
            Aim::Cut { from, to, both_ways } => {
                let arrow = if *both_ways { "↔" } else { "→" };
                let (from, to) = (names.name(*from), names.name(*to));
                say!(self, "Release to cut {from} {arrow} {to}. Shift: one way.")
            }
            Aim::Part(one, other) => {
                let (one, other) = (side(one), side(other));
                // Translators: {one} and {other} are lists of nodes.
                say!(self, "Release to partition {one} from {other}.")
            }
            Aim::Deliver(message) => {
                let message = names.message(*message);
                say!(self, "Release to deliver {message}.")
            }
            Aim::Delay(message, by_us) => {
                let (message, by) = (names.message(*message), self.duration(*by_us));
                say!(self, "Release to delay {message} by {by}.")
            }
        }
    }

    #[must_use]
    pub fn apply(self) -> &'static str {
        tr!(self, "Apply")
    }

    /// Returns the hint on how to choose members.
    #[must_use]
    pub fn members_hint(self) -> &'static str {
        tr!(self, "click to change")
    }

    #[must_use]
    pub fn all_links(self) -> &'static str {
        tr!(self, "All links, from now on")
    }

    /// Names a timer.
    #[must_use]
    pub fn running_timer(self, timer: Timer) -> &'static str {
        match timer {
            Timer::Election => tr!(self, "election timer"),
            Timer::Heartbeat => tr!(self, "next heartbeat"),
            Timer::RequestTimeout => tr!(self, "request timeout"),
            Timer::Retry => tr!(self, "retry", context = "name of a timer"),
            Timer::Load => tr!(self, "next operation"),
            Timer::Duty => tr!(self, "lease check"),
            Timer::Work => tr!(self, "next step"),
            Timer::Renewal => {
                tr!(self, "lease renewal", context = "name of a timer")
            }
            Timer::Retransmission => {
                tr!(self, "resend", context = "name of a timer")
            }
            Timer::Silence => tr!(self, "detector timeout"),
            Timer::Probe => tr!(self, "SWIM timer"),
            Timer::OtherProbe => tr!(self, "Lifeguard timer"),
            Timer::Lodged(_) => self.running_timer(timer.split().1),
        }
    }

    /// Returns the label of a number field.
    #[must_use]
    pub fn blank(self, blank: Blank) -> &'static str {
        match blank {
            Blank::Field(field) => self.field(field),
            Blank::Setting(setting) => self.setting(setting),
            Blank::Voters => self.voters()[0],
            // The surrounding row already labels it.
            Blank::Own(_) => "",
            Blank::DelayBy => tr!(self, "delay by"),
            Blank::DiskSync => tr!(self, "or each sync takes"),
            Blank::ClockRate => {
                tr!(self, "runs at", context = "rate of a clock")
            }
            Blank::ClockJump => tr!(self, "jumps by"),
        }
    }

    /// Names a field of the configuration.
    #[must_use]
    pub fn field(self, field: Field) -> &'static str {
        match field {
            Field::Servers => tr!(self, "servers"),
            Field::Clients => tr!(self, "clients"),
            Field::ElectionMin => tr!(self, "min election timeout"),
            Field::ElectionMax => tr!(self, "max election timeout"),
            Field::Heartbeat => tr!(self, "heartbeat interval"),
            Field::MostEntries => tr!(self, "entries per message"),
            Field::DelayMin => tr!(self, "min delay"),
            Field::DelayMax => tr!(self, "max delay"),
            Field::Loss => tr!(self, "lost", context = "share of messages"),
            Field::Duplicate => {
                tr!(self, "duplicated", context = "share of messages")
            }
            Field::Reorder => tr!(self, "reordered", context = "share of messages"),
            Field::SyncMin => tr!(self, "min disk sync"),
            Field::SyncMax => tr!(self, "max disk sync"),
            Field::RequestTimeout => tr!(self, "client timeout"),
            Field::Retry => tr!(self, "client retry delay"),
            Field::Load => tr!(self, "request interval"),
        }
    }

    /// Explains why a number is invalid.
    #[must_use]
    pub fn fault(self, fault: Fault, measure: Measure) -> String {
        match fault {
            Fault::NotANumber => tr!(self, "Not a number.").to_owned(),
            Fault::OutOfBounds(low, high) => {
                let bounds = self.bounds(measure, low, high);
                // Translators: {bounds} is a range such as "1–9".
                say!(self, "Must be {bounds}.")
            }
            Fault::BelowItsLower => tr!(self, "Must be at least the minimum.").to_owned(),
            Fault::NotDealtOut(groups) => {
                say!(self, "Must be divisible by {groups}, the number of groups.")
            }
        }
    }
}
