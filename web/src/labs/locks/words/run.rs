//! The texts of the lock lab's forms for a new run and for a script.

use lockstep_core::lab::config::Field;
use lockstep_core::labs::locks::config::MAX_RESOURCES;

use crate::labs::locks::form::{NameFault, Snippet};
use crate::shared::words::{Language, say, tr};

impl Language {
    /// Returns the label and the help text of the resources' field.
    #[must_use]
    pub fn resources(self) -> [String; 2] {
        let name = tr!(self, "resources").to_owned();
        let effect = say!(
            self,
            "Up to {MAX_RESOURCES} names of lowercase letters and digits, separated by spaces.",
        );
        [name, effect]
    }

    /// Says what is wrong with the names of resources.
    #[must_use]
    pub fn name_fault(self, fault: &NameFault) -> String {
        match fault {
            NameFault::Count => {
                say!(self, "Must be 1–{MAX_RESOURCES} names.")
            }
            NameFault::NotAName(name) => say!(
                self,
                "“{name}” is not a valid name. Use up to 32 of a–z, 0–9, - and _, and no script \
                 keyword.",
            ),
            NameFault::Twice(name) => {
                say!(self, "“{name}” appears twice.")
            }
        }
    }

    /// Returns this lab's help text for a field, if it differs from that of the Raft lab.
    #[must_use]
    pub fn lock_effect(self, field: Field) -> Option<&'static str> {
        Some(match field {
            Field::Clients => {
                tr!(self, "Clients lock resources, then read and write them in the store.")
            }
            Field::RequestTimeout => {
                tr!(self, "After this time a client retries, with another server if needed.")
            }
            Field::Load => tr!(
                self,
                "Mean time before an idle client starts a random transaction. Leave empty to run \
                 only scripts.",
            ),
            _ => return None,
        })
    }

    /// Labels a client's initial script.
    #[must_use]
    pub fn script_of(self, client: &str) -> String {
        // Translators: labels the field that holds the script of this client.
        say!(self, "{client} runs")
    }

    #[must_use]
    pub fn script_hint(self) -> &'static str {
        tr!(
            self,
            "lock · try · upgrade · downgrade · release · write · read · work · repeat. Separate \
             steps with ; or a new line.",
        )
    }

    /// Says that a script names an unknown resource.
    #[must_use]
    pub fn no_such_resource(self, resource: &str) -> String {
        say!(self, "There is no resource “{resource}”, so the request will be refused.")
    }

    /// Labels the field for a client's script.
    #[must_use]
    pub fn script(self) -> &'static str {
        tr!(self, "Script")
    }

    /// Begins a script at once.
    #[must_use]
    pub fn run_script(self) -> &'static str {
        tr!(self, "Run", context = "button: start a script")
    }

    /// Begins a script when what is under way is done.
    #[must_use]
    pub fn run_after(self) -> &'static str {
        tr!(self, "Run after", context = "button: start a script")
    }

    /// Gives up what is under way.
    #[must_use]
    pub fn stop_script(self) -> &'static str {
        tr!(self, "Stop", context = "button: stop a script")
    }

    /// Labels the menu of example scripts.
    #[must_use]
    pub fn snippets(self) -> &'static str {
        tr!(self, "Examples")
    }

    /// Names an example script.
    #[must_use]
    pub fn snippet(self, snippet: Snippet) -> &'static str {
        match snippet {
            Snippet::Write => tr!(self, "lock and write"),
            Snippet::TwoLocks => tr!(self, "two locks"),
            Snippet::OppositeOrder => tr!(self, "opposite order"),
            Snippet::Read => tr!(self, "shared read"),
            Snippet::Upgrade => tr!(self, "upgrade"),
            Snippet::Downgrade => tr!(self, "downgrade"),
            Snippet::Try => tr!(self, "try, do not wait"),
            Snippet::Within => tr!(self, "wait with a timeout"),
            Snippet::Repeat => tr!(self, "repeat in a loop"),
        }
    }
}
