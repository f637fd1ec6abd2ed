//! The first worlds of a *phased system*, which executes old commands, converts the rows, and executes new commands.
//!
//! Each is a first world of the old version, with the row that holds the phase, and with rows of the *added tables*:
//! those that only the new version has, and that no command fills. Old code does not read them, so their rows can exist
//! from the start. All results have the ids of the [`Union`] of both versions.

use super::BoundChoice;
use crate::migrate::influence::Cone;
use crate::migrate::phases::{OLD, PHASE_KEY, Purpose, phase_entity};
use crate::migrate::renumber::Renumber;
use crate::migrate::union::Union;
use selvedge_spec::ir::{Bound, EntityId, FieldId, FirstRow, Literal, Slot, SpanId, Start, StateId, System};
use std::collections::BTreeSet;

/// The rows that the added tables have in one first world. It can be empty.
type AddedRows = Vec<FirstRow>;

pub(in crate::migrate) fn first_worlds(
    union: &Union<'_>,
    phased: &System,
    choice: BoundChoice,
    purpose: Purpose,
) -> Vec<Start> {
    let entity = phase_entity(union);
    // Every run begins in the phase of the old commands.
    let phase = FirstRow { entity, key: Literal::Int(PHASE_KEY), states: vec![OLD], fields: Vec::new() };

    let mut old_starts: Vec<Vec<_>> = Vec::new();
    for start in choice.old_bound(union).iter().flat_map(|bound| &bound.start) {
        old_starts.push(start.rows.iter().map(|row| renumbered_row(union, phased, row)).collect());
    }
    // Without a `start`, the old version begins with no rows.
    if old_starts.is_empty() {
        old_starts.push(Vec::new());
    }

    let mut starts = Vec::new();
    for added in choices_of_added_rows(union, choice, purpose) {
        for old_rows in &old_starts {
            let rows = old_rows.iter().chain(&added).chain([&phase]).cloned().collect();
            starts.push(Start { at: SpanId::default(), rows });
        }
    }
    starts
}

/// Returns true if the new version has each first world of the old one, as far as a cone shows it. A check of the new
/// version then starts wherever an old database does.
///
/// `limits` has the new bounds to which a claim is limited. Without any, all bounds of both versions count.
pub(in crate::migrate) fn starts_like_new_version(union: &Union<'_>, cone: &Cone<'_>, limits: &[usize]) -> bool {
    let covers = |old: Vec<&Bound>, new: Vec<&Bound>| {
        let old = visible_starts(&old, cone, &|row| renumbered_row(union, &union.system, row));
        old.is_subset(&visible_starts(&new, cone, &FirstRow::clone))
    };
    if limits.is_empty() {
        return covers(union.old.bounds.iter().collect(), union.new.bounds.iter().collect());
    }

    let mut choices = limits.iter().copied().map(BoundChoice::Declared);
    choices.all(|choice| covers(Vec::from_iter(choice.old_bound(union)), Vec::from_iter(choice.new_bound(union))))
}

/// The columns of a first row that a cone has.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct VisibleRow {
    entity: EntityId,
    key: Literal,
    states: Vec<StateId>,
    fields: Vec<Vec<Option<Literal>>>,
}

/// The rows of each `start` of some bounds, as far as a cone shows them. Without a `start`, there is one without rows.
fn visible_starts(
    bounds: &[&Bound],
    cone: &Cone<'_>,
    in_union: &dyn Fn(&FirstRow) -> FirstRow,
) -> BTreeSet<BTreeSet<VisibleRow>> {
    let visible = |FirstRow { entity, key, states, fields }| {
        let fields = fields.into_iter().enumerate().filter(|(index, _)| cone.has(entity, Slot::Field(FieldId(*index))));
        let states = if cone.has(entity, Slot::State) { states } else { Vec::new() };
        VisibleRow { entity, key, states, fields: fields.map(|(_, values)| values).collect() }
    };

    let mut starts = BTreeSet::new();
    for start in bounds.iter().flat_map(|bound| &bound.start) {
        starts.insert(start.rows.iter().map(in_union).filter(|row| cone.has_rows(row.entity)).map(visible).collect());
    }
    if bounds.is_empty() || bounds.iter().any(|bound| bound.start.is_empty()) {
        starts.insert(BTreeSet::new());
    }
    starts
}

/// A first row of the old version as one of the union, in which the new fields are absent.
fn renumbered_row(union: &Union<'_>, phased: &System, old: &FirstRow) -> FirstRow {
    let renumber = Renumber::new(union);
    let ids = &union.ids;
    let old_entity = union.old.entity(old.entity);
    let entity = ids.entity_in_union(old.entity);

    // Each field of a first row has a list of alternative values.
    let only_absent = vec![None];
    let mut fields = vec![only_absent; phased.entity(entity).fields.len()];
    for (index, (values, field)) in old.fields.iter().zip(&old_entity.fields).enumerate() {
        let values = values.iter().map(|value| Some(renumber.literal_of(&field.ty, value.as_ref()?)));
        fields[ids.field_in_union(old.entity, FieldId(index)).0] = values.collect();
    }
    let states = old.states.iter().map(|state| ids.state_in_union(old.entity, *state)).collect();
    FirstRow { entity, key: renumber.literal_of(&old_entity.key.ty, &old.key), states, fields }
}

/// The alternatives for the first rows of the added tables.
///
/// If the new version adds `Plan`, and its bound starts with the plan `basic`, a search for safety has two
/// alternatives: no plan, and `basic`.
fn choices_of_added_rows(union: &Union<'_>, choice: BoundChoice, purpose: Purpose) -> Vec<AddedRows> {
    let only_empty_tables = vec![AddedRows::new()];
    match purpose {
        // An induction has commands that enter such rows.
        Purpose::Induction => only_empty_tables,
        // The tables are empty right after the conversion, and somebody fills them later.
        Purpose::Safety => [only_empty_tables, declared_added_rows(union, choice)].concat(),
        // A rule about runs may wait until the tables are filled.
        Purpose::Runs => {
            let declared_choices = declared_added_rows(union, choice);
            if declared_choices.is_empty() { only_empty_tables } else { declared_choices }
        }
    }
}

/// The rows of the added tables in each first world of the new version that has some.
fn declared_added_rows(union: &Union<'_>, choice: BoundChoice) -> Vec<AddedRows> {
    let created_by_no_command = union.entered_by_hand();
    let added: Vec<_> = created_by_no_command.filter(|entity| !union.has_old_rows(*entity)).collect();

    // If the choice is a small bound that nobody has declared, this is the bound of `--bound`, or else the first.
    let new_bound = union.assuming_bounds(choice).new;
    let starts = new_bound.into_iter().flat_map(|bound| &bound.start);
    let choices = starts.map(|start| start.rows.iter().filter(|row| added.contains(&row.entity)).cloned().collect());
    choices.filter(|rows: &AddedRows| !rows.is_empty()).collect()
}
