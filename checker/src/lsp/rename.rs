//! Renames a declared item, unless that would change the meaning of the declaration.
//!
//! The edits are first tried on a copy of the document, which is analysed again and compared with the original. Some
//! meaning depends on equal names: in `set { total }`, one name refers to both a field and an input.

use super::document::{Document, NameOccurrence};
use super::protocol::{Position, Range, TextEdit};
use super::text::IndexedText;

/// The edits that rename the item at the position.
///
/// # Errors
/// If there is no declared item at the position, or the new name is invalid there.
pub(super) fn rename(document: &Document, position: Position, to: &str) -> Result<Vec<TextEdit>, String> {
    let names = document.names();
    let name = names.iter().find(|name| name.is_at(position)).ok_or("there is no declared name here")?;
    let [target] = name.targets.as_slice() else {
        return Err("this name refers to a field and to an input: write `field = input.name` first".to_owned());
    };
    if !is_name(to) {
        return Err(format!("`{to}` is not a valid name"));
    }
    if let Some(error) = document.first_error() {
        return Err(format!("fix the errors first: {error}"));
    }

    let places: Vec<&NameOccurrence> = names.iter().filter(|other| other.refers_to(target.range)).collect();
    if places.iter().any(|place| place.targets.len() > 1) {
        return Err(
            "elsewhere this name refers to a field and to an input: write `field = input.name` there first".to_owned()
        );
    }

    let mut edits = Vec::new();
    for place in places {
        let suffix = kept_suffix(document.text.slice(place.range), document.text.slice(target.range));
        edits.push(TextEdit { range: place.range, new_text: format!("{to}{suffix}") });
    }
    // A name in a constant is resolved wherever the constant is used, so its edit can occur several times.
    edits.sort_by_key(|edit| edit.range.start);
    edits.dedup();

    let renamed = Document::new(applied(&document.text, &edits), document.is_rust);
    require_same_meaning(document, &renamed, to)?;
    Ok(edits)
}

/// Refuses the new name `to` if the renamed document has an error, or means something else.
fn require_same_meaning(document: &Document, renamed: &Document, to: &str) -> Result<(), String> {
    if let Some(error) = renamed.first_error() {
        return Err(format!("renaming to `{to}` causes an error: {error}"));
    }

    // Equal references are not enough: a field that is filled by its name can get another value without any name in the
    // text for it. So the value expressions are compared too.
    if reference_graph(&document.names()) != reference_graph(&renamed.names())
        || !document.sources().eq(renamed.sources())
    {
        return Err(format!("renaming to `{to}` would change what a name refers to"));
    }

    // The server supplies an input because it has the name of a `supplied` value. Under another name, any client could
    // choose it.
    if !supplied(document).eq(supplied(renamed)) {
        return Err(format!(
            "renaming to `{to}` would change which inputs the server supplies: rename the `supplied` value and all inputs \
             of its name together, by hand"
        ));
    }
    Ok(())
}

/// The end of a name that stays when its item is renamed: the type `ClaimState` refers to the entity `Claim`.
fn kept_suffix(used: &str, declared: &str) -> &'static str {
    if used.strip_prefix(declared) == Some("State") { "State" } else { "" }
}

/// For each input of a command and each parameter of a view, true if the server supplies it.
fn supplied(document: &Document) -> impl Iterator<Item = bool> {
    document.analyses().filter_map(|analysis| analysis.system.as_ref()).flat_map(|system| {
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
fn applied(original: &IndexedText, edits: &[TextEdit]) -> String {
    let mut text = String::new();
    let mut copied_until = 0;
    for edit in edits {
        text.push_str(&original.as_str()[copied_until..original.offset(edit.range.start)]);
        text.push_str(&edit.new_text);
        copied_until = original.offset(edit.range.end);
    }
    text + &original.as_str()[copied_until..]
}

/// For each name, in the order of the text, the indices of the names that it refers to. This does not depend on their
/// spelling.
fn reference_graph(names: &[NameOccurrence]) -> Vec<Vec<usize>> {
    let mut names = Vec::from_iter(names);
    names.sort_by_key(|name| (name.range.start, name.range.end));
    let index_of = |range: &Range| names.partition_point(|name| name.range.start < range.start);
    names.iter().map(|name| name.targets.iter().map(|target| index_of(&target.range)).collect()).collect()
}
