//! The view of this lab's messages in flight.

use lockstep_framework::lab::view::kind::MessageKind;
use lockstep_framework::lab::{Names, NodeName};
use serde::Serialize;

use crate::protocol::claim::Claim;
use crate::protocol::message::{Group, Packet, SwimMessage};

/// Returns the kind of a message.
pub(crate) const fn packet_kind(packet: &Packet) -> MessageKind {
    match packet {
        Packet::Heartbeat { .. } => MessageKind::Heartbeat,
        Packet::Job(_) => MessageKind::Request,
        Packet::Done(_) => MessageKind::Answer,
        Packet::Member { speech, .. } => match speech {
            SwimMessage::Ping(_) => MessageKind::Ping,
            SwimMessage::Ack(_) | SwimMessage::Nack(_) => MessageKind::PingAck,
            SwimMessage::PingRequest(..) => MessageKind::PingRequest,
            SwimMessage::Sync(_) => MessageKind::FullSync,
        },
    }
}

/// The view of a message of this lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SpeechView {
    /// The usual name of this kind of message.
    pub says: &'static str,
    /// Whether the message belongs to Lifeguard.
    #[serde(skip)]
    pub is_lifeguard: bool,
    /// The nodes that the message reports as suspect or failed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub accused: Vec<String>,
    /// The sequence number, if the message is a heartbeat.
    #[serde(skip)]
    pub beat: Option<u32>,
    /// The piggybacked claims, each with the node that it is about.
    #[serde(skip)]
    pub claims: Vec<(NodeName, Claim)>,
}

/// Builds the view of a message.
pub(crate) fn speech_view(packet: &Packet, names: Names) -> SpeechView {
    let accused = match packet {
        Packet::Member { rumours, .. } => {
            let bad = rumours.iter().filter(|one| one.claim.opinion.is_bad());
            bad.map(|one| names.name(one.about).to_string()).collect()
        }
        _ => Vec::new(),
    };
    let is_lifeguard = packet.group() == Some(Group::Lifeguard);
    let (beat, claims) = match packet {
        Packet::Heartbeat { number, .. } => (Some(*number), Vec::new()),
        Packet::Member { rumours, .. } => {
            (None, rumours.iter().map(|one| (names.name(one.about), one.claim)).collect())
        }
        Packet::Job(_) | Packet::Done(_) => (None, Vec::new()),
    };
    SpeechView { says: packet.name(), is_lifeguard, accused, beat, claims }
}
