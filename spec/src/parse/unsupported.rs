//! The Rust that a declaration does not have. Each form is reported by its name, with a way round it.

use super::Parsed;
use super::cursor::Cursor;
use super::recovery::is_punct;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Name, SpanId};
use proc_macro2::{Delimiter, TokenTree};

const INSTEAD_OF_LOOP: &str =
    "write `list.iter().all(|x| ...)`, `any`, `filter` or `sum`, or take one transition for each round";
const INSTEAD_OF_FRACTION: &str = "compute with integers in a smaller unit, such as thousandths";

const AS_INPUT: &str = "compute it in your own code, and pass the result as an input";

fn refusal(at: SpanId, what: &str, help: &str) -> Diagnostic {
    Diagnostic::new(Code::Syntax, at, format!("{what} not supported")).help(help)
}

/// Refuses the expressions of Rust that start like no value of a declaration.
pub(super) fn refuse_expression(cursor: &Cursor<'_>) -> Parsed<()> {
    let starts_more =
        cursor.peek_second().is_some_and(|second| !matches!(second, TokenTree::Punct(it) if it.as_char() != '-'));
    let (what, help) = match (cursor.peek_any_word().as_deref(), cursor.peek()) {
        (Some("for" | "while" | "loop"), _) if starts_more => ("loops are", INSTEAD_OF_LOOP),
        (Some("return"), _) if starts_more => (
            "a `return` within an expression is",
            "in a function, write `if condition { return value; }` as a statement",
        ),
        (Some("unsafe" | "async" | "const"), _) if starts_more => ("such blocks are", AS_INPUT),
        (Some(name), _)
            if name != "vec"
                && cursor.is_followed_by('!')
                && matches!(cursor.rest().get(2), Some(TokenTree::Group(_))) =>
        {
            let help = match name {
                _ if name.contains("assert") => "state it in a guard, or as a rule with `always`",
                _ => "the macros are `matches!`, `vec!`, `unreachable!` and `panic!`; pass any other value as an input",
            };
            return Err(refusal(cursor.location(), &format!("the macro `{name}!` is"), help).into());
        }
        (_, Some(token)) if is_punct(token, '|') => ("a closure as a value is", "declare a function with `fn`"),
        (_, Some(TokenTree::Literal(_)))
            if let Some(syn::Lit::Float(number)) = cursor.peek_literal()
                && !number.base10_digits().ends_with('.') =>
        {
            ("fractions are", INSTEAD_OF_FRACTION)
        }
        _ => return Ok(()),
    };
    Err(refusal(cursor.location(), what, help).into())
}

/// Refuses the operators of Rust that can follow a value, and that a declaration lacks.
pub(super) fn refuse_postfix(cursor: &Cursor<'_>) -> Parsed<()> {
    let (what, help) = match cursor.rest() {
        [mark, ..] if is_punct(mark, '?') => ("`?` is", "write `match`, `if let` or `and_then`"),
        [dot, TokenTree::Ident(word), ..] if is_punct(dot, '.') && word == "await" => ("`await` is", AS_INPUT),
        _ => return Ok(()),
    };
    Err(refusal(cursor.location(), what, help).into())
}

/// Refuses the types of Rust that can follow `as`, and that a declaration does not compute with.
pub(super) fn refuse_cast(cursor: &Cursor<'_>) -> Parsed<()> {
    let (what, help) = match cursor.peek_any_word().as_deref() {
        Some("f32" | "f64") => ("fractions are", INSTEAD_OF_FRACTION),
        Some("u128" | "i128") => ("integers of 128 bits are", "remove the cast: intermediate results are exact"),
        Some("char") => ("`char` is", "compare the number, as in `byte == b'a'`"),
        _ => return Ok(()),
    };
    Err(refusal(cursor.location(), what, help).into())
}

/// The error for `(x, _) | (_, x) if x > 5`, where Rust would try the guard with each alternative that matches.
pub(super) fn guard_of_alternatives(at: SpanId) -> Diagnostic {
    refusal(at, "a guard after alternatives that bind a name and can both match is", "write one arm for each")
}

/// The error for a part of a list, as in `list[1..]`.
pub(super) fn slice(at: SpanId) -> Diagnostic {
    refusal(at, "slices are", "select the elements by their index: `list.iter().enumerate().filter(|(i, x)| ...)`")
}

/// The error for a call such as `crate::crc(a)`, whose result has no known type.
pub(super) fn foreign_call(at: SpanId, path: &str) -> Diagnostic {
    let name = path.rsplit("::").next().unwrap_or(path);
    Diagnostic::new(Code::Syntax, at, format!("`{path}` has no signature here"))
        .help(format!("declare it in the machine: `fn {name}(a: Type) -> Type = {path};`, and call `{name}`"))
}

/// The error for a call of the author's Rust code in a place that is no transition, or that a step can evaluate often.
pub(crate) fn misplaced_call(at: SpanId) -> Diagnostic {
    Diagnostic::new(
        Code::Syntax,
        at,
        "a Rust function can only be called in a transition without `due`, and in no closure or function",
    )
    .help(format!("call it in the transition itself, or {AS_INPUT}"))
}

/// The error for `#[cfg(...)]`.
pub(super) fn configuration(at: SpanId) -> Diagnostic {
    refusal(
        at,
        "`cfg` is",
        "pass `cfg!(...)` to `new` as a `bool` field, and test that in a guard: the check then covers both builds",
    )
}

/// The error for `let mut` and for an assignment.
pub(super) fn mutation(at: SpanId) -> Diagnostic {
    refusal(at, "variables that change are", "bind the new value with another `let`; only `set` changes a field")
}

/// The error for what follows the value of a block.
pub(super) fn statement(cursor: &Cursor<'_>) -> Diagnostic {
    match cursor.rest() {
        [end] if is_punct(end, ';') => cursor.expected("`}`").help("remove the `;`: the block needs this value"),
        [operator, equals, ..] if is_punct(operator, '=') || is_punct(equals, '=') => mutation(cursor.location()),
        [end, ..] if is_punct(end, ';') => {
            refusal(cursor.location(), "statements other than `let` are", "only `set` and `emit` have effects")
        }
        _ => cursor.expected("`}`"),
    }
}

/// Refuses `<T>` after the name of one of `items`.
pub(super) fn refuse_generics(cursor: &Cursor<'_>, items: &str) -> Parsed<()> {
    if !cursor.peek().is_some_and(|token| is_punct(token, '<')) {
        return Ok(());
    }
    let help = "name each type; only a `#[standalone]` machine can have type parameters";
    Err(refusal(cursor.location(), &format!("generic {items} are"), help).into())
}

/// Refuses `self` as a parameter.
pub(super) fn refuse_receiver(parameter: &Cursor<'_>, function: &Name) -> Parsed<()> {
    if !matches!(parameter.rest().last(), Some(TokenTree::Ident(word)) if word == "self") {
        return Ok(());
    }
    let help = format!("pass the fields as parameters, or write `let {function} = ...;`, which can read `self`");
    Err(refusal(parameter.location(), "methods are", &help).into())
}

/// Returns the error for an item of Rust that starts with this word.
pub(super) fn item(word: &str, at: SpanId) -> Option<Diagnostic> {
    let (what, help) = match word {
        "impl" | "trait" => {
            ("`impl` and `trait` are", "write it outside the declaration, or declare a function with `fn`")
        }
        "use" | "mod" | "extern" => ("imports and modules are", "name a Rust type with `type Name = path::Name;`"),
        "static" => ("`static` is", "write `const`"),
        "macro_rules" => ("macros are", "declare a function with `fn`"),
        _ => return None,
    };
    Some(refusal(at, what, help))
}

/// Refuses `..base` among the fields of a record.
pub(super) fn refuse_record_update(field: &Cursor<'_>) -> Parsed<()> {
    if !field.peek().is_some_and(|token| is_punct(token, '.')) {
        return Ok(());
    }
    Err(refusal(field.location(), "`..` in a record is", "give each field its value").into())
}

/// Refuses the types of Rust that start with no name.
pub(super) fn refuse_type(cursor: &Cursor<'_>) -> Parsed<()> {
    let (what, help) = match cursor.peek() {
        Some(token) if is_punct(token, '&') => (
            "references are",
            "name the owned type, such as `Vec<T>` or `String`; an input of a `#[standalone]` machine can be `&[u8]` or `&str`",
        ),
        Some(TokenTree::Group(it)) if it.delimiter() == Delimiter::Parenthesis => {
            ("the types of tuples are", "declare a `record`")
        }
        Some(TokenTree::Ident(word)) if word == "dyn" || word == "impl" => (
            "traits as types are",
            "a state of a `#[standalone]` machine can own such a value, after `type Name = Box<dyn Trait>;`",
        ),
        _ => return Ok(()),
    };
    Err(refusal(cursor.location(), what, help).into())
}

/// Refuses `= 1` after a variant.
pub(super) fn refuse_discriminant(cursor: &Cursor<'_>) -> Parsed<()> {
    if !cursor.peek().is_some_and(|token| is_punct(token, '=')) {
        return Ok(());
    }
    Err(refusal(
        cursor.location(),
        "numbers for variants are",
        "declare a function with a `match` that gives each its number",
    )
    .into())
}
