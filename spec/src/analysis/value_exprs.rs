//! Value expressions of effects, events and errors.

mod built;
mod conditions;
mod lists;

use super::conditions::{Cases, Joined, LocalScope, Unit};
use crate::ast::{AssignDecl, CompoundForm, ConditionDecl, Constructor, Operand, PathDecl, ValueDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::foreign_words;
use crate::ir::{
    EntityId, Expr, Field, Name, Path, Root, Slot, SpanId, Step, Time, Type, TypeId, TypeKind, TypeOrigin, ValueExpr,
};
use crate::name_map::NameMap;
use conditions::stored_condition;

/// Resolves values in the scope that the guard of an outcome leaves.
#[derive(Clone, Copy)]
pub(super) struct ValueResolver<'p, 'a> {
    pub(super) local: &'p LocalScope<'a>,
    /// True if the outcome creates the row, so that its fields cannot be read.
    pub(super) creates: bool,
    /// True if all inputs of the command and all fields of the row could be resolved.
    pub(super) whole: bool,
    /// Inside `also`, the changed row.
    pub(super) related: Option<(&'p Root, EntityId)>,
}

/// The field that receives a value.
pub(super) struct TargetField<'a> {
    pub(super) name: &'a str,
    pub(super) ty: &'a Type,
    pub(super) optional: bool,
}

impl<'a> From<&'a Field> for TargetField<'a> {
    fn from(field: &'a Field) -> Self {
        Self { name: field.name.as_str(), ty: &field.ty, optional: field.optional }
    }
}

impl ValueResolver<'_, '_> {
    fn report(&self, diagnostic: Diagnostic) {
        self.local.scope.report(diagnostic);
    }

    /// Resolves `field = value`, or `field` alone.
    pub(super) fn assigned(&self, assign: &AssignDecl, target: &TargetField<'_>) -> Option<ValueExpr> {
        match &assign.value {
            None => self.input_of_same_name(&assign.field, target),
            Some(value) => self.value(value, &assign.field, target),
        }
    }

    pub(super) fn value(&self, value: &ValueDecl, field: &Name, target: &TargetField<'_>) -> Option<ValueExpr> {
        let cases = Cases {
            resolve: &|local, mut plain| {
                ValueResolver { local, ..*self }.plain_value(&plain.pop()?.into(), field, target)
            },
            join: &|local, at, condition, [then, otherwise]| {
                Some(ValueExpr::choice(stored_condition(local, at, &condition)?, then, otherwise))
            },
        };
        match self.local.by_cases(vec![value.clone().into_operand(field.at)], &cases)? {
            Joined::Result(value) => Some(value),
            // The check of a function only asks whether there is an error.
            Joined::Impossible if self.local.known.is_in_doubt() => Some(ValueExpr::Absent),
            Joined::Impossible => {
                self.local.wrong_place(field.at, &format!("`{}` gets a value in no case", target.name), "give it one")
            }
        }
    }

    fn plain_value(&self, value: &ValueDecl, field: &Name, target: &TargetField<'_>) -> Option<ValueExpr> {
        match value {
            ValueDecl::Operand(operand @ Operand::Compound(compound)) => match &compound.form {
                CompoundForm::Built(Constructor::Some, content) => {
                    self.value(&content[0].1.clone().into(), field, target)
                }
                CompoundForm::Built(Constructor::Variant(word), fields) => self.variant(word, fields, target),
                CompoundForm::Query(query) => self.retained(compound.at, query, target),
                CompoundForm::Item { .. } => self.item(operand, field, target),
                _ => self.computed(operand, field.at, target),
            },
            ValueDecl::List(at, items) if matches!(self.local.system.origin(target.ty), Some(TypeOrigin::Array)) => {
                self.array(*at, items, target)
            }
            ValueDecl::Operand(Operand::Path(word))
                if word.bare().is_some()
                    && self.local.variant_data(target.ty).is_some()
                    && !self.means_none(word.first(), target) =>
            {
                self.variant(word, &[], target)
            }
            ValueDecl::None(_) if target.optional => Some(ValueExpr::Absent),
            ValueDecl::None(at) => self.never_absent(*at, target),
            ValueDecl::Condition(at, condition) => self.truth(*at, condition, target),
            ValueDecl::List(at, items) => self.list(*at, items, field, target),
            ValueDecl::Edit(at, edit, list, element) => self.edit((*at, *edit), [list, element], field, target),
            ValueDecl::Record(at, name, assigns) => {
                if let Some(name) = name {
                    self.local.named_record(name, target.ty)?;
                }
                self.record(*at, assigns, target)
            }
            ValueDecl::Operand(Operand::Path(path)) if path.bare().is_none() => {
                self.check_readable(path)?;
                let at = path.names.last().map_or(field.at, |name| name.at);
                let (path, ty, optional) = self.local.source_path(path)?;
                self.fits(path, &ty, optional, at, target)
            }
            ValueDecl::Operand(
                operand @ (Operand::Arithmetic(_)
                | Operand::Limited(_)
                | Operand::Conversion(..)
                | Operand::Aggregate(_)
                | Operand::Calendar(_)),
            ) => self.computed(operand, field.at, target),
            ValueDecl::Operand(Operand::Path(word)) if self.means_none(word.first(), target) => {
                let problem = Diagnostic::new(Code::UnknownName, word.first().at, "an absent value is `none`");
                self.report(problem.help("write `none`").replacing(Some("none")));
                Some(ValueExpr::Absent)
            }
            ValueDecl::Operand(now) if self.local.is_clock_for(now, target.ty) => self.computed(now, field.at, target),
            ValueDecl::Operand(constant) => self.local.literal(constant, target.ty).map(ValueExpr::Literal),
        }
    }

    /// Returns true if a single word stands for an absent value in another language, and is no variant of the target.
    fn means_none(&self, word: &Name, target: &TargetField<'_>) -> bool {
        let is_variant = matches!(self.local.system.underlying_kind(target.ty), Some(TypeKind::Enum(variants))
            if variants.iter().any(|(variant, _)| variant.text == word.text));
        target.optional && foreign_words::is_absent(&word.text) && !is_variant
    }

    fn check_readable(&self, path: &PathDecl) -> Option<()> {
        if path.first().text == "self" && self.creates {
            let problem = Diagnostic::new(Code::RowMayBeAbsent, path.first().at, "there is no row yet");
            self.report(problem.help("take the value from `input`"));
            return None;
        }
        Some(())
    }

    /// Resolves a computed number.
    fn computed(&self, operand: &Operand, at: SpanId, target: &TargetField<'_>) -> Option<ValueExpr> {
        let number = self.local.fit_length(self.local.number_as(operand, Some(target.ty))?, target.ty)?;
        let wanted = if let Type::Ref(entity) = target.ty { self.local.system.identity(*entity) } else { target.ty };
        let is_instant = matches!(number.unit, Unit::Instant);
        let fits = if is_instant { self.local.is_instant(wanted) } else { self.local.is_number(wanted) };
        if !fits {
            let (ty, found) = (self.local.type_name(wanted), number.unit.noun());
            let message = format!("`{}` is a `{ty}`, and this is {found}", target.name);
            self.report(Diagnostic::new(Code::TypeMismatch, at, message));
            return None;
        }
        self.local.agree(at, number.unit, self.local.unit(wanted))?;
        let mut tests_row = false;
        number.expr.visit(&mut |part| tests_row |= matches!(part, Expr::In(Root::Row, _) | Expr::Exists(Root::Row, _)));
        if tests_row && number.expr.reads_elements() {
            let problem = Diagnostic::new(
                Code::TypeMismatch,
                at,
                "a value over a list cannot test the state of the addressed row",
            );
            self.report(problem.help("test it in the guard, with one outcome for each case"));
            return None;
        }
        let number = Box::new(number.expr);
        Some(ValueExpr::Number(if is_instant { Box::new(Expr::Time(Time::Instant(number))) } else { number }))
    }

    /// Resolves a condition as a `Bool`.
    fn truth(&self, at: SpanId, decl: &ConditionDecl, target: &TargetField<'_>) -> Option<ValueExpr> {
        if *target.ty != Type::Bool {
            let message =
                format!("`{}` is a `{}`, and this is a condition", target.name, self.local.type_name(target.ty));
            return self.local.wrong_place(at, &message, "a condition is stored as a `Bool`");
        }

        Some(match stored_condition(self.local, at, &self.local.condition(decl)?)? {
            Expr::Path(path) => ValueExpr::Path(path),
            Expr::Literal(constant) => ValueExpr::Literal(constant),
            condition => ValueExpr::Number(Box::new(condition)),
        })
    }

    fn never_absent<T>(&self, at: SpanId, target: &TargetField<'_>) -> Option<T> {
        let message = format!("`{}` is never absent", target.name);
        self.report(Diagnostic::new(Code::TypeMismatch, at, message).help("give it a value"));
        None
    }

    /// Returns the path if its value can be assigned to the target.
    fn fits(&self, path: Path, ty: &Type, optional: bool, at: SpanId, target: &TargetField<'_>) -> Option<ValueExpr> {
        if !self.local.system.are_interchangeable(ty, target.ty) {
            let (found, wanted) = (self.local.type_name(ty), self.local.type_name(target.ty));
            let message = format!("`{}` is a `{wanted}`, and this is a `{found}`", target.name);
            let are_integers = [ty, target.ty].into_iter().all(|ty| self.local.is_rust_integer(&self.local.unit(ty)));
            let help = if are_integers { Some(format!("convert it: `{wanted}(...)`")) } else { None };
            self.report(Diagnostic::new(Code::TypeMismatch, at, message).maybe_help(help));
            return None;
        }
        if optional && !target.optional && !self.local.known.is_some(&path) {
            let message = format!("`{}` is never absent, and this may be", target.name);
            let help = format!("require in the guard that it `is some`, or make it `{}: ...?`", target.name);
            self.report(Diagnostic::new(Code::MayBeAbsent, at, message).help(help));
            return None;
        }
        Some(ValueExpr::Path(path))
    }

    fn input_of_same_name(&self, name: &Name, target: &TargetField<'_>) -> Option<ValueExpr> {
        let inputs = self.local.inputs?;
        let Some((path, input)) = inputs.find(&name.text) else {
            self.local.scope.report_unknown("input", name, &mut inputs.names());
            return None;
        };
        self.local.scope.add_reference(name, input.name.at);
        self.fits(path, &input.ty, input.optional, name.at, target)
    }

    /// Resolves `{ a, b = input.c }` as a record of the target's type.
    fn record(&self, at: SpanId, assigns: &[AssignDecl], target: &TargetField<'_>) -> Option<ValueExpr> {
        let Some((id, fields)) = self.record_type(target.ty) else {
            let message = format!("`{}` is a `{}`, not a record", target.name, self.local.type_name(target.ty));
            self.report(Diagnostic::new(Code::TypeMismatch, at, message));
            return None;
        };

        self.local.scope.check_distinct("field", &mut assigns.iter().map(|assign| &assign.field));
        let mut values: Vec<Option<ValueExpr>> = vec![None; fields.len()];
        let mut clean = true;
        for assign in assigns {
            let Some(index) = self.local.members.record_field(id, &assign.field.text) else {
                self.local.scope.report_unknown(
                    "field",
                    &assign.field,
                    &mut fields.iter().map(|field| field.name.as_str()),
                );
                clean = false;
                continue;
            };
            self.local.scope.add_reference(&assign.field, fields[index].name.at);
            values[index] = self.assigned(assign, &TargetField::from(&fields[index]));
            clean &= values[index].is_some();
        }
        if !clean {
            return None;
        }

        let missing = fields.iter().zip(&values).find(|(field, value)| value.is_none() && !field.optional);
        if let Some((field, _)) = missing {
            let message = format!("`{}` lacks its field `{}`", self.local.type_name(target.ty), field.name);
            self.report(Diagnostic::new(Code::MissingPayload, at, message).help(format!("add `{} = ...`", field.name)));
            return None;
        }

        Some(ValueExpr::Record(id, values.into_iter().map(|value| value.unwrap_or(ValueExpr::Absent)).collect()))
    }

    fn record_type(&self, ty: &Type) -> Option<(TypeId, &[Field])> {
        let Type::Named(id) = self.local.system.underlying_type(ty) else { return None };
        match &self.local.system.type_def(*id).kind {
            TypeKind::Record(fields) => Some((*id, fields)),
            _ => None,
        }
    }

    /// Resolves the fields of an event or error: as written, else by name from the input, the key, and the stored
    /// field before the change.
    pub(super) fn payload(&self, name: &Name, fields: &[Field], written: &[AssignDecl]) -> Option<Vec<ValueExpr>> {
        let scope = self.local.scope;
        scope.check_distinct("field", &mut written.iter().map(|assign| &assign.field));
        let positions: NameMap<usize> =
            fields.iter().enumerate().map(|(index, field)| (field.name.as_str(), index)).collect();
        let mut sources: Vec<Option<ValueExpr>> = vec![None; fields.len()];
        let mut clean = true;
        for assign in written {
            let Some(index) = positions.get(assign.field.as_str()).copied() else {
                scope.report_unknown("field", &assign.field, &mut fields.iter().map(|field| field.name.as_str()));
                clean = false;
                continue;
            };
            scope.add_reference(&assign.field, fields[index].name.at);
            sources[index] = self.assigned(assign, &TargetField::from(&fields[index]));
            clean &= sources[index].is_some();
        }
        if !clean {
            return None;
        }
        // Only the first missing field is reported; the others usually have the same cause.
        let filled = sources.into_iter().zip(fields);
        filled.map(|(source, field)| source.or_else(|| self.by_name(name, &TargetField::from(field)))).collect()
    }

    /// Finds the value of a payload field by name. If several outcomes lack it, only the first is reported, because
    /// the cause is usually in the payload's declaration.
    fn by_name(&self, payload: &Name, target: &TargetField<'_>) -> Option<ValueExpr> {
        // An unresolved input or field may have this name.
        if !self.whole || self.local.scope.is_unresolved(target.name) {
            return None;
        }
        let candidates = self.candidates(target.name);
        let are_one = |left: &Type, right: &Type| self.local.system.are_interchangeable(left, right);
        let is_sure = |path: &Path, optional: bool| target.optional || !optional || self.local.known.is_some(path);
        let fits = matches!(candidates.as_slice(), [(path, ty, optional), rest @ ..]
            if are_one(ty, target.ty) && is_sure(path, *optional) && rest.iter().all(|(_, other, _)| are_one(other, ty)));
        if !fits && !self.local.scope.is_first_report(format!("{payload}.{}", target.name)) {
            return None;
        }
        let Some((path, ty, optional)) = candidates.first() else {
            let message = format!("nothing here is called `{}`, which `{payload}` carries", target.name);
            let help = format!("write where it comes from: `{payload} {{ {} = ... }}`", target.name);
            self.report(Diagnostic::new(Code::MissingPayload, payload.at, message).help(help));
            return None;
        };
        if let Some((_, other, _)) = candidates.iter().find(|(_, other, _)| !are_one(other, ty)) {
            let (a, b) = (self.local.type_name(ty), self.local.type_name(other));
            let message = format!("`{}` of `{payload}` could be the input's `{a}` or the row's `{b}`", target.name);
            let help = format!("write which: `{payload} {{ {0} = input.{0} }}`", target.name);
            self.report(Diagnostic::new(Code::AmbiguousPayload, payload.at, message).help(help));
            return None;
        }
        self.fits(path.clone(), ty, *optional, payload.at, target)
    }

    /// The values with this name, in order of preference. Inside `also`, the changed row comes before the addressed one.
    fn candidates(&self, name: &str) -> Vec<(Path, Type, bool)> {
        if let Some((root, id)) = self.related
            && self.local.system.entity(id).key.name.text == name
        {
            let key = match root {
                Root::Other(lookup) => lookup.key.clone(),
                _ => Path { root: root.clone(), steps: vec![Step::Slot(Slot::Key)] },
            };
            return vec![(key, self.local.system.identity(id).clone(), false)];
        }

        let mut found = Vec::new();
        if let Some((path, input)) = self.local.inputs.and_then(|inputs| inputs.find(name)) {
            found.push((path, input.ty.clone(), input.optional));
        }

        let addressed = self.local.row.filter(|_| !self.creates).map(|id| (&Root::Row, id));
        for (root, id) in
            self.related.into_iter().chain(addressed).filter(|(root, _)| self.local.known.is_present(root))
        {
            let entity = self.local.system.entity(id);
            let row = |slot| Path { root: root.clone(), steps: vec![Step::Slot(slot)] };
            if entity.key.name.text == name {
                found.push((row(Slot::Key), entity.key.ty.clone(), false));
            } else if let Some(field) = self.local.members.entity(id).fields.get(name) {
                let declared = entity.field(*field);
                found.push((row(Slot::Field(*field)), declared.ty.clone(), declared.optional));
            }
        }

        found
    }
}
