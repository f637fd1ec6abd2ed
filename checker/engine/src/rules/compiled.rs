//! Data derived from the declaration that every evaluation of a world or a step needs. It is computed once for each
//! check.

use crate::rules::time_assumptions::TimeAssumptions;
use crate::rules::{Kind, RuleId, RuleRef, premise, rules_of};
use crate::state_graph::{StateGraph, Witness};
use selvedge_spec::ir::{
    CommandId, EntityId, Expr, Fairness, Literal, Path, Root, Rule, RuleBody, RuleKind, Slot, Step, System,
};
use std::collections::BTreeSet;

/// The rules of a system, prepared for evaluation.
#[derive(Debug)]
pub(crate) struct CompiledRules {
    /// The number of rules, built-in and declared.
    pub(crate) count: usize,
    /// For each declared rule, the [`premise`] under which it counts as exercised.
    pub(crate) premises: Vec<Expr>,
    /// The condition after the `until` of the bound.
    pub(crate) end_of_runs: Option<Expr>,
    /// The commands that are still sent once `end_of_runs` holds; `None` if the run ends there.
    ///
    /// A liveness rule needs endless runs, so only the clients stop. Real clients may stop at any time, so these runs
    /// are real.
    pub(crate) sent_after_end: Option<BTreeSet<CommandId>>,
    /// The indices of the declared rules that the evaluator applies to each new world.
    pub(crate) over_worlds: Vec<usize>,
    /// For each entity, the columns that views read; `None` if it has no view.
    pub(crate) view_columns: Vec<Option<BTreeSet<Slot>>>,
    /// True if the search has to keep the edges of the state graph: a liveness rule applies to the bound, or an entity
    /// is `resettable`.
    pub(crate) needs_edges: bool,
    pub(crate) time: TimeAssumptions,
    /// The kind of each declared rule; `None` if the rule does not apply to the bound.
    pub(crate) kinds: Vec<Option<Kind>>,
}

impl CompiledRules {
    /// Returns true if a command is still sent after the `until` of the bound.
    pub(crate) fn goes_on(&self, command: CommandId) -> bool {
        self.sent_after_end.as_ref().is_some_and(|sent| sent.contains(&command))
    }

    /// Prepares the rules for a check within the bound with this index.
    pub(crate) fn compile(system: &System, bound: usize) -> Self {
        let has_liveness =
            system.rules.iter().any(|rule| matches!(rule.body, RuleBody::Run(_)) && rule.is_decided_within(bound));
        let over_worlds =
            (0..system.rules.len()).filter(|index| matches!(system.rules[*index].body, RuleBody::World(_)));

        Self {
            count: rules_of(system).len(),
            premises: system.rules.iter().map(premise_of).collect(),
            end_of_runs: system.end_of_runs(bound).cloned(),
            sent_after_end: if has_liveness {
                Some(sent_for_certain(system, |rule| rule.is_decided_within(bound)))
            } else {
                None
            },
            over_worlds: over_worlds.collect(),
            view_columns: (0..system.entities.len()).map(|index| view_columns(system, EntityId(index))).collect(),
            needs_edges: has_liveness || system.entities.iter().any(|entity| entity.is_resettable_within(bound)),
            time: TimeAssumptions::new(system, bound),
            kinds: system.rules.iter().map(|rule| kind_within(rule, bound)).collect(),
        }
    }

    /// Returns true if a finding violates its rule, and is not the example that the rule asks for. `is_error` says that
    /// the rule could not be evaluated.
    pub(crate) fn is_violation(&self, rule: RuleId, is_error: bool) -> bool {
        let RuleRef::Declared(index) = rule.rule() else { return true };
        match self.kinds.get(index) {
            // A *search* is a `reach` or a `hazard`, whose finding is an example.
            Some(Some(kind)) => is_error || !kind.is_search(),
            // The rule does not apply to the bound.
            Some(None) => false,
            // The rules of timers come after the declared ones.
            None => true,
        }
    }

    /// Iterates over the rules that a graph violates, each with its witness.
    pub(crate) fn violations(&self, graph: &StateGraph) -> impl Iterator<Item = (RuleId, Witness)> {
        (0..self.count).map(RuleId).filter_map(|rule| {
            let record = graph.record(rule);
            let evaluation_error = record.unevaluable;
            let witness = evaluation_error.or(record.decided)?;
            if self.is_violation(rule, evaluation_error.is_some()) { Some((rule, witness)) } else { None }
        })
    }
}

fn premise_of(rule: &Rule) -> Expr {
    let claims_that_body_holds = rule.kind != RuleKind::Never;
    match &rule.body {
        RuleBody::World(body) => premise(body, claims_that_body_holds),
        RuleBody::Step(body) => premise(&body.condition, claims_that_body_holds),
        RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {
            Expr::Literal(Literal::Bool(true))
        }
    }
}

/// Returns the kind of a rule; `None` if it does not apply to the bound with this index.
fn kind_within(rule: &Rule, bound: usize) -> Option<Kind> {
    if rule.is_decided_within(bound) { Some(rule.kind.into()) } else { None }
}

/// Returns the columns that some view of the entity shows or filters by; `None` if no view is about the entity. The
/// state is always among them, because the meaning of an event depends on it.
fn view_columns(system: &System, entity: EntityId) -> Option<BTreeSet<Slot>> {
    let mut columns = BTreeSet::new();
    for view in system.views.iter().filter(|view| view.entity == entity) {
        columns.insert(Slot::State);
        columns.extend(view.fields.iter().map(|field| field.slot));
        columns.extend(view.query.iter().flat_map(|query| &query.selectors).filter_map(|it| column(&it.column)));
        for filter in view.filter.iter().chain(view.related()) {
            filter.visit_paths(&mut |path| columns.extend(column(path)));
        }
    }
    if columns.is_empty() { None } else { Some(columns) }
}

/// Returns the column that a path in a filter reads.
fn column(path: &Path) -> Option<Slot> {
    match (&path.root, path.steps.first()) {
        (Root::Row, Some(Step::Slot(slot))) => Some(*slot),
        _ => None,
    }
}

/// Lists the commands that no fair run can leave out: those of timers and messages, and those that some of the rules call
/// fair.
pub(crate) fn sent_for_certain(system: &System, applies: impl Fn(&Rule) -> bool) -> BTreeSet<CommandId> {
    let mut commands = BTreeSet::new();
    for (index, command) in system.commands.iter().enumerate() {
        if command.from.is_some() || command.due.is_some() {
            commands.insert(CommandId(index));
        }
    }
    for rule in system.rules.iter().filter(|rule| applies(rule)) {
        if let RuleBody::Run(body) = &rule.body {
            commands.extend(body.fair.iter().flat_map(Fairness::commands).map(|(id, _)| id));
        }
    }
    commands
}
