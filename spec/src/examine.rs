//! Reads a declaration: the parser, and then the analysis.

use crate::diagnostics::{Sink, Spans};
use crate::{Analysis, analysis, ast, parse};
use proc_macro2::TokenStream;

/// Parses and checks a declaration. `is_expanded` tells that Rust is made of it, in which its names must not collide.
#[must_use]
pub fn examine(tokens: TokenStream, is_expanded: bool) -> Analysis {
    examine_into(Sink::default(), tokens, is_expanded)
}

/// Works like [`examine`], but reports only errors: no lint, no unused `#[allow]`, and no `two_readings`.
#[must_use]
pub fn examine_without_lints(tokens: TokenStream, is_expanded: bool) -> Analysis {
    examine_into(Sink::without_lints(), tokens, is_expanded)
}

fn examine_into(sink: Sink, tokens: TokenStream, is_expanded: bool) -> Analysis {
    let spans = Spans::default();
    let parsed = parse::parse(tokens, &spans, &sink);
    let machine = parsed.as_ref().and_then(|(context, _)| context.machine.clone());
    let let_uses = parsed.as_ref().map(|(context, _)| context.let_uses.clone()).unwrap_or_default();
    let (system, uses) = parsed.map_or_else(Default::default, |(context, skipped_words)| {
        let (system, uses) = analysis::check(&context, skipped_words, &sink, is_expanded);
        (Some(system), uses)
    });

    let mut diagnostics = sink.into_diagnostics();
    ast::LetUse::relocate(&let_uses, &mut diagnostics, &spans);
    diagnostics.sort_by_cached_key(|problem| spans.position(problem.at));
    // An error in a constant is found again wherever the constant is used.
    diagnostics.dedup_by(|later, first| (later.at, &later.message) == (first.at, &first.message));
    if let Some(machine) = &machine {
        for problem in &mut diagnostics {
            problem.message = machine.with_self(&problem.message);
            problem.help = problem.help.as_deref().map(|help| machine.with_self(help));
        }
    }

    Analysis { system, spans, uses, diagnostics }
}
