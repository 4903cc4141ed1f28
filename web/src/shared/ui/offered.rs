//! Records the controls that views draw, so that a native test can operate them.

use std::cell::RefCell;

use yew::prelude::*;

/// One use of a control. A field takes the text, and any other control ignores it.
pub(crate) type Use = Box<dyn Fn(&str)>;

thread_local! {
    static RECORDED: RefCell<Option<Vec<Use>>> = const { RefCell::new(None) };
}

/// Returns the uses of all controls that `draw` creates.
pub(crate) fn record(draw: impl FnOnce()) -> Vec<Use> {
    RECORDED.set(Some(Vec::new()));
    draw();
    RECORDED.take().unwrap_or_default()
}

fn add(one: Use) {
    RECORDED.with_borrow_mut(|all| all.as_mut().map(|all| all.push(one)));
}

/// Records a control that sends one of these values.
pub(crate) fn values<V: Clone + 'static, T: 'static>(
    send: &Callback<V, T>,
    values: impl IntoIterator<Item = V>,
) {
    for value in values {
        let send = send.clone();
        add(Box::new(move |_| _ = send.emit(value.clone())));
    }
}

/// Records a field for any text.
pub(crate) fn field<T: 'static>(change: &Callback<String, T>) {
    let change = change.clone();
    add(Box::new(move |text| _ = change.emit(text.to_owned())));
}

/// Records each option within `element`.
pub(crate) fn options<T: 'static>(choose: &Callback<String, T>, element: &Html) {
    match element {
        Html::VTag(tag) if tag.tag() == "option" => {
            let value = tag.attributes.iter().find(|(name, _)| *name == "value");
            values(choose, [value.expect("an option has a value").1.to_owned()]);
        }
        Html::VTag(tag) => tag.children().into_iter().for_each(|it| options(choose, it)),
        Html::VList(list) => list.iter().for_each(|it| options(choose, it)),
        _ => {}
    }
}
