//! Operands: paths, constants, numbers over rows, and arithmetic. The operators have the precedence of Rust.

use super::cursor::{Cursor, without_raw};
use super::literal::{constant, take_record_constant};
use super::recovery::is_punct;
use super::rust_calls;
use super::{
    Parsed, Parser, bindings, command, condition, constant_types, control, methods, pattern, unknown_word, unsupported,
};
use crate::ast::{
    Aggregate, AggregateDecl, ArithmeticDecl, BitOperator, Calendar, CalendarDecl, CompoundForm, Constructor,
    LiteralDecl, Operand, PathDecl, RecordDecl, ValueDecl, nth_field,
};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit};
use crate::ir::{Arithmetic, BitOperation, Name, SpanId};
use proc_macro2::{Delimiter, Group, Spacing, TokenTree};

/// The maximum number of operators in one operand. It limits the depth of the syntax tree.
pub(super) const MAX_OPERATORS: usize = 100;

/// The binary operators, from the loosest to the tightest.
const LEVELS: [&[(&str, Operator)]; 6] = [
    &[("|", Operator::Bits(BitOperator::Each(BitOperation::Or)))],
    &[("^", Operator::Bits(BitOperator::Each(BitOperation::Xor)))],
    &[("&", Operator::Bits(BitOperator::Each(BitOperation::And)))],
    &[("<<", Operator::Bits(BitOperator::Left)), (">>", Operator::Bits(BitOperator::Right))],
    &[("+", Operator::Arithmetic(Arithmetic::Add)), ("-", Operator::Arithmetic(Arithmetic::Sub))],
    &[
        ("*", Operator::Arithmetic(Arithmetic::Mul)),
        ("/", Operator::Arithmetic(Arithmetic::Div)),
        ("%", Operator::Arithmetic(Arithmetic::Rem)),
    ],
];

/// The level of `+` and `-`.
const SUMS: usize = 4;

/// The most elements of an array.
pub(super) const MAX_LENGTH: i128 = 256;

const FUNCTIONS: [(&str, Arithmetic); 2] = [("min", Arithmetic::Min), ("max", Arithmetic::Max)];
const CALENDAR: [(&str, Calendar); 2] = [("months", Calendar::Months), ("next", Calendar::Next)];

#[derive(Clone, Copy)]
enum Operator {
    Arithmetic(Arithmetic),
    Bits(BitOperator),
}

impl Operator {
    fn apply(self, parser: &Parser<'_>, at: SpanId, mut left: Operand, right: Operand) -> Operand {
        if matches!(self, Self::Bits(BitOperator::Left | BitOperator::Right)) {
            constant_types::restore(parser, &mut left);
        }
        match self {
            Self::Arithmetic(operator) => arithmetic(operator, at, left, right),
            Self::Bits(operator) => CompoundForm::Bits(operator, left, right).at(at),
        }
    }
}

/// `a | b + c * d`, or a single term
pub(super) fn operand(cursor: &mut Cursor<'_>) -> Parsed<Operand> {
    let first = term(cursor)?;
    operand_from(cursor, first)
}

/// Continues an operand after its first term.
pub(super) fn operand_from(cursor: &mut Cursor<'_>, first: Operand) -> Parsed<Operand> {
    operations(cursor, first, 0, &mut 0)
}

/// An operand without operations on bits
pub(super) fn sum(cursor: &mut Cursor<'_>) -> Parsed<Operand> {
    let first = term(cursor)?;
    operations(cursor, first, SUMS, &mut 0)
}

/// Applies the operators of a level, and the tighter ones, that follow a value.
fn operations(cursor: &mut Cursor<'_>, mut value: Operand, loosest: usize, operators: &mut usize) -> Parsed<Operand> {
    while let Some((at, level, operator)) = take_operator(cursor, loosest) {
        *operators += 1;
        if *operators > MAX_OPERATORS {
            return Err(too_many_operators(at).into());
        }
        let next = term(cursor)?;
        value = operator.apply(cursor.parser(), at, value, operations(cursor, next, level + 1, operators)?);
    }
    Ok(value)
}

/// `+= 1`, `|= 2` or the like, if that is next. Returns the new value.
pub(super) fn compound_assignment(cursor: &mut Cursor<'_>, old: &Operand) -> Parsed<Option<Operand>> {
    let found = LEVELS
        .concat()
        .into_iter()
        .find_map(|(text, operator)| Some((cursor.take_punct(&format!("{text}="))?, operator)));
    found
        .map(|(at, operator)| Ok(operator.apply(cursor.parser(), at, old.clone(), control::expression(cursor)?)))
        .transpose()
}

pub(super) fn arithmetic(operator: Arithmetic, at: SpanId, left: Operand, right: Operand) -> Operand {
    Operand::Arithmetic(Box::new(ArithmeticDecl { operator, at, left, right, is_euclidean: false }))
}

/// Creates `0 - value`.
pub(super) fn negative(at: SpanId, value: Operand) -> Operand {
    arithmetic(Arithmetic::Sub, at, Operand::Literal(at, LiteralDecl::Int(0)), value)
}

/// Consumes an operator of this level or a tighter one, if it is next.
fn take_operator(cursor: &mut Cursor<'_>, loosest: usize) -> Option<(SpanId, usize, Operator)> {
    let TokenTree::Punct(first) = cursor.peek()? else { return None };
    let is_shift = matches!(first.as_char(), '<' | '>');
    // `->`, `+=`, `&&` and `||` are other operators.
    let is_other = match cursor.rest().get(1 + usize::from(is_shift)) {
        Some(TokenTree::Punct(next)) => {
            matches!(next.as_char(), '>' | '=')
                || matches!(
                    (first.as_char(), next.as_char(), first.spacing()),
                    ('&', '&', Spacing::Joint) | ('|', '|', _)
                )
        }
        _ => false,
    };
    if is_other {
        return None;
    }
    let mut operators = (loosest..LEVELS.len()).flat_map(|level| LEVELS[level].iter().map(move |it| (level, it)));
    operators.find_map(|(level, (text, operator))| Some((cursor.take_punct(text)?, level, *operator)))
}

pub(super) fn too_many_operators(at: SpanId) -> Diagnostic {
    Diagnostic::new(Code::NestingTooDeep, at, format!("more than {MAX_OPERATORS} operators in one value"))
        .help("split it up")
}

/// A primary with its methods, its sign and its casts. As in Rust, they apply in that order.
pub(super) fn term(cursor: &mut Cursor<'_>) -> Parsed<Operand> {
    let value = signed(cursor)?;
    methods::casts(cursor, value)
}

/// A primary with its methods, after any `-` and `!`. There are no references, so `&` and `*` have no effect.
fn signed(cursor: &mut Cursor<'_>) -> Parsed<Operand> {
    while cursor.take_punct("&").or_else(|| cursor.take_punct("*")).is_some() {}
    let at = cursor.location();
    if is_negated_value(cursor) {
        cursor.next();
        return Ok(negative(at, cursor.parser().nested(cursor, signed)?));
    }
    if cursor.take_punct("!").is_some() {
        let mut inverted = cursor.parser().nested(cursor, signed)?;
        constant_types::restore(cursor.parser(), &mut inverted);
        return Ok(CompoundForm::Not(inverted).at(at));
    }
    with_methods(cursor)
}

/// Returns true before a minus that is no part of a literal or a constant.
fn is_negated_value(cursor: &Cursor<'_>) -> bool {
    match cursor.rest() {
        [minus, TokenTree::Group(_), ..] => is_punct(minus, '-'),
        [minus, TokenTree::Punct(next), ..] => is_punct(minus, '-') && "!*".contains(next.as_char()),
        [minus, TokenTree::Ident(_), TokenTree::Group(index), ..] if index.delimiter() == Delimiter::Bracket => {
            is_punct(minus, '-')
        }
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
    let value = primary(cursor, at)?;
    if has_minus && cursor.peek_method() {
        let problem = Diagnostic::new(Code::Syntax, at, "in Rust, this minus would apply to the result of the method");
        return Err(problem
            .help(format!("write `({value})` to negate the number, or subtract the result from 0"))
            .into());
    }
    methods::calls(cursor, value)
}

/// A path, a literal, a record, a list, a call, `if`, `match` or something in parentheses
fn primary(cursor: &mut Cursor<'_>, at: SpanId) -> Parsed<Operand> {
    if let Some(named) = bindings::take_operand(cursor)? {
        return Ok(named);
    }
    if let Some(value) = keyword_expression(cursor, at)? {
        return Ok(value);
    }
    if control::is_block_next(cursor) {
        return control::next_block(cursor, false);
    }
    unsupported::refuse_expression(cursor)?;
    if let Some(constant) = constant(cursor, at)? {
        return Ok(constant);
    }
    if let Some(group) = cursor.take_group(Delimiter::Parenthesis) {
        return parenthesized(cursor, &group, at);
    }
    if let Some(value) = command::take_collection(cursor)? {
        return Ok(value.into_operand(at));
    }
    if let Some(duration) = rust_duration(cursor, at)? {
        return Ok(duration);
    }
    if let Some(constructor) = take_constructor(cursor, false)? {
        return built(cursor, constructor, at);
    }
    if cursor.peek_second().is_some_and(is_parenthesized) || is_path_call(cursor.rest()) {
        return call(cursor, at);
    }
    record_value(cursor)?.map_or_else(|| path(cursor).map(Operand::Path), Ok)
}

/// `if`, `match` or a macro, if one is next
fn keyword_expression(cursor: &mut Cursor<'_>, at: SpanId) -> Parsed<Option<Operand>> {
    let has_block =
        cursor.rest().iter().any(|token| matches!(token, TokenTree::Group(it) if it.delimiter() == Delimiter::Brace));
    let parse = match (cursor.peek_any_word().as_deref(), cursor.rest()) {
        (Some("if"), _) if has_block => control::if_,
        (Some("match"), _) if has_block => control::match_,
        (Some(name @ ("matches" | "unreachable" | "panic")), [_, mark, TokenTree::Group(arguments), ..])
            if is_punct(mark, '!') =>
        {
            let arguments = arguments.clone();
            (0..3).for_each(|_| _ = cursor.next());
            return match name {
                "matches" => in_parentheses(cursor, &arguments, |inside| control::matches(inside, at)).map(Some),
                _ => Ok(Some(CompoundForm::Panic("this").at(at))),
            };
        }
        _ => return Ok(None),
    };
    cursor.next();
    cursor.parser().nested(cursor, |cursor| parse(cursor, at, false)).map(Some)
}

/// `(value)`, `(a, b)` or `(a..b).contains(&x)`
fn parenthesized(cursor: &mut Cursor<'_>, group: &Group, at: SpanId) -> Parsed<Operand> {
    let tokens = Vec::from_iter(group.stream());
    let is_range = tokens.windows(2).any(|pair| pair.iter().all(|token| is_punct(token, '.')));
    if is_range && let Some((_, argument)) = cursor.take_method(&["contains"]) {
        let range = in_parentheses(cursor, group, |inside| pattern::range(inside, operand))?;
        let test = range.test(&in_parentheses(cursor, &argument, operand)?);
        return Ok(test.map_or(Operand::truth(at, true), |test| test.into_operand(at)));
    }
    let parser = cursor.parser();
    let mut inside = Cursor::inside(parser, group);
    let first = parser.locals.scoped(|| condition::condition(&mut inside))?.into_operand(at);
    if inside.take_punct(",").is_none() {
        return inside.end("`)`").map(|()| first);
    }
    let parts = std::iter::once(first).chain(arguments(inside)?);
    Ok(CompoundForm::Built(Constructor::Tuple, numbered(parts)).at(at))
}

/// `a, b`
pub(super) fn arguments(mut inside: Cursor<'_>) -> Parsed<Vec<Operand>> {
    let parser = inside.parser();
    let argument = |mut piece: Cursor<'_>| {
        let value = parser.nested(&mut piece, control::expression)?;
        piece.finish().map(|()| value)
    };
    inside.split(',').into_iter().map(argument).collect()
}

fn numbered(parts: impl IntoIterator<Item = Operand>) -> Vec<(Name, Operand)> {
    parts.into_iter().enumerate().map(|(index, part)| (nth_field(index, part.location()), part)).collect()
}

/// `Some`, `None` or a variant, if one is next. In a value, a variant counts only before its fields. In a pattern, every
/// word that is no constant counts.
pub(super) fn take_constructor(cursor: &mut Cursor<'_>, is_pattern: bool) -> Parsed<Option<Constructor>> {
    let parser = cursor.parser();
    let Some(first) = cursor.peek_any_word() else { return Ok(None) };
    let qualified = cursor.peek_qualified().map(|(ty, variant)| format!("{ty}::{variant}"));
    let name = qualified.as_ref().unwrap_or(&first);
    let is_variant = parser.vocabulary.borrow().variants.contains(name);
    let is_taken = parser.type_names.borrow().contains(name) || parser.constants.borrow().contains(name);
    let has_fields = match cursor.rest().get(if qualified.is_some() { 4 } else { 1 }) {
        Some(TokenTree::Group(group)) if group.delimiter() == Delimiter::Brace => {
            is_pattern || !(cursor.is_before_block || cursor.ends_with_block)
        }
        next => next.is_some_and(is_parenthesized),
    };

    let built_in = match name.as_str() {
        "Some" if has_fields => Some(Constructor::Some),
        "None" => Some(Constructor::None),
        _ => None,
    };
    if !is_variant && !is_taken && built_in.is_some() {
        cursor.next();
        return Ok(built_in);
    }
    let is_word = is_pattern && qualified.is_none() && !is_taken && first.starts_with(char::is_uppercase);
    let counts = if is_pattern {
        is_variant || is_word
    } else {
        has_fields && parser.vocabulary.borrow().variants_with_data.contains(name) && !is_taken
    };
    if counts { variant(cursor).map(|word| Some(Constructor::Variant(word))) } else { Ok(None) }
}

/// `(a, b)` or `{ a: 1, b }`, after a constructor
fn built(cursor: &mut Cursor<'_>, constructor: Constructor, at: SpanId) -> Parsed<Operand> {
    if matches!(constructor, Constructor::None) {
        return Ok(Operand::none(at));
    }
    let fields = match cursor.take_group(Delimiter::Parenthesis) {
        Some(group) if matches!(constructor, Constructor::Some) => {
            numbered([in_parentheses(cursor, &group, control::expression)?])
        }
        Some(group) => numbered(arguments(Cursor::inside(cursor.parser(), &group))?),
        None => {
            let present = |(name, value): (Name, Option<Operand>)| {
                let value = value.unwrap_or_else(|| Operand::none(name.at));
                (name, value)
            };
            record_fields(cursor)?.into_iter().map(present).collect()
        }
    };
    Ok(CompoundForm::Built(constructor, fields).at(at))
}

/// Returns true before `a::b(...)`.
fn is_path_call(tokens: &[TokenTree]) -> bool {
    match tokens {
        [TokenTree::Ident(_), first, second, rest @ ..] if is_punct(first, ':') && is_punct(second, ':') => {
            rest.get(1).is_some_and(is_parenthesized) || is_path_call(rest)
        }
        _ => false,
    }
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

/// `now()`, after its parentheses
fn foreign_now(cursor: &Cursor<'_>, name: &Name) -> Operand {
    let edits = vec![Edit::replace(name.at, cursor.last_location(), "now")];
    cursor.parser().correct(name.at, "`now` is not a function", "now", edits);
    Operand::Path(PathDecl::of(vec![Name { text: "now".to_owned(), at: name.at }]))
}

/// `PersonId { tenant, name = input.user }` or the name of such a constant, if one is next
pub(super) fn record_value(cursor: &mut Cursor<'_>) -> Parsed<Option<Operand>> {
    if !cursor.peek_record() {
        return Ok(take_record_constant(cursor));
    }
    let name = cursor.name("a record")?;
    Ok(Some(Operand::Record(Box::new(RecordDecl { name, fields: record_fields(cursor)?, selects_rows: false }))))
}

/// `{ tenant, name = input.user }`
fn record_fields(cursor: &mut Cursor<'_>) -> Parsed<Vec<(Name, Option<Operand>)>> {
    let body = cursor.group(Delimiter::Brace, "`{` and the fields")?;
    let parser = cursor.parser();
    let mut fields = Vec::new();
    for mut piece in Cursor::inside(parser, &body).split_fields() {
        unsupported::refuse_record_update(&piece)?;
        fields.push(parser.nested(&mut piece, field_value)?);
        piece.finish()?;
    }
    Ok(fields)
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
    let value = control::expression(cursor)?;
    let is_none = matches!(value.form(), Some(CompoundForm::Value(ValueDecl::None(_))));
    Ok((field, if is_none { None } else { Some(value) }))
}

/// Parses the whole text in brackets, one nesting level deeper.
pub(super) fn in_parentheses<T>(
    cursor: &mut Cursor<'_>,
    group: &Group,
    parse: impl FnOnce(&mut Cursor<'_>) -> Parsed<T>,
) -> Parsed<T> {
    let mut inside = Cursor::inside(cursor.parser(), group);
    let parsed = cursor.parser().nested(&mut inside, parse)?;
    inside.end(&inside.end.found)?;
    Ok(parsed)
}

/// `count(...)`, `sum(...)`, `unique(...)`, `min(a, b)`, `max(a, b)`, `months(a, n)`, `next(a, d)`, or a conversion
/// such as `Money(a)`
fn call(cursor: &mut Cursor<'_>, at: SpanId) -> Parsed<Operand> {
    if cursor.peek_any_word().is_some_and(|word| cursor.parser().functions.borrow().contains(without_raw(&word)))
        && cursor.peek_qualified().is_none()
    {
        let name = cursor.name("a function")?;
        let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
        if cursor.parser().rust_calls.has_signature(&name) {
            return rust_calls::call(cursor.parser(), &name, &group);
        }
        return Ok(CompoundForm::Call(name, arguments(Cursor::inside(cursor.parser(), &group))?).at(at));
    }
    for (word, function) in [("count", Aggregate::Count), ("sum", Aggregate::Sum), ("unique", Aggregate::Unique)] {
        if cursor.take_word(word).is_some() {
            return aggregate(cursor, function, at).map(|aggregate| Operand::Aggregate(Box::new(aggregate)));
        }
    }
    let parser = cursor.parser();
    let mut path = vec![cursor.any_name("a value")?];
    while cursor.take_punct("::").is_some() {
        path.push(cursor.any_name("a function")?);
    }
    let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
    let words: Vec<_> = path.iter().map(Name::as_str).collect();
    let name = match words[..] {
        [_] | [_, "from"] => path[0].clone(),
        [_, "try_from"] => {
            let number = Operand::Conversion(
                parser.number_type(path[0].clone()),
                Box::new(in_parentheses(cursor, &group, operand)?),
            );
            return Ok(CompoundForm::IfItFits(number).at(at));
        }
        [_, order @ ("from_be_bytes" | "from_le_bytes")] => {
            return in_parentheses(cursor, &group, |inside| {
                methods::from_bytes(inside, &path[0], order == "from_be_bytes")
            });
        }
        [.., "cmp", "min" | "max"] => path[path.len() - 1].clone(),
        _ => return rust_calls::call(parser, &Name { text: words.join("::"), at }, &group),
    };
    if name.text.eq_ignore_ascii_case("now") && group.stream().is_empty() {
        return Ok(foreign_now(cursor, &name));
    }
    let function = FUNCTIONS.iter().find(|(word, _)| *word == name.text);
    in_parentheses(cursor, &group, |inside| {
        let first = control::expression(inside)?;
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

    if cursor.peek_qualified().is_some() {
        return variant(cursor);
    }

    let is_input = cursor.peek_bare_input();
    let mut names = vec![cursor.any_name("a value")?];
    if is_input {
        names.insert(0, Name { text: "input".to_owned(), at: names[0].at });
    }
    let key = if is_input { None } else { cursor.take_group(Delimiter::Bracket) };
    let key = key.map(|group| row_key(cursor, &group).map(Box::new)).transpose()?;
    while matches!(cursor.peek_second(), Some(TokenTree::Ident(name)) if name != "await") && cursor.take_dot_of_field()
    {
        names.push(cursor.name("a field")?);
    }
    Ok(PathDecl { key, names, qualifier: None })
}

/// `Fast` or `Mode::Fast`
fn variant(cursor: &mut Cursor<'_>) -> Parsed<PathDecl> {
    let first = cursor.any_name("a value")?;
    let Some(colons) = cursor.take_punct("::") else { return Ok(PathDecl::of(vec![first])) };
    let name = cursor.name("a variant")?;
    let parser = cursor.parser();
    if parser.vocabulary.borrow().variants.contains(&format!("{first}::{name}")) {
        return Ok(PathDecl { qualifier: Some(Box::new(first)), ..PathDecl::of(vec![name]) });
    }
    let message = "a variant or a state is named without its type";
    parser.correct(first.at, message, name.as_str(), vec![Edit::replace(first.at, colons, "")]);
    Ok(PathDecl::of(vec![name]))
}

/// The key of a row inside the brackets of `Entity[...]`.
pub(super) fn row_key(cursor: &mut Cursor<'_>, group: &Group) -> Parsed<Operand> {
    let mut inside = Cursor::inside(cursor.parser(), group);
    let key = cursor.parser().nested(&mut inside, operand)?;
    inside.end_of_key()?;
    Ok(key)
}
