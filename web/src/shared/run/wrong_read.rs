//! The sentences about a read that a single copy could not have given, and about the history that
//! holds it.

use lockstep_core::check::Assumption;
use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::{OperationView, OutcomeView};
use lockstep_core::raft::store::{Answer, Operation};

use crate::shared::run::Run;
use crate::shared::run::history::Judged;
use crate::shared::words::{Language, say, tr};

/// The finished operation that a later read contradicts, with its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Earlier<'a> {
    Read(&'a str),
    Write(&'a str),
}

impl Language {
    /// Says that `client` has read `value`, or nothing, in spite of an earlier operation.
    pub(crate) fn wrong_read(
        self,
        client: NodeName,
        value: Option<&str>,
        earlier: Earlier<'_>,
    ) -> String {
        let value = value.unwrap_or(tr!(self, "nothing", context = "no value is stored"));
        match earlier {
            Earlier::Read(other) => {
                say!(self, "{client} reads {value}, although an earlier read returned {other}.")
            }
            Earlier::Write(other) => {
                say!(self, "{client} reads {value}, although the write of {other} had finished.")
            }
        }
    }

    /// Gives the verdict on a history that is not linearizable, and need not be for this reason.
    pub(crate) fn unpromised(self, reason: Assumption) -> &'static str {
        match reason {
            Assumption::DisksDestroyed => {
                tr!(self, "Not linearizable, which is not promised once a disk is lost.")
            }
            Assumption::QuorumsSmall => {
                tr!(self, "Not linearizable: R + W is at most N, so quorums need not overlap.")
            }
            _ => tr!(self, "Not linearizable, which these settings do not promise."),
        }
    }
}

/// Returns the value that a read has returned or a write has stored.
fn earlier(operation: &OperationView) -> Option<Earlier<'_>> {
    match (&operation.operation, &operation.answer) {
        (Operation::Get(_), Some(Answer::Value(Some(value)))) => Some(Earlier::Read(value)),
        (Operation::Put(_, value), Some(_)) => Some(Earlier::Write(value)),
        _ => None,
    }
}

impl Judged {
    /// Returns the reason why the run need not be linearizable, if it is not.
    pub(crate) fn excuse(&self) -> Option<Assumption> {
        let local = self.stale_read().map(|_| Assumption::LocalReads);
        self.violation().and(local.or(self.unpromised))
    }

    /// Describes the violation, if it ends with a read that contradicts the operation before it.
    fn wrong_read(&self, language: Language) -> Option<String> {
        let answered = || self.unorderable().filter(|it| it.outcome == OutcomeView::Ok);
        let read = answered().max_by_key(|it| it.completed_us)?;
        let Some(Answer::Value(value)) = &read.answer else { return None };
        let before = answered().filter(|it| it.completed_us <= Some(read.invoked_us));
        let earlier = earlier(before.max_by_key(|it| it.completed_us)?)?;
        let (Earlier::Read(other) | Earlier::Write(other)) = earlier;
        let value = value.as_deref();
        (value != Some(other)).then(|| language.wrong_read(read.client, value, earlier))
    }
}

impl Run {
    /// Returns the result of checking the history up to the cursor, if it is not linearizable.
    pub(crate) fn violation(&self) -> Option<&Judged> {
        self.watch.judged(&self.session).filter(|judged| judged.violation().is_some())
    }

    /// Describes that history: by its wrong read, or else by the check that it fails.
    pub(crate) fn wrong_history(&self, language: Language) -> Option<String> {
        self.violation()?.wrong_read(language).or_else(|| {
            let check = language.check(self.session.history_check()?);
            Some(say!(language, "No order of the operations explains what was seen ({check})."))
        })
    }
}
