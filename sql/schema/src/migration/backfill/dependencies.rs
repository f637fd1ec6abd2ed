//! The other rows that the conversion of a row reads.

#![deny(clippy::wildcard_enum_match_arm)]

use crate::migration::mapping::TableMapping;
use crate::migration::rows::{DefaultValue, FieldDefault};
use selvedge_spec::ir::build::{all, compare};
use selvedge_spec::ir::{Aggregate, Comparison, EntityId, Expr, Path, PathRoots, Read, Root, Slot, StateId, Step};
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
        table.splits.iter().for_each(|split| all.add(&split.condition, table.old.id));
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
        default.condition.iter().for_each(|condition| self.add(condition, table.old.id));
        if let DefaultValue::Computed(value, _) = &default.value {
            self.add(value, table.old.id);
        }
    }

    /// Adds the reads of an expression about a converted row of this entity.
    fn add(&mut self, expr: &Expr, converted: EntityId) {
        expr.visit_reads(&PathRoots::new(None, None).bind(converted), &mut |read, roots| match read {
            Read::Slot(slot, path) => {
                if let Some(dependency) = self.add_row(&path.root, roots) {
                    dependency.slots.insert(slot);
                }
            }
            Read::StateTest(row, states) => {
                if let Some(dependency) = self.add_row(row, roots) {
                    dependency.state_tests.insert(states.clone());
                }
            }
            Read::Existence(row) => _ = self.add_row(row, roots),
            Read::Rows(rows) => self.add_rows(rows, roots),
            Read::Input(..) | Read::Element(_) | Read::Clock => {}
        });
    }

    /// Returns the reads of the entity, if the root is another row than the converted one.
    fn add_row(&mut self, root: &Root, roots: &PathRoots) -> Option<&mut Dependency> {
        if !matches!(root, Root::Bound(1..) | Root::Other(_)) {
            return None;
        }

        let dependency = self.0.entry(roots.entity_of(root)).or_default();
        if let Root::Other(lookup) = root {
            let key = Expr::Path(Path { root: OTHER, steps: vec![Step::Slot(Slot::Key)] });
            let link = compare(Comparison::Eq, key, Expr::Path(lookup.key.clone()));
            dependency.links.insert((lookup.key.root == OWN).then_some(link));
        }
        Some(dependency)
    }

    /// Adds a read of the rows that matter to an aggregate. Only one outside all others can have a link.
    fn add_rows(&mut self, rows: Aggregate<'_>, roots: &PathRoots) {
        let link =
            Some(equalities(rows.condition, rows.wanted)).filter(|all| roots.bound.len() == 1 && !all.is_empty());
        self.0.entry(rows.entity).or_default().links.insert(link.map(all));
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
