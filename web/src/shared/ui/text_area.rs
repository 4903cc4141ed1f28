//! A field for several lines of prose.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::shared::ui::inputs;

#[derive(Debug, PartialEq, Properties)]
pub(crate) struct Props {
    #[prop_or_default]
    pub(crate) id: Option<&'static str>,
    #[prop_or_default]
    pub(crate) placeholder: Option<&'static str>,
    #[prop_or_default]
    pub(crate) required: bool,
    pub(crate) max_chars: usize,
    pub(crate) value: AttrValue,
    pub(crate) on_type: Callback<String>,
}

/// Draws the field. On a slow device, Yew may draw a text after the next key has been typed, and
/// its `value` would take that key back. So only a text that was not typed here is written.
#[component]
pub(crate) fn TextArea(props: &Props) -> Html {
    let (node, undrawn) = (use_node_ref(), use_mut_ref(Vec::<String>::new));
    let oninput = inputs::typed(props.on_type.reform({
        let undrawn = undrawn.clone();
        move |text: String| {
            undrawn.borrow_mut().push(text.clone());
            text
        }
    }));
    use_effect_with((node.clone(), props.value.clone()), move |(node, value)| {
        let Some(field) = node.cast::<HtmlTextAreaElement>() else { return };
        let mut undrawn = undrawn.borrow_mut();
        match undrawn.iter().position(|text| text == value) {
            _ if field.value() == *value => undrawn.clear(),
            Some(index) => drop(undrawn.drain(..=index)),
            None => {
                undrawn.clear();
                field.set_value(value);
            }
        }
    });
    html! {
        <textarea
            ref={node}
            id={props.id}
            class="field"
            rows="3"
            placeholder={props.placeholder}
            required={props.required}
            maxlength={props.max_chars.to_string()}
            defaultvalue={props.value.clone()}
            {oninput}
        />
    }
}
