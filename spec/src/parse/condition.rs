//! Conditions. `implies` binds loosest, then `||`, `&&`, `!`; comparisons bind tightest.

mod foreign;

use super::cursor::Cursor;
use super::recovery::is_punct;
use super::{Parsed, bindings, control, entity, operand};
use crate::ast::{ConditionDecl, Constructor, FromStates, Operand, PathDecl, Quantifier};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Comparison, ListQuery, Name, SpanId};
use proc_macro2::{Delimiter, Spacing, TokenTree};

const COMPARISONS: [(&str, Comparison); 6] = [
    ("==", Comparison::Eq),
    ("!=", Comparison::Ne),
    ("<=", Comparison::Le),
    (">=", Comparison::Ge),
    ("<", Comparison::Lt),
    (">", Comparison::Gt),
];

/// `a implies b`
pub(super) fn condition(cursor: &mut Cursor<'_>) -> Parsed<ConditionDecl> {
    cursor.parser().nested(cursor, |cursor| {
        let bound = cursor.parser().locals.count();
        let premise = disjunction(cursor)?;
        if cursor.take_word("implies").is_none() {
            return Ok(premise);
        }
        let conclusion = disjunction(cursor)?;
        cursor.parser().locals.forget_after(bound);
        if cursor.peek_word("implies") {
            let problem = Diagnostic::new(Code::Syntax, cursor.location(), "a second `implies` needs parentheses");
            return Err(problem.help("write `a implies (b implies c)` or `(a implies b) implies c`").into());
        }
        Ok(ConditionDecl::Implies(Box::new(premise), Box::new(conclusion)))
    })
}

/// `a || b || c`. As in Rust, only a chain of `&&` can bind names.
fn disjunction(cursor: &mut Cursor<'_>) -> Parsed<ConditionDecl> {
    let locals = &cursor.parser().locals;
    let at = cursor.location();
    let bound = locals.count();
    let parts = chain(cursor, ("||", "or"), conjunction)?;
    if parts.len() > 1 && locals.count() > bound {
        let problem = Diagnostic::new(Code::Syntax, at, "a `let` cannot stand next to `||`");
        return Err(problem.help("write `matches!`, or join the patterns with `|`").into());
    }
    Ok(ConditionDecl::any(parts))
}

/// `a && b && c`
fn conjunction(cursor: &mut Cursor<'_>) -> Parsed<ConditionDecl> {
    chain(cursor, ("&&", "and"), negation).map(ConditionDecl::all)
}

/// Parses `part operator part operator ...`.  `word` is the operator in SQL.
fn chain(
    cursor: &mut Cursor<'_>,
    (operator, word): (&str, &str),
    part: fn(&mut Cursor<'_>) -> Parsed<ConditionDecl>,
) -> Parsed<Vec<ConditionDecl>> {
    let first = part(cursor)?;
    let mut parts = vec![first];
    while cursor.take_punct(operator).or_else(|| cursor.take_foreign_word(&[word], operator)).is_some() {
        parts.push(part(cursor)?);
    }
    Ok(parts)
}

/// `!a`
fn negation(cursor: &mut Cursor<'_>) -> Parsed<ConditionDecl> {
    if !inverts_first_term(cursor.rest())
        && let Some(at) = cursor.take_punct("!").or_else(|| foreign::not(cursor))
    {
        let operator = cursor.rest().iter().position(|token| "=<>".chars().any(|symbol| is_punct(token, symbol)));
        let after_operator = operator.map(|position| cursor.rest().len() - position);
        let parser = cursor.parser();
        let mut inner = Box::new(parser.locals.scoped(|| parser.nested(cursor, negation))?);
        if let ConditionDecl::Operand(number) = &mut *inner {
            super::constant_types::restore(parser, number);
        }
        let has_operator = after_operator.is_some_and(|length| cursor.rest().len() < length);
        let is_before_comparison = has_operator && matches!(*inner, ConditionDecl::Compare(..));
        return Ok(if is_before_comparison {
            ConditionDecl::NotBeforeComparison(at, inner)
        } else {
            ConditionDecl::Not(inner)
        });
    }
    let test = foreign::exists(cursor)?.map_or_else(|| atom(cursor), Ok)?;
    match cursor.take_punct("==").or_else(|| cursor.take_punct("!=")) {
        Some(at) => {
            let problem = Diagnostic::new(Code::Syntax, at, "a condition is compared in parentheses");
            Err(problem.help("write `(a) == (b)`").into())
        }
        None => Ok(test),
    }
}

/// Returns true for a `!` that belongs to the first operand of a computation, as in `!a & b == 0` and `!a + 1`.
fn inverts_first_term(tokens: &[TokenTree]) -> bool {
    let [mark, rest @ ..] = tokens else { return false };
    if !is_punct(mark, '!') {
        return false;
    }
    let mut computes = false;
    for (index, token) in rest.iter().enumerate() {
        match token {
            TokenTree::Ident(word) if ["in", "is"].iter().any(|it| word == it) => return false,
            TokenTree::Ident(word) if word == "implies" || word == "leads" => break,
            TokenTree::Ident(word) => computes |= word == "as",
            TokenTree::Punct(punct) => {
                let symbol = punct.as_char();
                let next = if punct.spacing() == Spacing::Joint { rest.get(index + 1) } else { None };
                let is_doubled = next.is_some_and(|next| is_punct(next, symbol));
                match symbol {
                    '<' if index > 0 && is_punct(&rest[index - 1], ':') => return false,
                    '&' | '|' if is_doubled => break,
                    '&' | '|' | '^' if index > 0 => return true,
                    '<' | '>' => return is_doubled,
                    '=' if next.is_some_and(|next| is_punct(next, '>')) => break,
                    '=' => return false,
                    ',' | ';' => break,
                    _ => computes |= index > 0 && "+-*/%".contains(symbol),
                }
            }
            TokenTree::Group(_) | TokenTree::Literal(_) => {}
        }
    }
    computes
}

/// `let pattern = value`, `absent`, `present`, `elsewhere`, `in {A, B}`, `all row in Entity: condition` or a comparison
fn atom(cursor: &mut Cursor<'_>) -> Parsed<ConditionDecl> {
    if let Some(at) = cursor.take_word("let") {
        return control::let_condition(cursor, at);
    }
    if cursor.peek_local() || cursor.peek_bare_input() || bindings::is_next(cursor) {
        return comparison(cursor);
    }

    if let Some(at) = cursor.take_word("absent") {
        return Ok(ConditionDecl::Exists(at, false));
    }
    if let Some(at) = cursor.take_word("present") {
        return Ok(ConditionDecl::Exists(at, true));
    }
    if let Some(at) = cursor.take_word("elsewhere") {
        return Ok(ConditionDecl::Elsewhere(at));
    }
    if let Some(at) = cursor.take_word("in") {
        return Ok(cursor.parser().in_states(None, at, FromStates::Named(states(cursor)?)));
    }
    if let Some(quantifier) = quantifier(cursor)? {
        let body = cursor.parser().locals.scoped(|| condition(cursor))?;
        return Ok(ConditionDecl::Quantified(quantifier, Box::new(body)));
    }
    comparison(cursor)
}

/// `all x in collection:`, `some x in collection:` or `first x in list:`
pub(super) fn quantifier(cursor: &mut Cursor<'_>) -> Parsed<Option<Quantifier>> {
    // `first in Open` tests a row of this name.
    let has_name = matches!(cursor.peek_second(), Some(TokenTree::Ident(name)) if name != "in" && name != "as");
    let query = match cursor.peek_any_word().as_deref() {
        Some("all") => ListQuery::All,
        Some("some") => ListQuery::Some,
        Some("first") if has_name => ListQuery::First,
        Some(_)
            if has_name
                && !bindings::is_next(cursor)
                && let Some(query) = foreign::quantifier(cursor) =>
        {
            query
        }
        _ => return Ok(None),
    };
    cursor.next();
    let name = cursor.name("a name for the row")?;
    cursor.parser().check_free(&name)?;
    if cursor.peek_comma() {
        return Err(foreign::several_names(cursor, &query, &name).into());
    }
    cursor.word("in")?;
    let collection = collection(cursor)?;
    take_colon(cursor).ok_or_else(|| foreign::missing_colon(cursor, &query))?;
    Ok(Some(Quantifier { query, name, collection }))
}

/// Consumes the `:` before the condition on rows or elements.
fn take_colon(cursor: &mut Cursor<'_>) -> Option<SpanId> {
    cursor.take_punct(":").or_else(|| cursor.take_foreign_word(&["where", "if", "when"], ":"))
}

/// An entity, or the path of a list
fn collection(cursor: &mut Cursor<'_>) -> Parsed<PathDecl> {
    if cursor.peek_any_word().is_none() {
        return Err(cursor.expected("an entity or a list").into());
    }
    operand::path(cursor)
}

/// Refuses a list where only an entity can stand.
pub(super) fn entity_only(collection: &PathDecl) -> Parsed<Name> {
    collection.bare().cloned().ok_or_else(|| {
        let problem = Diagnostic::new(Code::Syntax, collection.first().at, "expected an entity, found a value");
        problem.help(format!("select the rows by their keys: `x in Entity: x.key in {collection}`")).into()
    })
}

/// Returns true if a path with several parts is next. After `in`, that is a list and not a state.
fn is_list_next(cursor: &Cursor<'_>) -> bool {
    cursor.is_followed_by('.')
        || bindings::is_next(cursor)
        || cursor.peek_bare_input()
        || matches!(cursor.peek_second(), Some(TokenTree::Group(key)) if key.delimiter() == Delimiter::Bracket)
}

/// `A` or `{A, B}`
pub(super) fn states(cursor: &mut Cursor<'_>) -> Parsed<Vec<Name>> {
    let Some(group) = cursor.take_group(Delimiter::Brace).or_else(|| foreign::states(cursor)) else {
        let mut states = vec![cursor.name("a state, or `{` and states")?];
        while !cursor.is_followed_by('|') && cursor.take_punct("|").is_some() {
            states.push(cursor.name("a state")?);
        }
        return Ok(states);
    };
    Ok(entity::names(&mut Cursor::inside(cursor.parser(), &group), "a state"))
}

/// `path is some`, `row in {A, B}`, `a == b`, or a Boolean operand alone
fn comparison(cursor: &mut Cursor<'_>) -> Parsed<ConditionDecl> {
    let first = match operand::term(cursor)? {
        Operand::Path(path) => match path_test(cursor, path)? {
            PathTest::Condition(condition) => return Ok(condition),
            PathTest::Missing(path) => Operand::Path(path),
        },
        other if let Some(at) = cursor.take_word("is") => {
            return Ok(other.has(at, if presence(cursor)? { Constructor::Some } else { Constructor::None }));
        }
        other => other,
    };
    compared(cursor, first)
}

/// Continues after the first term of a comparison, or of a Boolean operand alone.
fn compared(cursor: &mut Cursor<'_>, first: Operand) -> Parsed<ConditionDecl> {
    let left = operand::operand_from(cursor, first)?;
    if let Some(at) = cursor.take_word("in") {
        if cursor.peek_any_word().is_none() {
            return Err(cursor
                .expected("a field that is a list or a set")
                .help("to test for one of several constants, write `a == 1 || a == 2`")
                .into());
        }
        return Ok(ConditionDecl::Member(left, at, operand::path(cursor)?));
    }
    if let Some(between) = foreign::between(cursor, &left)? {
        return Ok(between);
    }
    let operator = foreign::comparison(cursor)
        .or_else(|| COMPARISONS.into_iter().find_map(|(text, op)| cursor.take_punct(text).map(|at| (op, at))));
    match operator {
        Some((op, at)) => Ok(ConditionDecl::Compare(op, at, left, operand::operand(cursor)?)),
        None => Ok(left.into_condition()),
    }
}

/// The result of looking for a test after a path.
enum PathTest {
    Condition(ConditionDecl),
    /// No test follows; the path is returned.
    Missing(PathDecl),
}

/// `path is some`, `path is none`, `basis is gone`, `row in {A, B}`
fn path_test(cursor: &mut Cursor<'_>, path: PathDecl) -> Parsed<PathTest> {
    if let Some(condition) = foreign::path_test(cursor, &path)? {
        return Ok(PathTest::Condition(condition));
    }
    if cursor.take_word("is").or_else(|| cursor.take_foreign_word(&["is"], "is")).is_some() {
        if let (Some(row), Some(at)) = (path.bare(), cursor.take_word("gone")) {
            return basis_is_gone(row, at).map(PathTest::Condition);
        }
        return Ok(PathTest::Condition(ConditionDecl::Is(path, presence(cursor)?)));
    }
    if path.names.len() == 1
        && let Some(at) = cursor.take_word("in")
    {
        return Ok(PathTest::Condition(if is_list_next(cursor) {
            ConditionDecl::Member(Operand::Path(path), at, operand::path(cursor)?)
        } else {
            cursor.parser().in_states(Some(path), at, FromStates::Named(states(cursor)?))
        }));
    }
    Ok(PathTest::Missing(path))
}

/// `some` (true) or `none` (false), after `is`
fn presence(cursor: &mut Cursor<'_>) -> Parsed<bool> {
    let word = [("some", true), ("none", false)].into_iter().find(|(word, _)| cursor.take_word(word).is_some());
    word.map(|(_, some)| some)
        .or_else(|| foreign::presence(cursor))
        .ok_or_else(|| cursor.expected("`some` or `none`").into())
}

/// The help for a condition that asks whether its own row has been deleted.
pub(crate) const INSTEAD_OF_DELETED: &str = "a deleted row has met every goal, so `leads to false` says that the row \
                                             gets deleted; to test for a row, write `Entity[key] is none`";

/// `basis is gone`. No other row has this test.
fn basis_is_gone(row: &Name, at: SpanId) -> Parsed<ConditionDecl> {
    if row.text == "basis" {
        return Ok(ConditionDecl::Gone(at));
    }
    let problem = Diagnostic::new(Code::Syntax, at, format!("`{row} is gone` is not a condition"));
    let help = match row.as_str() {
        "before" | "after" => format!("write `{row} is none`, in a rule about `every step of`"),
        _ => INSTEAD_OF_DELETED.to_owned(),
    };
    Err(Box::new(problem.help(help)))
}

/// `x in collection` or `x in collection: condition`
pub(super) fn rows(cursor: &mut Cursor<'_>) -> Parsed<(Name, PathDecl, Option<ConditionDecl>)> {
    let row = cursor.name("a name for the row")?;
    cursor.parser().check_free(&row)?;
    cursor.word("in")?;
    let collection = collection(cursor)?;
    let condition = match take_colon(cursor) {
        Some(_) => Some(cursor.parser().locals.scoped(|| condition(cursor))?),
        None => None,
    };
    Ok((row, collection, condition))
}
