//! The parts of a phased system that stand for a backfill and its triggers.
//!
//! A *backfill* converts the stored rows while the old code runs. The [phased system](super::phases) models the
//! migration: only old code runs in its phase `Old`, and both versions run in `Both`. A *split* moves the rows of a
//! state that satisfy a condition to another state. A default is filled once, unless its field is *recomputed* after
//! each write.
//!
//! | in the database | in the system |
//! |---|---|
//! | batches and triggers convert rows while only old code runs | in the phase `Old`, any row can be converted at any time |
//! | triggers convert what old code writes | an old command leads from `Both` to `Written`, and the conversion on to `Converted` |
//! | triggers convert what new code writes | nothing, because [`settled`] claims that they find nothing to convert |
//!
//! The phase `Written` is the moment between an old command and its triggers, and `Converted` the one after them. Rules
//! are not judged in `Written`, which no transaction can see.
//!
//! Real triggers fire row by row, whereas the system converts all rows at once after the command. Where the two could
//! give different results, `selvedge-sql-schema` refuses the conversion.
//!
//! All results have the ids of the [`Union`], in which new ids are valid as they are. [`Renumber`] translates the
//! conditions and values of a conversion, which have old ids.

use super::conversion::convert_addressed_row;
use super::influence::Cone;
use super::legal::{all_rows, field_has_type, field_path};
use super::renumber::Renumber;
use super::samples::literal;
use super::union::Union;
use selvedge_spec::ir::build::{all, any, compare, not};
use selvedge_spec::ir::{
    Command, Comparison, Effect, Expr, FieldId, Outcome, Root, Rule, RuleBody, Slot, System, Target,
};
use selvedge_sql_schema::{DefaultValue, RowConversion};

/// The first words in the name of a command that converts one row.
pub(super) const ROW_COMMAND: &str = "the backfill converts";

/// The row of a condition about all rows of an entity.
const ROW: Root = Root::Bound(0);

/// One command for each backfilled entity, which converts the addressed row. For the default `fee=5` it is:
///
/// ```text
/// the backfill converts Order(key)
///     converted   when the row exists, is in Open, and has no fee   => set fee = 5
///     ...         the same for each other state
///     otherwise                                                     => keep
/// ```
///
/// The moves of these commands are added to `phased`. `template` is any command whose only input is its key, and whose
/// last outcome changes nothing.
pub(super) fn row_commands(union: &Union<'_>, phased: &mut System, template: &Command) -> Result<Vec<Command>, String> {
    let otherwise = template.outcomes.last().expect("the template has outcomes");
    let mut commands = Vec::new();
    for conversion in union.backfilled() {
        let mut command = Command { entity: conversion.new, outcomes: Vec::new(), ..template.clone() };
        let entity = phased.entity(conversion.new);
        command.name.text = format!("{ROW_COMMAND} {}", entity.name);
        command.inputs[0].ty = entity.key.ty.clone();
        for change in convert_addressed_row(union, phased, conversion)? {
            // The condition of such a change reads the addressed row, so it serves as a guard.
            let Target::Each { condition, .. } = change.target else { unreachable!("a conversion has conditions") };
            let guard = Some(all([Expr::Exists(Root::Row, true), condition]));
            let mut outcome = Outcome { guard, effect: change.effect, sets: change.sets, ..otherwise.clone() };
            // These outcomes share their name, and a number tells them apart on the wire.
            "converted".clone_into(&mut outcome.name.text);
            outcome.wire = format!("converted {}", command.outcomes.len());
            command.outcomes.push(outcome);
        }
        command.outcomes.push(Outcome { effect: Effect::Keep, ..otherwise.clone() });
        commands.push(command);
    }
    Ok(commands)
}

/// The condition that the conversion would change no row. `None` if all legal rows of the new version satisfy it.
pub(super) fn settled(union: &Union<'_>) -> Option<Expr> {
    let mut of_entities = Vec::new();
    for conversion in union.backfilled() {
        // `sources` has an entry for each field of the entity in the new version.
        let new_fields = (0..conversion.sources.len()).map(FieldId);
        let fields = new_fields.flat_map(|field| settled_field(union, conversion, field));
        let parts: Vec<_> = settled_states(union, conversion).into_iter().chain(fields).collect();
        if !parts.is_empty() {
            of_entities.push(all_rows(conversion.new, all(parts)));
        }
    }
    of_entities.into_iter().reduce(|first, second| all([first, second]))
}

/// For each split, the condition that it would not move a row. If `Open` becomes `Held` if `big`, and else `Done` if
/// `paid`, they are:
///
/// ```text
///                      !(in Open && big)
/// (in Open && big)  || !(in Open && paid)
/// ```
fn settled_states(union: &Union<'_>, conversion: &RowConversion) -> Vec<Expr> {
    let renumber = Renumber::of_conversion(union, conversion);
    let mut parts = Vec::new();
    for (index, split) in conversion.splits.iter().enumerate() {
        let from = union.ids.state_in_union(conversion.old, split.from);
        // No legal row is in a state that the new version lacks.
        let can_have_rows = union.keeps_state(conversion, split.from);
        if from == split.to || !can_have_rows {
            continue;
        }

        let applies = |condition| all([Expr::In(ROW, [from].into()), renumber.expr(condition)]);
        let earlier = conversion.splits[..index].iter().filter(|it| it.from == split.from);
        let earlier_applies = earlier.map(|it| applies(&it.condition));
        parts.push(any(earlier_applies.chain([not(applies(&split.condition))])));
    }
    parts
}

/// The conditions that no default would change a field. For a recomputed field with the defaults `0 if big` and
/// `5 if small`, they are:
///
/// ```text
///        !big   || (field is some && field == 0)
/// big || !small || (field is some && field == 5)
/// big || small  || field is none
/// ```
///
/// A field that is filled once only has to be present where a default applies. A required one always is.
fn settled_field(union: &Union<'_>, conversion: &RowConversion, id: FieldId) -> Vec<Expr> {
    let field = union.new.entity(conversion.new).field(id);
    let is_recomputed = conversion.recomputed.contains(&id);
    if !is_recomputed && !field.optional {
        return Vec::new();
    }

    let renumber = Renumber::of_conversion(union, conversion);
    let path = field_path(&ROW, id);
    let mut parts = Vec::new();
    let mut earlier_applies = Vec::new();
    for default in conversion.defaults.iter().filter(|it| it.field == id) {
        let in_state = default.state.map(|state| Expr::In(ROW, [state].into()));
        let condition = default.condition.as_ref().map(|it| renumber.expr(it));
        let applies = all(in_state.into_iter().chain(condition));

        let mut claim = vec![Expr::Is(path.clone(), true)];
        if is_recomputed {
            let value = match &default.value {
                DefaultValue::Constant(value) => Expr::Literal(literal(union.new, &field.ty, value)),
                DefaultValue::Computed(value, _) => renumber.expr(value),
            };
            claim.push(compare(Comparison::Eq, Expr::Path(path.clone()), value));
        }
        parts.push(any([&earlier_applies[..], &[not(applies.clone()), all(claim)]].concat()));
        earlier_applies.push(applies);
    }
    if is_recomputed {
        parts.push(any([&earlier_applies[..], &[Expr::Is(path, false)]].concat()));
    }
    parts
}

/// Guesses about the fields that are filled once, for the phases in which rows need not be legal in the new version:
/// that they have their types, and that they still equal their defaults, if these are computed and have no condition.
pub(super) fn guesses(union: &Union<'_>) -> Vec<Expr> {
    let mut guesses = Vec::new();
    for conversion in union.backfilled() {
        for default in conversion.defaults.iter().filter(|it| !conversion.recomputed.contains(&it.field)) {
            let path = field_path(&ROW, default.field);
            let mut claims =
                vec![field_has_type(union.new, union.new.entity(conversion.new).field(default.field), &path)];
            if let (DefaultValue::Computed(value, _), None) = (&default.value, &default.condition) {
                let value = Renumber::of_conversion(union, conversion).expr(value);
                claims.push(compare(Comparison::Eq, Expr::Path(path.clone()), value));
            }
            let if_present = |claim| all_rows(conversion.new, any([Expr::Is(path.clone(), false), claim]));
            guesses.extend(claims.into_iter().map(if_present));
        }
    }
    guesses.dedup();
    guesses
}

/// Returns true for a rule over steps that may read what the triggers change. The system shows it the old command and
/// the conversion as two steps, so it would not be judged on their joint result.
pub(super) fn reads_converted_columns(union: &Union<'_>, rule: &Rule) -> bool {
    let RuleBody::Step(step) = &rule.body else { return false };
    // The cone of a rule over steps always has the state of its entity, so only the condition shows whether it is read.
    let names_states = step.condition.has_read(|read| matches!(read.slot(), Some((_, Slot::State))));
    let cone = Cone::of_rule(union, rule);
    union.backfilled().any(|conversion| {
        let is_read = |slot| cone.has(conversion.new, slot);
        let reads_converted_state = names_states && is_read(Slot::State) && !union.keeps_states(conversion);
        reads_converted_state || conversion.defaults.iter().any(|default| is_read(Slot::Field(default.field)))
    })
}
