//! Reads a declaration: the parser, and then the analysis.

use crate::diagnostics::{Sink, Spans};
use crate::ir::PointerWidth;
use crate::{Analysis, analysis, ast, parse};
use proc_macro2::TokenStream;

/// Parses and checks a declaration. `is_expanded` tells that Rust is made of it, in which its names must not collide.
#[must_use]
pub fn examine(tokens: TokenStream, is_expanded: bool) -> Analysis {
    with_each_width(Sink::default, tokens, is_expanded)
}

/// Works like [`examine`], but reports only errors: no lint, no unused `#[allow]`, and no `two_readings`.
#[must_use]
pub fn examine_without_lints(tokens: TokenStream, is_expanded: bool) -> Analysis {
    with_each_width(Sink::without_lints, tokens, is_expanded)
}

fn with_each_width(sink: fn() -> Sink, tokens: TokenStream, is_expanded: bool) -> Analysis {
    let wide = examine_into(sink(), tokens.clone(), PointerWidth::Wide, is_expanded);
    let has_usize = || parse::words_in(&Vec::from_iter(tokens.clone())).iter().any(|word| word == "usize");
    if !wide.diagnostics.is_empty() || !has_usize() {
        return wide;
    }

    let mut narrow = examine_into(sink(), tokens, PointerWidth::Narrow, is_expanded);
    if narrow.diagnostics.is_empty() {
        return Analysis { narrow: Some(Box::new(narrow)), ..wide };
    }
    narrow.diagnostics.iter_mut().for_each(|problem| problem.message += ", if a `usize` has 32 bits");
    narrow
}

fn examine_into(sink: Sink, tokens: TokenStream, width: PointerWidth, is_expanded: bool) -> Analysis {
    let spans = Spans::default();
    let parsed = parse::parse(tokens, width, &spans, &sink);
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

    Analysis { system, spans, uses, diagnostics, narrow: None }
}
