//! Finds the aggregates of a command that a database can compute, so that their rows need not be loaded.
//!
//! A *total* is a number over the rows of one read. The read keeps its lock, so totals change nothing in the isolation.
//! A read has totals only if nothing else uses its rows.

#![deny(clippy::wildcard_enum_match_arm)]

use super::reads::ReadCollector;
use super::{ReadValue, RowRead, StoredType, column, is_known_before, key_parts};
use crate::ir::{
    Aggregate, Command, Comparison, Entity, Expr, Field, Literal, Path, Root, RustType, Slot, SqlType, StateId, Step,
    System, stored_range,
};
use std::collections::BTreeSet;

/// The row of an aggregate that no other row encloses.
const ROW: Root = Root::Bound(0);

/// An aggregate as a database computes it.
#[derive(Clone, Debug)]
pub struct StoredTotal {
    /// The `count`, `sum`, `some` or `all`.
    pub aggregate: Expr,
    /// The index of its read.
    pub read: usize,
    /// The number to compute.
    pub kind: StoredTotalKind,
    /// The rows of the read that matter. For `all`, these are the exceptions.
    pub test: ColumnTest,
}

/// A number over rows.
#[derive(Clone, Copy, Debug)]
pub enum StoredTotalKind {
    /// 1 if there is a row, and otherwise 0.
    Exists,
    /// The number of rows.
    Count,
    /// The sum of a column, with true if its values can have more than 32 bits.
    Sum(Slot, bool),
}

/// A condition on a row, without negations. A comparison with an absent value is false: no guard depends on one.
#[derive(Clone, Debug)]
pub enum ColumnTest {
    /// All parts hold.
    All(Vec<Self>),
    /// Some part holds.
    Any(Vec<Self>),
    /// The row is in one of these states.
    In(Vec<StateId>),
    /// A column has a value (true) or none (false).
    Has(Slot, bool),
    /// The same for a value that does not depend on the row.
    Given(ReadValue, bool),
    /// A column is compared with such a value.
    Compares(Slot, Comparison, ReadValue),
    /// Two columns are compared.
    Columns(Slot, Comparison, Slot),
}

/// The totals of a command, each once.
#[must_use]
pub fn stored_totals(system: &System, command: &Command) -> Vec<StoredTotal> {
    let mut collector = ReadCollector::of(system, command);
    let mut totals: Vec<StoredTotal> = Vec::new();
    let mut loaded = Vec::new();

    for (index, aggregate) in std::mem::take(&mut collector.uses) {
        let read = collector.reads[index].clone();
        let mut translator = Translator { entity: system.entity(read.entity), read, collector: &mut collector };
        match aggregate.and_then(|aggregate| translator.total(aggregate, index)) {
            Some(total) if totals.iter().any(|it| it.aggregate == total.aggregate) => {}
            Some(total) => totals.push(total),
            None => loaded.push(index),
        }
    }

    totals.retain(|total| !loaded.contains(&total.read));
    totals
}

/// One sentence for each command that loads a set which it does not change.
#[must_use]
pub fn loading_notes(system: &System) -> Vec<String> {
    let mut notes = Vec::new();
    for command in &system.commands {
        let totals = stored_totals(system, command);
        for (index, read) in super::reads(system, command).iter().enumerate() {
            let note = format!(
                "`{}` loads each row of `{}` that it searches; the database computes only a `count`, `sum`, `some` or \
                 `all` that compares whole fields with inputs, constants or fields of rows with known keys",
                command.name,
                system.entity(read.entity).name
            );
            let is_loaded = totals.iter().all(|total| total.read != index);
            if is_loaded && !is_by_key(read) && !read.may_change && !notes.contains(&note) {
                notes.push(note);
            }
        }
    }
    notes
}

/// One sentence for each command and entity of which a guard sums a set, with the remedy.
#[must_use]
pub fn summing_notes(system: &System) -> Vec<String> {
    let mut notes = Vec::new();
    for command in &system.commands {
        let mut summed = BTreeSet::new();
        for guard in command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()) {
            guard.visit(&mut |part| {
                if let Expr::Sum(_, rows) = part {
                    summed.insert(rows.entity);
                }
            });
        }

        notes.extend(summed.into_iter().map(|entity| {
            format!(
                "a guard of `{}` sums rows of `{}`, so its time grows with their number; to avoid that, see \"A total in \
                 a field\" in the guide",
                command.name,
                system.entity(entity).name
            )
        }));
    }
    notes
}

fn is_by_key(read: &RowRead) -> bool {
    matches!(read.filter, Some((Slot::Key, _)))
}

/// Translates the aggregates over one read. Its methods return `None` for what SQL might evaluate differently.
struct Translator<'c, 'a> {
    collector: &'c mut ReadCollector<'a>,
    entity: &'a Entity,
    read: RowRead,
}

impl Translator<'_, '_> {
    fn total(&mut self, aggregate: Expr, read: usize) -> Option<StoredTotal> {
        let has_one_set = self.read.filter.iter().all(|(_, value)| self.is_single(value));
        if is_by_key(&self.read) || !has_one_set || matches!(aggregate, Expr::Unique(..)) {
            return None;
        }

        let Aggregate { condition, wanted, value, .. } = Aggregate::of(&aggregate)?;
        let kind = match value {
            Some(path) => self.sum(slot_at(path)?)?,
            None if Aggregate::is_number(&aggregate) => StoredTotalKind::Count,
            None => StoredTotalKind::Exists,
        };
        let test = self.test(condition, wanted)?;
        Some(StoredTotal { aggregate, read, kind, test })
    }

    fn sum(&self, slot: Slot) -> Option<StoredTotalKind> {
        let range = stored_range(self.collector.system, &self.field(slot).ty);
        let is_wide = [range.low, range.high].iter().any(|end| i32::try_from(*end).is_err());
        (self.ordered_type(slot)? == StoredType::Int).then_some(StoredTotalKind::Sum(slot, is_wide))
    }

    /// The test that a condition has this value.
    fn test(&mut self, condition: &Expr, truth: bool) -> Option<ColumnTest> {
        if let Some((comparison, [left, right])) =
            condition.as_comparison().or_else(|| self.built_comparison(condition))
        {
            let comparison = if truth { comparison } else { comparison.negated() };
            return match slot_of(&left) {
                Some(slot) => self.comparison(slot, comparison, &right),
                None => self.comparison(slot_of(&right)?, comparison.mirrored(), &left),
            };
        }

        Some(match condition {
            Expr::Literal(Literal::Bool(value)) => chain(*value == truth, Vec::new()),
            Expr::Not(inner) => self.test(inner, !truth)?,
            Expr::All(parts) | Expr::Any(parts) => {
                let parts = parts.iter().map(|part| self.test(part, truth)).collect::<Option<_>>()?;
                chain(matches!(condition, Expr::All(_)) == truth, parts)
            }
            Expr::Implies(premise, conclusion) => {
                chain(!truth, vec![self.test(premise, !truth)?, self.test(conclusion, truth)?])
            }
            Expr::In(Root::Bound(0), listed) => {
                let states: Vec<_> = self.entity.state_ids().filter(|it| listed.contains(it) == truth).collect();
                if states.is_empty() || states == self.read.states {
                    chain(!states.is_empty(), Vec::new())
                } else {
                    ColumnTest::In(states)
                }
            }
            Expr::Path(path) => {
                self.comparison(slot_at(path)?, Comparison::Eq, &Expr::Literal(Literal::Bool(truth)))?
            }
            Expr::Is(path, is_some) => match slot_at(path) {
                Some(slot) => ColumnTest::Has(slot, *is_some == truth),
                None => ColumnTest::Given(self.value(&Expr::Path(path.clone()))?, *is_some == truth),
            },
            Expr::Literal(_)
            | Expr::In(..)
            | Expr::Compare(..)
            | Expr::Exists(..)
            | Expr::Position(_)
            | Expr::Gone
            | Expr::Quantified { .. }
            | Expr::Count(_)
            | Expr::Sum(..)
            | Expr::Unique(..)
            | Expr::Arithmetic(..)
            | Expr::Convert(..)
            | Expr::Elements(_)
            | Expr::Time(_)
            | Expr::Record(..) => return None,
        })
    }

    /// The comparison of a whole column with a record that `let` builds, which the analysis has taken apart.
    fn built_comparison(&self, condition: &Expr) -> Option<(Comparison, [Expr; 2])> {
        let (comparison, parts) = key_parts::compared_parts(condition)?;
        let [Expr::Path(first), _] = parts.first()? else { return None };
        let whole = Path { root: first.root.clone(), steps: vec![first.steps[0]] };
        let value = key_parts::value_at(self.collector.system, &whole, &self.field(slot_at(&whole)?).ty, &parts)?;

        // With further parts, the condition is a chain of several comparisons.
        if key_parts::count_parts(&value) == parts.len() {
            Some((comparison, [Expr::Path(whole), value]))
        } else {
            None
        }
    }

    fn comparison(&mut self, slot: Slot, comparison: Comparison, other: &Expr) -> Option<ColumnTest> {
        if let Some(other) = slot_of(other) {
            let are_alike = self.ordered_type(slot)? == self.ordered_type(other)?;
            return are_alike.then_some(ColumnTest::Columns(slot, comparison, other));
        }

        let value = self.value(other)?;
        let field = self.field(slot);
        let stored = column(self.collector.system, field);
        let filter = self.read.filter.as_ref().filter(|(searched, _)| *searched == slot);

        // A read selects too much if a number exceeds 64 bits, or an existing column has a loose collation.
        let is_read_exact =
            !matches!(value, ReadValue::Computed(..)) && (self.entity.table.is_none() || stored.ty != StoredType::Text);
        if comparison == Comparison::Eq && is_read_exact && filter.is_some_and(|(_, wanted)| *wanted == value) {
            return Some(chain(true, Vec::new()));
        }

        // Equal records and equal values of a Rust type are sure to be stored alike only where commands search for them.
        let is_plain = matches!(stored.ty, StoredType::Bool | StoredType::Text)
            && RustType::of(self.collector.system, &field.ty).is_none();
        let has_equality = is_plain || slot == Slot::Key || filter.is_some();
        let is_equality = matches!(comparison, Comparison::Eq | Comparison::Ne);
        let is_exact = self.ordered_type(slot).is_some() || (is_equality && has_equality);
        is_exact.then_some(ColumnTest::Compares(slot, comparison, value))
    }

    /// An operand that is the same for all rows.
    fn value(&mut self, operand: &Expr) -> Option<ReadValue> {
        let is_no_term =
            |part: &Expr| matches!(part, Expr::Literal(Literal::List(_) | Literal::Json(_) | Literal::Record(..)));
        if !is_known_before(operand, &ROW) || operand.contains(is_no_term) {
            return None;
        }
        self.collector.operand(operand).filter(|value| self.is_single(value))
    }

    /// Returns true if a term has at most one value.
    fn is_single(&self, value: &ReadValue) -> bool {
        match value {
            ReadValue::Input(_) | ReadValue::Constant(_) => true,
            // A key beyond 64 bits reads the row of the nearest one, which is another than the declared.
            ReadValue::Row(read, _) => matches!(
                &self.collector.reads[*read].filter,
                Some((Slot::Key, key)) if !matches!(key, ReadValue::Computed(..)) && self.is_single(key)
            ),
            ReadValue::Computed(_, left, right) => self.is_single(left) && self.is_single(right),
            ReadValue::Record(fields) => fields.iter().all(|(_, field)| self.is_single(field)),
        }
    }

    /// The type of a column that both databases order as the language does.
    fn ordered_type(&self, slot: Slot) -> Option<StoredType> {
        let stored = column(self.collector.system, self.field(slot));
        let is_ordered = matches!(
            (stored.ty, stored.sql_type),
            (StoredType::Int, None | Some(SqlType::Integer(_))) | (StoredType::Timestamp, None)
        );
        is_ordered.then_some(stored.ty)
    }

    fn field(&self, slot: Slot) -> &Field {
        if let Slot::Field(id) = slot { self.entity.field(id) } else { &self.entity.key }
    }
}

/// A conjunction or a disjunction. The former lacks the parts that always hold.
fn chain(is_all: bool, mut parts: Vec<ColumnTest>) -> ColumnTest {
    if !is_all {
        return ColumnTest::Any(parts);
    }
    parts.retain(|part| !matches!(part, ColumnTest::All(inner) if inner.is_empty()));
    ColumnTest::All(parts)
}

/// The key or the field of the row that an operand is.
fn slot_of(operand: &Expr) -> Option<Slot> {
    if let Expr::Convert(_, inner) = operand {
        return slot_of(inner);
    }
    if let Expr::Path(path) = operand { slot_at(path) } else { None }
}

fn slot_at(path: &Path) -> Option<Slot> {
    let [Step::Slot(slot @ (Slot::Key | Slot::Field(_)))] = path.steps[..] else { return None };
    (path.root == ROW).then_some(slot)
}
