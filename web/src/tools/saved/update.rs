//! Applies the actions of the save and share dialogs.

use crate::shared::run::{Origin, Run};
use crate::store::{Kind, Store};
use crate::tools::saved::trail::{Last, Place};
use crate::tools::saved::{Action, Edit, Request, Said, Saved, clean_name};

/// Applies an action.
pub(crate) fn update(
    saved: &mut Saved,
    run: &mut Run,
    store: &mut Store,
    action: Action,
) -> Vec<Request> {
    match action {
        Action::Show | Action::ShowDrafts => {
            (saved.editing, saved.deleting) = (None, None);
            run.player.pause();
            let show =
                if matches!(action, Action::Show) { Request::Show } else { Request::ShowDrafts };
            return vec![show];
        }
        Action::OpenDraft(draft) => return vec![Request::OpenDraft(draft)],
        Action::AskToDelete(key) => saved.deleting = key,
        Action::DeleteDraft(keys) => {
            saved.deleting = None;
            store.remove(keys);
        }
        Action::Resume(Last { place: Place { link, origin, .. }, .. }) => {
            return vec![Request::Open { link, origin, name: None }];
        }
        Action::Open(kept) => {
            let (link, name) = (kept.fragment, Some(kept.name));
            return vec![Request::Open { link, origin: Origin::Link, name }];
        }
        Action::Name(name) => saved.name = name,
        Action::Save => {
            let name = clean_name(&saved.name);
            return if name.is_empty() { Vec::new() } else { vec![Request::Keep(name)] };
        }
        Action::Edit(editing) => saved.editing = editing,
        Action::Confirm => return confirm(saved, store).into_iter().collect(),
        Action::Write(_) if run.session.is_travelling() || saved.writing.is_some() => {}
        Action::Write(format) => {
            run.player.pause();
            return vec![Request::Write(format)];
        }
        Action::Draw => return vec![Request::Draw],
        Action::Progress(percent) => saved.writing = saved.writing.map(|_| percent),
        Action::Written => saved.writing = None,
        Action::StopWriting => {
            saved.writing = None;
            return vec![Request::StopWriting];
        }
        Action::Copy(text) => return vec![Request::Copy(text)],
        Action::Copied(true) => return vec![Request::Say(Said::Copied)],
        Action::Copied(false) => return vec![Request::Say(Said::NotCopied)],
        Action::Details => {
            saved.wants_details = true;
            return vec![Request::Share];
        }
        Action::Embed(switch) => saved.embedding.toggle(switch),
        Action::OpenAlone => return vec![Request::OpenAlone],
    }
    Vec::new()
}

fn confirm(saved: &mut Saved, store: &mut Store) -> Option<Request> {
    let (key, edit) = saved.editing.take()?;
    let Edit::Rename(typed) = edit else {
        store.remove(vec![key]);
        return None;
    };
    let (kept, name) = (saved.kept.iter().find(|kept| kept.key == key)?, clean_name(&typed));
    if name.is_empty() || name == kept.name {
        return None;
    }
    if saved.has(&name) {
        saved.editing = Some((key, Edit::Rename(typed)));
        return Some(Request::Say(Said::NameTaken));
    }
    store.put_over(&Kind::Run.slot(&name), &kept.fragment, vec![key]);
    None
}
