//! The borrowed inputs of a standalone machine. They are translated to records, of which a check knows only numbers:
//!
//! | written | read as |
//! |---|---|
//! | the input `bytes: &[u8]` | a record with `content`, which can only be copied, and `len` |
//! | `bytes.len()` | `input.bytes.len` |
//! | `&bytes[a..b]` | `{ content: input.bytes.content, start: a, len: b - a, after: input.bytes.len - b }` |
//!
//! Each number must fit a `usize`. So the analysis accepts a part only if it lies within its input.

use super::cursor::{Cursor, without_raw};
use super::operand::{arithmetic, in_parentheses, operand};
use super::recovery::is_punct;
use super::rust_types::named_type;
use super::{Parsed, Parser, owned};
use crate::ast::{
    AssignDecl, Attributes, ConditionDecl, FieldDecl, Operand, ParameterDecl, PathDecl, RecordDecl, TypeDecl,
    TypeDeclKind, TypeRef,
};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Arithmetic, Comparison, Name, Slice, SpanId, TypeOrigin};
use proc_macro2::{Delimiter, TokenTree};

/// The type of the field `content`.
const CONTENT: &str = "[u8]";

const fn input_type(slice: Slice) -> &'static str {
    match slice {
        Slice::Bytes => "&[u8]",
        Slice::Text => "&str",
    }
}

fn part_type(slice: Slice) -> String {
    format!("part of {}", input_type(slice))
}

fn name(text: impl Into<String>, at: SpanId) -> Name {
    Name { text: text.into(), at }
}

/// Returns the slice for which the type of an input stands.
pub(super) fn slice_of(ty: &TypeRef) -> Option<Slice> {
    let TypeRef::Named(name) = ty else { return None };
    [Slice::Bytes, Slice::Text].into_iter().find(|slice| name.text == input_type(*slice))
}

/// Recognises the tokens after the `&` of a type.
fn written_slice(token: &TokenTree) -> Option<Slice> {
    match token {
        TokenTree::Ident(word) if word == "str" => Some(Slice::Text),
        TokenTree::Group(it) if it.delimiter() == Delimiter::Bracket && it.stream().to_string() == "u8" => {
            Some(Slice::Bytes)
        }
        _ => None,
    }
}

/// `&[u8]` or `&str`, if a reference is next in a standalone machine
pub(super) fn take_type(cursor: &mut Cursor<'_>) -> Parsed<Option<TypeRef>> {
    let parser = cursor.parser();
    let reference = if parser.stands_alone() { cursor.take_punct("&") } else { None };
    let Some(at) = reference else { return Ok(None) };
    let Some(slice) = cursor.peek().and_then(written_slice) else {
        let problem = Diagnostic::new(Code::Syntax, at, "only `&[u8]` and `&str` can be borrowed, without a lifetime");
        return Err(problem.help("pass the numbers that the machine needs, or an owned value").into());
    };
    cursor.next();
    declare_types(parser, slice, at);
    Ok(Some(named_type(input_type(slice), at)))
}

fn declare_types(parser: &Parser<'_>, slice: Slice, at: SpanId) {
    parser.note_integer(&named_type("usize", at));
    let field = |(text, ty): (&str, &str)| FieldDecl {
        attributes: Attributes::default(),
        name: name(text, at),
        ty: named_type(ty, at),
        optional: false,
        wire: None,
    };
    let record = |ty: &str, numbers: &[&str], origin| {
        let fields = std::iter::once(("content", CONTENT)).chain(numbers.iter().map(|text| (*text, "usize")));
        let kind = TypeDeclKind::Record(fields.map(field).collect());
        TypeDecl { origin, ..TypeDecl::new(Attributes::default(), name(ty, at), kind) }
    };
    let types = [
        owned::opaque(Attributes::default(), name(CONTENT, at), CONTENT.to_owned(), &["\"..\""], TypeOrigin::Owned),
        record(input_type(slice), &["len"], TypeOrigin::Borrowed(slice)),
        record(&part_type(slice), &["start", "len", "after"], TypeOrigin::Part(slice)),
    ];
    let is_new = |ty: &TypeDecl| parser.type_names.borrow_mut().insert(ty.name.as_str());
    parser.new_types.borrow_mut().extend(types.into_iter().filter(is_new));
}

/// Lets a borrowed field of an event take the parts of inputs.
pub(super) fn accept_parts(field: &mut FieldDecl) {
    if let Some(slice) = slice_of(&field.ty) {
        field.ty = named_type(&part_type(slice), field.name.at);
    }
}

/// Does the same for the parameter `&[u8]` or `&str` of a Rust function, if this call gives it such a part.
pub(super) fn accept_argument(parameter: &mut ParameterDecl, argument: &Operand) {
    let slice = match &parameter.field.ty {
        TypeRef::List(element) if element.to_string() == "u8" => Slice::Bytes,
        TypeRef::Named(name) if name.text == "String" => Slice::Text,
        _ => return,
    };
    if parameter.is_borrowed && matches!(argument, Operand::Record(record) if record.name.text == part_type(slice)) {
        parameter.field.ty = named_type(&part_type(slice), parameter.field.name.at);
    }
}

/// Notes the borrowed inputs of all transitions, because a `let` is parsed before them.
pub(super) fn expect_inputs_of(transitions: &[Cursor<'_>], parser: &Parser<'_>) {
    let inputs = &mut parser.vocabulary.borrow_mut().borrowed_inputs;
    for token in transitions.iter().flat_map(Cursor::rest) {
        let TokenTree::Group(group) = token else { continue };
        for tokens in Vec::from_iter(group.stream()).windows(4) {
            if is_punct(&tokens[1], ':') && is_punct(&tokens[2], '&') {
                inputs.extend(written_slice(&tokens[3]).map(|it| (without_raw(&tokens[0].to_string()).to_owned(), it)));
            }
        }
    }
}

/// A borrowed input where it is used.
struct BorrowedInput {
    name: Name,
    slice: Slice,
}

impl BorrowedInput {
    fn find(name: Name, parser: &Parser<'_>) -> Option<Self> {
        let slice = parser.vocabulary.borrow().borrowed_inputs.iter().find(|(input, _)| *input == name.text)?.1;
        Some(Self { name, slice })
    }

    fn field(&self, field: &str) -> Operand {
        let at = self.name.at;
        Operand::Path(PathDecl::of(vec![name("input", at), self.name.clone(), name(field, at)]))
    }

    fn part(&self, start: Option<Operand>, end: Option<Operand>) -> Operand {
        let at = self.name.at;
        let minus = |left, right| arithmetic(Arithmetic::Sub, at, left, right);
        let after = end.clone().map_or(Operand::integer(at, 0), |end| minus(self.field("len"), end));
        let end = end.unwrap_or_else(|| self.field("len"));
        let len = start.clone().map_or(end.clone(), |start| minus(end, start));
        let start = start.unwrap_or(Operand::integer(at, 0));

        let fields = [("content", self.field("content")), ("start", start), ("len", len), ("after", after)];
        let fields = fields.into_iter().map(|(field, value)| (name(field, at), Some(value))).collect();
        Operand::Record(Box::new(RecordDecl { name: name(part_type(self.slice), at), fields, selects_rows: false }))
    }

    /// `a..b`, `..=b` or the like, between the brackets
    fn range(&self, cursor: &mut Cursor<'_>) -> Parsed<Operand> {
        let start = if cursor.peek().is_some_and(|token| is_punct(token, '.')) { None } else { Some(operand(cursor)?) };
        let end = if let Some(at) = cursor.take_punct("..=") {
            Some(arithmetic(Arithmetic::Add, at, operand(cursor)?, Operand::integer(at, 1)))
        } else {
            cursor.take_punct("..").ok_or_else(|| self.unknown_content())?;
            if cursor.is_empty() { None } else { Some(operand(cursor)?) }
        };
        if self.slice == Slice::Text && (start.is_some() || end.is_some()) {
            let message = "this could panic, because a check does not know where the characters begin";
            let problem = Diagnostic::new(Code::OutOfRange, self.name.at, message);
            return Err(problem.help("take `&[u8]`, or emit the whole text with the indices").into());
        }
        Ok(self.part(start, end))
    }

    fn unknown_content(&self) -> Diagnostic {
        Diagnostic::new(Code::Syntax, self.name.at, format!("a check knows only the length of `{}`", self.name)).help(
            "pass the byte as an input of its own, or call a Rust function: `fn find(bytes: &[u8]) -> Option<usize>;`",
        )
    }
}

/// `bytes`, `bytes[a..b]`, `bytes.len()` or `bytes.is_empty()`, if a borrowed input is next
pub(super) fn take_operand(cursor: &mut Cursor<'_>) -> Parsed<Option<Operand>> {
    if !cursor.parser().stands_alone() {
        return Ok(None);
    }
    let (word, length) = match cursor.rest() {
        [TokenTree::Ident(root), dot, TokenTree::Ident(word), ..] if root == "input" && is_punct(dot, '.') => (word, 3),
        [_, TokenTree::Group(call), ..] if call.delimiter() == Delimiter::Parenthesis => return Ok(None),
        [TokenTree::Ident(word), ..] => (word, 1),
        _ => return Ok(None),
    };
    let at = cursor.location();
    let Some(input) = BorrowedInput::find(name(without_raw(&word.to_string()), at), cursor.parser()) else {
        return Ok(None);
    };
    (0..length).for_each(|_| _ = cursor.next());

    if let Some(brackets) = cursor.take_group(Delimiter::Bracket) {
        return in_parentheses(cursor, &brackets, |inside| input.range(inside)).map(Some);
    }
    if let Some((_, arguments)) = cursor.take_method(&["len"]) {
        return in_parentheses(cursor, &arguments, |_| Ok(Some(input.field("len"))));
    }
    if let Some((_, arguments)) = cursor.take_method(&["is_empty"]) {
        let is_empty = ConditionDecl::Compare(Comparison::Eq, at, input.field("len"), Operand::integer(at, 0));
        return in_parentheses(cursor, &arguments, |_| Ok(Some(is_empty.into_operand(at))));
    }
    if cursor.peek().is_some_and(|token| is_punct(token, '.')) {
        return Err(input.unknown_content().into());
    }
    Ok(Some(input.part(None, None)))
}

/// Reads `emit Data { bytes }` as `emit Data { bytes: &bytes[..] }`.
pub(super) fn complete_value(assignment: &mut AssignDecl, parser: &Parser<'_>) {
    if assignment.value.is_none() {
        assignment.value = BorrowedInput::find(assignment.field.clone(), parser).map(|it| it.part(None, None).into());
    }
}
