//! The words for servers that lie. The two copies of a split server n1 are called n1a and n1b.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::sim::liar::Edit;
use lockstep_core::sim::process::NodeId;

use crate::words::{Language, choose, say};

/// The letters of a liar's first and second copy.
pub(crate) const COPIES: [&str; 2] = ["a", "b"];

/// Returns the name of a liar's copy.
pub(crate) fn copy_name(liar: NodeName, copy: usize) -> String {
    format!("{liar}{}", COPIES[copy])
}

impl Language {
    /// Says with which peers each copy of a split server talks.
    pub(crate) fn twin(self, liar: NodeName, sides: &[Vec<NodeName>; 2]) -> String {
        let [a, b] = [0, 1].map(|copy| copy_name(liar, copy));
        let [first, second] = sides.each_ref().map(|side| self.side(side));
        say!(
            self,
            "{liar} lies: its copy {a} talks to {first}, and {b} to {second}.",
            "{liar} berbohong: kembaran {a} bicara dengan {first}, dan {b} dengan {second}.",
        )
    }

    /// Says how a server alters its messages, and to whom.
    pub(crate) fn tamper(self, liar: NodeName, edit: Edit, towards: &[NodeName]) -> String {
        let (edit, receivers) = (self.edit(edit), self.list(towards));
        if towards.is_empty() {
            say!(self, "{liar} alters no messages.", "{liar} tidak mengubah pesan apa pun.")
        } else {
            say!(
                self,
                "{liar} alters its messages to {receivers}: {edit}.",
                "{liar} mengubah pesannya ke {receivers}: {edit}.",
            )
        }
    }

    /// Lists the peers of one copy.
    pub(crate) fn side(self, peers: &[NodeName]) -> String {
        match peers {
            [] => choose!(self, "no node", "tak satu node pun").to_owned(),
            _ => self.list(peers),
        }
    }

    /// Returns the name of a way to alter messages.
    pub(crate) const fn edit(self, edit: Edit) -> &'static str {
        match edit {
            Edit::OtherRequest => choose!(self, "another request", "permintaan lain"),
            Edit::OffByOne => choose!(self, "number off by one", "nomor selisih satu"),
            Edit::WrongResult => choose!(self, "wrong result", "hasil salah"),
            Edit::DamagedCertificate => choose!(self, "damaged certificate", "sertifikat rusak"),
        }
    }
}

/// Returns the names of nodes.
pub(crate) fn named(names: Names, nodes: &[NodeId]) -> Vec<NodeName> {
    nodes.iter().map(|node| names.name(*node)).collect()
}
