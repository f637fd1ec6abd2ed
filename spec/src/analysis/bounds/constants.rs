//! Constants of bounds: also records, lists and JSON values, which conditions do not have.

use super::BoundResolver;
use crate::ast::{CompoundForm, Constructor, ValueDecl};
use crate::ast::{ConstantDecl, LiteralDecl, Operand};
use crate::ir::Variant;
use crate::ir::{Limit, Literal, Name, SpanId, Type, TypeId, TypeKind};
use crate::spelling::quoted;
use selvedge_core::sort::sort_by;

impl BoundResolver<'_> {
    /// Resolves a constant of the expected type.
    pub(super) fn constant(&self, constant: &ConstantDecl, ty: &Type) -> Option<Literal> {
        match (ty, constant) {
            (Type::Ref(entity), _) => self.constant(constant, self.system.identity(*entity)),
            (Type::Json, _) => self.json(constant).map(Literal::Json),
            (Type::Named(id), ConstantDecl::List(_, items))
                if let Some((item, length)) = self.system.array(ty)
                    && items.len() == length =>
            {
                let items = items.iter().map(|(_, it)| self.constant(it, item).map(Some));
                Some(Literal::Record(*id, items.collect::<Option<_>>()?))
            }
            (Type::Named(id), _)
                if let Some(variants) = self.system.variants(ty)
                    && let Some((name, given)) = variant_parts(constant) =>
            {
                self.variant_constant(*id, &variants, name, &given)
            }
            (Type::Named(id), _) => match (&self.system.type_def(*id).kind, constant) {
                (TypeKind::External(_), _) => self.json(constant).map(Literal::Json),
                (TypeKind::Newtype(base, Limit::None), _) => {
                    Some(Literal::Newtype(*id, Box::new(self.constant(constant, base)?)))
                }
                (TypeKind::Record(_), ConstantDecl::Record(name, fields)) => self.record_constant(*id, name, fields),
                _ => self.scalar(constant, ty),
            },
            (Type::List(element) | Type::Set(element), ConstantDecl::List(_, items)) => {
                let items: Vec<_> = items.iter().map(|(_, item)| self.constant(item, element)).collect();
                let mut items: Vec<Literal> = items.into_iter().collect::<Option<_>>()?;
                if matches!(ty, Type::Set(_)) {
                    sort_by(&mut items, Literal::compare);
                    items.dedup();
                }
                Some(Literal::List(items))
            }
            _ => self.scalar(constant, ty),
        }
    }

    /// Resolves a constant as a condition has it.
    fn scalar(&self, constant: &ConstantDecl, ty: &Type) -> Option<Literal> {
        let at = match constant {
            ConstantDecl::Operand(operand) => {
                let is_composite = match ty {
                    Type::List(_) | Type::Set(_) => true,
                    Type::Named(id) => matches!(self.system.type_def(*id).kind, TypeKind::Record(_)),
                    _ => false,
                };
                if let (Type::Timestamp, Some(instant)) =
                    (ty, super::time::from_start(operand, self.system.clock_start))
                {
                    return Some(instant);
                }
                if !is_composite {
                    let constant = self.local.literal(operand, ty)?;
                    self.totals
                        .earliest
                        .set(self.totals.earliest.get().into_iter().chain(constant.earliest_instant()).min());
                    return Some(constant);
                }
                operand.location()
            }
            ConstantDecl::Record(name, _) => name.at,
            ConstantDecl::List(at, _) | ConstantDecl::Json(at, _) => *at,
        };

        let help = match ty {
            Type::List(_) | Type::Set(_) => "write a list: `[...]`".to_owned(),
            _ if let Some((_, length)) = self.system.array(ty) => format!("write {length} elements: `[...]`"),
            _ if self.system.is_composite(ty) => "write one of its variants".to_owned(),
            Type::Named(id) => match &self.system.type_def(*id).kind {
                TypeKind::Record(_) => format!("write a record: `{} {{ field = ... }}`", self.type_name(ty)),
                _ => format!("write a `{}`", self.type_name(ty)),
            },
            _ => format!("write a `{}`", self.type_name(ty)),
        };
        let found = match constant {
            ConstantDecl::Operand(operand) => operand.description(),
            ConstantDecl::Record(..) => "a record".to_owned(),
            ConstantDecl::List(..) => "a list".to_owned(),
            ConstantDecl::Json(..) => "a JSON value".to_owned(),
        };
        self.report(at, format!("expected `{}`, found {found}", self.type_name(ty)), &help);
        None
    }

    fn variant_constant(
        &self,
        id: TypeId,
        variants: &[Variant],
        name: &Name,
        given: &[(Name, Option<ConstantDecl>)],
    ) -> Option<Literal> {
        let Literal::Record(_, mut values) = self.system.simplest_constant(&Type::Named(id)) else { return None };
        let Some(index) = variants.iter().position(|it| it.name.text == name.text) else {
            self.local.scope.report_unknown("variant", name, &mut variants.iter().map(|it| it.name.as_str()));
            return None;
        };
        if let Some(Literal::Variant(_, tag)) = &mut values[0] {
            *tag = index;
        }
        let variant = &variants[index];
        for (position, field) in variant.indices.clone().zip(&variant.fields) {
            values[position] = match given.iter().find(|(other, _)| other.text == field.name.text) {
                Some((_, Some(value))) => Some(self.constant(value, &field.ty)?),
                Some((_, None)) if field.optional => None,
                _ => return self.other_fields(name, variant),
            };
        }
        if given.len() == variant.fields.len() {
            Some(Literal::Record(id, values))
        } else {
            self.other_fields(name, variant)
        }
    }

    fn other_fields(&self, name: &Name, variant: &Variant) -> Option<Literal> {
        let help = format!("write `{}`", variant.written(&vec!["...".to_owned(); variant.fields.len()]));
        self.report(name.at, format!("`{name}` has other fields"), &help);
        None
    }

    fn record_constant(&self, id: TypeId, name: &Name, values: &[(Name, Option<ConstantDecl>)]) -> Option<Literal> {
        let (def, scope) = (self.system.type_def(id), self.local.scope);
        let TypeKind::Record(fields) = &def.kind else { return None };
        if name.text != def.name.text {
            let message = format!("expected `{}`, found `{name}`", def.name);
            self.report(name.at, message, &format!("write `{} {{ ... }}`", def.name));
            return None;
        }
        scope.add_reference(name, def.name.at);
        scope.check_distinct("field", &mut values.iter().map(|(field, _)| field));
        let mut found: Vec<Option<Literal>> = vec![None; fields.len()];
        for (field, value) in values {
            let Some(index) = self.local.members.record_field(id, &field.text) else {
                scope.report_unknown("field", field, &mut fields.iter().map(|field| field.name.as_str()));
                return None;
            };
            scope.add_reference(field, fields[index].name.at);
            found[index] = match value {
                Some(value) => Some(self.constant(value, &fields[index].ty)?),
                None => None,
            };
        }
        let missing = fields.iter().zip(&found).find(|(field, value)| value.is_none() && !field.optional);
        if let Some((field, _)) = missing {
            let message = format!("this `{}` lacks its field `{}`", def.name, field.name);
            self.report(name.at, message, &format!("add `{} = ...`", field.name));
            return None;
        }
        Some(Literal::Record(id, found))
    }

    /// The canonical text of a JSON value. `null` is written as such, and an object as `Json { key = value }`.
    fn json(&self, constant: &ConstantDecl) -> Option<String> {
        match constant {
            ConstantDecl::Operand(Operand::Literal(_, LiteralDecl::Bool(value))) => Some(value.to_string()),
            ConstantDecl::Operand(Operand::Literal(_, LiteralDecl::Int(value))) => Some(value.to_string()),
            ConstantDecl::Operand(Operand::Literal(_, LiteralDecl::Text(text))) => Some(quoted(text)),
            ConstantDecl::Operand(Operand::Path(path)) if path.bare().is_some_and(|word| word.text == "null") => {
                Some("null".to_owned())
            }
            ConstantDecl::Json(_, text) => Some(text.clone()),
            ConstantDecl::Operand(operand) => self.no_json(operand.location()),
            ConstantDecl::List(_, items) => {
                let items: Option<Vec<String>> = items.iter().map(|(_, item)| self.json(item)).collect();
                Some(format!("[{}]", items?.join(",")))
            }
            ConstantDecl::Record(name, _) if name.text != "Json" => self.no_json(name.at),
            ConstantDecl::Record(_, members) => {
                self.local.scope.check_distinct("key", &mut members.iter().map(|(key, _)| key));
                let mut members: Vec<&(Name, Option<ConstantDecl>)> = members.iter().collect();
                sort_by(&mut members, |(left, _), (right, _)| left.text.cmp(&right.text));
                let member = |(key, value): &&(Name, Option<ConstantDecl>)| match value {
                    Some(value) => Some(format!("{}:{}", quoted(&key.text), self.json(value)?)),
                    None => self.no_json(key.at),
                };
                Some(format!("{{{}}}", members.iter().map(member).collect::<Option<Vec<_>>>()?.join(",")))
            }
        }
    }

    fn no_json<T>(&self, at: SpanId) -> Option<T> {
        let help = "write `true`, `1`, `\"a\"`, `null`, a list `[...]` or an object `Json { key = ... }`";
        self.report(at, "expected a JSON value".to_owned(), help);
        None
    }
}

/// A field of a variant, with its value unless that is absent.
type VariantPart = (Name, Option<ConstantDecl>);

/// The name and the fields of `Length`, `Crc(5)` or `Span { start = 1 }`.
fn variant_parts(constant: &ConstantDecl) -> Option<(&Name, Vec<VariantPart>)> {
    let field = |(name, value): &(Name, Operand)| match value.form() {
        Some(CompoundForm::Value(ValueDecl::None(_))) => (name.clone(), None),
        Some(CompoundForm::Built(Constructor::Some, content)) => (name.clone(), Some(content[0].1.clone().into())),
        _ => (name.clone(), Some(value.clone().into())),
    };
    match constant {
        ConstantDecl::Record(name, fields) => Some((name, fields.clone())),
        ConstantDecl::Operand(Operand::Path(word)) => Some((word.first(), Vec::new())),
        ConstantDecl::Operand(built)
            if let Some(CompoundForm::Built(Constructor::Variant(word), fields)) = built.form() =>
        {
            Some((word.first(), fields.iter().map(field).collect()))
        }
        _ => None,
    }
}
