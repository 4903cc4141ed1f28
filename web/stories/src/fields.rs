//! Reads the fields of a JSON object, with errors that name the field and its position.

use jsonc_parser::ast::{ObjectProp, Value};
use jsonc_parser::common::Ranged;

/// A mistake in a file.
#[derive(Debug)]
pub(crate) struct Mistake {
    /// The position, in bytes from the file's start.
    pub(crate) offset: usize,
    pub(crate) message: String,
}

impl Mistake {
    fn at(place: &impl Ranged, message: impl Into<String>) -> Self {
        Self { offset: place.start(), message: message.into() }
    }

    fn in_field(self, name: &str) -> Self {
        Self { message: format!("{name:?}: {}", self.message), ..self }
    }

    /// Formats the mistake as `path:line:column: message`, which editors can jump to.
    pub(crate) fn report(&self, path: &str, text: &str) -> String {
        let before = text.get(..self.offset).unwrap_or(text);
        let line = before.matches('\n').count() + 1;
        let column = before.chars().rev().take_while(|it| *it != '\n').count() + 1;
        format!("{path}:{line}:{column}: {}", self.message)
    }
}

/// A function that converts a value, or says what it expected.
type Reader<T> = fn(&Value<'_>) -> Result<T, Mistake>;

/// The fields of an object that have not been read yet.
pub(crate) struct Fields<'a> {
    object: &'a Value<'a>,
    unread: Vec<&'a ObjectProp<'a>>,
}

impl<'a> Fields<'a> {
    /// Takes an object's fields. Fails if one is not `known`, or is given twice.
    pub(crate) fn of(object: &'a Value<'a>, known: &[&str]) -> Result<Self, Mistake> {
        let Value::Object(fields) = object else {
            return Err(Mistake::at(object, "expected an object"));
        };
        let mut read = Self { object, unread: Vec::new() };
        for field in &fields.properties {
            let name = field.name.as_str();
            if !known.contains(&name) {
                let message = format!("{name:?} is not a field here; expected one of {known:?}");
                return Err(Mistake::at(field, message));
            }
            if read.has(name) {
                return Err(Mistake::at(field, format!("{name:?} is given twice")));
            }
            read.unread.push(field);
        }
        Ok(read)
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.unread.iter().any(|field| field.name.as_str() == name)
    }

    fn take(&mut self, name: &str) -> Option<&'a Value<'a>> {
        let index = self.unread.iter().position(|field| field.name.as_str() == name)?;
        Some(&self.unread.remove(index).value)
    }

    pub(crate) fn optional<T>(
        &mut self,
        name: &str,
        read: Reader<T>,
    ) -> Result<Option<T>, Mistake> {
        self.take(name).map(read).transpose().map_err(|mistake| mistake.in_field(name))
    }

    pub(crate) fn required<T>(&mut self, name: &str, read: Reader<T>) -> Result<T, Mistake> {
        let value = self.optional(name, read)?;
        value.ok_or_else(|| Mistake::at(self.object, format!("{name:?} is missing")))
    }

    /// Reads a list, which is empty if the field is missing.
    pub(crate) fn list<T>(&mut self, name: &str, read: Reader<T>) -> Result<Vec<T>, Mistake> {
        let items = match self.take(name) {
            None => Ok(Vec::new()),
            Some(Value::Array(array)) => array.elements.iter().map(read).collect(),
            Some(other) => Err(Mistake::at(other, "expected a list")),
        };
        items.map_err(|mistake| mistake.in_field(name))
    }
}

pub(crate) fn text(value: &Value<'_>) -> Result<String, Mistake> {
    match value {
        Value::StringLit(text) if !text.value.trim().is_empty() => Ok(text.value.to_string()),
        _ => Err(Mistake::at(value, "expected a text that is not empty")),
    }
}

pub(crate) fn number(value: &Value<'_>) -> Result<u32, Mistake> {
    let number = if let Value::NumberLit(it) = value { it.value.parse().ok() } else { None };
    number.filter(|it| *it > 0).ok_or_else(|| Mistake::at(value, "expected a whole number from 1"))
}

pub(crate) fn switch(value: &Value<'_>) -> Result<bool, Mistake> {
    match value {
        Value::BooleanLit(switch) => Ok(switch.value),
        _ => Err(Mistake::at(value, "expected true or false")),
    }
}
