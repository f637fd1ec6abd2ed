//! Joins candidates into fewer invariants that say the same, so that a proof needs few and a person can read them.
//!
//! A *candidate* is a guessed condition on the rows in some states. A *linked row* is one that the condition looks up,
//! such as `T[k]`.

use super::candidates::{Candidate, CandidateRows};
use super::terms::not;
use selvedge_spec::internal::places::number;
use selvedge_spec::ir::{Comparison, EntityId, Expr, Root, StateId, System};
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// Returns invariants whose conjunction is that of some candidates, in the same order.
pub fn merge<'c>(system: &System, candidates: impl Iterator<Item = &'c Candidate>) -> Vec<Expr> {
    let merged = join_states(join_linked_states(system, &candidates.collect::<Vec<_>>()));
    let is_needless = |index: usize| {
        // Of two that imply each other, the earlier stays.
        let is_better = |other: usize| {
            implies(&merged[other], &merged[index]) && (other < index || !implies(&merged[index], &merged[other]))
        };
        (0..merged.len()).any(|other| other != index && is_better(other))
    };
    (0..merged.len()).filter(|index| !is_needless(*index)).map(|index| merged[index].invariant(system)).collect()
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
    let states: BTreeSet<_> = cases.iter().flatten().copied().collect();
    let allowed: BTreeSet<_> = system.entity(entity).state_ids().filter(|it| !states.contains(it)).collect();
    let must_exist = cases.contains(&None);
    if !must_exist {
        return if allowed.is_empty() {
            Expr::Exists(root.clone(), false)
        } else {
            not(Expr::In(root.clone(), states))
        };
    }

    if states.is_empty() {
        Expr::Exists(root.clone(), true)
    } else if allowed.is_empty() {
        Expr::Any(Vec::new())
    } else {
        Expr::In(root.clone(), allowed)
    }
}

/// Joins the candidates that differ only in the states of their rows.
fn join_states(candidates: Vec<Candidate>) -> Vec<Candidate> {
    let mut positions = BTreeMap::new();
    let mut joined: Vec<Candidate> = Vec::new();
    for candidate in candidates {
        let key =
            (candidate.rows.as_ref().map(|rows| (rows.entity, rows.premise.clone())), candidate.condition.clone());
        let position = *positions.entry(key).or_insert(joined.len());
        match (joined.get_mut(position), &candidate.rows) {
            (Some(Candidate { rows: Some(known), .. }), Some(rows)) => known.states.extend(&rows.states),
            (Some(_), _) => {}
            (None, _) => joined.push(candidate),
        }
    }
    joined
}

/// Returns true if one candidate plainly implies another: it is about the same rows or more, and compares the same values
/// at least as strictly.
fn implies(one: &Candidate, other: &Candidate) -> bool {
    let (Expr::Compare(order, left, right), Expr::Compare(other_order, other_left, other_right)) =
        (&one.condition, &other.condition)
    else {
        return false;
    };
    if !one.rows.as_ref().zip(other.rows.as_ref()).is_some_and(|(one, other)| covers(one, other)) {
        return false;
    }
    let is_within = |weaker: Comparison| {
        [Ordering::Less, Ordering::Equal, Ordering::Greater].into_iter().all(|it| !order.holds(it) || weaker.holds(it))
    };
    let constant = |side: &Expr| if let Expr::Literal(literal) = side { number(&literal.into()) } else { None };
    match (constant(right), constant(other_right)) {
        (Some(limit), Some(other_limit)) if left == other_left => {
            // A comparison changes its value only at its limit, so the numbers next to both limits decide.
            let mut values = [limit, other_limit].into_iter().flat_map(|limit| limit - 1..=limit + 1);
            values.all(|it| !order.holds(it.cmp(&limit)) || other_order.holds(it.cmp(&other_limit)))
        }
        _ if (left, right) == (other_left, other_right) => is_within(*other_order),
        _ => (left, right) == (other_right, other_left) && is_within(other_order.mirrored()),
    }
}

/// Returns true if the rows `one` plainly include the rows `other`.
fn covers(one: &CandidateRows, other: &CandidateRows) -> bool {
    one.entity == other.entity
        && one.states.is_superset(&other.states)
        && (one.premise.is_none() || one.premise == other.premise)
}
