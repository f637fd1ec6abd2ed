//! The values that a transition stores, emits or passes on.

use super::code::Code;
use super::condition::{Truth, condition};
use super::constant::{built, constant, optional_if};
use super::elements::retained;
use super::number::stored;
use super::place::{Form, Place};
use super::reading::Reading;
use proc_macro2::TokenStream;
use quote::{ToTokens, format_ident, quote};
use selvedge_spec::ir::{Conditional, Expr, Field, ListEdit, Literal, Path, Root, Step, Time, Type, ValueExpr};
use std::collections::BTreeMap;

/// Calls a function for each path that a value reads.
pub(crate) fn visit_paths(value: &ValueExpr, visit: &mut impl FnMut(&Path)) {
    match value {
        ValueExpr::Path(path) => visit(path),
        ValueExpr::Number(number) => number.visit_paths(visit),
        _ => value.parts().into_iter().for_each(|part| visit_paths(part, visit)),
    }
}

/// Expands values in the order of their evaluation. The last use of an input, or of a field that the step replaces, moves it.
/// So `bytes = self.bytes.push(byte)` copies no bytes.
pub(crate) struct Values<'a, 'r> {
    reading: &'r Reading<'a>,
    /// The remaining uses of what may be moved.
    uses: BTreeMap<Step, usize>,
}

impl<'a, 'r> Values<'a, 'r> {
    /// Prepares for some values, which may move each input or field that passes a test.
    pub(crate) fn new<'v>(
        reading: &'r Reading<'a>,
        values: impl IntoIterator<Item = &'v ValueExpr>,
        may_move: impl Fn(Step) -> bool,
    ) -> Self {
        let mut uses = BTreeMap::new();
        for value in values {
            visit_paths(value, &mut |path| {
                if may_move(path.steps[0]) {
                    *uses.entry(path.steps[0]).or_default() += 1;
                }
            });
        }
        Self { reading, uses }
    }

    /// Counts a use. Returns true if it is the last one, and is of the whole value.
    fn is_last_use(&mut self, path: &Path) -> bool {
        let Some(uses) = self.uses.get_mut(&path.steps[0]) else { return false };
        *uses -= 1;
        *uses == 0 && path.steps.len() == 1
    }

    /// Counts the uses in a value that moves nothing.
    fn pass(&mut self, value: &ValueExpr) {
        visit_paths(value, &mut |path| _ = self.is_last_use(path));
    }

    pub(crate) fn of_field(&mut self, value: &ValueExpr, field: &Field) -> TokenStream {
        self.typed(value, &field.ty, field.optional)
    }

    /// A reference to the value for a parameter. It copies no field and no input.
    pub(crate) fn reference(&mut self, value: &ValueExpr, parameter: &Field) -> TokenStream {
        let scope = self.reading.scope;
        if let ValueExpr::Path(path) = value
            && let place = Place::of(path, self.reading)
            && !parameter.optional
            && !place.may_be_absent()
        {
            return place.reference().into_token_stream();
        }
        let value = self.of_field(value, parameter);
        if scope.system.slice(&parameter.ty).is_some() { value } else { quote!(&(#value)) }
    }

    fn typed(&mut self, value: &ValueExpr, ty: &Type, optional: bool) -> TokenStream {
        let reading = self.reading;
        let scope = reading.scope;
        let present = match value {
            ValueExpr::Absent => return quote!(None),
            ValueExpr::Path(path) => return self.at(path, optional),
            ValueExpr::If(choice) => return self.chosen(choice, ty, optional),
            ValueExpr::Literal(literal) => constant(literal, ty, scope),
            ValueExpr::Number(number) => {
                self.pass(value);
                match &**number {
                    _ if number.is_condition() => condition(number, reading).into_token_stream(),
                    Expr::Time(Time::Instant(now)) if **now == Expr::Time(Time::Now) && *ty == Type::Timestamp => {
                        quote!(now)
                    }
                    _ => stored(number, ty, reading),
                }
            }
            ValueExpr::Retained(list) => {
                self.pass(value);
                retained(list.kept(), reading).into_token_stream()
            }
            ValueExpr::List(list, edits) => self.edited(list, edits, ty),
            ValueExpr::Record(_, parts) if scope.system.slice(ty).is_some() => {
                let [ValueExpr::Path(content), numbers @ ..] = &parts[..] else {
                    unreachable!("a part has its content first")
                };
                self.part_of_input(content, numbers, ty)
            }
            ValueExpr::Record(_, parts) => {
                let variant =
                    if let Some(ValueExpr::Literal(Literal::Variant(_, index))) = parts.first() { *index } else { 0 };
                built(ty, variant, scope, |index, field| self.of_field(&parts[index], field))
            }
        };
        optional_if(optional, present)
    }

    fn chosen(&mut self, choice: &Conditional, ty: &Type, optional: bool) -> TokenStream {
        choice.condition().visit_paths(&mut |path| _ = self.is_last_use(path));
        let test = condition(choice.condition(), self.reading);
        if let Truth::Known(holds) = test {
            self.pass(choice.branch(!holds));
            return self.typed(choice.branch(holds), ty, optional);
        }
        let [then, otherwise] = choice.branches().map(|branch| self.typed(branch, ty, optional));
        let is_chain = otherwise.clone().into_iter().next().is_some_and(|it| it.to_string() == "if");
        if is_chain {
            quote!(if #test { #then } else #otherwise)
        } else {
            quote!(if #test { #then } else { #otherwise })
        }
    }

    fn at(&mut self, path: &Path, optional: bool) -> TokenStream {
        let scope = self.reading.scope;
        let place = Place::of(path, self.reading);
        let is_movable = self.is_last_use(path) && place.form != Form::OptionalReference;
        let has_default = place.may_be_absent() || matches!(place.ty, Type::String | Type::List(_) | Type::Set(_));
        let code = &place.code;
        let value = if scope.system.is_owned(place.ty) || (is_movable && path.root == Root::Input) {
            code.clone()
        } else if is_movable && has_default && !scope.is_copy(place.ty) {
            Code::tight(quote!(core::mem::take(&mut #code)))
        } else {
            place.copied(scope)
        };
        if optional {
            return optional_if(!place.may_be_absent(), value.into_token_stream());
        }
        place.unwrapped(value, scope).into_token_stream()
    }

    fn edited(&mut self, list: &ValueExpr, edits: &[(ListEdit, ValueExpr)], ty: &Type) -> TokenStream {
        let (Type::List(element) | Type::Set(element)) = ty else { unreachable!("types agree") };
        let mut statements = TokenStream::new();
        let mut changes = TokenStream::new();
        // The elements come first, because they can read the list that is then moved.
        for (index, (edit, value)) in edits.iter().enumerate() {
            let item = format_ident!("item{index}");
            let value = self.typed(value, element, false);
            let element = self.reading.scope.ty(element);
            statements.extend(quote!(let #item: #element = #value;));
            changes.extend(match (edit, ty) {
                (ListEdit::Remove, Type::Set(_)) => quote!(list.remove(&#item);),
                (ListEdit::Remove, _) => {
                    quote!(if let Some(index0) = list.iter().position(|value| *value == #item) { list.remove(index0); })
                }
                (_, Type::Set(_)) => quote!(list.insert(#item);),
                _ => quote!(list.push(#item);),
            });
        }
        let list = self.typed(list, ty, false);
        let ty = self.reading.scope.ty(ty);
        quote!({ #statements let mut list: #ty = #list; #changes list })
    }

    /// The slice of a borrowed input, given the `start`, the `len` and the length `after` it. The declaration proves that it exists.
    fn part_of_input(&mut self, content: &Path, numbers: &[ValueExpr], ty: &Type) -> TokenStream {
        let usize = &self.reading.field_of(ty, Step::Field(1)).1.ty;
        let [start, len, after] = [0, 1, 2].map(|index| self.typed(&numbers[index], usize, false));
        let mut slice = Place::of(content, self.reading).code;
        if start.to_string() != "0" {
            slice = slice.then(quote!(.get((#start)..).unwrap_or_default()));
        }
        if after.to_string() != "0" {
            slice = slice.then(quote!(.get(..#len).unwrap_or_default()));
        }
        slice.into_token_stream()
    }
}
