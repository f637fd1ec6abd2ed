//! Keeps tenants apart across a migration.
//!
//! The analysis of a declaration proves by induction over its commands that every tenant in a row is that of its key.
//! The converted rows are the base case of that induction. A value is *trusted* if the old version took it for a tenant
//! too, because then the old induction speaks for it. An offline step tests the others.

#![deny(clippy::wildcard_enum_match_arm)]

use super::backfill::Dependencies;
use super::mapping::{Mapping, TableMapping};
use super::premises::Premise;
use super::rows::DefaultValue;
use super::{Problem, ProblemKind};
use crate::dialect::Dialect;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::build::{self, any};
use selvedge_spec::ir::{Comparison, Elements, Entity, Expr, Field, ListQuery, Path, Root, Slot, Step, System, Type};
use selvedge_spec::storage::{column_name, record_fields};

/// The reasons why tenants can mix, and the conditions that an offline step tests on the converted rows.
#[derive(Default)]
pub(super) struct Isolation {
    pub(super) problems: Vec<Problem>,
    pub(super) premises: Vec<Premise>,
}

impl Isolation {
    pub(super) fn new(mapping: &Mapping<'_>, offline: bool, dialect: Dialect) -> Self {
        let mut isolation = Self::default();
        for table in mapping.kept.iter().filter(|table| table.new.system.tenant().is_some()) {
            isolation.refuse_constants(table);
            isolation.refuse_foreign_reads(mapping, table);
            isolation.test_untrusted_values(table, offline, dialect);
        }
        isolation
    }

    fn refuse(&mut self, message: String) {
        self.problems.push(Problem { kind: ProblemKind::Tenant, message, row: None });
    }

    fn refuse_constants(&mut self, table: &TableMapping<'_>) {
        for default in &table.defaults {
            let field = table.filled(default);
            if let DefaultValue::Constant(value) = &default.value
                && has_tenant(table.new.system, &field.ty, value)
            {
                let name = table.new.describe(field);
                self.refuse(format!(
                    "the default of `{name}` names one tenant for the rows of all; make the field optional, or take \
                     its value from `self`"
                ));
            }
        }
    }

    fn refuse_foreign_reads(&mut self, mapping: &Mapping<'_>, table: &TableMapping<'_>) {
        let old = table.old.system;
        for (entity, dependency) in Dependencies::of(table, |_| true).0 {
            let gets_tenant =
                |it: &TableMapping<'_>| it.old.id == entity && it.new.system.tenant_of(it.new.id).is_some();
            if old.tenant_of(entity).is_none() && !mapping.kept.iter().any(gets_tenant) {
                continue;
            }

            // Values that are equal have equal tenants, and the tenants within each of the two rows are equal.
            let ties_tenants = |link: &Expr| {
                let mut is_tied = false;
                link.visit_paths(&mut |path| {
                    let row = if path.root == Root::Bound(0) { table.old.id } else { entity };
                    is_tied |= old.contains_tenant(type_at(old, old.entity(row), path));
                });
                is_tied
            };
            if !dependency.links.iter().all(|link| link.as_ref().is_some_and(ties_tenants)) {
                let [own, read] = [table.old.id, entity].map(|id| &old.entity(id).name);
                self.refuse(format!(
                    "the conversion of `{own}` reads rows of `{read}` that can be another tenant's; relate them to \
                     `self` by `==` on a value that contains the tenant of the old version"
                ));
            }
        }
    }

    fn test_untrusted_values(&mut self, table: &TableMapping<'_>, offline: bool, dialect: Dialect) {
        let TableMapping { old, new, .. } = table;
        let Some(own) = new.system.tenant_of(new.id) else { return };
        let own = Path { root: Root::Bound(0), ..own };
        let systems = [old.system, new.system];
        let is_key_trusted = is_trusted(systems, &old.entity.key.ty, &new.entity.key.ty, &mut Vec::new());

        for (slot, field) in new.slots() {
            let stored = table.source(&column_name(field)).map(|source| &source.ty);
            let computed = table.defaults.iter().filter_map(|default| match &default.value {
                DefaultValue::Computed(_, ty) if slot == Slot::Field(default.field) => Some(ty),
                DefaultValue::Constant(_) | DefaultValue::Computed(..) => None,
            });
            let mut origins = stored.into_iter().chain(computed);
            if origins.all(|ty| is_key_trusted && is_trusted(systems, ty, &field.ty, &mut Vec::new())) {
                continue;
            }

            let name = new.describe(field);
            let path = Path { root: Root::Bound(0), steps: vec![Step::Slot(slot)] };
            let same = SameTenant { system: new.system, own: &own }.field(field, &path, 0, &mut Vec::new());
            let Some(body) = same else {
                self.refuse(format!("`{name}` can hold another tenant, and no step can test a record within itself"));
                continue;
            };
            if !body.contains(|part| matches!(part, Expr::Compare(..))) {
                continue;
            }

            let condition = Expr::Quantified { all: true, entity: new.id, body: body.into() };
            let premise = Premise { words: format!("the isolation of tenants in `{name}`"), condition };
            if let Some(reason) = premise.obstacle(new.system, dialect) {
                self.refuse(format!("`{name}` can hold another tenant, and no step can test it, because {reason}"));
            } else if offline {
                self.premises.push(premise);
            } else {
                self.refuse(format!(
                    "old code can write another tenant into `{name}`; pass `--offline`, whose step tests the rows"
                ));
            }
        }
    }
}

/// Returns true if a message with the written fields can have different values where a reader expects its tenant.
pub(super) fn can_mix_tenants(systems: [&System; 2], written: &[Field], read: &[Field]) -> bool {
    let reader = systems[1];
    let holders: Vec<_> = read.iter().filter(|field| reader.contains_tenant(&field.ty)).collect();
    let has_one_place = match holders[..] {
        [] => true,
        [only] => has_one_tenant(reader, &only.ty),
        _ => false,
    };
    !has_one_place && !are_trusted(systems, written, read, &mut Vec::new())
}

fn has_one_tenant(system: &System, ty: &Type) -> bool {
    let mut holders = record_fields(system, ty).iter().filter(|field| system.contains_tenant(&field.ty));
    match (holders.next(), holders.next()) {
        (Some(only), None) => has_one_tenant(system, &only.ty),
        _ => system.is_tenant(ty),
    }
}

fn type_at<'a>(system: &'a System, row: &'a Entity, path: &Path) -> &'a Type {
    path.steps.iter().fold(&row.key.ty, |ty, step| match step {
        Step::Slot(Slot::Key) | Step::Input(_) | Step::Element => ty,
        Step::Slot(Slot::State) => &Type::Json,
        Step::Slot(Slot::Field(field)) => &row.field(*field).ty,
        Step::Field(index) => &record_fields(system, ty)[*index].ty,
    })
}

fn has_tenant(system: &System, ty: &Type, value: &Value) -> bool {
    match (value, system.underlying_type(ty)) {
        (Value::List(items), Type::List(item) | Type::Set(item)) => items.iter().any(|it| has_tenant(system, item, it)),
        (Value::Record(values), _) => {
            let mut fields = record_fields(system, ty).iter().zip(values.iter());
            fields.any(|(field, value)| value.as_ref().is_some_and(|it| has_tenant(system, &field.ty, it)))
        }
        _ => system.contains_tenant(ty),
    }
}

/// Returns true if the old type has a tenant wherever the new type has one. `entered` ends the descent into a record that
/// contains itself.
fn is_trusted(systems: [&System; 2], old: &Type, new: &Type, entered: &mut Vec<[Type; 2]>) -> bool {
    let [from, to] = systems;
    let pair = [old.clone(), new.clone()];
    if !to.contains_tenant(new) || entered.contains(&pair) {
        return true;
    }
    if to.is_tenant(new) {
        return from.is_tenant(old);
    }

    entered.push(pair);
    let types = (from.underlying_type(old), to.underlying_type(new));
    if let (Type::List(old) | Type::Set(old), Type::List(new) | Type::Set(new)) = types {
        return is_trusted(systems, old, new, entered);
    }

    let fields = record_fields(from, old);
    !fields.is_empty() && are_trusted(systems, fields, record_fields(to, new), entered)
}

fn are_trusted(systems: [&System; 2], old: &[Field], new: &[Field], entered: &mut Vec<[Type; 2]>) -> bool {
    let mut kept = new.iter().filter_map(|field| Some((old.iter().find(|it| it.wire == field.wire)?, field)));
    kept.all(|(old, new)| is_trusted(systems, &old.ty, &new.ty, entered))
}

/// Writes the condition that each tenant in a value is that of the row. `None` if a record contains itself.
struct SameTenant<'a> {
    system: &'a System,
    /// The tenant of the row.
    own: &'a Path,
}

impl<'a> SameTenant<'a> {
    fn field(&self, field: &'a Field, path: &Path, lists: usize, entered: &mut Vec<&'a Type>) -> Option<Expr> {
        let same = self.value(&field.ty, path, lists, entered)?;
        Some(if field.optional { any([Expr::Is(path.clone(), false), same]) } else { same })
    }

    /// `lists` is the number of lists around the value.
    fn value(&self, ty: &'a Type, path: &Path, lists: usize, entered: &mut Vec<&'a Type>) -> Option<Expr> {
        if !self.system.contains_tenant(ty) || path == self.own {
            return Some(Expr::ALWAYS);
        }
        if self.system.is_tenant(ty) {
            let [value, own] = [path, self.own].map(|it| Box::new(Expr::Path(it.clone())));
            return Some(Expr::Compare(Comparison::Eq, value, own));
        }
        if entered.contains(&ty) {
            return None;
        }

        entered.push(ty);
        let same = if let Type::List(item) | Type::Set(item) = self.system.underlying_type(ty) {
            let element = Path { root: Root::Element(lists), steps: vec![Step::Element] };
            let condition = self.value(item, &element, lists + 1, entered)?;
            Elements { query: ListQuery::All, list: path.clone(), condition }.into()
        } else {
            // Two chains of one part each would stand for the comparison of whole records.
            let mut parts = vec![Expr::ALWAYS];
            for (index, field) in record_fields(self.system, ty).iter().enumerate() {
                let steps = [&path.steps[..], &[Step::Field(index)]].concat();
                parts.push(self.field(field, &Path { root: path.root.clone(), steps }, lists, entered)?);
            }
            build::all(parts)
        };
        entered.pop();
        Some(same)
    }
}
