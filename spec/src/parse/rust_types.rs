//! Rust types in a declaration. They are translated to newtypes and external types.

use super::cursor::Cursor;
use super::{Parsed, Parser};
use crate::ast::{Attributes, Context, FieldDecl, RangeDecl, TypeDecl, TypeDeclKind, TypeRef, nth_field};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{KnownType, Name, RustType, SpanId, TypeOrigin, rust_integer_range};
use crate::sort::sort;
use crate::spelling::quoted;
use proc_macro2::{Delimiter, TokenTree};

impl Parser<'_> {
    /// Returns the range of a Rust integer other than `i64`.
    pub(super) fn integer_range(&self, name: &str) -> Option<(i128, i128)> {
        rust_integer_range(name, self.pointer_width)
    }

    /// Notes the first use of a Rust integer, unless the declaration has a type of that name.
    pub(super) fn note_integer(&self, ty: &TypeRef) {
        match ty {
            TypeRef::List(item) | TypeRef::Set(item) => self.note_integer(item),
            TypeRef::Named(name) if self.integer_range(&name.text).is_some() => {
                if self.type_names.borrow_mut().insert(name.as_str()) {
                    self.new_integers.borrow_mut().push(name.clone());
                }
            }
            TypeRef::Named(_) | TypeRef::Ref(_) => {}
        }
    }

    /// Replaces `bool` and `i64`, unless the declaration has a type of that name.
    pub(super) fn base_type(&self, name: Name) -> Name {
        let text = match name.as_str() {
            _ if self.type_names.borrow().contains(&name.text) => return name,
            "bool" => "Bool",
            "i64" => "Int",
            _ => return name,
        };
        Name { text: text.to_owned(), ..name }
    }

    /// Returns the target of a conversion, which no field need have.
    pub(super) fn number_type(&self, name: Name) -> Name {
        self.note_integer(&TypeRef::Named(name.clone()));
        self.base_type(name)
    }

    /// Returns the type `[element; length]`, which is a record with a field for each index.
    pub(super) fn array_type(&self, element: &TypeRef, length: usize, at: SpanId) -> TypeRef {
        self.note_integer(element);
        let name = Name { text: format!("[{element}; {length}]"), at };
        if self.type_names.borrow_mut().insert(name.as_str()) {
            let field = |index| FieldDecl {
                attributes: Attributes::default(),
                name: nth_field(index, at),
                ty: element.clone(),
                optional: false,
                wire: None,
            };
            let kind = TypeDeclKind::Record((0..length).map(field).collect());
            self.new_types.borrow_mut().push(TypeDecl {
                origin: TypeOrigin::Array,
                ..TypeDecl::new(Attributes::default(), name.clone(), kind)
            });
        }
        TypeRef::Named(name)
    }

    /// Declares the types that were noted, and a newtype with a range for each such integer.
    pub(super) fn declare_integers(&self, context: &mut Context) {
        context.types.append(&mut self.new_types.borrow_mut());
        for name in self.new_integers.take() {
            let range = self.integer_range(&name.text);
            let range = range.map(|(low, high)| RangeDecl { at: name.at, low, high, is_duration: false });
            let kind = TypeDeclKind::Newtype(named_type("Int", name.at), range);
            context.types.push(TypeDecl { is_rust_integer: true, ..TypeDecl::new(Attributes::default(), name, kind) });
        }
    }
}

/// A reference to a type that the text does not name.
pub(super) fn named_type(name: &str, at: SpanId) -> TypeRef {
    TypeRef::Named(Name { text: name.to_owned(), at })
}

/// `type Name = path::Type;` or `type Name = path::Type like "example", "example";`
pub(super) fn rust_type(cursor: &mut Cursor<'_>, attributes: Attributes, context: &mut Context) -> Parsed<()> {
    let name = cursor.name("a type")?;
    cursor.punct("=")?;
    if cursor.parser().stands_alone() {
        context.types.push(super::owned::owned_type(cursor, attributes, name)?);
        return Ok(());
    }
    let path = rust_path(cursor)?;

    let mut declared = Vec::new();
    let mut has_more = cursor.take_word("like").is_some();
    while has_more {
        declared.push(json(cursor)?);
        has_more = cursor.take_punct(",").is_some();
    }

    let mut rust = RustType { path: path.text.clone(), examples: declared, is_infallible: false };
    if rust.examples.is_empty() {
        let known = KnownType::of_path(&rust.path).ok_or_else(|| missing_example(&path))?;
        rust.examples = known.examples().iter().map(|example| (*example).to_owned()).collect();
        rust.is_infallible = known.is_infallible();
    }
    check_examples(&rust, path.at)?;

    let kind = if rust.is_comparable() {
        TypeDeclKind::Newtype(named_type("String", path.at), None)
    } else {
        TypeDeclKind::External(path.text)
    };
    context.types.push(TypeDecl { rust: Some(rust), ..TypeDecl::new(attributes, name, kind) });
    Ok(())
}

/// The tokens of a Rust type or trait, up to `like`. Only the Rust compiler gives them a meaning.
pub(super) fn rust_path(cursor: &mut Cursor<'_>) -> Parsed<Name> {
    let at = cursor.location();
    if cursor.is_empty()
        || cursor.peek_word("like")
        || cursor.peek_group(Delimiter::Brace)
        || cursor.peek_literal().is_some()
    {
        let help = "or declare `enum Name { A, B }`, `newtype Name(Int);` or `record Name { field: Int }`";
        return Err(cursor.expected("a path of Rust").help(help).into());
    }

    let mut text = String::new();
    while let Some(token) = cursor.peek() {
        // Two words in a row are no path: the second is `like`, or a mistake.
        let follows_type = text.ends_with(|last: char| last.is_alphanumeric() || "_>)]".contains(last));
        if follows_type && matches!(token, TokenTree::Ident(_) | TokenTree::Literal(_)) {
            break;
        }
        text.extend(token.to_string().split_whitespace());
        cursor.next();
    }

    if !text.chars().all(|letter| letter.is_alphanumeric() || "_:<>,;()[]#".contains(letter)) {
        let problem = Diagnostic::new(Code::Syntax, at, "a field cannot have this Rust type");
        return Err(problem
            .help("name an owned type; a state of a `#[standalone]` machine can own any other value")
            .into());
    }
    Ok(Name { text, at })
}

fn missing_example(path: &Name) -> Diagnostic {
    let help = match path.text.trim_start_matches("::") {
        "Uuid" => "write `uuid::Uuid`, or add its JSON after `like`",
        "Decimal" => "write `rust_decimal::Decimal`, or add its JSON after `like`",
        _ => {
            "add its JSON after `like`; a state of a `#[standalone]` machine can own a value without JSON, such as a socket"
        }
    };
    Diagnostic::new(Code::Syntax, path.at, format!("a check needs an example of `{path}`")).help(help)
}

fn check_examples(rust: &RustType, at: SpanId) -> Parsed<()> {
    let has_digits = rust.examples.iter().any(|example| example.contains(RustType::DIGITS));
    let has_other_equality = ["Decimal", "f32", "f64"].iter().any(|name| rust.path.ends_with(name));

    let (message, help) = if rust.examples.iter().any(|example| example.contains('`') || *example == "null") {
        ("an example cannot be `null`, or contain a backquote", "choose another value")
    } else if has_digits && has_other_equality {
        ("equal fractions can have different JSON, so this type can only be copied", "write digits in place of `#####`")
    } else if has_digits && !rust.is_comparable() {
        ("`#####` needs a single text without escapes", "write one example, such as `like \"user-#####\"`")
    } else {
        return Ok(());
    };
    Err(Diagnostic::new(Code::Syntax, at, message).help(help).into())
}

/// Returns true if an object, a fraction or an integer beyond `Int` comes next.
pub(super) fn is_only_json(cursor: &Cursor<'_>) -> bool {
    let is_negative = matches!(cursor.peek(), Some(TokenTree::Punct(sign)) if sign.as_char() == '-');
    let Some(TokenTree::Literal(literal)) = cursor.rest().get(usize::from(is_negative)) else {
        return cursor.peek_group(Delimiter::Brace);
    };

    match syn::Lit::new(literal.clone()) {
        syn::Lit::Float(number) => number.suffix().is_empty(),
        syn::Lit::Int(number) => {
            !is_negative && number.base10_parse::<u64>().is_ok_and(|number| i64::try_from(number).is_err())
        }
        _ => false,
    }
}

/// A JSON value. Returns the text that `serde_json` writes for it, because the interpreter compares texts.
pub(super) fn json(cursor: &mut Cursor<'_>) -> Parsed<String> {
    if let Some(group) = cursor.take_group(Delimiter::Bracket).or_else(|| cursor.take_group(Delimiter::Brace)) {
        let is_object = group.delimiter() == Delimiter::Brace;
        let mut members = Vec::new();
        for mut piece in Cursor::inside(cursor.parser(), &group).split(',') {
            let mut key = String::new();
            if is_object {
                key = piece.text("a key in quotes")?;
                piece.punct(":")?;
            }
            members.push((key, json(&mut piece)?));
            piece.finish()?;
        }
        return Ok(joined(members, is_object));
    }
    if let Some(word) = ["true", "false", "null"].iter().find(|word| cursor.take_word(word).is_some()) {
        return Ok((*word).to_owned());
    }

    let sign = if cursor.take_punct("-").is_some() { "-" } else { "" };
    let digits = match cursor.peek_literal() {
        Some(syn::Lit::Str(_)) if sign.is_empty() => return Ok(quoted(&cursor.text("a text")?)),
        Some(syn::Lit::Int(number)) => number.base10_digits().parse().ok().map(|number: u64| number.to_string()),
        Some(syn::Lit::Float(number)) => number.base10_digits().parse().ok().map(|number: f64| format!("{number:?}")),
        _ => None,
    };
    match digits {
        Some(digits) if !digits.contains(char::is_alphabetic) => {
            cursor.next();
            Ok(format!("{sign}{digits}"))
        }
        _ => Err(cursor.expected("JSON, with numbers that need no exponent").into()),
    }
}

/// Writes an object with sorted keys, or an array of the values.
fn joined(mut members: Vec<(String, String)>, is_object: bool) -> String {
    if is_object {
        sort(&mut members);
    }

    let mut texts = Vec::new();
    for (key, value) in members {
        texts.push(if is_object { format!("{}:{value}", quoted(&key)) } else { value });
    }
    if is_object { format!("{{{}}}", texts.join(",")) } else { format!("[{}]", texts.join(",")) }
}
