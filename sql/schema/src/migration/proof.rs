//! Proves a migration safe, or finds rows for which it is not.
//!
//! Every legal old row must become a legal new row. If both versions run at once, the invariant is that each row is
//! legal for both: so the reverse must hold too, and a step of one version must keep a row legal for the other,
//! although it leaves the other's columns as they are.

use super::backfill;
use super::converted::{has_64_bits, reads_other_rows};
use super::mapping::{Mapping, TableMapping};
use super::row_steps::{RowStep, before, row_steps};
use super::values::{misfit, row, simple};
use super::{MigrationOptions, Problem, ProblemKind};
use crate::condition::{Condition, Operand};
use crate::dialect::Dialect;
use crate::solver::{Answer, Model, solve};
use crate::table::Table;
use selvedge_spec::ir::{Arithmetic, EntityId, Field, Presence};
use selvedge_spec::storage::{StoredType, column_name};
use serde_json::Value;
use std::collections::BTreeSet;

/// Returns the problems, and the new entities whose converted rows are proved legal.
pub(super) fn problems(
    mapping: &Mapping<'_>,
    options: &MigrationOptions,
    dialect: Dialect,
) -> (Vec<Problem>, BTreeSet<EntityId>) {
    let mut problems = Vec::new();
    let mut proved = BTreeSet::new();
    for (name, table, field) in mapping.lost().into_iter().filter(|(name, ..)| !options.drops.contains(name)) {
        let rename = if field.is_some() { format!("`--rename {name}=NEW` or ") } else { String::new() };
        let message = format!("the data of `{name}` would be lost: pass {rename}`--drop {name}`");
        problems.push(Problem {
            kind: ProblemKind::Data,
            message,
            row: example(table, field.unwrap_or(&table.entity.key), None),
        });
    }
    problems.extend(mapping.kept.iter().flat_map(|table| type_problems(table, "new")));
    // The conditions of the two versions are comparable only if their columns are.
    if problems.is_empty() {
        for table in &mapping.kept {
            let illegal = illegal_rows(table, ["old", "new"]);
            if illegal.is_empty() {
                proved.insert(table.new.id);
                problems.extend(overflow(table).filter(|_| dialect == Dialect::Sqlite));
            }
            problems.extend(illegal);
        }
        let serial = backfill::serial_tables(mapping);
        for table in mapping.kept.iter().filter(|_| !options.offline) {
            let reasons = if table.backfills { backfill::obstacles(mapping, table) } else { needs_backfill(table) };
            problems.extend(overlap_problems(table, reasons, serial.contains(&table.old.id)));
        }
    }
    (problems, proved)
}

/// A legal row in which a field is present, with this value if one is given.
fn example(table: &Table<'_>, field: &Field, value: Option<&Value>) -> Option<Value> {
    let place = table.place(field);
    table.states().find_map(|state| {
        let Answer::Example(mut model) = solve(&[Condition::Present(place.clone()), table.legal().in_state(state)])
        else {
            return None;
        };
        model.values.extend(value.map(|value| (place.clone(), value.clone())));
        Some(row(table, state, &model))
    })
}

/// Finds changes of the key, of SQL types, and of the types inside JSON, which constraints cover only in part.
fn type_problems(mapping: &TableMapping<'_>, version: &str) -> Vec<Problem> {
    let TableMapping { old, new, .. } = mapping;
    let problem =
        |message, field, value| Problem { kind: ProblemKind::Data, message, row: example(old, field, Some(&value)) };
    let key = &old.entity.key;
    if mapping.source(&column_name(&new.entity.key)).is_none_or(|source| source.wire != key.wire) {
        let message = format!("`{}` is no longer the key: a migration can only rename a key", old.describe(key));
        return vec![problem(message, key, simple(old.system, &key.ty))];
    }
    let each = new.fields().filter_map(|field| {
        let source = mapping.source(&column_name(field))?;
        let value = match (old.place(source).ty, new.place(field).ty) {
            (StoredType::Json, StoredType::Json) => misfit([old.system, new.system], &source.ty, &field.ty)?,
            (from, to) if from == to => return None,
            _ => simple(old.system, &source.ty),
        };
        let name = new.describe(field);
        Some(problem(
            format!("the {version} type of `{name}` cannot hold a stored value: add a field instead"),
            source,
            value,
        ))
    });
    each.collect()
}

/// Finds the first requirement of a table that can be false although the premise holds. `goal` converts its condition.
fn violation(
    table: &Table<'_>,
    premise: Condition,
    goal: impl Fn(&Condition) -> Condition,
) -> Option<(String, Option<Model>)> {
    let premises = premise.conjuncts();
    let mut undecided = None;
    for requirement in table.requirements() {
        for part in goal(&requirement.condition).conjuncts().into_iter().filter(|part| !premises.contains(part)) {
            let columns = part.columns();
            let mut conditions = premises.clone();
            conditions.sort_by_cached_key(|it| it.columns().is_disjoint(&columns));
            conditions.insert(0, part.negated());
            match solve(&conditions) {
                Answer::Impossible => {}
                Answer::Example(model) if !reads_other_rows(&conditions[0]) => {
                    return Some((requirement.words.clone(), Some(model)));
                }
                _ => undecided = Some((requirement.words.clone(), None)),
            }
        }
    }
    undecided
}

fn row_problem(subject: &str, requirement: &str, version: &str, row: Option<Value>) -> Problem {
    let (kind, verb) = match row {
        Some(_) => (ProblemKind::IllegalRow, "can violate"),
        None => (ProblemKind::Undecided, "is not shown to satisfy"),
    };
    Problem { kind, message: format!("{subject} {verb} {requirement} of the {version} version"), row }
}

fn illegal_rows(mapping: &TableMapping<'_>, [writer, reader]: [&str; 2]) -> Vec<Problem> {
    let TableMapping { old, new, .. } = mapping;
    let legal = old.legal();
    let each = old.entity.state_ids().zip(old.states()).filter_map(|(id, state)| {
        let (words, model) = violation(new, legal.in_state(state), |it| mapping.on_old_row(it, id, state))?;
        let subject = format!("{} in `{state}`, as {writer} code writes it,", old.entity.name);
        Some(row_problem(&subject, &words, reader, model.map(|model| row(old, state, &model))))
    });
    each.collect()
}

/// Finds a row for which a new constraint needs more than 64 bits. `SQLite` goes on with floating point there.
fn overflow(mapping: &TableMapping<'_>) -> Option<Problem> {
    let TableMapping { old, new, .. } = mapping;
    let passed = old.legal().clone().conjuncts();
    // No comparison is negated, so a constraint holds if it does with every inexact comparison taken for false.
    let exact = |part: Condition| {
        if passed.contains(&part) && !mapping.computes() && mapping.renamed_states.is_empty() {
            return Condition::TRUE;
        }
        part.map_atoms(&|atom| match atom {
            Condition::Compare(_, a, b) => Condition::all([fits(a), fits(b), atom.clone()]),
            other => other.clone(),
        })
    };
    old.entity.state_ids().zip(old.states()).find_map(|(id, state)| {
        let goal = |it: &Condition| {
            let with_limits = Condition::all(it.clone().conjuncts().into_iter().map(exact));
            if with_limits == *it { Condition::TRUE } else { mapping.on_old_row(&with_limits, id, state) }
        };
        let (words, model) = violation(new, old.legal().in_state(state), goal)?;
        let name = &old.entity.name;
        let message = format!("{name} in `{state}`: SQLite computes {words} with 64 bits, which may not be enough");
        Some(Problem { kind: ProblemKind::Overflow, message, row: model.map(|model| row(old, state, &model)) })
    })
}

/// The condition that every intermediate result of an operand has 64 bits.
fn fits(operand: &Operand) -> Condition {
    let Operand::Computed(operation, a, b) = operand else { return Condition::TRUE };
    let result = match operation {
        // SQL subtracts the remainder before it divides.
        Arithmetic::Div => {
            let remainder = Operand::Computed(Arithmetic::Rem, a.clone(), b.clone());
            Operand::Computed(Arithmetic::Sub, a.clone(), remainder.into())
        }
        Arithmetic::Add
        | Arithmetic::Sub
        | Arithmetic::Mul
        | Arithmetic::Rem
        | Arithmetic::Min
        | Arithmetic::Max
        | Arithmetic::Bits(..) => operand.clone(),
    };
    Condition::all([fits(a), fits(b), has_64_bits(&result)])
}

/// Finds steps of `mapping.old` after which the columns that only `mapping.new` has no longer fit the row.
fn illegal_steps(mapping: &TableMapping<'_>, [writer, reader]: [&str; 2]) -> Vec<Problem> {
    let TableMapping { old, new, .. } = mapping;
    if mapping.added().next().is_none() {
        return Vec::new();
    }
    let mut steps = row_steps(old);
    // A write to another row can make a trigger convert this one.
    for state in old.entity.state_ids().filter(|_| mapping.backfills) {
        steps.insert(RowStep { from: state, to: state, written: Vec::new() }, Condition::TRUE);
    }

    let again = TableMapping { converts_again: true, ..mapping.clone() };
    let each = steps.into_iter().filter_map(|(step, is_taken)| {
        let [from, to] = [step.from, step.to].map(|state| old.entity.state(state).name.as_str());
        let goal = |it: &Condition| if mapping.backfills { again.on_old_row(it, step.to, to) } else { it.in_state(to) };
        let legal_for_both = Condition::all([old.legal().in_state(from), new.legal().in_state(from)]);
        let was_legal = legal_for_both.substitute(&|place| Some(before(&step.written, place)));
        let any_step = Condition::all([was_legal, old.legal().in_state(to)]);

        // Most steps are safe whatever their guards are, and the guards can exhaust the solver.
        violation(new, any_step.clone(), goal)?;
        let (words, model) = violation(new, Condition::all([is_taken, any_step]), goal)?;
        let subject = format!("{}, after {writer} code takes it from `{from}` to `{to}`,", old.entity.name);
        Some(row_problem(&subject, &words, reader, model.map(|model| row(new, to, &model))))
    });
    each.collect()
}

/// Finds rows that new code can write and old code cannot read.
pub(super) fn unreadable_rows(mapping: &TableMapping<'_>) -> Vec<Problem> {
    illegal_rows(&TableMapping::by_name(mapping.new, mapping.old), ["new", "old"])
}

/// Names the remedies for the common changes that are not online by themselves.
pub(super) fn advice(mapping: &TableMapping<'_>, problems: &[Problem]) -> Vec<String> {
    let TableMapping { old, new, .. } = mapping;
    let has = |kind| problems.iter().any(|problem| problem.kind == kind);
    let mut advice = Vec::new();

    for (index, field) in new.entity.fields.iter().enumerate().filter(|_| has(ProblemKind::IllegalRow)) {
        let mut old_states =
            new.states().zip(&new.entity.facts).filter(|(state, _)| old.states().any(|it| it == *state));
        let is_required =
            old_states.any(|(_, facts)| facts.iter().any(|it| it.fields[index].presence == Presence::Present));
        let is_filled =
            mapping.source(&column_name(field)).is_some() || mapping.defaults.iter().any(|it| it.field.0 == index);
        if field.optional && is_required && !is_filled {
            let attribute = "#[allow(absent_in_old_rows, reason = \"...\")]";
            advice
                .push(format!("if old rows may stay without `{}`, write `{attribute}` before it", new.describe(field)));
        }
    }

    let could_hold_back = || {
        let held = TableMapping { holds_back: true, ..mapping.clone() };
        let is_online = |table: &TableMapping<'_>| overlap_problems(table, needs_backfill(table), false).is_empty();
        !mapping.backfills && mapping.removed().next().is_none() && !is_online(mapping) && is_online(&held)
    };
    if has(ProblemKind::Overlap) && !has(ProblemKind::IllegalRow) && could_hold_back() {
        advice
            .push(format!("pass `--hold-back` if new code need not write such rows of `{}` at once", new.entity.name));
    }

    if has(ProblemKind::Overlap)
        && !has(ProblemKind::IllegalRow)
        && !mapping.backfills
        && mapping.renamed_columns.is_empty()
        && !needs_backfill(mapping).is_empty()
    {
        advice.push(format!("pass `--backfill` to convert the rows of `{}` while old code runs", new.entity.name));
    }

    advice
}

/// The conversions that old code would not make in the rows that it writes.
fn needs_backfill(mapping: &TableMapping<'_>) -> Vec<String> {
    let old = mapping.old;
    let mut reasons = Vec::new();
    reasons.extend(mapping.renamed_states.keys().map(|state| format!("old code needs the state `{state}`")));
    let split: BTreeSet<_> = mapping.splits.iter().map(|split| old.entity.state(split.from).name.as_str()).collect();
    reasons.extend(split.iter().map(|state| format!("old code does not split the state `{state}`")));
    for default in &mapping.defaults {
        let column = column_name(mapping.filled(default));
        if default.state.is_some() || default.constant().is_none() || mapping.source(&column).is_some() {
            reasons.push(format!("old code does not write the default of `{column}`"));
        }
    }
    reasons
}

/// Finds the problems of two versions that run at once. `is_serial` is true if the writers of the table run alone.
fn overlap_problems(mapping: &TableMapping<'_>, known: Vec<String>, is_serial: bool) -> Vec<Problem> {
    let TableMapping { old, new, .. } = mapping;
    let renamed = mapping.renamed_columns.values().map(|column| format!("old code needs the column `{column}`"));
    let mut reasons: Vec<_> = renamed.chain(known).collect();
    reasons.dedup();
    // Writers that run alone need no locks on sets. A new set still needs an index, which a step cannot build online.
    let new_sets = new.set_columns();
    for column in old.set_columns().symmetric_difference(&new_sets).filter(|it| !is_serial || new_sets.contains(*it)) {
        reasons.push(format!("only one version reads and locks sets of rows by `{column}`"));
    }
    let problem =
        |reason| Problem { kind: ProblemKind::Overlap, message: format!("{}: {reason}", new.entity.name), row: None };
    let reverse = TableMapping::by_name(new, old);
    let mut problems: Vec<_> = reasons.into_iter().map(problem).collect();
    if problems.is_empty() {
        problems = type_problems(&reverse, "old");
    }
    let mut undecided = Vec::new();
    if problems.is_empty() {
        if !mapping.holds_back {
            problems = unreadable_rows(mapping);
        }
        // As for the first conversion, `selvedge migrate` takes over what depends on other rows.
        let is_left_open = |it: &Problem| mapping.backfills && it.kind == ProblemKind::Undecided;
        let refuted: Vec<_>;
        (undecided, refuted) = illegal_steps(mapping, ["old", "new"]).into_iter().partition(is_left_open);
        problems.extend(refuted);
        problems.extend(illegal_steps(&reverse, ["new", "old"]));
    }
    problems.iter_mut().for_each(|problem| problem.kind = ProblemKind::Overlap);
    problems.extend(undecided);
    problems
}
