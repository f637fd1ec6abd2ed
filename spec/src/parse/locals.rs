//! The names that patterns, blocks, functions and closures bind. The parser replaces each use by the value.

use super::cursor::{Cursor, without_raw};
use super::{Parsed, Parser, bindings};
use crate::ast::{CompoundForm, Extent, Operand, Pattern, Variable};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Name, SpanId};
use proc_macro2::Group;
use proc_macro2::{Delimiter, TokenTree};
use std::cell::{Cell, RefCell};

/// The most operands that names and patterns copy.
const MAX_COPIED: usize = 50 * Extent::LIMIT.operands;

#[derive(Default)]
pub(super) struct Locals {
    /// The visible names, the innermost last.
    visible: RefCell<Vec<Local>>,
    /// The identity of the next one.
    next: Cell<LocalId>,
    /// The number of operands that were copied in the whole declaration.
    copied: Cell<usize>,
}

struct Local {
    name: Name,
    value: Operand,
    id: LocalId,
}

/// Tells bound names apart. A `let` of the declaration is parsed for each use, and its names have the same identities each time.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct LocalId {
    /// The location of that `let`.
    owner: Option<SpanId>,
    index: usize,
}

impl Locals {
    /// Runs `parse`, and then forgets the names that it has bound.
    pub(super) fn scoped<T>(&self, parse: impl FnOnce() -> T) -> T {
        let outer = self.count();
        let parsed = parse();
        self.forget_after(outer);
        parsed
    }

    /// The number of visible names.
    pub(super) fn count(&self) -> usize {
        self.visible.borrow().len()
    }

    /// Keeps only this many names.
    pub(super) fn forget_after(&self, count: usize) {
        self.visible.borrow_mut().truncate(count);
    }

    /// Runs `parse` for the `let` at a location, without the visible names.
    pub(super) fn within_let<T>(&self, at: SpanId, parse: impl FnOnce() -> T) -> T {
        let outer = self.visible.take();
        let next = self.next.replace(LocalId { owner: Some(at), index: 0 });
        let parsed = parse();
        self.next.set(next);
        self.visible.replace(outer);
        parsed
    }

    /// Binds the names of a pattern to the parts of a value.
    pub(super) fn bind(&self, pattern: &Pattern, value: &Operand) {
        for (name, value) in pattern.bindings(value) {
            let id = self.next.get();
            self.next.set(LocalId { index: id.index + 1, ..id });
            self.visible.borrow_mut().push(Local { name, value, id });
        }
    }

    /// Returns a copy of a value, unless too much has been copied.
    pub(super) fn copy(&self, value: &Operand, at: SpanId) -> Parsed<Operand> {
        let mut copy = value.clone();
        let extent = copy.extent();
        self.copied.set(self.copied.get() + extent.operands);
        if extent.is_beyond_limit() || self.copied.get() > MAX_COPIED {
            return Err(too_large(at).into());
        }
        Ok(copy)
    }

    /// Lists the visible names that occur in a group.
    pub(super) fn occurring_in(&self, group: &Group) -> Vec<LocalId> {
        let words = super::words_in(&Vec::from_iter(group.stream()));
        self.visible.borrow().iter().filter(|local| words.contains(&local.name.text)).map(|local| local.id).collect()
    }

    /// Returns the value of a name, if it is bound.
    pub(super) fn value_of(&self, name: &Name) -> Parsed<Option<Operand>> {
        let visible = self.visible.borrow();
        let found = visible.iter().rfind(|local| local.name.text == name.text);
        found.map(|local| self.copy(&local.value, name.at)).transpose()
    }
}

/// The error for an expression beyond [`Extent::LIMIT`].
pub(crate) fn too_large(at: SpanId) -> Diagnostic {
    let Extent { operands, depth } = Extent::LIMIT;
    let message = format!("this expands to more than {operands} operands, or more than {depth} levels");
    Diagnostic::new(Code::NestingTooDeep, at, message).help("keep a part of it in a field, or write several cases")
}

impl Parser<'_> {
    /// Returns an error if the name of a row or an element would be hidden by a `let` or a pattern.
    pub(super) fn check_free(&self, name: &Name) -> Parsed<()> {
        match self.locals.visible.borrow().iter().find(|local| local.name.text == name.text) {
            Some(local) => bindings::taken(name, &local.name, "a value"),
            None => self.bindings.check_free(name),
        }
    }

    /// Creates a variable that differs from all others, and a use of it.
    pub(super) fn variable(&self, text: &str, near: SpanId) -> (Variable, Operand) {
        let variable = Name { text: text.to_owned(), at: self.spans.add(self.spans.span(near)) };
        (variable.clone(), CompoundForm::Variable(variable).at(near))
    }
}

impl Cursor<'_> {
    /// Returns true if a bound name is next. Before parentheses or `::`, the word is a function or a type.
    pub(super) fn peek_local(&self) -> bool {
        let is_call =
            matches!(self.peek_second(), Some(TokenTree::Group(it)) if it.delimiter() == Delimiter::Parenthesis);
        let visible = self.parser().locals.visible.borrow();
        let is_bound = |word: String| visible.iter().any(|local| local.name.text == without_raw(&word));
        !visible.is_empty() && !is_call && self.peek_qualified().is_none() && self.peek_any_word().is_some_and(is_bound)
    }
}
