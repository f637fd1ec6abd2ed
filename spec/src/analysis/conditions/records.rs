//! Records that are built of their fields: as the key of a row, and in comparisons.
//!
//! A comparison becomes one for each field. So only a key needs a form of its own, [`Expr::Record`].

use super::LocalScope;
use super::numbers::is_computed;
use crate::analysis::ranges::Range;
use crate::ast::{Operand, RecordDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{ChainOrigin, Comparison, Expr, Field, Literal, Name, Path, SpanId, Step, Type, TypeId, TypeKind};

impl<'a> LocalScope<'a> {
    /// Resolves a record that must be of this type.
    pub(in crate::analysis) fn built_record(&self, decl: &RecordDecl, ty: &Type) -> Option<Expr> {
        let (id, fields) = self.named_record(&decl.name, ty)?;
        self.scope.check_distinct("field", &mut decl.fields.iter().map(|(name, _)| name));

        let mut values = vec![None; fields.len()];
        let mut is_clean = true;
        for (name, value) in &decl.fields {
            let Some((index, field)) = self.record_field(ty, name) else {
                is_clean = false;
                continue;
            };
            if let Some(value) = value {
                values[index] = self.built_field(field, value);
                is_clean &= values[index].is_some();
            }
        }
        if !is_clean {
            return None;
        }

        if let Some((field, _)) = fields.iter().zip(&values).find(|(field, value)| value.is_none() && !field.optional) {
            let message = format!("this `{}` lacks its field `{}`", decl.name, field.name);
            let problem = Diagnostic::new(Code::MissingPayload, decl.name.at, message);
            self.report(problem.help(format!("add `{} = ...`", field.name)));
            return None;
        }
        Some(Expr::Record(id, values))
    }

    /// Checks that the name before the braces of a record is that of the expected type, and returns its fields.
    pub(in crate::analysis) fn named_record(&self, name: &Name, ty: &Type) -> Option<(TypeId, &'a [Field])> {
        let id = self.scope.find("type", name, &self.scope.types)?;
        let TypeKind::Record(fields) = &self.system.type_def(id).kind else {
            return self.wrong_place(
                name.at,
                &format!("`{name}` is not a record"),
                "only a record has fields in braces",
            );
        };
        if !self.system.are_interchangeable(&Type::Named(id), ty) {
            let message = format!("this is a `{name}`, and a `{}` is needed", self.type_name(ty));
            self.report(Diagnostic::new(Code::TypeMismatch, name.at, message));
            return None;
        }
        Some((id, fields))
    }

    /// Resolves the value of a field. It is present, also if the field is optional.
    fn built_field(&self, field: &Field, value: &Operand) -> Option<Expr> {
        match value {
            Operand::Record(record) => self.built_record(record, &field.ty),
            Operand::Path(path) if self.is_value(path) => {
                let typed = self.present_path(path)?;
                if !self.system.are_interchangeable(&typed.ty, &field.ty) {
                    return self.wrong_field(field, typed.at, &format!("a `{}`", self.type_name(&typed.ty)));
                }
                Some(Expr::Path(typed.path))
            }
            number if is_computed(number) || self.is_clock_for(number, &field.ty) => self.computed_field(field, number),
            constant => self.literal(constant, &field.ty).map(Expr::Literal),
        }
    }

    fn computed_field(&self, field: &Field, value: &Operand) -> Option<Expr> {
        let at = value.location();
        let number = self.number(value)?;
        if number.expr.uses_time() {
            let message = "a record in a condition or a key cannot compute with instants";
            return self.wrong_place(at, message, "take the value from an input or a field");
        }

        let ty = if let Type::Ref(entity) = field.ty { self.system.identity(entity) } else { &field.ty };
        if !self.is_number(ty) {
            return self.wrong_field(field, at, number.unit.noun());
        }
        self.agree(at, number.unit, self.unit(ty))?;
        if number.range.within(Range::INT) != number.range {
            let problem = Diagnostic::new(Code::OutOfRange, at, "this number may need more than 64 bits");
            self.report(problem.help("compute with newtypes that have a range: `newtype Position(Int in 0..=1000);`"));
            return None;
        }

        Some(match number.expr {
            Expr::Literal(constant) => Expr::Literal(typed_constant(constant, ty)),
            computed => computed,
        })
    }

    fn wrong_field<T>(&self, field: &Field, at: SpanId, found: &str) -> Option<T> {
        let message = format!("`{}` is a `{}`, and this is {found}", field.name, self.type_name(&field.ty));
        self.report(Diagnostic::new(Code::TypeMismatch, at, message));
        None
    }

    /// Compares the record at a path with a built one, field by field.
    pub(super) fn compare_built(
        &self,
        op: Comparison,
        at: SpanId,
        path: &Path,
        built: Expr,
        ty: &Type,
        selects_rows: bool,
    ) -> Option<Expr> {
        let Expr::Record(_, values) = built else {
            let part = self.compare_values(op, at, [Expr::Path(path.clone()), built], ty, &mut 0)?;
            return Some(if selects_rows {
                Expr::of_field_comparisons(op, vec![part], ChainOrigin::KeyPart)
            } else {
                part
            });
        };
        // This reports the records that cannot be compared, and an operator that asks for their order.
        self.compare_values(op, at, [path, path].map(|side| Expr::Path(side.clone())), ty, &mut 0)?;
        let Some(TypeKind::Record(fields)) = self.system.underlying_kind(ty) else { return None };

        let mut parts = Vec::new();
        for (index, (field, value)) in fields.iter().zip(values).enumerate() {
            parts.push(self.compare_built(
                op,
                at,
                &path.extended(&[Step::Field(index)]),
                value?,
                &field.ty,
                selects_rows,
            )?);
        }
        if parts.len() == 1 { parts.pop() } else { Some(Expr::of_field_comparisons(op, parts, ChainOrigin::Operator)) }
    }
}

/// Makes an integer constant one of a numeric type. It can be outside the range: then no row has such a key.
fn typed_constant(constant: Literal, ty: &Type) -> Literal {
    match (constant, ty) {
        (Literal::Newtype(_, base), _) => typed_constant(*base, ty),
        (base, Type::Named(id)) => Literal::Newtype(*id, Box::new(base)),
        (base, _) => base,
    }
}
