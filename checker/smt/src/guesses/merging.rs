//! Joins candidates into fewer invariants that say the same, so that a proof needs few and a person can read them.
//!
//! A *linked row* is one that a candidate looks up, such as `T[k]`.

use super::candidates::{Candidate, CandidateRows};
use super::terms::not;
use selvedge_spec::ir::{Comparison, EntityId, Expr, Root, StateId, System};
use selvedge_spec::places::number;
use std::cmp::Ordering;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

/// Returns invariants whose conjunction is that of some candidates, in the same order.
pub fn merge<'c>(system: &System, candidates: impl Iterator<Item = &'c Candidate>) -> Vec<Expr> {
    let candidates: Vec<_> = candidates.collect();
    let merged = join_states(join_linked_states(system, &candidates));
    let needed = (0..merged.len()).filter(|index| !is_redundant(&merged, *index));
    needed.map(|index| merged[index].invariant(system)).collect()
}

/// Returns true if another candidate implies the one at an index. Of two that imply each other, the earlier stays.
fn is_redundant(candidates: &[Candidate], index: usize) -> bool {
    let own = &candidates[index];
    let follows_from_earlier = candidates[..index].iter().any(|earlier| implies(earlier, own));
    follows_from_earlier || candidates[index + 1..].iter().any(|later| implies(later, own) && !implies(own, later))
}

/// Recognises `T[k] is some` and `!(T[k] in A)`. Returns the linked row, its entity, and the excluded cases. A case is
/// a state, or `None` for the absence of the row.
pub fn excluded_cases(condition: &Expr) -> Option<(&Root, EntityId, Vec<Option<StateId>>)> {
    match condition {
        Expr::Exists(root @ Root::Other(link), true) => Some((root, link.entity, vec![None])),
        Expr::Not(inner) => match &**inner {
            Expr::In(root @ Root::Other(link), states) => {
                Some((root, link.entity, states.iter().copied().map(Some).collect()))
            }
            _ => None,
        },
        _ => None,
    }
}

/// Replaces `T[k] is some`, `!(T[k] in A)` and `!(T[k] in B)` by `T[k] in {C, D}`.
fn join_linked_states(system: &System, candidates: &[&Candidate]) -> Vec<Candidate> {
    let mut excluded: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for candidate in candidates {
        if let Some((root, _, cases)) = excluded_cases(&candidate.condition) {
            excluded.entry((&candidate.rows, root)).or_default().extend(cases);
        }
    }

    let mut joined = Vec::new();
    for candidate in candidates {
        let Some((root, entity, _)) = excluded_cases(&candidate.condition) else {
            joined.push((*candidate).clone());
            continue;
        };
        // The first candidate about a linked row takes the cases of all.
        let Some(cases) = excluded.remove(&(&candidate.rows, root)) else { continue };
        let condition = excluding(system, root, entity, &cases);
        joined.push(Candidate { rows: candidate.rows.clone(), condition });
    }
    joined
}

/// Returns the condition that a linked row is in none of some cases.
pub fn excluding(system: &System, root: &Root, entity: EntityId, cases: &BTreeSet<Option<StateId>>) -> Expr {
    let may_be_absent = !cases.contains(&None);
    let excluded: BTreeSet<_> = cases.iter().flatten().copied().collect();
    let allowed: BTreeSet<_> = system.entity(entity).state_ids().filter(|state| !excluded.contains(state)).collect();

    let root = root.clone();
    match (may_be_absent, allowed.is_empty()) {
        (true, true) => Expr::Exists(root, false),
        (true, false) => not(Expr::In(root, excluded)),
        (false, _) if excluded.is_empty() => Expr::Exists(root, true),
        // Nothing is left, so the condition is false.
        (false, true) => Expr::NEVER,
        (false, false) => Expr::In(root, allowed),
    }
}

/// Joins the candidates that differ only in the states of their rows.
fn join_states(candidates: Vec<Candidate>) -> Vec<Candidate> {
    let mut positions = BTreeMap::new();
    let mut joined: Vec<Candidate> = Vec::new();
    for candidate in candidates {
        let rows_without_states = candidate.rows.as_ref().map(|rows| (rows.entity, rows.premise.clone()));
        match positions.entry((rows_without_states, candidate.condition.clone())) {
            Entry::Vacant(position) => {
                position.insert(joined.len());
                joined.push(candidate);
            }
            Entry::Occupied(position) => {
                if let (Some(known), Some(rows)) = (&mut joined[*position.get()].rows, candidate.rows) {
                    known.states.extend(rows.states);
                }
            }
        }
    }
    joined
}

/// Returns true if one candidate plainly implies another: it is about the same rows or more, and compares the same values
/// at least as strictly.
fn implies(one: &Candidate, other: &Candidate) -> bool {
    let (Some(rows), Some(other_rows)) = (&one.rows, &other.rows) else { return false };
    covers(rows, other_rows) && comparison_implies(&one.condition, &other.condition)
}

fn comparison_implies(one: &Expr, other: &Expr) -> bool {
    let Expr::Compare(order, left, right) = one else { return false };
    let Expr::Compare(other_order, other_left, other_right) = other else { return false };

    if left == other_left
        && let (Some(limit), Some(other_limit)) = (constant(right), constant(other_right))
    {
        // `a < 3` implies `a <= 5`. A comparison changes its value only at its limit, so the numbers next to both decide.
        let mut values = [limit, other_limit].into_iter().flat_map(|limit| limit - 1..=limit + 1);
        values.all(|value| !order.holds(value.cmp(&limit)) || other_order.holds(value.cmp(&other_limit)))
    } else if left == other_left && right == other_right {
        // `a < b` implies `a != b`.
        operator_implies(*order, *other_order)
    } else if left == other_right && right == other_left {
        // `a < b` implies `b >= a`.
        operator_implies(*order, other_order.mirrored())
    } else {
        false
    }
}

fn operator_implies(one: Comparison, other: Comparison) -> bool {
    let orderings = [Ordering::Less, Ordering::Equal, Ordering::Greater];
    orderings.into_iter().all(|ordering| !one.holds(ordering) || other.holds(ordering))
}

fn constant(side: &Expr) -> Option<i128> {
    if let Expr::Literal(literal) = side { number(&literal.into()) } else { None }
}

/// Returns true if the rows `one` plainly include the rows `other`.
fn covers(one: &CandidateRows, other: &CandidateRows) -> bool {
    one.entity == other.entity
        && one.states.is_superset(&other.states)
        && (one.premise.is_none() || one.premise == other.premise)
}
