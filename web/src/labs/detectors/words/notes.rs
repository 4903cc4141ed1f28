//! What nodes that watch each other say of what they do: one sentence for each kind of note.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::labs::detectors::protocol::membership::MAX_SCORE;
use lockstep_core::labs::detectors::protocol::message::Order;
use lockstep_core::labs::detectors::protocol::note::{Evidence, Note};
use lockstep_core::labs::detectors::protocol::opinion::{Detector, Opinion};

use crate::words::{Language, choose, say};

impl Language {
    /// What a node says of itself and of others.
    pub(in crate::labs::detectors) fn detector_note(
        self,
        names: Names,
        node: NodeName,
        note: &Note,
    ) -> String {
        let about = note.about().map(|about| names.name(about).to_string()).unwrap_or_default();
        let by = note.detector().map(|by| self.detector_name(by)).unwrap_or_default();
        let why = |evidence| self.detector_evidence(names, node, evidence);
        match *note {
            Note::Failed(.., Evidence::Connection) => say!(
                self,
                "{node} gives {about} up: the connection with it is broken.",
                "{node} menganggap {about} gagal: sambungannya putus.",
            ),
            Note::Failed(.., evidence) => {
                let why = why(evidence);
                say!(
                    self,
                    "{node} gives {about} up: {why} ({by}).",
                    "{node} menganggap {about} gagal: {why} ({by}).",
                )
            }
            Note::Recovered(.., Evidence::Connection) => say!(
                self,
                "{node} trusts {about} again: the connection with it is back.",
                "{node} kembali menganggap {about} hidup: sambungannya pulih.",
            ),
            Note::Recovered(.., evidence) => {
                let why = why(evidence);
                say!(
                    self,
                    "{node} trusts {about} again: {why} ({by}).",
                    "{node} kembali menganggap {about} hidup: {why} ({by}).",
                )
            }
            Note::Suspected(.., accuser) => {
                let why = why(Evidence::Told(accuser));
                say!(
                    self,
                    "{node} suspects {about}: {why} ({by}).",
                    "{node} mencurigai {about}: {why} ({by}).",
                )
            }
            Note::Cleared(.., evidence) => {
                let why = why(evidence);
                say!(
                    self,
                    "{node} suspects {about} no more: {why} ({by}).",
                    "{node} tak lagi mencurigai {about}: {why} ({by}).",
                )
            }
            Note::Forgotten(..) => say!(
                self,
                "{node} takes {about} off its list: it failed long enough ago ({by}).",
                "{node} menghapus {about} dari daftarnya: sudah cukup lama gagal ({by}).",
            ),
            Note::HelpersAsked(..) => say!(
                self,
                "{node} has no answer from {about}, and asks helpers to ping it ({by}).",
                "{node} tak mendapat jawaban dari {about}, dan meminta helper mem-ping-nya ({by}).",
            ),
            _ => self.detector_own_note(node, by, note),
        }
    }

    /// The same, of what is about the node itself.
    fn detector_own_note(self, node: NodeName, by: &str, note: &Note) -> String {
        match *note {
            Note::Objected(_, incarnation) => say!(
                self,
                "{node} is accused, and objects with incarnation {incarnation} ({by}).",
                "{node} dituduh, dan membantah dengan inkarnasi {incarnation} ({by}).",
            ),
            Note::ScoreChanged(0) => say!(
                self,
                "{node} does not doubt itself any more: its periods last as long as is set ({by}).",
                "{node} tak lagi meragukan dirinya: periodenya kembali sesuai pengaturan ({by}).",
            ),
            Note::ScoreChanged(score) => {
                let times = score + 1;
                say!(
                    self,
                    "{node} doubts itself, {score} of {MAX_SCORE}: its periods last {times} times \
                     as long ({by}).",
                    "{node} meragukan dirinya, {score} dari {MAX_SCORE}: periodenya {times} kali \
                     sepanjang biasanya ({by}).",
                )
            }
            Note::WorkStopped => {
                say!(self, "{node}'s work stands still.", "Pekerjaan {node} macet.")
            }
            Note::WorkResumed => say!(self, "{node} works again.", "{node} bekerja lagi."),
            _ => String::new(),
        }
    }

    /// What a conclusion of a node rests on, as a part of a sentence.
    fn detector_evidence(self, names: Names, node: NodeName, evidence: Evidence) -> String {
        match evidence {
            Evidence::Silence { silent_us, allowed_us } => {
                let (silent, allowed) = (self.duration(silent_us), self.duration(allowed_us));
                say!(
                    self,
                    "no heartbeat for {silent}, and {allowed} were allowed",
                    "tak ada heartbeat selama {silent}, dan yang diizinkan {allowed}",
                )
            }
            Evidence::Heartbeat { number, silent_us } => {
                let silent = self.duration(silent_us);
                say!(
                    self,
                    "heartbeat {number} has come, after {silent} of silence",
                    "heartbeat {number} datang, setelah diam {silent}",
                )
            }
            Evidence::Traffic(silent_us) => {
                let silent = self.duration(silent_us);
                say!(
                    self,
                    "a message has come, after {silent} of silence",
                    "ada pesan datang, setelah diam {silent}",
                )
            }
            Evidence::NoObjection(waited_us) => {
                let waited = self.duration(waited_us);
                say!(self, "it has not objected for {waited}", "tak membantah selama {waited}")
            }
            // Nobody else told it: it goes by its own ping.
            Evidence::Told(teller) if names.name(teller) == node => {
                say!(self, "no answer to a ping", "tak ada jawaban atas ping")
            }
            Evidence::Told(teller) => {
                let teller = names.name(teller);
                say!(self, "{teller} told it so", "begitu kata {teller}")
            }
            Evidence::OwnWord(incarnation) => say!(
                self,
                "it says itself that it is alive, with incarnation {incarnation}",
                "ia sendiri menyatakan hidup, dengan inkarnasi {incarnation}",
            ),
            // What is said of connections needs no further reason.
            Evidence::Connection => String::new(),
        }
    }

    /// The short name of a detector.
    pub(in crate::labs::detectors) const fn detector_name(
        self,
        detector: Detector,
    ) -> &'static str {
        match detector {
            Detector::Connection => choose!(self, "connection", "sambungan"),
            Detector::Timeout => "timeout",
            Detector::Phi => "φ",
            Detector::PhiAkka => "φ Akka",
            Detector::PhiCassandra => "φ Cassandra",
            Detector::Swim => "SWIM",
            Detector::Lifeguard => "Lifeguard",
        }
    }

    /// What a node thinks of another one.
    pub(in crate::labs::detectors) const fn detector_opinion(
        self,
        opinion: Opinion,
    ) -> &'static str {
        match opinion {
            Opinion::Alive => choose!(self, "alive", "hidup"),
            Opinion::Suspect => choose!(self, "suspect", "dicurigai"),
            Opinion::Failed => choose!(self, "failed", "gagal"),
            Opinion::Forgotten => choose!(self, "forgotten", "dilupakan"),
        }
    }

    /// That a node is told to do something.
    pub(in crate::labs::detectors) fn detector_order(self, node: NodeName, order: Order) -> String {
        match order {
            Order::Work(false) => {
                say!(self, "{node} is told to stop working.", "{node} disuruh berhenti bekerja.")
            }
            Order::Work(true) => {
                say!(self, "{node} is told to work again.", "{node} disuruh bekerja lagi.")
            }
            Order::Ask(other) => {
                let other = NodeName::Server(other.0 + 1);
                say!(
                    self,
                    "{node} is told to give {other} a job.",
                    "{node} disuruh memberi {other} pekerjaan.",
                )
            }
        }
    }
}
