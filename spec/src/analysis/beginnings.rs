//! The premise of a machine's `eventually ...: Q`, which each machine owes once, from its beginning.

use crate::ast::MachineDecl;
use crate::ir::build::{all, any, compare};
use crate::ir::{
    Comparison, Effect, Elements, EntityId, Expr, Fairness, Field, FieldId, FirstRow, ListEdit, ListQuery, Literal,
    Path, Root, RuleBody, RunBody, Slot, Step, System, Type, TypeKind, ValueExpr, add_fields, influencing_fields,
    operands,
};
use std::collections::BTreeSet;

/// The only entity of a machine.
const MACHINE: EntityId = EntityId(0);

/// The variable as which a rule reads the machine.
const ROW: Root = Root::Bound(0);

/// Gives each `eventually ...: Q` the premise that the machine is as it began: new, or as a row of a `start`.
///
/// The parser has written `it in Idle leads to Q`. But a machine that is back in `Idle` after `Q`, with a flag that
/// says so, owes nothing, and a first row owes `Q` in any state. A row that differs from a beginning only in fields without
/// an influence has the runs of that beginning, so it may owe `Q` again.
///
/// The premise is true of every beginning, so no proof misses one. Where no condition can name a first value, such as `now`,
/// it is true of further rows. So a counterexample also has to keep to [`RunBody::is_owed_once`].
pub(super) fn start_at_creation(short: &MachineDecl, system: &mut System) {
    for index in 0..system.rules.len() {
        let rule = &system.rules[index];
        if let RuleBody::Run(body) = &rule.body
            && short.rules_from_creation.contains(&rule.name.text)
        {
            let premise = is_at_beginning(system, body, &rule.within);
            if let RuleBody::Run(body) = &mut system.rules[index].body {
                body.premise = Some(premise);
                body.is_owed_once = true;
            }
        }
    }
}

/// The first rows are those of the bounds after `within`, or else of all.
fn is_at_beginning(system: &System, body: &RunBody, within: &[usize]) -> Expr {
    let fields = &deciding_fields(system, body);
    let mut parts = Vec::from_iter(body.premise.clone());
    if !has_waited_since_creation(system, &body.goal) {
        parts.extend(is_as_constructed(system, fields));
    }

    let mut cases = vec![joined(parts, all)];
    let bounds = system.bounds.iter().enumerate().filter(|(index, _)| within.is_empty() || within.contains(index));
    for first in bounds.flat_map(|(_, bound)| &bound.start).flat_map(|start| &start.rows) {
        let case = is_like_first_row(system, first, fields);
        if !cases.contains(&case) {
            cases.push(case);
        }
    }
    joined(cases, any)
}

/// Lists the fields that influence the goal or a guard, or decide whether a fair transition changes the machine.
fn deciding_fields(system: &System, body: &RunBody) -> BTreeSet<FieldId> {
    let entity = system.entity(MACHINE);
    let mut read = vec![body.goal.clone()];
    for (command, _) in body.fair.iter().flat_map(Fairness::commands) {
        for outcome in &system.command(command).outcomes {
            let leaves_state = |effect: &Effect| match effect {
                Effect::Move(id) => !entity.moves[id.0].from.contains(&entity.moves[id.0].to),
                _ => false,
            };
            if !leaves_state(&outcome.effect) {
                let written = outcome.sets.iter().map(|set| set.field).chain(outcome.clears.iter().copied());
                read.extend(written.map(|field| Expr::Path(column(Slot::Field(field)))));
            }
        }
    }
    influencing_fields(system, MACHINE, &read.iter().collect::<Vec<_>>())
}

/// Returns true if each machine in the initial state has always been there, and the goal has had the same value all that time.
fn has_waited_since_creation(system: &System, goal: &Expr) -> bool {
    let entity = system.entity(MACHINE);
    let can_return = entity.moves.iter().any(|it| entity.is_initial(it.to));
    let mut read = BTreeSet::new();
    add_fields(goal, &ROW, &mut read);
    !can_return && read.is_empty() && !goal.relates_rows() && !goal.reads_clock()
}

/// Lists conditions that say that some fields are as the constructor can leave them.
fn is_as_constructed(system: &System, fields: &BTreeSet<FieldId>) -> Vec<Expr> {
    let constructor = &system.commands[0].outcomes[0];
    let mut parts = Vec::new();
    for field in fields {
        let value =
            constructor.sets.iter().find(|set| set.field == *field).map_or(&ValueExpr::Absent, |set| &set.value);
        parts.extend(has_value(system, &column(Slot::Field(*field)), system.entity(MACHINE).field(*field), value));
    }
    parts
}

fn is_like_first_row(system: &System, first: &FirstRow, fields: &BTreeSet<FieldId>) -> Expr {
    let entity = system.entity(MACHINE);
    let mut parts = vec![Expr::In(ROW, first.states.iter().copied().collect())];
    parts.extend(has_value(system, &column(Slot::Key), &entity.key, &ValueExpr::Literal(first.key.clone())));

    for field in fields {
        let path = column(Slot::Field(*field));
        let values =
            first.fields[field.0].iter().map(|value| value.clone().map_or(ValueExpr::Absent, ValueExpr::Literal));
        let cases = values.map(|value| joined(has_value(system, &path, entity.field(*field), &value), all));
        parts.push(joined(cases.collect(), any));
    }
    joined(parts, all)
}

/// Lists conditions that a field satisfies if it has a first value.
fn has_value(system: &System, path: &Path, field: &Field, value: &ValueExpr) -> Vec<Expr> {
    let mut parts = match value {
        ValueExpr::Absent => return vec![Expr::Is(path.clone(), false)],
        ValueExpr::If(_) => {
            let cases =
                value.alternatives().into_iter().map(|value| joined(has_value(system, path, field, value), all));
            return vec![joined(cases.collect(), any)];
        }
        ValueExpr::Retained(_) => Vec::new(),
        ValueExpr::Literal(literal) => has_constant(system, path, field, literal),
        ValueExpr::Record(_, values) => has_fields(system, path, field, values),
        ValueExpr::List(_, edits) => has_elements(path, edits),
        // An optional input can leave the field absent.
        ValueExpr::Path(_) | ValueExpr::Number(_) if field.optional => return Vec::new(),
        ValueExpr::Path(_) | ValueExpr::Number(_) => {
            let own = Expr::Path(path.clone());
            let stored = operands(value).first().and_then(|value| from_stored_inputs(system, value));
            stored.into_iter().filter(|it| *it != own).map(|it| compare(Comparison::Eq, own.clone(), it)).collect()
        }
    };
    if field.optional {
        parts.insert(0, Expr::Is(path.clone(), true));
    }
    parts
}

fn has_constant(system: &System, path: &Path, field: &Field, constant: &Literal) -> Vec<Expr> {
    let mut base = constant;
    while let Literal::Newtype(_, inner) = base {
        base = inner;
    }

    match base {
        Literal::Json(_) => Vec::new(),
        Literal::List(items) => {
            let edits = items.iter().map(|item| (ListEdit::Append, ValueExpr::Literal(item.clone())));
            has_elements(path, &edits.collect::<Vec<_>>())
        }
        Literal::Record(_, values) => {
            let values = values.iter().map(|value| value.clone().map_or(ValueExpr::Absent, ValueExpr::Literal));
            has_fields(system, path, field, &values.collect::<Vec<_>>())
        }
        _ => vec![compare(Comparison::Eq, Expr::Path(path.clone()), Expr::Literal(constant.clone()))],
    }
}

fn has_fields(system: &System, path: &Path, record: &Field, values: &[ValueExpr]) -> Vec<Expr> {
    let Some(TypeKind::Record(fields)) = system.underlying_kind(&record.ty) else { return Vec::new() };
    let mut parts = Vec::new();
    for (index, (field, value)) in fields.iter().zip(values).enumerate() {
        let inner = Path { root: ROW, steps: [&path.steps[..], &[Step::Field(index)]].concat() };
        parts.extend(has_value(system, &inner, field, value));
    }
    parts
}

/// States the length and the plain constants of a list that some edits make from the empty one.
fn has_elements(list: &Path, edits: &[(ListEdit, ValueExpr)]) -> Vec<Expr> {
    let mut parts = Vec::new();
    if edits.iter().all(|(edit, _)| *edit == ListEdit::Append) {
        let length = Literal::Int(edits.len() as i128);
        parts.push(compare(Comparison::Eq, Elements::length(list.clone()).into(), Expr::Literal(length)));
    }
    if edits.iter().any(|(edit, _)| *edit == ListEdit::Remove) {
        return parts;
    }

    for (_, item) in edits {
        if let ValueExpr::Literal(item) = item
            && is_plain(item)
        {
            let element = Expr::Path(Path { root: Root::Element(0), steps: vec![Step::Element] });
            let condition = compare(Comparison::Eq, element, Expr::Literal(item.clone()));
            parts.push(Elements { query: ListQuery::Some, list: list.clone(), condition }.into());
        }
    }
    parts
}

fn is_plain(constant: &Literal) -> bool {
    match constant {
        Literal::Newtype(_, inner) => is_plain(inner),
        other => !matches!(other, Literal::List(_) | Literal::Record(..) | Literal::Json(_)),
    }
}

/// Rewrites an integer of the constructor so that it reads each input from the first field that stores it: `input.total - 1`
/// becomes `it.total - 1`. Returns `None` for any other value.
fn from_stored_inputs(system: &System, number: &Expr) -> Option<Expr> {
    match number {
        Expr::Path(input) => {
            let stores = |value: &ValueExpr| matches!(value, ValueExpr::Path(path) if path == input);
            let set = system.commands[0].outcomes[0].sets.iter().find(|set| stores(&set.value))?;
            let field = system.entity(MACHINE).field(set.field);
            let is_integer = *system.underlying_type(&field.ty) == Type::Int && !field.optional;
            if is_integer { Some(Expr::Path(column(Slot::Field(set.field)))) } else { None }
        }
        Expr::Literal(_) => Some(number.clone()),
        Expr::Convert(ty, inner) => Some(Expr::Convert(*ty, from_stored_inputs(system, inner)?.into())),
        Expr::Arithmetic(operation, left, right) => {
            let [left, right] = [left, right].map(|operand| from_stored_inputs(system, operand));
            Some(Expr::Arithmetic(*operation, left?.into(), right?.into()))
        }
        _ => None,
    }
}

fn column(slot: Slot) -> Path {
    Path { root: ROW, steps: vec![Step::Slot(slot)] }
}

/// Joins conditions, unless there is only one.
fn joined(mut parts: Vec<Expr>, join: fn(Vec<Expr>) -> Expr) -> Expr {
    if parts.len() == 1 { parts.remove(0) } else { join(parts) }
}
