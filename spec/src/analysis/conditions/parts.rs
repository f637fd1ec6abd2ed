//! Takes plain operands apart: options, tuples, variants, records and arrays.

use super::LocalScope;
use crate::analysis::Range;
use crate::ast::{
    CompoundForm, ConditionDecl, Constructor, LiteralDecl, Operand, PathDecl, Selector, ValueDecl, nth_field,
};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Comparison, Name, SpanId, Type, TypeKind, TypeOrigin, VariantData};

impl LocalScope<'_> {
    /// Returns the type of an operand that is read, and whether it is optional. It reports nothing.
    pub(in crate::analysis) fn stored_type(&self, operand: &Operand) -> Option<(Type, bool)> {
        if let Some(CompoundForm::Item { list, fields, .. }) = operand.form() {
            let (Type::List(element) | Type::Set(element), _) = self.stored_type(list)? else { return None };
            let inner =
                |(ty, _): (Type, bool), name| self.record_field(&ty, name).map(|(_, it)| (it.ty.clone(), it.optional));
            return self.scope.quietly(|| fields.iter().try_fold((*element, false), inner));
        }
        let Operand::Path(path) = operand else { return None };
        if !self.is_value(path) {
            return None;
        }
        self.scope.quietly(|| self.path(path)).map(|(typed, is_optional)| (typed.ty, is_optional))
    }

    /// Returns the variants of an enum with data.
    pub(in crate::analysis) fn variant_data(&self, ty: &Type) -> Option<&[VariantData]> {
        if let Some(TypeOrigin::Enum(variants)) = self.system.origin(ty) { Some(variants) } else { None }
    }

    /// Returns the condition that a constructor has made a value.
    pub(super) fn has(&self, at: SpanId, value: &Operand, constructor: &Constructor) -> Option<ConditionDecl> {
        let constant = |holds| Some(ConditionDecl::Operand(Operand::truth(at, holds)));
        let wants_some = matches!(constructor, Constructor::Some);
        let Constructor::Variant(word) = constructor else {
            return match (value, value.form()) {
                (Operand::Path(path), _) => Some(ConditionDecl::Is(path.clone(), wants_some)),
                (_, Some(CompoundForm::Built(Constructor::Some, _))) => constant(wants_some),
                (_, Some(CompoundForm::Value(ValueDecl::None(_)))) => constant(!wants_some),
                (_, Some(CompoundForm::Item { .. })) => {
                    self.about_item(value, &|path| ConditionDecl::Is(path, wants_some))
                }
                _ => self.wrong_place(at, &format!("{} is no `Option`", value.description()), "remove the test"),
            };
        };

        let tag = match (value.form(), self.stored_type(value)) {
            (Some(CompoundForm::Built(Constructor::Variant(made), _)), _) => Operand::Path(made.clone()),
            (_, Some((ty, _))) if self.variant_data(&ty).is_some() => {
                self.field(at, value, &Name { text: TypeOrigin::TAG.to_owned(), at })?
            }
            _ => value.clone(),
        };
        match tag {
            Operand::Path(made)
                if !self.is_value(&made) && [&made, word].iter().all(|it| self.is_variant(it.first())) =>
            {
                constant(made.first().text == word.first().text)
            }
            tag => Some(ConditionDecl::Compare(Comparison::Eq, at, tag, Operand::Path(word.clone()))),
        }
    }

    pub(super) fn part(&self, at: SpanId, value: &Operand, selector: &Selector) -> Option<Operand> {
        let unmatched = || Some(CompoundForm::Unmatched.at(at));
        match (selector, value.form()) {
            (Selector::Field(name) | Selector::Matched(Constructor::Tuple, name), _) => self.field(at, value, name),
            (Selector::Index(index), _) => self.element(at, value, index),
            (Selector::Length, _) => Some(match self.array_elements(value) {
                Some(elements) => Operand::integer(at, elements.len() as i128),
                None => {
                    Operand::Conversion(Name { text: "len".to_owned(), at: value.location() }, Box::new(value.clone()))
                }
            }),
            (Selector::Unwrapped, Some(CompoundForm::Value(ValueDecl::None(_)))) => {
                Some(CompoundForm::Panic("`unwrap`").at(at))
            }
            (Selector::Matched(..), Some(CompoundForm::Value(ValueDecl::None(_)))) => unmatched(),
            (Selector::Unwrapped | Selector::Matched(Constructor::Some | Constructor::None, _), form) => {
                match (form, value) {
                    (Some(CompoundForm::Built(Constructor::Some, content)), _) => Some(content[0].1.clone()),
                    (_, Operand::Path(path)) => self.present_path(path).map(|_| value.clone()),
                    _ => Some(value.clone()),
                }
            }
            (Selector::Matched(Constructor::Variant(word), name), form) => match (form, value) {
                (Some(CompoundForm::Built(Constructor::Variant(made), _)), _)
                    if made.first().text == word.first().text =>
                {
                    self.field(at, value, name)
                }
                (Some(CompoundForm::Built(..)), _) => unmatched(),
                (_, Operand::Path(made)) if !self.is_value(made) => unmatched(),
                _ => self.field(at, value, &VariantData::field_name(word.first(), name)),
            },
        }
    }

    /// Selects a field of a record, a tuple or a variant.
    fn field(&self, at: SpanId, value: &Operand, name: &Name) -> Option<Operand> {
        let is_it = |field: &Name| field.text == name.text;
        let found = match (value, value.form()) {
            (Operand::Path(path), _) => Some(Operand::Path(path.clone().field(name))),
            (Operand::Record(record), _) => {
                let field = record.fields.iter().find(|(field, _)| is_it(field));
                field.map(|(_, value)| value.clone().unwrap_or(Operand::none(at)))
            }
            (_, Some(CompoundForm::Built(Constructor::Tuple | Constructor::Variant(_), fields))) => {
                fields.iter().find(|(field, _)| is_it(field)).map(|(_, value)| value.clone())
            }
            (_, Some(CompoundForm::Value(ValueDecl::Record(_, _, fields)))) => {
                let field = fields.iter().find(|it| is_it(&it.field));
                let input = || Operand::Path(PathDecl::of(vec![Name { text: "input".to_owned(), at }]).field(name));
                field.map(|field| field.value.clone().map_or_else(input, |value| value.into_operand(at)))
            }
            (_, Some(CompoundForm::Item { list, index, fields })) => {
                let fields = [&fields[..], std::slice::from_ref(name)].concat();
                Some(CompoundForm::Item { list: list.clone(), index: index.clone(), fields }.at(at))
            }
            _ => None,
        };
        found.or_else(|| {
            self.wrong_place(
                name.at,
                &format!("{} has no field `{name}`", value.description()),
                "name one of its fields",
            )
        })
    }

    /// Lists the elements of an array, or of a list that is written out.
    pub(super) fn array_elements(&self, value: &Operand) -> Option<Vec<Operand>> {
        let at = value.location();
        if let Some(CompoundForm::Value(ValueDecl::List(_, items))) = value.form() {
            return Some(items.iter().map(|item| item.clone().into_operand(at)).collect());
        }
        let (ty, _) = self.stored_type(value)?;
        let (Some(TypeOrigin::Array), Some(TypeKind::Record(fields))) =
            (self.system.origin(&ty), self.system.underlying_kind(&ty))
        else {
            return None;
        };
        (0..fields.len()).map(|index| self.field(at, value, &nth_field(index, at))).collect()
    }

    /// Reads `value[index]`. For an array, that is one case for each index.
    fn element(&self, at: SpanId, value: &Operand, index: &Operand) -> Option<Operand> {
        let Some(elements) = self.array_elements(value) else { return self.item(at, value, index) };
        let range = self.index_range(at, index, elements.len())?;
        let elements = (0..).zip(elements).filter(|(position, _)| range.covers(Range::only(*position)));
        Some(by_number(index, elements.collect()))
    }

    /// Returns the array with another element at an index.
    pub(super) fn replaced(&self, at: SpanId, array: &Operand, index: &Operand, element: &Operand) -> Option<Operand> {
        let Some(elements) = self.array_elements(array) else {
            let help = "declare an array such as `[u8; 4]`; a list changes by `push`, `pop`, `remove` and `retain`";
            return self.wrong_place(at, &format!("`{array}` is no array, so no element of it can be set"), help);
        };
        let range = self.index_range(at, index, elements.len())?;
        self.spend_work(at, elements.len() * element.clone().extent().operands)?;
        let updated = (0..).zip(elements).map(|(position, old)| match Range::only(position) {
            only if only == range => element.clone(),
            only if !range.covers(only) => old,
            _ => {
                let is_here = ConditionDecl::Compare(Comparison::Eq, at, index.clone(), Operand::integer(at, position));
                Operand::choice(at, is_here, element.clone(), old)
            }
        });
        Some(ValueDecl::List(at, updated.map(ValueDecl::from).collect()).into_operand(at))
    }

    /// Returns the values that an index can have, if all are below a length.
    fn index_range(&self, at: SpanId, index: &Operand, length: usize) -> Option<Range> {
        let allowed = Range { low: 0, high: length as i128 - 1 };
        let found = self.range_here(&self.number(index)?);
        match found.outside(allowed) {
            None => Some(found),
            Some(_) if self.known.is_in_doubt() && length > 0 => Some(Range::only(0)),
            Some(value) => {
                let message = format!("the index `{index}` may be {value} here, and the array has {length} elements");
                let test = if value < 0 { ">= 0".to_owned() } else { format!("< {length}") };
                let help = format!("require `{index} {test}` before it, or write `% {length}` or `get`");
                self.report(Diagnostic::new(Code::OutOfRange, at, message).help(help));
                None
            }
        }
    }
}

/// Chooses among values by a number, which is one of theirs. These are consecutive, and there is at least one.
pub(super) fn by_number(number: &Operand, mut values: Vec<(i128, Operand)>) -> Operand {
    values.dedup_by(|(_, next), (_, first)| constant_text(next).is_some_and(|text| constant_text(first) == Some(text)));
    bisected(number, &values)
}

fn bisected(number: &Operand, values: &[(i128, Operand)]) -> Operand {
    let (below, above) = values.split_at(values.len() / 2);
    let (first_above, only) = &above[0];
    if below.is_empty() {
        return only.clone();
    }
    let at = number.location();
    let is_below = ConditionDecl::Compare(Comparison::Lt, at, number.clone(), Operand::integer(at, *first_above));
    Operand::choice(at, is_below, bisected(number, below), bisected(number, above))
}

fn constant_text(value: &Operand) -> Option<String> {
    match (value, value.form()) {
        (Operand::Literal(_, LiteralDecl::Int(_) | LiteralDecl::Bool(_)), _) => Some(value.to_string()),
        (Operand::Path(word), _) => word.bare().map(Name::to_string),
        (_, Some(CompoundForm::Typed(_, value))) => constant_text(value),
        _ => None,
    }
}
