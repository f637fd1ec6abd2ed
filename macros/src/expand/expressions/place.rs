//! Paths of the declaration, such as `self.outer.depth`, as Rust expressions.

use super::addressed_row::AddressedRow;
use super::number::expand_key;
use super::simplify_guard::simplify_operand;
use crate::expand::scope::Scope;

use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::TypeOrigin;
use selvedge_spec::ir::{Command, Entity, Expr, Field, Lookup, Path, Root, Slot, Step, Type, TypeKind};
use selvedge_spec::storage::StoredTotal;

/// The expressions from which paths start in an emitted function.
#[derive(Clone)]
pub(crate) struct Roots<'a> {
    /// The entity that the command or the view is about.
    pub(crate) entity: &'a Entity,
    /// The function's knowledge of its row.
    pub(super) addressed: AddressedRow,
    /// The expression for that row. It is not used if the row is absent.
    pub(super) row: TokenStream,
    /// The inputs of the command or the parameters of the view, and the expression for their struct.
    pub(crate) input: Option<(&'a [Field], TokenStream)>,
    /// The prefix of paths to the root of the expansion.
    pub(crate) root: TokenStream,
    /// The entities of the rows that enclosing closures take as arguments, outermost first.
    pub(crate) bound: Vec<&'a Entity>,
    /// The same for the types of list elements.
    elements: Vec<&'a Type>,
    /// The simplified aggregates whose values the parameter `totals` can have.
    totals: Vec<Expr>,
}

impl<'a> Roots<'a> {
    /// The roots in a function at the root of the expansion.
    pub(crate) fn new(
        entity: &'a Entity,
        addressed: AddressedRow,
        row: TokenStream,
        input: Option<(&'a Command, TokenStream)>,
    ) -> Self {
        let input = input.map(|(command, input)| (command.inputs.as_slice(), input));
        Self {
            entity,
            addressed,
            row,
            input,
            root: TokenStream::new(),
            bound: Vec::new(),
            elements: Vec::new(),
            totals: Vec::new(),
        }
    }

    /// The same roots in a function with the parameter `totals`.
    pub(crate) fn with_totals(mut self, totals: &[StoredTotal]) -> Self {
        self.totals = totals.iter().map(|total| simplify_operand(&total.aggregate, self.addressed)).collect();
        self
    }

    /// The index of an aggregate in `totals`.
    pub(super) fn total(&self, aggregate: &Expr) -> Option<usize> {
        if !self.bound.is_empty() {
            return None;
        }
        self.totals.iter().position(|total| total == aggregate || *total == simplify_operand(aggregate, self.addressed))
    }

    /// The same roots in the module of a state.
    pub(crate) fn in_state_module(mut self, scope: &Scope<'_>) -> Self {
        self.root = scope.root_from_state();
        self
    }

    /// The roots inside a closure that takes a row of the entity, and the name of its argument.
    pub(crate) fn bind(&self, entity: &'a Entity) -> (Self, Ident) {
        let mut inner = self.clone();
        inner.bound.push(entity);
        (inner, bound_ident(self.bound.len()))
    }

    /// The name of the index of the element that [`Self::bind_element`] binds.
    pub(super) fn next_index(&self) -> Ident {
        index_ident(self.elements.len())
    }

    /// The roots inside a closure that takes an element of a list, and the name of its argument.
    pub(super) fn bind_element(&self, ty: &'a Type) -> (Self, Ident) {
        let mut inner = self.clone();
        inner.elements.push(ty);
        (inner, format_ident!("item{}", self.elements.len()))
    }
}

/// The argument of the closure at this depth.
pub(super) fn bound_ident(depth: usize) -> Ident {
    format_ident!("row{depth}")
}

/// An expression that reads a value.
pub(crate) struct Place<'a> {
    pub(crate) tokens: TokenStream,
    pub(crate) ty: &'a Type,
    pub(crate) form: Form,
}

/// The Rust type of a [`Place`] whose value has type `T`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// A place of type `T`.
    Plain,
    /// A place of type `Option<T>`.
    Optional,
    /// A temporary of type `Option<&T>`.
    OptionalRef,
}

impl<'a> Place<'a> {
    /// The field of a generated struct.
    pub(crate) fn field(base: &TokenStream, field: &'a Field, scope: &Scope<'_>) -> Self {
        let ident = scope.ident(&field.name);
        let form = if field.optional { Form::Optional } else { Form::Plain };
        Self { tokens: quote!(#base.#ident), ty: &field.ty, form }
    }

    /// The field with an index of the record at this place.
    pub(crate) fn step(&self, index: usize, scope: &Scope<'a>) -> Self {
        let field = &record_fields(self.ty, scope)[index];
        let tokens = &self.tokens;
        let option = self.as_option_ref();
        let reader = reader_ident(index);
        let place = |tokens, form| Self { tokens, ty: &field.ty, form };
        match (scope.system.origin(self.ty), self.form) {
            (Some(TypeOrigin::Array), Form::Plain) => place(quote!(#tokens[#index]), Form::Plain),
            (Some(TypeOrigin::Array), _) => place(quote!(#option.map(|inner| &inner[#index])), Form::OptionalRef),
            (Some(TypeOrigin::Enum(_)), Form::Plain) if index == 0 => place(quote!((*#tokens.#reader())), Form::Plain),
            (Some(TypeOrigin::Enum(_)), Form::Plain) => place(quote!(#tokens.#reader()), Form::OptionalRef),
            (Some(TypeOrigin::Enum(_)), _) if index == 0 => {
                place(quote!(#option.map(|inner| inner.#reader())), Form::OptionalRef)
            }
            (Some(TypeOrigin::Enum(_)), _) => {
                place(quote!(#option.and_then(|inner| inner.#reader())), Form::OptionalRef)
            }
            (_, Form::Plain) => Self::field(tokens, field, scope),
            (_, Form::Optional | Form::OptionalRef) => Self::field_of_option(&option, field, scope),
        }
    }

    /// The field of a generated struct that is behind an `Option<&_>`.
    fn field_of_option(base: &TokenStream, field: &'a Field, scope: &Scope<'_>) -> Self {
        let ident = scope.ident(&field.name);
        let tokens = if field.optional {
            quote!(#base.and_then(|inner| inner.#ident.as_ref()))
        } else {
            quote!(#base.map(|inner| &inner.#ident))
        };
        Self { tokens, ty: &field.ty, form: Form::OptionalRef }
    }

    /// The value as `Option<&T>`.
    pub(crate) fn as_option_ref(&self) -> TokenStream {
        let tokens = &self.tokens;
        match self.form {
            Form::Plain => quote!(::core::option::Option::Some(&#tokens)),
            Form::Optional => quote!(#tokens.as_ref()),
            Form::OptionalRef => tokens.clone(),
        }
    }

    /// The value as `&T`. The declaration proves it present.
    pub(crate) fn present_ref(&self, scope: &Scope<'_>) -> TokenStream {
        let tokens = &self.tokens;
        let private = scope.private();
        let option = self.as_option_ref();
        if self.form == Form::Plain { quote!(&#tokens) } else { quote!(#private::present(#option)) }
    }

    /// The value as `T`, or as `Option<T>` if `optional`. It is moved instead of cloned if `moved`.
    pub(crate) fn owned(&self, optional: bool, moved: bool, scope: &Scope<'_>) -> TokenStream {
        let tokens = &self.tokens;
        let private = scope.private();
        let copy = scope.is_copy(self.ty);
        let value = match self.form {
            Form::OptionalRef if copy => quote!(#tokens.copied()),
            Form::OptionalRef => quote!(#tokens.cloned()),
            _ if copy || moved => tokens.clone(),
            _ => quote!(::core::clone::Clone::clone(&#tokens)),
        };
        match (self.form, optional) {
            (Form::Plain, true) => quote!(::core::option::Option::Some(#value)),
            (Form::Plain, false) | (_, true) => value,
            (_, false) => quote!(#private::present(#value)),
        }
    }

    /// The value as a getter returns it: `&T`, or `T` if it is `Copy`; in an `Option` unless it is `present`.
    pub(crate) fn borrowed(&self, present: bool, scope: &Scope<'_>) -> TokenStream {
        let tokens = &self.tokens;
        let private = scope.private();
        let value = match (self.form, scope.is_copy(self.ty)) {
            (Form::Plain, false) => return quote!(&#tokens),
            (Form::Plain, true) => return tokens.clone(),
            (Form::Optional, true) => tokens.clone(),
            (Form::OptionalRef, true) => quote!(#tokens.copied()),
            (_, false) => self.as_option_ref(),
        };
        if present { quote!(#private::present(#value)) } else { value }
    }
}

/// Expands a path to the expression that reads it.
pub(crate) fn expand_path<'a>(path: &Path, roots: &Roots<'a>, scope: &Scope<'a>) -> Place<'a> {
    let mut steps = path.steps.iter();
    let first = steps.next().expect("a path has a step");
    let start = expand_first_step(&path.root, *first, roots, scope);
    steps.fold(start, |place, step| {
        let Step::Field(index) = step else { unreachable!("only the first step leaves the root") };
        place.step(*index, scope)
    })
}

fn expand_first_step<'a>(root: &Root, step: Step, roots: &Roots<'a>, scope: &Scope<'a>) -> Place<'a> {
    match (root, step) {
        (Root::Input, Step::Input(index)) => {
            let (fields, input) = roots.input.as_ref().expect("a command or a query has an input");
            Place::field(input, &fields[index], scope)
        }
        (Root::Element(depth), _) => {
            let item = format_ident!("item{depth}");
            Place { tokens: quote!((*#item)), ty: roots.elements[*depth], form: Form::Plain }
        }
        (Root::Key(entity, key), _) => {
            let ty = &scope.system.entity(*entity).key.ty;
            let (tokens, is_sure) = expand_key(key, ty, roots, scope);
            Place { tokens, ty, form: if is_sure { Form::Plain } else { Form::Optional } }
        }
        (Root::Row, Step::Slot(slot)) => expand_own_field(column(roots.entity, slot), roots, scope),
        (Root::Bound(depth), Step::Slot(slot)) => {
            let row = bound_ident(*depth);
            Place::field(&quote!(#row), column(roots.bound[*depth], slot), scope)
        }
        (Root::Other(lookup), Step::Slot(slot)) => {
            let column = column(scope.system.entity(lookup.entity), slot);
            Place::field_of_option(&expand_lookup(lookup, roots, scope), column, scope)
        }
        (root, step) => unreachable!("the checked declaration does not read {step:?} of {root:?}"),
    }
}

/// A field of the addressed row. An absent row is like a lookup that finds nothing: the declaration proves that no
/// result depends on its fields, but an expression can still name them behind a condition that is false.
fn expand_own_field<'a>(field: &'a Field, roots: &Roots<'a>, scope: &Scope<'a>) -> Place<'a> {
    match roots.addressed {
        AddressedRow::In(_) | AddressedRow::Present => Place::field(&roots.row, field, scope),
        AddressedRow::Optional => Place::field_of_option(&roots.row, field, scope),
        AddressedRow::Absent => {
            let root = &roots.root;
            let row = scope.row_type(roots.entity);
            Place::field_of_option(&quote!(::core::option::Option::<&#root #row>::None), field, scope)
        }
    }
}

fn column(entity: &Entity, slot: Slot) -> &Field {
    match slot {
        Slot::Key => &entity.key,
        Slot::Field(id) => entity.field(id),
        Slot::State => unreachable!("conditions read the state with `in`"),
    }
}

/// Looks up a row by its key: `self.rows.get(&key)`.
pub(super) fn expand_lookup<'a>(lookup: &Lookup, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    expand_with_key(lookup, roots, scope, |rows, key| quote!(self.#rows.get(#key)), &quote!(and_then))
}

/// Tests if a row with a key exists: `self.rows.contains_key(&key)`.
pub(super) fn expand_exists<'a>(lookup: &Lookup, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    expand_with_key(lookup, roots, scope, |rows, key| quote!(self.#rows.contains_key(#key)), &quote!(is_some_and))
}

/// Calls a method of the rows with the key of a lookup. An absent key goes through `combinator`, a method of `Option`.
fn expand_with_key<'a>(
    lookup: &Lookup,
    roots: &Roots<'a>,
    scope: &Scope<'a>,
    call: impl FnOnce(&Ident, &TokenStream) -> TokenStream,
    combinator: &TokenStream,
) -> TokenStream {
    let rows = scope.rows_field(scope.system.entity(lookup.entity));
    let key = expand_path(&lookup.key, roots, scope);
    if key.form == Form::Plain {
        let tokens = &key.tokens;
        return call(&rows, &quote!(&#tokens));
    }
    let option = key.as_option_ref();
    let call = call(&rows, &quote!(key));
    quote!(#option.#combinator(|key| #call))
}

pub(super) fn record_fields<'a>(ty: &'a Type, scope: &Scope<'a>) -> &'a [Field] {
    let Some(TypeKind::Record(fields)) = scope.system.underlying_kind(ty) else {
        unreachable!("only records have fields")
    };
    fields
}

/// The variable for the index of the element that a closure at some depth takes.
pub(super) fn index_ident(depth: usize) -> Ident {
    format_ident!("index{depth}")
}

/// The method that returns a field of the record of an enum with data. That is the index of the variant for the first, and an
/// `Option<&T>` for the others.
pub(crate) fn reader_ident(index: usize) -> Ident {
    format_ident!("__field{index}")
}
