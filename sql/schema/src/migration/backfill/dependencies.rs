//! The other rows that the conversion of a row reads.

#![deny(clippy::wildcard_enum_match_arm)]

use crate::migration::mapping::TableMapping;
use crate::migration::rows::{DefaultValue, FieldDefault};
use selvedge_spec::ir::build;
use selvedge_spec::ir::build::compare;
use selvedge_spec::ir::{Comparison, EntityId, Expr, Path, Root, Slot, StateId, Step};
use std::collections::{BTreeMap, BTreeSet};

/// The converted row.
const OWN: Root = Root::Bound(0);
/// The row that it reads, in a link.
const OTHER: Root = Root::Bound(1);

/// The reads of one entity.
#[derive(Default)]
pub(crate) struct Dependency {
    /// The keys and fields.
    pub(crate) slots: BTreeSet<Slot>,
    /// The sets of states for which rows are tested.
    pub(crate) state_tests: BTreeSet<BTreeSet<StateId>>,
    /// For each read, a *link*: equalities that hold between the converted row and each row that matters to it. A read
    /// without any has `None`.
    pub(crate) links: BTreeSet<Option<Expr>>,
}

/// The reads of some expressions, by the entities of the old declaration.
#[derive(Default)]
pub(crate) struct Dependencies(pub(crate) BTreeMap<EntityId, Dependency>);

impl Dependencies {
    /// The reads of the splits of a table, and of some of its defaults.
    pub(in crate::migration) fn of(table: &TableMapping<'_>, counts: impl Fn(&FieldDefault) -> bool) -> Self {
        let mut all = Self::default();
        table.splits.iter().for_each(|split| all.add(&split.condition, &[table.old.id]));
        table.defaults.iter().filter(|it| counts(it)).for_each(|default| all.add_default(table, default));
        all
    }

    /// The reads of one default.
    pub(super) fn of_default(table: &TableMapping<'_>, default: &FieldDefault) -> Self {
        let mut all = Self::default();
        all.add_default(table, default);
        all
    }

    /// The reads whose changes can make a converted row need the conversion again. A required field keeps its value.
    pub(super) fn followed(table: &TableMapping<'_>) -> Self {
        Self::of(table, |it| table.filled(it).optional || table.recomputed.contains(&it.field))
    }

    fn add_default(&mut self, table: &TableMapping<'_>, default: &FieldDefault) {
        default.condition.iter().for_each(|condition| self.add(condition, &[table.old.id]));
        if let DefaultValue::Computed(value, _) = &default.value {
            self.add(value, &[table.old.id]);
        }
    }

    fn add(&mut self, expr: &Expr, bound: &[EntityId]) {
        match expr {
            Expr::Path(path) | Expr::Is(path, _) => self.add_path(path, bound),
            Expr::In(root, states) => {
                if let Some(dependency) = self.add_row(root, bound) {
                    dependency.state_tests.insert(states.clone());
                }
            }
            Expr::Exists(root, _) => _ = self.add_row(root, bound),
            // Only counterexamples matter to `all`.
            Expr::Quantified { all, entity, body } => self.add_set(*entity, body, !all, bound),
            Expr::Count(rows) => self.add_set(rows.entity, &rows.condition, true, bound),
            Expr::Sum(path, rows) | Expr::Unique(path, rows) => {
                self.add_set(rows.entity, &rows.condition, true, bound);
                self.add_path(path, &[bound, &[rows.entity]].concat());
            }
            Expr::Elements(elements) => elements.paths().for_each(|path| self.add_path(path, bound)),
            Expr::Literal(_)
            | Expr::Gone
            | Expr::Compare(..)
            | Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Implies(..)
            | Expr::Arithmetic(..)
            | Expr::Convert(..)
            | Expr::Record(..)
            | Expr::Time(_) => {}
        }
        expr.for_each_child(|child, role| self.add(child, &[bound, role.bound.as_slice()].concat()));
    }

    fn add_path(&mut self, path: &Path, bound: &[EntityId]) {
        if let (Some(dependency), Step::Slot(slot)) = (self.add_row(&path.root, bound), path.steps[0]) {
            dependency.slots.insert(slot);
        }
    }

    /// Returns the reads of the entity, if the root is another row than the converted one.
    fn add_row(&mut self, root: &Root, bound: &[EntityId]) -> Option<&mut Dependency> {
        match root {
            Root::Bound(depth @ 1..) => Some(self.0.entry(bound[*depth]).or_default()),
            Root::Other(lookup) => {
                self.add_path(&lookup.key, bound);
                let key = Expr::Path(Path { root: OTHER, steps: vec![Step::Slot(Slot::Key)] });
                let link = compare(Comparison::Eq, key, Expr::Path(lookup.key.clone()));
                let dependency = self.0.entry(lookup.entity).or_default();
                dependency.links.insert((lookup.key.root == OWN).then_some(link));
                Some(dependency)
            }
            Root::Input
            | Root::Row
            | Root::Before
            | Root::After
            | Root::Basis
            | Root::Bound(_)
            | Root::Key(..)
            | Root::Element(_) => None,
        }
    }

    /// Adds a read of the rows for which a condition has the value `truth`.
    fn add_set(&mut self, entity: EntityId, condition: &Expr, truth: bool, bound: &[EntityId]) {
        let link = Some(equalities(condition, truth)).filter(|all| bound.len() == 1 && !all.is_empty());
        self.0.entry(entity).or_default().links.insert(link.map(build::all));
    }
}

/// The equalities between both rows that hold whenever a condition has the value `truth`.
fn equalities(condition: &Expr, truth: bool) -> Vec<Expr> {
    if let Some((comparison, [a, b])) = condition.as_comparison() {
        let roots = [&a, &b].map(|it| if let Expr::Path(path) = it { Some(path.root.clone()) } else { None });
        let is_equality = comparison == if truth { Comparison::Eq } else { Comparison::Ne };
        let is_link = is_equality && roots.contains(&Some(OWN)) && roots.contains(&Some(OTHER));
        return Vec::from_iter(is_link.then(|| compare(Comparison::Eq, a, b)));
    }
    match (condition, truth) {
        (Expr::All(parts), true) | (Expr::Any(parts), false) => {
            parts.iter().flat_map(|part| equalities(part, truth)).collect()
        }
        (Expr::Implies(premise, conclusion), false) => {
            [equalities(premise, true), equalities(conclusion, false)].concat()
        }
        (Expr::Not(inner), _) => equalities(inner, !truth),
        _ => Vec::new(),
    }
}
