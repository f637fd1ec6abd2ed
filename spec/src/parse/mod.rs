//! Recursive-descent parser: tokens to the syntax tree in [`crate::ast`]. Names are not resolved here.
//!
//! # Conventions
//!
//! - Each production of the grammar in `docs/reference/language.md` has a function of the same name, with a trailing `_` where the
//!   name is a Rust keyword (`type_`, `move_`, `enum_`). A test compares the two lists.
//! - The comment above a function shows the syntax that it accepts.
//! - Whoever calls the function of an item has consumed the item's keyword. All other functions consume their first token.
//! - A function consumes its own syntax only. Its caller checks that nothing follows ([`Cursor::finish`]).
//! - `take_…` consumes a token if it is next, `peek_…` only looks at it. `word`, `punct`, `name`, `text` and `group`
//!   consume the token or return an error that names the expected and the found token.
//! - Nested productions go through [`Parser::nested`], which limits the recursion depth.
//!
//! # Error recovery
//!
//! One syntax error gives one message, and everything around it is still parsed. To that end the parser splits lists
//! before it parses their elements ([`recovery`]): the items of a context, then the members, outcomes or settings of an item,
//! then the elements between commas. Each element gets a cursor of its own. If its function returns an error,
//! [`Parser::recover`] reports it, skips the element and continues with the next one.
//!
//! A spelling from another language is no reason to skip anything: see [`habits`].
//!
//! The skipped text may have declared names. The parser therefore passes all words in it to the analysis, which does not
//! report these names as unknown. Nodes with a field `whole` tell whether all of their elements could be parsed, so that
//! the analysis does not report a missing element that was only skipped.

mod attributes;
mod bindings;
mod borrowed;
mod bound;
mod calls;
mod command;
mod condition;
mod const_items;
mod constant_types;
mod constructors;
mod control;
mod cursor;
mod entity;
mod habits;
mod impossible;
mod items;
mod literal;
mod locals;
mod machine;
mod methods;
mod operand;
mod outside;
mod owned;
mod pattern;
mod recovery;
mod rule;
mod rust_calls;
mod rust_types;
mod table;
mod token;
mod transition;
mod types;
mod unsupported;
mod view;
mod wire;

use crate::ast::{Context, Operand, TypeDecl};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Sink, Spans};
use crate::ir::{Name, PointerWidth, SpanId, Standalone};
use crate::name_map::{NameMap, NameSet};
use crate::source::MAX_NESTING;
use crate::spelling::nearest;
use cursor::Cursor;
use proc_macro2::{Delimiter, Span, TokenStream, TokenTree};
use std::cell::{Cell, RefCell};

pub(crate) use condition::INSTEAD_OF_DELETED;
#[cfg(feature = "checks")]
pub(crate) use token::with_self_as;

pub(crate) use locals::too_large;
pub(crate) use token::words_in;
pub(crate) use unsupported::misplaced_call;

/// The result of a parsing function: the syntax node, or the first error in it.
type Parsed<T> = Result<T, Box<Diagnostic>>;

/// State shared by all parsing functions.
struct Parser<'a> {
    spans: &'a Spans,
    sink: &'a Sink,
    depth: Cell<usize>,
    /// All words in skipped text. The analysis does not report these names as unknown.
    skipped_words: RefCell<NameSet>,
    /// The value of each constant, and the location of its name.
    constants: RefCell<NameMap<(Operand, SpanId)>>,
    constant_types: constant_types::ConstantTypes,
    /// Each use of a constant or a `let`, with the location of its declaration.
    constant_uses: RefCell<Vec<(Name, SpanId)>>,
    bindings: bindings::Bindings,
    /// The names of all newtypes.
    newtypes: RefCell<NameSet>,
    /// The names of all declared types, and of the Rust integers so far.
    type_names: RefCell<NameSet>,
    /// The Rust integers for which no newtype has been declared yet.
    new_integers: RefCell<Vec<Name>>,
    /// The number of reported problems after which the text was read as it was meant.
    corrections: Cell<usize>,
    locals: locals::Locals,
    /// The names of all functions.
    functions: RefCell<NameSet>,
    rust_calls: rust_calls::RustCalls,
    /// The arrays and the borrowed types that have not been declared yet.
    new_types: RefCell<Vec<TypeDecl>>,
    standalone: Cell<Option<Standalone>>,
    pointer_width: PointerWidth,
    vocabulary: RefCell<machine::vocabulary::Vocabulary>,
    state_data: RefCell<machine::state_data::StateData>,
}

impl Parser<'_> {
    fn stands_alone(&self) -> bool {
        self.standalone.get().is_some()
    }

    /// Runs `parse` one nesting level deeper. Returns an error if the limit is reached.
    fn nested<T>(&self, cursor: &mut Cursor<'_>, parse: impl FnOnce(&mut Cursor<'_>) -> Parsed<T>) -> Parsed<T> {
        if self.depth.get() >= MAX_NESTING {
            return Err(Box::new(nested_too_deep(cursor.location())));
        }
        self.depth.set(self.depth.get() + 1);
        let result = parse(cursor);
        self.depth.set(self.depth.get() - 1);
        result
    }

    /// Returns the parsed node. On an error, reports it and skips the text of `cursor`.
    fn recover<T>(&self, cursor: &Cursor<'_>, parsed: Parsed<T>) -> Option<T> {
        match parsed {
            Ok(node) => Some(node),
            Err(problem) => {
                cursor.collect_words(&mut self.skipped_words.borrow_mut());
                self.sink.add(*problem);
                None
            }
        }
    }

    /// Parses each element of a list with `parse` and returns those without an error.
    fn parse_each<'c, T>(&self, elements: Vec<Cursor<'c>>, parse: impl Fn(&mut Cursor<'c>) -> Parsed<T>) -> Vec<T> {
        let mut nodes = Vec::new();
        for mut element in elements {
            let parsed = parse(&mut element).and_then(|node| element.finish().map(|()| node));
            nodes.extend(self.recover(&element, parsed));
        }
        nodes
    }

    /// The number of problems so far for which text was skipped. A node is whole if parsing it added none.
    fn problems(&self) -> usize {
        self.sink.count() - self.corrections.get()
    }
}

/// Parses a declaration. Also returns the words of all skipped text. Returns `None` if the context itself could not be
/// parsed; the sink has the reason.
pub(crate) fn parse(
    tokens: TokenStream,
    pointer_width: PointerWidth,
    spans: &Spans,
    sink: &Sink,
) -> Option<(Context, NameSet)> {
    if let Some(span) = first_too_deep(&tokens) {
        sink.add(nested_too_deep(spans.add(span)));
        return None;
    }
    let parser = Parser {
        spans,
        sink,
        depth: Cell::new(0),
        skipped_words: RefCell::default(),
        constants: RefCell::default(),
        constant_types: constant_types::ConstantTypes::default(),
        constant_uses: RefCell::default(),
        bindings: bindings::Bindings::default(),
        newtypes: RefCell::default(),
        type_names: RefCell::default(),
        new_integers: RefCell::default(),
        corrections: Cell::new(0),
        locals: locals::Locals::default(),
        functions: RefCell::default(),
        rust_calls: rust_calls::RustCalls::default(),
        new_types: RefCell::default(),
        standalone: Cell::new(None),
        pointer_width,
        vocabulary: RefCell::default(),
        state_data: RefCell::default(),
    };
    let mut cursor = Cursor::over_text(&parser, tokens);
    let parsed = context(&mut cursor);
    let context = parser.recover(&cursor, parsed)?;
    drop(cursor);
    Some((context, parser.skipped_words.into_inner()))
}

fn nested_too_deep(at: SpanId) -> Diagnostic {
    let message = format!("nested more than {MAX_NESTING} deep");
    Diagnostic::new(Code::NestingTooDeep, at, message).help("split it up")
}

/// The first bracket beyond the nesting limit. Uses an explicit stack, so that deep input cannot overflow the call stack.
fn first_too_deep(tokens: &TokenStream) -> Option<Span> {
    let mut stack = vec![tokens.clone().into_iter()];
    while let Some(top) = stack.last_mut() {
        match top.next() {
            None => {
                stack.pop();
            }
            Some(TokenTree::Group(group)) => {
                if stack.len() > MAX_NESTING {
                    return Some(group.span_open());
                }
                stack.push(group.stream().into_iter());
            }
            Some(_) => {}
        }
    }
    None
}

/// The error for a word where one of `known` is expected.
fn unknown_word(word: &str, at: SpanId, message: String, what: &str, known: &[&str]) -> Diagnostic {
    let near = nearest(word, known.iter().copied());
    let help = near.map_or_else(
        || {
            let list: Vec<String> = known.iter().map(|known| format!("`{known}`")).collect();
            format!("the {what} are {}", list.join(", "))
        },
        |near| format!("did you mean `{near}`?"),
    );
    Diagnostic::new(Code::Syntax, at, message).help(help).replacing(near)
}

/// `context name @ "version" { items }` or `machine Name @ "version" { parts }`
fn context(cursor: &mut Cursor<'_>) -> Parsed<Context> {
    let items_above = take_items_above(cursor);
    let (attributes, mut rust) = attributes::with_rust(cursor)?;
    let is_machine = cursor.take_word("machine").is_some();
    if !is_machine && cursor.take_word("context").is_none() {
        return Err(cursor.expected("`context` or `machine`").into());
    }
    let name = if is_machine { cursor.name("a machine")? } else { context_name(cursor)? };
    if is_machine {
        cursor.parser().standalone.set(rust.standalone.take().map(|(_, methods)| methods));
    }
    let parameters = owned::parameters(cursor)?;
    let version = match cursor.take_punct("@") {
        Some(_) => Some(cursor.text("a version in quotes")?),
        None => None,
    };
    let body = cursor.group(Delimiter::Brace, "`{` and the context's items")?;
    let mut context = Context {
        attributes,
        name,
        version,
        wire: Vec::new(),
        constants: Vec::new(),
        functions: Vec::new(),
        constant_uses: Vec::new(),
        let_uses: Vec::new(),
        actors: Vec::new(),
        supplied: Vec::new(),
        types: parameters,
        entities: Vec::new(),
        tables: Vec::new(),
        errors: Vec::new(),
        events: Vec::new(),
        commands: Vec::new(),
        views: Vec::new(),
        bounds: Vec::new(),
        rules: Vec::new(),
        outside: None,
        machine: None,
    };

    let parser = cursor.parser();
    let mut inside = Cursor::inside(parser, &body).preceded_by(items_above);
    if is_machine {
        rust.move_derives_to(&mut context.attributes);
        machine::machine(&mut inside, &mut context, rust.sealed.take().map(|(_, seal)| seal));
    } else {
        let items = std::iter::from_fn(|| inside.next_item()).collect();
        outside::all_items(&inside, items, &mut context);
        impossible::declare_error(&mut context);
    }
    rust.refuse(cursor);
    context.constant_uses = parser.constant_uses.take();
    context.let_uses = parser.bindings.uses.take();
    // Text after the context is an error of its own. The context stays valid.
    if !cursor.is_empty() {
        let problem = Diagnostic::new(Code::Syntax, cursor.location(), "this follows the end of the context");
        parser.sink.add(problem.help("one declaration holds one context; move a type or a function into it"));
    }
    Ok(context)
}

/// Consumes the constants, functions and types that stand above a machine or a context, as they would in a module of Rust.
fn take_items_above(cursor: &mut Cursor<'_>) -> Vec<TokenTree> {
    const KEYWORDS: [&str; 7] = ["const", "fn", "enum", "struct", "record", "newtype", "type"];
    let mut tokens = cursor.rest().to_vec();
    let starts_item = |cursor: &Cursor<'_>| {
        let word = cursor.rest().iter().find(|token| matches!(token, TokenTree::Ident(_)));
        matches!(word, Some(TokenTree::Ident(word)) if KEYWORDS.iter().any(|keyword| word == keyword))
    };
    while starts_item(cursor) {
        cursor.next_item();
    }
    tokens.truncate(tokens.len() - cursor.rest().len());
    tokens
}

/// `example.shop`
fn context_name(cursor: &mut Cursor<'_>) -> Parsed<Name> {
    let mut name = cursor.name("a context")?;
    while cursor.take_punct(".").is_some() {
        name.text.push('.');
        name.text.push_str(&cursor.name("a context")?.text);
    }
    Ok(name)
}
