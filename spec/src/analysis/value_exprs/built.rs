//! Arrays and variants as values, and the copy of an element of a list.

use super::{TargetField, ValueResolver};
use crate::ast::{AssignDecl, CompoundForm, ConditionDecl, Operand, PathDecl, Selector, ValueDecl, nth_field};
use crate::ir::{Comparison, Field, Literal, Name, SpanId, Type, TypeKind, TypeOrigin, ValueExpr, VariantData};

impl ValueResolver<'_, '_> {
    /// Resolves `[a, b]` as an array.
    pub(super) fn array(&self, at: SpanId, items: &[ValueDecl], target: &TargetField<'_>) -> Option<ValueExpr> {
        let (id, fields) = self.record_type(target.ty)?;
        if items.len() != fields.len() {
            let message = format!("`{}` has {} elements, and this has {}", target.name, fields.len(), items.len());
            return self.local.wrong_place(at, &message, &format!("write `[0; {}]` for equal ones", fields.len()));
        }
        let name = format!("{}[..]", target.name);
        let element = TargetField { name: &name, ty: &fields[0].ty, optional: false };
        let values = items.iter().enumerate().map(|(index, item)| self.value(item, &nth_field(index, at), &element));
        Some(ValueExpr::Record(id, values.collect::<Option<_>>()?))
    }

    /// Resolves a variant of an enum with data.
    pub(super) fn variant(
        &self,
        word: &PathDecl,
        given: &[(Name, Operand)],
        target: &TargetField<'_>,
    ) -> Option<ValueExpr> {
        let name = word.first();
        let (Some((id, fields)), Some(variants)) = (self.record_type(target.ty), self.local.variant_data(target.ty))
        else {
            let message = format!(
                "`{}` is a `{}`, which has no `{name}` with data",
                target.name,
                self.local.type_name(target.ty)
            );
            return self.local.wrong_place(name.at, &message, "name one of its values");
        };
        let tag = self.local.literal(&Operand::Path(word.clone()), &fields[0].ty)?;
        let Literal::Variant(_, index) = tag else { return None };
        let own = &variants[index];

        let has = |wanted: &Name| given.iter().find(|(field, _)| field.text == wanted.text);
        if given.len() != own.names.len() || !own.names.iter().all(|field| has(field).is_some()) {
            let names: Vec<_> =
                own.names.iter().map(|field| if own.is_tuple() { "_" } else { field.as_str() }).collect();
            let right = match names.join(", ") {
                none if none.is_empty() => name.to_string(),
                all if own.is_tuple() => format!("{name}({all})"),
                all => format!("{name} {{ {all} }}"),
            };
            return self.local.wrong_place(name.at, &format!("`{name}` has other fields"), &format!("write `{right}`"));
        }

        let Literal::Record(_, simplest) = self.local.system.simplest_constant(target.ty) else { return None };
        let mut values: Vec<_> = simplest.into_iter().map(ValueExpr::constant).collect();
        values[0] = ValueExpr::Literal(tag);
        for (position, wanted) in own.indices().zip(&own.names) {
            let (field, value) = has(wanted)?;
            values[position] = self.value(&value.clone().into(), field, &TargetField::from(&fields[position]))?;
        }
        Some(ValueExpr::Record(id, values))
    }

    /// Copies an element of a list. No value reads one as a whole, so it is built again from what conditions and sums can read.
    pub(super) fn item(&self, item: &Operand, field: &Name, target: &TargetField<'_>) -> Option<ValueExpr> {
        let at = item.location();
        let (ty, is_optional) = self.local.stored_type(item).or_else(|| self.local.number(item).and(None))?;
        if !self.local.system.are_interchangeable(&ty, target.ty) {
            let [found, wanted] = [&ty, target.ty].map(|ty| self.local.type_name(ty));
            return self.local.wrong_place(
                at,
                &format!("`{}` is a `{wanted}`, and this is a `{found}`", target.name),
                "convert it",
            );
        }
        let part = |name: &Name| item.clone().part(at, Selector::Field(name.clone()));

        let rebuilt = match (self.local.system.underlying_kind(&ty), self.local.system.origin(&ty)) {
            _ if is_optional => None,
            _ if self.local.is_number(&ty) => return self.computed(item, at, target),
            _ if ty == Type::Bool => return self.truth(at, &ConditionDecl::Operand(item.clone()), target),
            (Some(TypeKind::Enum(variants)), _) => {
                by_variant(item, variants.iter().map(|(name, _)| (name, word(name, at))))
            }
            (Some(TypeKind::Record(fields)), Some(TypeOrigin::Enum(data))) => {
                let Some(TypeKind::Enum(variants)) = self.local.system.underlying_kind(&fields[0].ty) else {
                    return None;
                };
                let built = variants.iter().zip(data).map(|((name, _), own)| {
                    let fields =
                        own.names.iter().map(|field| (field.clone(), part(&VariantData::field_name(name, field))));
                    let constructor = crate::ast::Constructor::Variant(PathDecl::of(vec![Name { at, ..name.clone() }]));
                    (name, CompoundForm::Built(constructor, fields.collect()).at(at))
                });
                by_variant(&part(&fields[0].name), built)
            }
            (Some(TypeKind::Record(fields)), _) => {
                let assign = |it: &Field| AssignDecl {
                    field: Name { at, ..it.name.clone() },
                    value: Some(part(&it.name).into()),
                };
                Some(ValueDecl::Record(at, None, fields.iter().map(assign).collect()).into_operand(at))
            }
            _ => None,
        };
        let Some(rebuilt) = rebuilt else {
            let message = "only numbers, variants and `bool`s can be copied out of a list";
            return self.local.wrong_place(at, message, "compare the element with an input, and store that");
        };
        self.value(&rebuilt.into(), field, target)
    }
}

fn word(name: &Name, at: SpanId) -> Operand {
    Operand::Path(PathDecl::of(vec![Name { at, ..name.clone() }]))
}

/// Chooses among values by a variant.
fn by_variant<'n>(tag: &Operand, values: impl DoubleEndedIterator<Item = (&'n Name, Operand)>) -> Option<Operand> {
    let at = tag.location();
    let mut from_last = values.rev();
    let (_, last) = from_last.next()?;
    Some(from_last.fold(last, |otherwise, (name, then)| {
        Operand::choice(at, ConditionDecl::Compare(Comparison::Eq, at, tag.clone(), word(name, at)), then, otherwise)
    }))
}
