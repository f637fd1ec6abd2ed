//! Reads a declaration that only lints refuse.
//!
//! A later release can have further lints, and nobody can edit a file in a Git revision. So no lint refuses the old
//! version of `diff` and `migrate`, or the declaration of a saved path. Errors do.

use selvedge_engine::declaration::{Declaration, RefusedDeclaration};
use selvedge_engine::report::internal::{with_proof_file, without_text};
use selvedge_spec::internal::examine_without_lints;
use selvedge_spec::source;
use std::path::Path;

/// Returns the declaration in a text, unless it has an error. The result does not know the lines of its items.
pub(super) fn text_despite_lints(path: &str, text: &str) -> Option<Declaration> {
    let is_rust = Path::new(path).extension().is_some_and(|ending| ending.eq_ignore_ascii_case("rs"));
    let [tokens] = <[_; 1]>::try_from(source::declarations(text, is_rust).ok()?).ok()?;
    let (system, _) = examine_without_lints(tokens, is_rust).analysis.into_valid().ok()?;

    let mut declaration = without_text(system.with_messages());
    path.clone_into(&mut declaration.path);
    declaration.text = text.into();
    Some(declaration)
}

/// Does the same for a refused file, and adds its proof file.
pub(super) fn file_despite_lints(refused: &RefusedDeclaration) -> Option<Declaration> {
    // For `lifecycle!(file = "...")`, this is the included file.
    let path = &refused.errors.first()?.path;
    let declaration = text_despite_lints(path, &std::fs::read_to_string(path).ok()?)?;
    Some(with_proof_file(declaration, Path::new(path)))
}
