//! The names that a scenario file uses. They show which release can have read it.

use std::collections::BTreeSet;

use jsonc_parser::ast::Value;

use super::read_text;

/// The fields whose value is a name too, such as that of a setting.
const NAMING_FIELDS: [&str; 4] = ["set", "to", "reads", "like"];

/// Lists the fields of a file, each alone and as `parent.field`, and the values of the
/// [`NAMING_FIELDS`]. Returns no names if the text is not JSON.
pub(crate) fn names_in(text: &str) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    let read = read_text(text, |tree| {
        collect("", tree, &mut names);
        Ok(())
    });
    read.map(|()| names).unwrap_or_default()
}

fn collect(parent: &str, value: &Value<'_>, names: &mut BTreeSet<String>) {
    match value {
        Value::Object(object) => {
            for property in &object.properties {
                let field = property.name.as_str();
                names.extend([field.to_owned(), format!("{parent}.{field}")]);
                collect(field, &property.value, names);
            }
        }
        Value::Array(array) => array.elements.iter().for_each(|it| collect(parent, it, names)),
        Value::StringLit(text) if NAMING_FIELDS.contains(&parent) => {
            names.insert(text.value.to_string());
        }
        _ => {}
    }
}
