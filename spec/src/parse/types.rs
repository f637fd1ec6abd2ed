//! Types, fields, events and errors.

use super::attributes::attributes;
use super::cursor::Cursor;
use super::literal::{Quantity, quantity};
use super::rust_types::named_type;
use super::{Parsed, Parser};
use crate::ast::{Attributes, FieldDecl, PayloadDecl, RangeDecl, TypeDecl, TypeDeclKind, TypeRef};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit, TokenEdge};
use crate::foreign_words;
use crate::ir::{Name, rust_integer_range};
use proc_macro2::{Delimiter, TokenTree};

/// `name: Type?` or `name: Type as "wireName"`
pub(super) fn field(cursor: &mut Cursor<'_>) -> Parsed<FieldDecl> {
    let attributes = attributes(cursor)?;
    let name = cursor.name("a field")?;
    let early_mark = if cursor.is_followed_by(':') { cursor.take_punct("?") } else { None };
    cursor.punct(":")?;
    let (ty, mut optional) = optional_type(cursor)?;
    cursor.parser().note_integer(&ty);
    if let Some(at) = early_mark {
        let edits =
            vec![Edit::replace(at, at, ""), Edit::after(cursor.last_location(), if optional { "" } else { "?" })];
        cursor.parser().correct(at, "the `?` follows the type", &format!("{name}: {ty}?"), edits);
        optional = true;
    }
    let wire = match cursor.take_word("as") {
        Some(_) => Some(cursor.text("a wire name in quotes")?),
        None => None,
    };

    // The field stays, so that its uses are checked in the same run.
    if let Some(at) = cursor.take_punct("=") {
        let problem = Diagnostic::new(Code::Syntax, at, "a field ends after its type");
        cursor.parser().sink.add(problem.help(foreign_words::NO_DEFAULT));
        while cursor.next().is_some() {}
    }
    Ok(FieldDecl { attributes, name, ty, optional, wire })
}

/// `Type` or `Type?`. The flag is true for the latter.
fn optional_type(cursor: &mut Cursor<'_>) -> Parsed<(TypeRef, bool)> {
    let message = "an optional value has no type of its own";
    if cursor.is_followed_by('<')
        && let Some(at) = cursor.take_word("Option")
    {
        let open = cursor.punct("<")?;
        let ty = type_(cursor)?;
        let close = cursor.punct(">")?;
        let edits = vec![Edit::replace(at, open, ""), Edit::replace(close, close, "?")];
        cursor.parser().correct_rust(at, message, &format!("{ty}?"), edits);
        return Ok((ty, true));
    }

    let ty = type_(cursor)?;
    if matches!(cursor.peek_second(), Some(TokenTree::Ident(word)) if foreign_words::is_absent(&word.to_string())) {
        let end = TokenEdge::After(cursor.last_location());
        if let Some(at) = cursor.take_punct("|") {
            cursor.next();
            let edit = Edit::between(end, TokenEdge::After(cursor.last_location()), "?");
            cursor.parser().correct(at, message, &format!("{ty}?"), vec![edit]);
            return Ok((ty, true));
        }
    }
    Ok((ty, cursor.take_punct("?").is_some()))
}

/// A list of fields inside `{ }` or `( )`.
pub(super) fn fields(cursor: &mut Cursor<'_>, delimiter: Delimiter) -> Parsed<Vec<FieldDecl>> {
    let what = if delimiter == Delimiter::Brace { "`{` and the fields" } else { "`(` and the inputs" };
    let body = cursor.group(delimiter, what)?;
    let parser = cursor.parser();
    Ok(parser.parse_each(Cursor::inside(parser, &body).split_fields(), field))
}

/// `Name`, `List<Type>`, `Set<Type>` or `ref Entity`
pub(super) fn type_(cursor: &mut Cursor<'_>) -> Parsed<TypeRef> {
    if matches!(cursor.peek(), Some(TokenTree::Punct(it)) if it.as_char() == '&')
        || cursor.peek_group(Delimiter::Bracket)
    {
        let help = "write `List<T>`, or name a Rust type with `type`; a typed row can `carry` a borrowed value";
        return Err(cursor.expected("a type").help(help).into());
    }

    let mut name = cursor.name("a type")?;
    if name.text == "ref" {
        return Ok(TypeRef::Ref(cursor.name("the entity whose rows it names")?));
    }
    if cursor.take_punct("::").is_some() {
        let mut last = cursor.name("a type")?;
        let mut path = format!("{name}::{last}");
        while cursor.take_punct("::").is_some() {
            last = cursor.name("a type")?;
            path = format!("{path}::{last}");
        }
        let problem = Diagnostic::new(Code::Syntax, name.at, "a Rust type needs a name in the declaration");
        return Err(problem.help(format!("declare `type {last} = {path};`, and write `{last}` here")).into());
    }
    if matches!(cursor.peek(), Some(TokenTree::Group(it)) if it.delimiter() == Delimiter::Bracket && it.stream().is_empty())
    {
        let at = cursor.location();
        cursor.next();
        let edits = vec![Edit::before(name.at, "List<"), Edit::replace(at, cursor.last_location(), ">")];
        cursor.parser().correct(at, "a list has no `[]` in its type", &format!("List<{name}>"), edits);
        return Ok(TypeRef::List(Box::new(TypeRef::Named(name))));
    }
    if cursor.take_punct("<").is_none() {
        return Ok(TypeRef::Named(cursor.parser().base_type(name)));
    }

    let meant = match name.as_str() {
        "Vec" | "Array" => Some("List"),
        "HashSet" | "BTreeSet" => Some("Set"),
        _ => None,
    };
    if let Some(meant) = meant {
        let edit = Edit::replace(name.at, name.at, meant);
        let is_generated = matches!(name.as_str(), "Vec" | "BTreeSet");
        let correct = if is_generated { Parser::correct_rust } else { Parser::correct };
        correct(cursor.parser(), name.at, format!("no type is called `{name}`"), &format!("{meant}<T>"), vec![edit]);
        meant.clone_into(&mut name.text);
    }
    if !matches!(name.text.as_str(), "List" | "Set" | "Option") {
        let message = format!("`{name}` takes no type in `<>`");
        return Err(Diagnostic::new(Code::Syntax, name.at, message).help("only `List<T>` and `Set<T>` do").into());
    }
    let element = cursor.parser().nested(cursor, type_)?;
    if name.text == "Option" {
        let problem = Diagnostic::new(Code::Syntax, name.at, "only a field can be optional");
        return Err(problem.help(format!("write `{element}`, and `?` after the type of the field")).into());
    }
    if let Some(at) = cursor.take_punct("?") {
        let problem = Diagnostic::new(Code::Syntax, at, "the elements of a list are never absent");
        return Err(problem.help("leave the `?` out: an absent element is one that is not in the list").into());
    }
    cursor.punct(">")?;
    Ok(if name.text == "Set" { TypeRef::Set(Box::new(element)) } else { TypeRef::List(Box::new(element)) })
}

/// `newtype Name(Base);` or `newtype Name(Int in 1..=10);`
pub(super) fn newtype(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<TypeDecl> {
    let name = cursor.name("a type")?;
    let base = cursor.group(Delimiter::Parenthesis, "`(` and the base type")?;
    let mut inside = Cursor::inside(cursor.parser(), &base);
    let ty = type_(&mut inside)?;
    let range = match inside.take_word("in") {
        Some(_) => Some(range(&mut inside)?),
        None => None,
    };
    inside.end("`)`")?;
    Ok(TypeDecl { attributes, name, kind: wrapping(ty, range, cursor.parser())?, rust: None, is_rust_integer: false })
}

/// Reads a newtype of `u8` in a machine as one of `Int in 0..=255`.
fn wrapping(base: TypeRef, range: Option<RangeDecl>, parser: &Parser<'_>) -> Parsed<TypeDeclKind> {
    if let TypeRef::Named(Name { text, at }) = &base
        && parser.is_machine.get()
        && !parser.type_names.borrow().contains(text)
        && let Some((low, high)) = rust_integer_range(text)
    {
        let range = range.unwrap_or(RangeDecl { at: *at, low, high, is_duration: false });
        if range.low < low || range.high > high {
            let problem = Diagnostic::new(Code::OutOfRange, range.at, format!("this range is wider than `{text}`"));
            return Err(problem.help("choose a wider type").into());
        }
        return Ok(TypeDeclKind::Newtype(named_type("Int", *at), Some(range)));
    }
    Ok(TypeDeclKind::Newtype(base, range))
}

/// `1..=10`
fn range(cursor: &mut Cursor<'_>) -> Parsed<RangeDecl> {
    match quantity(cursor)? {
        Some(low) => range_from(cursor, low),
        None => Err(cursor.expected("a range `1..=10`").into()),
    }
}

/// `..=10`, after the first number.
pub(super) fn range_from(cursor: &mut Cursor<'_>, low: Quantity) -> Parsed<RangeDecl> {
    if cursor.take_punct("..=").is_none() {
        let problem = cursor.expected("`..=`");
        let help =
            cursor.take_punct("..").map(|_| "a range includes both of its ends: `1..=3` is 1, 2 and 3".to_owned());
        return Err(problem.maybe_help(help).into());
    }
    match quantity(cursor)? {
        Some(high) if high.is_duration != low.is_duration => {
            let problem = Diagnostic::new(Code::Syntax, low.at, "only one end of this range is a duration");
            Err(problem.help("give both a unit: `0s..=1h`").into())
        }
        Some(high) => Ok(RangeDecl { at: low.at, low: low.value, high: high.value, is_duration: low.is_duration }),
        None => Err(cursor.expected("the last number of the range").into()),
    }
}

/// `enum Name { A, B }`
pub(super) fn enum_(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<TypeDecl> {
    let before = cursor.parser().problems();
    let name = cursor.name("a type")?;
    let body = cursor.group(Delimiter::Brace, "`{` and the variants")?;
    let parser = cursor.parser();
    let variants = parser.parse_each(Cursor::inside(parser, &body).split(','), |piece| {
        let attributes = self::attributes(piece)?;
        if let Some(allow) = attributes.allows.first() {
            let problem = Diagnostic::new(Code::UnknownLint, allow.code.at, "no lint applies to a variant");
            return Err(problem.help("put it before the enum").into());
        }
        Ok((piece.name("a variant")?, attributes.docs))
    });
    let whole = parser.problems() == before;
    Ok(TypeDecl { attributes, name, kind: TypeDeclKind::Enum(variants, whole), rust: None, is_rust_integer: false })
}

/// `record Name { field: Type, ... }`
pub(super) fn record(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<TypeDecl> {
    let name = cursor.name("a type")?;
    let fields = fields(cursor, Delimiter::Brace)?;
    Ok(TypeDecl { attributes, name, kind: TypeDeclKind::Record(fields), rust: None, is_rust_integer: false })
}

/// `external Name = "other.context.Name";`
pub(super) fn external(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<TypeDecl> {
    let name = cursor.name("a type")?;
    cursor.punct("=")?;
    let home = cursor.text("the type's full name in its own context, in quotes")?;
    Ok(TypeDecl { attributes, name, kind: TypeDeclKind::External(home), rust: None, is_rust_integer: false })
}

/// `event Name { field: Type, ... }` or `event Name internal unordered { field: Type, ... }`
pub(super) fn event(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<PayloadDecl> {
    let name = cursor.name("an event")?;

    // The two words can come in either order.
    let is_internal = cursor.take_word("internal").is_some();
    let is_unordered = cursor.take_word("unordered").is_some();
    let is_internal = is_internal || cursor.take_word("internal").is_some();

    let fields = payload_fields(cursor, &name)?;
    Ok(PayloadDecl { attributes, name, is_internal, is_unordered, fields })
}

/// `error Name { field: Type, ... }`
pub(super) fn error(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<PayloadDecl> {
    let name = cursor.name("an error")?;
    let fields = payload_fields(cursor, &name)?;
    Ok(PayloadDecl { attributes, name, is_internal: false, is_unordered: false, fields })
}

/// The fields of an event or an error. A context requires their braces even if there are none.
fn payload_fields(cursor: &mut Cursor<'_>, name: &Name) -> Parsed<Vec<FieldDecl>> {
    if cursor.peek_group(Delimiter::Parenthesis) {
        let help = format!("give each a name, as in `{name} {{ code: u16 }}`");
        return Err(cursor.expected("`{` and the fields").help(help).into());
    }
    if !cursor.is_empty() {
        return fields(cursor, Delimiter::Brace);
    }
    let edit = Edit::after(cursor.last_location(), " {}");
    cursor.parser().correct_rust(
        name.at,
        format!("`{name}` lacks the braces for its fields"),
        &format!("{name} {{}}"),
        vec![edit],
    );
    Ok(Vec::new())
}
