//! Guesses an invariant for a rule about one row by an interval analysis (abstract interpretation with partitioning).
//!
//! A timeout doubles with each error, and a rule says that it is 60,000 after six. No linear invariant says so, but a table
//! does: with one error the timeout is at least 2,000, with two 4,000, and so on. The analysis computes such a table. Its rows
//! are the states and the values of the small fields, and its columns are the limits of the other numbers.
//!
//! | module | job |
//! |---|---|
//! | `region` | intervals for a row and an input, and what a condition says about them |
//! | `analysis` | the regions that the commands reach |
//!
//! The result need not be right, since the induction proves it like any guess.

mod analysis;
mod region;

use crate::runs::constants_of;
use analysis::{Analysis, AnalysisAbort, FieldPrecision, range_of};
use region::{Interval, Region};
use selvedge_smt::guesses::terms::{conjunction, not};
use selvedge_spec::internal::places::number;
use selvedge_spec::internal::{any, compare, influencing_fields};
use selvedge_spec::ir::{
    Comparison, EntityId, Expr, Field, FieldId, Literal, Path, Root, Slot, Step, System, Type, TypeKind,
};
use std::collections::BTreeMap;

/// The work of all analyses for one rule, in regions after a step.
const MAX_WORK: usize = 300_000;

/// The most regions with the same state and exact values, if one is not enough.
const MAX_PIECES: usize = 8;

/// Returns a condition on a row that the commands of its entity keep, and that implies a goal.
pub(super) fn invariant_for(system: &System, entity: EntityId, goal: &Expr) -> Option<Expr> {
    let mut related = system.commands.iter().flat_map(|it| &it.outcomes).flat_map(|outcome| &outcome.also);
    if related.any(|also| also.entity() == entity) {
        return None;
    }

    let fields = &system.entity(entity).fields;
    let mut precisions = vec![FieldPrecision::Ignored; fields.len()];
    for field in influencing_fields(system, entity, &[goal]) {
        if range_of(system, &fields[field.0]).is_some() {
            precisions[field.0] = FieldPrecision::Exact;
        }
    }

    let constants = constants_of(system);
    let thresholds = constants.iter().filter_map(number).flat_map(|it| [it - 1, it, it + 1]).collect();
    let mut analysis = Analysis { system, entity, thresholds, work_left: MAX_WORK, max_pieces: 1 };
    let mut finest = finest_regions(&mut analysis, &mut precisions)?;
    if !implies(&finest, goal) {
        analysis.max_pieces = MAX_PIECES;
        finest = finest_regions(&mut analysis, &mut precisions).filter(|regions| implies(regions, goal))?;
    }
    Some(condition_of(system, entity, merged(coarsest_regions(&mut analysis, precisions, finest, goal))))
}

/// Keeps as many fields exact as the limit on regions allows.
fn finest_regions(analysis: &mut Analysis<'_>, precisions: &mut [FieldPrecision]) -> Option<Vec<Region>> {
    loop {
        match analysis.reachable(precisions) {
            Ok(regions) => return Some(regions),
            Err(AnalysisAbort::TooManyValues(field)) if precisions.get(field) == Some(&FieldPrecision::Exact) => {
                precisions[field] = FieldPrecision::Interval;
            }
            Err(_) => return None,
        }
    }
}

/// Gives up each precision that the goal does not need. People read the invariant, and Z3 has to prove it.
fn coarsest_regions(
    analysis: &mut Analysis<'_>,
    mut precisions: Vec<FieldPrecision>,
    mut regions: Vec<Region>,
    goal: &Expr,
) -> Vec<Region> {
    for (finer, coarser) in [
        (FieldPrecision::Interval, FieldPrecision::Ignored),
        (FieldPrecision::Exact, FieldPrecision::Ignored),
        (FieldPrecision::Exact, FieldPrecision::Interval),
    ] {
        for field in 0..precisions.len() {
            if precisions[field] == finer {
                precisions[field] = coarser;
                match analysis.reachable(&precisions) {
                    Ok(fewer) if implies(&fewer, goal) => regions = fewer,
                    _ => precisions[field] = finer,
                }
            }
        }
    }
    regions
}

fn implies(regions: &[Region], goal: &Expr) -> bool {
    regions.iter().all(|region| region.clone().assuming(goal, false).is_empty())
}

/// Joins the regions that differ only in neighbouring values of one field.
fn merged(mut regions: Vec<Region>) -> Vec<Region> {
    for field in 0..regions.first().map_or(0, |region| region.field_count) {
        let rest = |region: &Region| (region.state, [&region.values[..field], &region.values[field + 1..]].concat());
        regions.sort_by_cached_key(|region| (rest(region), region.values[field]));
        regions.dedup_by(|later, earlier| {
            let touch =
                earlier.values[field].zip(later.values[field]).is_some_and(|(one, next)| next.low <= one.high + 1);
            let is_joined = touch && rest(earlier) == rest(later);
            if is_joined {
                *earlier = earlier.clone().hull(later);
            }
            is_joined
        });
    }
    regions
}

/// States that the row is in one of some regions.
fn condition_of(system: &System, entity: EntityId, regions: Vec<Region>) -> Expr {
    let declared = system.entity(entity);
    let mut states_of: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for region in regions {
        states_of.entry(region.values).or_default().extend(region.state);
    }

    let mut cases = Vec::new();
    for (values, states) in states_of {
        let mut parts = vec![Expr::In(Root::Bound(0), states.into_iter().collect())];
        for (index, (field, value)) in declared.fields.iter().zip(values).enumerate() {
            let path = Expr::Path(Path { root: Root::Bound(0), steps: vec![Step::Slot(Slot::Field(FieldId(index)))] });
            parts.extend(value.map_or_else(Vec::new, |value| limits(system, field, &path, value)));
        }
        cases.push(conjunction(parts));
    }
    if cases.len() == 1 { cases.remove(0) } else { any(cases) }
}

/// States that a field lies in an interval, as far as its type does not say so.
fn limits(system: &System, field: &Field, path: &Expr, interval: Interval) -> Vec<Expr> {
    let Some(range) = range_of(system, field).filter(|range| *range != interval) else { return Vec::new() };
    let with = |order, literal| compare(order, path.clone(), Expr::Literal(literal));
    let int = |value: i128| Literal::Int(value.try_into().expect("it lies within the range of a field"));

    match (system.underlying_type(&field.ty), system.underlying_kind(&field.ty)) {
        (Type::Bool, _) => vec![if interval.low == 1 { path.clone() } else { not(path.clone()) }],
        (Type::Named(ty), Some(TypeKind::Enum(variants))) => {
            let excluded =
                (0..variants.len()).filter(|index| !(interval.low..=interval.high).contains(&(*index as i128)));
            excluded.map(|index| with(Comparison::Ne, Literal::Variant(*ty, index))).collect()
        }
        _ if interval.width() == 0 => vec![with(Comparison::Eq, int(interval.low))],
        _ => {
            let ends = [(Comparison::Ge, interval.low, range.low), (Comparison::Le, interval.high, range.high)];
            let narrower = ends.into_iter().filter(|(_, own, of_type)| own != of_type);
            narrower.map(|(order, limit, _)| with(order, int(limit))).collect()
        }
    }
}
