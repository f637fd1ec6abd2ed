//! Converts an error of the strict decoder into a [`Flaw`], the reason why a line cannot be read.

use crate::read::flaw::{Cause, Flaw};
use crate::read::quoting::{LONGEST_VALUE, abridged};
use selvedge_spec::interpret::wire::WireError;
use serde_json::Value as Json;

/// Returns true if an error says which values are expected instead. A [`WireError`] has no code, so its `words` have to
/// serve. They are fixed phrases, which end with a backtick if they quote the log, so no logged text can pass for one.
fn names_expected_values(error: &WireError) -> bool {
    error.words.ends_with("expected")
}

/// The flaw of a document. If the error says what is expected and the document has a text or a number there, that value
/// is added, as in "... expected, not 7".
pub(super) fn flaw_of(error: &WireError, json: &Json) -> Flaw {
    let found = error.path.split('.').try_fold(json, |outer, key| outer.get(key));
    match found {
        Some(found @ (Json::String(_) | Json::Number(_))) if names_expected_values(error) => {
            format!("{error}, not {}", abridged(&found.to_string(), LONGEST_VALUE)).into()
        }
        _ => error.to_string().into(),
    }
}

/// The flaw of a document that should be a row.
pub(super) fn flaw_of_row(error: &WireError, json: &Json) -> Flaw {
    let flaw = flaw_of(error, json);
    if error.words == "missing key" {
        return Flaw { cause: Cause::MissingField(error.path.clone()), ..flaw };
    }
    Flaw { has_undeclared_state: error.path == "state" && names_expected_values(error), ..flaw }
}
