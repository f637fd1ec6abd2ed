//! Rules that relate several rows. They are evaluated on the combinations of the rows' state spaces, all other rules on
//! each row alone.
//!
//! For example, `never some d in Door: d in Broken` is decided by one door, but "no two doors are open" needs each
//! combination.

use crate::rules::compiled::CompiledRules;
use crate::rules::{Evaluation, RuleId, evaluate};
use crate::support::sync::Mutex;
use crate::support::sync::atomic::{AtomicU32, AtomicU64, Ordering};
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{Expr, RuleBody, RuleKind, System};
use std::sync::PoisonError;

/// The position of a combination in the product. Nearer ones sort first, and the number breaks ties.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct CombinationRank {
    pub(super) depth: u32,
    pub(super) number: u64,
}

/// The depth of the nearest witness while there is none.
const NO_WITNESS: u32 = u32::MAX;

/// A rule that relates several rows, with its results so far. Threads evaluate it concurrently.
pub(super) struct CrossRowRule<'a> {
    pub(super) rule: RuleId,
    kind: RuleKind,
    pub(super) body: &'a Expr,
    pub(super) premise: &'a Expr,
    /// The number of worlds that exercised the rule.
    exercised: AtomicU64,
    /// The depth of the nearest witness. Deeper worlds need not lock `decided`.
    witness_depth: AtomicU32,
    /// The nearest combination that decides the rule.
    decided: Mutex<Option<CombinationRank>>,
    /// The nearest combination in which the rule cannot be evaluated, and the reason.
    unevaluable: Mutex<Option<(CombinationRank, String)>>,
}

impl<'a> CrossRowRule<'a> {
    /// Collects the rules over worlds that relate several rows.
    pub(super) fn collect(system: &'a System, premises: &'a [Expr]) -> Vec<Self> {
        let rules = system.rules.iter().zip(premises).enumerate();
        let cross_row_rules = rules.filter_map(|(index, (rule, premise))| match &rule.body {
            RuleBody::World(body) if !is_decided_by_single_rows(rule.kind, body, premise) => Some(Self {
                rule: RuleId::declared(index),
                kind: rule.kind,
                body,
                premise,
                exercised: AtomicU64::new(0),
                witness_depth: AtomicU32::new(NO_WITNESS),
                decided: Mutex::new(None),
                unevaluable: Mutex::new(None),
            }),
            _ => None,
        });
        cross_row_rules.collect()
    }

    /// Returns the number of combinations so far that have exercised the rule.
    pub(super) fn exercised_count(&self) -> u64 {
        self.exercised.load(Ordering::Relaxed)
    }

    pub(super) fn nearest_decision(&self) -> Option<CombinationRank> {
        *self.decided.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn nearest_error(&self) -> Option<(CombinationRank, String)> {
        self.unevaluable.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Returns true if some combination so far violates the rule.
    pub(super) fn is_violated(&self, rules: &CompiledRules) -> bool {
        let is_error = self.unevaluable.lock().unwrap_or_else(PoisonError::into_inner).is_some();
        let has_finding = is_error || self.witness_depth.load(Ordering::Relaxed) != NO_WITNESS;
        has_finding && rules.is_violation(self.rule, is_error)
    }

    /// Evaluates the rule in one combination, which represents `count` equivalent ones. Of several witnesses, the
    /// nearest one with the smallest number is kept, so the result does not depend on the thread schedule.
    pub(super) fn evaluate(&self, system: &System, rank: CombinationRank, count: u64, world: &World) {
        let scope = Scope::world(system, world);
        match evaluate(self.kind, scope.holds(self.body), || scope.holds(self.premise)) {
            Evaluation::Unevaluable(error) => {
                let mut nearest = self.unevaluable.lock().unwrap_or_else(PoisonError::into_inner);
                if nearest.as_ref().is_none_or(|(other, _)| rank < *other) {
                    *nearest = Some((rank, error));
                }
            }
            Evaluation::Evaluated { exercised, decides } => {
                self.exercised.fetch_add(u64::from(exercised) * count, Ordering::Relaxed);
                if decides && rank.depth <= self.witness_depth.load(Ordering::Relaxed) {
                    self.witness_depth.fetch_min(rank.depth, Ordering::Relaxed);
                    let mut nearest = self.decided.lock().unwrap_or_else(PoisonError::into_inner);
                    *nearest = Some(nearest.map_or(rank, |other| other.min(rank)));
                }
            }
        }
    }
}

/// Returns true if the rule can be evaluated on each row alone.
///
/// That needs one row to be a witness whatever the others are: `all d in Door: ...` for an `always` rule, and `some d
/// in Door: ...` for the other kinds. One row must also suffice to exercise the rule, so the premise needs the form
/// with `some`. A rule that seeks an example is its own premise.
pub(crate) fn is_decided_by_single_rows(kind: RuleKind, body: &Expr, premise: &Expr) -> bool {
    let seeks_example = matches!(kind, RuleKind::Reach | RuleKind::Hazard);
    let is_row_by_row = if kind == RuleKind::Always { is_about_each_row(body) } else { seeks_one_row(body) };
    is_row_by_row && (seeks_example || seeks_one_row(premise))
}

/// Returns true for a conjunction of `all` quantifiers, each of which reads one row.
fn is_about_each_row(condition: &Expr) -> bool {
    match condition {
        Expr::Quantified { all: true, body, .. } => !body.relates_rows(),
        Expr::All(parts) => parts.iter().all(is_about_each_row),
        _ => false,
    }
}

/// Returns true for a disjunction of `some` quantifiers, each of which reads one row.
fn seeks_one_row(condition: &Expr) -> bool {
    match condition {
        Expr::Quantified { all: false, body, .. } => !body.relates_rows(),
        Expr::Any(parts) => parts.iter().all(seeks_one_row),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use crate::declaration::Declaration;
    use crate::search::independent_rows::cross_row_rule::*;
    use crate::support::sync::thread;
    use selvedge_spec::interpret::{Row, Value};
    use selvedge_spec::ir::{EntityId, StateId};
    use selvedge_tests::schedules::on_many;

    const DOORS: &str = "context small.doors {
        entity Door { key number: Int; width: Int; states initial final Hung; }
        command Hang(number: Int, width: Int) on Door[number] { hung when absent => create, set { width }; stays otherwise => keep; }
        bound two { Door: 2; width: {1}; }
        never two: some one in Door: some other in Door: one.number != other.number;
        never wider: some one in Door: some other in Door: one.width > other.width;
    }";

    /// Three worlds violate the rule `two`. The rule `wider` cannot be evaluated in any of them, because a field is
    /// missing. Of the two nearest worlds, the one with the smaller number is reported on every thread schedule.
    #[test]
    fn the_nearest_world_with_the_smallest_number_is_reported() {
        let system =
            Declaration::parse("doors.life", DOORS, false).unwrap_or_else(|error| panic!("{}", error.message)).lowered;
        let premises = CompiledRules::compile(&system, 0).premises;
        let mut both = World::empty(&system);
        for number in [1, 2] {
            both.put(EntityId(0), Row { key: Value::Int(number), state: StateId(0), fields: vec![None] });
        }
        on_many(1_000, move || {
            let [two, wider] = &CrossRowRule::collect(&system, &premises)[..] else { panic!("two rules relate rows") };
            thread::scope(|scope| {
                for ((depth, number), count) in [((2, 8), 3), ((2, 5), 1), ((3, 1), 2)] {
                    let system = &system;
                    let both = &both;
                    let rank = CombinationRank { depth, number };
                    scope.spawn(move || [two, wider].map(|rule| rule.evaluate(system, rank, count, both)));
                }
            });
            assert_eq!(*two.decided.lock().expect("no panic"), Some(CombinationRank { depth: 2, number: 5 }));
            assert_eq!(two.exercised.load(Ordering::Relaxed), 6);
            let unevaluable = wider.unevaluable.lock().expect("no panic").clone();
            assert_eq!(unevaluable.map(|(rank, _)| rank), Some(CombinationRank { depth: 2, number: 5 }));
        });
    }
}
