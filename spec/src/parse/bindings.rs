//! `let` within a command or a machine.
//!
//! The tokens of the expression are parsed again wherever its name stands. So each use is analysed with the guards above
//! it, counts towards the nesting limit, and has locations of its own, by which an error finds the use.

use super::cursor::Cursor;
use super::token::{End, with_self_as, words_in};
use super::{Parsed, Parser, condition};
use crate::ast::{Attributes, ConditionDecl, FieldDecl, LetDecl, LetUse, Operand, PathDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::Name;
use crate::name_map::{NameMap, NameSet};
use proc_macro2::{Delimiter, TokenStream, TokenTree};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The most tokens of an expression, with those of the names in it. Each `let` could otherwise double them.
const MAX_TOKENS: usize = 1_000;

/// The words that have a meaning where a value can stand.
const RESERVED: &str = "absent after all basis before each elsewhere exists false first implies in input is none not now present some true";

/// The names of the command that is being parsed.
#[derive(Default)]
pub(super) struct Bindings {
    declared: RefCell<NameMap<Rc<Binding>>>,
    /// The binding that is being parsed again. It sees only those above it.
    expanding: RefCell<Option<Rc<Binding>>>,
    /// The number of tokens that were parsed again since the last `let` began.
    expanded_tokens: Cell<usize>,
    /// The uses in all commands so far.
    pub(super) uses: RefCell<Vec<LetUse>>,
}

struct Binding {
    name: Name,
    tokens: Vec<TokenTree>,
    end: End,

    is_used: Cell<bool>,
}

impl Bindings {
    fn find(&self, name: &str) -> Option<Rc<Binding>> {
        let binding = self.declared.borrow().get(name)?.clone();
        let is_visible = self.expanding.borrow().as_ref().is_none_or(|user| binding.name.at < user.name.at);
        if is_visible { Some(binding) } else { None }
    }

    /// Returns the tokens, followed by those of each `let` that they name, also through another.
    pub(super) fn with_definitions(&self, tokens: &[TokenTree]) -> Vec<TokenTree> {
        let mut all = tokens.to_vec();
        let mut seen = NameSet::default();
        let mut open = words_in(tokens);
        while let Some(word) = open.pop() {
            if let Some(binding) = self.find(&word)
                && seen.insert(word)
            {
                open.extend(words_in(&binding.tokens));
                all.extend_from_slice(&binding.tokens);
            }
        }
        all
    }

    /// Returns an error if a `let` has this name.
    pub(super) fn check_free(&self, name: &Name) -> Parsed<()> {
        self.find(&name.text).map_or(Ok(()), |binding| taken(name, &binding.name, "a `let`"))
    }
}

pub(super) fn taken(name: &Name, first: &Name, owner: &str) -> Parsed<()> {
    let problem = Diagnostic::new(Code::DuplicateName, name.at, format!("`{name}` is already the name of {owner}"));
    Err(problem.related(first.at, "the first one").help("choose another name").into())
}

/// Returns true if a `let` is next, and not an outcome of this name.
pub(super) fn starts_let(cursor: &Cursor<'_>) -> bool {
    let is_guard =
        matches!(cursor.peek_second(), Some(TokenTree::Ident(word)) if word == "when" || word == "otherwise");
    cursor.peek_word("let") && !is_guard
}

/// `let name = operand` or `let name = condition`
pub(super) fn let_(cursor: &mut Cursor<'_>, attributes: Attributes, inputs: &[FieldDecl]) -> Parsed<LetDecl> {
    let bindings = &cursor.parser().bindings;
    cursor.word("let")?;
    let name = cursor.name("a name for the value")?;
    check_name(&name, inputs)?;
    bindings.check_free(&name)?;
    cursor.take_punct("=").ok_or_else(|| cursor.expected("`=`").help("write `let name = value;`, without a type"))?;

    let tokens = cursor.rest().to_vec();
    bindings.expanded_tokens.set(count_tokens(tokens.clone()));
    let value = condition::condition(cursor)?;
    cursor.finish()?;
    if bindings.expanded_tokens.get() > MAX_TOKENS {
        let message = format!("`{name}` has more than {MAX_TOKENS} tokens when the names in it are written out");
        return Err(Diagnostic::new(Code::NestingTooDeep, name.at, message)
            .help("keep a part of it in a field")
            .into());
    }

    let text = source_text(&tokens).unwrap_or_else(|| TokenStream::from_iter(tokens.clone()).to_string());

    let binding = Binding { name: name.clone(), tokens, end: cursor.end.clone(), is_used: false.into() };
    bindings.declared.borrow_mut().insert(name.as_str(), binding.into());
    Ok(LetDecl { attributes, name, value, text })
}

fn check_name(name: &Name, inputs: &[FieldDecl]) -> Parsed<()> {
    // `set { name }` could mean either.
    if let Some(input) = inputs.iter().find(|input| input.name.text == name.text) {
        return taken(name, &input.name, "an input");
    }
    if name.text.starts_with(char::is_uppercase) || is_reserved(&name.text) {
        let problem = Diagnostic::new(Code::ReservedName, name.at, format!("no `let` can be called `{name}`"));
        return Err(problem.help("choose a name in lower case that is not a keyword of conditions").into());
    }
    Ok(())
}

/// Returns true for a word that has a meaning where a value can stand.
pub(super) fn is_reserved(name: &str) -> bool {
    RESERVED.split(' ').any(|word| word == name)
}

fn count_tokens(mut open: Vec<TokenTree>) -> usize {
    let mut count = 0;
    while let Some(token) = open.pop() {
        count += 1;
        if let TokenTree::Group(group) = token {
            open.extend(group.stream());
        }
    }
    count
}

fn source_text(tokens: &[TokenTree]) -> Option<String> {
    tokens.first()?.span().join(tokens.last()?.span())?.source_text()
}

/// Forgets the names of a command, and reports the unused ones if no text was skipped.
pub(super) fn end_command(parser: &Parser<'_>, is_whole: bool) {
    for binding in parser.bindings.declared.take().things() {
        let name = &binding.name;
        if is_whole && !binding.is_used.get() {
            let problem = Diagnostic::new(Code::Syntax, name.at, format!("nothing below this `let` uses `{name}`"));
            parser.sink.add(problem.help("remove it, or move it above its first use"));
        }
    }
}

fn peek(cursor: &Cursor<'_>) -> Option<Rc<Binding>> {
    // Before parentheses, the word is a function. Before brackets, it is an entity if there is one.
    let is_other = match cursor.peek_second() {
        Some(TokenTree::Group(group)) if group.delimiter() == Delimiter::Bracket => cursor.peek_entity(),
        Some(TokenTree::Group(group)) => group.delimiter() == Delimiter::Parenthesis,
        _ => false,
    };
    if is_other {
        return None;
    }
    cursor.parser().bindings.find(cursor.peek_any_word()?.trim_start_matches("r#"))
}

/// Returns true if the name of a `let` is next.
pub(super) fn is_next(cursor: &Cursor<'_>) -> bool {
    peek(cursor).is_some()
}

/// Returns the expression of this name, if a `let` has it.
fn expand(parser: &Parser<'_>, name: &Name) -> Parsed<Option<ConditionDecl>> {
    let bindings = &parser.bindings;
    let Some(binding) = bindings.find(&name.text) else { return Ok(None) };
    binding.is_used.set(true);
    bindings.expanded_tokens.set(bindings.expanded_tokens.get() + count_tokens(binding.tokens.clone()));

    let mut tokens = binding.tokens.clone();
    if let Some(row) = &parser.vocabulary.borrow().name_of_self {
        tokens = Vec::from_iter(with_self_as(row, TokenStream::from_iter(tokens)));
    }
    let mut cursor = Cursor::over_tokens(parser, tokens, binding.end.clone());
    let start = cursor.location();
    let user = bindings.expanding.replace(Some(binding.clone()));
    let value = parser.locals.within_let(binding.name.at, || condition::condition(&mut cursor));
    if user.is_none() {
        parser.constant_uses.borrow_mut().push((name.clone(), binding.name.at));
        bindings.uses.borrow_mut().push(LetUse { name: name.clone(), locations: start..cursor.location() });
    }
    bindings.expanding.replace(user);

    let mut value = value?;
    if let ConditionDecl::Operand(Operand::Record(record)) = &mut value {
        record.selects_rows = true;
    }
    Ok(Some(value))
}

/// Returns the value of a name that a pattern or a `let` binds.
pub(super) fn expand_operand(parser: &Parser<'_>, name: &Name) -> Parsed<Option<Operand>> {
    if let Some(value) = parser.locals.value_of(name)? {
        return Ok(Some(value));
    }
    Ok(expand(parser, name)?.map(|value| value.into_operand(name.at)))
}

/// The value of such a name, if one is next.
pub(super) fn take_operand(cursor: &mut Cursor<'_>) -> Parsed<Option<Operand>> {
    if cursor.peek_local() || is_next(cursor) {
        expand_operand(cursor.parser(), &cursor.name("a value")?)
    } else {
        Ok(None)
    }
}

/// Does the same where only a path can stand, and reads the fields after the name.
pub(super) fn take_path(cursor: &mut Cursor<'_>) -> Parsed<Option<PathDecl>> {
    let at = cursor.location();
    let word = cursor.peek_any_word().unwrap_or_default();
    let Some(value) = take_operand(cursor)? else { return Ok(None) };
    let Operand::Path(mut path) = value else {
        let problem = Diagnostic::new(Code::TypeMismatch, at, format!("`{word}` is computed or built"));
        return Err(problem.help("name an input or a field here").into());
    };
    while cursor.take_dot_of_field() {
        path.names.push(cursor.name("a field")?);
    }
    Ok(Some(path))
}

/// The entity and the key of a row, if the name of a `let` is next.
pub(super) fn take_row(cursor: &mut Cursor<'_>) -> Parsed<Option<(Name, Operand)>> {
    let Some(binding) = peek(cursor) else { return Ok(None) };
    let at = cursor.location();
    if let Some(Operand::Path(PathDecl { key: Some(key), names, .. })) = take_operand(cursor)?
        && let [entity] = &names[..]
    {
        return Ok(Some((entity.clone(), *key)));
    }
    let problem = Diagnostic::new(Code::TypeMismatch, at, "this is a value, and `also` changes a row");
    Err(problem.help(format!("name the row by its key: `also Entity[{}]`", binding.name)).into())
}
