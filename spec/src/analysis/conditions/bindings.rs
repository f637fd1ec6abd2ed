//! The check of a `let` where it is declared.

use super::{Cases, LocalScope};
use crate::ast::{Aggregate, CompoundForm, ConditionDecl, LetDecl, Operand, ValueDecl};
use crate::ir::Type;

impl LocalScope<'_> {
    /// Checks names and types. Otherwise a quantifier around a use could give an unknown name a meaning.
    pub(in crate::analysis) fn check_let(&self, decl: &LetDecl) {
        self.scope.add_constant(&decl.name, decl.text.clone(), &decl.attributes);

        // Values have to be present only where the name is used.
        let mut local = self.clone();
        local.known.doubt();
        match &decl.value {
            condition @ (ConditionDecl::Operand(_) | ConditionDecl::Not(_)) => {
                let resolve = &|local: &LocalScope<'_>, plain: Vec<Operand>| {
                    local.check_operand(&plain[0]);
                    Some(())
                };
                local.by_cases(
                    vec![condition.clone().into_operand(decl.name.at)],
                    &Cases { resolve, join: &|_, _, _, _| Some(()) },
                );
            }
            condition => _ = local.condition(condition),
        }
    }

    fn check_operand(&self, operand: &Operand) {
        match operand {
            Operand::Compound(compound) => match &compound.form {
                CompoundForm::Value(ValueDecl::Condition(_, condition)) => _ = self.condition(condition),
                CompoundForm::Built(_, fields) => fields.iter().for_each(|(_, field)| self.check_operand(field)),
                CompoundForm::Bits(..) | CompoundForm::Not(_) | CompoundForm::Typed(..) => {
                    _ = self.number_as(operand, Some(&Type::Int));
                }
                _ => {}
            },
            Operand::Literal(..) => {}
            Operand::Path(_) if self.is_now(operand) => {}
            Operand::Path(row) if row.key.is_some() && row.names.len() == 1 => _ = self.root(row),
            Operand::Path(word) if word.bare().is_some_and(|word| self.is_variant(word)) => {}
            Operand::Path(path) => _ = self.path(path),
            Operand::Record(record) => {
                if let Some(id) = self.scope.find("type", &record.name, &self.scope.types) {
                    self.built_record(record, &Type::Named(id));
                }
            }
            Operand::Aggregate(rows) if rows.function == Aggregate::Unique => _ = self.unique(rows),
            Operand::Aggregate(_)
            | Operand::Arithmetic(_)
            | Operand::Limited(_)
            | Operand::Conversion(..)
            | Operand::Calendar(_) => {
                self.number_as(operand, Some(&Type::Int));
            }
        }
    }
}
