//! The obligations of a liveness rule.
//!
//! Without a premise, a rule creates an obligation only in the first worlds. A rule over rows creates the obligation
//! for each row, and it also ends when the row is deleted.
//!
//! With `forever` or a nested `leads to`, no single world fulfils the obligation: only the worlds that a run visits
//! infinitely often, its cycle, decide. Such a rule adds Streett pairs.
//!
//! The pairs describe a violation, which is a run that meets the premises and misses the goal. So the pair of a nested
//! premise states that premise, and the pair of the goal states its negation:
//!
//! | rule | part | the cycle of a violation | requests | responses |
//! |---|---|---|---|---|
//! | `P leads to (Q leads to R)` | nested premise `Q` | visits `Q` | all worlds | `Q` |
//! | `(P leads to Q) leads to R` | nested premise `Q` with the *trigger* `P` | visits `Q` if it visits `P` | `P` | `Q` |
//! | both of these | goal `R` | avoids `R` | `R` | none |
//! | `R forever` | goal `R` | visits a world without `R` | all worlds | not `R` |

use crate::liveness::graph::ProductGraph;
use crate::support::fast_map::Map;
use selvedge_spec::interpret::{EvalError, Scope, Value, World};
use selvedge_spec::ir::{NestedPremise, RunBody, System};

/// The obligations of a rule, by world.
pub(super) struct Obligations {
    /// An obligation that was pending before is still pending in the world.
    pub(super) pending: Vec<bool>,
    /// An obligation starts in the world and is pending there.
    pub(super) starts: Vec<bool>,
    /// The world meets a goal that is owed only once, so no obligation starts after it.
    pub(super) discharges: Vec<bool>,
    /// The Streett pairs, each by world. There are none if a single world can fulfil the obligation.
    pub(super) recurrences: Vec<Vec<Recurrence>>,
}

/// The role of one world in a Streett pair. A cycle satisfies the pair if it visits a response, or no request.
#[derive(Clone, Copy, Default)]
pub(crate) struct Recurrence {
    pub(crate) is_request: bool,
    pub(crate) is_response: bool,
}

impl Recurrence {
    /// Returns the role of a world in the pair of a nested premise, which the cycle of a violation meets.
    fn of_premise(premise: &NestedPremise, scope: &Scope<'_>) -> Result<Self, EvalError> {
        let is_request = premise.trigger.as_ref().map_or(Ok(true), |trigger| scope.holds(trigger))?;
        Ok(Self { is_request, is_response: scope.holds(&premise.condition)? })
    }

    /// Returns the role of a world in the pair of the goal, which the cycle of a violation misses.
    fn of_missed_goal(rule: &RunBody, is_goal: bool) -> Self {
        if rule.forever {
            Self { is_request: true, is_response: !is_goal }
        } else {
            Self { is_request: is_goal, is_response: false }
        }
    }
}

/// A world in which the rule cannot be evaluated, and the reason.
pub(super) struct RuleError {
    pub(super) world: u32,
    pub(super) message: String,
}

impl Obligations {
    /// Creates an obligation that starts in every world and is never fulfilled, so that every run violates it.
    pub(super) fn unfulfillable(worlds: usize) -> Self {
        Self {
            pending: vec![true; worlds],
            starts: vec![true; worlds],
            discharges: vec![false; worlds],
            recurrences: Vec::new(),
        }
    }

    /// Evaluates the rule in each world, for the row with this key if the rule quantifies over rows. A world whose rows
    /// cannot be read has no obligation.
    pub(super) fn evaluate(
        graph: &ProductGraph<'_>,
        system: &System,
        rule: &RunBody,
        key: Option<&Value>,
    ) -> Result<Self, RuleError> {
        let mut table = WorldTable::new(rule, graph.size());

        // The conditions of the rule have the same values in all worlds of a class, so one of them is evaluated. A
        // first world cannot stand for a later one, because a rule without a premise treats them differently.
        let classes = graph.classes(rule, key);
        let mut evaluated_world: Map<(u32, bool), usize> = Map::default();
        for id in graph.worlds() {
            let index = id as usize;
            let is_first = graph.is_first(id);
            let class = classes.as_ref().map(|classes| (classes[index], is_first));
            if let Some(equal) = class.and_then(|class| evaluated_world.get(&class)) {
                table.copy(*equal, index);
                continue;
            }

            let Some(rows) = graph.rows(system, id) else { continue };
            if let Some(scope) = scope(system, rule, key, &rows) {
                let result = table.evaluate_in(index, is_first, &scope.at(graph.now(id)));
                result.map_err(|error| RuleError { world: id, message: error.to_string() })?;
            }
            if let Some(class) = class {
                evaluated_world.insert(class, index);
            }
        }
        Ok(table.into_obligations())
    }
}

/// The results of a rule while it is being evaluated. Each list has an entry for each world.
struct WorldTable<'a> {
    rule: &'a RunBody,
    pending: Vec<bool>,
    starts: Vec<bool>,
    discharges: Vec<bool>,
    /// One pair for each nested premise of the rule.
    premise_pairs: Vec<Vec<Recurrence>>,
    /// The pair of the goal; `None` if a single world can fulfil the obligation.
    goal_pair: Option<Vec<Recurrence>>,
}

impl<'a> WorldTable<'a> {
    /// Creates a table in which no world has an obligation.
    fn new(rule: &'a RunBody, worlds: usize) -> Self {
        let empty_pair = || vec![Recurrence::default(); worlds];
        let is_decided_by_cycle = rule.forever || !rule.nested.is_empty();
        Self {
            rule,
            pending: vec![false; worlds],
            starts: vec![false; worlds],
            discharges: vec![false; worlds],
            premise_pairs: rule.nested.iter().map(|_| empty_pair()).collect(),
            goal_pair: if is_decided_by_cycle { Some(empty_pair()) } else { None },
        }
    }

    /// Evaluates the rule in one world.
    fn evaluate_in(&mut self, world: usize, is_first: bool, scope: &Scope<'_>) -> Result<(), EvalError> {
        let rule = self.rule;
        let is_goal = scope.holds(&rule.goal)?;
        let fulfils_obligation = is_goal && self.goal_pair.is_none();
        if fulfils_obligation {
            self.discharges[world] = rule.is_owed_once;
            return Ok(());
        }

        if let Some(pair) = &mut self.goal_pair {
            pair[world] = Recurrence::of_missed_goal(rule, is_goal);
        }
        for (pair, premise) in self.premise_pairs.iter_mut().zip(&rule.nested) {
            pair[world] = Recurrence::of_premise(premise, scope)?;
        }

        self.pending[world] = true;
        self.starts[world] = match &rule.premise {
            Some(premise) => scope.holds(premise)?,
            None if rule.nested.is_empty() => is_first,
            // In `(P leads to Q) leads to R` only the cycle decides, so every world starts an obligation.
            None => true,
        };
        Ok(())
    }

    /// Gives one world the results of another.
    fn copy(&mut self, from: usize, to: usize) {
        self.pending[to] = self.pending[from];
        self.starts[to] = self.starts[from];
        self.discharges[to] = self.discharges[from];
        for pair in self.premise_pairs.iter_mut().chain(&mut self.goal_pair) {
            pair[to] = pair[from];
        }
    }

    /// Returns the obligations. If no cycle can satisfy one of the pairs, the rule is vacuous, and none starts. That
    /// happens if `R` holds in every world, or if the `Q` of `P leads to (Q leads to R)` holds in none.
    fn into_obligations(self) -> Obligations {
        let Self { pending, mut starts, discharges, premise_pairs: mut recurrences, goal_pair, .. } = self;
        recurrences.extend(goal_pair);
        if !recurrences.iter().all(|pair| is_satisfiable(pair, &pending)) {
            starts.fill(false);
        }
        Obligations { pending, starts, discharges, recurrences }
    }
}

/// Returns true if staying forever in some world with a pending obligation satisfies a Streett pair.
fn is_satisfiable(pair: &[Recurrence], pending: &[bool]) -> bool {
    pair.iter().zip(pending).any(|(role, is_pending)| *is_pending && (role.is_response || !role.is_request))
}

/// The scope of the rule's conditions; `None` if its row does not exist.
fn scope<'a>(system: &'a System, rule: &RunBody, key: Option<&Value>, rows: &'a World) -> Option<Scope<'a>> {
    let scope = Scope::world(system, rows);
    match rule.entity.zip(key) {
        None => Some(scope),
        Some((entity, key)) => Some(scope.with_bound_row(entity, rows.row(entity, key)?)),
    }
}
