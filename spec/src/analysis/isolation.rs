//! Proves that a command of one tenant neither reads nor changes a row of another, and that its queries read none.
//!
//! The claim is that every value of the tenant's type that a command meets is the caller's. By induction over the
//! commands, every such value in a row is then that of its key, and those in an event are equal.
//!
//! - The server fills in every tenant of the input. A timer takes its input from one row, and `from` from one event.
//! - No constant and no computed number becomes a tenant. The type is a newtype, so nothing else converts to it.
//! - So a key that the command looks up contains the caller's tenant, and so does every value in that row.
//! - A row that a quantifier, an aggregate or `also each` binds counts only if one of its tenants equals a known one.
//! - A row without a tenant in its key contains none.
//! - A query selects the rows of the caller's tenant, and the server fills in its parameters. So the same holds for it.
//!
//! So nothing is tested at run time. The tenant is in the key because with shared keys, "already exists" would tell one
//! tenant of the rows of another.

#![deny(clippy::wildcard_enum_match_arm)]

use super::scope::GlobalScope;
use crate::ast::Context;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{
    Aggregate, Assignment, Command, Comparison, Emission, EntityId, Expr, Literal, Outcome, Path, Root, SpanId, System,
    Target, Type, ValueExpr,
};
use crate::storage::{conjuncts, is_known_before, record_fields};

/// Reports everything that could cross from one tenant to another. Requires a service without errors.
pub(super) fn check(context: &Context, system: &System, scope: &GlobalScope<'_>) {
    let Some(tenant) = system.tenant() else {
        let first = &context.supplied[0].field;
        let problem =
            Diagnostic::new(Code::NoIsolation, first.name.at, "no supplied value keeps the rows of callers apart");
        return scope.lint(&first.attributes, problem.help("write `isolates` after the type of the tenant"));
    };
    let name = &tenant.field.name;
    for (index, (entity, decl)) in system.entities.iter().zip(&context.entities).enumerate() {
        if system.tenant_of(EntityId(index)).is_some() {
            continue;
        }
        let ty = crate::print::Printer::new(system).ty(&tenant.field.ty);
        let help = format!("make the key a record with a field `{name}: {ty}`");
        let message =
            format!("the key of `{}` does not contain the `{name}`, so all callers share its rows", entity.name);
        match std::iter::once(&entity.key).chain(&entity.fields).find(|field| system.contains_tenant(&field.ty)) {
            None => scope.lint(&decl.attributes, Diagnostic::new(Code::SharedRows, entity.name.at, message).help(help)),
            Some(field) => scope.report(Diagnostic::new(Code::BreaksIsolation, field.name.at, message).help(help)),
        }
    }
    for command in &system.commands {
        for outcome in &command.outcomes {
            IsolationCheck { system, scope, at: outcome.name.at, noun: "outcome" }.outcome(command, outcome);
        }
    }
    for view in &system.views {
        if let Some(condition) = view.query.as_ref().and_then(|query| query.condition.as_ref()) {
            IsolationCheck { system, scope, at: view.name.at, noun: "view" }.expr(condition, 0);
        }
    }
}

/// Checks one outcome or view. A method that returns `None` has reported an error.
struct IsolationCheck<'a> {
    system: &'a System,
    scope: &'a GlobalScope<'a>,
    at: SpanId,
    noun: &'static str,
}

impl IsolationCheck<'_> {
    fn refuse(&self, message: String, help: &str) -> Option<()> {
        self.scope.report(Diagnostic::new(Code::BreaksIsolation, self.at, message).help(help));
        None
    }

    fn refuse_invented(&self) -> Option<()> {
        let message = format!("this {} makes a tenant of a constant or a computed number", self.noun);
        self.refuse(message, "take the tenant from the input or from a row")
    }

    fn outcome(&self, command: &Command, outcome: &Outcome) -> Option<()> {
        outcome.guard.iter().try_for_each(|guard| self.expr(guard, 0))?;
        outcome.own_sources().try_for_each(|value| self.reads(value, 0))?;
        self.writes(command.entity, &outcome.sets, outcome.emits.iter())?;
        for also in &outcome.also {
            let depth = match &also.target {
                Target::One(lookup) => self.expr(&Expr::Path(lookup.key.clone()), 0).map(|()| 0),
                Target::Each { entity, condition } => {
                    self.bound_rows(*entity, condition, true, 0).and_then(|()| self.expr(condition, 1)).map(|()| 1)
                }
            }?;
            also.sources().try_for_each(|value| self.reads(value, depth))?;
            self.writes(also.entity(), &also.sets, also.emits.iter())?;
        }
        Some(())
    }

    fn writes<'e>(
        &self,
        entity: EntityId,
        sets: &[Assignment],
        emits: impl Iterator<Item = &'e Emission>,
    ) -> Option<()> {
        let entity = self.system.entity(entity);
        let mut invents = sets.iter().any(|set| self.invents(&set.value, &entity.field(set.field).ty));
        for Emission { event, payload } in emits {
            let fields = &self.system.events[event.0].fields;
            invents |= payload.iter().zip(fields).any(|(value, field)| self.invents(value, &field.ty));
        }
        if invents { self.refuse_invented() } else { Some(()) }
    }

    /// Returns true if a value of this type can contain a tenant that was not read.
    fn invents(&self, value: &ValueExpr, ty: &Type) -> bool {
        match value {
            ValueExpr::If(choice) => choice.branches().into_iter().any(|branch| self.invents(branch, ty)),
            ValueExpr::Path(_) | ValueExpr::Retained(_) | ValueExpr::Absent => false,
            ValueExpr::Literal(Literal::List(items)) if items.is_empty() => false,
            ValueExpr::Literal(_) | ValueExpr::Number(_) => self.system.contains_tenant(ty),
            ValueExpr::Record(_, values) => {
                values.iter().zip(record_fields(self.system, ty)).any(|(value, field)| self.invents(value, &field.ty))
            }
            ValueExpr::List(start, edits) => {
                let (Type::List(item) | Type::Set(item)) = self.system.underlying_type(ty) else { return true };
                self.invents(start, ty) || edits.iter().any(|(_, element)| self.invents(element, item))
            }
        }
    }

    fn reads(&self, value: &ValueExpr, depth: usize) -> Option<()> {
        match value {
            ValueExpr::Path(path) => self.expr(&Expr::Path(path.clone()), depth),
            ValueExpr::Number(number) => self.expr(number, depth),
            ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::Retained(_) | ValueExpr::If(_) => {
                value.parts().into_iter().try_for_each(|part| self.reads(part, depth))
            }
            ValueExpr::Literal(_) | ValueExpr::Absent => Some(()),
        }
    }

    /// Checks an expression inside this number of bound rows.
    fn expr(&self, expr: &Expr, depth: usize) -> Option<()> {
        let mut invents = false;
        expr.visit_paths(&mut |path| {
            if let Root::Key(entity, key) = &path.root {
                invents |= self.key_invents(key, self.system.identity(*entity));
            }
        });
        if invents { self.refuse_invented() } else { self.binders(expr, depth) }
    }

    /// Returns true if a constant, computed or built key of this type can contain a tenant that was not read.
    fn key_invents(&self, key: &Expr, ty: &Type) -> bool {
        match key {
            Expr::Path(_) => false,
            Expr::Record(_, values) => {
                let mut fields = values.iter().zip(record_fields(self.system, ty));
                fields.any(|(value, field)| value.as_ref().is_some_and(|value| self.key_invents(value, &field.ty)))
            }
            Expr::Literal(_)
            | Expr::Compare(..)
            | Expr::Is(..)
            | Expr::In(..)
            | Expr::Exists(..)
            | Expr::Position(_)
            | Expr::Gone
            | Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Implies(..)
            | Expr::Quantified { .. }
            | Expr::Count(_)
            | Expr::Sum(..)
            | Expr::Unique(..)
            | Expr::Arithmetic(..)
            | Expr::Convert(..)
            | Expr::Elements(_)
            | Expr::Time(_) => self.system.contains_tenant(ty),
        }
    }

    fn binders(&self, expr: &Expr, depth: usize) -> Option<()> {
        if let Some(aggregate) = Aggregate::of(expr) {
            self.bound_rows(aggregate.entity, aggregate.condition, aggregate.wanted, depth)?;
        }

        let mut result = Some(());
        expr.for_each_child(|child, role| {
            result = result.and_then(|()| self.binders(child, depth + usize::from(role.bound.is_some())));
        });
        result
    }

    /// Checks that only the caller's rows give a condition the value `truth`.
    fn bound_rows(&self, id: EntityId, condition: &Expr, truth: bool, depth: usize) -> Option<()> {
        let (entity, row) = (self.system.entity(id), Root::Bound(depth));
        // Records that can be compared have no optional fields and no lists, so equal ones have equal tenants.
        let has_tenant = |path: &Path| {
            // A path from another row has the fields of another entity.
            let fields = if path.root == row { self.system.fields_along(entity, &[], path) } else { Vec::new() };
            fields.last().is_some_and(|field| self.system.contains_tenant(&field.ty))
        };
        let ties = |own: &Expr, other: &Expr| {
            matches!((own, other), (Expr::Path(own), Expr::Path(_)) if has_tenant(own)) && is_known_before(other, &row)
        };
        let mut parts = Vec::new();
        conjuncts(condition, truth, &mut parts);
        let is_tied = parts.iter().any(|(part, truth)| {
            part.as_comparison().is_some_and(|(comparison, [a, b])| {
                comparison == (if *truth { Comparison::Eq } else { Comparison::Ne }) && (ties(&a, &b) || ties(&b, &a))
            })
        });
        if is_tied || self.system.tenant_of(id).is_none() {
            return Some(());
        }
        let help = "require that a value which contains the tenant equals one of the input or of `self`, as in \
                    `b.show == input.show && ...`; after `all`, write `b.show == input.show implies ...`";
        self.refuse(format!("this {} reads the rows of `{}` of every tenant", self.noun, entity.name), help)
    }
}
