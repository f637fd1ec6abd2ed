//! Conditions. `implies` binds loosest, then `||`, `&&`, `!`; comparisons bind tightest.

mod foreign;
pub(super) mod patterns;

use super::cursor::Cursor;
use super::recovery::is_punct;
use super::{Parsed, bindings, command, entity, methods, operand};
use crate::ast::{ConditionDecl, FromStates, Operand, PathDecl, Quantifier};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Comparison, ListQuery, Name, SpanId};
use proc_macro2::{Delimiter, TokenTree};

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
        let premise = disjunction(cursor)?;
        if cursor.take_word("implies").is_none() {
            return Ok(premise);
        }
        let conclusion = disjunction(cursor)?;
        if cursor.peek_word("implies") {
            let problem = Diagnostic::new(Code::Syntax, cursor.location(), "a second `implies` needs parentheses");
            return Err(problem.help("write `a implies (b implies c)` or `(a implies b) implies c`").into());
        }
        Ok(ConditionDecl::Implies(Box::new(premise), Box::new(conclusion)))
    })
}

/// `a || b || c`
fn disjunction(cursor: &mut Cursor<'_>) -> Parsed<ConditionDecl> {
    chain(cursor, ("||", "or"), conjunction, ConditionDecl::Any)
}

/// `a && b && c`
fn conjunction(cursor: &mut Cursor<'_>) -> Parsed<ConditionDecl> {
    chain(cursor, ("&&", "and"), negation, ConditionDecl::All)
}

/// Parses `part operator part operator ...`. A chain of one part is that part. `word` is the operator in SQL.
fn chain(
    cursor: &mut Cursor<'_>,
    (operator, word): (&str, &str),
    part: fn(&mut Cursor<'_>) -> Parsed<ConditionDecl>,
    join: fn(Vec<ConditionDecl>) -> ConditionDecl,
) -> Parsed<ConditionDecl> {
    let first = part(cursor)?;
    let mut parts = vec![first];
    while cursor.take_punct(operator).or_else(|| cursor.take_foreign_word(&[word], operator)).is_some() {
        parts.push(part(cursor)?);
    }
    Ok(if parts.len() == 1 { parts.remove(0) } else { join(parts) })
}

/// `!a`
fn negation(cursor: &mut Cursor<'_>) -> Parsed<ConditionDecl> {
    if let Some(at) = cursor.take_punct("!").or_else(|| foreign::not(cursor)) {
        let operator = cursor.rest().iter().position(|token| "=<>".chars().any(|symbol| is_punct(token, symbol)));
        let after_operator = operator.map(|position| cursor.rest().len() - position);
        let inner = Box::new(cursor.parser().nested(cursor, negation)?);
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
        Some(at) => Err(compared_conditions(at).into()),
        None => Ok(test),
    }
}

fn compared_conditions(at: SpanId) -> Diagnostic {
    let problem = Diagnostic::new(Code::Syntax, at, "a condition cannot be compared");
    problem.help("for `a == b`, write `(a implies b) && (b implies a)`")
}

/// `(condition)`, `absent`, `present`, `elsewhere`, `in {A, B}`, `all row in Entity: condition` or a comparison
fn atom(cursor: &mut Cursor<'_>) -> Parsed<ConditionDecl> {
    if let Some(test) = patterns::take_test(cursor)? {
        return Ok(test);
    }
    if let Some(group) = cursor.take_group(Delimiter::Parenthesis) {
        let mut inside = Cursor::inside(cursor.parser(), &group);
        let inner = condition(&mut inside)?;
        inside.end("`)`")?;
        return match inner {
            // `(a + b) * c < d`
            ConditionDecl::Operand(first) => {
                let first = methods::calls(cursor, first)?;
                let first = methods::casts(cursor, first)?;
                compared(cursor, first)
            }
            condition => Ok(condition),
        };
    }
    if let Some(named) = bindings::take_condition(cursor)? {
        return Ok(named);
    }
    if cursor.peek_bare_input() && (cursor.peek_word("present") || cursor.peek_word("absent")) {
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
        return Ok(ConditionDecl::Quantified(quantifier, Box::new(condition(cursor)?)));
    }
    comparison(cursor)
}

/// `all x in collection:`, `some x in collection:` or `first x in list:`
pub(super) fn quantifier(cursor: &mut Cursor<'_>) -> Parsed<Option<Quantifier>> {
    // `first in Open` tests a row of this name.
    let has_name = matches!(cursor.peek_second(), Some(TokenTree::Ident(name)) if name != "in");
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
    cursor.parser().bindings.check_free(&name)?;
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
        while cursor.parser().is_machine.get() && !cursor.is_followed_by('|') && cursor.take_punct("|").is_some() {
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
        Some((_, at)) if cursor.peek_group(Delimiter::Parenthesis) && command::is_condition(&cursor.rest()[..1]) => {
            Err(compared_conditions(at).into())
        }
        Some((op, at)) => Ok(ConditionDecl::Compare(op, at, left, operand::operand(cursor)?)),
        None => Ok(ConditionDecl::Operand(left)),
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
    if cursor.peek_method()
        && path.key.is_none()
        && let Some(test) = patterns::take_ascii_test(cursor, &Operand::Path(path.clone()))
    {
        return Ok(PathTest::Condition(test));
    }
    if let Some(condition) = foreign::path_test(cursor, &path)? {
        return Ok(PathTest::Condition(condition));
    }
    if cursor.take_word("is").or_else(|| cursor.take_foreign_word(&["is"], "is")).is_some() {
        if let (Some(row), Some(at)) = (path.bare(), cursor.take_word("gone")) {
            return basis_is_gone(row, at).map(PathTest::Condition);
        }
        let some = if cursor.take_word("some").is_some() {
            true
        } else if cursor.take_word("none").is_some() {
            false
        } else {
            foreign::presence(cursor).ok_or_else(|| cursor.expected("`some` or `none`"))?
        };
        return Ok(PathTest::Condition(ConditionDecl::Is(path, some)));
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
    cursor.parser().bindings.check_free(&row)?;
    cursor.word("in")?;
    let collection = collection(cursor)?;
    let condition = match take_colon(cursor) {
        Some(_) => Some(condition(cursor)?),
        None => None,
    };
    Ok((row, collection, condition))
}
