//! Conditions as other languages spell them. Each function consumes and reports such a spelling if it is next.

use super::is_list_next;
use crate::ast::{ConditionDecl, Operand, PathDecl};
use crate::diagnostics::{Diagnostic, Edit};
use crate::foreign_words;
use crate::ir::{Comparison, ListQuery, Name, SpanId};
use crate::parse::cursor::Cursor;
use crate::parse::recovery::is_punct;
use crate::parse::{Parsed, command, operand};
use proc_macro2::{Delimiter, Group, TokenTree};

/// The words that can follow a row, an element or a variant in a valid condition.
const AFTER_NAME: [&str; 7] = ["in", "is", "implies", "leads", "forever", "from", "reads"];

/// Returns true if the token after the next one is a word, and the next one can therefore be no name.
fn is_before_new_word(cursor: &Cursor<'_>) -> bool {
    matches!(cursor.peek_second(), Some(TokenTree::Ident(second)) if !AFTER_NAME.iter().any(|word| second == word))
}

/// `not a`
pub(super) fn not(cursor: &mut Cursor<'_>) -> Option<SpanId> {
    let word = cursor.peek_any_word().filter(|word| word.eq_ignore_ascii_case("not"))?;
    let has_parentheses =
        matches!(cursor.peek_second(), Some(TokenTree::Group(group)) if group.delimiter() == Delimiter::Parenthesis);
    if is_before_new_word(cursor) || (has_parentheses && !cursor.parser().has_newtype(&word)) {
        cursor.take_foreign_word(&["not"], "!")
    } else {
        None
    }
}

/// `exists x in`, `forall x in`. Like the words of the language, this one is left for the caller to consume.
pub(super) fn quantifier(cursor: &Cursor<'_>) -> Option<ListQuery> {
    let word = cursor.peek_any_word()?;
    let (query, right) = match word.to_ascii_lowercase().as_str() {
        "exists" | "any" => (ListQuery::Some, "some"),
        "forall" | "every" | "each" | "for" => (ListQuery::All, "all"),
        _ => return None,
    };
    if !is_before_new_word(cursor) || !matches!(cursor.rest().get(2), Some(TokenTree::Ident(third)) if third == "in") {
        return None;
    }

    let at = cursor.location();
    cursor.parser().correct(
        at,
        format!("expected `{right}`, found `{word}`"),
        right,
        vec![Edit::replace(at, at, right)],
    );
    Some(query)
}

/// The error for `all a, b in Entity`, at its comma.
pub(super) fn several_names(cursor: &Cursor<'_>, query: &ListQuery, first: &Name) -> Diagnostic {
    let problem = cursor.expected("`in`");
    let word = match query {
        ListQuery::All => "all",
        ListQuery::Some => "some",
        _ => return problem,
    };
    let [_, TokenTree::Ident(second), TokenTree::Ident(_), TokenTree::Ident(entity), TokenTree::Punct(colon), ..] =
        cursor.rest()
    else {
        return problem;
    };
    if colon.as_char() != ':' {
        return problem;
    }

    let edit = Edit::replace(problem.at, problem.at, format!(" in {entity}: {word}"));
    problem.help(format!("write `{word} {first} in {entity}: {word} {second} in {entity}:`")).fix(vec![edit])
}

/// The error for a quantifier without its `:`, as in `all a in A, b in B`.
pub(super) fn missing_colon(cursor: &Cursor<'_>, query: &ListQuery) -> Diagnostic {
    let problem = cursor.expected("`:`");
    let word = match query {
        ListQuery::All if cursor.peek_comma() => "all",
        ListQuery::Some if cursor.peek_comma() => "some",
        _ => return problem,
    };

    let edit = Edit::replace(problem.at, problem.at, format!(": {word}"));
    problem.help(format!("each row has its own `{word}`: `{word} a in A: {word} b in B:`")).fix(vec![edit])
}

/// `exists Entity[key]`
pub(super) fn exists(cursor: &mut Cursor<'_>) -> Parsed<Option<ConditionDecl>> {
    let [TokenTree::Ident(word), TokenTree::Ident(_), TokenTree::Group(key), ..] = cursor.rest() else {
        return Ok(None);
    };
    if !word.to_string().eq_ignore_ascii_case("exists")
        || key.delimiter() != Delimiter::Bracket
        || !is_before_new_word(cursor)
    {
        return Ok(None);
    }

    let at = cursor.location();
    cursor.next();
    let row = operand::path(cursor)?;
    let edits =
        vec![Edit::replace(at, row.first().at, row.first().as_str()), Edit::after(cursor.last_location(), " is some")];
    cursor.parser().correct(at, "a row `is some` or `is none`", &format!("{row} is some"), edits);
    Ok(Some(ConditionDecl::Is(row, true)))
}

/// `(A, B)` or `[A, B]` after `in`
pub(super) fn states(cursor: &mut Cursor<'_>) -> Option<Group> {
    let group = cursor.take_group(Delimiter::Parenthesis).or_else(|| cursor.take_group(Delimiter::Bracket))?;
    let (open, close) = cursor.parser().brackets(&group);
    let edits = vec![Edit::replace(open, open, "{"), Edit::replace(close, close, "}")];
    cursor.parser().correct(open, "several states need braces", "{A, B}", edits);
    Some(group)
}

/// `===`, `!==`, `<>` or `=`
pub(super) fn comparison(cursor: &mut Cursor<'_>) -> Option<(Comparison, SpanId)> {
    // Before an effect, a single `=` was meant to be `=>`. In a block, it is an assignment.
    let is_single = match cursor.peek_second() {
        _ if cursor.rest().iter().any(|token| is_punct(token, ';')) => false,
        Some(TokenTree::Punct(second)) => !matches!(second.as_char(), '=' | '>' | '<'),
        Some(TokenTree::Ident(second)) => !command::EFFECTS.iter().any(|effect| second == effect),
        second => second.is_some(),
    };
    let spellings = [("===", Comparison::Eq), ("!==", Comparison::Ne), ("<>", Comparison::Ne)];
    let mut spellings = spellings.into_iter().chain(is_single.then_some(("=", Comparison::Eq)));
    spellings.find_map(|(text, comparison)| Some((comparison, cursor.take_foreign_punct(text, comparison.symbol())?)))
}

/// `between a and b`, after the value
pub(super) fn between(cursor: &mut Cursor<'_>, value: &Operand) -> Parsed<Option<ConditionDecl>> {
    // The help repeats the value, and only a path is printed as it was written.
    let (Operand::Path(path), Some(word)) = (value, cursor.peek_any_word()) else { return Ok(None) };
    if !word.eq_ignore_ascii_case("between") {
        return Ok(None);
    }
    let at = cursor.word(&word)?;
    let low = operand::operand(cursor)?;
    let and = cursor.take_word("AND").map_or_else(|| cursor.word("and"), Ok)?;
    let high = operand::operand(cursor)?;

    // The parentheses keep both comparisons under a `!` before them.
    let edits = vec![
        Edit::before(path.first().at, "("),
        Edit::replace(at, at, ">="),
        Edit::replace(and, and, format!("&& {value} <=")),
        Edit::after(cursor.last_location(), ")"),
    ];
    cursor.parser().correct(at, "there is no `between`", &format!("{value} >= {low} && {value} <= {high}"), edits);

    let compare = |comparison, end| ConditionDecl::Compare(comparison, at, value.clone(), end);
    Ok(Some(ConditionDecl::All(vec![compare(Comparison::Ge, low), compare(Comparison::Le, high)])))
}

/// `null`, `not null`, `absent` and the like, after `is`. Returns true if it asks for a value.
pub(super) fn presence(cursor: &mut Cursor<'_>) -> Option<bool> {
    let word = |token: Option<&TokenTree>| token.map(ToString::to_string).unwrap_or_default();
    let is_negated = word(cursor.peek()).eq_ignore_ascii_case("not");
    let last = word(if is_negated { cursor.peek_second() } else { cursor.peek() });
    let is_some = match last.as_str() {
        "some" | "Some" | "present" => !is_negated,
        absent if absent == "absent" || foreign_words::is_absent(absent) => is_negated,
        _ => return None,
    };

    let at = cursor.location();
    for _ in 0..=usize::from(is_negated) {
        cursor.next();
    }
    let right = if is_some { "some" } else { "none" };
    let edit = Edit::replace(at, cursor.last_location(), right);
    cursor.parser().correct(at, "a value `is some` or `is none`", &format!("is {right}"), vec![edit]);
    Some(is_some)
}

/// `not in A`, `.isEmpty()` or `.includes(a)`, after a path
pub(super) fn path_test(cursor: &mut Cursor<'_>, path: &PathDecl) -> Parsed<Option<ConditionDecl>> {
    if let [TokenTree::Ident(not), TokenTree::Ident(word), ..] = cursor.rest()
        && ((not == "not" && word == "in") || (not == "NOT" && word == "IN"))
    {
        return not_in(cursor, path).map(Some);
    }
    if !cursor.peek_method() {
        return Ok(None);
    }

    let parser = cursor.parser();
    let Some(TokenTree::Ident(found)) = cursor.peek_second().cloned() else { return Ok(None) };
    let Some((dot, arguments)) = cursor.take_method(&["isEmpty", "includes", "has"]) else { return Ok(None) };
    let right = if found == "isEmpty" { "is_empty" } else { "contains" };
    let at = parser.spans.add(found.span());
    parser.correct(at, format!("there is no method `{found}`"), right, vec![Edit::replace(at, at, right)]);

    Ok(Some(if found == "isEmpty" {
        ConditionDecl::Compare(Comparison::Eq, dot, operand::length(dot, path.clone()), Operand::integer(dot, 0))
    } else {
        ConditionDecl::Member(operand::in_parentheses(cursor, &arguments, operand::operand)?, dot, path.clone())
    }))
}

fn not_in(cursor: &mut Cursor<'_>, path: &PathDecl) -> Parsed<ConditionDecl> {
    let not = cursor.location();
    cursor.next();
    let at = cursor.location();
    cursor.next();
    let test = if is_list_next(cursor) || path.names.len() > 1 {
        ConditionDecl::Member(Operand::Path(path.clone()), at, operand::path(cursor)?)
    } else {
        ConditionDecl::In(Some(path.clone()), at, super::states(cursor)?)
    };

    let edits = vec![
        Edit::before(path.first().at, "!("),
        Edit::replace(not, at, "in"),
        Edit::after(cursor.last_location(), ")"),
    ];
    cursor.parser().correct(not, "there is no `not in`", &format!("!({path} in ...)"), edits);
    Ok(ConditionDecl::Not(Box::new(test)))
}
