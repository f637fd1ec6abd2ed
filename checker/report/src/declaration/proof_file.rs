//! Finds the proof file of a declaration. The engine reads its entries.

use super::{Declaration, decode_text, is_rust, read_text};
use selvedge_spec::ir::{Expr, System};
use selvedge_spec::{parse_lemma, source};
use std::path::{Path, PathBuf};
use std::sync::Arc;

const EXTENSION: &str = "proof";

/// Returns the path of the proof file, as messages print it.
#[must_use]
pub fn proof_path(declaration: &Declaration) -> PathBuf {
    Path::new(&declaration.path).with_extension(EXTENSION)
}

/// Returns the text of the proof file, which is empty if there is none.
///
/// # Errors
/// If the file exists and cannot be read.
pub fn proof_text(declaration: &Declaration) -> Result<&str, String> {
    declaration.proof_text.as_deref().map_err(String::clone)
}

/// The same declaration with the proof file that belongs to a declaring file.
#[must_use]
pub fn with_proof_file(declaration: Declaration, declaring_file: &Path) -> Declaration {
    let path = declaring_file.with_extension(EXTENSION);
    // Having no proof file is fine. A link to a missing file passes this test, and is reported as unreadable below.
    if path.symlink_metadata().is_err() {
        return declaration;
    }

    let proof_text = if path == declaring_file {
        Err(format!("`{}` is the declaration itself", path.display()))
    } else {
        read_proofs(&path)
    };
    Declaration { proof_text, ..declaration }
}

fn read_proofs(path: &Path) -> Result<Arc<str>, String> {
    let text = read_text(&path.to_string_lossy());
    text.map(Arc::from).map_err(|refusal| refusal.error.message.trim_start_matches("error: ").to_owned())
}

/// The same declaration with these bytes as its proof file, which messages call `name`.
#[must_use]
pub fn with_proof_bytes(declaration: Declaration, name: &str, bytes: &[u8]) -> Declaration {
    let proof_text = decode_text(bytes).map(Arc::from).map_err(|problem| format!("`{name}` {problem}"));
    Declaration { proof_text, ..declaration }
}

/// The same declaration with this text as its proof file.
#[must_use]
pub fn with_proof_text(declaration: Declaration, text: &str) -> Declaration {
    Declaration { proof_text: Ok(text.into()), ..declaration }
}

/// Returns a function that reads the condition of a lemma, for a system that is derived from the declaration.
pub fn lemma_parser<'s>(
    declaration: &Declaration,
    system: &'s System,
) -> impl Fn(&str) -> Result<Expr, String> + use<'s> {
    // A lemma can use the constants of the declaration, so its parser needs the tokens. A text only becomes a
    // `Declaration` if it has exactly one declaration, so reading it again finds that one.
    let found = source::declarations(&declaration.text, is_rust(&declaration.path));
    let tokens = found.ok().and_then(|mut found| found.pop()).unwrap_or_default();
    move |text| parse_lemma(tokens.clone(), system, text)
}
