//! Searches only until it finds a world or a step that someone asks for.
//!
//! That world or step is a *finding*. The search advances by *batches* of consecutive worlds, nearest first, and ends
//! after the first batch that gives one.

use crate::rules::RuleId;
use crate::search::related_rows::diagram::DecisionDiagram;
use crate::search::related_rows::execute::{FindingKey, RuleFinding, WitnessAt};
use crate::search::related_rows::ground::Grounder;
use crate::search::related_rows::identities::Unfit;
use crate::search::related_rows::terms::Terms;
use crate::search::related_rows::{Purpose, RelatedRows, with_all_identities};
use crate::state_graph::{Action, ActionExt};
use crate::task::Task;
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::Expr;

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
    pub meaningless: Option<(usize, String)>,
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
        let mut search = RelatedRows::new(task, keys, Purpose::Worlds)?;
        let mut result = SearchResult { path: None, looked_at: 0, is_complete: false, meaningless: None, unread: 0 };
        let finding = match goal {
            Goal::World(condition) => search.seek_world(condition, &mut result.meaningless)?,
            Goal::Rule(index) => search.seek_finding(RuleId::declared(index))?,
        };
        result.looked_at = finding.as_ref().map_or(search.worlds.len(), |finding| finding.world + 1) as usize;
        result.is_complete = search.expanded == search.worlds.len();
        if let Some(finding) = finding {
            let steps = search.path_to_finding(&finding).ok_or(Unfit::System)?;
            let first_world = search.steps_to(finding.world).first().map_or(finding.world, |(from, _)| *from);
            // If the bound has several first worlds, a path begins by choosing one.
            let choice = if task.first.len() > 1 { Some(Action::start_in(first_world)) } else { None };
            result.path = Some(choice.into_iter().chain(steps.iter().map(|step| step.act)).collect());
        }
        Ok(result)
    })
}

impl RelatedRows<'_> {
    /// Finds the nearest world or step that decides a rule. One at which the rule cannot be evaluated does not count.
    fn seek_finding(&mut self, rule: RuleId) -> Result<Option<RuleFinding>, Unfit> {
        while self.visit_next_batch()? {
            if let Some(finding) = self.executor_mut().findings.remove(&FindingKey { rule, is_error: false }) {
                return Ok(Some(finding));
            }
        }
        Ok(None)
    }

    /// Finds the nearest world that satisfies a condition. It is returned as a finding, for `path_to_finding`.
    ///
    /// Counts the worlds in which the condition cannot be evaluated in `meaningless`, with the first error.
    fn seek_world(
        &mut self,
        condition: &Expr,
        meaningless: &mut Option<(usize, String)>,
    ) -> Result<Option<RuleFinding>, Unfit> {
        let system = &self.task.system;
        let mut terms = Terms::new();
        let key = Grounder::new(system, self.cache.identities(), &mut terms).conditions_key([condition]);
        let mut diagram = DecisionDiagram::new(&terms, key);
        // The diagram sorts worlds by the rows that the condition reads, and `insert` returns the *leaf* at which one
        // ends. Worlds with the same leaf agree on the condition, so the interpreter evaluates it once for each leaf.
        // Leaves are numbered in the order of their discovery, and `results` has the value for each.
        let mut results = Vec::new();
        let mut world = self.unpacked(0);
        let mut examined = 0;

        loop {
            for id in examined..self.worlds.len() {
                self.cache.identities().unpack_into(self.worlds.get(id), &mut world);
                let leaf = diagram.insert(&mut terms, self.cache.identities(), &world);
                if leaf == results.len() {
                    results.push(Scope::world(system, &self.rows_of(id)).holds(condition));
                }
                match &results[leaf] {
                    Ok(true) => {
                        return Ok(Some(RuleFinding { world: id, witness: WitnessAt::World, detail: String::new() }));
                    }
                    Ok(false) => {}
                    Err(error) => {
                        let (count, _) = meaningless.get_or_insert_with(|| (0, error.to_string()));
                        *count += 1;
                    }
                }
            }
            examined = self.worlds.len();
            if self.stop.is_some() || !self.visit_next_batch()? {
                return Ok(None);
            }
        }
    }
}
