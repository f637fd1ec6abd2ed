//! The obligations of a liveness rule.
//!
//! The rule `eventually r: premise leads to goal` creates an obligation in each world that satisfies the premise;
//! without a premise, only in the first worlds. The obligation is pending until a world satisfies the goal. A rule
//! over rows creates the obligation for each row, and it also ends when the row is deleted.
//!
//! With `forever` or a nested `leads to`, no single world fulfils the obligation: only the worlds that a run visits
//! infinitely often decide. Such a rule adds *Streett pairs*, all of which the cycle of a violation satisfies. A pair
//! marks some worlds as *requests* and some as *responses*, by a [`Recurrence`] for each world. A cycle satisfies it
//! if it visits a response, or no request.
//!
//! For example, a run violates a goal `Q` with `forever` if it visits worlds without `Q` again and again. So every
//! world is a request, and each world without `Q` is a response.

use crate::liveness::graph::ProductGraph;
use crate::support::fast_map::Map;
use selvedge_spec::interpret::{EvalError, Scope, Value, World};
use selvedge_spec::ir::{RunBody, System};

/// The obligations of a rule, by world.
pub(super) struct Obligations {
    /// An obligation that was pending before is still pending in the world.
    pub(super) pending: Vec<bool>,
    /// An obligation starts in the world and is pending there.
    pub(super) starts: Vec<bool>,
    /// The Streett pairs, each by world: one for each nested premise, and the last one for the goal. There are none
    /// if a single world can fulfil the obligation.
    pub(super) recurrences: Vec<Vec<Recurrence>>,
}

/// The role of one world in a Streett pair. A cycle satisfies the pair if it visits a response, or no request.
#[derive(Clone, Copy, Default)]
pub(crate) struct Recurrence {
    pub(crate) is_request: bool,
    pub(crate) is_response: bool,
}

/// A world in which the rule cannot be evaluated, and the reason.
pub(super) struct RuleError {
    pub(super) world: u32,
    pub(super) message: String,
}

impl Obligations {
    /// Creates an obligation that starts in every world and is never fulfilled, so that every run violates it.
    pub(super) fn unfulfillable(worlds: usize) -> Self {
        Self { pending: vec![true; worlds], starts: vec![true; worlds], recurrences: Vec::new() }
    }

    /// Evaluates the rule in each world, for the row with this key if the rule quantifies over rows. A world whose rows
    /// cannot be read has no obligation.
    pub(super) fn evaluate(
        graph: &ProductGraph<'_>,
        system: &System,
        rule: &RunBody,
        key: Option<&Value>,
    ) -> Result<Self, RuleError> {
        let pair_count = if rule.forever || !rule.nested.is_empty() { rule.nested.len() + 1 } else { 0 };
        let recurrences = (0..pair_count).map(|_| vec![Recurrence::default(); graph.size()]).collect();
        let mut obligations =
            Self { pending: vec![false; graph.size()], starts: vec![false; graph.size()], recurrences };

        // The conditions of the rule have the same values in all worlds of a class, so one of them is evaluated. A
        // first world cannot stand for a later one, because a rule without a premise treats them differently.
        let classes = graph.classes(rule, key);
        let mut evaluated_world: Map<(u32, bool), usize> = Map::default();
        for id in graph.worlds() {
            let index = id as usize;
            let is_first = graph.is_first(id);
            let class = classes.as_ref().map(|classes| (classes[index], is_first));
            if let Some(equal) = class.and_then(|class| evaluated_world.get(&class)) {
                obligations.copy(*equal, index);
                continue;
            }

            let Some(rows) = graph.rows(system, id) else { continue };
            if let Some(scope) = scope(system, rule, key, &rows) {
                let result = obligations.evaluate_in(index, rule, is_first, &scope.at(graph.now(id)));
                result.map_err(|error| RuleError { world: id, message: error.to_string() })?;
            }
            if let Some(class) = class {
                evaluated_world.insert(class, index);
            }
        }

        // The rule is vacuous if the goal always holds, or a nested premise never.
        if !obligations.recurrences.iter().all(|pair| obligations.is_satisfiable(pair)) {
            obligations.starts.fill(false);
        }
        Ok(obligations)
    }

    /// Returns true if staying in some world with a pending obligation satisfies a Streett pair.
    fn is_satisfiable(&self, pair: &[Recurrence]) -> bool {
        let mut worlds = pair.iter().zip(&self.pending);
        worlds.any(|(role, is_pending)| *is_pending && (role.is_response || !role.is_request))
    }

    /// Gives one world the results of another.
    fn copy(&mut self, from: usize, to: usize) {
        self.pending[to] = self.pending[from];
        self.starts[to] = self.starts[from];
        for pair in &mut self.recurrences {
            pair[to] = pair[from];
        }
    }

    /// Evaluates the rule in one world.
    fn evaluate_in(
        &mut self,
        world: usize,
        rule: &RunBody,
        is_first: bool,
        scope: &Scope<'_>,
    ) -> Result<(), EvalError> {
        let is_goal = scope.holds(&rule.goal)?;
        if let Some(goal_pair) = self.recurrences.last_mut() {
            goal_pair[world] = if rule.forever {
                // The cycle of a violation must visit a world without the goal.
                Recurrence { is_request: true, is_response: !is_goal }
            } else {
                // The cycle of a violation must avoid the goal, so nothing responds to it.
                Recurrence { is_request: is_goal, is_response: false }
            };
        } else if is_goal {
            // This world fulfils the obligation, so none is pending or starts here.
            return Ok(());
        }

        for (pair, nested) in self.recurrences.iter_mut().zip(&rule.nested) {
            let is_request = nested.trigger.as_ref().map_or(Ok(true), |trigger| scope.holds(trigger))?;
            pair[world] = Recurrence { is_request, is_response: scope.holds(&nested.condition)? };
        }

        self.pending[world] = true;
        self.starts[world] = match &rule.premise {
            // If the rule begins with a nested premise, only the cycle decides, so every world starts an obligation.
            None => is_first || !rule.nested.is_empty(),
            Some(premise) => scope.holds(premise)?,
        };
        Ok(())
    }
}

/// The scope of the rule's conditions; `None` if its row does not exist.
fn scope<'a>(system: &'a System, rule: &RunBody, key: Option<&Value>, rows: &'a World) -> Option<Scope<'a>> {
    let scope = Scope::world(system, rows);
    match rule.entity.zip(key) {
        None => Some(scope),
        Some((entity, key)) => Some(scope.with_bound_row(entity, rows.row(entity, key)?)),
    }
}
