//! The titles of two compared runs. The title of a branch with a default name also lists the
//! initial settings in which it differs from the other.

use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::{Choice, Session};

use crate::shared::run::Run;
use crate::shared::words::Language;

/// The maximum length of a default branch name, such as "B" or "AC".
const MAX_LETTERS: usize = 2;

/// Returns the titles of the current branch and of the branch `other`.
pub(crate) fn titles(run: &Run, other: usize, language: Language) -> [String; 2] {
    let (names, current) = (run.branch_names(language), run.scene.branch);
    [(current, other), (other, current)].map(|(branch, counterpart)| {
        let mut title = names[branch].to_owned();
        if title.len() <= MAX_LETTERS {
            for (setting, value) in differing_settings(&run.session, branch, counterpart) {
                let (name, value) =
                    (language.setting(setting), language.setting_value(setting, value));
                title = language.with_label(&format!("{title} · {name}"), &value);
            }
        }
        title
    })
}

/// Returns the initial settings in which `branch` differs from `counterpart`, with its values.
fn differing_settings(
    session: &Session,
    branch: usize,
    counterpart: usize,
) -> Vec<(AnySetting, u64)> {
    let value = |branch, setting| {
        let set = set_at_start(session, branch).filter(|(it, _)| *it == setting).last();
        set.map(|(_, value)| value).or_else(|| session.config().setting(setting))
    };
    let mut differing = Vec::new();
    for (setting, _) in set_at_start(session, branch).chain(set_at_start(session, counterpart)) {
        let own = value(branch, setting).filter(|own| Some(*own) != value(counterpart, setting));
        differing.extend(own.map(|own| (setting, own)).filter(|it| !differing.contains(it)));
    }
    differing
}

/// Returns the settings that a branch changes at time zero, with their new values.
fn set_at_start(session: &Session, branch: usize) -> impl Iterator<Item = (AnySetting, u64)> {
    let at_start = session.choices_of(branch).iter().take_while(|(at, _)| at.time_us == 0);
    at_start.filter_map(|(_, choice)| match choice {
        Choice::Set { setting, value } => Some((AnySetting::numbered(*setting)?, *value)),
        _ => None,
    })
}
