//! What there is to see of a message of this lab on its way.

use serde::Serialize;

use crate::lab::view::kind::MessageKind;
use crate::lab::{Names, NodeName};
use crate::labs::detectors::protocol::claim::Claim;
use crate::labs::detectors::protocol::message::{Group, Packet, Speech};

/// Which kind a message is.
pub(crate) const fn packet_kind(packet: &Packet) -> MessageKind {
    match packet {
        Packet::Heartbeat { .. } => MessageKind::Heartbeat,
        Packet::Job(_) => MessageKind::Request,
        Packet::Done(_) => MessageKind::Answer,
        Packet::Member { speech, .. } => match speech {
            Speech::Ping(_) => MessageKind::Ping,
            Speech::Ack(_) | Speech::Nack(_) => MessageKind::PingAck,
            Speech::PingRequest(..) => MessageKind::PingRequest,
            Speech::Sync(_) => MessageKind::FullSync,
        },
    }
}

/// What a message of this lab is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SpeechView {
    /// What it says, as the field calls it.
    pub says: &'static str,
    /// Whether it is one of Lifeguard.
    #[serde(skip)]
    pub is_lifeguard: bool,
    /// The nodes of which it says something bad.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub accused: Vec<String>,
    /// Its number, if it is a heartbeat.
    #[serde(skip)]
    pub beat: Option<u32>,
    /// The claims that it passes on, each with the node that it is about.
    #[serde(skip)]
    pub claims: Vec<(NodeName, Claim)>,
}

/// What there is to see of a message.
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
