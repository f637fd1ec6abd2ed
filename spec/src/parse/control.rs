//! `if`, `match`, `matches!`, blocks and functions.

use super::cursor::Cursor;
use super::recovery::is_punct;
use super::rust_calls::{self, RustSignature};
use super::token::words_in;
use super::{Parsed, bindings, condition, operand, pattern, types, unsupported};
use crate::ast::{
    Attributes, CompoundForm, ConditionDecl, FieldDecl, FunctionDecl, Operand, Pattern, ValueType, Variable,
};
use crate::ast::{ParameterDecl, TypeRef};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::Name;
use crate::ir::SpanId;
use proc_macro2::{Delimiter, Group, TokenTree};

/// The most arms of a `match`, and the most statements of a block.
const MAX_PARTS: usize = 300;

/// A condition or a value of any form
pub(super) fn expression(cursor: &mut Cursor<'_>) -> Parsed<Operand> {
    let at = cursor.location();
    if cursor.rest().len() == 1 && !cursor.peek_group(Delimiter::Parenthesis) {
        return if !cursor.peek_local() && cursor.take_word("none").is_some() {
            Ok(Operand::none(at))
        } else {
            super::operand::operand(cursor)
        };
    }
    Ok(cursor.parser().locals.scoped(|| condition::condition(cursor))?.into_operand(at))
}

/// Parses what stands before a block, where braces start no record.
fn head<T>(cursor: &mut Cursor<'_>, parse: impl FnOnce(&mut Cursor<'_>) -> Parsed<T>) -> Parsed<T> {
    let outer = std::mem::replace(&mut cursor.is_before_block, true);
    let parsed = parse(cursor);
    cursor.is_before_block = outer;
    parsed
}

/// `if condition { a } else { b }`, after `if`. `may_return` is true if its value is that of the function.
pub(super) fn if_(cursor: &mut Cursor<'_>, at: SpanId, may_return: bool) -> Parsed<Operand> {
    let (condition, then) = guarded_block(cursor, may_return)?;
    if cursor.take_word("else").is_none() {
        return Err(cursor.expected("`else`").help("an `if` is a value here, so it needs one for each case").into());
    }
    let otherwise = match cursor.take_word("if") {
        Some(at) => cursor.parser().nested(cursor, |cursor| if_(cursor, at, may_return))?,
        None => next_block(cursor, may_return)?,
    };
    Ok(Operand::choice(at, condition, then, otherwise))
}

/// `condition { value }`, where the value can read what the condition binds
fn guarded_block(cursor: &mut Cursor<'_>, may_return: bool) -> Parsed<(ConditionDecl, Operand)> {
    cursor.parser().locals.scoped(|| Ok((head(cursor, condition::condition)?, next_block(cursor, may_return)?)))
}

/// `let pattern = value`, as a condition, after `let`. The names stay bound.
pub(super) fn let_condition(cursor: &mut Cursor<'_>, at: SpanId) -> Parsed<ConditionDecl> {
    let pattern = pattern::pattern(cursor)?;
    cursor.punct("=")?;
    let value = operand::operand(cursor)?;
    Ok(test_and_bind(cursor, &pattern, &value, at)?.unwrap_or(ConditionDecl::Operand(Operand::truth(at, true))))
}

/// Returns the test of a pattern, and binds its names.
fn test_and_bind(cursor: &Cursor<'_>, pattern: &Pattern, value: &Operand, at: SpanId) -> Parsed<Option<ConditionDecl>> {
    let locals = &cursor.parser().locals;
    let test = pattern.test(value).map(|test| locals.copy(&test.into_operand(at), at)).transpose()?;
    locals.bind(pattern, value);
    Ok(test.map(Operand::into_condition))
}

/// `pattern` or `pattern if guard`, for a value. The names stay bound. Returns the pattern if it has no guard.
fn arm_head(cursor: &mut Cursor<'_>, value: &Operand) -> Parsed<(Option<Pattern>, Option<ConditionDecl>)> {
    let at = cursor.location();
    let pattern = pattern::pattern(cursor)?;
    let test = test_and_bind(cursor, &pattern, value, at)?;
    if cursor.take_word("if").is_none() {
        return Ok((Some(pattern), test));
    }
    if pattern.can_bind_in_two_ways() {
        return Err(unsupported::guard_of_alternatives(at).into());
    }
    let guard = condition::condition(cursor)?;
    Ok((None, Some(ConditionDecl::all(test.into_iter().chain([guard]).collect()))))
}

/// `(value, pattern if guard)`, after `matches!`
pub(super) fn matches(cursor: &mut Cursor<'_>, at: SpanId) -> Parsed<Operand> {
    let value = operand::operand(cursor)?;
    cursor.punct(",")?;
    let start = cursor.location();
    let hides_value = cursor.peek_bare_input() || cursor.peek_local() || bindings::is_next(cursor);
    let (_, test) = cursor.parser().locals.scoped(|| arm_head(cursor, &value))?;
    cursor.take_punct(",");

    if test.is_none() && hides_value {
        let problem = Diagnostic::new(Code::Syntax, start, "in Rust, this name would match every value");
        return Err(problem.help("compare with `==`").into());
    }
    Ok(test.map_or(Operand::truth(at, true), |test| test.into_operand(at)))
}

/// `match value { pattern if guard => value, ... }`, after `match`
pub(super) fn match_(cursor: &mut Cursor<'_>, at: SpanId, may_return: bool) -> Parsed<Operand> {
    let parser = cursor.parser();
    let value = head(cursor, expression)?;
    let (variable, subject) = parser.variable("the matched value", at);
    let mut inside = Cursor::inside(parser, &cursor.group(Delimiter::Brace, "`{` and the arms")?);

    let mut patterns = Vec::new();
    let mut arms = Vec::new();
    while !inside.is_empty() {
        check_count(arms.len(), "arms", &inside)?;
        arms.push(parser.locals.scoped(|| -> Parsed<_> {
            let (pattern, test) = arm_head(&mut inside, &subject)?;
            patterns.extend(pattern);
            inside.punct("=>")?;
            Ok((test, arm_value(&mut inside, may_return)?))
        })?);
    }

    let mut from_last = arms.into_iter().rev();
    let last = from_last.next().ok_or_else(|| inside.expected("an arm"))?;
    let with_arm = |otherwise, (test, then): (Option<ConditionDecl>, Operand)| match test {
        Some(condition) => CompoundForm::If { condition, then, otherwise }.at(at),
        None => then,
    };
    let body = from_last.fold(with_arm(None, last), |later, arm| with_arm(Some(later), arm));
    let body = CompoundForm::Covered { subject, patterns, body }.at(at);
    Ok(CompoundForm::Let { variable, value, body }.at(at))
}

/// `value,` or `{ block }`, after `=>`
fn arm_value(cursor: &mut Cursor<'_>, may_return: bool) -> Parsed<Operand> {
    if cursor.peek_group(Delimiter::Brace) {
        let value = next_block(cursor, may_return)?;
        cursor.take_punct(",");
        return Ok(value);
    }
    let mut piece = cursor.take_until(',');
    let value = last_expression(&mut piece, may_return)?;
    piece.end("`,`")?;
    Ok(value)
}

fn check_count(count: usize, what: &str, cursor: &Cursor<'_>) -> Parsed<()> {
    if count < MAX_PARTS {
        return Ok(());
    }
    let problem = Diagnostic::new(Code::NestingTooDeep, cursor.location(), format!("more than {MAX_PARTS} {what}"));
    Err(problem.help("split it up").into())
}

/// Returns true before braces that start with a keyword of Rust. Any others contain the fields of a record.
pub(super) fn is_block_next(cursor: &Cursor<'_>) -> bool {
    let Some(TokenTree::Group(group)) = cursor.peek() else { return false };
    let inside = Cursor::inside(cursor.parser(), group);
    let is_field = inside.rest().len() == 1 || [':', '=', ','].into_iter().any(|mark| inside.is_followed_by(mark));
    let keywords = ["let", "if", "match", "for", "while", "loop"];
    group.delimiter() == Delimiter::Brace && !is_field && keywords.iter().any(|word| inside.peek_word(word))
}

pub(super) fn next_block(cursor: &mut Cursor<'_>, may_return: bool) -> Parsed<Operand> {
    let group = cursor.group(Delimiter::Brace, "`{` and a value")?;
    block(cursor, &group, may_return)
}

/// A statement, which determines the value of its block from that of the rest.
enum BlockStatement {
    /// `let pattern = value;`, perhaps with `else { return ... }`
    Let { variable: Variable, value: Operand, pattern: Pattern, exit: Option<Box<(ConditionDecl, Operand)>> },
    /// `if condition { return value; }`
    Exit(SpanId, ConditionDecl, Operand),
}

impl BlockStatement {
    fn before(self, rest: Operand) -> Operand {
        match self {
            Self::Exit(at, condition, value) => Operand::choice(at, condition, value, rest),
            Self::Let { variable, value, pattern, exit } => {
                let at = variable.at;
                let subject = CompoundForm::Variable(variable.clone()).at(at);
                let body = match exit.map(|exit| *exit) {
                    Some((matches, otherwise)) => Operand::choice(at, matches, rest, otherwise),
                    None => CompoundForm::Covered { subject, patterns: vec![pattern], body: rest }.at(at),
                };
                CompoundForm::Let { variable, value, body }.at(at)
            }
        }
    }
}

/// `{ let a = ...; value }`
fn block(cursor: &mut Cursor<'_>, group: &Group, may_return: bool) -> Parsed<Operand> {
    let parser = cursor.parser();
    parser.locals.scoped(|| {
        operand::in_parentheses(cursor, group, |inside| {
            let mut statements = Vec::new();
            while let Some(statement) = statement(inside, may_return)? {
                check_count(statements.len(), "statements", inside)?;
                statements.push(statement);
            }
            let value = last_expression(inside, may_return)?;
            if !inside.is_empty() {
                return Err(unsupported::statement(inside).into());
            }
            Ok(statements.into_iter().rfold(value, |rest, statement| statement.before(rest)))
        })
    })
}

/// The value of a block or an arm. In a function, it can follow `return`.
fn last_expression(cursor: &mut Cursor<'_>, may_return: bool) -> Parsed<Operand> {
    let ends_with_block = cursor.ends_with_braces();
    if may_return && cursor.take_word("return").is_some() {
        let mut piece = cursor.take_until(';');
        let value = expression(&mut piece)?;
        return piece.end("`;`").map(|()| value);
    }
    if may_return
        && ends_with_block
        && let Some(at) = cursor.take_word("if")
    {
        return if_(cursor, at, true);
    }
    if may_return
        && ends_with_block
        && let Some(at) = cursor.take_word("match")
    {
        return match_(cursor, at, true);
    }
    expression(cursor)
}

fn statement(cursor: &mut Cursor<'_>, may_return: bool) -> Parsed<Option<BlockStatement>> {
    if cursor.peek_word("for") {
        unsupported::refuse_expression(cursor)?;
    }
    if let Some(at) = cursor.take_word("let") {
        let mut piece = cursor.take_until(';');
        let statement = let_statement(&mut piece, at, may_return)?;
        return piece.finish().map(|()| Some(statement));
    }
    if may_return && is_exit(cursor.rest()) {
        let at = cursor.word("if")?;
        let (condition, value) = guarded_block(cursor, true)?;
        return Ok(Some(BlockStatement::Exit(at, condition, value)));
    }
    Ok(None)
}

/// Returns true for an `if` without `else` whose block returns.
fn is_exit(tokens: &[TokenTree]) -> bool {
    let is_word = |token: &TokenTree, word: &str| matches!(token, TokenTree::Ident(it) if it == word);
    let returns = |token: &TokenTree| match token {
        TokenTree::Group(it) => {
            it.delimiter() == Delimiter::Brace && it.stream().into_iter().any(|it| is_word(&it, "return"))
        }
        _ => false,
    };
    let Some(block) = tokens.iter().position(returns) else { return false };
    let has_else = tokens.iter().take(block + 2).any(|token| is_word(token, "else") || is_punct(token, ';'));
    is_word(&tokens[0], "if") && !has_else
}

/// `pattern: Type = value else { return ... }`, after `let`
fn let_statement(cursor: &mut Cursor<'_>, at: SpanId, may_return: bool) -> Parsed<BlockStatement> {
    if let Some(at) = cursor.take_word("mut") {
        return Err(unsupported::mutation(at).into());
    }
    let pattern = pattern::pattern(cursor)?;
    let ty = cursor.take_punct(":").map(|_| value_type(cursor)).transpose()?;
    cursor.punct("=")?;
    let mut value = expression(cursor)?;
    if let Some(ty) = ty {
        value = CompoundForm::Typed(ty, value).at(at);
    }
    let otherwise =
        if may_return && cursor.take_word("else").is_some() { Some(next_block(cursor, true)?) } else { None };

    let (variable, subject) = cursor.parser().variable("the value", at);
    let test = test_and_bind(cursor, &pattern, &subject, at)?;
    Ok(BlockStatement::Let { variable, value, pattern, exit: test.zip(otherwise).map(Box::new) })
}

/// The type after a `&`. There, `str` stands for a `String`, and `[T]` for a `Vec<T>`.
fn borrowed_type(cursor: &mut Cursor<'_>) -> Parsed<ValueType> {
    if let Some(at) = cursor.take_word("str") {
        return Ok(ValueType { ty: TypeRef::Named(Name { text: "String".to_owned(), at }), optional: false });
    }
    let is_slice = matches!(cursor.peek(), Some(TokenTree::Group(group)) if !group.stream().into_iter().any(|token| is_punct(&token, ';')));
    if is_slice && let Some(group) = cursor.take_group(Delimiter::Bracket) {
        let element = super::operand::in_parentheses(cursor, &group, value_type)?.ty;
        return Ok(ValueType { ty: TypeRef::List(Box::new(element)), optional: false });
    }
    value_type(cursor)
}

/// A type, which can be optional or behind a `&`
fn value_type(cursor: &mut Cursor<'_>) -> Parsed<ValueType> {
    cursor.take_punct("&");
    let (ty, optional) = types::optional_type(cursor)?;
    cursor.parser().note_integer(&ty);
    Ok(ValueType { ty, optional })
}

/// `fn name(a: Type, ...) -> Type { block }`. Without the block, it is the signature of a Rust function, and the result is `None`.
pub(super) fn fn_(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<Option<FunctionDecl>> {
    let parser = cursor.parser();
    let name = cursor.name("a function")?;
    unsupported::refuse_generics(cursor, "functions")?;

    let mut parameters = Vec::new();
    for mut piece in Cursor::inside(parser, &cursor.group(Delimiter::Parenthesis, "`(` and the parameters")?).split(',')
    {
        unsupported::refuse_receiver(&piece, &name)?;
        let name = piece.name("a parameter")?;
        piece.punct(":")?;
        let is_borrowed = piece.take_punct("&").is_some();
        let ValueType { ty, optional } = if is_borrowed { borrowed_type(&mut piece)? } else { value_type(&mut piece)? };
        piece.finish()?;
        parameters.push(ParameterDecl {
            field: FieldDecl { attributes: Attributes::default(), name, ty, optional, wire: None },
            is_borrowed,
        });
    }
    cursor
        .take_punct("->")
        .ok_or_else(|| cursor.expected("`->`").help("a function changes nothing, so it has a result"))?;
    let result = value_type(cursor)?;

    if !cursor.peek_group(Delimiter::Brace) {
        let path = if cursor.take_punct("=").is_some() { super::rust_types::rust_path(cursor)? } else { name.clone() };
        return rust_calls::declare(parser, RustSignature { name, path, parameters, result }).map(|()| None);
    }

    let parameters: Vec<_> = parameters.into_iter().map(|parameter| parameter.field).collect();
    let words = words_in(cursor.rest());
    let body = parser.locals.scoped(|| {
        for FieldDecl { name, .. } in &parameters {
            let pattern = Pattern::Binding(name.clone(), Box::new(Pattern::Any));
            parser.locals.bind(&pattern, &CompoundForm::Variable(name.clone()).at(name.at));
        }
        next_block(cursor, true)
    })?;
    let is_parameter = |word: &str| parameters.iter().any(|parameter| parameter.name.text == word);
    if ["self", "input", "in"].into_iter().any(|word| words.iter().any(|it| it == word) && !is_parameter(word)) {
        let problem = Diagnostic::new(Code::Syntax, name.at, format!("`{name}` reads more than its parameters"));
        return Err(problem.help("pass it the fields and inputs, or write a `let`, which can read them").into());
    }
    Ok(Some(FunctionDecl { attributes, name, parameters, result, body }))
}

/// `|pattern| body`, applied to a value. The name of a function can stand for it.
pub(super) fn closure(cursor: &mut Cursor<'_>, argument: &Operand) -> Parsed<Operand> {
    let at = cursor.location();
    cursor.take_word("move");
    if cursor.take_punct("|").is_none() {
        let function = cursor.name("a closure such as `|x| x > 0`")?;
        return Ok(CompoundForm::Call(function, vec![argument.clone()]).at(at));
    }
    let pattern = pattern::alternative(cursor)?;
    cursor.take_punct(":").map(|_| value_type(cursor)).transpose()?;
    cursor.punct("|")?;

    cursor.parser().locals.scoped(|| {
        if test_and_bind(cursor, &pattern, argument, at)?.is_some() {
            let problem = Diagnostic::new(Code::Syntax, at, "the pattern of a closure must match every value");
            return Err(problem.help("write `|x| matches!(x, ...)`").into());
        }
        closure_body(cursor)
    })
}

/// `|| body`
pub(super) fn thunk(cursor: &mut Cursor<'_>) -> Parsed<Operand> {
    cursor.punct("||")?;
    closure_body(cursor)
}

fn closure_body(cursor: &mut Cursor<'_>) -> Parsed<Operand> {
    if cursor.peek_group(Delimiter::Brace) { next_block(cursor, false) } else { expression(cursor) }
}
