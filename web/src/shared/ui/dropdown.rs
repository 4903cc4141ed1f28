//! A button that opens a panel of controls next to it.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

use crate::shared::ui::icons::{icon, paths};

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    /// The content of the button.
    pub(crate) label: Html,
    /// The button's accessible name, if the label does not give one.
    #[prop_or_default]
    pub(crate) name: Option<AttrValue>,
    /// Classes that place and style the panel: see `web/style/menus.css`.
    pub(crate) class: &'static str,
    /// Whether the panel stays open after a choice in it, unless the item has `data-closes`.
    #[prop_or_default]
    pub(crate) stays_open: bool,
    pub(crate) children: Html,
}

/// Draws the button, and the panel while it is open. Escape closes the panel, and so does a press
/// or the focus anywhere else.
#[component]
pub(crate) fn Dropdown(props: &Props) -> Html {
    let is_open = use_state_eq(|| false);
    let (root, button) = (use_node_ref(), use_node_ref());
    use_effect_with(*is_open, {
        let (setter, root, button) = (is_open.setter(), root.clone(), button.clone());
        move |is_open| {
            let listeners = is_open.then(|| close_from_outside(&setter, &root, &button));
            move || drop(listeners)
        }
    });
    let by_pointer = use_mut_ref(|| false);
    let toggle = {
        let (is_open, by_pointer) = (is_open.clone(), by_pointer.clone());
        move |event: MouseEvent| {
            by_pointer.replace(event.detail() > 0);
            is_open.set(!*is_open);
        }
    };
    // Each arrow key changes a list, so a keyboard user closes the panel with Escape.
    let chosen = {
        let (setter, stays_open) = (is_open.setter(), props.stays_open);
        move |_| setter.set(stays_open || !*by_pointer.borrow())
    };
    let close = {
        let (setter, button, stays_open) = (is_open.setter(), button.clone(), props.stays_open);
        move |event: MouseEvent| {
            let item =
                event.target_dyn_into::<Element>().and_then(|it| it.closest("button, a").ok()?);
            if item.is_none_or(|item| stays_open && !item.has_attribute("data-closes")) {
                return;
            }
            // A keyboard user would lose their place when the panel disappears.
            if event.detail() == 0 {
                focus(&button);
            }
            setter.set(false);
        }
    };
    html! {
        <div ref={root} class={classes!("dropdown", props.class, is_open.then_some("open"))}>
            <button
                ref={button}
                class="button"
                aria-label={props.name.clone()}
                aria-expanded={is_open.to_string()}
                onclick={toggle}
            >
                { props.label.clone() }
                { icon(paths::DOWN) }
            </button>
            if *is_open {
                <div class="dropdown-panel" onclick={close} onchange={chosen}>
                    { props.children.clone() }
                </div>
            }
        </div>
    }
}

/// Returns the listeners that close an open panel. They run before the page's own, so the Escape
/// that closes a panel does nothing else.
fn close_from_outside(
    is_open: &UseStateSetter<bool>,
    root: &NodeRef,
    button: &NodeRef,
) -> Option<[EventListener; 3]> {
    let document = root.get()?.owner_document()?;
    Some(["pointerdown", "focusin", "keydown"].map(|kind| {
        let (is_open, root, button) = (is_open.clone(), root.clone(), button.clone());
        let options = EventListenerOptions::run_in_capture_phase();
        EventListener::new_with_options(&document, kind, options, move |event| match event
            .dyn_ref::<KeyboardEvent>(
        ) {
            Some(key) if key.key() == "Escape" => {
                event.stop_propagation();
                focus(&button);
                is_open.set(false);
            }
            Some(_) => {}
            None if contains(&root, event) => {}
            None => is_open.set(false),
        })
    }))
}

fn contains(root: &NodeRef, event: &Event) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Node>().ok());
    root.get().is_some_and(|root| root.contains(target.as_ref()))
}

fn focus(button: &NodeRef) {
    if let Some(button) = button.cast::<HtmlElement>() {
        // Fails only for an element that cannot have the focus.
        let _ = button.focus();
    }
}
