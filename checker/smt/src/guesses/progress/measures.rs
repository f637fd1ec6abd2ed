//! Guesses the numbers that may serve as a rank in a proof that one row makes progress.
//!
//! A *measure* is a number such as `total - done`. A *rank* is a list of measures that falls while the row waits for
//! the goal of a liveness rule. `read` has the fields that matter to the rule. The solver tests each measure, but this
//! module is trusted to leave out the numbers that grow with the clock.

use crate::guesses::terms::{ROW, column, int};
use selvedge_spec::ir::build::compute;
use selvedge_spec::ir::{
    Arithmetic, Elements, EntityId, Expr, FieldId, Path, Root, Slot, Step, System, Type, ValueExpr, outcome_conditions,
};
use selvedge_spec::places::{ValueSort, number, sort_of};
use selvedge_spec::proof_scope::has_list_operations;
use std::collections::BTreeSet;

/// The maximum number of numbers of a row that are combined in pairs.
const MAX_PAIRED: usize = 12;

/// A number that is computed from a row.
#[derive(Clone, PartialEq)]
pub struct Measure {
    /// Its name in reports and in the proof file.
    pub text: String,
    pub number: Expr,
}

/// The measure of one field.
pub(super) struct FieldMeasure {
    pub(super) measure: Measure,
    kind: MeasureKind,
}

#[derive(Clone, Copy, PartialEq)]
enum MeasureKind {
    Integer,
    /// The length of a list.
    Length,
    /// The index of a variant, or a Boolean as 0 or 1.
    Case,
}

impl Measure {
    fn with_both_signs(&self) -> [Self; 2] {
        [self.clone(), self.negated()]
    }

    fn negated(&self) -> Self {
        let number = match &self.number {
            Expr::Is(path, is_some) => Expr::Is(path.clone(), !is_some),
            number => compute(Arithmetic::Sub, int(0), number.clone()),
        };
        Self { text: format!("-{}", self.text), number }
    }

    fn combined(&self, operation: Arithmetic, other: &Self) -> Self {
        let text = format!("{} {} {}", self.text, operation.symbol(), other.text);
        Self { text, number: compute(operation, self.number.clone(), other.number.clone()) }
    }

    fn absolute(&self) -> Self {
        let number = compute(Arithmetic::Max, self.number.clone(), self.negated().number);
        Self { text: format!("|{}|", self.text), number }
    }

    fn modulo(&self, modulus: i64) -> Self {
        let number = compute(Arithmetic::Rem, self.number.clone(), int(modulus));
        Self { text: format!("({}) % {modulus}", self.text), number }
    }
}

/// Lists the measures of an entity in three groups, in the order in which a proof should try them: the fields in `read`,
/// their distances and sums, and the other fields. A measure of an optional field, such as the data of a state, counts
/// only while that field is present.
///
/// No instant is among them, nor a number that is computed from one. A deadline that is put off again and again does
/// reach the end of its type, but that is no progress.
pub fn measures(system: &System, entity: EntityId, read: &BTreeSet<FieldId>) -> [Vec<Measure>; 3] {
    let of_time = numbers_of_time(system);
    let mut of_read_fields = Vec::new();
    let mut of_other_fields = Vec::new();
    let mut read_numbers = Vec::new();

    for field in (0..system.entity(entity).fields.len()).map(FieldId) {
        let is_read = read.contains(&field);
        let group = if is_read { &mut of_read_fields } else { &mut of_other_fields };
        let declared = system.entity(entity).field(field);
        if declared.optional {
            let is_some = Expr::Is(column(ROW, Slot::Field(field)), true);
            group.extend(Measure { text: format!("({} is some)", declared.name), number: is_some }.with_both_signs());
        }

        let Some(FieldMeasure { measure, kind }) = measure_of(system, entity, field) else { continue };
        // Only a stored integer can follow the clock by itself.
        if kind == MeasureKind::Integer && of_time.contains(&(entity, field)) {
            continue;
        }
        group.extend(measure.with_both_signs());
        if is_read && matches!(kind, MeasureKind::Integer | MeasureKind::Length) {
            read_numbers.push(measure);
        }
    }

    read_numbers.truncate(MAX_PAIRED);
    [of_read_fields, measures_of_pairs(&read_numbers, &moduli(system, entity)), of_other_fields]
}

/// Lists for each two numbers `a - b`, `b - a`, `|a - b|`, `a + b`, `-a - b`, and the remainders of both differences.
fn measures_of_pairs(numbers: &[Measure], moduli: &BTreeSet<i64>) -> Vec<Measure> {
    let mut measures = Vec::new();
    for (index, a) in numbers.iter().enumerate() {
        for b in &numbers[index + 1..] {
            let a_minus_b = a.combined(Arithmetic::Sub, b);
            let b_minus_a = b.combined(Arithmetic::Sub, a);
            measures.extend([a_minus_b.clone(), b_minus_a.clone(), a_minus_b.absolute()]);
            measures.extend([a.combined(Arithmetic::Add, b), a.negated().combined(Arithmetic::Sub, b)]);
            for modulus in moduli {
                measures.extend([a_minus_b.modulo(*modulus), b_minus_a.modulo(*modulus)]);
            }
        }
    }
    measures
}

/// Lists the fields that can grow with the clock: `ttl = now - self.start + 30s`, and all into which such a number flows.
fn numbers_of_time(system: &System) -> BTreeSet<(EntityId, FieldId)> {
    let mut found = BTreeSet::new();
    loop {
        let known = found.len();
        for command in &system.commands {
            for change in command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity)) {
                for set in change.sets {
                    if depends_on_time(&set.value, command.entity, &found) {
                        found.insert((change.entity, set.field));
                    }
                }
            }
        }
        if found.len() == known {
            return found;
        }
    }
}

/// Returns true if a value in a command on an entity reads an instant, or may read one of some fields.
fn depends_on_time(value: &ValueExpr, own: EntityId, fields: &BTreeSet<(EntityId, FieldId)>) -> bool {
    let may_be_listed = |path: &Path| match (&path.root, path.steps.first()) {
        (Root::Row, Some(Step::Slot(Slot::Field(field)))) => fields.contains(&(own, *field)),
        // The entity of any other row is not looked up. Taking it for each entity only leaves out more measures.
        (_, Some(Step::Slot(Slot::Field(field)))) => fields.iter().any(|(_, listed)| listed == field),
        _ => false,
    };
    match value {
        ValueExpr::Path(path) => may_be_listed(path),
        ValueExpr::Number(number) => {
            let mut depends = number.contains(|part| matches!(part, Expr::Time(_)));
            number.visit_paths(&mut |path| depends |= may_be_listed(path));
            depends
        }
        other => other.parts().into_iter().any(|part| depends_on_time(part, own, fields)),
    }
}

/// Returns the value of a field as a measure, or the length of its list.
pub(super) fn measure_of(system: &System, entity: EntityId, field: FieldId) -> Option<FieldMeasure> {
    let declared = system.entity(entity).field(field);
    let path = column(ROW, Slot::Field(field));
    let name = &declared.name.text;

    // If the declaration never reads or edits the elements of any list, lengths are no measures.
    let is_list = matches!(system.underlying_type(&declared.ty), Type::List(_) | Type::Set(_));
    if is_list && has_list_operations(system) {
        let measure = Measure { text: format!("len({name})"), number: Elements::length(path).into() };
        return Some(FieldMeasure { measure, kind: MeasureKind::Length });
    }

    let (sort, _) = sort_of(system, &declared.ty);
    let kind = match sort {
        ValueSort::Int => MeasureKind::Integer,
        ValueSort::Bool | ValueSort::Enum => MeasureKind::Case,
        ValueSort::Instant | ValueSort::Unordered | ValueSort::Record => return None,
    };
    Some(FieldMeasure { measure: Measure { text: name.clone(), number: Expr::Path(path) }, kind })
}

/// Lists the constants after `%` in the commands of an entity, at which an index may wrap around.
pub(super) fn moduli(system: &System, entity: EntityId) -> BTreeSet<i64> {
    let mut moduli = BTreeSet::new();
    let outcomes = system.commands_on(entity).flat_map(|(_, command)| &command.outcomes);
    for outcome in outcomes {
        let computed = outcome.sources().flat_map(ValueExpr::alternatives).filter_map(|value| match value {
            ValueExpr::Number(number) => Some(&**number),
            _ => None,
        });
        for expr in outcome_conditions(outcome).chain(computed) {
            expr.visit(&mut |part| {
                if let Expr::Arithmetic(Arithmetic::Rem, _, divisor) = part
                    && let Expr::Literal(literal) = &**divisor
                    && let Some(constant) = number(&literal.into())
                    && let Ok(modulus @ 2..) = i64::try_from(constant)
                {
                    moduli.insert(modulus);
                }
            });
        }
    }
    moduli
}
