//! Cuts: the comparisons by which zones are split for the check of liveness.
//!
//! Fairness can only be judged in a zone if each step is enabled in all of it or in none of it, and likewise for the
//! conditions of a rule. So each comparison that they make is a cut. For example, the guard `now <= x` splits the zone
//! `0 <= now - x <= 5s` into the *pieces* `now = x` and `1ms <= now - x <= 5s`.
//!
//! A comparison may also read an unknown, which has no variable in the shape.

use super::branch::{BranchOf, DeclinedItem};
use super::cases::{NoValue, all_cases};
use super::input::{ModelInput, RunRule};
use super::model::TimedModel;
use super::shape::{Shape, ShapeId};
use super::symbolic::{Surroundings, Symbolic};
use super::zone::{Constraint, Zone};
use selvedge_spec::ir::{Expr, System};
use selvedge_spec::sort::inserted;
use std::collections::BTreeSet;

/// The rules whose conditions cannot be expressed as cuts, each with the reason.
type DeclinedRules = Vec<(DeclinedItem, String)>;

/// The cuts of one shape.
pub(super) struct Cuts(BTreeSet<Constraint>);

/// A zone that lies on one side of some cuts.
#[derive(Clone)]
pub(super) struct ZonePiece {
    /// The limits within which the zone was split, and then each cut or its negation.
    pub(super) sides: Vec<Constraint>,
    pub(super) zone: Zone,
}

impl Cuts {
    /// Finds the cuts of a shape, for its steps and for these declared rules.
    pub(super) fn of(model: &mut TimedModel<'_>, shape: ShapeId, rules: &[RunRule<'_>]) -> (Self, DeclinedRules) {
        let mut cuts = cuts_of_guards(model, shape);
        let declined = add_cuts_of_rules(model.input, model.shapes.get(shape), rules, &mut cuts);

        // A cut and its negation split a zone in the same way, so one of them is enough.
        (Self(inserted(cuts.into_iter().map(|cut| cut.min(cut.negated())))), declined)
    }

    /// Splits the points of a zone that are within some limits.
    pub(super) fn split(&self, zone: Zone, limits: Vec<Constraint>) -> Vec<ZonePiece> {
        let mut pieces = Vec::from_iter(zone.within(&limits).map(|zone| ZonePiece { sides: limits, zone }));
        for cut in &self.0 {
            // The range is fixed before the loop, so the pieces that this cut adds are not visited.
            for index in 0..pieces.len() {
                let other_side = pieces[index].split_off(*cut);
                pieces.extend(other_side);
            }
        }
        pieces
    }
}

impl ZonePiece {
    /// Puts the piece on one side of a cut. If it has points on both sides, it keeps those at which the cut holds, and
    /// returns the others.
    fn split_off(&mut self, cut: Constraint) -> Option<Self> {
        if let Some(side) = [cut, cut.negated()].into_iter().find(|side| self.zone.implies(*side)) {
            self.sides.push(side);
            return None;
        }

        let mut other = self.clone();
        self.restrict(cut);
        other.restrict(cut.negated());
        Some(other)
    }

    fn restrict(&mut self, side: Constraint) {
        // The result is not empty: a zone that implies neither side of a cut has points on both.
        _ = self.zone.constrain(side);
        self.sides.push(side);
    }
}

/// Lists the comparisons that decide which branch, or case, each step of a shape takes.
fn cuts_of_guards(model: &mut TimedModel<'_>, shape: ShapeId) -> Vec<Constraint> {
    let size = model.shapes.get(shape).size();
    let mut cuts = Vec::new();
    for branch in model.branches(shape).iter().filter(|branch| branch.is_step()) {
        if !branch.guard.unknowns.is_empty() {
            // Cut where the branch becomes possible for some values of its unknowns. With a skew of 1s, `clock <= x` is
            // possible while `now <= x + 1s`, and its negation once `now > x - 1s`. The piece between these cuts allows
            // both branches, but does so at all its points.
            let all = Zone::all(size);
            let possible = branch.guard.part_of(&all).map(|part| part.without_unknowns(size));
            cuts.extend(possible.iter().flat_map(Zone::constraints));
        } else if branch.result.arrival.is_some() || model.input.fires(branch) {
            // A branch that neither changes something nor fires a timer is no edge, so its guard needs no cut.
            cuts.extend(&branch.guard.constraints);
        }
    }
    cuts
}

/// Adds the comparisons of each condition of these rules, for each row to which the rule applies.
fn add_cuts_of_rules(
    input: &ModelInput<'_>,
    shape: &Shape,
    rules: &[RunRule<'_>],
    cuts: &mut Vec<Constraint>,
) -> DeclinedRules {
    let system = &*input.task.system;
    let world = Surroundings::world(system, &shape.rows);
    let mut declined = Vec::new();
    for rule in rules {
        let instances = match rule.body.entity {
            Some(entity) => world.each(entity).collect(),
            None => vec![world.clone()],
        };
        for at in &instances {
            for condition in rule.body.conditions() {
                if let Err(error) = add_cuts(system, shape, condition, at, cuts) {
                    let text = input.cannot_decide(BranchOf::Rule(rule.index), error.reason());
                    declined.push((DeclinedItem::Rule(rule.id()), text));
                }
            }
        }
    }
    declined
}

/// Adds the comparisons on which the value of a condition depends in a shape.
fn add_cuts(
    system: &System,
    shape: &Shape,
    condition: &Expr,
    at: &Surroundings<'_>,
    cuts: &mut Vec<Constraint>,
) -> Result<(), NoValue> {
    let cases = all_cases(shape.size(), |case| Symbolic::new(system, shape, case).holds(condition, at))?;
    for (guard, value) in cases {
        if !guard.unknowns.is_empty() {
            return Err(NoValue::Undecidable("a rule about runs needs comparisons of two instants"));
        }

        cuts.extend(guard.constraints);
        // A condition without a value is reported later, when the rule is evaluated on the sample of a node.
        if let Err(error @ NoValue::Undecidable(_)) = value {
            return Err(error);
        }
    }
    Ok(())
}
