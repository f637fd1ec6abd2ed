//! Builds JSON objects without absent members.

use crate::ir::Name;
use serde_json::{Map, Value};

/// A JSON object under construction.
#[derive(Default)]
pub(super) struct JsonObject(Map<String, Value>);

impl JsonObject {
    /// Creates an object with a name and documentation.
    pub(super) fn named(name: &Name, docs: &str) -> Self {
        Self::default().with("name", name.as_str()).documented(docs)
    }

    pub(super) fn documented(self, docs: &str) -> Self {
        self.with_some("docs", Some(docs.trim()).filter(|docs| !docs.is_empty()))
    }

    pub(super) fn with(mut self, key: &str, value: impl Into<Value>) -> Self {
        self.0.insert(key.to_owned(), value.into());
        self
    }

    pub(super) fn with_some(self, key: &str, value: Option<impl Into<Value>>) -> Self {
        match value {
            Some(value) => self.with(key, value),
            None => self,
        }
    }

    /// Adds the names after `by`. A reader that knows only `actor` admits too few callers, and never too many.
    pub(super) fn with_actors(self, names: &[&str]) -> Self {
        let object = self.with_some("actor", names.first().copied());
        if names.len() > 1 { object.with("actors", names) } else { object }
    }
}

impl From<JsonObject> for Value {
    fn from(object: JsonObject) -> Self {
        object.0.into()
    }
}

/// Converts a sequence to a JSON array.
pub(super) fn list<T, V: Into<Value>>(things: impl IntoIterator<Item = T>, writer: impl Fn(T) -> V) -> Value {
    things.into_iter().map(|thing| writer(thing).into()).collect::<Vec<Value>>().into()
}
