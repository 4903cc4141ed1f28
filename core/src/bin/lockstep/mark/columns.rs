//! The flags that choose a table's columns, such as `--name-column`.

use lockstep_core::marking::read::{Correction, Layout, Pick, Role};

use crate::Failure;

/// The most columns that an error lists.
const MAX_LISTED: usize = 30;

/// Returns the role that a flag chooses a column for.
pub(super) fn role(flag: &str) -> Option<Role> {
    Role::ALL.into_iter().find(|role| flag.strip_suffix("-column") == Some(role.name()))
}

/// Returns the correction of a flag with this value.
pub(super) fn correction(role: Role, value: String) -> Correction {
    let pick = if value == "none" { Pick::Nothing } else { Pick::Named(value) };
    Correction { table: None, role, pick }
}

/// Refuses a flag whose column no table has.
pub(super) fn check(corrections: &[Correction], layouts: &[Layout]) -> Result<(), Failure> {
    for Correction { role, pick, .. } in corrections {
        let Pick::Named(name) = pick else { continue };
        if layouts.iter().all(|layout| pick.column(&layout.headings).is_none()) {
            let known = layouts.first().map_or("no HAND-IN is a table".to_owned(), |layout| {
                let labels = layout.headings.iter().map(|(column, _)| layout.label(*column));
                let labels = Vec::from_iter(labels.take(MAX_LISTED)).join(", ");
                format!("{} has {labels}", layout.source)
            });
            let flag = role.name();
            return Err(Failure::Input(format!("--{flag}-column: no column \"{name}\"; {known}")));
        }
    }
    Ok(())
}
