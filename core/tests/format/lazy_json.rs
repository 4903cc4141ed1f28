//! JSON whose arrays are produced while they are serialized.

use std::cell::Cell;

use lockstep_framework::test_support::format::LazyJson;
use serde_json::json;

#[test]
fn keys_are_sorted_and_lazy_fields_replace_others() {
    let mut object = LazyJson::Value(json!({ "c": 1, "b": null }));
    object.set("b", LazyJson::of_list(vec![1, 2], |item| json!({ "y": item, "x": 0 })));
    object.set("a", LazyJson::Array(vec![LazyJson::stream(std::iter::empty)]));
    let text = serde_json::to_string(&object).expect("it serializes");
    assert_eq!(text, r#"{"a":[[]],"b":[{"x":0,"y":1},{"x":0,"y":2}],"c":1}"#);
}

#[test]
fn an_item_is_made_only_when_those_before_it_are_written() {
    let made = Cell::new(0);
    let items = || (0..1_000).inspect(|_| made.set(made.get() + 1)).map(|_| json!(7));
    let mut room = [0; 6];
    assert!(serde_json::to_writer(&mut room[..], &LazyJson::stream(items)).is_err());
    assert_eq!((&room, made.get()), (b"[7,7,7", 4));
}
