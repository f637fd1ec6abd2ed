//! A declaration in a separate file, whose name is relative to the root of the invoking crate.

use crate::expand::{self, Runtime, compile_error};
use proc_macro2::{Literal, TokenStream, fallback};
use quote::quote;
use selvedge_spec::diagnostics::render_plain_lex_error;
use selvedge_spec::ir::System;
use selvedge_spec::{Spans, examine, render_plain, source};
use std::path::Path;
use std::{env, fs};

/// Expands the declaration in a file, and makes the compiler expand it again when the file changes.
pub(crate) fn expand_file(name: &Literal, runtime: &Runtime) -> TokenStream {
    let expanded = match read_file(name) {
        Ok((path, text)) => {
            let expanded = expand_text(&path, &text, name, runtime);
            // `include_bytes!` registers the file as a dependency; the bytes are not used.
            quote! {
                const _: &[::core::primitive::u8] =
                    ::core::include_bytes!(::core::concat!(::core::env!("CARGO_MANIFEST_DIR"), "/", #path));
                #expanded
            }
        }
        Err(message) => compile_error(name.span(), &message),
    };
    quote!(#expanded)
}

/// Expands the machine in a file for a comparison with the interpreter. `probe` is the path to the module that this needs.
pub(crate) fn expand_probe(name: &Literal, probe: &TokenStream) -> TokenStream {
    let machine = read_file(name)
        .and_then(|(path, text)| with_line_numbers(|| selvedge_standalone::read(&path, &text).map(|it| it.0)));
    match machine {
        Ok(system) => selvedge_standalone::expand_probe(&system, probe),
        Err(message) => compile_error(name.span(), &message),
    }
}

fn read_file(name: &Literal) -> Result<(String, String), String> {
    let path = syn::parse_str::<syn::LitStr>(&name.to_string())
        .map_err(|_| "expected the file's name as a string, as `file = \"agent.life\"`".to_owned())?
        .value();
    let root = env::var("CARGO_MANIFEST_DIR")
        .map_err(|_| "a declaration in a file needs Cargo, which sets `CARGO_MANIFEST_DIR`".to_owned())?;
    let text = fs::read_to_string(Path::new(&root).join(&path))
        .map_err(|error| format!("cannot read `{path}` in this crate's root: {error}"))?;
    Ok((path, text))
}

fn expand_text(path: &str, text: &str, name: &Literal, runtime: &Runtime) -> TokenStream {
    let expand_errors = |messages: Vec<String>| -> TokenStream {
        messages.iter().map(|message| compile_error(name.span(), message)).collect()
    };
    let CheckedFile { system, narrow, messages } = match with_line_numbers(|| check(path, text)) {
        Ok(checked) => checked,
        Err(message) => return expand_errors(vec![message]),
    };
    // The compiler does not know locations in the file, so all names get the location of the macro call.
    let spans = Spans::default();
    let expanded = match &system {
        Some(system) if messages.is_empty() => {
            expand::expand(system, &spans, narrow.as_ref().map(|it| (it, &spans)), runtime)
        }
        Some(system) => expand::expand_skeleton(system, &spans, runtime),
        None => TokenStream::new(),
    };
    let errors = expand_errors(messages);
    quote!(#errors #expanded)
}

/// The analysis of a file. It contains no tokens, which would not outlive [`with_line_numbers`].
struct CheckedFile {
    system: Option<System>,
    /// The system where a `usize` has 32 bits.
    narrow: Option<System>,
    /// The errors as rendered text, because the compiler cannot point into the file.
    messages: Vec<String>,
}

fn check(path: &str, text: &str) -> Result<CheckedFile, String> {
    let found = source::declarations(text, false).map_err(|error| render_plain_lex_error(&error, text, path))?;
    let analysis = examine(found.into_iter().collect(), true);
    let messages =
        analysis.diagnostics.iter().map(|problem| render_plain(problem, &analysis.spans, text, path)).collect();
    Ok(CheckedFile { system: analysis.system, narrow: analysis.narrow.and_then(|it| it.system), messages })
}

/// Runs a function with the tokens of `proc_macro2` instead of the compiler's. Only they have line numbers for a text
/// that the compiler has not read.
fn with_line_numbers<T>(run: impl FnOnce() -> T) -> T {
    struct Unforce;
    impl Drop for Unforce {
        fn drop(&mut self) {
            fallback::unforce();
        }
    }
    fallback::force();
    let _unforce = Unforce;
    run()
}
