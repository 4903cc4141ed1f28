//! The words for servers that lie. The two copies of a split server n1 are called n1a and n1b.

use lockstep_core::check::{Assumption, Check, Failure, Verdict};
use lockstep_core::lab::session::CheckReport;
use lockstep_core::lab::view::LiarView;
use lockstep_core::lab::{Names, NodeName};
use lockstep_core::sim::liar::Edit;
use lockstep_core::sim::process::NodeId;

use crate::shared::words::{Language, say, sentences, tr};

/// The letters of a liar's first and second copy.
pub(crate) const COPIES: [&str; 2] = ["a", "b"];

/// Returns the name of a liar's copy.
pub(crate) fn copy_name(liar: NodeName, copy: usize) -> String {
    format!("{liar}{}", COPIES[copy])
}

/// Returns the failure of a check that is void because too many servers have lied.
pub(crate) fn failure_by_liars(verdict: &Verdict) -> Option<&Failure> {
    verdict.failure().filter(|_| verdict.assumption() == Some(Assumption::TooManyLiars))
}

/// Tells whether a check is the one that its lab's honest servers agree.
fn is_agreement(check: Check) -> bool {
    check.lab().agreement_check() == Some(check)
}

/// Returns the main failure that too many liars have caused: a disagreement, or else the earliest.
pub(crate) fn main_failure_by_liars(reports: &[CheckReport]) -> Option<(Check, &Failure)> {
    let failures = reports.iter().filter_map(|it| Some((it.check, failure_by_liars(&it.verdict)?)));
    failures.min_by_key(|(check, failure)| (!is_agreement(*check), failure.step))
}

impl Language {
    /// Says what the liars have done to the honest servers, and when. It has no full stop.
    pub(crate) fn harm_by_liars(self, check: Check, failure: &Failure, names: Names) -> String {
        let time = self.seconds(failure.moment.time_us);
        let concerned = self.concerned(check, failure, names);
        if !is_agreement(check) {
            let check = self.check(check);
            // Translators: {concerned} lists nodes, and may add a term or an entry.
            return say!(self, "“{check}” was violated at {time} s ({concerned})");
        }
        // Translators: {concerned} lists nodes, and may add a term or an entry.
        say!(self, "Honest servers disagreed at {time} s ({concerned})")
    }

    /// Says what the liars have done, and that the protocol is not to blame.
    pub(crate) fn main_harm_by_liars(
        self,
        reports: &[CheckReport],
        names: Names,
    ) -> Option<String> {
        let (check, failure) = main_failure_by_liars(reports)?;
        let harm = self.harm_by_liars(check, failure, names);
        Some(sentences([&self.with_full_stop(&harm), self.assumption(Assumption::TooManyLiars)]))
    }

    /// Says who lies now, and how. The text is empty if no server lies.
    pub(crate) fn lies(self, liars: &[LiarView]) -> String {
        let lies = liars.iter().flat_map(|liar| {
            let twin = liar.sides.as_ref().map(|sides| self.twin(liar.name, sides));
            let edit = liar.edit.filter(|_| twin.is_none() || !liar.towards.is_empty());
            twin.into_iter().chain(edit.map(|edit| self.tamper(liar.name, edit, &liar.towards)))
        });
        sentences(lies)
    }

    /// Returns the label of the button that makes a server lie, or stop if it `is_lying`.
    pub(crate) fn lie_button(self, is_lying: bool) -> &'static str {
        if is_lying { tr!(self, "Stop lying") } else { tr!(self, "Make it lie") }
    }

    /// Returns the label of a server that lies.
    pub(crate) fn lying(self) -> &'static str {
        tr!(self, "lying")
    }

    /// Says with which peers each copy of a split server talks.
    pub(crate) fn twin(self, liar: NodeName, sides: &[Vec<NodeName>; 2]) -> String {
        let [a, b] = [0, 1].map(|copy| copy_name(liar, copy));
        let [first, second] = sides.each_ref().map(|side| self.side(side));
        // Translators: {a} and {b} are the copies' names. {first} and {second} list nodes.
        say!(self, "{liar} lies: its copy {a} talks to {first}, and {b} to {second}.")
    }

    /// Says how a server alters its messages, and to whom.
    pub(crate) fn tamper(self, liar: NodeName, edit: Edit, towards: &[NodeName]) -> String {
        let censors = edit == Edit::Censor;
        let (edit, receivers) = (self.edit(edit), self.list(towards));
        if towards.is_empty() {
            say!(self, "{liar} alters no messages.")
        } else if censors {
            say!(self, "{liar} ignores the requests of {receivers}.")
        } else {
            say!(self, "{liar} alters its messages to {receivers}: {edit}.")
        }
    }

    /// Lists the peers of one copy.
    pub(crate) fn side(self, peers: &[NodeName]) -> String {
        match peers {
            [] => tr!(self, "no node").to_owned(),
            _ => self.list(peers),
        }
    }

    /// Returns the name of a way to alter messages.
    pub(crate) fn edit(self, edit: Edit) -> &'static str {
        match edit {
            Edit::OtherRequest => tr!(self, "another request"),
            Edit::OffByOne => tr!(self, "number off by one"),
            Edit::WrongResult => tr!(self, "wrong result"),
            Edit::DamagedCertificate => tr!(self, "forged certificate"),
            Edit::Replay => tr!(self, "old statement"),
            Edit::Censor => tr!(self, "censors a client"),
        }
    }
}

/// Returns the names of nodes.
pub(crate) fn named(names: Names, nodes: &[NodeId]) -> Vec<NodeName> {
    nodes.iter().map(|node| names.name(*node)).collect()
}
