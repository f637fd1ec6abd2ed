//! Conditions outside a declaration. The browser front end searches for worlds with them, migrations select rows, and
//! proofs have lemmas.

use crate::ast::{ConditionDecl, Context, RuleBodyDecl};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Sink, Spans};
use crate::examine::examine_without_lints;
use crate::ir::PointerWidth;
use crate::ir::{Expr, RuleBody, SpanId, System};
use crate::parse::with_self_as;
use crate::source;
use proc_macro2::{Group, Ident, Punct, Spacing, Span, TokenStream, TokenTree};

/// Parses a condition over worlds, such as `some a in LoomAgent: a in {Failed}`, and resolves its names in a valid
/// declaration.
///
/// # Errors
/// Returns the problems of the condition.
pub fn parse_search_condition(declaration: TokenStream, text: &str) -> Result<Expr, Vec<Diagnostic>> {
    resolve(declaration, source::tokens(text).map_err(|error| wrong(&error.message))?)
}

/// Parses a condition on a row of an entity, which it calls `self`, and resolves its names in a valid declaration. The
/// result reads the row as [`Root::Bound`](crate::ir::Root::Bound) of depth 0.
///
/// # Errors
/// Returns the problems of the condition.
pub fn parse_row_condition(declaration: TokenStream, entity: &str, text: &str) -> Result<Expr, Vec<Diagnostic>> {
    let lex = |text: &str| source::tokens(text).map_err(|error| wrong(&error.message));
    let row = unused_name(&lex(text)?);
    let mut rule = lex(&format!("all {row} in r#{entity}:"))?;
    rule.extend(with_self_as(&row, lex(text)?));
    let in_users_words = |mut problem: Diagnostic| {
        problem.message = problem.message.replace(&row, "self");
        problem.help = problem.help.map(|help| help.replace(&row, "self"));
        problem
    };
    match resolve(declaration, rule).map_err(|problems| problems.into_iter().map(in_users_words).collect::<Vec<_>>())? {
        Expr::Quantified { body, .. } => Ok(*body),
        _ => Err(wrong("expected one condition")),
    }
}

/// Parses a condition over worlds with the constants of a declaration, and resolves it in a system. That can have
/// entities with names such as `emitted Paid` and `pending Confirm`.
///
/// # Errors
/// Returns the first problem.
pub fn parse_lemma(declaration: TokenStream, system: &System, text: &str) -> Result<Expr, String> {
    let condition = with_joined_names(source::tokens(text).map_err(|error| error.message)?, system);
    if has_semicolon(&condition) {
        return Err("expected the end of the line after `;`".to_owned());
    }

    // In a stored lemma, `/` and `%` round down. It is proved before it counts.
    let sink = Sink::without_lints();
    let resolved = parse_condition(declaration, condition, &sink)
        .and_then(|(context, condition)| crate::analysis::resolve_lemma(&context, &condition, system, &sink));

    match sink.into_diagnostics().first() {
        Some(problem) => Err(problem.message.replace("`emitted_", "`emitted ")),
        None => resolved.ok_or_else(|| "a lemma is a condition over worlds".to_owned()),
    }
}

/// Parses a declaration, and a condition over worlds with its constants.
fn parse_condition(declaration: TokenStream, condition: TokenStream, sink: &Sink) -> Option<(Context, ConditionDecl)> {
    let name = unused_name(&declaration);
    let (context, _) =
        crate::parse::parse(with_rule(declaration, condition), PointerWidth::Wide, &Spans::default(), sink)?;
    let RuleBodyDecl::World(condition) = &context.rules.iter().find(|rule| rule.name.text == name)?.body else {
        return None;
    };
    let condition = condition.clone();
    Some((context, condition))
}

/// Returns the places of a valid condition that have two readings. The declaration may be an old one that has some too.
fn two_readings(declaration: TokenStream, condition: TokenStream, system: &System) -> Vec<Diagnostic> {
    let lenient = Sink::without_lints();
    let strict = Sink::default();
    if let Some((context, condition)) = parse_condition(declaration, condition, &lenient) {
        crate::analysis::resolve_lemma(&context, &condition, system, &strict);
    }
    let problems = [lenient, strict].into_iter().flat_map(Sink::into_diagnostics);
    problems.filter(|problem| problem.code == Code::TwoReadings).collect()
}

/// Replaces `in emitted Paid` by `in emitted_Paid`, and `pending Confirm` by `pending_Confirm`.
fn with_joined_names(tokens: TokenStream, system: &System) -> TokenStream {
    let plain = |name: &Ident| name.to_string().trim_start_matches("r#").to_owned();
    let join = |first: &Ident, name: &Ident| Ident::new(&format!("{first}_{}", plain(name)), name.span());
    // A row can be called `pending` too.
    let has_flags = |command: &Ident| {
        system.entities.iter().filter_map(|it| it.pending_for).any(|id| system.command(id).name.text == plain(command))
    };

    let mut joined: Vec<TokenTree> = Vec::new();
    for token in tokens {
        match (&mut joined[..], token) {
            ([.., TokenTree::Ident(first), TokenTree::Ident(second)], TokenTree::Ident(event))
                if first == "in" && second == "emitted" =>
            {
                *second = join(second, &event);
            }
            ([.., TokenTree::Ident(first)], TokenTree::Ident(command)) if first == "pending" && has_flags(&command) => {
                *first = join(first, &command);
            }
            (_, TokenTree::Group(group)) => {
                joined.push(Group::new(group.delimiter(), with_joined_names(group.stream(), system)).into());
            }
            (_, token) => joined.push(token),
        }
    }
    joined.into_iter().collect()
}

fn has_semicolon(tokens: &TokenStream) -> bool {
    tokens.clone().into_iter().any(|token| matches!(token, TokenTree::Punct(punct) if punct.as_char() == ';'))
}

fn wrong(message: &str) -> Vec<Diagnostic> {
    vec![Diagnostic::new(Code::Syntax, SpanId::default(), message)]
}

fn resolve(declaration: TokenStream, condition: TokenStream) -> Result<Expr, Vec<Diagnostic>> {
    if has_semicolon(&condition) {
        return Err(wrong("a search takes one condition, without a `;`"));
    }
    let declared = examine_without_lints(with_rule(declaration.clone(), condition.clone()), false);
    let (system, _) = declared.into_valid().map_err(|declared| declared.diagnostics)?;
    let unclear = two_readings(declaration, condition, &system);
    if !unclear.is_empty() {
        return Err(unclear);
    }

    match system.rules.into_iter().next_back().map(|rule| rule.body) {
        Some(RuleBody::World(condition)) => Ok(condition),
        _ => Err(wrong("a search needs a condition over worlds, and this one is over steps")),
    }
}

/// Appends `reach NAME: condition;` to the declaration.
fn with_rule(declaration: TokenStream, condition: TokenStream) -> TokenStream {
    let name = unused_name(&declaration);
    let mut tokens: Vec<TokenTree> = declaration.into_iter().collect();
    if let Some(TokenTree::Group(body)) = tokens.pop() {
        let word = |text: &str| TokenTree::from(Ident::new(text, Span::call_site()));
        let mark = |mark: char| TokenTree::from(Punct::new(mark, Spacing::Alone));
        let mut items = body.stream();
        items.extend([word("reach"), word(&name), mark(':')]);
        items.extend(condition);
        items.extend([mark(';')]);
        tokens.push(Group::new(body.delimiter(), items).into());
    }
    tokens.into_iter().collect()
}

/// Returns a rule name that does not occur in the declaration.
fn unused_name(declaration: &TokenStream) -> String {
    let known = declaration.to_string();
    let mut name = "searched".to_owned();
    while known.contains(&name) {
        name.push('_');
    }
    name
}
