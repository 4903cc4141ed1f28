//! Names of messages, of what clients do and of what became of it.

use lockstep_core::check::LaneState;
use lockstep_core::lab::Lab;
use lockstep_core::lab::machine::Machine;
use lockstep_core::lab::view::{
    MessageKind, OperationView, OutcomeView, RoleView, message_kind, message_kind_name,
};
use lockstep_core::raft::message::Message;

use crate::words::{Language, Word, choose, say, words};

impl Language {
    /// Returns the name that a kind of message has in a lab.
    #[must_use]
    pub fn message_kind_in(self, lab: Lab, kind: MessageKind) -> &'static str {
        let own = lab.manifest().and_then(|_| words(lab).message_kind(self, kind));
        own.unwrap_or_else(|| self.message_kind(kind))
    }

    /// Returns the name of a message with this kind and `kind_name`. A program's own types are not
    /// translated, and may share a kind.
    #[must_use]
    pub fn message_in(self, lab: Lab, kind: MessageKind, kind_name: &'static str) -> &'static str {
        if lab.has_program() { kind_name } else { self.message_kind_in(lab, kind) }
    }

    /// Returns the name of a message's kind.
    #[must_use]
    pub fn kind_of(self, message: &Message<Machine>) -> &'static str {
        let lab = if let Message::Parcel(payload) = message { payload.lab() } else { Lab::Raft };
        self.message_in(lab, message_kind(message), message_kind_name(message))
    }

    /// What kind a message is.
    #[must_use]
    pub const fn message_kind(self, kind: MessageKind) -> &'static str {
        match kind {
            MessageKind::VoteRequest => choose!(self, "vote request", "permintaan suara"),
            MessageKind::VoteGranted => {
                choose!(self, "vote", "suara diberikan", context = "message")
            }
            MessageKind::VoteRefused => choose!(self, "vote refused", "suara ditolak"),
            MessageKind::Heartbeat => choose!(self, "heartbeat", "heartbeat"),
            MessageKind::Entries => choose!(self, "entries", "entri", context = "message"),
            MessageKind::Accepted => choose!(self, "acknowledgement", "konfirmasi"),
            MessageKind::Refused => choose!(self, "entries refused", "entri ditolak"),
            MessageKind::Request => choose!(self, "request", "permintaan", context = "message"),
            MessageKind::Answer => choose!(self, "answer", "jawaban", context = "message"),
            MessageKind::Redirect => choose!(self, "redirect", "pengalihan", context = "message"),
            MessageKind::PreVoteRequest => {
                choose!(self, "pre-vote request", "permintaan pre-vote")
            }
            MessageKind::PreVoteGranted => {
                choose!(self, "pre-vote", "pre-vote diberikan", context = "message")
            }
            MessageKind::PreVoteRefused => choose!(self, "pre-vote refused", "pre-vote ditolak"),
            MessageKind::Snapshot => choose!(self, "snapshot", "snapshot"),
            MessageKind::TimeoutNow => choose!(self, "campaign now", "segera berkampanye"),
            MessageKind::Access => choose!(self, "access", "akses", context = "message"),
            MessageKind::Allowed => choose!(self, "allowed", "diizinkan", context = "message"),
            MessageKind::Barred => choose!(self, "refused by the store", "ditolak penyimpanan"),
            MessageKind::Issued => choose!(self, "token issued", "token diterbitkan"),
            MessageKind::LineRequest
            | MessageKind::LinePut
            | MessageKind::PutAck
            | MessageKind::Forward
            | MessageKind::Invalidate
            | MessageKind::InvalidateAck
            | MessageKind::Data
            | MessageKind::Snoop
            | MessageKind::Snooped
            | MessageKind::Recovery
            | MessageKind::Lease
            | MessageKind::LinkAck => self.coherence_kind(kind),
            MessageKind::Want => choose!(self, "fetch request", "minta pesan"),
            MessageKind::Delivery => choose!(self, "delivery", "pengiriman", context = "message"),
            MessageKind::Receipt => {
                choose!(self, "ack, refusal or extension", "ack, tolak, atau perpanjang")
            }
            MessageKind::Copy => choose!(self, "copies", "salinan", context = "message"),
            MessageKind::Copied => choose!(self, "copies stored", "salinan tersimpan"),
            MessageKind::Ring => choose!(self, "ring", "ring", context = "message"),
            MessageKind::Ping => choose!(self, "ping", "ping", context = "message"),
            MessageKind::PingAck => choose!(self, "ack", "ack", context = "message"),
            MessageKind::PingRequest => choose!(self, "ping request", "minta ping"),
            MessageKind::FullSync => choose!(self, "full sync", "sinkronisasi penuh"),
        }
    }

    /// What a message says, in a word, where that is worth saying in a story.
    #[must_use]
    pub const fn message_word(self, kind: MessageKind) -> Option<&'static str> {
        Some(match kind {
            MessageKind::VoteRequest => choose!(self, "vote?", "suara?"),
            MessageKind::PreVoteRequest => choose!(self, "pre-vote?", "pre-vote?"),
            MessageKind::VoteGranted | MessageKind::PreVoteGranted => {
                choose!(self, "yes", "ya", context = "message")
            }
            MessageKind::VoteRefused | MessageKind::PreVoteRefused | MessageKind::Refused => {
                choose!(self, "no", "tidak", context = "message")
            }
            MessageKind::Entries => choose!(self, "entry", "entri", context = "message"),
            MessageKind::Request => choose!(self, "request", "permintaan", context = "message"),
            MessageKind::Answer => choose!(self, "answer", "jawaban", context = "message"),
            MessageKind::Snapshot => choose!(self, "snapshot", "snapshot"),
            MessageKind::TimeoutNow => {
                choose!(self, "take over", "ambil alih", context = "message")
            }
            MessageKind::Ring => choose!(self, "ring", "ring", context = "message"),
            _ => return None,
        })
    }

    /// What kind a message of the cache is. Its very name, as the primer has it, is that of the
    /// message; this is what several names have in common.
    const fn coherence_kind(self, kind: MessageKind) -> &'static str {
        match kind {
            MessageKind::LineRequest => choose!(self, "request (Get)", "permintaan (Get)"),
            MessageKind::LinePut => choose!(self, "copy released (Put)", "salinan dilepas (Put)"),
            MessageKind::PutAck => "Put-Ack",
            MessageKind::Forward => choose!(self, "forward (Fwd)", "terusan (Fwd)"),
            MessageKind::Invalidate => choose!(self, "invalidation (Inv)", "invalidasi (Inv)"),
            MessageKind::InvalidateAck => "Inv-Ack",
            MessageKind::Data => choose!(self, "data", "data"),
            MessageKind::Snoop => choose!(self, "bus broadcast", "siaran di bus"),
            MessageKind::Snooped => choose!(self, "snoop answer", "jawaban snoop"),
            MessageKind::Recovery => choose!(self, "recovery", "pemulihan"),
            MessageKind::Lease => choose!(self, "lease renewal", "pembaruan lease"),
            _ => choose!(self, "link acknowledgement", "konfirmasi jalur"),
        }
    }

    /// A role, in a word.
    #[must_use]
    pub const fn role(self, role: RoleView) -> &'static str {
        self.word(match role {
            RoleView::Follower => Word::Follower,
            RoleView::Candidate => Word::Candidate,
            RoleView::Leader => Word::Leader,
            RoleView::PreCandidate => Word::PreCandidate,
        })
    }

    /// What a lane is painted with, in a word.
    #[must_use]
    pub const fn lane_state(self, state: LaneState) -> &'static str {
        self.word(match state {
            LaneState::Follower => Word::Follower,
            LaneState::Candidate => Word::Candidate,
            LaneState::PreCandidate => Word::PreCandidate,
            LaneState::Leader => Word::Leader,
            LaneState::Down => Word::Down,
            LaneState::Paused => Word::Paused,
            LaneState::Client => Word::Client,
            LaneState::Waiting => {
                return choose!(self, "waiting", "menunggu", context = "node state");
            }
            LaneState::Holding => return choose!(self, "holds a lock", "memegang lock"),
            LaneState::BackingOff => return choose!(self, "backing off", "mundur dulu"),
            LaneState::Serving => {
                return choose!(self, "fenced store", "penyimpanan ber-fencing");
            }
            LaneState::Invalid => return choose!(self, "I, invalid", "I, invalid"),
            LaneState::Shared => return choose!(self, "S, shared", "S, shared"),
            LaneState::Exclusive => return choose!(self, "E, exclusive", "E, exclusive"),
            LaneState::Modified => return choose!(self, "M, modified", "M, modified"),
            LaneState::AwaitingCopy => {
                return choose!(self, "waiting for a copy", "menunggu salinan");
            }
            LaneState::AwaitingWrite => {
                return choose!(self, "waiting to write", "menunggu izin menulis");
            }
            LaneState::GivingUp => return choose!(self, "releasing its copy", "melepas salinan"),
            LaneState::Attacking => {
                return choose!(self, "attacks", "menyerang", context = "node state");
            }
            LaneState::StayingBack => return choose!(self, "stays back", "menahan diri"),
            LaneState::Idle => {
                return choose!(self, "idle", "tak ada tugas", context = "node state");
            }
            LaneState::Lined => return choose!(self, "messages waiting", "ada pesan menunggu"),
            LaneState::Working => {
                return choose!(self, "processing", "memproses", context = "node state");
            }
            LaneState::Settling => {
                return choose!(self, "taking over messages", "mengambil alih pesan");
            }
            LaneState::Away => {
                return choose!(self, "has left", "sudah keluar", context = "node state");
            }
            LaneState::Doubting => return choose!(self, "doubts a node", "meragukan node"),
            LaneState::Trusting => return choose!(self, "trusts all others", "percaya semua"),
            LaneState::Missing => {
                return choose!(self, "sure of a failure", "yakin ada yang gagal");
            }
        })
    }

    /// Says which answer a client has received.
    pub(crate) fn answer_received(self, answered: &OperationView) -> String {
        let (client, answer) = (answered.client, self.outcome(answered));
        let operation = &answered.operation;
        say!(
            self,
            "{client} accepts the answer to “{operation}”: {answer}.",
            "{client} menerima jawaban untuk “{operation}”: {answer}.",
        )
    }

    /// What became of an operation: its answer, or a word.
    #[must_use]
    pub fn outcome(self, operation: &OperationView) -> String {
        match (&operation.outcome, &operation.answer) {
            (OutcomeView::Ok, Some(answer)) => answer.to_string(),
            (OutcomeView::Ok, None) => self.word(Word::Done).to_owned(),
            (OutcomeView::Pending, _) => self.word(Word::Pending).to_owned(),
            (OutcomeView::Unknown, _) => self.word(Word::Unknown).to_owned(),
        }
    }
}
