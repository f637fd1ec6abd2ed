//! A declaration between the braces of the macro call. The compiler reports its errors at the declaration's own tokens.

use crate::expand::{self, Runtime, compile_error};
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::{Analysis, Diagnostic, Spans, examine};

/// Expands a correct declaration in full. Otherwise emits an error for each problem, and the types, so that code which
/// uses them causes no further errors.
pub(crate) fn expand_inline(declaration: TokenStream, runtime: &Runtime) -> TokenStream {
    let Analysis { system, spans, diagnostics, narrow, .. } = examine(declaration, true);
    let expand_error = |error: &Diagnostic| compile_error(spans.span(error.at), &render_message(error, &spans));
    let errors: TokenStream = diagnostics.iter().map(expand_error).collect();
    match &system {
        Some(system) if diagnostics.is_empty() => {
            let narrow = narrow.as_ref().and_then(|it| Some((it.system.as_ref()?, &it.spans)));
            expand::expand(system, &spans, narrow, runtime)
        }
        Some(system) => {
            let skeleton = expand::expand_skeleton(system, &spans, runtime);
            quote!(#errors #skeleton)
        }
        None => errors,
    }
}

/// Renders the error with its help and the line of a related declaration.
fn render_message(problem: &Diagnostic, spans: &Spans) -> String {
    let first = format!("{} [{}]", problem.message, problem.code);
    let help = problem.help.iter().map(|help| format!("help: {help}"));
    let related = problem.related.iter();
    let note = related.map(|(at, label)| format!("note: {label} is in line {}", spans.position(*at).0));
    std::iter::once(first).chain(help).chain(note).collect::<Vec<_>>().join("\n")
}
