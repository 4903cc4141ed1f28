//! The parts of the form for a new run that are not numbers: the resources and the scripts.

use lockstep_core::lab::{NodeName, Session};
use yew::prelude::*;

use crate::labs::locks::form::{LONGEST_NAMES, LockForm, resources};
use crate::labs::locks::view::script::Editor;
use crate::shared::ui::inputs;
use crate::tools::new_run::input::described;
use crate::tools::new_run::lab::Parts;

/// Draws the row in which the resources are named.
pub(super) fn names(parts: &Parts<'_>, locks: &LockForm) -> Html {
    let [label, hint] = parts.page.language.resources();
    let fault = locks.resources().err();
    let set =
        parts.set(|new_run, text| new_run.change_own(|it: &mut LockForm| it.resources = text));
    let oninput = inputs::typed(set);
    let control = html! {
        <input
            class="field names"
            name="resources"
            size="24"
            maxlength={LONGEST_NAMES.to_string()}
            spellcheck="false"
            autocapitalize="off"
            aria-invalid={fault.is_some().to_string()}
            aria-describedby="about-resources"
            value={locks.resources.clone()}
            {oninput}
        />
    };
    let fault = fault.map(|fault| parts.page.language.name_fault(&fault));
    described("about-resources".to_owned(), &label, control, (fault, None), hint)
}

/// Draws an editor for each client's script.
pub(super) fn scripts(parts: &Parts<'_>, locks: &LockForm, shown: &Session) -> Html {
    // While the typed names are invalid, the editors use those of the run that is shown.
    let resources = locks.resources().unwrap_or_else(|_| resources(shown));
    let script = |(client, text): (u8, &String)| {
        let name = NodeName::Client(client + 1).to_string();
        let editor = Editor {
            sells: false,
            open: None,
            name: &name,
            label: parts.page.language.script_of(&name),
            text,
            optional: true,
            change: parts.set(move |new_run, text| {
                new_run.change_own(|it: &mut LockForm| it.scripts[usize::from(client)] = text);
            }),
            enter: None,
            resources: &resources,
        };
        html! {
            <div key={client} class="script-row">
                <span class="name">{ name.clone() }</span>
                { editor.view(parts.page.language) }
            </div>
        }
    };
    let scripts = (0..parts.new_run.clients()).zip(&locks.scripts).map(script);
    html! { <div class="scripts">{ for scripts }</div> }
}
