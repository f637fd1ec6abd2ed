//! The compiler and the checker for the playground. Each function takes the text of the editor, and returns JSON, whose
//! types `page/protocol.ts` declares.

mod api;
#[cfg(target_family = "wasm")]
mod browser;
mod check;
mod describe;

// A procedural macro crate exports only macros, so its modules are compiled again.
#[path = "../../macros/src/expand/mod.rs"]
mod expand;
#[path = "../../macros/src/inline.rs"]
mod inline;

#[cfg(target_family = "wasm")]
use wasm_bindgen::prelude::wasm_bindgen;

/// Returns true if a text has its declaration in a call of the macro.
fn is_rust(text: &str) -> bool {
    selvedge_spec::source::lifecycles(text).is_ok_and(|calls| !calls.is_empty())
}

/// Names the editor's text in messages. The extension decides how it is read.
fn path_of(text: &str) -> &'static str {
    if is_rust(text) { "playground.rs" } else { "playground.life" }
}

/// Returns the errors of a declaration, or its warnings and diagrams.
#[cfg_attr(target_family = "wasm", wasm_bindgen)]
#[must_use]
pub fn describe(text: &str) -> String {
    finish(&describe::Description::of(text))
}

/// Returns the Rust API that the macro generates for a declaration.
///
/// # Errors
/// If the macro refuses it.
#[cfg_attr(target_family = "wasm", wasm_bindgen)]
pub fn api(text: &str) -> Result<String, String> {
    Ok(finish(&api::public_items(text)?))
}

/// Does what `selvedge check` does without options, in a terminal with this many columns.
///
/// # Errors
/// If the declaration is invalid, or its bound is too large.
#[cfg_attr(target_family = "wasm", wasm_bindgen)]
pub fn check(text: &str, columns: usize) -> Result<String, String> {
    Ok(finish(&check::Checked::of(text, columns).map_err(|error| error.message)?))
}

fn finish(answer: &impl serde::Serialize) -> String {
    // The lexer would otherwise keep the text of every edit.
    proc_macro2::extra::invalidate_current_thread_spans();
    json(answer)
}

fn json(value: &impl serde::Serialize) -> String {
    serde_json::to_string(value).expect("all keys are strings")
}
