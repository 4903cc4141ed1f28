//! A declared lab's configuration in links.

use lockstep_framework::lab::declared::{Config, Program};

use super::fields::{InLink, LinkField};

impl InLink for Config {
    /// Lists the facts that a link stores for the program, and for parameters that differ from
    /// `default`.
    fn facts(&self, default: &Self) -> Vec<LinkField> {
        let pairs = (0..).zip(self.parameters.iter().zip(&default.parameters));
        let changed = pairs.filter(|(_, (value, default))| value != default);
        let program = self.program.iter().map(|it| match &it.wasm {
            Some(hash) => LinkField::GoProgram(it.sandbox, hash.to_string()),
            None => LinkField::Program(it.sandbox, it.source.to_string()),
        });
        changed
            .map(|(index, (value, _))| LinkField::Parameter(index, *value))
            .chain(program)
            .collect()
    }

    /// Applies a link's fact. Returns `false` if the lab has no such parameter, or if the
    /// program's sandbox is unknown.
    fn set_fact(&mut self, fact: &LinkField) -> bool {
        if let LinkField::Program(sandbox, text) | LinkField::GoProgram(sandbox, text) = fact {
            let program = match fact {
                LinkField::GoProgram(..) => Program { sandbox: *sandbox, ..Program::go(text) },
                _ => Program { sandbox: *sandbox, source: text.as_str().into(), wasm: None },
            };
            return self.program.insert(program).has_known_sandbox();
        }
        let LinkField::Parameter(index, value) = *fact else { return false };
        self.parameters.get_mut(usize::from(index)).map(|slot| *slot = value).is_some()
    }
}
