//! The values that an outcome stores or reports: those of fields, events and errors.

use crate::expand::expressions::addressed_row::AddressedRow;
use crate::expand::expressions::condition::{expand_condition, expand_retained};
use crate::expand::expressions::constant::expand_constant;
use crate::expand::expressions::number::expand_stored_number;
use crate::expand::expressions::place::{Roots, expand_path};
use crate::expand::scope::Scope;
use crate::expand::types::data_enum::expand_variant;
use proc_macro2::{Ident, TokenStream};
use quote::quote;
use selvedge_spec::ir::{
    Command, Effect, Emission, Entity, Expr, Field, ListEdit, Literal, Outcome, Path, Root, Slot, Step, Type, TypeKind,
    ValueExpr,
};
use std::collections::BTreeMap;

/// The values of the events or of the error.
pub(super) fn payload(outcome: &Outcome) -> impl Iterator<Item = &ValueExpr> {
    outcome.own_sources().skip(outcome.sets.len())
}

/// The struct of the addressed row's event, or the tuple of several. `root` is the prefix of paths to the root.
pub(super) fn event_type(outcome: &Outcome, root: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let idents = outcome.emits.iter().map(|emission| scope.event_type(&scope.system.events[emission.event.0]));
    one_or_tuple(&idents.map(|ident| quote!(#root #ident)).collect::<Vec<_>>())
}

fn one_or_tuple(parts: &[TokenStream]) -> TokenStream {
    if let [one] = parts { one.clone() } else { quote!((#(#parts),*)) }
}

/// Expands the values of one outcome in the order of their evaluation.
///
/// It counts the uses of each input: the last use moves the input, and the others clone it. The same holds for a list
/// that the outcome replaces, so `bytes = append(self.bytes, input.byte)` copies no bytes.
pub(crate) struct OutcomeExpander<'a, 's> {
    command: &'a Command,
    entity: &'a Entity,
    roots: Roots<'a>,
    scope: &'s Scope<'a>,
    /// The remaining uses of each input, and of each list of the row that is replaced.
    uses: BTreeMap<Step, usize>,
}

impl<'a, 's> OutcomeExpander<'a, 's> {
    /// For the outcome's own method, which owns the inputs.
    pub(super) fn in_effect(command: &'a Command, outcome: &Outcome, scope: &'s Scope<'a>) -> Self {
        let entity = scope.system.entity(command.entity);
        let roots =
            Roots::new(entity, AddressedRow::of_outcome(command, outcome), quote!(row), Some((command, quote!(self))));
        let mut expander = Self { command, entity, roots, scope, uses: BTreeMap::new() };
        expander.count_uses(outcome);
        expander
    }

    /// For a method of the store, which may use inputs in any order. Nothing is counted, so every use clones.
    pub(crate) fn in_store(command: &'a Command, roots: Roots<'a>, scope: &'s Scope<'a>) -> Self {
        Self { command, entity: roots.entity, roots, scope, uses: BTreeMap::new() }
    }

    fn count_uses(&mut self, outcome: &Outcome) {
        if matches!(outcome.effect, Effect::Move(_) | Effect::Update) {
            let replaced = outcome.sets.iter().map(|set| set.field).chain(outcome.clears.iter().copied());
            let lists = replaced.filter(|id| matches!(self.entity.field(*id).ty, Type::List(_) | Type::Set(_)));
            self.uses.extend(lists.map(|id| (Step::Slot(Slot::Field(id)), 0)));
        }
        self.uses.extend((0..self.command.inputs.len()).map(|index| (Step::Input(index), 0)));

        for source in payload(outcome) {
            self.count_use(source);
        }
        if outcome.effect.creates() {
            self.count_use(&self.key());
        }
        for set in &outcome.sets {
            self.count_use(&set.value);
        }
    }

    fn count_use(&mut self, source: &ValueExpr) {
        match source {
            ValueExpr::Path(path) => self.count_path(path),
            ValueExpr::Number(number) => number.visit_paths(&mut |path| self.count_path(path)),
            ValueExpr::Retained(_) | ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::If(_) => {
                source.parts().into_iter().for_each(|part| self.count_use(part));
            }
            ValueExpr::Literal(_) | ValueExpr::Absent => {}
        }
    }

    fn count_path(&mut self, path: &Path) {
        if let Some(uses) = self.uses.get_mut(&path.steps[0]) {
            *uses += 1;
        }
    }

    /// The event or error of an outcome: its type, and the expression that makes it. Several events are a tuple.
    pub(crate) fn expand_payload(&mut self, outcome: &Outcome) -> (TokenStream, TokenStream) {
        if let Effect::Reject { error, payload } = &outcome.effect {
            let declared = &self.scope.system.errors[error.0];
            let ident = self.scope.error_type(declared);
            return (quote!(#ident), self.expand_struct_literal(&ident, &declared.fields, payload));
        }
        let values: Vec<_> = outcome.emits.iter().map(|emission| self.expand_event(emission)).collect();
        (event_type(outcome, &quote!(), self.scope), one_or_tuple(&values))
    }

    pub(crate) fn expand_event(&mut self, emission: &Emission) -> TokenStream {
        let declared = &self.scope.system.events[emission.event.0];
        self.expand_struct_literal(&self.scope.event_type(declared), &declared.fields, &emission.payload)
    }

    /// The input that contains the key of the row.
    fn key(&self) -> ValueExpr {
        ValueExpr::Path(Path { root: Root::Input, steps: vec![Step::Input(self.command.key_input)] })
    }

    /// The key of a new row.
    pub(super) fn expand_key(&mut self) -> TokenStream {
        self.expand_value(&self.key(), &self.entity.key)
    }

    /// A value for a field.
    pub(crate) fn expand_value(&mut self, source: &ValueExpr, field: &Field) -> TokenStream {
        self.expand_typed(source, &field.ty, field.optional)
    }

    /// A reference to such a value. It copies no field and no input.
    pub(crate) fn expand_reference(&mut self, source: &ValueExpr, field: &Field) -> TokenStream {
        if let ValueExpr::Path(path) = source
            && !field.optional
        {
            return expand_path(path, &self.roots, self.scope).present_ref(self.scope);
        }
        let value = self.expand_value(source, field);
        quote!(&(#value))
    }

    fn expand_typed(&mut self, source: &ValueExpr, ty: &Type, optional: bool) -> TokenStream {
        let value = match source {
            ValueExpr::List(list, edits) => self.expand_edits(list, edits, ty),
            ValueExpr::Retained(retained) => {
                self.is_last_use(&retained.kept().list);
                self.pass_uses(retained.count());
                expand_retained(retained.kept(), &self.roots, self.scope)
            }
            ValueExpr::If(choice) => {
                self.pass_uses(choice.condition());
                let condition = expand_condition(choice.condition(), &self.roots, self.scope);
                let [then, otherwise] = choice.branches().map(|branch| self.expand_typed(branch, ty, optional));
                return quote!(if #condition { #then } else { #otherwise });
            }
            ValueExpr::Absent => return quote!(::core::option::Option::None),
            ValueExpr::Path(path) => {
                let moved = self.is_last_use(path);
                let mut place = expand_path(path, &self.roots, self.scope);
                if moved && path.root == Root::Row {
                    let list = place.tokens;
                    place.tokens = quote!(::core::mem::take(&mut #list));
                }
                return place.owned(optional, moved, self.scope);
            }
            ValueExpr::Literal(literal) => expand_constant(literal, self.scope),
            ValueExpr::Number(number) => {
                self.pass_uses(number);
                if number.is_condition() {
                    expand_condition(number, &self.roots, self.scope)
                } else {
                    expand_stored_number(number, ty, &self.roots, self.scope)
                }
            }
            ValueExpr::Record(_, parts) if let Some((item, _)) = self.scope.system.array(ty) => {
                let items: Vec<_> = parts.iter().map(|part| self.expand_typed(part, item, false)).collect();
                quote!([#(#items),*])
            }
            ValueExpr::Record(_, parts) if let Some(variants) = self.scope.system.variants(ty) => {
                let ValueExpr::Literal(Literal::Variant(_, index)) = &parts[0] else {
                    unreachable!("a variant is written out")
                };
                let variant = &variants[*index];
                let own = variant.fields.iter().zip(&parts[variant.indices.clone()]);
                let own: Vec<_> = own.map(|(field, part)| self.expand_value(part, field)).collect();
                let ty = self.scope.ty(ty);
                let value = expand_variant(variant, own, self.scope);
                quote!(#ty::#value)
            }
            ValueExpr::Record(id, parts) => {
                let def = self.scope.system.type_def(*id);
                let TypeKind::Record(fields) = &def.kind else { unreachable!("types agree") };
                self.expand_struct_literal(&self.scope.ident(&def.name), fields, parts)
            }
        };
        if optional { quote!(::core::option::Option::Some(#value)) } else { value }
    }

    fn expand_edits(&mut self, list: &ValueExpr, edits: &[(ListEdit, ValueExpr)], ty: &Type) -> TokenStream {
        let private = self.scope.private();
        let (Type::List(element_type) | Type::Set(element_type)) = ty else { unreachable!("types agree") };
        let list = self.expand_typed(list, ty, false);
        edits.iter().fold(list, |list, (edit, element)| {
            let element = self.expand_typed(element, element_type, false);
            match (edit, ty) {
                (ListEdit::Append | ListEdit::Insert, _) => quote!(#private::elements::with(#list, #element)),
                (ListEdit::Remove, Type::Set(_)) => quote!(#private::elements::set_without(#list, &#element)),
                (ListEdit::Remove, _) => quote!(#private::elements::list_without(#list, &#element)),
            }
        })
    }

    fn expand_struct_literal(&mut self, ident: &Ident, fields: &[Field], sources: &[ValueExpr]) -> TokenStream {
        let fields = fields.iter().zip(sources).map(|(field, source)| {
            let ident = self.scope.ident(&field.name);
            let value = self.expand_value(source, field);
            quote!(#ident: #value,)
        });
        let fields: TokenStream = fields.collect();
        quote!(#ident { #fields })
    }

    /// Counts the uses in an expression, which moves nothing.
    fn pass_uses(&mut self, expr: &Expr) {
        expr.visit_paths(&mut |path| _ = self.is_last_use(path));
    }

    /// Counts a use, and returns true if it is the last one and uses the whole value.
    fn is_last_use(&mut self, path: &Path) -> bool {
        let Some(uses) = self.uses.get_mut(&path.steps[0]) else { return false };
        *uses -= 1;
        *uses == 0 && path.steps.len() == 1
    }
}
