//! Operands: paths, constants, numbers over rows, and arithmetic. `*`, `/` and `%` bind tighter than `+` and `-`.

use super::cursor::Cursor;
use super::literal::{literal, take_record_constant};
use super::recovery::is_punct;
use super::{Parsed, bindings, condition, methods, unknown_word};
use crate::ast::{
    Aggregate, AggregateDecl, ArithmeticDecl, Calendar, CalendarDecl, LiteralDecl, Operand, PathDecl, RecordDecl,
};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit};
use crate::ir::{Arithmetic, Name, SpanId};
use proc_macro2::{Delimiter, Group, TokenTree};

/// The maximum number of operators in one operand. It limits the depth of the syntax tree.
pub(super) const MAX_OPERATORS: usize = 100;

const SUMS: [(&str, Arithmetic); 2] = [("+", Arithmetic::Add), ("-", Arithmetic::Sub)];
const PRODUCTS: [(&str, Arithmetic); 3] = [("*", Arithmetic::Mul), ("/", Arithmetic::Div), ("%", Arithmetic::Rem)];
const FUNCTIONS: [(&str, Arithmetic); 2] = [("min", Arithmetic::Min), ("max", Arithmetic::Max)];
const CALENDAR: [(&str, Calendar); 2] = [("months", Calendar::Months), ("next", Calendar::Next)];

/// `a + b * c`, or a single term
pub(super) fn operand(cursor: &mut Cursor<'_>) -> Parsed<Operand> {
    let first = term(cursor)?;
    operand_from(cursor, first)
}

/// Continues an operand after its first term.
pub(super) fn operand_from(cursor: &mut Cursor<'_>, first: Operand) -> Parsed<Operand> {
    let mut operators = 0;
    let mut sum = product(cursor, first, &mut operators)?;
    while let Some((at, operator)) = take_operator(cursor, &SUMS, &mut operators)? {
        let next = term(cursor)?;
        let right = product(cursor, next, &mut operators)?;
        sum = arithmetic(operator, at, sum, right);
    }
    Ok(sum)
}

fn product(cursor: &mut Cursor<'_>, first: Operand, operators: &mut usize) -> Parsed<Operand> {
    let mut product = first;
    while let Some((at, operator)) = take_operator(cursor, &PRODUCTS, operators)? {
        product = arithmetic(operator, at, product, term(cursor)?);
    }
    Ok(product)
}

pub(super) fn arithmetic(operator: Arithmetic, at: SpanId, left: Operand, right: Operand) -> Operand {
    Operand::Arithmetic(Box::new(ArithmeticDecl { operator, at, left, right, is_euclidean: false }))
}

/// Creates `0 - value`.
pub(super) fn negative(at: SpanId, value: Operand) -> Operand {
    arithmetic(Arithmetic::Sub, at, Operand::Literal(at, LiteralDecl::Int(0)), value)
}

/// Consumes one of these operators if it is next.
fn take_operator(
    cursor: &mut Cursor<'_>,
    known: &[(&str, Arithmetic)],
    operators: &mut usize,
) -> Parsed<Option<(SpanId, Arithmetic)>> {
    // `->` and `+=` are other operators.
    if cursor.is_followed_by('>') || cursor.is_followed_by('=') {
        return Ok(None);
    }
    let found = known.iter().find_map(|(text, operator)| Some((cursor.take_punct(text)?, *operator)));
    if let Some((at, _)) = found {
        *operators += 1;
        if *operators > MAX_OPERATORS {
            return Err(too_many_operators(at).into());
        }
    }
    Ok(found)
}

pub(super) fn too_many_operators(at: SpanId) -> Diagnostic {
    Diagnostic::new(Code::NestingTooDeep, at, format!("more than {MAX_OPERATORS} operators in one value"))
        .help("split it up")
}

/// A primary with its methods, its sign and its casts. As in Rust, they apply in that order.
pub(super) fn term(cursor: &mut Cursor<'_>) -> Parsed<Operand> {
    let at = cursor.location();
    let value = if is_negated_value(cursor) {
        cursor.next();
        negative(at, with_methods(cursor)?)
    } else {
        with_methods(cursor)?
    };
    methods::casts(cursor, value)
}

/// Returns true before a minus that is no part of a literal or a constant.
fn is_negated_value(cursor: &Cursor<'_>) -> bool {
    match cursor.rest() {
        [minus, TokenTree::Group(_), ..] => is_punct(minus, '-'),
        [minus, TokenTree::Ident(word), ..] => {
            is_punct(minus, '-') && !cursor.parser().constants.borrow().contains(&word.to_string())
        }
        _ => false,
    }
}

/// A primary with its methods
fn with_methods(cursor: &mut Cursor<'_>) -> Parsed<Operand> {
    let at = cursor.location();
    let has_minus = cursor.peek().is_some_and(|token| is_punct(token, '-'));
    let mut value = primary(cursor, at)?;
    if has_minus && cursor.peek_method() {
        let problem = Diagnostic::new(Code::Syntax, at, "in Rust, this minus would apply to the result of the method");
        return Err(problem
            .help(format!("write `({value})` to negate the number, or subtract the result from 0"))
            .into());
    }
    if let Operand::Path(path) = &value
        && let Some((dot, _)) = cursor.take_method(&["len"])
    {
        let edits = vec![Edit::before(at, "len("), Edit::replace(dot, cursor.last_location(), ")")];
        cursor.parser().correct_rust(dot, "a value has no methods", &format!("len({path})"), edits);
        value = length(at, path.clone());
    }
    methods::calls(cursor, value)
}

/// A path, a literal, a record, an aggregate, `min(a, b)`, `Money(a)` or `(a + b)`
fn primary(cursor: &mut Cursor<'_>, at: SpanId) -> Parsed<Operand> {
    if let Some(named) = bindings::take_operand(cursor)? {
        return Ok(named);
    }
    if let Some(literal) = literal(cursor)? {
        return Ok(Operand::Literal(at, literal));
    }
    if let Some(group) = cursor.take_group(Delimiter::Parenthesis) {
        return in_parentheses(cursor, &group, operand);
    }
    if let Some(duration) = rust_duration(cursor, at)? {
        return Ok(duration);
    }
    if cursor.peek_second().is_some_and(is_parenthesized) || is_from(cursor) {
        return call(cursor, at);
    }
    record_value(cursor)?.map_or_else(|| path(cursor).map(Operand::Path), Ok)
}

/// `Duration::from_secs(n)` or `Duration::from_millis(n)`, if one is next
fn rust_duration(cursor: &mut Cursor<'_>, at: SpanId) -> Parsed<Option<Operand>> {
    let Some((ty, function)) = cursor.peek_qualified() else { return Ok(None) };
    let millis = match (&*ty, &*function) {
        ("Duration", "from_secs") => 1_000,
        ("Duration", "from_millis") => 1,
        _ => return Ok(None),
    };
    cursor.skip_qualified();
    let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
    let count = in_parentheses(cursor, &group, operand)?;
    Ok(Some(arithmetic(Arithmetic::Mul, at, count, Operand::Literal(at, LiteralDecl::Duration(millis)))))
}

/// Returns true before `u32::from`, which means `u32`.
fn is_from(cursor: &Cursor<'_>) -> bool {
    cursor.peek_qualified().is_some_and(|(_, function)| function == "from")
}

/// Creates `len(list)`.
pub(super) fn length(at: SpanId, list: PathDecl) -> Operand {
    Operand::Conversion(Name { text: "len".to_owned(), at }, Box::new(Operand::Path(list)))
}

/// `now()` or `Some(a)`, after the name
fn foreign_call(cursor: &mut Cursor<'_>, name: &Name, group: &Group) -> Parsed<Option<Operand>> {
    let parser = cursor.parser();
    if name.text.eq_ignore_ascii_case("now") && group.stream().is_empty() {
        parser.correct(
            name.at,
            "`now` is not a function",
            "now",
            vec![Edit::replace(name.at, cursor.last_location(), "now")],
        );
        return Ok(Some(Operand::Path(PathDecl::of(vec![Name { text: "now".to_owned(), at: name.at }]))));
    }
    if name.text != "Some" || parser.has_newtype("Some") {
        return Ok(None);
    }

    let value = in_parentheses(cursor, group, operand)?;
    let (open, close) = parser.brackets(group);
    let edits = match value {
        Operand::Arithmetic(_) => vec![Edit::replace(name.at, name.at, "")],
        _ => vec![Edit::replace(name.at, open, ""), Edit::replace(close, close, "")],
    };
    parser.correct_rust(name.at, "a value that is present needs no `Some`", &value.to_string(), edits);
    Ok(Some(value))
}

/// `PersonId { tenant, name = input.user }` or the name of such a constant, if one is next
pub(super) fn record_value(cursor: &mut Cursor<'_>) -> Parsed<Option<Operand>> {
    if !cursor.peek_record() {
        return Ok(take_record_constant(cursor));
    }
    let name = cursor.name("a record")?;
    let body = cursor.group(Delimiter::Brace, "`{` and the fields")?;

    let parser = cursor.parser();
    let mut fields = Vec::new();
    for mut piece in Cursor::inside(parser, &body).split_fields() {
        fields.push(parser.nested(&mut piece, field_value)?);
        piece.finish()?;
    }
    Ok(Some(Operand::Record(Box::new(RecordDecl { name, fields, selects_rows: false }))))
}

/// `name = input.user`, `name = none`, or `name` for `name = input.name`
fn field_value(cursor: &mut Cursor<'_>) -> Parsed<(Name, Option<Operand>)> {
    let field = cursor.name("a field")?;
    if cursor.take_assignment().is_none() {
        if let Some(named) = bindings::expand_operand(cursor.parser(), &field)? {
            return Ok((field, Some(named)));
        }
        let names = vec![Name { text: "input".to_owned(), at: field.at }, field.clone()];
        return Ok((field, Some(Operand::Path(PathDecl::of(names)))));
    }
    if cursor.take_word("none").is_some() {
        return Ok((field, None));
    }
    Ok((field, Some(operand(cursor)?)))
}

/// Parses the whole text in parentheses, one nesting level deeper.
pub(super) fn in_parentheses<T>(
    cursor: &mut Cursor<'_>,
    group: &Group,
    parse: impl FnOnce(&mut Cursor<'_>) -> Parsed<T>,
) -> Parsed<T> {
    let mut inside = Cursor::inside(cursor.parser(), group);
    let parsed = cursor.parser().nested(&mut inside, parse)?;
    inside.end("`)`")?;
    Ok(parsed)
}

/// `count(...)`, `sum(...)`, `unique(...)`, `min(a, b)`, `max(a, b)`, `months(a, n)`, `next(a, d)`, or a conversion
/// such as `Money(a)`
fn call(cursor: &mut Cursor<'_>, at: SpanId) -> Parsed<Operand> {
    for (word, function) in [("count", Aggregate::Count), ("sum", Aggregate::Sum), ("unique", Aggregate::Unique)] {
        if cursor.take_word(word).is_some() {
            return aggregate(cursor, function, at).map(|aggregate| Operand::Aggregate(Box::new(aggregate)));
        }
    }
    let name = cursor.name("a value")?;
    if cursor.take_punct("::").is_some() {
        cursor.word("from")?;
    }
    let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
    if let Some(value) = foreign_call(cursor, &name, &group)? {
        return Ok(value);
    }
    let function = FUNCTIONS.iter().find(|(word, _)| *word == name.text);
    in_parentheses(cursor, &group, |inside| {
        let first = operand(inside)?;
        // Before a single value, these words are declared types.
        if let Some((_, function)) = CALENDAR.into_iter().find(|(word, _)| *word == name.text && inside.peek_comma()) {
            let step = second_argument(inside)?;
            return Ok(Operand::Calendar(Box::new(CalendarDecl { function, name, anchor: first, step })));
        }
        let Some((_, operator)) = function else {
            if inside.peek_comma() {
                let message = format!("`{name}` is not a function of two values");
                if name.text == "clamp" {
                    let help = "`clamp` is a method: write `x.clamp(low, high)`";
                    return Err(Diagnostic::new(Code::Syntax, name.at, message).help(help).into());
                }
                return Err(
                    unknown_word(&name.text, name.at, message, "functions", &["min", "max", "months", "next"]).into()
                );
            }
            return Ok(Operand::Conversion(inside.parser().number_type(name), Box::new(first)));
        };
        Ok(arithmetic(*operator, at, first, second_argument(inside)?))
    })
}

/// `, b`
pub(super) fn second_argument(cursor: &mut Cursor<'_>) -> Parsed<Operand> {
    cursor.punct(",")?;
    let second = operand(cursor)?;
    cursor.take_punct(",");
    Ok(second)
}

fn is_parenthesized(token: &TokenTree) -> bool {
    matches!(token, TokenTree::Group(group) if group.delimiter() == Delimiter::Parenthesis)
}

/// `(row in Entity: condition)` after `count`, `(row.field for row in Entity: condition)` after `sum` and `unique`
fn aggregate(cursor: &mut Cursor<'_>, function: Aggregate, at: SpanId) -> Parsed<AggregateDecl> {
    let group = cursor.group(Delimiter::Parenthesis, "`(` and the rows")?;
    let mut inside = Cursor::inside(cursor.parser(), &group);
    let (value, widened_to) = match function {
        Aggregate::Count => (None, None),
        Aggregate::Unique => (Some(path(&mut inside)?), None),
        Aggregate::Sum => summand(&mut inside).map(|(value, ty)| (Some(value), ty))?,
    };
    if value.is_some() {
        inside.word("for")?;
    }
    let (row, collection, condition) = condition::rows(&mut inside)?;
    inside.end("`)`")?;
    Ok(AggregateDecl { function, at, value, widened_to, row, collection, condition })
}

/// `x.size`, `x.size as u32` or `u32::from(x.size)`. Also returns that type.
fn summand(cursor: &mut Cursor<'_>) -> Parsed<(PathDecl, Option<Name>)> {
    let parser = cursor.parser();
    if is_from(cursor) {
        let ty = parser.number_type(cursor.name("a type")?);
        cursor.punct("::")?;
        cursor.word("from")?;
        let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
        return Ok((in_parentheses(cursor, &group, path)?, Some(ty)));
    }
    let value = path(cursor)?;
    let ty = cursor.take_word("as").map(|_| cursor.name("an integer type")).transpose()?;
    Ok((value, ty.map(|ty| parser.number_type(ty))))
}

/// `input.a.b`, `Worker[input.worker].a`, or one word
pub(super) fn path(cursor: &mut Cursor<'_>) -> Parsed<PathDecl> {
    if let Some(named) = bindings::take_path(cursor)? {
        return Ok(named);
    }

    let is_input = cursor.peek_bare_input();
    let mut names = vec![cursor.any_name("a value")?];
    let start = names[0].at;
    let mut qualifier = None;
    if is_input {
        names.insert(0, Name { text: "input".to_owned(), at: start });
    } else if let Some(colons) = cursor.take_punct("::") {
        let ty = std::mem::replace(&mut names[0], cursor.name("a variant")?);
        if cursor.parser().vocabulary.borrow().variants.contains(&format!("{ty}::{}", names[0])) {
            qualifier = Some(Box::new(ty));
        } else {
            let message = "a variant or a state is named without its type";
            cursor.parser().correct(start, message, names[0].as_str(), vec![Edit::replace(start, colons, "")]);
        }
    }
    let key = match cursor.take_group(Delimiter::Bracket) {
        Some(_) if is_input => return Err(no_index(cursor.last_location()).into()),
        Some(group) => Some(Box::new(row_key(cursor, &group)?)),
        None => None,
    };
    while cursor.take_dot_of_field() {
        names.push(cursor.name("a field")?);
    }
    if cursor.parser().is_machine.get() && cursor.peek_group(Delimiter::Bracket) {
        return Err(no_index(cursor.location()).into());
    }
    Ok(PathDecl { key, names, qualifier })
}

fn no_index(at: SpanId) -> Diagnostic {
    let problem = Diagnostic::new(Code::Syntax, at, "a list has no index");
    problem.help("test its head with `first x in list: ...`, or keep the element in a field")
}

/// The key of a row inside the brackets of `Entity[...]`.
pub(super) fn row_key(cursor: &mut Cursor<'_>, group: &Group) -> Parsed<Operand> {
    let mut inside = Cursor::inside(cursor.parser(), group);
    let key = cursor.parser().nested(&mut inside, operand)?;
    inside.end_of_key()?;
    Ok(key)
}
