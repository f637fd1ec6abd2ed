//! The integers that each field can have within a bound. An export needs a constant for each.

use super::each_number;
use crate::analysis::facts::path_field;
use crate::analysis::ranges::Range;
use crate::ir::{Bound, Command, Field, Literal, Path, System, Target, ValueExpr};
use crate::storage::record_fields;
use std::collections::BTreeMap;
use std::ptr;

/// Returns a range with the `constants` and all numbers that commands compute and store within a bound, or `None` if
/// they store none. The search ends early with a range of more than `most` integers.
pub(crate) fn stored_numbers(system: &System, bound: &Bound, constants: Range, most: i128) -> Option<Range> {
    let mut fields = FieldRanges::of_bound(system, bound);
    let mut all: Option<Range> = None;

    // No step leaves the ranges once a whole round has added nothing.
    loop {
        let before = fields.ranges.clone();
        system.commands.iter().for_each(|command| fields.add_copies(command));
        if fields.ranges != before {
            continue;
        }

        // No step reads a field that never has a value, so any range is right for it.
        let unread = Range { high: constants.low, ..constants };
        let read = |field: &Field| before.get(&ptr::from_ref(field)).copied().unwrap_or(unread);
        for command in &system.commands {
            each_number(system, command, Some(&read), &mut |number, known| {
                if let Some(range) = number.range(known).filter(|range| range.low <= range.high) {
                    fields.add(number.field, range);
                    all = Some(all.unwrap_or(constants).and(range));
                }
            });
        }

        if fields.ranges == before || all.is_some_and(|all| all.high - all.low >= most) {
            return all;
        }
    }
}

struct FieldRanges<'s> {
    system: &'s System,
    /// By the address of a key, a field or an input. All records of one type share their ranges, so copying a record
    /// changes none.
    ranges: BTreeMap<*const Field, Range>,
}

impl<'s> FieldRanges<'s> {
    fn of_bound(system: &'s System, bound: &Bound) -> Self {
        let mut fields = Self { system, ranges: BTreeMap::new() };
        for (entity, keys) in system.entities.iter().zip(&bound.keys) {
            for key in keys {
                fields.add_constant(&entity.key, key);
            }
        }

        let inputs = system.commands.iter().zip(&bound.inputs).flat_map(|(it, values)| it.inputs.iter().zip(values));
        let rows = bound.start.iter().flat_map(|start| &start.rows);
        let first = rows.flat_map(|row| system.entity(row.entity).fields.iter().zip(&row.fields));
        for (field, values) in inputs.chain(first) {
            values.iter().flatten().for_each(|value| fields.add_constant(field, value));
        }
        fields
    }

    fn add(&mut self, field: &Field, range: Range) {
        self.ranges.entry(ptr::from_ref(field)).and_modify(|known| *known = known.and(range)).or_insert(range);
    }

    fn add_constant(&mut self, field: &Field, constant: &Literal) {
        match constant {
            Literal::Int(value) => self.add(field, Range::only(*value)),
            Literal::Newtype(_, inner) => self.add_constant(field, inner),
            Literal::Record(_, values) => {
                for (field, value) in record_fields(self.system, &field.ty).iter().zip(values) {
                    value.iter().for_each(|value| self.add_constant(field, value));
                }
            }
            // An element of a list reaches a field only in a sum, about which `Relations` assumes nothing.
            Literal::List(_)
            | Literal::Bool(_)
            | Literal::Text(_)
            | Literal::Timestamp(_)
            | Literal::Variant(..)
            | Literal::Json(_) => {}
        }
    }

    /// Adds the integers that a command stores without computing them.
    fn add_copies(&mut self, command: &'s Command) {
        let system = self.system;
        for outcome in &command.outcomes {
            let bound = outcome.also.iter().map(|also| match also.target {
                Target::Each { entity, .. } => Some(entity),
                Target::One(_) => None,
            });
            for (change, bound) in outcome.changes(command.entity).zip([None].into_iter().chain(bound)) {
                let source = |path: &Path| path_field(system, command, bound, path);
                for set in change.sets {
                    self.add_value(system.entity(change.entity).field(set.field), &set.value, &source);
                }
            }
        }
    }

    fn add_value(&mut self, field: &Field, value: &ValueExpr, source: &dyn Fn(&Path) -> &'s Field) {
        match value {
            ValueExpr::Literal(constant) => self.add_constant(field, constant),
            ValueExpr::Path(path) => {
                if let Some(range) = self.ranges.get(&ptr::from_ref(source(path))) {
                    self.add(field, *range);
                }
            }
            ValueExpr::Record(_, values) => {
                for (field, value) in record_fields(self.system, &field.ty).iter().zip(values) {
                    self.add_value(field, value, source);
                }
            }
            ValueExpr::If(choice) => choice.branches().into_iter().for_each(|it| self.add_value(field, it, source)),
            ValueExpr::Number(_) | ValueExpr::List(..) | ValueExpr::Retained(_) | ValueExpr::Absent => {}
        }
    }
}
