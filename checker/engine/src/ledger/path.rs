//! An executed path that decides a rule.

use super::Asks;
use crate::declaration::Declaration;
use crate::rules::{RuleId, RuleResult, rules_of};
use crate::state_graph::PathStep;
use selvedge_report::report::explanation::{ExecutedSteps, Explanation};
use selvedge_report::report::{StepReport, describe_path};
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::CommandId;
use std::cell::OnceCell;
use std::sync::Arc;

/// The method that has found a path.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Origin {
    /// The search of the declared bound with this index.
    Bound(usize),
    DerivedBound,
    Arrangements,
    ProofFile,
    Run,
    #[cfg(feature = "solver")]
    Solver,
    HangSearch,
}

/// A counterexample or an example.
#[derive(Clone)]
pub(crate) struct FoundPath {
    pub(crate) origin: Origin,
    /// False for the example of a `reach` or a `hazard`. A path to where a rule cannot be evaluated breaks any rule.
    pub(crate) is_counterexample: bool,
    /// The form of the declaration that has been executed. Its hidden rows depend on the bound.
    pub(crate) declaration: Declaration,
    /// The id of the rule in that form.
    pub(crate) rule: RuleId,
    /// The commands, to which the steps refer by index.
    pub(crate) commands: Arc<[(CommandId, Input)]>,
    pub(crate) steps: Vec<PathStep>,
    first: Option<Arc<World>>,
    /// For an endless run, the number of steps before its cycle. If no step follows them, the last world stays.
    pub(crate) cycle_start: Option<usize>,
    /// What the evaluation of the rule has observed at the end; empty if the steps say it all.
    pub(crate) observed: String,
    /// True if it ends where the rule cannot be evaluated, as when a sum overflows.
    cannot_be_evaluated: bool,
    /// A path can have 150,000 steps, and a check reports after each method.
    described: OnceCell<Arc<[StepReport]>>,
    explanation: OnceCell<Option<Explanation>>,
}

impl FoundPath {
    /// Takes the path out of a result for a rule; `None` if it has none.
    pub(crate) fn new(
        declaration: &Declaration,
        rule: RuleId,
        commands: &Arc<[(CommandId, Input)]>,
        result: RuleResult,
        origin: Origin,
    ) -> Option<Self> {
        let cannot_be_evaluated = result.unevaluable.is_some();
        Some(Self {
            steps: result.unevaluable.or(result.decided)?,
            origin,
            is_counterexample: cannot_be_evaluated || Asks::of(&declaration.lowered, rule) != Asks::Example,
            declaration: declaration.clone(),
            rule,
            commands: Arc::clone(commands),
            first: result.first,
            cycle_start: if cannot_be_evaluated { None } else { result.again },
            observed: result.detail,
            cannot_be_evaluated,
            described: OnceCell::new(),
            explanation: OnceCell::new(),
        })
    }

    pub(crate) fn with_origin(self, origin: Origin) -> Self {
        Self { origin, ..self }
    }

    /// Returns the world in which it begins; `None` if a path without steps begins without rows.
    pub(crate) fn first_world(&self) -> Option<&World> {
        self.steps.first().map(|step| &*step.before).or(self.first.as_deref())
    }

    /// Lists the world after this many steps, and all later ones.
    pub(crate) fn worlds_from(&self, steps: usize) -> impl Iterator<Item = &World> {
        let last = self.steps.last().map_or(self.first.as_deref(), |step| step.after.as_deref());
        self.steps[steps..].iter().map(|step| &*step.before).chain(last)
    }

    /// Returns the reason why it breaks its rule, unless the rule cannot be evaluated.
    pub(crate) fn explanation(&self) -> Option<&Explanation> {
        let explain = || {
            let system = &self.declaration.lowered;
            let empty = World::empty(system);
            let path = ExecutedSteps {
                commands: &self.commands,
                first: self.first_world().unwrap_or(&empty),
                start_time: system.clock_start,
                steps: &self.steps,
                loop_from: self.cycle_start,
            };
            Explanation::of(system, &rules_of(system)[self.rule.0].name, path)
        };
        if self.cannot_be_evaluated { None } else { self.explanation.get_or_init(explain).as_ref() }
    }

    /// Returns the steps as a report has them.
    pub(crate) fn described(&self) -> &Arc<[StepReport]> {
        self.described.get_or_init(|| describe_path(&self.declaration, &self.commands, &self.steps).into())
    }
}
