//! Operands: paths, constants and operators. The operators have the precedence of Rust.

use super::calls::{call, is_path_call, rust_duration};
use super::constructors::{built, numbered, record_value, take_constructor};
use super::cursor::Cursor;
use super::literal::constant;
use super::recovery::is_punct;
use super::{
    Parsed, Parser, bindings, borrowed, command, condition, constant_types, control, methods, pattern, unsupported,
};
use crate::ast::{ArithmeticDecl, BitOperator, CompoundForm, Constructor, LiteralDecl, Operand, PathDecl};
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
    if let Some(value) = borrowed::take_operand(cursor)? {
        return Ok(value);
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

/// Creates `len(list)`.
pub(super) fn length(at: SpanId, list: PathDecl) -> Operand {
    Operand::Conversion(Name { text: "len".to_owned(), at }, Box::new(Operand::Path(list)))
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

/// `, b`
pub(super) fn second_argument(cursor: &mut Cursor<'_>) -> Parsed<Operand> {
    cursor.punct(",")?;
    let second = operand(cursor)?;
    cursor.take_punct(",");
    Ok(second)
}

pub(super) fn is_parenthesized(token: &TokenTree) -> bool {
    matches!(token, TokenTree::Group(group) if group.delimiter() == Delimiter::Parenthesis)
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
pub(super) fn variant(cursor: &mut Cursor<'_>) -> Parsed<PathDecl> {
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
