//! Searches only until it finds a world or a step that someone asks for.
//!
//! The search advances by batches, nearest first, and ends after the first batch that gives such a finding.

use crate::rules::RuleId;
use crate::search::related_rows::attempts::with_all_identities;
use crate::search::related_rows::diagram::DecisionDiagram;
use crate::search::related_rows::findings::{FindingKey, FindingKind, RuleFinding, WitnessAt};
use crate::search::related_rows::ground::Grounder;
use crate::search::related_rows::identities::Identities;
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::terms::Terms;
use crate::search::related_rows::unfit::Unfit;
use crate::search::related_rows::{RelatedRows, WantedResult};
use crate::state_graph::{Action, ActionExt};
use crate::task::Task;
use selvedge_spec::interpret::{EvalError, Scope};
use selvedge_spec::ir::{Expr, System};

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchResult {
    /// The shortest path to a world that satisfies the condition.
    pub path: Option<Vec<Action>>,
    /// The number of worlds examined, nearest first.
    pub looked_at: usize,
    /// True if the search covered the whole bound. A missing path then proves that no world satisfies the condition.
    pub is_complete: bool,
    /// The number of worlds in which the condition cannot be evaluated, and the first such error.
    pub unevaluable: Option<(usize, String)>,
    /// The number of worlds whose rows cannot be read.
    pub unread: usize,
}

/// The goal of a search.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Goal<'a> {
    /// A world that satisfies this condition.
    World(&'a Expr),
    /// A world or a step that decides the declared rule with this index.
    Rule(usize),
}

/// Finds the same path as a search without a cache. Returns `None` if the system does not fit this search.
pub(crate) fn nearest(task: &Task, goal: Goal<'_>) -> Option<SearchResult> {
    // The search has to know the keys of all rows in advance. If a step creates another, it starts again with that key.
    with_all_identities(task, |keys| {
        let mut search = RelatedRows::new(task, keys, WantedResult::Worlds)?;
        let (finding, unevaluable) = match goal {
            Goal::World(condition) => {
                let mut evaluator = CachedCondition::new(&search, condition);
                (search.seek_world(&mut evaluator)?, evaluator.unevaluable)
            }
            Goal::Rule(index) => (search.seek_finding(RuleId::declared(index))?, None),
        };

        let looked_at = finding.as_ref().map_or(search.worlds.len(), |finding| finding.world + 1) as usize;
        let is_complete = search.expanded == search.worlds.len();
        let path = finding.map(|finding| search.actions_to(&finding)).transpose()?;
        // This search stores each world as rows that it has read, so none is unread.
        Ok(SearchResult { path, looked_at, is_complete, unevaluable, unread: 0 })
    })
}

/// A condition that the interpreter evaluates only once for all worlds that agree on the data that it reads.
struct CachedCondition<'c> {
    condition: &'c Expr,
    terms: Terms,
    /// It leads such worlds to the same leaf. Leaves are numbered in the order of their discovery.
    diagram: DecisionDiagram,
    /// The value of the condition at each leaf.
    results: Vec<Result<bool, EvalError>>,
    /// See [`SearchResult::unevaluable`].
    unevaluable: Option<(usize, String)>,
}

impl<'c> CachedCondition<'c> {
    fn new(search: &RelatedRows<'_>, condition: &'c Expr) -> Self {
        let mut terms = Terms::new();
        let key = Grounder::new(&search.task.system, search.cache.identities(), &mut terms).conditions_key([condition]);
        let diagram = DecisionDiagram::new(&terms, key);
        Self { condition, terms, diagram, results: Vec::new(), unevaluable: None }
    }

    /// Returns true if the condition holds in a world. Counts the world if the condition cannot be evaluated there.
    fn evaluate(&mut self, system: &System, identities: &Identities, world: &Unpacked) -> bool {
        let leaf = self.diagram.insert(&mut self.terms, identities, world);
        if leaf == self.results.len() {
            self.results.push(Scope::world(system, &identities.rows(system, world)).holds(self.condition));
        }

        match &self.results[leaf] {
            Ok(holds) => *holds,
            Err(error) => {
                let (count, _) = self.unevaluable.get_or_insert_with(|| (0, error.to_string()));
                *count += 1;
                false
            }
        }
    }
}

impl RelatedRows<'_> {
    /// Finds the nearest world or step that decides a rule. One at which the rule cannot be evaluated does not count.
    fn seek_finding(&mut self, rule: RuleId) -> Result<Option<RuleFinding>, Unfit> {
        while self.visit_next_batch()? {
            if let Some(finding) =
                self.executor_mut().findings.remove(&FindingKey { rule, kind: FindingKind::Decision })
            {
                return Ok(Some(finding));
            }
        }
        Ok(None)
    }

    /// Finds the nearest world that satisfies a condition.
    fn seek_world(&mut self, condition: &mut CachedCondition<'_>) -> Result<Option<RuleFinding>, Unfit> {
        // This buffer is overwritten for each world.
        let mut world = self.unpacked(0);
        let mut examined = 0;
        loop {
            let identities = self.cache.identities();
            for id in examined..self.worlds.len() {
                identities.unpack_into(self.worlds.get(id), &mut world);
                if condition.evaluate(&self.task.system, identities, &world) {
                    return Ok(Some(RuleFinding { world: id, witness: WitnessAt::World, detail: String::new() }));
                }
            }
            examined = self.worlds.len();

            if self.stop.is_some() || !self.visit_next_batch()? {
                return Ok(None);
            }
        }
    }

    /// Lists the actions of a shortest path to a finding.
    fn actions_to(&mut self, finding: &RuleFinding) -> Result<Vec<Action>, Unfit> {
        // If a step cannot be found again, the search without a cache takes over.
        let steps = self.path_to_finding(finding).ok_or(Unfit::System)?;
        let first_world = match self.steps_to(finding.world).first() {
            Some((from, _)) => *from,
            None => finding.world,
        };
        // If the bound has several first worlds, a path begins by choosing one.
        let choice = if self.task.first.len() > 1 { Some(Action::start_in(first_world)) } else { None };
        Ok(choice.into_iter().chain(steps.iter().map(|step| step.action)).collect())
    }
}
