//! Renames a declared item, unless that would change the meaning of the declaration.

use super::document::{Document, NameOccurrence};
use super::protocol::{Position, Range, TextEdit};

/// The edits that rename the item at the position.
///
/// # Errors
/// If there is no declared item at the position, or the new name is invalid there.
pub(super) fn rename(document: &Document, position: Position, to: &str) -> Result<Vec<TextEdit>, String> {
    let names = document.names();
    let name = names.iter().find(|name| name.is_at(position)).ok_or("there is no declared name here")?;
    let [(target, _)] = name.declared.as_slice() else {
        return Err("this name refers to a field and to an input: write `field = input.name` first".to_owned());
    };
    if !is_name(to) {
        return Err(format!("`{to}` is not a valid name"));
    }
    if let Some(error) = document.first_error() {
        return Err(format!("fix the errors first: {error}"));
    }

    let places: Vec<&NameOccurrence> =
        names.iter().filter(|name| name.declared.iter().any(|(range, _)| range == target)).collect();
    if places.iter().any(|name| name.declared.len() > 1) {
        return Err(
            "elsewhere this name refers to a field and to an input: write `field = input.name` there first".to_owned()
        );
    }

    let mut edits = Vec::new();
    for name in places {
        let suffix = kept_suffix(text_at(document, &name.range), text_at(document, target));
        edits.push(TextEdit { range: name.range, new_text: format!("{to}{suffix}") });
    }
    // A name in a constant is resolved wherever the constant is used.
    edits.sort_by_key(|edit| edit.range.start);
    edits.dedup();
    let renamed = Document::new(applied(document, &edits), document.is_rust);
    match renamed.first_error() {
        Some(error) => Err(format!("renaming to `{to}` causes an error: {error}")),
        // A field that is set by its name may now be set from another value, although no name in the text changed its
        // reference.
        None if shape(&names) != shape(&renamed.names()) || !document.sources().eq(renamed.sources()) => {
            Err(format!("renaming to `{to}` would change what a name refers to"))
        }
        // An input is supplied because it has the name of a supplied value. With another, any client could choose it.
        None if !supplied(document).eq(supplied(&renamed)) => Err(format!(
            "renaming to `{to}` would change which inputs the server supplies: rename the `supplied` value and all inputs \
             of its name together, by hand"
        )),
        None => Ok(edits),
    }
}

fn text_at<'d>(document: &'d Document, range: &Range) -> &'d str {
    &document.text[document.offset(range.start)..document.offset(range.end)]
}

/// The end of a name that stays when its item is renamed: the type `ClaimState` refers to the entity `Claim`.
fn kept_suffix(used: &str, declared: &str) -> &'static str {
    if used.strip_prefix(declared) == Some("State") { "State" } else { "" }
}

/// For each input of a command and each parameter of a view, true if the server supplies it.
fn supplied(document: &Document) -> impl Iterator<Item = bool> {
    document.analyses().filter_map(|declared| declared.system.as_ref()).flat_map(|system| {
        let inputs = system.commands.iter().flat_map(|command| command.declared_inputs().to_vec());
        let parameters = system.views.iter().flat_map(|view| &view.query).flat_map(|query| query.parameters.clone());
        inputs.chain(parameters).map(|input| system.supplier(&input).is_some())
    })
}

fn is_name(text: &str) -> bool {
    let mut letters = text.chars();
    letters.next().is_some_and(|first| first.is_alphabetic() || first == '_')
        && letters.all(|letter| letter.is_alphanumeric() || letter == '_')
        && text != "_"
}

/// The text after these edits, which must be sorted by position.
fn applied(document: &Document, edits: &[TextEdit]) -> String {
    let mut text = String::new();
    let mut copied = 0;
    for edit in edits {
        text.extend([&document.text[copied..document.offset(edit.range.start)], &edit.new_text]);
        copied = document.offset(edit.range.end);
    }
    text + &document.text[copied..]
}

/// For each name, in the order of the text, the indices of the names that it refers to. This does not depend on their
/// spelling.
fn shape(names: &[NameOccurrence]) -> Vec<Vec<usize>> {
    let mut names = Vec::from_iter(names);
    names.sort_by_key(|name| (name.range.start, name.range.end));
    let place = |range: &Range| names.partition_point(|name| name.range.start < range.start);
    names.iter().map(|name| name.declared.iter().map(|(range, _)| place(range)).collect()).collect()
}
