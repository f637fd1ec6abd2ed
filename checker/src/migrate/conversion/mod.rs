//! The *step* of a migration, which converts the stored rows, as changes of rows in the [`Union`], the
//! system with the items of both versions.
//!
//! A *split* sends the rows of an old state that satisfy a condition to another new state.
//!
//! Rows are divided by their state, then by the splits of that state, and then by the default that applies to each
//! field. For a new field with the defaults `fee=0 if self.total > 50` and `fee=5`, the state `Open` gives two changes:
//!
//! ```text
//! each row in Open with total > 50       set fee = 0
//! each row in Open with !(total > 50)    set fee = 5
//! ```
//!
//! A *backfill* converts rows while the old code runs, so it can meet a row several times.
//!
//! The changes have the ids of the union. A [`RowConversion`] has ids of both versions: its new ids are valid in the
//! union as they are, and its old ones are translated.

mod stored_value;
mod sum_fields;

use super::legal::field_path;
use super::phases::add_move;
use super::renumber::Renumber;
use super::samples::literal;
use super::union::Union;
use selvedge_spec::ir::build::{all, not};
use selvedge_spec::ir::{
    Assignment, Effect, Expr, FieldId, RelatedChange, Root, SpanId, StateId, System, Target, ValueExpr,
};
use selvedge_sql_schema::{DefaultValue, FieldDefault, RowConversion};
use stored_value::StoredValue;
use sum_fields::SumFields;

/// The maximum number of cases into which the step may divide the rows of one state.
const MAX_CASES: usize = 256;

/// Rows that the step changes alike.
#[derive(Clone)]
struct ConversionCase {
    conditions: Vec<Expr>,
    sets: Vec<Assignment>,
}

impl ConversionCase {
    /// The rows that are in both cases, with the assignments of both.
    fn and(&self, other: &Self) -> Self {
        Self {
            conditions: [&self.conditions[..], &other.conditions].concat(),
            sets: [&self.sets[..], &other.sets].concat(),
        }
    }
}

/// The step under construction.
struct StepBuilder<'a> {
    union: &'a Union<'a>,
    /// The union with the phases of the migration. The builder adds the moves and the fields that the changes need.
    phased: &'a mut System,
    rows: ConvertedRows,
    pass: ConversionPass,
    sum_fields: SumFields,
}

/// The rows that one outcome converts.
#[derive(Clone, Copy)]
enum ConvertedRows {
    /// All rows, by an `also each`.
    All(SumEncoding),
    /// The row that the command addresses.
    Addressed,
}

impl ConvertedRows {
    /// The root by which an expression reads the converted row.
    fn root(self) -> Root {
        match self {
            // This is the row of the outermost quantifier, which here is the `also each`.
            Self::All(_) => Root::Bound(0),
            Self::Addressed => Root::Row,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ConversionPass {
    /// The step itself, which converts all entities.
    First,
    /// A batch or a trigger of a backfill. The rows may have been converted before, and new code may have written them.
    Repeated,
}

/// The way in which the step reads a count or a sum.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SumEncoding {
    Inline,
    /// For an induction: through an extra field that holds its value, one of the [`SumFields`].
    ExtraField,
}

/// The conversion of all rows.
pub(super) struct ConversionStep {
    /// Changes whose conditions exclude each other.
    pub(super) changes: Vec<RelatedChange>,
    /// The condition that each extra field equals its sum.
    pub(super) equations: Expr,
}

/// The conversion of all rows in one outcome. It adds the moves and the fields that it needs to `phased`.
pub(super) fn convert_all_rows(
    union: &Union<'_>,
    phased: &mut System,
    pass: ConversionPass,
    sums: SumEncoding,
) -> Result<ConversionStep, String> {
    let mut builder =
        StepBuilder { union, phased, rows: ConvertedRows::All(sums), pass, sum_fields: SumFields::default() };

    let mut changes = Vec::new();
    for conversion in union.conversions {
        if conversion.is_backfilled || pass == ConversionPass::First {
            changes.extend(builder.changes_of(conversion)?);
        }
    }
    Ok(ConversionStep { changes, equations: builder.sum_fields.into_equations() })
}

/// The conversion of the row that a command of a backfill addresses. It adds the moves that it needs to `phased`.
pub(super) fn convert_addressed_row(
    union: &Union<'_>,
    phased: &mut System,
    conversion: &RowConversion,
) -> Result<Vec<RelatedChange>, String> {
    let rows = ConvertedRows::Addressed;
    let mut builder =
        StepBuilder { union, phased, rows, pass: ConversionPass::Repeated, sum_fields: SumFields::default() };
    builder.changes_of(conversion)
}

impl StepBuilder<'_> {
    /// Returns the changes of one entity, whose conditions exclude each other.
    fn changes_of(&mut self, conversion: &RowConversion) -> Result<Vec<RelatedChange>, String> {
        let mut changes = Vec::new();
        for old_state in self.union.old.entity(conversion.old).state_ids() {
            let from = self.union.ids.state_in_union(conversion.old, old_state);
            let mut unsplit = vec![Expr::In(self.rows.root(), [from].into())];
            for split in conversion.splits.iter().filter(|split| split.from == old_state) {
                let condition = self.translate(conversion, &split.condition);
                let selected = [&unsplit[..], std::slice::from_ref(&condition)].concat();
                changes.extend(self.convert(conversion, selected, [from, split.to])?);
                unsplit.push(not(condition));
            }
            // The other rows go to the new state for their old one. If there is none, they stay: the union has the
            // removed state, but such a row is illegal in the new version.
            let to = conversion.states[old_state.0].unwrap_or(from);
            changes.extend(self.convert(conversion, unsplit, [from, to])?);
        }
        Ok(changes)
    }

    /// The changes that take the rows with these conditions from one state to another, one for each combination of
    /// defaults.
    fn convert(
        &mut self,
        conversion: &RowConversion,
        conditions: Vec<Expr>,
        [from, to]: [StateId; 2],
    ) -> Result<Vec<RelatedChange>, String> {
        let mut cases = vec![ConversionCase { conditions, sets: Vec::new() }];
        let new_field_count = conversion.sources.len();
        for index in 0..new_field_count {
            let of_field = self.field_cases(conversion, FieldId(index), to);
            if cases.len() * of_field.len() > MAX_CASES {
                return Err("the defaults divide the rows into too many cases".to_owned());
            }
            cases = cases.iter().flat_map(|case| of_field.iter().map(move |more| case.and(more))).collect();
        }

        let effect = if from == to {
            Effect::Update
        } else {
            Effect::Move(add_move(self.union, self.phased, conversion.new, [from, to]))
        };
        // A case that neither moves nor sets anything needs no change.
        cases.retain(|case| from != to || !case.sets.is_empty());
        let changes = cases.into_iter().map(|case| RelatedChange {
            target: Target::Each { entity: conversion.new, condition: all(case.conditions) },
            effect: effect.clone(),
            sets: case.sets,
            clears: Vec::new(),
            emits: Vec::new(),
            at: SpanId::default(),
        });
        Ok(changes.collect())
    }

    /// The cases for one field of rows that end in a state. Exactly one applies to each row.
    fn field_cases(&mut self, conversion: &RowConversion, field: FieldId, state: StateId) -> Vec<ConversionCase> {
        let set = |value| vec![Assignment { field, value, at: SpanId::default() }];
        let applies = |it: &&FieldDefault| it.field == field && it.state.is_none_or(|only| only == state);
        let defaults: Vec<_> = conversion.defaults.iter().filter(applies).collect();

        let mut cases = Vec::new();
        let mut no_earlier_case = Vec::new();
        match StoredValue::of(self.union.old, conversion, field, &defaults, self.pass) {
            StoredValue::AlwaysKept => return vec![ConversionCase { conditions: Vec::new(), sets: Vec::new() }],
            StoredValue::KeptIfPresent => {
                let is_present = |truth| Expr::Is(field_path(&self.rows.root(), field), truth);
                cases.push(ConversionCase { conditions: vec![is_present(true)], sets: Vec::new() });
                no_earlier_case.push(is_present(false));
            }
            StoredValue::Overwritten => {}
        }

        for default in defaults {
            let condition = default.condition.as_ref().map(|it| self.translate(conversion, it));
            let value = match &default.value {
                DefaultValue::Constant(_) => constant_default(self.union, conversion, default),
                DefaultValue::Computed(value, _) => match self.translate(conversion, value) {
                    Expr::Path(path) => ValueExpr::Path(path),
                    number => ValueExpr::Number(number.into()),
                },
            };
            cases.push(ConversionCase {
                conditions: no_earlier_case.iter().cloned().chain(condition.clone()).collect(),
                sets: set(value),
            });
            // A default without a condition takes all remaining rows.
            let Some(condition) = condition else { return cases };
            no_earlier_case.push(not(condition));
        }
        cases.push(ConversionCase { conditions: no_earlier_case, sets: set(ValueExpr::Absent) });
        cases
    }

    /// Rewrites an expression of a split or a default, which has the ids of the old version, for the converted row.
    /// That can add extra fields to the system.
    fn translate(&mut self, conversion: &RowConversion, expr: &Expr) -> Expr {
        match self.rows {
            ConvertedRows::Addressed => Renumber::addressing(self.union, conversion.old).expr(expr),
            ConvertedRows::All(sums) => {
                let mut renumbered = Renumber::of_conversion(self.union, conversion).expr(expr);
                if sums == SumEncoding::ExtraField {
                    self.sum_fields.replace_sums(self.phased, conversion.new, &mut renumbered);
                }
                renumbered
            }
        }
    }
}

/// The value of a constant default; absent for a computed one.
pub(super) fn constant_default(union: &Union<'_>, conversion: &RowConversion, default: &FieldDefault) -> ValueExpr {
    let DefaultValue::Constant(value) = &default.value else { return ValueExpr::Absent };
    ValueExpr::constant(Some(literal(union.new, &union.new.entity(conversion.new).field(default.field).ty, value)))
}
