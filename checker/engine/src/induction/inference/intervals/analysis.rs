//! Computes regions that contain every row which the commands of an entity can make.

use super::region::{Interval, Region, assuming_in_each};
use selvedge_spec::internal::places::{ValueSort, number, sort_of};
use selvedge_spec::internal::{entered_state, operands};
use selvedge_spec::ir::{Command, Effect, EntityId, Field, Outcome, StateId, System, Type, ValueExpr};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The most regions of an analysis.
const MAX_REGIONS: usize = 500;

/// The most values into which one step splits an input, or a field that divides the regions.
const MAX_SPLIT: i128 = 16;

/// The most combinations of values into which it splits the inputs.
const MAX_INPUT_CASES: usize = 64;

/// The number of times that a region is expanded before a limit that still moves jumps to the next constant (widening).
const EXPANSIONS_BEFORE_WIDENING: usize = 16;

/// The way in which an analysis treats a field.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum FieldPrecision {
    /// It can have any value of its type.
    Ignored,
    /// Each region has an interval for it.
    Interval,
    /// Each value has regions of its own.
    Exact,
}

/// The reason why an analysis has no result.
pub(super) enum AnalysisAbort {
    /// The field with this index has too many values to be exact.
    TooManyValues(usize),
    OutOfWork,
}

/// The rows that one region covers.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Partition {
    state: StateId,
    /// The values of the exact fields.
    exact: Vec<Option<Interval>>,
    /// Tells apart the regions that agree in all this, and have a gap between them.
    piece: usize,
}

pub(super) struct Analysis<'a> {
    pub(super) system: &'a System,
    pub(super) entity: EntityId,
    /// The constants of the declaration and their neighbours.
    pub(super) thresholds: BTreeSet<i128>,
    /// The number of regions after a step that all runs of the analysis may still compute.
    pub(super) work_left: usize,
    /// The most regions with the same state and exact values. Several can leave a gap, as the code points do for surrogates.
    pub(super) max_pieces: usize,
}

/// Returns the values of a field or an input, if regions can follow it.
pub(super) fn range_of(system: &System, field: &Field) -> Option<Interval> {
    let (sort, (low, high)) = sort_of(system, &field.ty);
    let is_plain = match sort {
        ValueSort::Bool => field.ty == Type::Bool,
        ValueSort::Enum | ValueSort::Int => !matches!(field.ty, Type::Ref(_)),
        _ => false,
    };
    (is_plain && !field.optional).then_some(Interval { low, high })
}

impl Analysis<'_> {
    /// Returns one region for each partition that is reached.
    pub(super) fn reachable(&mut self, precisions: &[FieldPrecision]) -> Result<Vec<Region>, AnalysisAbort> {
        let fields = &self.system.entity(self.entity).fields;
        let absent = Region { state: None, values: vec![None; fields.len()], field_count: fields.len() };

        // Each partition has its region, and the number of times that it was expanded.
        let mut partitions: BTreeMap<Partition, (Region, usize)> = BTreeMap::new();
        let mut queue = VecDeque::new();
        let mut source = absent;
        loop {
            for after in self.successors(&source, precisions)? {
                let mut partition = partition_of(&after, precisions);
                while partition.piece + 1 < self.max_pieces
                    && partitions.get(&partition).is_some_and(|(known, _)| !known.touches(&after))
                {
                    partition.piece += 1;
                }

                let (region, expansions) = partitions.entry(partition.clone()).or_insert_with(|| (after.clone(), 0));
                let mut joined = region.clone().hull(&after);
                if *expansions > EXPANSIONS_BEFORE_WIDENING {
                    self.widen(region, &mut joined);
                }
                if (*expansions == 0 || joined != *region) && !queue.contains(&partition) {
                    queue.push_back(partition);
                }
                *region = joined;
            }
            if partitions.len() > MAX_REGIONS {
                return Err(AnalysisAbort::TooManyValues(field_with_most_values(&partitions)));
            }

            let Some(partition) = queue.pop_front() else {
                return Ok(partitions.into_values().map(|(it, _)| it).collect());
            };
            let (region, expansions) = partitions.get_mut(&partition).expect("only a known partition is queued");
            *expansions += 1;
            source = region.clone();
        }
    }

    /// Moves each limit that has grown on to the next constant, or to the end of its type.
    fn widen(&self, old: &Region, new: &mut Region) {
        let fields = &self.system.entity(self.entity).fields;
        for ((old, new), field) in old.values.iter().zip(&mut new.values).zip(fields) {
            let (Some(old), Some(new), Some(range)) = (old, new, range_of(self.system, field)) else { continue };
            if new.low < old.low {
                new.low = self.thresholds.range(range.low..=new.low).next_back().copied().unwrap_or(range.low);
            }
            if new.high > old.high {
                new.high = self.thresholds.range(new.high..=range.high).next().copied().unwrap_or(range.high);
            }
        }
    }

    /// Lists the regions after any step from one, each within a partition.
    fn successors(&mut self, source: &Region, precisions: &[FieldPrecision]) -> Result<Vec<Region>, AnalysisAbort> {
        let mut all = Vec::new();
        for (_, command) in self.system.commands_on(self.entity) {
            for (outcome, before) in self.answers(command, source) {
                self.work_left = self.work_left.checked_sub(1).ok_or(AnalysisAbort::OutOfWork)?;
                let mut cases: Vec<_> = self.after(outcome, &before, precisions).into_iter().collect();
                for field in (0..precisions.len()).filter(|field| precisions[*field] == FieldPrecision::Exact) {
                    cases = split(&cases, field)
                        .filter(|it| it.len() <= MAX_REGIONS)
                        .ok_or(AnalysisAbort::TooManyValues(field))?;
                }
                all.extend(cases);
            }
        }
        Ok(all)
    }

    /// Lists the outcomes that can change a row of a region, each with rows and inputs for which it answers.
    fn answers<'c>(&self, command: &'c Command, source: &Region) -> Vec<(&'c Outcome, Region)> {
        let mut start = source.clone();
        start.values.extend(command.inputs.iter().map(|input| range_of(self.system, input)));

        let mut open = vec![start];
        let mut answers = Vec::new();
        for outcome in &command.outcomes {
            let mut cases = std::mem::take(&mut open);
            if let Some(guard) = &outcome.guard {
                open = assuming_in_each(cases.clone(), guard, false);
                cases = assuming_in_each(cases, guard, true);
            }
            if matches!(outcome.effect, Effect::Delete | Effect::Keep | Effect::Reject { .. }) {
                continue;
            }

            for case in cases {
                answers.extend(with_single_inputs(case, outcome).into_iter().map(|it| (outcome, it)));
            }
        }
        answers
    }

    /// Returns `None` if no row can result.
    fn after(&self, outcome: &Outcome, before: &Region, precisions: &[FieldPrecision]) -> Option<Region> {
        let entity = self.system.entity(self.entity);
        let mut values = Vec::new();
        for (index, (field, precision)) in entity.fields.iter().zip(precisions).enumerate() {
            let range = range_of(self.system, field);
            let value = match outcome.sets.iter().rfind(|set| set.field.0 == index) {
                _ if *precision == FieldPrecision::Ignored => None,
                Some(set) => value_of(&set.value, before),
                None => before.values[index],
            };
            values.push(match (value, range) {
                (Some(value), Some(range)) => Some(value.intersection(range)?),
                _ => range,
            });
        }

        let state = entered_state(entity, &outcome.effect).or(before.state)?;
        Some(Region { state: Some(state), values, field_count: entity.fields.len() })
    }
}

fn value_of(value: &ValueExpr, before: &Region) -> Option<Interval> {
    match value {
        ValueExpr::Literal(literal) => number(&literal.into()).map(Interval::point),
        ValueExpr::Number(number) => before.evaluate(number),
        ValueExpr::Path(_) => before.evaluate(operands(value).first()?),
        ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::Absent => None,
    }
}

/// Gives each value of the small inputs a region of its own. That keeps two fields in step that are computed from one input.
fn with_single_inputs(region: Region, outcome: &Outcome) -> Vec<Region> {
    let inputs = region.field_count..region.values.len();
    let mut cases = vec![region];
    if outcome.sets.iter().filter(|set| set.value.reads_input()).count() > 1 {
        for input in inputs {
            cases = split(&cases, input).filter(|split| split.len() <= MAX_INPUT_CASES).unwrap_or(cases);
        }
    }
    cases
}

/// Returns a region for each value at an index; `None` if there are too many.
fn split(regions: &[Region], index: usize) -> Option<Vec<Region>> {
    let mut cases = Vec::new();
    for region in regions {
        let interval = region.values[index].filter(|interval| interval.width() < MAX_SPLIT)?;
        for value in interval.low..=interval.high {
            let mut case = region.clone();
            case.values[index] = Some(Interval::point(value));
            cases.push(case);
        }
    }
    Some(cases)
}

fn partition_of(region: &Region, precisions: &[FieldPrecision]) -> Partition {
    let exact = region
        .values
        .iter()
        .zip(precisions)
        .map(|(value, it)| if *it == FieldPrecision::Exact { *value } else { None });
    Partition { state: region.state.expect("a row exists after a step"), exact: exact.collect(), piece: 0 }
}

fn field_with_most_values<T>(partitions: &BTreeMap<Partition, T>) -> usize {
    let field_count = partitions.keys().next().map_or(0, |partition| partition.exact.len());
    let count = |field: &usize| partitions.keys().filter_map(|it| it.exact[*field]).collect::<BTreeSet<_>>().len();
    (0..field_count).max_by_key(count).unwrap_or(0)
}
