//! Derives two further bounds for mutants from the given one.
//!
//! A small bound hides faults: if `exit_code` is only 0 or 1, `<= 0` is equivalent to `== 0`. So there are two more:
//!
//! - The *sharpened* bound has more values: the neighbours of each constant that a guard compares an input with, every
//!   variant, and a value wherever the given bound has only `none`. A mutant that shows no difference in the given
//!   bound is checked again in this one.
//! - The *widened* bound has two identities where the given one has one. Mutants that affect other rows are checked in
//!   it, because they need a second row to show.

use super::sources::constants;
use selvedge_spec::ir::{Bound, Command, Expr, Literal, Root, Step, System, Type, TypeKind, made_up};

/// The start of a derived bound: a copy with `suffix` after its name. It has no commands in flight, because they have
/// the same effects as commands that execute at once.
fn renamed_copy(bound: &Bound, suffix: &str) -> Bound {
    let mut copy = bound.clone();
    copy.name.text = format!("{}, {suffix}", bound.name);
    copy.late.fill(0);
    copy
}

/// The bound with a second key for each entity that has only one; `None` if that adds nothing.
pub(super) fn widened(system: &System, bound: &Bound) -> Option<Bound> {
    let mut wide = renamed_copy(bound, "widened");
    for keys in &mut wide.keys {
        if let [only] = &keys[..] {
            keys.extend(another_key(system, only));
        }
    }

    // A command that could address the only row can address the second one as well.
    for (command, domains) in system.commands.iter().zip(&mut wide.inputs) {
        let entity = command.entity.0;
        let has_new_key = wide.keys[entity] != bound.keys[entity];
        let addressed_keys = &mut domains[command.key_input];
        if has_new_key && !addressed_keys.is_empty() {
            *addressed_keys = wide.keys[entity].iter().cloned().map(Some).collect();
        }
    }

    // Twice the rows can send twice the messages.
    wide.messages.iter_mut().for_each(|room| *room *= 2);

    if wide.keys == bound.keys { None } else { Some(wide) }
}

/// An identity other than this one.
fn another_key(system: &System, key: &Literal) -> Option<Literal> {
    match key {
        Literal::Int(value) => i64::try_from(value + 1).ok().map(|next| Literal::Int(next.into())),
        Literal::Text(text) => Some(Literal::Text(format!("{text}-2"))),
        Literal::Newtype(id, base) => another_key(system, base).map(|base| made_up(system, *id, base)),
        // The first field that has another value distinguishes two records.
        Literal::Record(id, fields) => fields.iter().enumerate().find_map(|(index, field)| {
            let mut fields = fields.clone();
            fields[index] = Some(another_key(system, field.as_ref()?)?);
            Some(Literal::Record(*id, fields))
        }),
        Literal::Bool(_) | Literal::Timestamp(_) | Literal::Variant(..) | Literal::List(_) | Literal::Json(_) => None,
    }
}

/// The bound with more values for the inputs; `None` if there are none to add.
pub(super) fn sharpened(system: &System, bound: &Bound) -> Option<Bound> {
    let mut sharp = renamed_copy(bound, "sharpened");

    // Faults across rows use the widened bound, so one key is enough here. With messages all keys stay, because a
    // message needs its key in the bound.
    if system.commands.iter().all(|command| command.from.is_none()) {
        sharp.keys.iter_mut().for_each(|keys| keys.truncate(1));
    }

    for (command, domains) in system.commands.iter().zip(&mut sharp.inputs) {
        // The inputs of a command with `from` come from its message.
        if command.from.is_some() {
            continue;
        }
        for (input, values) in domains.iter_mut().enumerate().take(command.inputs.len()) {
            if input != command.key_input {
                add_revealing_values(system, command, input, values);
            }
        }
    }

    if sharp.inputs == bound.inputs { None } else { Some(sharp) }
}

/// Adds to the `values` of the input at this index those that may tell a mutant from the system.
fn add_revealing_values(system: &System, command: &Command, input: usize, values: &mut Vec<Option<Literal>>) {
    let field = &command.inputs[input];
    let mut wanted: Vec<Option<Literal>> = Vec::new();
    if field.optional {
        wanted.push(None);
    }
    for guard in command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()) {
        wanted.extend(compared_values(guard, input));
    }
    if has_few_values(system, &field.ty) || values.iter().all(Option::is_none) {
        wanted.extend(constants(system, &field.ty).into_iter().map(Some));
    }

    for value in wanted {
        if !values.contains(&value) {
            values.push(value);
        }
    }
}

fn has_few_values(system: &System, ty: &Type) -> bool {
    match ty {
        Type::Bool => true,
        Type::Named(id) => matches!(system.type_def(*id).kind, TypeKind::Enum(_)),
        _ => false,
    }
}

/// Each integer constant that a guard compares the input with, and its neighbours.
fn compared_values(guard: &Expr, input: usize) -> Vec<Option<Literal>> {
    match guard {
        Expr::Compare(_, left, right) => match (&**left, &**right) {
            (Expr::Path(path), Expr::Literal(Literal::Int(value)))
            | (Expr::Literal(Literal::Int(value)), Expr::Path(path))
                if path.root == Root::Input && path.steps == [Step::Input(input)] =>
            {
                let near = [value.checked_sub(1), Some(*value), value.checked_add(1)];
                near.into_iter().flatten().map(|value| Some(Literal::Int(value))).collect()
            }
            _ => Vec::new(),
        },
        Expr::Not(inner) | Expr::Quantified { body: inner, .. } => compared_values(inner, input),
        Expr::All(parts) | Expr::Any(parts) => parts.iter().flat_map(|part| compared_values(part, input)).collect(),
        Expr::Implies(premise, conclusion) => {
            [compared_values(premise, input), compared_values(conclusion, input)].concat()
        }
        _ => Vec::new(),
    }
}
