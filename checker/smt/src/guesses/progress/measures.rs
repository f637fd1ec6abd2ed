//! Guesses the numbers that may serve as a rank in a proof that one row makes progress.
//!
//! A *measure* is a number such as `total - done`. A *rank* is a list of measures that falls while the row waits for
//! the goal of a liveness rule. `read` has the fields that matter to the rule. The solver tests each measure, but this
//! module is trusted to leave out the numbers that grow with the clock.

use crate::guesses::terms::{ROW, column, int};
use selvedge_spec::internal::places::{ValueSort, number, sort_of};
use selvedge_spec::internal::{compute, has_list_operations, outcome_conditions};
use selvedge_spec::ir::{
    Arithmetic, Elements, EntityId, Expr, FieldId, Path, Root, Slot, Step, System, Type, ValueExpr,
};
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

impl Measure {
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
    let [mut singles, mut pairs, mut unread] = [const { Vec::new() }; 3];
    let mut numbers = Vec::new();
    let of_time = numbers_of_time(system);
    for field in (0..system.entity(entity).fields.len()).map(FieldId) {
        let tier = if read.contains(&field) { &mut singles } else { &mut unread };
        let declared = system.entity(entity).field(field);
        if declared.optional {
            let is_some = Expr::Is(column(ROW, Slot::Field(field)), true);
            let presence = Measure { text: format!("({} is some)", declared.name), number: is_some };
            tier.extend([presence.clone(), presence.negated()]);
        }

        let Some((measure, sort)) = measure_of(system, entity, field) else { continue };
        // Only a stored integer can follow the clock by itself. Booleans, enums and the lengths of lists remain measures.
        let is_stored_integer = matches!(measure.number, Expr::Path(_)) && sort == ValueSort::Int;
        if is_stored_integer && of_time.contains(&(entity, field)) {
            continue;
        }
        tier.extend([measure.clone(), measure.negated()]);
        if read.contains(&field) && sort == ValueSort::Int && numbers.len() < MAX_PAIRED {
            numbers.push(measure);
        }
    }

    let moduli = moduli(system, entity);
    for (index, one) in numbers.iter().enumerate() {
        for other in &numbers[index + 1..] {
            let differences = [one.combined(Arithmetic::Sub, other), other.combined(Arithmetic::Sub, one)];
            pairs.extend(differences.clone());
            pairs.extend([differences[0].absolute(), one.combined(Arithmetic::Add, other)]);
            pairs.push(one.negated().combined(Arithmetic::Sub, other));
            pairs.extend(moduli.iter().flat_map(|modulus| differences.iter().map(|it| it.modulo(*modulus))));
        }
    }
    [singles, pairs, unread]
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
pub(super) fn measure_of(system: &System, entity: EntityId, field: FieldId) -> Option<(Measure, ValueSort)> {
    let declared = system.entity(entity).field(field);
    let path = column(ROW, Slot::Field(field));
    let name = &declared.name.text;
    let (text, number, sort) = match (sort_of(system, &declared.ty).0, system.underlying_type(&declared.ty)) {
        (_, Type::List(_) | Type::Set(_)) if has_list_operations(system) => {
            (format!("len({name})"), Elements::length(path).into(), ValueSort::Int)
        }
        (sort @ (ValueSort::Bool | ValueSort::Enum | ValueSort::Int), _) => (name.clone(), Expr::Path(path), sort),
        _ => return None,
    };
    Some((Measure { text, number }, sort))
}

/// Lists the constants after `%` in the commands of an entity, at which an index may wrap around.
pub(super) fn moduli(system: &System, entity: EntityId) -> BTreeSet<i64> {
    let mut moduli = BTreeSet::new();
    let outcomes = system.commands_on(entity).flat_map(|(_, command)| &command.outcomes);
    for outcome in outcomes {
        let computed = outcome.sources().filter_map(|value| match value {
            ValueExpr::Number(number) => Some(&**number),
            _ => None,
        });
        for expr in outcome_conditions(outcome).chain(computed) {
            expr.visit(&mut |part| {
                if let Expr::Arithmetic(Arithmetic::Rem, _, divisor) = part
                    && let Expr::Literal(literal) = &**divisor
                {
                    moduli.extend(number(&literal.into()).and_then(|it| i64::try_from(it).ok()).filter(|it| *it > 1));
                }
            });
        }
    }
    moduli
}
