//! The text of the form for a new run: labels, hints and warnings.

use lockstep_core::lab::config::Field;
use lockstep_core::labs::raft::advice::Warning;
use lockstep_core::sim::network::Transport;

use crate::shared::ui::form::Measure;
use crate::shared::words::{Language, plural, say, tr};

impl Language {
    /// Returns the name of the preset, and what it sets.
    pub(crate) fn like_etcd(self) -> [&'static str; 2] {
        [
            tr!(self, "Like etcd"),
            tr!(
                self,
                "Three servers in one data centre, with etcd's default timeouts and options.",
            ),
        ]
    }

    /// Returns the label and the hint of the transport.
    #[must_use]
    pub fn transport(self) -> [&'static str; 2] {
        [
            tr!(self, "messages travel over"),
            tr!(
                self,
                "Streams deliver messages between two nodes in order, like TCP. Datagrams can be \
                 reordered, and lost ones are not resent.",
            ),
        ]
    }

    #[must_use]
    pub fn transport_kind(self, transport: Transport) -> &'static str {
        match transport {
            Transport::Streams => tr!(self, "streams, like TCP"),
            Transport::Datagrams => tr!(self, "datagrams, like UDP"),
        }
    }

    /// Says how many warnings there are.
    #[must_use]
    pub fn unwise(self, count: usize) -> String {
        // Translators: {count} is the number of warnings.
        say!(self, "⚠ {count}: the cluster may run poorly. You can still start it.")
    }

    /// Writes the bounds of a number, with its unit.
    #[must_use]
    pub fn bounds(self, measure: Measure, low: i64, high: i64) -> String {
        let unit = measure.unit();
        let (low, high) = (self.decimal(&measure.write(low)), self.decimal(&measure.write(high)));
        match (measure, &*high) {
            (Measure::Time, "3600000") => say!(self, "{low} ms–1 hour"),
            (Measure::Count | Measure::Factor, _) => format!("{low}–{high}"),
            _ => format!("{low}–{high} {unit}"),
        }
    }

    /// Says which servers have initial logs from a file.
    #[must_use]
    pub fn presets_come_along(self, servers: &str) -> String {
        // Translators: {servers} is a list of names.
        say!(self, "{servers} start with the logs from this run's file.")
    }

    /// Returns the hint of a field in the Raft lab.
    #[must_use]
    pub fn effect(self, field: Field) -> &'static str {
        match field {
            Field::Servers => tr!(self, "A majority must agree; the rest may fail."),
            Field::Clients => {
                tr!(self, "Clients send requests to the servers.")
            }
            Field::ElectionMin => {
                tr!(self, "A follower starts an election after this long without a leader.")
            }
            Field::ElectionMax => tr!(self, "A wider range makes split votes rarer."),
            Field::Heartbeat => tr!(self, "How often the leader sends heartbeats."),
            Field::MostEntries => {
                tr!(self, "Larger batches help a lagging follower catch up faster.")
            }
            Field::DelayMin | Field::DelayMax => self.delay_effect(field),
            Field::Loss => tr!(self, "The share of messages that are lost."),
            Field::Duplicate => {
                tr!(self, "The share of messages that arrive twice.")
            }
            Field::Reorder => {
                tr!(self, "The share of messages delayed so that later ones arrive first.")
            }
            Field::SyncMin | Field::SyncMax => {
                tr!(self, "Time for a disk write. Servers reply only after it finishes.")
            }
            Field::RequestTimeout => {
                tr!(self, "A client gives up after this long; the outcome is then unknown.")
            }
            Field::Retry => tr!(self, "How long a client waits to retry if it finds no leader."),
            Field::Load => tr!(self, "Mean time between a client's requests. Empty: manual only."),
        }
    }

    fn delay_effect(self, field: Field) -> &'static str {
        match field {
            Field::DelayMin => tr!(self, "The shortest time a message takes."),
            _ => tr!(self, "The longest time; keep it far below the election timeout."),
        }
    }

    #[must_use]
    pub fn warning(self, warning: Warning) -> String {
        match warning {
            Warning::SlowBroadcast { round_trip_us } => {
                let time = self.duration(round_trip_us);
                say!(
                    self,
                    "Getting a vote takes {time}, too close to the election timeout: elections \
                     take several tries. Raft needs broadcast time ≪ election timeout (§5.6).",
                )
            }
            Warning::RareHeartbeats { gap_us } => {
                let time = self.duration(gap_us);
                say!(
                    self,
                    "Heartbeats can be {time} apart, longer than an election timeout: followers \
                     will depose a healthy leader.",
                )
            }
            Warning::NarrowTimeouts { enough_us } => {
                let time = self.duration(enough_us);
                say!(
                    self,
                    "The election timeout range is too narrow: votes will split. A range of {time} \
                     is enough.",
                )
            }
            Warning::LossyLinks { a_minute } => plural!(
                self,
                a_minute,
                "Several heartbeats in a row are lost about once a minute: leaders will not last.",
                "Several heartbeats in a row are lost about {a_minute} times a minute: leaders \
                 will not last.",
            ),
            Warning::EvenServers { tolerated } => say!(
                self,
                "An even number tolerates only {tolerated} down, the same as one server fewer.",
            ),
            Warning::ShortRequests { answer_us } => {
                let time = self.duration(answer_us);
                say!(self, "A reply can take {time}: clients will time out before it arrives.")
            }
            Warning::DoubledRequests => {
                tr!(self, "Without client sessions, a duplicated request is applied twice.")
                    .to_owned()
            }
            Warning::RepeatedRequests => tr!(
                self,
                "Clients retry without sessions, so a command may be applied twice. The session \
                 check is not applicable.",
            )
            .to_owned(),
            Warning::UnguardedLease => tr!(
                self,
                "Reads rely on a lease, but servers may elect another leader before it expires. \
                 The read freshness check is not applicable.",
            )
            .to_owned(),
        }
    }
}
