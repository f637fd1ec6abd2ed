//! Paths of the declaration, such as `self.outer.depth`, as Rust expressions.
//!
//! The declaration proves that no result depends on an absent value. So where Rust needs one, any will do in place of a panic.

use super::code::{Code, Precedence};
use super::constant::{member, simplest};
use super::reading::Reading;
use crate::scope::Scope;
use proc_macro2::{Ident, Literal};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Field, Path, Root, Slot, Step, Type, TypeKind, TypeOrigin};

/// An expression that reads a value of a type `T`.
#[derive(Clone)]
pub(super) struct Place<'a> {
    pub(super) code: Code,
    pub(super) ty: &'a Type,
    pub(super) form: Form,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    /// A place of type `T`.
    Plain,
    /// A variable of type `&T`.
    Reference,
    /// A place of type `Option<T>`.
    Optional,
    /// A temporary of type `Option<&T>`.
    OptionalReference,
}

pub(super) fn item_ident(depth: usize) -> Ident {
    format_ident!("item{depth}")
}

pub(super) fn index_ident(depth: usize) -> Ident {
    format_ident!("index{depth}")
}

impl<'a> Place<'a> {
    pub(super) fn of(path: &Path, reading: &Reading<'a>) -> Self {
        let start = Self::start(path, reading);
        path.steps[1..].iter().fold(start, |place, step| place.step(*step, reading))
    }

    fn start(path: &Path, reading: &Reading<'a>) -> Self {
        let Reading { scope, command, state, .. } = *reading;
        let ty = reading.first_type(path);
        let place = |code, optional| Self {
            code: Code::tight(code),
            ty,
            form: if optional { Form::Optional } else { Form::Plain },
        };
        let field = |owner, field: &Field| {
            let ident = scope.ident(&field.name);
            place(quote!(#owner.#ident), field.optional)
        };
        let absent = || {
            let rust = scope.ty(ty);
            Self { code: Code::tight(quote!(None::<&#rust>)), ty, form: Form::OptionalReference }
        };

        let is_key = path.steps[0] == Step::Slot(Slot::Key) || path.steps[0] == Step::Input(command.key_input);
        match (&path.root, path.steps[0], state) {
            (Root::Element(depth), ..) => Self { code: Code::tight(item_ident(*depth)), ty, form: Form::Reference },
            _ if is_key && !scope.machine.declares_key => place(quote!(0_i64), false),
            (.., Some(_)) if is_key => field(quote!(fields), &scope.entity.key),
            (_, Step::Input(index), _) => {
                let variable = scope.variable(&command.inputs[index]);
                place(quote!(#variable), command.inputs[index].optional)
            }
            (_, Step::Slot(Slot::Field(id)), Some(state)) => match scope.machine.owners.get(&id) {
                None => field(quote!(fields), scope.entity.field(id)),
                Some(owners) if owners.contains(&state) => field(quote!(state), &scope.declared(id)),
                Some(_) => absent(),
            },
            _ => absent(),
        }
    }

    fn step(&self, step: Step, reading: &Reading<'a>) -> Self {
        let scope = reading.scope;
        let (index, field) = reading.field_of(self.ty, step);
        let place = |code, form| Self { code, ty: &field.ty, form };
        if self.may_be_absent() {
            let inner =
                Self { code: Code::tight(quote!(inner)), ty: self.ty, form: Form::Reference }.step(step, reading);
            let selection = if inner.may_be_absent() {
                let inner = inner.optional_reference();
                quote!(.and_then(|inner| #inner))
            } else {
                let inner = inner.reference();
                quote!(.map(|inner| #inner))
            };
            return place(self.optional_reference().then(selection), Form::OptionalReference);
        }

        let position = Literal::usize_unsuffixed(index);
        match scope.system.origin(self.ty) {
            Some(TypeOrigin::Array) => place(self.code.then(quote!([#position])), Form::Plain),
            Some(TypeOrigin::Borrowed(_)) if field.name.text == "len" => {
                place(self.code.then(quote!(.len())), Form::Plain)
            }
            Some(TypeOrigin::Borrowed(_)) => place(self.code.clone(), Form::Plain),
            Some(TypeOrigin::Enum(_)) => self.in_variant(index, field, scope),
            _ => {
                let name = member(field, scope);
                place(self.code.then(quote!(.#name)), if field.optional { Form::Optional } else { Form::Plain })
            }
        }
    }

    /// The field with an index in the record that stands for an enum with data. The first is the number of the variant.
    fn in_variant(&self, index: usize, field: &'a Field, scope: &Scope<'_>) -> Self {
        let variants = scope.system.variants(self.ty).expect("it is an enum with data");
        let ty = scope.ty(self.ty);
        let subject = self.reference();
        let Some(variant) = variants.iter().find(|it| it.indices.contains(&index)) else {
            let names = variants.iter().map(|variant| scope.ident(&variant.name));
            let numbers = 0..variants.len();
            let code = Code::new(Precedence::Block, quote!(match #subject { #(#ty::#names { .. } => &#numbers,)* }));
            return Self { code, ty: &field.ty, form: Form::Reference };
        };

        let name = scope.ident(&variant.name);
        let member = member(&variant.fields[index - variant.indices.start], scope);
        let value = if field.optional { quote!(value.as_ref()) } else { quote!(Some(value)) };
        let code = quote!(match #subject { #ty::#name { #member: value, .. } => #value, _ => None });
        Self { code: Code::new(Precedence::Block, code), ty: &field.ty, form: Form::OptionalReference }
    }

    pub(super) fn may_be_absent(&self) -> bool {
        matches!(self.form, Form::Optional | Form::OptionalReference)
    }

    /// The value as `&T`, if it cannot be absent.
    pub(super) fn reference(&self) -> Code {
        if self.form == Form::Plain { self.code.after(quote!(&)) } else { self.code.clone() }
    }

    /// The value as `Option<&T>`, if it can.
    pub(super) fn optional_reference(&self) -> Code {
        if self.form == Form::Optional { self.code.then(quote!(.as_ref())) } else { self.code.clone() }
    }

    /// Applies a function to the value where it is present. Otherwise the result is `fallback`.
    pub(super) fn if_present(&self, name: &str, fallback: &Code, apply: impl FnOnce(&Self) -> Code) -> Code {
        if !self.may_be_absent() {
            return apply(self);
        }
        let name = format_ident!("{name}");
        let result = apply(&Self { code: Code::tight(&name), ty: self.ty, form: Form::Reference });
        self.optional_reference().then(quote!(.map_or(#fallback, |#name| #result)))
    }

    /// A copy of the value, as `T` or as `Option<T>`, whichever the place has.
    pub(super) fn copied(&self, scope: &Scope<'_>) -> Code {
        match (self.form, scope.is_copy(self.ty)) {
            (Form::Plain | Form::Optional, true) => self.code.clone(),
            (Form::Reference, true) => self.code.after(quote!(*)),
            (Form::OptionalReference, true) => self.code.then(quote!(.copied())),
            (Form::OptionalReference, false) => self.code.then(quote!(.cloned())),
            (_, false) => self.code.then(quote!(.clone())),
        }
    }

    /// Converts such a copy, or the moved value, to a `T`.
    pub(super) fn unwrapped(&self, value: Code, scope: &Scope<'_>) -> Code {
        if !self.may_be_absent() {
            return value;
        }
        let any = simplest(self.ty, scope);
        value.then(if scope.is_copy(self.ty) { quote!(.unwrap_or(#any)) } else { quote!(.unwrap_or_else(|| #any)) })
    }

    /// The place inside the newtypes of a value that cannot be absent. For an instant, it has the milliseconds.
    pub(super) fn innermost(&self, scope: &Scope<'a>) -> Self {
        let inside = |ty| Self { code: self.code.then(quote!(.0)), ty, form: Form::Plain };
        match self.ty {
            Type::Timestamp => inside(&Type::Int),
            Type::Named(id)
                if let TypeKind::Newtype(base, _) = &scope.system.type_def(*id).kind
                    && !scope.system.type_def(*id).is_rust_integer =>
            {
                inside(base).innermost(scope)
            }
            _ => self.clone(),
        }
    }

    /// The same for a value that is `Copy`, which may also be absent.
    pub(super) fn scalar(&self, scope: &Scope<'a>) -> Self {
        let present = if self.may_be_absent() {
            Self { code: self.unwrapped(self.copied(scope), scope), ty: self.ty, form: Form::Plain }
        } else {
            self.clone()
        };
        let inner = present.innermost(scope);
        Self { code: inner.copied(scope), ty: inner.ty, form: Form::Plain }
    }
}
