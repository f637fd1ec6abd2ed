//! Test vectors with a single row. The search starts without a row, and with each first row of the bounds, and tries
//! inputs at and next to every value that guards compare.
//!
//! A *class* is a list of numbers that only serves to tell cases apart. With the guard `self.count < 5`, rows with the
//! counts 4, 5 and 6 have different classes, and those with 20 and 30 the same. The search is a heuristic: the caller
//! reports each outcome that has no vector in some state.

use super::instants;
use super::vectors::VectorSet;
use crate::inputs::{CandidateValues, InputSearch, sample};
use selvedge_spec::interpret::{self, Input, Row, RowChange, Value, World};
use selvedge_spec::ir::{Command, CommandId, EntityId, FieldId, Slot, Step, System};
use std::collections::{BTreeMap, BTreeSet};

/// The greatest number of rows to continue from.
const MAX_ROWS: usize = 5_000;

/// Searches for the steps of one row at a time.
pub(super) struct SingleRowSearch<'a> {
    system: &'a System,
    /// The test vectors so far. The set keeps only a few of each class.
    kept: &'a mut VectorSet,
    /// Commands with too many inputs to try.
    oversized: BTreeSet<CommandId>,
}

impl<'a> SingleRowSearch<'a> {
    /// Adds the steps of each entity's rows; returns the commands with too many inputs to try.
    pub(super) fn find_vectors(system: &'a System, kept: &'a mut VectorSet) -> BTreeSet<CommandId> {
        let mut single_row = Self { system, kept, oversized: BTreeSet::new() };
        (0..system.entities.len()).for_each(|entity| single_row.search_entity(EntityId(entity)));
        single_row.oversized
    }

    /// Searches from row to row, and continues from a few rows of each class.
    fn search_entity(&mut self, entity: EntityId) {
        let system = self.system;
        let searches = input_searches(system, entity);
        let mut constants = CandidateValues::default();
        searches.iter().for_each(|(_, search)| constants.add_all(&search.constants));
        let key = sample(system, system.identity(entity), &[]);

        let mut paths = Vec::new();
        for path in searches.iter().flat_map(|(_, search)| search.row_paths()) {
            if !paths.contains(&path) {
                paths.push(path);
            }
        }

        let mut rows =
            OpenRows { paths: &paths, constants: &constants, seen: BTreeMap::new(), count: 0, stack: Vec::new() };
        rows.push_if_new(None);
        for row in first_rows(system, entity, &key) {
            rows.push_if_new(Some(&row));
        }

        while let Some(before) = rows.stack.pop() {
            let mut world = World::empty(system);
            let mut candidates = constants.clone();
            if let Some(row) = before {
                candidates.add_row(&row);
                world.put(entity, row);
            }

            let at_and_next_to_candidates = candidates.with_neighbours(1);
            for (id, search) in &searches {
                let Some(inputs) = search.inputs(&key, &at_and_next_to_candidates) else {
                    self.oversized.insert(*id);
                    continue;
                };
                for input in inputs {
                    // This executes the command at each instant that is worth a vector.
                    for timed in instants::steps(system, self.kept.has_time, &world, *id, &input) {
                        if timed.step.change != RowChange::Unchanged && rows.count < MAX_ROWS {
                            let mut after = world.clone();
                            interpret::apply(&mut after, &timed.step);
                            rows.push_if_new(after.row(entity, &timed.step.key));
                        }

                        let class = input_class(&input, search, &candidates);
                        self.kept.keep((*id, &input), &world, timed, class);
                    }
                }
            }
        }
    }
}

/// The rows from which the search has yet to continue. `None` stands for the world without a row.
struct OpenRows<'a> {
    /// The paths into a row that guards read.
    paths: &'a [&'a [Step]],
    constants: &'a CandidateValues,
    /// The class of each row that was ever open, with the [traits](RowTrait) that these rows had.
    seen: BTreeMap<Vec<i64>, BTreeSet<RowTrait>>,
    /// The number of rows that were ever open.
    count: usize,
    stack: Vec<Option<Row>>,
}

/// A reason to continue from a further row of a class. All combinations of present fields would be too many.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum RowTrait {
    /// The field with this index is present, or absent.
    Presence(usize, bool),
    /// This many fields are present. So the search finds rows with few and with many.
    Size(usize),
}

impl OpenRows<'_> {
    fn push_if_new(&mut self, row: Option<&Row>) {
        let known = self.seen.entry(row_class(self.paths, self.constants, row)).or_default();
        let before = known.len();
        let fields = row.map_or(&[][..], |row| &row.fields);
        known.extend(fields.iter().enumerate().map(|(index, field)| RowTrait::Presence(index, field.is_some())));
        known.insert(RowTrait::Size(fields.iter().flatten().count()));
        if known.len() > before {
            self.count += 1;
            self.stack.push(row.cloned());
        }
    }
}

/// The first rows of an entity in all bounds, with this key.
fn first_rows(system: &System, entity: EntityId, key: &Value) -> BTreeSet<Row> {
    let starts = system.bounds.iter().flat_map(|bound| &bound.start);
    let rows = starts.flat_map(|start| &start.rows).filter(|row| row.entity == entity);
    rows.flat_map(interpret::first_rows).map(|row| Row { key: key.clone(), ..row }).collect()
}

/// The search for the inputs of each command on an entity. It also varies an input that is only stored, if a guard of
/// any of these commands, or the filter of a view, reads the field later.
fn input_searches(system: &System, entity: EntityId) -> Vec<(CommandId, InputSearch<'_>)> {
    let searches: Vec<_> =
        system.commands_on(entity).map(|(id, command)| (id, search_with_views(system, command))).collect();
    let fields: BTreeSet<FieldId> = searches.iter().flat_map(|(_, search)| search.row_fields()).collect();
    searches.into_iter().map(|(id, search)| (id, search.with_writes_to(&fields))).collect()
}

/// The search for the inputs of one command, in which the filters of its entity's views count as guards.
fn search_with_views<'a>(system: &'a System, command: &'a Command) -> InputSearch<'a> {
    let views = system.views.iter().filter(|view| view.entity == command.entity);
    let filters = views.filter_map(|view| view.filter.as_ref());
    filters.fold(InputSearch::new(system, command).with_samples(), InputSearch::with_condition)
}

/// The class of a row: its state, and how the fields that guards read compare with the constants.
fn row_class(paths: &[&[Step]], constants: &CandidateValues, row: Option<&Row>) -> Vec<i64> {
    let Some(row) = row else { return Vec::new() };

    // The position of a variant is just its index, so each state has classes of its own.
    let mut class = constants.relative_position(&Value::Variant(row.state.0));
    for path in paths {
        if let Some((Step::Slot(Slot::Field(id)), rest)) = path.split_first() {
            class.extend(constants.optional_position(value_at(row.fields[id.0].as_ref(), rest)));
        }
    }
    class
}

/// The class of an input: how it compares with the candidate values.
fn input_class(input: &Input, search: &InputSearch, candidates: &CandidateValues) -> Vec<i64> {
    let positions = search.input_paths().flat_map(|path| candidates.optional_position(input_value(input, path)));
    let presence = input.0.iter().map(|value| i64::from(value.is_some()));
    positions.chain(presence).collect()
}

/// The value at a path into an input.
fn input_value<'i>(input: &'i Input, path: &[Step]) -> Option<&'i Value> {
    let (first, rest) = path.split_first()?;
    let Step::Input(index) = first else { return None };
    value_at(input.0[*index].as_ref(), rest)
}

/// The value at a path into a record.
fn value_at<'v>(value: Option<&'v Value>, path: &[Step]) -> Option<&'v Value> {
    path.iter().try_fold(value?, |value, step| match (value, step) {
        (Value::Record(fields), Step::Field(index)) => fields[*index].as_ref(),
        _ => None,
    })
}
