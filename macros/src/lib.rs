//! The procedural macro behind `selvedge::lifecycle!`: it reads a declaration, checks it, and expands it to Rust.
//!
//! Call the macro through the crate `selvedge`, which provides what the expansion refers to and has the examples.
//! That crate picks the entry point for its features.
//!
//! | module | job |
//! |---|---|
//! | `input` | splits the macro call into the path of the runtime crate and the declaration |
//! | `inline`, `file` | check a declaration between the braces, or in a file, and report its errors |
//! | `expand` | expands a checked declaration |

mod expand;
mod file;
mod inline;
mod input;

use expand::Feature;
use input::{Input, Source};
use proc_macro::TokenStream;

/// Expands a declaration for a runtime without features.
#[proc_macro]
pub fn lifecycle_without_features(tokens: TokenStream) -> TokenStream {
    expand_lifecycle(tokens, None)
}

/// Expands a declaration for a runtime with the feature `alloc`.
#[proc_macro]
pub fn lifecycle_with_alloc(tokens: TokenStream) -> TokenStream {
    expand_lifecycle(tokens, Some(Feature::Alloc))
}

/// Expands a declaration for a runtime with the feature `serde`.
#[proc_macro]
pub fn lifecycle_with_serde(tokens: TokenStream) -> TokenStream {
    expand_lifecycle(tokens, Some(Feature::Serde))
}

/// Expands a declaration for a runtime with the feature `json`.
#[proc_macro]
pub fn lifecycle_with_json(tokens: TokenStream) -> TokenStream {
    expand_lifecycle(tokens, Some(Feature::Json))
}

/// Expands a declaration for a runtime with the feature `store`.
#[proc_macro]
pub fn lifecycle_with_store(tokens: TokenStream) -> TokenStream {
    expand_lifecycle(tokens, Some(Feature::Store))
}

/// Expands `[path to the module probe] file = "name"` for `selvedge_engine::machine!`.
#[proc_macro]
pub fn probe(tokens: TokenStream) -> TokenStream {
    let expansion = match Input::parse(tokens.into(), None) {
        Ok(Input { runtime, source: Source::File(name) }) => file::expand_probe(&name, &runtime.path),
        Ok(_) => expand::compile_error(proc_macro2::Span::call_site(), "expected the name of a file"),
        Err((span, message)) => expand::compile_error(span, message),
    };
    expansion.into()
}

fn expand_lifecycle(tokens: TokenStream, greatest_feature: Option<Feature>) -> TokenStream {
    let expansion = match Input::parse(tokens.into(), greatest_feature) {
        Ok(Input { runtime, source: Source::Inline(declaration) }) => inline::expand_inline(declaration, &runtime),
        Ok(Input { runtime, source: Source::File(name) }) => file::expand_file(&name, &runtime),
        Err((span, message)) => expand::compile_error(span, message),
    };
    expansion.into()
}
