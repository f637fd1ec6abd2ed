//! A key that is built after `on`. A request has its parts as inputs, and the command has the whole key.

use crate::wire::WireError;
use alloc::format;
use serde_json::Value;

/// The built key of one command.
#[derive(Debug)]
pub struct BuiltKey {
    /// The name of the command.
    pub command: &'static str,
    /// The wire name of the whole key.
    pub input: &'static str,
    /// The wire name of each field in the key, and in a request.
    pub parts: &'static [(&'static str, &'static str)],
}

impl BuiltKey {
    /// Moves the parts in a request into the key. The decoder refuses a request that is no object.
    pub(crate) fn gathered(&self, mut request: Value) -> Result<Value, WireError> {
        let Value::Object(inputs) = &mut request else { return Ok(request) };
        let refuse = |name, message: &str| WireError::new(message).under(name).under(self.command);

        let parts = self.parts.iter().map(|(field, source)| {
            inputs.remove(*source).map(|value| (*field, value)).ok_or_else(|| refuse(source, "this input is missing"))
        });
        let key = parts.collect::<Result<Value, _>>()?;
        if inputs.insert(self.input.into(), key).is_some() {
            return Err(refuse(self.input, "the server builds this key: leave it out of the request"));
        }
        Ok(request)
    }

    /// Lets an error in a part of the key name its place in the request.
    pub(crate) fn in_request(&self, error: WireError) -> WireError {
        let path = |names: &[&str]| names.iter().fold(WireError::new(""), |error, name| error.under(name)).path;

        for (field, source) in self.parts {
            if let Some(rest) = error.path.strip_prefix(&path(&[field, self.input, self.command]))
                && (rest.is_empty() || rest.starts_with(['.', '[']))
            {
                return WireError { path: format!("{}{rest}", path(&[source, self.command])), ..error };
            }
        }
        error
    }
}
