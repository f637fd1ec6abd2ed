//! Guesses for a proof that one row makes progress: the numbers that may serve as a rank, and facts about the row.
//!
//! A *measure* is a number such as `total - done`. A *rank* is a list of measures that falls while the row waits for
//! the goal of a liveness rule. A *flag* is an expression with few values, by which the proof tells rows apart.
//! Throughout, `read` has the fields that matter to the rule. The solver tests each guess, but `measures` is trusted to
//! leave out the numbers that grow with the clock.

use super::candidates::{Breadth, implication};
use super::equations::{congruence, guess_for_rows, of_own_numbers};
use super::flow::ValueFlow;
use super::templates::{Guesses, Vocabulary};
use super::terms::{BoundRow, ROW, add_new, column, compare, flags_of, int};
use selvedge_spec::internal::places::{ValueSort, number, sort_of};
use selvedge_spec::internal::{add_fields, compute, has_list_operations, outcome_conditions};
use selvedge_spec::interpret::{Row, Scope, Value};
use selvedge_spec::ir::{
    Arithmetic, Assignment, Comparison, Elements, EntityId, Expr, FieldId, ListQuery, Path, Root, Slot, Step, System,
    Type, ValueExpr,
};
use std::collections::BTreeSet;

/// The maximum number of numbers of a row that are combined in pairs.
const MAX_PAIRED: usize = 12;

/// The maximum number of combinations of the values of flags.
const MAX_FLAG_VALUES: i128 = 64;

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
fn measure_of(system: &System, entity: EntityId, field: FieldId) -> Option<(Measure, ValueSort)> {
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
fn moduli(system: &System, entity: EntityId) -> BTreeSet<i64> {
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

/// Lists expressions with few values that may decide what a row does next: those of some fields that are small or optional,
/// and then some conditions.
pub fn flags(system: &System, entity: EntityId, read: &BTreeSet<FieldId>, conditions: Vec<Expr>) -> Vec<Expr> {
    let mut candidates = Vec::new();
    for field in read {
        let declared = system.entity(entity).field(*field);
        let path = column(ROW, Slot::Field(*field));
        match sort_of(system, &declared.ty) {
            _ if declared.optional => candidates.push((Expr::Is(path, true), 2)),
            (ValueSort::Bool | ValueSort::Enum, (low, high)) => candidates.push((Expr::Path(path), high - low + 1)),
            _ => {}
        }
    }
    candidates.extend(conditions.into_iter().map(|condition| (condition, 2)));

    let mut flags = Vec::new();
    let mut combinations = 1;
    for (flag, values) in candidates {
        if combinations * values <= MAX_FLAG_VALUES {
            combinations *= values;
            flags.push(flag);
        }
    }
    flags
}

/// Lists comparisons of the numbers of a row, without those that lack a value in some row:
///
/// 1. those in the guards and in the goal,
/// 2. for each computed assignment, that its field has that value already,
/// 3. for each simple equation among these, an order of its sides.
pub fn row_comparisons(system: &System, entity: EntityId, goal: Option<&Expr>) -> Vec<Expr> {
    let is_plain_number = |path: &Path| match (&path.root, &path.steps[..]) {
        (Root::Row, [Step::Slot(Slot::Field(field))]) => {
            let declared = system.entity(entity).field(*field);
            !declared.optional && sort_of(system, &declared.ty).0 == ValueSort::Int
        }
        _ => false,
    };
    let is_partial = |part: &Expr| match part {
        Expr::Path(path) => !is_plain_number(path),
        Expr::Arithmetic(Arithmetic::Div | Arithmetic::Rem, _, divisor) => !matches!(**divisor, Expr::Literal(_)),
        other => !matches!(other, Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Literal(_)),
    };

    let outcomes = || system.commands_on(entity).flat_map(|(_, command)| &command.outcomes);
    let guards = outcomes().filter_map(|outcome| outcome.guard.clone());
    let assignments = outcomes().flat_map(|outcome| &outcome.sets).filter_map(unchanged_by);

    let mut comparisons = Vec::new();
    // With the guard `cursor == mark`, a cursor that runs in a circle is first on one side of the mark, then on the other.
    let mut sides = Vec::new();
    for condition in guards.chain(goal.map(|goal| with_root(goal, Root::Row))).chain(assignments) {
        condition.visit(&mut |part| {
            if let Expr::Compare(order, left, right) = part
                && !part.contains(is_partial)
            {
                let [left, right] = [left, right].map(|side| with_root(side, ROW));
                let is_equation = matches!(order, Comparison::Eq | Comparison::Ne);
                if !is_equation || !comparisons.contains(&compare(*order, &right, &left)) {
                    add_new(&mut comparisons, compare(*order, &left, &right));
                }
                if is_equation && matches!((&left, &right), (Expr::Path(_), Expr::Path(_) | Expr::Literal(_))) {
                    add_new(&mut sides, compare(Comparison::Lt, (&left).min(&right), (&left).max(&right)));
                }
            }
        });
    }
    [comparisons, sides].concat()
}

/// Returns the condition that an assignment would change nothing, if it computes a number from other fields.
/// `set { width = self.columns * 8 }` makes progress only until `width == columns * 8`.
fn unchanged_by(set: &Assignment) -> Option<Expr> {
    let value = match &set.value {
        ValueExpr::Path(path) => Expr::Path(path.clone()),
        ValueExpr::Number(number) if !number.is_condition() => (**number).clone(),
        _ => return None,
    };
    let mut read = BTreeSet::new();
    add_fields(&value, &Root::Row, &mut read);

    let field = Expr::Path(column(Root::Row, Slot::Field(set.field)));
    if read.is_empty() || read.contains(&set.field) { None } else { Some(compare(Comparison::Eq, &field, &value)) }
}

/// Lets each path of an expression begin at one root.
fn with_root(expr: &Expr, root: Root) -> Expr {
    match expr {
        Expr::Path(path) => Expr::Path(Path { root, steps: path.steps.clone() }),
        _ => expr.map_children(|child, _| with_root(child, root.clone())),
    }
}

/// Guesses facts about one row that read only some fields. `states` has the observed rows of each state.
pub fn facts(flow: &ValueFlow<'_>, entity: EntityId, read: &BTreeSet<FieldId>, states: &[Vec<Scope<'_>>]) -> Vec<Expr> {
    let system = flow.places.system;
    let vocabularies = Vocabulary::all(flow);
    let own = &vocabularies[entity.0];
    let is_wanted = |guess: &Expr| is_plain_fact(guess, read);

    let mut guesses = Guesses::default();
    own.guess(&vocabularies, Breadth::Wide, &mut guesses);
    guess_for_rows(own, &vocabularies, states, &is_wanted, &mut guesses);
    // An item in flight is often a flag, so each of its values has another equation.
    for flag in flags_of(system, entity, &ROW).concat().iter().filter(|flag| is_wanted(flag)) {
        for scopes in states {
            guesses.add(of_own_numbers(
                own,
                scopes.iter().filter(|row| row.holds(flag).unwrap_or(false)).cloned().collect(),
            ));
        }
    }
    // A sum of two numbers that stay below half of its modulus does not wrap around.
    for modulus in moduli(system, entity) {
        let wrapping = own.numbers().filter(|term| term.range.1 == i128::from(modulus - 1));
        guesses.add(wrapping.map(|term| compare(Comparison::Lt, &term.expr, &int(modulus / 2))));
    }
    own.guess_limited_totals(&mut guesses);
    for operand in computed_operands(system, entity) {
        for scopes in states {
            guesses.add(observed_limits(&operand, &scopes.iter().filter_map(|it| it.number(&operand).ok()).collect()));
        }
    }

    let row = BoundRow { system, entity, depth: 0 };
    let all_states = system.entity(entity).state_ids().collect();
    let wanted = guesses.list.iter().filter(|guess| is_wanted(guess));
    wanted.map(|guess| implication(row.selection(&all_states, &[], Some(guess)), guess)).collect()
}

/// Lists the computed numbers that guards compare, such as the distance of two counters that wrap around.
fn computed_operands(system: &System, entity: EntityId) -> Vec<Expr> {
    let mut operands = Vec::new();
    for comparison in row_comparisons(system, entity, None) {
        comparison.for_each_child(|operand, _| {
            if matches!(operand, Expr::Arithmetic(..)) {
                add_new(&mut operands, operand.clone());
            }
        });
    }
    operands
}

/// Guesses that a number stays between the least and the greatest of some values.
fn observed_limits(number: &Expr, values: &BTreeSet<i64>) -> Vec<Expr> {
    let limits = [(Comparison::Ge, values.first()), (Comparison::Le, values.last())];
    limits.into_iter().filter_map(|(order, limit)| Some(compare(order, number, &int(*limit?)))).collect()
}

/// Returns true if a condition reads only these fields of the row, and of a list only its length.
fn is_plain_fact(condition: &Expr, read: &BTreeSet<FieldId>) -> bool {
    let mut is_read = true;
    condition.visit_paths(&mut |path| {
        let first = path.steps.first();
        is_read &= matches!(first, Some(Step::Slot(Slot::Field(field))) if read.contains(field));
    });
    let looks_into_list = |part: &Expr| matches!(part, Expr::Elements(it) if it.query != ListQuery::Count || it.condition != Expr::All(Vec::new()));
    is_read && !condition.relates_rows() && !condition.uses_time() && !condition.contains(looks_into_list)
}

/// Guesses that each number stays within the values that it has in some rows, and keeps their remainder.
pub fn facts_of_rows(system: &System, entity: EntityId, read: &BTreeSet<FieldId>, rows: &[Row]) -> Vec<Expr> {
    let mut facts = Vec::new();
    for field in read.iter().filter(|field| !system.entity(entity).field(**field).optional) {
        let Some((measure, _)) = measure_of(system, entity, *field) else { continue };
        let values: BTreeSet<_> = rows.iter().filter_map(|row| magnitude(row.fields[field.0].as_ref()?)).collect();
        facts.extend(observed_limits(&measure.number, &values));
        facts.extend(congruence(&measure.number, &values));
    }
    facts
}

/// Returns a value as a number, or the length of a list.
fn magnitude(value: &Value) -> Option<i64> {
    if let Value::List(items) = value { items.len().try_into().ok() } else { number(value)?.try_into().ok() }
}
