//! The errors that end the program early.

use std::error::Error;
use std::process::ExitCode;
use std::{fmt, io};

use lockstep_core::scenario::InputError;

/// An error that ends the program with exit code 2.
#[derive(Debug)]
pub(crate) enum Failure {
    /// Bad input, with a message of one line.
    Input(String),
    /// Standard output is closed or full.
    Output(io::Error),
}

impl Failure {
    /// Returns `code` if the reader has only closed the pipe, as `head` does. That is no error, and
    /// changes no verdict.
    pub(crate) fn unless_unread(self, code: ExitCode) -> Result<ExitCode, Self> {
        match self {
            Self::Output(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(code),
            failure => Err(failure),
        }
    }
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::Output(error)
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Input(message) => message.fmt(out),
            Self::Output(error) => error.fmt(out),
        }
    }
}

impl Error for Failure {}

/// Returns a function that reports a problem as bad input in the value of `option`.
pub(crate) fn refused(option: &str) -> impl Fn(InputError) -> Failure {
    move |problem| Failure::Input(problem.within(option).to_string())
}
